//! The *New run* dialog with its list of saved runs, and the cleanup of runs that need not be kept.

use crate::page::common::browser::task_runs::Browser;
use crate::page::common::browser::{self, WebStorage, run_header};
use crate::page::common::message::Msg;
use crate::page::common::message::open_request::{OpenRequest, RunSource};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::memoized_component::{Part, on_enter, on_event};
use crate::page::learn::task_resumption;
use raftglass_embed::{MAX_SEED, MAX_SERVERS};
use raftglass_run::{Header, RunId, StoredRun, has_branches, run_names};
use raftglass_sim::Setup;
use raftglass_text as text;
use raftglass_view::learn::platform::RunNotes as _;
use raftglass_view::learn::task::TaskNote;
use std::cmp::Ordering;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::{AttrValue, Callback, Event, Html, InputEvent, MouseEvent, NodeRef, TargetCast as _, html};

/// Maximum number of task runs that are kept besides the open run, for *Back* and for the list of saved runs.
const MAX_TASK_RUNS: usize = 20;
/// Maximum total size of those runs, in characters: 5 % of the storage that browsers grant.
const MAX_TASK_CHARACTERS: usize = 250_000;

/// A row in the list of saved runs.
#[derive(Clone, PartialEq)]
pub struct SavedRun {
    id: RunId,
    name: AttrValue,
    /// The run's length, its size, whether it has branches, and the time when it was last open.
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
        Some(header) => (
            Browser
                .task_of(&run.id)
                .and_then(|task| task.title())
                .unwrap_or_else(|| text::run_name(header.setup.seed, header.setup.servers.into())),
            text::stored_run(header.place.at, run.characters),
        ),
        None => (run.id.to_string(), text::unreadable_run(run.characters)),
    };
    if has_branches(storage, &run.id) {
        details = text::run_with_branches(&details);
    }
    if let Some(last_used) = last_used {
        details = text::run_used(&details, &browser::format_date_time(last_used, text::language().tag()));
    }
    SavedRun { name: name.into(), details: details.into(), open: Some(&run.id) == open, id: run.id }
}

/// Returns whether a run belongs in the list. Of the task runs without branches, only lessons and
/// challenges do.
fn is_listed(storage: &WebStorage, run: &RunId, header: Option<&Header>) -> bool {
    if has_branches(storage, run) {
        return true;
    }
    if run.is_of_task() {
        let task = Browser.task_of(run);
        return matches!(task, Some(TaskNote::Lesson(_) | TaskNote::OwnLesson(..) | TaskNote::Challenge(_)));
    }
    !is_disposable(run, header, true)
}

/// Returns whether a run without branches can be deleted without asking: an exam question of an earlier release,
/// or, if `untouched` is set, a cluster without any actions. A run without a last-used time is kept: it was
/// stored by an earlier version, or is a shared run that the user has saved.
fn is_disposable(run: &RunId, header: Option<&Header>, untouched: bool) -> bool {
    let is_untouched =
        |header: &Header| header.actions == 0 && header.incarnations.iter().all(|starts| *starts == 1);
    let untouched =
        || untouched && run.is_generated() && !run.is_of_script() && header.is_some_and(is_untouched);
    let is_question = || matches!(Browser.open_task(run), Some(TaskNote::Questions(..)));
    !run.is_of_task() && browser::last_used(run).is_some() && (is_question() || untouched())
}

/// Returns the task runs that exceed the limits, which keep the most recently used ones. Runs with branches
/// do not count.
fn surplus_task_runs(storage: &WebStorage, open: &RunId) -> Vec<RunId> {
    let mut runs = browser::runs();
    runs.retain(|run| run.id.is_of_task() && run.id != *open && !has_branches(storage, &run.id));
    let (mut kept, mut characters) = (0, 0);
    let used = |run: &StoredRun| browser::last_used(&run.id).unwrap_or_default();
    let mut runs: Vec<(f64, StoredRun)> = runs.into_iter().map(|run| (used(&run), run)).collect();
    let mut surplus = Vec::new();
    while let Some(newest) = (0..runs.len()).max_by(|one, other| runs[*one].0.total_cmp(&runs[*other].0)) {
        let (_, run) = runs.swap_remove(newest);
        // The open task may return to the one before it, such as a solution to the attempt.
        let is_needed = kept == 0 && open.is_of_task();
        if is_needed || kept < MAX_TASK_RUNS && characters + run.characters <= MAX_TASK_CHARACTERS {
            (kept, characters) = (kept + 1, characters + run.characters);
        } else {
            surplus.push(run.id);
        }
    }
    surplus
}

