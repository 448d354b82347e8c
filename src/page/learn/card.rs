//! The card of a task: one frame for lessons, challenges, exam questions and the rules, and shared buttons.

use super::card_keys;
use crate::page::common::dom::url::options;
use crate::page::common::message::learn::{LearnMsg, TaskMsg};
use crate::page::common::message::{Msg, exits};
use crate::page::common::widgets::buttons::{Button, close_button, icon_button};
use crate::page::common::widgets::icons;
use raftglass_embed::PagePart;
use raftglass_practice::{QuestionFilter, QuestionKind};
use raftglass_text::learn::lessons::{self, Lesson};
use raftglass_text::{self as text, Label, learn};
use raftglass_view::learn::course::Step;
use yew::{AttrValue, Callback, Classes, Html, classes, html};

/// The contents of the card that shows a task.
#[derive(Default)]
pub struct Card {
    /// CSS classes. With `exercise`, the card fills the page, and the cluster and its controls are hidden.
    pub class: Classes,
    pub title: Option<AttrValue>,
    /// The number of the step or question, or its difficulty.
    pub subtitle: String,
    /// The text. Digit keys press the buttons of its list with the class `choices`.
    pub body: Html,
    /// The buttons below the text. Enter presses the primary one.
    pub buttons: Html,
    /// Whether the task is finished. The corner button is then labelled "Close" instead of "Leave".
    pub finished: bool,
    /// Whether the text describes another moment than the displayed one.
    pub is_earlier: bool,
}

/// Renders the region named `name` that holds a card. With `live`, screen readers announce its changes.
pub fn region(name: Label, live: bool, card: Option<Card>, on: &Callback<Msg>) -> Html {
    html! {
        <section class="lesson" aria-label={name} aria-live={live.then_some("polite")}>
            { for card.map(|card| card.view(on)) }
        </section>
    }
}

impl Card {
    fn view(self, on: &Callback<Msg>) -> Html {
        let Card { class, title, subtitle, body, buttons, finished, is_earlier } = self;
        let close = TaskMsg::Close.into();
        // The text of an exercise scrolls, so it must be reachable by keyboard.
        let tab_index = if class.contains("exercise") { "0" } else { "-1" };
        html! {
            <div class={classes!("lesson-card", class, is_earlier.then_some("earlier-step"))} onkeydown={card_keys::on_keydown(on)}>
                if title.is_some() || !subtitle.is_empty() {
                    <p class="lesson-place" tabindex="-1">
                        if is_earlier {
                            <b class="earlier-mark">{ lessons::EARLIER }</b>
                        } else if let Some(title) = title {
                            <b>{ title }</b>
                        }
                        <span>{ subtitle }</span>
                    </p>
                }
                <div class="lesson-says" tabindex={tab_index}>{ body }</div>
                <div class="lesson-go">{ buttons }</div>
                if exits::can_start_again() {
                    { icon_button("quiet bare", learn::challenges::START_AGAIN, icons::NEW_RUN, None, on, TaskMsg::StartAgain.into()) }
                } else if finished {
                    { close_button(on, close) }
                } else {
                    { icon_button("quiet bare", lessons::LEAVE, icons::CLOSE, None, on, close) }
                }
            </div>
        }
    }
}

/// Renders the digit that chooses the answer at this zero-based position.
pub fn digit_key(position: usize) -> Html {
    html! { <kbd aria-hidden="true">{ position + 1 }</kbd> }
}

/// Renders a checklist item, ticked once it is reached.
pub fn checklist_item(text: Html, reached: bool) -> Html {
    html! {
        <li class={if reached { "good" } else { "" }}>
            <span aria-hidden="true">{ if reached { "✓ " } else { "○ " } }</span>
            { text }
            if reached { <span class="unseen">{ text::DONE }</span> }
        </li>
    }
}

/// Returns whether cards have buttons that open other tasks.
pub fn shows_links() -> bool {
    !options().hide.has(PagePart::Links) && exits::can_leave()
}

pub fn lesson_button(lesson: &'static Lesson) -> Button {
    Button::new(learn::lesson_title(&lesson.title), LearnMsg::OpenStep(Step::Lesson(lesson)).into())
}

/// Returns the message that starts a series of exam questions of one kind.
pub fn practice_msg(kind: QuestionKind) -> Msg {
    LearnMsg::Practise(QuestionFilter { kind: Some(kind), ..QuestionFilter::default() }).into()
}
