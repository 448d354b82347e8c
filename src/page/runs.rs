//! The *New run* dialog with its list of saved runs, and the cleanup of runs that need not be kept.

use crate::page::browser::{self, WebStorage};
use crate::page::learn::progress_storage;
use crate::page::message::Msg;
use crate::page::message::order::{Order, RunSource};
use crate::page::widgets::buttons::Button;
use crate::page::widgets::part::{Part, on_enter, on_event};
use raftglass_embed::{MAX_SEED, MAX_SERVERS};
use raftglass_node::store::Storage as _;
use raftglass_run::{Header, RunId, StoredRun, run_names};
use raftglass_sim::Setup;
use raftglass_text as text;
use std::cmp::Ordering;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::{AttrValue, Callback, Event, Html, MouseEvent, NodeRef, TargetCast as _, html};

/// A row in the list of saved runs.
#[derive(Clone, PartialEq)]
pub struct SavedRun {
    id: RunId,
    name: AttrValue,
    /// Its length, its size, and when it was last open.
    about: AttrValue,
    open: bool,
}

/// The saved runs, most recently used first.
pub fn stored(open: Option<&RunId>) -> Rc<[SavedRun]> {
    let Ok(storage) = WebStorage::local() else { return Rc::default() };
    let mut runs: Vec<(Option<f64>, SavedRun)> = browser::runs()
        .into_iter()
        .map(|run| (header(&storage, &run.id), run))
        .filter(|(header, run)| Some(&run.id) == open || !is_leftover(&run.id, header.as_ref(), true))
        .map(|(header, run)| {
            let used = browser::used_last(&run.id);
            (used, describe(run, header, used, open))
        })
        .collect();
    runs.sort_by(|(one, _), (other, _)| other.partial_cmp(one).unwrap_or(Ordering::Equal));
    runs.into_iter().map(|(_, run)| run).collect()
}

fn describe(run: StoredRun, header: Option<Header>, used: Option<f64>, open: Option<&RunId>) -> SavedRun {
    let (name, mut about) = match header {
        Some(header) => (
            progress_storage::title_of(&run.id)
                .unwrap_or_else(|| text::run_name(header.setup.seed, header.setup.servers.into())),
            text::stored_run(header.place.at, run.characters),
        ),
        None => (run.id.to_string(), text::unreadable_run(run.characters)),
    };
    if let Some(used) = used {
        about = text::run_used(&about, &browser::moment(used, text::language().tag()));
    }
    SavedRun { name: name.into(), about: about.into(), open: Some(&run.id) == open, id: run.id }
}

fn header(storage: &WebStorage, run: &RunId) -> Option<Header> {
    Header::parse(&storage.get(&run.header_key())?).ok()
}

/// Whether a run can be deleted unasked: an exam question, which its URL brings back, or, if `untouched` ones count,
/// a cluster to which nothing was done. A run without a note of its last use was stored by an earlier version, and stays.
fn is_leftover(run: &RunId, header: Option<&Header>, untouched: bool) -> bool {
    let nothing_done =
        |header: &Header| header.actions == 0 && header.incarnations.iter().all(|starts| *starts == 1);
    let untouched =
        || untouched && run.is_generated() && !run.is_of_script() && header.is_some_and(nothing_done);
    browser::used_last(run).is_some() && (progress_storage::questions_in(run).is_some() || untouched())
}

/// Deletes the leftover runs, except the open one.
pub fn delete_leftovers(open: &RunId) {
    let Ok(storage) = WebStorage::local() else { return };
    // The end of a script leads back to the run before it.
    let untouched = !open.is_of_script();
    for run in run_names(&storage) {
        if run != *open && is_leftover(&run, header(&storage, &run).as_ref(), untouched) {
            // One that another tab has open stays.
            spawn_local(async move { drop(browser::delete_run(&run).await) });
        }
    }
}

/// Starts a new run or opens a saved one. It renders again only when these values change, since that resets what was
/// typed.
#[derive(PartialEq)]
pub struct NewRunDialog {
    /// The number of servers that is suggested.
    pub servers: u8,
    /// The seed that is suggested.
    pub seed: u64,
    pub stored: Rc<[SavedRun]>,
    /// The `select` for the number of servers, and the `input` for the seed.
    pub fields: (NodeRef, NodeRef),
    pub on: Callback<Msg>,
}

