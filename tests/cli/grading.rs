//! Tests of `raftglass result` with CSV files, which must keep their encoding and separator.

use super::harness::{CliOutput, TestDir};
use std::fs;

/// Input whose names contain letters that differ between encodings.
const CODES: &str = "Name\tCode\nZoë\tanswers=figure-8-2.2.2-2724\nÅsa\tanswers=2.2.1\n";
const GRADED: &str =
    "Name\tCode\tpoints\tof\tremark\nZoë\tanswers=figure-8-2.2.2-2724\t3\t3\t\nÅsa\tanswers=2.2.1\t2\t3\t\n";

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
    let output = "marks.csv: marks for 2 of 2 students\n".to_owned();
    assert_eq!(printed, CliOutput { output, errors: String::new(), status: Some(1) });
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
        assert_eq!((printed.errors.as_str(), printed.status), ("", Some(0)));
        printed.output
    };
    // The names contain commas. The second file names its separator, as Excel does.
    let codes = "\"Ek, Ann\";answers=2.2.2\nLi, Bo;answers=2.2.2\n";
    let graded = ";;points;of;remark\nEk, Ann;answers=2.2.2;3;3;\nLi, Bo;answers=2.2.2;3;3;\n";
    assert_eq!(print(codes), graded);
    assert_eq!(print(&format!("sep=;\r\n{codes}")), graded);
    // The best of several attempts counts, in whichever column it is.
    assert_eq!(
        print("answers=1.1.1,answers=2.2.2,Ann\n"),
        ",,,points,of,remark\nanswers=1.1.1,answers=2.2.2,Ann,3,3,\n"
    );
}

/// Codes for practice questions contain commas, which are not column separators.
#[test]
fn codes_of_exam_questions_are_read_one_a_line() {
    let code = "practice=elected-2-71~1.3,applied-1-5:4,3325";
    let printed = TestDir::new()
        .with_file("codes.txt", format!("{code}\n"))
        .run(&["result", "practice", "codes.txt"], "");
    let output = format!(",points,of,remark\n\"{code}\",1,2,\"elected-2-71, applied-1-5\"\n");
    assert_eq!(printed, CliOutput { output, errors: String::new(), status: Some(1) });
}

#[test]
fn rejects_ungradable_file_with_a_reason() {
    for (codes, cause) in [
        (&b"PK\x03\x04\x14\0\0\0"[..], "Export the spreadsheet as CSV"),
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
    assert!(printed.errors.starts_with("figure-9: error: no such lesson, challenge or file\n"));
    assert!(printed.errors.contains("figure-7, figure-8, figure-8-e") && printed.errors.contains("elect-s3"));
}
