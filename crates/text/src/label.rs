//! [`Label`], a translated text, and the macros `label!` and `t!`.

use super::catalogue;
use super::language::translated;
use super::placeholders::fill;
use std::fmt;
use std::ops::Deref;

/// A sentence or word in all languages. It dereferences to its text in the current one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Label {
    english: &'static str,
    place: u16,
}

impl Label {
    /// Called by `label!`. A missing translation is a compile error.
    pub(super) const fn new(english: &'static str) -> Label {
        Label { english, place: catalogue::place(english) }
    }

    /// The text in the current language.
    pub fn say(self) -> &'static str {
        translated(self.place).unwrap_or(self.english)
    }

    /// Fills the placeholders. The values come in the order in which the English first names them;
    /// `t!` checks that.
    pub(super) fn fill(&self, values: &[&dyn fmt::Display]) -> String {
        fill(self.english, self.say(), values)
    }
}

impl Deref for Label {
    type Target = str;

    fn deref(&self) -> &str {
        self.say()
    }
}

impl fmt::Display for Label {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.say())
    }
}

/// A [`Label`]: see the module [`text`](crate).
macro_rules! label {
    ($english:literal) => {{
        // A `const` item forces evaluation at compile time.
        const LABEL: $crate::Label = $crate::Label::new($english);
        LABEL
    }};
}

/// A sentence in the current language: see the module [`text`](crate).
macro_rules! t {
    ($english:literal) => {{
        static SENTENCE: $crate::Label = label!($english);
        SENTENCE.say()
    }};
    ($english:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {{
        static SENTENCE: $crate::Label = label!($english);
        const _: () = $crate::placeholders::assert_names($english, &[$(stringify!($name)),+]);
        SENTENCE.fill(&[$(&t!(@value $name $(= $value)?)),+])
    }};
    (@value $name:ident) => { $name };
    (@value $name:ident = $value:expr) => { $value };
}
