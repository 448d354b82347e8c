//! The card of an exam question, and the result after the last question of a series.

use super::card::{Card, EnterKey, lesson_button, practice_msg, shows_links};
use super::question::QuestionView;
use crate::page::message::Msg;
use crate::page::message::learning::{LearnMsg, TaskMsg};
use crate::page::message::script_start::PosedQuestion;
use crate::page::widgets::buttons::Button;
use crate::page::widgets::citation::citation;
use crate::page::widgets::memoized_component::{on_click, on_event};
use raftglass_exam::Table;
use raftglass_practice::{Answer, Answers, Claim, Kind, Prompt, QuestionFilter, WeakKind};
use raftglass_text::{exams, practice as words, practice_ui, scripts, traces, user_study_quiz};
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, TargetCast as _, classes, html};

/// Maximum number of question kinds with wrong answers that the result lists. A longer list would not show
/// where to begin.
const MAX_WEAK_KINDS: usize = 4;

impl QuestionView {
    pub fn card(&self, on: &Callback<Msg>) -> Card {
        let QuestionView { posed, answer, weak_kinds: weak, .. } = self;
        let question = &posed.question;
        let number = (posed.length > 1).then(|| (posed.series.given().count(), posed.length));
        let (unanswered, is_demonstration) = (answer.is_none(), posed.is_demonstration);
        // Hides the commit marks: a leader that is shown alone would have committed all its entries.
        let hides_commits = match question.name.kind {
            Kind::Committed | Kind::Statements => unanswered,
            Kind::Possible => !is_demonstration,
            _ => false,
        };
        // Without servers in the question, the cluster is irrelevant.
        let hides_cluster = question.name.kind == Kind::Study
            || matches!(question.asked, Prompt::Possible(_)) && question.scene.servers.is_empty();
        let class = classes!(
            "practice",
            (!is_demonstration).then_some("unwatched"),
            (hides_cluster && !is_demonstration).then_some("alone"),
            unanswered.then_some("asks"),
            hides_commits.then_some("asks-commit"),
        );
        let msg = if unanswered { TaskMsg::Submit } else { TaskMsg::Continue };
        let frame = Card { class, enter: Some(EnterKey { msg, on_answers: unanswered }), ..Card::default() };
        if let Some(weak) = weak {
            let (body, buttons) = (self.view_result(weak, on), self.result_button(on));
            return Card { title: Some(practice_ui::TITLE.into()), body, buttons, ..frame };
        }
        let reasons = answer.as_ref().map(|_| words::reasons(question)).unwrap_or_default();
        let option_reasons =
            answer.as_ref().map(|answer| self.option_reasons(answer, &reasons)).unwrap_or_default();
        let level = (question.name.kind != Kind::Study).then(|| words::level(question.name.level));
        Card {
            title: Some(words::kind(question.name.kind).into()),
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
            ..frame
        }
    }

    fn view_question(&self, reasons: &[Option<String>], on: &Callback<Msg>) -> Html {
        let PosedQuestion { question, fallback_notice: instead, .. } = &*self.posed;
        html! {
            <key={question.name.to_string()}>
                { for instead.iter().map(|notice| html! { <p class="bad">{ notice }</p> }) }
                <p class="needed">
                    { for self.posed.of_trace().map(|traced| html! { <>{ &traced.context }{" "}</> }) }
                    { words::assumed(question) }
                </p>
                { self.view_state() }
                <p class="question" id="question">{ words::asked(question) }</p>
                { self.view_answers(reasons, on) }
            </>
        }
    }

