//! The list of saved runs in the *New run* dialog.

use super::run_cleanup::is_disposable;
use crate::page::common::browser::task_runs::Browser;
use crate::page::common::browser::{self, WebStorage, run_header};
use crate::page::common::dom::query;
use crate::page::common::message::{Msg, SavedRunsStatus};
use crate::page::common::widgets::memoized_component::{Part, on_click, on_event};
use crate::page::learn::task_resumption;
use raftglass_run::{Header, RunId, StoredRun, has_branches};
use raftglass_text as text;
use raftglass_view::learn::own_work::has_own_work;
use raftglass_view::learn::platform::RunNotes as _;
use raftglass_view::learn::resumption::is_solved;
use raftglass_view::learn::task::TaskNote;
use raftglass_view::share::run_name::{number_equal_names, run_name};
use std::cmp::Ordering;
use std::rc::Rc;
use web_sys::{Element, HtmlInputElement};
use yew::{AttrValue, Callback, Event, Html, MouseEvent, TargetCast as _, html};

/// A row in the list of saved runs.
#[derive(Clone, PartialEq)]
pub struct SavedRun {
    id: RunId,
    name: String,
    /// The run's length, its size, its answers, whether it has branches, and the time when it was last open.
    details: AttrValue,
    open: bool,
}

/// Returns the saved runs, most recently used first. `open` is the ID of the open run.
pub fn list(open: Option<&RunId>) -> Rc<[SavedRun]> {
    let Ok(storage) = WebStorage::local() else { return Rc::default() };
    let mut runs: Vec<(Option<f64>, SavedRun)> = browser::runs()
        .into_iter()
        .map(|run| (run_header(&storage, &run.id), run))
        .filter(|(header, run)| Some(&run.id) == open || is_listed(&storage, &run.id, header.as_ref()))
        .map(|(header, run)| {
            let last_used = browser::last_used(&run.id);
            (last_used, describe(&storage, run, header, last_used, open))
        })
        .collect();
    runs.sort_by(|(one, _), (other, _)| other.partial_cmp(one).unwrap_or(Ordering::Equal));
    number_equal_names(&Browser, runs.iter_mut().rev().map(|(_, run)| (&run.id, &mut run.name)));
    runs.into_iter().map(|(_, run)| run).collect()
}

fn describe(
    storage: &WebStorage,
    run: StoredRun,
    header: Option<Header>,
    last_used: Option<f64>,
    open: Option<&RunId>,
) -> SavedRun {
    let (name, mut details) = match header {
        Some(header) => {
            (run_name(&Browser, &run.id, &header.setup), text::stored_run(header.place.at, run.characters))
        }
        None => (run.id.to_string(), text::unreadable_run(run.characters)),
    };
    if let Some(answers @ 1..) = Browser.task_of(&run.id).map(|task| task.answers()) {
        details = text::run_with_answers(&details, answers);
    }
    if is_solved(&Browser, &run.id) {
        details = text::run_solved(&details);
    }
    if has_branches(storage, &run.id) {
        details = text::run_with_branches(&details);
    }
    if let Some(last_used) = last_used {
        details = text::run_used(&details, &browser::format_date_time(last_used, text::language().tag()));
    }
    SavedRun { name, details: details.into(), open: Some(&run.id) == open, id: run.id }
}

/// Returns whether a run belongs in the list. Every run that the cleanup keeps for good does, and so do
/// the recent lessons and challenges.
fn is_listed(storage: &WebStorage, run: &RunId, header: Option<&Header>) -> bool {
    if has_branches(storage, run) {
        return true;
    }
    if run.is_of_task() {
        let task = Browser.task_of(run);
        return matches!(task, Some(TaskNote::Lesson(_) | TaskNote::OwnLesson(..) | TaskNote::Challenge(_)))
            || has_own_work(&Browser, run);
    }
    !is_disposable(run, header, true)
}

#[derive(PartialEq)]
pub struct SavedRunList {
    pub runs: Rc<[SavedRun]>,
    pub status: SavedRunsStatus,
    pub on: Callback<Msg>,
}

