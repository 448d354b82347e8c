//! Opens dropped files (drag and drop), pasted traces and links in the address, and holds the trace viewer. `browser/import.rs`
//! reads them.

use super::history::HistoryEntry;
use super::{link, served, trace_view, traces};
use crate::page::browser::{self, ImportSource, Opened, import};
use crate::page::lazy;
use crate::page::message::arrivals::{ArrivalMsg, AttachResult, Contents, OpenTrace, TraceMsg};
use crate::page::message::order::{Fetch, Fetching, Order, OrderResult, RunSource, Ticket};
use crate::page::message::take_once::TakeOnce;
use crate::page::message::{Msg, ScriptProblem};
use crate::page::tools::complain;
use gloo_events::{EventListener, EventListenerOptions};
use js_sys::{Array, Reflect};
use raftglass_text as text;
use std::cell::RefCell;
use std::mem::{replace, take};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::spawn_local;
use web_sys::{DataTransfer, DragEvent, Event, EventTarget, File, Window, window};
use yew::{Callback, Html, html};

/// The most lines that are pasted into a field: browsers need seconds to lay out more.
const LONGEST_PASTE: usize = 10_000;
/// The start of a line that the recording hook for Go labs (`hook/`) writes. Pasted text with such lines is opened as a trace.
const TRACE_LINE: &str = "{\"t\":";

pub struct Inbox {
    /// Whether a file is dragged over the page.
    dragging: bool,
    trace: Option<Box<dyn OpenTrace>>,
    history_entry: Option<HistoryEntry>,
    /// Whether the next `popstate` comes from closing the trace.
    going_back: bool,
    watch: Option<served::Watch>,
    /// The file that was dropped before the program started.
    early: Option<File>,
    /// Whether to reopen the file from before a reload: nothing else has arrived since.
    may_restore: bool,
    /// The notices about the last file or link.
    notices: Vec<String>,
    on: Callback<Msg>,
    _listeners: Vec<EventListener>,
}

impl Inbox {
    /// Starts listening, and opens the served trace or the file from before a reload.
    pub fn new(on: &Callback<Msg>) -> Inbox {
        let reloaded = browser::has_kept_file();
        if reloaded && served::requested().is_none() && browser::early_file().is_none() {
            let on = on.clone();
            spawn_local(async move { on.emit(ArrivalMsg::Restored(browser::kept_file().await).into()) });
        }
        Inbox {
            dragging: false,
            trace: None,
            history_entry: if reloaded { HistoryEntry::current() } else { None },
            going_back: false,
            watch: served::open(on),
            early: browser::take_early_file(),
            may_restore: true,
            notices: Vec::new(),
            on: on.clone(),
            _listeners: window().map(|window| listeners(&window, on)).unwrap_or_default(),
        }
    }

    /// Returns whether to render again.
    pub fn react_to_trace(&mut self, msg: TraceMsg) -> bool {
        self.trace.as_mut().is_some_and(|trace| trace.react(msg))
    }

    /// Returns whether to render again.
    pub fn react(&mut self, msg: &ArrivalMsg) -> bool {
        match msg {
            ArrivalMsg::HashChange => {
                if link().is_some() {
                    self.supersede();
                    self.on.emit(Order::of(RunSource::Link).into());
                }
                return false;
            }
            ArrivalMsg::Dragging(dragging) => return replace(&mut self.dragging, *dragging) != *dragging,
            ArrivalMsg::File(file) => {
                (self.dragging, self.watch) = (false, None);
                self.supersede();
                let file = file.clone();
                self.on.emit(fetch(&self.on, move |ticket, on| {
                    lazy::open(ImportSource::File(file.clone()), ticket, on)
                }));
            }
            ArrivalMsg::Restored(_) if !self.may_restore => return false,
            ArrivalMsg::Restored(Some(file)) => return self.react(&ArrivalMsg::File(file.clone())),
            ArrivalMsg::Restored(None) => {
                browser::forget_file();
                return false;
            }
            ArrivalMsg::Notice(sentence) => {
                self.on.emit(Msg::Notice(sentence.clone()));
                self.notices.push(sentence.clone());
                return false;
            }
            ArrivalMsg::Example => {
                self.supersede();
                self.on.emit(Msg::Dialog(None));
                self.on.emit(fetch(&self.on, open_example));
                return false;
            }
            ArrivalMsg::Read(file, contents) => return self.show(file, contents.take()),
            ArrivalMsg::Grown(contents) => {
                let mut trace = match contents.take().filter(|_| self.watch.is_some()) {
                    Some(Contents::Trace(trace) | Contents::Notes(_, trace)) => trace,
                    // It only grows, so it stays unreadable.
                    Some(Contents::Unreadable(why)) => {
                        self.watch = None;
                        return self.react(&ArrivalMsg::Notice(why));
                    }
                    _ => return false,
                };
                if let Some(before) = self.trace.take() {
                    trace.restore(before.into_state());
                }
                self.trace = Some(trace);
            }
            ArrivalMsg::CloseTrace if self.trace.is_none() => return false,
            ArrivalMsg::CloseTrace => {
                self.going_back = self.history_entry.take().is_some_and(HistoryEntry::go_back);
                self.close();
            }
            ArrivalMsg::Navigated => {
                if take(&mut self.going_back) || self.trace.is_none() {
                    return false;
                }
                self.history_entry = None;
                self.close();
            }
        }
        true
    }

