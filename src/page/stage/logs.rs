//! The servers' disks: a row for each, with its term, its vote and its log. The logs are aligned by index.

mod headers;
mod input;
mod row;

pub use input::element_id as entry_element_id;

use crate::page::common::dom::measure::{SizeObserver, viewport_bounds, zoom};
use crate::page::common::dom::query::set_style;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::memoized_component::{keyed_part, on_event};
use crate::page::common::widgets::shapes::shapes;
use crate::page::common::widgets::{icons, log_marks};
use raftglass_raft::{Index, Payload, ServerId, Term};
use raftglass_text::{self as text, Language};
use raftglass_view::common::quorum::Quorum;
use raftglass_view::common::server_names::Names;
use raftglass_view::common::views::{LogView, RoleView, ServerView};
use raftglass_view::stage::logs::cell::{self, Cell};
use raftglass_view::stage::logs::command_label::{self, KeyForms};
use raftglass_view::stage::logs::window::{self, ColumnKeys, Extent, Window};
use raftglass_view::stage::logs::{indexes, keyboard_navigation};
use raftglass_view::stage::reason::Grid;
use row::{InspectedEntry, LogRow};
use std::ops::Range;
use std::rc::Rc;
use web_sys::Element;
use yew::{Callback, Component, Context, FocusEvent, Html, NodeRef, Properties, html};

#[derive(Clone, Properties, PartialEq)]
pub struct Props {
    pub logs: Rc<[LogView]>,
    /// Whether the marks have a legend. A trace has neither.
    #[prop_or_default]
    pub has_legend: bool,
    /// Whether a reload of the page restarts the servers from these disks.
    #[prop_or_default]
    pub survives_reload: bool,
    /// The servers, in the order of `logs`.
    pub servers: Rc<[ServerView]>,
    /// The server in the inspector.
    pub selected: Option<ServerId>,
    /// The hovered or selected entry, and which servers have it.
    pub quorum: Option<Rc<Quorum>>,
    /// Whether there is a field that jumps to an index.
    #[prop_or_default]
    pub has_jump_field: bool,
    /// Whether the column after the last entry has a number, for a text about nextIndex.
    #[prop_or_default]
    pub numbers_next_index: bool,
    #[prop_or_default]
    pub is_paused: bool,
    /// Whether an unsaved term or vote is marked even on a healthy disk. During playback, that mark would only blink.
    #[prop_or_default]
    pub marks_unsaved: bool,
    #[prop_or_default]
    pub hides_terms: bool,
    #[prop_or_default]
    pub hides_commands: bool,
    /// The number of columns that keep their room even if the logs are shorter.
    #[prop_or_default]
    pub min_length: u64,
    #[prop_or_default]
    pub fixed: Option<FixedTable>,
    /// The cells to highlight. They may be empty.
    #[prop_or_default]
    pub marked: Rc<[(ServerId, Index)]>,
    pub language: Language,
    /// A log index to keep visible, if need be instead of the newest entries.
    #[prop_or_default]
    pub at: Option<Index>,
    #[prop_or_default]
    pub overlay: Option<Overlay>,
    #[prop_or_default]
    pub names: Names,
    pub on: Callback<Msg>,
}

/// The sizes that the log view gives the table, in CSS pixels. It then has only cells, and does not measure itself.
#[derive(Clone, Copy, PartialEq)]
pub struct FixedTable {
    pub extent: Extent,
    pub row_height: i32,
    pub cell: Cell,
}

/// Marks over the logs, whose code is loaded lazily.
#[derive(Clone)]
pub struct Overlay {
    /// A log index to keep visible, unless the user has scrolled.
    pub focus: Option<Index>,
    pub marks: Rc<dyn DrawOverLogs>,
}

pub trait DrawOverLogs {
    fn draw(&self, grid: &Grid, logs: &[LogView]) -> Html;
}

impl PartialEq for Overlay {
    fn eq(&self, other: &Overlay) -> bool {
        Rc::ptr_eq(&self.marks, &other.marks)
    }
}

