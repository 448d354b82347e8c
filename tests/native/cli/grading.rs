//! Tests of `raftglass result` with CSV files, which must keep their encoding and separator.

use super::harness::{CliOutput, TestDir};
use std::fs;

/// Input whose names contain letters that differ between encodings.
const CODES: &str = "Name\tCode\nZoë\tanswers=figure-8-2.2.2-2724\nÅsa\tanswers=figure-8-2.2.1-7299\n";
const GRADED: &str = "Name\tCode\tpoints\tof\tremark\nZoë\tanswers=figure-8-2.2.2-2724\t3\t3\t\nÅsa\tanswers=figure-8-2.2.1-7299\t2\t3\t\n";

const SUMMARY: &str = "codes.csv: note: Header: “Name, Code”. Graded columns: 2 “Code”.\n";

const FULL: &str = "answers=figure-8-2.2.2-2724";
const NO_LESSON: &str = "the code names no lesson, so it could belong to another one";
const PRACTICE: &str = "practice=elected-2-71~1.3,applied-1-5:4,3325";

/// Grades a CSV file, and returns the printed lines.
fn graded_lines(target: &str, codes: &str) -> Vec<String> {
    let printed = TestDir::new().with_file("codes.csv", codes).run(&["result", target, "codes.csv"], "");
    printed.output.lines().map(str::to_owned).collect()
}

fn utf_16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn latin(text: &str) -> Vec<u8> {
    text.chars().map(|letter| u8::try_from(letter).expect("Western")).collect()
}

/// Grades the file `codes`, and asserts that the output is `GRADED` in the encoding `encode`.
fn assert_graded_as(codes: impl AsRef<[u8]>, encode: fn(&str) -> Vec<u8>) {
    let folder = TestDir::new().with_file("codes.csv", codes);
    let printed = folder.run(&["result", "figure-8", "codes.csv", "-o", "marks.csv"], "");
    let output = "marks.csv: grades for 2 of 2 students\n".to_owned();
    assert_eq!(printed, CliOutput { output, errors: SUMMARY.to_owned(), status: Some(1) });
    let written = fs::read(folder.0.join("marks.csv")).expect("the marks");
    assert_eq!(written, encode(GRADED), "{}", String::from_utf8_lossy(&written));
}

#[test]
fn output_keeps_encoding_of_input() {
    let with_bom = |text: &str| format!("\u{feff}{text}").into_bytes();
    assert_graded_as(CODES, with_bom);
    assert_graded_as(with_bom(CODES), with_bom);
    assert_graded_as(CODES.replace('\n', "\r\n"), with_bom);
    assert_graded_as(utf_16(CODES), utf_16);
    assert_graded_as(latin(CODES), latin);
}

#[test]
fn detects_separator_and_code_columns() {
    let print = |codes: &str| {
        let printed =
            TestDir::new().with_file("codes.txt", codes).run(&["result", "figure-8", "codes.txt"], "");
        assert_eq!(
            (printed.errors.as_str(), printed.status),
            ("codes.txt: note: No header: every row counts as a student. Graded columns: 2.\n", Some(0))
        );
        printed.output.replace(&format!("\"{NO_LESSON}\""), "…").replace(NO_LESSON, "…")
    };
    // The names contain commas. The second file names its separator, as Excel does.
    let codes = "\"Ek, Ann\";answers=2.2.2\nLi, Bo;answers=2.2.2\n";
    let graded = ";;points;of;remark\nEk, Ann;answers=2.2.2;3;3;…\nLi, Bo;answers=2.2.2;3;3;…\n";
    assert_eq!(print(codes), graded);
    assert_eq!(print(&format!("sep=;\r\n{codes}")), format!("sep=;\n{graded}"));
}