    /// Renders the events leading up to the question and the table of servers, which scroll if space is
    /// short.
    fn view_state(&self) -> Html {
        let QuestionView { posed, answer, .. } = self;
        let cells =
            |texts: Vec<String>| texts.into_iter().map(|text| html! { <td>{ text }</td> }).collect::<Html>();
        let table = |Table { heads, rows }| {
            html! {
                <table>
                    <tr><td></td>{ for heads.into_iter().map(|head| html! { <th>{ head }</th> }) }</tr>
                    { for rows.into_iter().map(|(name, texts)| html! { <tr><th>{ name }</th>{ cells(texts) }</tr> }) }
                </table>
            }
        };
        let story = words::story(&posed.question);
        let event = |(index, event): (usize, String)| {
            let current = (Some(index) == self.step).then_some("step");
            html! { <li aria-current={current}>{ event }</li> }
        };
        let current_step = self.step.filter(|_| answer.is_none() && !story.is_empty());
        html! {
            <div class="state" tabindex="0" role="group" aria-label={raftglass_text::STATE}>
                if !story.is_empty() {
                    <ol>{ for story.into_iter().enumerate().map(event) }</ol>
                }
                { for current_step.map(|step| html! { <p class="hint">{ practice_ui::stands_at(step + 1) }</p> }) }
                { for Table::of(&posed.question).map(table) }
            </div>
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
            return html! {
                <p class="number-answer">
                    <label>{ practice_ui::NUMBER }{" "}
                        <input inputmode="numeric" autocomplete="off" maxlength="4" value={typed.clone()}
                            readonly={answer.is_some()} oninput={on_input} aria-describedby="question" />
                    </label>
                </p>
            };
        }
        let is_short = |claim: &Claim| matches!(claim, Claim::Server(_) | Claim::Command(_));
        let short = question.options().iter().all(|option| is_short(&option.claim))
            && reasons.iter().all(Option::is_none);
        let is_single_choice = matches!(question.answers, Answers::One(_));
        html! {
            <ol class={classes!(short.then_some("short"), is_single_choice.then_some("one"))} aria-label={scripts::ANSWERS}>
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
        let is_shown = posed.is_demonstration
            && answer.as_ref().and_then(|answer| posed.question.shown_option(answer)) == Some(index);
        html! {
            <li data-taken={outcome} class={classes!(is_shown.then_some("shown"))}>
                <button type="button" aria-pressed={if is_chosen { "true" } else { "false" }} disabled={answer.is_some()}
                    onclick={on_click(on, TaskMsg::Choose(index).into())}>
                    <kbd>{ index + 1 }</kbd>
                    <span>{ words::claim(&option.claim) }</span>
                    { badge }
                </button>
                { for reason.map(|reason| html! { <p class="option-reason">{ reason }</p> }) }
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
        let word = if right {
            html! { <b class="good">{ scripts::RIGHT }</b> }
        } else {
            html! { <b class="bad">{ scripts::WRONG }</b> }
        };
        let misconception = question.misconception(answer).map(words::misconception);
        let reason = words::reason(question);
        let explanation = with_reason.then_some(reason.sentence);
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
        let observed = words::shown(&posed.question, answer).or_else(of_option);
        let show = |observed| html! { <p class="seen"><b>{ practice_ui::WATCHED }</b>{" "}{ observed }</p> };
        observed.map(show).unwrap_or_default()
    }

    fn buttons(&self, on: &Callback<Msg>) -> Html {
        let Some(answer) = &self.answer else {
            let submit = Button::new(practice_ui::ANSWER, TaskMsg::Submit.into()).primary();
            return Button { enabled: self.draft().is_some(), ..submit }.view(on);
        };
        let posed = &self.posed;
        let show_line =
            posed.of_trace().map(|traced| Button::new(traces::SHOW_LINE, traced.show_msg().into()));
        let watch = Button::new(practice_ui::WATCH, TaskMsg::Solution.into());
        let next = if self.result_is_next() { practice_ui::TO_RESULT } else { practice_ui::NEXT };
        html! {
            <>
                if posed.question.has_demonstration(answer) {
                    { Button { tooltip: practice_ui::WATCH_ABOUT.say(), ..watch }.view(on) }
                }
                { for show_line.map(|place| place.view(on)) }
                if self.result_is_next() || posed.has_next() {
                    { Button::new(next, TaskMsg::Continue.into()).primary().view(on) }
                }
            </>
        }
    }

    fn view_result(&self, weak: &[WeakKind], on: &Callback<Msg>) -> Html {
        // Questions about a trace have no result code.
        let traced = !self.posed.traced.is_empty();
        let named_right = self.posed.series.given().any(|(name, answer)| {
            name.study() == Some(2) && answer.is_some_and(|answer| name.question().is_right(answer))
        });
        html! {
            <div class="result" tabindex="-1">
                <h2>{ practice_ui::RESULT }</h2>
                { for self.score.iter().map(|score| if traced { score.view_points() } else { score.view() }) }
                if self.posed.filter.kind == Some(Kind::Study) {
                    <p>{ user_study_quiz::study_results() }{" "}if named_right { { user_study_quiz::SO_DID_YOU } }</p>
                }
                if weak.is_empty() {
                    <p>{ practice_ui::ALL_RIGHT }</p>
                } else {
                    <h3>{ practice_ui::WEAK }</h3>
                    <ul>{ for weak.iter().take(MAX_WEAK_KINDS).map(|weak| weak_kind(weak, on)) }</ul>
                }
            </div>
        }
    }

    /// Renders the button that begins the next series, or returns to the trace that the questions were about.
    fn result_button(&self, on: &Callback<Msg>) -> Html {
        if let Some(traced) = self.posed.of_trace() {
            return Button::new(traces::BACK_TO_TRACE, traced.show_msg().into()).primary().view(on);
        }
        // The study's quiz is fixed, so continue with general questions.
        let more = match self.posed.filter.kind {
            Some(Kind::Study) => LearnMsg::Practise(QuestionFilter::default()).into(),
            _ => TaskMsg::Continue.into(),
        };
        Button::new(practice_ui::AGAIN, more).primary().view(on)
    }
}

fn weak_kind(weak: &WeakKind, on: &Callback<Msg>) -> Html {
    let WeakKind { kind, right, of, why } = *weak;
    let more = Button::new(practice_ui::MORE, practice_msg(kind));
    html! {
        <li>
            <p><b>{ words::kind(kind) }</b>{" "}{ practice_ui::right_of(right, of) }</p>
            { for why.map(|why| html! { <p>{ words::misconception(why) }</p> }) }
            if shows_links() {
                <div class="bar">
                    { for practice_ui::lesson(kind).map(|lesson| lesson_button(lesson).view(on)) }
                    { Button { name: practice_ui::more_of(words::kind(kind)).into(), ..more }.view(on) }
                </div>
            }
        </li>
    }
}
