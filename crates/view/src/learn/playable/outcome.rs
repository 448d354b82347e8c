//! Chooses a playable figure's sentence: the point of what has happened since the latest press, and the reason if the
//! cluster is stuck.

use super::events::{Events, decided};
use crate::learn::challenge::latest_damage;
use crate::stage::narration::conclusion;
use crate::stage::quick_actions::user_journeys;
use crate::stage::reason::{Check, Operands, Reason};
use crate::stage::service::{Clients, LostWrite};
use raftglass_raft::{Decision, Payload, ServerId, Term};
use raftglass_script::script::Concept;
use raftglass_sim::facts::{self, Availability, Obstacle, WriteFate};
use raftglass_sim::{
    Action, Invariant, JourneyEnd, Micros, Notification, Placed, ReadResult, Request, RequestOutcome, World,
};
use raftglass_text::learn::playable::{self as text, Outcome};
use raftglass_text::stage::service;
use raftglass_text::stage::statement::Statement;
use raftglass_text::{Sentence, command_in_short, display_width};

/// Maximum width of a command in a sentence, in characters.
const MAX_COMMAND: usize = 20;

/// Maximum width of an outcome together with a cause, in characters: two lines on a phone. Beyond it, only the cause is told.
const MAX_WIDTH: usize = 80;

/// The latest press, and what has happened since.
#[derive(Default)]
pub struct Commentary {
    /// The run at the last update; `None` before the first.
    seen: Option<Seen>,
    /// The actions of the press; empty before the first one.
    pub(super) actions: Vec<Action>,
    pressed_at: Micros,
    /// The newest leader just before the press, if the figure has shown that moment.
    pub(super) leader_before: Option<ServerId>,
    /// The newest leader's term just after the press.
    leader_term: Option<Term>,
    pub(super) events: Events,
    /// The repair to tell, which may be just ahead.
    pub(super) told_repair: Option<(Notification, Reason)>,
    /// The numbers of lost writes and of wrong answers before the press.
    lost_before: usize,
    wrong_before: usize,
    lost: Vec<LostWrite>,
    /// Whether a vote has been split since the press, and still is.
    is_split: bool,
    /// Whether the vote that was split before the press still is. That is no outcome of the press.
    has_old_split: bool,
    hidden: Vec<Concept>,
}

struct Seen {
    action_count: usize,
    last_action: Option<Placed>,
    events: u64,
    notifications: u64,
    wrong_answers: usize,
    leader: Option<ServerId>,
}

impl Seen {
    fn of(world: &World) -> Seen {
        let recorded = world.record().actions();
        Seen {
            action_count: recorded.len(),
            last_action: recorded.last().cloned(),
            events: world.events(),
            notifications: world.notification_count(),
            wrong_answers: world.check_client_history().wrong.len(),
            leader: facts::newest_leader(world).map(|(leader, _)| leader),
        }
    }

    /// Returns `false` if the timeline has gone back, or to another branch.
    fn leads_to(&self, world: &World) -> bool {
        let last_action =
            self.action_count.checked_sub(1).and_then(|last| world.record().actions().get(last));
        self.notifications <= world.notification_count() && last_action == self.last_action.as_ref()
    }
}

impl Commentary {
    pub fn update(&mut self, world: &World, hidden: &[Concept]) {
        if let Some(seen) = self.seen.take().filter(|seen| seen.leads_to(world)) {
            if let Some(last) = world.record().actions().iter_from(seen.action_count).last() {
                *self = self.after_press(last, &seen, world);
            }
            for notification in world.since(seen.notifications).filter(|fresh| fresh.at >= self.pressed_at) {
                self.events.note(notification, &self.actions, world);
            }
        } else {
            *self = Commentary::at(world, hidden);
        }
        self.seen = Some(Seen::of(world));
        self.told_repair = self.repair_to_tell(world);
        self.lost = LostWrite::all(world);
        let is_vote_split = facts::is_vote_split(world);
        self.has_old_split &= is_vote_split;
        self.is_split = is_vote_split && !self.has_old_split;
    }

    /// Returns a commentary that knows of no press.
    fn at(world: &World, hidden: &[Concept]) -> Commentary {
        Commentary {
            pressed_at: world.now(),
            leader_term: facts::newest_leader(world).map(|(_, term)| term),
            events: Events::new(world),
            wrong_before: world.check_client_history().wrong.len(),
            hidden: hidden.to_vec(),
            ..Commentary::default()
        }
    }

