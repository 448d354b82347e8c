//! Tests of `raftglass run` with scripts in various encodings, saved runs and invalid files.

use super::harness::{CliOutput, TestDir};
use raftglass::run::share::{SharedRun, to_file, to_fragment};
use raftglass::script::{self, Script};

const SCRIPT: &str = "// The leader dies: ein Führer fällt.\nraftglass servers=3\nelect S1\npropose S1 \"set x 5\"\ncrash S1\nwait until leader\nexpect S1 stopped\n";

fn run(bytes: impl AsRef<[u8]>) -> CliOutput {
    TestDir::new().with_file("lesson.raft", bytes).run(&["run", "lesson.raft"], "")
}

fn utf_16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(bytes).collect()
}

#[test]
fn accepts_script_in_any_encoding_and_format() {
    let plain = run(SCRIPT);
    let output = "lesson.raft:7: ok: S1 stopped\nlesson.raft: ok: 1 of 1 expectations met\n";
    assert_eq!(plain, CliOutput { output: output.to_owned(), errors: String::new(), status: Some(0) });
    let in_latin = |text: &str| -> Vec<u8> {
        text.chars().map(|letter| u8::try_from(letter).expect("Western")).collect()
    };
    let refused = run(in_latin(SCRIPT));
    assert!(refused.errors.contains("not in UTF-8, and line 1 cannot"), "the title is accepted: {refused:?}");
    let latin = in_latin(&format!("{}// ü\n", SCRIPT.replace(|letter: char| !letter.is_ascii(), "")));
    for (variant, bytes) in [
        ("with a byte order mark", format!("\u{feff}{SCRIPT}").into_bytes()),
        ("with the line ends of Windows", SCRIPT.replace('\n', "\r\n").into_bytes()),
        ("with the line ends of Word for the Mac", SCRIPT.replace('\n', "\r").into_bytes()),
        ("in UTF-16, little end first", utf_16(SCRIPT, u16::to_le_bytes)),
        ("in UTF-16, big end first", utf_16(&SCRIPT.replace('\n', "\r\n"), u16::to_be_bytes)),
        ("with a comment in Latin-1", latin),
        ("with tabs", SCRIPT.replace("elect ", "\telect\t").into_bytes()),
        ("from a web page", SCRIPT.replace(" S1", "\u{a0}S1").into_bytes()),
        ("with the quotes of a word processor", SCRIPT.replace("\"set x 5\"", "“set x 5”").into_bytes()),
        ("without an end of the last line", SCRIPT.trim_end().as_bytes().to_vec()),
        ("in a Markdown fence", SCRIPT.replace("// The", "```raftglass\n// The").into_bytes()),
        ("in a whole one", format!("{}```\n", SCRIPT.replacen("// The", "``` raft\n// The", 1)).into_bytes()),
    ] {
        // The opening fence shifts the line numbers by one.
        let printed = run(bytes);
        let output = printed.output.replace("raft:8:", "raft:7:");
        assert_eq!(CliOutput { output, ..printed }, plain, "{variant}");
    }
}

#[test]
fn reports_whether_challenge_goal_is_reached() {
    let challenge = "raftglass servers=3\nelect S1\nwait 30ms\ngoal \"S3 leads\" when S3 leader\n";
    let solved = run(format!("{challenge}elect S3\n"));
    let output = "lesson.raft:4: ok: S3 leader\nlesson.raft: ok: 1 of 1 expectations met\n";
    assert_eq!(solved, CliOutput { output: output.to_owned(), errors: String::new(), status: Some(0) });
    let unsolved = run(format!("{challenge}wait 30ms\n"));
    assert_eq!(unsolved.status, Some(1));
    assert!(unsolved.output.starts_with("lesson.raft:4: failed: Expected: S3 leader."), "{unsolved:?}");
}

