//! Property test: in a list with extra columns, each row has its true points, or a remark that names the ambiguity.

use super::{Assignment, Table};
use raftglass_run::student_result::code_of_lesson;
use raftglass_script::script::Script;
use raftglass_test_support::seeds;
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng as _;

const LESSON: &str = "? One?\n- No\n+ Yes\n> Next.\n? Two?\n- No\n+ Yes\n> Done.\n";

fn code(points: usize) -> String {
    code_of_lesson(Some("quiz"), &[[1, 1], [2, 1], [2, 2]][points])
}

/// Returns a list, and the true points of each student.
fn class(seed: u64) -> (String, Vec<Option<usize>>) {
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
    (lines.join("\n"), points)
}

fn grade(table: &mut Table, assignment: &Assignment) -> Vec<(Option<usize>, String)> {
    while table.grade_next(assignment) {}
    let width = table.input_width();
    table.graded_rows().skip(1).map(|row| (row[width].parse().ok(), row[width + 2].clone())).collect()
}

#[test]
fn each_row_has_its_true_points_or_names_the_ambiguity() {
    let assignment = Assignment::of_scripts(Some("quiz"), [Script::parse(LESSON).unwrap()]);
    seeds::for_each(0..seeds::count(500).max(200), |seed| {
        let (list, true_points) = class(seed);
        let mut table = Table::read(list.as_bytes()).unwrap();
        let grades = grade(&mut table, &assignment);
        assert_eq!(grades.len(), true_points.len(), "{}", table.text());
        for ((points, remark), truth) in grades.iter().zip(&true_points) {
            let names = |heading: &str| remark.contains(&format!("({heading})"));
            let is_named = if points < truth {
                names("Own")
            } else {
                ["Model", "Corrected", "Example", "Feedback"].into_iter().any(names)
            };
            assert!(points == truth || is_named, "{}", table.text());
            assert!(truth.is_none() || !remark.contains("no code"), "{}", table.text());
            assert!(!names("Question"), "{}", table.text());
        }

        table.choose_column(table.find_column("Own").ok());
        for ((points, remark), truth) in grade(&mut table, &assignment).iter().zip(&true_points) {
            assert!(points == truth && !remark.contains("column"), "{}", table.text());
        }
    });
}

/// Returns the points of a cell that [`class`] has written. One code has a digit too many.
fn points_in(cell: &str) -> Option<usize> {
    (0..=2).find(|points| cell.ends_with(&code(*points)))
}

#[test]
fn a_row_whose_columns_disagree_names_those_that_counted_or_would_score_more() {
    let assignment = Assignment::of_scripts(Some("quiz"), [Script::parse(LESSON).unwrap()]);
    seeds::for_each(0..seeds::count(500).max(200), |seed| {
        let (list, _) = class(seed);
        let rows: Vec<Vec<&str>> = list.lines().map(|line| line.split('\t').collect()).collect();
        let has_code = |column: &usize| rows.iter().any(|row| points_in(row[*column]).is_some());
        let columns: Vec<usize> = (0..rows[0].len()).filter(has_code).collect();
        let name = |column: &usize| format!("{} ({})", column + 1, rows[0][*column]);
        let mut table = Table::read(list.as_bytes()).unwrap();
        let grades = grade(&mut table, &assignment);
        for (row, (points, remark)) in rows[1..].iter().zip(&grades) {
            let disagree = columns.iter().any(|column| points_in(row[*column]) != points_in(row[columns[0]]));
            let facts = Vec::from_iter(remark.split("; "));
            let source =
                facts.iter().find(|fact| fact.starts_with("from column ")).copied().unwrap_or_default();
            assert_eq!(!source.is_empty(), disagree && points.is_some(), "{}", table.text());
            for column in &columns {
                let own = points_in(row[*column]);
                assert!(!source.contains(&name(column)) || own == *points, "{}", table.text());
                let better = format!("column {} would score {}", name(column), own.unwrap_or(0));
                assert_eq!(facts.contains(&better.as_str()), disagree && own > *points, "{}", table.text());
            }
            assert!(!remark.contains("--column"), "{}", table.text());
        }
        let names_column = |remark: &str| columns.iter().any(|column| remark.contains(&name(column)));
        let has_remark = grades.iter().any(|(_, remark)| names_column(remark));
        assert_eq!(table.depends_on_guess(), has_remark, "{}", table.text());
    });
}
