//! Versions, their limits, and a full storage.

use super::browser::Cache;
use raftglass_node::store::{Storage as _, StorageError};
use raftglass_run::RunId;
use raftglass_run::program::{MAX_PROGRAM_BYTES, Program, Reason, SCRIPT, SaveError, WRITE_RAFT};

const MINUTE: u64 = 60_000;
const DAY: u64 = 24 * 60 * MINUTE;
const FULL: SaveError = SaveError::Storage(StorageError::Full);

fn open(cache: &Cache, now: u64) -> Program {
    Program::open(&WRITE_RAFT, Box::new(cache.clone()), now, now)
}

/// Returns a program of `lines` different lines.
fn source(name: &str, lines: usize) -> String {
    (0..lines).map(|line| format!("{name}({line});\n")).collect()
}

fn listed(program: &Program) -> Vec<(Reason, String)> {
    program.versions().iter().map(|version| (version.reason, version.text.to_string())).collect()
}

#[test]
fn each_way_to_discard_the_text_keeps_a_version() {
    let cache = Cache::default();
    let mut program = open(&cache, 0);
    program.set_placeholder("starter");
    assert_eq!((cache.keys().len(), program.is_saved()), (0, false));
    program.edit("typed", 1);
    program.replace("file", Reason::OpenFile, 2);
    program.replace("starter", Reason::StartOver, 3);
    program.replace("older", Reason::Restore, 4);
    program.edit("", 5);
    let expected = [
        (Reason::Deletion, "older"),
        (Reason::Restore, "starter"),
        (Reason::StartOver, "file"),
        (Reason::OpenFile, "typed"),
    ];
    assert_eq!(listed(&open(&cache, 100)), expected.map(|(reason, text)| (reason, text.to_owned())));
}

#[test]
fn a_late_starter_program_does_not_replace_typed_text() {
    let mut program = open(&Cache::default(), 0);
    program.edit(" ", 1);
    program.set_placeholder("starter");
    assert_eq!(&**program.text(), " ");
}

#[test]
fn three_evenings_leave_a_bounded_history_with_each_evening_and_the_discarded_program() {
    let cache = Cache::default();
    let (discarded, mut evening_ends) = (source("discarded", 50), Vec::new());
    for evening in 0..3 {
        let start = evening * DAY;
        let mut program = open(&cache, start);
        if evening == 0 {
            program.edit(&discarded, start);
            program.replace("starter\n", Reason::StartOver, start);
        }
        for minute in 1..240 {
            program.edit(&format!("{}step({evening}, {minute});\n", program.text()), start + minute * MINUTE);
        }
        evening_ends.push(program.text().clone());
    }
    let versions = open(&cache, 3 * DAY).versions();
    assert_eq!(cache.keys().len(), WRITE_RAFT.max_versions + 1);
    for text in [&discarded.into(), &evening_ends[0], &evening_ends[1]] {
        assert!(versions.iter().any(|version| version.text == *text), "{:?}", text.lines().last());
    }
    let last_hour = versions.iter().filter(|version| version.time > 2 * DAY + 180 * MINUTE);
    assert!(last_hour.count() >= 8);
}

#[test]
fn large_versions_are_limited_by_size() {
    let cache = Cache::default();
    let mut program = open(&cache, 0);
    for number in 0..10 {
        program.replace(&number.to_string().repeat(MAX_PROGRAM_BYTES), Reason::OpenFile, number);
    }
    assert_eq!(cache.keys().len(), 4);
}

#[test]
fn a_huge_paste_is_not_saved_and_costs_nothing() {
    let cache = Cache::default();
    let mut program = open(&cache, 0);
    program.edit("mine", 1);
    program.edit(&"x".repeat(MAX_PROGRAM_BYTES + 1), 2);
    assert_eq!(
        (program.error(), cache.get(WRITE_RAFT.current_key)),
        (Some(&SaveError::TooLarge), Some("mine".into()))
    );
    program.edit("mine", 3);
    assert!(program.is_saved());
}

#[test]
fn versions_are_not_removed_for_the_current_text() {
    let cache = Cache::default();
    let mut program = open(&cache, 0);
    for number in 0..6 {
        program.replace(&source(&format!("v{number}"), 100), Reason::OpenFile, number);
    }
    cache.leave_free(0);
    let (before, start) = (listed(&program), program.text().to_string());
    program.edit(&(start.clone() + &"x".repeat(5_000)), 100);
    assert_eq!((program.error(), cache.get(WRITE_RAFT.current_key)), (Some(&FULL), Some(start.into())));
    assert_eq!(listed(&open(&cache, 200)), before);
}

