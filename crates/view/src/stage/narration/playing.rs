//! A cluster that plays frame by frame, for tests.

use super::{Narrator, Status};
use crate::common::views::{self, ServerView};
use crate::stage::actions::{self, Effect, Group, Offer, Subject};
use crate::stage::disk_contents::DiskContents;
use crate::stage::pace::AutomaticPace;
use crate::stage::quick_actions::{next_client, next_command};
use raftglass_raft::{Raft, Role, ServerId};
use raftglass_sim::{Action, Generator, Micros, Setup, World};
use raftglass_text::stage::actions::{LOSE_ENTRY, REPAIR, WIPE};

pub const FRAME_MS: f64 = 1_000.0 / 60.0;

/// Returns the time that a reader needs for a sentence, in milliseconds.
pub fn reading_ms(sentence: &str) -> f64 {
    (700.0 + 35.0 * sentence.len() as f64).min(4_200.0)
}

/// Returns the running servers on the same side of a partition as `id`.
pub fn side(world: &World, id: ServerId) -> Vec<&Raft> {
    world.servers().filter_map(|server| server.raft()).filter(|other| !world.cut(id, other.id())).collect()
}

/// Returns the leader of a connected majority.
pub fn working_leader(world: &World) -> Option<&Raft> {
    let mut leaders = world
        .servers()
        .filter_map(|server| server.raft())
        .filter(|raft| matches!(raft.role(), Role::Leader(_)));
    leaders.find(|leader| {
        side(world, leader.id()).iter().filter(|other| other.term() <= leader.term()).count()
            >= world.members().majority()
    })
}

/// Returns the names and actions of the buttons that edit or repair a stopped server's disk.
pub fn disk_edits(world: &World, id: ServerId) -> Vec<(String, Action)> {
    let Some(server) = world.server(id).filter(|server| server.running().is_none()) else {
        return Vec::new();
    };
    let mut offers = actions::on(Subject::Server(id), world, &[]);
    offers.retain(|offer| offer.refusal.is_none() && [LOSE_ENTRY, WIPE, REPAIR].contains(&offer.text));
    for key in DiskContents::new(server, None).keys {
        let lines = key.lines.iter().enumerate().filter(|(_, (_, meaning))| meaning.is_some());
        offers.extend(lines.map(|(line, _)| key.damage(id, line)));
    }
    let edit = |offer: Offer| match offer.effect {
        Effect::Apply(actions) => Some((offer.name, actions[0].clone())),
        _ => None,
    };
    offers.into_iter().filter_map(edit).collect()
}

/// A cluster that plays at the automatic pace.
#[derive(Clone)]
pub struct Playing {
    pub world: World,
    pub narrator: Narrator,
    pace: AutomaticPace,
    pub frame_ms: f64,
    pub real_ms: f64,
    /// Each sentence, and the real time at which it appeared.
    pub sentences: Vec<(String, f64)>,
}

impl Playing {
    /// Starts with a leader that has been working for a while.
    pub fn new(seed: u64, servers: u8) -> Playing {
        let mut world = World::new(Setup::new(seed, servers)).expect("a world");
        world.advance_to(Micros::from_millis(1_500 + seed % 50));
        Playing::of(world)
    }

    pub fn of(world: World) -> Playing {
        let mut narrator = Narrator { paced: true, ..Narrator::default() };
        narrator.listen(0.0, true, &world, &|_| false);
        Playing {
            world,
            narrator,
            pace: AutomaticPace::default(),
            frame_ms: FRAME_MS,
            real_ms: 0.0,
            sentences: Vec::new(),
        }
    }

    pub fn listen(&mut self, elapsed_ms: f64) {
        let (revision, before) = (self.narrator.revision(), self.sentence());
        self.narrator.listen(elapsed_ms, true, &self.world, &|_| false);
        if self.sentence() != before {
            assert_ne!(self.narrator.revision(), revision);
            self.sentences.push((self.sentence(), self.real_ms));
        }
    }

