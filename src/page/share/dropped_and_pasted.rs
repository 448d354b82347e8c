//! Receives dropped files, pasted traces, lessons and result codes, and links in the URL, and owns the trace viewer. `browser/import.rs`
//! decodes imported runs.

use super::import::saved_run;
use super::teaching_files::{self, TeachingFile};
use crate::page::common::browser::{self, ImportSource, Opened, import};
use crate::page::common::dom::files::{dragged_files, text_file};
use crate::page::common::dom::key_press::{is_field, target};
use crate::page::common::dom::url::{progress_fragment, run_fragment};
use crate::page::common::message::exits::accepts_files;
use crate::page::common::message::imports::{AttachResult, ImportMsg, ParsedFile, TraceMsg, TraceViewer};
use crate::page::common::message::open_request::{Fetching, OpenRequest, OpenStepResult, RunSource, Ticket};
use crate::page::common::message::tools::GradesMsg;
use crate::page::common::message::{Dialog, Msg, ScriptProblem};
use crate::page::embedding::host::report_url_error;
use crate::page::learn::{dropped_lesson, url_script};
use crate::page::traces::browser_history::HistoryEntry;
use crate::page::traces::{fetching, reader, report};
use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Reflect;
use raftglass_run::share::{MAX_FILE_BYTES, SharedTask};
use raftglass_text as text;
use raftglass_view::share::grading::contains_code;
use std::cell::{Cell, RefCell};
use std::mem::{replace, take};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::spawn_local;
use web_sys::{DataTransfer, Event, EventTarget, File, Window, window};
use yew::{Callback, Html, html};

/// Maximum number of lines that can be pasted into a field; browsers need seconds to lay out more. Longer
/// text is opened as a file.
const MAX_PASTE_LINES: usize = 10_000;
/// The start of a line that the recording hook for Go labs (`hook/`) writes. Pasted text with such lines is opened as a trace.
const TRACE_LINE_PREFIX: &str = "{\"t\":";

/// A function that loads the code of [`open`], and calls it.
type Open = fn(ImportSource, Ticket, Callback<Msg>) -> Fetching;

/// The receiver of dropped files, pasted text and links, and the owner of the open trace viewer.
pub struct Inbox {
    /// Whether a file is dragged over the page.
    dragging: bool,
    trace: Option<Box<dyn TraceViewer>>,
    history_entry: Option<HistoryEntry>,
    /// Whether the next `popstate` comes from closing the trace.
    going_back: bool,
    /// The handle that keeps polling a served trace.
    watch: Option<fetching::Watch>,
    /// The file that was dropped before the application started.
    early_file: Option<File>,
    /// Whether the file from before a reload may still be reopened. Cleared when another file or link
    /// arrives.
    may_restore: bool,
    /// The notices about the last file or link, which are dismissed when the next one arrives.
    notices: Vec<String>,
    open: Open,
    on: Callback<Msg>,
    _listeners: Vec<EventListener>,
}

impl Inbox {
    /// Starts listening, and opens the served trace or the file from before a reload.
    pub fn new(on: &Callback<Msg>, open: Open) -> Inbox {
        let reloaded = browser::has_kept_file();
        if reloaded && fetching::requested_trace().is_none() && browser::early_file().is_none() {
            let on = on.clone();
            spawn_local(async move { on.emit(ImportMsg::Restored(browser::kept_file().await).into()) });
        }
        Inbox {
            dragging: false,
            trace: None,
            history_entry: if reloaded { HistoryEntry::current() } else { None },
            going_back: false,
            watch: fetching::open(on),
            early_file: browser::take_early_file().or_else(|| text_file(&saved_run()?, "run.txt")),
            may_restore: true,
            notices: Vec::new(),
            open,
            on: on.clone(),
            _listeners: window().map(|window| listeners(&window, on)).unwrap_or_default(),
        }
    }

    /// Forwards a message to the trace viewer. Returns whether to render again.
    pub fn handle_trace_message(&mut self, msg: TraceMsg) -> bool {
        self.trace.as_mut().is_some_and(|trace| trace.handle_message(msg))
    }

