//! The page's URL, its query parameters and the tab's history.

use super::single_file;
use raftglass_embed::{self as embed, Options, ScriptSource};
use web_sys::{History, window};

pub fn query() -> String {
    single_file::fallback_query().or_else(|| window()?.location().search().ok()).unwrap_or_default()
}

/// Returns the options in the URL's query string, ignoring invalid ones.
pub fn options() -> Options {
    embed::parse(&query()).0
}

/// Returns `false` with `hide=exits`, with which a host page grades its task. See also `exits::can_leave`.
pub fn shows_exits() -> bool {
    !options().hide.has(embed::Part::Exits)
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

/// Returns the tab's history, or `None` in an iframe, whose history belongs to the host page.
pub fn history() -> Option<History> {
    let window = window().filter(|window| window.parent().ok().flatten().as_ref() == Some(window))?;
    window.history().ok()
}