    pub fn act(&mut self, action: Action) {
        self.world.act(action).expect("it is accepted");
        self.listen(0.0);
    }

    pub fn frame(&mut self) {
        let servers: Vec<ServerView> = views::on_the_ring(&self.world).collect();
        let speed = self.pace.speed(&self.world, &servers, &self.narrator, self.frame_ms, false);
        let time = Micros((self.frame_ms * f64::from(speed) / 1_000.0) as u64);
        self.world.advance_to(self.world.now().plus(time));
        self.real_ms += self.frame_ms;
        self.listen(self.frame_ms);
    }

    /// Plays until `holds`, and returns the real time that this took.
    pub fn until(&mut self, holds: impl Fn(&World) -> bool) -> f64 {
        let start = self.real_ms;
        while !holds(&self.world) {
            assert!(self.real_ms - start < 120_000.0, "it does not happen");
            self.frame();
        }
        self.real_ms - start
    }

    /// Plays for some virtual milliseconds. Returns the sentences so far, each of which must have had time to be read.
    pub fn told_after(&mut self, millis: u64) -> Vec<String> {
        let end = self.world.now().plus(Micros::from_millis(millis));
        self.until(|world| world.now() >= end);
        for pair in self.sentences.windows(2) {
            assert!(pair[1].1 - pair[0].1 + FRAME_MS >= reading_ms(&pair[0].0), "{pair:?}");
        }
        self.sentences.iter().map(|(sentence, _)| sentence.clone()).collect()
    }

    pub fn sentence(&self) -> String {
        self.narrator.sentence().map(|sentence| sentence.sentence).unwrap_or_default()
    }

    /// Returns the status that precedes the sentence.
    pub fn status(&self) -> String {
        self.narrator.status().map(Status::text).unwrap_or_default()
    }

    /// Returns the actions of the bar's enabled buttons.
    pub fn bar_actions(&self) -> Vec<Action> {
        let world = &self.world;
        let client = next_client(world);
        let mut offers = actions::on_cluster(world, &[]);
        offers.retain(|offer| offer.refusal.is_none() && offer.group == Group::Main);
        let action = |offer: &Offer| match &offer.effect {
            Effect::Apply(actions) => actions[0].clone(),
            Effect::Read(_) => Action::AskRead { client, key: "x".into() },
            _ => Action::AskAny { client, command: next_command(world) },
        };
        offers.iter().map(action).collect()
    }

    /// Returns the action of a random button of the bar, or a partition that a random line draws. A request is sent
    /// only while fewer than `max_waiting` wait.
    pub fn random_action(&self, random: &mut Generator, max_waiting: usize) -> Option<Action> {
        let world = &self.world;
        let actions = self.bar_actions();
        let may_send = world.journeys().filter(|journey| journey.end.is_none()).count() < max_waiting;
        let action = match actions.get(random.below(actions.len() as u64 + 1) as usize) {
            Some(Action::AskRead { .. } | Action::AskAny { .. }) if !may_send => return None,
            Some(action) => action.clone(),
            None => {
                let ring: Vec<_> = world.members().iter().collect();
                let [first, more] =
                    [ring.len(), ring.len() - 1].map(|bound| random.below(bound as u64) as usize);
                Action::Partition {
                    groups: vec![ring.into_iter().cycle().skip(first).take(more + 1).collect()],
                }
            }
        };
        world.clone().act(action.clone()).is_ok().then_some(action)
    }

    pub fn crash_leader(&mut self) {
        let (server, _) = views::newest_leader(&self.world).expect("a leader");
        self.act(Action::Crash { server });
    }
}

#[track_caller]
pub fn assert_sentences(told: &[String], expected: &[&str]) {
    let fits =
        told.len() == expected.len() && told.iter().zip(expected).all(|(told, part)| told.contains(part));
    assert!(fits, "{told:#?}");
}
