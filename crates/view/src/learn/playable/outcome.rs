//! Chooses a playable figure's sentence: what the latest press has done, until that has an outcome.

use crate::common::views;
use crate::learn::challenge::latest_damage;
use crate::stage::reason::Reason;
use crate::stage::service::{Clients, LostWrite};
use raftglass_raft::{Decision, Payload, Role, ServerId, ServerSet, Term, VoteRefusal};
use raftglass_script::script::Concept;
use raftglass_sim::facts::Availability;
use raftglass_sim::{
    Action, JourneyEnd, Micros, Notification, NotificationKind, ReadResult, Request, RequestOutcome, Server,
    World,
};
use raftglass_text::learn::playable::Outcome;
use raftglass_text::stage::statement::Statement;
use raftglass_text::stage::{actions, service};
use raftglass_text::{Sentence, command_in_short};

/// Maximum width of a command in a sentence, in characters.
const MAX_COMMAND: usize = 20;

/// The latest press, and what has happened since.
#[derive(Default)]
pub struct Commentary {
    /// The number of the run's actions at the last update.
    action_count: Option<usize>,
    /// The actions of the press; empty before the first one.
    actions: Vec<Action>,
    pressed_at: Micros,
    /// The leader with the highest term just after the press.
    leader: Option<(ServerId, Term)>,
    /// The number of lost writes before the press.
    lost_before: usize,
    lost: Vec<LostWrite>,
    /// Whether a vote was split, and nobody has been elected since.
    is_split: bool,
    /// Whether the vote that was split before the press still is. That is no outcome of the press.
    has_old_split: bool,
    /// The refusal of a vote for a candidate that the press has chosen.
    refusal: Option<Notification>,
    hidden: Vec<Concept>,
}

impl Commentary {
    pub fn update(&mut self, world: &World, hidden: &[Concept]) {
        let recorded = world.record().actions();
        if self.action_count != Some(recorded.len()) || world.now() < self.pressed_at {
            let first = self.action_count.unwrap_or(usize::MAX).min(recorded.len());
            let pressed_at =
                recorded.last().filter(|_| first < recorded.len()).map_or(world.now(), |last| last.at);
            let pressed = recorded.iter_from(first).filter(|placed| placed.at == pressed_at);
            *self = Commentary {
                action_count: Some(recorded.len()),
                actions: pressed.map(|placed| placed.action.clone()).collect(),
                pressed_at,
                leader: views::newest_leader(world),
                has_old_split: self.is_split || self.has_old_split,
                lost_before: self.lost.len(),
                hidden: hidden.to_vec(),
                ..Commentary::default()
            };
        }
        self.lost = LostWrite::all(world);
        let is_vote_split = raftglass_sim::facts::is_vote_split(world);
        self.has_old_split &= is_vote_split;
        let is_new_split = is_vote_split && !self.has_old_split;
        self.is_split = is_new_split || self.is_split && Availability::of(world).working_leader().is_none();
        if self.refusal.is_none() {
            let mut since_press =
                world.recent().iter().rev().take_while(|recent| recent.at > self.pressed_at);
            let is_chosen = |(_, server)| self.actions.contains(&Action::Timeout { server });
            self.refusal = since_press.find(|recent| refused_vote(recent).is_some_and(is_chosen)).cloned();
        }
    }

    pub fn sentence(&self, world: &World) -> Sentence {
        let availability = Availability::of(world);
        let mut sentence = self
            .damage(world)
            .or_else(|| self.client(world))
            .or_else(|| self.write(world, &availability))
            .or_else(|| self.election(world, &availability))
            .unwrap_or_else(|| self.press(world, &availability));
        if self.hidden.contains(&Concept::Citations) {
            sentence.section = "";
        }
        sentence
    }

    /// Returns the marks in the logs: the entries that a voter has compared, or the tally of the latest write.
    pub fn reason(&self, world: &World) -> Option<Reason> {
        let shows = |concept| !self.hidden.contains(&concept);
        if !shows(Concept::Logs) {
            return None;
        }
        if let Some(refusal) =
            self.refusal.as_ref().filter(|_| shows(Concept::Terms) && shows(Concept::Votes))
        {
            return Reason::of(refusal, world);
        }
        let latest = world.requests().last()?;
        // An outdated leader's tally would contradict what its successor has committed at that index.
        let is_outdated = views::newest_leader(world).is_some_and(|(_, term)| term > latest.entry.term);
        let is_current = latest.outcome == RequestOutcome::Pending && !is_outdated || self.has_ended(latest);
        Reason::of_latest_proposal(world).filter(|_| is_current)
    }

