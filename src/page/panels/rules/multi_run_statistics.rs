//! The form that evaluates a question (a short script with a condition) over many random runs, and the view
//! of its results.

use super::worker::Workers;
use crate::page::common::dom::generated_file::{Content, File};
use crate::page::common::message::Msg;
use crate::page::common::message::panels::{ExportFormat, QuestionMsg, RulesMsg};
use crate::page::common::widgets::buttons::Button;
use crate::page::common::widgets::memoized_component::{on_enter, on_event};
use raftglass_script::script::{CompletionContext, Script, ScriptError, complete};
use raftglass_script::search::{Answer, Excluded, Goal, Question, Sample, SearchProgress, csv};
use raftglass_sim::{SetupError, Span, World};
use raftglass_text::panels::{rules as text, scripts};
use raftglass_text::{impossible, thousandths};
use raftglass_view::panels::rules::figure::Figure;
use raftglass_view::panels::rules::survey_histogram;
use raftglass_view::panels::rules::survey_setup::{self, End};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{AttrValue, Callback, Event, Html, InputEvent, TargetCast as _, html};

#[derive(Clone, PartialEq, Default)]
pub struct QuestionForm {
    text: String,
    /// Autocompletions of the text.
    completions: Vec<String>,
    /// The election timeouts in the fields.
    timeouts: Span,
    /// The open run's election timeouts. When they change, the fields follow.
    run_timeouts: Span,
    error: Option<QuestionError>,
    /// The partial results, while the workers run.
    running: Option<Survey>,
    /// The latest result.
    last: Option<Rc<Survey>>,
    /// The result before `last`, shown for comparison.
    previous: Option<Rc<Survey>>,
}

#[derive(Clone, PartialEq)]
enum QuestionError {
    Script(ScriptError),
    Setup(SetupError),
}

/// A question (a short script with a condition), and its answer in each of many random runs.
#[derive(Clone, PartialEq)]
struct Survey {
    text: String,
    question: Rc<Question>,
    samples: Vec<Sample>,
    /// The reasons why runs do not count. Empty until the survey has ended.
    excluded: Vec<Excluded>,
}

impl Survey {
    fn has_counted_runs(&self) -> bool {
        self.samples.iter().any(|sample| sample.answer != Answer::Impossible)
    }
}

thread_local! {
    /// Carries the form over to the panel of the run that is opened to watch an answer.
    static SAVED_FORM: RefCell<QuestionForm> = RefCell::new(QuestionForm {
        text: Question::EXAMPLES[0].to_owned(),
        ..QuestionForm::default()
    });
}

impl QuestionForm {
    /// Returns the form as it was last saved, or the initial form, with the election timeouts of `world`.
    pub fn restore(world: &World) -> QuestionForm {
        let timeouts = world.dials().election_timeout;
        QuestionForm { timeouts, run_timeouts: timeouts, ..SAVED_FORM.with_borrow(Clone::clone) }
    }

    /// Adopts the election timeouts of `world` if they have changed.
    pub fn follow(&mut self, world: &World) {
        let timeouts = world.dials().election_timeout;
        if self.run_timeouts != timeouts {
            (self.timeouts, self.run_timeouts) = (timeouts, timeouts);
        }
    }

    pub fn set_text(&mut self, text: &str, context: &CompletionContext) {
        text.clone_into(&mut self.text);
        (self.error, self.running) = (None, None);
        // Only the last statement is completed.
        let start = text.rfind(';').map_or(0, |end| end + 1);
        let (before, line) = text.split_at(start);
        let completions = complete(line, line.len(), context).into_iter();
        self.completions = completions
            .map(|completion| format!("{before}{}{}", &line[..completion.place.start], completion.text))
            .collect();
    }

    pub fn set_timeouts(&mut self, timeouts: Span) {
        (self.timeouts, self.running) = (timeouts, None);
    }

