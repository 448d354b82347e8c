//! Server names for the ring and the logs, which also show traces of other Rafts that name their servers differently.

use std::rc::Rc;

/// Replaces `S1`, `S2` and so on in a sentence. It is a closure so that the code for traces stays in its lazily loaded part.
type Replace = Rc<dyn Fn(&str) -> String>;

/// Maps the page's server names (`S1`, `S2`, …) to the names to display. The default leaves them unchanged.
/// Equality compares the mapping function by identity.
#[derive(Clone, Default)]
pub struct Names(Option<Replace>);

impl PartialEq for Names {
    fn eq(&self, other: &Names) -> bool {
        match (&self.0, &other.0) {
            (Some(one), Some(other)) => Rc::ptr_eq(one, other),
            (one, other) => one.is_none() && other.is_none(),
        }
    }
}

impl Names {
    pub fn new(replace: Replace) -> Names {
        Names(Some(replace))
    }

    /// Replaces `S1`, `S2` and so on in a sentence with the servers' display names.
    #[must_use]
    pub fn substitute(&self, sentence: String) -> String {
        match &self.0 {
            Some(replace) => replace(&sentence),
            None => sentence,
        }
    }
}
