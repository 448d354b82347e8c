//! Commands as people type them. What is proposed and what the log holds is read as it stands, the same on all servers.

use super::command::Verb;
use super::proposal::Proposal;
use super::words::Quoted;
use raftglass_input::{closing_quotes, half_width, is_invisible, is_space};

/// The command that somebody means who types on a phone or with an input method: `Set x “hello world”`, `ｓｅｔ x 5`. `None`
/// for a text that means what it says, or nothing at all. Keys and values stay as they are.
///
/// ```
/// # mod raftglass { pub use raftglass_node::kv; }
/// use raftglass::kv;
///
/// assert_eq!(kv::as_meant("Set x “hello world”").as_deref(), Some("set x \"hello world\""));
/// assert_eq!(kv::as_meant("set x 5"), None);
/// assert_eq!(kv::as_meant("crash S1"), None);
/// ```
#[must_use]
pub fn as_meant(text: &str) -> Option<String> {
    let is_command = |text: &str| text.parse::<Proposal>().is_ok();
    // An apostrophe can be part of a value; the quotes of a phone are what its keyboard has.
    let keeps = |opening: char| is_command(text) && matches!(opening, '\'' | '`' | '‘' | '’' | '‚' | '＇');
    let mut meant = String::new();
    let (_, mut rest) = apart(text);
    while let Some(first) = rest.chars().next() {
        let quoted = if keeps(first) { None } else { quoted(rest) };
        let (word, length) = match quoted {
            Some((inside, length)) => (Quoted(inside).to_string(), length),
            None => {
                let length =
                    if first == '"' { quotation(rest) } else { rest.find(is_apart).unwrap_or(rest.len()) };
                (rest[..length].to_owned(), length)
            }
        };
        match verb(&word).filter(|_| meant.is_empty()) {
            Some(verb) => meant.push_str(verb.name()),
            None => meant.push_str(&word),
        }
        let (space, after) = apart(&rest[length..]);
        meant.push_str(&space);
        rest = after;
    }
    (meant != text && is_command(&meant)).then_some(meant)
}

/// What separates a word from the next one, and what comes then.
fn apart(text: &str) -> (String, &str) {
    let rest = text.trim_start_matches(is_apart);
    let space: String =
        text[..text.len() - rest.len()].chars().filter(|letter| letter.is_whitespace()).collect();
    let is_seen = !space.is_empty() || rest.is_empty() || rest.len() == text.len();
    (if is_seen { space } else { " ".to_owned() }, rest)
}

fn is_apart(letter: char) -> bool {
    letter.is_whitespace() || is_space(letter) || is_invisible(letter)
}

/// What stands at the beginning between other quotes than `"`, and how long it is with them.
fn quoted(text: &str) -> Option<(&str, usize)> {
    let opening = text.chars().next().filter(|opening| *opening != '"')?;
    let signs = closing_quotes(opening)?;
    let inside = &text[opening.len_utf8()..];
    let ends = |(at, sign): &(usize, char)| {
        signs.contains(sign) && inside[at + sign.len_utf8()..].chars().next().is_none_or(is_apart)
    };
    let (at, sign) = inside.char_indices().find(ends)?;
    Some((&inside[..at], opening.len_utf8() + at + sign.len_utf8()))
}

/// How long a text in double quotes is, with them.
fn quotation(text: &str) -> usize {
    let mut escaped = false;
    let end = text.char_indices().skip(1).find(|(_, letter)| {
        let ends = *letter == '"' && !escaped;
        escaped = *letter == '\\' && !escaped;
        ends
    });
    end.map_or(text.len(), |(at, _)| at + 1)
}

fn verb(word: &str) -> Option<Verb> {
    let plain = word.chars().map(half_width).collect::<String>().to_ascii_lowercase();
    Verb::ALL.into_iter().find(|verb| verb.name() == plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_are_taken_as_they_are_meant() {
        for (typed, meant) in [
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
            assert_eq!(as_meant(typed).as_deref(), Some(meant), "{typed}");
        }
    }

    #[test]
    fn what_can_be_read_or_means_nothing_stays() {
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
            assert_eq!(as_meant(text), None, "{text}");
        }
    }
}