    /// Parses the question and starts the workers on clusters like `world`, with the rules of `figure`. Stores the
    /// error if the question or the setup is invalid.
    pub fn start(&mut self, world: &World, figure: &Figure, workers: &mut Workers, on: &Callback<Msg>) {
        let Some(setup) = survey_setup::setup(world, figure, self.timeouts) else { return };
        (self.error, self.running) = (None, None);
        match Question::parse(&self.text, setup) {
            Ok(question) if question.setup.check().is_ok() => {
                let on = on.clone();
                let listener =
                    move |generation, _, report| on.emit(QuestionMsg::Report(generation, report).into());
                workers.start(&Goal::Answers(question.clone()), Question::DEFAULT_RUNS, listener);
                let (text, question) = (self.text.clone(), Rc::new(question));
                self.running = Some(Survey { text, question, samples: Vec::new(), excluded: Vec::new() });
            }
            Ok(question) => self.error = question.setup.check().err().map(QuestionError::Setup),
            Err(errors) => self.error = errors.into_iter().next().map(QuestionError::Script),
        }
    }

    /// Ends the evaluation and keeps the answers collected so far as its result.
    pub fn stop(&mut self) {
        if let Some(mut survey) = self.running.take().filter(|survey| !survey.samples.is_empty()) {
            survey.excluded = survey.question.excluded(&survey.samples);
            self.previous = self.last.replace(Rc::new(survey));
        }
    }

    /// Adds the answers in a worker's report. Returns `true` once the evaluation is no longer running.
    pub fn update(&mut self, report: &SearchProgress) -> bool {
        if let (SearchProgress::Asked(samples) | SearchProgress::AskedAll(samples), Some(survey)) =
            (report, &mut self.running)
        {
            survey.samples.extend(samples);
            survey.samples.sort_unstable();
            if survey.samples.len() as u64 >= Question::DEFAULT_RUNS {
                self.stop();
            }
        }
        self.running.is_none()
    }

    pub fn is_first_result(&self) -> bool {
        self.previous.is_none()
    }

    /// Returns the script of the first evaluated run with this answer, or `None` if no run had it. Saves the
    /// form for that run's panel.
    pub fn example_script(&self, answer: Answer) -> Option<Script> {
        SAVED_FORM.set(self.clone());
        let survey = self.last.as_ref()?;
        let sample = survey.samples.iter().find(|sample| sample.answer == answer)?;
        Some(survey.question.script(sample.seed))
    }

    pub fn export_file(&self, format: ExportFormat) -> Option<File> {
        let Survey { text, question, samples, .. } = &**self.last.as_ref()?;
        let (extension, content, mime_type) = match format {
            ExportFormat::Csv => ("csv", csv(samples), "text/csv"),
            ExportFormat::Svg => ("svg", survey_histogram::export(text, question, samples), "image/svg+xml"),
        };
        Some(File {
            name: format!("raftglass-runs.{extension}"),
            content: Content::Text(content.into(), mime_type),
        })
    }

    pub fn view(&self, on: &Callback<Msg>) -> Html {
        let (label, msg) = if self.running.is_some() {
            (scripts::STOP, QuestionMsg::Stop)
        } else {
            (text::ASK, QuestionMsg::Ask)
        };
        html! {
            <section class="rules-questions" aria-label={text::QUESTIONS}>
                <h3>{ text::QUESTIONS }</h3>
                <p class="hint">{ text::QUESTIONS_ABOUT }</p>
                { self.fields(on) }
                <div class="rules-search">
                    { self.timeout_fields(on) }
                    { button(label, msg, on) }
                </div>
                <div role="status" id="rules-answer">{ self.status() }</div>
                if let Some(last) = &self.last {
                    // The old result stays until the new one is complete, so that nothing moves under the pointer.
                    <div class={if self.running.is_some() { "rules-answers old" } else { "rules-answers" }}>
                        <p class="hint"><b>{ text::in_words(&last.text) }</b>{" "}{ text::asked_of(&last.question) }</p>
                        if let Some(previous) = &self.previous {
                            <p class="hint">{ text::answered_before(&previous.text, &previous.question, &previous.samples) }</p>
                        }
                        if last.has_counted_runs() {
                            <figure class="rules-chart">
                                { Html::from_html_unchecked(survey_histogram::svg(&last.samples).into()) }
                                <figcaption class="hint">{ text::TIMES }</figcaption>
                            </figure>
                        }
                        <div class="rules-search">
                            { for Answer::ALL.iter().map(|(answer, _)| watch_button(&last.samples, *answer, on)) }
                        </div>
                        <div class="rules-search">
                            { button(text::SAVE_CSV, QuestionMsg::Save(ExportFormat::Csv), on) }
                            if last.has_counted_runs() {
                                { button(text::SAVE_CHART, QuestionMsg::Save(ExportFormat::Svg), on) }
                            }
                        </div>
                    </div>
                }
            </section>
        }
    }

