//! Resumes the lesson, challenge or exam question of a saved run that is opened again.

use crate::page::common::message::Msg;
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::run_state::RunState;
use crate::page::learn::task_resumption::StoredTask;
use crate::page::learn::{progress_storage, script_loading};
use raftglass_run::{OpenResult, RunId};
use raftglass_script::script::Script;
use raftglass_sim::{Micros, Setup, Span, World};
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_view::learn::task::TaskNote;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

/// Resumes the lesson, challenge or exam question that is stored with a run.
pub(super) fn resume_task(id: &RunId, run: &mut RunState) {
    let stored = StoredTask::of(id).filter(|stored| stored.is_open);
    if let Some(StoredTask { note: TaskNote::Challenge(Some(card)), .. }) = stored {
        return reload_challenge(card, run.on);
    }
    let Some(request) = stored.and_then(|stored| stored.resume(false)) else {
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
        for mark in progress_storage::progress().read_so_far() {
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
