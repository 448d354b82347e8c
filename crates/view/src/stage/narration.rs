//! Chooses the notification that the narration shows: the most important recent one, for long enough to be
//! read.

mod beat;
pub(crate) mod conclusion;
mod condition;
mod disks;
mod minority;
mod restart;
pub(super) mod retained;
mod statement;
mod status;
mod story;
mod stuck;
mod topic;
mod urgency;

pub use beat::{Beat, BeatView};
pub use status::Status;
pub use story::Story;
pub(super) use topic::Topic;
pub use topic::is_stop;

use super::reason::Reason;
use super::waiting;
use raftglass_raft::{Gated, Kind};
use raftglass_sim::{Action, Micros, Notification, NotificationKind, Server, World};
pub use raftglass_sim::{Weight, weight};
use raftglass_text::Sentence;
use raftglass_text::stage::statement::Statement;
use restart::Restart;
use retained::newest_first;
use story::reading_ms;

/// Returns the most important of the given notifications, preferring the newest on a tie. Ignores those that
/// are more than `max_age` older than the newest.
#[must_use]
pub fn weightiest<'a>(
    mut newest_first: impl Iterator<Item = &'a Notification>,
    max_age: Micros,
) -> Option<&'a Notification> {
    let newest = newest_first.next()?;
    let others = newest_first.take_while(|other| newest.at.since(other.at) <= max_age);
    let outweighs = |older: &Notification, newer: &Notification| {
        is_part_of(newer, older) || weight(&older.what) > weight(&newer.what)
    };
    Some(others.fold(newest, |one, other| if outweighs(other, one) { other } else { one }))
}

/// Time for which a sentence is shown before one of equal or lower importance may replace it, in
/// milliseconds.
const MIN_DISPLAY_MS: f64 = 900.0;

/// The age up to which an older but more important event is announced instead of the newest.
pub const LATELY: Micros = Micros::from_millis(100);

/// Selects the story that the sentence beside the cluster tells, and keeps it for long enough to be read.
#[derive(Clone, Debug, Default)]
pub struct Narrator {
    last_number: u64,
    current: Option<Story>,
    /// The beats of the last action, if that was a restart. Their sentence takes the place of `current`.
    pub(super) restart: Option<Restart>,
    /// The number of times that the sentence has changed.
    revision: u64,
    /// The story that is told next.
    next: Option<Story>,
    /// The story that is told after the current repair, unless something else happens first.
    postponed: Option<Story>,
    /// Whether `next` is a refusal that waits for the result of its election. It is told only if nobody wins.
    is_next_held: bool,
    /// Time for which the current sentence has been shown, in milliseconds of real time.
    shown_ms: f64,
    /// Time that the current sentence takes to read, in milliseconds.
    reading_ms: f64,
    /// Whether the current sentence has appeared during playback, rather than after a jump or a step.
    has_played: bool,
    /// The time of the latest event of each topic that can become a repetition.
    last_seen: [Option<Micros>; 9],
    /// The number of the run's actions when `last_seen` was cleared.
    actions: usize,
    /// Whether the last action has repaired the network, and that story has not ended yet.
    is_healing: bool,
    /// Whether a sentence has said that a minority cannot win, since the last fault or change of leader.
    has_explained_minority: bool,
    status: Option<Status>,
    /// Whether the reason why the cluster is stuck is left out, because it could answer a question.
    pub hides_causes: bool,
    /// Whether playback has the [automatic pace](super::pace). Only news is narrated then, and each sentence
    /// stays until it has been read.
    pub paced: bool,
}

impl Narrator {
    /// Returns the story that the sentence tells, or `None` if there is none or it tells a beat.
    #[must_use]
    pub fn story(&self) -> Option<&Story> {
        self.current.as_ref().filter(|_| self.beat_statement().is_none())
    }

    #[must_use]
    pub fn sentence(&self) -> Option<Sentence> {
        self.beat_statement().map(Statement::sentence).or_else(|| self.story().map(Story::sentence))
    }

    /// Returns a number that changes whenever the sentence or [`Narrator::status`] does.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Returns the beat of a restart that the sentence tells, if any.
    #[must_use]
    pub fn beat(&self) -> Option<BeatView> {
        self.restart.as_ref()?.view(self.shown_ms / self.reading_ms)
    }

