//! The result of a lesson, challenge or series of exam questions: its score, and the result code with which a
//! teacher can check it.

use crate::page::common::dom::url;
use crate::page::common::widgets::copy_field::CopyField;
use raftglass_practice::Series;
use raftglass_run::student_result::{code_of_lesson, code_of_run, code_of_series};
use raftglass_script::script::Judgement;
use raftglass_sim::World;
use raftglass_text::learn::lessons as text;
use serde::Serialize;
use web_sys::{FocusEvent, HtmlInputElement};
use yew::{Html, TargetCast as _, html};

/// The score of a lesson, challenge or series of exam questions. It is serialized into the host page's
/// `result` event.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Score {
    /// The number of correct answers or reached goals.
    pub points: usize,
    /// The maximum number of points.
    pub of: usize,
    /// The number of actions with which a challenge was solved.
    #[serde(skip_serializing_if = "Option::is_none")]
    actions: Option<usize>,
    /// The result code with which a teacher can verify the score.
    pub code: String,
}

impl Score {
    /// Returns the score of a challenge, or `None` unless it was solved.
    pub fn of_challenge(judgement: &Judgement, goals: usize, world: &World) -> Option<Score> {
        let code = code_of_run(world.record(), judgement.solved?);
        Some(Score { points: goals, of: goals, actions: Some(judgement.actions), code })
    }

    /// Returns the score of a series of exam questions, or `None` until `length` questions are answered.
    pub fn of_series(series: &Series, length: usize) -> Option<Score> {
        if series.answered() < length {
            return None;
        }
        let (points, of) = series.marks();
        Some(Score { points, of, actions: None, code: code_of_series(series) })
    }

    pub fn of_lesson(name: Option<&str>, choices: &[usize], points: usize) -> Score {
        Score { points, of: choices.len(), actions: None, code: code_of_lesson(name, choices) }
    }

    pub fn view_points(&self) -> Html {
        html! { <p>{ text::questions_right(self.points, self.of) }</p> }
    }

    pub fn view(&self) -> Html {
        let is_assignment = url::saved_task().is_some();
        let select_all =
            |event: FocusEvent| event.target_dyn_into().iter().for_each(HtmlInputElement::select);
        html! {
            <>
            if self.actions.is_none() { { self.view_points() } }
            <details class="result-code" open={is_assignment}>
                <summary>{ text::RESULT_CODE }</summary>
                <p>{ text::RESULT_CODE_ABOUT }</p>
                if is_assignment {
                    <CopyField label={text::RESULT_CODE} text={self.code.clone()} rows=1 copy={text::COPY_CODE}
                        copied={text::CODE_IS_COPIED} class="main" />
                } else {
                    <input readonly=true value={self.code.clone()} aria-label={text::RESULT_CODE} onfocus={select_all} />
                }
            </details>
            </>
        }
    }
}
