//! Fetches and parses a lesson, a challenge, or the script in the page's URL, and creates the request that
//! opens its run.

use super::{page_url, progress_storage, question_generation};
use crate::page::browser;
use crate::page::dom::url::options;
use crate::page::message::ScriptProblem;
use crate::page::message::open_request::{Fetching, OpenOptions, OpenRequest, OpenStepResult, RunSource};
use crate::page::message::script_start::{CustomLesson, LoadedChallenge, ScriptStart, Task, has_questions};
use js_sys::Uint8Array;
use raftglass_embed::{Options, PRACTICE, Persist, SCRIPT_END, ScriptSource};
use raftglass_input as typed;
use raftglass_run::RunId;
use raftglass_run::share::ShareError;
use raftglass_run::student_result::name_of_file;
use raftglass_script::script::{Challenge, Script, ScriptError};
use raftglass_sim::Micros;
use raftglass_text::challenges::{self, ChallengeCard};
use raftglass_text::lessons::{self, Lesson};
use raftglass_text::{self as text, scripts as words};
use raftglass_view::learn::progress::TaskNote;
use raftglass_view::shared_models::lesson_bookmark::Bookmark;
use std::rc::Rc;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Response, Url, window};

/// Maximum length of a script, in bytes.
const MAX_SCRIPT_BYTES: usize = 1_000_000;

/// The user-facing errors of a script that could not be loaded.
type Problems = Vec<ScriptProblem>;

/// Loads the script or the exam question that the URL's options name.
pub fn read(options: &Options) -> Fetching {
    if let Some(ScriptSource::Url(url)) = &options.script
        && let Some(filter) = url.strip_prefix(PRACTICE)
    {
        return question_generation::open_from_url(filter, options.seed);
    }
    let options = options.clone();
    Box::pin(async move {
        request_from_url(&options).await.map_or_else(OpenStepResult::Aborted, OpenStepResult::Next)
    })
}

/// Fetches and parses the script in the URL's options, and returns the request that starts or resumes its
/// run.
async fn request_from_url(options: &Options) -> Result<OpenRequest, Problems> {
    let url = match &options.script {
        Some(ScriptSource::Url(url)) => url.as_str(),
        _ => "",
    };
    let (lesson, card) = (Lesson::at(url), ChallengeCard::at(url));
    // After a reload, the task of this tab's last run resumes.
    let last_run = browser::last_run_of_tab().filter(|_| !options.embed && options.persist.is_none());
    let stored_task = last_run.as_ref().and_then(progress_storage::unfinished_task);
    if let (Some(TaskNote::Challenge(attempted)), Some(run)) = (&stored_task, &last_run)
        && card == Some(attempted)
    {
        return Ok(OpenRequest::new(RunSource::Saved(run.clone())));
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
    let mark = match stored_task {
        Some(TaskNote::Lesson(mark)) if lesson == Some(mark.lesson) => Some(mark),
        _ => None,
    };
    // A custom lesson restarts in the single run that this embed stores.
    let persists = options.persist.is_some_and(|persist| persist != Persist::None);
    let stored_id = options.id.as_ref().filter(|_| persists && lesson.is_none() && has_questions(&script));
    let custom_progress = match stored_id.and_then(progress_storage::unfinished_task) {
        Some(TaskNote::OwnLesson(step, answers)) => Some((step, answers)),
        _ => None,
    };
    let source = match last_run.filter(|_| mark.is_some()) {
        Some(run) => RunSource::Replace(run, setup),
        None if custom_progress.is_some() => RunSource::New(setup),
        None => RunSource::UrlScript(setup),
    };
    let task = match lesson {
        Some(lesson) => Some(Task::Lesson(mark.unwrap_or_else(|| Bookmark::at(lesson, 0)))),
        None => has_questions(&script).then(|| {
            Task::CustomLesson(CustomLesson {
                file: name_of_file(url).map(Rc::from),
                resume_at: custom_progress,
                recovers: matches!(options.script, Some(ScriptSource::Url(_))),
            })
        }),
    };
    let start = match Challenge::of(&script) {
        Some(challenge) => challenge_start(Rc::new(LoadedChallenge { challenge, card }), None),
        None => ScriptStart {
            at: options.at.unwrap_or(Micros::ZERO),
            autoplay: !options.paused,
            shows_panel: options.panels.is_none() && lesson.is_none(),
            task,
            ..ScriptStart::new(Rc::new(script), None)
        },
    };
    Ok(OpenRequest {
        source,
        options: OpenOptions { autoplay: !options.paused, ..start.into_open_options() },
    })
}

/// Returns the request that opens a lesson at the step `mark`, in a new run or in place of the run
/// `replaced`. The lesson offers to return to `previous_run`.
pub fn open_lesson(mark: Bookmark, previous_run: Option<RunId>, replaced: Option<RunId>) -> OpenRequest {
    request_after_fetch("lesson", mark.lesson.name, replaced.is_none(), move || {
        let (mark, previous_run, replaced) = (mark.clone(), previous_run.clone(), replaced.clone());
        async move {
            let script = Rc::new(fetch_script(&mark.lesson.path()).await?);
            let task = Some(Task::Lesson(mark));
            let start = ScriptStart { shows_panel: false, task, ..ScriptStart::new(script, previous_run) };
            Ok(start.into_request().replacing(replaced))
        }
    })
}

/// Returns the request that opens a built-in challenge in a new run, which offers to return to
/// `previous_run`.
pub fn open_challenge(card: &'static ChallengeCard, previous_run: Option<RunId>) -> OpenRequest {
    request_after_fetch("challenge", card.name, true, move || {
        let previous_run = previous_run.clone();
        async move { Ok(challenge_start(fetch_challenge(card).await?, previous_run).into_request()) }
    })
}

/// Returns a request to open a run that first fetches a script with `read`. On success, `parameter=name` is
/// put into the URL, as a new browser history entry if `push` is set.
fn request_after_fetch<F: Future<Output = Result<OpenRequest, Problems>> + 'static>(
    parameter: &'static str,
    name: &'static str,
    push: bool,
    read: impl Fn() -> F + 'static,
) -> OpenRequest {
    OpenRequest::fetched(move |ticket| {
        let read = read();
        async move {
            let read = read.await;
            if read.is_ok() && ticket.is_current() {
                page_url::set_task(parameter, name, push);
            }
            read.map_or_else(OpenStepResult::Aborted, OpenStepResult::Next)
        }
    })
}

