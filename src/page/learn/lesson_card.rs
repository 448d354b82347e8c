//! The card of a lesson's step or of a challenge's solution.

use super::card::{Card, checklist_item, digit_key, practice_msg, shows_links};
use super::next_task::{FinishedTask, next_button};
use super::score;
use super::step_scrolling::scroll_to_why;
use crate::page::common::dom::url::shows_exits;
use crate::page::common::message::Msg;
use crate::page::common::message::learn::{LearnMsg, LearnTab, TaskMsg};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::memoized_component::on_click;
use crate::page::common::widgets::why::reason;
use raftglass_text::learn::challenges;
use raftglass_text::learn::lessons;
use raftglass_text::learn::{course, introduction, practice};
use raftglass_text::panels::scripts as text;
use raftglass_view::learn::prompt::Target;
use raftglass_view::learn::step::{Prompt, StepContent, StepView, Verdict};
use yew::{AttrValue, Callback, Html, classes, html};

pub fn card(step: &StepView, on: &Callback<Msg>) -> Card {
    let is_difference = matches!(step.content, StepContent::Difference(_));
    let body = html! {
        <>
            { step.verdict.as_deref().map(verdict_view).unwrap_or_default() }
            if step.offers_replay && step.content == StepContent::Empty {
                <p>{ if step.is_interrupted { text::INTERRUPTED } else { text::MADE_BY_A_SCRIPT } }</p>
            } else {
                { content_view(step, on) }
            }
            { for step.prompt.as_ref().map(|prompt| prompt_view(prompt, step.tried_other_action, on)) }
            if let Some(solution) = step.solution.as_ref().filter(|actions| !actions.is_empty() && !is_difference) {
                <ol class="solution" aria-label={challenges::SOLUTION}>
                    { for solution.iter().map(|(text, done)| checklist_item(text.into(), *done)) }
                </ol>
            }
            { step.score.as_ref().map(score::view).unwrap_or_default() }
            if step.diverged && !step.is_earlier {
                <p class="hint">{ lessons::STRAYED }</p>
            }
        </>
    };
    let button = |label, msg: TaskMsg| Button::new(label, msg.into()).view(on);
    // On a phone, the longer label does not fit beside Pause and the next lesson.
    let way_back = if step.plays_on { lessons::BACK } else { lessons::RETURN };
    let buttons = html! {
        <>
            if step.offers_replay { { button(text::FROM_THE_BEGINNING, TaskMsg::Restart) } }
            if step.diverged { { Button { class: "back", ..Button::new(way_back, TaskMsg::ReturnToScript.into()) }.view(on) } }
            if step.has_previous && !step.diverged { { Button { class: "back", ..Button::new(lessons::BACK, TaskMsg::Back.into()) }.view(on) } }
            { next_buttons(step, on) }
            if step.solution.is_some() { { button(challenges::BACK_TO_ATTEMPT, TaskMsg::OpenPreviousRun) } }
        </>
    };
    Card {
        class: classes!(step.between_steps.then_some("passing")),
        is_earlier: step.is_earlier,
        title: step.title.clone().map(AttrValue::from),
        subtitle: step.step.map(|(step, total)| introduction::progress(step, total)).unwrap_or_default(),
        body,
        buttons,
        finished: step.content == StepContent::Empty || step.content.is_final(),
    }
}

