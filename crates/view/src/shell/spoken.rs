//! Throttles the announcements for screen readers. Events that change the cluster and come faster than they can be
//! spoken are summed up, never dropped.

use crate::stage::narration::{LATELY, weightiest};
use raftglass_raft::{Decision, Index, ServerId, ServerSet, Term};
use raftglass_sim::{Happening, HappeningKind, Journal};
use std::mem;

/// The least time between announcements while the run plays, in milliseconds of real time: as long as it takes to
/// hear one.
pub const EVERY: f64 = 4_000.0;

/// A summary of the events since the last announcement.
#[derive(Clone, Debug, Default)]
pub struct EventSummary {
    /// How many elections were won.
    pub elections: u32,
    /// The winner of the last one, and its term.
    pub leader: Option<(ServerId, Term)>,
    /// How many servers have become candidates since then.
    pub candidates: u32,
    /// The term of the last of them.
    pub candidacy: Term,
    /// Servers that have crashed, or stopped by themselves.
    pub stopped: ServerSet,
    /// Servers that have restarted from their disks.
    pub started: ServerSet,
    /// Servers that were disconnected.
    pub cut: ServerSet,
    pub connected: ServerSet,
    /// The highest commit index.
    pub committed: Option<Index>,
    /// The last action on the network, a message or a disk.
    pub done: Option<Happening>,
}

impl EventSummary {
    fn is_empty(&self) -> bool {
        let servers = [self.stopped, self.started, self.cut, self.connected];
        let nobody = self.elections == 0 && self.candidates == 0;
        nobody
            && self.committed.is_none()
            && self.done.is_none()
            && servers.into_iter().all(ServerSet::is_empty)
    }

    fn add(&mut self, happening: &Happening) {
        match &happening.what {
            HappeningKind::Decided { server, decision: Decision::BecomeLeader { term, .. } } => {
                self.elections += 1;
                (self.leader, self.candidates) = (Some((*server, *term)), 0);
            }
            HappeningKind::Decided { decision: Decision::Campaign { term, .. }, .. } => {
                self.candidates += 1;
                self.candidacy = *term;
            }
            HappeningKind::Decided { decision: Decision::Commit { to, .. }, .. } => {
                self.committed = self.committed.max(Some(*to));
            }
            HappeningKind::Crashed { server }
            | HappeningKind::DiskFull { server }
            | HappeningKind::DiskFailed { server }
            | HappeningKind::RefusedToStart { server } => {
                self.stopped.insert(*server);
            }
            HappeningKind::Started { server, incarnation, .. } if *incarnation > 1 => {
                self.started.insert(*server);
            }
            HappeningKind::Disconnected { server } => {
                self.cut.insert(*server);
            }
            HappeningKind::Connected { server } => {
                self.connected.insert(*server);
            }
            HappeningKind::Done(_) | HappeningKind::Reloaded => self.done = Some(happening.clone()),
            _ => {}
        }
    }
}

#[derive(Clone, Debug)]
pub enum Utterance {
    /// A single event, while the run is paused.
    One(Happening),
    /// The events that came while it played.
    Several(EventSummary),
}

#[derive(Clone, Debug)]
pub struct Speaker {
    last_happening: u64,
    /// In milliseconds of real time.
    silent_for: f64,
    /// Whether the run has played since the last `speak`.
    ran: bool,
    gathered: EventSummary,
}

impl Default for Speaker {
    fn default() -> Speaker {
        Speaker { last_happening: 0, silent_for: EVERY, ran: false, gathered: EventSummary::default() }
    }
}

impl Speaker {
    /// The run has played for `passed` milliseconds of real time.
    pub fn pass(&mut self, passed: f64) {
        self.silent_for += passed;
        self.ran = true;
    }

