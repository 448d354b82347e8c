//! The card of an exam question.

use super::drawn_cluster;
use super::drawn_logs::{self, sentence};
use super::question::QuestionView;
use crate::page::common::message::Msg;
use crate::page::common::message::imports::TraceMsg;
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::citation::citation;
use crate::page::common::widgets::memoized_component::{on_click, on_event};
use crate::page::learn::card::{Card, digit_key, lesson_button, shows_links};
use raftglass_practice::{Answer, Answers, Claim, Prompt, QuestionKind};
use raftglass_text::learn::practice::log_markup::with_marked_logs;
use raftglass_text::learn::{exams, lessons, practice as text, practice_ui};
use raftglass_text::panels::{safety, scripts};
use raftglass_text::traces;
use raftglass_view::learn::script_start::PosedQuestion;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, TargetCast as _, classes, html};

impl QuestionView {
    pub fn card(&self, on: &Callback<Msg>) -> Card {
        match &self.result {
            Some(series) => self.result_card(series, on),
            None => with_marked_logs(|| self.question_card(on)),
        }
    }

    fn question_card(&self, on: &Callback<Msg>) -> Card {
        let QuestionView { posed, answer, .. } = self;
        let question = &posed.question;
        let number = (posed.length > 1).then(|| (posed.series.given().count(), posed.length));
        // The card contains all that the question is about. Only a demonstration needs the cluster.
        let layout = if posed.is_demonstration { "watched" } else { "exercise" };
        let reasons = answer.as_ref().map(|_| text::reasons(question)).unwrap_or_default();
        let option_reasons =
            answer.as_ref().map(|answer| self.option_reasons(answer, &reasons)).unwrap_or_default();
        let level = (question.name.kind != QuestionKind::Study).then(|| text::level(question.name.level));
        Card {
            is_earlier: false,
            class: classes!("practice", layout, answer.is_none().then_some("asks")),
            title: Some(text::kind(question.name.kind).into()),
            subtitle: practice_ui::place(number, level),
            body: self.view_question(&option_reasons, on),
            buttons: html! {
                <>
                    <div class="verdict" tabindex="-1">
                        <div aria-live="polite">{ self.observation(&reasons) }</div>
                        { self.view_verdict(!option_reasons.iter().any(Option::is_some)) }
                    </div>
                    { self.buttons(on) }
                </>
            },
            finished: false,
        }
    }

    fn view_question(&self, reasons: &[Option<String>], on: &Callback<Msg>) -> Html {
        let PosedQuestion { question, fallback_notice: instead, .. } = &*self.posed;
        html! {
            <key={question.name.to_string()}>
                <div class="given">
                    { for instead.iter().map(|notice| html! { <p class="bad">{ notice }</p> }) }
                    <p class="needed">
                        { for self.posed.of_trace().map(|traced| html! { <>{ &traced.context }{" "}</> }) }
                        { text::assumed(question) }
                    </p>
                    { self.view_state() }
                </div>
                <div class="posed">
                    <p class="question" id="question">{ sentence(&text::prompt(question)) }</p>
                    { self.view_answers(reasons, on) }
                </div>
            </>
        }
    }

    /// Renders the events leading up to the question and its servers, if it has any.
    fn view_state(&self) -> Html {
        let PosedQuestion { question, is_demonstration, .. } = &*self.posed;
        let (story, table) = (text::story(question), drawn_logs::table(question));
        // During a demonstration, the stage shows the cluster.
        let cluster = (!is_demonstration).then(|| drawn_cluster::cluster(question)).flatten();
        let event = |(index, event): (usize, &String)| {
            let current = (*is_demonstration && Some(index) == self.step).then_some("step");
            html! { <li aria-current={current}>{ event }</li> }
        };
        html! {
            if !story.is_empty() || table.is_some() || cluster.is_some() {
                <div class="state" tabindex="0" role="group" aria-label={raftglass_text::STATE}>
                    if !story.is_empty() {
                        <ol>{ for story.iter().enumerate().map(event) }</ol>
                    }
                    { for cluster }
                    { for table }
                </div>
            }
        }
    }

