//! Generates exam questions without blocking the page, and makes the orders that open their runs.

use super::progress_storage;
use crate::page::browser::{self, pause};
use crate::page::dom::address::options;
use crate::page::dom::clock::clock;
use crate::page::message::order::{Fetching, Order, OrderResult, RunSource};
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

/// The speed of a demonstration, whatever the page's speed is: a message takes a second.
const DEMONSTRATION_SPEED: f64 = 1.0 / 100.0;
/// The same for a story: each step takes two or three seconds.
const STORY_SPEED: f64 = 1.0 / 30.0;

/// Opens a run at the moment of a question. For a demonstration, the run plays on from there; `speed` is the page's.
pub fn order(posed: PosedQuestion, run: Option<&RunId>, speed: Speed) -> Order {
    let (question, answered) =
        (&posed.question, posed.series.last().and_then(|(_, answer)| answer).filter(|_| posed.watched));
    let shown = answered.map(|answer| question.demonstrate(answer));
    let until = shown.as_ref().map(|shown| shown.from);
    let lines = shown.map_or_else(|| question.shown(), |shown| shown.script.lines);
    let breach = violated_at_end(&lines);
    let is_long = !question.story.is_empty() || matches!(question.asked, Prompt::Possible(_) | Prompt::Study);
    let pace = if is_long { STORY_SPEED } else { DEMONSTRATION_SPEED };
    // A question replaces the run of the previous one: nobody wants hundreds of them among the saved runs.
    let is_next = !posed.traced.is_empty() && (posed.watched || posed.series.given().count() > 1);
    let replaced = run.filter(|run| is_next || progress_storage::questions_in(run).is_some()).cloned();
    let before = run.filter(|_| replaced.is_none()).cloned();
    let start = ScriptStart {
        at: SCRIPT_END,
        until,
        plays: answered.is_some(),
        shows_panel: false,
        speed_factor: pace * 1e6 / f64::from(speed.millionths()),
        breach,
        task: Some(Task::Question(Rc::new(posed))),
        ..ScriptStart::watch(Rc::new(Script { lines }), before)
    };
    start.order().in_place_of(replaced)
}

/// The property that a script violates at its end.
fn violated_at_end(lines: &[Line]) -> Option<Invariant> {
    match lines.last()? {
        Line::Step { step: Step::Expect(Condition::Violated(invariant, _)), .. } => Some(*invariant),
        _ => None,
    }
}

impl PosedQuestion {
    /// The next question of a series, or the first of a new series if that one is complete.
    pub fn after(series: Series, length: usize, question: Question, wanted: QuestionFilter) -> PosedQuestion {
        let (mut series, length) =
            if series.answered() < length { (series, length) } else { (Series::default(), wanted.length()) };
        series.ask(question.name);
        PosedQuestion::new(question, wanted, series, length)
    }

    fn new(question: Question, wanted: QuestionFilter, series: Series, length: usize) -> PosedQuestion {
        PosedQuestion {
            question,
            wanted,
            series,
            length,
            watched: false,
            instead: None,
            traced: Rc::default(),
        }
    }
}

/// The order for the next question about a trace; `None` after the last one.
pub fn about_trace(
    traced: Rc<[TracedQuestion]>,
    mut series: Series,
    run: Option<&RunId>,
    speed: Speed,
) -> Option<Order> {
    let question = traced.get(series.given().count())?.question.clone();
    series.ask(question.name);
    let posed = PosedQuestion::new(question, QuestionFilter::default(), series, traced.len());
    Some(order(PosedQuestion { traced, ..posed }, run, speed))
}

/// Generates and opens the next question of a series; `run` is the open run.
pub fn ask(wanted: QuestionFilter, series: Series, length: usize, run: Option<RunId>) -> Order {
    Order::fetched(move |_| {
        let (series, run) = (series.clone(), run.clone());
        async move {
            let question = QuestionGenerator::new(wanted, None).finish().await;
            let posed = PosedQuestion::after(series, length, question, wanted);
            OrderResult::Order(order(posed, run.as_ref(), Speed::START))
        }
    })
}

/// Opens the last question of this run again, answered or not.
pub fn ask_again(series: Series, length: usize, run: RunId) -> Order {
    Order::fetched(move |_| {
        let (series, run) = (series.clone(), run.clone());
        async move {
            let last = series.last().map(|(name, _)| name);
            let wanted = last.map_or_else(QuestionFilter::default, |name| {
                filter_in_url(&name).unwrap_or_else(|| name.into())
            });
            OrderResult::Order(order(last_or_new(series, length, wanted).await, Some(&run), Speed::START))
        }
    })
}

