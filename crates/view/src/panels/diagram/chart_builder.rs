//! Builds a chart (lanes, arrows, marks) from the simulator's notifications.

use super::chart::{Arrow, Chart, Countdown, End, Lane, Mark, MarkKind, MarkSubject, State, Stretch};
use crate::timeline::{HeartbeatDetector, role_change, standing};
use raftglass_raft::{Decision, Kind, ServerId, Term};
use raftglass_sim::{
    Action, ClientStep, Gist, InFlight, Journal, MessageSummary, Micros, Notification, NotificationKind,
    Server, World,
};
use std::collections::VecDeque;

/// First sequence number for the icons of safety violations, above those of all notifications. Two violations
/// at the same time need distinct keys.
const FIRST_VIOLATION_NUMBER: u64 = 1 << 63;

/// Builds the [`Chart`] of the space-time diagram incrementally from notifications.
#[derive(Clone, Debug)]
pub struct ChartBuilder {
    chart: Chart,
    /// Sequence number of the last notification added to the chart.
    last_number: u64,
    heartbeats: HeartbeatDetector,
    /// Whether the message that was delivered last is a request.
    has_request: bool,
}

impl ChartBuilder {
    /// Creates a builder from the current state of a simulated cluster: its servers, and the messages in
    /// flight.
    #[must_use]
    pub fn new(world: &World) -> ChartBuilder {
        let lane = |server: &Server| {
            let (state, term) = standing(server);
            let stretch = Stretch { from: world.now(), state, term };
            Lane { server: server.id(), stretches: VecDeque::from([stretch]) }
        };
        let to_arrow = |flight: &InFlight| {
            let end = flight.held.map_or(End::Flying, |since| End::Held { since });
            Arrow { end, ..Arrow::new(flight.trip(), flight.sent, None) }
        };
        // For a run that has not started, replay from the first notification.
        let at_start = world.events() == 0 && world.record().actions().is_empty();
        let arrows: VecDeque<Arrow> =
            if at_start { VecDeque::new() } else { world.in_flight().map(to_arrow).collect() };
        let mut builder = ChartBuilder::of(world.servers().map(lane).collect(), world.now());
        builder.chart.max_latency = arrows.iter().map(Arrow::planned).max().unwrap_or_default();
        builder.chart.arrows = arrows;
        builder.last_number = if at_start { 0 } else { world.notification_count() };
        builder
    }

    /// Creates a builder that starts at `now` with the given lanes (one per server) and no messages.
    #[must_use]
    pub fn of(lanes: Vec<Lane>, now: Micros) -> ChartBuilder {
        let chart = Chart {
            lanes,
            arrows: VecDeque::new(),
            marks: VecDeque::new(),
            violations: Vec::new(),
            timers: Vec::new(),
            from: now,
            to: now,
            max_latency: Micros::ZERO,
        };
        ChartBuilder { chart, last_number: 0, heartbeats: HeartbeatDetector::default(), has_request: false }
    }

    /// Adds an icon to the lane of `server` that flags `notification` as a violation of Raft.
    pub fn accuse(&mut self, server: ServerId, notification: &Notification) {
        self.chart.violations.push(Mark::new(notification, Some(server), MarkKind::Violation));
    }

    #[must_use]
    pub fn chart(&self) -> &Chart {
        &self.chart
    }

    pub(super) fn into_chart(self) -> Chart {
        self.chart
    }

    /// Returns the sequence number of the last notification added to the chart.
    #[must_use]
    pub fn last_number(&self) -> u64 {
        self.last_number
    }

    /// Adds the notifications up to the virtual time `until` that the journal has in memory, and returns
    /// whether the chart changed. `head` is the cluster's latest state on the branch.
    pub fn catch_up(&mut self, journal: &Journal, head: &World, until: Micros) -> bool {
        let before = (self.last_number, self.chart.to);
        let mut complete = self.last_number >= journal.last();
        for notification in journal.since(self.last_number) {
            if notification.at > until {
                complete = true;
                break;
            }
            self.fold(notification);
            complete = notification.number >= journal.last();
        }
        if complete {
            self.chart.to = self.chart.to.max(until.min(head.now()));
        }
        self.chart.timers.clear();
        if self.chart.to == head.now() {
            self.chart.timers.extend(head.servers().filter_map(|server| Countdown::of(server, Micros::ZERO)));
        }
        self.chart.trim();
        self.add_violations(head) || before != (self.last_number, self.chart.to)
    }

    /// Updates the chart with the next notification, such as a sent message or a crash.
    pub fn fold(&mut self, notification: &Notification) {
        let routine = self.heartbeats.hear(notification);
        let at = notification.at;
        if let Some((server, state, term)) = role_change(&notification.what) {
            self.set_state(server, at, state, term);
        }
        match &notification.what {
            NotificationKind::Sent(trip) => self.start_arrow(notification, trip, routine),
            NotificationKind::Delivered(trip) => {
                self.has_request = trip.kind.is_request();
                self.end_arrow(at, trip, End::Received { at });
            }
            NotificationKind::Lost { trip, why } => self.end_arrow(at, trip, End::Lost { at, why: *why }),
            NotificationKind::Decided { server, decision } => {
                self.mark_decision(notification, *server, decision)
            }
            _ => self.mark_other(notification),
        }
        self.last_number = notification.number;
        self.chart.to = self.chart.to.max(notification.at);
    }

