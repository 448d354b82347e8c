//! The introduction of a first visit: which step its card shows, and the playback speed meanwhile.

use crate::kit::views;
use raftglass_raft::{Body, Decision, ServerId, ServerSet, Term};
use raftglass_sim::{Action, HappeningKind, InFlight, Micros, World};
use raftglass_text::COMMAND_HINT;
use raftglass_text::first_minute::Moment;

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct FirstMinute {
    moment: Moment,
    /// In milliseconds of real time.
    shown_for: f64,
    /// The next step, once it has happened in the run.
    next: Option<Moment>,
    /// Whether the sentence came without a press of *Next*.
    by_itself: bool,
    /// Whether the reader has pressed *Next*.
    read: bool,
}

/// What a frame does.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Pace {
    /// The sentence has been there for long enough.
    GoOn,
    /// Time passes, at so many millionths of real time.
    Pass(u32),
}

/// A message takes one to three seconds at this speed.
pub const FOLLOWED_BY_EYE: u32 = 5_000;
/// While timers run and disks write.
const SPEED_BETWEEN_MESSAGES: u32 = 40_000;
/// While the sentence is still being read, and the next step has happened already.
const SPEED_WHILE_READING: u32 = 1_000;
/// How long after a decision it can be seen, and messages have left the server.
const VISIBLE_AFTER: Micros = Micros(1_500);
/// How long before the first election the introduction begins: two and a half seconds.
pub const LEAD: Micros = Micros(100_000);

/// The time to notice a new sentence.
const NOTICE_MS: f64 = 1_000.0;
/// A Chinese character has three bytes.
const READ_MS_PER_BYTE: f64 = 50.0;
/// The time to answer a question.
const THINK_MS: f64 = 8_000.0;
/// A press of *Next* this soon after a sentence has come by itself was meant for the one before.
const REACTION_MS: f64 = 700.0;

impl Default for FirstMinute {
    fn default() -> FirstMinute {
        FirstMinute::at(Moment::NoLeader, true)
    }
}

impl FirstMinute {
    #[must_use]
    pub fn at(moment: Moment, by_itself: bool) -> FirstMinute {
        FirstMinute { moment, shown_for: 0.0, next: None, by_itself, read: false }
    }

    #[must_use]
    pub fn moment(&self) -> Moment {
        self.moment
    }

    /// Whether the sentence is too new for a press of a button to be about it.
    #[must_use]
    pub fn is_unseen(&self) -> bool {
        self.shown_for < REACTION_MS && (self.by_itself || matches!(self.moment, Moment::Committed(..)))
    }

    /// The reader has pressed *Next*; `false` if not for the first time in this step.
    pub fn hurry(&mut self) -> bool {
        !std::mem::replace(&mut self.read, true)
    }

    /// Counts `passed` milliseconds of real time. With `calm` (reduced motion), nothing moves while a sentence is read.
    pub fn pass(&mut self, passed: f64, world: &World, calm: bool) -> Pace {
        self.shown_for += passed;
        let think = if matches!(self.moment, Moment::Committed(..)) { THINK_MS } else { 0.0 };
        let read = self.read
            || self.shown_for >= NOTICE_MS + READ_MS_PER_BYTE * self.moment.says().len() as f64 + think;
        let ends = matches!(self.moment, Moment::Kept(_));
        if read && (self.next.is_some() || ends || self.action(world).is_some()) {
            return Pace::GoOn;
        }
        Pace::Pass(match (self.next, world.in_flight().next()) {
            (Some(_), _) if calm => 0,
            (Some(_), _) => SPEED_WHILE_READING,
            (None, Some(_)) => FOLLOWED_BY_EYE,
            (None, None) => SPEED_BETWEEN_MESSAGES,
        })
    }

    /// What has to be done for the next moment to come, unless it was done.
    #[must_use]
    pub fn action(&self, world: &World) -> Option<Action> {
        match self.moment {
            Moment::Ready(server) if world.requests().is_empty() => {
                Some(Action::Propose { server, command: COMMAND_HINT.to_string() })
            }
            Moment::Committed(server, _) if world.server(server)?.running().is_some() => {
                Some(Action::Crash { server })
            }
            _ => None,
        }
    }

