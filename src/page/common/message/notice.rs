//! [`Notice`], a warning at the top of the page.

use raftglass_raft::ServerSet;
use raftglass_text::{self as text, Label};
use yew::AttrValue;

/// A warning that stays until it is dismissed. All but [`Notice::Sentence`] are translated when they are rendered.
#[derive(Clone, PartialEq, Debug)]
pub enum Notice {
    /// The web server has a newer version of the page.
    Outdated,
    /// A lazily loaded part of the page could not be fetched.
    NotFetched,
    /// The storage had no space for a write. The label names what was not saved.
    StorageFull(Label),
    /// These servers cannot start, because their disks are missing or damaged.
    UnreadableDisks(ServerSet),
    /// A fixed text, without a button.
    Label(Label),
    /// A formatted text, without a button.
    Sentence(AttrValue),
}

impl Notice {
    /// Returns the text to show.
    pub fn text(&self) -> AttrValue {
        match self {
            Notice::Outdated => text::OUTDATED.into(),
            Notice::NotFetched => text::LATER_NOT_FETCHED.into(),
            Notice::StorageFull(consequence) => text::not_saved(&text::STORAGE_IS_FULL, *consequence).into(),
            Notice::UnreadableDisks(servers) => text::refused_disks(*servers).into(),
            Notice::Label(label) => (*label).into(),
            Notice::Sentence(sentence) => sentence.clone(),
        }
    }
}

impl From<Label> for Notice {
    fn from(label: Label) -> Notice {
        Notice::Label(label)
    }
}

impl From<String> for Notice {
    fn from(sentence: String) -> Notice {
        Notice::Sentence(sentence.into())
    }
}