    fn add_violations(&mut self, world: &World) -> bool {
        let known = self.chart.violations.len();
        let found = world.violations().get(known..).unwrap_or_default();
        self.chart.violations.extend(found.iter().zip(known as u64..).map(|(violation, offset)| Mark {
            number: FIRST_VIOLATION_NUMBER + offset,
            at: violation.at,
            event: violation.event,
            server: Some(violation.server),
            sign: MarkKind::Violation,
            index: None,
            label: None,
            subject: MarkSubject::Violation(*violation),
        }));
        !found.is_empty()
    }

    /// Pauses or resumes a message's arrow if `action` holds or releases that message.
    fn apply_hold(&mut self, action: &Action, at: Micros) {
        match action {
            Action::Hold { message } => {
                if let Some(arrow) = self.chart.arrow_mut(*message) {
                    arrow.end = End::Held { since: at };
                }
            }
            Action::Release { message } => {
                if let Some(arrow) = self.chart.arrow_mut(*message)
                    && let End::Held { since } = arrow.end
                {
                    (arrow.end, arrow.arrives) = (End::Flying, arrow.arrives.plus(at.since(since)));
                }
            }
            _ => {}
        }
    }

    fn start_arrow(&mut self, notification: &Notification, trip: &MessageSummary, routine: bool) {
        let mut arrow = Arrow::new(*trip, notification.at, Some(notification.event));
        arrow.routine |= routine;
        if let Some(receiver) = self.chart.stretch(trip.to, notification.at) {
            let refuses_vote = trip.gist == Gist::Refuses
                && matches!(trip.kind, Kind::RequestVoteReply | Kind::PreVoteReply);
            let confirms = arrow.routine && !trip.kind.is_request();
            // A newer term changes the receiver, so its cause must be visible.
            arrow.is_implied = (refuses_vote || confirms) && trip.term <= receiver.term;
            arrow.is_futile = receiver.state == State::Stopped;
        }
        self.chart.max_latency = self.chart.max_latency.max(arrow.planned());
        self.chart.arrows.push_back(arrow);
    }

    fn end_arrow(&mut self, at: Micros, trip: &MessageSummary, end: End) {
        let Some(arrow) = self.chart.arrow_mut(trip.id) else { return };
        (arrow.end, arrow.arrives) = (end, trip.arrives);
        let duration = at.since(arrow.sent);
        self.chart.max_latency = self.chart.max_latency.max(duration);
    }

    fn mark_decision(&mut self, notification: &Notification, server: ServerId, decision: &Decision) {
        let (kind, index) = match decision {
            Decision::Campaign { .. } | Decision::AskBeforeCampaign { .. } => (MarkKind::TimedOut, None),
            Decision::GrantVote { .. } | Decision::GrantPreVote { .. } => (MarkKind::Granted, None),
            Decision::RefuseVote { .. } => (MarkKind::Refused, None),
            Decision::RefuseStaleTerm { .. } if self.has_request => (MarkKind::Refused, None),
            Decision::AcceptEntries { matched, new_entries: 1.., .. } => (MarkKind::Stored, Some(*matched)),
            Decision::Commit { to, .. } | Decision::FollowCommit { to, .. } => (MarkKind::Commit, Some(*to)),
            _ => return,
        };
        self.chart.marks.push_back(Mark { index, ..Mark::new(notification, Some(server), kind) });
    }

    fn mark_other(&mut self, notification: &Notification) {
        if let NotificationKind::Done(action) = &notification.what {
            self.apply_hold(action, notification.at);
        }
        let (server, kind) = match &notification.what {
            NotificationKind::Durable { server, .. } => (Some(*server), MarkKind::Durable),
            NotificationKind::Proposed { server, entry, .. }
            | NotificationKind::Client { step: ClientStep::Taken { server, entry }, .. } => {
                let mark = Mark::new(notification, Some(*server), MarkKind::Stored);
                return self.chart.marks.push_back(Mark { index: Some(entry.index), ..mark });
            }
            NotificationKind::Crashed { server }
            | NotificationKind::DiskFull { server }
            | NotificationKind::DiskFailed { server }
            | NotificationKind::RefusedToStart { server } => (Some(*server), MarkKind::Crash),
            NotificationKind::Started { server, incarnation, .. } if *incarnation != 1 => {
                (Some(*server), MarkKind::Restart)
            }
            NotificationKind::Disconnected { server } | NotificationKind::DiskChanged { server } => {
                (Some(*server), MarkKind::CutOff)
            }
            NotificationKind::Connected { server } => (Some(*server), MarkKind::Connected),
            NotificationKind::Done(_) | NotificationKind::Reloaded => (None, MarkKind::Done),
            _ => return,
        };
        self.chart.marks.push_back(Mark::new(notification, server, kind));
    }

    /// Records a server's role from `at` on, and its term if given.
    fn set_state(&mut self, server: ServerId, at: Micros, state: State, term: Option<Term>) {
        let Some(lane) = self.chart.lanes.get_mut(server.position()) else { return };
        let Some(last) = lane.stretches.back_mut() else { return };
        let now = Stretch { from: at, state, term: term.unwrap_or(last.term) };
        if (now.state, now.term) == (last.state, last.term) {
            return;
        }
        if last.from == at {
            *last = now;
        } else {
            lane.stretches.push_back(now);
            if lane.stretches.len() > Chart::MARKS {
                lane.stretches.pop_front();
            }
        }
    }
}
