//! A server that the user restarts reads its disk from storage.

use super::support::{TestStorage, assert_mirrored, assert_replays, commit, id, open, play, try_open};
use super::travel::rebuild_history;
use raftglass_node::store::Storage;
use raftglass_run::{Persistence, Session};
use raftglass_sim::{Action, Outcome};

const KEY: &str = "raftglass/1/free/S2/state";

fn stored_run() -> (TestStorage, Session<TestStorage>) {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    commit(&mut session, "set x 1");
    play(&mut session, 100);
    session.save();
    (storage, session)
}

fn crash_and_damage(storage: &TestStorage, session: &mut Session<TestStorage>) {
    session.act(Action::Crash { server: id(2) }).expect("it runs");
    session.flush();
    storage.edit(KEY, |text| text.replace("set x 1", "set x 7"));
}

#[test]
fn a_reboot_finds_what_opening_the_run_finds_even_during_a_write() {
    for edit in ["delete", "damage", "roll back"] {
        let (mut storage, mut session) = stored_run();
        let backup = storage.get(KEY).expect("a state");
        commit(&mut session, "set x 2");
        play(&mut session, 100);
        session.act(Action::Reload { server: id(2) }).expect("it runs");
        session.act(Action::Timeout { server: id(2) }).expect("it runs");
        session.save();
        match edit {
            "delete" => storage.remove(KEY).expect("it is removed"),
            "damage" => storage.edit(KEY, |text| text.replace("set x 1", "set x 7")),
            _ => storage.set(KEY, &backup).expect("there is room"),
        }
        let reopened = try_open(&storage.snapshot()).expect("a run");
        let outcome = session.act_on_stored_disks(Action::Reload { server: id(2) });
        assert_eq!(outcome == Ok(Outcome::Done), edit == "roll back");
        let [rebooted, reloaded] =
            [&session, &reopened].map(|session| session.world().server(id(2)).expect("S2"));
        assert_eq!(rebooted.disk().cells(), reloaded.disk().cells(), "{edit}");
        session.flush();
        assert_replays(session.world());
        assert_mirrored(&storage, "free", session.world());
    }
}

#[test]
fn a_rejected_restart_records_nothing() {
    let (storage, mut session) = stored_run();
    storage.edit(KEY, |_| String::new());
    let digest = session.world().digest();
    assert!(session.act_on_stored_disks(Action::Restart { server: id(2) }).is_err());
    assert_eq!(session.world().digest(), digest);
}

#[test]
fn an_edit_stays_in_its_branch() {
    let (storage, mut session) = stored_run();
    let mut travel = rebuild_history(&mut session);
    let branch = travel.active();
    crash_and_damage(&storage, &mut session);
    while travel.undo(&mut session).is_some() {}
    assert_mirrored(&storage, "free", session.world());
    travel.activate(&mut session, branch);
    assert_eq!(
        travel.act(&mut session, Action::Restart { server: id(2) }),
        Ok((Outcome::RefusedToStart, None))
    );
}

#[test]
fn saving_again_after_a_full_storage_keeps_an_edit() {
    let (storage, mut session) = stored_run();
    session.set_headroom(1_000);
    crash_and_damage(&storage, &mut session);
    storage.set_capacity(Some(storage.characters()));
    commit(&mut session, "set x 2");
    assert_ne!(session.persistence(), Persistence::Saved);
    storage.set_capacity(None);
    session.resume_saving();
    assert_eq!(session.persistence(), Persistence::Saved);
    assert_eq!(session.act_on_stored_disks(Action::Restart { server: id(2) }), Ok(Outcome::RefusedToStart));
}