    /// Returns the commentary on the press that ends with the action `last`.
    fn after_press(&self, last: &Placed, seen: &Seen, world: &World) -> Commentary {
        let pressed =
            world.record().actions().iter_from(seen.action_count).filter(|placed| placed.at == last.at);
        Commentary {
            actions: pressed.map(|placed| placed.action.clone()).collect(),
            pressed_at: last.at,
            leader_before: seen.leader.filter(|_| seen.events == last.after),
            has_old_split: self.is_split || self.has_old_split,
            lost_before: self.lost.len(),
            wrong_before: seen.wrong_answers,
            ..Commentary::at(world, &self.hidden)
        }
    }

    pub fn sentence(&self, world: &World) -> Sentence {
        let availability = Availability::of(world);
        let mut sentence = self
            .damage(world)
            .or_else(|| self.wrong_result(world))
            .or_else(|| self.blocked_write(world, &availability))
            .unwrap_or_else(|| self.outcome_and_cause(world, &availability));
        if !self.shows(Concept::Citations) {
            sentence.section = "";
        }
        sentence
    }

    fn outcome_and_cause(&self, world: &World, availability: &Availability) -> Sentence {
        let outcome = self.outcome(world, availability);
        let running = facts::running(world).count();
        let cause = match conclusion::why_stuck(world) {
            None => {
                let leader = availability.working_leader();
                return outcome.unwrap_or_else(|| {
                    self.tell(leader.map_or(Outcome::NeedsLeader, |(leader, _)| Outcome::Leads(leader)))
                });
            }
            Some(Statement::Unavailable { obstacle }) => self.tell(match obstacle {
                Some(Obstacle::Partition) => Outcome::NotConnected,
                Some(Obstacle::TotalLoss) => Outcome::TotalLoss,
                Some(Obstacle::SuspendedServers) => Outcome::TooManySuspended,
                _ if outcome.is_some() => Outcome::TooFewRunning { running },
                _ => Outcome::NoMajority { running, all: world.members().len() },
            }),
            Some(cause) => cause.sentence(),
        };
        let both = outcome.map(|outcome| text::with_cause(&outcome.sentence, &cause.sentence));
        match both.filter(|both| display_width(both) <= MAX_WIDTH) {
            Some(sentence) => Sentence { sentence, ..cause },
            None => cause,
        }
    }

    /// Tells the most important consequence of the press, or else the press. The first case that applies wins.
    fn outcome(&self, world: &World, availability: &Availability) -> Option<Sentence> {
        let request = self.client(world).or_else(|| self.write(world, availability));

        // The reader's answer is what the press was for.
        if let Some(answer @ (Outcome::Committed { .. } | Outcome::ClientAnswered(_))) = request {
            return Some(self.tell(answer));
        }
        // A step-down and a repair explain why a request fails, so each is told first, for as long as it takes to read.
        if let Some(step_down) = self.recent_step_down(world) {
            return self.step_down(step_down);
        }
        if let Some(repair) = self.recent_repair(world, availability) {
            return Some(repair);
        }
        if let Some(request) = request {
            return Some(self.tell(request));
        }

        // Without a request, the sentence is about the cluster. A vote that is still split comes before past events.
        let awaits_election = availability.working_leader().is_none() && availability.obstacle().is_none();
        if awaits_election && self.tells_split(world) {
            return Some(self.tell(Outcome::SplitVote));
        }
        if let Some(repair) = self.repair(world, availability) {
            return Some(repair);
        }
        // If a leader has stepped down, that is the point of the press, and not who has been elected.
        let step_down = self.events.step_down.as_ref();
        if step_down.is_none()
            && let Some(election) = self.election(world, availability)
        {
            return Some(election);
        }
        // A healing ends after the step-down that it causes, so its end replaces that sentence.
        if let Some(ending) = self.end_of_healing(world, availability) {
            return Some(ending);
        }
        // The state does not prove why an election has failed: a split, a slow disk and a slow link all do that.
        if self.events.has_repeated_election && awaits_election {
            return Some(self.tell(Outcome::NoWinner));
        }
        if let Some(step_down) = step_down.and_then(|step_down| self.step_down(step_down)) {
            return Some(step_down);
        }
        self.press(world, availability)
    }

