//! Compares the words of a figure's sentence with the cluster, and with what a witness has seen.

use super::witness::{Event, Witness, answering, answers};
use crate::oracle::{self, id, is_leader, parse, raft, running};
use raftglass_raft::{Index, Raft, ServerId};
use raftglass_sim::{
    Action, DialValue, Invariant, JourneyEnd, ReadResult, Request, RequestOutcome, Span, World,
};

/// One sentence, with `#` for each of its numbers.
struct Claim<'a> {
    wording: String,
    numbers: Vec<u64>,
    world: &'a World,
    witness: &'a Witness,
}

/// Returns a description of the first sentence of `text` that is false, or that has no check.
pub fn first_fault(text: &str, world: &World, witness: &Witness) -> Option<String> {
    // These sentences continue the one before them.
    let text = text.replace(". Its next", "; its next").replace(". The same", "; the same");
    for sentence in text.split(". ") {
        let (wording, numbers) = parse(sentence.trim_end_matches('.'));
        let claim = Claim { wording, numbers, world, witness };
        let checks = [
            Claim::cause,
            Claim::election,
            Claim::write,
            Claim::client,
            Claim::repair,
            Claim::server,
            Claim::network,
        ];
        match checks.iter().find_map(|check| check(&claim)) {
            Some(true) => {}
            Some(false) => return Some(format!("false: {}", claim.wording)),
            None => return Some(format!("no check for: {}", claim.wording)),
        }
    }
    None
}