pub async fn fetch_challenge(card: &'static ChallengeCard) -> Result<Rc<LoadedChallenge>, Problems> {
    let script = fetch_script(&card.path()).await?;
    let challenge = Challenge::of(&script).ok_or_else(|| fetch_errors(&card.path(), ""))?;
    Ok(Rc::new(LoadedChallenge { challenge, card: Some(card) }))
}

/// Returns the script options that fast-forward a challenge to where the learner takes over, and pause there.
pub fn challenge_start(loaded: Rc<LoadedChallenge>, previous_run: Option<RunId>) -> ScriptStart {
    let start = Rc::new(loaded.challenge.start());
    ScriptStart {
        at: SCRIPT_END,
        autoplay: false,
        shows_panel: false,
        task: Some(Task::Challenge(loaded)),
        ..ScriptStart::new(start, previous_run)
    }
}

fn problem(text: String) -> ScriptProblem {
    ScriptProblem { position: None, message: text }
}

fn fetch_errors(url: &str, reason: &str) -> Problems {
    let mut problems = vec![problem(words::script_not_fetched(url, reason))];
    problems.extend(known_names(url).map(problem));
    problems
}

fn syntax_errors(errors: &[ScriptError]) -> Problems {
    let located = |error: &ScriptError| ScriptProblem {
        position: Some((error.line, error.error.column)),
        message: format!("{}: {}", words::mistake_at(error), words::mistake(error)),
    };
    let total = (errors.len() > Script::MAX_REPORTED_ERRORS).then(|| problem(words::mistakes(errors.len())));
    errors.iter().take(Script::MAX_REPORTED_ERRORS).map(located).chain(total).collect()
}

/// Returns the list of valid names if the URL names a lesson or challenge that does not exist.
fn known_names(url: &str) -> Option<String> {
    if lessons::name_at(url).is_some() && Lesson::at(url).is_none() {
        Some(lessons::names())
    } else if challenges::name_at(url).is_some() && ChallengeCard::at(url).is_none() {
        Some(challenges::names())
    } else {
        None
    }
}

/// Fetches and parses a script. Only the page's own origin is allowed, because files on other hosts are
/// untrusted.
pub async fn fetch_script(path: &str) -> Result<Script, Problems> {
    match options().script {
        // The page is part of a package for a learning platform, which contains the script.
        Some(ScriptSource::Url(url)) if lessons::is_packed(&url) => {
            parse_script(&fetch_text(&lessons::packed(path)).await?)
        }
        _ => parse_script(&fetch_text(path).await?),
    }
}

/// Parses a script, and checks that its cluster can be set up.
fn parse_script(text: &str) -> Result<Script, Problems> {
    if text.len() > MAX_SCRIPT_BYTES {
        return Err(vec![problem(words::script_too_long(MAX_SCRIPT_BYTES))]);
    }
    let script = Script::parse(text).map_err(|errors| syntax_errors(&errors))?;
    script.world().map_err(|failure| {
        vec![ScriptProblem { position: Some((script.setup_line(), 1)), message: words::failure(&failure) }]
    })?;
    Ok(script)
}

async fn fetch_text(path: &str) -> Result<String, Problems> {
    let failed = |error: JsValue| fetch_errors(path, &js_error_message(&error));
    let window = window().ok_or_else(|| fetch_errors(path, ""))?;
    let location = window.location();
    let url = Url::new_with_base(path, &location.href().unwrap_or_default()).map_err(failed)?;
    if location.origin() != Ok(url.origin()) {
        return Err(vec![problem(words::script_elsewhere(path))]);
    }
    let response = JsFuture::from(window.fetch_with_str(&url.href())).await;
    let response: Response = response.and_then(|response| response.dyn_into()).map_err(failed)?;
    if !response.ok() {
        return Err(fetch_errors(path, &format!("HTTP {}", response.status())));
    }
    // A redirect may have led to another origin.
    if Url::new(&response.url()).map(|url| url.origin()) != Ok(url.origin()) {
        return Err(vec![problem(words::script_elsewhere(&response.url()))]);
    }
    let bytes = JsFuture::from(response.array_buffer().map_err(failed)?).await.map_err(failed)?;
    match typed::decode(&Uint8Array::new(&bytes).to_vec()) {
        Ok(text) => Ok(text.into_owned()),
        Err(error) => Err(vec![problem(text::share_error(&ShareError::from(error)))]),
    }
}

fn js_error_message(error: &JsValue) -> String {
    error.dyn_ref::<js_sys::Error>().map(|error| String::from(error.message())).unwrap_or_default()
}
