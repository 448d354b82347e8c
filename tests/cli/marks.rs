//! Files of names and codes, as spreadsheets save them: the marks come back in the same form.

use super::program::{Folder, Printed};
use std::fs;

/// The names have letters that each encoding writes in another way.
const CODES: &str = "Name\tCode\nZoë\tanswers=figure-8-2.2.2-2724\nÅsa\tanswers=2.2.1\n";
const MARKS: &str =
    "Name\tCode\tpoints\tof\tremark\nZoë\tanswers=figure-8-2.2.2-2724\t3\t3\t\nÅsa\tanswers=2.2.1\t2\t3\t\n";

fn utf_16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn latin(text: &str) -> Vec<u8> {
    text.chars().map(|letter| u8::try_from(letter).expect("Western")).collect()
}

/// The marks of a file are in this form.
fn compare(codes: impl AsRef<[u8]>, form: fn(&str) -> Vec<u8>) {
    let folder = Folder::new().with("codes.csv", codes);
    let printed = folder.run(&["result", "figure-8", "codes.csv", "-o", "marks.csv"], "");
    let output = "marks.csv: marks for 2 of 2 students\n".to_owned();
    assert_eq!(printed, Printed { output, errors: String::new(), status: Some(1) });
    let written = fs::read(folder.0.join("marks.csv")).expect("the marks");
    assert_eq!(written, form(MARKS), "{}", String::from_utf8_lossy(&written));
}

#[test]
fn the_marks_are_in_the_form_of_the_file_with_the_codes() {
    let marked = |text: &str| format!("\u{feff}{text}").into_bytes();
    compare(CODES, marked);
    compare(marked(CODES), marked);
    compare(CODES.replace('\n', "\r\n"), marked);
    compare(utf_16(CODES), utf_16);
    compare(latin(CODES), latin);
}

#[test]
fn the_cells_are_where_the_separator_says() {
    let print = |codes: &str| {
        let printed = Folder::new().with("codes.txt", codes).run(&["result", "figure-8", "codes.txt"], "");
        assert_eq!((printed.errors.as_str(), printed.status), ("", Some(0)));
        printed.output
    };
    // The names have commas, and Excel says what the separator is.
    let codes = "\"Ek, Ann\";answers=2.2.2\nLi, Bo;answers=2.2.2\n";
    let marked = ";;points;of;remark\nEk, Ann;answers=2.2.2;3;3;\nLi, Bo;answers=2.2.2;3;3;\n";
    assert_eq!(print(codes), marked);
    assert_eq!(print(&format!("sep=;\r\n{codes}")), marked);
    // The best of several tries, in any column.
    assert_eq!(
        print("answers=1.1.1,answers=2.2.2,Ann\n"),
        ",,,points,of,remark\nanswers=1.1.1,answers=2.2.2,Ann,3,3,\n"
    );
}

/// Each has a comma between two questions.
#[test]
fn codes_of_exam_questions_are_read_one_a_line() {
    let code = "practice=elected-2-71~1.3,applied-1-5:4,3325";
    let printed =
        Folder::new().with("codes.txt", format!("{code}\n")).run(&["result", "practice", "codes.txt"], "");
    let output = format!(",points,of,remark\n\"{code}\",1,2,\"elected-2-71, applied-1-5\"\n");
    assert_eq!(printed, Printed { output, errors: String::new(), status: Some(1) });
}

#[test]
fn a_file_that_cannot_be_marked_is_refused_with_the_cause() {
    for (codes, cause) in [
        (&b"PK\x03\x04\x14\0\0\0"[..], "Export the spreadsheet as CSV"),
        (b"Name,Code\n", "no result codes found"),
        (b"Zo\xeb,answers=2.2.2\n", "Use -o FILE.csv to preserve them"),
    ] {
        let printed = Folder::new().with("codes.csv", codes).run(&["result", "figure-8", "codes.csv"], "");
        assert_eq!((printed.output.as_str(), printed.status), ("", Some(2)));
        assert!(printed.errors.contains(cause), "{}", printed.errors);
    }
}

#[test]
fn an_unknown_lesson_is_answered_with_those_that_there_are() {
    let printed = Folder::new().run(&["result", "figure-9", "answers=2"], "");
    assert_eq!((printed.output.as_str(), printed.status), ("", Some(2)));
    assert!(printed.errors.starts_with("figure-9: error: no such lesson, challenge or file\n"));
    assert!(printed.errors.contains("figure-7, figure-8, figure-8-e") && printed.errors.contains("elect-s3"));
}
