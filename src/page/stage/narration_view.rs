//! The narration: the sentence above the ring about the last event that matters, and the list of the last few.

use crate::page::message::Msg;
use crate::page::widgets::cited::cited;
use crate::page::widgets::part::{Part, on_click};
use raftglass_text::{self as text, Sentence};
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, html};

/// It is no live region: it changes about once a second, too fast for a screen reader. The tools announce their own sentences.
#[derive(PartialEq)]
pub struct Narration {
    /// `None` if no remembered event is worth a sentence.
    pub text: Option<Rc<Sentence>>,
    /// Whether there has been an election.
    pub begun: bool,
    /// Whether its reason is shown; `None` if it has none.
    pub reason: Option<bool>,
    pub on: Callback<Msg>,
}

impl Part for Narration {
    fn view(&self) -> Html {
        html! {
            <section class="narration" aria-label={text::NARRATION}>
                <div>
                    { match &self.text {
                        Some(text) => sentence(text),
                        None if self.begun => text::NOTHING_LATELY.into(),
                        None => text::NOTHING_YET.into(),
                    } }
                </div>
                if let Some(shown) = self.reason {
                    <button type="button" class="quiet ask-why" aria-expanded={shown.to_string()} onclick={on_click(&self.on, Msg::Why)}>
                        { text::hints::ASK_WHY }
                    </button>
                }
            </section>
        }
    }
}

#[derive(Clone, PartialEq)]
pub struct Item {
    pub number: u64,
    pub at: AttrValue,
    pub text: Rc<Sentence>,
}

/// What happened lately, the newest first.
#[derive(PartialEq)]
pub struct Feed {
    pub items: Rc<[Item]>,
}

impl Part for Feed {
    fn view(&self) -> Html {
        html! {
            <section class="panel feed" aria-labelledby="feed-title">
                <h2 id="feed-title">{ text::FEED }</h2>
                <ol tabindex="0">
                    { for self.items.iter().map(|item| html! {
                        <li key={item.number}><time>{ item.at.clone() }</time><span>{ sentence(&item.text) }</span></li>
                    }) }
                </ol>
            </section>
        }
    }
}

fn sentence(text: &Sentence) -> Html {
    html! {
        <>
            { text.sentence.clone() }
            if !text.section.is_empty() {
                {" "}{ cited(text.section) }
            }
        </>
    }
}
