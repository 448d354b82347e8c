//! The card with the result after the last question of a series.

use super::question::QuestionView;
use crate::page::common::message::Msg;
use crate::page::common::message::imports::TraceMsg;
use crate::page::common::message::learn::{LearnMsg, TaskMsg};
use crate::page::common::widgets::buttons::Button;
use crate::page::learn::card::{Card, lesson_button, practice_msg, shows_links};
use crate::page::learn::next_task::{FinishedTask, next_button};
use crate::page::learn::score;
use raftglass_practice::{Level, QuestionFilter, QuestionKind, Series, Study, WeakKind};
use raftglass_text::learn::practice::user_study_quiz as quiz;
use raftglass_text::learn::{practice as text, practice_ui};
use raftglass_text::traces;
use yew::{Callback, Html, classes, html};

/// Maximum number of question kinds with wrong answers that the result lists. A longer list would not show
/// where to begin.
const MAX_WEAK_KINDS: usize = 4;

impl QuestionView {
    /// Returns the card with the result of `series`, whose answers are all graded.
    pub fn result_card(&self, series: &Series, on: &Callback<Msg>) -> Card {
        // Questions about a trace have no result code.
        let traced = !self.posed.traced.is_empty();
        let weak = series.weak();
        let body = html! {
            <div class="result" tabindex="-1">
                <h2>{ practice_ui::RESULT }</h2>
                { for self.score.iter().map(if traced { score::view_points } else { score::view }) }
                if self.is_study() {
                    { study_comparison(series) }
                } else if weak.is_empty() && self.posed.filter.quiz.is_none() {
                    <p>{ practice_ui::ALL_RIGHT }</p>
                }
                if !weak.is_empty() {
                    <h3>{ practice_ui::WEAK }</h3>
                    <ul>{ for weak.iter().take(MAX_WEAK_KINDS).map(|weak| weak_kind(weak, series, on)) }</ul>
                }
            </div>
        };
        Card {
            class: classes!("practice", "exercise"),
            title: Some(if self.is_study() { quiz::TITLE } else { practice_ui::TITLE }.into()),
            body,
            buttons: self.result_buttons(on),
            finished: true,
            ..Card::default()
        }
    }

    fn is_study(&self) -> bool {
        self.posed.filter.kind == Some(QuestionKind::Study)
    }

    /// Renders the buttons for another series and for the next task, or the one that returns to the trace
    /// that the questions were about.
    fn result_buttons(&self, on: &Callback<Msg>) -> Html {
        if let Some(traced) = self.posed.of_trace() {
            return Button::new(traces::BACK_TO_TRACE, TraceMsg::from(traced).into()).primary().view(on);
        }
        // The study's quiz is fixed, so continue with general questions.
        let more = if self.is_study() {
            shows_links().then(|| LearnMsg::Practise(QuestionFilter::default()).into())
        } else {
            Some(TaskMsg::Continue.into())
        };
        let more = more.map(|more| Button::new(practice_ui::AGAIN, more));
        match next_button(FinishedTask::Questions(self.posed.filter)) {
            Some(next) => html! { <>{ for more.map(|more| more.view(on)) }{ next.view(on) }</> },
            None => more.map(|more| more.primary().view(on)).unwrap_or_default(),
        }
    }
}

/// Renders the learner's result in each question of the user study, beside that of its participants.
fn study_comparison(series: &Series) -> Html {
    let graded = || series.graded().filter_map(|(name, right)| Some((name.study()?, right)));
    let row = |(number, right): (usize, bool)| {
        let full = Study::ALL.get(number - 1)?.full;
        let (class, outcome) = if right { ("good", practice_ui::RIGHT) } else { ("bad", practice_ui::WRONG) };
        Some(html! {
            <tr>
                <th scope="row">{ format!("{number}. {}", quiz::topic(number)) }</th>
                <td {class}>{ outcome }</td>
                <td>
                    <progress aria-hidden="true" value={full.to_string()} max={Study::STUDENTS.to_string()} />
                    { quiz::of_students(full) }
                </td>
            </tr>
        })
    };
    html! {
        <>
            <table class="study-results">
                <tr>{ for quiz::RESULT_COLUMNS.map(|head| html! { <th scope="col">{ head }</th> }) }</tr>
                { for graded().filter_map(row) }
            </table>
            <p>{ quiz::study_results() }{" "}if graded().any(|result| result == (2, true)) { { quiz::SO_DID_YOU } }</p>
        </>
    }
}

fn weak_kind(weak: &WeakKind, series: &Series, on: &Callback<Msg>) -> Html {
    let WeakKind { kind, right, of, why } = *weak;
    let lesson = series
        .missed_topic(kind)
        .map_or_else(|| practice_ui::lesson(kind, Level::Easy), practice_ui::lesson_on);
    let more = Button::new(practice_ui::MORE, practice_msg(kind));
    html! {
        <li>
            <p><b>{ text::kind(kind) }</b>{" "}{ practice_ui::right_of(right, of) }</p>
            { for why.map(|why| html! { <p>{ text::misconception(why) }</p> }) }
            if shows_links() {
                <div class="bar">
                    { for lesson.map(|lesson| lesson_button(lesson).view(on)) }
                    { Button { name: practice_ui::more_of(text::kind(kind)).into(), ..more }.view(on) }
                </div>
            }
        </li>
    }
}