impl Part for NewRunDialog {
    fn view(&self) -> Html {
        let NewRunDialog { servers, seed, stored, fields: (count, number), on } = self;
        let begin = begin(count, number, on);
        html! {
            <>
                <div class="new-run">
                    <h2 id="dialog-title">{ text::NEW_RUN }</h2>
                    <p>{ text::NEW_RUN_ABOUT }</p>
                    <label class="field">
                        <span>{ text::SERVERS }</span>
                        <select ref={count}>
                            { for (1..=MAX_SERVERS).map(|number| html! {
                                <option value={number.to_string()} selected={number == *servers}>{ number.to_string() }</option>
                            }) }
                        </select>
                    </label>
                    <label class="field">
                        <span>{ text::SEED }</span>
                        <input ref={number} type="text" inputmode="numeric" pattern="[0-9]{1,16}" required=true
                            value={seed.to_string()} title={text::fits_seed(MAX_SEED)} onkeydown={on_enter(&begin)} />
                    </label>
                    <footer>
                        { Button::new(text::CANCEL, Msg::Dialog(None)).view(on) }
                        <button type="button" class="main" onclick={begin.reform(|_: MouseEvent| ())}>{ text::BEGIN }</button>
                    </footer>
                </div>
                if !stored.is_empty() {
                    { saved_list(stored, on) }
                }
            </>
        }
    }
}

fn begin(count: &NodeRef, number: &NodeRef, on: &Callback<Msg>) -> Callback<()> {
    let (on, count, number) = (on.clone(), count.clone(), number.clone());
    Callback::from(move |()| {
        let servers = count.cast::<HtmlSelectElement>().and_then(|list| list.value().parse().ok());
        let number = number.cast::<HtmlInputElement>().filter(HtmlInputElement::report_validity);
        let seed = number.and_then(|field| field.value().parse().ok());
        if let (Some(servers), Some(seed)) = (servers, seed.filter(|seed| *seed <= MAX_SEED)) {
            on.emit(Order::of(RunSource::New(Rc::new(Setup::new(seed, servers)))).into());
        }
    })
}

fn saved_list(stored: &[SavedRun], on: &Callback<Msg>) -> Html {
    let several = stored.iter().filter(|run| !run.open).count() > 1;
    html! {
        <section class="saved">
            <h3>{ text::SAVED_RUNS }</h3>
            <ul class="runs">{ for stored.iter().map(|run| stored_run(run, on)) }</ul>
            // The key resets *Select all* after a deletion.
            <footer key={stored.len()}>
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

fn stored_run(run: &SavedRun, on: &Callback<Msg>) -> Html {
    let open = Button {
        name: text::run_button(text::OPEN, &run.name).into(),
        ..Button::new(text::OPEN, Order::of(RunSource::Saved(run.id.clone())).into())
    };
    html! {
        <li key={run.id.to_string()}>
            <label>
                <input type="checkbox" value={run.id.to_string()} disabled={run.open} />
                <span><b>{ &run.name }</b><small>{ &run.about }</small></span>
            </label>
            if run.open {
                <span class="hint">{ text::IS_OPEN }</span>
            } else {
                { open.view(on) }
            }
        </li>
    }
}

/// The checkboxes with the pseudo-class `which`, in the list of saved runs around `element`.
fn checkboxes(element: &Element, which: &str) -> Vec<HtmlInputElement> {
    let list = element.closest(".saved").ok().flatten();
    let found = list.and_then(|list| list.query_selector_all(&format!(".runs input{which}")).ok());
    let nodes = found.iter().flat_map(|found| (0..found.length()).filter_map(|place| found.get(place)));
    nodes.filter_map(|node| node.dyn_into().ok()).collect()
}

fn select_all(event: Event) {
    let Some(all) = event.target_dyn_into::<HtmlInputElement>() else { return };
    checkboxes(&all, ":enabled").iter().for_each(|one| one.set_checked(all.checked()));
}

fn delete_selected(event: MouseEvent) -> Option<Msg> {
    let chosen = checkboxes(&event.target_dyn_into::<Element>()?, ":checked");
    let runs: Vec<RunId> = chosen.iter().filter_map(|one| RunId::new(&one.value())).collect();
    (!runs.is_empty()).then(|| Msg::DeleteRuns(runs))
}
