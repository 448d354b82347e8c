//! Reads the sentence and the labels of each frame as a user would, and compares them with the cluster. It uses only
//! their words, and the state of the simulator.

use super::playing::{Playing, side, working_leader};
use crate::stage::service::{Parts, ServiceView, ValueState};
use raftglass_raft::{Index, Raft, Role, ServerId, Term};
use raftglass_sim::{Generator, JourneyEnd, LegOutcome, ReplayEnd, World};
use std::collections::{BTreeSet, VecDeque};

/// Splits a text into its wording, with `#` for each number and one `S#` for a list of servers, and its numbers.
fn parse(text: &str) -> (String, Vec<u64>) {
    let numbers =
        text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|word| word.parse().ok()).collect();
    let mut wording = text.replace(|letter: char| letter.is_ascii_digit(), "#");
    for (several, one) in [("##", "#"), ("S#, S#", "S#"), ("S# and S#", "S#"), ("have caught", "has caught")]
    {
        while wording.contains(several) {
            wording = wording.replace(several, one);
        }
    }
    (wording, numbers)
}

fn id(number: u64) -> ServerId {
    ServerId::new(number as u8).expect("a server")
}

fn raft(world: &World, number: u64) -> Option<&Raft> {
    world.server(id(number))?.raft()
}

fn leads(world: &World, number: u64, term: u64) -> bool {
    raft(world, number)
        .is_some_and(|raft| matches!(raft.role(), Role::Leader(_)) && raft.term() == Term(term))
}

fn value(world: &World, number: u64) -> Option<u64> {
    world.server(id(number))?.kv()?.get("x")?.parse().ok()
}

fn copies(world: &World, number: u64, index: u64) -> usize {
    let entry = raft(world, number).and_then(|raft| raft.log().get(Index(index)));
    world
        .servers()
        .filter(|server| entry.is_some() && server.disk().durable().log().get(Index(index)) == entry)
        .count()
}

/// Returns whether a sentence about a state holds, or `None` if it is not such a sentence.
fn state_holds(wording: &str, numbers: &[u64], world: &World) -> Option<bool> {
    let (has, majority) = (|words| wording.contains(words), world.members().majority());
    let is = |number, holds: &dyn Fn(&Raft) -> bool| raft(world, number).is_some_and(holds);
    let waits = || {
        !has("gets no answer")
            || world.clients().iter().any(|client| client.id().0 == numbers[0] && client.call().is_some())
    };
    Some(match *numbers {
        _ if has("needs a majority. Restart") => {
            waits() && world.servers().filter_map(|server| server.raft()).count() < majority
        }
        _ if has("no majority is connected") => {
            waits() && world.members().iter().all(|id| side(world, id).len() < majority)
        }
        [server] if has("is cut off from the leader") => {
            working_leader(world).is_some_and(|leader| world.cut(leader.id(), id(server)))
        }
        _ if has("needs a new leader") => working_leader(world).is_none(),
        [server, term, ..] if has("is leader of term") || has("leads term") => leads(world, server, term),
        [server, term, votes] if has("becomes a candidate") => {
            votes as usize == majority
                && is(server, &|raft| matches!(raft.role(), Role::Candidate(_)) && raft.term() == Term(term))
        }
        [server, index, _, term] if has("cannot commit entry") => {
            leads(world, server, term)
                && is(server, &|raft| raft.commit_index().0 < index)
                && copies(world, server, index) >= majority
        }
        [server, index, _] if has("has no entry") => is(server, &|raft| raft.log().last_index().0 < index),
        [server, index, leader] if has("is from another term") => {
            let term =
                |number| world.server(id(number)).and_then(|server| server.log().term_at(Index(index)));
            term(server).is_some() && term(server) != term(leader)
        }
        [server] if has("answers a read only once") => {
            is(server, &|raft| matches!(raft.role(), Role::Leader(_)))
        }
        [server] if has("does not know what is committed") => {
            is(server, &|raft| raft.commit_index() == Index::ZERO)
        }
        [server] if has("now knows what is committed") => {
            is(server, &|raft| raft.commit_index() > Index::ZERO)
        }
        [expected, ref servers @ ..] if has("x is # again") => {
            servers.iter().all(|server| value(world, *server) == Some(expected))
        }
        [server, expected] if has("x is now") => value(world, server) == Some(expected),
        [server] if has("has not caught up") => {
            is(server, &|raft| raft.last_applied() < world.committed_upto())
        }
        _ if has("The network is healed") => {
            world.members().iter().all(|one| world.members().iter().all(|other| !world.cut(one, other)))
        }
        [first, ..] if has("The network is partitioned") => {
            world.members().iter().any(|other| world.cut(id(first), other))
        }
        _ => return None,
    })
}