/// The logs component. It follows the newest entry until the user scrolls back.
pub struct Logs {
    scroller: NodeRef,
    /// A hidden sample text, to measure the width of a letter in this browser.
    sample: NodeRef,
    size_observer: Option<SizeObserver>,
    extent: Extent,
    /// The height of a row, in pixels. The style sheet decides how much room there is.
    row_height: i32,
    /// Width of one character of a command, in pixels.
    char_width: f64,
    hides_terms: bool,
    hides_commands: bool,
    fixed_cell: Option<Cell>,
    column_keys: ColumnKeys,
    /// For each row, the indexes of the entries that a crash has dropped.
    dropped: Vec<Range<u64>>,
    /// The scroll position, in pixels.
    scroll_left: f64,
    /// The scroll position, in pixels, that shows the newest entry or the index to keep visible.
    follow_position: f64,
    /// Whether the view scrolls with the newest entry, or with the index to keep visible.
    follows: bool,
    /// The entry that the arrow keys have moved to since the last render. The next key press may arrive
    /// before new props do.
    key_cursor: Option<(ServerId, Index)>,
}

pub enum LogsMsg {
    /// The viewport's new width and height, in CSS pixels.
    Resized(f64, f64),
    Scrolled,
    /// Scrolls back to the newest entries.
    Follow,
    /// Scrolls to this log index and selects its entry.
    Jump(u64),
    Key(String),
}

impl Component for Logs {
    type Message = LogsMsg;
    type Properties = Props;

    fn create(ctx: &Context<Logs>) -> Logs {
        let mut logs = Logs {
            scroller: NodeRef::default(),
            sample: NodeRef::default(),
            size_observer: None,
            extent: Extent::default(),
            row_height: MIN_ROW_HEIGHT,
            char_width: cell::LETTER,
            hides_terms: ctx.props().hides_terms,
            hides_commands: ctx.props().hides_commands,
            fixed_cell: None,
            column_keys: ColumnKeys::default(),
            dropped: Vec::new(),
            scroll_left: 0.0,
            follow_position: 0.0,
            follows: true,
            key_cursor: None,
        };
        logs.update_layout(ctx);
        logs
    }

    fn update(&mut self, ctx: &Context<Logs>, msg: LogsMsg) -> bool {
        match msg {
            LogsMsg::Resized(width, height) => {
                self.extent.view = width;
                let rows = ctx.props().logs.len().max(1) as i32;
                self.row_height = ((height as i32 - HEADER_HEIGHT) / rows).max(MIN_ROW_HEIGHT);
                // The size of the letters follows.
                self.set_variable("--row", &format!("{}px", self.row_height));
                // A wider viewport makes the browser scroll back. That must not count as the user's doing.
                if let Some(scroller) = self.scroller.cast::<Element>() {
                    self.scroll_left = f64::from(scroller.scroll_left());
                }
                self.char_width = self.measure_char_width().unwrap_or(cell::LETTER);
                self.set_variable("--band", &format!("{}px", self.cell().band()));
                self.update_layout(ctx);
            }
            LogsMsg::Follow => self.follows = true,
            LogsMsg::Jump(index) => self.jump(ctx, index),
            LogsMsg::Key(key) => self.handle_key(ctx, &key),
            LogsMsg::Scrolled => {
                let Some(scroller) = self.scroller.cast::<Element>() else { return false };
                let at = f64::from(scroller.scroll_left());
                // If the width is fractional, browsers stop scrolling up to a pixel before the end.
                if (at - self.scroll_left).abs() <= 1.0 {
                    return false;
                }
                // The browser has scrolled because of a new width, which is reported after this event.
                if (f64::from(scroller.client_width()) - self.extent.view).abs() > 1.0 {
                    return false;
                }
                let remaining = f64::from(scroller.scroll_width()) - at - f64::from(scroller.client_width());
                let may_follow = self.follows || ctx.props().at.is_none();
                (self.follows, self.scroll_left) = (remaining <= 1.0 && may_follow, at);
            }
        }
        self.column_keys.show(self.window());
        true
    }

    fn changed(&mut self, ctx: &Context<Logs>, old: &Props) -> bool {
        self.follows |= ctx.props().at != old.at;
        if ctx.props().hides_terms != old.hides_terms || ctx.props().hides_commands != old.hides_commands {
            (self.hides_terms, self.hides_commands) = (ctx.props().hides_terms, ctx.props().hides_commands);
            self.set_variable("--band", &format!("{}px", self.cell().band()));
        }
        if ctx.props().logs.len() != old.logs.len() {
            self.set_variable("--rows", &ctx.props().logs.len().to_string());
        }
        self.update_layout(ctx);
        self.find_dropped(old, ctx.props());
        self.key_cursor = None;
        self.column_keys.show(self.window());
        true
    }

