//! Replays a test of a trace on the simulated cluster, with the same crashes, disconnections, commands and
//! election timeouts, and finds where the two runs diverge.

use super::event_conversion::{Step, page_id, steps};
use super::to_simulator_actions::{actions, has_noops};
use raftglass_raft::{Decision, Raft, Role, ServerId, ServerSet};
use raftglass_script::script::{Script, print_action};
use raftglass_sim::{Action, Micros, NotificationKind, Server, Setup, World};
use raftglass_text::traces as text;
use raftglass_trace::{Condition, Event, Fault, Judgement, ServerState, Test, Trace};
use std::collections::VecDeque;
use std::fmt::Write as _;

/// The interval at which a trace is compared with its replay on the simulated cluster, in microseconds.
const COMPARE_INTERVAL: u64 = 100_000;
/// Number of consecutive comparisons of a trace and its replay that must find the same difference for it to
/// count, since messages may be in flight.
const REQUIRED_REPEATS: usize = 3;
/// Maximum duration of the replayed and compared part of a traced test, in microseconds.
const MAX_DURATION: u64 = 120_000_000;
/// Time allowed for the simulated cluster's own reply to the trace's faulty event, in microseconds.
const REPLY_TIME: u64 = 20_000;
/// Delay in a replay between the timeout of a candidate that cannot win and that of a server that can, in
/// microseconds.
const ELECTION_DELAY: u64 = 50_000;

/// A script that replays a traced test of another Raft on the simulated cluster, up to the first point at
/// which the two runs differ.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReplayScript {
    pub script: String,
    /// The virtual time at which the script ends.
    pub until: Micros,
    pub divergence: Divergence,
}

/// The reason for the first difference between a trace and its replay.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Divergence {
    /// The runs do not differ.
    Nowhere,
    /// The runs differ at the first faulty event of the trace.
    Wrong,
    /// The runs differ before any faulty event, because of timing or randomness.
    Chance,
}

impl ReplayScript {
    /// Returns whether the simulator can reproduce the test's cluster.
    #[must_use]
    pub fn is_possible(test: &Test) -> bool {
        // Simulated servers start with empty disks.
        test.told.is_empty() && (1..=usize::from(Setup::MAX_SERVERS)).contains(&test.members().len())
    }

    /// Replays a test and builds its script. Returns `None` if the test cannot be replayed, for example
    /// because it has too many servers. Awaits `pause` after each short piece of the work.
    pub async fn new(
        trace: &Trace,
        test: &Test,
        judgement: &Judgement,
        pause: &mut impl AsyncFnMut(),
    ) -> Option<ReplayScript> {
        let members = members(trace, test);
        let mut replay = Replay::new(trace, test, &members)?;
        let names = &names_on_page(trace, test);
        let first_fault =
            judgement.fault().and_then(|(event, fault)| Some((end_time(test.events.get(event)?), fault)));
        let end = first_fault
            .map_or(replay.end, |(time, _)| time)
            .min(replay.start_time.saturating_add(MAX_DURATION));
        if let Some((until, difference)) = replay.compare_until(test, end, pause).await {
            replay.end_with_note(until, &names.rename(&difference));
            return Some(ReplayScript { script: replay.script, until, divergence: Divergence::Chance });
        }
        let Some((time, fault)) = first_fault else {
            replay.end_with_note(replay.waited, &text::ALIKE);
            return Some(ReplayScript {
                script: replay.script,
                until: replay.waited,
                divergence: Divergence::Nowhere,
            });
        };
        let time = if let Fault::NobodyLeads { quiet, .. } = fault {
            replay.start_election(*quiet, time)?
        } else {
            time
        };
        replay.act_until(time.saturating_add(1));
        replay.actions.retain(|(_, action)| matches!(action, Action::Heal { .. }));
        replay.act_until(time.saturating_add(REPLY_TIME));
        let until = Micros(time.saturating_sub(replay.start_time).saturating_add(REPLY_TIME));
        replay.world.advance_to(until);
        let note = text::fault(names, fault, text::Locator::Line).sentence;
        let note = replay
            .describe_instead(names, fault)
            .map_or_else(|| text::wrong_here(&note), |right| text::right_and_wrong(&right, &note));
        replay.end_with_note(until, &note);
        Some(ReplayScript { script: replay.script, until, divergence: Divergence::Wrong })
    }
}

/// Returns the servers of a traced test in the order of their ids in the simulator. These count from 1, so a
/// server named S0 comes last.
#[must_use]
pub fn members(trace: &Trace, test: &Test) -> Vec<ServerId> {
    let mut members: Vec<ServerId> = test.members().iter().collect();
    if members.first().is_some_and(|first| trace.name_of(*first) == "S0") {
        members.rotate_left(1);
    }
    members
}

/// Returns a trace without tests, whose `rename` method replaces the traced servers' names with their ids in
/// the simulator.
#[must_use]
pub fn names_on_page(trace: &Trace, test: &Test) -> Trace {
    let members = members(trace, test);
    let names = members.iter().filter_map(|member| Some((*member, page_id(&members, *member)?.to_string())));
    Trace::with_names(names.collect())
}