    /// Handles a message about a file or link. Returns whether to render again.
    pub fn handle_message(&mut self, msg: &ImportMsg) -> bool {
        match msg {
            ImportMsg::HashChange => {
                if run_fragment().is_some() {
                    self.begin_import();
                    self.on.emit(OpenRequest::new(RunSource::Link).into());
                } else if progress_fragment().is_some() {
                    self.on.emit(Msg::Dialog(Some(Dialog::Learn)));
                }
                return false;
            }
            ImportMsg::Dragging(dragging) => return replace(&mut self.dragging, *dragging) != *dragging,
            ImportMsg::File(file) => {
                (self.dragging, self.watch) = (false, None);
                self.begin_import();
                let (file, open) = (file.clone(), self.open);
                self.on.emit(fetch_request(&self.on, move |ticket, on| {
                    open(ImportSource::File(file.clone()), ticket, on)
                }));
            }
            ImportMsg::Restored(_) if !self.may_restore => return false,
            ImportMsg::Restored(Some(file)) => return self.handle_message(&ImportMsg::File(file.clone())),
            ImportMsg::Restored(None) => {
                browser::forget_file();
                return false;
            }
            ImportMsg::Notice(notice) => {
                self.on.emit(Msg::Notice(notice.clone().into()));
                self.notices.push(notice.clone());
                return false;
            }
            ImportMsg::OpenExample => {
                self.begin_import();
                self.on.emit(Msg::Dialog(None));
                let open = self.open;
                self.on.emit(fetch_request(&self.on, move |ticket, on| open_example(open, ticket, on)));
                return false;
            }
            ImportMsg::Parsed(file, contents) => return self.show_viewer(file, contents.take()),
            ImportMsg::Grown(contents) => {
                let mut trace = match contents.take().filter(|_| self.watch.is_some()) {
                    Some(ParsedFile::Trace(trace) | ParsedFile::Notes(_, trace)) => trace,
                    // The file only grows, so it will stay unreadable.
                    Some(ParsedFile::Unreadable(reason)) => {
                        self.watch = None;
                        return self.handle_message(&ImportMsg::Notice(reason));
                    }
                    _ => return false,
                };
                if let Some(previous) = self.trace.take() {
                    trace.restore(previous.into_state());
                }
                self.trace = Some(trace);
            }
            ImportMsg::CloseTrace if self.trace.is_none() => return false,
            ImportMsg::CloseTrace => {
                self.going_back = self.history_entry.take().is_some_and(HistoryEntry::go_back);
                self.close_viewer();
            }
            ImportMsg::Navigated => {
                if take(&mut self.going_back) || self.trace.is_none() {
                    return false;
                }
                self.history_entry = None;
                self.close_viewer();
            }
        }
        true
    }

    /// Opens the viewer for a parsed file. A tester's annotations are attached to the open trace instead, if
    /// they belong to it. Returns whether to render again.
    fn show_viewer(&mut self, file: &File, contents: Option<ParsedFile>) -> bool {
        self.trace = Some(match contents {
            Some(ParsedFile::Trace(viewer)) => viewer,
            Some(ParsedFile::Notes(notes, viewer)) => {
                match self.trace.as_mut().map(|trace| trace.attach_notes(&notes)) {
                    Some(AttachResult::Attached) => return true,
                    Some(AttachResult::OtherRun) => {
                        self.on.emit(ImportMsg::Notice(text::traces::OF_ANOTHER_RUN.to_string()).into());
                        return false;
                    }
                    Some(AttachResult::Unrelated) | None => viewer,
                }
            }
            _ => return false,
        });
        report::scroll_to_top();
        self.history_entry = self.history_entry.take().or_else(HistoryEntry::push);
        browser::keep_file(file);
        true
    }

    /// Opens the run in the URL's fragment.
    pub fn open_link(&self, ticket: Ticket) -> Fetching {
        (self.open)(ImportSource::Fragment(run_fragment().unwrap_or_default()), ticket, self.on.clone())
    }

    /// Opens the run or trace in the file that was dropped before the application started.
    pub fn open_early_file(&self, ticket: Ticket) -> Fetching {
        match &self.early_file {
            Some(file) => (self.open)(ImportSource::File(file.clone()), ticket, self.on.clone()),
            None => Box::pin(async { OpenStepResult::Aborted(Vec::new()) }),
        }
    }

    /// Renders the trace viewer and the drop zone.
    pub fn view(&self, notices: Html) -> Html {
        html! {
            <>
                { self.trace.as_ref().map(|trace| trace.view(notices, &self.on)).unwrap_or_default() }
                if self.dragging {
                    <div class="drop-here"><p>{ text::DROP_HERE }</p></div>
                }
            </>
        }
    }

