//! Tests that `raftglass result` grades only what students wrote, and reports what is unclear.

use super::harness::{CliOutput, TestDir};
use raftglass_practice::student_result::code_of_lesson;
use raftglass_script::script::Script;
use std::fs;

const FULL: &str = "answers=figure-8-2.2.2-2724";
const TWO: &str = "answers=figure-8-2.2.1-7299";
const ZERO: &str = "answers=figure-8-1.1.1-1771";
const LESSON: &str = "// Week 7: quorums\nraftglass servers=3\n? How many?\n- One\n+ Two\n> Done.\n";

const PRACTICE: &str = "practice=elected-2-71~1.3,applied-1-5:4,3325";

fn grade(list: &str) -> CliOutput {
    grade_columns("figure-8", list, &[])
}

fn grade_columns(task: &str, list: &str, columns: &[&str]) -> CliOutput {
    let mut words = vec!["result", task, "list.csv"];
    words.extend(columns.iter().flat_map(|column| ["--column", column]));
    TestDir::new().with_file("list.csv", list).run(&words, "")
}

fn fixture(name: &str) -> String {
    fs::read_to_string(format!("{}/tests/fixtures/lists/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn assert_asks(printed: &CliOutput, reason: &str) {
    assert_eq!((&*printed.output, printed.status), ("", Some(2)), "{printed:?}");
    assert!(printed.errors.contains(reason) && printed.errors.contains("--column"), "{printed:?}");
}

/// Asserts that the printed rows end with these texts.
fn assert_endings(printed: &CliOutput, endings: &[&str]) {
    assert_eq!(printed.output.lines().count(), endings.len(), "{printed:?}");
    for (row, ending) in printed.output.lines().zip(endings) {
        assert!(row.ends_with(ending), "{row}: {printed:?}");
    }
}

/// Returns the cells below the heading `name` in a table that is separated by tabs.
fn column<'a>(table: &'a str, name: &str) -> Vec<&'a str> {
    let mut lines = table.lines();
    let position = lines.find_map(|line| line.split('\t').position(|cell| cell == name)).expect(table);
    lines.map(|line| line.split('\t').nth(position).unwrap_or_default()).collect()
}

#[test]
fn a_code_in_the_feedback_earns_no_points() {
    let list = fixture("feedback.csv");
    let folder = TestDir::new().with_file("list.csv", &list);
    assert_asks(
        &folder.run(&["result", "figure-8", "list.csv", "-o", "out.csv"], ""),
        "2 “Code”, 3 “Feedback”",
    );
    assert!(!folder.0.join("out.csv").exists());
    assert_endings(&grade_columns("figure-8", &list, &["Code"]), &["remark", ",3,3,", ",2,3,"]);
}

#[test]
fn questions_and_model_answers_need_a_choice() {
    let rows = [TWO, ZERO, "-"].map(|code| format!("Ann\tFor example {TWO}\t{code}\t{FULL}\n")).concat();
    let list = format!("Id\tKysymys\tVastaus\tOikea vastaus\n{rows}Absent\t-\t-\t-\n");
    assert_asks(&grade(&list), "2 “Kysymys”, 3 “Vastaus”, 4 “Oikea vastaus”");
    let printed = grade_columns("figure-8", &list, &["Vastaus"]);
    assert_eq!((column(&printed.output, "points"), printed.status), (vec!["2", "0", "", ""], Some(1)));
    assert_eq!(column(&printed.output, "remark"), ["", "", "no code", "no code"]);
}

#[test]
fn the_question_about_a_lone_column_tells_a_single_code_from_a_repeated_one() {
    let single = "Column 3 “Right answer 1” has only one intact code";
    let repeated = "Column 3 “Right answer 1” repeats one code";
    for (rest, reason) in [
        ("", single),
        ("Bo\tlost\tSend your code\n", single),
        (&format!("Bo\tlost\t{FULL}\n"), repeated),
        (&format!("Bo\tlost\tIt is {FULL}.\nAbsent\t-\t-\n"), repeated),
    ] {
        assert_asks(&grade(&format!("Name\tResponse 1\tRight answer 1\nAnn\t-\t{FULL}\n{rest}")), reason);
    }
}

