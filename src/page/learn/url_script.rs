//! Creates the request that opens the script or task in the page's URL: on a visit, after a reload, and after
//! *Back* or *Forward*.
//!
//! A task resumes at its position. Any other stored run is reopened, unless its script has changed. In that case
//! the new run takes its place, and it is kept only if the user has acted in it.

use super::practice::question_code::QuestionCode;
use super::practice::question_generation;
use super::script_loading::{self, Problems, challenge_start, fetch_script, parse_script};
use super::script_origin::{self, has_user_actions, is_outdated};
use super::task_resumption::{self, StoredTask};
use super::{dropped_lesson, figure_task, progress_storage, reload_position, saved_page_attempt};
use crate::page::common::browser::{self, Area, KeepReplaced, RunChoice, course_scope, host_settings};
use crate::page::common::dom::{single_file, site_file, url};
use crate::page::common::message::exits;
use crate::page::common::message::open_request::{
    Fetching, OpenRequest, OpenStepResult, RunSource, UrlChange,
};
use crate::page::common::message::script_start::{
    CustomLesson, LoadedChallenge, ScriptStart, Task, has_questions,
};
use crate::page::common::opening;
use raftglass_embed::{Options, PRACTICE, RULES, SCRIPT_END, ScriptSource};
use raftglass_run::RunId;
use raftglass_run::student_result::name_of_file;
use raftglass_script::script::{Challenge, Script};
use raftglass_sim::Micros;
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_text::learn::lessons::Lesson;
use raftglass_view::learn::lesson_bookmark::Bookmark;
use raftglass_view::learn::task::TaskNote;
use std::rc::Rc;

/// Loads the script or task that the URL's options name.
pub fn read(options: &Options) -> Fetching {
    let options = options.clone();
    Box::pin(async move {
        request(&options)
            .await
            .inspect_err(|_| site_file::report_failure())
            .map_or_else(OpenStepResult::Aborted, OpenStepResult::Next)
    })
}

async fn request(options: &Options) -> Result<OpenRequest, Problems> {
    let (run, embed_area) = match opening::embed_run(options) {
        Some(RunChoice::Own(run, area)) => (Some(run), Some(area)),
        Some(_) => (None, None),
        None => {
            (browser::last_run_of_tab().filter(browser::is_stored).or_else(saved_page_attempt::last), None)
        }
    };
    let run = run.filter(browser::is_stored);
    let stored = run.as_ref().and_then(StoredTask::of);
    script_origin::set_url_script(None);
    let position = reload_position::take().or_else(|| TaskNote::read(&host_settings::get("position")?));
    let mut request = match (start_or_resume(options, stored.as_ref(), position).await, &run) {
        (Ok(request), _) => request,
        // A script that cannot be fetched, as without a network, is not known to have changed.
        (Err(problems), Some(run))
            if embed_area.is_none()
                && stored.is_none()
                && problems.iter().all(|problem| problem.position.is_none()) =>
        {
            OpenRequest::new(RunSource::Saved(run.clone()))
        }
        (Err(problems), _) => return Err(problems),
    };
    // A task that resumes may have to fetch its script first.
    let is_task = request.options.script.as_deref().map_or(stored.is_some(), figure_task::is_task);
    exits::set_figure_task(is_task.then(start_again));
    if let (RunSource::New(setup), Some(start)) = (request.source.clone(), request.options.script.clone()) {
        request.source = RunSource::UrlScript(setup.clone());
        match (run, embed_area) {
            (Some(run), Some(area)) if start.task.is_none() && stored.is_none() && is_outdated(&run) => {
                request.source = RunSource::New(setup);
                if has_user_actions(&run, area) {
                    request.options.keep_replaced = KeepReplaced::Always;
                }
            }
            (Some(run), Some(_)) if replaces(&run, &start) => request.source = RunSource::New(setup),
            // The tab may also show a run of another script, which the user has opened from the list.
            (Some(run), None) if script_origin::was_edited(&run) => {
                // Any reload replays a lesson, and keeps only the actions in its branches.
                let is_lesson = stored
                    .is_some_and(|stored| stored.is_open && matches!(stored.note, TaskNote::OwnLesson(..)));
                if !is_lesson && has_user_actions(&run, Area::Local) {
                    request.options.keep_replaced = KeepReplaced::Always;
                } else {
                    browser::discard_run(run).await;
                }
            }
            (Some(run), None) if !always_shows_task(&start) => request.source = RunSource::Saved(run),
            _ => {}
        }
    }
    request.options.autoplay = !options.paused;
    Ok(task_resumption::beside_branches(request).with_url(UrlChange::Keep))
}

/// Returns the request that opens the URL's task at its start, in place of the figure's run.
fn start_again() -> OpenRequest {
    open_at_start(Options { paused: false, ..url::options() })
}

/// Returns the request that opens the task of `options` at its start.
pub fn open_at_start(options: Options) -> OpenRequest {
    script_loading::request_after_fetch(Box::new(move || {
        let options = options.clone();
        Box::pin(async move { start_or_resume(&options, None, None).await })
    }))
}

