//! Property test: in a list with extra columns, each row has its true points, or nobody is graded until the
//! teacher has chosen a column.

use super::{Assignment, GradeError, Table};
use raftglass_practice::student_result::code_of_lesson;
use raftglass_script::script::Script;
use raftglass_test_support::seeds;
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng as _;

const LESSON: &str = "? One?\n- No\n+ Yes\n> Next.\n? Two?\n- No\n+ Yes\n> Done.\n";

fn code(points: usize) -> String {
    let key = Script::parse(LESSON).unwrap().questions().unwrap();
    code_of_lesson(Some("quiz"), &[[1, 1], [2, 1], [2, 2]][points], Some(&key))
}

/// Returns a list with a header, the students' column, and the true points of each student.
fn class(seed: u64) -> (String, usize, Vec<Option<usize>>) {
    let mut random = Pcg32::new(seed, 1);
    let mut below = |bound: usize| random.next_u32() as usize % bound;
    let size = [1, 3, 5, 12][below(4)];
    let usual = [Some(2), Some(2), Some(1), None][below(4)];
    let variety = below(4);
    let mut points: Vec<Option<usize>> =
        (0..size).map(|_| if below(3) < variety { below(4).checked_sub(1) } else { usual }).collect();
    // At least one student hands in a code.
    let odd = below(size);
    let odd_points = *points[odd].get_or_insert(1);
    let absent = ["", "-", "lost it"][below(3)];
    let own = points.iter().map(|points| points.map_or(absent.to_owned(), code)).collect();
    let mut columns: Vec<(&str, Vec<String>)> = vec![("Own", own)];
    let extras = [
        ("Model", code(2), code(2)),
        ("Corrected", code(2), [code(1), code(2) + "7"][below(2)].clone()),
        ("Example", format!("Such as {}", code(1)), format!("Such as {}", code(1))),
        ("Question", "It starts with answers=".to_owned(), "It starts with answers=".to_owned()),
        ("Comments", String::new(), format!("My first try was {}", code(below(odd_points + 1)))),
    ];
    for (heading, usual, exception) in extras {
        if below(3) == 0 {
            let mut cells = vec![usual; size];
            cells[odd] = exception;
            columns.insert(below(columns.len() + 1), (heading, cells));
        }
    }
    if below(3) == 0 {
        // The staff tell some of the students without full points the right code.
        let feedback = |points: &Option<usize>| match *points != Some(2) && below(2) == 0 {
            true => format!("The right code is {}", code(2)),
            false => String::new(),
        };
        let cells = points.iter().map(feedback).collect();
        columns.insert(below(columns.len() + 1), ("Feedback", cells));
    }
    let mut lines: Vec<String> = (0..=size).map(|row| format!("s{row}@example.edu")).collect();
    "Name".clone_into(&mut lines[0]);
    for (heading, cells) in &columns {
        for (line, cell) in
            lines.iter_mut().zip([*heading].into_iter().chain(cells.iter().map(String::as_str)))
        {
            line.extend(["\t", cell]);
        }
    }
    let own = 1 + columns.iter().position(|(heading, _)| *heading == "Own").unwrap();
    (lines.join("\n"), own, points)
}

fn grade(table: &mut Table, assignment: &Assignment) -> Vec<(Option<usize>, String)> {
    while table.grade_next(assignment) {}
    table
        .graded_rows()
        .skip(1)
        .map(|(_, [points, _, remark])| (points.parse().ok(), remark.clone()))
        .collect()
}

#[test]
fn each_row_has_its_true_points_or_nobody_is_graded() {
    let assignment = Assignment::of_own_script(Some("quiz"), Script::parse(LESSON).unwrap());
    seeds::for_each(0..seeds::count(500).max(200), |seed| {
        let (list, own, true_points) = class(seed);
        let (header, students) = list.split_once('\n').unwrap();
        let (list, header_row) = match seed % 3 {
            0 => (students.to_owned(), 0),
            1 => (format!("{header}\n{students}"), 1),
            _ => (format!("Course:\tDistributed Systems\n\n{header}\n{students}"), 3),
        };
        let mut table = Table::read(list.as_bytes()).unwrap();
        assert_eq!((table.header_row(), table.unclear_row()), (header_row, None), "{list}");
        table.find_code_columns(&assignment);
        assert!(table.code_columns().contains(&own), "{list}");
        if table.column_question().is_some() {
            assert_eq!(grade(&mut table, &assignment), [], "{list}");
            assert!(table.input_width() > 2, "{list}");
            table.choose_columns([own].into());
        }
        let remark = |points: Option<usize>| if points.is_some() { "" } else { "no code" }.to_owned();
        let expected = Vec::from_iter(true_points.into_iter().map(|points| (points, remark(points))));
        assert_eq!(grade(&mut table, &assignment), expected, "{list}");
    });
}

/// Only generating the question shows that it has no option 99.
#[test]
fn questions_of_another_task_are_not_generated() {
    let error = |task: &str| {
        let assignment = Assignment::Practice(Some(task.parse().unwrap()));
        assignment.best(["practice=elected-2-71~99"]).unwrap().err().unwrap()
    };
    assert_eq!(error("*5"), GradeError::QuestionCount { found: 1, expected: 5 });
    assert!(
        matches!(error("timing*1"), GradeError::OtherQuestion(name) if name.to_string() == "elected-2-71")
    );
    assert_eq!(error("*1"), GradeError::Damaged);
}