    /// Opens the viewer for a file, or attaches its notes to the open trace.
    fn show(&mut self, file: &File, contents: Option<Contents>) -> bool {
        self.trace = Some(match contents {
            Some(Contents::Trace(viewer)) => viewer,
            Some(Contents::Notes(notes, viewer)) => {
                match self.trace.as_mut().map(|trace| trace.attach_notes(&notes)) {
                    Some(AttachResult::Attached) => return true,
                    Some(AttachResult::OtherRun) => {
                        self.on.emit(ArrivalMsg::Notice(text::traces::OF_ANOTHER_RUN.to_string()).into());
                        return false;
                    }
                    Some(AttachResult::Unrelated) | None => viewer,
                }
            }
            _ => return false,
        });
        trace_view::scroll_to_top();
        self.history_entry = self.history_entry.take().or_else(HistoryEntry::push);
        browser::keep_file(file);
        true
    }

    /// Opens the run in the address's link.
    pub fn link(&self, ticket: Ticket) -> Fetching {
        lazy::open(ImportSource::Fragment(link().unwrap_or_default()), ticket, self.on.clone())
    }

    /// Opens the run or trace in the file that came before the program.
    pub fn file(&self, ticket: Ticket) -> Fetching {
        match &self.early {
            Some(file) => lazy::open(ImportSource::File(file.clone()), ticket, self.on.clone()),
            None => Box::pin(async { OrderResult::Nothing(Vec::new()) }),
        }
    }

    /// The trace viewer and the drop zone.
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

    /// Whether the viewer covers the page, which pauses the run.
    pub fn covers(&self) -> bool {
        self.trace.as_ref().is_some_and(|trace| trace.covers())
    }

    fn close(&mut self) {
        (self.trace, self.watch) = (None, None);
        browser::forget_file();
    }

    /// Prepares for a new file or link: dismisses the notices about the last one.
    fn supersede(&mut self) {
        self.may_restore = false;
        self.notices.drain(..).for_each(|sentence| self.on.emit(Msg::Dismiss(sentence.into())));
    }
}

/// The order to open something that has to be fetched or read first.
fn fetch(on: &Callback<Msg>, begin: impl Fn(Ticket, Callback<Msg>) -> Fetching + 'static) -> Msg {
    let on = on.clone();
    Order::of(RunSource::Fetched(Fetch::new(move |ticket| begin(ticket, on.clone())))).into()
}

/// Opens the run in a link or file, or shows the file if it is a trace.
pub fn open(source: ImportSource, ticket: Ticket, on: Callback<Msg>) -> Fetching {
    Box::pin(async move {
        let (mut doing, mut unread) = (text::ARRIVING, false);
        if let ImportSource::File(file) = &source {
            doing = text::ARRIVING_FILE;
            // The parser may have to be loaded first.
            on.emit(Msg::Progress(ticket.clone(), doing, (0, 0)));
            match traces::parse(file, ticket.progress_callback(text::traces::READING, &on)).await {
                Contents::NoTrace => {}
                Contents::NotFetched => unread = true,
                Contents::Foreign => return refuse(text::traces::NOT_KNOWN.to_string(), &ticket, &on),
                Contents::Unreadable(advice) => return refuse(advice, &ticket, &on),
                contents => {
                    if ticket.is_wanted() {
                        on.emit(ArrivalMsg::Read(file.clone(), TakeOnce::new(contents)).into());
                    }
                    return OrderResult::Nothing(Vec::new());
                }
            }
        }
        match import(source, ticket.progress_callback(doing, &on)).await {
            Ok(None) => OrderResult::Nothing(Vec::new()),
            Ok(Some(session)) => {
                on.emit(ArrivalMsg::Navigated.into());
                OrderResult::Opened(Opened::Ready(session))
            }
            Err(_) if unread => refuse(text::LATER_NOT_FETCHED.to_string(), &ticket, &on),
            Err(error) => refuse(text::share_error(&error), &ticket, &on),
        }
    })
}

