//! The logs panel: all servers' logs, aligned by index, each with its state machine's data.

mod input;
mod row;
mod row_layout;

use crate::page::dom::measure::SizeObserver;
use crate::page::message::{Msg, Selection};
use crate::page::widgets::part::{keyed_part, on_click, on_event};
use crate::page::widgets::{icons, log_marks};
use raftglass_raft::{Index, Payload, ServerId, Term};
use raftglass_text::{self as text, Language};
use raftglass_view::kit::names::Names;
use raftglass_view::kit::quorum::{EntryPresence, Quorum};
use raftglass_view::kit::views::{KvView, LogView, ServerView, term_colour};
use raftglass_view::panels::logs::cell::{self, Cell};
use raftglass_view::panels::logs::walk;
use raftglass_view::panels::logs::window::{self, ColumnKeys, Extent, Window};
use row::{InspectedEntry, LogRow, STRIP};
use row_layout::RowLayout;
use std::rc::Rc;
use web_sys::{Element, MediaQueryList};
use yew::{AttrValue, Callback, Component, Context, FocusEvent, Html, NodeRef, Properties, html};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub logs: Rc<[LogView]>,
    /// The key-value states, in the same order.
    pub states: Rc<[KvView]>,
    /// The servers, in the same order.
    pub servers: Rc<[ServerView]>,
    /// The server in the inspector.
    pub selected: Option<ServerId>,
    /// The hovered or selected entry, and which servers have it.
    pub quorum: Option<Rc<Quorum>>,
    /// The dock's height in pixels, if the user has resized it.
    pub room: Option<u16>,
    pub language: Language,
    /// An index to keep visible, if need be instead of the newest entries.
    #[prop_or_default]
    pub at: Option<Index>,
    #[prop_or_default]
    pub names: Names,
    pub on: Callback<Msg>,
}

/// The logs follow the newest entry until the user scrolls back.
pub struct Logs {
    scroller: NodeRef,
    /// A hidden sample text, to measure the width of a letter in this browser.
    sample: NodeRef,
    /// Resize observers of the scroller and of the browser window.
    size_observer: [Option<SizeObserver>; 2],
    /// Matches where the window is high, or the page scrolls.
    roomy: Option<MediaQueryList>,
    extent: Extent,
    layout: RowLayout,
    /// How wide a letter of a command is, in pixels.
    letter: f64,
    /// Whether commands are letters, as in the figures of the paper: no key has a value then.
    letters: bool,
    elements: ColumnKeys,
    /// The scroll position, in pixels.
    scrolled: f64,
    /// The scroll position while following.
    follow_position: f64,
    follows: bool,
    /// The entry that a key has moved to since the last render: the next key may come before new props do.
    key_cursor: Option<(ServerId, Index)>,
}

pub enum Change {
    /// The viewport's new width.
    Width(f64),
    WindowResized,
    Scrolled,
    /// Back to the newest entries.
    Follow,
    Jump(u64),
    Key(String),
}

impl Component for Logs {
    type Message = Change;
    type Properties = Props;

    fn create(ctx: &Context<Logs>) -> Logs {
        let mut logs = Logs {
            scroller: NodeRef::default(),
            sample: NodeRef::default(),
            size_observer: [None, None],
            roomy: web_sys::window().and_then(|window| window.match_media(ROOMY).ok().flatten()),
            extent: Extent::default(),
            layout: RowLayout::default(),
            letter: cell::LETTER,
            letters: false,
            elements: ColumnKeys::default(),
            scrolled: 0.0,
            follow_position: 0.0,
            follows: true,
            key_cursor: None,
        };
        logs.fit(ctx);
        logs
    }

    fn update(&mut self, ctx: &Context<Logs>, change: Change) -> bool {
        match change {
            Change::Width(width) => {
                self.extent.view = width;
                self.letter = self.measure_letter().unwrap_or(cell::LETTER);
                self.fit(ctx);
            }
            Change::WindowResized => self.fit(ctx),
            Change::Follow => self.follows = true,
            Change::Jump(index) => self.jump(ctx, index),
            Change::Key(key) => self.walk(ctx, &key),
            Change::Scrolled => {
                let Some(scroller) = self.scroller.cast::<Element>() else { return false };
                let at = f64::from(scroller.scroll_left());
                // Browsers stop up to a pixel before the end of what is not a whole number of pixels wide.
                if (at - self.scrolled).abs() <= 1.0 {
                    return false;
                }
                let left = f64::from(scroller.scroll_width()) - at - f64::from(scroller.client_width());
                let rests = self.follows || ctx.props().at.is_none();
                (self.follows, self.scrolled) = (left <= 1.0 && rests, at);
            }
        }
        self.elements.show(self.window());
        true
    }

    fn changed(&mut self, ctx: &Context<Logs>, old: &Props) -> bool {
        self.follows |= ctx.props().at != old.at;
        self.fit(ctx);
        self.key_cursor = None;
        self.elements.show(self.window());
        true
    }

