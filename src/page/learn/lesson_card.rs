//! The card of a lesson's step or of a challenge's solution, and its view model.

use super::Score;
use super::card::{Card, checklist_item, digit_key, practice_msg, shows_links};
use super::next_task::{FinishedTask, next_button};
use crate::page::common::dom::url::shows_exits;
use crate::page::common::message::Msg;
use crate::page::common::message::learn::{LearnMsg, LearnTab, TaskMsg};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::memoized_component::on_click;
use crate::page::common::widgets::why::reason;
use raftglass_script::script::Failure;
use raftglass_text::learn::challenges::{self, ChallengeCard};
use raftglass_text::learn::lessons::{self, Lesson};
use raftglass_text::learn::{introduction, practice};
use raftglass_text::panels::scripts as text;
use raftglass_view::common::why::Card as Why;
use raftglass_view::learn::prompt::{PromptedAction, Target};
use std::rc::Rc;
use yew::{AttrValue, Callback, Html, classes, html};

/// The feedback on the reader's answer to a lesson's question.
#[derive(Clone, PartialEq, Debug)]
pub struct Verdict {
    pub question: String,
    /// The text of the reader's answer, and whether it was correct; `None` if the reader gave no answer.
    pub chosen: Option<(String, bool)>,
    /// The text of the right answers.
    pub right_answer: String,
    /// The explanation of why the chosen answer is wrong.
    pub explanation: Option<String>,
    /// The server's decision that determined the right answer.
    pub decision: Option<Why>,
}

/// The text of a `!` line.
#[derive(Clone, PartialEq, Debug)]
pub struct Prompt {
    pub text: String,
    /// Whether the text asks for an action. Otherwise the reader only lets time pass.
    pub is_action: bool,
    /// The action, until it is performed.
    pub action: Option<PromptedAction>,
}

/// The view model of a lesson's step.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct StepView {
    pub title: Option<AttrValue>,
    /// The step's number and the total number of steps; `None` for a text that is not a numbered step.
    pub step: Option<(usize, usize)>,
    pub has_previous: bool,
    /// Whether the reader has gone back to this step, which disables its answers.
    pub revisited: bool,
    /// Whether the reader has changed the run, so that it has left the script's path.
    pub diverged: bool,
    pub between_steps: bool,
    pub verdict: Option<Rc<Verdict>>,
    pub content: StepContent,
    pub prompt: Option<Prompt>,
    /// Whether the reader has tried another action than the prompt asks for.
    pub tried_other_action: bool,
    /// The index of the script's line with the latest text.
    pub line: usize,
    /// Whether the run was shared or reopened, so that the card offers to play its script from the beginning.
    pub offers_replay: bool,
    pub score: Option<Score>,
    pub lesson: Option<&'static Lesson>,
    /// The lesson whose mistake is shown.
    pub mistake_of: Option<&'static Lesson>,
    /// The actions of a challenge's solution, or of the replay of an attempt, and whether each is done.
    pub solution: Option<Vec<(String, bool)>>,
    /// The built-in challenge whose solution is shown.
    pub challenge: Option<&'static ChallengeCard>,
    /// Whether the cluster is restored to normal operation when the lesson ends.
    pub recovers: bool,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub enum StepContent {
    #[default]
    Empty,
    Note(String),
    /// A question, the note before it (which may be empty), and its answers with their line numbers.
    Question {
        note: String,
        question: String,
        answers: Vec<(usize, String)>,
    },
    /// The reader's answer, shown while the run plays out whether it is right.
    Guessed {
        question: String,
        answer: String,
    },
    /// The end of a lesson, with its summary sentence, which may be empty.
    End(String),
    /// The end of the replay of an attempt: paragraphs about the step at which correct Raft differs.
    Difference(Vec<String>),
    /// An action could not run, or an expectation did not hold.
    Failed(Failure),
    Stopped,
}

impl StepView {
    pub fn is_same_step(&self, other: &StepView) -> bool {
        self.line == other.line && self.content == other.content
    }

    /// Returns the text that the picture illustrates.
    pub fn text(&self) -> &str {
        match &self.content {
            StepContent::Note(text) | StepContent::Question { question: text, .. } if !text.is_empty() => {
                text
            }
            _ => self.prompt.as_ref().map_or("", |prompt| &prompt.text),
        }
    }

