//! Tests of `raftglass storyboard`. `cases.json` has the keys and warnings of `run`.

use super::harness::TestDir;
use std::fs;

const LESSON: &str = "// Who leads?\nelect S1\n? Who?\n+ S1\n- S2\nbecause \"It has no votes.\"\n";

#[test]
fn writes_both_forms_beside_each_other() {
    let folder = TestDir::new().with_file("a.raft", LESSON);
    for (arguments, file, has_key) in [
        (&["storyboard", "a.raft"][..], "a-storyboard.html", true),
        (&["storyboard", "a.raft", "--handout"], "a-handout.html", false),
        (&["storyboard", "a.raft", "-o", "b.html"], "b.html", true),
    ] {
        let result = folder.run(arguments, "");
        assert_eq!((result.status, &*result.errors), (Some(0), ""));
        assert!(result.output.starts_with(file));
        let html = fs::read_to_string(folder.0.join(file)).expect("a storyboard");
        assert!(html.contains("<h1>Who leads?</h1>") && html.contains("<svg"));
        assert_eq!(html.contains("It has no votes."), has_key, "{file}");
    }
}

#[test]
fn a_name_of_another_format_is_written_with_a_warning() {
    let folder = TestDir::new().with_file("a.raft", LESSON);
    let result = folder.run(&["storyboard", "a.raft", "-o", "a.pdf"], "");
    assert!(result.errors.starts_with("a.pdf: warning: this file contains HTML"), "{result:?}");
    assert_eq!(result.status, Some(0));
    assert!(fs::read_to_string(folder.0.join("a.pdf")).expect("a storyboard").contains("<h1>"));
}

#[test]
fn accepts_a_built_in_name_and_standard_input() {
    let folder = TestDir::new();
    assert!(folder.run(&["storyboard", "challenge=elect-s3", "-o", "-"], "").output.contains("<h2>Solution"));
    assert!(folder.run(&["storyboard", "-"], LESSON).output.starts_with("lesson-storyboard.html"));
}

#[test]
fn a_failing_line_ends_the_storyboard() {
    let result =
        TestDir::new().run(&["storyboard", "-", "-o", "-"], &format!("{LESSON}expect S2 leader\n> Later."));
    assert_eq!(result.status, Some(1));
    assert!(result.errors.starts_with("<stdin>:7: failed: Expected: S2 leader"), "{}", result.errors);
    assert!(result.output.contains("Who?") && !result.output.contains("Later."));
}

#[test]
fn refuses_a_script_without_steps() {
    let folder = TestDir::new().with_file("a.raft", "elect S1");
    let result = folder.run(&["storyboard", "a.raft"], "");
    assert!(result.status == Some(2) && result.errors.contains("no notes, questions or goals"), "{result:?}");
    assert!(!folder.0.join("a-storyboard.html").exists());
}
