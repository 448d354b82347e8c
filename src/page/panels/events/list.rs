//! The event list with virtual scrolling: only the visible rows are rendered.

use super::rows::{EventRows, empty_state, loading_hint, row};
use crate::page::dom::key_press::KeyPress;
use crate::page::dom::measure::{SizeObserver, room};
use crate::page::message::Msg;
use crate::page::message::panels::EventsMsg;
use raftglass_text::{Language, events as text};
use raftglass_view::panels::events::{Rows, VisibleRows};
use std::collections::BTreeMap;
use wasm_bindgen::JsCast as _;
use web_sys::{Element, HtmlElement};
use yew::{Callback, Component, Context, Html, KeyboardEvent, NodeRef, Properties, html};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub model: EventRows,
    pub language: Language,
    pub on: Callback<Msg>,
}

/// At its newest end the list follows new events; elsewhere the visible rows stay in place.
pub struct EventList {
    scroller: NodeRef,
    size_observer: Option<SizeObserver>,
    scrolled: f64,
    size: (f64, f64),
    /// The measured heights of rows, by key.
    heights: BTreeMap<u64, f64>,
    follows: bool,
    /// The scroll anchor: the first visible row's key, and the offset of its top.
    anchor: Option<(u64, f64)>,
    /// Whether to scroll to the present row.
    reveals: bool,
    /// The key of the row with the keyboard focus.
    focus: Option<u64>,
    moves_focus: bool,
}

pub enum Change {
    Size(f64, f64),
    Scrolled,
    /// The height of a row differs from its estimate.
    SizeObserver,
    /// Moves the focus by this many rows.
    Focus(i32),
}

/// The estimated height of a row that is not measured yet, in CSS pixels.
const ROW_HEIGHT: f64 = 32.0;

/// Within this many pixels of its newest end the list follows.
const FOLLOW_DISTANCE: f64 = 4.0;

impl Component for EventList {
    type Message = Change;
    type Properties = Props;

    fn create(_: &Context<EventList>) -> EventList {
        EventList {
            scroller: NodeRef::default(),
            size_observer: None,
            scrolled: 0.0,
            size: (0.0, 400.0),
            heights: BTreeMap::new(),
            follows: true,
            anchor: None,
            reveals: true,
            focus: None,
            moves_focus: false,
        }
    }

    fn changed(&mut self, ctx: &Context<EventList>, before: &Props) -> bool {
        if ctx.props().language != before.language {
            self.heights.clear();
        }
        let (now, before) = (&ctx.props().model, &before.model);
        if (now.generation, now.newest_first) != (before.generation, before.newest_first) {
            (self.follows, self.anchor) = (now.live, None);
            self.reveals = true;
        }
        self.reveals |= now.reveal != before.reveal || (!now.live && now.now != before.now);
        if !now.live {
            self.follows = false;
        } else if !before.live {
            self.follows = true;
        }
        true
    }

    fn update(&mut self, ctx: &Context<EventList>, change: Change) -> bool {
        let model = &ctx.props().model;
        match change {
            Change::Size(width, height) => {
                if width != self.size.0 {
                    self.heights.clear();
                }
                self.size = (width, height);
                true
            }
            Change::SizeObserver => true,
            Change::Scrolled => {
                let Some(scroller) = self.scroller.cast::<Element>() else { return false };
                let before = self.visible_rows(model);
                self.scrolled = f64::from(scroller.scroll_top());
                let left =
                    f64::from(scroller.scroll_height()) - self.scrolled - f64::from(scroller.client_height());
                let end = if model.newest_first { self.scrolled } else { left };
                self.follows = model.live && end <= FOLLOW_DISTANCE;
                self.anchor = self.find_anchor(model);
                self.visible_rows(model) != before
            }
            Change::Focus(by) => {
                let last = model.rows.len().saturating_sub(1);
                let from = self.focused(model).unwrap_or(0);
                let to = from.saturating_add_signed(by as isize).min(last);
                self.focus = model.rows.get(to).map(|row| row.key());
                self.moves_focus = true;
                true
            }
        }
    }

    fn rendered(&mut self, ctx: &Context<EventList>, first: bool) {
        let Some(scroller) = self.scroller.cast::<HtmlElement>() else { return };
        if first {
            let resized = ctx.link().callback(|(width, height)| Change::Size(width, height));
            self.size_observer = SizeObserver::new(&scroller, resized);
        }
        let model = &ctx.props().model;
        if self.measure(&scroller) {
            ctx.link().send_message(Change::SizeObserver);
        }
        self.scroll(&scroller, model);
        self.ask_for_more(ctx);
    }