    /// Checks whether the next step has happened.
    pub fn refresh(&mut self, world: &World) {
        self.next = self.next.or_else(|| self.next_moment(world));
    }

    /// Goes to the next step, `by_itself` or because *Next* was pressed; `false` if it has not happened yet.
    pub fn tell(&mut self, by_itself: bool) -> bool {
        let next = self.next.map(|moment| FirstMinute::at(moment, by_itself));
        *self = next.unwrap_or(*self);
        next.is_some()
    }

    fn next_moment(&self, world: &World) -> Option<Moment> {
        let leader = || elected(world).map(|(leader, votes)| Moment::Leader(leader, votes));
        match self.moment {
            Moment::NoLeader => leader().or_else(|| election(world, Term::ZERO)),
            Moment::Election(_, term) => leader().or_else(|| election(world, term)),
            Moment::Leader(leader, _) => {
                let follows = |server: ServerId| world.server(server)?.raft()?.leader();
                let all = world.members().iter().all(|server| follows(server) == Some(leader));
                all.then_some(Moment::Ready(leader))
            }
            Moment::Ready(_) => {
                let entry = world.requests().last()?.entry;
                let carries = |body: &Body| match body {
                    Body::AppendEntries { prev_log, entries, .. } => {
                        !entries.is_empty() && prev_log.index.0 + entries.len() as u64 >= entry.index.0
                    }
                    _ => false,
                };
                halfway(world, carries).map(|message| Moment::Copies(message.message.from))
            }
            Moment::Copies(leader) => {
                let entry = world.requests().last()?.entry;
                decided(world, |_, decision| match decision {
                    Decision::Commit { to, stored_on, .. } if *to >= entry.index => {
                        Some(Moment::Committed(leader, *stored_on))
                    }
                    _ => None,
                })
            }
            Moment::Committed(leader, _) => {
                world.server(leader)?.running().is_none().then_some(Moment::Crashed(leader))
            }
            Moment::Crashed(_) => elected(world).map(|(leader, _)| Moment::Kept(leader)),
            Moment::Kept(_) => None,
        }
    }
}

/// A server has won an election, and leads.
fn elected(world: &World) -> Option<(ServerId, ServerSet)> {
    let (leader, _) = views::leader(world)?;
    decided(world, |server, decision| match decision {
        Decision::BecomeLeader { votes, .. } if server == leader => Some((leader, *votes)),
        _ => None,
    })
}

/// A candidate of a term after this one asks for votes.
fn election(world: &World, after: Term) -> Option<Moment> {
    let asks = |body: &Body| matches!(body, Body::RequestVote { .. });
    halfway(world, asks)?;
    let requests =
        world.in_flight().filter(|flight| asks(&flight.message.body) && flight.message.term > after);
    let first = &requests.min_by_key(|flight| flight.sent)?.message;
    Some(Moment::Election(first.from, first.term))
}

/// The latest decision of this kind.
fn decided<T>(world: &World, kind: impl Fn(ServerId, &Decision) -> Option<T>) -> Option<T> {
    let mut seen = world.notable().rev().filter(|happening| world.now().since(happening.at) >= VISIBLE_AFTER);
    seen.find_map(|happening| match &happening.what {
        HappeningKind::Decided { server, decision } => kind(*server, decision),
        _ => None,
    })
}