fn next_buttons(step: &StepView, on: &Callback<Msg>) -> Html {
    if step.can_continue() {
        let label = if step.is_interrupted { course::CONTINUE } else { text::GO_ON };
        return Button::new(label, TaskMsg::Continue.into()).primary().view(on);
    }
    if !matches!(step.content, StepContent::End(_) | StepContent::Difference(_)) {
        return Html::default();
    }
    // A package for a learning platform has only the lesson's own script.
    if step.lesson.is_some_and(|lesson| lesson.mistake_path().is_some()) && shows_exits() {
        return Button::new(lessons::SHOW_MISTAKE, TaskMsg::Solution.into()).primary().view(on);
    }
    let finished = step.lesson.or(step.mistake_of).map(FinishedTask::Lesson);
    let next = finished.or(step.challenge.map(FinishedTask::Challenge)).and_then(next_button);
    html! {
        <>
            if step.mistake_of.is_some() {
                { Button::new(lessons::BACK_TO_RESULT, TaskMsg::OpenPreviousRun.into()).view(on) }
            }
            if let Some(lesson) = step.lesson.filter(|_| shows_links()) {
                { Button::new(lessons::ALL_LESSONS, LearnMsg::ShowTab(LearnTab::Lessons).into()).view(on) }
                { Button { tooltip: practice::kind(lesson.questions).as_str(),
                    ..Button::new(lessons::EXAM_QUESTIONS, practice_msg(lesson.questions)) }.view(on) }
            }
            { for next.map(|next| next.view(on)) }
        </>
    }
}

fn prompt_view(prompt: &Prompt, tried_other_action: bool, on: &Callback<Msg>) -> Html {
    if !prompt.is_action {
        return html! { <p>{ &prompt.text }</p> };
    }
    let button = prompt.action.as_ref().filter(|prompted| prompted.target == Target::Button);
    html! {
        <div class="prompt">
            <b>{ lessons::YOUR_TURN }</b>
            <p>{ &prompt.text }</p>
            { for button.map(|prompted| Button::new(prompted.label.clone(), TaskMsg::Continue.into()).view(on)) }
            if tried_other_action {
                <p class="reply">{ lessons::OTHER_ACTION }</p>
            }
        </div>
    }
}

fn verdict_view(verdict: &Verdict) -> Html {
    let right_answer = text::right_answer(&verdict.right_answer);
    let wrong_answer = verdict.chosen.as_ref().filter(|(_, correct)| !correct);
    let sentence = match &verdict.chosen {
        Some((_, true)) => html! { <><b class="good">{ text::RIGHT }</b>{" "}{ &verdict.right_answer }</> },
        Some((_, false)) => html! {
            <>
                <b class="bad">{ text::WRONG }</b>
                if !verdict.right_answer.is_empty() {
                    {" "}{ right_answer }
                }
            </>
        },
        None => html! { right_answer },
    };
    html! {
        <div class={classes!("feedback", wrong_answer.map(|_| "wrong"))}>
            if let Some((answer, _)) = wrong_answer {
                <p class="earlier"><span class="asked-before">{ &verdict.question }{" "}</span><span class="guess">{ lessons::guessed(answer) }</span></p>
            } else if verdict.chosen.is_none() {
                <p class="earlier">{ &verdict.question }</p>
            }
            <p class="verdict">{ sentence }</p>
            if let Some(explanation) = &verdict.explanation {
                <p class="because">{ explanation }</p>
            }
            if let Some(why) = &verdict.decision {
                <details class="lesson-why" ontoggle={|_| scroll_to_why()}>
                    <summary>{ raftglass_text::panels::events::WHY }</summary>
                    <div class="why-card">{ reason(why) }</div>
                </details>
            }
        </div>
    }
}

fn content_view(step: &StepView, on: &Callback<Msg>) -> Html {
    match &step.content {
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
                        { for answers.iter().enumerate().map(|answer| answer_button(answer, step, on)) }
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
                if step.recovers && !step.is_earlier {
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

fn answer_button(
    (position, (line, text)): (usize, &(usize, String)),
    step: &StepView,
    on: &Callback<Msg>,
) -> Html {
    html! {
        <li key={*line}>
            <button type="button" disabled={step.revisited} aria-pressed={(step.chosen == Some(*line)).then_some("true")}
                onclick={on_click(on, TaskMsg::Choose(*line).into())}>
                { digit_key(position) }{ text }
            </button>
        </li>
    }
}