    fn fields(&self, on: &Callback<Msg>) -> Html {
        let on_input = on_event(on, move |event: InputEvent| {
            let field = event.target_dyn_into::<HtmlInputElement>()?;
            // The text is no longer one of the examples.
            if let Some(list) = field.previous_element_sibling()?.dyn_ref::<HtmlSelectElement>() {
                list.set_value("");
            }
            Some(QuestionMsg::Typed(field.value()))
        });
        let on_example = on_event(on, move |event: Event| {
            Some(QuestionMsg::Typed(event.target_dyn_into::<HtmlSelectElement>()?.value()))
        });
        let on_key = on_enter(&on.reform(|()| QuestionMsg::Ask.into()));
        html! {
            <>
                <select aria-label={text::EXAMPLES} onchange={on_example}>
                    <option value="" selected={!Question::EXAMPLES.contains(&&*self.text)} disabled=true>{ text::EXAMPLES }</option>
                    { for text::EXAMPLES_ASK.iter().zip(Question::EXAMPLES).map(|(name, text)| html! {
                        <option value={text} selected={self.text == text}>{ *name }</option>
                    }) }
                </select>
                <input type="text" aria-label={text::QUESTION} value={self.text.clone()} list="rules-offers"
                    aria-invalid={self.error.is_some().to_string()} aria-describedby="rules-answer"
                    maxlength="1000" autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false"
                    oninput={on_input} onkeydown={on_key} />
                <datalist id="rules-offers">
                    { for self.completions.iter().map(|completion| html! { <option value={completion.clone()} /> }) }
                </datalist>
            </>
        }
    }

    fn timeout_fields(&self, on: &Callback<Msg>) -> Html {
        let field = |name, end, millis: fn(Span) -> String| {
            let current = self.timeouts;
            let on_change = on_event(on, move |event: Event| {
                let field = event.target_dyn_into::<HtmlInputElement>()?;
                let timeouts = survey_setup::with_typed(current, end, &field.value());
                // An input that leaves the timeouts unchanged causes no render.
                field.set_value(&millis(timeouts));
                Some(QuestionMsg::Timeouts(timeouts))
            });
            html! {
                <label>
                    { name }
                    <input type="number" step="any" value={millis(current)} onchange={on_change} />
                </label>
            }
        };
        html! {
            <span>
                { field(text::TIMEOUTS_FROM, End::Shortest, |timeouts| thousandths(timeouts.min.0)) }
                { field(text::TIMEOUTS_TO, End::Longest, |timeouts| thousandths(timeouts.max.0)) }
                { "ms" }
            </span>
        }
    }

    /// Renders the error, the progress, or the result.
    fn status(&self) -> Html {
        match (&self.error, &self.running, &self.last) {
            (Some(QuestionError::Script(error)), ..) => {
                html! { <p class="failed">{ scripts::mistake(error) }</p> }
            }
            (Some(QuestionError::Setup(error)), ..) => html! { <p class="failed">{ impossible(error) }</p> },
            (None, Some(running), _) => {
                html! { <p>{ text::asked(running.samples.len(), Question::DEFAULT_RUNS) }</p> }
            }
            (None, None, Some(last)) => html! {
                <>
                    <p>{ text::answered(&last.samples) }</p>
                    { for last.excluded.iter().map(|excluded| html! {
                        <p class="hint">{ text::not_counted(excluded, last.samples.len()) }</p>
                    }) }
                </>
            },
            (None, None, None) => Html::default(),
        }
    }
}

impl From<QuestionMsg> for Msg {
    fn from(msg: QuestionMsg) -> Msg {
        RulesMsg::Question(msg).into()
    }
}

fn button(label: impl Into<AttrValue>, msg: QuestionMsg, on: &Callback<Msg>) -> Html {
    Button::new(label, msg.into()).view(on)
}

fn watch_button(samples: &[Sample], answer: Answer, on: &Callback<Msg>) -> Html {
    let occurs = samples.iter().any(|sample| sample.answer == answer);
    if occurs { button(text::watch(answer), QuestionMsg::Watch(answer), on) } else { Html::default() }
}
