//! The WebAssembly chunks of the page, and the functions that load them lazily.
//!
//! | chunk | contents | loaded |
//! |---|---|---|
//! | main program | the open run with its history and safety checks; the views that show an election | at once |
//! | `stage` | narration, timeline, cards, menus, partitions, presenter mode | after the first paint |
//! | `lessons` | scripts, the course, the host page's interface | with a script, a task, *Learn* or course progress, and in an iframe |
//! | `time` | the time view; it shares the renderer with `panels` and `trace` | with a script that has `show diagram` |
//! | `dialogs` | the views of *Learn* and of the branches | when one of them is opened, and with `panels` |
//! | `panels` | panels, other dialogs, exam questions, links and files | when one is opened, or its button is pointed at |
//! | `trace` | the parser and viewer for traces of other Rafts | with the first trace |
//! | `write` | *Write Raft* and the lab's tests | when its page opens |
//! | one per language | the catalogue of a language other than English | when the language is chosen |
//!
//! Code that is reachable only through a `fetched_with!` function belongs to that function's chunk;
//! `tools/site/split.mjs` splits the program there. Until a chunk is loaded, [`Loading`](crate::page::common::widgets::loading::Loading)
//! shows a placeholder.

use super::dialogs::{self, DialogProps};
use super::empty_state::{EmptyState, script_errors};
use super::tools::Tools;
use super::{lesson_tools, panel_tools, stage_tools};
use crate::page::common::browser::{self, ImportSource};
use crate::page::common::chunks::fetched_with;
use crate::page::common::dom::style_sheet;
use crate::page::common::message::open_request::{Fetching, OpenRequest, OpenStepResult, Ticket};
use crate::page::common::message::{Dialog, Msg, ScriptProblem};
use crate::page::common::{opening, preferences};
use crate::page::embedding::host::{self, handle_calls_while_writing};
use crate::page::learn::learn_dialog::LearnDialog;
use crate::page::learn::practice::question_code::QuestionCode;
use crate::page::learn::{next_task, time_view, url_script};
use crate::page::panels::dock::resize_handle;
use crate::page::panels::panel::PanelContext;
use crate::page::panels::rules::worker;
use crate::page::share::dropped_and_pasted;
use crate::page::share::saved_runs::{self, SavedRun};
use crate::page::stage::narration::{self, Narrate};
use crate::page::write_raft;
use raftglass_embed::{Dock, Layout, Options, PRACTICE, ScriptSource};
use raftglass_run::{RunId, Unreadable};
use raftglass_script::script::Script;
use raftglass_sim::Micros;
use raftglass_text as text;
use raftglass_view::learn::script_start::ScriptStart;
use std::cell::Cell;
use std::hint::black_box;
use std::pin::Pin;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::{Callback, Html};

/// How much of the tools is loaded or needed. Each level includes those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Level {
    Nothing,
    Stage,
    Lessons,
    /// The dialog *Learn*.
    Course,
    Panels,
}

type AnyTools = Box<dyn Tools>;
type DrawCourse = fn(&LearnDialog, &Callback<Msg>) -> Html;
type AddLessons =
    fn(AnyTools, &mut PanelContext, Option<Script>, Option<Rc<ScriptStart>>) -> Option<AnyTools>;

/// The entry points of the chunk `stage`.
#[derive(Clone, Copy)]
pub struct Stage {
    pub create_tools: fn(&mut PanelContext) -> AnyTools,
    pub create_narration: fn() -> Box<dyn Narrate>,
    pub discard_restart: fn(&mut PanelContext, Option<Micros>),
    /// Explains why a saved run cannot be read. Its texts would add 2 kB to the first download.
    pub explain_unreadable: fn(&Unreadable) -> String,
}

