//! The guided introduction of a first visit: the step that its card shows, and the playback speed during that
//! step.

use crate::shared_models::views;
use raftglass_raft::{Body, Decision, ServerId, ServerSet, Term};
use raftglass_sim::{Action, HappeningKind, InFlight, Micros, World};
use raftglass_text::COMMAND_HINT;
use raftglass_text::first_minute::Moment;

/// The state of the guided introduction.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct FirstMinute {
    moment: Moment,
    /// Time for which the current step has been shown, in milliseconds of real time.
    shown_for: f64,
    /// The introduction's next step, once it has occurred in the run.
    next: Option<Moment>,
    /// Whether the current step was reached automatically, without a press of *Next*.
    automatic: bool,
    /// Whether the reader has pressed *Next*.
    read: bool,
}

/// The instruction for one animation frame of the introduction.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Pace {
    /// The current sentence has been read, so continue with the next step or its action.
    GoOn,
    /// Advance virtual time at this speed, in millionths of real time.
    Pass(u32),
}

/// Playback speed while messages are in flight, in millionths of real time. A message then takes one to three
/// seconds.
pub const FOLLOWED_BY_EYE: u32 = 5_000;
/// Playback speed while only timers and disk writes are pending, in millionths of real time.
const SPEED_BETWEEN_MESSAGES: u32 = 40_000;
/// Playback speed, in millionths of real time, while the user still reads the current step's sentence
/// although the next step has occurred.
const SPEED_WHILE_READING: u32 = 1_000;
/// Virtual time after a server's decision until its effect is visible and its messages have left the server.
const VISIBLE_AFTER: Micros = Micros(1_500);
/// Virtual time by which the introduction starts ahead of the first election: two and a half seconds of
/// playback.
pub const LEAD: Micros = Micros(100_000);

/// Time allowed for the user to notice a new sentence of the introduction, in milliseconds of real time.
const NOTICE_MS: f64 = 1_000.0;
/// Reading time per UTF-8 byte of a sentence, in milliseconds. A Chinese character has three bytes.
const READ_MS_PER_BYTE: f64 = 50.0;
/// Time allowed for the user to answer the introduction's question, in milliseconds of real time.
const THINK_MS: f64 = 8_000.0;
/// A press of *Next* within this many milliseconds after an automatic step is attributed to the previous
/// step.
const REACTION_MS: f64 = 700.0;

impl Default for FirstMinute {
    fn default() -> FirstMinute {
        FirstMinute::at(Moment::NoLeader, true)
    }
}

impl FirstMinute {
    /// Starts the introduction at the step `moment`, which was reached either automatically or by a press of
    /// *Next*.
    #[must_use]
    pub fn at(moment: Moment, automatic: bool) -> FirstMinute {
        FirstMinute { moment, shown_for: 0.0, next: None, automatic, read: false }
    }

    #[must_use]
    pub fn moment(&self) -> Moment {
        self.moment
    }

    /// Returns whether the current sentence is too new for a button press to be a reaction to it.
    #[must_use]
    pub fn is_unseen(&self) -> bool {
        self.shown_for < REACTION_MS && (self.automatic || matches!(self.moment, Moment::Committed(..)))
    }

    /// Records a press of *Next*, which marks the sentence as read. Returns `false` if it was already marked.
    pub fn hurry(&mut self) -> bool {
        !std::mem::replace(&mut self.read, true)
    }

    /// Accounts for `elapsed_ms` of real time, and returns what this frame should do. With `reduced_motion`,
    /// the run pauses instead of slowing down once the next step has occurred.
    pub fn pass(&mut self, elapsed_ms: f64, world: &World, reduced_motion: bool) -> Pace {
        self.shown_for += elapsed_ms;
        let think = if matches!(self.moment, Moment::Committed(..)) { THINK_MS } else { 0.0 };
        let read = self.read
            || self.shown_for >= NOTICE_MS + READ_MS_PER_BYTE * self.moment.says().len() as f64 + think;
        let ends = matches!(self.moment, Moment::Kept(_));
        if read && (self.next.is_some() || ends || self.action(world).is_some()) {
            return Pace::GoOn;
        }
        Pace::Pass(match (self.next, world.in_flight().next()) {
            (Some(_), _) if reduced_motion => 0,
            (Some(_), _) => SPEED_WHILE_READING,
            (None, Some(_)) => FOLLOWED_BY_EYE,
            (None, None) => SPEED_BETWEEN_MESSAGES,
        })
    }

    /// Returns the action (a command or a crash) that leads to the introduction's next step, or `None` if
    /// none is needed or it has been applied.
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

    /// Checks whether the introduction's next step has occurred in the run, and remembers it for `advance`.
    pub fn refresh(&mut self, world: &World) {
        self.next = self.next.or_else(|| self.next_moment(world));
    }