    /// Returns whether the vote is split, and the sentence says so. Later splits do not replace the sentence about a
    /// repeated election, or it would flicker. But equal timeouts split every election.
    fn tells_split(&self, world: &World) -> bool {
        let timeout = world.dials().election_timeout;
        self.is_split && (!self.events.has_repeated_election || timeout.min == timeout.max)
    }

    /// Returns the marks: the operands of a repair, a step-down or a refused vote, or the tally of the latest write.
    /// A lost write comes first, as in the sentence. It has a card and marks of its own, which a reason would replace.
    pub fn reason(&self, world: &World) -> Option<Reason> {
        if !self.shows(Concept::Logs) || self.has_lost_write() {
            return None;
        }
        let Events { refusal, rejection, repair, .. } = &self.events;
        if self.shows(Concept::Terms) && self.own_write(world).is_none() {
            let notifications = [
                rejection.as_ref(),
                repair.as_ref().map(|(truncation, _)| truncation),
                self.recent_step_down(world),
                refusal.as_ref().filter(|_| self.shows(Concept::Votes)),
            ];
            if let Some(reason) =
                notifications.into_iter().flatten().find_map(|decision| Reason::of(decision, world))
            {
                return Some(without_deletion(reason));
            }
        }
        let latest = world.requests().last()?;
        // An outdated leader's tally would contradict what its successor commits at that index.
        let is_outdated = facts::is_outdated(world, latest.entry.term);
        let is_current = latest.outcome == RequestOutcome::Pending && !is_outdated || self.has_ended(latest);
        Reason::of_latest_proposal(world).filter(|_| is_current)
    }

    /// Returns the clients to draw. Each stays with its outcome until the next press.
    pub fn clients(&self) -> Clients {
        Clients::Since(self.pressed_at)
    }

    pub(super) fn shows(&self, concept: Concept) -> bool {
        !self.hidden.contains(&concept)
    }

    pub(super) fn tell(&self, outcome: Outcome) -> Sentence {
        outcome.sentence(&self.hidden)
    }

    /// Returns whether a request has got its outcome since the press.
    fn has_ended(&self, request: &Request) -> bool {
        match request.outcome {
            RequestOutcome::Pending => false,
            RequestOutcome::Answered { at, .. } | RequestOutcome::Lost { at, .. } => {
                at > self.pressed_at || request.at == self.pressed_at
            }
            RequestOutcome::Maybe { at, .. } => at >= self.pressed_at,
        }
    }

    /// Returns whether a confirmed write has been lost since the press.
    fn has_lost_write(&self) -> bool {
        self.lost.len() > self.lost_before
    }

    fn damage(&self, world: &World) -> Option<Sentence> {
        if self.has_lost_write() {
            return self.lost.last().map(LostWrite::sentence);
        }
        // A lost write causes further violations, which are no news.
        let violation =
            latest_damage(world).filter(|found| found.at >= self.pressed_at && self.lost.is_empty())?;
        Some(if self.hidden.is_empty() {
            raftglass_text::violation(&violation)
        } else if violation.invariant == Invariant::LeaderCompleteness && self.shows(Concept::Logs) {
            self.tell(Outcome::ElectedWithoutEntry(violation.server))
        } else {
            self.tell(Outcome::Unsafe)
        })
    }

    /// Tells a command that was applied twice, or another wrong answer, such as a stale read.
    fn wrong_result(&self, world: &World) -> Option<Sentence> {
        if let Some((server, payload)) = &self.events.applied_twice {
            let command = command_in_short(payload, MAX_COMMAND);
            return Some(self.tell(Outcome::AppliedTwice { server: *server, command }));
        }
        world.check_client_history().wrong.get(self.wrong_before).map(service::wrong_answer)
    }

    /// Returns the state of the read or the retrying client that the press has started, or that has ended since.
    fn client(&self, world: &World) -> Option<Outcome> {
        let journey = match self.actions.last()? {
            Action::Read { .. } => {
                return Some(match &world.reads().back()?.result {
                    ReadResult::Pending => Outcome::ClientWaits,
                    ReadResult::Answered { value, .. } => {
                        Outcome::ClientAnswered(service::value_read(value.as_deref()))
                    }
                    ReadResult::Lost { .. } => Outcome::ClientUnanswered,
                });
            }
            Action::Ask { client, .. } | Action::AskAny { client, .. } | Action::AskRead { client, .. } => {
                world.journeys().rfind(|journey| journey.tag.client == *client)?
            }
            _ if self.own_write(world).is_some() => return None,
            _ => user_journeys(world)
                .find(|journey| journey.end.as_ref().is_some_and(|(at, _)| *at > self.pressed_at))?,
        };
        Some(match &journey.end {
            None => Outcome::ClientWaits,
            Some((_, JourneyEnd::Answered(answer))) => Outcome::ClientAnswered(service::answer(Some(answer))),
            Some((_, JourneyEnd::GaveUp(_))) => Outcome::ClientUnanswered,
        })
    }

