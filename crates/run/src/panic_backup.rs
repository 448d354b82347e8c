//! A shared text copy of the record, which stays readable after a panic.

use raftglass_script::script;
use raftglass_sim::{Placed, Record};
use std::cell::RefCell;
use std::rc::Rc;

/// The open run's record as text: the setup line, then one line per action. Clones share the same text, so
/// the page can still show and save the run after a panic.
#[derive(Clone, Debug, Default)]
pub struct RecordText(Rc<RefCell<String>>);

impl RecordText {
    /// Formats `record` as text.
    #[must_use]
    pub fn of(record: &Record) -> RecordText {
        RecordText(Rc::new(RefCell::new(print(record))))
    }

    /// Replaces the text with that of `record`.
    pub(super) fn replace(&self, record: &Record) {
        self.0.replace(print(record));
    }

    /// Returns a copy of the current text. Returns `None` only if a panic occurred while a line was being
    /// appended.
    #[must_use]
    pub fn read(&self) -> Option<String> {
        Some(self.0.try_borrow().ok()?.clone())
    }

    /// Returns the length of the text in bytes.
    pub(super) fn len(&self) -> usize {
        self.0.borrow().len()
    }

    /// Appends an action's line, and returns the previous length of the text in bytes.
    pub(super) fn append(&self, placed: &Placed) -> usize {
        let line = script::print_line(placed);
        let mut text = self.0.borrow_mut();
        let before = text.len();
        text.push('\n');
        text.push_str(&line);
        before
    }

    /// Truncates the text to `length` bytes.
    pub(super) fn truncate(&self, length: usize) {
        self.0.borrow_mut().truncate(length);
    }
}

fn print(record: &Record) -> String {
    let mut text = script::print_setup(record.setup());
    for placed in record.actions().iter() {
        text.push('\n');
        text.push_str(&script::print_line(placed));
    }
    text
}
