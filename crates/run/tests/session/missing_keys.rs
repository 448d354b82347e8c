//! Keys of the open run are removed from storage.

use super::support::{
    TestStorage, assert_mirrored, assert_replays, commit, committed, elect, id, open, play, run, try_open,
};
use super::travel::rebuild_history;
use raftglass_node::store::Storage;
use raftglass_run::saved_run::{has_intact_disk, is_remnant};
use raftglass_run::travel::Stride;
use raftglass_run::{MemoryOnlyReason, OpenError, OpenResult, Persistence, Saved, Session, StorageLoss};
use raftglass_sim::{Action, Outcome};

const ERASED: Persistence = Persistence::Memory(MemoryOnlyReason::Erased);

/// Returns a run whose record and logs have two blocks each.
pub fn long_run() -> (TestStorage, Session<TestStorage>) {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    for number in 0..70 {
        commit(&mut session, &format!("set x {number}"));
    }
    session.save();
    (storage, session)
}

fn remove(storage: &TestStorage, part: &str) {
    for key in storage.keys().iter().filter(|key| key.contains(part)) {
        storage.clone().remove(key).unwrap();
    }
}

fn is_running(session: &Session<TestStorage>, number: u8) -> bool {
    session.world().server(id(number)).unwrap().running().is_some()
}

/// Asserts that the run opens without a change to its disks, and with all its commands.
fn assert_reopens(storage: &TestStorage, commands: usize) {
    let mut reopened = open(&storage.snapshot());
    assert_eq!(reopened.open_result(), &OpenResult::Resumed);
    let leader = elect(&mut reopened);
    assert_eq!(committed(reopened.world(), leader).len(), commands);
}

#[test]
fn a_missing_header_or_record_is_written_again() {
    for part in ["/header", "/record/1", "/record/2", "/record/"] {
        let (storage, mut session) = long_run();
        let before = storage.run_contents(&run("free"));
        remove(&storage, part);
        session.flush();
        assert_eq!(storage.run_contents(&run("free")), before, "{part}");
        assert_eq!(session.take_storage_loss(), Some(StorageLoss::Record));
        assert_eq!(session.persistence(), Persistence::Saved);
    }
}

#[test]
fn a_missing_disk_stops_its_server_and_stays_missing() {
    for part in ["/S2/", "/S2/state", "/S2/log/1"] {
        let (storage, mut session) = long_run();
        remove(&storage, part);
        // The number of keys is the same as before.
        storage.clone().set("other", &"1".into()).unwrap();
        session.flush();
        assert_eq!(session.take_storage_loss(), Some(StorageLoss::Disks([id(2)].into_iter().collect())));
        assert_eq!(
            session.act_on_stored_disks(Action::Restart { server: id(2) }),
            Ok(Outcome::RefusedToStart)
        );
        commit(&mut session, "set y 2");
        assert_eq!(session.take_storage_loss(), None);
        assert_mirrored(&storage, "free", session.world());
        assert_replays(session.world());
        assert!(!is_running(&open(&storage), 2), "{part}");
    }
}

#[test]
fn a_cleared_storage_stays_empty_until_the_run_is_saved_again() {
    let (storage, mut session) = long_run();
    let mut travel = rebuild_history(&mut session);
    travel.undo(&mut session);
    travel.save_branches(&mut session);
    remove(&storage, "");
    play(&mut session, 16);
    assert_eq!((session.persistence(), session.run()), (ERASED, None));
    commit(&mut session, "set y 1");
    session.save();
    travel.save_branches_before_closing(&mut session);
    assert!(storage.keys().is_empty() && (1..=3).all(|number| is_running(&session, number)));
    assert_eq!(open(&storage.snapshot()).open_result(), &OpenResult::New);

    session.resume_saving();
    travel.save_branches(&mut session);
    assert_eq!(session.persistence(), Persistence::Saved);
    assert_reopens(&storage, 70);
    assert_eq!(rebuild_history(&mut open(&storage)).history().branches().len(), 2);
}

#[test]
fn missing_keys_are_noticed_while_the_past_is_shown() {
    for part in ["/record/1", "/S2/", "/branches", ""] {
        let (storage, mut session) = long_run();
        let mut travel = rebuild_history(&mut session);
        travel.rename(travel.active(), "mine");
        travel.back(&mut session, Stride::Event);
        travel.save_branches(&mut session);
        let shown = session.world().digest();
        remove(&storage, part);
        session.flush();
        travel.save_branches(&mut session);
        assert!(session.is_past() && session.world().digest() == shown);
        if part.is_empty() {
            assert_eq!(session.persistence(), ERASED);
            continue;
        }
        assert_reopens(&storage, 70);
        assert!(raftglass_run::has_branches(&storage, &run("free")));
        travel.to_head(&mut session);
        assert_eq!(is_running(&session, 2), part != "/S2/");
    }
}

#[test]
fn a_restart_in_the_past_finds_that_its_disk_is_missing() {
    let (storage, mut session) = long_run();
    let mut travel = rebuild_history(&mut session);
    travel.act(&mut session, Action::Crash { server: id(2) }).unwrap();
    play(&mut session, 320);
    travel.back(&mut session, Stride::Event);
    remove(&storage, "/S2/");
    travel.act(&mut session, Action::Restart { server: id(2) }).unwrap();
    assert!(!is_running(&session, 2));
    assert_mirrored(&storage, "free", session.world());
    assert_reopens(&storage, 70);
}

#[test]
fn only_a_run_without_record_and_disks_is_a_remnant() {
    let (stored, _) = long_run();
    for (parts, expected) in [
        (&["/record/", "/S"][..], (true, false)),
        (&["/record/"], (false, true)),
        (&["/record/1", "/log/"], (false, false)),
        (&["/S"], (false, false)),
    ] {
        let storage = stored.snapshot();
        parts.iter().for_each(|part| remove(&storage, part));
        assert_eq!((is_remnant(&storage, &run("free")), has_intact_disk(&storage, &run("free"))), expected);
    }
}

#[test]
fn an_unknown_word_or_format_may_be_from_a_newer_version() {
    let (stored, _) = long_run();
    for (key, old, new, expected) in [
        ("record/1", "propose", "suggest", true),
        ("header", "raftglass run 1", "raftglass run 3", true),
        ("header", "seed=", "colour=red seed=", true),
        ("header", "actions", "notes", false),
        ("record/1", "@", "", false),
    ] {
        let storage = stored.snapshot();
        storage.edit(&format!("raftglass/1/free/{key}"), |text| text.replacen(old, new, 1));
        assert_eq!(Saved::read(&storage, &run("free")).unwrap_err().may_be_newer(), expected, "{new}");
        assert!(
            matches!(try_open(&storage), Err(OpenError::Unreadable(_)))
                && !is_remnant(&storage, &run("free"))
        );
    }
}
