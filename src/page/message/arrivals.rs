//! Messages about incoming files and links, and the interface of the trace viewer, whose code is loaded lazily.

use super::Msg;
use super::take_once::TakeOnce;
use raftglass_raft::ServerId;
use raftglass_trace::{Note, Notes};
use web_sys::File;
use yew::{Callback, Html};

/// Messages for the inbox.
#[derive(Debug)]
pub enum ArrivalMsg {
    HashChange,
    /// Whether a file is dragged over the page.
    Dragging(bool),
    /// A file was chosen, dropped or pasted.
    File(File),
    /// The file that was open before a reload; `None` if the browser has lost it.
    Restored(Option<File>),
    /// A notice that is dismissed when the next file or link arrives.
    Notice(String),
    /// Opens the example trace.
    Example,
    /// A file was parsed as a trace.
    Read(File, TakeOnce<Contents>),
    /// A watched trace has grown and was parsed again.
    Grown(TakeOnce<Contents>),
    CloseTrace,
    /// The tab went to another history entry, or another run was opened: closes the trace.
    Navigated,
}

/// The result of parsing a file as a trace.
pub enum Contents {
    Trace(Box<dyn OpenTrace>),
    /// A program's prints or a tester's notes, and their viewer in case they belong to no open trace.
    Notes(Notes, Box<dyn OpenTrace>),
    /// A trace that cannot be read, and why.
    Unreadable(String),
    /// No trace, but perhaps a run or a script.
    NoTrace,
    /// Neither a trace nor a run nor a script.
    Foreign,
    /// The parser could not be loaded.
    NotFetched,
    Cancelled,
}

/// The viewer of a trace or of notes.
pub trait OpenTrace {
    /// Returns whether to render again.
    fn react(&mut self, msg: TraceMsg) -> bool;
    /// `notices` are shown inside of the viewer while it covers the page.
    fn view(&self, notices: Html, on: &Callback<Msg>) -> Html;
    fn attach_notes(&mut self, notes: &Notes) -> AttachResult;
    fn into_state(self: Box<Self>) -> ViewerState;
    /// Takes over from the viewer of the same file when it was shorter.
    fn restore(&mut self, before: ViewerState);
    /// Whether it is a modal dialog over the whole page.
    fn covers(&self) -> bool;
}

pub enum AttachResult {
    Attached,
    /// They are a tester's notes of another run.
    OtherRun,
    /// They need a viewer of their own.
    Unrelated,
}

/// What is carried over to the next viewer when a watched file grows.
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

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TraceMode {
    /// A modal dialog over the whole page.
    Dialog,
    /// Beside the same run on the page's own cluster.
    SideBySide,
    /// Only a bar, while the page asks questions about the trace.
    Quiz,
}

/// Messages for the viewer.
#[derive(Clone, Copy, Debug)]
pub enum TraceMsg {
    SelectTest(usize),
    SelectEvent(usize),
    /// Selects the event nearest to a time, in milliseconds from the test's start.
    Seek(u64),
    /// Selects the next listed event, or the previous one.
    Step {
        later: bool,
    },
    /// Lists only the events of this server, or all again.
    ToggleFilter(ServerId),
    Mode(TraceMode),
    /// Shows an event of a test in the dialog.
    Place {
        test: usize,
        event: usize,
    },
    /// Pages through notes: shows those from this one on.
    Notes {
        from: usize,
    },
}
