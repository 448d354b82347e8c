//! Imports runs and traces from links in the URL and from files.

use crate::page::common::browser;
use crate::page::common::dom::single_file;
use crate::page::common::dom::url::{self, run_fragment};
use crate::page::common::message::open_request::RunSource;

/// Returns the run that was saved with this page. After a reload, the run that the user has gone on to opens instead.
pub fn saved_run() -> Option<String> {
    single_file::field("run").filter(|_| url::shows_saved_content() && browser::last_run_of_tab().is_none())
}

/// Returns what to open at startup: a file that was dropped before the application started, a saved page's run, or else a shared
/// run in the URL. Returns `None` if there is neither.
pub fn startup_source() -> Option<RunSource> {
    let file = browser::early_file().is_some() && url::shows_exits() && url::saved_task().is_none()
        || saved_run().is_some();
    file.then_some(RunSource::File).or_else(|| run_fragment().map(|_| RunSource::Link))
}
