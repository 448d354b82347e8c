//! Keeps the URL and the tab's history in step with the open run and its task.
//!
//! Each task has its own history entry. The entry's URL names the task, and its state names the task's run,
//! with which the position is stored. A reload, *Back* and *Forward* all open what the entry describes.

use super::{App, AppMsg};
use crate::page::common::browser::{self, task_runs};
use crate::page::common::dom::url::{self, with_fragment};
use crate::page::common::message::open_request::{OpenRequest, RunSource, UrlChange};
use crate::page::common::opening;
use crate::page::share::import;
use gloo_events::EventListener;
use raftglass_run::RunId;
use wasm_bindgen::JsValue;
use web_sys::window;
use yew::Context;

/// The query parameters that select the page's content. All others control its appearance, and are preserved.
const CONTENT_PARAMETERS: [&str; 13] = [
    "lesson",
    "challenge",
    "practice",
    "rules",
    "write",
    "learn",
    "script",
    "script-url",
    "servers",
    "seed",
    "at",
    "paused",
    "autoplay",
];

/// The metadata key under which a task's run stores the ID of the run to which leaving the task returns.
const OWN_RUN_KEY: &str = "own";

pub(super) struct Navigation {
    /// Whether the open run belongs to a task.
    in_task: bool,
    /// The user's own run that this tab had open last.
    pub(super) own_run: Option<RunId>,
    /// The run that the history entry named when the open run was opened.
    entry_run: Option<RunId>,
    /// The link that the URL had at that time.
    entry_link: Option<String>,
    _history_listener: Option<EventListener>,
}

impl Navigation {
    pub(super) fn new(ctx: &Context<App>) -> Navigation {
        let link = ctx.link().clone();
        let listener = window().filter(|_| url::history().is_some()).map(|window| {
            EventListener::new(&window, "popstate", move |_| link.send_message(AppMsg::Navigated))
        });
        let entry_run = browser::last_run_of_tab();
        let own_run = entry_run.as_ref().and_then(|run| RunId::new(&browser::run_note(run, OWN_RUN_KEY)?));
        Navigation { in_task: false, own_run, entry_run, entry_link: None, _history_listener: listener }
    }

    /// Returns whether the history entry named `run` before it was opened, as it does after a reload.
    pub(super) fn is_entry_run(&self, run: Option<&RunId>) -> bool {
        self.entry_run.as_ref() == run
    }

    /// Records that a run has opened. `run` is `None` for a run in memory, and `starts_task` is set if a task
    /// starts in it.
    pub(super) fn on_opened(&mut self, run: Option<&RunId>, starts_task: bool) {
        self.in_task = starts_task || run.is_some_and(task_runs::is_task_run);
        self.entry_run = browser::last_run_of_tab();
        self.entry_link = url::run_fragment();
        match (run, &self.own_run) {
            (Some(run), _) if !self.in_task => self.own_run = Some(run.clone()),
            (Some(run), Some(own_run)) => browser::set_run_note(run, OWN_RUN_KEY, &own_run.to_string()),
            _ => {}
        }
    }
}

impl App {
    /// Changes the URL and the tab's history. Does nothing in an iframe or a saved page, where they belong to
    /// the host.
    pub(super) fn change_url(&mut self, change: UrlChange) {
        // A shared lesson becomes a task when its run is saved.
        self.navigation.in_task |= self.run.as_ref().and_then(|run| run.id()).is_some_and(RunId::is_of_task);
        let (url, push) = match change {
            UrlChange::Keep => return,
            UrlChange::KeepLink | UrlChange::LeaveTask if !self.navigation.in_task => return,
            UrlChange::KeepLink => (with_fragment(url::edited(&CONTENT_PARAMETERS, None)), false),
            UrlChange::LeaveTask => (url::edited(&CONTENT_PARAMETERS, None), true),
            UrlChange::Push(None) => (with_fragment(url::edited(&["write", "learn"], None)), true),
            UrlChange::Push(task) => (url::edited(&CONTENT_PARAMETERS, task), true),
            UrlChange::Replace(task) => (url::edited(&CONTENT_PARAMETERS, task), false),
        };
        if set_entry(url, push, push.then_some(JsValue::NULL)).is_some() {
            self.read_url();
        }
    }

    /// Adds `write` to the URL or removes it, as a new history entry if `push` is set. The rest of the entry
    /// describes the user's own run, to which leaving *Write Raft* returns.
    pub(super) fn set_write_url(&self, write: bool, push: bool) {
        let parameter = write.then(|| "write".to_owned());
        if write && self.navigation.in_task && opening::embed_run(&self.options).is_none() {
            let own_run =
                self.navigation.own_run.as_ref().map_or(JsValue::NULL, |run| run.to_string().into());
            set_entry(url::edited(&CONTENT_PARAMETERS, parameter), push, Some(own_run));
        } else {
            set_entry(with_fragment(url::edited(&["write", "learn"], parameter)), push, None);
        }
    }

    /// Opens the run or task of the current history entry, unless it is open.
    pub(super) fn follow_url(&mut self, ctx: &Context<App>) {
        let script = self.options.script.take();
        self.read_url();
        // Following the open link again clears the entry's state.
        if let Some(run) = &self.navigation.entry_run
            && browser::last_run_of_tab().is_none()
            && url::run_fragment().is_some_and(|link| Some(link) == self.navigation.entry_link)
        {
            set_entry(with_fragment(url::edited(&[], None)), false, Some(run.to_string().into()));
        }
        let entry_run = browser::last_run_of_tab();
        let is_other_run = entry_run.is_some()
            && entry_run.as_ref() != self.run.as_ref().and_then(|run| run.id())
            && (entry_run != self.navigation.entry_run || self.run.is_none());
        let is_empty = self.run.is_none() && self.pending.is_none();
        if script == self.options.script && !is_other_run && !is_empty {
            if self.run.is_some() {
                self.cancel_entry_request();
            }
            return;
        }
        let own_run = entry_run.filter(|run| self.run.is_some() && !task_runs::is_task_run(run));
        let source = import::startup_source().or(own_run.map(RunSource::Saved)).unwrap_or(RunSource::Visit);
        self.dialog = None;
        self.submit_request(ctx, OpenRequest::new(source).with_url(UrlChange::Keep));
    }

    /// Cancels a request that is still opening the run of the previous history entry, so that it does not take
    /// over the current one.
    pub(super) fn cancel_entry_request(&mut self) {
        if self.pending.take_if(|pending| pending.request.options.url == UrlChange::Keep).is_some() {
            self.ticket.next();
        }
    }

    /// Updates the options, which describe the cluster also while *Write Raft* covers it.
    fn read_url(&mut self) {
        self.options = url::options();
        self.options.write = false;
    }
}

/// Adds a history entry, or changes the current one. `state` defaults to that of the current entry. Returns
/// `None` in an iframe, or if the browser denies the change.
fn set_entry(url: Option<String>, push: bool, state: Option<JsValue>) -> Option<()> {
    let history = url::history()?;
    let state = state.or_else(|| history.state().ok())?;
    if push {
        history.push_state_with_url(&state, "", Some(&url?)).ok()
    } else {
        history.replace_state_with_url(&state, "", Some(&url?)).ok()
    }
}