    fn beat_statement(&self) -> Option<&Statement> {
        self.restart.as_ref()?.statement.as_ref()
    }

    #[must_use]
    pub fn current(&self) -> Option<&Notification> {
        self.story().map(|story| &story.notification)
    }

    /// Returns the number of the notification that is told last of those that have been heard.
    pub(super) fn latest_number(&self) -> Option<u64> {
        self.next.as_ref().or(self.current.as_ref()).map(|latest| latest.notification.number)
    }

    /// Returns the operands to draw with the sentence: while it is being read, and while it is about the present.
    #[must_use]
    pub fn reason(&self, world: &World) -> Option<Reason> {
        let is_being_read = self.has_played && self.shown_ms < self.reading_ms;
        if is_being_read { self.story()?.reason(world) } else { self.story()?.current_reason(world) }
    }

    /// Returns the time until the current sentence has been read, and the queued one, in milliseconds.
    #[must_use]
    pub fn unread_ms(&self) -> f64 {
        let queued = self.next.as_ref().filter(|_| !self.is_next_held);
        (self.reading_ms - self.shown_ms).max(0.0) + queued.map_or(0.0, Story::reading_ms)
    }

    /// Returns whether an event has occurred whose sentence is still to come.
    pub(super) fn is_behind(&self) -> bool {
        self.next.is_some() && !self.is_next_held
    }

    /// Clears the narration.
    pub fn forget(&mut self) {
        (self.current, self.next, self.restart) = (None, None, None);
        self.revision += 1;
    }

    /// Counts the sentence as read.
    pub fn hurry(&mut self) {
        self.shown_ms = self.shown_ms.max(self.reading_ms);
    }

    /// Discards the queued sentence, so that the current one stays until a new event occurs.
    pub fn stay(&mut self) {
        self.next = None;
    }

    /// Goes on to the queued sentence. Returns `false` if there is none.
    pub fn tell_next(&mut self) -> bool {
        self.next.take().map(|next| self.tell(next)).is_some()
    }

    fn tell(&mut self, story: Story) {
        self.restart.take_if(|restart| !restart.give_way());
        self.revision += 1;
        self.postponed.take_if(|_| !matches!(story.topic, Some(Topic::Rejection | Topic::Repaired)));
        // A fault or a change of leader may have changed the sides. A client's request has not.
        if matches!(story.topic, Some(Topic::Other | Topic::StepDown)) {
            self.has_explained_minority = false;
        }
        self.reading_ms = story.reading_ms();
        (self.current, self.shown_ms) = (Some(story), 0.0);
    }

    /// Updates the narration after `elapsed_ms` of real time. `running` is whether playback is on. Notifications that
    /// it `omits` are not told.
    ///
    /// During playback, a sentence stays for a minimum time unless a more important notification occurs.
    /// While paused and after a jump, the sentence is about the latest event.
    pub fn listen(
        &mut self,
        elapsed_ms: f64,
        running: bool,
        world: &World,
        omits: &dyn Fn(&Notification) -> bool,
    ) {
        let was_unread = self.shown_ms < self.reading_ms;
        self.shown_ms += elapsed_ms;
        let start = std::mem::replace(&mut self.last_number, world.notification_count());
        let has_events = start != self.last_number;
        let has_opened = start == 0;
        let has_stepped = has_events && !running;
        let has_acted = self.note_actions(world);

        if has_acted || has_stepped {
            self.end_beats(world);
        }
        if running && !has_opened {
            self.follow_playback(start, world, omits);
        } else {
            self.tell_latest(start, world, omits);
        }
        if has_acted {
            self.restart = restart_to_tell(world, running, has_opened);
        }
        // A restart that has just begun keeps its first beat, even if the sentence before it has been read.
        self.follow_restart(running && !has_acted && self.is_read(), world);

        if has_events || has_acted {
            self.keep_true(world);
            self.follow_status(world);
        }
        // An ending waits until all else has been read, so it can also become due in a frame without events.
        if running && (has_events || was_unread) {
            self.end_healing(world);
            self.explain_minority(world);
            self.tell_cause(world);
        }
    }

