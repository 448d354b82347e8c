//! Tests of several runs in one storage, and of several tabs.

use super::support::{TestStorage, assert_mirrored, commit, elect, open, play, run, try_open_as};
use raftglass_node::store::Storage;
use raftglass_run::{
    AlwaysPermit, MemoryOnlyReason, OpenResult, Opening, Permit, Persistence, RunId, Session,
};
use raftglass_sim::{Action, Place, Setup};
use std::cell::Cell;
use std::rc::Rc;

#[test]
fn runs_do_not_touch_each_other() {
    let storage = TestStorage::default();
    let mut free = open(&storage);
    commit(&mut free, "set x 1");
    free.save();
    let before = storage.run_contents(&run("free"));

    // Use a name that has the first run's name as a prefix.
    let mut lesson = try_open_as(&storage, "free-2").expect("a run");
    lesson.save();
    assert_eq!(lesson.open_result(), &OpenResult::New);
    commit(&mut lesson, "set x 2");
    assert_eq!(storage.run_contents(&run("free")), before);
    assert_mirrored(&storage, "free-2", lesson.world());

    let names = |storage: &TestStorage| -> Vec<String> {
        raftglass_run::stored_runs(storage).iter().map(|stored| stored.id.to_string()).collect()
    };
    assert_eq!(names(&storage), ["free", "free-2"]);
    let sizes: usize = raftglass_run::stored_runs(&storage).iter().map(|stored| stored.characters).sum();
    assert_eq!(sizes, storage.characters());

    drop(lesson);
    raftglass_run::delete(&mut storage.clone(), &run("free-2")).expect("the run is deleted");
    assert_eq!(names(&storage), ["free"]);
    assert_eq!(storage.run_contents(&run("free")), before);
}

#[test]
fn other_keys_of_the_origin_are_left_alone() {
    let storage = TestStorage::default();
    for key in
        ["theme", "raftglass", "raftglass/1", "raftglass/2/free/header", "raftglass/1/NOT A RUN/header"]
    {
        storage.clone().set(key, &"mine".into()).expect("there is room");
    }
    let mut session = open(&storage);
    commit(&mut session, "set x 1");
    raftglass_run::delete(&mut storage.clone(), &run("free")).expect("the run is deleted");
    for key in
        ["theme", "raftglass", "raftglass/1", "raftglass/2/free/header", "raftglass/1/NOT A RUN/header"]
    {
        assert_eq!(storage.get(key).as_deref(), Some("mine"), "{key}");
    }
    assert_eq!(raftglass_run::stored_runs(&storage), []);
}

#[test]
fn the_last_run_is_remembered_until_it_is_deleted() {
    let storage = &mut TestStorage::default();
    assert_eq!(raftglass_run::last(storage), None);
    raftglass_run::remember(storage, &run("free")).unwrap();
    raftglass_run::remember(storage, &run("lesson-3")).unwrap();
    assert_eq!(raftglass_run::last(storage), Some(run("lesson-3")));
    raftglass_run::delete(storage, &run("free")).expect("the run is deleted");
    assert_eq!(raftglass_run::last(storage), Some(run("lesson-3")));
    raftglass_run::delete(storage, &run("lesson-3")).expect("the run is deleted");
    assert_eq!(raftglass_run::last(storage), None);
}

#[test]
fn validates_and_generates_run_names() {
    for name in ["", "A", "a/b", "a b", "ä", "a_b", &"x".repeat(41)] {
        assert_eq!(RunId::new(name), None, "{name:?}");
    }
    for bits in [0, 1, u64::MAX] {
        let (name, scripted) = (RunId::from_bits(bits), RunId::of_script(bits));
        assert!(scripted.is_of_script() && !name.is_of_script(), "{scripted} {name}");
        for name in [name, scripted] {
            assert_eq!(name.to_string().len(), "run-".len() + 16, "as long as those of the first release");
            assert_eq!(RunId::new(&name.to_string()), Some(name));
        }
    }
}