/// A message of this kind that is well on its way, where it can be seen.
fn halfway(world: &World, kind: impl Fn(&Body) -> bool) -> Option<&InFlight> {
    let far = |message: &&InFlight| world.now().since(message.sent) >= message.arrives.since(world.now());
    world.in_flight().filter(|message| kind(&message.message.body)).find(far)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_sim::Setup;

    /// A frame, in milliseconds.
    const FRAME: f64 = 50.0;

    /// All moments of a run that nobody touches, each with how long it was told, in milliseconds; and the run.
    fn moments(seed: u64) -> (Vec<(Moment, f64)>, World) {
        let mut world = World::new(Setup::new(seed, 5)).expect("a cluster");
        world.advance_to(world.next_event_at().expect("a timer").since(LEAD));
        let mut minute = FirstMinute::default();
        let mut moments = vec![(minute.moment(), 0.0)];
        let mut left_over = 0.0;
        loop {
            moments.last_mut().expect("one").1 += FRAME;
            match minute.pass(FRAME, &world, false) {
                Pace::Pass(speed) => {
                    let micros = left_over + FRAME * f64::from(speed) / 1_000.0;
                    left_over = micros.fract();
                    world.advance_to(world.now().plus(Micros(micros as u64)));
                    minute.refresh(&world);
                }
                Pace::GoOn if minute.tell(true) => moments.push((minute.moment(), 0.0)),
                Pace::GoOn => match minute.action(&world) {
                    Some(action) => drop(world.act(action).expect("possible")),
                    None => return (moments, world),
                },
            }
            assert!(moments.last().expect("one").1 < 60_000.0, "seed {seed} stays at {:?}", minute.moment());
        }
    }

    #[test]
    fn every_run_comes_to_a_leader_that_still_has_the_command() {
        let mut split = 0;
        for seed in 0..200 {
            let (moments, world) = moments(seed);
            let elections =
                moments.iter().filter(|(moment, _)| matches!(moment, Moment::Election(..))).count();
            split += usize::from(elections > 1);
            assert_eq!(moments.len(), 7 + elections, "{moments:?}");
            let Some((Moment::Kept(leader), _)) = moments.last() else { panic!("{moments:?}") };
            let entry = world.requests().last().expect("a command").entry;
            let log = world.server(*leader).and_then(|server| server.raft()).expect("it runs").log();
            assert_eq!(log.get(entry.index).map(|found| found.term), Some(entry.term), "seed {seed}");
        }
        assert!(split > 0, "no vote was split");
    }

    #[test]
    fn steps_are_counted_up_to_the_last() {
        let (moments, _) = moments(1);
        let steps: Vec<usize> = moments.iter().map(|(moment, _)| moment.step()).collect();
        assert!(steps.is_sorted());
        assert_eq!((steps[0], steps[steps.len() - 1]), (1, Moment::STEPS));
    }

    #[test]
    fn who_won_is_who_the_sentence_names() {
        for seed in 0..20 {
            for (moment, _) in moments(seed).0 {
                if let Moment::Leader(leader, votes) = moment {
                    assert!(votes.contains(leader) && votes.len() >= 3);
                    assert!(moment.says().contains(&format!("voted for {leader}")));
                }
            }
        }
    }

    /// The first request for a vote leaves after three seconds at most, and from then on nothing stands still.
    #[test]
    fn time_passes_from_the_first_frame_on() {
        for seed in 0..50 {
            let mut world = World::new(Setup::new(seed, 5)).expect("a cluster");
            world.advance_to(world.next_event_at().expect("a timer").since(LEAD));
            let mut minute = FirstMinute::default();
            let mut asked = None;
            for frame in 0..200 {
                let before = world.now();
                if let Pace::Pass(speed) = minute.pass(FRAME, &world, false) {
                    world.advance_to(before.plus(Micros(u64::from(speed) * 50 / 1_000)));
                    minute.refresh(&world);
                    assert!(world.now() > before, "seed {seed} stands still in frame {frame}");
                } else {
                    minute.tell(true);
                }
                asked = asked.or_else(|| world.in_flight().next().map(|_| f64::from(frame) * FRAME));
            }
            assert!(asked.is_some_and(|asked| asked <= 3_000.0), "seed {seed}: {asked:?}");
        }
    }

    #[test]
    fn a_press_just_after_a_sentence_has_come_is_about_the_one_before() {
        let world = World::new(Setup::new(1, 5)).expect("a cluster");
        let mut minute =
            FirstMinute::at(Moment::Election(ServerId::new(1).expect("a server"), Term(1)), true);
        assert!(minute.is_unseen());
        minute.pass(1_000.0, &world, false);
        assert!(!minute.is_unseen());
        assert!(!FirstMinute::at(minute.moment(), false).is_unseen(), "it was asked for");
    }
}