    /// Returns whether the reader can continue to the next step, with Enter or a button.
    pub fn can_continue(&self) -> bool {
        match &self.content {
            StepContent::Note(_) | StepContent::Guessed { .. } => true,
            StepContent::Question { answers, .. } => {
                self.revisited || self.prompt.is_some() || answers.is_empty()
            }
            _ => false,
        }
    }

    pub fn card(&self, on: &Callback<Msg>) -> Card {
        let is_difference = matches!(self.content, StepContent::Difference(_));
        let body = html! {
            <>
                { self.verdict.as_ref().map(|verdict| verdict.view()).unwrap_or_default() }
                if self.offers_replay && self.content == StepContent::Empty {
                    <p>{ text::MADE_BY_A_SCRIPT }</p>
                } else {
                    { self.content.view(self, on) }
                }
                { for self.prompt.as_ref().map(|prompt| prompt.view(self.tried_other_action, on)) }
                if let Some(solution) = self.solution.as_ref().filter(|actions| !actions.is_empty() && !is_difference) {
                    <ol class="solution" aria-label={challenges::SOLUTION}>
                        { for solution.iter().map(|(text, done)| checklist_item(text.into(), *done)) }
                    </ol>
                }
                { self.score.as_ref().map(Score::view).unwrap_or_default() }
                if self.diverged {
                    <p class="hint">{ lessons::STRAYED }</p>
                }
            </>
        };
        let button = |label, msg: TaskMsg| Button::new(label, msg.into()).view(on);
        let buttons = html! {
            <>
                if self.offers_replay { { button(text::FROM_THE_BEGINNING, TaskMsg::Restart) } }
                if self.diverged { { button(lessons::RETURN, TaskMsg::ReturnToScript) } }
                if self.has_previous { { Button { class: "back", ..Button::new(lessons::BACK, TaskMsg::Back.into()) }.view(on) } }
                { self.next_buttons(on) }
                if self.solution.is_some() { { button(challenges::BACK_TO_ATTEMPT, TaskMsg::OpenPreviousRun) } }
            </>
        };
        Card {
            class: classes!(
                self.between_steps.then_some("passing"),
                (self.diverged || self.content.is_final()).then_some("free")
            ),
            title: self.title.clone(),
            subtitle: self.step.map(|(step, total)| introduction::progress(step, total)).unwrap_or_default(),
            body,
            buttons,
            finished: self.content == StepContent::Empty || self.content.is_final(),
        }
    }

    fn next_buttons(&self, on: &Callback<Msg>) -> Html {
        if self.can_continue() {
            return Button::new(text::GO_ON, TaskMsg::Continue.into()).primary().view(on);
        }
        if !matches!(self.content, StepContent::End(_) | StepContent::Difference(_)) {
            return Html::default();
        }
        // A package for a learning platform has only the lesson's own script.
        if self.lesson.is_some_and(|lesson| lesson.mistake_path().is_some()) && shows_exits() {
            return Button::new(lessons::SHOW_MISTAKE, TaskMsg::Solution.into()).primary().view(on);
        }
        let finished = self.lesson.or(self.mistake_of).map(FinishedTask::Lesson);
        let next = finished.or(self.challenge.map(FinishedTask::Challenge)).and_then(next_button);
        html! {
            <>
                if self.mistake_of.is_some() {
                    { Button::new(lessons::BACK_TO_RESULT, TaskMsg::OpenPreviousRun.into()).view(on) }
                }
                if let Some(lesson) = self.lesson.filter(|_| shows_links()) {
                    { Button::new(lessons::ALL_LESSONS, LearnMsg::ShowTab(LearnTab::Lessons).into()).view(on) }
                    { Button { tooltip: practice::kind(lesson.questions).as_str(),
                        ..Button::new(lessons::EXAM_QUESTIONS, practice_msg(lesson.questions)) }.view(on) }
                }
                { for next.map(|next| next.view(on)) }
            </>
        }
    }
}

impl Prompt {
    fn view(&self, tried_other_action: bool, on: &Callback<Msg>) -> Html {
        if !self.is_action {
            return html! { <p>{ &self.text }</p> };
        }
        let button = self.action.as_ref().filter(|prompted| prompted.target == Target::Button);
        html! {
            <div class="prompt">
                <b>{ lessons::YOUR_TURN }</b>
                <p>{ &self.text }</p>
                { for button.map(|prompted| Button::new(prompted.label.clone(), TaskMsg::Continue.into()).view(on)) }
                if tried_other_action {
                    <p class="reply">{ lessons::OTHER_ACTION }</p>
                }
            </div>
        }
    }
}