/// Returns whether the URL's task replaces the stored run of an embedded page, which holds no position in
/// that task.
fn replaces(run: &RunId, start: &ScriptStart) -> bool {
    // An iframe's URL does not change when the user goes on to another task, which then resumes by itself.
    let is_in_other_task = url::history().is_none() && progress_storage::open_task(run).is_some();
    always_shows_task(start) && (!is_in_other_task || !url::shows_exits())
}

/// Returns whether the URL's task opens again after it has ended or was closed. Otherwise the stored cluster
/// continues.
fn always_shows_task(start: &ScriptStart) -> bool {
    match &start.task {
        None => false,
        _ if !url::shows_exits() => true,
        Some(Task::Lesson(_)) => start.at != SCRIPT_END,
        Some(Task::CustomLesson(custom)) => custom.recovers && start.at != SCRIPT_END,
        Some(_) => true,
    }
}

/// Returns the request that resumes `stored` if that is the URL's task, and otherwise the request for a new
/// run. A lesson starts at `position`, if there is one.
async fn start_or_resume(
    options: &Options,
    stored: Option<&StoredTask>,
    position: Option<TaskNote>,
) -> Result<OpenRequest, Problems> {
    let (url, script) = match &options.script {
        Some(ScriptSource::Url(url)) if url == RULES => {
            let resumed = stored.and_then(StoredTask::resume_rules);
            return Ok(resumed.unwrap_or_else(script_loading::open_rules));
        }
        Some(ScriptSource::Url(url)) => {
            if let Some(filter) = url.strip_prefix(PRACTICE) {
                let code = QuestionCode::load().await?;
                return Ok(question_generation::open_from_url(code, filter, options, stored).await);
            }
            let built_in = Lesson::at(url).map(Lesson::path).or_else(|| Some(ChallengeCard::at(url)?.path()));
            (url.as_str(), fetch_script(built_in.as_ref().unwrap_or(url)).await?)
        }
        Some(ScriptSource::Text(text)) => ("", parse_script(text)?),
        None => ("", parse_script("")?),
    };
    start(url, script, options, stored, position)
}

/// Returns the request that starts or resumes `script`, which comes from `url` unless that is empty.
pub(super) fn start(
    url: &str,
    script: Script,
    options: &Options,
    stored: Option<&StoredTask>,
    position: Option<TaskNote>,
) -> Result<OpenRequest, Problems> {
    let script = Rc::new(script);
    script_origin::set_url_script(Some(script.clone()));
    // An author who reloads an edited script sees it from its beginning. A course's students keep their place.
    let stored = stored.filter(|stored| options.persist.is_some() || !is_outdated(&stored.run));
    if let Some(challenge) = Challenge::of(&script) {
        script_loading::check_length(&challenge)?;
        let loaded = Rc::new(LoadedChallenge { challenge, card: ChallengeCard::at(url) });
        let resumed = stored.and_then(|stored| stored.resume_challenge(&loaded));
        return Ok(resumed.unwrap_or_else(|| challenge_start(loaded, None).into_request()));
    }
    let lesson = Lesson::at(url);
    let file = name_of_file(url).map(Rc::from);
    let is_dropped = dropped_lesson::name_in(url).is_some() || single_file::is_packed_script(url);
    let custom = CustomLesson { file, resume_at: None, recovers: !url.is_empty(), is_dropped };
    let mut start = ScriptStart {
        at: options.at.unwrap_or(Micros::ZERO),
        autoplay: !options.paused,
        shows_panel: options.panels.is_none() && lesson.is_none() && !is_dropped,
        task: match lesson {
            Some(lesson) => Some(Task::Lesson(Bookmark::at(lesson, 0))),
            None => (is_dropped || has_questions(&script)).then_some(Task::CustomLesson(custom)),
        },
        ..ScriptStart::new(script, None)
    };
    let stored = stored.filter(|stored| stored.is_open || always_shows_task(&start));
    let resumed = stored.filter(|stored| resume_at(&mut start, &stored.note));
    if let Some(stored) = resumed.filter(|stored| is_outdated(&stored.run)) {
        course_scope::leave_if_unowned(&stored.run);
    }
    if let Some(position) = position {
        resume_at(&mut start, &position);
    }
    Ok(start.into_request().replacing(resumed.map(|stored| stored.run.clone())))
}

/// Makes a lesson start at `position`. Returns `false` if that belongs to another task.
fn resume_at(start: &mut ScriptStart, position: &TaskNote) -> bool {
    match (&mut start.task, position) {
        (Some(Task::Lesson(first)), TaskNote::Lesson(mark)) if first.lesson == mark.lesson => {
            first.clone_from(mark)
        }
        (Some(Task::CustomLesson(custom)), TaskNote::OwnLesson(step, answers)) => {
            custom.resume_at = Some((*step, answers.clone()));
        }
        _ => return false,
    }
    start.is_resumed = true;
    true
}
