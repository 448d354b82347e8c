//! Opens a lesson, figure or challenge that its author has dropped, picked or pasted.
//!
//! The tab stores the script in sessionStorage, and the URL names it as `script-url=dropped:/NAME`. A reload,
//! *Back* and *Forward* therefore work as for a script on the web server.

use super::script_loading::{MAX_SCRIPT_BYTES, Problems, problem};
use super::url_script;
use crate::page::common::browser::task_runs::Browser;
use crate::page::common::browser::{self, Area, WebStorage, failed_writes};
use crate::page::common::dom::files::bytes_of;
use crate::page::common::dom::url;
use crate::page::common::message::Msg;
use crate::page::common::message::imports::ImportMsg;
use crate::page::common::message::open_request::{OpenRequest, Ticket, UrlChange};
use crate::page::common::opening;
use raftglass_embed::{Options, ScriptSource};
use raftglass_node::store::Storage as _;
use raftglass_run::RunId;
use raftglass_run::share::{FromFile, SharedTask, from_file};
use raftglass_script::script::{Script, WhyFailed};
use raftglass_text::share::storyboard as labels;
use raftglass_text::{self as text, learn::lessons};
use raftglass_view::learn::platform::RunNotes as _;
use raftglass_view::learn::visit::{DROPPED_PREFIX, dropped_file};
use web_sys::File;
use yew::Callback;

/// The start of a dropped file's sessionStorage key, before its name.
const KEY_PREFIX: &str = "raftglass/dropped/";
/// Maximum number of events for checking a lesson, which blocks the page.
pub const MAX_CHECKED_EVENTS: u64 = 500_000;
/// Maximum number of notices about keys. The storyboard has all warnings.
const MAX_KEY_NOTICES: usize = 3;

/// Returns the script that was last dropped on this tab under `name`.
pub fn stored_text(name: &str) -> Result<String, Problems> {
    let stored = WebStorage::open(Area::Session).ok().and_then(|storage| storage.get(&storage_key(name)));
    stored.map(|text| text.to_string()).ok_or_else(|| vec![problem(lessons::drop_again(name))])
}

fn storage_key(name: &str) -> String {
    format!("{KEY_PREFIX}{name}")
}

fn store(name: &str, script: &Script) {
    let result = WebStorage::open(Area::Session).and_then(|mut storage| {
        // If the write fails, a reload must not show an earlier version.
        storage.remove(&storage_key(name))?;
        storage.set(&storage_key(name), &script.to_string().into())
    });
    failed_writes::check(result, text::OPEN_FILE_NOT_SAVED);
}

/// Returns the name and the script of the lesson, figure or challenge in a file, which may hold a link to one.
async fn read(file: &File) -> Option<(String, Script)> {
    // UTF-16 needs two bytes per character.
    if file.size() > (2 * MAX_SCRIPT_BYTES) as f64 {
        return None;
    }
    let bytes = bytes_of(file).await?;
    match from_file(&bytes).ok()? {
        FromFile::Script(script) => script.is_for_readers().then(|| (file.name(), script)),
        FromFile::Run(_) => {
            let task = SharedTask::from_fragment(&raftglass_input::decode_lossy(&bytes))?;
            Some((task.file_name(), task.script))
        }
    }
}

/// Returns the request that opens the lesson, figure or challenge in `file` at its start, and shows the warnings about
/// it. Returns `None` for any other file, and on a page with a single run, which belongs to the host's task.
pub async fn open(file: &File, ticket: &Ticket, on: &Callback<Msg>) -> Option<OpenRequest> {
    let options = url::options();
    if opening::embed_run(&options).is_some() {
        return None;
    }
    let (name, script) =
        read(file).await.filter(|(_, script)| ticket.is_current() && script.world().is_ok())?;
    let script_url = format!("{DROPPED_PREFIX}{name}");
    let appearance = Options { panels: options.panels, ..Options::default() };
    let launch = url_script::start(&script_url, script.clone(), &appearance, None, None).ok()?;
    store(&name, &script);
    warnings(&script).into_iter().for_each(|warning| on.emit(ImportMsg::Notice(warning).into()));
    let query = Options { script: Some(ScriptSource::Url(script_url)), ..Options::default() }.to_string();
    // A new version of the open file takes the place of the old one, unless that has answers.
    let has_no_answers = |run: &RunId| Browser.task_of(run).is_none_or(|task| task.answers() == 0);
    let replaced =
        browser::last_run_of_tab().filter(|run| dropped_file(&options) == Some(&name) && has_no_answers(run));
    Some(OpenRequest::from(launch).with_url(UrlChange::Push(Some(query))).replacing(replaced))
}

fn warnings(script: &Script) -> Vec<String> {
    let review = script.review(MAX_CHECKED_EVENTS);
    // The lesson itself has no such limit.
    let failure =
        review.failure.as_ref().filter(|failure| !matches!(failure.why, WhyFailed::TooManyEvents(_)));
    let doubts = labels::located_warnings(&review).take(MAX_KEY_NOTICES);
    doubts.chain(failure.map(labels::located_failure)).collect()
}
