//! The page's URL, its query parameters and the tab's history.

use super::single_file;
use crate::page::common::browser::host_settings;
use raftglass_embed::{self as embed, Options, Problem, ScriptSource};
use raftglass_run::share::names_run;
use web_sys::{History, window};

thread_local! {
    /// Whether this is a saved page whose URL asks for nothing else than its content. That URL belongs to the host,
    /// and never changes.
    static SHOWS_SAVED_CONTENT: bool = ["query", "name", "run"].into_iter().any(|name| single_file::field(name).is_some()) && !selects_content();
}

fn selects_content() -> bool {
    let Options { script, servers, seed, write, learn, .. } = embed::parse(&query()).0;
    script.is_some() || servers.is_some() || seed.is_some() || write || learn || run_fragment().is_some()
}

pub fn shows_saved_content() -> bool {
    SHOWS_SAVED_CONTENT.with(|shows| *shows)
}

/// Returns the parameter that selects the task of a saved page, unless the URL asks for something else.
pub fn saved_task() -> Option<String> {
    single_file::task_parameter().filter(|_| shows_saved_content())
}

pub fn query() -> String {
    window().and_then(|window| window.location().search().ok()).unwrap_or_default()
}

/// Returns the URL's fragment if it has the form of a shared run.
pub fn run_fragment() -> Option<String> {
    window()?.location().hash().ok().filter(|fragment| names_run(fragment))
}

/// Returns the URL's fragment if it begins like a link with a learner's progress. The `=` may be encoded.
pub fn progress_fragment() -> Option<String> {
    window()?.location().hash().ok().filter(|fragment| fragment.starts_with("#learned"))
}

/// Returns whether the page is a figure: it is embedded, or in any other iframe.
pub fn is_figure() -> bool {
    options().embed || window().is_some_and(|window| window.parent().ok().flatten() != Some(window))
}

/// Returns the parameter `script` that the element has left out of the URL, because web servers would reject it.
fn long_script() -> Option<String> {
    let script = String::from(js_sys::encode_uri_component(&host_settings::get("script")?));
    Some(format!("script={script}"))
}

/// Returns the options in the URL's query string, with the task of a saved page or an element's long script, and the
/// problems to report.
pub fn parse() -> (Options, Vec<Problem>) {
    let task = saved_task().or_else(long_script).unwrap_or_default();
    let (options, mut problems) = embed::parse(&format!("{}&{task}", query()));
    if single_file::is_active() {
        // A file store adds parameters of its own, which may even have our names.
        problems.retain(|problem| !shows_saved_content() && !matches!(problem, Problem::Unknown { .. }));
    }
    (options, problems)
}

/// Returns the page's options, ignoring invalid ones.
pub fn options() -> Options {
    parse().0
}

/// Returns `false` with `hide=exits`, with which a host page grades its task. See also `exits::can_leave`.
pub fn shows_exits() -> bool {
    !options().hide.has(embed::PagePart::Exits)
}

/// Returns whether the page shows the script that a teacher has packed into it, so that its reader is a student.
pub fn is_handed_out() -> bool {
    matches!(options().script, Some(ScriptSource::Url(url)) if single_file::is_packed_script(&url))
}

/// Returns the page's URL without query and fragment.
pub fn page_url() -> String {
    let href = window().and_then(|window| window.location().href().ok()).unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// Returns whether the page's URL works only on this computer: it is a file, or its host is a loopback address.
pub fn is_local() -> bool {
    let location = window().map(|window| window.location());
    let host = location.and_then(|location| location.hostname().ok()).unwrap_or_default();
    let is_loopback_v4 =
        host.starts_with("127.") && host.bytes().all(|byte| byte == b'.' || byte.is_ascii_digit());
    !page_url().starts_with("http")
        || is_loopback_v4
        || matches!(host.as_str(), "localhost" | "[::1]" | "0.0.0.0")
        || host.ends_with(".localhost")
}

/// Returns the URL's path and query, without the parameters `remove` and with the pair `add` in front.
pub fn edited(remove: &[&str], add: Option<String>) -> Option<String> {
    let (path, query) = (window()?.location().pathname().ok()?, query());
    let is_kept =
        |pair: &&str| !pair.is_empty() && !remove.contains(&pair.split('=').next().unwrap_or_default());
    let kept = query.trim_start_matches('?').split('&').filter(is_kept).map(str::to_owned);
    let query = add.into_iter().chain(kept).collect::<Vec<_>>().join("&");
    Some(if query.is_empty() { path } else { format!("{path}?{query}") })
}

/// Adds a parameter without a value to the URL of the current history entry, or removes it. Returns `None` if the
/// page has no [`history`], or the browser denies the change.
pub fn set_switch(name: &str, is_on: bool) -> Option<()> {
    let url = with_fragment(edited(&[name], is_on.then(|| name.to_owned())))?;
    let history = history()?;
    history.replace_state_with_url(&history.state().ok()?, "", Some(&url)).ok()
}

/// Opens the link with this fragment, in a new history entry.
pub fn follow_fragment(fragment: &str) {
    window().and_then(|window| window.location().set_hash(fragment).ok());
}

/// Replaces the fragment of the current history entry, or removes it if `fragment` is empty. Returns `None` if the
/// browser denies that.
pub fn replace_fragment(fragment: &str) -> Option<()> {
    let history = window()?.history().ok()?;
    let url = format!("{}{}{fragment}", window()?.location().pathname().ok()?, query());
    // The state names the entry's run, which a reload returns to.
    history.replace_state_with_url(&history.state().ok()?, "", Some(&url)).ok()
}

/// Appends the page's fragment to `url`.
pub fn with_fragment(url: Option<String>) -> Option<String> {
    Some(url? + &window()?.location().hash().ok()?)
}

/// Returns the tab's history, or `None` in an iframe or a saved page, where that belongs to the host.
pub fn history() -> Option<History> {
    let window = window().filter(|window| window.parent().ok().flatten().as_ref() == Some(window))?;
    window.history().ok().filter(|_| !shows_saved_content())
}
