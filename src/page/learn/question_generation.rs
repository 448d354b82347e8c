//! Generates exam questions without blocking the page, and creates the requests that open their runs.

use super::progress_storage;
use crate::page::browser::{self, yield_now};
use crate::page::dom::clock::now_ms;
use crate::page::dom::url::options;
use crate::page::message::open_request::{Fetching, OpenRequest, OpenStepResult, RunSource};
use crate::page::message::script_start::{PosedQuestion, ScriptStart, Task, TracedQuestion};
use raftglass_embed::{PRACTICE, SCRIPT_END, ScriptSource, Speed};
use raftglass_practice::{
    self as practice, Kind, Name, NextQuestion, Prompt, Question, QuestionFilter, Seed, Series,
};
use raftglass_run::RunId;
use raftglass_script::script::{Condition, Line, Script, Step};
use raftglass_sim::{Generator, Invariant};
use raftglass_text::exams;
use std::rc::Rc;

/// The playback speed of a run that demonstrates an answer, as a fraction of real time, regardless of the
/// page's speed. A message takes about a second.
const DEMONSTRATION_SPEED: f64 = 1.0 / 100.0;
/// The playback speed of the events leading up to a question, as a fraction of real time. Each step takes two
/// or three seconds.
const STORY_SPEED: f64 = 1.0 / 30.0;

/// Returns the request that opens a run at the state that a question is about. To demonstrate an answer, the
/// run plays from there. `run` is the open run, and `speed` the page's speed.
pub fn open_question(posed: PosedQuestion, run: Option<&RunId>, speed: Speed) -> OpenRequest {
    let (question, answered) = (
        &posed.question,
        posed.series.last().and_then(|(_, answer)| answer).filter(|_| posed.is_demonstration),
    );
    let shown = answered.map(|answer| question.demonstrate(answer));
    let until = shown.as_ref().map(|shown| shown.from);
    let lines = shown.map_or_else(|| question.shown(), |shown| shown.script.lines);
    let expected_violation = violated_at_end(&lines);
    let is_long = !question.story.is_empty() || matches!(question.asked, Prompt::Possible(_) | Prompt::Study);
    let pace = if is_long { STORY_SPEED } else { DEMONSTRATION_SPEED };
    // A question replaces the run of the previous one, so that hundreds of them do not pile up among the
    // saved runs.
    let is_next = !posed.traced.is_empty() && (posed.is_demonstration || posed.series.given().count() > 1);
    let replaced = run.filter(|run| is_next || progress_storage::questions_in(run).is_some()).cloned();
    let previous_run = run.filter(|_| replaced.is_none()).cloned();
    let start = ScriptStart {
        at: SCRIPT_END,
        until,
        autoplay: answered.is_some(),
        shows_panel: false,
        speed_factor: pace * 1e6 / f64::from(speed.millionths()),
        expected_violation,
        task: Some(Task::Question(Rc::new(posed))),
        ..ScriptStart::new(Rc::new(Script { lines }), previous_run)
    };
    start.into_request().replacing(replaced)
}

/// Returns the safety property that the script's last line expects to be violated.
fn violated_at_end(lines: &[Line]) -> Option<Invariant> {
    match lines.last()? {
        Line::Step { step: Step::Expect(Condition::Violated(invariant, _)), .. } => Some(*invariant),
        _ => None,
    }
}

impl PosedQuestion {
    /// Appends a question to a series, or starts a new series with it if `length` questions have been
    /// answered.
    pub fn next_in_series(
        series: Series,
        length: usize,
        question: Question,
        filter: QuestionFilter,
    ) -> PosedQuestion {
        let (mut series, length) =
            if series.answered() < length { (series, length) } else { (Series::default(), filter.length()) };
        series.ask(question.name);
        PosedQuestion::new(question, filter, series, length)
    }

    fn new(question: Question, filter: QuestionFilter, series: Series, length: usize) -> PosedQuestion {
        PosedQuestion {
            question,
            filter,
            series,
            length,
            is_demonstration: false,
            fallback_notice: None,
            traced: Rc::default(),
        }
    }
}

/// Returns the request that opens the next question about a trace, or `None` after the last one.
pub fn next_trace_question(
    traced: Rc<[TracedQuestion]>,
    mut series: Series,
    run: Option<&RunId>,
    speed: Speed,
) -> Option<OpenRequest> {
    let question = traced.get(series.given().count())?.question.clone();
    series.ask(question.name);
    let posed = PosedQuestion::new(question, QuestionFilter::default(), series, traced.len());
    Some(open_question(PosedQuestion { traced, ..posed }, run, speed))
}

/// Returns the request that generates and opens the next question of a series of `length` questions. `run` is
/// the open run.
pub fn next_question(
    filter: QuestionFilter,
    series: Series,
    length: usize,
    run: Option<RunId>,
) -> OpenRequest {
    OpenRequest::fetched(move |_| {
        let (series, run) = (series.clone(), run.clone());
        async move {
            let question = QuestionGenerator::new(filter, None).finish().await;
            let posed = PosedQuestion::next_in_series(series, length, question, filter);
            OpenStepResult::Next(open_question(posed, run.as_ref(), Speed::START))
        }
    })
}