impl Verdict {
    fn view(&self) -> Html {
        let right_answer = text::right_answer(&self.right_answer);
        let wrong_answer = self.chosen.as_ref().filter(|(_, correct)| !correct);
        let verdict = match &self.chosen {
            Some((_, true)) => html! { <><b class="good">{ text::RIGHT }</b>{" "}{ &self.right_answer }</> },
            Some((_, false)) => html! {
                <>
                    <b class="bad">{ text::WRONG }</b>
                    if !self.right_answer.is_empty() {
                        {" "}{ right_answer }
                    }
                </>
            },
            None => html! { right_answer },
        };
        html! {
            <div class={classes!("feedback", wrong_answer.map(|_| "wrong"))}>
                if let Some((answer, _)) = wrong_answer {
                    <p class="earlier">{ &self.question }{" "}<span class="guess">{ lessons::guessed(answer) }</span></p>
                } else if self.chosen.is_none() {
                    <p class="earlier">{ &self.question }</p>
                }
                <p class="verdict">{ verdict }</p>
                if let Some(explanation) = &self.explanation {
                    <p class="because">{ explanation }</p>
                }
                if let Some(why) = &self.decision {
                    <details class="lesson-why">
                        <summary>{ raftglass_text::panels::events::WHY }</summary>
                        <div class="why-card">{ reason(why) }</div>
                    </details>
                }
            </div>
        }
    }
}

impl StepContent {
    /// Returns whether the script has ended, failed or was stopped.
    pub fn is_final(&self) -> bool {
        matches!(
            self,
            StepContent::Failed(_) | StepContent::Stopped | StepContent::End(_) | StepContent::Difference(_)
        )
    }

    /// Returns whether the content counts as a numbered step.
    pub fn is_step(&self) -> bool {
        match self {
            StepContent::Note(_) | StepContent::Question { .. } | StepContent::Guessed { .. } => true,
            StepContent::End(sentence) => !sentence.is_empty(),
            _ => false,
        }
    }

    fn view(&self, step: &StepView, on: &Callback<Msg>) -> Html {
        match self {
            StepContent::Empty => Html::default(),
            StepContent::Note(text) => html! { if !text.is_empty() { <p>{ text }</p> } },
            StepContent::Question { note, question, answers } => html! {
                <>
                    if !note.is_empty() {
                        <p class="earlier">{ note }</p>
                    }
                    <p class="question">{ question }</p>
                    if !answers.is_empty() {
                        <ul class="choices" aria-label={text::ANSWERS}>
                            { for answers.iter().enumerate().map(|answer| answer_button(answer, step.revisited, on)) }
                        </ul>
                    }
                </>
            },
            StepContent::Guessed { question, answer } => html! {
                <><p class="earlier">{ question }</p><p class="guess">{ lessons::guessed(answer) }</p></>
            },
            StepContent::End(sentence) => html! {
                <>
                    if !sentence.is_empty() {
                        <p class="take-home">{ sentence }</p>
                    }
                    if step.recovers {
                        <p class="hint">{ lessons::END }</p>
                    }
                </>
            },
            StepContent::Difference(paragraphs) => {
                let look = ["earlier", "take-home", "hint"];
                paragraphs.iter().zip(look).map(|(text, class)| html! { <p {class}>{ text }</p> }).collect()
            }
            StepContent::Failed(failure) => html! {
                <div role="alert">
                    <h2 class="bad">{ text::failed_at(failure) }</h2>
                    <p>{ text::failure(failure) }</p>
                </div>
            },
            StepContent::Stopped => html! { <p>{ text::SCRIPT_LEFT }</p> },
        }
    }
}

fn answer_button(
    (position, (line, text)): (usize, &(usize, String)),
    revisited: bool,
    on: &Callback<Msg>,
) -> Html {
    html! {
        <li key={*line}>
            <button type="button" disabled={revisited} onclick={on_click(on, TaskMsg::Choose(*line).into())}>
                { digit_key(position) }{ text }
            </button>
        </li>
    }
}
