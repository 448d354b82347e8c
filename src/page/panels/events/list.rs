//! The event list with virtual scrolling: only the visible rows are rendered.

use super::rows::{EventRows, empty_state, loading_hint, row};
use crate::page::common::dom::key_press::KeyPress;
use crate::page::common::dom::measure::{SizeObserver, spacer};
use crate::page::common::message::Msg;
use crate::page::common::message::panels::EventsMsg;
use raftglass_text::Language;
use raftglass_text::panels::events as text;
use raftglass_view::panels::events::{Rows, Side, VisibleRows};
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

/// The virtually scrolled event list. When scrolled to its newest end it follows new events; elsewhere the
/// visible rows stay in place.
#[derive(Default)]
pub struct EventList {
    scroller: NodeRef,
    size_observer: Option<SizeObserver>,
    scroll_top: f64,
    size: (f64, f64),
    /// The measured heights of rows in CSS pixels, by key.
    heights: BTreeMap<u64, f64>,
    follows: bool,
    /// The scroll anchor: the first visible row's key, and the offset of its top in CSS pixels.
    anchor: Option<(u64, f64)>,
    /// Whether to scroll the row of the current event into view.
    reveal_pending: bool,
    /// The key of the row with the keyboard focus.
    focus: Option<u64>,
    /// Whether the next render moves the DOM focus to the `focus` row.
    focus_pending: bool,
}

pub enum EventListMsg {
    Size(f64, f64),
    Scrolled,
    /// The height of a row differs from its estimate.
    RowHeightChanged,
    /// Moves the focus by this many rows.
    Focus(i32),
}

/// The estimated height of a row that is not measured yet, in CSS pixels.
const ROW_HEIGHT: f64 = 32.0;

/// Maximum distance from the newest end at which the list follows new events, in CSS pixels.
const FOLLOW_DISTANCE: f64 = 4.0;

impl Component for EventList {
    type Message = EventListMsg;
    type Properties = Props;

    fn create(_: &Context<EventList>) -> EventList {
        EventList { size: (0.0, 400.0), follows: true, reveal_pending: true, ..EventList::default() }
    }

    fn changed(&mut self, ctx: &Context<EventList>, before: &Props) -> bool {
        if ctx.props().language != before.language {
            self.heights.clear();
        }
        let (model, before) = (&ctx.props().model, &before.model);
        if (model.generation, model.newest_first) != (before.generation, before.newest_first) {
            (self.follows, self.anchor) = (model.live, None);
            self.reveal_pending = true;
        }
        self.reveal_pending |= model.reveal != before.reveal || (!model.live && model.now != before.now);
        if !model.live {
            self.follows = false;
        } else if !before.live {
            self.follows = true;
        }
        true
    }

    fn update(&mut self, ctx: &Context<EventList>, msg: EventListMsg) -> bool {
        let model = &ctx.props().model;
        match msg {
            EventListMsg::Size(width, height) => {
                if width != self.size.0 {
                    self.heights.clear();
                }
                self.size = (width, height);
                true
            }
            EventListMsg::RowHeightChanged => true,
            EventListMsg::Scrolled => {
                let Some(scroller) = self.scroller.cast::<Element>() else { return false };
                let before = self.visible_rows(model);
                self.scroll_top = f64::from(scroller.scroll_top());
                let remaining = f64::from(scroller.scroll_height())
                    - self.scroll_top
                    - f64::from(scroller.client_height());
                let end = if model.newest_first { self.scroll_top } else { remaining };
                self.follows = model.live && end <= FOLLOW_DISTANCE;
                self.anchor = self.find_anchor(model);
                self.visible_rows(model) != before
            }
            EventListMsg::Focus(delta) => {
                let last = model.rows.len().saturating_sub(1);
                let from = self.focused(model).unwrap_or(0);
                let to = from.saturating_add_signed(delta as isize).min(last);
                self.focus = model.rows.get(to).map(|row| row.key());
                self.focus_pending = true;
                true
            }
        }
    }

    fn rendered(&mut self, ctx: &Context<EventList>, first: bool) {
        let Some(scroller) = self.scroller.cast::<HtmlElement>() else { return };
        if first {
            let resized = ctx.link().callback(|(width, height)| EventListMsg::Size(width, height));
            self.size_observer = SizeObserver::new(&scroller, resized);
        }
        let model = &ctx.props().model;
        if self.measure(&scroller) {
            ctx.link().send_message(EventListMsg::RowHeightChanged);
        }
        self.scroll(&scroller, model);
        self.request_more(ctx);
    }