#[test]
fn the_summary_quotes_the_header_and_an_option_corrects_it() {
    let folder = TestDir::new().with_file("list.csv", format!("Ann\tabsent\nBo\t{FULL}\n"));
    let run = |options: &[&str]| folder.run(&[&["result", "figure-8", "list.csv"], options].concat(), "");
    let (detected, corrected) = (run(&[]), run(&["--header", "0"]));
    assert!(detected.errors.contains("Header: “Ann, absent”."), "{detected:?}");
    assert!(corrected.errors.contains("No header: every row counts as a student."), "{corrected:?}");
    assert_eq!((column(&corrected.output, "remark"), corrected.status), (vec!["no code", ""], Some(1)));
    for (number, cause) in [
        ("2", "No row below the header has a result code"),
        ("3", "Row 3 is empty"),
        ("first", "--header needs the number of a row"),
    ] {
        let printed = run(&["--header", number]);
        assert_eq!((&*printed.output, printed.status), ("", Some(2)));
        assert!(printed.errors.contains(cause), "{printed:?}");
    }
    let ignored = folder.run(&["result", "figure-8", FULL, "--header", "0"], "");
    assert!(ignored.errors.contains("--header is ignored") && ignored.status == Some(0), "{ignored:?}");
}

#[test]
fn rows_are_numbered_as_in_a_spreadsheet() {
    for line_break in ["\n", "\r\n", "\r"] {
        for title in ["\"Two\nlines\"\n\n\n", "\"Unclosed\n\nquote\n"] {
            let list = format!("\n{title}Name\tCode\nAnn\t{TWO}\n").replace('\n', line_break);
            let folder = TestDir::new().with_file("list.csv", &list);
            let run = |number| folder.run(&["result", "figure-8", "list.csv", "--header", number], "").errors;
            assert!(run("5").contains("Header: “Name, Code”."), "{list:?}");
            assert!(run("3").contains("Row 3 is empty"), "{list:?}");
        }
    }
}

#[test]
fn a_sample_code_is_reported_or_asked_about() {
    let list = |words: &str| format!("Name\tCode ({words} {FULL})\nAnn\t{TWO}\n");
    assert!(grade(&list("e.g.")).errors.contains("A code in the headings was not graded."));
    let asked = grade_columns("figure-8", &list("z. B."), &["2"]);
    assert_eq!((&*asked.output, asked.status), ("", Some(2)));
    assert!(asked.errors.contains("--header 0 if the row is a student's, or --header 1 if"), "{asked:?}");
}

#[test]
fn messages_about_undecodable_headings_name_the_encoding_and_the_columns() {
    // “姓名,Group,代码” in GBK.
    let header = b"\xd0\xd5\xc3\xfb,Group,\xb4\xfa\xc2\xeb\n";
    let run = |rows: &str, options: &[&str]| {
        let folder = TestDir::new().with_file("list.csv", [header, rows.as_bytes()].concat());
        folder.run(&[&["result", "figure-8", "list.csv", "-o", "out.csv"], options].concat(), "")
    };
    let note = |columns: &str| {
        format!("such as GBK or Windows-1252, so these columns are named by number: {columns}.")
    };
    let rows = format!("A,1,{FULL}\nB,1,{TWO}\n");
    let graded = run(&rows, &[]);
    assert!(graded.errors.contains(&note("1, 3")) && graded.output.contains("2 of 2"), "{graded:?}");
    let refused = run(&rows, &["--column", "代码"]);
    assert!(refused.errors.contains(&note("1, 3")) && refused.status == Some(2), "{refused:?}");
    assert!(refused.errors.ends_with("the number of a column with codes: 3\n"), "{refused:?}");
    assert_asks(&run(&format!("A,1,{FULL}\n"), &[]), &note("3"));

    let folder =
        TestDir::new().with_file("list.csv", [b"\xc8\xec\xff,\xca\xee\xe4\nA,", FULL.as_bytes()].concat());
    let cyrillic = folder.run(&["result", "figure-8", "list.csv", "-o", "out.csv"], "");
    assert!(cyrillic.errors.contains("Header: row 1. Graded columns: 2."), "{cyrillic:?}");
}