    /// Advances to the next step, either automatically or because *Next* was pressed. Returns `false` if that
    /// step has not occurred yet.
    pub fn advance(&mut self, automatic: bool) -> bool {
        let next = self.next.map(|moment| FirstMinute::at(moment, automatic));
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
                message_past_halfway(world, carries).map(|message| Moment::Copies(message.message.from))
            }
            Moment::Copies(leader) => {
                let entry = world.requests().last()?.entry;
                find_decision(world, |_, decision| match decision {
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

/// Returns the current leader and the servers that voted for it, once its election is visible.
fn elected(world: &World) -> Option<(ServerId, ServerSet)> {
    let (leader, _) = views::leader(world)?;
    find_decision(world, |server, decision| match decision {
        Decision::BecomeLeader { votes, .. } if server == leader => Some((leader, *votes)),
        _ => None,
    })
}

/// Returns the introduction's election step for the first candidate with a term later than `after`, once a
/// vote request is halfway to its receiver.
fn election(world: &World, after: Term) -> Option<Moment> {
    let is_vote_request = |body: &Body| matches!(body, Body::RequestVote { .. });
    message_past_halfway(world, is_vote_request)?;
    let requests = world
        .in_flight()
        .filter(|flight| is_vote_request(&flight.message.body) && flight.message.term > after);
    let first = &requests.min_by_key(|flight| flight.sent)?.message;
    Some(Moment::Election(first.from, first.term))
}

/// Returns the first `Some` that `select` gives for the servers' decisions, newest first. Decisions whose
/// effect is not drawn yet are skipped.
fn find_decision<T>(world: &World, select: impl Fn(ServerId, &Decision) -> Option<T>) -> Option<T> {
    let mut visible =
        world.notable().rev().filter(|happening| world.now().since(happening.at) >= VISIBLE_AFTER);
    visible.find_map(|happening| match &happening.what {
        HappeningKind::Decided { server, decision } => select(*server, decision),
        _ => None,
    })
}

/// Returns a message that satisfies `predicate` and has covered at least half of its flight.
fn message_past_halfway(world: &World, predicate: impl Fn(&Body) -> bool) -> Option<&InFlight> {
    let past_halfway =
        |message: &&InFlight| world.now().since(message.sent) >= message.arrives.since(world.now());
    world.in_flight().filter(|message| predicate(&message.message.body)).find(past_halfway)
}

// Names from earlier releases.
impl FirstMinute {
    #[doc(hidden)]
    pub fn tell(&mut self, automatic: bool) -> bool {
        self.advance(automatic)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_sim::Setup;

    /// Length of a frame, in milliseconds.
    const FRAME_MS: f64 = 50.0;

    /// Plays the introduction without user input. Returns each step with its display time in milliseconds,
    /// and the final cluster.
    fn moments(seed: u64) -> (Vec<(Moment, f64)>, World) {
        let mut world = World::new(Setup::new(seed, 5)).expect("a cluster");
        world.advance_to(world.next_event_at().expect("a timer").since(LEAD));
        let mut introduction = FirstMinute::default();
        let mut moments = vec![(introduction.moment(), 0.0)];
        let mut left_over = 0.0;
        loop {
            moments.last_mut().expect("one").1 += FRAME_MS;
            match introduction.pass(FRAME_MS, &world, false) {
                Pace::Pass(speed) => {
                    let micros = left_over + FRAME_MS * f64::from(speed) / 1_000.0;
                    left_over = micros.fract();
                    world.advance_to(world.now().plus(Micros(micros as u64)));
                    introduction.refresh(&world);
                }
                Pace::GoOn if introduction.advance(true) => moments.push((introduction.moment(), 0.0)),
                Pace::GoOn => match introduction.action(&world) {
                    Some(action) => drop(world.act(action).expect("the action is valid")),
                    None => return (moments, world),
                },
            }
            assert!(
                moments.last().expect("one").1 < 60_000.0,
                "seed {seed} stays at {:?}",
                introduction.moment()
            );
        }
    }

    #[test]
    fn every_seed_ends_with_a_leader_that_has_the_command() {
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
    fn sentence_names_the_elected_leader() {
        for seed in 0..20 {
            for (moment, _) in moments(seed).0 {
                if let Moment::Leader(leader, votes) = moment {
                    assert!(votes.contains(leader) && votes.len() >= 3);
                    assert!(moment.says().contains(&format!("voted for {leader}")));
                }
            }
        }
    }

    /// The first vote request is sent within three seconds, and virtual time advances in every frame.
    #[test]
    fn time_passes_from_the_first_frame_on() {
        for seed in 0..50 {
            let mut world = World::new(Setup::new(seed, 5)).expect("a cluster");
            world.advance_to(world.next_event_at().expect("a timer").since(LEAD));
            let mut introduction = FirstMinute::default();
            let mut first_request_ms = None;
            for frame in 0..200 {
                let before = world.now();
                if let Pace::Pass(speed) = introduction.pass(FRAME_MS, &world, false) {
                    world.advance_to(before.plus(Micros(u64::from(speed) * 50 / 1_000)));
                    introduction.refresh(&world);
                    assert!(world.now() > before, "seed {seed} stands still in frame {frame}");
                } else {
                    introduction.advance(true);
                }
                first_request_ms = first_request_ms
                    .or_else(|| world.in_flight().next().map(|_| f64::from(frame) * FRAME_MS));
            }
            assert!(
                first_request_ms.is_some_and(|first_request_ms| first_request_ms <= 3_000.0),
                "seed {seed}: {first_request_ms:?}"
            );
        }
    }

    #[test]
    fn press_right_after_an_automatic_step_is_ignored() {
        let world = World::new(Setup::new(1, 5)).expect("a cluster");
        let mut introduction =
            FirstMinute::at(Moment::Election(ServerId::new(1).expect("a server"), Term(1)), true);
        assert!(introduction.is_unseen());
        introduction.pass(1_000.0, &world, false);
        assert!(!introduction.is_unseen());
        assert!(
            !FirstMinute::at(introduction.moment(), false).is_unseen(),
            "the step was requested with Next"
        );
    }
}
