//! Normalizes commands typed by users. Proposals and log entries are always parsed verbatim, so that all
//! servers agree.

use super::command::Verb;
use super::proposal::Proposal;
use super::tokenizer::Quoted;
use raftglass_input::{closing_quotes, half_width, is_invisible, is_space};

/// Normalizes a command typed on a phone or with an input method, such as `Set x “hello world”` or `ｓｅｔ x 5`.
/// Fixes the verb, quotation marks and invisible separators, and preserves keys and values.
///
/// Returns `None` if the text needs no change, or is not a valid command even after normalization.
///
/// ```
/// # mod raftglass { pub use raftglass_node::kv; }
/// use raftglass::kv;
///
/// assert_eq!(kv::normalize("Set x “hello world”").as_deref(), Some("set x \"hello world\""));
/// assert_eq!(kv::normalize("set x 5"), None);
/// assert_eq!(kv::normalize("crash S1"), None);
/// ```
#[must_use]
pub fn normalize(text: &str) -> Option<String> {
    let is_command = |text: &str| text.parse::<Proposal>().is_ok();
    // An apostrophe can be part of a value, so keep it if the command already parses. Curly double quotes
    // come from the phone's keyboard.
    let keeps_quote =
        |opening: char| is_command(text) && matches!(opening, '\'' | '`' | '‘' | '’' | '‚' | '＇');
    let mut normalized = String::new();
    let (_, mut rest) = split_separator(text);
    while let Some(first) = rest.chars().next() {
        let quoted = if keeps_quote(first) { None } else { parse_quoted(rest) };
        let (word, length) = match quoted {
            Some((inside, length)) => (Quoted(inside).to_string(), length),
            None => {
                let length = if first == '"' {
                    double_quoted_len(rest)
                } else {
                    rest.find(is_separator).unwrap_or(rest.len())
                };
                (rest[..length].to_owned(), length)
            }
        };
        match parse_verb(&word).filter(|_| normalized.is_empty()) {
            Some(verb) => normalized.push_str(verb.name()),
            None => normalized.push_str(&word),
        }
        let (space, after) = split_separator(&rest[length..]);
        normalized.push_str(&space);
        rest = after;
    }
    (normalized != text && is_command(&normalized)).then_some(normalized)
}

/// Splits `text` into its leading white space, with invisible characters removed, and the rest. A purely
/// invisible separator between two words becomes a space.
fn split_separator(text: &str) -> (String, &str) {
    let rest = text.trim_start_matches(is_separator);
    let space: String = text[..text.len() - rest.len()].chars().filter(|c| c.is_whitespace()).collect();
    let is_visible = !space.is_empty() || rest.is_empty() || rest.len() == text.len();
    (if is_visible { space } else { " ".to_owned() }, rest)
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || is_space(c) || is_invisible(c)
}

/// If `text` starts with a string in quotation marks other than `"`, returns its contents and its length in
/// bytes including the marks.
fn parse_quoted(text: &str) -> Option<(&str, usize)> {
    let opening = text.chars().next().filter(|opening| *opening != '"')?;
    let closing_marks = closing_quotes(opening)?;
    let inside = &text[opening.len_utf8()..];
    let is_closing = |(at, mark): &(usize, char)| {
        closing_marks.contains(mark) && inside[at + mark.len_utf8()..].chars().next().is_none_or(is_separator)
    };
    let (at, mark) = inside.char_indices().find(is_closing)?;
    Some((&inside[..at], opening.len_utf8() + at + mark.len_utf8()))
}

/// Returns the length in bytes of the double-quoted string at the start of `text`, including the quotes.
fn double_quoted_len(text: &str) -> usize {
    let mut escaped = false;
    let end = text.char_indices().skip(1).find(|(_, c)| {
        let is_closing = *c == '"' && !escaped;
        escaped = *c == '\\' && !escaped;
        is_closing
    });
    end.map_or(text.len(), |(at, _)| at + 1)
}

fn parse_verb(word: &str) -> Option<Verb> {
    let plain = word.chars().map(half_width).collect::<String>().to_ascii_lowercase();
    Verb::ALL.into_iter().find(|verb| verb.name() == plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn normalizes_typed_commands() {
        for (typed, expected) in [
            ("SET x 5", "set x 5"),
            ("ｓｅｔ　x　５", "set　x　５"),
            ("set x “hello world”", "set x \"hello world\""),
            ("set x “hi”", "set x hi"),
            ("set x 'hello world'", "set x \"hello world\""),
            ("cas x 「a b」 „c d“", "cas x \"a b\" \"c d\""),
            ("incr x\u{200b}", "incr x"),
            ("Set x \"A  “b”\"", "set x \"A  “b”\""),
            ("\u{feff}Incr  x ", "incr  x "),
        ] {
            assert_eq!(normalize(typed).as_deref(), Some(expected), "{typed}");
        }
    }

    #[test]
    fn returns_none_for_valid_or_unfixable_text() {
        for text in [
            "set x 5",
            "set  x 5 ",
            "set x don't",
            "set x 'hi'",
            "set Set “",
            "set x \"a  b\"",
            "",
            "   ",
            "crash S1",
            "Set x",
            "set x a b",
            "\"",
            "“",
        ] {
            assert_eq!(normalize(text), None, "{text}");
        }
    }
}
