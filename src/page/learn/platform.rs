//! Connects the logic of tasks to the browser: lends it the open run, and executes its effects.

use super::{figure_task, progress_storage, saved_page_attempt, script_loading, task_resumption};
use crate::page::common::browser::task_runs::Browser;
use crate::page::common::browser::{self, WebStorage};
use crate::page::common::dom::{clock, url};
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::message::open_request::{OpenRequest, RunSource, UrlChange};
use crate::page::common::message::panels::RulesMsg;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::run_state::RunState;
use crate::page::timeline::{Timeline, emit_deferred};
use raftglass_embed::{Options, Panel};
use raftglass_run::RunId;
use raftglass_view::learn::platform::Platform;
use raftglass_view::learn::progress::Progress;
use raftglass_view::learn::task_run::{Effect, TaskRun};
use raftglass_view::learn::visit::Visit;
use std::rc::Rc;

thread_local! {
    static VISIT: Rc<Visit> = Rc::default();
}

impl Platform for Browser {
    type Storage = WebStorage;

    fn storage_of(&self, run: &RunId) -> Option<WebStorage> {
        browser::storage_of(run)
    }

    fn progress(&self) -> Progress {
        progress_storage::status().progress
    }

    fn update_progress(&self, change: impl FnOnce(&mut Progress)) {
        progress_storage::update_progress(change);
    }

    fn set_preference(&self, name: &str, value: &str) {
        browser::save_progress(name, value);
    }

    fn is_full_page(&self) -> bool {
        !url::is_figure() && url::saved_task().is_none()
    }

    fn remember_attempt(&self, run: &RunId) {
        saved_page_attempt::remember(run);
    }

    fn now_ms(&self) -> f64 {
        clock::now_ms()
    }

    fn options(&self) -> Options {
        url::options()
    }

    fn prefers_reduced_motion(&self) -> bool {
        let query = web_sys::window()
            .and_then(|window| window.match_media("(prefers-reduced-motion: reduce)").ok()?);
        query.is_some_and(|query| query.matches())
    }

    fn visit(&self) -> Rc<Visit> {
        VISIT.with(Rc::clone)
    }
}

/// Calls `call` with the open run, and then executes the effects that it has requested.
pub fn with_task_run<T>(
    run: &mut RunState,
    timeline: &mut Timeline,
    call: impl FnOnce(&mut TaskRun<Browser>) -> T,
) -> T {
    let (result, effects) = timeline.lend(run, |run, travel| {
        let mut task_run = TaskRun {
            platform: &Browser,
            session: run.session,
            travel,
            playing: run.playback.playing,
            speed: run.playback.millionths(),
            panels_open: *run.panels_open,
            shows_script: *run.panels_open && run.layout.in_sight(Panel::Script),
            effects: Vec::new(),
        };
        let result = call(&mut task_run);
        run.playback.playing = task_run.playing;
        (result, task_run.effects)
    });
    for effect in effects {
        execute(effect, run);
    }
    result
}

fn execute(effect: Effect, run: &mut RunState) {
    let on = run.on;
    match effect {
        Effect::Open(launch) => on.emit(OpenRequest::from(launch).into()),
        Effect::ContinueWith { path, task, previous_run } => {
            on.emit(
                script_loading::continue_with(path, task, previous_run, run.session.run().cloned()).into(),
            );
        }
        Effect::OpenSaved(id) => on.emit(task_resumption::open_saved(&id).into()),
        Effect::OpenShared(task) => url::follow_fragment(&task.to_fragment()),
        Effect::ContinueAttempt(attempt) => on.emit(task_resumption::continue_attempt(attempt, false).into()),
        Effect::OpenOwnRun => on.emit(OpenRequest::new(RunSource::Own).into()),
        Effect::OpenRules => on.emit(OpenRequest::from(script_loading::rules_start()).into()),
        Effect::ResumeStoredTask(id) => task_resumption::resume_task(&id, run),
        Effect::FetchChallenge(card) => task_resumption::reload_challenge(card, on),
        Effect::SetFigureScript(start) => figure_task::set(&start),
        Effect::SetUrlParameter(parameter) => on.emit(Msg::Url(UrlChange::Replace(parameter))),
        Effect::ShowRules => on.emit(RulesMsg::Write.into()),
        Effect::RaiseScriptPanel => on.emit(Msg::RaisePanel(Panel::Script)),
        Effect::ClearSelection => *run.selection = Selection::Nothing,
        Effect::Notice(text) => on.emit(Msg::Notice(text.into())),
        Effect::Warning(text) => on.emit(Msg::Notice(text.into())),
        Effect::BriefNotice(text) => run.brief_notice(text),
        Effect::Jump => run.jumped = true,
        Effect::RunSlice => emit_deferred(on, TaskMsg::RunSlice),
    }
}
