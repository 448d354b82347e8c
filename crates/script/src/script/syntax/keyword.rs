//! The table of the words that start a script line.

use std::fmt;

/// The meaning of the text among a keyword's arguments, which error messages and completions depend on.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TextArgument {
    /// A text for the reader, directly after the keyword.
    Sentence,
    /// A client's command, after a server or a client.
    Command,
    /// A key to read, after a server or a client.
    Key,
    /// No text, or none of these.
    Other,
}

/// Defines [`Keyword`] and an enum for each group. A row has the word, an example line and the [`TextArgument`].
macro_rules! keywords {
    ($($(#[$doc:meta])+ $group:ident($name:ident) { $($variant:ident = $word:literal, $example:literal, $text:ident;)+ })+) => {
        /// The first word of a script line.
        #[derive(Clone, Copy)]
        #[doc(hidden)]
        pub enum Keyword {
            $($group($name),)+
        }

        impl Keyword {
            pub(crate) const WORDS: &[&str] = &[$($($word,)+)+];

            #[doc(hidden)]
            pub fn of(word: &str) -> Option<Keyword> {
                None$(.or($name::of(word).map(Keyword::$group)))+
            }

            pub(crate) fn example(self) -> &'static str {
                match self {
                    $($(Keyword::$group($name::$variant) => $example,)+)+
                }
            }

            /// Returns the text argument of `word`, which need not be a keyword.
            pub(crate) fn text_argument(word: &str) -> TextArgument {
                Keyword::of(word).map_or(TextArgument::Other, |keyword| match keyword {
                    $($(Keyword::$group($name::$variant) => TextArgument::$text,)+)+
                })
            }
        }

        $($(#[$doc])+
        #[derive(Clone, Copy)]
        #[doc(hidden)]
        pub enum $name {
            $($variant,)+
        }

        impl $name {
            pub(crate) const WORDS: &[&str] = &[$($word,)+];

            pub(crate) fn of(word: &str) -> Option<$name> {
                let position = $name::WORDS.iter().position(|known| *known == word)?;
                Some([$($name::$variant,)+][position])
            }

            pub(crate) const fn word(self) -> &'static str {
                $name::WORDS[self as usize]
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.word())
            }
        })+
    };
}

// In the order in which error messages and completions list them.
keywords! {
    /// The keyword of a step that is not an action.
    Step(StepWord) {
        Elect = "elect", "elect S1", Other;
        Wait = "wait", "wait 50ms", Other;
        Mark = "mark", "mark here", Sentence;
        Expect = "expect", "expect S1 leader", Other;
        Link = "link", "link S1 S2 50ms", Other;
    }
    /// The keyword of an action. Each except `Disk` has the name of its variant of `Action`.
    Action(Verb) {
        Propose = "propose", r#"propose S1 "set x 5""#, Command;
        Timeout = "timeout", "timeout S1", Other;
        Crash = "crash", "crash S1", Other;
        Restart = "restart", "restart S1", Other;
        Reload = "reload", "reload S1", Other;
        ReloadAll = "reload-all", "reload-all", Other;
        Drop = "drop", "drop m17", Other;
        Disconnect = "disconnect", "disconnect S1", Other;
        Connect = "connect", "connect S1", Other;
        Ask = "ask", r#"ask c1 "set x 5""#, Command;
        Cut = "cut", "cut S1 S2", Other;
        Heal = "heal", "heal S1 S2", Other;
        HealAll = "heal-all", "heal-all", Other;
        Partition = "partition", "partition S1 S2 | S3", Other;
        SlowLink = "slow", "slow S1 S2 20..50ms", Other;
        Duplicate = "duplicate", "duplicate m17", Other;
        Hold = "hold", "hold m17", Other;
        Release = "release", "release m17", Other;
        Pause = "pause", "pause S1", Other;
        Resume = "resume", "resume S1", Other;
        Freeze = "freeze", "freeze S1", Other;
        Thaw = "thaw", "thaw S1", Other;
        SetTimer = "timer", "timer S1 150ms", Other;
        Transfer = "transfer", "transfer S1 S2", Other;
        Read = "read", r#"read S1 "x""#, Key;
        AskRead = "ask-read", r#"ask-read c1 "x""#, Key;
        AskAny = "ask-any", r#"ask-any c1 "set x 5""#, Command;
        Turn = "dial", "dial latency 5..15ms", Other;
        Disk = "disk", "disk S1 wipe", Other;
    }
    /// The keyword of the line that starts a run.
    Setup(SetupWord) {
        Raftglass = "raftglass", "raftglass servers=3", Other;
    }
    /// The keyword of a line that works only in a script. Completion and the command palette never offer it.
    Line(LineWord) {
        Answer = "answer", r#"answer "It votes for S3" when S2 vote S3"#, Sentence;
        Because = "because", r#"because "A server has one vote per term.""#, Sentence;
        Show = "show", "show S1", Other;
        Goal = "goal", r#"goal "Elect S3" when S3 leader"#, Sentence;
        Hint = "hint", r#"hint "Who votes for S3?""#, Sentence;
        Forbid = "forbid", "forbid crash", Other;
        Button = "button", "button write", Other;
        Press = "press", "press write", Other;
        Hide = "hide", "hide terms", Other;
        AnyOrder = "any-order", "any-order", Other;
    }
}

/// All words that can start a step.
pub(crate) const STEP_WORDS: &[&str] = Keyword::WORDS.split_at(StepWord::WORDS.len() + Verb::WORDS.len()).0;

#[cfg(test)]
mod tests {
    use super::Keyword;
    use crate::script::Line;

    #[test]
    fn each_example_starts_with_its_keyword_and_is_printed_as_written() {
        for word in Keyword::WORDS {
            let example = Keyword::of(word).expect("a keyword").example();
            assert_eq!(example.split(' ').next(), Some(*word));
            assert_eq!(Line::parse(example).map(|line| line.to_string()).as_deref(), Ok(example));
        }
    }
}
