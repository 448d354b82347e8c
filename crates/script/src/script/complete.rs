//! Autocompletion of script lines.
//!
//! Completion runs the real parser on the line and records the input that it expects where the last word
//! starts, so completions always agree with the grammar.

mod cluster_values;
mod example_values;

pub use cluster_values::CompletionContext;

use crate::script::syntax::line_error::Expected;
use crate::script::syntax::lines::Line;
use crate::script::syntax::parser_expectations::ParseLog;
use crate::script::syntax::reader::Reader;
use crate::script::syntax::setup::{SETUP_KEYWORD, value_of};
use crate::script::syntax::step::{MessageVerb, Step};
use example_values::Examples;
use raftglass_raft::ServerId;
use std::ops::Range;

/// A completion candidate for a partially typed script line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Offer {
    /// Byte range of the line that the completion replaces.
    pub place: Range<usize>,
    /// The replacement text.
    pub text: String,
    /// The category of the completion.
    pub sort: OfferKind,
}

impl Offer {
    /// Returns the separator to insert after the completion: a space, or nothing after `name=`.
    #[must_use]
    pub fn space(&self) -> &'static str {
        if ends_with_setting_name(&self.text) { "" } else { " " }
    }
}

/// Returns whether `line` ends with `name=`, as opposed to an operator such as `>=`.
fn ends_with_setting_name(line: &str) -> bool {
    line.strip_suffix('=').is_some_and(|name| name.ends_with(|last: char| last.is_ascii_alphanumeric()))
}

/// The category of a completion candidate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OfferKind {
    /// A command: the first word of a line.
    Command(&'static str),
    /// A keyword in any later position.
    Word(&'static str),
    /// The name of a setting, completed as `name=`.
    Setting(&'static str),
    /// A server ID.
    Server(ServerId),
    /// The description that identifies a message in flight, such as `AppendEntries S1 S3 term=4 prev=2`.
    Message,
    /// An example value, such as a number or a duration.
    Value,
}

/// Returns the completions at the byte offset `cursor` of `line`, best first.
///
/// Text after the cursor is ignored, and the partially typed word is matched as a case-insensitive prefix.
/// The result is empty if `cursor` is not on a character boundary.
#[must_use]
pub fn complete(line: &str, cursor: usize, context: &CompletionContext) -> Vec<Offer> {
    let Some(line) = line.get(..cursor) else { return Vec::new() };
    let start = last_word_start(line);
    let (before, prefix) = line.split_at(start);
    let completer = Completer { before, prefix, context };
    let mut found = completer.messages();
    for expected in expected_at_end(before) {
        for offer in completer.offers_for(expected) {
            if !found.iter().any(|known: &Offer| known.text == offer.text) {
                found.push(offer);
            }
        }
    }
    found
}

/// Returns the byte offset of the word being completed, which is the end of the line after a space, a colon
/// or `name=`.
fn last_word_start(line: &str) -> usize {
    let at_word_start = line.is_empty() || line.ends_with([' ', ':']) || ends_with_setting_name(line);
    parse_with_log(line).last_word_start(|at| at < line.len() || (at_word_start && at == line.len()))
}

/// Returns the input that the parser accepts at the end of `line`.
fn expected_at_end(line: &str) -> Vec<Expected> {
    parse_with_log(line).expected_at(line.len())
}

fn parse_with_log(line: &str) -> ParseLog {
    let log = ParseLog::default();
    let mut reader = Reader::with_log(line, &log);
    // Parse errors are ignored: the log records the expected input.
    if reader.at_end() {
        Step::read(&mut reader).ok();
        Reader::with_log(line, &log).note_expected(Expected::Word(SETUP_KEYWORD));
    } else {
        Line::read(&mut reader).ok();
    }
    log
}

/// Generates the completions for one position in a line.
struct Completer<'a> {
    before: &'a str,
    /// The partially typed word.
    prefix: &'a str,
    context: &'a CompletionContext,
}

impl Completer<'_> {
    fn offers_for(&self, expected: Expected) -> Vec<Offer> {
        match expected {
            Expected::OneOf(words) => words.iter().flat_map(|word| self.word(word)).collect(),
            Expected::Word(word) => self.word(word),
            Expected::Server => self.servers(),
            other => self.values(self.examples().for_expected(other)),
        }
    }

    fn examples(&self) -> Examples<'_> {
        Examples { before: self.before, prefix: self.prefix, context: self.context }
    }

    fn word(&self, word: &'static str) -> Vec<Offer> {
        let is_setting = self.before.trim_start().starts_with(SETUP_KEYWORD) && self.before.ends_with(' ');
        match word {
            "S1" => self.servers(),
            "c1" => self.values(self.examples().for_expected(Expected::Number {
                before: "c",
                min: 1,
                max: u64::MAX,
            })),
            name if is_setting && value_of(name, &self.context.setup).is_some() => {
                let text = format!("{name}=");
                let already_set = self.before.contains(&format!(" {text}"));
                if already_set {
                    Vec::new()
                } else {
                    self.offer(text, OfferKind::Setting(name)).into_iter().collect()
                }
            }
            word => {
                let first = self.before.trim_start().is_empty();
                let sort = if first { OfferKind::Command(word) } else { OfferKind::Word(word) };
                self.offer(word.to_owned(), sort).into_iter().collect()
            }
        }
    }

    fn servers(&self) -> Vec<Offer> {
        let servers = (1..=self.context.setup.servers).filter_map(ServerId::new);
        servers.filter_map(|server| self.offer(server.to_string(), OfferKind::Server(server))).collect()
    }

    fn values(&self, values: Vec<String>) -> Vec<Offer> {
        values.into_iter().filter_map(|value| self.offer(value, OfferKind::Value)).collect()
    }

    /// Completes the name of a message in flight after a verb such as `drop`. A completion replaces all text
    /// after the verb.
    fn messages(&self) -> Vec<Offer> {
        let (line, words) = (format!("{}{}", self.before, self.prefix), self.before.trim_start());
        let verb = MessageVerb::ALL
            .into_iter()
            .map(|it| it.verb().word())
            .find(|verb| words.starts_with(&format!("{verb} ")));
        let Some(verb) = verb else { return Vec::new() };
        let start = line.len() - line.trim_start().len() + verb.len() + 1;
        let prefix = line[start..].to_lowercase();
        let names = self.context.messages.iter().filter(|name| name.to_lowercase().starts_with(&prefix));
        let offer =
            |name: &String| Offer { place: start..line.len(), text: name.clone(), sort: OfferKind::Message };
        names.map(offer).collect()
    }

    /// Creates a completion if `text` starts with the typed prefix, ignoring case.
    fn offer(&self, text: String, sort: OfferKind) -> Option<Offer> {
        let is_match = text.to_lowercase().starts_with(&self.prefix.to_lowercase());
        let start = self.before.len();
        is_match.then(|| Offer { place: start..start + self.prefix.len(), text, sort })
    }
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests;