/// Returns the request that reopens the last exam question of a run, answered or not.
pub fn reopen_question(series: Series, length: usize, run: RunId) -> OpenRequest {
    OpenRequest::fetched(move |_| {
        let (series, run) = (series.clone(), run.clone());
        async move {
            let last = series.last().map(|(name, _)| name);
            let filter = last.map_or_else(QuestionFilter::default, |name| {
                filter_in_url(&name).unwrap_or_else(|| name.into())
            });
            OpenStepResult::Next(open_question(
                last_or_new(series, length, filter).await,
                Some(&run),
                Speed::START,
            ))
        }
    })
}

/// Returns the question filter in the page's URL, if the named question matches it.
fn filter_in_url(name: &Name) -> Option<QuestionFilter> {
    let ScriptSource::Url(url) = options().script? else { return None };
    url.strip_prefix(PRACTICE)?.parse().ok().filter(|filter| matches_filter(name, filter))
}

fn matches_filter(name: &Name, filter: &QuestionFilter) -> bool {
    filter.kind.is_none_or(|kind| kind == name.kind)
        && filter.level.is_none_or(|level| level == name.level)
        && filter.seed.is_none_or(|seed| seed == name.seed)
}

/// Regenerates the last question of a series with its answer, or generates a new one if the series is empty.
async fn last_or_new(series: Series, length: usize, filter: QuestionFilter) -> PosedQuestion {
    let Some((name, _)) = series.last() else {
        let question = QuestionGenerator::new(filter, None).finish().await;
        return PosedQuestion::next_in_series(series, length, question, filter);
    };
    let question = QuestionGenerator::new(name.into(), None).finish().await;
    PosedQuestion::new(question, filter, series, length)
}

/// Opens the first question for the filter in a URL. If the filter is invalid, falls back to any question and
/// shows the error.
pub fn open_from_url(filter: &str, seed: Option<u64>) -> Fetching {
    let filter = filter.parse::<QuestionFilter>().and_then(|filter| filter.with_seed(seed));
    let fallback_notice = filter.as_ref().err().map(exams::unwanted);
    Box::pin(async move {
        OpenStepResult::Next(first_question(filter.unwrap_or_default(), fallback_notice).await)
    })
}

/// Returns the request that opens the first exam question of a visit. After a reload, that is the question
/// that was open.
async fn first_question(filter: QuestionFilter, fallback_notice: Option<String>) -> OpenRequest {
    let run = browser::last_run_of_tab();
    let stored_series = run.as_ref().and_then(progress_storage::questions_in);
    let stored_series = stored_series
        .filter(|(series, _)| series.last().is_some_and(|(name, _)| matches_filter(&name, &filter)));
    let is_resumed = stored_series.is_some();
    let (series, length) = stored_series.unwrap_or_else(|| (Series::default(), filter.length()));
    let posed = last_or_new(series, length, filter).await;
    let mut request = open_question(
        PosedQuestion { fallback_notice, ..posed },
        run.as_ref().filter(|_| is_resumed),
        Speed::START,
    );
    if let RunSource::New(setup) = request.source {
        request.source = RunSource::UrlScript(setup);
    }
    request
}

/// The time budget of one slice of generating, in milliseconds: less than half a frame.
const SLICE_MS: f64 = 6.0;

/// Maximum number of questions generated to find one about the learner's misconception. After that, the last
/// one is used.
const MAX_ATTEMPTS: usize = 30;

/// Generates an exam question in time slices, so that the page stays responsive.
pub struct QuestionGenerator {
    filter: QuestionFilter,
    random: Generator,
    next: NextQuestion,
    builder: practice::QuestionGenerator,
    attempts: usize,
}

impl QuestionGenerator {
    /// Picks a question that matches the filter and suits the learner; `last` is the kind of the previous one.
    pub fn new(filter: QuestionFilter, last: Option<Kind>) -> QuestionGenerator {
        let mut random = Generator::new(browser::random::seed().unwrap_or_default(), b"practice page", 0);
        let next = progress_storage::learner().next(filter, last, &mut random);
        let builder = practice::QuestionGenerator::new(random_name(next, filter, &mut random));
        QuestionGenerator { filter, random, next, builder, attempts: 0 }
    }

    /// Works for one time slice. Returns the question once it is ready.
    pub fn run_slice(&mut self) -> Option<Question> {
        let end = now_ms() + SLICE_MS;
        loop {
            if let Some(question) = self.builder.attempt() {
                let covers =
                    |about| question.mistakes.iter().any(|(misconception, _)| *misconception == about);
                if self.next.about.is_none_or(covers)
                    || self.attempts >= MAX_ATTEMPTS
                    || self.filter.seed.is_some()
                {
                    return Some(question);
                }
                self.attempts += 1;
                self.builder =
                    practice::QuestionGenerator::new(random_name(self.next, self.filter, &mut self.random));
            }
            if now_ms() >= end {
                return None;
            }
        }
    }

    /// Runs slices until the question is ready, and yields to the browser between them.
    pub async fn finish(mut self) -> Question {
        loop {
            if let Some(question) = self.run_slice() {
                return question;
            }
            yield_now().await;
        }
    }
}

fn random_name(next: NextQuestion, filter: QuestionFilter, random: &mut Generator) -> Name {
    let first = (next.kind == Kind::Study).then(Seed::default);
    let seed = filter.seed.or(first).unwrap_or_else(|| Seed::draw(random));
    Name { kind: next.kind, level: next.level, seed }
}