#[test]
fn a_full_storage_keeps_the_program_through_start_over_and_recovers() {
    let (mut cache, mine) = (Cache::default(), source("mine", 100));
    cache.set(WRITE_RAFT.current_key, &mine.as_str().into()).expect("there is no quota");
    cache.leave_free(10);
    let mut program = open(&cache, 0);
    let mine = mine + "more";
    program.edit(&mine, 1);
    assert!(program.is_saved() && !program.has_unstored_versions());

    program.replace("starter", Reason::StartOver, 2);
    assert_eq!(
        (program.error(), cache.get(WRITE_RAFT.current_key)),
        (Some(&FULL), Some(mine.as_str().into()))
    );
    assert_eq!(listed(&program), [(Reason::StartOver, mine.clone())]);

    cache.leave_free(10_000);
    program.sync(3);
    assert!(program.is_saved());
    assert_eq!(listed(&open(&cache, 100)), [(Reason::StartOver, mine)]);
}

#[test]
fn deleting_runs_leaves_the_program_and_its_versions() {
    let mut cache = Cache::default();
    let mut program = open(&cache, 0);
    program.edit("first", 1);
    program.replace("second", Reason::OpenFile, 2);
    let keys = cache.keys();
    assert_eq!(raftglass_run::stored_runs(&cache), []);
    for name in ["program", "preference"] {
        raftglass_run::delete(&mut cache, &RunId::new(name).expect("a valid name")).expect("removal works");
    }
    assert_eq!(cache.keys(), keys);
}

#[test]
fn a_cleared_storage_gets_the_text_again() {
    let mut cache = Cache::default();
    let mut program = open(&cache, 0);
    program.edit("mine", 1);
    cache.keys().iter().for_each(|key| cache.remove(key).expect("removal works"));
    program.sync(2);
    assert_eq!(cache.get(WRITE_RAFT.current_key), Some("mine".into()));
}

#[test]
fn the_first_version_to_pass_a_part_is_kept_for_good() {
    let cache = Cache::default();
    let mut program = open(&cache, 0);
    program.edit("first", 1);
    program.keep_passed(1, "first", 2);
    assert_eq!(listed(&program), [(Reason::Passed(1), "first".into())]);
    for day in 1..100 {
        program.replace(&source(&format!("day{day}"), 20), Reason::OpenFile, day * DAY);
        program.keep_passed(1, "later", day * DAY);
    }
    let versions = listed(&open(&cache, 100 * DAY));
    assert_eq!(versions.last(), Some(&(Reason::Passed(1), "first".into())));
    assert_eq!(cache.keys().len(), WRITE_RAFT.max_versions + 2);
}

#[test]
fn examples_neither_replace_the_stored_script_nor_crowd_it_out() {
    let cache = Cache::default();
    let open_script = |now| Program::open(&SCRIPT, Box::new(cache.clone()), now, now);
    let mut script = open_script(0);
    script.edit("crash S1", 1);
    (0..100).for_each(|number| script.show(&source(&format!("example{number}"), 20), MINUTE));
    assert_eq!(listed(&script), [(Reason::Example, "crash S1".into())]);
    assert_eq!(&**open_script(DAY).text(), "crash S1");
    script.edit("an edited example", DAY);
    assert_eq!(listed(&open_script(2 * DAY)), [(Reason::Example, "crash S1".into())]);
    assert_eq!((&**open(&cache, DAY).text(), listed(&open(&cache, DAY))), ("", vec![]));
}

/// Returns the storage as a crash leaves it after the first of two edits, and the backup of the second.
fn crashed() -> (Cache, String) {
    let (disk, mut lost) = (Cache::default(), open(&Cache::default(), 0));
    open(&disk, 0).edit("one", 10);
    lost.edit("one two", MINUTE);
    (disk, lost.backup().expect("a typed text"))
}

#[test]
fn a_newer_backup_becomes_the_text() {
    let (disk, backup) = crashed();
    for (cache, earlier) in [(disk, vec![(Reason::Restore, "one".into())]), (Cache::default(), vec![])] {
        open(&cache, DAY).recover(&backup, DAY);
        let program = open(&cache, 2 * DAY);
        assert_eq!((&**program.text(), listed(&program)), ("one two", earlier));
    }
}

#[test]
fn a_backup_is_only_a_version_after_typing() {
    for is_same_tab in [true, false] {
        let (disk, backup) = crashed();
        let mut program = open(&disk, DAY);
        program.edit("one more", DAY);
        if !is_same_tab {
            program = open(&disk, 2 * DAY);
        }
        program.recover(&backup, 2 * DAY);
        assert_eq!(&**program.text(), "one more");
        assert!(listed(&open(&disk, 3 * DAY)).contains(&(Reason::OtherTab, "one two".into())));
    }
}

#[test]
fn an_invalid_backup_changes_nothing() {
    let (disk, _) = crashed();
    let mut program = open(&disk, DAY);
    for backup in ["", "text", "x\ntext", "ffff\n "] {
        program.recover(backup, DAY);
    }
    assert_eq!((&**program.text(), listed(&program)), ("one", vec![]));
}
