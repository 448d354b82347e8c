//! How long a client waits after a fault, and what is told meanwhile.

use super::playing::{Playing, assert_sentences, side, working_leader};
use crate::stage::reason::tests::world;
use raftglass_node::kv::ClientId;
use raftglass_sim::{Action, Generator, Journey, JourneyEnd, World};

fn request(world: &World) -> &Journey {
    world.journeys().last().expect("a request")
}

/// Uses the bar at random until a request waits after a fault, with a connected majority and attempts left.
fn after_faults(seed: u64, servers: u8) -> Playing {
    let (mut playing, mut random) = (Playing::new(seed, servers), Generator::new(seed, b"bar", 0));
    let mut presses = 0;
    loop {
        let Some(action) = playing.random_action(&mut random, 1) else { continue };
        playing.act(action);
        presses += 1;
        let world = &playing.world;
        let is_fault = |action: &Action| matches!(action, Action::Crash { .. } | Action::Partition { .. });
        if presses > seed % 8
            && world.record().actions().iter().any(|placed| is_fault(&placed.action))
            && world.journeys().any(|journey| journey.end.is_none() && journey.attempts() <= 10)
            && world.members().iter().any(|id| side(world, id).len() >= world.members().majority())
        {
            return playing;
        }
        (0..random.below(600)).for_each(|_| playing.frame());
    }
}

#[test]
fn a_waiting_request_is_answered_soon_after_a_majority_has_a_leader() {
    for servers in 3..=9 {
        let wait = |seed: u64| {
            let mut playing = after_faults(seed * 10 + u64::from(servers), servers);
            playing.sentences.clear();
            playing.until(|world| working_leader(world).is_some());
            let waited = playing.until(|world| request(world).end.is_some());
            let context = format!("seed {seed} of {servers}: {waited} ms, {:?}", playing.sentences);
            assert!(matches!(request(&playing.world).end, Some((_, JourneyEnd::Answered(_)))), "{context}");
            assert!(waited <= if servers > 5 { 35_000.0 } else { 25_000.0 }, "{context}");
            waited as u32
        };
        let mut waits: Vec<u32> = (0..40).map(wait).collect();
        waits.sort_unstable();
        assert!(waits[waits.len() / 2] <= 12_000, "{servers} servers: {waits:?}");
    }
}

/// Lets c1, which knows S1 as the leader, send a command after `faults`.
fn sent_after(servers: u8, faults: &str) -> Playing {
    let mut playing =
        Playing::of(world(&format!("servers={servers}\nelect S1\nask c1 \"set x 1\"\nwait 200ms\n{faults}")));
    playing.narrator.hurry();
    playing.act(Action::AskAny { client: ClientId(1), command: "set x 2".into() });
    playing
}

#[test]
fn a_timeout_takes_about_a_second_and_is_told_with_the_redirect() {
    let mut playing = sent_after(5, "crash S1\nelect S3\nwait 99ms");
    let waited = playing.until(|world| request(world).attempts() == 2);
    assert!((800.0..1_300.0).contains(&waited), "{waited} ms");
    assert_sentences(
        &playing.told_after(200),
        &[
            "c1 timed out at S1, and tries again.",
            "S2 redirects c1 to S3.",
            "S3 appends x=2 as entry 4.",
            "S3 commits entry 4",
        ],
    );
}

#[test]
fn without_a_majority_the_sentence_says_what_would_help() {
    let told = sent_after(3, "crash S1\ncrash S2").told_after(9_000);
    assert_sentences(&told, &["c1 gets no answer: it needs a majority. Restart a server.", "c1 gives up"]);
}

#[test]
fn overtaking_messages_are_not_told_as_a_repair() {
    for seed in 1..=30 {
        let mut playing =
            Playing::of(world(&format!("seed={seed}\nelect S1\nwait 99ms\npropose S1 \"set x 1\"")));
        assert_sentences(&playing.told_after(150), &["S1 commits entry 2"]);
    }
}
