//! Stores the user's Figure 2 in localStorage, where all tabs share it.

use crate::page::common::browser;
use raftglass_view::panels::rules::figure::Figure;
use std::cell::RefCell;
use std::sync::Arc;

/// A stored figure. Changing a rule in the panel does not touch the exercise.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Slot {
    Panel,
    Exercise,
}

/// The text that this tab last saw in the storage, and the figure that it has saved or loaded since. The two
/// differ if the storage is blocked or full.
type Cached = (Option<Arc<str>>, Option<Figure>);

thread_local! {
    static CACHE: RefCell<[Cached; 2]> = const { RefCell::new([(None, None), (None, None)]) };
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
        let stored = browser::preference(self.key());
        CACHE.with_borrow_mut(|cache| {
            let (text, figure) = &mut cache[self as usize];
            if *text != stored {
                (*figure, *text) = (stored.as_deref().map(Figure::read), stored);
            }
            figure.clone()
        })
    }

    pub fn save(self, figure: &Figure) {
        browser::set_preference(self.key(), &figure.to_text());
        let cached = (browser::preference(self.key()), Some(figure.clone()));
        CACHE.with_borrow_mut(|cache| cache[self as usize] = cached);
    }
}