impl Claim<'_> {
    fn has(&self, words: &str) -> bool {
        self.wording.contains(words)
    }

    fn saw(&self, event: Event, servers: &[u64]) -> bool {
        servers.iter().all(|server| self.witness.events.contains(&(event, *server)))
    }

    /// Returns the server's state after the shortest flight of a message, if it loses its last entry by then.
    fn about_to_truncate(&self, server: u64) -> Option<Raft> {
        let last = raft(self.world, server)?.log().last();
        let mut copy = self.world.clone();
        copy.advance_to(copy.now().plus(copy.dials().latency.min));
        raft(&copy, server).filter(|after| !after.log().contains(last)).cloned()
    }

    fn leads(&self, server: u64) -> bool {
        raft(self.world, server).is_some_and(is_leader)
    }

    fn has_majority(&self, server: ServerId) -> bool {
        answering(self.world, server) >= self.world.members().majority()
    }

    /// Returns the leader whose next write a majority would accept.
    fn accepted_leader(&self) -> Option<u64> {
        let world = self.world;
        let is_accepted = |leader: &&Raft| {
            let accepts =
                |other: &&Raft| other.term() <= leader.term() && answers(world, other.id(), leader.id());
            running(world).filter(accepts).count() >= world.members().majority()
        };
        running(world).filter(|raft| is_leader(raft)).find(is_accepted).map(|raft| raft.id().number().into())
    }

    /// Returns whether a write to this leader would not commit.
    fn fails_to_commit(&self, leader: u64) -> bool {
        if self.world.clone().act(Action::Propose { server: id(leader), command: "probe".into() }).is_err() {
            return !self.has_majority(id(leader));
        }
        !oracle::commits_write(self.world, leader)
    }

    fn cause(&self) -> Option<bool> {
        let world = self.world;
        let count = running(world).count();
        let majority = world.members().majority();
        let awake = count - world.servers().filter(|server| server.paused()).count();
        Some(match self.numbers[..] {
            [] if self.has("No server is running") => count == 0,
            [] if self.has("No majority is running") => count < majority,
            [up, all] if self.has("there is no majority") => {
                count < majority && (up, all) == (count as u64, world.members().len() as u64)
            }
            [] if self.has("Too many servers are suspended") => count >= majority && awake < majority,
            [] if self.has("No majority is connected") => awake >= majority && !oracle::can_commit(world),
            [] if self.has("Every message is lost") => {
                world.dials().loss_ppm == 1_000_000 && !oracle::can_commit(world)
            }
            [leader] if self.has("gets too few replies") || self.has("still leads, but cannot commit") => {
                self.leads(leader) && self.fails_to_commit(leader)
            }
            [leader, ..] if self.has("only with its next write") => oracle::awaits_write(world, leader),
            _ => return None,
        })
    }

    fn election(&self) -> Option<bool> {
        let world = self.world;
        let last = |server| world.server(id(server)).unwrap().log().last();
        let has_pressed = !self.witness.pressed.is_empty();
        let has_won = |server| self.leads(server) && (!has_pressed || self.saw(Event::Elected, &[server]));
        Some(match self.numbers[..] {
            [server] if self.has("S# is the leader") || self.has("now leads the majority") => {
                self.accepted_leader() == Some(server)
            }
            [] if self.has("needs a new leader") => self.accepted_leader().is_none(),
            [server] if self.has("is the new leader") => has_won(server),
            [server, term] if self.has("wins the election") => {
                has_won(server) && raft(world, server)?.term().0 == term
            }
            _ if self.has("started an election") => self.saw(Event::Campaigned, &self.numbers),
            _ if self.has("asked whether an election") => {
                world.setup().options.pre_vote && self.all_got(|server| Action::Timeout { server })
            }
            [] if self.has("so they must try again") => {
                oracle::has_tie(world) && self.accepted_leader().is_none()
            }
            [] if self.has("has won in time") => {
                let has_campaigned = self.witness.events.iter().any(|(event, _)| *event == Event::Campaigned);
                has_campaigned && self.accepted_leader().is_none()
            }
            [voter, candidate] if self.has("is behind it") => last(voter) > last(candidate),
            [server, own, _, theirs] if self.has("steps down: it led") => {
                self.saw(Event::SteppedDown(own), &[server]) && own < theirs
            }
            [server] if self.has("and steps down") => {
                let mut events = self.witness.events.iter();
                events.any(|event| matches!(*event, (Event::SteppedDown(_), other) if other == server))
            }
            [from, to] if self.has("hand over") => {
                self.witness.pressed.contains(&Action::Transfer { server: id(from), to: id(to) })
            }
            _ => return None,
        })
    }

    fn any_write(&self, value: u64, holds: impl Fn(&Request) -> bool) -> bool {
        let command = format!("set x {value}");
        self.world.requests().iter().any(|write| write.command == command && holds(write))
    }

    fn write(&self) -> Option<bool> {
        let world = self.world;
        let waits_at =
            |write: &Request, server| write.server == id(server) && write.outcome == RequestOutcome::Pending;
        Some(match self.numbers[..] {
            [server, value] if self.has("to the others") => {
                self.any_write(value, |write| waits_at(write, server))
                    && self.accepted_leader() == Some(server)
            }
            [server, value, reached, all] if self.has("cannot commit x=#") => {
                let is_stuck = |write: &Request| {
                    waits_at(write, server) && !oracle::will_commit(world, server, write.entry.index)
                };
                self.any_write(value, is_stuck)
                    && (reached, all) == (answering(world, id(server)) as u64, world.members().len() as u64)
            }
            [value] if self.has("so it is committed") || self.has("so the write is done") => {
                let is_broken = !world.violations().is_empty();
                self.any_write(value, |write| is_broken || world.committed(write.entry).is_some())
            }
            [value, server] if self.has("will spread the news") => {
                let is_broken = !world.violations().is_empty();
                let is_saved = |write: &Request| is_broken || world.committed(write.entry).is_some();
                self.any_write(value, is_saved) && self.accepted_leader() == Some(server)
            }
            [value] if self.has("is now discarded") => self.any_write(value, |write| {
                world.committed(write.entry).is_none() && world.committed_upto() >= write.entry.index
            }),
            [server, value] if self.has("may or may not survive") => self.any_write(value, |write| {
                let is_open = world.committed_upto() < write.entry.index;
                write.server == id(server) && matches!(write.outcome, RequestOutcome::Maybe { .. }) && is_open
            }),
            [server, ..] if self.has("a second time") => {
                let log = world.server(id(server))?.log();
                let commands: Vec<_> = log
                    .iter_from(Index(1))
                    .map(|(_, entry)| raftglass_text::command(&entry.payload))
                    .collect();
                let is_repeated =
                    |command: &String| commands.iter().filter(|other| *other == command).count() > 1;
                !world.setup().clients.duplicate_table
                    && commands.iter().any(|command| command.contains('#') && is_repeated(command))
            }
            _ if self.has("that write is gone") => !world.violations().is_empty(),
            _ => return None,
        })
    }

    fn client(&self) -> Option<bool> {
        let world = self.world;
        // For each request: `None` while it waits, and then its answer, if it has one.
        let writes = world.requests().iter().map(|write| match &write.outcome {
            RequestOutcome::Pending => None,
            RequestOutcome::Answered { answer, .. } => Some(Some(answer.to_string())),
            _ => Some(None),
        });
        let reads = world.reads().iter().map(|read| match &read.result {
            ReadResult::Pending => None,
            ReadResult::Answered { value, .. } => Some(Some(value.clone().unwrap_or_default())),
            ReadResult::Lost { .. } => Some(None),
        });
        let journeys = world.journeys().map(|journey| match &journey.end.as_ref()?.1 {
            JourneyEnd::Answered(answer) => Some(Some(answer.to_string())),
            JourneyEnd::GaveUp(_) => Some(None),
        });
        let mut ends = writes.chain(reads).chain(journeys);
        if self.has("The client waits") {
            Some(ends.any(|end| end.is_none()))
        } else if self.has("The client gets no answer") {
            Some(ends.any(|end| end == Some(None)))
        } else if self.has("The client has its answer") {
            Some(ends.flatten().flatten().any(|answer| parse(&answer).1 == self.numbers))
        } else if self.has("had already been told") || self.has("no order of the clients") {
            Some(!world.check_client_history().wrong.is_empty())
        } else if self.has("although it lacks a committed entry") {
            let mut violations = world.violations().iter().map(|found| (found.invariant, found.server));
            Some(violations.any(|found| found == (Invariant::LeaderCompleteness, id(self.numbers[0]))))
        } else if self.has("safety properties is violated") {
            Some(!world.violations().is_empty())
        } else {
            None
        }
    }

    fn agrees(&self, server: &Raft, leader: u64) -> bool {
        let has_same_log = raft(self.world, leader).is_some_and(|leader| leader.log() == server.log());
        has_same_log
            && server.leader() == Some(id(leader))
            && server.last_applied() == server.log().last_index()
    }

    fn repair(&self) -> Option<bool> {
        let world = self.world;
        Some(match self.numbers[..] {
            [leader] if self.has("and agree again") => {
                running(world).all(|server| self.agrees(server, leader))
            }
            [leader, ref servers @ ..] if self.has("next write will repair") => {
                servers.iter().all(|server| {
                    let last = |server| raft(world, server).map(|raft| raft.log().last_index());
                    self.leads(leader)
                        && answers(world, id(*server), id(leader))
                        && last(*server) > last(leader)
                })
            }
            [server, index, own, theirs] if self.has("replaces its entry") => {
                let has_term =
                    |raft: &Raft, term| raft.log().term_at(Index(index)).is_some_and(|found| found.0 == term);
                let is_replaced = self.saw(Event::Truncated, &[server])
                    && raft(world, server).is_none_or(|raft| has_term(raft, theirs));
                let is_being_replaced = raft(world, server).is_some_and(|raft| has_term(raft, own))
                    && self.about_to_truncate(server).is_some_and(|after| has_term(&after, theirs));
                own != theirs && (is_replaced || is_being_replaced)
            }
            [server, ..] if self.has("deletes what conflicts") => {
                self.saw(Event::Truncated, &[server]) || self.about_to_truncate(server).is_some()
            }
            _ if self.has("caught up with the leader") => self.numbers.iter().all(|server| {
                let both = raft(world, *server).zip(self.accepted_leader());
                self.saw(Event::Started, &[*server])
                    && both.is_some_and(|(server, leader)| self.agrees(server, leader))
            }),
            _ => return None,
        })
    }

    /// Returns whether the press has applied `action` to each server of the sentence.
    fn all_got(&self, action: impl Fn(ServerId) -> Action) -> bool {
        self.numbers.iter().all(|server| self.witness.pressed.contains(&action(id(*server))))
    }

    fn server(&self) -> Option<bool> {
        let world = self.world;
        let pressed = || self.witness.pressed.iter();
        let servers = || self.numbers.iter().map(|server| world.server(id(*server)).unwrap());
        Some(match self.numbers[..] {
            [ref crashed @ .., left, all] if self.has("are still a majority") => {
                let reached = self.accepted_leader().map(|leader| answering(world, id(leader)) as u64);
                self.saw(Event::Stopped, crashed)
                    && reached == Some(left)
                    && all == world.members().len() as u64
            }
            _ if self.has("the others need a new leader") => {
                self.saw(Event::Stopped, &self.numbers)
                    && self.numbers.iter().any(|server| self.saw(Event::StoppedAsLeader, &[*server]))
                    && self.accepted_leader().is_none()
            }
            _ if self.wording == "S# crashed" => self.saw(Event::Stopped, &self.numbers),
            _ if self.wording == "S# restarted" => self.saw(Event::Started, &self.numbers),
            _ if self.has("is not running") => servers().all(|server| server.raft().is_none()),
            [] if self.has("The power failed") => pressed().any(|action| *action == Action::ReloadAll),
            _ if self.has("S# is suspended") => servers().all(|server| server.paused()),
            _ if self.has("S# resumes") => self.all_got(|server| Action::Resume { server }),
            _ if self.has("timers are frozen") => servers().all(|server| server.frozen().is_some()),
            _ if self.has("timers run again") => servers().all(|server| server.frozen().is_none()),
            [number, ..] if self.has("timer is set") => pressed()
                .any(|action| matches!(action, Action::SetTimer { server, .. } if *server == id(number))),
            _ if self.has("stay in a cache") => self.all_got(|server| Action::Lie { server }),
            _ if self.has("no longer fakes fsync") => self.all_got(|server| Action::Sync { server }),
            _ if self.has("disk fails") => self.all_got(|server| Action::FailDisk { server }),
            _ if self.has("disk is full") => servers().all(|server| server.disk().full()),
            _ if self.has("disk has space") => servers().all(|server| !server.disk().full()),
            _ if self.has("disk was wiped") => self.all_got(|server| Action::Wipe { server }),
            _ if self.has("disk was modified") => {
                pressed().any(|action| matches!(action, Action::SetCell { .. }))
            }
            [server, min, max] if self.has("disk take") => {
                world.server(id(server))?.disk().extra_latency() == Span::millis(min, max)
            }
            _ => return None,
        })
    }

    fn network(&self) -> Option<bool> {
        let world = self.world;
        let members = world.members();
        let links = || members.iter().flat_map(|from| members.iter().map(move |to| (from, to)));
        let cut_links = links().filter(|(from, to)| world.cut(*from, *to)).count() as u64;
        let slow_links =
            links().filter(|(from, to)| world.extra_latency(*from, *to) != Span::NONE).count() as u64;
        let is_unplugged = |server: &u64| world.disconnected().contains(id(*server));
        let pressed = || self.witness.pressed.iter();
        Some(match self.numbers[..] {
            [] if self.has("The network is healed") => cut_links + slow_links == 0 && world.disconnected().is_empty(),
            [first, .., last] if self.has("partitioned: S# | S#") => world.cut(id(first), id(last)),
            _ if self.has("cut off from the others") => self.numbers.iter().all(is_unplugged),
            _ if self.has("is connected again") => !self.numbers.iter().any(is_unplugged),
            [one, other, ref more @ ..] if self.has("The link between") => {
                let is_cut = self.has("is cut");
                [(one, other), (other, one)].iter().all(|(from, to)| world.cut(id(*from), id(*to)) == is_cut)
                    && more.iter().all(|more| pressed().count() as u64 >= 2 * (more + 1))
            }
            [from, to] if self.has("The link from") => world.cut(id(from), id(to)) == self.has("is cut"),
            [from, to, min, max] if self.has("Messages from") => {
                world.extra_latency(id(from), id(to)) == Span::millis(min, max)
            }
            [from, to, more] if self.has("is cut; the same") => world.cut(id(from), id(to)) && cut_links > more,
            [] if self.has("is held back") => pressed().any(|action| matches!(action, Action::Hold { .. })),
            [] if self.has("is released") => pressed().any(|action| matches!(action, Action::Release { .. })),
            [] if self.has("is dropped") => pressed().any(|action| matches!(action, Action::Drop { .. })),
            [] if self.has("is duplicated") => pressed().any(|action| matches!(action, Action::Duplicate { .. })),
            [min, max] if self.has("is now # ms to") => world.dials().latency == Span::millis(min, max),
            [percent] if self.has("is now # %") => pressed().any(|action| {
                matches!(action, Action::Turn { dial: DialValue::Loss(rate) | DialValue::Duplication(rate) } if u64::from(*rate) == percent * 10_000)
            }),
            _ => return None,
        })
    }
}
