//! Detection of likely causes of a script failure, such as a timer that was restarted unexpectedly.

use super::condition_eval::voted_for;
use super::failure::{Cause, WhyFailed};
use crate::script::syntax::condition::Number;
use crate::script::syntax::message::MessageName;
use crate::script::syntax::step::Step;
use raftglass_raft::{Decision, Ignored, Role, ServerId, Term, Timer, VoteRefusal};
use raftglass_sim::{Action, Armed, Micros, Notification, NotificationKind, Server, World};
use std::collections::BTreeMap;

/// Tracks possible failure causes while a script runs.
#[derive(Clone, Debug, Default)]
pub(crate) struct CauseTracker {
    /// Election timers that the script set and that are still running, each with its one-based line number.
    timers: Vec<(usize, ServerId, Armed)>,
    /// The most recent cause that was detected during the run and cannot be derived from the current state.
    latest: Option<Cause>,
    /// For each candidate, the last voter that refused it for its log, with the time.
    refusals: BTreeMap<ServerId, (ServerId, Micros)>,
    /// The election that the last `elect` step started.
    election: Option<Election>,
    /// For each candidate, the last time that a server ignored its pre-vote in favour of a leader.
    ignored_at: BTreeMap<ServerId, Micros>,
    /// For each server, the term of the vote that survived its last crash despite `persist-vote=off`.
    surviving_votes: BTreeMap<ServerId, Term>,
}

#[derive(Clone, Copy, Debug)]
struct Election {
    candidate: ServerId,
    term: Term,
    /// The first refusal by a server that had already voted, or was in a later term.
    refusal: Option<Cause>,
}

impl CauseTracker {
    /// Records that a line fires the election timer of `candidate`, which has not happened yet in `world`.
    pub(crate) fn on_elect(&mut self, candidate: ServerId, world: &World) {
        let term = world.server(candidate).and_then(|server| Number::Term.of(server));
        self.election =
            term.map(|term| Election { candidate, term: Term(term.saturating_add(1)), refusal: None });
    }

    fn on_refusal(&mut self, candidate: ServerId, term: Term, cause: Cause) {
        if let Some(election) = &mut self.election
            && (election.candidate, election.term) == (candidate, term)
        {
            election.refusal.get_or_insert(cause);
        }
    }

    /// Records that `line` executed `action`, and starts tracking the election timer if the action set one.
    pub(crate) fn on_action(&mut self, line: usize, action: &Action, world: &World) {
        let Action::SetTimer { server, .. } = *action else { return };
        let target = world.server(server);
        let is_non_leader =
            target.and_then(Server::raft).is_some_and(|raft| !matches!(raft.role(), Role::Leader(_)));
        self.timers.retain(|(_, other, _)| *other != server);
        let timer = target.and_then(Server::election_timer).filter(|_| is_non_leader);
        self.timers.extend(timer.map(|timer| (line, server, timer)));
    }

    /// Records a possible failure cause if the message that `line` selects is a heartbeat, although a later
    /// matching message carries entries.
    pub(crate) fn on_message_selected(&mut self, line: usize, name: &MessageName, world: &World) {
        if let Some(nth) = name.entries_after_heartbeat(world) {
            self.latest = Some(Cause::HeartbeatTaken { line, nth });
        }
    }

    /// Updates the tracked election timers for an event, such as a delivered message. `world` must be the
    /// state directly after the event.
    pub(crate) fn observe(&mut self, notification: &Notification, world: &World) {
        match notification.what {
            NotificationKind::Delivered(message) => {
                let Some(timer) = world.server(message.to).and_then(Server::election_timer) else { return };
                let restarted = |(_, server, set): &(usize, ServerId, Armed)| {
                    *server == message.to && *set != timer && timer.since == notification.at
                };
                if let Some(at) = self.timers.iter().position(restarted) {
                    let (line, server, _) = self.timers.remove(at);
                    self.latest = Some(Cause::TimerRestarted { line, server, from: message.from });
                }
            }
            NotificationKind::Decided { server, decision } => match decision {
                Decision::RefuseVote { candidate, because: VoteRefusal::NewerLog { .. } } => {
                    self.refusals.insert(candidate, (server, notification.at));
                }
                Decision::RefuseVote {
                    candidate,
                    because: VoteRefusal::AlreadyVoted { voted_for, term },
                } => {
                    if self.surviving_votes.get(&server) == Some(&term) {
                        self.latest = Some(Cause::VoteSurvivedCrash { server });
                    }
                    self.on_refusal(candidate, term, Cause::AlreadyVoted { voter: server, voted_for, term });
                }
                Decision::RefuseStaleTerm { from, theirs, mine, .. } => {
                    self.on_refusal(
                        from,
                        theirs,
                        Cause::LaterTerm { voter: server, later: mine, term: theirs },
                    );
                }
                Decision::Ignore { from, because: Ignored::HasLeader } => {
                    self.ignored_at.insert(from, notification.at);
                }
                _ => {}
            },
            NotificationKind::Fired { server, timer: Timer::Election } => {
                self.timers.retain(|(_, other, _)| *other != server);
            }
            NotificationKind::Crashed { server } => {
                self.timers.retain(|(_, other, _)| *other != server);
                self.surviving_votes.remove(&server);
                if !world.setup().rules.persist_vote_before_answer
                    && let Some(voter) = world.server(server).filter(|voter| voted_for(voter).is_some())
                {
                    self.surviving_votes.insert(server, voter.disk().durable().term());
                }
            }
            _ => {}
        }
    }

    /// Returns the likely cause of a timed-out wait or an unmet expectation, if one is known.
    pub(crate) fn explain(&self, why: &WhyFailed, world: &World) -> Option<Cause> {
        if let WhyFailed::TooLate { step: Step::Elect { server, within }, .. } = why {
            let is_in_step = |time: &Micros| world.now().since(*time) < *within;
            let first_refusal = self.election.and_then(|election| election.refusal);
            return match self.refusals.get(server) {
                Some((voter, time)) if is_in_step(time) => {
                    Some(Cause::OutdatedLog { candidate: *server, voter: *voter })
                }
                _ if self.ignored_at.get(server).is_some_and(is_in_step) => {
                    still_follows(world).or(first_refusal)
                }
                _ => first_refusal,
            };
        }
        let is_condition_failure = matches!(why, WhyFailed::TooLate { .. } | WhyFailed::Unmet { .. });
        still_follows(world).or(self.latest).filter(|_| is_condition_failure)
    }
}

fn still_follows(world: &World) -> Option<Cause> {
    let max_silence = world.dials().heartbeat.plus(world.dials().heartbeat);
    let mut servers = world.servers().filter(|_| world.setup().options.pre_vote);
    servers.find_map(|server| {
        let leader = server.raft()?.leader().filter(|leader| *leader != server.id())?;
        let is_silent = world.now().since(server.election_timer()?.since) > max_silence;
        is_silent.then_some(Cause::StillFollows { server: server.id(), leader })
    })
}
