//! Chooses the notification that the narration shows: the most important recent one, for long enough to be
//! read.

use raftglass_raft::Decision;
use raftglass_sim::{Micros, Notification, NotificationKind, World};
pub use raftglass_sim::{Weight, weight};
use std::mem::discriminant;

/// Returns whether stepping through the run should stop at a notification: an election, a vote, a crash, a
/// commit, or an action from outside.
#[must_use]
pub fn is_worth_telling(kind: &NotificationKind) -> bool {
    let vote = matches!(
        kind,
        NotificationKind::Decided { decision: Decision::GrantVote { .. } | Decision::RefuseVote { .. }, .. }
    );
    vote || weight(kind) >= Weight::News
}

/// Returns the most important of the given notifications, preferring the newest on a tie. Ignores those that
/// are more than `max_age` older than the newest.
#[must_use]
pub fn weightiest<'a>(
    mut newest_first: impl Iterator<Item = &'a Notification>,
    max_age: Micros,
) -> Option<&'a Notification> {
    let newest = newest_first.next()?;
    let others = newest_first.take_while(|other| newest.at.since(other.at) <= max_age);
    let outweighs = |older: &Notification, newer: &Notification| match (&older.what, &newer.what) {
        // A reload says more than the restarts that it consists of.
        (NotificationKind::Reloaded, NotificationKind::Started { .. }) if older.at == newer.at => true,
        (older, newer) => weight(older) > weight(newer),
    };
    Some(others.fold(newest, |one, other| if outweighs(other, one) { other } else { one }))
}

/// Selects the notification that the sentence above the cluster describes, and keeps it for long enough to be
/// read.
#[derive(Clone, Debug, Default)]
pub struct Narrator {
    last_number: u64,
    current: Option<Notification>,
    /// The most important notification since the one being narrated; the newest on a tie.
    next: Option<Notification>,
    /// Time for which the current sentence has been shown, in milliseconds of real time.
    shown_ms: f64,
    /// Time that the current sentence takes to read, in milliseconds.
    reading_ms: f64,
    /// Whether playback has the [automatic pace](super::pace). Only news is narrated then, and each sentence
    /// stays until it has been read.
    pub paced: bool,
}

/// Returns the time that the sentence about a notification takes to read, in milliseconds: about 300 words a
/// minute. It counts bytes, of which a Chinese character has three.
#[must_use]
pub fn reading_ms(kind: &NotificationKind) -> f64 {
    (700.0 + 35.0 * raftglass_text::notification(kind).sentence.len() as f64).min(4_200.0)
}

/// Time for which a sentence is shown before one of equal or lower importance may replace it, in
/// milliseconds.
const MIN_DISPLAY_MS: f64 = 900.0;

/// After a jump in time, an older but more important event is narrated instead of the newest if it is at most
/// this much older. The limit is needed because the cluster also retains much older notable events.
pub const LATELY: Micros = Micros::from_millis(100);

impl Narrator {
    #[must_use]
    pub fn current(&self) -> Option<&Notification> {
        self.current.as_ref()
    }

    /// Returns the time until the current sentence has been read, in milliseconds.
    #[must_use]
    pub fn unread_ms(&self) -> f64 {
        (self.reading_ms - self.shown_ms).max(0.0)
    }

    /// Returns whether a notification gets a sentence at the automatic pace.
    fn is_news(&self, kind: &NotificationKind) -> bool {
        let latest = self.next.as_ref().or(self.current.as_ref());
        match (latest.and_then(|latest| decision(&latest.what)), decision(kind)) {
            // A rival candidate can be seen on the ring.
            (Some(Decision::Campaign { term, .. }), Some(Decision::Campaign { term: rival, .. })) => {
                term != rival
            }
            // This is the new leader's no-op. The reason for its victory says more.
            (Some(Decision::BecomeLeader { .. }), Some(Decision::Commit { .. })) => false,
            _ => weight(kind) >= Weight::News,
        }
    }

    /// Returns whether playback should slow down, so that a notification does not occur before the current
    /// sentence has been read. A series of commits does not wait for each one's sentence.
    #[must_use]
    pub fn is_worth_waiting_for(&self, kind: &NotificationKind) -> bool {
        let current = self.current.as_ref().and_then(|current| decision(&current.what));
        let repeats = current.map(discriminant) == decision(kind).map(discriminant);
        self.is_news(kind) && (!repeats || matches!(current, Some(Decision::Campaign { .. })))
    }

    /// Clears the narration.
    pub fn forget(&mut self) {
        (self.current, self.next) = (None, None);
    }

    /// Discards the queued sentence, so that the current one stays until a new event occurs.
    pub fn stay(&mut self) {
        self.next = None;
    }

