//! The card that offers to continue a half-done task, or to start it again.

use super::card::Card;
use crate::page::common::message::Msg;
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::widgets::buttons::Button;
use raftglass_text::learn::{challenges, course, lessons};
use raftglass_view::learn::course::Step;
use raftglass_view::learn::learning::Offer;
use yew::{Callback, classes, html};

pub fn card(Offer { task, step }: Offer, on: &Callback<Msg>) -> Card {
    let resume = step.map_or_else(|| course::CONTINUE.to_string(), lessons::continue_at);
    Card {
        // The cluster would give away the answer to an exam question.
        class: classes!(matches!(task, Step::Questions(_)).then_some("exercise")),
        title: Some(task.title().into()),
        body: html! { <p>{ course::LEFT_HALF_DONE }</p> },
        buttons: html! {
            <>
                { Button::new(challenges::START_AGAIN, TaskMsg::Restart.into()).view(on) }
                { Button::new(resume, TaskMsg::Resume.into()).primary().view(on) }
            </>
        },
        ..Card::default()
    }
}
