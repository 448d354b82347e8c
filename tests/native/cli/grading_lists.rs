//! Tests that `raftglass result` grades only what students wrote, and reports what is unclear.

use super::harness::{CliOutput, TestDir};
use raftglass_run::student_result::code_of_lesson;
use std::fs;

const FULL: &str = "answers=figure-8-2.2.2-2724";
const TWO: &str = "answers=figure-8-2.2.1-7299";
const ZERO: &str = "answers=figure-8-1.1.1-1771";
const LESSON: &str = "// Week 7: quorums\nraftglass servers=3\n? How many?\n- One\n+ Two\n> Done.\n";

fn grade(list: &str) -> CliOutput {
    TestDir::new().with_file("list.csv", list).run(&["result", "figure-8", "list.csv"], "")
}

/// Returns the cells below the heading `name` in a table that is separated by tabs.
fn column<'a>(table: &'a str, name: &str) -> Vec<&'a str> {
    let mut lines = table.lines();
    let position = lines.find_map(|line| line.split('\t').position(|cell| cell == name)).expect(table);
    lines.map(|line| line.split('\t').nth(position).unwrap_or_default()).collect()
}

#[test]
fn questions_and_model_answers_are_ignored_in_any_language() {
    for [question, response, model] in
        [["Question 1", "Response 1", "Right answer 1"], ["Kysymys", "Vastaus", "Oikea vastaus"]]
    {
        for (responses, points) in
            [([TWO, ZERO, "-"], ["2", "0", "", ""]), ([FULL, FULL, "-"], ["3", "3", "", ""])]
        {
            let rows = responses.map(|code| format!("Ann\tFor example {TWO}\t{code}\t{FULL}\n")).concat();
            let printed = grade(&format!("Id\t{question}\t{response}\t{model}\n{rows}Absent\t-\t-\t-\n"));
            assert_eq!(column(&printed.output, "points"), points);
            assert_eq!(printed.status, Some(1));
            assert!(printed.errors.contains(&format!("Graded columns: 3 “{response}”.")), "{printed:?}");
            assert!(printed.errors.contains(&format!("2 “{question}”, 4 “{model}”")), "{printed:?}");
        }
    }
}

#[test]
fn a_model_answer_is_ignored_if_nobody_has_answered() {
    let printed = grade(&format!("Nimi\tVastaus 1\tOikea vastaus 1\nAnn\t-\t{FULL}\nBo\tlost\t{FULL}\n"));
    assert_eq!((column(&printed.output, "points"), printed.status), (vec!["", ""], Some(1)));
    for remark in column(&printed.output, "remark") {
        assert!(remark.starts_with("column 3 (Oikea vastaus 1) was taken for a model answer"), "{remark}");
    }
}

#[test]
fn one_odd_cell_does_not_change_the_other_rows() {
    let typo = &FULL[..FULL.len() - 1];
    for (rows, points) in [
        (format!("A\t{FULL}\t\nB\t{FULL}\tMy first try was {TWO}\nC\t{FULL}\t"), ["3", "3", "3"]),
        (format!("A\t{FULL}\n{FULL}\t{FULL}\nC 3\t{FULL}"), ["3", "3", "3"]),
        (format!("A\t{TWO}\t{typo}\nB\t{ZERO}\t{FULL}\nC\t-\t{FULL}"), ["2", "0", ""]),
        (format!("A\tIt starts with answers=\t{FULL}\n").repeat(3), ["3", "3", "3"]),
    ] {
        assert_eq!(
            column(&grade(&format!("Name\tFirst\tSecond\n{rows}")).output, "points"),
            points,
            "{rows}"
        );
    }
}