    /// Updates the narration after `elapsed_ms` of real time. `running` is whether playback is on, and
    /// `notable` yields the non-routine notifications so far, oldest first.
    ///
    /// During playback, a sentence stays for a minimum time unless a more important notification occurs.
    /// While paused, a new notification replaces it at once.
    pub fn listen<'a>(
        &mut self,
        elapsed_ms: f64,
        running: bool,
        notable: impl DoubleEndedIterator<Item = &'a Notification>,
    ) {
        self.shown_ms += elapsed_ms;
        let last_number = self.last_number;
        let fresh = notable.rev().take_while(|notification| notification.number > last_number);
        let mut newest = last_number;
        let fresh = fresh.inspect(|notification| newest = newest.max(notification.number));
        let is_paced = self.paced && running;
        let fresh = fresh.filter(|notification| !is_paced || self.is_news(&notification.what));
        let max_age = if last_number == 0 { LATELY } else { Micros(u64::MAX) };
        let weight_of = |notification: &Notification| weight(&notification.what);
        // At the automatic pace, the effect of the user's action is narrated at once.
        let is_urgent = |notification: &Notification| is_paced && decision(&notification.what).is_none();
        if let Some(fresh) = weightiest(fresh, max_age)
            && (!running
                || is_urgent(fresh)
                || self.next.as_ref().is_none_or(|next| weight_of(fresh) >= weight_of(next)))
        {
            self.next = Some(fresh.clone());
        }
        self.last_number = newest;
        let may_change = |next: &Notification| {
            let current = self.current.as_ref().map(weight_of);
            !running
                || is_urgent(next)
                || self.shown_ms >= if is_paced { self.reading_ms } else { MIN_DISPLAY_MS }
                || current.is_none_or(|current| !is_paced && weight_of(next) > current)
        };
        if let Some(next) = self.next.take_if(|next| may_change(next)) {
            self.reading_ms = reading_ms(&next.what);
            (self.current, self.shown_ms) = (Some(next), 0.0);
        }
    }
}

fn decision(kind: &NotificationKind) -> Option<&Decision> {
    match kind {
        NotificationKind::Decided { decision, .. } => Some(decision),
        _ => None,
    }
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
mod tests {
    use super::*;
    use raftglass_raft::{Decision, Index, Matched, ServerId, ServerSet, Term};
    use raftglass_sim::NotificationKind;

    fn notification(number: u64, what: NotificationKind) -> Notification {
        Notification { number, event: number, at: Micros(number), what }
    }

    fn decided(number: u64, decision: Decision) -> Notification {
        let server = ServerId::new(1).expect("a server");
        notification(number, NotificationKind::Decided { server, decision })
    }

    fn elected(number: u64) -> Notification {
        decided(number, Decision::BecomeLeader { term: Term(1), votes: ServerSet::up_to(3) })
    }

    fn commit(number: u64) -> Notification {
        let (stored_on, term) = (ServerSet::up_to(3), Term(1));
        let matched = Matched::new(stored_on, |_| Index(1));
        let (from, to) = (Index(0), Index(1));
        decided(number, Decision::Commit { from, to, stored_on, term, current: term, matched })
    }

    fn number(narrator: &Narrator) -> Option<u64> {
        narrator.current().map(|notification| notification.number)
    }

    #[test]
    fn sentence_stays_until_it_expires_or_is_outranked() {
        let mut narrator = Narrator::default();
        let mut notifications = vec![commit(1)];
        narrator.listen(16.0, true, notifications.iter());
        assert_eq!(number(&narrator), Some(1));
        notifications.push(commit(2));
        narrator.listen(16.0, true, notifications.iter());
        assert_eq!(number(&narrator), Some(1));
        narrator.listen(MIN_DISPLAY_MS, true, notifications.iter());
        assert_eq!(number(&narrator), Some(2));
        notifications.push(elected(3));
        narrator.listen(16.0, true, notifications.iter());
        assert_eq!(number(&narrator), Some(3));
    }

    #[test]
    fn latest_notification_is_shown_while_paused() {
        let mut narrator = Narrator::default();
        let mut notifications = vec![elected(1)];
        narrator.listen(0.0, false, notifications.iter());
        notifications.push(commit(2));
        narrator.listen(0.0, false, notifications.iter());
        assert_eq!(number(&narrator), Some(2));
    }

    #[test]
    fn pending_notification_is_shown_even_after_eviction() {
        let mut narrator = Narrator::default();
        narrator.listen(16.0, true, [elected(1)].iter());
        narrator.listen(16.0, true, [elected(1), elected(2), commit(3)].iter());
        assert_eq!(number(&narrator), Some(1));
        narrator.listen(MIN_DISPLAY_MS, true, [].iter());
        assert_eq!(number(&narrator), Some(2));
    }

    #[test]
    fn a_reload_is_narrated_instead_of_its_last_restart() {
        let mut world = World::new(raftglass_sim::Setup::new(1, 3)).expect("a world");
        world.act(raftglass_sim::Action::ReloadAll).expect("it is accepted");
        let narrated = weightiest(world.notable().rev(), LATELY).map(|narrated| &narrated.what);
        assert!(matches!(narrated, Some(NotificationKind::Reloaded)), "{narrated:?}");
    }
}
