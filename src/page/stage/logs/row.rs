//! A server's row in the logs: the visible entries, and marks for commitIndex, lastApplied, matchIndex, nextIndex.

use super::input;
use crate::page::common::widgets::log_marks;
use crate::page::common::widgets::memoized_component::Part;
use crate::page::common::widgets::shapes::shapes;
use raftglass_raft::Index;
use raftglass_text as text;
use raftglass_view::common::quorum::EntryPresence;
use raftglass_view::common::server_names::Names;
use raftglass_view::common::views::{EntryState, LogView};
use raftglass_view::stage::logs::cell::{self, Cell, GAP};
use raftglass_view::stage::logs::window::{ColumnKeys, Window};
use std::ops::Range;
use yew::{Html, html};

#[derive(PartialEq)]
pub struct LogRow {
    pub view: LogView,
    pub window: Window,
    pub column_keys: ColumnKeys,
    /// Width of one character of a command. This and the row's size are in pixels.
    pub char_width: f64,
    pub width: i32,
    pub height: i32,
    pub inspected: Option<InspectedEntry>,
    /// The indexes of the highlighted cells.
    pub marked: Vec<Index>,
    /// The indexes of the entries that can never commit.
    pub doomed: Range<u64>,
    pub names: Names,
}

/// The hovered or selected entry, as one row shows it.
#[derive(Clone, Copy, PartialEq)]
pub struct InspectedEntry {
    pub index: Index,
    /// Whether and how this row's server stores the entry.
    pub presence: EntryPresence,
    /// Whether this row is the one in which the entry is hovered or selected.
    pub in_this_row: bool,
}

/// Height of the space below a row's entries, for the index markers and between two rows, in pixels.
pub const MARK_AREA_HEIGHT: i32 = 8;

/// Distance of the marks from the row's lower edge, in pixels. They touch their own row's entries.
const MARK_OFFSET: i32 = 4;

impl Part for LogRow {
    fn view(&self) -> Html {
        let LogRow { view, window, column_keys, width, height, inspected, names, char_width, .. } = self;
        let last = view.last().index;
        let newest = view.log.get(last).map_or(String::new(), |entry| text::command(&entry.payload));
        let summary = names.substitute(text::log_summary(view.id, last, view.commit_index, &newest));
        let columns = window.first..window.first + window.columns;
        let class = if column_keys.reused { "log-row jumped" } else { "log-row" };
        let cell = Cell { column: window.column, height: height - MARK_AREA_HEIGHT, letter: *char_width };
        let entry = |index| self.entry(Index(index), cell);
        html! {
            <svg {class} data-log={view.id.to_string()} width={width.to_string()} height={height.to_string()} role="group" aria-label={summary}>
                <>{ for self.marked.iter().map(|index| highlight(*index, window, cell)) }</>
                { for columns.filter_map(entry) }
                if window.first > last.0.max(1) {
                    <text class="log-end" x="4" y={(cell.height / 2 + 5).to_string()}>{ text::stage::log_ends_at(last) }</text>
                }
                { inspected.map(|inspected| empty_cell(&inspected, window, *height)).unwrap_or_default() }
                { commit_mark(view, window, *height) }
                { follower_marks(view, window, *height) }
            </svg>
        }
    }
}

/// Returns the x of the column of `index`, in pixels from the left edge of the window.
fn column_x(window: &Window, index: u64) -> i32 {
    ((index as f64 - window.first as f64) * window.column - window.cut) as i32
}

impl LogRow {
    fn entry(&self, index: Index, cell: Cell) -> Option<Html> {
        let LogRow { view, window, column_keys, inspected, .. } = self;
        let key = column_keys.key(index.0);
        let entry = view.log.get(index)?;
        let x = column_x(window, index.0);
        let is_doomed = self.doomed.contains(&index.0);
        let state = match view.state(index) {
            _ if is_doomed => text::NEVER_COMMITS,
            EntryState::Committed => text::COMMITTED,
            EntryState::OnDisk => text::ON_DISK,
            EntryState::InMemory => text::IN_MEMORY,
            EntryState::InLog => text::IN_LOG,
        };
        let inspected = inspected.filter(|inspected| inspected.index == index);
        let in_this_row = inspected.is_some_and(|inspected| inspected.in_this_row);
        let inspected = inspected.map_or("", |inspected| inspected.class());
        let doomed = if is_doomed { " doomed" } else { "" };
        let class = format!("{}{doomed}{inspected}", cell::class(view, index, entry));
        // The first column may be partly out of view.
        let is_first = index.0 <= window.first + u64::from(window.cut > 0.0);
        let before = view.log.term_at(index.previous()).filter(|_| !is_first);
        Some(html! {
            <g {key} {class} id={input::element_id(view.id, index)} role="option"
                aria-selected={if in_this_row { "true" } else { "false" }} data-index={index.0.to_string()} transform={format!("translate({x} 1)")}>
                { shapes(&cell::shapes_after(before, entry, view.conflicts(index), cell)) }
                <title>{ text::entry_title(index, entry.term, &text::command(&entry.payload), state) }</title>
            </g>
        })
    }
}

