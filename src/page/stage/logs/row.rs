//! A server's row in the logs: the visible entries, and marks for commitIndex, lastApplied, matchIndex, nextIndex.

use super::input;
use crate::page::common::widgets::log_marks;
use crate::page::common::widgets::memoized_component::Part;
use crate::page::common::widgets::shapes::shapes;
use raftglass_raft::Index;
use raftglass_text as text;
use raftglass_view::common::quorum::EntryPresence;
use raftglass_view::common::server_names::Names;
use raftglass_view::common::shape::Shape;
use raftglass_view::common::views::{EntryState, LogView};
use raftglass_view::stage::logs::cell::{self, Cell, GAP};
use raftglass_view::stage::logs::command_label::{self, KeyForms};
use raftglass_view::stage::logs::window::{ColumnKeys, Window};
use std::ops::Range;
use yew::{Html, html};

#[derive(PartialEq)]
pub struct LogRow {
    pub view: LogView,
    pub window: Window,
    pub column_keys: ColumnKeys,
    pub cell: Cell,
    pub key_forms: KeyForms,
    /// The row's size, in pixels.
    pub width: i32,
    pub height: i32,
    pub inspected: Option<InspectedEntry>,
    /// The indexes of the highlighted cells.
    pub marked: Vec<Index>,
    /// The indexes of the entries that a crash has dropped.
    pub dropped: Range<u64>,
    /// The indexes of the entries that can never commit.
    pub doomed: Range<u64>,
    /// Whether a reason is drawn over the logs. A note then stays within one column.
    pub has_marks: bool,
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

impl Part for LogRow {
    fn view(&self) -> Html {
        let LogRow { view, window, column_keys, width, height, inspected, names, .. } = self;
        let last = view.last().index;
        let newest = view.log.get(last).map_or(String::new(), |entry| text::command(&entry.payload));
        let summary = names.substitute(text::log_summary(view.id, last, view.commit_index, &newest));
        let columns = window.first..window.first + window.columns;
        let class = if column_keys.reused { "log-row jumped" } else { "log-row" };
        let cell = self.cell;
        let dropped = self.dropped.start.max(columns.start)..self.dropped.end.min(columns.end);
        let lacking = inspected.filter(|inspected| inspected.presence == EntryPresence::Nothing);
        let outlines = (dropped.map(|index| ("dropped-entry", index)))
            .chain(self.marked.iter().map(|index| ("highlight", index.0)))
            .chain(lacking.map(|inspected| ("nothing-there", inspected.index.0)));
        let outlines: Vec<Shape> =
            outlines.map(|(class, index)| outline(class, index, window, cell)).collect();
        let entry = |index| self.entry(Index(index), cell);
        html! {
            <svg {class} data-log={view.id.to_string()} width={width.to_string()} height={height.to_string()} role="group" aria-label={summary}>
                { shapes(&outlines) }
                { for columns.filter_map(entry) }
                if window.first > last.0.max(1) {
                    <text class="log-end" x="4" y={((cell.height + cell.band()) / 2 + 5).to_string()}>
                        { if self.has_marks { format!("←{last}") } else { text::stage::log_ends_at(last) } }
                    </text>
                }
                { commit_mark(view, window, cell) }
                { follower_marks(view, window, cell, *width) }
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
        // A cell that is narrower than its column is centred in it.
        let x = column_x(window, index.0) + (window.column - cell.column) as i32 / 2;
        let is_doomed = self.doomed.contains(&index.0);
        let state = match view.state(index) {
            _ if view.damaged.contains(&index) => text::stage::disk::DAMAGED,
            _ if is_doomed => text::NEVER_COMMITS,
            EntryState::Committed => text::COMMITTED,
            EntryState::OnDisk => text::ON_DISK,
            EntryState::InMemory => text::IN_MEMORY,
            EntryState::InLog => text::IN_LOG,
        };
        let inspected = inspected.filter(|inspected| inspected.index == index);
        let in_this_row = inspected.is_some_and(|inspected| inspected.in_this_row);
        let inspected = inspected.map_or("", |inspected| inspected.class());
        let class = format!("{}{inspected}", cell::class(view, index, entry));
        let retry = view
            .retry(index)
            .map(|(first, is_skipped)| format!("\n{}", text::stage::service::retry_of(first, is_skipped)));
        Some(html! {
            <g {key} {class} id={input::element_id(view.id, index)} role="option"
                aria-selected={if in_this_row { "true" } else { "false" }} data-index={index.0.to_string()} transform={format!("translate({x} {})", 1 + cell.band())}>
                { shapes(&cell::shapes_in_row(view, index, window.is_leftmost(index), cell, &self.key_forms, &command_label::short_form)) }
                <title>{ text::entry_title(index, entry.term, &text::command(&entry.payload), state) + &retry.unwrap_or_default() }</title>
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

/// Returns a box around the cell at `index`, which may be empty.
fn outline(class: &'static str, index: u64, window: &Window, cell: Cell) -> Shape {
    let (x, width) = (column_x(window, index), window.column as i32 - GAP);
    Shape::path(class, format!("M{x} {}h{width}V{}H{x}z", 1 + cell.band(), cell.height))
}

/// Renders commitIndex as a bar after the last committed entry, together with the lastApplied mark.
fn commit_mark(view: &LogView, window: &Window, cell: Cell) -> Html {
    if view.commit_index == Index::ZERO || view.commit_index.0 + 1 < window.first {
        return Html::default();
    }
    let x = column_x(window, view.commit_index.0 + 1) - GAP / 2 - 1;
    html! {
        <>
            <path class="commit-mark" d={format!("M{} {}V{}", x + 1, cell.band(), cell.height + 3)}>{ log_marks::COMMIT.title(view.commit_index) }</path>
            { applied_mark(view, window, cell) }
        </>
    }
}

/// Renders lastApplied as a short line under the last applied entry. It meets the commitIndex bar when all
/// committed entries are applied.
fn applied_mark(view: &LogView, window: &Window, cell: Cell) -> Html {
    if !window.shows(view.last_applied) {
        return Html::default();
    }
    let x = column_x(window, view.last_applied.0 + 1) - GAP / 2;
    html! {
        <path class="applied-mark" d={format!("M{} {}h-14", x, cell.height + 2)}>{ log_marks::APPLIED.title(view.last_applied) }</path>
    }
}

/// Renders matchIndex as a dot on the edge of its entry, and nextIndex as a triangle that points into its cell.
fn follower_marks(view: &LogView, window: &Window, cell: Cell, width: i32) -> Html {
    let Some(marks) = view.marks else { return Html::default() };
    let mark = |index: Index, mark: log_marks::Mark, class: &'static str, d: &'static str| {
        let left = column_x(window, index.0);
        let x = (left + (window.column as i32 - GAP) / 2).min(width - 7).max(left);
        // Beside no entry, a mark on the edge would lie between two rows.
        let y = if index > view.last().index { (cell.height + cell.band()) / 2 + 2 } else { cell.height + 2 };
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