/// The filter in the page's URL, if this question matches it.
fn filter_in_url(name: &Name) -> Option<QuestionFilter> {
    let ScriptSource::Url(url) = options().script? else { return None };
    url.strip_prefix(PRACTICE)?.parse().ok().filter(|wanted| is_one_of(name, wanted))
}

fn is_one_of(name: &Name, wanted: &QuestionFilter) -> bool {
    wanted.kind.is_none_or(|kind| kind == name.kind)
        && wanted.level.is_none_or(|level| level == name.level)
        && wanted.seed.is_none_or(|seed| seed == name.seed)
}

/// The last question of a series again, with its answer; a new question if the series is empty.
async fn last_or_new(series: Series, length: usize, wanted: QuestionFilter) -> PosedQuestion {
    let Some((name, _)) = series.last() else {
        let question = QuestionGenerator::new(wanted, None).finish().await;
        return PosedQuestion::after(series, length, question, wanted);
    };
    let question = QuestionGenerator::new(name.into(), None).finish().await;
    PosedQuestion::new(question, wanted, series, length)
}

/// Opens the first of the questions that a URL names. If the name is invalid, others are asked.
pub fn read(wanted: &str, seed: Option<u64>) -> Fetching {
    let wanted = wanted.parse::<QuestionFilter>().and_then(|wanted| wanted.with_seed(seed));
    let instead = wanted.as_ref().err().map(exams::unwanted);
    Box::pin(async move { OrderResult::Order(visit(wanted.unwrap_or_default(), instead).await) })
}

/// The first question of a visit. After a reload, that is the question that was open.
async fn visit(wanted: QuestionFilter, instead: Option<String>) -> Order {
    let run = browser::last_here();
    let asked = run.as_ref().and_then(progress_storage::questions_in);
    let asked = asked.filter(|(series, _)| series.last().is_some_and(|(name, _)| is_one_of(&name, &wanted)));
    let is_asked = asked.is_some();
    let (series, length) = asked.unwrap_or_else(|| (Series::default(), wanted.length()));
    let posed = last_or_new(series, length, wanted).await;
    let mut order =
        order(PosedQuestion { instead, ..posed }, run.as_ref().filter(|_| is_asked), Speed::START);
    if let RunSource::New(setup) = order.source {
        order.source = RunSource::Own(setup);
    }
    order
}

/// The time budget of one slice of generating, in milliseconds: less than half a frame.
const SLICE: f64 = 6.0;

/// How many questions are tried to find one about the learner's misconception; then the last one is taken.
const TRIES: usize = 30;

pub struct QuestionGenerator {
    wanted: QuestionFilter,
    random: Generator,
    next: NextQuestion,
    making: practice::QuestionGenerator,
    tries: usize,
}

impl QuestionGenerator {
    /// Picks a question that matches the filter and suits the learner; `last` is the kind of the previous one.
    pub fn new(wanted: QuestionFilter, last: Option<Kind>) -> QuestionGenerator {
        let mut random = Generator::new(browser::random::seed().unwrap_or_default(), b"practice page", 0);
        let next = progress_storage::learner().next(wanted, last, &mut random);
        let making = practice::QuestionGenerator::new(draw_name(next, wanted, &mut random));
        QuestionGenerator { wanted, random, next, making, tries: 0 }
    }

    pub fn run_slice(&mut self) -> Option<Question> {
        let end = clock() + SLICE;
        loop {
            if let Some(question) = self.making.attempt() {
                let tests = |about| question.mistakes.iter().any(|(why, _)| *why == about);
                if self.next.about.is_none_or(tests) || self.tries >= TRIES || self.wanted.seed.is_some() {
                    return Some(question);
                }
                self.tries += 1;
                self.making =
                    practice::QuestionGenerator::new(draw_name(self.next, self.wanted, &mut self.random));
            }
            if clock() >= end {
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
            pause().await;
        }
    }
}

fn draw_name(next: NextQuestion, wanted: QuestionFilter, random: &mut Generator) -> Name {
    let first = (next.kind == Kind::Study).then(Seed::default);
    let seed = wanted.seed.or(first).unwrap_or_else(|| Seed::draw(random));
    Name { kind: next.kind, level: next.level, seed }
}