    fn view(&self, ctx: &Context<EventList>) -> Html {
        let Props { model, on, .. } = ctx.props();
        let visible = self.visible_rows(model);
        let rows = model.rows.iter().enumerate().skip(visible.first).take(visible.count);
        let focused = self.focused(model);
        let (older, newer) = (model.has_older, model.has_newer);
        let ends = if model.newest_first { (newer, older) } else { (older, newer) };
        let begins = !older && !model.rows.is_empty();
        html! {
            <div class="events-list" ref={self.scroller.clone()} role="region" aria-label={text::LIST}
                tabindex={model.rows.is_empty().then_some("0")} onscroll={ctx.link().callback(|_| Change::Scrolled)}
                onkeydown={ctx.link().batch_callback(on_key)}>
                if model.rows.is_empty() {
                    { empty_state(model, on) }
                }
                if begins && !model.newest_first {
                    <p class="hint events-end">{ text::BEGINNING }</p>
                }
                { loading_hint(ends.0, model) }
                { room(visible.above) }
                <ol>
                    { for rows.map(|(index, line)| row(line, model, index, focused == Some(index), on)) }
                </ol>
                { room(visible.below) }
                { loading_hint(ends.1, model) }
                if begins && model.newest_first {
                    <p class="hint events-end">{ text::BEGINNING }</p>
                }
            </div>
        }
    }
}

impl EventList {
    fn rows(&self, model: &EventRows) -> Rows {
        Rows::new(model.rows.iter().map(|row| self.heights.get(&row.key()).copied()), ROW_HEIGHT)
    }

    fn visible_rows(&self, model: &EventRows) -> VisibleRows {
        self.rows(model).in_sight(self.scroll_target(model), self.size.1)
    }

    /// The scroll position that the list should have.
    fn scroll_target(&self, model: &EventRows) -> f64 {
        let rows = self.rows(model);
        let whole = rows.top(model.rows.len());
        if self.follows && model.newest_first {
            return 0.0;
        }
        if self.follows {
            return (whole - self.size.1).max(0.0);
        }
        if let Some(present) = model.present.filter(|_| self.reveals) {
            return rows.towards(present, self.scrolled, self.size.1).unwrap_or(self.scrolled);
        }
        let anchored = self.anchor.and_then(|(key, below)| Some(rows.top(model.index_of(key)?) - below));
        anchored.unwrap_or(self.scrolled).max(0.0)
    }

    fn find_anchor(&self, model: &EventRows) -> Option<(u64, f64)> {
        let rows = self.rows(model);
        let first = rows.row_at(self.scrolled);
        Some((model.rows.get(first)?.key(), rows.top(first) - self.scrolled))
    }

    fn focused(&self, model: &EventRows) -> Option<usize> {
        let chosen = self.focus.and_then(|key| model.index_of(key));
        chosen.or(model.present).or((!model.rows.is_empty()).then_some(0))
    }

    /// Measures the rendered rows; `true` if a height has changed.
    fn measure(&mut self, scroller: &HtmlElement) -> bool {
        let rows = scroller.query_selector("ol").ok().flatten().map(|list| list.children());
        let Some(rows) = rows else { return false };
        let mut changed = false;
        for row in (0..rows.length()).filter_map(|number| rows.item(number)) {
            let key = row.get_attribute("data-key").and_then(|key| key.parse().ok());
            let Some(key) = key else { continue };
            let height = row.get_bounding_client_rect().height();
            let before = self.heights.insert(key, height);
            changed |= before.is_none_or(|before| (before - height).abs() > 0.5);
        }
        while self.heights.len() > 6_000 {
            self.heights.pop_first();
        }
        changed
    }

    fn scroll(&mut self, scroller: &HtmlElement, model: &EventRows) {
        let scroll_target = self.scroll_target(model);
        if (f64::from(scroller.scroll_top()) - scroll_target).abs() >= 1.0 {
            // Far below what an i32 holds: the list has 1,500 rows.
            scroller.set_scroll_top(scroll_target.round() as i32);
        }
        self.scrolled = scroll_target;
        if self.reveals && model.present.is_some() {
            self.reveals = false;
            self.anchor = self.find_anchor(model);
        }
        if std::mem::take(&mut self.moves_focus) {
            let row = scroller.query_selector("[data-focus] button").ok().flatten();
            if let Some(row) = row.and_then(|row| row.dyn_into::<HtmlElement>().ok()) {
                row.focus().ok();
            }
        }
    }

    /// Infinite scroll: asks for more rows when an end of the list is visible.
    fn ask_for_more(&self, ctx: &Context<EventList>) {
        let Props { model, on, .. } = ctx.props();
        if model.loading.is_some() {
            return;
        }
        let visible = self.visible_rows(model);
        let (first, last) = (visible.first == 0, visible.first + visible.count >= model.rows.len());
        let (older, newer) = if model.newest_first { (last, first) } else { (first, last) };
        if older && model.has_older {
            on.emit(EventsMsg::Edge { newer: false }.into());
        } else if newer && model.has_newer {
            on.emit(EventsMsg::Edge { newer: true }.into());
        }
    }
}

fn on_key(event: KeyboardEvent) -> Option<Change> {
    let by = match KeyPress::plain(&event)?.key.as_str() {
        "ArrowDown" => 1,
        "ArrowUp" => -1,
        "PageDown" => 10,
        "PageUp" => -10,
        "Home" => i32::MIN,
        "End" => i32::MAX,
        _ => return None,
    };
    event.prevent_default();
    Some(Change::Focus(by))
}
