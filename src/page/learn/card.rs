//! The card beside the cluster: one frame for lessons, challenges and exam questions, its keyboard focus, and shared buttons.

use crate::page::dom::address::options;
use crate::page::dom::key_press::{KeyPress, is_in, target};
use crate::page::message::Msg;
use crate::page::message::learning::{LearnMsg, TaskMsg};
use crate::page::widgets::buttons::{Button, close_button, picture_button};
use crate::page::widgets::icons;
use raftglass_embed::Part;
use raftglass_practice::{Kind, QuestionFilter};
use raftglass_text::challenges::{self, ChallengeCard};
use raftglass_text::lessons::{self, Lesson};
use raftglass_text::{self as text, hints};
use wasm_bindgen::JsCast as _;
use web_sys::{Document, Element, HtmlElement, window};
use yew::{AttrValue, Callback, Classes, Html, KeyboardEvent, classes, html};

#[derive(Default)]
pub struct Card {
    pub class: Classes,
    pub title: Option<AttrValue>,
    /// Which step or question it is, and how difficult.
    pub subtitle: String,
    pub body: Html,
    pub buttons: Html,
    /// Whether the task is finished: the corner button then says "Close", not "Leave".
    pub over: bool,
    /// What Enter does, wherever in the card the focus is.
    pub enter: Option<EnterKey>,
}

pub struct EnterKey {
    pub msg: TaskMsg,
    /// Whether Enter also sends it from an answer's button, instead of pressing that.
    pub on_answers: bool,
}

impl Card {
    pub fn view(self, on: &Callback<Msg>) -> Html {
        let Card { class, title, subtitle, body, buttons, over, enter } = self;
        let close = TaskMsg::Close.into();
        html! {
            <div class={classes!("lesson-card", class)} onkeydown={enter.map(|enter| enter.on_keydown(on))}>
                if title.is_some() || !subtitle.is_empty() {
                    <p class="lesson-place" tabindex="-1">
                        { for title.map(|title| html! { <b>{ title }</b> }) }
                        <span>{ subtitle }</span>
                    </p>
                }
                <div class="lesson-says" tabindex="-1">{ body }</div>
                <div class="lesson-go">{ buttons }</div>
                if over {
                    { close_button(on, close) }
                } else {
                    { picture_button("quiet bare", lessons::LEAVE, icons::CLOSE, None, on, close) }
                }
            </div>
        }
    }
}

impl EnterKey {
    fn on_keydown(self, on: &Callback<Msg>) -> Callback<KeyboardEvent> {
        let controls = if self.on_answers { ".lesson-card > button" } else { "button, a, summary" };
        let (on, msg) = (on.clone(), Msg::from(self.msg));
        Callback::from(move |event: KeyboardEvent| {
            let on_control = target(&event).is_some_and(|at| is_in(&at, controls));
            let press = KeyPress::plain(&event).filter(|press| press.key == "Enter" && !press.repeat);
            if press.is_some() && !on_control {
                event.prevent_default();
                on.emit(msg.clone());
            }
        })
    }
}

/// The element of the card that had the focus last, and the selector of the one that gets it next.
#[derive(Default)]
pub struct CardFocus {
    last: Option<Element>,
    next: Option<(&'static str, Scroll)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scroll {
    ToFocus,
    /// The top of the page: on a phone, the cluster is above the card.
    ToCluster,
}

impl CardFocus {
    /// Focuses the card's element with this selector, once it is rendered.
    pub fn request(&mut self, selector: &'static str, scroll: Scroll) {
        self.next = Some((selector, scroll));
    }

    /// Applies a request after rendering. If the focused button is gone, the text of the next step gets the focus.
    pub fn apply(&mut self) -> Option<()> {
        let document = window()?.document()?;
        let find = |selector: &str| document.query_selector(&format!(".lesson-card {selector}")).ok()?;
        if let Some((selector, scroll)) = self.next
            && let Some(found) = find(selector)
        {
            self.next = None;
            focus(&document, found)?;
            if scroll == Scroll::ToCluster {
                window()?.scroll_to_with_x_and_y(0.0, 0.0);
            }
            return Some(());
        }
        let active = document.active_element()?;
        if active.closest(".lesson-card").ok()?.is_some() {
            self.last = Some(active);
            return None;
        }
        let is_lost = active.tag_name() == "BODY" && !document.contains(Some(self.last.as_ref()?));
        if !is_lost {
            self.last = None;
            return None;
        }
        // The next step may not be there yet.
        focus(&document, find(".lesson-says")?)
    }
}

/// Focuses an element, unless the host page has the focus.
fn focus(document: &Document, element: Element) -> Option<()> {
    document.has_focus().ok()?.then_some(())?;
    element.dyn_into::<HtmlElement>().ok()?.focus().ok()
}

/// A checklist item, ticked once it is reached.
pub fn goal(text: Html, reached: bool) -> Html {
    html! {
        <li class={if reached { "good" } else { "" }}>
            <span aria-hidden="true">{ if reached { "✓ " } else { "○ " } }</span>
            { text }
            if reached { <span class="unseen">{ text::DONE }</span> }
        </li>
    }
}

/// Whether cards link to other lessons; a host page can hide these links.
pub fn shows_links() -> bool {
    !options().hide.has(Part::Links)
}

pub fn lesson_button(lesson: &'static Lesson) -> Button {
    Button::new(hints::lesson(&lesson.title), LearnMsg::Open(lesson, 0).into())
}

pub fn next_challenge(card: &'static ChallengeCard) -> Button {
    Button::new(challenges::next_challenge(card), LearnMsg::Try(card).into()).main()
}

/// Starts a series of exam questions of one kind.
pub fn practise(kind: Kind) -> Msg {
    LearnMsg::Practise(QuestionFilter { kind: Some(kind), ..QuestionFilter::default() }).into()
}