    /// Reads the happenings up to the number `now`, and returns an announcement if one is due.
    /// A pause announces the summary at once. Going back in time discards it.
    pub fn speak(&mut self, running: bool, journal: &Journal, now: u64) -> Option<Utterance> {
        let last_happening = mem::replace(&mut self.last_happening, now);
        if now < last_happening {
            self.gathered = EventSummary::default();
        }
        let fresh = journal.before(now + 1).take_while(|happening| happening.number > last_happening);
        let fresh: Vec<&Happening> = fresh.filter(|happening| happening.is_notable()).collect();
        let mut one = None;
        if mem::take(&mut self.ran) || running || !self.gathered.is_empty() {
            fresh.into_iter().rev().for_each(|happening| self.gathered.add(happening));
        } else {
            one = weightiest(fresh.into_iter(), LATELY);
        }
        if running && self.silent_for < EVERY {
            return None;
        }
        let utterance = if self.gathered.is_empty() {
            Utterance::One(one?.clone())
        } else {
            Utterance::Several(mem::take(&mut self.gathered))
        };
        self.silent_for = 0.0;
        Some(utterance)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kit::views::leader;
    use raftglass_script::script::{self, Script};
    use raftglass_sim::{Action, BranchId, Micros, Source, World};

    /// A run with its journal, as the page has them.
    struct Run {
        world: World,
        journal: Journal,
        speaker: Speaker,
    }

    impl Run {
        fn new(lines: &str) -> Run {
            let script = Script::parse(lines).expect("a script");
            let world = script::run(&script).expect("it can be played");
            let mut run = Run { world, journal: Journal::default(), speaker: Speaker::default() };
            run.speak(false);
            run
        }

        fn speak(&mut self, running: bool) -> Option<Utterance> {
            self.journal.follow(Source { history: None, branch: BranchId(1), head: &self.world });
            self.speaker.speak(running, &self.journal, self.world.happening_count())
        }

        /// A frame: so many milliseconds of real time, and as much virtual time.
        fn frame(&mut self, passed: u32) -> Option<Utterance> {
            self.world.advance_to(self.world.now().plus(Micros::from_millis(passed.into())));
            self.speaker.pass(passed.into());
            self.speak(true)
        }

        fn act(&mut self, action: Action) {
            self.world.act(action).expect("it is possible");
        }
    }

    fn several(utterance: Option<Utterance>) -> EventSummary {
        match utterance {
            Some(Utterance::Several(gathered)) => gathered,
            other => panic!("{other:?}"),
        }
    }

    fn server(number: u8) -> ServerId {
        ServerId::new(number).expect("a server")
    }

    #[test]
    fn what_comes_faster_than_it_can_be_said_is_counted() {
        let mut run = Run::new("raftglass servers=3 seed=1\nelect S1\nwait until all commit 1");
        let (mut utterances, mut elections) = (0, 0);
        let before = run.world.happening_count();
        for _ in 0..20 {
            let leader = leader(&run.world).map(|(leader, _)| leader);
            let follower = run.world.members().iter().find(|server| Some(*server) != leader);
            run.act(Action::Timeout { server: follower.expect("three servers") });
            for _ in 0..25 {
                if let Some(spoken) = run.frame(20) {
                    utterances += 1;
                    elections += several(Some(spoken)).elections;
                }
            }
        }
        assert!((2..=3).contains(&utterances), "{utterances} times in 10 s");
        run.act(Action::Crash { server: server(3) });
        let left = several(run.speak(false));
        assert!(left.stopped.contains(server(3)), "{left:?}");
        let won = |what: &HappeningKind| {
            matches!(what, HappeningKind::Decided { decision: Decision::BecomeLeader { .. }, .. })
        };
        let all = run.journal.since(before).filter(|happening| won(&happening.what)).count();
        assert!(all > 10 && all == (elections + left.elections) as usize, "{all} elections");
        assert!(run.speak(false).is_none());
    }

    #[test]
    fn when_the_world_stands_still_each_step_is_told() {
        let mut run = Run::new("raftglass servers=3 seed=1\nelect S1\nwait until all commit 1");
        let before = run.world.clone();
        let crash = Action::Crash { server: server(3) };
        run.act(crash.clone());
        let is_crash = |utterance| matches!(utterance, Some(Utterance::One(one)) if matches!(one.what, HappeningKind::Crashed { .. }));
        assert!(is_crash(run.speak(false)));
        assert!(run.speak(false).is_none());
        // Back, and on again.
        let after = mem::replace(&mut run.world, before);
        assert!(run.speak(false).is_none());
        run.world = after;
        assert!(is_crash(run.speak(false)));
    }
}
