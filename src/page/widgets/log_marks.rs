//! The markers in a log's row (commitIndex, lastApplied, matchIndex, nextIndex), their tooltips and their legend.

use raftglass_raft::Index;
use raftglass_text::{self as text, Label};
use raftglass_view::kit::names::Names;
use raftglass_view::kit::quorum::Quorum;
use raftglass_view::kit::views::LogView;
use yew::{Html, html};

pub struct Mark {
    class: &'static str,
    /// Its shape in a box of 28 × 24.
    d: &'static str,
    /// As Figure 2 calls it.
    pub name: Label,
    pub about: Label,
}

/// Behind the last entry that is known to be committed.
pub const COMMIT: Mark =
    Mark { class: "commit-mark", d: "M14 4V20", name: text::LEGEND_COMMIT, about: text::ABOUT_COMMIT };
/// Below the last entry that was applied.
pub const APPLIED: Mark =
    Mark { class: "applied-mark", d: "M7 13H21", name: text::LEGEND_APPLIED, about: text::ABOUT_APPLIED };
/// Below the last entry that a follower has, as the leader knows.
pub const MATCH: Mark = Mark {
    class: "match-mark",
    d: "M11 12A3 3 0 1 1 17 12A3 3 0 1 1 11 12Z",
    name: text::LEGEND_MATCH,
    about: text::ABOUT_MATCH,
};
/// Below the entry that the leader sends next.
pub const NEXT: Mark = Mark {
    class: "next-mark",
    d: "M11 8.5 17 12 11 15.5Z",
    name: text::LEGEND_NEXT,
    about: text::ABOUT_NEXT,
};

impl Mark {
    /// Its icon in the legend.
    pub fn sign(&self) -> Html {
        html! {
            <svg class="sign" width="28" height="24" viewBox="0 0 28 24" aria-hidden="true">
                <path class={self.class} d={self.d} />
            </svg>
        }
    }

    /// Its tooltip.
    pub fn title(&self, index: Index) -> Html {
        html! { <title>{ text::mark_at(self.name, index, self.about) }</title> }
    }
}

/// The legend. While an entry is hovered, it has the numbers of that row.
pub fn key(logs: &[LogView], quorum: Option<&Quorum>, names: &Names) -> Html {
    let row = quorum.and_then(|quorum| logs.iter().find(|view| view.id == quorum.server));
    let follower = row.and_then(|view| view.marks);
    let marks = [
        (COMMIT, row.map(|view| view.commit_index)),
        (APPLIED, row.map(|view| view.last_applied)),
        (MATCH, follower.map(|marks| marks.matched)),
        (NEXT, follower.map(|marks| marks.next)),
    ];
    let mark = |(mark, index): (Mark, Option<Index>)| {
        html! {
            <li title={mark.about.say()}>
                { mark.sign() }{ mark.name }
                <b>{ index.map(|index| index.to_string()) }</b>
            </li>
        }
    };
    html! {
        <ul class="log-key" aria-label={text::MARKS}>
            <li><b>{ row.map(|view| names.say(view.id.to_string())) }</b></li>
            { for marks.into_iter().map(mark) }
        </ul>
    }
}
