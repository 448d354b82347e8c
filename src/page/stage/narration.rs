//! The narration: the sentence about the latest event, the marks of its reason, and the automatic pace.

mod sentence;

use super::logs::Overlay;
use super::reason::Subjects;
use crate::page::common::cached_view_models::Snapshot;
use crate::page::common::message::Msg;
use crate::page::common::run_state::Playback;
use crate::page::common::widgets::memoized_component::part;
use raftglass_raft::Term;
use raftglass_script::script::Detail;
use raftglass_sim::{Notification, NotificationKind, World};
use raftglass_text::Sentence;
use raftglass_text::learn::introduction::Moment;
use raftglass_view::common::views::ServerView;
use raftglass_view::learn::scene::{Phase, Scene};
use raftglass_view::learn::staging::is_staging;
use raftglass_view::stage::narration::{Narrator, Story, is_stop};
use raftglass_view::stage::pace::AutomaticPace;
use raftglass_view::stage::reason::{Part, Reason};
use raftglass_view::stage::service::{LostWrite, is_violation_news};
use sentence::{SentenceView, Words};
use std::rc::Rc;
use yew::{Callback, Html, html};

/// Maximum fixed speed at which reasons are drawn, in millionths of real time. Above it, the cluster is far ahead of
/// the sentence.
const MAX_SPEED: u32 = 100_000;

/// The narration of a run. Dynamic dispatch keeps its code out of the initial wasm module.
pub trait Narrate {
    /// Updates the sentence and the marks. Returns whether either has changed.
    fn refresh(&mut self, input: &Input) -> bool;

    /// Handles a request of the open run. Returns the result documented on its variant, or `false` if there is none.
    fn handle(&mut self, request: Request) -> bool;

    /// Returns the speed for a frame of `frame_ms` real time in millionths, or `None` unless the pace is automatic.
    fn speed(
        &mut self,
        world: &World,
        servers: &[ServerView],
        frame_ms: f64,
        reduced_motion: bool,
    ) -> Option<u32>;

    /// Returns the notification that the sentence is about.
    fn event(&self) -> Option<&Notification>;

    fn sentence(&self) -> Option<String>;

    fn marks(&self) -> &Marks;

    /// Renders the sentence, or else `wrong_answer`. `is_explained` is whether *Why?* is open.
    fn view(
        &self,
        snapshot: &Snapshot,
        wrong_answer: Option<&Rc<Sentence>>,
        is_explained: bool,
        on: &Callback<Msg>,
    ) -> Html;
}

/// The state of the open run that the narration depends on.
pub struct Input<'a> {
    pub world: &'a World,
    pub playback: Playback,
    /// Real time since the last refresh, in milliseconds.
    pub elapsed_ms: f64,
    /// Whether the introduction, a task or a script has a text of its own. These have their own speed.
    pub is_guided: bool,
    /// Whether the actions that set up a lesson are left out.
    pub omits_staging: bool,
    /// The picture of a task whose text takes the place of the sentence.
    pub scene: Option<&'a Scene>,
    /// Whether *Why?* is open, which keeps the marks.
    pub is_explained: bool,
    /// Whether the sentence is about something else, which has no marks.
    pub is_replaced: bool,
    /// The step of the introduction, which shows only the tally of its command and the beats of its reload.
    pub introduction: Option<Moment>,
    /// Whether the marks are updated even if nothing has happened.
    pub is_due: bool,
}

#[derive(Clone, Copy)]
pub enum Request<'a> {
    /// Virtual time has jumped.
    Reset,
    Retranslate,
    /// Nothing has happened for a while.
    Forget,
    /// The current sentence stays until a new event occurs.
    Stay,
    /// The reader has read the sentence.
    Hurry,
    /// Returns `true` if the latest event had another sentence, which is now shown.
    TellNext,
    /// Returns `true` if *Step* stops at a notification after the one with this number.
    HasStop(&'a World, u64),
    /// The pointer has entered or left words that name a part of the picture.
    PointAt(Option<Part>),
}

/// The narration's marks on the ring and in the logs.
#[derive(Default)]
pub struct Marks {
    pub subjects: Subjects,
    pub in_logs: Option<Overlay>,
    /// The contents of the slot below the logs.
    pub words: Html,
}

#[derive(Default)]
struct Narration {
    narrator: Narrator,
    pace: AutomaticPace,
    words: Option<Rc<Words>>,
    /// The narrator's revision from which `words` was made.
    revision: Option<u64>,
    /// The sentence about a lost write, which takes the place of `words`.
    loss: Option<Sentence>,
    marks: Marks,
    /// The number of notifications when the marks were updated.
    marked_at: u64,
    /// Whether a lesson plays towards its next text.
    is_transition: bool,
}

pub fn create() -> Box<dyn Narrate> {
    Box::<Narration>::default()
}

