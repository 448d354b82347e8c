//! Opens a lesson, a challenge, or the script that the page's URL names: fetches and parses its file, and makes the order.

use super::{page_address, progress_storage, question_orders};
use crate::page::browser;
use crate::page::dom::address::options;
use crate::page::message::ScriptProblem;
use crate::page::message::order::{Fetching, Order, OrderOptions, OrderResult, RunSource};
use crate::page::message::script_start::{OwnLesson, PosedChallenge, ScriptStart, Task, has_questions};
use js_sys::Uint8Array;
use raftglass_embed::{Options, PRACTICE, Persist, SCRIPT_END, ScriptSource};
use raftglass_input as typed;
use raftglass_run::RunId;
use raftglass_run::result_code::name_of_file;
use raftglass_run::share::ShareError;
use raftglass_script::script::{Challenge, Script, ScriptError};
use raftglass_sim::Micros;
use raftglass_text::challenges::{self, ChallengeCard};
use raftglass_text::lessons::{self, Lesson};
use raftglass_text::{self as text, scripts as words};
use raftglass_view::kit::bookmark::Bookmark;
use raftglass_view::learn::progress::TaskNote;
use std::rc::Rc;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Response, Url, window};

/// The maximum length of a script, in bytes: more than anybody writes.
const MAX_LENGTH: usize = 1_000_000;

/// Why a script could not be loaded, as sentences for the user.
type Problems = Vec<ScriptProblem>;

/// Loads the script or the exam question that the URL's options name.
pub fn read(options: &Options) -> Fetching {
    if let Some(ScriptSource::Url(url)) = &options.script
        && let Some(wanted) = url.strip_prefix(PRACTICE)
    {
        return question_orders::read(wanted, options.seed);
    }
    let options = options.clone();
    Box::pin(async move { order_of(&options).await.map_or_else(OrderResult::Nothing, OrderResult::Order) })
}

async fn order_of(options: &Options) -> Result<Order, Problems> {
    let url = match &options.script {
        Some(ScriptSource::Url(url)) => url.as_str(),
        _ => "",
    };
    let (lesson, card) = (Lesson::at(url), ChallengeCard::at(url));
    // After a reload, the task of this tab's last run resumes.
    let here = browser::last_here().filter(|_| !options.embed && options.persist.is_none());
    let noted = here.as_ref().and_then(progress_storage::open_task);
    if let (Some(TaskNote::Challenge(tried)), Some(run)) = (&noted, &here)
        && card == Some(tried)
    {
        return Ok(Order::of(RunSource::Saved(run.clone())));
    }
    let script = match &options.script {
        Some(ScriptSource::Url(url)) => {
            let built_in = lesson.map(Lesson::path).or_else(|| card.map(ChallengeCard::path));
            fetch_script(built_in.as_ref().unwrap_or(url)).await?
        }
        Some(ScriptSource::Text(text)) => parse_script(text)?,
        None => parse_script("")?,
    };
    let setup = Rc::new(script.setup());
    let mark = match noted {
        Some(TaskNote::Lesson(mark)) if lesson == Some(mark.lesson) => Some(mark),
        _ => None,
    };
    // A custom lesson restarts in the one run that this page keeps.
    let keeps = options.persist.is_some_and(|persist| persist != Persist::None);
    let kept = options.id.as_ref().filter(|_| keeps && lesson.is_none() && has_questions(&script));
    let own = match kept.and_then(progress_storage::open_task) {
        Some(TaskNote::OwnLesson(step, answers)) => Some((step, answers)),
        _ => None,
    };
    let source = match here.filter(|_| mark.is_some()) {
        Some(run) => RunSource::Anew(run, setup),
        None if own.is_some() => RunSource::New(setup),
        None => RunSource::Own(setup),
    };
    let task = match lesson {
        Some(lesson) => Some(Task::Lesson(mark.unwrap_or_else(|| Bookmark::at(lesson, 0)))),
        None => has_questions(&script).then(|| {
            Task::OwnLesson(OwnLesson {
                file: name_of_file(url).map(Rc::from),
                read: own,
                recovers: matches!(options.script, Some(ScriptSource::Url(_))),
            })
        }),
    };
    let start = match Challenge::of(&script) {
        Some(challenge) => challenge_start(Rc::new(PosedChallenge { challenge, card }), None),
        None => ScriptStart {
            at: options.at.unwrap_or(Micros::ZERO),
            plays: !options.paused,
            shows_panel: options.panels.is_none() && lesson.is_none(),
            task,
            ..ScriptStart::watch(Rc::new(script), None)
        },
    };
    Ok(Order { source, options: OrderOptions { plays: !options.paused, ..start.order_options() } })
}

/// Opens a lesson at a bookmark: in a new run, or in place of the run `replaced`.
pub fn lesson(mark: Bookmark, before: Option<RunId>, replaced: Option<RunId>) -> Order {
    after_fetch("lesson", mark.lesson.name, replaced.is_none(), move || {
        let (mark, before, replaced) = (mark.clone(), before.clone(), replaced.clone());
        async move {
            let script = Rc::new(fetch_script(&mark.lesson.path()).await?);
            let task = Some(Task::Lesson(mark));
            let start = ScriptStart { shows_panel: false, task, ..ScriptStart::watch(script, before) };
            Ok(start.order().in_place_of(replaced))
        }
    })
}

