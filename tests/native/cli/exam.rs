//! Tests of `raftglass exam` and the files that it writes.

use super::harness::{CliOutput, TestDir};
use std::fs;

#[test]
fn every_format_can_be_written_into_a_file() {
    let options = ["exam", "--questions", "3", "--versions", "2", "--seed", "71"];
    for (format, name) in
        [("--moodle", "questions.xml"), ("--gift", "questions.txt"), ("--json", "questions.txt")]
    {
        let folder = TestDir::new();
        let printed = folder.run(&[&options[..], &[format]].concat(), "");
        let written = folder.run(&[&options[..], &[format, "-o", name]].concat(), "");
        let output = format!("Wrote {name}.\n");
        assert_eq!(written, CliOutput { output, errors: String::new(), status: Some(0) });
        let file = fs::read_to_string(folder.0.join(name)).expect("it was written");
        assert!(file.len() > 1_000);
        assert_eq!(file.trim_end(), printed.output.trim_end(), "{format}");
    }
}

#[test]
fn answers_to_own_questions_can_be_written_into_a_file() {
    let question =
        r#"{"question":"Who can become the next leader?","servers":{"S1":[1,2],"S2":[1,1,1],"S3":[1]}}"#;
    let folder = TestDir::new().with_file("own.json", question);
    let printed = folder.run(&["exam", "--solve", "own.json"], "");
    let written = folder.run(&["exam", "--solve", "own.json", "-o", "answers.txt"], "");
    assert_eq!((written.output.as_str(), written.status), ("Wrote answers.txt.\n", Some(0)));
    let file = fs::read_to_string(folder.0.join("answers.txt")).expect("it was written");
    assert!(file.contains("S1: 3, S2: 2, S3: 1"), "{file}");
    assert_eq!(file, printed.output);
}

#[test]
fn writes_one_file_per_version() {
    let folder = TestDir::new();
    let options = ["exam", "--questions", "2", "--seed", "71"];
    let one = folder.run(&options, "");
    assert_eq!(one.output, "exam.html: the exam to print. exam-key.html: the key, which has the seed.\n");
    let two = folder.run(&[&options[..], &["--versions", "2", "-o", "week.html"]].concat(), "");
    let output = "week.html: the exam to print. week-key.html: the key, which has the seed.\n\
        week-A.html, week-B.html: one version each, to print on both sides.\n";
    assert_eq!(two, CliOutput { output: output.to_owned(), errors: String::new(), status: Some(0) });
    let read = |name| fs::read_to_string(folder.0.join(name)).expect("it was written");
    let questions = |name| {
        let page = read(name);
        page[page.find("<section>").expect("a version")..page.rfind("</html>").expect("an end")].to_owned()
    };
    assert_eq!(
        questions("exam.html"),
        questions("week-A.html"),
        "the first version does not depend on how many there are"
    );
    assert!(read("week-B.html").contains("version B") && !read("week-B.html").contains("version A"));
    assert!(["version A", "version B"].iter().all(|version| read("week.html").contains(version)));
}

#[test]
fn does_not_overwrite_the_key_to_another_exam() {
    let folder = TestDir::new();
    let run = |options: &[&str]| folder.run(&[&["exam"], options].concat(), "");
    let read =
        || ["exam.html", "exam-key.html"].map(|name| fs::read(folder.0.join(name)).expect("it was written"));
    let first = ["--questions", "2", "--seed", "71"];
    assert_eq!(run(&["--study"]).status, Some(0));
    assert_eq!(run(&first).status, Some(0), "the key to the quiz has no seed to lose");
    let written = read();
    for options in [
        &["--questions", "2", "--seed", "7"][..],
        &["--questions", "2", "--versions", "2"],
        &["--study"],
        &["--questions", "2", "--seed", "71", "--gift", "-o", "exam-key.html"],
    ] {
        let refused = run(options);
        assert_eq!((refused.status, refused.output.as_str()), (Some(2), ""), "{options:?}");
        assert!(
            refused.errors.starts_with("error: exam-key.html is the key to another exam, with seed 71,"),
            "{refused:?}"
        );
        assert!(read() == written && !folder.0.join("exam-A.html").exists(), "{options:?}");
    }
    assert_eq!(run(&first).status, Some(0));
    assert_eq!(run(&["--questions", "2", "--seed", "7", "-o", "exam-2.html"]).status, Some(0));
    assert!(read() == written);
}

#[test]
fn says_when_only_the_beginning_of_a_trace_is_read() {
    let trace = include_str!("../../../www/traces/example.jsonl").to_owned() + &"\n".repeat(1_000_000);
    let folder = TestDir::new().with_file("long.jsonl", &trace);
    let asked = folder.run(&["exam", "--trace", "long.jsonl", "--seed", "1"], "");
    assert_eq!(asked.status, Some(0));
    assert!(asked.errors.starts_with("long.jsonl: note: the trace exceeds the limit of "), "{asked:?}");
    assert!(asked.errors.ends_with(" only up to line 1000000\n"), "{asked:?}");
}

#[test]
fn a_name_of_another_format_is_written_with_a_warning() {
    for (options, file, advice) in [
        (&[][..], "midterm.PDF", Some("ends in .html. For a PDF")),
        (&[], "midterm.docx", Some("ends in .html.")),
        (&[], "midterm.xml", Some("ends in .html.")),
        (&["--moodle"], "midterm.json", Some("ends in .xml.")),
        (&["--gift"], "midterm.xml", Some("ends in .txt.")),
        (
            &["--moodle"],
            "x.txt",
            Some("Moodle rejects Moodle XML under this name. Use a name that ends in .xml."),
        ),
        (&["--gift"], "x.gift", Some("Moodle rejects GIFT under this name. Use a name that ends in .txt.")),
        (&["--gift"], "midterm", Some("ends in .txt.")),
        (&["--gift"], "midterm.TXT", None),
        (&["--json"], "midterm.html", Some("ends in .json.")),
        (&[], "midterm.htm", None),
        (&[], "midterm.2027", None),
        (&["--moodle"], "midterm.xml", None),
    ] {
        let folder = TestDir::new();
        let printed =
            folder.run(&[&["exam", "--questions", "1", "--seed", "71", "-o", file], options].concat(), "");
        assert!(printed.status == Some(0) && folder.0.join(file).exists(), "{printed:?}");
        match advice {
            Some(advice) => assert!(
                printed.errors.starts_with(&format!("{file}: warning: ")) && printed.errors.contains(advice),
                "{printed:?}"
            ),
            None => assert_eq!(printed.errors, ""),
        }
    }
}

#[test]
fn questions_may_be_in_a_markdown_fence() {
    let question = r#"{"kind": "elected", "servers": {"S1": [1, 2], "S2": [1], "S3": [1]}}"#;
    let solve = |text: &str| TestDir::new().run(&["exam", "--solve", "-"], text);
    let plain = solve(question);
    assert!(plain.output.contains("S1; S2; S3"), "{plain:?}");
    for (start, end) in [("```json\n", "\n```\n"), ("  ~~~~ \r\n", "\r\n~~~~"), ("```", "```")] {
        assert_eq!(solve(&format!("{start}{question}{end}")), plain, "{start}");
    }
    assert!(solve("```json\n{\n\"kind\" 1}\n```").errors.contains("Line 3 is not valid JSON"));
}
