//! The subject of one sentence: a notification, with the reason for it.

use super::retained::newest_first;
use super::topic::Topic;
use super::{conclusion, is_part_of, statement};
use crate::common::why::Card;
use crate::stage::reason::{Operands, Reason};
use raftglass_raft::{Decision, Index, Payload, ServerId};
use raftglass_sim::facts::Availability;
use raftglass_sim::{ClientStep, Micros, Notification, NotificationKind, Weight, World, weight};
use raftglass_text::stage::statement::Statement;
use raftglass_text::{self as text, Sentence};

/// The age up to which a decision is a part of the moment on the screen: about a round trip and a heartbeat.
const MAX_AGE: Micros = Micros::from_millis(60);

/// Minimum real time from a candidacy to its result, in milliseconds, so that the votes can be followed.
const MIN_ELECTION_MS: f64 = 3_050.0;

/// The subject of one sentence.
#[derive(Clone, Debug)]
pub struct Story {
    pub notification: Notification,
    pub(in crate::stage) topic: Option<Topic>,
    /// The reason as it was when the story began. The sentence is made from it.
    pub(super) first_reason: Option<Reason>,
    pub(super) statement: Option<Statement>,
    /// The observer's conclusion from the event, which is told instead of it.
    pub(super) conclusion: Option<Statement>,
    /// The statement that replaces the sentence once that is no longer true.
    pub(super) ending: Option<Statement>,
}

impl Story {
    #[must_use]
    pub fn new(notification: &Notification, world: &World) -> Story {
        let (topic, first_reason) = (Topic::of(notification, world), Reason::of(notification, world));
        let statement = statement::of(notification, world);
        let mut story = Story {
            notification: notification.clone(),
            topic,
            first_reason,
            statement,
            conclusion: None,
            ending: None,
        };
        story.conclusion = conclusion::of(&story, world);
        story.update(world);
        story
    }

    /// Returns the story of the first entries that a restarted server gets from its leader.
    pub(super) fn of_catching_up(notification: &Notification, world: &World) -> Story {
        let mut story = Story::new(notification, world);
        if let NotificationKind::Decided { server, decision } = notification.what
            && let Decision::AcceptEntries { leader, matched, new_entries, .. } = decision
            && story.topic != Some(Topic::SkippedCheck)
        {
            let from = Index(matched.0.saturating_sub(new_entries as u64)).next();
            story.topic = Some(Topic::Repaired);
            story.statement = Some(Statement::GetsMissed { server, leader, from, to: matched });
            story.first_reason.take_if(|reason| matches!(reason.operands, Operands::Unsaved(_)));
        }
        story
    }

    /// Keeps the sentence true in `world`. Returns whether it has changed.
    pub(super) fn update(&mut self, world: &World) -> bool {
        let ending = (self.has_ended() || !self.holds(world)).then(|| self.ending(world));
        std::mem::replace(&mut self.ending, ending) != self.ending
    }

    /// Goes on to the ending, unless the sentence describes a restart that is still incomplete.
    pub(super) fn end(&mut self, world: &World) {
        if !matches!(self.statement, Some(Statement::DiskRead { .. } | Statement::EmptyDisks { .. })) {
            self.ending = Some(self.ending(world));
        }
    }

