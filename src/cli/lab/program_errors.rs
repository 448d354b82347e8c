//! Formats the details of a program's failure: its last input, its answer and its standard error.

use crate::cli::error_formatting::escape_control;
use raftglass_lab::{Failure, NoAnswer, ProgramFailure, ProgramFault};
use raftglass_text::{lab as text, seconds};

/// Maximum number of characters shown of a line sent to or received from the program.
const MAX_LINE_CHARS: usize = 500;

/// Describes a failure of the program: its last input, its response and its standard error.
pub(super) fn program_failure_details(failure: &Failure) -> Vec<String> {
    let Failure::Program(failure) = failure else { return Vec::new() };
    let ProgramFailure { time, given, fault, printed: stderr, .. } = &**failure;
    let answer = match fault {
        ProgramFault::Mistake(answer, _)
        | ProgramFault::Silence(NoAnswer::HalfALine(answer, _) | NoAnswer::Unasked(answer)) => {
            Some(text::answer(&truncate(answer)))
        }
        ProgramFault::Silence(_) => None,
    };
    let given = (!matches!(fault, ProgramFault::Silence(NoAnswer::NotStarted(_))))
        .then(|| text::given(&seconds(time.0), &truncate(given)));
    let lines = given.into_iter().chain(answer);
    let mut lines: Vec<String> = lines.map(|line| format!("  {}", escape_control(&line))).collect();
    lines.extend(stderr_excerpt(stderr));
    lines
}

/// Formats the last lines of a program's standard error, with stack traces shortened.
pub(super) fn stderr_excerpt(stderr: &str) -> Vec<String> {
    let (mut frames, mut is_in_goroutine, mut last) = (0, false, Vec::new());
    for line in stderr.lines().filter(|line| !line.trim().is_empty()) {
        // Many languages print the error first and the stack trace after it, so keep only the top frames.
        let is_frame = ["at ", "from "].iter().any(|prefix| line.trim_start().starts_with(prefix));
        // In Go, all lines after this header are stack frames.
        is_in_goroutine |= line.starts_with("goroutine ") && line.ends_with("]:");
        frames = if is_frame || is_in_goroutine { frames + 1 } else { 0 };
        if frames <= 2 + usize::from(is_in_goroutine) {
            last.push(line);
        }
    }
    last.drain(..last.len().saturating_sub(8));
    let lines =
        last.iter().map(|line| format!("    {}", escape_control(&truncate(&line.replace('\t', "    ")))));
    let heading = (!last.is_empty()).then(|| format!("  {}", text::PRINTED));
    heading.into_iter().chain(lines).collect()
}

/// Shortens a line of a program to a length that can be shown.
pub(super) fn truncate(line: &str) -> String {
    if line.chars().count() <= MAX_LINE_CHARS {
        line.to_owned()
    } else {
        line.chars().take(MAX_LINE_CHARS).chain(['…']).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stderr_excerpt_keeps_error_and_shortens_stack_trace() {
        let frames: String = (0..20).map(|line| format!("\tat run (raft.js:{line})\n")).collect();
        let lines = stderr_excerpt(&format!("ReferenceError: term is not defined\n{frames}\nNode.js v20\n"));
        let expected = [
            "    ReferenceError: term is not defined",
            "        at run (raft.js:0)",
            "        at run (raft.js:1)",
            "    Node.js v20",
        ];
        assert_eq!(lines.get(1..), Some(&expected.map(str::to_owned)[..]));
        let frames = "main.run()\n\traft.go:7 +0x1d\n".repeat(10);
        let lines = stderr_excerpt(&format!("panic: index out of range\n\ngoroutine 1 [running]:\n{frames}"));
        assert_eq!((lines[1].trim(), lines[4].trim()), ("panic: index out of range", "raft.go:7 +0x1d"));
    }
}