    /// Returns the clients to draw. An answered one stays until the next press.
    pub fn clients(&self, world: &World) -> Clients {
        let has_answer = world.requests().last().is_some_and(|latest| self.has_ended(latest));
        if has_answer || self.client(world).is_some() { Clients::Latest } else { Clients::Waiting }
    }

    fn tell(&self, outcome: Outcome) -> Sentence {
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

    fn damage(&self, world: &World) -> Option<Sentence> {
        if self.lost.len() > self.lost_before {
            return self.lost.last().map(LostWrite::sentence);
        }
        // A lost write causes further violations, which are no news.
        let violation =
            latest_damage(world).filter(|found| found.at >= self.pressed_at && self.lost.is_empty())?;
        Some(if self.hidden.is_empty() {
            raftglass_text::violation(&violation)
        } else {
            self.tell(Outcome::Unsafe)
        })
    }

    /// Tells the state of a read, or of a client that retries.
    fn client(&self, world: &World) -> Option<Sentence> {
        let outcome = match self.actions.last()? {
            Action::Read { .. } => match &world.reads().back()?.result {
                ReadResult::Pending => Outcome::ClientWaits,
                ReadResult::Answered { value, .. } => {
                    Outcome::ClientAnswered(service::value_read(value.as_deref()))
                }
                ReadResult::Lost { .. } => Outcome::ClientUnanswered,
            },
            Action::Ask { client, .. } | Action::AskAny { client, .. } | Action::AskRead { client, .. } => {
                match &world.journeys().rfind(|journey| journey.tag.client == *client)?.end {
                    None => Outcome::ClientWaits,
                    Some((_, JourneyEnd::Answered(answer))) => {
                        Outcome::ClientAnswered(service::answer(Some(answer)))
                    }
                    Some((_, JourneyEnd::GaveUp(_))) => Outcome::ClientUnanswered,
                }
            }
            _ => return None,
        };
        Some(self.tell(outcome))
    }

    /// Tells the state of the write that the press has made, rescued or ended.
    fn write(&self, world: &World, availability: &Availability) -> Option<Sentence> {
        let is_own = self.actions.iter().any(|action| matches!(action, Action::Propose { .. }));
        let request = world.requests().iter().rfind(|request| is_own || self.has_ended(request))?;
        let server = request.server;
        let command = command_in_short(&Payload::Command(request.command.as_bytes().into()), MAX_COMMAND);
        let all = world.members().len();
        let outcome = match &request.outcome {
            RequestOutcome::Answered { answer, .. } if all == 1 => {
                Outcome::ClientAnswered(service::answer(Some(answer)))
            }
            RequestOutcome::Answered { .. } => Outcome::Committed { command },
            RequestOutcome::Lost { .. } => Outcome::Discarded { command },
            RequestOutcome::Maybe { .. } | RequestOutcome::Pending
                if self.new_leader(availability).is_some() =>
            {
                return None;
            }
            RequestOutcome::Maybe { .. } => Outcome::Unanswered { server, command },
            RequestOutcome::Pending if !availability.reaches_majority(server) => {
                let reached =
                    world.members().iter().filter(|other| availability.reaches(server, *other)).count();
                return Some(Statement::CannotCommit { server, command, reached, all }.sentence());
            }
            RequestOutcome::Pending
                if all > 1 && availability.working_leader() == Some((server, request.entry.term)) =>
            {
                Outcome::Sends { server, command }
            }
            RequestOutcome::Pending => Outcome::ClientWaits,
        };
        Some(self.tell(outcome))
    }

    fn new_leader(&self, availability: &Availability) -> Option<(ServerId, Term)> {
        availability.working_leader().filter(|leader| Some(*leader) != self.leader)
    }

    fn election(&self, world: &World, availability: &Availability) -> Option<Sentence> {
        if world.members().len() == 1 {
            return None;
        }
        if let Some((server, term)) = self.new_leader(availability) {
            let mut others = world
                .servers()
                .filter_map(Server::raft)
                .filter(|raft| !availability.reaches_majority(raft.id()));
            return Some(match others.find(|raft| matches!(raft.role(), Role::Leader(_))) {
                Some(old) => Statement::TwoLeaders { new: server, old: old.id() }.sentence(),
                None => self.tell(Outcome::Elected { server, term }),
            });
        }
        if self.is_split {
            return Some(self.tell(Outcome::SplitVote));
        }
        let (voter, candidate) = refused_vote(self.refusal.as_ref()?)?;
        Some(self.tell(Outcome::Refused { voter, candidate }))
    }

    /// Tells what the press itself has done.
    fn press(&self, world: &World, availability: &Availability) -> Sentence {
        let leader = availability.working_leader().map(|(leader, _)| leader);
        let running: ServerSet =
            world.servers().filter(|server| server.raft().is_some()).map(Server::id).collect();
        let all = world.members().len();
        let servers = self.targets();
        let have_caught_up =
            |servers: ServerSet| servers.iter().all(|server| has_caught_up(server, leader, world));
        let unrepaired: ServerSet =
            running.iter().filter(|server| has_extra_entries(*server, leader, world)).collect();
        self.tell(match (self.actions.last(), leader) {
            (None | Some(Action::Crash { .. } | Action::Restart { .. } | Action::Turn { .. }), _)
                if running.len() < world.members().majority() =>
            {
                Outcome::NoMajority { running: running.len(), all }
            }
            (None | Some(Action::Propose { .. } | Action::Transfer { .. }), Some(leader)) => {
                Outcome::Leads(leader)
            }
            (None | Some(Action::Propose { .. } | Action::Transfer { .. }), None) => Outcome::NeedsLeader,
            (Some(Action::Crash { .. }), Some(_)) => {
                Outcome::FollowersCrashed { servers, running: running.len(), all }
            }
            (Some(Action::Crash { server }), None) => Outcome::LeaderCrashed(*server),
            (Some(Action::Restart { server } | Action::Reload { server }), _)
                if running.contains(*server) =>
            {
                if all > 1 && have_caught_up(servers) {
                    Outcome::CaughtUp(servers)
                } else {
                    Outcome::Restarted(servers)
                }
            }
            (Some(Action::Lie { .. }), _) => Outcome::FakeFsync(servers),
            (Some(Action::ReloadAll), _) => Outcome::PowerCut,
            (Some(Action::Timeout { server }), Some(leader)) if *server == leader => Outcome::Leads(leader),
            (Some(Action::Timeout { .. }), _) => Outcome::Campaigns(servers),
            (Some(Action::HealAll | Action::Heal { .. } | Action::Connect { .. }), Some(leader))
                if have_caught_up(running) =>
            {
                Outcome::Reunited(leader)
            }
            (Some(Action::HealAll | Action::Heal { .. } | Action::Connect { .. }), Some(leader))
                if !unrepaired.is_empty() =>
            {
                Outcome::AwaitsRepair { leader, servers: unrepaired }
            }
            (Some(Action::Disconnect { server }), _) => Outcome::Disconnected(*server),
            (Some(Action::Pause { server }), _) => Outcome::Paused(*server),
            // Of several settings, the first is usually the one that the label names.
            (Some(last), _) => {
                let setting = self.actions.iter().find(|action| matches!(action, Action::Turn { .. }));
                return Sentence { sentence: actions::done(setting.unwrap_or(last)), section: "" };
            }
        })
    }

    /// Returns the servers of the press's last action, and of its other actions of that kind.
    fn targets(&self) -> ServerSet {
        let kind = self.actions.last().map(std::mem::discriminant);
        let alike = self.actions.iter().filter(|action| Some(std::mem::discriminant(*action)) == kind);
        let target = |action: &Action| match *action {
            Action::Crash { server }
            | Action::Restart { server }
            | Action::Reload { server }
            | Action::Timeout { server }
            | Action::Lie { server } => Some(server),
            _ => None,
        };
        alike.filter_map(target).collect()
    }
}

/// Returns the voter and the candidate, if the notification is a refusal because of the logs.
fn refused_vote(notification: &Notification) -> Option<(ServerId, ServerId)> {
    match notification.what {
        NotificationKind::Decided {
            server,
            decision: Decision::RefuseVote { candidate, because: VoteRefusal::NewerLog { .. } },
        } => Some((server, candidate)),
        _ => None,
    }
}

/// Returns whether a server follows `leader`, and has applied its whole log.
fn has_caught_up(server: ServerId, leader: Option<ServerId>, world: &World) -> bool {
    let raft = |id| world.server(id).and_then(Server::raft);
    let Some((own, leader)) = raft(server).zip(leader.and_then(raft)) else { return false };
    let last = leader.log().last();
    own.leader() == Some(leader.id()) && own.log().last() == last && own.last_applied() == last.index
}

/// Returns whether a server's log continues beyond that of `leader`. Heartbeats do not remove such entries.
fn has_extra_entries(server: ServerId, leader: Option<ServerId>, world: &World) -> bool {
    let raft = |id| world.server(id).and_then(Server::raft);
    let Some((own, leader)) = raft(server).zip(leader.and_then(raft)) else { return false };
    let last = leader.log().last();
    own.log().contains(last) && own.log().last_index() > last.index
}
