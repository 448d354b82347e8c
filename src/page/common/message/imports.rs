//! Messages about imported files and links, and the interface of the trace viewer, whose code is loaded
//! lazily.

use super::Msg;
use raftglass_raft::ServerId;
use raftglass_trace::{Note, Notes};
use raftglass_view::learn::script_start::TracedQuestion;
use std::cell::Cell;
use web_sys::File;
use yew::{Callback, Html};

/// A message about a file or link to import, handled by the `Inbox`.
pub enum ImportMsg {
    /// The URL's fragment has changed.
    HashChange,
    /// A file is being dragged over the page (`true`), or no longer (`false`).
    Dragging(bool),
    /// A file was chosen, dropped or pasted.
    File(File),
    /// The file that was open before a reload; `None` if the browser has lost it.
    Restored(Option<File>),
    /// Shows a notice that is dismissed when the next file or link arrives.
    Notice(String),
    /// Opens the example trace.
    OpenExample,
    /// A file was parsed as a trace.
    Parsed(File, Cell<Option<ParsedFile>>),
    /// A trace that is polled for changes has grown and was parsed again.
    Grown(Cell<Option<ParsedFile>>),
    CloseTrace,
    /// The tab has moved to another history entry, or another run was opened. Closes the trace.
    Navigated,
}

/// The result of parsing a file as a trace.
pub enum ParsedFile {
    Trace(Box<dyn TraceViewer>),
    /// A program's log output or the lab tester's annotations, and a viewer for them in case they belong to
    /// no open trace.
    Notes(Notes, Box<dyn TraceViewer>),
    /// A trace that cannot be read, with the error message.
    Unreadable(String),
    /// Not a trace, but possibly a run or a script.
    NotATrace,
    /// A file in an unknown format: neither a trace nor a run nor a script.
    UnknownFormat,
    /// The parser could not be loaded.
    NotFetched,
    Cancelled,
}

/// A viewer for a trace, or for a program's log output or the lab tester's annotations.
pub trait TraceViewer {
    /// Handles a message. Returns whether to render again.
    fn handle_message(&mut self, msg: TraceMsg) -> bool;
    /// Renders the viewer. `notices` are shown inside it while it covers the page.
    fn view(&self, notices: Html, on: &Callback<Msg>) -> Html;
    /// Attaches the lab tester's annotations to the test that they belong to.
    fn attach_notes(&mut self, notes: &Notes) -> AttachResult;
    fn into_state(self: Box<Self>) -> ViewerState;
    /// Restores the state of the previous viewer, after the watched file has grown.
    fn restore(&mut self, previous: ViewerState);
    /// Returns whether the viewer is a modal dialog over the whole page.
    fn covers_page(&self) -> bool;
}

/// The result of attaching log output or the lab tester's annotations to the open trace.
pub enum AttachResult {
    Attached,
    /// The annotations are the tester's, but belong to another test run.
    OtherRun,
    /// The file is unrelated to the trace, and needs its own viewer.
    Unrelated,
}

/// The viewer's selection and mode, which carry over to the next viewer when a polled file grows.
pub enum ViewerState {
    Trace {
        event_count: usize,
        has_fault: bool,
        test: usize,
        event: usize,
        filter: Option<ServerId>,
        mode: TraceMode,
        quiz_started: bool,
        notes: Vec<(usize, Vec<Note>)>,
    },
    Notes {
        first_failure: Option<usize>,
        from: usize,
    },
}

/// The way in which the trace viewer is displayed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TraceMode {
    /// A modal dialog over the whole page.
    Dialog,
    /// A sidebar beside a replay of the test on the page's own cluster.
    SideBySide,
    /// Only a bar, while the page asks questions about the trace.
    Quiz,
}

/// A message for the trace viewer.
#[derive(Clone, Copy, Debug)]
pub enum TraceMsg {
    SelectTest(usize),
    SelectEvent(usize),
    /// Selects an event that playback is passing.
    PassEvent(usize),
    /// Selects the next listed event, or the previous one.
    Step {
        forward: bool,
    },
    /// Lists only the events of this server, or all events for `None`.
    Filter(Option<ServerId>),
    SetMode(TraceMode),
    /// Shows an event of a test in the dialog.
    ShowEvent {
        test: usize,
        event: usize,
    },
    /// Shows the page of log lines or tester annotations that starts at this index.
    ShowNotes {
        from: usize,
    },
}

impl From<&TracedQuestion> for TraceMsg {
    /// Returns the message that shows the question's event in the trace viewer.
    fn from(question: &TracedQuestion) -> TraceMsg {
        let (test, event) = question.event_index;
        TraceMsg::ShowEvent { test, event }
    }
}
