//! The beats of a restart, at the automatic pace.

use super::playing::Playing;
use super::tests::assert_sentences;
use crate::stage::reason::tests::world;
use raftglass_raft::ServerId;
use raftglass_sim::Action;

/// Plays a cluster in which x was 3 and is 4, after the further `lines`.
fn stored(setup: &str, lines: &str) -> Playing {
    Playing::of(world(&format!(
        "{setup}\nelect S1\npropose S1 \"set x 3\"\npropose S1 \"incr x\"\nwait 200ms\n{lines}"
    )))
}

fn restart_s2() -> Action {
    Action::Restart { server: ServerId::new(2).expect("a server") }
}

#[test]
fn a_reload_reaches_its_result_within_15_seconds_and_does_not_change_the_run() {
    for (seed, servers) in (1..=15).flat_map(|seed| [1, 3, 5, 9].map(|servers| (seed, servers))) {
        let mut playing = stored(&format!("seed={seed} servers={servers}"), "");
        playing.act(Action::ReloadAll);
        let mut at_once = playing.world.clone();
        let result = format!("x is 4 again on {}:", raftglass_text::server_list(playing.world.members()));
        assert_sentences(
            &playing.told_after(900),
            &["loses its memory", "term, vote and log", "a new leader", "replays its log", &result],
        );
        assert!(playing.sentences[4].1 <= 15_000.0, "seed {seed}: {:?}", playing.sentences);
        at_once.advance_to(playing.world.now());
        assert_eq!(playing.world.digest(), at_once.digest());
    }
}

#[test]
fn one_server_has_the_same_beats_and_its_cursor_visits_each_command() {
    for seed in 1..=20 {
        let mut playing = stored(&format!("seed={seed}"), &format!("crash S2\nwait {}ms", 3 * seed));
        playing.act(restart_s2());
        let mut visited = Vec::new();
        while playing.real_ms < 20_000.0 {
            playing.frame();
            visited.extend(
                playing
                    .narrator
                    .beat()
                    .and_then(|view| Some(format!("{}: {}", view.entry()?.1, view.values[view.cursor].1))),
            );
        }
        visited.dedup();
        assert_eq!(visited, ["2: x = 3", "3: x = 4"]);
        assert_sentences(
            &playing.told_after(1),
            &["S2 lost its memory", "S2 restarts with term", "S2 now knows", "x is 4 again on S2:"],
        );
    }
}

#[test]
fn the_last_sentence_says_what_is_missing_or_how_far_the_value_is_back() {
    for (setup, lines, action, expected) in [
        (
            "servers=3",
            "crash S1\ncrash S2",
            Action::ReloadAll,
            "x cannot return yet: it needs a majority. Restart a server.",
        ),
        ("", "partition S1 S2 | S3 S4 | S5", Action::ReloadAll, "no majority is connected"),
        ("noop=off", "", Action::ReloadAll, "of its own term. Send a command."),
        ("", "crash S2\ndisconnect S2", restart_s2(), "S2 is cut off from the leader"),
        ("", "crash S1", Action::ReloadAll, "x is 4 again on S2, S3, S4 and S5:"),
        ("", "partition S1 S2", Action::ReloadAll, "x is 4 again on S3, S4 and S5:"),
        (
            "",
            "crash S2\npropose S1 \"set x 9\"\nwait 99ms",
            restart_s2(),
            "S2 has caught up. x is now 9 there.",
        ),
    ] {
        let mut playing = stored(setup, lines);
        playing.act(action);
        playing.told_after(1_000);
        assert!(playing.sentence().contains(expected), "{lines}: {:#?}", playing.sentences);
    }
}

#[test]
fn an_action_ends_the_beats() {
    let mut playing = stored("", "crash S2");
    playing.act(restart_s2());
    playing.frame();
    assert!(playing.narrator.beat().is_some());
    playing.crash_leader();
    assert!(playing.narrator.beat().is_none() && playing.sentence().starts_with("S1 crashes"));
}
