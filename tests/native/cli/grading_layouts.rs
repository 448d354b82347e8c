//! Every known layout of a list of result codes, with its right header, students and points.
//!
//! A change to the detection of headers and columns may add a question to a row of this table. It must not change a
//! header or a grade.

use super::harness::{CliOutput, TestDir};
use Needs::{Answer, Correction, Nothing};
use std::fs;

/// The placeholders in the lists. `<3>` is a code of the lesson `figure-8` with three points.
const CODES: [(&str, &str); 6] = [
    ("<3>", "answers=figure-8-2.2.2-2724"),
    ("<2>", "answers=figure-8-2.2.1-7299"),
    ("<0>", "answers=figure-8-1.1.1-1771"),
    ("<typo>", "answers=figure-8-2.2.2-272"),
    ("<other>", "answers=crashes-2.2.2-8720"),
    ("<practice>", "practice=elected-2-71~1.3,applied-1-5:4,3325"),
];

/// The options that a list needs.
#[derive(Clone, Copy)]
enum Needs {
    Nothing,
    /// Without these options, nobody is graded, and the error names the first of them.
    Answer(&'static str),
    /// Without these options, the summary reports another header, but the same points are given.
    Correction(&'static str),
}

/// A name, the list, the beginning of its header (empty for none), each student's points (`-` for none), and the options.
type Layout = (&'static str, &'static str, &'static str, &'static str, Needs);

#[rustfmt::skip]
const PLATFORMS: &[Layout] = &[
    ("Canvas", "name,id,section,submitted,101: Paste your result code,1.0,n correct,score\nStudent A,11,Sec A,2027-01-04 10:00:00 UTC,<3>,0.0,0,0.0\nStudent B,12,Sec A,2027-01-04 10:05:00 UTC,<2>,0.0,0,0.0", "name", "3 2", Nothing),
    ("Canvas with feedback", "name\tid\t4711: Paste your code\t1.0\tFeedback\nAnn\t12\t<2>\t0.0\t\nBo\t13\t\t0.0\tCompare with <3>", "name", "2 -", Answer("--column 3")),
    ("Canvas with only a model answer", "name\tid\t4711: Paste your code\t1.0\tFeedback\nAnn\t12\tno idea\t0.0\t<3>\nBo\t13\t-\t0.0\t<3>", "name", "- -", Answer("--column 3")),
    ("Blackboard", "\"Username\",\"Last Name\",\"Question ID 1\",\"Question 1\",\"Answer 1\",\"Possible Points 1\",\"Auto Score 1\"\n\"sa\",\"A\",\"Question ID 1\",\"Paste your result code\",\"<3>\",\"3\",\"\"\n\"sb\",\"B\",\"Question ID 1\",\"Paste your result code\",\"<p><2></p>\",\"3\",\"\"", "Username", "3 2", Nothing),
    ("Zoom", "Poll Report\nReport Generated:,\"Jan 4, 2027 11:19 AM\"\nTopic,Meeting ID,Actual Start Time,Actual Duration (minutes)\nLecture 7,123 4567 8901,\"Jan 4, 2027 10:01 AM\",75\nPoll Details\n#,User Name,User Email,Submitted Date/Time,\n1,Student A,a@example.org,\"Jan 4, 2027 10:58:58\",Paste your result code,<3>\n2,Student B,b@example.org,\"Jan 4, 2027 10:58:55\",Paste your result code,<2>", "#", "3 2", Correction("--header 6")),
    ("Qualtrics", "StartDate,Q1,Q2\nStart Date,Your name,Paste your result code\n\"{\"\"ImportId\"\":\"\"startDate\"\"}\",QID1,QID2\n2027-01-04 10:00:00,Student 1,<3>\n2027-01-04 10:05:00,Student 2,<2>", "{", "3 2", Correction("--header 3")),
    ("Qualtrics with equal codes", "StartDate,Q1,Q2\nStart Date,Your name,Paste your result code\nImportId,QID1,QID2\n2027-01-04 10:00:00,Student 1,<3>\n2027-01-04 10:05:00,Student 2,<3>", "ImportId", "3 3", Answer("--column Q2 --header 3")),
    ("Qualtrics with a sample code", "StartDate,Q1,Q2\nStart Date,Your name,Your code (e.g. <3>)\nImportId,QID1,QID2\n2027-01-04 10:00:00,Student 1,<0>\n2027-01-04 10:05:00,Student 2,<2>", "ImportId", "0 2", Answer("--header 3")),
    ("Google Forms with one code", "\"Timestamp\",\"Username\",\"Paste your result here\"\n\"2027/01/04 9:01:00 AM\",\"a@example.org\",\"3 of 3 questions answered correctly\"\n\"2027/01/04 9:02:00 AM\",\"b@example.org\",\"<3>\"", "Timestamp", "- 3", Answer("--column 3")),
    ("Moodle", "Id\tKysymys\tVastaus\tOikea vastaus\nAnn\tFor example <2>\t<2>\t<3>\nBo\tFor example <2>\t<0>\t<3>\nCy\tFor example <2>\t-\t<3>\nAbsent\t-\t-\t-", "Id", "2 0 - -", Answer("--column Vastaus")),
    ("Moodle, first student without a response", "Name\tQuestion 1\tResponse 1\nAnn\tFor example <3>\t-\nBo\tFor example <3>\t<2>", "Name", "- 2", Answer("--column 3")),
    ("Moodle with one student", "Name\tResponse 1\tRight answer 1\nAnn\t-\t<3>", "Name", "-", Answer("--column 2")),
    ("Moodle without a code", "Name\tResponse 1\tRight answer 1\nAnn\t-\t<3>\nBo\tlost\tIt is <3>.\nAbsent\t-\t-", "Name", "- - -", Answer("--column 2")),
    ("Chinese form", "序号,提交答卷时间,所用时间,1、你的姓名,2、请粘贴结果代码\n1,2027/1/4 10:00:00,180秒,学生甲,<3>\n2,2027/1/4 10:05:00,40秒,学生乙,<2>", "序号", "3 2", Nothing),
];

#[rustfmt::skip]
const HEADERS: &[Layout] = &[
    ("names and codes", "Name,Code\nAnna,<3>\nBen,<2>\nCarla,<other>", "Name", "3 2 -", Nothing),
    ("equal codes", "Name\tCode\nA\t<3>\nB\t<3>", "Name", "3 3", Nothing),
    ("a group", "Name,Code,Group\nE,<2>,A\nF,<3>,B", "Name", "2 3", Nothing),
    ("one column", "Code\n<3>\n<2>", "Code", "3 2", Nothing),
    ("a heading only above the codes", "Code\n<3>,Ann\n<2>,Bo", "Code", "3 2", Nothing),
    ("a separator line", "sep=;\r\nID;Code\r\nZoë;<2>\r\nBo;", "ID", "2 -", Nothing),
    ("a Markdown fence", "```csv\nName,Code\nAnn,<3>\n```", "Name", "3", Nothing),
    ("codes without a prefix", "Name,Code\nA,figure-8-2.2.2-2724\nB,figure-8-2.2.1-2724", "Name", "3 -", Nothing),
    ("an unclosed quote", "Name\tCode\r\n\"Ann\t<0>\r\nBo\t<3>\r\nCy\t<2>", "Name", "0 3 2", Nothing),
    ("a date as a heading", "Name,2027-01-04\nAnn,<3>\nBo,<2>", "Name", "3 2", Nothing),
    ("headings with numbers", "Week 5\t\t\nQ1\tGrade/10.00\tResponse 1\nStudent 1\t10.00\t<2>\nStudent 1\t10.00\t<0>\tlate", "Q1", "2 0", Nothing),
    ("numbered headings", "Week 5\t\t\n1. Student number\t2. Group\t3. Code\n1234\t7\t<2>\n1234\t7\t<0>\tlate", "1. Student", "2 0", Nothing),
    ("an empty first heading", "Week 5\t\t\n\tName\tCode\n0\tAnn\t<2>\n0\tAnn\t<0>\tlate", " Name", "2 0", Nothing),
    ("a student with fewer cells", "Week 5\t\t\nName\tGroup\tCode\tComment\nAnn\tA\t<2>\nAnn\tA\t<0>\tlate", "Name", "2 0", Nothing),
    ("an empty last heading", "Name\tCode\t\nAnn\tforgot it\task her\nBo\t<3>\tok\nCy\t<2>\tgood", "Name", "- 3 2", Nothing),
    ("a missing last heading", "Name\tCode\nAnn\tforgot it\task her\nBo\t<3>\tok\nCy\t<2>\tgood", "Name", "- 3 2", Nothing),
    ("a title", "Distributed Systems,\nName,Code\nBo,lost my code\nAnn,<3>", "Name", "- 3", Nothing),
    ("a title above codes in column 1", "Distributed Systems\nCode,Name\n<3>,Ann\n<2>,Bo", "Code", "3 2", Nothing),
    ("a title of two cells", "Kurs,Verteilte Systeme\nWer,Gruppe,Abgabe\nAnn,A,<3>\nBo,B,lost\nCy,B,<2>", "Wer", "3 - 2", Nothing),
    ("a title of two cells, and one code", "Kurs,Verteilte Systeme\nWer,Gruppe,Abgabe\nAnn,A,<3>\nBo,B,lost", "Wer", "3 -", Answer("--column Abgabe")),
    ("a title and an empty line", "Course 7;;;\n\nName;Code;Mail;Remark\nAnna;<3>;a@example.org;=1+1\nBen;answers=2.2.1;;\nCarla;;;-\nDan;<other>;;\nEve;lost;;", "Name", "3 2 - - -", Nothing),
    ("wide titles and an empty line", "Course:,Distributed Systems\nDate:,2027-01-04\n\nName,Code,Group\nStudent A,<3>,1\nStudent B,<2>,2", "Name", "3 2", Nothing),
    ("a wide title and empty cells", "Course:,Distributed Systems\r\n,\r\nName,Code\r\nAnn,<3>", "Name", "3", Nothing),
    ("a wide title without a gap", "Course:,Distributed Systems\nName,Code\nAnn,<3>", "Name", "3", Correction("--header 2")),
    ("an empty line below the header", "Name,Code\n\nAnn,<3>\nBo,<2>", "Name", "3 2", Nothing),
    ("an empty line above an absent student", "Mail,Code\n\na@example.org,lost\nb@example.org,<2>", "Mail", "- 2", Nothing),
    ("an empty line after each row", "Name,Code\r\r\nAnn,lost\r\r\nBo,<3>\r\r\n", "Name", "- 3", Nothing),
    ("an empty line between students", "Name,Code\nAnn,<3>\n\nBo,lost\nCy,<2>", "Name", "3 - 2", Nothing),
    ("our inserted header", ";;points;of;remark\nAnn;<2>;2;3;\nBo;<3>;3;3;\nCy;;;;no code", "  points", "2 3 -", Nothing),
    ("our inserted header in Chinese", ",,得分,满分,备注\nAnn,lost,,,\nBo,<2>,2,3,\nCy,<3>,3,3,", "  得分", "- 2 3", Nothing),
    ("a practice code and a number", "Name,Code,Points,Group\nStudent 1,\"<practice>\",0,A\nStudent 2,<practice>,,B", "Name", "1 1", Answer("--column Code")),
    ("a practice code that was graded", "Name,Code,points,of,remark\nStudent 1,\"<practice>\",1,2,\"elected-2-71, applied-1-5\"", "Name", "1", Answer("--column Code")),
];

#[rustfmt::skip]
const WITHOUT_HEADER: &[Layout] = &[
    ("only codes", "<3>\n<2>", "", "3 2", Nothing),
    ("a practice code", "<practice>", "", "1", Nothing),
    ("plain lines", "Ann: <3>\nBo sends <2>\nCy forgot it", "", "3 2 -", Nothing),
    ("names and codes", "Ann,<3>\nBo,<2>\nCy,", "", "3 2 -", Nothing),
    ("names with commas", "\"Ek, Ann\";answers=2.2.2\nLi, Bo;answers=2.2.2", "", "3 3", Nothing),
    ("first an absent name", "Anna,absent\nBen,<3>\nCarla,<2>", "", "- 3 2", Correction("--header 0")),
    ("first an address", "a@example.org\tlost my code\nb@example.org\t<3>", "", "- 3", Nothing),
    ("first a name and an address", "Ann,a@example.org,lost my code\nBo,b@example.org,<3>\nCy,c@example.org,<2>", "", "- 3 2", Nothing),
    ("first a number", "1234\tlost my code\n5678\t<3>", "", "- 3", Nothing),
    ("first a numbered ID", "s1234\tlost my code\ns5678\t<3>", "", "- 3", Nothing),
    ("first a date", "31 January 2027 9:01 AM\tlost my code\n1 February 2027 2:30 PM\t<3>", "", "- 3", Nothing),
    ("first a hyphen", "Ann\t-\nBo\t<3>", "", "- 3", Nothing),
    ("first a hyphen, then an excuse", "Ann\t-\nBo\tlost\nCy\t<3>", "", "- - 3", Nothing),
    ("first an empty cell", "Ann\t\nBo\t<3>", "", "- 3", Nothing),
    ("first a typo", "Ann,<typo>\nBo,<3>", "", "- 3", Nothing),
    ("first a typo in the prefix", "Ann,answer=figure-8-2.2.2-2724\nBo,<3>", "", "- 3", Nothing),
    ("first a paragraph", "Ann,<p><3></p>\nBo,<2>", "", "3 2", Nothing),
];

#[rustfmt::skip]
const SAMPLE_CODES: &[Layout] = &[
    ("a mention", "Username\tResult code (starts with answers=)\na@example.edu\t<2>\nb@example.edu\t<0>", "Username", "2 0", Nothing),
    ("a mention with a number", "Name,Code of week 5 (starts with answers=)\nAnn,<2>", "Name", "2", Nothing),
    ("e.g.", "Name,\"Paste your code (e.g. <3>)\"\nAnn,<2>\nBo,<0>", "Name", "2 0", Nothing),
    ("e.g. above sentences", "Name,\"Your code, e.g. <3>\"\nAnn,My code is <2>\nBo,Here: <0>", "Name", "2 0", Nothing),
    ("Chinese", "姓名,结果代码（例如：<3>）\n甲,<2>\n乙,<0>", "姓名", "2 0", Nothing),
    ("Finnish above addresses", "Käyttäjä\tTulos (esim. <3>)\na@example.edu\t<2>\nb@example.edu\t<0>", "Käyttäjä", "2 0", Nothing),
    ("German above names", "Name,Code (z. B. <3>)\nAnn,<2>\nBo,<0>", "Name", "2 0", Answer("--header 1")),
    ("German without brackets", "Name,Code wie <3>\nAnn,<2>\nBo,Mein Code: <0>", "Name", "2 0", Answer("--header 1")),
    ("German below a title", "Kurs:,Verteilte Systeme\n\nName,Code (z. B. <3>)\nAnn,<2>\nBo,<0>", "Name", "2 0", Answer("--header 3")),
    ("in a title", "Hand in a code such as <3>\nName\tCode\na@example.edu\t<2>\nb@example.edu\t<0>", "Name", "2 0", Nothing),
    ("in a German title", "Gebt einen Code wie <3> ab\nName\tCode\nAnn\t<2>\nBo\t<0>", "Name", "2 0", Nothing),
    ("a student's sentence", "Wer\tAbgabe\nAnn\tMy code is <3>\nBo\t<2>", "Wer", "3 2", Nothing),
    ("a student's sentence in row 1", "Student A\tMy code is <3>\nStudent B\t<2>", "", "3 2", Answer("--header 0")),
    ("a sentence above numbered names", "anna,My code is <3>\nbob99,<2>", "", "3 2", Answer("--header 0")),
    ("a sentence beside an address", "a@example.org,My code (I hope: <3>)\nb@example.org,<2>", "", "3 2", Nothing),
    ("the same words from everybody", "Ann,Result code: <3>\nBo,Result code: <2>", "", "3 2", Nothing),
];

#[rustfmt::skip]
const COLUMNS: &[Layout] = &[
    ("feedback", "Name,Code,Feedback\nStudent A,<3>,Well done\nStudent B,<2>,Compare with <3>", "Name", "3 2", Answer("--column Code")),
    ("feedback for a student without a code", "Name,Code,Feedback\nA,<2>,\nB,The page did not load,The right code is <3>", "Name", "2 -", Answer("--column Code")),
    ("feedback without a header", "Ann\t<2>\tGood\nBen\t\tThe right code is <3>", "", "2 -", Answer("--column 2")),
    ("feedback in row 1", "Ben\tlost\tThe right code is <3>\nAnn\t<2>\tGood", "", "- 2", Answer("--column 2")),
    ("feedback on a typo without a header", "Ann\t<2>\tGood\nBen\t<typo>\tThe right code is <3>", "", "2 -", Answer("--column 2")),
    ("feedback, and only typos", "Name,Code,Feedback\nAnn,<typo>,Copy all of it\nBen,<typo>,The right code is <3>", "Name", "- -", Answer("--column Code")),
    ("feedback, and only typos without a prefix", "Name,Code,Feedback\nAnn,figure-8-2.2.1-2724,Did you mean <2>?\nBen,lost,The right code is <3>", "Name", "- -", Answer("--column Code")),
    ("feedback, and no student's code", "Name,Code,Feedback\nAnn,3 of 3,Send the code\nBen,lost,The right code is <3>", "Name", "- -", Answer("--column Code")),
    ("feedback, and no student's code or header", "s1,3 of 3,Send the code\ns2,lost,The right code is <3>", "", "- -", Answer("--column 2")),
    ("a mention in another column", "Name\tQuestion\tCode\nA\tIt starts with answers=\t<2>\nB\tFor week 5, it starts with answers=\t<0>", "Name", "2 0", Nothing),
    ("a typo in another column", "Name\tQuestion\tCode\nA\tIt starts with answers=\t<2>\nB\t<typo>\t<0>", "Name", "2 0", Answer("--column Code")),
    ("dates and phone numbers", "Name,Date,Phone,Code\nA,04-01-2027,555-1234,<2>\nB,05-01-2027,555-5678,<0>", "Name", "2 0", Nothing),
    ("a column of another lesson", "Name\tA\tB\nA\t<2>\t<other>", "Name", "2", Answer("--column A")),
    ("a code in any column", "Ann\t<3>\tA\n<2>\tBo\tB\nCy\tC\t<3>", "", "3 2 3", Answer("--column 1 --column 2 --column 3")),
    ("two codes in a row without a header", "Ann\t<2>\t<3>\nBo\t<0>\t", "", "2 0", Answer("--column 2")),
    ("two tries and a model answer", "Name,First try,Last try,Right answer\nAnn,<2>,<3>,<3>\nBo,<0>,<2>,<3>\nCy,<2>,-,<3>", "Name", "3 2 2", Answer("--column 2 --column 3")),
];

/// The result of `raftglass result`.
struct Graded {
    printed: CliOutput,
    /// The header's cells, separated by spaces, and each student's points. `None` if no table was written.
    table: Option<(String, Vec<String>)>,
}

fn grade(list: &str, options: &str) -> Graded {
    let task = if list.contains("<practice>") { "practice=*2" } else { "figure-8" };
    let list = CODES.iter().fold(list.to_owned(), |list, (name, code)| list.replace(name, code));
    let folder = TestDir::new().with_file("list.csv", list);
    let mut words = vec!["result", task, "list.csv", "-o", "out.csv"];
    words.extend(options.split_whitespace());
    let printed = folder.run(&words, "");
    Graded { printed, table: fs::read_to_string(folder.0.join("out.csv")).ok().map(|text| read_table(&text)) }
}

fn read_table(text: &str) -> (String, Vec<String>) {
    let separator = text.as_bytes()[text.rfind("points").unwrap() + "points".len()];
    let mut builder = csv::ReaderBuilder::new();
    builder.has_headers(false).flexible(true).delimiter(separator);
    let mut rows = builder.from_reader(text.as_bytes()).into_records().map(Result::unwrap);
    let header = rows.find(|row| row.iter().next_back() == Some("remark")).unwrap();
    let column = header.len() - 3;
    let points = rows.filter_map(|row| Some(row.get(column)?.to_owned()));
    let points = points.map(|points| if points.is_empty() { "-".to_owned() } else { points });
    (Vec::from_iter(header.iter().take(column)).join(" "), points.collect())
}

fn check(&(_, list, header, points, needs): &Layout) -> Result<(), String> {
    let plain = grade(list, "");
    let graded = match needs {
        Nothing => plain,
        Answer(options) => {
            let option = options.split(' ').next().unwrap();
            if plain.table.is_some()
                || plain.printed.status != Some(2)
                || !plain.printed.errors.contains(option)
            {
                return Err(format!("no question about {option}: {:?}", plain.printed));
            }
            grade(list, options)
        }
        Correction(options) => {
            let given = plain.table.iter().flat_map(|(_, points)| points).filter(|points| *points != "-");
            if !given.eq(points.split(' ').filter(|points| *points != "-")) {
                return Err(format!("without {options}: {:?}", plain.table));
            }
            grade(list, options)
        }
    };
    let Some((found_header, found_points)) = &graded.table else { return Err(graded.printed.errors) };
    let has_header = graded.printed.errors.contains("Header: ");
    let students = format!(" of {} student", points.split(' ').count());
    let is_right = has_header != header.is_empty()
        && found_header.starts_with(header)
        && found_points.join(" ") == points
        && graded.printed.output.contains(&students);
    if is_right { Ok(()) } else { Err(format!("{:?}, {:?}", graded.table, graded.printed)) }
}

fn assert_right(layouts: &[Layout]) {
    let describe = |layout: &Layout| Some(format!("{}: {}", layout.0, check(layout).err()?));
    let failures = Vec::from_iter(layouts.iter().filter_map(describe));
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn exports_of_platforms() {
    assert_right(PLATFORMS);
}

#[test]
fn headers_and_titles() {
    assert_right(HEADERS);
}

#[test]
fn lists_without_a_header() {
    assert_right(WITHOUT_HEADER);
}

#[test]
fn sample_codes_and_sentences() {
    assert_right(SAMPLE_CODES);
}

#[test]
fn codes_beside_further_columns() {
    assert_right(COLUMNS);
}