    /// Returns whether the run has got an action since the last call. After an action, each topic is news again.
    fn note_actions(&mut self, world: &World) -> bool {
        let actions = world.record().actions();
        if actions.len() == self.actions {
            return false;
        }
        self.actions = actions.len();
        self.last_seen = Default::default();
        self.postponed = None;
        self.is_healing = actions.last().is_some_and(|last| is_healing(&last.action));
        true
    }

    /// Stops telling a restart in beats.
    fn end_beats(&mut self, world: &World) {
        let had_sentence = self.beat_statement().is_some();
        self.restart = None;
        if !had_sentence {
            return;
        }
        self.revision += 1;
        self.hurry();
        // The sentence from before the beats must not return.
        if let Some(current) = &mut self.current {
            current.end(world);
        }
    }

    /// Tells that the servers agree again, once all else has been read. Playback does not wait for this sentence.
    fn end_healing(&mut self, world: &World) {
        if !self.is_healing || self.has_more_to_read() || waiting::requests(world).next().is_some() {
            return;
        }
        if let Some(ending) = conclusion::reunited(world)
            && let Some(story) = self.current.take()
        {
            self.is_healing = false;
            self.tell(Story { ending: Some(ending), ..story });
        }
    }

    /// Returns whether the current sentence is still being read, or another one is queued.
    fn has_more_to_read(&self) -> bool {
        self.shown_ms < self.reading_ms || self.next.is_some()
    }

    /// Replaces a sentence that is no longer true with the queued one, or else with its story's ending.
    fn keep_true(&mut self, world: &World) {
        let has_changed = self.current.as_mut().is_some_and(|current| current.update(world));
        self.next.take_if(|next| next.update(world) || next.has_ended());
        if let Some(ending) = self.story().filter(|_| has_changed).cloned() {
            let story = self.next.take().unwrap_or(ending);
            self.tell(story);
        }
    }

    fn is_read(&self) -> bool {
        self.shown_ms >= if self.paced { self.reading_ms } else { MIN_DISPLAY_MS }
    }

    fn follow_restart(&mut self, is_read: bool, world: &World) {
        let Some(restart) = &mut self.restart else { return };
        let (beat, before) = (restart.beat(), restart.statement.clone());
        restart.update(world, is_read, self.paced);
        self.revision += u64::from(restart.statement != before);
        let is_new = before.is_none() || restart.beat() != beat && restart.statement != before;
        if let Some(statement) = restart.statement.as_ref().filter(|_| is_new) {
            (self.next, self.shown_ms, self.reading_ms) = (None, 0.0, reading_ms(&statement.sentence()));
        }
    }

    /// Tells the latest event after the notification number `start` at once, as a pause or a jump needs it.
    fn tell_latest(&mut self, start: u64, world: &World, omits: &dyn Fn(&Notification) -> bool) {
        let mut stories = Story::latest(world, start, omits).into_iter();
        if let Some(first) = stories.next() {
            self.tell(first);
            self.explain_repeated_campaign(world);
            self.next = stories.next();
            self.has_played = false;
            return;
        }
        // Nothing is new, but playback may have left the sentence behind the picture. A second sentence about the
        // same event stays queued for the next step.
        let queued_event = self.next.as_ref().map(|next| next.notification.event);
        if queued_event != self.current().map(|current| current.event) {
            self.tell_next();
        }
    }

    /// Queues a story for the notifications after the number `start`, and goes on to it when it is due.
    fn follow_playback(&mut self, start: u64, world: &World, omits: &dyn Fn(&Notification) -> bool) {
        let told_before = self.current().map(|current| current.number);
        let fresh = newest_first(world, u64::MAX)
            .take_while(|fresh| fresh.number > start)
            .filter(|fresh| !omits(fresh));
        if self.paced {
            let fresh: Vec<&Notification> = fresh.collect();
            for notification in fresh.into_iter().rev() {
                self.hear_at_pace(notification, world);
            }
        } else {
            self.hear(fresh, world);
        }

        let is_repair_over = self.story().is_some_and(|story| story.topic == Some(Topic::Repaired));
        if is_repair_over && self.next.is_none() {
            self.next = self.postponed.take();
        }
        // A refusal in favour of a rival is no news if that rival wins, so it waits for the end of the vote.
        let next_topic = self.next.as_ref().and_then(|next| next.topic);
        self.is_next_held =
            self.paced && next_topic == Some(Topic::Refusal { has_rival: true }) && is_voting(world);

        if self.is_next_due() {
            self.tell_next();
        }
        self.has_played |= self.current().map(|current| current.number) != told_before;
    }