/// A second tab sees the first tab's run as of its last flush.
#[test]
fn copy_continues_from_original_without_changing_it() {
    let storage = TestStorage::default();
    let mut original = open(&storage);
    commit(&mut original, "set x 1");
    let leader = elect(&mut original);
    original.act(Action::Crash { server: leader }).expect("it runs");
    play(&mut original, 800);
    original.save();
    let before = storage.run_contents(&run("free"));

    let progress =
        Opening::copy(&storage, &run("free"), storage.clone(), run("copy"), Box::new(AlwaysPermit))
            .expect("a run");
    let mut copy = progress.finish().expect("a run");
    assert_eq!((copy.open_result(), copy.persistence()), (&OpenResult::Copied, Persistence::Saved));
    assert_eq!(
        copy.world().digest(),
        original.world().digest(),
        "the copy includes volatile state and messages"
    );
    copy.save();
    assert_mirrored(&storage, "copy", copy.world());
    commit(&mut copy, "set x 2");
    assert_eq!(storage.run_contents(&run("free")), before);
    copy.save();
    drop(copy);
    assert_eq!(try_open_as(&storage, "copy").expect("a run").open_result(), &OpenResult::Resumed);
}

#[test]
fn a_view_writes_nothing() {
    let storage = TestStorage::default();
    let mut original = open(&storage);
    commit(&mut original, "set x 1");
    original.save();
    let before = storage.cells().clone();

    let view = Opening::view(&storage, &run("free")).and_then(|progress| progress.finish());
    let mut view: Session<TestStorage> = view.expect("a run");
    assert_eq!(view.persistence(), Persistence::Memory(MemoryOnlyReason::View));
    assert_eq!(view.world().digest(), original.world().digest());
    commit(&mut view, "set x 2");
    view.save();
    assert_eq!(*storage.cells(), before);
}

#[test]
fn in_memory_run_keeps_record_text() {
    let mut session: Session<TestStorage> =
        Session::in_memory(Setup::new(7, 3), MemoryOnlyReason::Asked).expect("a fine setup");
    assert_eq!((session.persistence(), session.run()), (Persistence::Memory(MemoryOnlyReason::Asked), None));
    commit(&mut session, "set x 1");
    session.save();
    let text = session.record_text().read().expect("no panic");
    assert_eq!(text, raftglass_script::script::print(session.world().record()).trim_end());
    assert!(text.ends_with("\"set x 1\""), "{text}");

    // A rejected action adds no line to the record's text.
    let crashed = Action::Crash { server: elect(&mut session) };
    session.act(crashed.clone()).expect("it runs");
    let text = session.record_text().read();
    session.act(crashed).expect_err("it is stopped");
    assert_eq!(session.record_text().read(), text);
}

/// A permit that the test can revoke.
struct RevocablePermit(Rc<Cell<bool>>);

impl Permit for RevocablePermit {
    fn holds(&self) -> bool {
        self.0.get()
    }
}

#[test]
fn tab_stops_writing_after_takeover() {
    let storage = TestStorage::default();
    let permit_held = Rc::new(Cell::new(true));
    let permit = Box::new(RevocablePermit(Rc::clone(&permit_held)));
    let progress =
        Opening::begin(storage.clone(), run("free"), Setup::new(7, 3), permit).expect("a fine setup");
    let mut session = progress.finish().expect("a new run");
    session.save();
    commit(&mut session, "set x 1");
    let before = storage.cells().clone();

    permit_held.set(false);
    commit(&mut session, "set x 2");
    session.save();
    assert_eq!(*storage.cells(), before);
    assert_eq!(session.persistence(), Persistence::Memory(MemoryOnlyReason::TakenOver));
    permit_held.set(true);
    commit(&mut session, "set x 3");
    assert_eq!(*storage.cells(), before, "writing must not resume after missed changes");
}

#[test]
fn opens_run_incrementally() {
    let storage = TestStorage::default();
    let mut session = open(&storage);
    for number in 0..20 {
        commit(&mut session, &format!("set x {number}"));
    }
    session.save();
    let place = Place::of(session.world());
    let mut progress = Opening::begin(storage.clone(), run("free"), Setup::new(7, 3), Box::new(AlwaysPermit))
        .expect("a run");
    let (mut slices, mut last) = (0, (0, 0));
    let session = loop {
        progress = match progress {
            raftglass_run::Progress::Open(session) => break session,
            raftglass_run::Progress::Replaying(opening) => {
                let (done, total) = opening.progress();
                assert!(done >= last.0 && done <= total && total == place.events, "{done} of {total}");
                last = (done, total);
                slices += 1;
                opening.advance(100).expect("a run")
            }
        };
    };
    assert!(slices as u64 >= place.events / 100);
    assert_eq!(Place::of(session.world()), place);
}
