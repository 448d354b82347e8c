//! The markers in a log's row (commitIndex, lastApplied, matchIndex, nextIndex), their tooltips and their legend.

use raftglass_raft::Index;
use raftglass_text::{self as text, Label};
use raftglass_view::common::quorum::Quorum;
use raftglass_view::common::server_names::Names;
use raftglass_view::common::views::LogView;
use yew::{Html, html};

pub struct Mark {
    class: &'static str,
    /// SVG path in a box of 28 × 24.
    d: &'static str,
    /// The variable's name in Figure 2.
    pub name: Label,
    /// Explanation of the variable, for tooltips and the legend.
    pub description: Label,
}

/// The commitIndex mark, after the last entry that is known to be committed.
pub const COMMIT: Mark =
    Mark { class: "commit-mark", d: "M14 4V20", name: text::LEGEND_COMMIT, description: text::ABOUT_COMMIT };
/// The lastApplied mark, below the last applied entry.
pub const APPLIED: Mark = Mark {
    class: "applied-mark",
    d: "M7 13H21",
    name: text::LEGEND_APPLIED,
    description: text::ABOUT_APPLIED,
};
/// The matchIndex mark, below the last entry that the leader has confirmed on a follower.
pub const MATCH: Mark = Mark {
    class: "match-mark",
    d: "M10 12A4 4 0 1 1 18 12A4 4 0 1 1 10 12Z",
    name: text::LEGEND_MATCH,
    description: text::ABOUT_MATCH,
};
/// The nextIndex mark, below the entry that the leader sends next.
pub const NEXT: Mark =
    Mark { class: "next-mark", d: "M14 7 20 16H8Z", name: text::LEGEND_NEXT, description: text::ABOUT_NEXT };

impl Mark {
    /// Renders the mark's icon for the legend.
    pub fn icon(&self) -> Html {
        html! {
            <svg class="sign" width="28" height="24" viewBox="0 0 28 24" aria-hidden="true">
                <path class={self.class} d={self.d} />
            </svg>
        }
    }

    /// Renders the mark's tooltip as an SVG `title`.
    pub fn title(&self, index: Index) -> Html {
        html! { <title>{ text::mark_at(self.name, index, self.description) }</title> }
    }
}

/// Renders the legend of the commitIndex, lastApplied, matchIndex and nextIndex markers. While an entry is
/// hovered, it includes the values for that entry's row.
pub fn legend(logs: &[LogView], quorum: Option<&Quorum>, names: &Names) -> Html {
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
            <li title={mark.description.as_str()}>
                { mark.icon() }{ mark.name }
                <b>{ index.map(|index| index.to_string()) }</b>
            </li>
        }
    };
    html! {
        <ul class="log-key" aria-label={text::MARKS}>
            <li>{ text::stage::disk::IN_MEMORY }<b>{ row.map(|view| names.substitute(view.id.to_string())) }</b></li>
            { for marks.into_iter().map(mark) }
        </ul>
    }
}
