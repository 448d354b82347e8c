//! Tests of the inputs and output files of `raftglass picture`.

use super::harness::TestDir;
use raftglass::run::share::{SharedRun, to_file};
use raftglass::script::{self, Script};

fn draw(folder: &TestDir, arguments: &[&str]) -> String {
    let result = folder.run(&[&["picture", "-o", "-"], arguments].concat(), "");
    assert_eq!((result.status, &*result.errors), (Some(0), ""), "{arguments:?}");
    result.output
}

#[test]
fn draws_a_lesson_by_name_unless_a_file_has_that_name() {
    let folder = TestDir::new().with_file("figure-7", "raftglass servers=3\nelect S1");
    assert!(draw(&folder, &["figure-7", "--still"]).contains("<title>Raft with 3 servers"));
    assert_eq!(folder.run(&["picture", "lesson=figure-7", "--still"], "").status, Some(0));
    let written = std::fs::read_to_string(folder.0.join("figure-7.svg")).expect("a picture");
    assert!(written.contains(">S7<") && !written.contains("@keyframes"));
    let start = draw(&folder, &["challenge=elect-s3", "--step=1"]);
    assert!(start.contains(">leader<") && start == draw(&folder, &["challenge=elect-s3", "--still"]));
    assert!(folder.run(&["picture", "figure-9"], "").errors.contains("figure-8"));
}

#[test]
fn long_lesson_plays_faster_by_default() {
    let folder = TestDir::new();
    assert!(draw(&folder, &["first-election", "--to", "1s"]).contains("@keyframes"));
    assert_eq!(folder.run(&["picture", "first-election", "--to=1s", "--speed=1/50"], "").status, Some(2));
}

#[test]
fn still_shows_the_same_moment_of_a_script_and_of_its_saved_run() {
    let source = "elect S1\nwait 200ms\ncrash S1";
    let end = script::run(&Script::parse(source).expect("a script")).expect("the script runs");
    let saved = to_file(&SharedRun::of(end.record().clone()));
    let folder = TestDir::new().with_file("a.raft", source).with_file("saved.raft", saved);
    let early = draw(&folder, &["a.raft", "--still", "--to=100ms"]);
    assert!(early.contains(">leader<") && !draw(&folder, &["a.raft", "--still"]).contains(">leader<"));
    assert_eq!(early, draw(&folder, &["saved.raft", "--still", "--to=100ms"]));
    assert_eq!(folder.run(&["picture", "a.raft", "--still", "--from=1ms"], "").status, Some(2));
}

#[test]
fn refuses_the_extension_of_another_format() {
    let folder = TestDir::new().with_file("a.raft", "elect S1");
    for file in ["a.png", "a.PNG", "a.svg.jpg", ".gif", "a.pdf", "a.mp4"] {
        let result = folder.run(&["picture", "a.raft", "-o", file], "");
        assert!(result.status == Some(2) && result.errors.contains("ends in .svg"), "{file}");
        assert!(!folder.0.join(file).exists(), "{file}");
    }
    for file in ["a.SVG", "a.png.svg", "png", "week.6"] {
        assert_eq!(folder.run(&["picture", "a.raft", "-o", file], "").status, Some(0), "{file}");
    }
}

#[test]
fn reports_the_event_limit_instead_of_a_partial_run() {
    let folder = TestDir::new().with_file("a.raft", "wait 1000000s");
    let refused = folder.run(&["picture", "a.raft"], "");
    assert!(refused.errors.starts_with("a.raft: error: The script did not finish within 5"), "{refused:?}");
    assert_eq!(refused.status, Some(2));
    assert!(draw(&folder, &["a.raft", "--to=100ms"]).contains("@keyframes"));
}

const BACKUP: &str = include_str!("../../page/fixtures/log_view/fast-backup.raft");

#[test]
fn draws_a_step_with_its_labels() {
    let folder = TestDir::new().with_file("a.raft", BACKUP);
    let [first, last] = ["1", "2"].map(|step| draw(&folder, &["a.raft", "--step", step]));
    assert!(first.contains(">term 5 from index 2<") && !last.contains(">term 5 from index 2<"));
    assert_eq!(last, draw(&folder, &["a.raft", "--still"]));
    let storyboard = folder.run(&["storyboard", "a.raft", "-o", "-"], "").output;
    assert!(
        [first, last].iter().all(|svg| storyboard.contains(svg.rsplit_once("<!--").unwrap().0.trim_end()))
    );
}

#[test]
fn a_refusal_says_what_can_be_drawn() {
    let folder = TestDir::new()
        .with_file("logs.raft", BACKUP)
        .with_file("run.raft", "elect S1")
        .with_file("static.raft", "disk S1 holds log 1 1")
        .with_file("failing.raft", "expect S1 leader\n> Never shown.");
    for (arguments, status, advice) in [
        (
            "logs.raft",
            2,
            "Only the ring can be animated, and this script hides it. Draw a step with --step N",
        ),
        ("figure-8", 2, "raftglass storyboard"),
        ("static.raft", 2, "nothing to animate. Add --still"),
        ("logs.raft --step 0", 2, "The first is --step 1, and the last is --step 2."),
        ("logs.raft --step 3", 2, "the last is --step 2."),
        ("logs.raft --step 1.5", 2, "--step needs a whole number."),
        ("logs.raft --step 1 --to 5ms", 2, "--to"),
        ("run.raft --step 1", 2, "no steps. Draw a moment of it with --still and --to."),
        ("failing.raft --step 1", 1, "failing.raft:1: failed"),
    ] {
        let result =
            folder.run(&Vec::from_iter(["picture", "-o", "-"].into_iter().chain(arguments.split(' '))), "");
        assert!(result.errors.contains(advice) && result.output.is_empty(), "{arguments}: {result:?}");
        assert_eq!(result.status, Some(status), "{arguments}");
    }
}
