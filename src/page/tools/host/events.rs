//! The payloads of the embedding API's events and results.

use super::channel::Channel;
use crate::page::context::RunState;
use crate::page::learn::Score;
use raftglass_embed::event::{Event, EventKind};
use raftglass_embed::view::{View, ViolationView, Window, millis};
use raftglass_sim::{ENGINE, Happening, Violation, World};
use raftglass_text as text;
use raftglass_view::shell::event_follower::FollowedEvent;
use serde::Serialize;
use std::borrow::Cow;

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

/// The result of `state`.
#[derive(Serialize)]
pub struct State {
    #[serde(flatten)]
    view: View,
    playing: bool,
    /// How fast: virtual time by real time.
    speed: f64,
    /// Whether an earlier moment is shown than the one from which the run goes on.
    past: bool,
}

impl State {
    pub fn of(run: &RunState) -> State {
        State {
            view: View::of(run.session.world(), Window::DEFAULT),
            playing: run.playback.playing,
            speed: f64::from(run.playback.speed.millionths()) / 1e6,
            past: run.session.is_past(),
        }
    }
}

/// What was reached in a lesson, a challenge or exam questions.
#[derive(Serialize)]
pub struct ProgressEvent {
    /// `lesson`, `challenge` or `practice`.
    pub kind: &'static str,
    /// Its name in the list, or which questions were asked for; `null` for one from elsewhere, or any question.
    pub name: Option<Cow<'static, str>>,
    #[serde(flatten)]
    pub marks: Score,
}

#[derive(Clone, Copy, Serialize)]
pub struct MomentEvent {
    /// The virtual time in milliseconds.
    pub now: f64,
}

impl MomentEvent {
    pub fn of(run: &RunState) -> MomentEvent {
        MomentEvent { now: millis(run.session.now()) }
    }
}

/// Sends the event, if the API has one of its kind.
pub fn emit(channel: &Channel, event: FollowedEvent<'_>) {
    match event {
        FollowedEvent::Happened(happening) => {
            let what = EventKind::of(&happening.what);
            let name = match &what {
                EventKind::Leader { .. } => "leader",
                EventKind::Commit { counted: true, .. } => "commit",
                EventKind::Crash { .. } => "crash",
                _ => return,
            };
            channel.emit(name, &happened(happening, what));
        }
        FollowedEvent::Broken(violation) => channel.emit("violation", &broken(violation)),
    }
}

fn happened(happening: &Happening, what: EventKind) -> Event {
    let sentence = text::happening(&happening.what);
    Event {
        number: happening.number,
        at: millis(happening.at),
        step: happening.event,
        what,
        text: sentence.sentence,
        section: sentence.section,
    }
}

#[derive(Serialize)]
struct Broken {
    #[serde(flatten)]
    violation: ViolationView,
    text: String,
    section: &'static str,
}

fn broken(violation: &Violation) -> Broken {
    let sentence = text::violation(violation);
    Broken { violation: violation.into(), text: sentence.sentence, section: sentence.section }
}
