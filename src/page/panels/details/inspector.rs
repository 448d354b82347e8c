//! The inspector: the selection's card with all its details.

use super::{entry, server};
use crate::page::common::message::Msg;
use crate::page::common::widgets::buttons::action_row;
use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::memoized_component::Part;
use crate::page::common::widgets::table::{Row, table};
use crate::page::stage::card::selected::{InspectorContent, Selected};
use crate::page::stage::card::{disk, link, message};
use raftglass_text::{self as text, Sentence};
use raftglass_view::panels::details::MessageDetail;
use raftglass_view::stage::actions::Group;
use yew::{Callback, Html, html};

#[derive(PartialEq)]
pub struct Inspector {
    pub selected: Selected,
    pub on: Callback<Msg>,
}

impl Part for Inspector {
    fn view(&self) -> Html {
        let Inspector { selected: Selected { content, actions }, on } = self;
        let content = match content {
            InspectorContent::Nothing => html! { <p class="hint">{ text::NOTHING_CHOSEN }</p> },
            InspectorContent::Server(detail, changes) => server::view(detail, changes, actions, on),
            InspectorContent::Disk(contents, storage) => disk::view(contents, *storage, actions, on),
            InspectorContent::Message(detail) => html! {
                <>{ message::view(detail, action_row(actions, &[Group::Main], on), on) }{ delivery_preview(detail) }</>
            },
            InspectorContent::Entry(detail) => entry::view(detail, on),
            InspectorContent::Link(view) => link::view(view, actions, on),
        };
        html! { <section class="panel inspector" aria-label={text::INSPECTOR}>{ content }</section> }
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
