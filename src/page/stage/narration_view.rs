//! The narration: the sentence above the ring about the last notable event, and the list of recent events.

use crate::page::message::Msg;
use crate::page::widgets::citation::citation;
use crate::page::widgets::memoized_component::{Part, on_click};
use raftglass_text::{self as text, Sentence};
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, html};

/// The sentence about the last notable event. It is not an ARIA live region, because it changes about once a
/// second, too fast for a screen reader. The tools make their own announcements.
#[derive(PartialEq)]
pub struct Narration {
    /// The sentence; `None` if none of the retained events is notable.
    pub text: Option<Rc<Sentence>>,
    /// Whether there has been an election.
    pub had_election: bool,
    /// Whether the explanation of the event is expanded; `None` if it has none.
    pub reason_expanded: Option<bool>,
    pub on: Callback<Msg>,
}

impl Part for Narration {
    fn view(&self) -> Html {
        html! {
            <section class="narration" aria-label={text::NARRATION}>
                <div>
                    { match &self.text {
                        Some(text) => sentence(text),
                        None if self.had_election => text::NOTHING_LATELY.into(),
                        None => text::NOTHING_YET.into(),
                    } }
                </div>
                if let Some(shown) = self.reason_expanded {
                    <button type="button" class="quiet ask-why" aria-expanded={shown.to_string()} onclick={on_click(&self.on, Msg::ToggleWhy)}>
                        { text::status_and_search_labels::ASK_WHY }
                    </button>
                }
            </section>
        }
    }
}

/// An event in the [`Feed`], the list of recent events: its sequence number, its formatted time and its
/// description.
#[derive(Clone, PartialEq)]
pub struct FeedItem {
    pub number: u64,
    pub at: AttrValue,
    pub text: Rc<Sentence>,
}

/// The list of recent events, newest first.
#[derive(PartialEq)]
pub struct Feed {
    pub items: Rc<[FeedItem]>,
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
                {" "}{ citation(text.section) }
            }
        </>
    }
}
