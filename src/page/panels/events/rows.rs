//! The rows of the event list: their view model, one row, the empty state, and the loading hint.

use super::EventsPanel;
use super::filter_bar::class;
use crate::page::common::message::Msg;
use crate::page::common::message::panels::EventsMsg;
use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::memoized_component::on_click;
use crate::page::timeline::Past;
use raftglass_sim::World;
use raftglass_text::panels::events as text;
use raftglass_text::{Sentence, seconds};
use raftglass_view::panels::events::{EventLine, Side};
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, classes, html};

/// View model of the event list.
#[derive(Clone, Default)]
pub struct EventRows {
    /// The rows, in display order.
    pub rows: Rc<[Rc<EventLine>]>,
    /// Index of the row of the current event, at the timeline's playhead.
    pub present: Option<usize>,
    /// Number of the last notification up to the playhead. Rows with higher numbers are in the future.
    pub now: u64,
    /// Number of events up to the playhead.
    events: u64,
    pub newest_first: bool,
    /// Number of the first notification that was searched for rows. A change re-renders the list, which then
    /// requests more rows.
    from: u64,
    /// Whether the run has events before the first loaded row.
    pub has_older: bool,
    /// Whether the run has events after the last loaded row.
    pub has_newer: bool,
    /// The number of the event that the replay has reached, while more rows are loading.
    pub loading: Option<u64>,
    /// Whether the playhead is at the end of the branch, rather than in the past.
    pub live: bool,
    empty_text: AttrValue,
    /// Incremented when the list is replaced, which resets its scroll position.
    pub generation: u32,
    /// Incremented to scroll to the row of the current event.
    pub reveal: u32,
}

impl PartialEq for EventRows {
    fn eq(&self, other: &EventRows) -> bool {
        let key = |model: &EventRows| {
            let ends = (model.rows.first().map(|row| row.key()), model.rows.last().map(|row| row.key()));
            let position =
                (model.present, model.now, model.newest_first, model.live, model.generation, model.reveal);
            (
                model.rows.len(),
                ends,
                position,
                model.events,
                model.from,
                model.has_older,
                model.has_newer,
                model.loading,
            )
        };
        key(self) == key(other) && self.empty_text == other.empty_text
    }
}

impl EventRows {
    pub(super) fn new(events: &EventsPanel, world: &World, past: Past<'_>) -> EventRows {
        let window = &events.list;
        let (now, filter) = (world.notification_count(), window.filter());
        let violations =
            past.head.violations().iter().filter_map(|violation| EventLine::broken(violation, window));
        let mut rows: Vec<Rc<EventLine>> = window.lines().iter().cloned().collect();
        for line in violations.filter(|line| filter.admits(line)) {
            let index = rows.partition_point(|row| row.event <= line.event);
            rows.insert(index, Rc::new(line));
        }
        if events.newest_first {
            rows.reverse();
        }
        let selected = events.selected_row.as_ref().filter(|line| line.event == world.events());
        let present = match selected.and_then(|selected| rows.iter().position(|row| row == selected)) {
            Some(row) => Some(row),
            None if events.newest_first => rows.iter().position(|row| !row.is_ahead(now, world.events())),
            None => rows.iter().rposition(|row| !row.is_ahead(now, world.events())),
        };
        EventRows {
            rows: rows.into(),
            present,
            now,
            events: world.events(),
            newest_first: events.newest_first,
            from: window.from().number,
            has_older: window.has_more(Side::Older, past.journal),
            has_newer: window.has_more(Side::Newer, past.journal),
            loading: events.load_list.and_then(|_| past.journal.replay_position()),
            live: now == past.journal.last(),
            empty_text: text::nothing(&filter.words, filter.server, filter.kinds.count()).into(),
            ..events.model
        }
    }

    pub fn index_of(&self, key: u64) -> Option<usize> {
        self.rows.iter().position(|row| row.key() == key)
    }
}

pub fn row(line: &EventLine, model: &EventRows, index: usize, focused: bool, on: &Callback<Msg>) -> Html {
    let present = model.present == Some(index);
    let ahead = line.is_ahead(model.now, model.events).then_some("ahead");
    let Sentence { sentence, section, .. } = line.sentence();
    let seek = on_click(on, EventsMsg::SelectRow(line.key()).into());
    html! {
        <li key={line.key()} data-key={line.key().to_string()} data-focus={focused.then_some("")}
            class={classes!(class(line.kind), ahead, present.then_some("present"))}>
            <button type="button" onclick={seek} tabindex={if focused { "0" } else { "-1" }}
                aria-current={present.then_some("true")} title={text::go_there(line.at.0)}>
                <time>{ seconds(line.at.0) }</time>
                <span class="event-kind">{ text::kind(line.kind) }</span>
                <span class="event-told">{ sentence }</span>
            </button>
            { citation(section) }
        </li>
    }
}

/// Renders the "no results" message, once the search has reached the start of the run.
pub fn empty_state(model: &EventRows, on: &Callback<Msg>) -> Html {
    if model.loading.is_some() || model.has_older {
        return Html::default();
    }
    html! {
        <div class="events-nothing">
            <p>{ model.empty_text.clone() }</p>
            <button type="button" onclick={on_click(on, EventsMsg::ResetFilter.into())}>{ text::CLEAR }</button>
        </div>
    }
}

pub fn loading_hint(has_more: bool, model: &EventRows) -> Html {
    match model.loading.filter(|_| has_more) {
        Some(event) => html! { <p class="hint events-end" role="status">{ text::reading(event) }</p> },
        None => Html::default(),
    }
}
