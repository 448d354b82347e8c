//! A tokenizer for one script line that tracks its position for error messages.

use super::line_error::{Expected, FoundText, LineError};
use super::parser_expectations::ParseLog;
use super::quote;
use super::setting_value::Value;
use super::setting_value::number_up_to;
use raftglass_input::is_space;
use raftglass_raft::ServerId;
use raftglass_sim::MessageId;

/// A cursor over one script line.
#[derive(Clone, Copy)]
pub(crate) struct Reader<'a> {
    line: &'a str,
    /// Byte offset of the cursor, always on a character boundary.
    at: usize,
    /// Optional log of word positions and expected input, for completion and correction.
    log: Option<&'a ParseLog>,
    server_hook: Option<ServerHook<'a>>,
}

/// Gets each word in the place of a server, with the server that it names, and returns the server to use.
type ServerHook<'a> = &'a dyn Fn(Word<'_>, Option<ServerId>) -> Option<ServerId>;

/// A whitespace-delimited token and its position.
#[derive(Clone, Copy)]
pub(crate) struct Word<'a> {
    pub(crate) text: &'a str,
    /// Byte offset in the line.
    pub(crate) at: usize,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(line: &'a str) -> Reader<'a> {
        Reader { line, at: 0, log: None, server_hook: None }
    }

    /// Creates a reader that records word positions and expected input in `log`.
    pub(crate) fn with_log(line: &'a str, log: &'a ParseLog) -> Reader<'a> {
        Reader { line, at: 0, log: Some(log), server_hook: None }
    }

    pub(crate) fn with_server_hook(self, hook: ServerHook<'a>) -> Reader<'a> {
        Reader { server_hook: Some(hook), ..self }
    }

    /// Consumes the line up to the byte offset `end`, and returns that part without surrounding spaces.
    pub(crate) fn take_until(&mut self, end: usize) -> &'a str {
        let text = self.line.get(self.at..end).unwrap_or_default();
        self.at = end;
        text.trim_matches(is_space)
    }

    /// Records that `expected` would be accepted at the next word.
    pub(crate) fn note_expected(&self, expected: Expected) {
        self.note_expected_at(self.peek().at, expected);
    }

    /// Records that a token starts at byte offset `at`, for example the value in `name=value`.
    pub(crate) fn note_word_start(&self, at: usize) {
        if let Some(log) = self.log {
            log.word_starts.borrow_mut().push(at);
        }
    }

    fn note_expected_at(&self, at: usize, expected: Expected) {
        if let Some(log) = self.log {
            log.expectations.borrow_mut().push((at, expected));
        }
    }

    fn rest(&self) -> &'a str {
        self.line.get(self.at..).unwrap_or_default()
    }

    fn skip_spaces(&mut self) {
        let rest = self.rest();
        self.at += rest.len() - rest.trim_start_matches(is_space).len();
    }

    /// Consumes the next whitespace-delimited word, which is empty at the end of the line.
    pub(crate) fn word(&mut self) -> Word<'a> {
        self.skip_spaces();
        let at = self.at;
        let text = self.rest().split(is_space).next().unwrap_or_default();
        self.at += text.len();
        self.note_word_start(at);
        Word { text, at }
    }

    /// Returns the next word without consuming it.
    pub(crate) fn peek(&self) -> Word<'a> {
        let mut ahead = *self;
        ahead.word()
    }

    /// Consumes `prefix` if it comes next, even if no space follows it.
    pub(crate) fn prefix(&mut self, prefix: &str) {
        self.skip_spaces();
        if self.rest().starts_with(prefix) {
            self.at += prefix.len();
        }
    }

    /// Consumes the next word if it equals `wanted`, and returns whether it did.
    pub(crate) fn take(&mut self, wanted: &'static str) -> bool {
        let word = self.peek();
        let found = word.text == wanted;
        if found {
            self.word();
        } else {
            self.note_expected_at(word.at, Expected::Word(wanted));
        }
        found
    }

    /// Consumes the next word, and fails unless it equals `wanted`.
    pub(crate) fn expect(&mut self, wanted: &'static str) -> Result<(), LineError> {
        let word = self.word();
        if word.text == wanted { Ok(()) } else { Err(self.error(word, Expected::Word(wanted))) }
    }

    /// Parses an optional argument such as `nth=2`, whose value must be at least `min`. `name` includes the
    /// `=`. Returns `None` if the next word is not this argument.
    pub(crate) fn setting(&mut self, name: &'static str, min: u64) -> Result<Option<u64>, LineError> {
        let word = self.peek();
        let expected = Expected::Number { before: name, min, max: u64::MAX };
        if !word.text.starts_with(name) {
            self.note_expected_at(word.at, expected);
            return Ok(None);
        }
        let number = self.number(name, u64::MAX)?;
        if number >= min { Ok(Some(number)) } else { Err(self.error(word, expected)) }
    }

    /// Consumes a number and the delimiter `end` directly after it. Returns `None` if the next word has
    /// another form.
    pub(crate) fn number_before(&mut self, end: char) -> Option<u64> {
        self.skip_spaces();
        let (digits, _) = self.peek().text.split_once(end)?;
        let number = number_up_to(digits, u64::MAX)?;
        self.at += digits.len() + end.len_utf8();
        Some(number)
    }

    /// Parses a plain word or a quoted string.
    pub(crate) fn text(&mut self) -> Result<String, LineError> {
        let word = self.peek();
        if word.text.starts_with(quote::is_opening) {
            return self.quoted();
        }
        if quote::is_word(word.text) {
            self.word();
            return Ok(word.text.to_owned());
        }
        Err(self.error(word, Expected::Text))
    }

    /// Consumes the rest of the line, stripping one leading space.
    pub(crate) fn take_rest(&mut self) -> &'a str {
        let rest = self.rest();
        self.at += rest.len();
        rest.strip_prefix(' ').unwrap_or(rest)
    }

    /// Parses a server ID or `none`.
    pub(crate) fn server_or_none(&mut self) -> Result<Option<ServerId>, LineError> {
        if self.take("none") { Ok(None) } else { self.server().map(Some) }
    }

    /// Parses a number up to `max` with the prefix `before`.
    pub(crate) fn number(&mut self, before: &'static str, max: u64) -> Result<u64, LineError> {
        let word = self.word();
        let digits = word.text.strip_prefix(before);
        digits
            .and_then(|digits| number_up_to(digits, max))
            .ok_or_else(|| self.error(word, Expected::Number { before, min: 0, max }))
    }

    pub(crate) fn message(&mut self) -> Result<MessageId, LineError> {
        self.number("m", u64::MAX).map(MessageId)
    }

    /// Parses the next word as a setting's value, such as a duration or a range.
    pub(crate) fn value<T: Value + Default>(&mut self) -> Result<T, LineError> {
        let (word, mut value) = (self.word(), T::default());
        value.parse(word.text).map_err(|expected| self.error(word, expected))?;
        self.note_if_unitless(&value, word);
        Ok(value)
    }

    /// Records `word` in the log if it is a nonzero duration without a unit.
    pub(crate) fn note_if_unitless(&self, value: &dyn Value, word: Word<'_>) {
        if let Some(log) = self.log
            && value.is_duration()
            && word.text.ends_with(|last: char| last.is_ascii_digit())
            // Zero is the same in every unit.
            && word.text.contains(|digit: char| matches!(digit, '1'..='9'))
        {
            log.unitless.borrow_mut().push(word.at..word.at + word.text.len());
        }
    }

    /// Returns whether only whitespace remains.
    pub(crate) fn at_end(&self) -> bool {
        self.rest().trim_start_matches(is_space).is_empty()
    }

    pub(crate) fn server(&mut self) -> Result<ServerId, LineError> {
        let word = self.word();
        let number = word.text.strip_prefix('S').and_then(|digits| number_up_to(digits, u64::from(u8::MAX)));
        let named = number.and_then(|number| ServerId::new(u8::try_from(number).ok()?));
        let server = self.server_hook.map_or(named, |hook| hook(word, named));
        server.ok_or_else(|| self.error(word, Expected::Server))
    }

    /// Parses a quoted string, which must be followed by whitespace or the end of the line.
    pub(crate) fn quoted(&mut self) -> Result<String, LineError> {
        self.skip_spaces();
        self.note_word_start(self.at);
        let (text, length) = quote::read(self.rest())
            .map_err(|(offset, expected)| self.error(self.rest_at(self.at + offset), expected))?;
        self.at += length;
        if self.rest().starts_with(is_space) || self.rest().is_empty() {
            Ok(text)
        } else {
            Err(self.error(self.rest_at(self.at), Expected::Space))
        }
    }

    pub(crate) fn end(&mut self) -> Result<(), LineError> {
        self.skip_spaces();
        if self.rest().is_empty() { Ok(()) } else { Err(self.error(self.rest_at(self.at), Expected::End)) }
    }

    fn rest_at(&self, at: usize) -> Word<'a> {
        Word { text: self.line.get(at..).unwrap_or_default(), at }
    }

    /// Creates an error at byte offset `at` of `text`, which must be a suffix of the line.
    pub(crate) fn error_in(&self, text: &str, at: usize, expected: Expected) -> LineError {
        self.error(self.rest_at(self.line.len() - text.len() + at), expected)
    }

    pub(crate) fn error(&self, word: Word<'_>, expected: Expected) -> LineError {
        self.note_expected_at(word.at, expected);
        let before = self.line.get(..word.at).unwrap_or_default();
        LineError { column: before.chars().count() + 1, found: FoundText::text(word.text), expected }
    }
}

/// Returns whether `line` is a Markdown code fence.
#[doc(hidden)]
pub fn is_fence(line: &str) -> bool {
    let line = line.trim_start_matches(is_space);
    line.starts_with("```") || line.starts_with("~~~")
}