#[test]
fn a_leading_id_is_quoted() {
    let rest = format!("Code\nID7,{FULL}\n");
    assert_eq!(graded_lines("figure-8", &format!("\u{feff}ID,{rest}"))[0], "\"ID\",Code,points,of,remark");
    assert_eq!(graded_lines("figure-8", &format!("ID,{rest}"))[1], format!("ID7,{FULL},3,3,"));
}

/// Codes for practice questions contain commas, which are not column separators.
#[test]
fn codes_of_exam_questions_are_read_one_a_line() {
    let code = "practice=elected-2-71~1.3,applied-1-5:4,3325";
    let printed = TestDir::new()
        .with_file("codes.txt", format!("{code}\n"))
        .run(&["result", "practice=*2", "codes.txt"], "");
    let output = format!(",points,of,remark\n\"{code}\",1,2,\"elected-2-71, applied-1-5\"\n");
    assert_eq!((printed.output, printed.status), (output, Some(1)));
}

#[test]
fn rejects_ungradable_file_with_a_reason() {
    for (codes, cause) in [
        (&b"PK\x03\x04\x14\0\0\0"[..], "Export the spreadsheet as CSV"),
        (b"Name,Code (starts with answers=)\nAnn,-\n", "no result codes found"),
        (b"Name,Code\n", "no result codes found"),
        (b"Zo\xeb,answers=2.2.2\n", "Use -o FILE.csv to preserve them"),
    ] {
        let printed =
            TestDir::new().with_file("codes.csv", codes).run(&["result", "figure-8", "codes.csv"], "");
        assert_eq!((printed.output.as_str(), printed.status), ("", Some(2)));
        assert!(printed.errors.contains(cause), "{}", printed.errors);
    }
}

#[test]
fn unknown_lesson_lists_valid_names() {
    let printed = TestDir::new().run(&["result", "figure-9", "answers=2"], "");
    assert_eq!((printed.output.as_str(), printed.status), ("", Some(2)));
    assert!(printed.errors.starts_with(
        "figure-9: error: no such lesson, challenge or file. Did you mean figure-7 or figure-8?\n"
    ));
    assert!(printed.errors.contains("figure-7, figure-8, figure-8-e") && printed.errors.contains("elect-s3"));
}

#[test]
fn finds_codes_inside_other_text() {
    let partial = "answers=figure-8-2.2.1-7299";
    for (cell, added) in [
        (format!("My code is {FULL}. Thanks for week 5!"), "3,3,"),
        (format!("Result code: {}", FULL.to_uppercase()), "3,3,"),
        (format!("<p>{FULL}</p><p>&nbsp;</p>"), "3,3,"),
        (format!("成绩码：{FULL}谢谢"), "3,3,"),
        (format!("{partial} {FULL}"), "3,3,the best of several different codes counts"),
        (format!("{FULL},{partial}"), "3,3,the best of several different codes counts"),
        (format!("({partial})"), "2,3,"),
        ("It is answers=crashes-2.2.2-8720".into(), ",,this code belongs to the lesson crashes"),
        ("-".into(), ",,no code"),
        ("I forgot".into(), ",,no code"),
        ("I had 3 of 3".into(), ",,no code"),
    ] {
        let lines = graded_lines("figure-8", &format!("Ann,{FULL}\nBo,\"{cell}\"\n"));
        assert!(lines[2].ends_with(&format!(",{added}")), "{}", lines[2]);
    }
    let printed = TestDir::new().run(&["result", "practice=*2", &format!("Here: {PRACTICE}, I hope.")], "");
    assert!(printed.output.contains("1 of 2 questions"), "{printed:?}");
}

#[test]
fn split_code_is_not_graded_by_its_first_part() {
    for code in [PRACTICE.replacen(',', ", ", 1), PRACTICE.replace("-71", "-7\n1")] {
        let printed = TestDir::new().run(&["result", "practice", &code], "");
        assert_eq!((printed.output.as_str(), printed.status), ("", Some(2)), "{code}");
    }
}

