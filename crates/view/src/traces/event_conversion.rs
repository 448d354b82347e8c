//! Converts the events of a trace to [`Notification`]s, which the timeline and the diagram draw.

use crate::timeline::{State, role_change};
use raftglass_raft::{Body, Decision, Index, Kind, Matched, Message, ServerId, ServerSet, Term};
use raftglass_sim::{Gist, LossReason, MessageId, MessageSummary, Micros, Notification, NotificationKind};
use raftglass_trace::{Call, EventKind, FaultPlace, Outcome, Reply, Request, Test};
use std::collections::BTreeMap;
use std::ops::Range;

/// A phase of a trace event; an RPC has several. Steps at the same time are sorted in declaration order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Step {
    RequestSent,
    RequestArrives,
    RequestLost,
    ReplySent,
    ReplyArrives,
    ReplyLost,
    /// An event that is not an RPC, such as a crash or an applied entry.
    Other,
}

/// Splits the given trace events into steps (request sent, reply arrives …) in time order. Each comes with
/// its time in microseconds and the index of its event. `replies` is [`Test::replies_heard`].
#[must_use]
pub fn steps(test: &Test, replies: &BTreeMap<usize, u64>, events: Range<usize>) -> Vec<(u64, usize, Step)> {
    let mut steps = Vec::new();
    for number in events {
        let Some(event) = test.events.get(number) else { continue };
        let mut add = |time, step| steps.push((time, number, step));
        match &event.what {
            EventKind::Call(call) if call.parties().is_some() => match call.outcome {
                Outcome::Handled { end, .. } => {
                    add(call.sent, Step::RequestSent);
                    add(event.time, Step::RequestArrives);
                    add(end, Step::ReplySent);
                    match replies.get(&number) {
                        Some(time) => add(*time, Step::ReplyArrives),
                        None => add(end, Step::ReplyLost),
                    }
                }
                Outcome::NotDelivered => {
                    add(call.sent, Step::RequestSent);
                    add(event.time.max(call.sent), Step::RequestLost);
                }
                Outcome::ReplyLost => {}
            },
            EventKind::Call(_)
            | EventKind::Save(_)
            | EventKind::ApplySnapshot { .. }
            | EventKind::Late { .. } => {}
            // The tester stops all servers at the end of a test.
            _ if test.end.is_some_and(|end| end <= event.time) => {}
            _ => add(event.time, Step::Other),
        }
    }
    steps.sort_unstable();
    steps
}

/// Returns the times at which a test begins and ends, in microseconds.
#[must_use]
pub fn time_range(test: &Test) -> (u64, u64) {
    let (mut start, mut end) = (u64::MAX, 0);
    let mut include = |time: u64| (start, end) = (start.min(time), end.max(time));
    for event in &test.events {
        include(event.time);
        if let Some(call) = event.call() {
            include(call.sent);
            call.handled().into_iter().for_each(|(end, _)| include(end));
        }
    }
    test.steps.iter().map(|step| step.time).chain(test.end).for_each(include);
    (start.min(end), end)
}

/// Returns the phase of a trace event in which a fault at `location` becomes visible.
#[must_use]
pub fn step_of(location: FaultPlace) -> Step {
    match location {
        FaultPlace::Reply | FaultPlace::Liveness => Step::ReplySent,
        FaultPlace::Request => Step::RequestSent,
        FaultPlace::Apply => Step::Other,
    }
}

/// Converts the events of a trace to notifications for drawing, tracking each server's role and term.
pub struct Converter<'a> {
    members: &'a [ServerId],
    servers: Vec<Server>,
    /// Messages in flight, keyed by event number and by whether the message is the reply.
    in_flight: BTreeMap<(usize, bool), MessageSummary>,
    committed: Index,
    last_notification: u64,
    last_message: u64,
    /// Whether roles and terms come from [`Converter::convert_role`] instead of being inferred from messages.
    pub uses_answers: bool,
}

#[derive(Clone, Copy)]
struct Server {
    state: State,
    term: Term,
    /// Number of times the server has started.
    incarnation: u32,
}

