//! The list of the program's earlier versions.

use super::result_storage;
use super::source::Source;
use super::source_controls::{button, on_click};
use super::source_events::SourceMsg;
use crate::page::common::browser::format_date_time;
use raftglass_run::program::Version;
use raftglass_text::{self as text, write_raft::workbench};
use raftglass_view::write_raft::test_result::fingerprint;
use yew::{Callback, Html, html};

pub fn view(source: &Source, on: &Callback<SourceMsg>) -> Html {
    let versions = source.program.versions();
    let results = result_storage::load();
    let item = |version: &Version| {
        let description = match results.passed_by(fingerprint(&version.text)) {
            Some(passed) => workbench::with_passed(&workbench::version(version), passed),
            None => workbench::version(version),
        };
        let expanded = source.previewed.as_ref() == Some(&version.key);
        html! {
            <li>
                <button type="button" class="version" aria-expanded={if expanded { "true" } else { "false" }}
                    onclick={on_click(SourceMsg::Preview(version.key.clone()), on)}>
                    <b>{ format_date_time(version.time as f64, text::language().tag()) }</b>
                    <span>{ description }</span>
                </button>
                { button(workbench::RESTORE, SourceMsg::Restore(version.text.clone()), on) }
                if expanded {
                    <pre tabindex="0">{ &*version.text }</pre>
                }
            </li>
        }
    };
    html! {
        <>
            <p>{ if versions.is_empty() { workbench::NO_VERSIONS } else { workbench::RESTORE_ABOUT } }</p>
            <ul class="versions">{ for versions.iter().map(item) }</ul>
            <p class="hint">{ workbench::VERSIONS_ABOUT }</p>
        </>
    }
}
