//! Tests of runs with a missing or corrupt header or record: opening fails without changing storage.

use super::missing_keys::long_run;
use super::support::{TestStorage, assert_mirrored, commit, committed, elect, open, run, try_open};
use raftglass_node::store::Storage;
use raftglass_run::{AlwaysPermit, OpenError, OpenResult, Opening, Progress, Saved, Unreadable, read_cells};
use raftglass_sim::{ReplayError, Setup};

/// Asserts that opening fails without changing storage, and returns the reason.
fn open_error(storage: &TestStorage) -> Unreadable {
    let before = storage.cells().clone();
    let Err(OpenError::Unreadable(reason)) = try_open(storage) else { panic!("opening should fail") };
    assert_eq!(*storage.cells(), before, "storage is unchanged");
    reason
}

#[test]
fn rejects_missing_or_corrupt_header() {
    let storage = long_run().0;
    storage.clone().remove("raftglass/1/free/header").expect("it is there");
    assert_eq!(open_error(&storage), Unreadable::NoHeader);

    let lines = ["raftglass run", "raftglass engine", "members", "incarnations", "actions", "place"];
    for (number, line) in lines.iter().enumerate() {
        for edit in [format!("{line}!"), "nonsense".to_owned(), String::new()] {
            let storage = long_run().0;
            storage.edit("raftglass/1/free/header", |text| {
                let edited = text.lines().enumerate();
                edited
                    .map(|(at, old)| if at == number { edit.as_str() } else { old })
                    .collect::<Vec<_>>()
                    .join("\n")
            });
            assert!(matches!(open_error(&storage), Unreadable::Header(_)), "line {} is {edit:?}", number + 1);
        }
        let storage = long_run().0;
        storage
            .edit("raftglass/1/free/header", |text| text.lines().take(number).collect::<Vec<_>>().join("\n"));
        assert!(matches!(open_error(&storage), Unreadable::Header(_)), "cut before line {}", number + 1);
    }
}

#[test]
fn finds_a_position_beyond_the_event_limit_before_the_replay() {
    let length = |storage: &TestStorage| match Opening::<TestStorage>::view(storage, &run("free")) {
        Ok(Progress::Replaying(opening)) => opening.check_length(),
        _ => panic!("the run is readable"),
    };
    let stored = long_run().0;
    assert_eq!(length(&stored), Ok(()));
    for key in ["header", "record/1"] {
        let storage = stored.snapshot();
        storage.edit(&format!("raftglass/1/free/{key}"), |text| text.replacen(" #", " #999999999", 1));
        assert!(
            matches!(length(&storage), Err(Unreadable::TooLong { events }) if events > 999_999_999),
            "{key}"
        );
    }
}

#[test]
fn rejects_short_corrupt_or_impossible_record() {
    let storage = long_run().0;
    storage.clone().remove("raftglass/1/free/record/1").expect("it is there");
    assert_eq!(open_error(&storage), Unreadable::RecordShort { found: 0, expected: 70 });

    let storage = long_run().0;
    storage.edit("raftglass/1/free/record/2", |text| text.replacen("propose", "purpose", 1));
    assert!(matches!(open_error(&storage), Unreadable::Record { block: 2, line: 1, .. }));

    // Records that cannot be replayed: a proposal to a follower, and an action at an impossible position.
    let storage = long_run().0;
    let other = |text: &str| {
        let old = ["S1", "S2", "S3"].into_iter().find(|name| text.contains(name)).expect("a server's name");
        text.replace(old, if old == "S1" { "S2" } else { "S1" })
    };
    storage.edit("raftglass/1/free/record/1", other);
    let impossible = open_error(&storage);
    assert!(
        matches!(impossible, Unreadable::Impossible(ReplayError::Action { number: 0, .. })),
        "{impossible:?}"
    );
    let storage = long_run().0;
    storage.edit("raftglass/1/free/record/1", |text| text.replacen(" #", " #9", 1));
    assert!(matches!(open_error(&storage), Unreadable::Impossible(ReplayError::Misplaced { .. })));
}

#[test]
fn unreadable_run_can_be_recovered_from_disks() {
    let storage = long_run().0;
    storage.edit("raftglass/1/free/header", |_| "my notes".to_owned());
    let before = storage.run_contents(&run("free"));
    let disks = read_cells(&storage, &run("free"));
    // The given setup has fewer servers than there are disks.
    let mut session =
        Opening::from_disks(&disks, Setup::new(1, 1), storage.clone(), run("again"), Box::new(AlwaysPermit))
            .expect("a fine setup");
    session.save();
    assert_eq!((session.open_result(), session.world().setup().servers), (&OpenResult::FromDisks, 3));
    let leader = elect(&mut session);
    assert_eq!(committed(session.world(), leader).len(), 70);
    assert_mirrored(&storage, "again", session.world());
    assert_eq!(storage.run_contents(&run("free")), before, "the old run is unchanged");
    drop(session);
    assert_eq!(
        super::support::try_open_as(&storage, "again").expect("a run").open_result(),
        &OpenResult::Resumed
    );
}

#[test]
fn unreadable_run_can_be_deleted() {
    let storage = long_run().0;
    storage.edit("raftglass/1/free/header", |_| String::new());
    raftglass_run::delete(&mut storage.clone(), &run("free")).expect("the run is deleted");
    assert!(storage.run_contents(&run("free")).is_empty());
    assert_eq!(open(&storage).open_result(), &OpenResult::New);
}

#[test]
fn stray_record_blocks_are_removed() {
    let storage = long_run().0;
    storage.clone().set("raftglass/1/free/record/4", &"@1 #1 crash S1".into()).expect("there is room");
    let mut session = open(&storage);
    assert_eq!(session.open_result(), &OpenResult::Resumed);
    for number in 0..100 {
        commit(&mut session, &format!("set y {number}"));
    }
    session.save();
    let saved = Saved::read(&storage, &run("free")).expect("a run").expect("it is there");
    assert_eq!(saved.actions.len(), 171);
    assert_eq!(saved.blocks, [64, 64, 43], "the stray fourth block is removed");
}

#[test]
fn replays_run_from_other_engine_version() {
    let storage = long_run().0;
    storage.edit("raftglass/1/free/header", |text| text.replacen("engine=1", "engine=7", 1));
    let mut session = open(&storage);
    assert_eq!(session.open_result(), &OpenResult::Resumed);
    session.save();
    assert!(storage.get("raftglass/1/free/header").expect("a header").contains("engine=1"));
}