/// Fetches the example trace and shows it.
fn open_example(ticket: Ticket, on: Callback<Msg>) -> Fetching {
    Box::pin(async move {
        on.emit(Msg::Progress(ticket.clone(), text::ARRIVING_FILE, (0, 0)));
        match served::example().await {
            Some(file) => lazy::open(ImportSource::File(file), ticket, on).await,
            None => OrderResult::NotFetched,
        }
    })
}

/// Opens nothing, and shows why.
fn refuse(why: String, ticket: &Ticket, on: &Callback<Msg>) -> OrderResult {
    if ticket.is_wanted() {
        on.emit(ArrivalMsg::Notice(why.clone()).into());
        if link().is_some() {
            complain(on, &why);
        }
    }
    OrderResult::Nothing(vec![ScriptProblem { place: None, sentence: why }])
}

fn listeners(window: &Window, on: &Callback<Msg>) -> Vec<EventListener> {
    // The element that the drag has entered last.
    let entered: Rc<RefCell<Option<EventTarget>>> = Rc::default();
    let left = entered.clone();
    let enter = move |event: &Event| {
        entered.replace(event.target());
        drag_over(event)
    };
    // Between two elements the next one is entered before the last one is left. Not every browser names the other one in
    // the event.
    let leave =
        move |event: &Event| (*left.borrow() == event.target()).then_some(ArrivalMsg::Dragging(false));
    let dropped = on.clone();
    let ondrop = move |event: &Event| {
        let files = files(event)?.files();
        event.prevent_default();
        let Some((files, first)) = files.and_then(|files| files.get(0).map(|first| (files, first))) else {
            return Some(ArrivalMsg::Dragging(false));
        };
        let notice = ArrivalMsg::Notice(text::one_file(&first.name()));
        dropped.emit(ArrivalMsg::File(first).into());
        (files.length() > 1).then_some(notice)
    };
    let notices = on.clone();
    let paste = move |event: &Event| {
        let text = pasted(event)?;
        let traced = text.contains(TRACE_LINE) && text.contains("\"rpc\":");
        if !traced && text.lines().nth(LONGEST_PASTE).is_none() {
            return None;
        }
        event.prevent_default();
        if !traced {
            notices.emit(Msg::Notice(text::scripts::TOO_LONG_TO_EDIT.to_string()));
        }
        let name = if traced { "trace" } else { "pasted.raft" };
        File::new_with_str_sequence(&Array::of1(&text.into()), name).ok().map(ArrivalMsg::File)
    };
    let listen = |name, msg| {
        EventListener::new_with_options(window, name, EventListenerOptions::enable_prevent_default(), msg)
    };
    vec![
        listen("hashchange", handler(on, |_| Some(ArrivalMsg::HashChange))),
        listen("popstate", handler(on, |_| Some(ArrivalMsg::Navigated))),
        listen("dragenter", handler(on, enter)),
        listen("dragover", handler(on, drag_over)),
        listen("dragleave", handler(on, leave)),
        listen("drop", handler(on, ondrop)),
        listen("paste", handler(on, paste)),
    ]
}

fn handler(
    on: &Callback<Msg>,
    msg: impl Fn(&Event) -> Option<ArrivalMsg> + 'static,
) -> Box<dyn FnMut(&Event)> {
    let on = on.clone();
    Box::new(move |event| {
        if let Some(msg) = msg(event) {
            on.emit(msg.into());
        }
    })
}

/// Accepts dragged files anywhere on the page, and ignores other drags.
fn drag_over(event: &Event) -> Option<ArrivalMsg> {
    files(event)?.set_drop_effect("copy");
    event.prevent_default();
    Some(ArrivalMsg::Dragging(true))
}

fn pasted(event: &Event) -> Option<String> {
    let pasted: DataTransfer = Reflect::get(event, &"clipboardData".into()).ok()?.dyn_into().ok()?;
    pasted.get_data("text").ok()
}

fn files(event: &Event) -> Option<DataTransfer> {
    let dragged = event.dyn_ref::<DragEvent>()?.data_transfer()?;
    dragged.types().includes(&"Files".into(), 0).then_some(dragged)
}
