//! [`Label`], a translated text, and the macros `label!` and `t!`.

use super::catalogue;
use super::language::translated;
use super::placeholders::fill;
use std::fmt;
use std::ops::Deref;

/// A translatable text. Dereferences to its text in the current language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Label {
    english: &'static str,
    index: u16,
}

impl Label {
    /// Creates a label from its English text; called by `label!`. A missing translation is a compile error.
    pub(crate) const fn new(english: &'static str) -> Label {
        Label { english, index: catalogue::index_of(english) }
    }

    /// Returns the text in the current language.
    pub fn as_str(self) -> &'static str {
        translated(self.index).unwrap_or(self.english)
    }

    /// Fills the placeholders. `values` must be in order of first appearance in the English text; `t!` checks
    /// this.
    pub(crate) fn fill(&self, values: &[&dyn fmt::Display]) -> String {
        fill(self.english, self.as_str(), values)
    }
}

impl Deref for Label {
    type Target = str;

    fn deref(&self) -> &str {
        self.as_str()
    }
}

impl fmt::Display for Label {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// Creates a translatable [`Label`] from an English string literal. A missing translation is a compile error.
macro_rules! label {
    ($english:literal) => {{
        // A `const` item forces evaluation at compile time.
        const LABEL: $crate::Label = $crate::Label::new($english);
        LABEL
    }};
}

/// Translates an English sentence into the current language and fills in its `{name}` placeholders, like
/// `format!`.
macro_rules! t {
    ($english:literal) => {{
        static SENTENCE: $crate::Label = label!($english);
        SENTENCE.as_str()
    }};
    ($english:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {{
        static SENTENCE: $crate::Label = label!($english);
        const _: () = $crate::i18n::placeholders::assert_names($english, &[$(stringify!($name)),+]);
        SENTENCE.fill(&[$(&t!(@value $name $(= $value)?)),+])
    }};
    (@value $name:ident) => { $name };
    (@value $name:ident = $value:expr) => { $value };
}
