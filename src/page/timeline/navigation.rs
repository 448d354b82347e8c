//! Time travel within a branch: playing, stepping, seeking, jumping to notable events, and zooming.

use super::{PastAccess, Timeline, labels};
use crate::page::common::browser::PageSession;
use crate::page::common::run_state::RunState;
use raftglass_run::travel::Stride;
use raftglass_script::script::DrivenCluster;
use raftglass_sim::{Micros, Notification, Place, ReplayEnd};
use raftglass_text::timeline as text;
use raftglass_view::stage::narration::is_stop;
use raftglass_view::timeline::{Glyph, Mark, Position, TimelineKind, Window, beside};

/// Maximum distance from an event's marker at which a press on the seek bar snaps to it, in CSS pixels.
const SNAP_DISTANCE: f64 = 6.0;

impl Timeline {
    /// Plays one frame of `elapsed_ms` real time. If `scripted`, replaying the past stops at the position
    /// that the script has reached.
    pub fn advance(&mut self, run: &mut RunState, elapsed_ms: f64, scripted: bool) {
        let (speed, past) = (run.playback.millionths(), run.session.is_past());
        let switch = self.access.advance(run.session, elapsed_ms, speed, scripted);
        self.on_switch(run, switch);
        if past && !run.session.is_past() {
            self.announcement = text::PAST_ENDS.into();
        }
        self.update_tracks(run);
        if self.has_pending_work() {
            self.run_work_slice(run);
        }
        self.report_jumps(run);
    }

    /// Steps to the next event and pauses.
    pub fn step(&mut self, run: &mut RunState) {
        self.step_by(run, true, Stride::Event);
        self.report_jumps(run);
    }

    /// Advances the clock to the virtual time `moment`. No event may be due before it.
    pub fn advance_to(&mut self, run: &mut RunState, moment: Micros) {
        if run.session.is_past() {
            let time = moment.since(run.session.now());
            let switch = self.access.travel_mut().and_then(|travel| travel.pass(run.session, time).turn);
            self.on_switch(run, switch);
            self.report_jumps(run);
        } else {
            DrivenCluster::wait_until(run.session, moment);
        }
    }

    /// Advances by this much virtual time, as a frame does.
    pub fn advance_by(&mut self, run: &mut RunState, time: Micros) {
        let switch = match self.access.travel_mut() {
            Some(travel) => travel.pass(run.session, time).turn,
            None => {
                run.session.pass(time);
                None
            }
        };
        self.on_switch(run, switch);
        self.update_tracks(run);
        self.report_jumps(run);
    }

    /// Steps to the next event without pausing.
    pub fn advance_one_event(&mut self, run: &mut RunState) {
        let switch = self.access.forward(run.session, Stride::Event);
        self.on_switch(run, switch);
        self.report_jumps(run);
    }

    /// Sets `run.jumped` after a seek or an undo, when the shown state is not a continuation of the previous
    /// one.
    pub(super) fn report_jumps(&mut self, run: &mut RunState) {
        let Some(travel) = self.access.travel() else { return };
        if travel.jumps() != self.jumps {
            self.jumps = travel.jumps();
            run.jumped = true;
        }
    }

    /// Seeks to a position on the viewed branch.
    pub(super) fn seek(&mut self, run: &mut RunState, until: ReplayEnd) {
        self.navigate(run, |access, session| {
            if let Some(travel) = access.travel_mut() {
                travel.seek(session, travel.viewed(), until);
            }
        });
    }

    /// Seeks to exactly this position on the viewed branch.
    pub fn visit(&mut self, run: &mut RunState, position: &Position) {
        self.navigate(run, |access, session| {
            if let Some(travel) = access.travel_mut() {
                travel.visit_after(session, travel.viewed(), position.place, position.actions.len());
            }
        });
        self.report_jumps(run);
    }

    /// Moves the playhead with `travel`. Pauses in the past, announces entering and leaving it, and keeps the
    /// playhead in the zoomed window.
    fn navigate(&mut self, run: &mut RunState, travel: impl FnOnce(&mut PastAccess, &mut PageSession)) {
        let (past, playing) = (run.session.is_past(), run.playback.playing);
        travel(&mut self.access, run.session);
        self.after_navigation(run, past, playing);
    }

    /// Completes a move of the playhead. `past` and `playing` describe the run before it.
    pub(super) fn after_navigation(&mut self, run: &mut RunState, past: bool, playing: bool) {
        match (past, run.session.is_past()) {
            (false, true) => {
                self.was_playing = playing;
                run.playback.playing = false;
                self.announcement = text::past_begins(run.session.now()).into();
            }
            (true, false) => self.announcement = text::PAST_ENDS.into(),
            (true, true) => run.playback.playing = false,
            (false, false) => {}
        }
        if let Some(window) = self.zoom {
            let followed = window.following(run.session.now(), self.full_range(run));
            self.stale |= followed != window;
            self.zoom = Some(followed);
        }
    }

