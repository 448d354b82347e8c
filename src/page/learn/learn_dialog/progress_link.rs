//! Creates the link that transfers a learner's progress, and imports the one in the page's URL.

use crate::page::common::dom::url;
use crate::page::learn::progress_storage;
use raftglass_text::Label;
use raftglass_text::learn::lessons;
use raftglass_view::learn::course::CourseStatus;
use raftglass_view::learn::progress::{ProgressLink, link_fragment};

pub fn create(status: &CourseStatus) -> String {
    format!("{}?learn#{}", url::page_url(), link_fragment(status))
}

/// Merges the link in the URL, if any, into the stored progress. The link leaves the URL only once it is saved.
/// Returns the problem to show.
pub fn import() -> Option<Label> {
    let ProgressLink { status, is_cut } = ProgressLink::read(url::progress_fragment()?.strip_prefix('#')?)?;
    progress_storage::update_status(|stored| stored.merge(&status));
    if !progress_storage::is_saved() {
        return Some(lessons::LINK_NOT_SAVED);
    }
    url::replace_fragment("");
    is_cut.then_some(lessons::LINK_IS_CUT)
}
