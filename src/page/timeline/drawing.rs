//! The view model of the timeline's strip (its seek bar), and the background work that collects its markers.

use super::{Timeline, emit_deferred, labels};
use crate::page::common::message::Msg;
use crate::page::common::run_state::RunState;
use raftglass_sim::{BranchId, Journal, Place, World};
use raftglass_text::timeline as text;
use raftglass_view::common::sorting::sort_by_numbers;
use raftglass_view::timeline::{
    Band, Glyph, Lane, Mark, MarkTarget, TimelineKind, Track, Tracks, Window, bands, glyphs, lanes, ticks,
};
use std::rc::Rc;
use yew::AttrValue;

/// View model of the timeline's strip, the seek bar with its terms and markers.
#[derive(Clone, PartialEq, Default)]
pub struct Drawing {
    pub window: Window,
    /// The strip's width in CSS pixels.
    pub width: i32,
    /// The x at which the run ended when this was built, in CSS pixels.
    pub end: i32,
    pub bands: Rc<[Band]>,
    pub glyphs: Rc<[Glyph]>,
    /// One tooltip for each marker icon in `glyphs`.
    pub tooltips: Rc<[AttrValue]>,
    /// The x of each commit tick, in pixels.
    pub commits: Rc<[i32]>,
    pub lanes: Rc<[Lane]>,
    /// Markers at which other branches fork from the viewed one.
    pub branches: Rc<[Mark]>,
    /// The ticks of the time axis: x in CSS pixels, and label.
    pub scale: Rc<[(i32, AttrValue)]>,
}

/// The number of rows below the seek bar in which other branches are drawn as lines.
const BRANCH_LANES: usize = 3;

/// Minimum distance between two commit ticks, in CSS pixels.
const MIN_COMMIT_SPACING: i32 = 3;

/// Number of events and actions replayed in one slice of background work, to collect the timeline's markers:
/// a few milliseconds' worth.
const STEPS_PER_SLICE: u64 = 1_500;

/// The functions that collect markers and terms. Calling them directly would add 7 kB to the first download,
/// which has no seek bar.
#[derive(Clone, Copy)]
pub(super) struct TrackBuilder {
    refresh: fn(&mut Tracks, BranchId, &Journal, &World) -> bool,
    pub(super) branch_off: fn(&mut Tracks, BranchId, Place, Option<&World>, BranchId),
}

impl Timeline {
    /// Starts collecting markers and terms. Those of earlier events are replayed, as after a reload.
    pub fn start_tracks(&mut self, run: &mut RunState) {
        self.track_builder = Some(TrackBuilder { refresh: Tracks::refresh, branch_off: Tracks::branch_off });
        self.collect_markers(run);
    }

    /// Adds new events to the journal (the cache of past events) and to the viewed branch's markers and
    /// terms.
    pub(super) fn update_tracks(&mut self, run: &RunState) {
        self.update_journal(run.session);
        let Some(travel) = self.access.travel() else { return };
        if let Some(builder) = self.track_builder {
            let head = self.access.head(run.session);
            self.stale |= (builder.refresh)(&mut self.tracks, travel.viewed(), &self.journal, head);
        }
        if !run.session.is_past() {
            self.stale |= self.zoom.is_none() && !self.drawing.window.shows(run.session.now());
        }
    }

    /// Runs one slice of background work: rebuilding the history, or replaying past events to collect their
    /// markers.
    pub(super) fn run_work_slice(&mut self, run: &mut RunState) {
        let was_ready = self.access.travel().is_some();
        self.access.advance_rebuild(run.session);
        if !was_ready && self.access.travel().is_some() {
            self.import_shared_branches(run);
            self.branches_changed(run, None);
            if run.session.has_unreadable_branches() {
                run.notice(raftglass_text::timeline::BRANCHES_UNREADABLE);
            }
        }
        self.collect_markers(run);
    }

    /// Adds the markers of new events, and of one slice of the past events that are still missing.
    fn collect_markers(&mut self, run: &mut RunState) {
        self.update_tracks(run);
        if let Some(number) = self.tracks.missing(self.access.viewed()) {
            self.with_journal(run.session, |journal, source| journal.read(source, number, STEPS_PER_SLICE));
            self.update_tracks(run);
        }
    }

    /// Schedules a slice of background work, if there is any.
    pub fn schedule_work(&mut self, run: &RunState) {
        // While the run plays, each frame runs a slice.
        let wanted = std::mem::take(&mut self.work_requested) || self.has_pending_work();
        if wanted && !run.playback.playing && !self.work_scheduled {
            self.work_scheduled = true;
            emit_deferred(run.on, Msg::TimelineWork);
        }
    }

    /// Runs the slice of background work that `schedule_work` has scheduled.
    pub fn run_scheduled_work(&mut self, run: &mut RunState) {
        self.work_scheduled = false;
        self.run_work_slice(run);
        self.report_jumps(run);
    }

    /// Returns whether background work remains: rebuilding the history, collecting markers, or comparing
    /// branches.
    pub fn has_pending_work(&self) -> bool {
        self.access.travel().is_none()
            || self.tracks.missing(self.access.viewed()).is_some()
            || self.comparison.search.is_some()
    }

    /// Rebuilds the view model of the seek bar.
    pub(super) fn rebuild_drawing(&mut self, run: &RunState) {
        self.stale = false;
        let head = self.access.head(run.session);
        if let Some(window) = self.zoom.filter(|_| run.playback.playing) {
            self.zoom = Some(window.following(run.session.now(), self.full_range(run)));
        }
        let (window, width) = (self.window(run), self.width);
        let branches = self.branch_marks();
        let empty_track = Track::default();
        let track = self.track().unwrap_or(&empty_track);
        let by_priority = TimelineKind::ALL.into_iter().filter(|kind| *kind != TimelineKind::Commit);
        let marks = by_priority
            .map(|kind| if kind == TimelineKind::Branch { &branches[..] } else { track.marks(kind) });
        let glyphs = glyphs(marks, window, width);
        let tooltips =
            glyphs.iter().map(|glyph| labels::mark(&glyph.mark, glyph.count, head.record()).into());
        let tick = |at| (window.x(at, width).round() as i32, AttrValue::from(text::scale(at)));
        self.drawing = Drawing {
            window,
            width: width as i32,
            end: window.x(head.now(), width) as i32,
            bands: bands(track.spans(), window.to, window, width).into(),
            tooltips: tooltips.collect(),
            commits: ticks(track.marks(TimelineKind::Commit), window, width, MIN_COMMIT_SPACING).into(),
            lanes: lanes(
                self.other_branches.iter().map(|(id, fork, end)| (*id, fork.at, *end)),
                BRANCH_LANES,
            )
            .into(),
            branches: branches.into(),
            scale: if self.other_branches.is_empty() {
                window.scale(width).into_iter().map(tick).collect()
            } else {
                Rc::default()
            },
            glyphs: glyphs.into(),
        };
    }

    /// Returns the timeline markers at which other branches fork from the viewed one, in order.
    fn branch_marks(&self) -> Vec<Mark> {
        let mut places: Vec<Place> = self.other_branches.iter().map(|(_, fork, _)| *fork).collect();
        sort_by_numbers(&mut places, |place| (place.events, place.at.0));
        places.dedup();
        places.into_iter().map(|place| Mark::new(TimelineKind::Branch, place, MarkTarget::Nothing)).collect()
    }
}
