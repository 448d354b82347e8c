//! The "Why" card: the rule and the numbers behind a server's decision.

use crate::page::common::message::Msg;
use crate::page::common::message::panels::EventsMsg;
use crate::page::common::widgets::buttons::icon_button;
use crate::page::common::widgets::icons;
use crate::page::common::widgets::memoized_component::{Part, on_click};
use crate::page::common::widgets::why::reason;
use raftglass_raft::ServerId;
use raftglass_text::panels::events as text;
use raftglass_view::common::why::Card;
use std::rc::Rc;
use yew::{Callback, Html, html};

#[derive(PartialEq)]
pub struct WhyCard {
    /// The explanation of the current decision; `None` before the first decision.
    pub card: Option<Rc<Card>>,
    pub open: bool,
    /// The server whose decisions the buttons step through; `None` for all.
    pub decider: Option<ServerId>,
    /// Whether screen readers announce the outcome.
    pub announce: bool,
    pub on: Callback<Msg>,
}

impl Part for WhyCard {
    fn view(&self) -> Html {
        let WhyCard { card, open, decider, announce, on } = self;
        let step = |forward: bool| EventsMsg::StepDecision { forward }.into();
        html! {
            <section class="why" aria-label={text::WHY}>
                <header>
                    <h2><button type="button" class="quiet" aria-expanded={open.to_string()}
                        onclick={on_click(on, EventsMsg::ToggleWhy.into())}>{ text::WHY }</button></h2>
                    <span class="why-about">{ text::decisions_of(*decider) }</span>
                    { icon_button("quiet bare", text::DECISION_BEFORE, icons::LEFT, None, on, step(false)) }
                    { icon_button("quiet bare", text::NEXT_DECISION, icons::RIGHT, None, on, step(true)) }
                </header>
                if *open {
                    { match card {
                        Some(card) => body(card, *announce),
                        None => html! { <p class="hint">{ text::NO_DECISION }</p> },
                    } }
                }
            </section>
        }
    }
}

fn body(card: &Card, announce: bool) -> Html {
    html! {
        <div class="why-card" tabindex="0" role="group" aria-label={text::WHY}>
            { reason(card) }
            <p class="why-outcome" aria-live={if announce { "polite" } else { "off" }}>{ &card.outcome }</p>
        </div>
    }
}
