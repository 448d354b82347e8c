//! The filter bar of the event list: search field, server, kinds, sort order.

use super::EventsPanel;
use crate::page::common::message::Msg;
use crate::page::common::message::panels::EventsMsg;
use crate::page::common::widgets::buttons::icon_button;
use crate::page::common::widgets::memoized_component::{on_click, on_event};
use raftglass_raft::ServerId;
use raftglass_text::panels::events as text;
use raftglass_view::panels::events::EventCategory;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{Callback, Event, Html, InputEvent, TargetCast as _, html};

const DOWN_ICON: &str = "M9.1 3h1.8v10.4l3.6-3.6 1.3 1.3L10 17l-5.8-5.9 1.3-1.3 3.6 3.6z";
const UP_ICON: &str = "M9.1 17h1.8V6.6l3.6 3.6 1.3-1.3L10 3 4.2 8.9l1.3 1.3 3.6-3.6z";
const TARGET_ICON: &str = "M10 2.5a7.5 7.5 0 1 1 0 15 7.5 7.5 0 0 1 0-15zm0 1.8a5.7 5.7 0 1 0 0 11.4 5.7 5.7 0 0 0 0-11.4zM10 7.5a2.5 2.5 0 1 1 0 5 2.5 2.5 0 0 1 0-5z";

pub fn view(events: &EventsPanel, on: &Callback<Msg>) -> Html {
    let EventsPanel { kinds_open, newest_first, servers, .. } = events;
    let filter = events.list.filter();
    let listed = filter.kinds.count();
    let (order_icon, order_label) =
        if *newest_first { (DOWN_ICON, text::OLDEST_FIRST) } else { (UP_ICON, text::NEWEST_FIRST) };
    html! {
        <div class="events-bar" role="search">
            <input type="search" aria-label={text::SEARCH} placeholder={text::SEARCH_HINT} value={filter.words.clone()}
                oninput={on_search(on)} autocomplete="off" spellcheck="false" />
            <select aria-label={text::SERVER} title={text::SERVER} onchange={on_server(on)}>
                <option value="" selected={filter.server.is_none()}>{ text::ALL_SERVERS }</option>
                { for (1..=*servers).filter_map(ServerId::new).map(|server| html! {
                    <option value={server.number().to_string()} selected={filter.server == Some(server)}>{ server.to_string() }</option>
                }) }
            </select>
            <button type="button" class="quiet" aria-expanded={kinds_open.to_string()} aria-label={text::kinds_listed(listed)} title={text::KINDS}
                onclick={on_click(on, EventsMsg::ToggleKindMenu.into())}>{ text::kinds_in_short(listed) }</button>
            { icon_button("quiet bare", order_label, order_icon, None, on, EventsMsg::ReverseOrder.into()) }
            { icon_button("quiet bare", text::TO_PRESENT, TARGET_ICON, None, on, EventsMsg::RevealCurrent.into()) }
            if *kinds_open {
                <div class="events-kinds" role="group" aria-label={text::KINDS}>
                    { for EventCategory::ALL.into_iter().map(|kind| html! {
                        <button type="button" class={class(kind)} aria-pressed={filter.kinds.has(kind).to_string()}
                            onclick={on_click(on, EventsMsg::ToggleKind(kind).into())}>{ text::kind(kind) }</button>
                    }) }
                </div>
            }
        </div>
    }
}

/// Returns the CSS classes for an event kind.
pub fn class(kind: EventCategory) -> &'static str {
    match kind {
        EventCategory::Elections => "kind elections",
        EventCategory::Replication => "kind replication",
        EventCategory::Heartbeats => "kind heartbeats",
        EventCategory::Clients => "kind clients",
        EventCategory::Disk => "kind disk",
        EventCategory::Network => "kind network",
        EventCategory::Faults => "kind faults",
        EventCategory::Violations => "kind violations",
    }
}

fn on_search(on: &Callback<Msg>) -> Callback<InputEvent> {
    on_event(on, |event: InputEvent| {
        Some(EventsMsg::FilterText(event.target_dyn_into::<HtmlInputElement>()?.value()))
    })
}

fn on_server(on: &Callback<Msg>) -> Callback<Event> {
    on_event(on, |event: Event| {
        let server = event.target_dyn_into::<HtmlSelectElement>()?.value().parse().ok();
        Some(EventsMsg::FilterServer(server.and_then(ServerId::new)))
    })
}
