//! The empty state and its errors, shown instead of a cluster: while a run is opened, or when it cannot be.

use super::loading;
use crate::page::browser::{RunInOtherTab, UnreadableRun};
use crate::page::message::order::{Access, Order, RunSource};
use crate::page::message::{Dialog, Msg, ScriptProblem};
use crate::page::widgets::buttons::Button;
use raftglass_sim::SetupError;
use raftglass_text::{self as text, Label};
use yew::{Callback, Html, html};

/// Why no run is open.
pub enum EmptyState {
    /// `done` of `all` events are replayed.
    Opening {
        done: u64,
        all: u64,
    },
    /// Another tab has it.
    Elsewhere(RunInOtherTab),
    Unreadable(UnreadableRun),
    /// The code that reads the address's script or link could not be fetched.
    NotFetched {
        outdated: bool,
    },
    /// The setup is invalid.
    Impossible(SetupError),
    /// The address's script has these errors.
    ScriptErrors(Vec<ScriptProblem>),
}

impl Default for EmptyState {
    fn default() -> EmptyState {
        EmptyState::Opening { done: 0, all: 0 }
    }
}

impl EmptyState {
    pub fn view(&self, ordered: &Order, on: &Callback<Msg>) -> Html {
        match self {
            EmptyState::Opening { done, all } if *all > 0 => html! {
                <main class="waiting" aria-busy="true">
                    <h1>{ text::NAME }</h1>
                    { loading::progress(text::OPENING, (*done, *all)) }
                </main>
            },
            EmptyState::Opening { .. } => html! { <main class="waiting" aria-busy="true"></main> },
            EmptyState::NotFetched { outdated } => html! {
                <main class="waiting">
                    <h1>{ text::NOT_FETCHED_TITLE }</h1>
                    <p>{ not_fetched(*outdated) }</p>
                    { loading::try_again(*outdated, ordered.again().into(), on) }
                </main>
            },
            EmptyState::ScriptErrors(problems) => script_errors(problems, ordered, on),
            EmptyState::Elsewhere(_) | EmptyState::Unreadable(_) | EmptyState::Impossible(_) => {
                explain(self, ordered, on)
            }
        }
    }

    /// Whether the user has to choose before a run opens.
    pub fn asks(&self) -> bool {
        !matches!(self, EmptyState::Opening { .. } | EmptyState::NotFetched { .. })
    }

    /// The error for the host page; `None` while a run is being opened.
    pub fn problem(&self) -> Option<ScriptProblem> {
        if let EmptyState::ScriptErrors(problems) = self {
            return problems.first().cloned();
        }
        let (title, why) = match self {
            EmptyState::NotFetched { outdated } => {
                (text::NOT_FETCHED_TITLE, not_fetched(*outdated).to_string())
            }
            _ => reason(self)?,
        };
        Some(ScriptProblem { place: None, sentence: format!("{title}. {why}") })
    }
}

fn not_fetched(outdated: bool) -> Label {
    if outdated { text::OUTDATED } else { text::LATER_NOT_FETCHED }
}

/// Title and explanation.
fn reason(empty_state: &EmptyState) -> Option<(Label, String)> {
    match empty_state {
        EmptyState::Elsewhere(_) => Some((text::ELSEWHERE_TITLE, text::ELSEWHERE.to_string())),
        EmptyState::Unreadable(run) => Some((text::UNREADABLE_TITLE, text::unreadable(run.why()))),
        EmptyState::Impossible(error) => Some((text::IMPOSSIBLE_TITLE, text::impossible(error))),
        EmptyState::Opening { .. } | EmptyState::NotFetched { .. } | EmptyState::ScriptErrors(_) => None,
    }
}

/// The error with its buttons.
fn explain(empty_state: &EmptyState, ordered: &Order, on: &Callback<Msg>) -> Html {
    let Some((title, why)) = reason(empty_state) else { return Html::default() };
    let (todo, choices) = match empty_state {
        EmptyState::Elsewhere(elsewhere) => {
            let open = |access| ordered.instead(RunSource::Elsewhere(elsewhere.clone(), access)).into();
            let copy = choice(text::OPEN_COPY, "main", open(Access::Copy), on);
            (None, vec![copy, choice(text::OPEN_VIEW, "", open(Access::View), on)])
        }
        EmptyState::Unreadable(run) => {
            let open = ordered.instead(RunSource::Disks(run.clone())).into();
            (Some(text::UNREADABLE), vec![choice(text::OPEN_DISKS, "main", open, on)])
        }
        _ => (None, Vec::new()),
    };
    html! {
        <main class="waiting">
            <h1>{ title }</h1>
            <p>{ why }</p>
            if let Some(todo) = todo {
                <p>{ todo }</p>
            }
            <p class="choices">{ for choices }{ begin(on) }</p>
        </main>
    }
}

/// How many errors of a script are listed.
const MISTAKES: usize = 10;

fn script_errors(problems: &[ScriptProblem], ordered: &Order, on: &Callback<Msg>) -> Html {
    html! {
        <main class="waiting">
            <h1>{ text::scripts::UNSCRIPTED }</h1>
            <ul class="wrong">{ for problems.iter().take(MISTAKES).map(|problem| html! { <li>{ &problem.sentence }</li> }) }</ul>
            <p class="choices">{ choice(text::TRY_AGAIN, "main", ordered.again().into(), on) }{ begin(on) }</p>
        </main>
    }
}

fn choice(word: Label, class: &'static str, msg: Msg, on: &Callback<Msg>) -> Html {
    Button { class, ..Button::new(word, msg) }.view(on)
}

fn begin(on: &Callback<Msg>) -> Html {
    Button::new(text::NEW_RUN, Msg::Dialog(Some(Dialog::NewRun))).view(on)
}
