//! Draws a test of a trace as SVG with the page's own timeline and space-time diagram.

use super::event_conversion::{Converter, Step, page_id, step_of, steps, time_range};
use super::event_view::is_listed;
use super::player::RoleChange;
use crate::panels::diagram::{
    ChartBuilder, DiagramView, DrawingArea, Item, Lane, MarkKind, Options, Overview, VisibleItems, content,
    outline, ticks,
};
use crate::timeline::{State, Stretch, Track, Window};
use raftglass_raft::{ServerId, Term};
use raftglass_sim::Micros;
use raftglass_text::panels::diagram::{Key, key};
use raftglass_text::timeline::{TimelineKind, mark_kind};
use raftglass_text::{self as text, traces};
use raftglass_trace::{EventKind, Judgement, Note, Test, Verdict};
use std::collections::{BTreeMap, VecDeque};
use std::fmt::Write as _;

/// The height of a lane in the timeline, in CSS pixels.
const TIMELINE_LANE_HEIGHT: f64 = 32.0;
/// The height of a lane in the message diagram, in CSS pixels.
const DIAGRAM_LANE_HEIGHT: f64 = 48.0;
/// The distance in the message diagram between two steps (such as the sending and the arrival of a request),
/// in CSS pixels.
const STEP_WIDTH: f64 = 14.0;
/// The distance between two steps (such as the sending and the arrival of a request) on the diagram's
/// artificial time axis, in microseconds.
const STEP_MICROS: u64 = 1_000;
/// Number of steps (sendings, arrivals and other events) drawn on each side of the selected trace event.
const CONTEXT_STEPS: u64 = 60;
/// Number of trace events before and after the selected one that are considered for the message diagram.
const CONTEXT_EVENTS: usize = 40;

/// The timeline of one test in a trace, with a lane for each server.
#[derive(Clone, Debug)]
pub struct TestTimeline {
    /// The test's servers, in the order of their lanes.
    pub members: Vec<ServerId>,
    /// The time of the first event in the trace, in microseconds.
    start: u64,
    length: Micros,
    track: Track,
    /// Periods in which a server was disconnected: the server, the start and the end.
    cuts: Vec<(ServerId, Micros, Micros)>,
    notes: Vec<Note>,
    /// See [`Test::replies_heard`].
    replies: BTreeMap<usize, u64>,
    /// The server's lane and the time of each step in which the program printed.
    prints: Vec<(ServerId, Micros)>,
    /// See [`Test::suspect_reply`].
    suspect_reply: Option<usize>,
    /// The server's lane and the time of the reported harmless error.
    harmless: Option<(ServerId, Micros)>,
}

/// The space-time diagram of the messages around a trace event, which is at its center.
#[derive(Clone, Debug)]
pub struct MessageDiagram {
    /// The children of an `<svg>` element.
    pub svg: String,
    pub size: (i32, i32),
    /// For each step drawn (a sending, an arrival or another event), from left to right, the index of its
    /// trace event.
    events: Vec<usize>,
    middle: usize,
}

impl TestTimeline {
    /// Builds the timeline of a traced test. `notes` are the test harness's annotations: its checks and
    /// injected faults.
    #[must_use]
    pub fn new(test: &Test, judgement: &Judgement, notes: Vec<Note>) -> TestTimeline {
        TestTimeline::with_roles(test, judgement, notes, &[])
    }

    /// Like [`TestTimeline::new`], with the changes of role and term that the program has reported, in time
    /// order. If there are none, they are inferred from the messages.
    #[must_use]
    pub fn with_roles(
        test: &Test,
        judgement: &Judgement,
        notes: Vec<Note>,
        roles: &[RoleChange],
    ) -> TestTimeline {
        let members: Vec<ServerId> = test.members().iter().collect();
        let (start, end) = time_range(test);
        let prints = test.steps.iter().filter(|step| !step.printed.is_empty());
        let prints =
            prints.filter_map(|step| Some((page_id(&members, step.server)?, Micros(step.time - start))));
        let suspect_reply = test.suspect_reply(judgement);
        let harmless = judgement.faults().find(|(_, fault)| fault.is_harmless() && suspect_reply.is_none());
        let harmless = harmless.and_then(|(event, fault)| {
            Some((
                page_id(&members, fault.server())?,
                Micros(test.events.get(event)?.time.saturating_sub(start)),
            ))
        });
        let mut timeline = TestTimeline {
            suspect_reply,
            harmless,
            prints: prints.collect(),
            replies: test.replies_heard(),
            start,
            length: Micros(end.saturating_sub(start)),
            track: Track::default(),
            cuts: Vec::new(),
            notes,
            members,
        };
        let mut converter = Converter::new(&timeline.members);
        converter.uses_answers = !roles.is_empty();
        let mut roles = roles.iter().peekable();
        // The last item only flushes `roles`.
        for (time, event, step) in steps(test, &timeline.replies, 0..test.events.len()).into_iter().chain([(
            end,
            usize::MAX,
            Step::Other,
        )]) {
            while let Some(role) = roles.next_if(|role| role.time < time || event == usize::MAX) {
                for notification in
                    converter.convert_role(role.server, role.state, role.term, Micros(role.time - start))
                {
                    timeline.track.fold(&notification);
                }
            }
            let at = Micros(time - start);
            for notification in converter.convert(test, event, step, at) {
                timeline.track.fold(&notification);
            }
            if let Some(server) = timeline.faulty_server(judgement, event, step) {
                timeline.track.accuse(raftglass_sim::Place { at, events: event as u64 + 1 }, server);
            }
        }
        timeline.cuts = timeline.find_cuts(test);
        timeline
    }

