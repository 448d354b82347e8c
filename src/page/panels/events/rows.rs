//! The rows of the event list: their view model, one row, the empty state, and the loading hint.

use super::EventsPanel;
use super::filter_bar::class;
use crate::page::message::Msg;
use crate::page::message::panels::EventsMsg;
use crate::page::timeline::Past;
use crate::page::widgets::cited::cited;
use crate::page::widgets::part::on_click;
use raftglass_sim::World;
use raftglass_text::{Sentence, events as text, seconds};
use raftglass_view::panels::events::{EventLine, Side};
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, classes, html};

#[derive(Clone, Default)]
pub struct EventRows {
    /// In display order.
    pub rows: Rc<[Rc<EventLine>]>,
    /// The row of the current moment.
    pub present: Option<usize>,
    /// The number of the last happening up to that moment. Later rows are the future.
    pub now: u64,
    pub newest_first: bool,
    /// The first scanned happening. A change renders the list again, which then asks for more.
    from: u64,
    /// Whether the run has events beyond the rows.
    pub has_older: bool,
    pub has_newer: bool,
    /// While more rows are loading: the event that the replay has reached.
    pub loading: Option<u64>,
    /// Whether the current moment is the head of the branch.
    pub live: bool,
    empty_text: AttrValue,
    /// Incremented when the list is replaced, which resets its scroll position.
    pub generation: u32,
    /// Incremented to scroll to the present row.
    pub reveal: u32,
}

impl PartialEq for EventRows {
    fn eq(&self, other: &EventRows) -> bool {
        let key = |it: &EventRows| {
            let ends = (it.rows.first().map(|row| row.key()), it.rows.last().map(|row| row.key()));
            let position = (it.present, it.now, it.newest_first, it.live, it.generation, it.reveal);
            (it.rows.len(), ends, position, it.from, it.has_older, it.has_newer, it.loading)
        };
        key(self) == key(other) && self.empty_text == other.empty_text
    }
}

impl EventRows {
    pub(super) fn new(events: &EventsPanel, world: &World, past: Past<'_>) -> EventRows {
        let window = &events.list;
        let (now, filter) = (world.happening_count(), window.filter());
        let broken =
            past.head.violations().iter().filter_map(|violation| EventLine::broken(violation, window));
        let mut rows: Vec<Rc<EventLine>> = window.lines().iter().cloned().collect();
        for line in broken.filter(|line| filter.admits(line)) {
            let index = rows.partition_point(|row| row.event <= line.event);
            rows.insert(index, Rc::new(line));
        }
        if events.newest_first {
            rows.reverse();
        }
        let chosen = events.chosen.as_ref().filter(|line| line.event == world.events());
        let present = match chosen.and_then(|chosen| rows.iter().position(|row| row == chosen)) {
            Some(row) => Some(row),
            None if events.newest_first => rows.iter().position(|row| row.number <= now),
            None => rows.iter().rposition(|row| row.number <= now),
        };
        EventRows {
            rows: rows.into(),
            present,
            now,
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
    let ahead = (line.number > model.now).then_some("ahead");
    let Sentence { sentence, section, .. } = line.sentence();
    let go = on_click(on, EventsMsg::Go(line.key()).into());
    html! {
        <li key={line.key()} data-key={line.key().to_string()} data-focus={focused.then_some("")}
            class={classes!(class(line.kind), ahead, present.then_some("present"))}>
            <button type="button" onclick={go} tabindex={if focused { "0" } else { "-1" }}
                aria-current={present.then_some("true")} title={text::go_there(line.at.0)}>
                <time>{ seconds(line.at.0) }</time>
                <span class="event-kind">{ text::kind(line.kind) }</span>
                <span class="event-told">{ sentence }</span>
            </button>
            { cited(section) }
        </li>
    }
}

/// Shown only when the search has reached the start of the run.
pub fn empty_state(model: &EventRows, on: &Callback<Msg>) -> Html {
    if model.loading.is_some() || model.has_older {
        return Html::default();
    }
    html! {
        <div class="events-nothing">
            <p>{ model.empty_text.clone() }</p>
            <button type="button" onclick={on_click(on, EventsMsg::Clear.into())}>{ text::CLEAR }</button>
        </div>
    }
}

pub fn loading_hint(has_more: bool, model: &EventRows) -> Html {
    match model.loading.filter(|_| has_more) {
        Some(event) => html! { <p class="hint events-end" role="status">{ text::reading(event) }</p> },
        None => Html::default(),
    }
}
