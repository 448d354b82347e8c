//! The stories and marks of experiments with disks.

use super::playing::{Playing, assert_sentences, disk_edits};
use super::restart_tests::stored;
use crate::common::views::{LogView, on_the_ring};
use crate::stage::actions::{self, Subject};
use crate::stage::disk_notice::DiskNotice;
use raftglass_raft::{Index, ServerId};
use raftglass_sim::Action;
use raftglass_text::stage::actions::REPAIR;

fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

/// Crashes S2, and presses a button of its disk's card.
fn edited(button: &str) -> Playing {
    let mut playing = stored("servers=3", "");
    playing.act(Action::Crash { server: id(2) });
    let edits = disk_edits(&playing.world, id(2));
    let (_, action) = edits.into_iter().find(|(name, _)| name == button).expect("a button");
    playing.act(action);
    playing
}

/// Records that a running server's disk has vanished, as a session does.
fn lose_disk(playing: &mut Playing, server: ServerId) {
    let set_state = |value| Action::SetCell { server, key: "state".into(), value };
    for action in [
        Action::Crash { server },
        set_state(None),
        set_state(Some(String::new())),
        Action::Restart { server },
    ] {
        playing.world.act(action).expect("it is accepted");
    }
    playing.listen(0.0);
}

/// Returns the cluster as a reloaded page plays it.
fn reloaded(playing: &Playing) -> Playing {
    let mut world = playing.world.clone();
    world.act(Action::ReloadAll).expect("it is accepted");
    Playing::of(world)
}

fn offers_repair(playing: &Playing) -> bool {
    actions::on(Subject::Server(id(2)), &playing.world, &[]).iter().any(|offer| offer.text == REPAIR)
}

#[test]
fn an_edit_has_its_sentence_and_only_the_damaged_cell_is_marked() {
    for (button, sentence, row, damaged, can_repair) in [
        ("Damage line 2 of state", "The term on S2’s disk is damaged.", ["?", "S1"], None, false),
        ("Damage line 3 of state", "The vote on S2’s disk is damaged.", ["1", "?"], None, false),
        ("Damage line 8 of state", "Entry 2 on S2’s disk is damaged.", ["1", "S1"], Some(Index(2)), true),
        ("Lose last entry of S2", "The log on S2’s disk now ends at entry 2.", ["1", "S1"], None, false),
        ("Wipe disk of S2", "S2’s disk is empty: no term, vote or log.", ["0", "–"], None, false),
    ] {
        let playing = edited(button);
        let world = &playing.world;
        assert_eq!(playing.sentence(), format!("{sentence} Restart S2 to see what it does."));
        let shown = on_the_ring(world).nth(1).and_then(|view| view.term_and_vote()).expect("a row");
        assert_eq!(shown.map(|(value, _)| value), row);
        let log = LogView::new(world.server(id(2)).expect("S2"), world, None);
        assert_eq!(log.damaged, Vec::from_iter(damaged));
        assert_eq!(offers_repair(&playing), can_repair, "{button}");
    }
}

#[test]
fn a_wiped_server_restarts_with_an_empty_disk_and_catches_up() {
    let mut playing = edited("Wipe disk of S2");
    playing.sentences.clear();
    playing.act(Action::Restart { server: id(2) });
    let mut at_once = reloaded(&playing);
    assert!(at_once.told_after(900)[0].starts_with("S2 restarts with an empty disk"));

    let told = playing.told_after(1_000);
    assert!(told[0].starts_with("S2 restarts with an empty disk"), "{told:#?}");
    assert!(told.iter().all(|sentence| !sentence.contains("from disk")), "{told:#?}");
    assert_eq!(playing.sentence(), "S2 has caught up. x is now 4 there.", "{told:#?}");
}

#[test]
fn a_reload_with_one_disk_gone_ends_with_the_value() {
    let mut playing = stored("servers=3", "");
    lose_disk(&mut playing, id(2));
    assert_eq!(playing.sentence(), "S2 refuses to start: its disk is missing.");
    assert!(!offers_repair(&playing));
    let mut world = reloaded(&playing).world;
    // If the disk is deleted while the page is closed, this is the last action.
    let before_restart = world.clone();
    world.act(Action::Restart { server: id(2) }).expect("it is stopped");
    for mut playing in [before_restart, world].map(Playing::of) {
        assert!(playing.sentence().starts_with("Power cut"));
        assert_sentences(
            &playing.told_after(900),
            &["from disk", "a new leader", "replays its log", "x is 4 again on S1 and S3"],
        );
    }
}

#[test]
fn a_reload_without_a_majority_of_disks_says_why_the_value_cannot_return() {
    for (lost, expected) in [
        (2, "x cannot return: it needs a majority, and S1 and S2 cannot start without a readable disk."),
        (
            3,
            "The cluster cannot commit: it needs a majority, and S1, S2 and S3 cannot start without a readable disk.",
        ),
    ] {
        let mut playing = stored("servers=3", "");
        (1..=lost).for_each(|number| lose_disk(&mut playing, id(number)));
        let mut playing = reloaded(&playing);
        playing.told_after(500);
        assert_eq!(playing.sentence(), expected);
    }
}

#[test]
fn a_reload_without_a_running_server_restarts_none() {
    let playing = reloaded(&stored("servers=3", "crash S1\ncrash S2\ncrash S3"));
    assert_eq!(playing.sentence(), "The cluster cannot commit: it needs a majority. Restart a server.");
}

#[test]
fn the_notice_about_a_disk_ends_when_its_server_can_start() {
    let mut playing = stored("servers=3", "");
    assert_eq!(DiskNotice::of(&playing.world), None);
    lose_disk(&mut playing, id(2));
    let notice = DiskNotice::of(&playing.world).expect("a notice");
    assert!(
        raftglass_text::refused_disks(notice.servers).starts_with("S2 cannot start")
            && notice.holds(&playing.world)
    );
    playing.act(Action::Wipe { server: id(2) });
    assert!(!notice.holds(&playing.world));
}
