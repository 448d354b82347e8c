//! Example values for autocompletion: common values, and values taken from the simulated cluster.

use super::CompletionContext;
use crate::script::syntax::keyword::{Keyword, TextArgument, Verb};
use crate::script::syntax::line_error::Expected;
use crate::script::syntax::quote;
use crate::script::syntax::reader::Reader;
use crate::script::syntax::setup::value_of;

/// Generates example values for autocompletion at one position in a script line.
pub(super) struct Examples<'a> {
    pub(super) before: &'a str,
    pub(super) prefix: &'a str,
    pub(super) context: &'a CompletionContext,
}

const DURATIONS: [&str; 5] = ["10ms", "50ms", "150ms", "500ms", "2s"];
const RANGES: [&str; 4] = ["5..15ms", "20..50ms", "150..300ms", "0..0ms"];
const UNITS: [&str; 3] = ["ms", "s", "us"];
const OPERATORS: [&str; 5] = [">=", "<=", "!=", ">", "<"];

impl Examples<'_> {
    /// Returns example values for `expected`. The result is empty for keywords.
    pub(super) fn for_expected(&self, expected: Expected) -> Vec<String> {
        match expected {
            Expected::Number { before, min, max } => self.numbers(before, min, max),
            Expected::Duration => self.with_current_value(self.durations()),
            Expected::Range => self.with_current_value(self.ranges()),
            Expected::Quoted => self.quoted(),
            Expected::Text => self.texts(),
            Expected::Entry => entries(1),
            Expected::EntryOfTerm { min } => [entries(min), vec![min.to_string()]].concat(),
            Expected::Wait => [self.durations(), vec!["3 events".to_owned()]].concat(),
            Expected::Comparison => {
                let operators = OPERATORS.iter().map(|operator| (*operator).to_owned());
                self.numbers("", 0, u64::MAX).into_iter().chain(operators).collect()
            }
            _ => Vec::new(),
        }
    }

    fn numbers(&self, before: &str, min: u64, max: u64) -> Vec<String> {
        let in_range = self.context.numbers.iter().filter(|number| (min.max(1)..=max).contains(*number));
        let numbers = in_range.map(|number| format!("{before}{number}")).collect();
        if before.is_empty() { self.with_current_value(numbers) } else { numbers }
    }

    /// Prepends the setting's current value if the value of `name=` or `dial name` is being completed.
    fn with_current_value(&self, values: Vec<String>) -> Vec<String> {
        let name = self.before.rsplit(' ').next().and_then(|word| word.strip_suffix('='));
        let dial = self.before.trim().strip_prefix("dial ");
        let current = name.or(dial).and_then(|name| value_of(name, &self.context.setup));
        current.into_iter().chain(values).collect()
    }

    /// Returns the typed digits with each unit, or common durations if no number has been typed.
    fn durations(&self) -> Vec<String> {
        if is_number(self.prefix) { with_units(self.prefix) } else { DURATIONS.map(str::to_owned).to_vec() }
    }

    fn ranges(&self) -> Vec<String> {
        let (min, max) = self.prefix.split_once("..").unwrap_or((self.prefix, ""));
        match (is_number(min), is_number(max)) {
            (true, true) => with_units(self.prefix),
            (true, false) if max.is_empty() => {
                let double = min.parse::<u64>().unwrap_or(0).saturating_mul(2);
                vec![format!("{min}..{double}ms")]
            }
            _ => RANGES.map(str::to_owned).to_vec(),
        }
    }

    fn quoted(&self) -> Vec<String> {
        let mut words = self.before.split_whitespace();
        let texts = match (words.next(), words.nth(1)) {
            (Some(verb), _) if Keyword::text_argument(verb) == TextArgument::Key => self.keys(),
            (Some(verb), Some("set" | "remove")) if verb == Verb::Disk.word() => {
                vec!["state".to_owned(), "log/1".to_owned()]
            }
            _ => self.commands(),
        };
        texts.iter().map(|text| quote::quoted(text)).chain(self.closed_string()).collect()
    }

    fn commands(&self) -> Vec<String> {
        let key = self.keys().swap_remove(0);
        ["set x 5".to_owned(), format!("get {key}"), "incr n".to_owned(), format!("del {key}")].to_vec()
    }

    /// Returns the known keys, or `x` if there are none.
    fn keys(&self) -> Vec<String> {
        let keys: Vec<String> = self.context.keys.iter().cloned().collect();
        if keys.is_empty() { vec!["x".to_owned()] } else { keys }
    }

    fn texts(&self) -> Vec<String> {
        let last = self.before.trim_end().rsplit([' ', ':']).next();
        let texts = match last {
            Some("key") => self.keys(),
            Some("answered") => ["ok", "5"].map(str::to_owned).to_vec(),
            Some(word) if let Some(text) = example_sentence(word) => vec![text],
            _ => vec!["5".to_owned()],
        };
        texts.iter().map(|text| quote::Text(text).to_string()).chain(self.closed_string()).collect()
    }

    /// Returns the partially typed word with a closing quote appended, or `None` unless it is an unterminated
    /// string.
    fn closed_string(&self) -> Option<String> {
        let open = self.prefix.starts_with('"') && quote::read(self.prefix).is_err();
        let closed = format!("{}\"", self.prefix);
        (open && self.prefix.len() > 1 && quote::read(&closed).is_ok()).then_some(closed)
    }
}

/// Returns the sentence in the example of the step `word`, if it takes one.
fn example_sentence(word: &str) -> Option<String> {
    let keyword @ Keyword::Step(_) = Keyword::of(word)? else { return None };
    if Keyword::text_argument(word) != TextArgument::Sentence {
        return None;
    }
    Reader::new(keyword.example().strip_prefix(word)?).text().ok()
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.len() < 10 && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn with_units(digits: &str) -> Vec<String> {
    UNITS.iter().map(|unit| format!("{digits}{unit}")).collect()
}

/// Returns example log entries of `term` in script syntax, such as `2:noop`.
fn entries(term: u64) -> Vec<String> {
    [format!("{term}:a"), format!("{term}:\"set x 5\""), format!("{term}:noop")].to_vec()
}
