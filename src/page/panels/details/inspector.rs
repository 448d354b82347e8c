//! The inspector: its view model for each kind of selection, and the view of a message.

use super::{entry, link, server};
use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::{Button, button_row, close_button};
use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::memoized_component::Part;
use crate::page::common::widgets::table::{Row, table};
use raftglass_sim::World;
use raftglass_text::{self as text, Sentence};
use raftglass_view::common::views::{self, KvView, LinkView, LogView};
use raftglass_view::panels::details::{Changes, EntryDetail, MessageDetail, ServerDetail};
use raftglass_view::stage::actions::{self, ActionButton};
use std::rc::Rc;
use yew::{Callback, Html, html};

#[derive(Clone, PartialEq, Default)]
pub enum InspectorContent {
    #[default]
    Nothing,
    Server(Rc<ServerDetail>, Rc<Changes>),
    Message(Rc<MessageDetail>),
    Entry(Rc<EntryDetail>),
    Link(LinkView),
}

impl InspectorContent {
    /// Returns the updated content for `selection`, or `None` if the selected item does not exist in `world`.
    pub fn updated(&self, world: &World, selection: Selection) -> Option<Self> {
        Some(match selection {
            Selection::Nothing => Self::Nothing,
            Selection::Server(id) => {
                let server = world.server(id)?;
                let key_values = KvView::new(server.incarnation(), server.kv());
                let view = views::on_the_ring(world).nth(id.position())?;
                let detail = ServerDetail::new(server, world, view, key_values);
                let changes = match self {
                    Self::Server(old, changes) if old.view.id == id => changes.followed(old, &detail, world),
                    _ => Changes::new(world),
                };
                Self::Server(Rc::new(detail), Rc::new(changes))
            }
            Selection::Message(id) => Self::Message(Rc::new(match self {
                // A message stays in the inspector after it was delivered or lost. Before it was sent, an action
                // may start a branch in which it never exists.
                Self::Message(old) if old.id == id && old.sent <= world.now() => old.followed(world),
                _ => MessageDetail::new(world.in_flight().find(|flight| flight.id == id)?, world),
            })),
            Selection::Entry(server, index) => {
                let leader = views::leader(world).map(|(leader, _)| leader);
                let logs: Vec<_> =
                    world.servers().map(|server| LogView::new(server, world, leader)).collect();
                Self::Entry(Rc::new(EntryDetail::new(world, &logs, server, index)?))
            }
            Selection::Link(one, other) => Self::Link(LinkView::between(world, one, other)),
        })
    }
}

#[derive(PartialEq)]
pub struct Inspector {
    pub content: InspectorContent,
    pub on: Callback<Msg>,
}

impl Part for Inspector {
    fn view(&self) -> Html {
        let content = match &self.content {
            InspectorContent::Nothing => html! { <p class="hint">{ text::NOTHING_CHOSEN }</p> },
            InspectorContent::Server(detail, changes) => server::view(detail, changes, &self.on),
            InspectorContent::Message(detail) => {
                html! { <>{ message_summary(detail, message_buttons(detail), &self.on) }{ delivery_preview(detail) }</> }
            }
            InspectorContent::Entry(detail) => entry::view(detail, &self.on),
            InspectorContent::Link(link) => link::view(link, &self.on),
        };
        html! { <section class="panel inspector" aria-label={text::INSPECTOR}>{ content }</section> }
    }
}

/// Returns the action buttons of a message. They are enabled only while it is in flight.
pub fn message_buttons(detail: &MessageDetail) -> Vec<Button> {
    let (from, to) = &detail.ends;
    let button = |button: &ActionButton| Button {
        enabled: detail.in_flight,
        ..Button::of_action(button, text::message_button(button.1.text.label, detail.title, from, to))
    };
    actions::message_buttons(detail.id, detail.held).iter().map(button).collect()
}

/// Renders a message's ends, progress, buttons and fields.
pub fn message_summary(detail: &MessageDetail, buttons: Vec<Button>, on: &Callback<Msg>) -> Html {
    let (from, to) = &detail.ends;
    let fields = detail.fields.iter().map(|(name, value)| Row::new(*name, value.clone()));
    let rows = fields.chain([Row::new(text::SIZE, detail.size.clone())]).collect();
    html! {
        <>
            <header>
                <h2>{ detail.title }</h2>
                <p class="ends">{ text::from_to(from, to) }</p>
                { close_button(on, Msg::Select(Selection::Nothing)) }
            </header>
            <p class="journey">{ &detail.journey }</p>
            { button_row("action-row", buttons, on) }
            { table("fields", text::FIELDS, &[], rows) }
        </>
    }
}

/// Renders a preview of the receiver's decisions and replies if the message arrived now.
fn delivery_preview(detail: &MessageDetail) -> Html {
    let Some(expected) = &detail.expected else { return Html::default() };
    let decision = |line: &Sentence| html! { <li>{ &line.sentence }{" "}{ citation(line.section) }</li> };
    let answer = |(title, fields): &(&'static str, Vec<(&'static str, String)>)| {
        let rows = fields.iter().map(|(name, value)| Row::new(*name, value.clone())).collect();
        html! { <><p class="expected-answer">{ *title }</p>{ table("fields", text::FIELDS, &[], rows) }</> }
    };
    html! {
        <section class="expected" aria-label={text::IF_IT_ARRIVED}>
            <h3>{ text::IF_IT_ARRIVED }</h3>
            <ul class="lines">
                { for expected.decisions.iter().map(decision) }
                if let Some(noted) = &expected.noted {
                    <li>{ noted }</li>
                }
            </ul>
            if expected.answers.is_empty() && expected.asks {
                <p class="hint">{ text::NO_ANSWER }</p>
            } else if expected.changes_nothing() {
                <p class="hint">{ text::NOTHING_NEW }</p>
            } else if expected.waits {
                <p class="hint">{ text::ANSWER_WAITS }</p>
            }
            { for expected.answers.iter().map(answer) }
        </section>
    }
}