    fn relative_time(&self, time: u64) -> Micros {
        Micros(time.saturating_sub(self.start))
    }

    /// Returns whether the event with this index is marked as an error. Replies with an outdated term can number
    /// thousands, so only the first and the [suspect](Test::suspect_reply) one are, and none if they are harmless.
    #[must_use]
    pub fn is_error(&self, judgement: &Judgement, event: usize) -> bool {
        match judgement.verdicts.get(event) {
            Some(Verdict::Wrong(fault)) => !fault.is_harmless() || self.suspect_reply.is_some(),
            Some(Verdict::Follows(fault)) => !fault.is_harmless() || self.suspect_reply == Some(event),
            _ => false,
        }
    }

    /// Returns the displayed id of the server whose deviation from Raft becomes visible in this phase of a
    /// trace event, if any.
    fn faulty_server(&self, judgement: &Judgement, event: usize, step: Step) -> Option<ServerId> {
        let (Verdict::Wrong(fault) | Verdict::Follows(fault)) = judgement.verdicts.get(event)? else {
            return None;
        };
        page_id(&self.members, fault.server())
            .filter(|_| step_of(fault.place()) == step && self.is_error(judgement, event))
    }

    fn find_cuts(&self, test: &Test) -> Vec<(ServerId, Micros, Micros)> {
        let mut open: Vec<Option<Micros>> = vec![None; self.members.len()];
        let mut cuts = Vec::new();
        for event in &test.events {
            let (server, cut) = match event.what {
                EventKind::Disconnect(server) => (server, true),
                EventKind::Connect(server) => (server, false),
                _ => continue,
            };
            let Some(lane) = page_id(&self.members, server) else { continue };
            let Some(since) = open.get_mut(lane.position()) else { continue };
            if cut {
                since.get_or_insert(self.relative_time(event.time));
            } else if let Some(since) = since.take() {
                cuts.push((lane, since, self.relative_time(event.time)));
            }
        }
        let end = test.end.map_or(self.length, |end| self.relative_time(end));
        let last = open.into_iter().zip(1_u8..);
        cuts.extend(last.filter_map(|(since, lane)| Some((ServerId::new(lane)?, since?, end))));
        cuts.retain(|(_, from, to)| from < to);
        cuts
    }

    /// Returns the time range of the whole test, with a margin after its end.
    fn window(&self) -> Window {
        Window { from: Micros::ZERO, to: self.length.plus(Micros(self.length.0 / 32 + 1_000)) }
    }

    /// Renders the whole test at the given width. Returns the children of an `<svg>` element, and its height.
    /// Sizes are in CSS pixels.
    #[must_use]
    pub fn draw(&self, width: i32) -> (String, i32) {
        self.draw_lanes(width, TIMELINE_LANE_HEIGHT)
    }

    /// Like [`TestTimeline::draw`], with lanes that are `lane_height` CSS pixels high.
    #[must_use]
    pub fn draw_lanes(&self, width: i32, lane_height: f64) -> (String, i32) {
        let lanes = self.members.len() + usize::from(self.has_notes());
        let (window, width) = (self.window(), f64::from(width.max(1)));
        let area = DrawingArea::new(window, width, height(lanes, lane_height), lanes, 0.0);
        let mut svg = String::new();
        for (server, from, to) in &self.cuts {
            let (x, y) = (area.x(*from), area.y(*server) - area.lane() / 2.0);
            let _ = write!(
                svg,
                "<rect class=\"lane-cut\" x=\"{x:.1}\" y=\"{y:.1}\" width=\"{:.1}\" height=\"{:.1}\"/>",
                area.x(*to) - x,
                area.lane()
            );
        }
        self.write_notes(&mut svg, &area);
        let overview = Overview { track: &self.track, servers: self.members.len(), now: self.length };
        svg += &DiagramView::Far(overview).draw(&area, false, None).svg;
        self.write_prints(&mut svg, &area);
        if let Some((lane, at)) = self.harmless {
            let (x, y) = (area.x(at), area.y(lane));
            let _ = write!(svg, "<circle class=\"lane-harmless\" cx=\"{x:.1}\" cy=\"{y:.1}\" r=\"4\"/>");
        }
        (svg, area.height as i32)
    }