/// Returns whether the step from `before` to `after` is the event that a sentence tells.
fn event_occurs(wording: &str, numbers: &[u64], before: &World, after: &World) -> Option<bool> {
    let has = |words| wording.contains(words);
    let entry = |world, server, index| raft(world, server)?.log().get(Index(index));
    let commit = |world, server| raft(world, server).map(|raft| raft.commit_index().0);
    let term = |world, server| raft(world, server).map(|raft| raft.term().0);
    let call = |world: &World, number| {
        let client = world.clients().iter().find(|client| client.id().0 == number)?;
        Some((u64::from(client.contact().number()), client.call()?.attempt))
    };
    Some(match *numbers {
        [server] if has("crashes") => raft(before, server).is_some() && raft(after, server).is_none(),
        [server] if has("lost its memory") => {
            raft(before, server).is_none() && commit(after, server) == Some(0)
        }
        _ if has("has caught up") => {
            numbers.iter().all(|server| commit(after, *server) == Some(after.committed_upto().0))
        }
        [server, x, index] if has("x=# as entry") => {
            let command =
                |index| entry(after, server, index).map(|entry| raftglass_text::command(&entry.payload));
            entry(before, server, index).is_none()
                && command(index).is_some_and(|command| command.ends_with(&format!("set x {x}")))
                && (1..index).any(|earlier| command(earlier) == command(index)) == has("a retry")
        }
        [server, from, ..] if has("S# commits") => {
            let to = numbers.last()? + u64::from(has("its no-op"));
            (commit(before, server), commit(after, server)) == (Some(from - 1), Some(to))
                && copies(after, server, to) >= after.members().majority()
        }
        [server, own, _, theirs] if has("steps down") => {
            leads(before, server, own) && term(after, server) == Some(theirs)
        }
        [leader, follower, ref rest @ ..] if has("agree up to") || has("from the start") => {
            let agreed = if has("agree") { rest[0] } else { 0 };
            let agrees = |world, index| {
                entry(world, follower, index)
                    == after.server(id(leader)).and_then(|server| server.log().get(Index(index)))
            };
            agrees(before, agreed)
                && !agrees(before, agreed + 1)
                && agrees(after, *rest.last()?)
                && entry(before, follower, agreed + 1).is_some() == has("deletes")
        }
        [voter, candidate, ..] if has("does not vote for") => raft(after, voter)
            .zip(after.server(id(candidate)))
            .is_some_and(|(voter, candidate)| match has("already voted") {
                true => voter.voted_for().is_some_and(|vote| vote != candidate.id()),
                false => voter.log().last() > candidate.log().last(),
            }),
        [server, index, ..] if has("answers a read from") => {
            after.journeys().flat_map(|journey| &journey.legs).any(|leg| {
                leg.server == id(server)
                    && matches!(leg.fate, LegOutcome::Read { index: read } if read.0 >= index)
            })
        }
        [client, server, ..] if has("timed out") => {
            (call(before, client), call(after, client)) == (Some((server, 1)), Some((*numbers.last()?, 2)))
        }
        [server, client, leader] if has("redirects") => {
            call(before, client).is_some_and(|(asked, attempt)| {
                asked == server && asked != leader && call(after, client) == Some((leader, attempt))
            })
        }
        [client] if has("gives up") => call(before, client).is_some() && call(after, client).is_none(),
        _ => return None,
    })
}

