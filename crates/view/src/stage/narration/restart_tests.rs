//! The beats of a restart, at the automatic pace.

use super::playing::{Playing, assert_sentences};
use crate::stage::reason::tests::world;
use crate::stage::service::{LostWrite, Parts, ServiceView};
use raftglass_node::kv::ClientId;
use raftglass_raft::ServerId;
use raftglass_sim::Action;

/// Plays a cluster in which x was 3 and is 4, after the further `lines`.
pub(super) fn stored(setup: &str, lines: &str) -> Playing {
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
fn one_server_begins_with_its_disk_and_its_cursor_visits_each_command() {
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
            &["S2 restarts with term", "S2 learns from S1", "x is 4 again on S2:"],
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
fn a_key_that_was_never_written_is_not_awaited() {
    for (lines, action, expected) in [
        ("", Action::ReloadAll, "commits its no-op"),
        ("propose S1 \"get x\"\nwait 99ms", Action::ReloadAll, "commits its no-op"),
        ("crash S2", restart_s2(), "S2 has caught up."),
        ("crash S2\ndisconnect S2", restart_s2(), "S2 cannot win: it reaches only 1 of 5 servers."),
        (
            "crash S1\ncrash S2\ncrash S3",
            Action::ReloadAll,
            "The cluster cannot commit: it needs a majority.",
        ),
    ] {
        let mut playing = Playing::of(world(&format!("\nelect S1\nwait 200ms\n{lines}")));
        playing.act(action);
        let told = playing.told_after(1_500);
        assert!(!told.iter().any(|sentence| sentence.starts_with("x ")), "{lines}: {told:#?}");
        assert!(playing.sentence().contains(expected), "{lines}: {told:#?}");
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

#[test]
fn a_long_key_and_an_empty_value_fit_the_sentences() {
    let key = "k".repeat(200);
    let mut playing = stored("", &format!("propose S1 \"set {key} \\\"\\\"\"\nwait 99ms"));
    playing.act(Action::ReloadAll);
    let told = playing.told_after(900);
    assert!(told.iter().all(|sentence| sentence.len() < 110), "{told:#?}");
    assert!(playing.sentence().contains("k… is “” again"), "{told:#?}");
}

#[test]
fn a_reload_tells_that_a_waiting_client_has_an_unknown_outcome() {
    for (request, client) in [("ask c1", "c1 gets"), ("propose S1", "A client gets")] {
        let mut playing = stored("", &format!("{request} \"set x 9\""));
        playing.act(Action::ReloadAll);
        assert!(playing.sentence().contains(client) && playing.sentence().contains("outcome is unknown"));
        playing.told_after(150);
        let clients = ServiceView::of(&playing.world, Parts::ALL).clients;
        assert!(clients.iter().any(|client| client.outcome == "outcome unknown"), "{clients:?}");
    }
}

#[test]
fn a_reload_after_a_repaired_fsync_tells_that_the_value_is_back() {
    let on_all = |verb: &str| (1..=3).map(|number| format!("disk S{number} {verb}\n")).collect::<String>();
    let lying = format!("{}propose S1 \"set x 5\"\nwait 99ms", on_all("fake-fsync"));
    let mut playing = stored("servers=3", &lying);
    playing.act(Action::ReloadAll);
    assert!(playing.narrator.beat().is_none());
    for server in playing.world.members().iter() {
        playing.act(Action::Sync { server });
    }
    playing.act(Action::AskAny { client: ClientId(1), command: "set x 6".into() });
    playing.until(|world| world.journeys().all(|journey| journey.end.is_some()));
    assert_eq!(LostWrite::all(&playing.world).len(), 1);
    playing.act(Action::ReloadAll);
    playing.sentences.clear();
    playing.told_after(900);
    assert!(playing.sentence().starts_with("x is 6 again on S1, S2 and S3"), "{:#?}", playing.sentences);
}
