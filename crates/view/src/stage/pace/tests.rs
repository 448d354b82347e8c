use super::*;
use crate::common::views;
use crate::stage::narration::playing::{Playing, assert_sentences, reading_ms};
use crate::stage::quick_actions::QuickActions;
use crate::stage::reason::tests::{DIVERGED, world};

fn has_candidate(world: &World) -> bool {
    views::on_the_ring(world).any(|server| matches!(server.standing, RoleView::Candidate { .. }))
}

#[test]
fn a_crash_is_followed_quickly_by_a_slow_election() {
    for (seed, servers) in (1..=20).flat_map(|seed| [(seed, 3), (seed, 5), (seed, 9)]) {
        let mut playing = Playing::new(seed, servers);
        let term = views::latest_term(&playing.world);
        playing.crash_leader();
        let waited = playing.until(has_candidate);
        assert!(waited <= 3_000.0, "seed {seed} of {servers}: the first candidate after {waited} ms");
        let elected = playing.until(|world| views::newest_leader(world).is_some());
        // A split vote is followed by another election.
        if views::latest_term(&playing.world).0 == term.0 + 1 {
            assert!((3_000.0..=6_000.0).contains(&elected), "seed {seed} of {servers}: {elected} ms");
        }
    }
}

#[test]
fn each_sentence_stays_until_it_is_read_and_the_winner_stays() {
    for seed in 1..=20 {
        let mut playing = Playing::new(seed, 5);
        playing.crash_leader();
        playing.until(|world| views::newest_leader(world).is_some());
        let end = playing.world.now().plus(Micros::from_millis(200));
        playing.until(|world| world.now() >= end);
        assert!(playing.sentences.len() >= 3, "seed {seed}: {:?}", playing.sentences);
        for pair in playing.sentences.windows(2) {
            let shown_ms = pair[1].1 - pair[0].1;
            assert!(
                shown_ms + 1.0 >= reading_ms(&pair[0].0),
                "seed {seed}: {shown_ms} ms for {:?}",
                pair[0].0
            );
        }
        let (last, _) = playing.sentences.last().expect("a sentence");
        assert!(last.contains("is leader of term"), "{last}");
    }
}

#[test]
fn a_leader_in_a_minority_does_not_slow_down_the_wait() {
    for seed in 1..=20 {
        let mut playing = Playing::new(seed, 5);
        playing.act(QuickActions::of(&playing.world).partition.expect("a partition"));
        let waited = playing.until(has_candidate);
        assert!(waited <= 4_600.0, "seed {seed}: {waited} ms");
    }
}

#[test]
fn messages_of_a_working_cluster_can_be_clicked() {
    let mut playing = Playing::new(4, 5);
    playing.until(|world| world.in_flight().next().is_none());
    for _ in 0..10 {
        playing.until(|world| world.in_flight().next().is_some());
        let id = playing.world.in_flight().next().expect("a message").id;
        let flight_ms = playing.until(|world| world.in_flight().all(|flight| flight.id != id));
        // The quickest message has half of the average latency.
        assert!(flight_ms >= 400.0, "{flight_ms} ms");
        playing.until(|world| world.in_flight().next().is_none());
    }
}

#[test]
fn the_pace_does_not_change_the_run() {
    let mut playing = Playing::new(7, 5);
    playing.crash_leader();
    let mut at_once = playing.world.clone();
    playing.until(|world| world.now() >= Micros::from_millis(2_200));
    at_once.advance_to(playing.world.now());
    assert_eq!(playing.world.digest(), at_once.digest());
}

#[test]
fn only_the_first_refusal_of_a_candidacy_is_told() {
    for seed in 1..=10 {
        let mut playing = Playing::of(world(&format!("seed={seed} {DIVERGED}timeout S4")));
        assert_sentences(&playing.told_after(100), &["does not vote for S4"]);
    }
}

#[test]
fn a_split_vote_tells_the_vote_that_was_already_given() {
    for seed in 1..=10 {
        let mut playing = Playing::of(world(&format!("servers=2 seed={seed}\ntimeout S1\ntimeout S2")));
        assert_sentences(&playing.told_after(140), &["it has already voted for itself"]);
    }
}

#[test]
fn after_a_heal_the_step_down_and_one_repair_are_told() {
    for seed in 1..=20 {
        let script = format!(
            "seed={seed}\nelect S1\nwait 50ms\npartition S1 S2 | S3 S4 S5\npropose S1 \"a\"\npropose S1 \"b\"\n\
             elect S3\npropose S3 \"c\"\nwait 200ms\nheal-all"
        );
        let told = Playing::of(world(&script)).told_after(300);
        let count = |part| told.iter().filter(|sentence| sentence.contains(part)).count();
        assert!(
            count("S1 steps down") == 1 && count("deletes what conflicts") >= 1 && told.len() <= 4,
            "seed {seed}: {told:#?}"
        );
    }
}

#[test]
fn a_long_back_off_is_one_story_and_speeds_up() {
    let log = |count| vec!["1:a"; count].join(" ");
    let mut playing = Playing::of(world(&format!(
        "servers=3 backtracking=one-by-one\ndisk S1 holds term 1 log {0}\ndisk S2 holds term 1 log {0}\n\
         disk S3 holds term 1 log {1}\nelect S1",
        log(200),
        log(3)
    )));
    let real_ms = playing.until(|world| world.servers().all(|server| server.log().last_index().0 > 3));
    assert!(real_ms < 20_000.0, "{real_ms} ms for 197 round trips");
    let story = playing.told_after(200);
    assert_sentences(
        &story[..3],
        &["S3 has no entry 200, so S1 steps back", "S1 and S3 agree up to entry 3.", "commits its no-op"],
    );
}

#[test]
fn a_busy_cluster_does_not_wait_for_its_sentences() {
    let busy = world("clients=3 commands-per-second=100\nelect S1\nwait 500ms");
    let mut playing = Playing::of(busy);
    let end = playing.world.now().plus(Micros::from_millis(400));
    let real_ms = playing.until(|world| world.now() >= end);
    // Messages take 10 ms on average. The first sentence of each kind may add its reading time.
    assert!(real_ms <= 40.0 * DECISIVE_FLIGHT_MS + 12_000.0, "{real_ms} ms");
    assert!(playing.sentences.len() as f64 <= real_ms / 2_500.0, "{} sentences", playing.sentences.len());
}
