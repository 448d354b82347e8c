//! Stores the user's Figure 2 in localStorage, where all tabs share it.

use crate::page::common::browser;
use raftglass_view::panels::rules::figure::Figure;

/// A stored figure. Changing a rule in the panel does not touch the exercise.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Slot {
    Panel,
    Exercise,
}

impl Slot {
    fn key(self) -> &'static str {
        match self {
            Slot::Panel => "rules-panel",
            Slot::Exercise => "rules",
        }
    }

    /// Returns the figure that any tab has saved last, if there is one.
    pub fn load(self) -> Option<Figure> {
        browser::preference(self.key()).as_deref().map(Figure::read)
    }

    pub fn save(self, figure: &Figure) {
        browser::save_progress(self.key(), &figure.to_text());
    }
}
