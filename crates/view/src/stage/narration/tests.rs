use super::*;
use crate::stage::reason::tests::{DIVERGED, world};
use raftglass_sim::Action;

fn sentence(narrator: &Narrator) -> String {
    narrator.story().map(|story| story.sentence().sentence).unwrap_or_default()
}

fn listen(narrator: &mut Narrator, elapsed_ms: f64, running: bool, world: &World) -> String {
    narrator.listen(elapsed_ms, running, world, &|_| false);
    sentence(narrator)
}

/// Presses *Step* `count` times, and returns the sentences.
fn steps(world: World, count: usize) -> Vec<String> {
    steps_of(Narrator::default(), world, count)
}

fn steps_of(mut narrator: Narrator, mut world: World, count: usize) -> Vec<String> {
    listen(&mut narrator, 0.0, false, &world);
    let mut step = |_| {
        let mut has_stopped = narrator.tell_next();
        while !has_stopped {
            let before = world.notification_count();
            world.step().expect("an event");
            has_stopped = world.since(before).any(|fresh| is_stop(fresh, &world));
        }
        listen(&mut narrator, 0.0, false, &world)
    };
    (0..count).map(&mut step).collect()
}

#[test]
fn at_a_fixed_speed_a_sentence_stays_until_it_expires_or_is_outranked() {
    let (mut world, mut narrator) = (world("\nelect S1\nwait 200ms"), Narrator::default());
    let server = |number| raftglass_raft::ServerId::new(number).expect("a server");
    assert!(listen(&mut narrator, 16.0, true, &world).contains("is leader"));
    world.act(Action::Propose { server: server(1), command: "a".into() }).expect("it is accepted");
    assert!(listen(&mut narrator, 16.0, true, &world).contains("is leader"));
    // The queued sentence outlives its notification.
    world.advance_to(world.now().plus(Micros::from_millis(5_000)));
    assert!(listen(&mut narrator, MIN_DISPLAY_MS, true, &world).contains("commits entry 2"));
    world.act(Action::Crash { server: server(2) }).expect("it is accepted");
    assert!(listen(&mut narrator, 16.0, true, &world).contains("S2 crashes"));
}

#[test]
fn after_a_jump_the_sentence_is_about_the_moment() {
    let after = |script: &str| listen(&mut Narrator::default(), 0.0, false, &world(script));
    let refused = "seed=4\nelect S1\nwait 40ms\ncrash S5\npropose S1 \"a\"\nwait 100ms\ncrash S1\nrestart S5\ntimeout S5\n";
    assert!(after(refused).starts_with("S5 times out"), "{}", after(refused));
    assert!(after(&format!("{refused}wait 15ms")).contains("does not vote for S5"));
    assert!(after("\nelect S1\npropose S1 \"a\"\nwait 60ms").contains("commits entr"));
    for seed in 1..=30 {
        let idle = after(&format!("seed={seed} servers=9 latency=1..30ms\nelect S1\nwait 200ms"));
        assert!(idle.contains("is leader"), "{seed}: {idle}");
    }
    assert!(after("\nelect S1\nwait 200ms\nreload-all").starts_with("The servers restart"));
}

#[test]
fn step_stops_at_each_sentence_of_a_repair() {
    assert_eq!(
        steps(world(&format!("{DIVERGED}disconnect S5\nelect S1\nwait 4ms")), 4),
        [
            "S4 has no entry 4, so S1 steps back until their logs agree.",
            "S1 cannot commit entry 4 yet: a majority has it, but it is from term 3. A leader only counts replicas of \
             entries from its own term, 4.",
            "S4's entry 3 is from another term, so S1 steps back until their logs agree.",
            "S4 deletes what conflicts, and appends entries 3 to 4 from S1."
        ]
    );
}

#[test]
fn step_passes_over_the_middle_of_a_long_back_off() {
    let log = vec!["1:a"; 50].join(" ");
    let script =
        format!("servers=2 noop=off backtracking=one-by-one\ndisk S1 holds term 1 log {log}\nelect S1");
    let sentences = steps(world(&script), 4);
    assert!(sentences[2].starts_with("S2 has no entry 48"), "{sentences:?}");
    assert!(sentences[3].starts_with("S1 sends its log from the start."), "{sentences:?}");
}

const CANNOT_WIN: &str = "S5 cannot win: it reaches only 1 of 5 servers. S1 leads, and can commit.";