/// Returns the simulator's id and the trace's name of the first server for which the two differ, or `None` if
/// all agree.
#[must_use]
pub fn first_renamed(trace: &Trace, test: &Test) -> Option<(ServerId, String)> {
    let members = members(trace, test);
    let names =
        members.iter().filter_map(|member| Some((page_id(&members, *member)?, trace.name_of(*member))));
    names.into_iter().find(|(id, name)| id.to_string() != *name)
}

/// The simulated cluster on which a trace is replayed, and the script of the actions applied to it.
struct Replay<'a> {
    members: &'a [ServerId],
    world: World,
    script: String,
    /// The total duration of the script's `wait` lines.
    waited: Micros,
    /// The actions not yet applied, each with its time in the trace in microseconds.
    actions: VecDeque<(u64, Action)>,
    start_time: u64,
    end: u64,
}

impl<'a> Replay<'a> {
    fn new(trace: &Trace, test: &Test, members: &'a [ServerId]) -> Option<Replay<'a>> {
        let actions = VecDeque::from(actions(test, members));
        let noop = if has_noops(test) { "on" } else { "off" };
        let other = first_renamed(trace, test);
        let about = text::retried(other.as_ref().map(|(id, name)| (*id, &**name)));
        let setup = format!(
            "raftglass servers={} noop={noop} election-timeout=60..60s heartbeat=100ms latency=1..2ms disk=0..0ms",
            members.len()
        );
        let mut world = Script::parse(&setup).ok()?.world().ok()?;
        world.disregard_invariants();
        Some(Replay {
            script: format!("{setup}\n// {about}\n"),
            waited: Micros::ZERO,
            start_time: actions.front().map_or(0, |(time, _)| *time),
            end: actions
                .back()
                .map_or(0, |(time, _)| time.saturating_add(COMPARE_INTERVAL * (REQUIRED_REPEATS as u64 + 1))),
            members,
            world,
            actions,
        })
    }

    /// Schedules an election timeout of `server`, which can win and which Figure 2 requires to time out,
    /// shortly after the next timeout of a candidate that cannot. Returns the scheduled trace time in
    /// microseconds, or `None` if no timeout follows `after`.
    fn start_election(&mut self, server: ServerId, after: u64) -> Option<u64> {
        let is_later_timeout =
            |(time, action): &&(u64, Action)| *time > after && matches!(action, Action::Timeout { .. });
        let (next, _) = self.actions.iter().find(is_later_timeout)?;
        let time = next.saturating_add(ELECTION_DELAY);
        self.act_until(time);
        self.actions.push_front((time, Action::Timeout { server: page_id(self.members, server)? }));
        Some(time)
    }

    fn act_until(&mut self, until: u64) {
        while let Some((time, action)) = self.actions.pop_front() {
            if time >= until {
                return self.actions.push_front((time, action));
            }
            let at = self.wait_for_leader(
                &action,
                Micros(time - self.start_time),
                Micros(until - self.start_time),
            );
            if self.world.act(action.clone()).is_ok() {
                self.write(at, &print_action(&action));
            }
        }
    }

    /// Advances to the time of an action, and returns that time. A command is delayed until its server's
    /// election ends, which may take slightly longer in the simulation.
    fn wait_for_leader(&mut self, action: &Action, at: Micros, until: Micros) -> Micros {
        let mut at = Micros(at.0 / 1_000 * 1_000).max(self.world.now());
        self.world.advance_to(at);
        while let Action::Propose { server, .. } = action
            && let Some(Role::Candidate(_)) =
                self.world.server(*server).and_then(Server::raft).map(Raft::role)
            && at.plus(Micros(1_000)) < until
        {
            at = at.plus(Micros(1_000));
            self.world.advance_to(at);
        }
        at
    }

    /// Replays until the trace time `end` in microseconds, comparing the runs. At the first lasting
    /// difference, truncates the script to where the difference began, and returns that time and a
    /// description.
    async fn compare_until(
        &mut self,
        test: &Test,
        end: u64,
        pause: &mut impl AsyncFnMut(),
    ) -> Option<(Micros, String)> {
        let intervals = end.saturating_sub(self.start_time) / COMPARE_INTERVAL;
        let times: Vec<u64> =
            (1..=intervals).map(|number| self.start_time.saturating_add(number * COMPARE_INTERVAL)).collect();
        let senders = senders(test, self.members, self.start_time, times.len());
        let (mut difference, mut repeats, mut start) = (None, 0, (Micros::ZERO, 0, Micros::ZERO));
        let states = test.states_at_in_pieces(&times, pause).await;
        for ((time, states), senders) in times.iter().zip(states).zip(senders) {
            pause().await;
            self.act_until(*time);
            let at = Micros(time - self.start_time);
            self.world.advance_to(at);
            let found = states.iter().find_map(|state| self.difference(state, senders));
            if found != difference {
                (difference, repeats, start) = (found, 0, (at, self.script.len(), self.waited));
            }
            repeats += 1;
            if let Some(difference) = difference.take_if(|_| repeats == REQUIRED_REPEATS) {
                let (at, length, waited) = start;
                self.script.truncate(length);
                self.waited = waited;
                return Some((at, difference));
            }
        }
        None
    }

    /// Describes how a server of the trace differs from its simulated counterpart. Returns `None` if they
    /// agree, or if the server is not among `senders`, whose current state the trace reveals.
    fn difference(&self, state: &ServerState, senders: ServerSet) -> Option<String> {
        let server = state.server;
        let raft =
            self.world.server(page_id(self.members, server).filter(|id| senders.contains(*id))?)?.raft()?;
        if matches!(state.condition, Condition::Unknown | Condition::Stopped) {
            return None;
        }
        if state.term != raft.term() {
            return Some(text::differs_in_term(server, state.term, raft.term()));
        }
        let other = raft.voted_for().and_then(|vote| self.members.get(vote.position()).copied());
        if let Some((vote, other)) = state.vote.zip(other).filter(|(vote, other)| vote != other) {
            return Some(text::differs_in_vote(server, state.term, vote, other));
        }
        let index = state.log.last_index().min(raft.log().last_index());
        let terms = state.log.term_at(index).zip(raft.log().term_at(index));
        if let Some((term, other)) = terms.filter(|(term, other)| term != other) {
            return Some(text::differs_in_entry(server, index, term, other));
        }
        let committed = self.world.committed_upto();
        (state.commit_index > committed)
            .then(|| text::differs_in_commit(server, state.commit_index, committed))
    }

    /// Describes what the simulated cluster has done in place of `fault`. Returns `None` if it has not come into the
    /// same situation, or if there is no short description.
    fn describe_instead(&self, names: &Trace, fault: &Fault) -> Option<String> {
        let Fault::Answer { server, asked_by, vote, right, .. } = fault else {
            return text::right_here(names, fault);
        };
        let (server, sender) = (page_id(self.members, *server)?, page_id(self.members, *asked_by)?);
        let raft = |id| self.world.server(id)?.raft();
        let has_agreed = if *vote {
            // A correct candidate never starts a term that it already knows of, as that of the trace may have done.
            let candidate = raft(sender)?;
            if candidate.term() > right.term && candidate.voted_for() == Some(sender) {
                return Some(text::starts_later_term(sender, candidate.term()));
            }
            raft(server)?.voted_for() == Some(sender)
        } else {
            self.has_accepted_entries(server, sender)?
        };
        if has_agreed == right.agreed { text::right_here(names, fault) } else { None }
    }

    /// Returns whether `server` has accepted the latest AppendEntries from `sender`, or `None` if it has had none lately.
    fn has_accepted_entries(&self, server: ServerId, sender: ServerId) -> Option<bool> {
        self.world.recent().iter().rev().find_map(|notification| match notification.what {
            NotificationKind::Decided { server: decider, decision } if decider == server => match decision {
                Decision::AcceptEntries { leader, .. } if leader == sender => Some(true),
                Decision::RefuseEntries { leader: from, .. } | Decision::RefuseStaleTerm { from, .. }
                    if from == sender =>
                {
                    Some(false)
                }
                _ => None,
            },
            _ => None,
        })
    }

    fn write(&mut self, at: Micros, line: &str) {
        let millis = at.since(self.waited).0 / 1_000;
        if millis > 0 {
            let _ = writeln!(self.script, "wait {millis}ms");
            self.waited = self.waited.plus(Micros(millis * 1_000));
        }
        let _ = writeln!(self.script, "{line}");
    }

    /// Ends the script at the time `at` with a `>` line that shows `note` to the reader.
    fn end_with_note(&mut self, at: Micros, note: &str) {
        self.write(at, &format!("> {note}"));
    }
}

fn end_time(event: &Event) -> u64 {
    event.call().and_then(|call| call.handled()).map_or(event.time, |(end, _)| end)
}

/// Returns, for each comparison interval from `start_time` on, the servers that sent a request or a reply.
/// For the other servers, the trace reveals only an earlier state.
fn senders(test: &Test, members: &[ServerId], start_time: u64, intervals: usize) -> Vec<ServerSet> {
    let mut senders = vec![ServerSet::EMPTY; intervals];
    for (time, event, step) in steps(test, &test.replies_heard(), 0..test.events.len()) {
        let parties = test.events.get(event).and_then(|event| event.call()?.parties());
        let sender = parties.and_then(|(from, to, _)| match step {
            Step::RequestSent => page_id(members, from),
            Step::ReplySent => page_id(members, to),
            _ => None,
        });
        let interval =
            usize::try_from(time.saturating_sub(start_time) / COMPARE_INTERVAL).unwrap_or(usize::MAX);
        if let Some((sender, interval)) = sender.zip(senders.get_mut(interval)) {
            interval.insert(sender);
        }
    }
    senders
}