#[test]
fn finds_header_below_titles_and_above_students_without_a_code() {
    let codes = format!("Distributed Systems,\nName,Code\nBo,lost my code\nAnn,{FULL}\n");
    let full = format!("Ann,{FULL},3,3,");
    assert_eq!(
        graded_lines("figure-8", &codes),
        ["Distributed Systems,", "Name,Code,points,of,remark", "Bo,lost my code,,,no code", &full]
    );
    let codes = format!("Kurs,Verteilte Systeme\nWer,Gruppe,Abgabe\nAnn,A,{FULL}\nBo,B,answers=2.2.1\n");
    assert_eq!(graded_lines("figure-8", &codes)[1], "Wer,Gruppe,Abgabe,points,of,remark");
}

#[test]
fn quotes_cells_that_could_become_formulas() {
    for (cell, written) in [
        ("fine;=3+3;", "\"fine;=3+3;\""),
        ("fine\t@SUM(A1)", "\"fine\t@SUM(A1)\""),
        ("a -1", "\"a -1\""),
        ("=3+3", "\"'=3+3\""),
        ("\u{1}=3+3", "\"'=3+3\""),
        ("say \"\"hi\"\"", "\"say \"\"hi\"\"\""),
        ("well-known; fine", "well-known; fine"),
    ] {
        let lines = graded_lines(
            "figure-8",
            &format!("Name,Code,Comment\nAnn,{FULL},\"{cell}\"\nBo,answers=2.2.1,\n"),
        );
        assert_eq!(lines[1], format!("Ann,{FULL},{written},3,3,"));
    }
}

#[test]
fn checks_kind_and_number_of_practice_questions() {
    let check = |target: &str, code: &str| TestDir::new().run(&["result", target, code], "");
    let one = "practice=elected-2-71~2.3.4";
    for target in ["practice=elected*1", "practice:elected-2*1", "practice=elected-2-71", "practice=*1"] {
        let printed = check(target, one);
        assert_eq!((printed.errors.as_str(), printed.status), ("", Some(0)), "{target}");
    }
    for (target, code, cause) in [
        ("practice=elected*5", one, "is 1, not 5"),
        ("practice=elected", one, "is 1, not 10"),
        ("practice=elected*2", PRACTICE, "the question applied-1-5"),
        ("practice=elected-3*1", one, "the question elected-2-71"),
        ("practice=elected-2-72", one, "the question elected-2-71"),
        ("practice=voted", one, "voted"),
    ] {
        let printed = check(target, code);
        assert_eq!((printed.output.as_str(), printed.status), ("", Some(2)), "{target}");
        assert!(printed.errors.contains(cause), "{}", printed.errors);
    }
    let unchecked = check("practice", one);
    assert_eq!(unchecked.status, Some(0));
    assert!(unchecked.errors.contains("were not checked"), "{}", unchecked.errors);
}

#[test]
fn explains_mistakes_with_files() {
    let folder = TestDir::new().with_file("a.csv", CODES).with_file("b.csv", CODES);
    let two = folder.run(&["result", "figure-8", "a.csv", "b.csv"], "");
    assert!(two.errors.contains("b.csv is a file") && two.status == Some(2), "{two:?}");
    let workbook = folder.run(&["result", "figure-8", "a.csv", "-o", "marks.XLSX"], "");
    assert!(workbook.errors.contains("Use -o FILE.csv") && workbook.status == Some(2), "{workbook:?}");
    assert!(!folder.0.join("marks.XLSX").exists());
}

#[test]
fn a_markdown_fence_is_not_a_student() {
    let list = format!("Name,Code\nAnn,{FULL}\n");
    for (start, end) in [("```", "```"), ("```csv", "```\n"), ("~~~ text", " ~~~,")] {
        let folder = TestDir::new().with_file("codes.csv", format!("{start}\n{list}{end}"));
        let output = format!("Name,Code,points,of,remark\nAnn,{FULL},3,3,\n");
        let printed = folder.run(&["result", "figure-8", "codes.csv"], "");
        assert_eq!(printed, CliOutput { output, errors: SUMMARY.to_owned(), status: Some(0) });
    }
}

