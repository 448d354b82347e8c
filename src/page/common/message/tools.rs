//! Messages to the tools: dialogs, context menus, presenter mode, the host page.

use super::Selection;
use crate::page::common::browser::RunSlot;
use crate::page::common::dom::clipboard::CopyResult;
use crate::page::common::dom::generated_file::File;
use raftglass_node::store::StorageError;
use raftglass_sim::Micros;
use raftglass_view::embedding::embed_code::Embedding;
use raftglass_view::embedding::presenter_keys::Press;
use raftglass_view::share::grading::Table;
use raftglass_view::share::storyboard::Form;
use raftglass_view::stage::menu_placement::Area;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::Element;

/// The changed options of the dialog that generates the HTML for embedding the page.
pub struct EmbedMsg(pub Rc<Embedding>);

/// A file whose download may have been blocked, for the fallback dialog.
pub struct FileMsg(pub Rc<File>);

/// A message for the connection to the host page, which embeds this page in an iframe.
#[derive(Clone, Copy, Debug)]
pub enum HostMsg {
    /// The host page has made a call.
    Called,
    /// The browser is idle, so a long-running call can continue.
    ContinueCall,
    /// A timer has fired. Checks whether the iframe is visible while the host page's script lines run.
    CheckVisibility,
    /// This key was pressed in the slides that show the figure.
    SlideKey(&'static str),
}

#[derive(Clone, Debug)]
pub enum MenuMsg {
    Open(MenuAnchor),
    OpenAtSelection,
    Close,
}

/// The subject of a context menu (a server, message, link or log entry), and its position in the viewport.
#[derive(Clone, Debug)]
pub struct MenuAnchor {
    pub subject: Selection,
    pub area: Area,
    /// The element that gets the focus back when the menu closes.
    pub opener: Option<Element>,
}

pub enum PaletteMsg {
    Run(String),
}

pub enum GradesMsg {
    Open(Cell<Option<Table>>),
    /// Makes the row with this number the header, or none for 0, and grades again.
    ChooseHeader(usize),
    /// Adds a column to the students' columns or removes it, and grades again.
    ToggleColumn(usize),
    /// Switches whether codes of another key are graded with the current one, and grades again.
    ToggleCurrentKey,
    /// More rows have been graded, or all of them.
    Progressed,
    Save,
}

pub enum StoryboardMsg {
    Form(Form),
    /// More steps have been drawn, or all of them.
    Progressed,
    /// The preview's frame has loaded its document.
    Loaded,
    Print,
    Save,
}

pub enum SvgExportMsg {
    /// Chooses the animation, or the still picture.
    Animate(bool),
    /// Sets the start and end of the animation.
    Range(Micros, Micros),
    /// Sets only the start; `None` if its field has no valid time.
    From(Option<Micros>),
    /// Sets only the end.
    To(Option<Micros>),
    /// The drawing of the preview has advanced, or is finished.
    Progressed,
    Save,
}

#[derive(Clone, Copy, Debug)]
pub enum PresenterMsg {
    Toggle,
    Press(Press),
}

pub enum ShareMsg {
    /// More of the run has been exported, or all of it.
    Progressed,
    Copy,
    Copied(CopyResult),
    /// Switches between the link to the open task and that to the user's own run of it.
    ToggleAttempt,
    Save,
    /// Opens the dialog, and saves the file as soon as it is ready.
    Download,
    /// Saves the open task or run as a web page.
    SavePage,
    /// Saves the web app as one file, without content.
    SaveApp,
    /// A page was saved or could not be packed. Either text is for the user.
    PageSaved(Result<String, String>),
    /// Saves a run from a link or file in this browser's storage.
    SaveInBrowser,
    /// The new run ID and lock for `SaveInBrowser` are ready, or the storage is unavailable.
    RunSlot(Cell<Option<Result<RunSlot, StorageError>>>),
}