/// The entry points of the chunk `lessons`.
#[derive(Clone, Copy)]
pub struct Lessons {
    pub extend: AddLessons,
    /// Reports to the host page why no run is open, and returns that error; `None` while a run is being
    /// opened.
    pub handle_no_run: fn(&EmptyState, &Callback<Msg>) -> Option<ScriptProblem>,
    /// Answers the host page of a frame that shows only *Write Raft*.
    pub handle_calls_while_writing: fn(&Callback<Msg>),
    /// Returns whether the learner has begun the course, and not finished it.
    pub is_partway: fn() -> bool,
    /// Renders the errors of the URL's script, which this chunk has parsed.
    pub script_errors: fn(&[ScriptProblem], &OpenRequest, &Callback<Msg>) -> Html,
}

/// The entry points of the chunk `panels`.
#[derive(Clone, Copy)]
pub struct Panels {
    pub extend: fn(AnyTools, &mut PanelContext) -> Option<AnyTools>,
    /// Renders the contents of a dialog that needs no run.
    pub dialog: fn(Dialog, &DialogProps) -> Html,
    /// Lists the runs that are saved in this browser, given the ID of the open one.
    pub saved_runs: fn(Option<&RunId>) -> Rc<[SavedRun]>,
    pub resize_handle: fn(Layout, Dock, &Callback<Msg>) -> Html,
    /// Tells the resize handles in the page about the sizes of their docks.
    pub update_resize_handles: fn(&Element),
}

/// The entry points of the levels that are loaded.
#[derive(Clone, Copy)]
pub struct Loaded {
    pub level: Level,
    pub stage: Option<Stage>,
    pub lessons: Option<Lessons>,
    pub course: Option<DrawCourse>,
    pub panels: Option<Panels>,
}

const STAGE: Stage = Stage {
    create_tools: stage_tools::create,
    create_narration: narration::create,
    discard_restart: stage_tools::discard_restart,
    explain_unreadable: text::unreadable,
};
const LESSONS: Lessons = Lessons {
    extend: lesson_tools::extend,
    handle_no_run: |empty_state, on| host::handle_no_run(empty_state.problem(), on),
    handle_calls_while_writing,
    is_partway: next_task::is_partway,
    script_errors,
};

fetched_with!(stage, fetch_stage() -> Stage { STAGE });
fetched_with!(lessons, fetch_lessons() -> Lessons { LESSONS });
fetched_with!(time, fetch_time() -> time_view::Create {{
    // These chunks are loaded already. Reaching all of their code keeps the splitter from dividing their files by
    // what the time view uses, which compresses worse.
    black_box((STAGE, LESSONS, url_script::read as fn(&Options) -> Fetching));
    time_view::create
}});
fetched_with!(dialogs, fetch_course() -> DrawCourse { LearnDialog::view });
fetched_with!(panels, fetch_panels() -> Panels {
    Panels {
        extend: panel_tools::extend,
        dialog: dialogs::dialog,
        saved_runs: saved_runs::list,
        resize_handle: resize_handle::resize_handle,
        update_resize_handles: resize_handle::update_aria_values,
    }
});
fetched_with!(panels, fetch_search() -> () { worker::serve() });
fetched_with!(lessons, read_address(options: Options) -> Fetching { url_script::read(&options) });
fetched_with!(panels, open_import(source: ImportSource, ticket: Ticket, on: Callback<Msg>) -> Fetching {
    dropped_and_pasted::open(source, ticket, on)
});
fetched_with!(write, fetch_write_raft() -> write_raft::Draw { write_raft::draw });
fetched_with!(write, fetch_tests() -> Pin<Box<dyn Future<Output = ()>>> { Box::pin(write_raft::testing::run()) });

thread_local! {
    static LOADED: Cell<Loaded> =
        const { Cell::new(Loaded { level: Level::Nothing, stage: None, lessons: None, course: None, panels: None }) };
}

pub fn loaded() -> Loaded {
    LOADED.get()
}

