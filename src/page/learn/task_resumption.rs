//! Fetches the files that a stored task needs, and creates the request that resumes it.

use super::practice::question_code::QuestionCode;
use super::practice::question_generation;
use super::progress_storage;
use super::script_loading::{self, Problems};
use crate::page::common::browser::task_runs::{Browser, new_task_run_id};
use crate::page::common::browser::{self, Locked};
use crate::page::common::message::Msg;
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::message::open_request::{OpenRequest, RunSource, UrlChange};
use crate::page::common::run_state::RunState;
use raftglass_run::{OpenResult, RunId, duplicate};
use raftglass_script::script::Script;
use raftglass_sim::{Micros, Setup, Span, World};
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_view::learn::half_done;
use raftglass_view::learn::platform::RunNotes as _;
use raftglass_view::learn::resumption::StoredTask;
use raftglass_view::learn::script_start::{Launch, ScriptStart};
use raftglass_view::learn::task::TaskNote;
use raftglass_view::share::run_name::COPY_KEY;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

/// Returns the request that opens a saved run, and resumes its task in a new history entry.
pub fn open_saved(run: &RunId) -> OpenRequest {
    let resumed =
        StoredTask::of(&Browser, run).filter(|stored| stored.is_open).and_then(|stored| resume(stored, true));
    resumed.unwrap_or_else(|| OpenRequest::new(RunSource::Saved(run.clone())))
}

/// Returns the request that resumes a task, in a new history entry if `push` is set. Returns `None` for a custom
/// task, whose script only its URL names.
fn resume(stored: StoredTask, push: bool) -> Option<OpenRequest> {
    if let TaskNote::OwnLesson(..) | TaskNote::Challenge(None) | TaskNote::Solution(None, _) = stored.note {
        return None;
    }
    Some(script_loading::request_after_fetch(async move || request(stored.clone(), push).await))
}

/// Returns the request that continues a half-done quiz or challenge, in a new history entry if `push` is set.
pub fn continue_attempt(attempt: StoredTask, push: bool) -> OpenRequest {
    script_loading::request_after_fetch(async move || {
        request(copy_if_open_elsewhere(&attempt.run).await.unwrap_or_else(|| attempt.clone()), push).await
    })
}

/// Copies an attempt that another tab has open, and makes the copy its task's place.
async fn copy_if_open_elsewhere(run: &RunId) -> Option<StoredTask> {
    let mut storage = browser::storage_of(run)?;
    let Locked::Elsewhere = browser::lock(run, &storage).await else { return None };
    let copy = new_task_run_id();
    // In a full storage, the page instead waits for the other tab.
    duplicate(&mut storage, run, &copy).ok()?;
    Browser.set_note(&copy, COPY_KEY, "1");
    half_done::set_attempt(&Browser, &copy);
    StoredTask::of(&Browser, &copy)
}

async fn request(stored: StoredTask, push: bool) -> Result<OpenRequest, Problems> {
    let launch = load(&stored).await?.ok_or_else(Vec::new)?.beside_branches(&Browser);
    let url = launch.start.task.as_ref().map_or(UrlChange::Keep, UrlChange::for_task);
    let request = OpenRequest::from(launch).with_url(url);
    Ok(if push { request } else { request.in_current_entry() })
}

async fn load(stored: &StoredTask) -> Result<Option<Launch>, Problems> {
    Ok(match &stored.note {
        TaskNote::Lesson(mark) => Some(stored.replay(ScriptStart {
            is_resumed: true,
            ..script_loading::fetch_lesson(mark.clone(), None).await?
        })),
        TaskNote::Challenge(Some(card)) | TaskNote::Solution(Some(card), _) => {
            stored.resume_challenge(&script_loading::fetch_challenge(card).await?)
        }
        TaskNote::Questions(..) => {
            question_generation::resume(QuestionCode::load().await?, stored, None).await
        }
        _ => stored.resume_rules(&Browser, script_loading::rules_start()),
    })
}

/// Resumes the lesson, challenge or exam question that is stored with a run.
pub(super) fn resume_task(id: &RunId, run: &mut RunState) {
    let stored = StoredTask::of(&Browser, id).filter(|stored| stored.is_open);
    if let Some(StoredTask { note: TaskNote::Challenge(Some(card)), .. }) = stored {
        return reload_challenge(card, run.on);
    }
    let Some(request) = stored.and_then(|stored| resume(stored, false)) else {
        return recover_if_abandoned(id, run);
    };
    run.playback.playing = false;
    run.on.emit(request.into());
}

/// Fetches a built-in challenge again, and sends it to the open run.
pub(super) fn reload_challenge(card: &'static ChallengeCard, on: &Callback<Msg>) {
    let on = on.clone();
    spawn_local(async move {
        // Without the challenge's file, the run is an ordinary one.
        if let Ok(loaded) = script_loading::fetch_challenge(card).await {
            on.emit(TaskMsg::ChallengeFetched(loaded).into());
        }
    });
}

/// Restores normal operation if a reopened run without stored metadata is an abandoned lesson or exam
/// question, whose election timeouts take a minute.
fn recover_if_abandoned(id: &RunId, run: &RunState) {
    let world = run.session.world();
    if *run.session.open_result() != OpenResult::Resumed
        || world.dials().election_timeout.min < Setup::MAX_DURATION
    {
        return;
    }
    let (id, record, on) = (id.clone(), world.record().clone(), run.on.clone());
    let mut found = is_exam_question(world);
    spawn_local(async move {
        for mark in progress_storage::status().progress.read_so_far() {
            let produced_record = |script: Script| script.resembles_start_of(mark.step, &record);
            found =
                found || script_loading::fetch_script(&mark.lesson.path()).await.is_ok_and(produced_record);
        }
        if found {
            on.emit(TaskMsg::Recover(id).into());
        }
    });
}

/// Returns whether a run is an exam question, recognized by a latency of exactly 10 ms and a disk time of
/// exactly 2 ms. The exam questions of all versions have these, and no other runs.
fn is_exam_question(world: &World) -> bool {
    let dials = world.dials();
    let always = |millis| Span::always(Micros::from_millis(millis));
    (dials.latency, dials.disk) == (always(10), always(2))
}