#[test]
fn a_teacher_can_name_the_column() {
    let list = format!("Name\tFirst try\tLast try\nAnn\t{TWO}\t{FULL}\nBo\t{ZERO}\t{FULL}\n");
    let folder = TestDir::new().with_file("list.csv", list);
    let run = |name| folder.run(&["result", "figure-8", "list.csv", "--column", name], "");
    for printed in ["last try", "3"].map(run) {
        assert_eq!(column(&printed.output, "points"), ["3", "3"]);
        assert_eq!((&*printed.errors, printed.status), ("", Some(0)));
    }
    for printed in ["try", "0", "4"].map(run) {
        assert!(
            printed.errors.contains("2 “First try”, 3 “Last try”") && printed.status == Some(2),
            "{printed:?}"
        );
    }
}

#[test]
fn a_class_with_one_code_is_graded_with_a_note() {
    for model in ["", "-", FULL] {
        let rows = format!("Ann\t{FULL}\t{model}\n").repeat(2);
        let printed = grade(&format!("Name\tResponse 1\tRight answer 1\n{rows}"));
        assert_eq!(column(&printed.output, "points"), ["3", "3"]);
        assert!(printed.errors.contains("not a model answer"), "{printed:?}");
    }
}

#[test]
fn columns_that_cannot_be_told_apart_give_no_points() {
    for students in [1, 3] {
        let printed = grade(&format!("Name\tA\tB\n{}", format!("Ann\t{TWO}\t{FULL}\n").repeat(students)));
        assert_eq!(column(&printed.output, "points"), vec![""; students]);
        assert!(
            printed.output.contains("column 2 (A) would score 2; column 3 (B) would score 3"),
            "{printed:?}"
        );
        assert_eq!(printed.status, Some(2));
    }
}

#[test]
fn only_different_codes_in_a_row_get_a_remark() {
    let printed = grade(&format!("Name\tFirst\tSecond\nAnn\t{TWO}\t{FULL}\nBo\t{ZERO}\tAgain ({ZERO})\n"));
    assert_eq!(column(&printed.output, "points"), ["3", "0"]);
    let remarks = column(&printed.output, "remark");
    assert_eq!(remarks[0], "the best of several different codes counts; from column 3 (Second)");
    assert_eq!(remarks[1], "");
}

#[test]
fn a_row_whose_columns_disagree_names_the_one_that_counted() {
    let rows = format!("A\t{TWO}\t\nB\tThe page did not load\tIt is {FULL}\nC\t{FULL}\t{FULL}\nD\t\t\n");
    let folder = TestDir::new().with_file("list.csv", format!("Name\tCode\tFeedback\n{rows}"));
    let guessed = folder.run(&["result", "figure-8", "list.csv"], "");
    assert_eq!((column(&guessed.output, "points"), guessed.status), (vec!["2", "3", "3", ""], Some(1)));
    assert_eq!(
        column(&guessed.output, "remark"),
        ["from column 2 (Code)", "from column 3 (Feedback)", "", "no code"]
    );
    assert_eq!(guessed.errors.matches("--column").count(), 1, "{guessed:?}");
    assert!(
        guessed.errors.contains("Automatic, suits lists in which students answered in different columns")
    );
    let chosen = folder.run(&["result", "figure-8", "list.csv", "--column", "Code"], "");
    assert_eq!(column(&chosen.output, "points"), ["2", "", "3", ""]);
    assert_eq!(
        column(&chosen.output, "remark"),
        ["", "the student's cell has nothing to grade", "", "no code"]
    );
    assert_eq!(chosen.errors, "");
}

#[test]
fn a_row_names_an_ignored_column_only_if_that_would_score_more() {
    let rows = [FULL, ZERO, "-"].map(|code| format!("A\t{code}\t{TWO}\n")).concat();
    let printed = grade(&format!("Name\tCode\tExample\n{rows}"));
    assert_eq!(
        column(&printed.output, "remark"),
        [
            "from column 2 (Code)",
            "from column 2 (Code); column 3 (Example) would score 2",
            "column 3 (Example) would score 2"
        ]
    );
}

#[test]
fn a_single_student_gets_no_note_about_all_rows() {
    let printed = grade(&format!("Name\tGrade\tResponse 1\nAnn\t-\t{FULL}\n"));
    assert_eq!((column(&printed.output, "points"), printed.status), (vec!["3"], Some(0)));
    assert!(printed.output.contains("may be a model answer"), "{printed:?}");
    assert!(printed.errors.contains("--column") && !printed.errors.contains("same code"), "{printed:?}");
}

