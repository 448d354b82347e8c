//! Recognizes a lesson that compares the terms of prepared logs, as Figure 7 of the paper does.

use raftglass_script::script::{Line, Step};
use raftglass_sim::Action;

/// The prepared logs of such a lesson. They have several terms, and their commands are only letters.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TermTable {
    /// The length of the longest log. Its columns keep their room when it is truncated.
    pub length: u64,
    /// Whether a text names an entry by its letter. The letters then stay wherever they fit.
    pub names_letters: bool,
}

impl TermTable {
    pub(super) fn of(lines: &[Line]) -> Option<TermTable> {
        let mut length = 0;
        let mut entries = Vec::new();
        let mut commands = Vec::new();
        let mut texts = Vec::new();
        for line in lines {
            match line {
                Line::Step { step: Step::Holds(_, disk), .. } => {
                    length = length.max(disk.log.len() as u64);
                    entries.extend(&disk.log);
                }
                Line::Step {
                    step:
                        Step::Act(
                            Action::Propose { command, .. }
                            | Action::Ask { command, .. }
                            | Action::AskAny { command, .. },
                        ),
                    ..
                } => commands.push(command),
                Line::Prose(text)
                | Line::Question(text)
                | Line::Reason(text)
                | Line::Guess { text, .. }
                | Line::Answer { text, .. } => texts.push(text),
                _ => {}
            }
        }
        commands.extend(entries.iter().filter_map(|entry| entry.command.as_ref()));
        let has_several_terms = entries.windows(2).any(|pair| pair[0].term != pair[1].term);
        if !has_several_terms || commands.iter().any(|command| command.len() != 1) {
            return None;
        }
        let is_named =
            |word: &str| word.len() == 1 && word != "a" && commands.iter().any(|command| *command == word);
        let is_separator = |letter: char| !letter.is_ascii_alphanumeric() && !matches!(letter, '\'' | '’');
        // Alone, "a" is usually the article.
        let names_letters = texts.iter().any(|text| {
            let words: Vec<&str> = text.split(is_separator).collect();
            words.iter().any(|word| is_named(word))
                || words.windows(2).any(|pair| matches!(pair, ["entry" | "Entry" | "command", "a"]))
        });
        Some(TermTable { length, names_letters })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_script::script::Script;

    #[test]
    fn letters_give_way_only_if_no_text_names_them() {
        let names_letters = |lines: &str| {
            let script = Script::parse(&format!("disk S1 holds term 2 log {lines}")).expect("a script");
            TermTable::of(&script.lines).map(|table| table.names_letters)
        };
        assert_eq!(names_letters("1:a 2:s\n> S1's log has a second term."), Some(false));
        assert_eq!(names_letters("1:a 2:b\n> Is b committed?"), Some(true));
        assert_eq!(names_letters("1:a 2:b\n> Entry a is old."), Some(true));
        assert_eq!(names_letters("1:a 1:b"), None);
        assert_eq!(names_letters("1:a 2:\"set x 1\""), None);
    }
}
