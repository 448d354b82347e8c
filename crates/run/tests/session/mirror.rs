//! Tests of flushing a run to storage and resuming it.

use super::support::{
    TestStorage, assert_mirrored, assert_replays, commit, committed, elect, id, on_disk, open, play, run,
    try_open,
};
use raftglass_node::store::Storage;
use raftglass_run::{OpenResult, Persistence};
use raftglass_sim::{Action, Micros, Place};

#[test]
fn every_flush_mirrors_disks_exactly() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    assert_eq!((session.open_result(), session.persistence()), (&OpenResult::New, Persistence::Saved));
    for round in 0..12_u32 {
        let leader = elect(&mut session);
        for number in 0..20 {
            let command = format!("set k{number} {round}");
            let _ = session.act(Action::Propose { server: leader, command });
            // Vary the speed from 0.001× to 10× real time, with uneven frame lengths.
            session.advance(
                f64::from(3 + number % 30),
                [1_000, 50_000, 1_000_000, 10_000_000][number as usize % 4],
            );
            session.flush();
            assert_mirrored(&storage, "free", session.world());
        }
        let action = match round % 4 {
            0 => Action::Crash { server: leader },
            1 => Action::Reload { server: leader },
            2 => Action::Disconnect { server: leader },
            _ => Action::Timeout { server: id(1) },
        };
        let _ = session.act(action);
        session.flush();
        assert_mirrored(&storage, "free", session.world());
        play(&mut session, 400);
        for server in 1..=3 {
            let _ = session.act(Action::Restart { server: id(server) });
            let _ = session.act(Action::Connect { server: id(server) });
        }
        for _ in 0..40 {
            session.step();
            session.flush();
        }
        assert_mirrored(&storage, "free", session.world());
    }
    let leader = elect(&mut session);
    let entries = on_disk(session.world(), leader).len();
    assert!(entries > 200, "{entries} entries are too few for this test");
    assert_replays(session.world());
}

#[test]
fn reopened_run_keeps_committed_entries() {
    let storage = TestStorage::default();
    let mut first = open(&storage);
    commit(&mut first, "set x 5");
    first.save();
    let (place, record) = (Place::of(first.world()), first.record_text().read());
    drop(first);

    let mut second = try_open(&storage).expect("it is there");
    assert_eq!(second.open_result(), &OpenResult::Resumed);
    assert_eq!(Place::of(second.world()), place);
    let expected = format!("{}\n@{} #{} reload-all", record.expect("no panic"), place.at.0, place.events);
    assert_eq!(second.record_text().read(), Some(expected));
    for server in second.world().servers() {
        assert_eq!(server.incarnation(), 2, "{} was restarted", server.id());
        assert_eq!(on_disk(second.world(), server.id()), ["set x 5"]);
    }
    // The no-op of the next leader commits it again.
    let leader = elect(&mut second);
    assert_eq!(committed(second.world(), leader), ["set x 5"]);
    assert_mirrored(&storage, "free", second.world());
    assert_replays(second.world());
}

#[test]
fn stopped_server_stays_stopped_after_reload() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    let leader = elect(&mut session);
    session.act(Action::Crash { server: leader }).expect("it runs");
    play(&mut session, 1_000);
    session.save();
    let session = open(&storage);
    let running = session.world().servers().filter(|server| server.raft().is_some()).count();
    assert_eq!((running, session.open_result()), (2, &OpenResult::Resumed));
    assert!(session.world().server(leader).is_some_and(|server| server.raft().is_none()));
}

#[test]
fn entries_accumulate_across_reloads() {
    let storage = TestStorage::default();
    for number in 1..=10_usize {
        let mut session = open(&storage);
        assert_eq!(session.open_result(), if number == 1 { &OpenResult::New } else { &OpenResult::Resumed });
        commit(&mut session, &format!("set x {number}"));
        let leader = elect(&mut session);
        assert_eq!(committed(session.world(), leader).len(), number);
        session.save();
        assert_replays(session.world());
    }
}

#[test]
fn outcome_is_independent_of_frame_rate() {
    let run_with_frames = |frames: &[f64]| {
        let storage = TestStorage::default();
        let mut session = open(&storage);
        for _ in 0..120 {
            for frame in frames {
                session.advance(*frame, 700_000);
                session.flush();
            }
        }
        session.save();
        (session.now(), session.world().digest(), storage.run_contents(&run("free")))
    };
    let one = run_with_frames(&[96.0]);
    assert_eq!(run_with_frames(&[16.0; 6]), one);
    assert_eq!(run_with_frames(&[0.25; 384]), one);
    assert_eq!(run_with_frames(&[90.0, 1.0, 5.0]), one);
}

#[test]
fn flush_writes_only_changes() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    let leader = elect(&mut session);
    let mut propose = |number: u32| {
        let before = storage.changes();
        let command = format!("set x {number}");
        session.act(Action::Propose { server: leader, command }).expect("it leads");
        play(&mut session, 64);
        let (bytes, changes) = (storage.characters(), storage.changes() - before);
        assert!(bytes > 0);
        changes
    };
    let first = propose(0);
    for number in 1..2_000 {
        let changes = propose(number);
        // Three servers write the entry, and each sets one more cell when a block is full.
        assert!(changes <= first + 9, "{changes} changes for entry {number}, {first} for the first");
    }

    // A flush without changes writes nothing. If only time advances, the header is written occasionally.
    session.save();
    let before = storage.changes();
    session.flush();
    session.save();
    assert_eq!(storage.changes(), before, "nothing has changed, not even the time");
    let mut idle_frames = 0;
    for _ in 0..160 {
        session.advance(1.0, 1_000);
        session.flush();
        idle_frames += 1;
    }
    let written = storage.changes() - before;
    assert!(
        (1..=idle_frames / 10).contains(&written),
        "{written} changes in {idle_frames} frames of a microsecond"
    );
}

#[test]
fn the_header_never_lags_a_second_behind() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    session.advance(100.0, 10_000_000);
    session.flush();
    let before = storage.get("raftglass/1/free/header").expect("a header");
    session.advance(100.0, 10_000_000);
    session.flush();
    assert_ne!(storage.get("raftglass/1/free/header"), Some(before));
}

#[test]
fn long_advance_flushes_every_second() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    let leader = elect(&mut session);
    session.act(Action::Crash { server: leader }).expect("it runs");
    let (before, flushed) = (session.now(), storage.changes());
    session.pass(Micros::from_millis(60_000));
    assert_eq!(session.now(), before.plus(Micros::from_millis(60_000)));
    assert!(storage.changes() - flushed >= 59, "{} changes", storage.changes() - flushed);

    // Advancing the same minute frame by frame gives the same result.
    let other_storage = TestStorage::default();
    let mut other = open(&other_storage);
    let leader = elect(&mut other);
    other.act(Action::Crash { server: leader }).expect("it runs");
    play(&mut other, 60_000);
    assert_eq!((other.now(), other.world().digest()), (session.now(), session.world().digest()));
}
