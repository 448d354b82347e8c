//! Formats the commands of log entries, in full and abbreviated.

use crate::Label;
use raftglass_node::kv::{Command, Proposal, RequestTag};
use raftglass_raft::Payload;

/// Returns the command of a log entry as text, or “no-op”.
pub fn command(payload: &Payload) -> String {
    match payload {
        Payload::Noop => NOOP.to_string(),
        Payload::Command(bytes) => String::from_utf8_lossy(bytes).into_owned(),
    }
}

/// Abbreviates an entry's command for a narrow column: `set x 5` is `x=5`, `get x` is `x?`, `del x` is `−x`,
/// `incr x` is `x+1`, and `cas x 5 6` is `x:5→6`.
///
/// A text that only resembles a command, such as `x=7`, has no effect and is put in quotation marks.
///
/// A client's tag is omitted, and so are the quotation marks around a key or value. The text is truncated to a
/// [`display_width`] of `max_width`, and is empty if not even one character fits.
pub fn command_in_short(payload: &Payload, max_width: usize) -> String {
    let full = command(payload);
    let unquoted = unquoted_words(&full);
    let tagged = full.split_once(' ').filter(|(tag, _)| tag.parse::<RequestTag>().is_ok());
    let words: Vec<&str> = match &unquoted {
        Some(words) => words.iter().map(String::as_str).collect(),
        None => tagged.map_or(&*full, |(_, command)| command).split(' ').collect(),
    };
    let is_plain = |word: &&str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let short = match words[..] {
        // Plain words need no parser, which would be slow for every cell.
        _ if !words.iter().all(is_plain) && is_lookalike(&full) => format!("“{}”", words.join(" ")),
        ["set", key, value] => format!("{key}={value}"),
        ["get", key] => format!("{key}?"),
        ["del", key] => format!("−{key}"),
        ["incr", key] => format!("{key}+1"),
        ["cas", key, old, new] => format!("{key}:{old}→{new}"),
        _ if is_lookalike(&full) => format!("“{}”", words.join(" ")),
        _ => words.join(" "),
    };
    cut_to_width(short, max_width)
}

/// Returns the words of a valid command that contains quotation marks. Returns `None` if a word would be unreadable
/// without them: if it is empty, has a space at one end, or has a control character.
fn unquoted_words(text: &str) -> Option<Vec<String>> {
    if !text.contains('"') {
        return None;
    }
    let words = match text.parse::<Proposal>().ok()?.command {
        Command::Set { key, value } => vec!["set".into(), key, value],
        Command::Get { key } => vec!["get".into(), key],
        Command::Del { key } => vec!["del".into(), key],
        Command::Incr { key } => vec!["incr".into(), key],
        Command::Cas { key, old, new } => vec!["cas".into(), key, old, new],
    };
    let is_readable =
        |word: &String| !word.is_empty() && word.trim() == word && !word.contains(char::is_control);
    words.iter().all(is_readable).then_some(words)
}

/// Truncates a text as [`command_in_short`] does.
pub fn cut_to_width(short: String, max_width: usize) -> String {
    if display_width(&short) <= max_width {
        return short;
    }
    let fits = |end: &usize| short.get(..*end).is_some_and(|start| display_width(start) < max_width);
    let ends = short.char_indices().map(|(offset, letter)| offset + letter.len_utf8());
    ends.take_while(fits)
        .last()
        .and_then(|end| short.get(..end))
        .map_or_else(String::new, |start| format!("{start}…"))
}

/// Returns whether a text looks like a command or its abbreviation, although the key-value store rejects it.
fn is_lookalike(text: &str) -> bool {
    text.len() > 1 && text.contains([' ', '=', '+', '?', '−', '→', '←']) && text.parse::<Proposal>().is_err()
}

/// Returns the width of a text in characters of a monospace font. A Chinese character counts 5/3.
pub fn display_width(text: &str) -> usize {
    text.chars().map(|letter| if letter < '\u{2e80}' { 3 } else { 5 }).sum::<usize>().div_ceil(3)
}

/// Formats a key-value state in one line: `x=5 y=7`.
pub fn pairs_in_short<'a>(pairs: impl Iterator<Item = &'a (String, String)>) -> String {
    let pairs: Vec<String> = pairs.map(|(key, value)| format!("{key}={value}")).collect();
    if pairs.is_empty() { EMPTY.to_string() } else { pairs.join("  ") }
}

/// Shown for a state machine without any key-value pair.
pub const EMPTY: Label = label!("empty");

pub const NOOP: Label = label!("no-op");

#[cfg(test)]
mod tests {
    use super::*;

    fn short(command: &str) -> String {
        command_in_short(&Payload::Command(command.as_bytes().into()), 6)
    }

    #[test]
    fn abbreviates_commands() {
        for (command, shown) in [
            ("set x 5", "x=5"),
            ("get x", "x?"),
            ("del x", "−x"),
            ("incr x", "x+1"),
            ("cas x 5 6", "x:5→6"),
            ("set colour red", "colou…"),
            ("c1#3 incr x", "x+1"),
            ("c2#2 set x \"a b\"", "x=a b"),
            ("set x \"hi!\"", "x=hi!"),
            ("incr \"a b\"", "a b+1"),
            ("set x \"\"", "x=\"\""),
            ("hello", "hello"),
            ("x=7", "“x=7”"),
            ("c1#3 x+1", "“x+1”"),
            ("SET x 5", "“SET …"),
            ("set x = 5", "“set …"),
            ("set x \"5", "“set …"),
            ("set x -5", "x=-5"),
            ("set 名字 张三", "名字=…"),
            ("", ""),
        ] {
            assert_eq!(short(command), shown);
        }
        assert_eq!(command_in_short(&Payload::Noop, 5), NOOP.as_str());
        assert_eq!(command_in_short(&Payload::Noop, 1), "", "a lone ellipsis is omitted");
    }
}
