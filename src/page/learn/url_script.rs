//! Fetches the script or task in the page's URL, and creates the request that opens it.

use super::practice::question_code::QuestionCode;
use super::practice::question_generation;
use super::script_loading::{self, Problems, fetch_script, parse_authored, parse_script, rules_start};
use super::{reload_position, saved_page_attempt};
use crate::page::common::browser::task_runs::Browser;
use crate::page::common::browser::{self, KeepReplaced, RunChoice, course_scope, host_settings};
use crate::page::common::dom::{site_file, url};
use crate::page::common::message::exits;
use crate::page::common::message::open_request::{
    Fetching, OpenRequest, OpenStepResult, RunSource, UrlChange,
};
use crate::page::common::opening;
use raftglass_embed::{Options, PRACTICE, RULES, ScriptSource};
use raftglass_run::RunId;
use raftglass_run::saved_run::is_remnant;
use raftglass_run::share::SharedTask;
use raftglass_script::script::{Challenge, Script};
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_text::learn::lessons::Lesson;
use raftglass_text::panels::scripts;
use raftglass_view::learn::mode::has_single_run;
use raftglass_view::learn::platform::Platform as _;
use raftglass_view::learn::resumption::StoredTask;
use raftglass_view::learn::script_start::{Launch, Placement};
use raftglass_view::learn::task::TaskNote;
use raftglass_view::learn::visit::{DROPPED_PREFIX, StoredRun, UrlScript, is_outdated};

/// Loads the script or task that the URL's options name.
pub fn read(options: &Options) -> Fetching {
    let options = options.clone();
    Box::pin(async move {
        request(&options, None)
            .await
            .inspect_err(|_| site_file::report_failure())
            .map_or_else(OpenStepResult::Aborted, OpenStepResult::Next)
    })
}

/// Opens or resumes the task in the URL's fragment. The link stays in the URL, as a parameter would.
pub async fn read_link(task: SharedTask) -> Result<OpenRequest, Problems> {
    let request = request(&Options { script: None, ..url::options() }, Some(task)).await?;
    if let Some(start) = request.options.script.as_ref().filter(|_| exits::figure_task().is_some()) {
        exits::set_figure_task(Some(start.restarted().into()));
    }
    Ok(request.with_url(UrlChange::KeepLink))
}

async fn request(options: &Options, linked: Option<SharedTask>) -> Result<OpenRequest, Problems> {
    let run = match opening::embed_run(options) {
        Some(RunChoice::Own(run, _)) => Some(run),
        Some(_) => None,
        None => browser::last_run_of_tab().filter(browser::is_stored).or_else(saved_page_attempt::last),
    };
    let run = run.filter(|run| browser::storage_of(run).is_some_and(|storage| !is_remnant(&storage, run)));
    let stored = run.as_ref().and_then(|run| StoredTask::of(&Browser, run));
    Browser.visit().leave_url();
    let position = reload_position::take().or_else(|| TaskNote::read(&host_settings::get("position")?));
    let launch = match linked {
        Some(task) => {
            let url = format!("{DROPPED_PREFIX}{}", task.file_name());
            start(&url, task.script, options, stored.as_ref(), position)
        }
        None => start_or_resume(options, stored.as_ref(), position).await,
    };
    let mut request = match (launch, run) {
        (Ok(launch), run) => request_for(launch, run, options).await,
        // A script that cannot be fetched, as without a network, is not known to have changed.
        (Err(problems), Some(run))
            if !has_single_run(options)
                && stored.is_none()
                && problems.iter().all(|problem| problem.position.is_none()) =>
        {
            OpenRequest::new(RunSource::Saved(run))
        }
        (Err(problems), _) => return Err(problems),
    };
    let is_pinned = request.options.script.as_ref().is_some_and(|start| start.mode(options).is_pinned);
    exits::set_figure_task(is_pinned.then(start_again));
    request.options.autoplay = !options.paused;
    Ok(request.with_url(UrlChange::Keep))
}