    /// Returns whether the trace viewer covers the page, which pauses the run.
    pub fn covers_page(&self) -> bool {
        self.trace.as_ref().is_some_and(|trace| trace.covers_page())
    }

    fn close_viewer(&mut self) {
        (self.trace, self.watch) = (None, None);
        browser::forget_file();
    }

    /// Prepares for a new file or link: dismisses the notices about the last one.
    fn begin_import(&mut self) {
        self.may_restore = false;
        self.notices.drain(..).for_each(|notice| self.on.emit(Msg::DismissNotice(notice.into())));
    }
}

/// Returns the message that opens a run whose source has to be fetched or read first.
fn fetch_request(on: &Callback<Msg>, begin: impl Fn(Ticket, Callback<Msg>) -> Fetching + 'static) -> Msg {
    let on = on.clone();
    OpenRequest::new(RunSource::Fetched(Rc::new(move |ticket| begin(ticket, on.clone())))).into()
}

/// Opens the run or lesson in a link or file, or shows the file if it is a trace.
pub fn open(mut source: ImportSource, ticket: Ticket, on: Callback<Msg>) -> Fetching {
    Box::pin(async move {
        let (mut label, mut parser_missing) = (text::ARRIVING, false);
        if let ImportSource::Fragment(fragment) = &source
            && let Some(task) = SharedTask::from_fragment(fragment)
        {
            on.emit(ImportMsg::Navigated.into());
            return url_script::read_link(task)
                .await
                .map_or_else(OpenStepResult::Aborted, OpenStepResult::Next);
        }
        if let ImportSource::File(file) = &mut source {
            match teaching_files::read(file).await {
                Err(reason) => return reject(reason, &ticket, &on),
                Ok(TeachingFile::Codes(table)) => {
                    on.emit(GradesMsg::Open(Cell::new(Some(table))).into());
                    return OpenStepResult::Aborted(Vec::new());
                }
                Ok(TeachingFile::Task(request)) => return OpenStepResult::Next(*request),
                Ok(TeachingFile::Packed { name, text }) => {
                    *file = text_file(&text, &name).unwrap_or(file.clone())
                }
                Ok(TeachingFile::Other) => {}
            }
            label = text::ARRIVING_FILE;
            // The parser may have to be loaded first.
            on.emit(Msg::Progress(ticket.clone(), label, (0, 0)));
            match reader::parse(file, ticket.progress_callback(text::traces::READING, &on)).await {
                ParsedFile::NotATrace => {}
                ParsedFile::NotFetched => parser_missing = true,
                ParsedFile::UnknownFormat => {
                    return reject(text::traces::NOT_KNOWN.to_string(), &ticket, &on);
                }
                ParsedFile::Unreadable(advice) => return reject(advice, &ticket, &on),
                contents => {
                    if ticket.is_current() {
                        on.emit(ImportMsg::Parsed(file.clone(), Cell::new(Some(contents))).into());
                    }
                    return OpenStepResult::Aborted(Vec::new());
                }
            }
            if let Some(request) = dropped_lesson::open(file, &ticket, &on).await {
                on.emit(ImportMsg::Navigated.into());
                return OpenStepResult::Next(request);
            }
        }
        match import(source, ticket.progress_callback(label, &on)).await {
            Ok(None) => OpenStepResult::Aborted(Vec::new()),
            Ok(Some(session)) => {
                on.emit(ImportMsg::Navigated.into());
                OpenStepResult::Opened(Opened::Ready(session))
            }
            Err(_) if parser_missing => reject(text::LATER_NOT_FETCHED.to_string(), &ticket, &on),
            Err(error) => reject(text::share_error(&error), &ticket, &on),
        }
    })
}

/// Fetches the example trace and shows it.
fn open_example(open: Open, ticket: Ticket, on: Callback<Msg>) -> Fetching {
    Box::pin(async move {
        on.emit(Msg::Progress(ticket.clone(), text::ARRIVING_FILE, (0, 0)));
        match fetching::fetch_example().await {
            Some(file) => open(ImportSource::File(file), ticket, on).await,
            None => OpenStepResult::NotFetched,
        }
    })
}

