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
use raftglass_view::common::why::Card;
use raftglass_view::learn::scene::{Phase, Scene};
use raftglass_view::learn::staging::is_staging;
use raftglass_view::stage::narration::{Narrator, Story, is_stop};
use raftglass_view::stage::pace::AutomaticPace;
use raftglass_view::stage::reason::{PicturePart, Reason};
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

    /// Returns the cards of *Why?* for that notification.
    fn explanations(&self, world: &World) -> Vec<Card>;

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

impl Input<'_> {
    /// Returns whether playback waits for the sentences. The introduction leaves its reload to the narration.
    fn is_paced(&self) -> bool {
        let is_automatic = self.playback.automatic && !self.is_guided;
        is_automatic || self.introduction == Some(Moment::Restarted)
    }

    /// Returns whether the beats of a restart are drawn. They would not match the text of a task or of another step.
    fn shows_beats(&self) -> bool {
        self.scene.is_none() && matches!(self.introduction, None | Some(Moment::Restarted))
    }

    /// Returns whether an open question could be answered by what only an observer knows.
    fn hides_conclusions(&self) -> bool {
        self.scene.is_some_and(|scene| scene.service.hides_conclusions)
    }

    /// Returns whether a notification gets no sentence, because the task leaves it out.
    fn omits(&self, notification: &Notification) -> bool {
        let is_set_up = self.omits_staging && is_staging(notification);
        is_set_up || self.scene.is_some_and(|scene| scene.omits(notification))
    }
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
    PointAt(Option<PicturePart>),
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
        let world = input.world;
        self.listen(input);

        let is_new_sentence = self.revision != Some(self.narrator.revision());
        let has_new_events = self.marked_at != world.notification_count();
        let beat = if input.shows_beats() { self.narrator.beat() } else { None };
        let has_beat_moved = beat != self.marks.subjects.beat;
        // Most frames only move messages, and end here.
        if !(is_new_sentence || has_new_events || has_beat_moved || input.is_due) {
            return false;
        }
        self.revision = Some(self.narrator.revision());
        self.marked_at = world.notification_count();

        if is_new_sentence {
            let sentence = self.narrator.sentence();
            self.words = sentence.map(|sentence| Rc::new(Words::of(sentence, self.narrator.story(), world)));
        }
        let lost_writes = self.lost_writes(input);
        self.loss = match lost_writes.last() {
            Some(latest) if is_violation_news(world) => Some(latest.sentence()),
            _ => None,
        };
        let subjects = Subjects {
            reason: self.reason(input).map(Rc::new),
            // Words that have disappeared get no event when the pointer leaves them.
            pointed: if is_new_sentence { None } else { self.marks.subjects.pointed },
            beat,
            lost_writes,
        };
        if is_new_sentence || subjects != self.marks.subjects {
            self.marks.words = subjects.words(world.members());
        }
        let has_new_marks = self.mark(subjects);
        is_new_sentence || has_new_marks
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

    fn explanations(&self, world: &World) -> Vec<Card> {
        self.narrator.story().map(|story| story.explanations(world)).unwrap_or_default()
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
    /// Sets the narrator up for what the page shows, and passes it the time and the events since the last refresh.
    fn listen(&mut self, input: &Input) {
        let is_transition = input.scene.is_some_and(|scene| matches!(scene.phase, Phase::Transition(_)));
        // On the way to a lesson's next text, only what happens on that way is told.
        if is_transition && !self.is_transition {
            self.narrator.forget();
        }
        self.is_transition = is_transition;

        // A lesson or an exam question may ask why the cluster is stuck, now or in its next text.
        let may_ask = input.is_guided && input.omits_staging;
        self.narrator.hides_causes = may_ask || is_transition || input.hides_conclusions();
        self.narrator.paced = input.is_paced();
        let omits = |notification: &Notification| input.omits(notification);
        self.narrator.listen(input.elapsed_ms, input.playback.playing, input.world, &omits);
    }

    /// Returns the lost writes to mark. The search for them is too slow for every frame.
    fn lost_writes(&self, input: &Input) -> Vec<LostWrite> {
        if input.hides_conclusions() {
            Vec::new()
        } else if input.is_due {
            LostWrite::all(input.world)
        } else {
            self.marks.subjects.lost_writes.clone()
        }
    }

    /// Returns the reason to draw, which has to match the text that the reader sees.
    fn reason(&self, input: &Input) -> Option<Reason> {
        let Input { world, playback, .. } = *input;
        // The sentence about a lost write has no reason. A task keeps its own text, and so its marks.
        if self.loss.is_some() && input.scene.is_none() {
            return None;
        }
        if input.introduction.is_some() {
            return Reason::of_latest_proposal(world);
        }
        let is_too_fast = playback.playing && playback.speed.millionths() > MAX_SPEED;
        if input.is_replaced || is_too_fast {
            return None;
        }
        match input.scene {
            Some(figure) if figure.is_playable => figure.reason.clone(),
            // A lesson chooses its marks, since they could give an answer away.
            Some(lesson) if lesson.is_lesson() => {
                if lesson.details.contains(&Detail::Reason) {
                    Story::latest_reason(world)
                } else {
                    None
                }
            }
            // *Why?* keeps the marks of a decision that already lies in the past.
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