#[test]
fn a_table_with_too_many_cells_is_refused() {
    let list = format!("{}\n{}", ",".repeat(5_000), format!("Ann,{FULL}\n").repeat(1_000));
    let printed = TestDir::new().with_file("codes.csv", list).run(&["result", "figure-8", "codes.csv"], "");
    assert_eq!((printed.output.as_str(), printed.status), ("", Some(2)));
    assert!(printed.errors.contains("more than 5\u{202f}000\u{202f}000 cells"), "{}", printed.errors);
}

/// Returns a page with a content that release 0.5.0 has saved, and that content.
fn released_page(name: &str) -> (String, serde_json::Value) {
    let fixture: serde_json::Value =
        serde_json::from_str(include_str!("../../released/saved_pages.json")).unwrap();
    let content = fixture["contents"][name].clone();
    (page_with(&content.to_string()), content)
}

fn page_with(content: &str) -> String {
    format!(
        "\u{feff}<!doctype html>\n<script type=\"application/json\" id=\"page-content\">{content}</script>"
    )
}

#[test]
fn a_released_page_with_a_title_is_graded_under_its_name() {
    let fixture: serde_json::Value =
        serde_json::from_str(include_str!("../../released/titled_page.json")).unwrap();
    let code = raftglass_practice::student_result::code_of_lesson(Some("week 2"), &[1], None);
    let folder = TestDir::new().with_file("page.html", page_with(&fixture["content"].to_string()));
    let printed = folder.run(&["result", "page.html", &code], "");
    assert_eq!(printed.output, "page.html: code 1: ok: 1 of 1 questions answered correctly\n");
}

#[test]
fn a_saved_page_or_a_copy_stands_for_the_script() {
    let (page, content) = released_page("custom");
    let code = raftglass_practice::student_result::code_of_lesson(Some("week 1"), &[1], None);
    let grade = |file: &str, text: &str| {
        TestDir::new().with_file(file, text).run(&["result", file, &code], "").output
    };
    assert_eq!(
        grade("renamed.html", &page),
        "renamed.html: code 1: ok: 1 of 1 questions answered correctly\n"
    );
    let script = content["script"].as_str().unwrap();
    for file in ["week 1 (1).raft", "week 1(2).raft", "week 1.raft.txt", "week 1 - Copy (2).raft"] {
        assert!(grade(file, script).contains("ok: 1 of 1"), "{file}");
    }
    assert_eq!(grade("week 2 (1).raft", script), "");
    for page in [page, released_page("builtIn").0] {
        let folder = TestDir::new().with_file("page.html", page);
        for command in ["run", "storyboard", "picture"] {
            assert_eq!(folder.run(&[command, "page.html"], "").status, Some(0), "{command}");
        }
    }
}

#[test]
fn a_saved_page_names_its_built_in_task_or_its_problem() {
    for (content, expected) in [
        (r#"{"query":"lesson=figure-8"}"#, "ok: 3 of 3"),
        ("{}", "plain web app"),
        (r#"{"query":"page.html"}"#, "has no script"),
        (r#"{"name":"qu"#, "is damaged"),
    ] {
        let printed =
            TestDir::new().with_file("page.html", page_with(content)).run(&["result", "page.html", FULL], "");
        assert!((printed.output + &printed.errors).contains(expected), "{content}");
    }
}

#[test]
fn an_intact_code_needs_no_prefix() {
    let lines = graded_lines("figure-8", "Name,Code\nA,figure-8-2.2.2-2724\nB,figure-8-2.2.1-2724\n");
    assert_eq!(lines[1], "A,figure-8-2.2.2-2724,3,3,");
    assert!(lines[2].starts_with("B,figure-8-2.2.1-2724,,,the code is incomplete"), "{lines:?}");
}