impl<'a> Converter<'a> {
    /// Creates a converter whose output identifies servers by their position in `members`; see [`page_id`].
    #[must_use]
    pub fn new(members: &'a [ServerId]) -> Converter<'a> {
        let unknown = Server { state: State::Follower, term: Term::ZERO, incarnation: 0 };
        Converter {
            members,
            servers: vec![unknown; members.len()],
            in_flight: BTreeMap::new(),
            committed: Index::ZERO,
            last_notification: 0,
            last_message: 0,
            uses_answers: false,
        }
    }

    /// Sets the role and term of a server that is already running.
    pub fn set(&mut self, server: ServerId, state: State, term: Term) {
        if let Some(known) = self.servers.get_mut(server.position()) {
            *known = Server { state, term, incarnation: 1 };
        }
    }

    fn server(&self, server: ServerId) -> Option<Server> {
        self.servers.get(server.position()).copied()
    }

    /// Returns the notifications for one phase of the trace event with the index `event`, all at the time
    /// `at`.
    pub fn convert(&mut self, test: &Test, event: usize, step: Step, at: Micros) -> Vec<Notification> {
        let kinds = match test.events.get(event).map(|event| &event.what) {
            Some(EventKind::Call(call)) => self.call(call, event, step, at),
            other => other.and_then(|other| self.convert_other(other)).map(|kind| vec![kind]),
        };
        let mut kinds = kinds.unwrap_or_default();
        if self.uses_answers {
            kinds.retain(|kind| {
                !matches!(kind, NotificationKind::Decided { .. }) || role_change(kind).is_none()
            });
        }
        self.number(kinds, event, at)
    }

    /// Returns the notification for a change of role or term that a program's own answers show.
    pub fn convert_role(
        &mut self,
        server: ServerId,
        state: State,
        term: Term,
        at: Micros,
    ) -> Vec<Notification> {
        let Some(server) = page_id(self.members, server) else { return Vec::new() };
        let decision = match state {
            State::Leader => Decision::BecomeLeader { term, votes: ServerSet::EMPTY },
            State::Candidate => {
                Decision::Campaign { term, majority: self.members.len() / 2 + 1, told_by: None }
            }
            State::Follower => Decision::AdoptTerm { from: term, to: term, shown_by: server },
            State::Stopped => return Vec::new(),
        };
        self.number(vec![NotificationKind::Decided { server, decision }], 0, at)
    }

    /// Numbers the notifications of the trace event with the index `event`, and records their role changes.
    fn number(&mut self, kinds: Vec<NotificationKind>, event: usize, at: Micros) -> Vec<Notification> {
        let numbered = kinds.into_iter().map(|what| {
            if let Some((server, state, term)) = role_change(&what)
                && let Some(known) = self.servers.get_mut(server.position())
            {
                (known.state, known.term) = (state, term.unwrap_or(known.term));
            }
            self.last_notification += 1;
            Notification { number: self.last_notification, event: event as u64 + 1, at, what }
        });
        numbered.collect()
    }

    fn convert_other(&mut self, kind: &EventKind) -> Option<NotificationKind> {
        match kind {
            EventKind::Start(server) => {
                let server = page_id(self.members, *server)?;
                let known = self.servers.get_mut(server.position())?;
                known.incarnation += 1;
                Some(NotificationKind::Started { server, incarnation: known.incarnation, term: known.term })
            }
            // Some testers stop and disconnect each server before its first start.
            EventKind::Crash(server) => {
                self.started_server(*server).map(|server| NotificationKind::Crashed { server })
            }
            EventKind::Disconnect(server) => {
                self.started_server(*server).map(|server| NotificationKind::Disconnected { server })
            }
            EventKind::Connect(server) => {
                self.started_server(*server).map(|server| NotificationKind::Connected { server })
            }
            EventKind::Apply { server, index, .. } => {
                let (server, to) = (page_id(self.members, *server)?, Index(*index));
                let decision = Decision::FollowCommit { from: to, to, leader_commit: to, matched: to };
                Some(NotificationKind::Decided { server, decision })
            }
            EventKind::Call(_)
            | EventKind::Save(_)
            | EventKind::ApplySnapshot { .. }
            | EventKind::Late { .. } => None,
        }
    }

    fn started_server(&self, server: ServerId) -> Option<ServerId> {
        page_id(self.members, server)
            .filter(|id| self.server(*id).is_some_and(|server| server.incarnation > 0))
    }

    fn call(&mut self, call: &Call, event: usize, step: Step, at: Micros) -> Option<Vec<NotificationKind>> {
        let (from, to, term) = call.parties()?;
        let (from, to) = (page_id(self.members, from)?, page_id(self.members, to)?);
        let (kind, gist) = request_kind(&call.request);
        let is_vote = kind == Kind::RequestVote;
        let key = (event, matches!(step, Step::ReplySent | Step::ReplyArrives | Step::ReplyLost));
        let request = MessageSummary {
            arrives: at,
            ..MessageSummary::new(MessageId(self.last_message + 1), kind, gist, term, from, to)
        };
        let (mut kinds, trip) = match step {
            Step::RequestSent => (self.implied_by_request(call, is_vote, from, term), request),
            Step::ReplySent => {
                let (_, Reply { term, agreed }) = call.handled()?;
                let (term, agreed) =
                    if call.is_delivered_snapshot() { (request.term, true) } else { (term, agreed) };
                let kind = if is_vote { Kind::RequestVoteReply } else { Kind::AppendEntriesReply };
                let gist = if agreed { Gist::Agrees } else { Gist::Refuses };
                let decision = self.implied_by_reply(is_vote, from, to, term);
                (Vec::from_iter(decision), MessageSummary { kind, gist, term, from: to, to: from, ..request })
            }
            Step::RequestArrives | Step::ReplyArrives => {
                return Some(vec![NotificationKind::Delivered(MessageSummary {
                    arrives: at,
                    ..self.in_flight.remove(&key)?
                })]);
            }
            Step::RequestLost | Step::ReplyLost => {
                let trip = self.in_flight.remove(&key)?;
                return Some(vec![NotificationKind::Lost {
                    trip: MessageSummary { arrives: at, ..trip },
                    why: LossReason::Chance,
                }]);
            }
            Step::Other => return None,
        };
        self.last_message += 1;
        self.in_flight.insert(key, trip);
        kinds.push(NotificationKind::Sent(trip));
        Some(kinds)
    }

    /// Infers decisions from a request: a server that requests votes is a candidate, one that sends entries
    /// is a leader, and a higher leaderCommit is a commit.
    fn implied_by_request(
        &mut self,
        call: &Call,
        is_vote: bool,
        from: ServerId,
        term: Term,
    ) -> Vec<NotificationKind> {
        let Some(known) = self.server(from) else { return Vec::new() };
        let majority = self.members.len() / 2 + 1;
        let state = if is_vote { State::Candidate } else { State::Leader };
        let mut decisions = Vec::new();
        if (known.state, known.term) != (state, term) && (known.term < term || known.state != State::Leader) {
            decisions.push(if state == State::Leader {
                Decision::BecomeLeader { term, votes: ServerSet::EMPTY }
            } else {
                Decision::Campaign { term, majority, told_by: None }
            });
        }
        if let Request::Message(Message { body: Body::AppendEntries { leader_commit, .. }, .. }) =
            &call.request
            && *leader_commit > self.committed
        {
            let before = std::mem::replace(&mut self.committed, *leader_commit);
            decisions.push(Decision::Commit {
                from: before,
                to: *leader_commit,
                stored_on: ServerSet::EMPTY,
                term,
                current: term,
                matched: Matched::new(ServerSet::EMPTY, |_| Index::ZERO),
            });
        }
        decisions.into_iter().map(|decision| NotificationKind::Decided { server: from, decision }).collect()
    }

    /// Infers a decision from a reply: a server that replies with a later term has adopted it, and a
    /// candidate that replies to a leader of its term follows that leader.
    fn implied_by_reply(
        &self,
        is_vote: bool,
        from: ServerId,
        to: ServerId,
        term: Term,
    ) -> Option<NotificationKind> {
        let known = self.server(to)?;
        let decision = if term > known.term {
            Decision::AdoptTerm { from: known.term, to: term, shown_by: from }
        } else if !is_vote && known.state == State::Candidate && term == known.term {
            Decision::AcceptLeader { leader: from, term }
        } else {
            return None;
        };
        Some(NotificationKind::Decided { server: to, decision })
    }
}

/// Returns the id under which the simulator's views show a server of a trace: its position in `members`,
/// counted from 1. Returns `None` if it is not a member.
#[must_use]
pub fn page_id(members: &[ServerId], server: ServerId) -> Option<ServerId> {
    let index = members.iter().position(|member| *member == server)?;
    ServerId::new(u8::try_from(index).ok()?.checked_add(1)?)
}

/// Returns the message kind and coarse class (request or heartbeat) with which a traced request is drawn.
/// Snapshots are drawn as AppendEntries.
fn request_kind(request: &Request) -> (Kind, Gist) {
    match request {
        Request::Message(message) => (message.body.kind(), Gist::from(&message.body)),
        _ => (Kind::AppendEntries, Gist::Asks),
    }
}
