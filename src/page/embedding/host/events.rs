//! The payloads of the embedding API's events and results.

use super::channel::{Channel, Failure};
use crate::page::common::run_state::RunState;
use raftglass_embed::event::{Event, EventKind};
use raftglass_embed::view::{View, ViolationView, Window, millis};
use raftglass_run::Persistence;
use raftglass_sim::{ENGINE, Notification, Violation, World};
use raftglass_text as text;
use raftglass_view::embedding::host_page_events::FollowedEvent;
use raftglass_view::learn::host_events::HostEvent;
use serde::Serialize;

/// Payload of the `ready` event for the host page, and result of its calls `hello` and `reset`.
#[derive(Serialize)]
pub struct ReadyEvent {
    version: &'static str,
    engine: u32,
    servers: u8,
    seed: u64,
    /// The virtual time in milliseconds.
    now: f64,
}

impl ReadyEvent {
    pub fn of(world: &World) -> ReadyEvent {
        let setup = world.setup();
        ReadyEvent {
            version: env!("CARGO_PKG_VERSION"),
            engine: ENGINE,
            servers: setup.servers,
            seed: setup.seed,
            now: millis(world.now()),
        }
    }
}

/// The result of the host page's `state` call: the cluster's state and the playback settings.
#[derive(Serialize)]
pub struct State {
    #[serde(flatten)]
    view: View,
    playing: bool,
    /// Playback speed: virtual time divided by real time.
    speed: f64,
    /// Whether the page shows a moment in the past rather than the run's latest state.
    past: bool,
    /// Whether the run is in the browser's storage, and so survives a reload.
    saved: bool,
}

impl State {
    pub fn of(run: &RunState) -> State {
        State {
            view: View::of(run.session.world(), Window::DEFAULT),
            playing: run.playback.playing,
            speed: f64::from(run.playback.speed.millionths()) / 1e6,
            past: run.session.is_past(),
            saved: run.session.persistence() == Persistence::Saved,
        }
    }
}

/// Result of the host page's calls that return only the current virtual time.
#[derive(Clone, Copy, Serialize)]
pub struct TimeResult {
    /// The virtual time in milliseconds.
    pub now: f64,
}

impl TimeResult {
    pub fn of(run: &RunState) -> TimeResult {
        TimeResult { now: millis(run.session.now()) }
    }
}

/// Sends `event` to the host page if the API exposes events of its kind.
pub fn emit(channel: &Channel, event: FollowedEvent<'_>) {
    match event {
        FollowedEvent::Happened(notification) => {
            let kind = EventKind::of(&notification.what);
            let name = match &kind {
                EventKind::Leader { .. } => "leader",
                EventKind::Commit { counted: true, .. } => "commit",
                EventKind::Crash { .. } => "crash",
                _ => return,
            };
            channel.emit(name, &notification_event(notification, kind));
        }
        FollowedEvent::Broken(violation) => channel.emit("violation", &violation_event(violation)),
    }
}

pub fn emit_task_event(channel: &Channel, event: HostEvent) {
    match event {
        HostEvent::Answer(answer) => channel.emit("answer", &answer),
        HostEvent::Result(result) => channel.emit("result", &result),
        HostEvent::Expectation(expectation) => channel.emit("expectation", &expectation),
        HostEvent::Error { line, message } => {
            channel.emit("error", &Failure { message, line: Some(line), column: None })
        }
    }
}

fn notification_event(notification: &Notification, kind: EventKind) -> Event {
    let sentence = text::notification(&notification.what);
    Event {
        number: notification.number,
        at: millis(notification.at),
        step: notification.event,
        what: kind,
        text: sentence.sentence,
        section: sentence.section,
    }
}

/// Payload of the `violation` event for the host page: a violated safety property, its description and its
/// section of the paper.
#[derive(Serialize)]
struct ViolationEvent {
    #[serde(flatten)]
    violation: ViolationView,
    text: String,
    section: &'static str,
}

fn violation_event(violation: &Violation) -> ViolationEvent {
    let sentence = text::violation(violation);
    ViolationEvent { violation: violation.into(), text: sentence.sentence, section: sentence.section }
}