/// Opens a built-in challenge in a new run.
pub fn challenge(card: &'static ChallengeCard, before: Option<RunId>) -> Order {
    after_fetch("challenge", card.name, true, move || {
        let before = before.clone();
        async move { Ok(challenge_start(fetch_challenge(card).await?, before).order()) }
    })
}

/// An order that has to fetch a script first. If that succeeds, the URL gets `parameter=name`.
fn after_fetch<F: Future<Output = Result<Order, Problems>> + 'static>(
    parameter: &'static str,
    name: &'static str,
    push: bool,
    read: impl Fn() -> F + 'static,
) -> Order {
    Order::fetched(move |ticket| {
        let read = read();
        async move {
            let read = read.await;
            if read.is_ok() && ticket.is_wanted() {
                page_address::show(parameter, name, push);
            }
            read.map_or_else(OrderResult::Nothing, OrderResult::Order)
        }
    })
}

pub async fn fetch_challenge(card: &'static ChallengeCard) -> Result<Rc<PosedChallenge>, Problems> {
    let script = fetch_script(&card.path()).await?;
    let challenge = Challenge::of(&script).ok_or_else(|| not_fetched(&card.path(), ""))?;
    Ok(Rc::new(PosedChallenge { challenge, card: Some(card) }))
}

/// Fast-forwards to where the learner takes over, and pauses there.
pub fn challenge_start(posed: Rc<PosedChallenge>, before: Option<RunId>) -> ScriptStart {
    let start = Rc::new(posed.challenge.start());
    ScriptStart {
        at: SCRIPT_END,
        plays: false,
        shows_panel: false,
        task: Some(Task::Challenge(posed)),
        ..ScriptStart::watch(start, before)
    }
}

fn problem(sentence: String) -> ScriptProblem {
    ScriptProblem { place: None, sentence }
}

fn not_fetched(url: &str, reason: &str) -> Problems {
    let mut problems = vec![problem(words::script_not_fetched(url, reason))];
    problems.extend(known_names(url).map(problem));
    problems
}

fn syntax_errors(mistakes: &[ScriptError]) -> Problems {
    let located = |mistake: &ScriptError| ScriptProblem {
        place: Some((mistake.line, mistake.error.column)),
        sentence: format!("{}: {}", words::mistake_at(mistake), words::mistake(mistake)),
    };
    let total =
        (mistakes.len() > Script::MAX_REPORTED_ERRORS).then(|| problem(words::mistakes(mistakes.len())));
    mistakes.iter().take(Script::MAX_REPORTED_ERRORS).map(located).chain(total).collect()
}

/// The list of lessons or challenges, if the URL names one that does not exist.
fn known_names(url: &str) -> Option<String> {
    if lessons::name_at(url).is_some() && Lesson::at(url).is_none() {
        Some(lessons::names())
    } else if challenges::name_at(url).is_some() && ChallengeCard::at(url).is_none() {
        Some(challenges::names())
    } else {
        None
    }
}

/// Only the page's own origin is allowed: a file on another host may be anything.
pub async fn fetch_script(address: &str) -> Result<Script, Problems> {
    match options().script {
        // The page is part of a package for a learning platform that contains the script.
        Some(ScriptSource::Url(url)) if lessons::is_packed(&url) => {
            parse_script(&fetch_text(&lessons::packed(address)).await?)
        }
        _ => parse_script(&fetch_text(address).await?),
    }
}

/// Parses a script, and checks that its cluster can be set up.
fn parse_script(text: &str) -> Result<Script, Problems> {
    if text.len() > MAX_LENGTH {
        return Err(vec![problem(words::script_too_long(MAX_LENGTH))]);
    }
    let script = Script::parse(text).map_err(|mistakes| syntax_errors(&mistakes))?;
    script.world().map_err(|failure| {
        vec![ScriptProblem { place: Some((script.setup_line(), 1)), sentence: words::failure(&failure) }]
    })?;
    Ok(script)
}

async fn fetch_text(address: &str) -> Result<String, Problems> {
    let failed = |error: JsValue| not_fetched(address, &message(&error));
    let window = window().ok_or_else(|| not_fetched(address, ""))?;
    let location = window.location();
    let url = Url::new_with_base(address, &location.href().unwrap_or_default()).map_err(failed)?;
    if location.origin() != Ok(url.origin()) {
        return Err(vec![problem(words::script_elsewhere(address))]);
    }
    let response = JsFuture::from(window.fetch_with_str(&url.href())).await;
    let response: Response = response.and_then(|response| response.dyn_into()).map_err(failed)?;
    if !response.ok() {
        return Err(not_fetched(address, &format!("HTTP {}", response.status())));
    }
    // A redirect may have led to another origin.
    if Url::new(&response.url()).map(|url| url.origin()) != Ok(url.origin()) {
        return Err(vec![problem(words::script_elsewhere(&response.url()))]);
    }
    let bytes = JsFuture::from(response.array_buffer().map_err(failed)?).await.map_err(failed)?;
    match typed::decode(&Uint8Array::new(&bytes).to_vec()) {
        Ok(text) => Ok(text.into_owned()),
        Err(why) => Err(vec![problem(text::share_error(&ShareError::from(why)))]),
    }
}

fn message(error: &JsValue) -> String {
    error.dyn_ref::<js_sys::Error>().map(|error| String::from(error.message())).unwrap_or_default()
}
