//! Fetches and parses scripts, and creates the requests that start a lesson, a challenge or the rules.

use super::dropped_lesson;
use crate::page::common::browser::host_settings;
use crate::page::common::dom::url::options;
use crate::page::common::dom::{fetch, js, single_file, site_file};
use crate::page::common::message::ScriptProblem;
use crate::page::common::message::open_request::{OpenRequest, OpenStepResult, UrlChange};
use crate::page::common::opening;
use js_sys::Uint8Array;
use raftglass_embed::ScriptSource;
use raftglass_input as typed;
use raftglass_run::RunId;
use raftglass_run::share::{MAX_FILE_BYTES, ShareError, script_from_file};
use raftglass_script::script::{Challenge, Script, ScriptError};
use raftglass_text as text;
use raftglass_text::learn::challenges::{self, ChallengeCard};
use raftglass_text::learn::lessons::{self, Lesson};
use raftglass_text::panels::scripts;
use raftglass_text::share::web_page;
use raftglass_view::learn::lesson_bookmark::Bookmark;
use raftglass_view::learn::script_start::{LoadedChallenge, ScriptStart, Task};
use raftglass_view::learn::visit::DROPPED_PREFIX;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Url, window};

/// Maximum length of a script, in bytes.
pub const MAX_SCRIPT_BYTES: usize = 1_000_000;

/// Maximum number of events in a challenge's script, which runs without yielding to the browser.
const MAX_CHALLENGE_EVENTS: u64 = 5_000_000;

/// The user-facing errors of a script that could not be loaded.
pub type Problems = Vec<ScriptProblem>;

/// Returns the request that opens a lesson at the step `mark` in a new run, which offers to return to `previous_run`.
pub fn open_lesson(mark: Bookmark, previous_run: Option<RunId>) -> OpenRequest {
    request_after_fetch(async move || Ok(fetch_lesson(mark.clone(), previous_run.clone()).await?.into()))
}

/// Returns the request that fetches the script at `path`, and continues the open attempt with it in place of `run`.
pub fn continue_with(
    path: String,
    task: Task,
    previous_run: Option<RunId>,
    run: Option<RunId>,
) -> OpenRequest {
    request_after_fetch(async move || {
        let start = ScriptStart::continuing(fetch_script(&path).await?, task.clone(), previous_run.clone());
        Ok(OpenRequest::from(start.replacing(run.clone())).with_url(UrlChange::Keep))
    })
}

/// Returns the request that opens a built-in challenge in a new run, which offers to return to
/// `previous_run`.
pub fn open_challenge(card: &'static ChallengeCard, previous_run: Option<RunId>) -> OpenRequest {
    request_after_fetch(async move || {
        Ok(ScriptStart::of_challenge(fetch_challenge(card).await?, previous_run.clone()).into())
    })
}

/// Returns the start of *Write the rules* in a run of its own. `TaskMsg::Close` leaves it.
pub fn rules_start() -> ScriptStart {
    let setup = format!("raftglass servers={} seed={}", opening::DEFAULT_SERVERS, opening::random_seed());
    let script = parse_script(&setup).unwrap_or(Script { lines: Vec::new() });
    ScriptStart { autoplay: false, task: Some(Task::Rules), ..ScriptStart::new(Rc::new(script), None) }
}

/// Returns a request that continues with the one that `load` produces.
pub fn request_after_fetch(load: impl AsyncFn() -> Result<OpenRequest, Problems> + 'static) -> OpenRequest {
    let load = Rc::new(load);
    OpenRequest::fetched(move |_| {
        let load = load.clone();
        async move {
            // An update of the site may have removed the script, or have rewritten it for a newer program.
            let request = load().await.inspect_err(|_| site_file::report_failure());
            request.map_or_else(OpenStepResult::Aborted, OpenStepResult::Next)
        }
    })
}

/// Fetches a built-in lesson, and returns the options that start it at the step `mark`.
pub async fn fetch_lesson(mark: Bookmark, previous_run: Option<RunId>) -> Result<ScriptStart, Problems> {
    Ok(ScriptStart::of_task(fetch_script(&mark.lesson.path()).await?, Task::Lesson(mark), previous_run))
}

pub async fn fetch_challenge(card: &'static ChallengeCard) -> Result<Rc<LoadedChallenge>, Problems> {
    let script = fetch_script(&card.path()).await?;
    let challenge = Challenge::of(&script).ok_or_else(|| fetch_errors(&card.path(), ""))?;
    Ok(Rc::new(LoadedChallenge { challenge, card: Some(card) }))
}

/// Fails if a challenge's script runs for too long.
pub fn check_length(challenge: &Challenge) -> Result<(), Problems> {
    if challenge.exceeds(MAX_CHALLENGE_EVENTS) {
        return Err(vec![problem(text::cli::endless(MAX_CHALLENGE_EVENTS))]);
    }
    Ok(())
}