#[test]
fn step_says_that_a_repeated_campaign_cannot_win() {
    // An election that S5 has won or lost earlier does not make its next campaign a repetition.
    for earlier in ["", "elect S5\nwait 99ms"] {
        let cut_off = world(&format!("\n{earlier}\nelect S1\nwait 99ms\ndisconnect S5"));
        let sentences = steps(cut_off.clone(), 4);
        assert!(sentences[0].starts_with("S5 times out"), "{sentences:?}");
        assert_eq!(sentences[1..], [CANNOT_WIN; 3]);

        let in_lesson = steps_of(Narrator { hides_causes: true, ..Narrator::default() }, cut_off, 4);
        assert!(in_lesson.iter().all(|sentence| sentence.starts_with("S5 times out")), "{in_lesson:?}");
    }
}

#[test]
fn after_a_jump_a_repeated_campaign_cannot_win() {
    for settings in ["", "pre-vote=on"] {
        let mut world = world(&format!("{settings}\nelect S1\nwait 99ms\ndisconnect S5\nwait 2s"));
        // A pre-vote is a detail, which is told only when it has just happened.
        let is_fresh = |world: &World| world.notable().next_back().is_some_and(|last| last.at == world.now());
        while !is_fresh(&world) {
            world.step();
        }
        let mut narrator = Narrator::default();
        assert_eq!(listen(&mut narrator, 0.0, false, &world), CANNOT_WIN, "{settings}");
        // Playback continues with the same sentence.
        world.advance_to(world.now().plus(Micros::from_millis(1_000)));
        assert_eq!(listen(&mut narrator, 5_000.0, true, &world), CANNOT_WIN, "{settings}");
    }
}

#[test]
fn step_keeps_the_votes_of_a_minority_and_the_campaigns_that_matter() {
    let after = |fault: &str| steps(world(&format!("\nelect S1\nwait 99ms\n{fault}")), 12);
    let pair = after("partition S4 S5");
    let story = ["S4 times out", "S5 votes", "S5 times out", "S4 votes", "S4 cannot win", "S5 votes"];
    playing::assert_sentences(&pair[..story.len()], &story);
    // S5 deposes each leader, and without a majority the status gives the reason.
    for fault in ["cut S1 S5\ncut S2 S5\ncut S3 S5\ncut S4 S5", "crash S1\ncrash S2\ncrash S3"] {
        let sentences = after(fault);
        assert!(
            sentences.iter().all(|told| !told.is_empty() && !told.contains("cannot win")),
            "{sentences:#?}"
        );
    }
}

#[test]
fn a_step_down_is_told_before_the_answer_to_the_same_message() {
    let sentences = steps(world("servers=2\nelect S1\nwait 200ms\ntimeout S2"), 2);
    assert!(
        sentences[0].starts_with("S1 steps down") && sentences[1].starts_with("S1 votes for S2"),
        "{sentences:?}"
    );
}

#[test]
fn why_explains_both_of_two_leaders() {
    let explained = |fault: &str| {
        let world = world(&format!("\nelect S1\nwait 99ms\n{fault}\nelect S3"));
        let cards = Story::of_moment(&world).expect("a story").explanations(&world);
        let line = |card: &crate::common::why::Card| {
            let row = &card.compared[0];
            format!("{} {}: {} {} {}", card.server, card.rule.name, row.one, row.sign, row.other)
        };
        cards.iter().map(line).collect::<Vec<_>>()
    };
    assert_eq!(explained("partition S1 S2"), ["S1 Cannot commit: 2 < 3", "S3 Win the election: 3 ≥ 3"]);
    assert_eq!(explained("crash S1"), ["S3 Win the election: 3 ≥ 3"]);
}

#[test]
fn a_story_has_an_ending() {
    let stored = "elect S1\npropose S1 \"set x 1\"\nwait until all key x 1";
    for (setup, lines, expected) in [
        (
            "servers=3 disk=60..70ms election-timeout=300..600ms",
            "reload-all\nelect S1\nwait 1s",
            "S1 commits its no-op, which confirms the older entries 1 to 2.",
        ),
        ("", "reload S2\nwait 99ms", "S2 has caught up."),
    ] {
        assert_eq!(
            listen(&mut Narrator::default(), 0.0, false, &world(&format!("{setup}\n{stored}\n{lines}"))),
            expected
        );
    }
}