    /// Returns whether the queued story replaces the current one now.
    fn is_next_due(&self) -> bool {
        let Some(next) = &self.next else { return false };
        let Some(current) = &self.current else { return true };
        // At a fixed speed, the cluster does not wait for the reader, so more important news interrupts.
        if !self.paced && next.weight() > current.weight() {
            return true;
        }
        self.is_read() && !self.is_next_held
    }

    /// Queues the most important of the notifications of a frame at a fixed speed; the newest on a tie.
    fn hear<'a>(&mut self, newest_first: impl Iterator<Item = &'a Notification>, world: &World) {
        let mut best: Option<(Weight, &Notification)> = None;
        for fresh in newest_first.filter(|fresh| !self.is_futile(fresh, world)) {
            let own = Topic::of(fresh, world)
                .map_or_else(|| weight(&fresh.what), |topic| topic.weight(&fresh.what));
            if best.map_or(own > Weight::Routine, |(most, newer)| own > most || is_part_of(newer, fresh)) {
                best = Some((own, fresh));
            }
        }
        if let Some((_, best)) =
            best.filter(|(most, _)| self.next.as_ref().is_none_or(|next| *most >= next.weight()))
        {
            self.next = Some(Story::new(best, world));
        }
    }
}

/// Returns the beats of the run's last action, if that is a restart which the reader can follow from its start.
fn restart_to_tell(world: &World, running: bool, has_opened: bool) -> Option<Restart> {
    if running {
        return Restart::begin(world, Beat::PowerCut, has_opened);
    }
    // A paused picture already shows the restarted servers, and after a jump the restart may be long past.
    let has_just_happened = world.record().actions().last()?.after == world.events();
    if has_just_happened { Restart::begin(world, Beat::Boot, has_opened) } else { None }
}

/// Returns whether an action repairs the network.
pub(crate) fn is_healing(action: &Action) -> bool {
    matches!(action, Action::HealAll | Action::Heal { .. } | Action::Connect { .. })
}

/// Returns whether a notification is one of the restarts that the reload `whole` consists of. The reload says more.
fn is_part_of(notification: &Notification, whole: &Notification) -> bool {
    matches!(
        (&whole.what, &notification.what),
        (NotificationKind::Reloaded, NotificationKind::Started { .. })
    ) && whole.at == notification.at
}

/// Returns whether a request for a vote or its reply is on its way, or waits for a disk.
pub(super) fn is_voting(world: &World) -> bool {
    let in_flight = world.in_flight().filter(|flight| flight.held.is_none()).map(|flight| &flight.message);
    let waiting = world.servers().flat_map(Server::waiting).map(Gated::message);
    in_flight
        .chain(waiting)
        .any(|message| matches!(message.kind(), Kind::RequestVote | Kind::RequestVoteReply))
}

/// The short list of a run's most recent non-routine notifications.
#[derive(Clone, Copy, Debug)]
pub struct RecentEvents;

impl RecentEvents {
    /// Maximum number of events in the list.
    pub const LINES: usize = 14;

    /// Returns the most recent non-routine notifications, newest first.
    pub fn of(world: &World) -> impl Iterator<Item = &Notification> {
        world.notable().rev().take(RecentEvents::LINES)
    }
}

#[cfg(test)]
mod client_tests;
#[cfg(test)]
mod disk_tests;
#[cfg(test)]
mod oracle;
#[cfg(test)]
mod outcome_tests;
#[cfg(test)]
pub(super) mod playing;
#[cfg(test)]
mod rest_tests;
#[cfg(test)]
mod restart_tests;
#[cfg(test)]
mod sequence_tests;
#[cfg(test)]
mod shown_values;
#[cfg(test)]
mod story_tests;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod truth_tests;