    fn rendered(&mut self, ctx: &Context<Logs>, first_render: bool) {
        let Some(scroller) = self.scroller.cast::<Element>() else { return };
        if first_render {
            self.set_variable("--rows", &ctx.props().logs.len().to_string());
            let on_resize = ctx.link().callback(|(width, height)| LogsMsg::Resized(width, height));
            self.size_observer = SizeObserver::new(&scroller, on_resize);
        }
        let end = self.follow_position;
        if self.follows && self.scroll_left != end && !self.user_scrolled_back(&scroller, end) {
            scroller.set_scroll_left(end as i32);
            // An element without layout does not scroll. That must not count as the user scrolling back.
            let reached = f64::from(scroller.scroll_left());
            self.scroll_left = if reached < end - 1.0 { reached } else { end };
        }
    }

    fn view(&self, ctx: &Context<Logs>) -> Html {
        let Props {
            logs,
            has_legend,
            quorum,
            on,
            names,
            has_jump_field,
            numbers_next_index,
            marked,
            overlay,
            ..
        } = ctx.props();
        let window = self.window();
        let (width, height) = (self.extent.view as i32, self.row_height);
        let last_used = self.extent.last_index + u64::from(*numbers_next_index);
        let last_numbered = marked.iter().map(|(_, index)| index.0).fold(last_used, u64::max);
        let active = quorum.as_ref().filter(|quorum| window.shows(quorum.entry.index));
        let active = active.map(|quorum| input::element_id(quorum.server, quorum.entry.index));
        let marks =
            overlay.as_ref().map(|overlay| overlay.marks.draw(&self.grid(), logs)).unwrap_or_default();
        let key_forms = KeyForms::of(logs, &window, self.cell(), &command_label::short_form);
        html! {
            <><section class="logs" aria-label={text::LOGS}>
                if self.fixed_cell.is_none() {
                    { headers::view(ctx.props(), has_jump_field.then(|| input::jump_field(ctx.link().callback(LogsMsg::Jump)))) }
                }
                <div class="log-scroller" ref={self.scroller.clone()} onscroll={ctx.link().callback(|_| LogsMsg::Scrolled)} tabindex="0"
                    role="listbox" aria-label={text::LOGS_SCROLL} aria-activedescendant={active}
                    onkeydown={ctx.link().batch_callback(input::on_key)} onblur={on.reform(|_: FocusEvent| Msg::Hover(None))}>
                    <div class="log-window" onmouseover={on.reform(input::on_mouse_over)} onmouseout={on.reform(input::on_mouse_out)}
                        onclick={on_event(on, input::on_click)}>
                        <svg class="log-indexes" width={width.to_string()} height="24" aria-hidden="true">
                            { shapes(&indexes::headings(&window, last_numbered, self.cell())) }
                            <g class="entry log-letters"><text class="entry-command" ref={self.sample.clone()}>{ SAMPLE_TEXT }</text></g>
                        </svg>
                        { for logs.iter().enumerate().map(|(row, view)| {
                            let dropped = self.dropped.get(row).cloned().unwrap_or_default();
                            let inspected = inspected_entry(view, quorum.as_deref());
                            let marked = marked.iter().filter(|(server, _)| *server == view.id).map(|(_, index)| *index).collect();
                            let row = LogRow { view: view.clone(), window, cell: self.cell(), key_forms: key_forms.clone(), column_keys: self.column_keys, width, height, inspected, marked, dropped, doomed: view.doomed(logs), has_marks: overlay.is_some(), names: names.clone() };
                            keyed_part(u64::from(view.id.number()), row)
                        }) }
                    </div>
                    // As wide as all columns together: gives the scrollbar its range.
                    <svg class="log-spacer" aria-hidden="true" width={((self.extent.end() + self.extent.view) as i32).to_string()} height="1" />
                </div>
                { marks }
                if !self.follows {
                    <button class="follow" type="button" aria-label={text::FOLLOW} title={text::FOLLOW}
                        onclick={ctx.link().callback(|_| LogsMsg::Follow)}>{ icons::icon(icons::STEP) }</button>
                }
            </section>
            if *has_legend {
                { log_marks::legend(logs, quorum.as_deref(), names) }
            }</>
        }
    }
}

