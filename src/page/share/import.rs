//! Imports runs and traces from links in the URL and from files.

use crate::page::common::browser;
use crate::page::common::dom::url::shows_exits;
use crate::page::common::message::open_request::RunSource;
use raftglass_run::share::names_run;
use web_sys::window;

/// Returns the URL's fragment if it has the form of a shared run.
pub fn run_fragment() -> Option<String> {
    window()?.location().hash().ok().filter(|fragment| names_run(fragment))
}

/// Returns what to open at startup: a file that was dropped before the application started, or else a shared
/// run in the URL. Returns `None` if there is neither.
pub fn startup_source() -> Option<RunSource> {
    let file = browser::early_file().is_some() && shows_exits();
    file.then_some(RunSource::File).or_else(|| run_fragment().map(|_| RunSource::Link))
}