    /// Returns the last write of the press, if it has one.
    fn own_write<'a>(&self, world: &'a World) -> Option<&'a Request> {
        let has_written = self.actions.iter().any(|action| matches!(action, Action::Propose { .. }));
        world.requests().last().filter(|_| has_written)
    }

    fn blocked_write(&self, world: &World, availability: &Availability) -> Option<Sentence> {
        let request =
            self.own_write(world).filter(|request| WriteFate::of(request, world) == WriteFate::Blocked)?;
        if self.new_leader(availability).is_some() || self.events.step_down.is_some() {
            return None;
        }
        Some(conclusion::cannot_commit(request.server, short_command(request), world)?.sentence())
    }

    /// Returns the state of the write that the press has made, rescued or ended.
    fn write(&self, world: &World, availability: &Availability) -> Option<Outcome> {
        let request = self
            .own_write(world)
            .or_else(|| world.requests().iter().rfind(|request| self.has_ended(request)))?;
        let server = request.server;
        let command = short_command(request);
        let is_alone = world.members().len() == 1;
        if is_alone && let RequestOutcome::Answered { answer, .. } = &request.outcome {
            return Some(Outcome::ClientAnswered(service::answer(Some(answer))));
        }
        let is_replicating = !is_alone && availability.working_leader() == Some((server, request.entry.term));
        // Without the logs, nothing in the picture shows that the followers have the write.
        let is_unseen = !self.shows(Concept::Logs)
            && facts::running(world).any(|raft| {
                availability.reaches(server, raft.id()) && raft.last_applied() < request.entry.index
            });
        Some(match WriteFate::of(request, world) {
            WriteFate::Confirmed if is_replicating && is_unseen => Outcome::Saved { server, command },
            WriteFate::Confirmed | WriteFate::Erased => Outcome::Committed { command },
            WriteFate::Discarded => Outcome::Discarded { command },
            _ if self.new_leader(availability).is_some() || self.events.step_down.is_some() => return None,
            WriteFate::Undecided => Outcome::Unanswered { server, command },
            WriteFate::Unanswered => Outcome::ClientUnanswered,
            WriteFate::Waiting if is_replicating => Outcome::Sends { server, command },
            WriteFate::Waiting | WriteFate::Blocked => Outcome::ClientWaits,
        })
    }

    /// Returns the working leader, if it was elected after the press.
    fn new_leader(&self, availability: &Availability) -> Option<(ServerId, Term)> {
        availability.working_leader().filter(|(_, term)| Some(*term) > self.leader_term)
    }

    fn election(&self, world: &World, availability: &Availability) -> Option<Sentence> {
        if let Some((server, term)) = self.new_leader(availability) {
            if world.members().len() == 1 {
                return None;
            }
            return Some(match facts::leaders(world).find(|old| !availability.reaches_majority(old.id())) {
                Some(old) => Statement::TwoLeaders { new: server, old: old.id() }.sentence(),
                None => self.tell(Outcome::Elected { server, term }),
            });
        }
        let (voter, Decision::RefuseVote { candidate, .. }) = decided(self.events.refusal.as_ref()?)? else {
            return None;
        };
        let is_behind = world.server(candidate)?.log().last() < world.server(voter)?.log().last();
        is_behind.then(|| self.tell(Outcome::Refused { voter, candidate }))
    }
}

/// Removes the cross for a repair's deleted entries. Below their replacements, it looks as if those were rejected.
fn without_deletion(mut reason: Reason) -> Reason {
    if reason.check == Check::Made
        && let Operands::Match { deleted, .. } = &mut reason.operands
    {
        *deleted = None;
    }
    reason
}

fn short_command(request: &Request) -> String {
    command_in_short(&Payload::Command(request.command.as_bytes().into()), MAX_COMMAND)
}