    fn view_answers(&self, reasons: &[Option<String>], on: &Callback<Msg>) -> Html {
        let QuestionView { posed, typed, answer, .. } = self;
        let question = &posed.question;
        if let Answers::Number { .. } = question.answers {
            let on_input = on_event(on, |event: InputEvent| {
                let field = event.target_dyn_into::<HtmlInputElement>()?;
                Some(TaskMsg::Type(field.value()))
            });
            let is_invalid = self.draft().is_none() && !typed.trim().is_empty();
            return html! {
                <p class="number-answer">
                    <label>{ practice_ui::NUMBER }{" "}
                        <input inputmode="numeric" autocomplete="off" maxlength="4" value={typed.clone()}
                            readonly={answer.is_some()} oninput={on_input} aria-describedby="question" />
                    </label>
                    { " " }<span class="hint" role="status">{ is_invalid.then_some(practice_ui::NOT_A_NUMBER) }</span>
                </p>
            };
        }
        let is_short = |claim: &Claim| matches!(claim, Claim::Server(_) | Claim::Command(_));
        let short = question.options().iter().all(|option| is_short(&option.claim))
            && reasons.iter().all(Option::is_none);
        let is_single_choice = matches!(question.answers, Answers::One(_));
        html! {
            <ol class={classes!("choices", short.then_some("short"), is_single_choice.then_some("one"))} aria-label={scripts::ANSWERS}>
                { for (0..question.options().len()).map(|index| {
                    self.view_option(index, reasons.get(index).cloned().flatten(), on)
                }) }
            </ol>
        }
    }

    /// Returns the explanation to show below each option. Options get one if the learner judged them wrongly,
    /// if the run demonstrates them, or if each option is a question of its own.
    fn option_reasons(&self, answer: &Answer, reasons: &[String]) -> Vec<Option<String>> {
        let PosedQuestion { question, is_demonstration, .. } = &*self.posed;
        let explains_all = matches!(question.asked, Prompt::Statements(_) | Prompt::Possible(_));
        let shown = question.shown_option(answer).filter(|_| *is_demonstration);
        if question.is_right(answer) && !explains_all && shown.is_none() {
            return Vec::new();
        }
        let is_explained =
            |index: usize| explains_all || shown == Some(index) || !question.judges_rightly(answer, index);
        // The right answer and the chosen wrong one often have the same reason.
        let is_single_choice = matches!(question.answers, Answers::One(_));
        let is_new = |index: usize| {
            !is_single_choice
                || !(0..index).any(|other| is_explained(other) && reasons.get(other) == reasons.get(index))
        };
        let show = |(index, reason): (usize, &String)| {
            (is_explained(index) && is_new(index)).then(|| reason.clone())
        };
        reasons.iter().enumerate().map(show).collect()
    }

    fn view_option(&self, index: usize, reason: Option<String>, on: &Callback<Msg>) -> Html {
        let QuestionView { posed, chosen, answer, .. } = self;
        let Some(option) = posed.question.options().get(index) else { return Html::default() };
        let is_chosen = chosen.contains(&index);
        let word = |word| html! { <b>{ word }</b> };
        let (outcome, badge) = match (answer, option.right, is_chosen) {
            (None, ..) => (None, Html::default()),
            (Some(_), true, true) => (Some("right"), word(practice_ui::RIGHT)),
            (Some(_), true, false) => (Some("missed"), word(practice_ui::MISSED)),
            (Some(_), false, true) => (Some("wrong"), word(practice_ui::WRONG)),
            (Some(_), false, false) => {
                (Some("left"), html! { <span class="unseen">{ practice_ui::RIGHTLY_LEFT }</span> })
            }
        };
        // The course does not teach the names of all safety properties.
        let meaning = match option.claim {
            Claim::Breaks(Some(property)) if posed.filter.quiz.is_some() && answer.is_none() => {
                Some(safety::promise(property).0)
            }
            _ => None,
        };
        let is_shown = posed.is_demonstration
            && answer.as_ref().and_then(|answer| posed.question.shown_option(answer)) == Some(index);
        html! {
            <li data-taken={outcome} class={classes!(is_shown.then_some("shown"))}>
                <button type="button" aria-pressed={if is_chosen { "true" } else { "false" }} disabled={answer.is_some()}
                    onclick={on_click(on, TaskMsg::Choose(index).into())}>
                    { digit_key(index) }
                    <span>
                        { sentence(&text::claim(&option.claim)) }
                        { for meaning.map(|meaning| html! { <><br /><small>{ meaning }</small></> }) }
                    </span>
                    { badge }
                </button>
                { for reason.map(|reason| html! { <p class="option-reason">{ sentence(&reason) }</p> }) }
            </li>
        }
    }

