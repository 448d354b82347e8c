//! `raftglass result`: verifies students' result codes, given as arguments or in a CSV file.

mod codes;
mod grading;
mod table;

use super::arguments::ResultArgs;
use super::error_formatting::{escape_control, fail_at, read_error_message, warn};
use super::host::{Host, MAX_SCRIPT_BYTES, ReadError};
use super::outcome::Outcome;
use super::verdict::print_verdict;
use grading::Assignment;
use raftglass_run::student_result::is_code;
use raftglass_text::{self as text, cli};
use std::path::Path;
use table::{MAX_CELLS, Table};

/// Extensions of the spreadsheet formats that their programs cannot open as CSV.
const BINARY_SPREADSHEETS: [&str; 3] = ["xlsx", "ods", "numbers"];

/// Verifies each student's result code and prints its score. Returns the worst outcome.
pub(super) fn check(args: &ResultArgs, host: &mut dyn Host) -> Outcome {
    let assignment = match Assignment::load(&args.target, host) {
        Ok(assignment) => assignment,
        Err(outcome) => return outcome,
    };
    let outcome = match args.codes.as_slice() {
        [file] if !is_code(file) => {
            let outcome = check_table(&assignment, file, args.output.as_deref(), host);
            outcome.unwrap_or_else(|error| fail_at(file, &error, host))
        }
        codes => {
            if args.output.is_some() {
                warn(&cli::OUTPUT_IGNORED, host);
            }
            let outcomes =
                codes.iter().zip(1..).map(|(code, number)| check_one(&assignment, code, number, host));
            outcomes.max().unwrap_or(Outcome::INVALID_INPUT)
        }
    };
    if matches!(assignment, Assignment::Practice(None)) {
        host.print_error(&format!("{}: note: {}", assignment.name(), cli::QUESTIONS_UNCHECKED));
    }
    outcome
}

fn check_one(assignment: &Assignment, code: &str, number: usize, host: &mut dyn Host) -> Outcome {
    let location = format!("{}: code {number}", assignment.name());
    let checked = if !is_code(code) && host.read(code).is_ok() {
        Err(cli::one_file_at_a_time(code))
    } else {
        assignment.best([code]).unwrap_or_else(|| Err(cli::DAMAGED_CODE.to_string()))
    };
    match checked {
        Ok(grade) => {
            let verdict = if grade.is_full() { "ok" } else { "failed" };
            print_verdict(Some(&location), verdict, &grade.summary, host);
            if grade.lacks_lesson_name {
                host.print_error(&escape_control(&format!("{location}: note: {}", cli::LESSON_UNCHECKED)));
            }
            grade.outcome()
        }
        Err(error) => fail_at(&location, &error, host),
    }
}

/// Adds grades to a CSV file of names and codes, and prints the table or writes it to `output`.
fn check_table(
    assignment: &Assignment,
    file: &str,
    output: Option<&str>,
    host: &mut dyn Host,
) -> Result<Outcome, String> {
    let extension = output.and_then(|output| Path::new(output).extension()).unwrap_or_default();
    if BINARY_SPREADSHEETS.iter().any(|binary| extension.eq_ignore_ascii_case(binary)) {
        return Err(cli::OUTPUT_IS_CSV.to_string());
    }
    let bytes = host.read(file).map_err(|error| match error {
        ReadError::Missing => cli::NEITHER_CODE_NOR_FILE.to_string(),
        error => read_error_message(&error, cli::too_long(MAX_SCRIPT_BYTES)),
    })?;
    let mut table = Table::read(&bytes).ok_or_else(|| cli::NO_TABLE.to_string())?;
    if table.is_too_large() {
        return Err(cli::too_many_cells(MAX_CELLS));
    }
    if output.is_none() && table.is_legacy() {
        return Err(cli::LEGACY_TABLE.to_string());
    }
    if table.is_legacy() {
        // A legacy encoding cannot represent other languages, so use English.
        text::set_language(None);
    }
    let tally = table.add_grades(assignment).ok_or_else(|| cli::NO_CODES.to_string())?;
    match output {
        None => host.print(table.text().trim_end()),
        Some(output) => {
            host.write(output, &table.bytes()).map_err(|error| cli::not_written(output, &error))?;
            host.print(&escape_control(&cli::marks_written(output, tally.graded, tally.students)));
        }
    }
    Ok(tally.worst)
}
