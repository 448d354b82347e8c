//! The empty state and its errors, shown instead of a cluster: while a run is opened, or when it cannot be.

use super::lazy;
use crate::page::common::browser::{KeepReplaced, RunInOtherTab, UnreadableRun};
use crate::page::common::message::learn::LearnMsg;
use crate::page::common::message::open_request::{Access, OpenRequest, Outcome, RunSource};
use crate::page::common::message::{Dialog, Msg, ScriptProblem};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::loading;
use raftglass_run::Unreadable;
use raftglass_sim::SetupError;
use raftglass_text::{self as text, Label};
use std::rc::Rc;
use yew::{Callback, Html, html};

/// The reason why no run is open.
pub enum EmptyState {
    /// A run is being opened, and `done` of `total` events have been replayed.
    Opening {
        done: u64,
        total: u64,
    },
    /// The user has stopped the replay.
    Stopped,
    /// Another tab has the run open. If this page `is_figure`, it may also be another figure in the same tab.
    OpenInOtherTab {
        run: RunInOtherTab,
        is_figure: bool,
    },
    Unreadable(UnreadableRun),
    /// The run cannot be read, and the web server has another version of the page, which may have saved it.
    Outdated,
    /// The code that reads the URL's script or link could not be fetched.
    NotFetched {
        outdated: bool,
    },
    InvalidSetup(SetupError),
    /// The script in the URL has these errors.
    ScriptErrors(Vec<ScriptProblem>),
}

impl Default for EmptyState {
    fn default() -> EmptyState {
        EmptyState::Opening { done: 0, total: 0 }
    }
}

impl EmptyState {
    /// Renders the state. With `offers_course`, a run that another tab has open leads to the course, too.
    pub fn view(&self, request: &OpenRequest, offers_course: bool, on: &Callback<Msg>) -> Html {
        match self {
            EmptyState::Opening { done, total } if *total > 0 => html! {
                <main class="waiting" aria-busy="true">
                    <h1>{ text::NAME }</h1>
                    { loading::progress_bar(text::OPENING, (*done, *total)) }
                    <p class="choices">{ button(text::STOP, "", Msg::StopOpening, on) }</p>
                </main>
            },
            EmptyState::Opening { .. } => html! { <main class="waiting" aria-busy="true"></main> },
            EmptyState::NotFetched { outdated } => html! {
                <main class="waiting">
                    <h1>{ text::NOT_FETCHED_TITLE }</h1>
                    <p>{ loading::failure_text(*outdated) }</p>
                    { loading::retry_button(*outdated, request.retry().into(), on) }
                </main>
            },
            EmptyState::ScriptErrors(problems) => lazy::loaded()
                .lessons
                .map(|lessons| (lessons.script_errors)(problems, request, on))
                .unwrap_or_default(),
            EmptyState::Stopped
            | EmptyState::OpenInOtherTab { .. }
            | EmptyState::Unreadable(_)
            | EmptyState::Outdated
            | EmptyState::InvalidSetup(_) => view_error(self, request, offers_course, on),
        }
    }

    /// Returns whether the user has to make a choice before a run can open.
    pub fn needs_user_choice(&self) -> bool {
        !matches!(self, EmptyState::Opening { .. } | EmptyState::NotFetched { .. })
    }

    /// Returns the error to report to the host page, or `None` while a run is being opened.
    pub fn problem(&self) -> Option<ScriptProblem> {
        if let EmptyState::ScriptErrors(problems) = self {
            return problems.first().cloned();
        }
        let (title, explanation) = match self {
            EmptyState::NotFetched { outdated } => {
                (text::NOT_FETCHED_TITLE, loading::failure_text(*outdated).to_string())
            }
            _ => error_text(self)?,
        };
        Some(ScriptProblem { position: None, message: format!("{title}. {explanation}") })
    }
}

/// Returns the title and explanation for a run that is locked, unreadable or invalid, or whose replay was stopped.
fn error_text(empty_state: &EmptyState) -> Option<(Label, String)> {
    match empty_state {
        EmptyState::Stopped => Some((text::REPLAY_STOPPED_TITLE, text::REPLAY_STOPPED.to_string())),
        EmptyState::OpenInOtherTab { is_figure: true, .. } => {
            Some((text::FIGURE_ELSEWHERE_TITLE, text::FIGURE_ELSEWHERE.to_string()))
        }
        EmptyState::OpenInOtherTab { .. } => Some((text::ELSEWHERE_TITLE, text::ELSEWHERE.to_string())),
        EmptyState::Unreadable(run) => {
            let is_too_long = matches!(run.why(), Unreadable::TooLong { .. });
            Some((
                if is_too_long { text::TOO_LONG_TITLE } else { text::UNREADABLE_TITLE },
                lazy::loaded().stage.map(|stage| (stage.explain_unreadable)(run.why())).unwrap_or_default(),
            ))
        }
        EmptyState::Outdated => Some((text::UNREADABLE_TITLE, text::OUTDATED.to_string())),
        EmptyState::InvalidSetup(error) => Some((text::IMPOSSIBLE_TITLE, text::impossible(error))),
        EmptyState::Opening { .. } | EmptyState::NotFetched { .. } | EmptyState::ScriptErrors(_) => None,
    }
}