#[test]
fn saved_run_must_replay_to_its_digest() {
    let script = Script::parse(SCRIPT).expect("it has no mistakes");
    let world = script::run(&script).expect("it comes to its end");
    let mut shared = SharedRun::of(world.record().clone());
    shared.branches[0].end = raftglass::sim::Place::of(&world);
    shared.branches[0].digest = Some(world.digest());
    let file = to_file(&shared);
    let printed = run(&file);
    assert!(printed.output.contains("lesson.raft: ok: Its replay gives the same digest."), "{printed:?}");
    assert_eq!(printed.status, Some(0));
    let link = run(format!("https://raftglass.example/#{}\n", to_fragment(&shared)));
    assert_eq!(link, printed);
    let other = run(file.replace(&world.digest().to_string(), "0123456789abcdef"));
    assert!(other.output.contains("lesson.raft: failed: It was changed after it was shared"), "{other:?}");
    assert_eq!(other.status, Some(1));
    let longer = run(format!("{file}wait until leader\nexpect S1 stopped\n"));
    assert!(longer.output.ends_with("lesson.raft: ok: 1 of 1 expectations met\n"), "{longer:?}");
}

#[test]
fn rejects_non_scripts_with_a_reason() {
    let folder = TestDir::new()
        .with_file("picture.png", b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR")
        .with_file("layout.rtf", "{\\rtf1\\ansi elect S1\\\nexpect S1 leader}")
        .with_file("czech.raft", b"elect S1\n> p\xf8ed \xe8as\n")
        .with_file("unmarked.raft", &utf_16(SCRIPT, u16::to_le_bytes)[2..])
        .with_file("empty.raft", "");
    std::fs::create_dir(folder.0.join("lessons")).expect("a new folder");
    for (file, cause) in [
        ("picture.png", "This file is not plain text"),
        ("layout.rtf", "This file is not plain text"),
        ("czech.raft", "This file is not in UTF-8, and line 2"),
        ("unmarked.raft", "This file is not plain text, or its encoding is not UTF-8"),
        ("empty.raft", "no script found"),
        ("lessons", "this is a folder"),
        ("lesson.raft", "this file does not exist"),
    ] {
        let printed = folder.run(&["run", file], "");
        assert!(printed.errors.starts_with(&format!("{file}: error: {cause}")), "{printed:?}");
        assert_eq!((printed.output.as_str(), printed.status), ("", Some(2)), "{file}");
    }
}

#[test]
fn aborts_script_at_event_limit() {
    let printed = run("raftglass servers=1\nelect S1\nwait 1000000s\nexpect S1 leader\n");
    assert!(
        printed.output.starts_with("lesson.raft:3: failed: The script did not finish within 5"),
        "{printed:?}"
    );
    assert!(printed.output.ends_with("lesson.raft: failed: stopped at line 3; 0 of 1 expectations met\n"));
    assert_eq!(printed.status, Some(1));
}

#[test]
fn rejects_oversized_file() {
    let printed = run("crash S1\n".repeat(1 << 20));
    assert_eq!(printed.errors, "lesson.raft: error: the file exceeds the size limit of 4 MiB\n");
    #[cfg(unix)]
    assert!(TestDir::new().run(&["run", "/dev/zero"], "").errors.contains("size limit of 4 MiB"));
}

#[cfg(target_os = "linux")]
#[test]
fn fails_if_output_cannot_be_written() {
    let script = "raftglass servers=3\nelect S1\nexpect S1 leader\n";
    let folder = TestDir::new().with_file("a.raft", script);
    let full = std::fs::File::options().write(true).open("/dev/full").expect("a device that is full");
    let program = std::process::Command::new(env!("CARGO_BIN_EXE_raftglass"))
        .args(["run", "a.raft"])
        .current_dir(&folder.0)
        .env("LC_ALL", "C")
        .stdout(full)
        .output()
        .expect("it ends");
    let errors = String::from_utf8_lossy(&program.stderr);
    assert_eq!(program.status.code(), Some(2), "{errors}");
    assert!(errors.contains("could not be written"), "{errors}");
}

#[test]
fn names_the_encoding_of_a_trace_in_utf_16_without_a_byte_order_mark() {
    let trace = utf_16(include_str!("../../released/hook.trace"), u16::to_le_bytes);
    let printed = TestDir::new().with_file("a.trace", &trace[2..]).run(&["check", "a.trace"], "");
    assert!(
        printed.errors.contains("its encoding is not UTF-8. Save it as plain text in UTF-8"),
        "{printed:?}"
    );
    assert_eq!(printed.status, Some(2));
}