    fn rendered(&mut self, ctx: &Context<Logs>, first_render: bool) {
        let Some(scroller) = self.scroller.cast::<Element>() else { return };
        if first_render {
            let width = ctx.link().callback(|(width, _)| Change::Width(width));
            let window = scroller.owner_document().and_then(|document| document.document_element());
            let resized = ctx.link().callback(|_| Change::WindowResized);
            self.size_observer = [
                SizeObserver::new(&scroller, width),
                window.and_then(|window| SizeObserver::new(&window, resized)),
            ];
        }
        let end = self.follow_position;
        if self.follows && self.scrolled != end && !self.user_scrolled_back(&scroller, end) {
            scroller.set_scroll_left(end as i32);
            // An element without layout does not scroll. That must not count as the user scrolling back.
            let reached = f64::from(scroller.scroll_left());
            self.scrolled = if reached < end - 1.0 { reached } else { end };
        }
    }

    fn view(&self, ctx: &Context<Logs>) -> Html {
        let Props { logs, states, servers, selected, quorum, on, names, .. } = ctx.props();
        let window = self.window();
        // Nothing has a state before something was applied.
        let applied = !self.letters && states.iter().any(KvView::has_applied);
        let RowLayout { height, class, has_legend } = self.layout;
        let width = self.extent.view as i32;
        let active = quorum.as_ref().filter(|quorum| window.shows(quorum.entry.index));
        let active = active.map(|quorum| input::element_id(quorum.server, quorum.entry.index));
        html! {
            <section {class} aria-label={text::LOGS}>
                <div class="log-names">
                    <div class="log-head">{ input::jump_field(ctx.link().callback(Change::Jump)) }</div>
                    { for servers.iter().map(|view| row_name(view, *selected == Some(view.id), names, on)) }
                </div>
                <div class="log-scroller" ref={self.scroller.clone()} onscroll={ctx.link().callback(|_| Change::Scrolled)} tabindex="0"
                    role="listbox" aria-label={text::LOGS_SCROLL} aria-activedescendant={active}
                    onkeydown={ctx.link().batch_callback(input::on_key)} onblur={on.reform(|_: FocusEvent| Msg::Hover(None))}>
                    <div class="log-window" onmouseover={on.reform(input::on_mouse_over)} onmouseout={on.reform(input::on_mouse_out)}
                        onclick={on_event(on, input::on_click)}>
                        <svg class="log-indexes" width={width.to_string()} height="24" aria-hidden="true">
                            { indexes(&window) }
                            <g class="entry log-letters"><text class="entry-command" ref={self.sample.clone()}>{ SAMPLE_TEXT }</text></g>
                        </svg>
                        { for logs.iter().map(|view| {
                            let inspected = inspected_entry(view, quorum.as_deref());
                            let row = LogRow { view: view.clone(), window, letter: self.letter, elements: self.elements, width, height, inspected, names: names.clone() };
                            keyed_part(u64::from(view.id.number()), row)
                        }) }
                    </div>
                    // As wide as all columns together: gives the scrollbar its range.
                    <svg class="log-spacer" aria-hidden="true" width={((self.extent.end() + self.extent.view) as i32).to_string()} height="1" />
                </div>
                <div class="log-states">
                    <div class="log-head">
                        <span>{ state_heading(quorum.as_deref(), applied) }</span>
                    </div>
                    { for states.iter().zip(servers.iter()).map(|(state, server)| html! {
                        // The inspector shows this in full.
                        <span class="log-state" hidden={!applied} title={AttrValue::from(state.summary.clone())}
                            onclick={on_click(on, Msg::Select(Selection::Server(server.id)))}>{ AttrValue::from(state.summary.clone()) }</span>
                    }) }
                </div>
                if !self.follows {
                    <button class="follow" type="button" aria-label={text::FOLLOW} title={text::FOLLOW}
                        onclick={ctx.link().callback(|_| Change::Follow)}>{ icons::icon(icons::STEP) }</button>
                }
                if has_legend {
                    { log_marks::key(logs, quorum.as_deref(), names) }
                }
            </section>
        }
    }
}

impl Logs {
    /// Makes rows as high as there is room for, and columns as wide as the logs need them.
    fn fit(&mut self, ctx: &Context<Logs>) {
        let Props { logs, room, at, .. } = ctx.props();
        let roomy = self.roomy.as_ref().is_some_and(MediaQueryList::matches);
        self.layout = RowLayout::new(logs.len(), *room, roomy);
        self.letters = logs.iter().all(|view| {
            let newest = view.log.get(view.last().index);
            newest
                .is_none_or(|entry| matches!(&entry.payload, Payload::Command(command) if command.len() < 2))
        });
        let cell = Cell { column: 0.0, height: self.layout.height - STRIP, letter: self.letter };
        let (term, longest) = newest(logs);
        let least = if self.letters { 1 } else { MIN_LETTERS };
        let wide = cell.column_for(longest.clamp(least, MAX_LETTERS), term);
        let Extent { view, last_index, column } = &mut self.extent;
        *last_index = max_index(logs);
        *column = window::column(*view, *last_index, (wide, cell.column_for(least, term)), self.letters);
        let end = self.extent.end();
        let there = at.filter(|at| at.0 > 0).and_then(|at| self.extent.towards(at.0, end));
        self.follow_position = there.unwrap_or(end).floor();
    }

