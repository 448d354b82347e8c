//! Replays a part of a run, and records the page's view models for each frame.

use super::clip::{Clip, FPS, Refusal};
use super::interner::Interner;
use crate::common::views::{self, LinkState, LinkView, LogView, ServerView};
use crate::stage::message_icons::Glyph;
use crate::stage::moving;
use crate::stage::narration::Narrator;
use crate::stage::service::{LostWrite, Parts, ServiceView, current_wrong_answer, is_violation_news};
use raftglass_input::Pause;
use raftglass_raft::{ServerId, Term};
use raftglass_sim::{InFlight, Micros, Record, ReplayEnd, Violation, Weight, World, weight};
use raftglass_text::{self as text, Sentence};

/// Number of events that are replayed between two pauses: about a millisecond of work.
const EVENTS_PER_PIECE: u64 = 1_000;

/// The view models of all frames of a clip (the part of a run that is exported as an animated SVG).
pub struct Recording {
    pub frames: Vec<Frame>,
    /// The messages, in the order in which they were sent.
    pub flights: Vec<Flight>,
    /// Index of the frame shown for `prefers-reduced-motion`: the one in which the narration's most important
    /// sentence appears.
    pub still: usize,
}

/// The view models of one frame, except for the messages in flight.
pub struct Frame {
    pub servers: Vec<ServerView>,
    /// The remaining time of each server's timer, from 0 to [`moving::WHOLE`] (a full arc).
    pub timers: Vec<u64>,
    pub logs: Vec<LogView>,
    pub service: ServiceView,
    pub lost_writes: Vec<LostWrite>,
    /// The pairs of servers between which no message passes.
    pub cut_links: Vec<(ServerId, ServerId)>,
    pub leader: Option<(ServerId, Term)>,
    /// The sentence that narrates the latest notable event; `None` before the first.
    pub sentence: Option<Sentence>,
}

/// A message's movement across the frames of a clip.
pub struct Flight {
    pub glyph: Glyph,
    /// The zero-based indexes of sender and receiver among the servers.
    pub ends: (usize, usize),
    pub is_reply: bool,
    /// Label such as `+2` for the entries that the message carries besides its last one.
    pub weight: Option<String>,
    /// The entries that the message carries, which are drawn instead of its icon.
    pub cargo: Option<moving::Cargo>,
    /// Index of the first frame in which the message is visible.
    pub first: usize,
    /// For each frame from `first` on: the message's progress from 0 to 1, and its opacity in tenths.
    pub steps: Vec<(f64, u8)>,
}

impl Frame {
    /// Captures the current state of `world`.
    pub fn new(world: &World, sentence: Option<Sentence>) -> Frame {
        let leader = views::newest_leader(world);
        let leader_id = leader.map(|(leader, _)| leader);
        Frame {
            servers: views::on_the_ring(world).collect(),
            timers: world.servers().map(|server| moving::timer(world, server.id())).collect(),
            logs: world.servers().map(|server| LogView::new(server, world, leader_id)).collect(),
            service: ServiceView::of(world, Parts::USED),
            cut_links: (LinkView::all(world).iter())
                .filter(|link| [link.there, link.back] == [LinkState::Cut; 2])
                .map(|link| (link.one, link.other))
                .collect(),
            leader,
            lost_writes: LostWrite::all(world),
            sentence,
        }
    }

    pub fn sentence_or_default(&self) -> Sentence {
        self.sentence.clone().unwrap_or_else(|| Sentence::new("", text::NOTHING_YET.to_string()))
    }
}

/// Returns the sentence about a wrong answer, a lost write or a violation, which takes the place of the story. If the
/// picture `ends` here, it tells a violation of any age.
pub fn failure(world: &World, ends: bool) -> Option<Sentence> {
    current_wrong_answer(world).map(text::stage::service::wrong_answer).or_else(|| {
        let latest = Violation::gravest(world.violations()).filter(|_| ends || is_violation_news(world))?;
        Some(LostWrite::all(world).last().map_or_else(|| text::violation(latest), LostWrite::sentence))
    })
}

impl Flight {
    /// Captures a message in the first frame in which it is visible.
    pub fn new(flight: &InFlight, frame: usize, world: &World) -> Flight {
        Flight {
            glyph: Glyph::in_cluster(&flight.message, world),
            ends: (flight.message.from.position(), flight.message.to.position()),
            is_reply: !flight.message.kind().is_request(),
            weight: moving::weight(&flight.message),
            cargo: moving::cargo(&flight.message),
            first: frame,
            steps: vec![step(flight, world.now())],
        }
    }
}

fn step(flight: &InFlight, now: Micros) -> (f64, u8) {
    (moving::share(flight, now), moving::opacity(flight, now))
}

impl Recording {
    pub async fn new(
        mut world: World,
        record: &Record,
        clip: &Clip,
        pause: &mut impl Pause,
    ) -> Result<Recording, Refusal> {
        let mut recording = Recording { frames: Vec::new(), flights: Vec::new(), still: 0 };
        let (mut narrator, mut best, mut before) = (Narrator::default(), None, None);
        let mut flight_ids = Interner::default();
        let moments = clip.frames()?;
        for (number, &moment) in moments.iter().enumerate() {
            loop {
                pause(number, moments.len()).await;
                let replayed = record.advance_world(&mut world, ReplayEnd::Time(moment), EVENTS_PER_PIECE);
                if replayed.map_err(Refusal::Replay)? {
                    break;
                }
            }
            let known = narrator.current().map(|current| current.number);
            narrator.listen(1_000.0 / FPS as f64, true, &world, &|_| false);
            let current = narrator.current();
            if let Some(current) = current.filter(|current| known != Some(current.number)) {
                // Prefer a sentence that appears at once: after a delay the cluster may look different.
                let immediate = before.is_none_or(|before| before < current.at);
                let score: (Weight, bool) = (weight(&current.what), immediate);
                if best.is_none_or(|best| score >= best) {
                    (best, recording.still) = (Some(score), number);
                }
            }
            before = Some(moment);
            for flight in world.in_flight() {
                match recording.flights.get_mut(flight_ids.intern(flight.id)) {
                    Some(known) => known.steps.push(step(flight, world.now())),
                    None => recording.flights.push(Flight::new(flight, number, &world)),
                }
            }
            recording
                .frames
                .push(Frame::new(&world, failure(&world, moment == clip.to).or_else(|| narrator.sentence())));
        }
        if !world.violations().is_empty() {
            recording.still = recording.frames.len() - 1;
        }
        Ok(recording)
    }
}
