//! Reads the sentence and the labels of each frame as a user would, and compares them with the cluster. It uses only
//! their words, and the state of the simulator, and fails on a sentence that has no check. A figure's sentences have their
//! checks in `tests/reader/claims.rs`.

use super::oracle::{self, id, parse, raft};
use super::outcome_tests::Claims;
use super::playing::{Playing, disk_edits, side, working_leader};
use super::shown_values::ShownValues;
use crate::stage::disk_notice::DiskNotice;
use crate::stage::quick_actions::{next_client, next_command};
use crate::stage::service::{Parts, ServiceView, ValueState};
use raftglass_node::store::{self, Storage};
use raftglass_raft::{Index, Raft, Role, ServerId, Term};
use raftglass_sim::{
    Action, Generator, JourneyEnd, LegOutcome, Micros, Placed, ReplayEnd, Setup, Span, World,
};
use raftglass_test_support::seeds;
use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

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
    let leads_minority = |number| {
        is(number, &|raft| matches!(raft.role(), Role::Leader(_))) && side(world, id(number)).len() < majority
    };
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
        [leader, ..] if has("only with its next write") => oracle::awaits_write(world, leader),
        _ if has("needs a new leader") => working_leader(world).is_none(),
        [server, term, ..] if has("is leader of term") || has("leads term") => leads(world, server, term),
        [server, term] if has("asks for votes") => {
            is(server, &|raft| matches!(raft.role(), Role::Candidate(_)) && raft.term() == Term(term))
        }
        [server, reached, all, leader] if has("cannot win") => {
            let is_apart = |raft: &Raft| raft.id() == id(leader) && world.cut(id(server), raft.id());
            working_leader(world).is_some_and(is_apart)
                && (reached, all) == (side(world, id(server)).len() as u64, world.members().len() as u64)
        }
        [server, _, reached, all] if has("it reaches only") => {
            leads_minority(server)
                && side(world, id(server)).len() == reached as usize
                && world.members().len() == all as usize
        }
        [new, old] if has("now leads the majority") => {
            working_leader(world).is_some_and(|leader| leader.id() == id(new)) && leads_minority(old)
        }
        [leader] if has("have the same log") => world
            .servers()
            .filter_map(|server| server.raft())
            .all(|other| other.leader() == Some(id(leader)) && is(leader, &|raft| raft.log() == other.log())),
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
    let repairs = |leader, follower, agreed: u64, last| {
        let agrees = |world, index| {
            entry(world, follower, index)
                == after.server(id(leader)).and_then(|server| server.log().get(Index(index)))
        };
        agrees(before, agreed)
            && !agrees(before, agreed + 1)
            && agrees(after, last)
            && entry(before, follower, agreed + 1).is_some() == has("deletes")
    };
    Some(match *numbers {
        [server] if has("crashes") => raft(before, server).is_some() && raft(after, server).is_none(),
        [server, leader, .., to] if has("learns from") => {
            commit(before, server) == Some(0)
                && commit(after, server) == Some(to)
                && raft(after, server)?.leader() == Some(id(leader))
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
            repairs(leader, follower, if has("agree") { rest[0] } else { 0 }, *rest.last()?)
        }
        [leader, follower, from, ..] if has("the missing") => {
            repairs(leader, follower, from - 1, *numbers.last()?)
        }
        [follower, ref span @ .., leader] if has("deletes what conflicts") => {
            repairs(leader, follower, span[0] - 1, *span.last()?)
        }
        [voter, candidate, ..] if has("does not vote for") => raft(after, voter)
            .zip(after.server(id(candidate)))
            .is_some_and(|(voter, candidate)| match has("already voted") {
                true => voter.voted_for().is_some_and(|vote| vote != candidate.id()),
                false => voter.log().last() > candidate.log().last(),
            }),
        [server, ref read @ ..] if has("answers that x") => {
            let mut legs = after.journeys().flat_map(|journey| &journey.legs);
            legs.any(|leg| leg.server == id(server) && matches!(leg.fate, LegOutcome::Read { .. }))
                && value(after, server) == read.first().copied()
        }
        [server, index, ..] if has("answers a read from") => {
            after.journeys().flat_map(|journey| &journey.legs).any(|leg| {
                leg.server == id(server)
                    && matches!(leg.fate, LegOutcome::Read { index: read } if read.0 >= index)
            })
        }
        [client, server] if has("timed out") => {
            call(before, client) == Some((server, 1)) && matches!(call(after, client), Some((_, 2)))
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
#[derive(Clone)]
pub(super) struct Witness {
    /// The cluster after each of the latest events and actions.
    states: VecDeque<Rc<World>>,
    /// The highest applied index so far, and the value of x there.
    committed: (Index, Option<u64>),
    sentence: String,
}

impl Witness {
    pub(super) fn new(playing: &Playing) -> Witness {
        Witness {
            states: [Rc::new(playing.world.clone())].into(),
            committed: Default::default(),
            sentence: playing.sentence(),
        }
    }

    pub(super) fn catch_up(&mut self, world: &World) {
        let steps = |world: &World| (world.events(), world.record().actions().len());
        while let Some(last) = self.states.back().filter(|last| steps(last) != steps(world)) {
            let mut next = World::clone(last);
            let (events, actions) = steps(world);
            world
                .record()
                .advance_world(&mut next, ReplayEnd::Steps { events, actions }, 1)
                .expect("it replays");
            let applied = next.servers().filter_map(|server| {
                Some((server.kv()?.last_applied(), value(&next, server.id().number().into())))
            });
            self.committed = applied.fold(self.committed, Ord::max);
            self.states.push_back(Rc::new(next));
        }
        self.states.drain(..self.states.len().saturating_sub(150));
    }

    /// Returns whether a sentence is true now. One about an event is checked when it appears.
    pub(super) fn confirms(&mut self, sentence: &str, world: &World) -> bool {
        let (wording, numbers) = parse(sentence);
        let is_new = std::mem::replace(&mut self.sentence, sentence.to_owned()) != sentence;
        let tells = |(before, after): (&Rc<World>, &Rc<World>)| {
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
    // With seed 95, an entry is committed while a restarted server catches up.
    for seed in seeds::range(seeds::sample(0..21)).chain([95]) {
        let (mut playing, mut random) =
            (Playing::new(seed, 3 + (seed % 7) as u8), Generator::new(seed, b"bar", 0));
        let mut witness = Witness::new(&playing);
        let mut version = 0;
        let (mut values, mut claims) = (ShownValues::default(), Claims::default());
        for frame in 0..7_200 {
            match (random.below(400) == 0).then(|| playing.random_action(&mut random, 3)).flatten() {
                Some(action) => playing.act(action),
                None => playing.frame(),
            }
            let (world, sentence) = (&playing.world, playing.sentence());
            witness.catch_up(world);
            values.check(&playing);
            assert!(witness.confirms(&sentence, world), "seed {seed}, frame {frame}: {sentence}");
            // The labels change only with the cluster.
            if std::mem::replace(&mut version, world.version()) != version {
                claims.collect(&playing);
                let labels = ServiceView::of(world, Parts::ALL);
                assert!(
                    labels_hold(&labels, world, witness.committed.1),
                    "seed {seed}, frame {frame}: {labels:?}"
                );
            }
        }
        claims.check(&playing.world);
        wordings.extend(playing.sentences.iter().map(|(sentence, _)| parse(sentence).0));
    }
    assert!(seeds::is_sample() || !seeds::are_fixed() || wordings.len() >= 30, "{wordings:#?}");
}

#[test]
fn sentences_about_leaders_stay_true_on_a_slow_network() {
    seeds::for_each(1..20, |seed| {
        let mut setup = Setup::new(seed, 3);
        setup.dials.latency = Span::millis(40, 140);
        let mut playing = Playing::of(World::new(setup).expect("a cluster"));
        playing.narrator.paced = false;
        for _ in 0..1_000 {
            playing.world.advance_to(playing.world.now().plus(Micros::from_millis(3)));
            playing.listen(16.0);
            let sentence = playing.sentence();
            let (wording, numbers) = parse(&sentence);
            if wording.contains("leader") || wording.contains("leads") {
                assert_ne!(state_holds(&wording, &numbers, &playing.world), Some(false), "{sentence}");
            }
        }
    });
}

/// Returns whether a sentence or notice about disks or a restart holds, or `None` if it is not such a text.
fn disks_hold(text: &str, world: &World) -> Option<bool> {
    let (wording, numbers) = parse(text);
    let has = |words| wording.contains(words);
    let cells = |number| world.server(id(number)).expect("a server").disk().cells();
    let recovered = |number| store::recover(cells(number));
    let is_stopped = |number| raft(world, number).is_none();
    let cannot_start = |number: &u64| is_stopped(*number) && recovered(*number).is_err();
    let ends_at = |number, last| recovered(number).is_ok_and(|disk| disk.log().last_index() == Index(last));
    let is_damaged = |number, start: String| {
        let state = cells(number).get("state").unwrap_or_default();
        state.lines().any(|line| line.starts_with(&start) && line.contains(['?', '!']))
    };
    let running = || world.servers().filter_map(|server| server.raft());
    let is_true = match numbers[..] {
        [index, server, _] if has("Entry # on") => is_damaged(server, format!("{index} ")),
        [server, _] if has("The term on") => is_damaged(server, "term ".into()),
        [server, _] if has("The vote on") => is_damaged(server, "vote ".into()),
        [server, ..] if has("disk is damaged. Restart") || has("refuses to start") => cannot_start(&server),
        [server, _] if has("disk is missing. Restart") => {
            cells(server).iter().all(|(_, value)| value.is_empty())
        }
        [server, _] if has("disk is empty") => cells(server).is_empty(),
        [server, last, _] if has("ends at entry") || has("repaired, up to") => ends_at(server, last),
        [server, _] if has("is now empty") || has("without any entry") => ends_at(server, 0),
        _ if has("cannot start: the disk") => numbers.iter().all(cannot_start),
        _ if has("without a readable disk") => {
            let servers = &numbers[usize::from(has("gets no answer"))..];
            servers.iter().all(cannot_start)
                && world.members().len() - servers.len() < world.members().majority()
        }
        _ if has("needs a majority. Restart") => {
            let startable = (1..=world.members().len() as u64).filter(|number| !cannot_start(number));
            running().count() < world.members().majority() && startable.count() >= world.members().majority()
        }
        _ if has("empty disk") => numbers
            .iter()
            .all(|server| raft(world, *server).is_some_and(|raft| raft.log().last_index() == Index::ZERO)),
        [server] if has("restarts with term") => !cells(server).is_empty(),
        [server] if has("keeps its disk") => !is_edited_since_crash(id(server), world),
        [] if has("The servers restart") => running().count() > 0,
        _ => return None,
    };
    Some(is_true && (!has("to see what it does") || is_stopped(*numbers.last()?)))
}

fn is_edited_since_crash(id: ServerId, world: &World) -> bool {
    let is_edit = |placed: &Placed| match placed.action {
        Action::Crash { server } if server == id => Some(false),
        Action::SetCell { server, .. } | Action::Wipe { server } | Action::Repair { server }
            if server == id =>
        {
            Some(true)
        }
        _ => None,
    };
    world.record().actions().iter().filter_map(is_edit).last() == Some(true)
}

/// Returns a random crash, restart, reload, request or change of a disk.
fn disk_experiment(world: &World, random: &mut Generator) -> Option<Action> {
    let server = id(1 + random.below(world.members().len() as u64));
    let edits = disk_edits(world, server);
    let action = match random.below(12) {
        0 => Action::ReloadAll,
        1 => Action::AskAny { client: next_client(world), command: next_command(world) },
        _ if edits.is_empty() => Action::Crash { server },
        2..=5 => Action::Restart { server },
        6 => Action::SetCell { server, key: "state".into(), value: Some(String::new()) },
        7 => Action::Wipe { server },
        8 => Action::Repair { server },
        _ => edits[random.below(edits.len() as u64) as usize].1.clone(),
    };
    world.clone().act(action.clone()).is_ok().then_some(action)
}

#[test]
fn sentences_and_notices_about_disks_are_true_in_every_frame() {
    let mut wordings = BTreeSet::new();
    let mut frames_without_server = 0;
    for seed in seeds::range(0..24) {
        let mut playing = Playing::new(seed, [1, 3, 3, 5][seed as usize % 4]);
        playing.narrator.paced = seed % 3 > 0;
        let mut random = Generator::new(seed, b"disks", 0);
        let mut notice = None;
        for frame in 0..2_000 {
            match (random.below(40) == 0).then(|| disk_experiment(&playing.world, &mut random)).flatten() {
                // The page opens the run again.
                Some(Action::ReloadAll) => {
                    playing.act(Action::ReloadAll);
                    playing = Playing::of(playing.world);
                    playing.narrator.paced = seed % 3 > 0;
                    notice = DiskNotice::of(&playing.world);
                }
                Some(action) => playing.act(action),
                None => playing.frame(),
            }
            let world = &playing.world;
            frames_without_server += usize::from(world.servers().all(|server| server.raft().is_none()));
            notice.take_if(|notice| !notice.holds(world));
            for text in notice
                .iter()
                .map(|notice| raftglass_text::refused_disks(notice.servers))
                .chain([playing.sentence()])
            {
                let Some(holds) = disks_hold(&text, world) else { continue };
                assert!(holds, "seed {seed}, frame {frame}: {text}");
                wordings.insert(parse(&text).0);
            }
        }
    }
    let is_varied = wordings.len() >= 18 && frames_without_server > 1_000;
    assert!(is_varied || !seeds::are_fixed(), "{frames_without_server}: {wordings:#?}");
}
