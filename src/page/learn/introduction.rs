//! The card of the introduction, which a first visit shows.

use super::card::shows_links;
use crate::page::common::dom::query::is_in_iframe;
use crate::page::common::dom::single_file;
use crate::page::common::message::Msg;
use crate::page::common::message::open_request::{OpenOptions, OpenRequest, RunSource};
use crate::page::common::opening;
use crate::page::common::widgets::memoized_component::{Part, on_click};
use raftglass_text::learn::course::article_path;
use raftglass_text::learn::introduction::{self as text, Moment};
use raftglass_view::learn::introduction::with_single_candidate;
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, html};

/// Returns the message that restarts the introduction in a new run.
pub fn restart_msg() -> Msg {
    let setup = with_single_candidate(opening::default_setup(opening::random_seed()));
    let options = OpenOptions { starts_introduction: true, ..OpenOptions::default() };
    OpenRequest { source: RunSource::New(Rc::new(setup)), options }.into()
}

/// Renders the link to the article, which the single file does not contain. It opens in this tab, because in a second one
/// the article's links to the web app would find the run locked.
fn article_link() -> Html {
    html! {
        if shows_links() && !single_file::is_active() {
            <a class="article-link" href={article_path()} target={is_in_iframe().then_some("_blank")}>{ text::ARTICLE }</a>
        }
    }
}

/// The card with the introduction's current step and its buttons.
#[derive(PartialEq)]
pub struct IntroductionCard {
    pub moment: Moment,
    /// The step with which the introduction ends.
    pub last: Moment,
    /// The sentence of a beat of the reload, which takes the place of the step's text.
    pub beat: Option<String>,
    pub can_go_back: bool,
    /// The reader's answer, at the step that tells whether it was right.
    pub guess: Option<bool>,
    /// The label of the button that opens the first lesson, at the last step.
    pub lesson: Option<AttrValue>,
    pub on: Callback<Msg>,
}

impl Part for IntroductionCard {
    fn view(&self) -> Html {
        let IntroductionCard { moment, last, beat, can_go_back, guess, lesson, on } = self;
        let button = |class: &'static str, label: AttrValue, key: Option<&'static str>, msg: Msg| {
            html! {
                <button type="button" {class} aria-keyshortcuts={key} data-action={msg.action()} onclick={on_click(on, msg)}>
                    if let Some(key) = key {
                        <kbd aria-hidden="true">{ key }</kbd>
                    }
                    { label }
                </button>
            }
        };
        // The first button keeps its element, and so the keyboard focus, through all steps.
        let next = if moment == last { Moment::Rebuilt.next() } else { moment.next() };
        let (first, second) = match (moment, lesson) {
            (Moment::Committed(..), _) => (
                button("main", text::LOST.into(), Some("1"), Msg::IntroductionAnswer(true)),
                button("main", text::NOT_LOST.into(), Some("2"), Msg::IntroductionAnswer(false)),
            ),
            (Moment::PowerCut, _) => (
                button("main", text::RELOAD.into(), None, Msg::Reload),
                button("alternative", next.into(), None, Msg::IntroductionNext),
            ),
            (_, Some(lesson)) => (
                button("main", lesson.clone(), None, Msg::IntroductionNext),
                button("alternative", next.into(), None, Msg::EndIntroduction),
            ),
            _ => (button("main", next.into(), None, Msg::IntroductionNext), Html::default()),
        };
        // The first steps advance by themselves, so the headline and the link stay until the reader has acted.
        let is_opening = matches!(moment, Moment::NoLeader | Moment::Election(..) | Moment::Ready(_));
        html! {
            <section class="introduction" aria-label={text::INTRODUCTION}>
                if is_opening {
                    <h2>{ text::HEADLINE }</h2>
                }
                <p class="lesson-place">
                    <span>{ text::progress(moment.step(), last.step()) }</span>
                    if is_opening || moment == last {
                        { article_link() }
                    }
                </p>
                <p class="says" aria-live="polite">
                    if let Some(lost) = *guess {
                        { if lost { text::WRONG } else { text::RIGHT } }{ " " }
                    }
                    { beat.clone().unwrap_or_else(|| moment.text()) }
                </p>
                <footer>
                    <button type="button" disabled={!can_go_back} onclick={on_click(on, Msg::IntroductionBack)}>{ text::BACK }</button>
                    { first }
                    { second }
                </footer>
            </section>
        }
    }
}
