//! Text geometry for the script editor: where parse errors are, and how wide lines are.

use raftglass_script::script::{FoundText, ScriptError};
use raftglass_text::scripts as words;

/// The size of a text in a monospace font.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Size {
    /// An empty text has one line.
    pub lines: usize,
    /// How wide its longest line is, in Latin characters.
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
    /// The line breaks since the previous mark, and this line up to the error.
    pub before: String,
    /// The text to underline; a space where something is missing.
    pub wrong: String,
    pub rest: String,
    /// A short suggestion, shown after the line.
    pub hint: String,
}

impl ErrorMark {
    /// The width of the line and its hint.
    #[must_use]
    pub fn columns(&self) -> usize {
        let before = self.before.rsplit('\n').next().unwrap_or_default();
        let parts = [before, &self.wrong, &self.rest, &self.hint];
        parts.iter().map(|part| columns(part)).sum::<usize>() + HINT_GAP
    }
}

fn columns(text: &str) -> usize {
    let wide = |character| match character {
        '\t' => 8,
        ..'\u{1100}' => 1,
        _ => 2,
    };
    text.chars().map(wide).sum()
}

/// The characters between a line and its hint.
const HINT_GAP: usize = 2;

/// The marks for a text's errors, to be drawn one after the other.
#[must_use]
pub fn error_marks(text: &str, mistakes: &[ScriptError]) -> Vec<ErrorMark> {
    let lines: Vec<&str> = text.split('\n').collect();
    let mut drawn = 1;
    let mut marks = Vec::new();
    for mistake in mistakes {
        let line = lines.get(mistake.line.saturating_sub(1)).copied().unwrap_or_default();
        let (at, end) = byte_range(line, mistake);
        let ends = "\n".repeat(mistake.line.saturating_sub(drawn));
        let wrong = &line[at..end];
        marks.push(ErrorMark {
            before: ends + &line[..at],
            wrong: if wrong.is_empty() { " ".to_owned() } else { wrong.to_owned() },
            rest: line[end..].to_owned(),
            hint: words::mistake_in_short(mistake),
        });
        drawn = mistake.line;
    }
    marks
}

/// An error's range in the text, in UTF-16 code units.
#[must_use]
pub fn selection(text: &str, mistake: &ScriptError) -> (usize, usize) {
    let before: usize =
        text.split('\n').take(mistake.line.saturating_sub(1)).map(|line| utf16_len(line) + 1).sum();
    let line = text.split('\n').nth(mistake.line.saturating_sub(1)).unwrap_or_default();
    let (at, end) = byte_range(line, mistake);
    (before + utf16_len(&line[..at]), before + utf16_len(&line[..end]))
}

fn utf16_len(text: &str) -> usize {
    text.encode_utf16().count()
}

/// An error's range in its line, in bytes.
fn byte_range(line: &str, mistake: &ScriptError) -> (usize, usize) {
    let at = byte_offset(line, mistake.error.column.saturating_sub(1));
    let length = match &mistake.error.found {
        FoundText::End => 0,
        FoundText::Text(found) => found.chars().count(),
    };
    (at, at + byte_offset(&line[at..], length))
}

/// The text's length for a character past its end.
fn byte_offset(text: &str, character: usize) -> usize {
    text.char_indices().nth(character).map_or(text.len(), |(at, _)| at)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_script::script::Script;

    const TEXT: &str = "elect S1\n\n// 😀 é\ncrush S2\npropose 😀 \"a\"\nwait 5x";

    fn mistakes(text: &str) -> Vec<ScriptError> {
        Script::parse(text).unwrap_err()
    }

    #[test]
    fn what_is_drawn_behind_stands_at_the_same_lines_and_columns() {
        let mistakes = mistakes(TEXT);
        assert_eq!(mistakes.len(), 3);
        let marks = error_marks(TEXT, &mistakes);
        let mut drawn = String::new();
        for (mark, mistake) in marks.iter().zip(&mistakes) {
            drawn += &mark.before;
            assert_eq!(drawn.split('\n').count(), mistake.line);
            assert_eq!(drawn.split('\n').next_back().unwrap().chars().count() + 1, mistake.error.column);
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
    fn a_mistake_at_a_lines_end_is_a_space() {
        let marks = error_marks("crash", &mistakes("crash"));
        assert_eq!((marks[0].before.as_str(), marks[0].wrong.as_str()), ("crash", " "));
    }

    #[test]
    fn a_mistake_is_selected_as_browsers_count() {
        let mistakes = mistakes(TEXT);
        let utf16: Vec<u16> = TEXT.encode_utf16().collect();
        let selected: Vec<String> = mistakes
            .iter()
            .map(|mistake| selection(TEXT, mistake))
            .map(|(from, to)| String::from_utf16(&utf16[from..to]).unwrap())
            .collect();
        assert_eq!(selected, ["crush", "😀", "5x"]);
    }

    #[test]
    fn a_text_is_as_large_as_its_lines() {
        assert_eq!(Size::of(""), Size { lines: 1, columns: 0 });
        assert_eq!(Size::of("a\nbéc\n"), Size { lines: 3, columns: 3 });
        assert_eq!(Size::of("\ta\n领导者"), Size { lines: 2, columns: 9 });
    }
}
