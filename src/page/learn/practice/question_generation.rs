//! Generates exam questions without blocking the page, and creates the requests that open their runs.

use super::question_code::QuestionCode;
use crate::page::common::browser;
use crate::page::common::dom::url::options;
use crate::page::common::job::{Job, Progress};
use crate::page::common::message::open_request::{OpenRequest, OpenStepResult, UrlChange};
use crate::page::common::preferences;
use crate::page::learn::progress_storage;
use raftglass_embed::{Options, SCRIPT_END, Speed};
use raftglass_practice::{
    self as practice, Name, NextQuestion, Prompt, Question, QuestionFilter, QuestionKind, Quiz, Seed, Series,
};
use raftglass_run::RunId;
use raftglass_script::script::{Condition, Line, Script, Step};
use raftglass_sim::{Generator, Invariant};
use raftglass_text::learn::exams;
use raftglass_view::learn::course::CHAPTERS;
use raftglass_view::learn::resumption::StoredTask;
use raftglass_view::learn::script_start::{Launch, PosedQuestion, ScriptStart, Task, TracedQuestion};
use raftglass_view::learn::task::TaskNote;
use std::rc::Rc;

/// The playback speed of a run that demonstrates an answer, as a fraction of real time, regardless of the
/// page's speed. A message takes about a second.
const DEMONSTRATION_SPEED: f64 = 1.0 / 100.0;
/// The playback speed of the events leading up to a question, as a fraction of real time. Each step takes two
/// or three seconds.
const STORY_SPEED: f64 = 1.0 / 30.0;

/// Returns the request that opens the run of a question's `start`. `run` is the open run.
fn request(start: ScriptStart, run: Option<&RunId>) -> OpenRequest {
    // A series has one run and one history entry, which its first question creates.
    let continues = matches!(&start.task, Some(Task::Question(posed)) if posed.is_demonstration || posed.series.given().count() > 1);
    if continues {
        OpenRequest::from(start.replacing(run.cloned())).with_url(UrlChange::Keep)
    } else {
        ScriptStart { previous_run: run.cloned(), ..start }.into()
    }
}

pub fn open_question(posed: PosedQuestion, run: Option<&RunId>, speed: Speed) -> OpenRequest {
    request(question_script(posed, speed), run)
}

/// Returns the script that leads to the state that a question is about. To demonstrate an answer, it plays from
/// there. `speed` is the page's speed.
pub fn question_script(posed: PosedQuestion, speed: Speed) -> ScriptStart {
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
    ScriptStart {
        at: SCRIPT_END,
        until,
        autoplay: answered.is_some(),
        shows_panel: false,
        speed_factor: pace * 1e6 / f64::from(speed.millionths()),
        expected_violation,
        task: Some(Task::Question(Rc::new(posed))),
        ..ScriptStart::new(Rc::new(Script { lines }), None)
    }
}

/// Returns the safety property that the script's last line expects to be violated.
fn violated_at_end(lines: &[Line]) -> Option<Invariant> {
    match lines.last()? {
        Line::Step { step: Step::Expect(Condition::Violated(invariant, _)), .. } => Some(*invariant),
        _ => None,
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
            let Ok(code) = QuestionCode::load().await else { return OpenStepResult::NotFetched };
            let question = (code.generate)(filter).await;
            let posed = PosedQuestion::next_in_series(series, length, question, filter);
            OpenStepResult::Next(request((code.script)(posed, Speed::START), run.as_ref()))
        }
    })
}

/// Resumes a stored series at its last question, answered or not. `filter` is the
/// one in the URL, if any. Returns `None` if the stored task is not a series that began with that filter.
pub async fn resume(
    code: QuestionCode,
    stored: &StoredTask,
    filter: Option<QuestionFilter>,
) -> Option<Launch> {
    let TaskNote::Questions(series, length) = &stored.note else { return None };
    let (first, last) = (series.given().next()?.0, series.last()?.0);
    let filter = filter.unwrap_or_else(|| filter_of(series, first, *length));
    let is_quiz = |quiz: Quiz| *length == Quiz::LENGTH && quiz.is_begun_in(series);
    (matches_filter(&first, &filter) && filter.quiz.is_none_or(is_quiz)).then_some(())?;
    let question = (code.generate)(last.into()).await;
    let posed = PosedQuestion::new(question, filter, series.clone(), *length);
    let posed = PosedQuestion { is_demonstration: stored.is_demonstration, ..posed };
    let speed = preferences::speed(&options()).unwrap_or(Speed::START);
    Some(stored.replay((code.script)(posed, speed)))
}