    fn view(&self, ctx: &Context<EventList>) -> Html {
        let Props { model, on, .. } = ctx.props();
        let visible = self.visible_rows(model);
        let rows = model.rows.iter().enumerate().skip(visible.first).take(visible.count);
        let focused = self.focused(model);
        let (older, newer) = (model.has_older, model.has_newer);
        let ends = if model.newest_first { (newer, older) } else { (older, newer) };
        let shows_start = !older && !model.rows.is_empty();
        html! {
            <div class="events-list" ref={self.scroller.clone()} role="region" aria-label={text::LIST}
                tabindex={model.rows.is_empty().then_some("0")} onscroll={ctx.link().callback(|_| EventListMsg::Scrolled)}
                onkeydown={ctx.link().batch_callback(on_key)}>
                if model.rows.is_empty() {
                    { empty_state(model, on) }
                }
                if shows_start && !model.newest_first {
                    <p class="hint events-end">{ text::BEGINNING }</p>
                }
                { loading_hint(ends.0, model) }
                { spacer(visible.above) }
                <ol>
                    { for rows.map(|(index, line)| row(line, model, index, focused == Some(index), on)) }
                </ol>
                { spacer(visible.below) }
                { loading_hint(ends.1, model) }
                if shows_start && model.newest_first {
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

    /// Returns the scroll position that the list should have, in CSS pixels from the top.
    fn scroll_target(&self, model: &EventRows) -> f64 {
        let rows = self.rows(model);
        let total_height = rows.top(model.rows.len());
        if self.follows && model.newest_first {
            return 0.0;
        }
        if self.follows {
            return (total_height - self.size.1).max(0.0);
        }
        if let Some(present) = model.present.filter(|_| self.reveal_pending) {
            return rows.towards(present, self.scroll_top, self.size.1).unwrap_or(self.scroll_top);
        }
        let anchored = self.anchor.and_then(|(key, below)| Some(rows.top(model.index_of(key)?) - below));
        anchored.unwrap_or(self.scroll_top).max(0.0)
    }

    fn find_anchor(&self, model: &EventRows) -> Option<(u64, f64)> {
        let rows = self.rows(model);
        let first = rows.row_at(self.scroll_top);
        Some((model.rows.get(first)?.key(), rows.top(first) - self.scroll_top))
    }

    /// Returns the index of the row that is the list's tab stop.
    fn focused(&self, model: &EventRows) -> Option<usize> {
        let focused_row = self.focus.and_then(|key| model.index_of(key));
        focused_row.or(model.present).or((!model.rows.is_empty()).then_some(0))
    }

    /// Measures the rendered rows. Returns `true` if a height has changed.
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
        self.scroll_top = scroll_target;
        if self.reveal_pending && model.present.is_some() {
            self.reveal_pending = false;
            self.anchor = self.find_anchor(model);
        }
        if std::mem::take(&mut self.focus_pending) {
            let row = scroller.query_selector("[data-focus] button").ok().flatten();
            if let Some(row) = row.and_then(|row| row.dyn_into::<HtmlElement>().ok()) {
                row.focus().ok();
            }
        }
    }

    /// Requests more rows when an end of the list is visible (infinite scroll).
    fn request_more(&self, ctx: &Context<EventList>) {
        let Props { model, on, .. } = ctx.props();
        if model.loading.is_some() {
            return;
        }
        let visible = self.visible_rows(model);
        let (first, last) = (visible.first == 0, visible.first + visible.count >= model.rows.len());
        let (older, newer) = if model.newest_first { (last, first) } else { (first, last) };
        if older && model.has_older {
            on.emit(EventsMsg::ReachedEnd(Side::Older).into());
        } else if newer && model.has_newer {
            on.emit(EventsMsg::ReachedEnd(Side::Newer).into());
        }
    }
}

fn on_key(event: KeyboardEvent) -> Option<EventListMsg> {
    let delta = match KeyPress::without_control(&event)?.key.as_str() {
        "ArrowDown" => 1,
        "ArrowUp" => -1,
        "PageDown" => 10,
        "PageUp" => -10,
        "Home" => i32::MIN,
        "End" => i32::MAX,
        _ => return None,
    };
    event.prevent_default();
    Some(EventListMsg::Focus(delta))
}
