//! The narration: the sentence about the last notable event.

use crate::page::common::message::Msg;
use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::memoized_component::{Part, on_click};
use raftglass_text::{self as text, Sentence};
use raftglass_view::stage::leadership::Leadership;
use std::rc::Rc;
use yew::{Callback, Html, html};

/// Returns `status` if the sentence has to state it: a safety violation, or the reason why no leader is elected.
pub fn warning(status: Leadership) -> Option<Leadership> {
    let is_stuck = matches!(status, Leadership::NoMajority { .. } | Leadership::SplitVote { .. });
    (is_stuck || status.is_violation()).then_some(status)
}

/// The sentence about the last notable event. It is not an ARIA live region, because it changes about once a
/// second, too fast for a screen reader. The tools make their own announcements.
#[derive(PartialEq)]
pub struct Narration {
    /// The sentence; `None` if none of the retained events is notable.
    pub text: Option<Rc<Sentence>>,
    /// The cluster's status, if it explains more than the last event does. It precedes the sentence.
    pub warning: Option<Leadership>,
    /// Whether the sentence is about a wrong answer to a client.
    pub is_wrong_answer: bool,
    /// Whether there has been an election.
    pub had_election: bool,
    /// Whether the explanation of the event is expanded; `None` if it has none.
    pub reason_expanded: Option<bool>,
    pub on: Callback<Msg>,
}

impl Part for Narration {
    fn view(&self) -> Html {
        html! {
            <section class={if self.is_wrong_answer { "narration incorrect" } else { "narration" }} aria-label={text::NARRATION}>
                <div>
                    if let Some(warning) = self.warning {
                        <b class={if warning.is_violation() { "leads violated" } else { "leads" }}>{ warning.name() }</b>{" "}
                    }
                    { match &self.text {
                        Some(text) => sentence(text),
                        None if self.had_election => text::NOTHING_LATELY.into(),
                        None => text::NOTHING_YET.into(),
                    } }
                </div>
                if let Some(shown) = self.reason_expanded {
                    <button type="button" class="quiet ask-why" aria-expanded={shown.to_string()} onclick={on_click(&self.on, Msg::ToggleWhy)}>
                        { text::stage::narration::ASK_WHY }
                    </button>
                }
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