/// Returns the request for `launch` on a page with this stored `run`.
async fn request_for(launch: Launch, run: Option<RunId>, options: &Options) -> OpenRequest {
    let fate = run.as_ref().and_then(|run| launch.fate_of(&Browser, run, options, url::history().is_some()));
    let mut request = OpenRequest::from(launch.beside_branches(&Browser));
    if fate == Some(StoredRun::Keep) {
        request.options.keep_replaced = KeepReplaced::Always;
    }
    let RunSource::New(setup) = request.source.clone() else { return request };
    request.source = match (fate.zip(run), has_single_run(options)) {
        (Some((StoredRun::Leave | StoredRun::Keep, _)), true) => RunSource::New(setup),
        (Some((StoredRun::Reopen, run)), false) => RunSource::Saved(run),
        (Some((StoredRun::Discard, run)), _) => {
            browser::discard_run(run).await;
            RunSource::UrlScript(setup)
        }
        _ => RunSource::UrlScript(setup),
    };
    request
}

/// Returns the request that opens the URL's task at its start, in place of the figure's run.
fn start_again() -> OpenRequest {
    open_at_start(Options { paused: false, ..url::options() })
}

/// Returns the request that opens the task of `options` at its start.
pub fn open_at_start(options: Options) -> OpenRequest {
    script_loading::request_after_fetch(async move || {
        start_or_resume(&options, None, None).await.map(OpenRequest::from)
    })
}

/// Resumes `stored` if that is the URL's task, and otherwise starts that task. A lesson starts at `position`, if there
/// is one.
async fn start_or_resume(
    options: &Options,
    stored: Option<&StoredTask>,
    position: Option<TaskNote>,
) -> Result<Launch, Problems> {
    let (url, script) = match &options.script {
        Some(ScriptSource::Url(url)) if url == RULES => {
            let resumed = stored.and_then(|stored| stored.resume_rules(&Browser, rules_start()));
            return Ok(resumed.unwrap_or_else(|| rules_start().into()));
        }
        Some(ScriptSource::Url(url)) => {
            if let Some(filter) = url.strip_prefix(PRACTICE) {
                let code = QuestionCode::load().await?;
                return Ok(question_generation::open_from_url(code, filter, options, stored).await);
            }
            let built_in = Lesson::at(url).map(Lesson::path).or_else(|| Some(ChallengeCard::at(url)?.path()));
            (url.as_str(), fetch_script(built_in.as_ref().unwrap_or(url)).await?)
        }
        Some(ScriptSource::Text(text)) if host_settings::is_in_element() => {
            ("", parse_authored(text.as_bytes())?)
        }
        // The link may have been posted, where its author cannot correct it.
        Some(ScriptSource::Text(text)) => {
            let script = parse_script(text)?;
            let missing_unit =
                parse_authored(text.as_bytes()).err().and_then(|problems| problems.into_iter().next());
            Browser
                .visit()
                .warning
                .replace(missing_unit.map(|problem| scripts::read_as_microseconds(&problem.message)));
            ("", script)
        }
        None => ("", parse_script("")?),
    };
    start(url, script, options, stored, position)
}

/// Starts or resumes `script`, which comes from `url` unless that is empty.
pub(super) fn start(
    url: &str,
    script: Script,
    options: &Options,
    stored: Option<&StoredTask>,
    position: Option<TaskNote>,
) -> Result<Launch, Problems> {
    if let Some(challenge) = Challenge::with_optional_goals(&script) {
        script_loading::check_length(&challenge)?;
        script_loading::check_figure(&challenge)?;
    }
    let launch = UrlScript { script, url }.launch(&Browser, options, stored, position);
    if let Placement::Replace(run) = &launch.run
        && launch.start.is_resumed
        && is_outdated(&Browser, run)
    {
        course_scope::leave_if_unowned(run);
    }
    Ok(launch)
}