    /// Returns whether the sentence tells the story's ending instead of its notification.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.ending.is_some()
    }

    /// Returns the story of the moment that `world` is in, or `None` if nothing notable is retained.
    #[must_use]
    pub fn of_moment(world: &World) -> Option<Story> {
        Story::latest(world, 0, &|_| false).into_iter().next()
    }

    /// Returns the stories of the latest event that has any, after the notification number `start`, in the order in
    /// which they are told. A detail is told only if it has just happened, or if there is nothing else.
    pub(super) fn latest(world: &World, start: u64, omits: &dyn Fn(&Notification) -> bool) -> Vec<Story> {
        let fresh = || {
            newest_first(world, u64::MAX)
                .take_while(|fresh| fresh.number > start)
                .filter(|fresh| !omits(fresh))
        };
        let is_told = |notification: &&Notification| {
            let age = world.now().since(notification.at);
            // What follows a victory says less than the victory, once it is over.
            match Topic::of(notification, world) {
                Some(Topic::Vote | Topic::Refusal { has_rival: true }) => age <= MAX_AGE,
                topic => topic.is_some() && (age == Micros::ZERO || !commits_noop(notification, world)),
            }
        };
        let mut told = fresh().filter(is_told).peekable();
        let detail = fresh().find(|fresh| fresh.is_notable());
        let newest = told.peek().copied();
        let Some(newest) = newest
            .filter(|told| told.at == world.now() || detail.is_none_or(|detail| detail.at < world.now()))
        else {
            return detail.map(|detail| Story::new(detail, world)).into_iter().collect();
        };
        let mut stories = vec![Story::new(newest, world)];
        for earlier in told.take_while(|earlier| (earlier.at, earlier.event) == (newest.at, newest.event)) {
            match (&earlier.what, &newest.what) {
                _ if is_part_of(newest, earlier) => stories = vec![Story::new(earlier, world)],
                // A leader steps down before it answers the message.
                (
                    NotificationKind::Decided { decision: Decision::AdoptTerm { .. }, .. },
                    NotificationKind::Decided { .. },
                ) => {
                    stories.insert(0, Story::new(earlier, world));
                }
                _ => {}
            }
        }
        stories
    }

    /// Returns the reason for the latest decision that still has one to draw, however long ago it was made.
    #[must_use]
    pub fn latest_reason(world: &World) -> Option<Reason> {
        let is_told = |notification: &&Notification| match notification.what {
            // A detail, unless the run has stopped at it.
            NotificationKind::Decided { decision: Decision::RefuseStaleTerm { .. }, .. } => {
                notification.event == world.events()
            }
            _ => Topic::of(notification, world).is_some(),
        };
        let told = newest_first(world, u64::MAX).filter(is_told);
        told.filter_map(|notification| Reason::of(notification, world)).next()
    }

    /// Returns the statement that [`Story::sentence`] tells, if it tells one.
    pub(super) fn told_statement(&self) -> Option<&Statement> {
        self.ending.as_ref().or(self.conclusion.as_ref()).or(self.statement.as_ref())
    }

    #[must_use]
    pub fn sentence(&self) -> Sentence {
        let conclusion = self.conclusion.as_ref().filter(|_| !self.has_ended());
        conclusion.map_or_else(|| self.event_sentence(), Statement::sentence)
    }

    /// Returns the sentence without the observer's conclusion, which could answer a lesson's question.
    #[must_use]
    pub fn event_sentence(&self) -> Sentence {
        if let Some(statement) = self.ending.as_ref().or(self.statement.as_ref()) {
            return statement.sentence();
        }
        let what = &self.notification.what;
        let own = match (what, &self.first_reason) {
            // The sentence and *Why?* are about this rejection, while the marks follow the later ones.
            (
                NotificationKind::Decided { server, decision: decision @ Decision::RefuseEntries { .. } },
                _,
            ) => Reason::of_decision(*server, decision).and_then(|reason| reason.sentence()),
            (NotificationKind::Decided { decision: Decision::BackUp { .. }, .. }, _) => None,
            (NotificationKind::Decided { server, decision: Decision::Commit { from, to, .. } }, _) => {
                Some(text::stage::reason::commits(*server, from.next(), *to))
            }
            (_, reason) => reason.as_ref().and_then(Reason::sentence),
        };
        own.unwrap_or_else(|| text::notification(what))
    }

    /// Returns the cards of *Why?*, one for each claim of the sentence. That of an outdated leader comes first.
    #[must_use]
    pub fn explanations(&self, world: &World) -> Vec<Card> {
        let mut cards = Vec::new();
        if let Some(&Statement::TwoLeaders { old, .. }) = self.told_statement() {
            let reached = Availability::of(world).reached_by(old).len();
            cards.push(Card::of_cut_off_leader(old, reached, world.members().majority()));
        }
        cards.extend(Card::of(&self.notification.what));
        cards
    }

    /// Returns the operands as they are in `world`, or `None` if there are none to draw.
    #[must_use]
    pub fn reason(&self, world: &World) -> Option<Reason> {
        let first = self.first_reason.as_ref().filter(|_| !self.has_ended())?;
        match first.operands {
            // What a server started with stays true.
            Operands::Restart { .. } => world.server(first.server)?.raft().map(|_| first.clone()),
            // A reason that has become another one no longer belongs to the sentence.
            _ => Reason::of(&self.notification, world).filter(|now| {
                std::mem::discriminant(&now.operands) == std::mem::discriminant(&first.operands)
            }),
        }
    }

    /// Like [`Story::reason`], but `None` once the decision lies in the past.
    #[must_use]
    pub fn current_reason(&self, world: &World) -> Option<Reason> {
        let is_recent = world.now().since(self.notification.at) <= MAX_AGE;
        self.reason(world).filter(|reason| is_recent || reason.is_in_progress())
    }

    /// Returns the server whose log the sentence speaks of, if any.
    #[must_use]
    pub fn subject(&self) -> Option<ServerId> {
        match self.notification.what {
            NotificationKind::Decided { server, .. }
            | NotificationKind::Proposed { server, .. }
            | NotificationKind::Client { step: ClientStep::Taken { server, .. }, .. } => Some(server),
            _ => None,
        }
    }

    pub(super) fn weight(&self) -> Weight {
        let what = &self.notification.what;
        self.topic.map_or_else(|| weight(what), |topic| topic.weight(what))
    }

    /// Returns the time that the sentence takes to read, in milliseconds.
    #[must_use]
    pub fn reading_ms(&self) -> f64 {
        let ms = reading_ms(&self.sentence());
        if self.topic == Some(Topic::Campaign) && !self.has_ended() { ms.max(MIN_ELECTION_MS) } else { ms }
    }
}

/// Returns the time that a sentence takes to read, in milliseconds: about 300 words a minute. It counts bytes, of
/// which a Chinese character has three.
pub(super) fn reading_ms(sentence: &Sentence) -> f64 {
    (700.0 + 35.0 * sentence.sentence.len() as f64).min(4_200.0)
}

/// Returns whether a notification is the commit of a new leader's no-op alone, which says less than its victory.
pub(super) fn commits_noop(notification: &Notification, world: &World) -> bool {
    let NotificationKind::Decided { server, decision: Decision::Commit { from, to, .. } } = notification.what
    else {
        return false;
    };
    let entry = world.server(server).and_then(|server| server.log().get(to));
    from.next() == to && entry.is_some_and(|entry| entry.payload == Payload::Noop)
}