impl Narrate for Narration {
    fn refresh(&mut self, input: &Input) -> bool {
        let Input { world, playback, .. } = *input;
        self.narrator.paced =
            playback.automatic && !input.is_guided || input.introduction == Some(Moment::Restarted);
        let omits = |notification: &Notification| {
            input.omits_staging && is_staging(notification)
                || input.scene.is_some_and(|scene| scene.omits(notification))
        };
        let is_transition = input.scene.is_some_and(|scene| matches!(scene.phase, Phase::Transition(_)));
        if is_transition && !self.is_transition {
            self.narrator.forget();
        }
        self.is_transition = is_transition;
        let may_ask = input.is_guided && input.omits_staging;
        self.narrator.hides_causes =
            may_ask || is_transition || input.scene.is_some_and(|scene| scene.service.hides_conclusions);
        self.narrator.listen(input.elapsed_ms, playback.playing, world, &omits);
        let has_happened =
            std::mem::replace(&mut self.marked_at, world.notification_count()) != self.marked_at;
        let shows_beats =
            input.introduction.is_none_or(|moment| moment == Moment::Restarted) && input.scene.is_none();
        let beat = self.narrator.beat().filter(|_| shows_beats);
        let is_new = self.revision.replace(self.narrator.revision()) != self.revision;
        if !(is_new || has_happened || input.is_due || beat != self.marks.subjects.beat) {
            return false;
        }
        if is_new {
            self.words = self
                .narrator
                .sentence()
                .map(|sentence| Rc::new(Words::of(sentence, self.narrator.story(), world)));
        }
        let lost_writes = match input.scene {
            Some(scene) if scene.service.hides_conclusions => Vec::new(),
            _ if input.is_due => LostWrite::all(world),
            _ => self.marks.subjects.lost_writes.clone(),
        };
        self.loss = lost_writes.last().filter(|_| is_violation_news(world)).map(LostWrite::sentence);
        let subjects = Subjects {
            reason: self.reason(input).filter(|_| self.loss.is_none() || input.scene.is_some()).map(Rc::new),
            // Words that have disappeared get no event when the pointer leaves them.
            pointed: self.marks.subjects.pointed.filter(|_| !is_new),
            beat,
            lost_writes,
        };
        if is_new || subjects != self.marks.subjects {
            self.marks.words = subjects.words(world.members());
        }
        self.mark(subjects) || is_new
    }

    fn handle(&mut self, request: Request) -> bool {
        match request {
            Request::Reset => *self = Narration::default(),
            Request::Retranslate => self.revision = None,
            Request::Hurry => self.narrator.hurry(),
            Request::Forget => self.narrator.forget(),
            Request::Stay => self.narrator.stay(),
            Request::TellNext => return self.narrator.tell_next(),
            Request::HasStop(world, number) => return world.since(number).any(|fresh| is_stop(fresh, world)),
            Request::PointAt(pointed) => {
                return self.mark(Subjects { pointed, ..self.marks.subjects.clone() });
            }
        }
        false
    }

    fn speed(
        &mut self,
        world: &World,
        servers: &[ServerView],
        frame_ms: f64,
        reduced_motion: bool,
    ) -> Option<u32> {
        self.narrator.paced.then(|| self.pace.speed(world, servers, &self.narrator, frame_ms, reduced_motion))
    }

    fn event(&self) -> Option<&Notification> {
        self.narrator
            .story()
            .filter(|story| self.loss.is_none() && !story.has_ended())
            .map(|story| &story.notification)
    }

    fn sentence(&self) -> Option<String> {
        let event = self.narrator.story().filter(|_| self.is_transition).map(Story::event_sentence);
        Some(self.loss.clone().or(event).or_else(|| self.narrator.sentence())?.sentence)
    }

    fn marks(&self) -> &Marks {
        &self.marks
    }

    fn view(
        &self,
        snapshot: &Snapshot,
        wrong_answer: Option<&Rc<Sentence>>,
        is_explained: bool,
        on: &Callback<Msg>,
    ) -> Html {
        if self.is_transition {
            let story = self.narrator.story().filter(|story| !story.has_ended());
            return html! { <p class="narration">{ story.map(|story| story.event_sentence().sentence) }</p> };
        }
        let is_decision = |event: &Notification| {
            matches!(event.what, NotificationKind::Decided { .. } | NotificationKind::VoteRefused { .. })
        };
        let failure = wrong_answer.map(|sentence| &**sentence).or(self.loss.as_ref());
        let words = match failure {
            Some(sentence) => Some(Rc::new(Words::plain(sentence))),
            None => self.words.clone(),
        };
        part(SentenceView {
            classes: words.as_ref().map(|words| words.classes(snapshot)).unwrap_or_default(),
            words,
            is_wrong_answer: failure.is_some(),
            warning: self.narrator.status(),
            had_election: snapshot.term > Term::ZERO,
            reason_expanded: (wrong_answer.is_some() || self.event().is_some_and(is_decision))
                .then_some(is_explained),
            on: on.clone(),
        })
    }
}

impl Narration {
    fn reason(&self, input: &Input) -> Option<Reason> {
        let Input { world, playback, .. } = *input;
        match input.scene {
            _ if input.introduction.is_some() => Reason::of_latest_proposal(world),
            _ if input.is_replaced || playback.playing && playback.speed.millionths() > MAX_SPEED => None,
            Some(scene) if scene.is_playable => scene.reason.clone(),
            // A lesson chooses its marks, since they could give an answer away.
            Some(scene) if scene.forbidden.is_none() => {
                scene.details.contains(&Detail::Reason).then(|| Story::latest_reason(world))?
            }
            _ if input.is_explained => self.narrator.story()?.reason(world),
            _ => self.narrator.reason(world),
        }
    }

    /// Replaces the marks. Returns whether they have changed.
    fn mark(&mut self, subjects: Subjects) -> bool {
        let has_changed = subjects != self.marks.subjects;
        if has_changed {
            (self.marks.in_logs, self.marks.subjects) = (subjects.overlay(), subjects);
        }
        has_changed
    }
}