/// Returns a filter that fits a series of `length` questions, for one whose own filter is not known.
fn filter_of(series: &Series, first: Name, length: usize) -> QuestionFilter {
    if let Some(quiz) = CHAPTERS.iter().find_map(|chapter| chapter.quiz_begun_in(series, length)) {
        return quiz;
    }
    let kind = Some(first.kind).filter(|kind| series.given().all(|(name, _)| name.kind == *kind));
    let filter =
        if length == 1 { first.into() } else { QuestionFilter { kind, ..QuestionFilter::default() } };
    QuestionFilter { questions: Some(length).filter(|length| *length != filter.length()), ..filter }
}

fn matches_filter(name: &Name, filter: &QuestionFilter) -> bool {
    filter.kind.is_none_or(|kind| kind == name.kind)
        && filter.level.is_none_or(|level| level == name.level)
        && filter.seed.is_none_or(|seed| seed == name.seed)
}

/// Resumes `stored` or starts a series, for the filter in a URL. If the filter is
/// invalid, falls back to any question and shows the error.
pub async fn open_from_url(
    code: QuestionCode,
    filter: &str,
    options: &Options,
    stored: Option<&StoredTask>,
) -> Launch {
    let filter = filter.parse::<QuestionFilter>().and_then(|filter| filter.with_seed(options.seed));
    let fallback_notice = filter.as_ref().err().map(exams::unwanted);
    let filter = filter.unwrap_or_default();
    if let Some(stored) = stored
        && let Some(launch) = resume(code, stored, Some(filter)).await
    {
        return launch;
    }
    let question = (code.generate)(filter).await;
    let posed = PosedQuestion::next_in_series(Series::default(), filter.length(), question, filter);
    (code.script)(PosedQuestion { fallback_notice, ..posed }, Speed::START).into()
}

/// The time budget of one slice of generating, in milliseconds: less than half a frame.
const SLICE_MS: f64 = 6.0;

/// Maximum number of questions generated to find one about the learner's misconception. After that, the last
/// one is used.
const MAX_ATTEMPTS: usize = 30;

/// Returns the job that generates a question which matches the filter and suits the learner. `last` is the kind of
/// the previous question.
pub fn generation(filter: QuestionFilter, last: Option<QuestionKind>) -> Job<Question> {
    let mut random = Generator::new(browser::random::seed().unwrap_or_default(), b"practice page", 0);
    let next = progress_storage::status().learner.next(filter, last, &mut random);
    let job = Job::new(async move |progress: Progress| {
        let mut builder = practice::QuestionGenerator::new(random_name(next, filter, &mut random));
        let mut attempts = 0;
        loop {
            if let Some(question) = builder.attempt() {
                let covers =
                    |about| question.mistakes.iter().any(|(misconception, _)| *misconception == about);
                let suits = match filter.quiz {
                    Some(quiz) => quiz.suits(&question),
                    None => {
                        next.about.is_none_or(covers) || attempts >= MAX_ATTEMPTS || filter.seed.is_some()
                    }
                };
                if suits {
                    return question;
                }
                attempts += 1;
                builder = practice::QuestionGenerator::new(random_name(next, filter, &mut random));
            }
            progress.pause(0, 1).await;
        }
    });
    job.with_slice_ms(SLICE_MS)
}

fn random_name(next: NextQuestion, filter: QuestionFilter, random: &mut Generator) -> Name {
    let first = (next.kind == QuestionKind::Study).then(Seed::default);
    let seed = filter.seed.or(first).unwrap_or_else(|| Seed::draw(random));
    Name { kind: next.kind, level: next.level, seed }
}