impl Logs {
    /// Recomputes the sizes, and the scroll position that follows the entries.
    fn update_layout(&mut self, ctx: &Context<Logs>) {
        let Props { at, overlay, fixed, .. } = ctx.props();
        self.fixed_cell = fixed.map(|table| table.cell);
        match fixed {
            Some(table) => (self.extent, self.row_height) = (table.extent, table.row_height),
            None => self.fit_columns(ctx.props()),
        }
        let end = self.extent.end();
        let at = overlay.as_ref().and_then(|overlay| overlay.focus).or(*at);
        let target = at.filter(|at| at.0 > 0).and_then(|at| self.extent.towards(at.0, end));
        // The log view has room for whole columns only. Half a cell would show a term of 10 as 1.
        let step = if fixed.is_some() { self.extent.column } else { 1.0 };
        self.follow_position = target.map_or(end, |target| (target / step).floor() * step).floor();
    }

    /// Recomputes the column width from the newest commands.
    fn fit_columns(&mut self, Props { logs, min_length, .. }: &Props) {
        // As in the figures of the paper.
        let single_letter_commands = self.hides_commands
            || logs.iter().all(|view| {
                let newest = view.log.get(view.last().index);
                newest.is_none_or(
                    |entry| matches!(&entry.payload, Payload::Command(command) if command.len() < 2),
                )
            });
        let cell = Cell { has_only_term: false, ..self.cell() };
        let (term, longest) = term_and_command_width(logs);
        let longest = if self.hides_commands { 1 } else { longest };
        let min_chars = if single_letter_commands {
            1
        } else if cell.band() == 0 {
            // Most cells have no term, and use its room too.
            longest.clamp(MIN_COLUMN_CHARS - 1, MIN_COLUMN_CHARS + 1)
        } else if longest > "x=banana".len() {
            // A word of six letters stays whole, without its key.
            MIN_COLUMN_CHARS + 1
        } else {
            MIN_COLUMN_CHARS
        };
        let preferred_width = cell.column_for(longest.clamp(min_chars, MAX_COLUMN_CHARS), term);
        let mut narrow_width = cell.column_for(min_chars, term);
        // In a wide font, short commands give up their spare room to show more entries.
        if longest < min_chars && cell.band() > 0 {
            narrow_width = narrow_width.min((0.9 * narrow_width).floor().max(window::COLUMN));
        }
        let Extent { view, last_index, column } = &mut self.extent;
        *last_index = max_index(logs);
        let length = (*min_length).max(*last_index);
        *column = window::column(*view, length, (preferred_width, narrow_width), single_letter_commands);
    }

    /// Sets a custom property for the style sheet.
    fn set_variable(&self, name: &str, value: &str) {
        let section = self.scroller.cast::<Element>().and_then(|scroller| scroller.parent_element());
        section.inspect(|section| set_style(section, name, value));
    }

    fn measure_char_width(&self) -> Option<f64> {
        let sample = self.sample.cast::<Element>()?;
        let width = viewport_bounds(&sample).width / zoom(&sample);
        (width > 0.0).then_some(width / SAMPLE_TEXT.len() as f64)
    }

    /// Returns whether the user has just scrolled back and the scroll event is still pending. A new entry
    /// must not undo that.
    fn user_scrolled_back(&self, scroller: &Element, end: f64) -> bool {
        self.scroll_left <= end && f64::from(scroller.scroll_left()) < self.scroll_left - 1.0
    }

    /// Scrolls an index into view.
    fn scroll_to(&mut self, index: u64) {
        let (Some(target), Some(scroller)) =
            (self.extent.towards(index, self.scroll_left), self.scroller.cast::<Element>())
        else {
            return;
        };
        (self.follows, self.scroll_left) = (false, target.floor());
        // The cast cannot overflow: see `MAX_SCROLL`.
        scroller.set_scroll_left(self.scroll_left as i32);
    }

    fn window(&self) -> Window {
        self.extent.window(if self.follows { self.follow_position } else { self.scroll_left })
    }

    fn cell(&self) -> Cell {
        // The space below the cells is for the index markers.
        self.fixed_cell.unwrap_or(Cell {
            column: self.extent.column,
            height: self.row_height - (self.row_height / 7).min(8),
            letter: self.char_width,
            has_term: !self.hides_terms,
            has_only_term: self.hides_commands,
        })
    }