    /// Writes a dot below a server's lane for each print, at most one per pixel.
    fn write_prints(&self, svg: &mut String, area: &DrawingArea) {
        let mut drawn = vec![-1; self.members.len()];
        let mut path = String::new();
        for (lane, at) in &self.prints {
            let (x, y) = (area.x(*at) as i32, (area.y(*lane) + area.lane() / 2.0) as i32 - 2);
            if std::mem::replace(&mut drawn[lane.position()], x) != x {
                let _ = write!(path, "M{x} {y}h0");
            }
        }
        if !path.is_empty() {
            let _ = write!(svg, "<path class=\"lane-prints\" d=\"{path}\"/>");
        }
    }

    /// Returns the time at the right edge of the timeline, in milliseconds from the test's start.
    #[must_use]
    pub fn end_millis(&self) -> u64 {
        self.window().to.0 / 1_000
    }

    /// Returns whether the test harness left annotations (checks and injected faults), which get their own
    /// lane below the servers.
    #[must_use]
    pub fn has_notes(&self) -> bool {
        !self.notes.is_empty()
    }

    /// Writes the lane of the test harness's annotations as SVG, with injected faults in the upper half and
    /// checks in the lower.
    fn write_notes(&self, svg: &mut String, area: &DrawingArea) {
        let half = area.lane() / 2.0;
        let top = area.bottom() - 2.0 * half;
        for note in &self.notes {
            let Some((from, to)) = note.time else { continue };
            let (x, to) = (area.x(self.relative_time(from)), area.x(self.relative_time(to)));
            let (class, y) = match note.check {
                Some(true) => ("lane-check", top + half),
                Some(false) => ("lane-check has-failed", top + half),
                None => ("lane-check is-done", top),
            };
            let (width, height) = ((to - x - 1.0).max(2.0), half - 2.0);
            let _ = write!(
                svg,
                "<rect class=\"{class}\" x=\"{x:.1}\" y=\"{y:.1}\" width=\"{width:.1}\" height=\"{height:.1}\" rx=\"2\"/>"
            );
        }
    }

    /// Returns the texts of the test harness's annotations whose time range contains the trace event with the
    /// index `event`.
    #[must_use]
    pub fn notes_at(&self, test: &Test, event: usize) -> Vec<&str> {
        let Some(event) = test.events.get(event) else { return Vec::new() };
        let spans = |note: &&Note| note.time.is_some_and(|(from, to)| (from..=to).contains(&event.time));
        self.notes.iter().filter(spans).map(|note| &*note.text).collect()
    }

    /// Returns the time of an event and the end of the timeline, in milliseconds from the test's start.
    #[must_use]
    pub fn millis(&self, test: &Test, event: usize) -> (u64, u64) {
        let at = test.events.get(event).map_or(0, |event| self.relative_time(event.time).0);
        (at.min(self.length.0) / 1_000, self.end_millis())
    }

    /// Returns the index of the event nearest to a time in milliseconds from the test's start, among those
    /// that the event list shows.
    #[must_use]
    pub fn nearest(&self, test: &Test, millis: u64) -> Option<usize> {
        let wanted = self.start.saturating_add(millis.saturating_mul(1_000));
        let listed = test.events.iter().enumerate().filter(|(_, event)| is_listed(event, None));
        listed.min_by_key(|(_, event)| event.time.abs_diff(wanted)).map(|(number, _)| number)
    }