impl InspectedEntry {
    fn class(&self) -> &'static str {
        match (self.in_this_row, self.presence) {
            (true, _) => " looked-at",
            (false, EntryPresence::OnDisk) => " holds on-its-disk",
            (false, EntryPresence::InMemory) => " holds",
            (false, EntryPresence::Another | EntryPresence::Nothing) => " lacks",
        }
    }
}

/// Renders a box around the cell at `index`.
fn highlight(index: Index, window: &Window, cell: Cell) -> Html {
    let (x, width) = (column_x(window, index.0), window.column as i32 - GAP);
    html! { <path class="highlight" d={format!("M{x} 1h{width}v{}H{x}z", cell.height - 1)} /> }
}

/// Renders the outline of a missing entry if the log has none at the hovered or selected index.
fn empty_cell(inspected: &InspectedEntry, window: &Window, height: i32) -> Html {
    if !window.shows(inspected.index) || inspected.presence != EntryPresence::Nothing {
        return Html::default();
    }
    let (x, width) = (column_x(window, inspected.index.0), window.column as i32 - GAP);
    html! {
        <rect class="nothing-there" x={(x + 1).to_string()} y="1.5" width={(width - 2).to_string()}
            height={(height - MARK_AREA_HEIGHT - 2).to_string()} rx="4" />
    }
}

/// Renders commitIndex as a bar after the last committed entry, together with the lastApplied mark.
fn commit_mark(view: &LogView, window: &Window, height: i32) -> Html {
    if view.commit_index == Index::ZERO || view.commit_index.0 + 1 < window.first {
        return Html::default();
    }
    let x = column_x(window, view.commit_index.0 + 1) - GAP / 2 - 1;
    html! {
        <>
            <path class="commit-mark" d={format!("M{} 0V{}", x + 1, height - MARK_OFFSET)}>{ log_marks::COMMIT.title(view.commit_index) }</path>
            { applied_mark(view, window, height) }
        </>
    }
}

/// Renders lastApplied as a short line under the last applied entry. It meets the commitIndex bar when all
/// committed entries are applied.
fn applied_mark(view: &LogView, window: &Window, height: i32) -> Html {
    if !window.shows(view.last_applied) {
        return Html::default();
    }
    let x = column_x(window, view.last_applied.0 + 1) - GAP / 2;
    html! {
        <path class="applied-mark" d={format!("M{} {}h-14", x, height - MARK_OFFSET - 1)}>{ log_marks::APPLIED.title(view.last_applied) }</path>
    }
}

/// Renders matchIndex as a dot on the edge of its entry, and nextIndex as a triangle that points into its cell.
fn follower_marks(view: &LogView, window: &Window, height: i32) -> Html {
    let Some(marks) = view.marks else { return Html::default() };
    let mark = |index: Index, mark: log_marks::Mark, class: &'static str, d: &'static str| {
        let x = column_x(window, index.0) + (window.column as i32 - GAP) / 2;
        // Beside no entry, a mark on the edge would lie between two rows.
        let y = if index > view.last().index {
            (height - MARK_AREA_HEIGHT) / 2 + 2
        } else {
            height - MARK_OFFSET
        };
        window.shows(index).then(|| {
            html! {
                <g transform={format!("translate({x} {y})")}>
                    // A larger hit area for the tooltip.
                    <path class="hit" d="M-12-6H12V4H-12Z" />
                    <path {class} {d} />
                    { mark.title(index) }
                </g>
            }
        })
    };
    html! {
        <g class="marks">
            { mark(marks.matched, log_marks::MATCH, "match-mark", "M-4 0A4 4 0 1 1 4 0A4 4 0 1 1-4 0Z").unwrap_or_default() }
            { mark(marks.next, log_marks::NEXT, "next-mark", "M0-6 6 3H-6Z").unwrap_or_default() }
        </g>
    }
}