/// Checks the values, clients and sides. `committed` is the value of x after all committed entries.
fn labels_hold(view: &ServiceView, world: &World, committed: Option<u64>) -> bool {
    let values = view.values.iter().all(|shown| {
        let server = u64::from(shown.server.number());
        let (actual, is_old) = (value(world, server), shown.state == ValueState::Old);
        match &*shown.label {
            "" => raft(world, server).is_none(),
            "x = ?" => raft(world, server).is_some_and(|raft| raft.last_applied() == Index::ZERO),
            label => parse(label).1.first().copied() == actual && is_old == (actual != committed),
        }
    });
    let clients = view.clients.iter().all(|shown| {
        let journey = world
            .journeys()
            .rfind(|journey| Some(journey.tag.client.to_string()) == shown.name)
            .expect("its request");
        match &journey.end {
            None => {
                shown.outcome.starts_with("waiting")
                    && world
                        .clients()
                        .iter()
                        .any(|client| (client.id(), client.contact()) == (journey.tag.client, shown.server))
            }
            Some((_, JourneyEnd::GaveUp(_))) => shown.outcome == "outcome unknown",
            Some((at, JourneyEnd::Answered(answer))) => {
                let millis = at.since(journey.since).0.div_ceil(1_000);
                !shown.outcome.starts_with("waiting")
                    && parse(&shown.outcome).1 == parse(&answer.to_string()).1
                    && (millis >= 1_000 || shown.waited == Some(format!("{millis} ms")))
                    && journey.legs.iter().any(|leg| {
                        leg.server == shown.server
                            && matches!(leg.fate, LegOutcome::Answered { .. } | LegOutcome::Read { .. })
                    })
            }
        }
    });
    let sides = view.sides.iter().all(|shown| {
        let running = side(world, shown.servers.iter().next().expect("a server")).len();
        parse(&shown.count).1[0] as usize == running
            && shown.is_majority == (running >= world.members().majority())
    });
    values
        && clients
        && sides
        && working_leader(world).is_none_or(|leader| !view.outdated.contains(leader.id()))
}

/// A witness of a run, who replays it one step at a time.
struct Witness {
    /// The cluster after each of the latest events and actions.
    states: VecDeque<World>,
    /// The highest applied index so far, and the value of x there.
    committed: (Index, Option<u64>),
    sentence: String,
}

impl Witness {
    fn catch_up(&mut self, world: &World) {
        let steps = |world: &World| (world.events(), world.record().actions().len());
        while let Some(mut next) = self.states.back().filter(|last| steps(last) != steps(world)).cloned() {
            let (events, actions) = steps(world);
            world
                .record()
                .advance_world(&mut next, ReplayEnd::Steps { events, actions }, 1)
                .expect("it replays");
            let applied = next.servers().filter_map(|server| {
                Some((server.kv()?.last_applied(), value(&next, server.id().number().into())))
            });
            self.committed = applied.fold(self.committed, Ord::max);
            self.states.push_back(next);
        }
        self.states.drain(..self.states.len().saturating_sub(150));
    }

    /// Returns whether a sentence is true now. One about an event is checked when it appears.
    fn confirms(&mut self, sentence: &str, world: &World) -> bool {
        let (wording, numbers) = parse(sentence);
        let is_new = std::mem::replace(&mut self.sentence, sentence.to_owned()) != sentence;
        let tells = |(before, after)| {
            event_occurs(&wording, &numbers, before, after)
                .unwrap_or_else(|| panic!("no check for: {sentence}"))
        };
        state_holds(&wording, &numbers, world)
            .unwrap_or_else(|| !is_new || self.states.iter().zip(self.states.iter().skip(1)).rev().any(tells))
    }
}

#[test]
fn the_sentence_and_the_labels_are_true_in_every_frame() {
    let mut wordings = BTreeSet::new();
    for seed in 0..21 {
        let (mut playing, mut random) =
            (Playing::new(seed, 3 + (seed % 7) as u8), Generator::new(seed, b"bar", 0));
        let mut witness = Witness {
            states: [playing.world.clone()].into(),
            committed: Default::default(),
            sentence: playing.sentence(),
        };
        let mut version = 0;
        for frame in 0..7_200 {
            match (random.below(400) == 0).then(|| playing.random_action(&mut random, 3)).flatten() {
                Some(action) => playing.act(action),
                None => playing.frame(),
            }
            let (world, sentence) = (&playing.world, playing.sentence());
            witness.catch_up(world);
            assert!(witness.confirms(&sentence, world), "seed {seed}, frame {frame}: {sentence}");
            // The labels change only with the cluster.
            if std::mem::replace(&mut version, world.version()) != version {
                let labels = ServiceView::of(world, Parts::ALL);
                assert!(
                    labels_hold(&labels, world, witness.committed.1),
                    "seed {seed}, frame {frame}: {labels:?}"
                );
            }
        }
        wordings.extend(playing.sentences.iter().map(|(sentence, _)| parse(sentence).0));
    }
    assert!(wordings.len() >= 30, "{wordings:#?}");
}