#[test]
fn the_best_code_of_the_chosen_columns_counts() {
    let rows = format!("A\t{ZERO}\t{TWO}\t{FULL}\nB\t{ZERO}\tAgain ({ZERO})\t{FULL}\nC\t\t{TWO}\t{FULL}\n");
    let printed = grade_columns("figure-8", &format!("Name\tFirst\tSecond\tModel\n{rows}"), &["First", "3"]);
    assert_eq!(column(&printed.output, "points"), ["2", "0", "2"]);
    assert_eq!(column(&printed.output, "remark"), ["the best of several different codes counts", "", ""]);
    let summary = "Header: “Name, First, Second, Model”. Graded columns: 2 “First”, 3 “Second”.";
    assert_eq!(printed.errors, format!("list.csv: note: {summary}\n"));
}

#[test]
fn a_teacher_can_name_the_column() {
    let list = format!("Name\tFirst try\tLast try\nAnn\t{TWO}\t{FULL}\nBo\t{ZERO}\t{FULL}\n");
    let folder = TestDir::new().with_file("list.csv", list);
    let run = |name| folder.run(&["result", "figure-8", "list.csv", "--column", name], "");
    for printed in ["last try", "3"].map(run) {
        assert_eq!(column(&printed.output, "points"), ["3", "3"]);
        assert_eq!(printed.status, Some(0));
    }
    for printed in ["try", "0", "4"].map(run) {
        assert!(
            printed.errors.contains("2 “First try”, 3 “Last try”") && printed.status == Some(2),
            "{printed:?}"
        );
    }
}

#[test]
fn a_practice_code_takes_no_number_but_its_check_digits() {
    let grade = |list: &str| grade_columns("practice=*2", list, &["Code"]);
    let graded = "1,2,\"elected-2-71, applied-1-5\"";
    let rows = [format!("3325\",0,A,{graded}"), format!("3325\",,B,{graded}")];
    let list = fixture("practice-then-number.csv");
    for list in [list.replace('"', ""), list] {
        assert_endings(&grade(&list), &["Group,points,of,remark", &rows[0], &rows[1]]);
    }
    let again = grade(&fixture("practice-graded-again.csv"));
    assert_endings(&again, &["remark,points,of,remark", &format!("3325\",{graded},{graded}")]);
    let unchecked = PRACTICE.replace(",3325", "");
    let numbered = grade(&format!("Name,Code,Number\nA,\"{unchecked}\",12345\nB,{PRACTICE},elected-2-72\n"));
    assert_endings(
        &numbered,
        &["remark", &format!(":4\",12345,{graded}"), &format!("3325\",elected-2-72,{graded}")],
    );
}

#[test]
fn a_split_practice_code_with_a_typo_gets_no_points() {
    let printed = grade_columns("practice=*2", &format!("Ann,{}\n", PRACTICE.replace(":4", ":3")), &["2"]);
    assert!(
        printed.output.contains(",3325,,,the code is incomplete") && printed.status == Some(2),
        "{printed:?}"
    );
}

#[test]
fn a_typo_gets_no_points_if_a_column_may_account_for_the_check_digits() {
    let typo = PRACTICE.replace(":4", ":3");
    let cut = &typo[..typo.len() - 1];
    for list in [format!("Name,Code,Comment\nBo,{typo}\n"), format!("Name,Code\nBo,{cut}\n")] {
        let printed = grade_columns("practice=*2", &list, &["Code"]);
        assert!(
            printed.output.contains("the code is incomplete") && printed.status == Some(2),
            "{printed:?}"
        );
    }
}

#[test]
fn the_output_can_be_graded_again() {
    for top in ["sep=;\nID;Code\n", "", "Course:;Distributed Systems\n\nID;Code\n"] {
        let list = format!("{top}Zoë;{TWO}\nBo;\n");
        let again = grade_columns("figure-8", &grade(&list).output, &["2"]);
        let rows = Vec::from_iter(again.output.lines().rev().take(3));
        assert_eq!(rows[0], "Bo;;;;no code;;;no code");
        assert!(rows[1].ends_with(";2;3;;2;3;") && rows[2].ends_with("remark;points;of;remark"), "{again:?}");
    }
}