/// Loads the tools up to `level`, and their style sheets, which `tools/site/site.sh` joins.
/// Returns `false` if either cannot be fetched.
pub async fn load(level: Level, on: &Callback<Msg>) -> bool {
    if loaded().level >= level {
        return true;
    }
    // Start all downloads before awaiting any.
    preload(level);
    match fetch(level).await {
        Some(fetched) if level > loaded().level => LOADED.set(fetched),
        Some(_) => {}
        None => opening::check_outdated(on).await,
    }
    loaded().level >= level
}

/// Starts downloading the chunks up to `level`. Failures are left to [`load`], which tries again.
pub fn preload(level: Level) {
    spawn_local(async { _ = fetch_stage().await });
    if level >= Level::Lessons {
        spawn_local(async { _ = fetch_lessons().await });
    }
    if level >= Level::Course {
        spawn_local(async { _ = fetch_course().await });
    }
    if level >= Level::Panels {
        spawn_local(async { _ = fetch_panels().await });
    }
}

async fn fetch(level: Level) -> Option<Loaded> {
    let sheets: &[&str] = match level {
        Level::Nothing | Level::Stage => &["later.css"],
        Level::Lessons | Level::Course => &["later.css", "lessons.css"],
        Level::Panels => &["later.css", "lessons.css", "time.css", "dialogs.css"],
    };
    style_sheet::fetch(sheets).await?;
    let stage = Some(fetch_stage().await.ok()?);
    let lessons = if level >= Level::Lessons { Some(fetch_lessons().await.ok()?) } else { None };
    let course = if level >= Level::Course { Some(fetch_course().await.ok()?) } else { None };
    let mut panels = None;
    if level >= Level::Panels {
        QuestionCode::load().await.ok()?;
        panels = Some(fetch_panels().await.ok()?);
    }
    Some(Loaded { level, stage, lessons, course, panels })
}

/// Fetches the code of the time view.
pub fn fetch_time_view() -> time_view::Download {
    Box::pin(async { fetch_time().await.ok() })
}

/// Runs a Web Worker's job: either testing a student's program, or searching for runs that violate a safety
/// property.
pub async fn run_worker() {
    // A search worker that fails to load sends nothing, and the page then searches on its own thread.
    match write_raft::is_test_worker() {
        true => match fetch_tests().await {
            Ok(tests) => tests.await,
            // The page treats a message that it cannot decode as `Report::NotLoaded`.
            Err(_) => browser::worker::tell_page(&JsValue::NULL),
        },
        false => _ = fetch_search().await,
    }
}

/// Loads the script or the exam question that the URL names.
pub fn load_url_script(options: Options, on: Callback<Msg>) -> Fetching {
    Box::pin(async move {
        let is_exam = matches!(&options.script, Some(ScriptSource::Url(url)) if url.starts_with(PRACTICE));
        let level =
            if is_exam || preferences::panels_open(&options) { Level::Panels } else { Level::Lessons };
        match (load(level, &on).await, read_address(options).await) {
            (true, Ok(reading)) => reading.await,
            _ => OpenStepResult::NotFetched,
        }
    })
}

/// Opens the run or trace in a link or file.
pub fn open(source: ImportSource, ticket: Ticket, on: Callback<Msg>) -> Fetching {
    Box::pin(async move {
        if loaded().level < Level::Panels {
            let label = if let ImportSource::File(_) = source { text::ARRIVING_FILE } else { text::ARRIVING };
            on.emit(Msg::Progress(ticket.clone(), label, (0, 0)));
        }
        match (load(Level::Panels, &on).await, open_import(source, ticket, on).await) {
            (true, Ok(opening)) => opening.await,
            _ => OpenStepResult::NotFetched,
        }
    })
}

/// Loads *Write Raft* with its style sheet. Returns `None` if the fetch fails.
pub async fn load_write_raft() -> Option<write_raft::Draw> {
    style_sheet::fetch(&["write/write.css"]).await?;
    fetch_write_raft().await.ok()
}