#[test]
fn a_heading_or_title_may_mention_a_code() {
    for top in [
        "Username\tResult code (starts with answers=)".to_owned(),
        format!("Käyttäjä\tTulos (esim. {FULL})"),
        format!("Hand in a code such as {FULL}\nName\tCode"),
    ] {
        let printed = grade(&format!("{top}\na@example.edu\t{TWO}\nb@example.edu\t{ZERO}\n"));
        assert!(printed.output.contains(&format!("{top}\tpoints")), "{printed:?}");
        assert_eq!(column(&printed.output, "points"), ["2", "0"]);
    }
}

#[test]
fn a_first_student_who_writes_a_sentence_is_no_heading() {
    for header in ["", "Wer\tAbgabe\n"] {
        let printed = grade(&format!("{header}Student A\tMy code is {FULL}\nStudent B\t{TWO}\n"));
        assert_eq!(column(&printed.output, "points"), ["3", "2"]);
    }
}

#[test]
fn an_unclosed_quote_affects_only_its_row() {
    for last in ["Cy", "\"Cy\"", "\"Cy"] {
        let printed = grade(&format!("Name\tCode\r\n\"Ann\t{ZERO}\r\nBo\t{FULL}\r\n{last}\t{TWO}"));
        assert_eq!(column(&printed.output, "points"), ["0", "3", "2"]);
        let remarks = column(&printed.output, "remark");
        let reported = Vec::from_iter(remarks.iter().map(|remark| remark.contains("quotation mark")));
        assert_eq!(reported, [true, false, last == "\"Cy"]);
    }
    let list = format!("Ann\t\"Say \"\"hi\"\"\n{TWO}\"");
    assert!(grade(&list).output.ends_with(&format!("{list}\t2\t3\n")));
}

#[test]
fn a_script_without_a_name_remarks_on_another_name() {
    let codes =
        ["week-7-quorums", "crashes"].map(|name| format!("A\t{}\n", code_of_lesson(Some(name), &[2])));
    let folder = TestDir::new().with_file("lesson.raft", LESSON).with_file("list.csv", codes.concat());
    let printed = folder.run(&["result", "lesson.raft", "list.csv"], "");
    let remark = "the code names the lesson crashes. Check that it is this one";
    assert_eq!(column(&printed.output, "remark"), ["", remark]);
}

#[test]
fn an_encoding_that_garbles_the_lessons_name_changes_no_points() {
    for (name, garbled) in [
        ("第七周", &b"\xb5\xda\xc6\xdf\xd6\xdc"[..]),
        ("第七周", b"???"),
        ("урок-7", b"\xf3\xf0\xee\xea-7"),
        ("übung", b"\x9fbung"),
        ("übung", b"&uuml;bung"),
        ("übung", "u\u{308}bung".as_bytes()),
    ] {
        let mut list = Vec::new();
        for (lesson, answer) in [(name, 2), (name, 1), ("第八周", 2)] {
            let code = code_of_lesson(Some(lesson), &[answer]);
            let (_, end) = code.split_once(lesson).unwrap();
            list.extend([b"Ann\tanswers=", garbled, end.as_bytes(), b"\n"].concat());
        }
        let file = format!("{name} (1).raft");
        let folder = TestDir::new().with_file(&file, LESSON).with_file("list.csv", list);
        folder.run(&["result", &file, "list.csv", "-o", "out.csv"], "");
        let written = fs::read(folder.0.join("out.csv")).unwrap();
        let table = String::from_utf8_lossy(&written);
        assert_eq!(column(&table, "points"), ["1", "0", ""], "{table}");
        if std::str::from_utf8(garbled).is_err() || garbled == b"???" {
            assert!(column(&table, "remark")[2].contains("CSV UTF-8"), "{table}");
        }
    }
}