    /// Returns from the past to the latest state of the active branch, and resumes playback if the run was
    /// playing before.
    pub(super) fn go_to_now(&mut self, run: &mut RunState) {
        let past = run.session.is_past();
        self.navigate(run, |access, session| {
            if let Some(travel) = access.travel_mut() {
                travel.to_head(session);
            }
        });
        if past && self.was_playing {
            run.playback.playing = true;
        }
        self.branches_changed(run, None);
    }

    /// Steps forward or back by one event or action, and pauses.
    pub(super) fn step_by(&mut self, run: &mut RunState, forward: bool, stride: Stride) {
        let mut switch = None;
        self.navigate(run, |access, session| {
            if forward {
                switch = access.forward(session, stride);
            } else if let Some(travel) = access.travel_mut() {
                travel.back(session, stride);
            }
        });
        run.playback.playing = false;
        self.on_switch(run, switch);
    }

    /// Steps back to the previous notable event that is cached in memory, or else by one event.
    pub(super) fn step_back(&mut self, run: &mut RunState) {
        self.update_journal(run.session);
        let world = run.session.world();
        let (position, now) = (world.events(), world.notification_count() + 1);
        let notable =
            |notification: &&Notification| notification.event < position && is_stop(notification, world);
        let previous = self.journal.before(now).find(notable).map(|notification| notification.event);
        let Some(events) = previous else { return self.step_by(run, false, Stride::Event) };
        run.playback.playing = false;
        self.seek(run, ReplayEnd::Steps { events, actions: usize::MAX });
    }

    /// Returns the time range that covers all branches of the run.
    pub(super) fn full_range(&self, run: &RunState) -> Window {
        let longest = self.other_branches.iter().map(|(_, _, end)| *end).max().unwrap_or_default();
        Window::whole(self.access.head(run.session).now().max(longest))
    }

    /// Returns the range of virtual time that the seek bar shows.
    pub(super) fn window(&self, run: &RunState) -> Window {
        self.zoom.unwrap_or_else(|| self.full_range(run))
    }

    /// Seeks to the pointer's `x`, in CSS pixels from the seek bar's left edge. A press, unlike a drag, snaps
    /// to a nearby marker.
    pub(super) fn seek_to_pointer(&mut self, run: &mut RunState, x: f64, pressed: bool) {
        match self.drawing.glyphs.iter().find(|glyph| pressed && (glyph.x - x).abs() <= SNAP_DISTANCE) {
            Some(&Glyph { mark, .. }) => self.go_to_mark(run, &mark),
            None => self.seek(run, ReplayEnd::Time(self.drawing.window.at(x, self.width))),
        }
    }

    /// Moves the playhead by a hundredth of the seek bar for each notch of the wheel.
    pub(super) fn seek_by_wheel(&mut self, run: &mut RunState, notches: f64) {
        let x = self.drawing.window.x(run.session.now(), self.width);
        let at = self.drawing.window.at(x + notches * self.width / 100.0, self.width);
        self.seek(run, ReplayEnd::Time(at));
    }

    /// Seeks by a tenth of the visible time range.
    pub(super) fn seek_by_page(&mut self, run: &mut RunState, forward: bool) {
        let tenth = Micros(self.window(run).length().0 / 10);
        let now = run.session.now();
        let at = if forward { now.plus(tenth) } else { now.since(tenth) };
        self.seek(run, ReplayEnd::Time(at));
    }

    /// Scales the visible range to `percent` of its length, around `x` or else the playhead.
    pub(super) fn zoom(&mut self, run: &mut RunState, percent: u64, x: Option<f64>) {
        let (window, full_range) = (self.window(run), self.full_range(run));
        let anchor = x.map_or(run.session.now(), |x| window.at(x, self.width));
        let scaled = window.scaled(percent, anchor, full_range);
        self.zoom = (scaled != full_range).then_some(scaled);
        self.stale = true;
    }

    pub(super) fn marks(&self, kind: TimelineKind) -> &[Mark] {
        match kind {
            TimelineKind::Branch => &self.drawing.branches,
            _ => self.track().map_or(&[], |track| track.marks(kind)),
        }
    }

    /// Seeks to the next or previous timeline marker of `kind`, or of any kind except commits if `kind` is
    /// `None`.
    pub(super) fn jump_to_mark(&mut self, run: &mut RunState, kind: Option<TimelineKind>, forward: bool) {
        let position = Place::of(run.session.world());
        let kinds: &[TimelineKind] = match &kind {
            Some(kind) => std::slice::from_ref(kind),
            None => &TimelineKind::ALL[..TimelineKind::ALL.len() - 1],
        };
        let found = kinds.iter().filter_map(|kind| beside(self.marks(*kind), position, forward));
        let key = |mark: &&Mark| (mark.place.events, mark.place.at);
        let nearest = if forward { found.min_by_key(key) } else { found.max_by_key(key) };
        match nearest.copied() {
            Some(mark) => self.go_to_mark(run, &mark),
            None => self.announcement = text::no_more(kind, forward).into(),
        }
    }

    fn go_to_mark(&mut self, run: &mut RunState, mark: &Mark) {
        let record = self.access.head(run.session).record();
        let (until, sentence) = (mark.until(record), labels::mark(mark, 1, record));
        self.seek(run, until);
        self.announcement = sentence.into();
    }
}