/// Shows `reason` as a notice, and returns a result that opens nothing.
fn reject(reason: String, ticket: &Ticket, on: &Callback<Msg>) -> OpenStepResult {
    if ticket.is_current() {
        on.emit(ImportMsg::Notice(reason.clone()).into());
        if run_fragment().is_some() {
            report_url_error(on, &reason);
        }
    }
    OpenStepResult::Aborted(vec![ScriptProblem { position: None, message: reason }])
}

/// Registers the window's listeners for navigation, drag and drop, and paste.
fn listeners(window: &Window, on: &Callback<Msg>) -> Vec<EventListener> {
    // The element that the drag entered last.
    let entered: Rc<RefCell<Option<EventTarget>>> = Rc::default();
    let left = entered.clone();
    let enter = move |event: &Event| {
        entered.replace(event.target());
        drag_over(event)
    };
    // When a drag moves between elements, `dragenter` fires before `dragleave`. Not every browser sets
    // `relatedTarget`.
    let leave = move |event: &Event| (*left.borrow() == event.target()).then_some(ImportMsg::Dragging(false));
    let dropped = on.clone();
    let ondrop = move |event: &Event| {
        let files = dragged_files(event)?.files().filter(|_| accepts_files());
        event.prevent_default();
        let Some((files, first)) = files.and_then(|files| files.get(0).map(|first| (files, first))) else {
            return Some(ImportMsg::Dragging(false));
        };
        let notice = ImportMsg::Notice(text::one_file(&first.name()));
        dropped.emit(ImportMsg::File(first).into());
        (files.length() > 1).then_some(notice)
    };
    let notices = on.clone();
    let paste = move |event: &Event| {
        let text = pasted_text(event)?;
        let is_trace = text.contains(TRACE_LINE_PREFIX) && text.contains("\"rpc\":");
        let is_in_field = target(event).is_some_and(|element| is_field(&element));
        let name = if is_trace {
            "trace"
        } else if contains_code(&text) && !is_in_field {
            "lesson.txt"
        } else if text.len() > MAX_FILE_BYTES || text.lines().nth(MAX_PASTE_LINES).is_some() {
            notices.emit(Msg::Notice(text::panels::scripts::TOO_LONG_TO_EDIT.into()));
            "pasted.raft"
        } else if looks_like_lesson(&text) && !is_in_field {
            // Result codes treat this name as none.
            "lesson.raft"
        } else {
            return None;
        };
        event.prevent_default();
        text_file(&text, name).map(ImportMsg::File)
    };
    let listen = |name, msg| {
        EventListener::new_with_options(window, name, EventListenerOptions::enable_prevent_default(), msg)
    };
    vec![
        listen("hashchange", handler(on, |_| Some(ImportMsg::HashChange))),
        listen("popstate", handler(on, |_| Some(ImportMsg::Navigated))),
        listen("dragenter", handler(on, enter)),
        listen("dragover", handler(on, drag_over)),
        listen("dragleave", handler(on, leave)),
        listen("drop", handler(on, ondrop)),
        listen("paste", handler(on, paste)),
    ]
}

/// Creates a DOM event handler that sends the message that `msg` returns, if any.
fn handler(
    on: &Callback<Msg>,
    msg: impl Fn(&Event) -> Option<ImportMsg> + 'static,
) -> Box<dyn FnMut(&Event)> {
    let on = on.clone();
    Box::new(move |event| {
        if let Some(msg) = msg(event) {
            on.emit(msg.into());
        }
    })
}

/// Accepts dragged files anywhere on the page, and ignores other drags.
fn drag_over(event: &Event) -> Option<ImportMsg> {
    dragged_files(event)?.set_drop_effect(if accepts_files() { "copy" } else { "none" });
    event.prevent_default();
    Some(ImportMsg::Dragging(true))
}

/// Returns the text of a `paste` event.
fn pasted_text(event: &Event) -> Option<String> {
    let clipboard: DataTransfer = Reflect::get(event, &"clipboardData".into()).ok()?.dyn_into().ok()?;
    clipboard.get_data("text").ok()
}

/// Returns whether a text has a line of a lesson, figure or challenge. The script parser is loaded only later.
fn looks_like_lesson(text: &str) -> bool {
    let has_keyword = |line: &str| {
        let word = line.split_once(' ').map_or("", |(word, _)| word);
        ["goal", "button", "hide", "show"].iter().any(|keyword| word.eq_ignore_ascii_case(keyword))
    };
    text.lines().map(str::trim_start).any(|line| line.starts_with(['>', '?', '!']) || has_keyword(line))
}
