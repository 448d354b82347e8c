//! The sentence about the latest event, in which servers and entries look as they do in the picture.

use crate::page::common::cached_view_models::Snapshot;
use crate::page::common::message::Msg;
use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::memoized_component::{Part, on_click};
use raftglass_sim::World;
use raftglass_text::{self as text, Sentence};
use raftglass_view::common::views::term_colour;
use raftglass_view::stage::narration::{Status, Story};
use raftglass_view::stage::reason::{self, mentions};
use std::rc::Rc;
use yew::{Callback, Html, html};

/// The number of characters that fit into three lines of a small stage.
const MAX_WIDTH_IN_THREE_LINES: usize = 110;

/// A sentence in pieces, each with the part of the picture that it names, if any.
#[derive(PartialEq, Eq)]
pub struct Words {
    pieces: Vec<(String, Option<reason::PicturePart>)>,
    section: &'static str,
}

impl Words {
    pub fn of(Sentence { sentence, section }: Sentence, story: Option<&Story>, world: &World) -> Words {
        let pieces = mentions(
            &sentence,
            story.and_then(Story::subject),
            story.and_then(|story| story.reason(world)).as_ref(),
        );
        Words { pieces: pieces.into_iter().map(|(words, part)| (words.to_owned(), part)).collect(), section }
    }

    pub fn plain(sentence: &Sentence) -> Words {
        Words { pieces: vec![(sentence.sentence.clone(), None)], section: sentence.section }
    }

    /// Returns the look of each piece: a server's role or an entry's state, and the colour of its term.
    pub fn classes(&self, snapshot: &Snapshot) -> Vec<Option<(&'static str, u64)>> {
        let look = |part: reason::PicturePart| match part {
            reason::PicturePart::Server(id) => {
                let server = snapshot.servers.get(id.position())?;
                Some((server.class(), term_colour(server.term)))
            }
            reason::PicturePart::Entries(id, (_, last)) => {
                let log = snapshot.logs.get(id.position())?;
                let state = if last <= log.commit_index { "cell filled" } else { "cell" };
                Some((state, term_colour(log.log.get(last)?.term)))
            }
        };
        self.pieces.iter().map(|(_, part)| part.and_then(look)).collect()
    }
}

/// The sentence about the last notable event. It is not an ARIA live region, because at a fixed speed it changes
/// too fast for a screen reader. The tools announce it otherwise.
#[derive(PartialEq)]
pub struct SentenceView {
    /// The sentence; `None` if none of the retained events is notable.
    pub words: Option<Rc<Words>>,
    /// See [`Words::classes`].
    pub classes: Vec<Option<(&'static str, u64)>>,
    /// The cluster's status, if it explains more than the last event does. It precedes the sentence.
    pub warning: Option<Status>,
    /// Whether the sentence is about a wrong answer to a client, or a lost write.
    pub is_wrong_answer: bool,
    /// Whether there has been an election.
    pub had_election: bool,
    /// Whether the explanation of the event is expanded; `None` if it has none.
    pub reason_expanded: Option<bool>,
    pub on: Callback<Msg>,
}

impl Part for SentenceView {
    fn view(&self) -> Html {
        html! {
            <section class={if self.is_wrong_answer { "narration incorrect" } else { "narration" }} aria-label={text::NARRATION}>
                <div class={self.is_long().then_some("long")}>
                    if let Some(warning) = self.warning {
                        <b class={if warning.is_violation() { "leads violated" } else { "leads" }}>{ warning.text() }</b>{" "}
                    }
                    { match &self.words {
                        Some(words) => self.sentence(words),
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

impl SentenceView {
    fn is_long(&self) -> bool {
        let pieces = self.words.iter().flat_map(|words| &words.pieces);
        let sentence: usize = pieces.map(|(words, _)| text::display_width(words)).sum();
        let warning = self.warning.map_or(0, |warning| text::display_width(&warning.text()));
        sentence + warning > MAX_WIDTH_IN_THREE_LINES
    }

    fn sentence(&self, words: &Words) -> Html {
        let piece = |((words, part), look): (&(String, _), &Option<_>)| match look {
            None => words.clone().into(),
            Some((state, colour)) => html! {
                <span class={format!("mention {state} term-{colour}")} onmouseover={on_click(&self.on, Msg::PointAt(*part))}
                    onmouseout={on_click(&self.on, Msg::PointAt(None))}>{ words.clone() }</span>
            },
        };
        html! {
            <>
                <>{ for words.pieces.iter().zip(&self.classes).map(piece) }</>
                if !words.section.is_empty() {
                    {" "}{ citation(words.section) }
                }
            </>
        }
    }
}
