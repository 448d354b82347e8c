//! Resumes the task of a saved run that is opened again.

use crate::page::context::RunState;
use crate::page::dom::address::options;
use crate::page::learn::{orders, progress_storage, question_orders};
use crate::page::message::Msg;
use crate::page::message::learning::TaskMsg;
use raftglass_run::{OpenResult, RunId};
use raftglass_script::script::Script;
use raftglass_sim::{Micros, Setup, Span, World};
use raftglass_text::challenges::ChallengeCard;
use raftglass_view::learn::progress::TaskNote;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

pub(super) fn resume_task(id: &RunId, run: &mut RunState) {
    let order = match progress_storage::open_task(id) {
        Some(TaskNote::Challenge(card)) => return reload_challenge(card, run.on),
        // If the URL asks for the Learn dialog, that stays open.
        _ if options().learn => return recover_if_abandoned(id, run),
        Some(TaskNote::Lesson(mark)) => orders::lesson(mark, None, Some(id.clone())),
        Some(TaskNote::Questions(series, length)) => question_orders::ask_again(series, length, id.clone()),
        _ => return recover_if_abandoned(id, run),
    };
    run.playback.playing = false;
    run.on.emit(order.into());
}

pub(super) fn reload_challenge(card: &'static ChallengeCard, on: &Callback<Msg>) {
    let on = on.clone();
    spawn_local(async move {
        // Without the challenge's file, the run is an ordinary one.
        if let Ok(posed) = orders::fetch_challenge(card).await {
            on.emit(TaskMsg::Pose(posed).into());
        }
    });
}

/// A resumed run without a task note may be an abandoned lesson or exam question, whose timers take a minute.
/// If it is, its cluster is restored.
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
            let led_here = |script: Script| script.is_prefix_of(mark.step, &record);
            found = found || orders::fetch_script(&mark.lesson.path()).await.is_ok_and(led_here);
        }
        if found {
            on.emit(TaskMsg::Recover(id).into());
        }
    });
}

/// Exam questions of all versions have this latency and disk time, and no other run has.
fn is_exam_question(world: &World) -> bool {
    let dials = world.dials();
    let always = |millis| Span::always(Micros::from_millis(millis));
    (dials.latency, dials.disk) == (always(10), always(2))
}