/// Fails if a line of a playable figure does, including those of its solution.
pub fn check_figure(challenge: &Challenge) -> Result<(), Problems> {
    if challenge.is_playable()
        && let Err(failure) = raftglass_script::script::run(&challenge.script)
    {
        let message = format!("{}: {}", scripts::failed_at(&failure), scripts::failure(&failure));
        return Err(vec![ScriptProblem { position: Some((failure.line, 1)), message }]);
    }
    Ok(())
}

fn too_large() -> Problems {
    vec![problem(scripts::script_too_long(MAX_SCRIPT_BYTES))]
}

pub fn problem(text: String) -> ScriptProblem {
    ScriptProblem { position: None, message: text }
}

fn fetch_errors(url: &str, reason: &str) -> Problems {
    let mut problems = vec![problem(scripts::script_not_fetched(url, reason))];
    problems.extend(known_names(url).map(problem));
    problems
}

fn syntax_errors(errors: &[ScriptError]) -> Problems {
    let located = |error: &ScriptError| ScriptProblem {
        position: Some((error.line, error.error.column)),
        message: format!("{}: {}", scripts::mistake_at(error), scripts::mistake(error)),
    };
    let total =
        (errors.len() > Script::MAX_REPORTED_ERRORS).then(|| problem(scripts::mistakes(errors.len())));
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
    if let Some(name) = path.strip_prefix(DROPPED_PREFIX) {
        return parse_script(&dropped_lesson::stored_text(name)?);
    }
    if let Some(text) = single_file::field("script").filter(|_| single_file::is_packed_script(path)) {
        return parse_script(&text);
    }
    if single_file::is_active() {
        let missing = || -> Problems {
            [web_page::not_in_file(path)].into_iter().chain(known_names(path)).map(problem).collect()
        };
        return parse_script(&fetch::text(path).await.ok_or_else(missing)?);
    }
    let bytes = match options().script {
        // The page is part of a package for a learning platform, which contains the script.
        Some(ScriptSource::Url(url)) if lessons::is_packed(&url) => {
            fetch_bytes(&lessons::packed(path)).await?
        }
        Some(ScriptSource::Url(url)) if url == path => match host_settings::get("file") {
            // The element has fetched the file.
            Some(file) => file.chars().map(|byte| byte as u8).collect(),
            None => fetch_bytes(path).await?,
        },
        _ => fetch_bytes(path).await?,
    };
    parse_authored(&bytes)
}

/// Parses a script that its author can still correct, by the rules of the CLI, and checks that its cluster can be set up.
pub fn parse_authored(bytes: &[u8]) -> Result<Script, Problems> {
    // Decoding can shrink a file, such as one in UTF-16.
    if typed::decode_lossy(bytes).len() > MAX_SCRIPT_BYTES {
        return Err(too_large());
    }
    check_setup(script_from_file(bytes).map_err(|error| match error {
        ShareError::Script(errors) => syntax_errors(&errors),
        error => vec![problem(text::share_error(&error))],
    })?)
}

/// Parses a stored or posted script, whose durations may lack a unit, and checks that its cluster can be set up.
pub fn parse_script(text: &str) -> Result<Script, Problems> {
    if text.len() > MAX_SCRIPT_BYTES {
        return Err(too_large());
    }
    check_setup(Script::parse(text).map_err(|errors| syntax_errors(&errors))?)
}

fn check_setup(script: Script) -> Result<Script, Problems> {
    script.world().map_err(|failure| {
        vec![ScriptProblem { position: Some((script.setup_line(), 1)), message: scripts::failure(&failure) }]
    })?;
    Ok(script)
}

async fn fetch_bytes(path: &str) -> Result<Vec<u8>, Problems> {
    let failed = |error: JsValue| fetch_errors(path, &js::error_message(&error));
    let window = window().ok_or_else(|| fetch_errors(path, ""))?;
    let location = window.location();
    let url = Url::new_with_base(path, &location.href().unwrap_or_default()).map_err(failed)?;
    if location.origin() != Ok(url.origin()) {
        return Err(vec![problem(scripts::script_elsewhere(path))]);
    }
    let response = fetch::revalidated(&window, &url.href()).await.map_err(failed)?;
    if !response.ok() {
        return Err(fetch_errors(path, &format!("HTTP {}", response.status())));
    }
    // A redirect may have led to another origin.
    if Url::new(&response.url()).map(|url| url.origin()) != Ok(url.origin()) {
        return Err(vec![problem(scripts::script_elsewhere(&response.url()))]);
    }
    let announced = response.headers().get("content-length").ok().flatten();
    if announced.and_then(|length| length.parse::<u64>().ok()) > Some(MAX_FILE_BYTES as u64) {
        return Err(too_large());
    }
    let bytes = JsFuture::from(response.array_buffer().map_err(failed)?).await.map_err(failed)?;
    let bytes = Uint8Array::new(&bytes);
    if bytes.length() as usize > MAX_FILE_BYTES {
        return Err(too_large());
    }
    Ok(bytes.to_vec())
}