    fn grid(&self) -> Grid {
        let cell = self.cell();
        let [top, row, band, cell_height] =
            [HEADER_HEIGHT + 1, self.row_height, cell.band(), cell.height - cell.band() - 1].map(f64::from);
        Grid {
            window: self.window(),
            width: self.extent.view,
            top,
            row,
            band,
            cell_height,
            ..Grid::default()
        }
    }

    /// Notes the unsaved entries that a crash has just dropped, until their log changes again.
    fn find_dropped(&mut self, old: &Props, new: &Props) {
        self.dropped.resize(new.logs.len(), 0..0);
        for (row, (before, now)) in old.logs.iter().zip(new.logs.iter()).enumerate() {
            if before.last() != now.last() {
                let is_stopped = new.servers.get(row).is_some_and(|view| view.standing == RoleView::Stopped);
                let unsaved =
                    if is_stopped || now.incarnation > before.incarnation { before.unsaved() } else { 0..0 };
                self.dropped[row] = unsaved.start.max(now.last().index.0 + 1)..unsaved.end;
            }
        }
    }

    /// Handles a key press: arrow keys move to another entry, and Enter and the space bar select it.
    fn handle_key(&mut self, ctx: &Context<Logs>, key: &str) {
        let Props { logs, quorum, on, .. } = ctx.props();
        let at = self.key_cursor.or(quorum.as_ref().map(|quorum| (quorum.server, quorum.entry.index)));
        if let (" " | "Enter", Some((server, index))) = (key, at) {
            return on.emit(Msg::Select(Selection::Entry(server, index)));
        }
        let ends: Vec<(ServerId, Index)> = logs.iter().map(|view| (view.id, view.last().index)).collect();
        let Some((server, index)) = keyboard_navigation::beside(&ends, at, key) else { return };
        self.scroll_to(index.0);
        self.key_cursor = Some((server, index));
        on.emit(Msg::Hover(self.key_cursor));
    }

    /// Scrolls to an index, and selects the entry there.
    fn jump(&mut self, ctx: &Context<Logs>, index: u64) {
        let Props { logs, selected, on, .. } = ctx.props();
        let index = index.clamp(1, self.extent.last_index.max(1));
        self.follows = false;
        self.scroll_to(index);
        let has_entry = |view: &&LogView| view.last().index.0 >= index;
        let selected_log = logs.iter().find(|view| Some(view.id) == *selected).filter(has_entry);
        if let Some(view) =
            selected_log.or_else(|| logs.iter().max_by_key(|view| view.last().term)).filter(has_entry)
        {
            on.emit(Msg::Select(Selection::Entry(view.id, Index(index))));
        }
    }
}

fn inspected_entry(view: &LogView, quorum: Option<&Quorum>) -> Option<InspectedEntry> {
    let quorum = quorum?;
    let index = quorum.entry.index;
    Some(InspectedEntry { index, presence: quorum.at(view.id), in_this_row: quorum.server == view.id })
}

/// Returns the highest index to show: the end of the longest log, or the index before a leader's nextIndex.
fn max_index(logs: &[LogView]) -> u64 {
    logs.iter()
        .map(|view| view.last().index.0.max(view.marks.map_or(0, |marks| marks.next.0 - 1)))
        .max()
        .unwrap_or(0)
}

/// Returns the highest term of the logs' last entries, and the length in characters of the longest recent
/// command.
fn term_and_command_width(logs: &[LogView]) -> (Term, usize) {
    let term = logs.iter().map(|view| view.last().term).max().unwrap_or_default();
    let commands = logs.iter().flat_map(|view| {
        let last = view.last().index.0;
        (last.saturating_sub(WIDTH_SAMPLE_ENTRIES)..last).filter_map(|before| view.log.get(Index(before + 1)))
    });
    (term, commands.map(|entry| command_label::letters(&entry.payload)).max().unwrap_or_default())
}

/// The heights of the row of indexes and of the lowest log, in pixels, as in `www/styles/stage/logs.css`.
const HEADER_HEIGHT: i32 = 24;
const MIN_ROW_HEIGHT: i32 = 22;
const SAMPLE_TEXT: &str = "0000000000";
/// Number of newest entries that determine the column width.
const WIDTH_SAMPLE_ENTRIES: u64 = 24;
/// Minimum column width in characters. Five are enough to distinguish commands: `k1=11`, `no-op`.
const MIN_COLUMN_CHARS: usize = 5;
/// Maximum column width in characters.
const MAX_COLUMN_CHARS: usize = 16;