/// Deletes the oldest task runs and the saved runs without any actions, unless they are open or have
/// branches.
pub fn delete_disposable(open: &RunId) {
    let Ok(storage) = WebStorage::local() else { return };
    // The end of a script links back to the previous run, so keep untouched runs then.
    let untouched = !open.is_of_script();
    let mut runs = run_names(&storage);
    let surplus =
        if runs.iter().any(RunId::is_of_task) { surplus_task_runs(&storage, open) } else { Vec::new() };
    runs.retain(|run| run != open && !has_branches(&storage, run));
    runs.retain(|run| is_disposable(run, run_header(&storage, run).as_ref(), untouched));
    for run in runs.into_iter().chain(surplus) {
        spawn_local(browser::discard_run(run));
    }
}

/// The dialog that starts a new run or opens a saved one. It renders again only when these values change,
/// since rendering resets its fields.
#[derive(PartialEq)]
pub struct NewRunDialog {
    /// The number of servers that the dialog suggests for a new run.
    pub servers: u8,
    /// The seed that the dialog suggests for a new run.
    pub seed: u64,
    pub saved_runs: Rc<[SavedRun]>,
    /// The `select` for the number of servers, and the `input` for the seed.
    pub fields: (NodeRef, NodeRef),
    pub on: Callback<Msg>,
}

impl Part for NewRunDialog {
    fn view(&self) -> Html {
        let NewRunDialog { servers, seed, saved_runs, fields: (servers_field, seed_field), on } = self;
        let [pre_vote, check_quorum, local_reads] = <[NodeRef; 3]>::default();
        let on_start = start_callback(
            [servers_field, seed_field, &pre_vote, &check_quorum, &local_reads].map(NodeRef::clone),
            on,
        );
        html! {
            <>
                <div class="new-run">
                    <h2 id="dialog-title">{ text::NEW_RUN }</h2>
                    <p>{ text::NEW_RUN_ABOUT }</p>
                    <label class="field">
                        <span>{ text::SERVERS }</span>
                        <select ref={servers_field}>
                            { for (1..=MAX_SERVERS).map(|number| html! {
                                <option value={number.to_string()} selected={number == *servers}>{ number.to_string() }</option>
                            }) }
                        </select>
                    </label>
                    <label class="field">
                        <span>{ text::SEED }</span>
                        <input ref={seed_field} type="text" inputmode="numeric" pattern="[0-9]{1,16}" required=true
                            value={seed.to_string()} title={text::fits_seed(MAX_SEED)} onkeydown={on_enter(&on_start)}
                            oninput={Callback::from(validate_seed)} />
                    </label>
                    <div>
                        <label class="check"><input ref={pre_vote} type="checkbox" />{ text::PRE_VOTE }</label>
                        <label class="check"><input ref={check_quorum} type="checkbox" />{ text::CHECK_QUORUM }</label>
                        <label class="check"><input ref={local_reads} type="checkbox" />{ text::LOCAL_READS }</label>
                    </div>
                    <footer>
                        { Button::new(text::CANCEL, Msg::Dialog(None)).view(on) }
                        <button type="button" class="main" onclick={on_start.reform(|_: MouseEvent| ())}>{ text::BEGIN }</button>
                    </footer>
                </div>
                if !saved_runs.is_empty() {
                    { saved_list(saved_runs, on) }
                }
            </>
        }
    }
}

/// Marks a seed above the maximum as invalid. The field's pattern limits only the number of digits.
fn validate_seed(event: InputEvent) {
    let Some(field) = event.target_dyn_into::<HtmlInputElement>() else { return };
    let is_too_large = field.value().parse().is_ok_and(|seed: u64| seed > MAX_SEED);
    field.set_custom_validity(&if is_too_large { text::fits_seed(MAX_SEED) } else { String::new() });
}