    /// Renders the verdict and the learner's misconception. With `with_reason`, also renders the explanation,
    /// which is otherwise shown at the options.
    fn view_verdict(&self, with_reason: bool) -> Html {
        let question = &self.posed.question;
        let Some(answer) = &self.answer else {
            return match question.answers {
                Answers::One(_) => exams::ONE.into(),
                Answers::All(_) => exams::ALL.into(),
                Answers::Number { .. } => Html::default(),
            };
        };
        let right = question.is_right(answer);
        let number = match question.right() {
            Answer::Number(number) if !right => Some(scripts::right_answer(&number.to_string())),
            _ => None,
        };
        let word = if self.is_revealed {
            Html::default()
        } else if right {
            html! { <b class="good">{ scripts::RIGHT }</b> }
        } else {
            html! { <b class="bad">{ scripts::WRONG }</b> }
        };
        let misconception = question.misconception(answer).map(text::misconception);
        let reason = text::reason(question);
        let explanation = with_reason.then(|| sentence(&reason.sentence));
        let rest =
            html! { <>{ for misconception }{" "}{ for explanation }{" "}{ citation(reason.section) }</> };
        match number {
            Some(number) => html! { <><p>{ word }{" "}{ number }</p><p>{ rest }</p></> },
            None => html! { <p>{ word }{" "}{ rest }</p> },
        }
    }

    /// Renders the outcome of the demonstration (the run that plays out the answer), once it has stopped.
    fn observation(&self, reasons: &[String]) -> Html {
        let QuestionView { posed, answer, .. } = self;
        let Some(answer) = answer.as_ref().filter(|_| posed.is_demonstration && self.playback_ended) else {
            return Html::default();
        };
        let of_option = || reasons.get(posed.question.shown_option(answer)?).cloned();
        let observed = text::shown(&posed.question, answer).or_else(of_option);
        let show = |observed: String| {
            html! { <p class="seen"><b>{ practice_ui::WATCHED }</b>{" "}{ sentence(&observed) }</p> }
        };
        observed.map(show).unwrap_or_default()
    }

    fn buttons(&self, on: &Callback<Msg>) -> Html {
        let Some(answer) = &self.answer else {
            let submit = Button::new(practice_ui::ANSWER, TaskMsg::Submit.into()).primary();
            return Button { enabled: self.draft().is_some(), ..submit }.view(on);
        };
        if self.is_revealed {
            return Button::new(lessons::BACK, TaskMsg::Reveal(false).into()).view(on);
        }
        let posed = &self.posed;
        let show_line =
            posed.of_trace().map(|traced| Button::new(traces::SHOW_LINE, TraceMsg::from(traced).into()));
        let watch = Button::new(practice_ui::WATCH, TaskMsg::Solution.into());
        let lesson = posed
            .question
            .topic()
            .and_then(practice_ui::lesson_on)
            .filter(|_| shows_links() && !posed.is_demonstration);
        let next = if self.result_is_next() { practice_ui::TO_RESULT } else { practice_ui::NEXT };
        html! {
            <>
                { for lesson.map(|lesson| lesson_button(lesson).view(on)) }
                if posed.question.has_demonstration(answer) {
                    { Button { tooltip: practice_ui::WATCH_ABOUT.as_str(), ..watch }.view(on) }
                }
                { for show_line.map(|place| place.view(on)) }
                if self.result_is_next() || posed.has_next() {
                    { Button::new(next, TaskMsg::Continue.into()).primary().view(on) }
                }
            </>
        }
    }
}
