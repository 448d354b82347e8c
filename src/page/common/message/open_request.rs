//! Requests to open a run: the run's source, and what starts in it. A later request cancels an earlier one.

use super::{Msg, ScriptProblem};
use crate::page::common::browser::{KeepReplaced, Opened, ProgressCallback, RunInOtherTab, UnreadableRun};
use raftglass_run::RunId;
use raftglass_sim::{Setup, World};
use raftglass_text::Label;
use raftglass_view::learn::script_start::{Launch, Placement, ScriptStart, Task};
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;
use yew::Callback;

/// A request to open a run. A later request cancels it.
#[derive(Clone)]
pub struct OpenRequest {
    pub source: RunSource,
    pub options: OpenOptions,
}

/// The source of the run that an [`OpenRequest`] opens.
#[derive(Clone)]
pub enum RunSource {
    /// The run that a visit to the page's URL starts with, ignoring any link in the fragment.
    Visit,
    /// The shared run in the URL's fragment.
    Link,
    /// The run in the file that was dropped before the application started.
    File,
    New(Rc<Setup>),
    /// The run for the script in the URL: the stored run of an embedded page that has an ID, or else a new
    /// one.
    UrlScript(Rc<Setup>),
    /// A new run that replaces the task's saved run with this ID.
    Replace(RunId, Rc<Setup>),
    /// The saved run of a task, which continues in it.
    Continue(RunId, Rc<Setup>),
    /// The user's own run, to which leaving a task returns.
    Own,
    /// A run that is saved in this browser.
    Saved(RunId),
    /// A run that another tab had open when it was requested.
    OtherTab(RunInOtherTab, Access),
    /// A new run that starts with the disks of an unreadable run.
    FromDisks(UnreadableRun),
    /// A saved run that is replayed although it exceeds the event limit.
    TooLong(UnreadableRun),
    /// A source that is known only after a fetch. The open run stays until then.
    Fetched(Fetch),
    /// No run. Only cancels the pending request.
    Cancel,
}

/// The change to the page's URL and the tab's history when a run opens.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum UrlChange {
    /// No change: the history entry already describes the run.
    Keep,
    /// Removes the open task from the current history entry, and keeps the link in its fragment.
    KeepLink,
    /// A new history entry without the task, if one is open. Otherwise no change.
    LeaveTask,
    /// A new history entry for a task. Holds its query parameter, such as `lesson=figure-8`, or `None` for a
    /// custom task, whose script the URL already names.
    Push(Option<String>),
    /// Puts a task's query parameter into the current history entry; `None` removes the task.
    Replace(Option<String>),
}

impl UrlChange {
    /// Returns the change when a task starts.
    pub fn for_task(task: &Task) -> UrlChange {
        match task {
            // Questions about a trace share the trace viewer's history entry.
            Task::Question(posed) if !posed.traced.is_empty() => UrlChange::Replace(None),
            _ => UrlChange::Push(task.url_parameter()),
        }
    }
}

/// The way to open a run that another tab has locked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Access {
    /// Opens the run itself, if the other tab has released it.
    Original,
    /// Opens a copy under a new ID.
    Copy,
    /// Opens the saved state in memory, without writing it back.
    View,
}

/// The options that apply to a run once it has been opened.
#[derive(Clone)]
pub struct OpenOptions {
    /// Whether the run starts playing.
    pub autoplay: bool,
    /// Whether to show the introduction, if the run is new.
    pub starts_introduction: bool,
    /// The script to play, if the run is new or its task continues in it.
    pub script: Option<Rc<ScriptStart>>,
    pub url: UrlChange,
    /// The condition under which the stored run that this one replaces is kept.
    pub keep_replaced: KeepReplaced,
    /// The callback that receives the outcome of opening the run, at most once.
    pub reply: Option<Reply>,
}

pub type Reply = Rc<dyn Fn(Outcome)>;