/// Renders an error with the buttons that resolve it.
fn view_error(
    empty_state: &EmptyState,
    request: &OpenRequest,
    offers_course: bool,
    on: &Callback<Msg>,
) -> Html {
    let Some((title, explanation)) = error_text(empty_state) else { return Html::default() };
    let (advice, buttons) = match empty_state {
        EmptyState::OpenInOtherTab { run: elsewhere, .. } => {
            let open = |access| request.with_source(RunSource::OtherTab(elsewhere.clone(), access));
            let course = if offers_course { course_button(open(Access::View), on) } else { Html::default() };
            let copy = button(
                text::OPEN_COPY,
                if offers_course { "" } else { "main" },
                open(Access::Copy).into(),
                on,
            );
            (None, vec![course, copy, button(text::OPEN_VIEW, "", open(Access::View).into(), on)])
        }
        EmptyState::Outdated => (None, vec![button(text::RELOAD, "main", Msg::Reload, on)]),
        EmptyState::Unreadable(run) => {
            let mut buttons = Vec::new();
            if run.has_intact_disk() {
                let open = request.with_source(RunSource::FromDisks(run.clone())).into();
                buttons.push(button(text::OPEN_DISKS, "main", open, on));
            }
            if let Unreadable::TooLong { .. } = run.why() {
                let replay = request.with_source(RunSource::TooLong(run.clone())).into();
                buttons.push(button(text::REPLAY_ANYWAY, "", replay, on));
            }
            (Some(if run.has_intact_disk() { text::UNREADABLE } else { text::NO_INTACT_DISK }), buttons)
        }
        EmptyState::Stopped => (None, vec![button(text::TRY_AGAIN, "main", request.retry().into(), on)]),
        _ => (None, Vec::new()),
    };
    let last_button = match empty_state {
        EmptyState::Outdated => Html::default(),
        EmptyState::Unreadable(run) if run.is_only_run() => start_again_button(run, request, on),
        _ => new_run_button(on),
    };
    html! {
        <main class="waiting">
            <h1>{ title }</h1>
            <p>{ explanation }</p>
            if let Some(advice) = advice {
                <p>{ advice }</p>
            }
            <p class="choices">{ for buttons }{ last_button }</p>
        </main>
    }
}

/// Renders the button that starts a figure as on a first visit. The unreadable run is kept under another ID.
fn start_again_button(run: &UnreadableRun, request: &OpenRequest, on: &Callback<Msg>) -> Html {
    let mut request = request.with_source(RunSource::New(Rc::new(run.setup().clone())));
    request.options.keep_replaced = KeepReplaced::Always;
    button(text::NEW_RUN, "", request.into(), on)
}

/// Renders the button that continues the course. The course needs an open run, so it sends `request` first.
fn course_button(mut request: OpenRequest, on: &Callback<Msg>) -> Html {
    let on_open = on.clone();
    request.options.reply = Some(Rc::new(move |outcome| {
        if let Outcome::Open(_) = outcome {
            on_open.emit(LearnMsg::ContinueCourse.into());
        }
    }));
    button(text::learn::course::CONTINUE_COURSE, "main", request.into(), on)
}

/// Maximum number of script errors that are listed.
const MAX_LISTED_ERRORS: usize = 10;

pub fn script_errors(problems: &[ScriptProblem], request: &OpenRequest, on: &Callback<Msg>) -> Html {
    html! {
        <main class="waiting">
            <h1>{ text::panels::scripts::UNSCRIPTED }</h1>
            <ul class="wrong">{ for problems.iter().take(MAX_LISTED_ERRORS).map(|problem| html! { <li>{ &problem.message }</li> }) }</ul>
            <p class="choices">{ button(text::TRY_AGAIN, "main", request.retry().into(), on) }{ new_run_button(on) }</p>
        </main>
    }
}

fn button(label: Label, class: &'static str, msg: Msg, on: &Callback<Msg>) -> Html {
    Button { class, ..Button::new(label, msg) }.view(on)
}

fn new_run_button(on: &Callback<Msg>) -> Html {
    Button::new(text::NEW_RUN, Msg::Dialog(Some(Dialog::NewRun))).view(on)
}