impl Part for SavedRunList {
    fn view(&self) -> Html {
        let SavedRunList { runs, status, on } = self;
        let problem = match status {
            SavedRunsStatus::NotDeleted => Some(text::NOT_DELETED),
            SavedRunsStatus::NotFound => Some(text::RUN_WAS_DELETED),
            SavedRunsStatus::Idle | SavedRunsStatus::Confirming => None,
        };
        if runs.is_empty() && problem.is_none() {
            return Html::default();
        }
        let only_open = runs.iter().all(|run| run.open);
        html! {
            <section class="saved">
                <h3 tabindex="-1">{ text::SAVED_RUNS }</h3>
                if let Some(problem) = problem {
                    <p role="alert"><strong>{ problem }</strong></p>
                } else {
                    <p class="hint">{ if only_open { text::OPEN_RUN_NOT_DELETABLE } else { text::SAVED_RUNS_ABOUT } }</p>
                }
                <ul class="runs">{ for runs.iter().map(|run| saved_run_row(run, on)) }</ul>
                { self.footer() }
            </section>
        }
    }
}

impl SavedRunList {
    /// Renders the controls for deleting. *Cancel* takes the place and the focus of *Delete selected*, and *Delete*
    /// is at the other end, so that a double click deletes nothing.
    fn footer(&self) -> Html {
        let SavedRunList { runs, status, on } = self;
        let is_confirming = *status == SavedRunsStatus::Confirming;
        let several = runs.iter().filter(|run| !run.open).count() > 1;
        let (label, next) = if is_confirming {
            (text::CANCEL, SavedRunsStatus::Idle)
        } else {
            (text::DELETE_SELECTED, SavedRunsStatus::Confirming)
        };
        html! {
            // The key resets *Select all* after a deletion.
            <footer key={runs.len()} class={is_confirming.then_some("confirming")}>
                if several {
                    <label class="check">
                        <input type="checkbox" onchange={Callback::from(select_all)} />{ text::SELECT_ALL }
                    </label>
                }
                if is_confirming {
                    <button type="button" onclick={on_event(on, delete_selected)}>{ text::timeline::DELETE }</button>
                    <strong role="alert">{ text::CONFIRM_DELETION }</strong>
                }
                <button type="button" data-action={is_confirming.then_some("cancel")} onclick={on_click(on, Msg::SavedRuns(next))}>{ label }</button>
            </footer>
        }
    }
}

fn saved_run_row(run: &SavedRun, on: &Callback<Msg>) -> Html {
    let id = run.id.clone();
    // Another tab may have changed or deleted the run since the list was read.
    let open = on.reform(move |_: MouseEvent| {
        if browser::run_exists(&id) {
            task_resumption::open_saved(&id).into()
        } else {
            Msg::SavedRuns(SavedRunsStatus::NotFound)
        }
    });
    html! {
        <li key={run.id.to_string()}>
            <label>
                <input type="checkbox" value={run.id.to_string()} disabled={run.open} />
                <span><b>{ &run.name }</b><small>{ &run.details }</small></span>
            </label>
            if run.open {
                <span class="hint">{ text::IS_OPEN }</span>
            } else {
                <button type="button" aria-label={text::run_button(text::OPEN, &run.name)} onclick={open}>{ text::OPEN }</button>
            }
        </li>
    }
}

/// Returns the checkboxes that match `pseudo_class`, in the list of saved runs around `element`.
fn checkboxes(element: &Element, pseudo_class: &str) -> Vec<HtmlInputElement> {
    let list = element.closest(".saved").ok().flatten();
    list.map(|list| query::find_all(&list, &format!(".runs input{pseudo_class}"))).unwrap_or_default()
}

fn select_all(event: Event) {
    let Some(all) = event.target_dyn_into::<HtmlInputElement>() else { return };
    checkboxes(&all, ":enabled").iter().for_each(|checkbox| checkbox.set_checked(all.checked()));
}

fn delete_selected(event: MouseEvent) -> Option<Msg> {
    let button = event.target_dyn_into::<Element>()?;
    let chosen = checkboxes(&button, ":checked");
    let runs: Vec<RunId> = chosen.iter().filter_map(|checkbox| RunId::new(&checkbox.value())).collect();
    if runs.is_empty() {
        return None;
    }
    // The button disappears with the runs, and so does the whole list if it becomes empty.
    let keeps_rows = chosen.len() < checkboxes(&button, "").len();
    query::find(if keeps_rows { ".saved h3" } else { ".new-run select" }).inspect(query::focus);
    Some(Msg::DeleteRuns(runs))
}