/// The outcome of a request to open a run, as reported to its sender.
#[derive(Clone, Copy)]
pub enum Outcome<'a> {
    Open(&'a World),
    /// A later request has cancelled this one.
    Replaced,
    Failed(&'a ScriptProblem),
}

impl OpenRequest {
    /// Creates a request with the default options, under which the run starts playing.
    pub fn new(source: RunSource) -> OpenRequest {
        OpenRequest { source, options: OpenOptions::default() }
    }

    /// Creates a request whose source is determined by an asynchronous `fetch`.
    pub fn fetched<F: Future<Output = OpenStepResult> + 'static>(
        fetch: impl Fn(Ticket) -> F + 'static,
    ) -> OpenRequest {
        OpenRequest::new(RunSource::Fetched(Rc::new(move |ticket| Box::pin(fetch(ticket)))))
    }

    /// Makes a request for a new task replace the saved run `run` in the same history entry, if a run is
    /// given. Other requests are returned unchanged.
    pub fn replacing(mut self, run: Option<RunId>) -> OpenRequest {
        if let (Some(run), RunSource::New(setup)) = (run, &self.source) {
            self.source = RunSource::Replace(run, setup.clone());
            return self.in_current_entry();
        }
        self
    }

    /// Makes a request for a task use the current history entry instead of adding one.
    pub fn in_current_entry(mut self) -> OpenRequest {
        self.options.url = match self.options.url {
            UrlChange::Push(None) => UrlChange::Keep,
            UrlChange::Push(parameter) => UrlChange::Replace(parameter),
            other => other,
        };
        self
    }

    pub fn with_url(mut self, url: UrlChange) -> OpenRequest {
        self.options.url = url;
        self
    }

    /// Returns a copy of the request for a retry, without the reply callback.
    pub fn retry(&self) -> OpenRequest {
        self.with_source(self.source.clone())
    }

    /// Returns a request with the same options for another source, without the reply callback.
    pub fn with_source(&self, source: RunSource) -> OpenRequest {
        OpenRequest { source, options: OpenOptions { reply: None, ..self.options.clone() } }
    }
}

impl From<ScriptStart> for OpenRequest {
    fn from(start: ScriptStart) -> OpenRequest {
        let url = start.task.as_ref().map_or(UrlChange::LeaveTask, UrlChange::for_task);
        OpenRequest {
            source: RunSource::New(Rc::new(start.script.setup())),
            options: OpenOptions { script: Some(Rc::new(start)), url, ..OpenOptions::default() },
        }
    }
}

impl From<Launch> for OpenRequest {
    fn from(Launch { start, run }: Launch) -> OpenRequest {
        match run {
            Placement::New => start.into(),
            Placement::Replace(run) => OpenRequest::from(start).replacing(Some(run)),
            Placement::Continue(run) => OpenRequest {
                source: RunSource::Continue(run, Rc::new(start.script.setup())),
                ..start.into()
            },
        }
    }
}

impl From<ScriptStart> for Msg {
    fn from(start: ScriptStart) -> Msg {
        OpenRequest::from(start).into()
    }
}

impl From<OpenRequest> for Msg {
    fn from(request: OpenRequest) -> Msg {
        Msg::Open(Box::new(request))
    }
}

impl Default for OpenOptions {
    fn default() -> OpenOptions {
        OpenOptions {
            autoplay: true,
            starts_introduction: false,
            script: None,
            url: UrlChange::LeaveTask,
            keep_replaced: KeepReplaced::IfBranched,
            reply: None,
        }
    }
}

impl OpenOptions {
    /// Passes the outcome to the reply callback, unless that has been called already.
    pub fn report(&mut self, outcome: Outcome) {
        if let Some(reply) = self.reply.take() {
            reply(outcome);
        }
    }
}

/// A cancellation token. Only the most recently issued ticket is current.
#[derive(Clone, Debug, Default)]
pub struct Ticket {
    number: u32,
    last: Rc<Cell<u32>>,
}

impl Ticket {
    /// Issues a ticket, which cancels all earlier ones.
    pub fn next(&self) -> Ticket {
        let number = self.last.get().wrapping_add(1);
        self.last.set(number);
        Ticket { number, last: self.last.clone() }
    }

    /// Returns whether no later ticket has been issued.
    pub fn is_current(&self) -> bool {
        self.number == self.last.get()
    }

    /// Returns a callback that updates the progress bar, and returns `false` once the ticket is cancelled.
    pub fn progress_callback(&self, label: Label, on: &Callback<Msg>) -> ProgressCallback {
        let (ticket, on) = (self.clone(), on.clone());
        Rc::new(move |done, total| {
            let is_current = ticket.is_current();
            if is_current && total > 0 {
                on.emit(Msg::Progress(ticket.clone(), label, (done, total)));
            }
            is_current
        })
    }
}

/// The asynchronous first step of opening a run, such as fetching a script. It may check its ticket to stop
/// early.
pub type Fetch = Rc<dyn Fn(Ticket) -> Fetching>;

/// A future for the result of an asynchronous step of opening a run.
pub type Fetching = Pin<Box<dyn Future<Output = OpenStepResult>>>;

/// The result of an asynchronous step of opening a run.
pub enum OpenStepResult {
    /// The request to continue with, which inherits the reply callback.
    Next(OpenRequest),
    Opened(Opened),
    /// No run is opened. Holds the errors to show, if any.
    Aborted(Vec<ScriptProblem>),
    /// The code that opens the run could not be fetched.
    NotFetched,
}