/// Returns the callback that validates the fields and starts a new run.
fn start_callback(
    [servers_field, seed_field, pre_vote, check_quorum, local_reads]: [NodeRef; 5],
    on: &Callback<Msg>,
) -> Callback<()> {
    let on = on.clone();
    let is_checked = |field: &NodeRef| field.cast::<HtmlInputElement>().is_some_and(|input| input.checked());
    Callback::from(move |()| {
        let servers = servers_field.cast::<HtmlSelectElement>().and_then(|list| list.value().parse().ok());
        let seed_field = seed_field.cast::<HtmlInputElement>().filter(HtmlInputElement::report_validity);
        let seed = seed_field.and_then(|field| field.value().parse().ok());
        if let (Some(servers), Some(seed)) = (servers, seed.filter(|seed| *seed <= MAX_SEED)) {
            let mut setup = Setup::new(seed, servers);
            setup.options.pre_vote = is_checked(&pre_vote);
            setup.options.check_quorum = is_checked(&check_quorum);
            setup.clients.local_reads = is_checked(&local_reads);
            on.emit(OpenRequest::new(RunSource::New(Rc::new(setup))).into());
        }
    })
}

fn saved_list(saved_runs: &[SavedRun], on: &Callback<Msg>) -> Html {
    let several = saved_runs.iter().filter(|run| !run.open).count() > 1;
    let only_open = saved_runs.iter().all(|run| run.open);
    html! {
        <section class="saved">
            <h3>{ text::SAVED_RUNS }</h3>
            <p class="hint">{ if only_open { text::OPEN_RUN_NOT_DELETABLE } else { text::SAVED_RUNS_ABOUT } }</p>
            <ul class="runs">{ for saved_runs.iter().map(|run| saved_run_row(run, on)) }</ul>
            // The key resets *Select all* after a deletion.
            <footer key={saved_runs.len()}>
                if several {
                    <label class="check">
                        <input type="checkbox" onchange={Callback::from(select_all)} />{ text::SELECT_ALL }
                    </label>
                }
                <button type="button" onclick={on_event(on, delete_selected)}>{ text::DELETE_SELECTED }</button>
            </footer>
        </section>
    }
}

fn saved_run_row(run: &SavedRun, on: &Callback<Msg>) -> Html {
    let open = Button {
        name: text::run_button(text::OPEN, &run.name).into(),
        ..Button::new(text::OPEN, task_resumption::open_saved(&run.id).into())
    };
    html! {
        <li key={run.id.to_string()}>
            <label>
                <input type="checkbox" value={run.id.to_string()} disabled={run.open} />
                <span><b>{ &run.name }</b><small>{ &run.details }</small></span>
            </label>
            if run.open {
                <span class="hint">{ text::IS_OPEN }</span>
            } else {
                { open.view(on) }
            }
        </li>
    }
}

/// Returns the checkboxes that match `pseudo_class`, in the list of saved runs around `element`.
fn checkboxes(element: &Element, pseudo_class: &str) -> Vec<HtmlInputElement> {
    let list = element.closest(".saved").ok().flatten();
    let found = list.and_then(|list| list.query_selector_all(&format!(".runs input{pseudo_class}")).ok());
    let nodes = found.iter().flat_map(|found| (0..found.length()).filter_map(|index| found.get(index)));
    nodes.filter_map(|node| node.dyn_into().ok()).collect()
}

fn select_all(event: Event) {
    let Some(all) = event.target_dyn_into::<HtmlInputElement>() else { return };
    checkboxes(&all, ":enabled").iter().for_each(|checkbox| checkbox.set_checked(all.checked()));
}

fn delete_selected(event: MouseEvent) -> Option<Msg> {
    let chosen = checkboxes(&event.target_dyn_into::<Element>()?, ":checked");
    let runs: Vec<RunId> = chosen.iter().filter_map(|checkbox| RunId::new(&checkbox.value())).collect();
    (!runs.is_empty()).then(|| Msg::DeleteRuns(runs))
}