    /// Renders the message diagram around a trace event, or returns `None` if that event is not drawn.
    /// Sendings and arrivals are evenly spaced, not to scale, because the pause between two heartbeats is
    /// longer than a hundred messages take.
    #[must_use]
    pub fn messages(&self, test: &Test, judgement: &Judgement, event: usize) -> Option<MessageDiagram> {
        let listed = |number: &usize| test.events.get(*number).is_some_and(|event| is_listed(event, None));
        let first = (0..event).rev().filter(listed).take(CONTEXT_EVENTS).last().unwrap_or(event);
        let last = (event..test.events.len()).filter(listed).take(CONTEXT_EVENTS).last().unwrap_or(event);
        let steps = steps(test, &self.replies, first..last + 1);
        let middle = middle(&steps, event)?;
        let at = |index: usize| Micros((index as u64 + CONTEXT_STEPS) * STEP_MICROS);
        let start = steps.first().map_or(0, |(time, ..)| *time);
        let mut converter = Converter::new(&self.members);
        let mut builder = ChartBuilder::of(self.lanes(&mut converter, start), Micros::ZERO);
        for (index, (_, event, step)) in steps.iter().enumerate() {
            let converted = converter.convert(test, *event, *step, at(index));
            converted.iter().for_each(|notification| builder.fold(notification));
            if let Some((server, last)) = self.faulty_server(judgement, *event, *step).zip(converted.last()) {
                builder.accuse(server, last);
            }
        }
        let clock = |at: Micros| {
            let index =
                (at.0 / STEP_MICROS).checked_sub(CONTEXT_STEPS).and_then(|index| usize::try_from(index).ok());
            let step = index.and_then(|index| steps.get(index));
            step.map(|(time, ..)| text::seconds(self.relative_time(*time).0)).unwrap_or_default()
        };
        let half = CONTEXT_STEPS * STEP_MICROS;
        let window = Window { from: Micros(at(middle).0 - half), to: Micros(at(middle).0 + half) };
        let lanes = self.members.len();
        let area = DrawingArea::new(
            window,
            2.0 * CONTEXT_STEPS as f64 * STEP_WIDTH,
            height(lanes, DIAGRAM_LANE_HEIGHT),
            lanes,
            0.0,
        );
        let chart = builder.chart();
        let visible = VisibleItems::new(chart, &area, true);
        let mut svg =
            content(chart, &area, &visible, &Options { ticks: ticks(&area, clock), ..Options::default() });
        for mark in visible.marks.iter().map(|drawn| drawn.what) {
            if let Some(word) = tooltip(mark.sign) {
                let path = outline(chart, &area, &Item::Mark(mark));
                let _ = write!(svg, "<path class=\"lane-sign\" d=\"{path}\"><title>{word}</title></path>");
            }
        }
        let events = steps.into_iter().map(|(_, event, _)| event).collect();
        Some(MessageDiagram { svg, size: (area.width as i32, area.height as i32), events, middle })
    }

    /// Returns the initial lanes, and initializes `converter`, with the roles and terms that the servers had
    /// just before `time`.
    fn lanes(&self, converter: &mut Converter<'_>, time: u64) -> Vec<Lane> {
        let before = Micros(self.relative_time(time).0.saturating_sub(1));
        let unknown = Stretch { from: Micros::ZERO, state: State::Follower, term: Term::ZERO };
        let begin = |server: ServerId| {
            let stretch = self.track.role_history().at(server, before).copied().unwrap_or(unknown);
            converter.set(server, stretch.state, stretch.term);
            Lane { server, stretches: VecDeque::from([Stretch { from: Micros::ZERO, ..stretch }]) }
        };
        self.members.iter().filter_map(|member| page_id(&self.members, *member)).map(begin).collect()
    }
}

/// Returns the tooltip of an event's icon, or `None` for kinds that do not occur in traces.
fn tooltip(kind: MarkKind) -> Option<&'static str> {
    Some(match kind {
        MarkKind::Violation => traces::WRONG.as_str(),
        MarkKind::Crash => key(Key::Crash),
        MarkKind::Restart => mark_kind(TimelineKind::Restart),
        MarkKind::TimedOut => key(Key::Timeout),
        MarkKind::CutOff => text::DISCONNECTED.as_str(),
        MarkKind::Connected => traces::CONNECTED_AGAIN.as_str(),
        MarkKind::Commit => key(Key::Commit),
        MarkKind::Granted
        | MarkKind::Refused
        | MarkKind::Done
        | MarkKind::Elected
        | MarkKind::Stored
        | MarkKind::Durable => {
            return None;
        }
    })
}

impl MessageDiagram {
    /// Returns the index of the trace event drawn `pixels` CSS pixels to the right of the diagram's center.
    #[must_use]
    pub fn event_at(&self, pixels: f64) -> Option<usize> {
        let index = self.middle as f64 + (pixels / STEP_WIDTH).round();
        let last = self.events.len().checked_sub(1)?;
        self.events.get(index.clamp(0.0, last as f64) as usize).copied()
    }
}

/// Returns the index in `steps` at which the diagram of a trace event is centered: the sending of its reply
/// if it has one, otherwise its first step.
fn middle(steps: &[(u64, usize, Step)], event: usize) -> Option<usize> {
    let of = |wanted: Step| steps.iter().position(|(_, number, step)| *number == event && *step == wanted);
    of(Step::ReplySent).or_else(|| steps.iter().position(|(_, number, _)| *number == event))
}

/// Returns the height in CSS pixels of a drawing with `lanes` rows of the height `lane`, including its axis.
fn height(lanes: usize, lane: f64) -> f64 {
    lane * lanes as f64 + 8.0 + DrawingArea::AXIS
}

#[cfg(test)]
mod tests;