#[test]
fn further_heading_rows_stay_in_the_count_and_name_columns() {
    let list = fixture("three-heading-rows.csv");
    for columns in [["Q2"], ["Paste your result code"]] {
        let printed = grade_columns("figure-8", &list, &columns);
        assert_endings(&printed, &["Q2,points,of,remark", ",,,no code", ",,,no code", ",3,3,", ",3,3,"]);
        assert_eq!(printed.status, Some(1));
    }
}

#[test]
fn a_code_of_another_key_gets_points_only_on_request() {
    let quiz = fixture("quiz.raft");
    let key = Script::parse(&quiz).unwrap().questions().unwrap();
    let [right, wrong] = [[1, 1], [2, 2]].map(|given| code_of_lesson(Some("quiz"), &given, Some(&key)));
    let list = format!("Name\tCode\nA\t{right}\nB\t{wrong}\nEarlier release\tanswers=quiz-1.1-5029\n");
    let run = |script: &str, words: &[&str]| {
        let folder = TestDir::new().with_file("quiz.raft", script).with_file("list.csv", &list);
        folder.run(&[&["result", "quiz.raft"], words].concat(), "")
    };
    let reworded = quiz.replace("+ Two", "+ Two of them").replace("- No", "- No\n- Maybe");
    assert_eq!(column(&run(&reworded, &["list.csv"]).output, "points"), ["2", "0", "2"]);

    let reordered = quiz.replace("+ Two\n- Three", "- Three\n+ Two").replace("+ Yes\n- No", "- No\n+ Yes");
    let refused = run(&reordered, &["list.csv"]);
    assert_eq!((column(&refused.output, "points"), refused.status), (vec!["", "", "0"], Some(2)));
    assert!(column(&refused.output, "remark")[2].starts_with("the code has no fingerprint"), "{refused:?}");
    assert!(column(&refused.output, "remark")[0].ends_with("another answer key"), "{refused:?}");
    for printed in [refused, run(&reordered, &[&right])] {
        assert!(printed.errors.contains("--current-key") && printed.status == Some(2), "{printed:?}");
    }

    let corrected = quiz.replace("- No", "+ No");
    let regraded = run(&corrected, &["list.csv", "--current-key"]);
    assert_eq!((column(&regraded.output, "points"), regraded.status), (vec!["2", "1", "2"], Some(1)));
    assert!(column(&regraded.output, "remark")[1].starts_with("graded with the current key"), "{regraded:?}");
    assert_eq!(run(&corrected, &[&right, "--current-key"]).status, Some(0));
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
fn a_script_without_a_name_refuses_the_code_of_another_lesson() {
    let key = Script::parse(LESSON).unwrap().questions().unwrap();
    let codes =
        [Some("week-7-quorums"), Some("crashes"), None].map(|name| code_of_lesson(name, &[2], Some(&key)));
    let list = codes.map(|code| format!("A\t{code}\n")).concat();
    let run = |file: &str| {
        let folder = TestDir::new().with_file(file, LESSON).with_file("list.csv", &list);
        folder.run(&["result", file, "list.csv"], "")
    };
    let printed = run("lesson.raft");
    assert_eq!((column(&printed.output, "points"), printed.status), (vec!["1", "", "1"], Some(2)));
    let remark =
        "this code belongs to the lesson crashes. If that is this script, name its file crashes.raft";
    assert_eq!(column(&printed.output, "remark")[..2], ["", remark]);
    assert_eq!(column(&run("crashes.raft").output, "points"), ["", "1", "1"]);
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
        let key = Script::parse(LESSON).unwrap().questions().unwrap();
        for (lesson, answer, key) in [(name, 2, Some(&key[..])), (name, 1, None), ("第八周", 2, Some(&key))]
        {
            let code = code_of_lesson(Some(lesson), &[answer], key);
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
