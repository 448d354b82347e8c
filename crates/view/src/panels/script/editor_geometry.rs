//! Text geometry for the script editor: positions of parse errors, and line widths.

use raftglass_script::script::{FoundText, ScriptError};
use raftglass_text::panels::scripts as text;

/// The size of a text in a monospace font.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Size {
    /// Number of lines. An empty text has one.
    pub lines: usize,
    /// Width of the longest line, in Latin characters.
    pub columns: usize,
}

impl Size {
    #[must_use]
    pub fn of(text: &str) -> Size {
        let columns = text.split('\n').map(columns).max().unwrap_or_default();
        Size { lines: text.split('\n').count(), columns }
    }
}

/// A line with a parse error, drawn behind the textarea. The text around the error only takes up space.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ErrorMark {
    /// The invisible text that positions the underline: the line breaks since the previous error, and this
    /// line up to the error.
    pub before: String,
    /// The text to underline; a space if the error is a missing token.
    pub wrong: String,
    pub rest: String,
    /// A short suggestion, shown after the line.
    pub hint: String,
}

impl ErrorMark {
    /// Returns the width of the line and its hint, in Latin characters.
    #[must_use]
    pub fn columns(&self) -> usize {
        let before = self.before.rsplit('\n').next().unwrap_or_default();
        let parts = [before, &self.wrong, &self.rest, &self.hint];
        parts.iter().map(|part| columns(part)).sum::<usize>() + HINT_GAP
    }
}

fn columns(text: &str) -> usize {
    let width = |character| match character {
        '\t' => 8,
        ..'\u{1100}' => 1,
        _ => 2,
    };
    text.chars().map(width).sum()
}

/// Gap between a script line and the hint for its parse error, in characters.
const HINT_GAP: usize = 2;

/// Returns the underlines and hints for a script's parse errors, to be drawn one after the other behind the
/// editor.
#[must_use]
pub fn error_marks(text: &str, errors: &[ScriptError]) -> Vec<ErrorMark> {
    let lines: Vec<&str> = text.split('\n').collect();
    let mut previous_line = 1;
    let mut marks = Vec::new();
    for error in errors {
        let line = lines.get(error.line.saturating_sub(1)).copied().unwrap_or_default();
        let (at, end) = byte_range(line, error);
        let newlines = "\n".repeat(error.line.saturating_sub(previous_line));
        let wrong = &line[at..end];
        marks.push(ErrorMark {
            before: newlines + &line[..at],
            wrong: if wrong.is_empty() { " ".to_owned() } else { wrong.to_owned() },
            rest: line[end..].to_owned(),
            hint: text::mistake_in_short(error),
        });
        previous_line = error.line;
    }
    marks
}

/// Returns the start and end of a parse error in the script `text`, in UTF-16 code units.
#[must_use]
pub fn selection(text: &str, error: &ScriptError) -> (usize, usize) {
    let before: usize =
        text.split('\n').take(error.line.saturating_sub(1)).map(|line| utf16_len(line) + 1).sum();
    let line = text.split('\n').nth(error.line.saturating_sub(1)).unwrap_or_default();
    let (at, end) = byte_range(line, error);
    (before + utf16_len(&line[..at]), before + utf16_len(&line[..end]))
}

fn utf16_len(text: &str) -> usize {
    text.encode_utf16().count()
}

/// Returns the start and end of a parse error in its line, in bytes.
fn byte_range(line: &str, error: &ScriptError) -> (usize, usize) {
    let at = byte_offset(line, error.error.column.saturating_sub(1));
    let length = match &error.error.found {
        FoundText::End => 0,
        FoundText::Text(found) => found.chars().count(),
    };
    (at, at + byte_offset(&line[at..], length))
}

/// Returns the byte offset of a character, or the text's length if the character is past the end.
fn byte_offset(text: &str, character: usize) -> usize {
    text.char_indices().nth(character).map_or(text.len(), |(at, _)| at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_script::script::Script;

    const TEXT: &str = "elect S1\n\n// 😀 é\ncrush S2\npropose 😀 \"a\"\nwait 5x";

    fn parse_errors(text: &str) -> Vec<ScriptError> {
        Script::parse(text).unwrap_err()
    }

    #[test]
    fn error_marks_align_with_the_text() {
        let errors = parse_errors(TEXT);
        assert_eq!(errors.len(), 3);
        let marks = error_marks(TEXT, &errors);
        let mut drawn = String::new();
        for (mark, error) in marks.iter().zip(&errors) {
            drawn += &mark.before;
            assert_eq!(drawn.split('\n').count(), error.line);
            assert_eq!(drawn.split('\n').next_back().unwrap().chars().count() + 1, error.error.column);
            drawn += &mark.wrong;
            drawn += &mark.rest;
            assert!(!mark.hint.is_empty());
        }
        let wrong: Vec<&str> = marks.iter().map(|mark| mark.wrong.as_str()).collect();
        assert_eq!(wrong, ["crush", "😀", "5x"]);
        assert_eq!(marks[0].hint, "crash?");
        assert_eq!(drawn, "\n\n\ncrush S2\npropose 😀 \"a\"\nwait 5x");
    }

    #[test]
    fn error_at_end_of_line_is_marked_with_a_space() {
        let marks = error_marks("crash", &parse_errors("crash"));
        assert_eq!((marks[0].before.as_str(), marks[0].wrong.as_str()), ("crash", " "));
    }

    #[test]
    fn selection_is_in_utf16_code_units() {
        let errors = parse_errors(TEXT);
        let utf16: Vec<u16> = TEXT.encode_utf16().collect();
        let selected: Vec<String> = errors
            .iter()
            .map(|error| selection(TEXT, error))
            .map(|(from, to)| String::from_utf16(&utf16[from..to]).unwrap())
            .collect();
        assert_eq!(selected, ["crush", "😀", "5x"]);
    }

    #[test]
    fn size_counts_lines_and_columns() {
        assert_eq!(Size::of(""), Size { lines: 1, columns: 0 });
        assert_eq!(Size::of("a\nbéc\n"), Size { lines: 3, columns: 3 });
        assert_eq!(Size::of("\ta\n领导者"), Size { lines: 2, columns: 9 });
    }
}
