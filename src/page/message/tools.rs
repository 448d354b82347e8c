//! Messages to the tools: dialogs, context menus, presenter mode, the host page.

use super::Selection;
use super::take_once::TakeOnce;
use crate::page::browser::RunSlot;
use crate::page::dom::clipboard::CopyResult;
use crate::page::dom::file::File;
use raftglass_node::store::StorageError;
use raftglass_view::kit::embedding::Embedding;
use raftglass_view::kit::first_things::FirstThing;
use raftglass_view::kit::menu::Area;
use raftglass_view::kit::presenter_keys::Press;
use std::rc::Rc;
use web_sys::Element;

/// The embed dialog's options have changed to these.
#[derive(Debug)]
pub struct EmbedMsg(pub Rc<Embedding>);

/// A file may not have been saved.
#[derive(Debug)]
pub struct FileMsg(pub Rc<File>);

#[derive(Clone, Copy, Debug)]
pub enum FirstThingsMsg {
    Try(FirstThing),
    /// Hides the list, also for later visits.
    Dismiss,
    /// Shows what is left to try, when the introduction ends.
    Show,
}

/// Messages for the connection to the host page, which has this one in a frame.
#[derive(Clone, Copy, Debug)]
pub enum HostMsg {
    /// The host page has called.
    Called,
    /// The browser is idle: a long call can continue.
    Work,
    /// A timer: checks whether the host's script lines run in a visible frame.
    Look,
}

#[derive(Clone, Debug)]
pub enum MenuMsg {
    Open(MenuAnchor),
    OpenAtSelection,
    Close,
}

/// What a context menu is for, and where that is in the viewport.
#[derive(Clone, Debug)]
pub struct MenuAnchor {
    pub subject: Selection,
    pub area: Area,
    /// Gets the focus back when the menu closes.
    pub opener: Option<Element>,
}

#[derive(Debug)]
pub enum PaletteMsg {
    Run(String),
}

#[derive(Debug)]
pub enum PictureMsg {
    /// The picture's start and end, in milliseconds of the run.
    Range(u64, u64),
    Save,
}

#[derive(Clone, Copy, Debug)]
pub enum PresenterMsg {
    Toggle,
    Press(Press),
}

#[derive(Debug)]
pub enum ShareMsg {
    /// Prepares the next slice of the run.
    GatherMore,
    Copy,
    Copied(CopyResult),
    Save,
    /// Keeps a run from a link or file in this browser's storage.
    Keep,
    /// The storage for `Keep` is ready, or has failed.
    RunSlot(TakeOnce<Result<RunSlot, StorageError>>),
}
