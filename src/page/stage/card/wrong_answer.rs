//! The card that explains a wrong answer: the requests involved, as bars over time.

use crate::page::common::message::{Msg, Selection};
use crate::page::common::widgets::buttons::{Button, close_button, server_button};
use crate::page::common::widgets::citation::citation;
use raftglass_text::stage::narration::ASK_WHY;
use raftglass_text::stage::service as text;
use raftglass_view::stage::service::{Bar, WrongAnswerView};
use yew::{Callback, Html, html};

pub fn view(WrongAnswerView { sentence, bars }: &WrongAnswerView, on: &Callback<Msg>) -> Html {
    html! {
        <section class="stage-card reason" aria-label={ASK_WHY} tabindex="0">
            { close_button(on, Msg::ToggleWhy) }
            <div class="why-card">
                <p class="why-rule"><strong>{ text::NOT_LINEARIZABLE }</strong>{ " " }{ citation(sentence.section) }</p>
                <ol class="request-bars">{ for bars.iter().map(|bar| row(bar, on)) }</ol>
                <p class="request-axis" aria-hidden="true">{ text::TIME }</p>
                <p class="why-says">{ text::BARS }</p>
            </div>
        </section>
    }
}

fn row(bar: &Bar, on: &Callback<Msg>) -> Html {
    let class = match bar {
        Bar { is_wrong: true, .. } => "incorrect",
        Bar { is_answered: true, .. } => "answered",
        _ => "unanswered",
    };
    let (from, to) = bar.span;
    html! {
        <li {class}>
            <code title={bar.label.clone()}>{ &bar.label }</code>
            <svg role="img" aria-label={bar.interval.clone()}>
                <rect x={format!("{from}%")} y="1" width={format!("{}%", to - from)} height="12" rx="4" />
            </svg>
            { server_button(bar.server, on) }
            { match bar.entry {
                Some((index, Some(holder))) => {
                    Button { class: "quiet", ..Button::new(text::entry(index), Msg::Select(Selection::Entry(holder, index))) }.view(on)
                }
                Some((index, None)) => html! { <span>{ text::entry(index) }</span> },
                None => html! { <span>{ bar.is_read.then_some(text::NO_ENTRY.as_str()) }</span> },
            } }
        </li>
    }
}