    fn measure_letter(&self) -> Option<f64> {
        let width = self.sample.cast::<Element>()?.get_bounding_client_rect().width();
        (width > 0.0).then_some(width / SAMPLE_TEXT.len() as f64)
    }

    /// Whether the user has just scrolled back and the scroll event is still pending. A new entry must not undo that.
    fn user_scrolled_back(&self, scroller: &Element, end: f64) -> bool {
        self.scrolled <= end && f64::from(scroller.scroll_left()) < self.scrolled - 1.0
    }

    /// Scrolls an index into view.
    fn scroll_to(&mut self, index: u64) {
        let (Some(there), Some(scroller)) =
            (self.extent.towards(index, self.scrolled), self.scroller.cast::<Element>())
        else {
            return;
        };
        (self.follows, self.scrolled) = (false, there.floor());
        // Fits: see `MAX_SCROLL`.
        scroller.set_scroll_left(self.scrolled as i32);
    }

    fn window(&self) -> Window {
        self.extent.window(if self.follows { self.follow_position } else { self.scrolled })
    }

    /// Arrow keys move to another entry; Enter and the space bar select it.
    fn walk(&mut self, ctx: &Context<Logs>, key: &str) {
        let Props { logs, quorum, on, .. } = ctx.props();
        let at = self.key_cursor.or(quorum.as_ref().map(|quorum| (quorum.server, quorum.entry.index)));
        if let (" " | "Enter", Some((server, index))) = (key, at) {
            return on.emit(Msg::Select(Selection::Entry(server, index)));
        }
        let ends: Vec<(ServerId, Index)> = logs.iter().map(|view| (view.id, view.last().index)).collect();
        let Some((server, index)) = walk::beside(&ends, at, key) else { return };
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
        let has_it = |view: &&LogView| view.last().index.0 >= index;
        let chosen = logs.iter().find(|view| Some(view.id) == *selected).filter(has_it);
        if let Some(view) = chosen.or_else(|| logs.iter().max_by_key(|view| view.last().term)).filter(has_it)
        {
            on.emit(Msg::Select(Selection::Entry(view.id, Index(index))));
        }
    }
}

/// The heading of the state column. While an entry is inspected: on how many disks it is.
fn state_heading(quorum: Option<&Quorum>, applied: bool) -> AttrValue {
    match quorum {
        Some(quorum) => {
            text::quorum_in_short(quorum.holders(EntryPresence::OnDisk).len(), quorum.holds.len()).into()
        }
        None if applied => text::DATA.into(),
        None => AttrValue::default(),
    }
}

fn inspected_entry(view: &LogView, quorum: Option<&Quorum>) -> Option<InspectedEntry> {
    let quorum = quorum?;
    let index = quorum.entry.index;
    Some(InspectedEntry { index, holds: quorum.at(view.id), here: quorum.server == view.id })
}

/// The last index of the longest log, or to which a leader's nextIndex leads.
fn max_index(logs: &[LogView]) -> u64 {
    logs.iter()
        .map(|view| view.last().index.0.max(view.marks.map_or(0, |marks| marks.next.0 - 1)))
        .max()
        .unwrap_or(0)
}

/// The latest term of the entries, and how many letters the longest of the newest commands has.
fn newest(logs: &[LogView]) -> (Term, usize) {
    let term = logs.iter().map(|view| view.last().term).max().unwrap_or_default();
    let commands = logs.iter().flat_map(|view| {
        let last = view.last().index.0;
        (last.saturating_sub(NEWEST)..last).filter_map(|before| view.log.get(Index(before + 1)))
    });
    (term, commands.map(|entry| cell::letters(&entry.payload)).max().unwrap_or_default())
}

/// The media query for higher rows.
const ROOMY: &str = "(min-height: 45em), (max-width: 44.9375em)";
const SAMPLE_TEXT: &str = "0000000000";
/// This many of the newest entries decide the column width.
const NEWEST: u64 = 24;
/// The range of letters in a column. Five tell commands apart: `k1=11`, `no-op`.
const MIN_LETTERS: usize = 5;
const MAX_LETTERS: usize = 16;

fn indexes(window: &Window) -> Html {
    (0..window.columns)
        .map(|column| {
            let x = (column as f64 + 0.5) * window.column - window.cut;
            html! { <text x={(x as i32).to_string()} y="17">{ (window.first + column).to_string() }</text> }
        })
        .collect()
}

fn row_name(view: &ServerView, selected: bool, names: &Names, on: &Callback<Msg>) -> Html {
    let selected = if selected { " selected" } else { "" };
    let class = format!("log-name {} term-{}{selected}", view.class(), term_colour(view.term));
    html! {
        <button {class} type="button" tabindex="-1" aria-label={names.say(text::inspect(view.id))}
            onclick={on_click(on, Msg::Select(Selection::Server(view.id)))}>
            <span class="log-dot" aria-hidden="true"></span>{ names.say(view.id.to_string()) }
        </button>
    }
}
