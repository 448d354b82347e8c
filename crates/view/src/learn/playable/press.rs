//! Tells what a press itself has done. The actions only choose the subject: each claim comes from the state.

use super::outcome::Commentary;
use crate::stage::narration::{conclusion, is_healing};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_script::script::Concept;
use raftglass_sim::facts::{self, Availability};
use raftglass_sim::{Action, DialValue, Server, World};
use raftglass_text::Sentence;
use raftglass_text::learn::playable::{self as text, Outcome};
use raftglass_text::stage::actions;
use raftglass_text::stage::statement::Statement;
use std::mem::discriminant;

/// A loss that an action can cause, from the least important to the most.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Loss {
    Server,
    Disk,
    Leader,
}

impl Commentary {
    /// Returns `None` if the figure has only its state to tell.
    pub(super) fn press(&self, world: &World, availability: &Availability) -> Option<Sentence> {
        let told = self.told_actions(world);
        let last = *told.first()?;
        let leader = availability.working_leader().map(|(leader, _)| leader);
        let running: ServerSet = facts::running(world).map(|raft| raft.id()).collect();
        let all = world.members().len();
        let servers: ServerSet = told.iter().copied().filter_map(target).collect();
        let among = |others: ServerSet| -> ServerSet {
            servers.iter().filter(|server| others.contains(*server)).collect()
        };
        let outcome = match (last, leader) {
            (Action::Restart { server } | Action::Reload { server }, _) if !running.contains(*server) => {
                Outcome::NotRunning(*server)
            }
            (Action::Crash { .. } | Action::Restart { .. } | Action::Turn { .. }, _)
                if running.len() < world.members().majority() =>
            {
                return None;
            }
            (Action::Crash { .. }, Some(leader)) => {
                Outcome::FollowersCrashed { servers, running: availability.reached_by(leader).len(), all }
            }
            (Action::Crash { server }, None) if self.leader_before == Some(*server) => {
                Outcome::LeaderCrashed(servers)
            }
            (Action::Crash { .. }, None) => Outcome::Crashed(servers),
            (Action::Restart { .. } | Action::Reload { .. }, _) => {
                if all > 1 && servers.iter().all(|server| has_caught_up(server, leader, world)) {
                    Outcome::CaughtUp(servers)
                } else {
                    Outcome::Restarted(among(running))
                }
            }
            (Action::Lie { .. }, _) => Outcome::FakeFsync(servers),
            (Action::ReloadAll, _) => Outcome::PowerCut,
            (Action::Timeout { .. }, _) if !among(self.events.candidates).is_empty() => {
                Outcome::Campaigns(among(self.events.candidates))
            }
            (Action::Timeout { server }, _)
                if world.setup().options.pre_vote && self.leader_before != Some(*server) =>
            {
                Outcome::AsksFirst(servers)
            }
            (Action::Disconnect { .. }, _) => Outcome::Disconnected(servers),
            (
                Action::Timeout { .. }
                | Action::Propose { .. }
                | Action::Read { .. }
                | Action::Ask { .. }
                | Action::AskAny { .. }
                | Action::AskRead { .. },
                _,
            ) => return None,
            _ => return two_way_links(&told).or_else(|| self.describe(last, servers, told.len() - 1, world)),
        };
        Some(self.tell(outcome))
    }

    /// Names an action and the `more` others of its kind, unless that takes a hidden concept.
    fn describe(
        &self,
        last: &Action,
        mut servers: ServerSet,
        more: usize,
        world: &World,
    ) -> Option<Sentence> {
        // Of several settings, the first is usually the one that the label names.
        let setting = self.actions.iter().find(|action| matches!(action, Action::Turn { .. }));
        let action = if self.loss(last, world).is_some() { last } else { setting.unwrap_or(last) };
        if concept_of(action).is_some_and(|concept| !self.shows(concept)) {
            return None;
        }
        let mut sentence = match *action {
            Action::Pause { server } => self.tell(Outcome::Paused(server)).sentence,
            _ => actions::done(action),
        };
        if more > 0 && matches!(action, Action::Cut { .. } | Action::Heal { .. }) {
            sentence = text::with_other_links(&sentence, more);
        } else if let Some(server) = target(action).filter(|_| servers.len() > 1) {
            servers.remove(server);
            sentence = text::with_other_servers(&sentence, servers);
        }
        Some(Sentence { sentence, section: "" })
    }

    /// Returns the actions that the sentence is about. They are of one kind, and the most important comes first.
    fn told_actions(&self, world: &World) -> Vec<&Action> {
        let greatest = self.actions.iter().max_by_key(|action| self.loss(action, world));
        let Some(greatest) = greatest else { return Vec::new() };
        let is_alike = |action: &&Action| discriminant(*action) == discriminant(greatest);
        // Without a loss, that is the last action. Those of its kind directly before it belong to it.
        if self.loss(greatest, world).is_none() {
            return self.actions.iter().rev().take_while(is_alike).collect();
        }
        let mut told = vec![greatest];
        for action in self.actions.iter().filter(is_alike) {
            let can_be_undone =
                matches!(action, Action::Crash { .. } | Action::Disconnect { .. } | Action::Pause { .. });
            if action != greatest && (!can_be_undone || self.loss(action, world).is_some()) {
                told.push(action);
            }
        }
        told
    }

    /// Returns what an action has taken from the cluster, unless the rest of the press has given it back.
    fn loss(&self, action: &Action, world: &World) -> Option<Loss> {
        let is_disk_loss = matches!(action, Action::Wipe { .. } | Action::SetCell { .. });
        if is_disk_loss && self.shows(Concept::Headings) {
            return Some(Loss::Disk);
        }
        if self.leader_before.is_some_and(|leader| restarts_or_isolates(action, leader, world)) {
            return Some(Loss::Leader);
        }
        let id = target(action)?;
        let is_start = matches!(action, Action::Restart { .. } | Action::Reload { .. });
        if is_start && world.server(id)?.disk().is_corrupt() {
            return Some(Loss::Disk);
        }
        let is_lost = match action {
            Action::Crash { .. } => world.server(id)?.running().is_none(),
            Action::Disconnect { .. } => world.disconnected().contains(id),
            Action::Pause { .. } => world.server(id)?.paused(),
            _ => false,
        };
        if !is_lost {
            return None;
        }
        Some(if self.leader_before == Some(id) { Loss::Leader } else { Loss::Server })
    }

    /// Tells how a repair of the network has ended, once the leader's heartbeats have done all that they can.
    pub(super) fn end_of_healing(&self, world: &World, availability: &Availability) -> Option<Sentence> {
        if !is_healing(self.told_actions(world).first()?) {
            return None;
        }
        let (leader, _) = availability.working_leader()?;
        let reached = availability.reached_by(leader);
        let reaches_all = facts::running(world).count() == reached.len();
        if reaches_all && conclusion::reunited(world) == Some(Statement::Reunited { leader }) {
            return Some(self.tell(Outcome::Reunited(leader)));
        }
        let all_follow =
            facts::running(world).all(|raft| !reached.contains(raft.id()) || raft.leader() == Some(leader));
        let servers: ServerSet =
            reached.iter().filter(|server| has_extra_entries(*server, leader, world)).collect();
        (all_follow && !servers.is_empty()).then(|| self.tell(Outcome::AwaitsRepair { leader, servers }))
    }
}

/// Tells actions that cut or heal links, if each of these links is changed in both directions.
fn two_way_links(told: &[&Action]) -> Option<Sentence> {
    let has_reverse = |action: &&Action| match **action {
        Action::Cut { from, to } => told.contains(&&Action::Cut { from: to, to: from }),
        Action::Heal { from, to } => told.contains(&&Action::Heal { from: to, to: from }),
        _ => false,
    };
    if !told.iter().all(has_reverse) {
        return None;
    }
    let mut sentence = match **told.first()? {
        Action::Cut { from, to } => text::link_is_cut(from.min(to), from.max(to)),
        Action::Heal { from, to } => text::link_works(from.min(to), from.max(to)),
        _ => return None,
    };
    let links = told.len() / 2;
    if links > 1 {
        sentence = text::with_other_links(&sentence, links - 1);
    }
    Some(Sentence { sentence, section: "" })
}

/// Returns whether an action has restarted `leader`, or has cut its links to a majority.
fn restarts_or_isolates(action: &Action, leader: ServerId, world: &World) -> bool {
    match *action {
        Action::Reload { server } => server == leader,
        Action::ReloadAll => true,
        Action::Partition { .. } | Action::Cut { .. } => {
            // If the press has also stopped the leader, that is the greater loss.
            let reached = Availability::of_links(world).reached_by(leader).len();
            (1..world.members().majority()).contains(&reached)
        }
        _ => false,
    }
}

/// Returns the server of an action that has no other argument.
fn target(action: &Action) -> Option<ServerId> {
    use Action::*;
    match *action {
        Crash { server } | Restart { server } | Reload { server } | Timeout { server } => Some(server),
        Disconnect { server } | Connect { server } => Some(server),
        Pause { server } | Resume { server } | Freeze { server } | Thaw { server } => Some(server),
        Lie { server } | Sync { server } | Wipe { server } | Repair { server } => Some(server),
        FillDisk { server } | FreeDisk { server } | FailDisk { server } => Some(server),
        // These have a further argument, which may differ from one server to the next.
        Propose { .. } | Read { .. } | Transfer { .. } => None,
        SetTimer { .. } | SlowDisk { .. } | SetCell { .. } => None,
        // These apply to a client, a message, a link or the cluster.
        Ask { .. } | AskAny { .. } | AskRead { .. } => None,
        Drop { .. } | Duplicate { .. } | Hold { .. } | Release { .. } => None,
        Cut { .. } | Heal { .. } | SlowLink { .. } => None,
        HealAll | Partition { .. } | ReloadAll | Turn { .. } => None,
    }
}

/// Returns the concept that the description of an action needs. A figure that hides it does not describe the action.
fn concept_of(action: &Action) -> Option<Concept> {
    use Action::*;
    match action {
        Freeze { .. } | Thaw { .. } | SetTimer { .. } => Some(Concept::Timers),
        // Only the headings of the logs say that a server has a disk.
        Sync { .. } | Wipe { .. } | Repair { .. } | SetCell { .. } => Some(Concept::Headings),
        FillDisk { .. } | FreeDisk { .. } | FailDisk { .. } | SlowDisk { .. } => Some(Concept::Headings),
        Turn { dial } => match dial {
            DialValue::Disk(_) => Some(Concept::Headings),
            DialValue::ElectionTimeout(_) | DialValue::Heartbeat(_) => None,
            DialValue::Latency(_) | DialValue::Loss(_) | DialValue::Duplication(_) => None,
        },
        Crash { .. } | Restart { .. } | Reload { .. } | ReloadAll | Lie { .. } => None,
        Timeout { .. } | Transfer { .. } | Pause { .. } | Resume { .. } => None,
        Propose { .. } | Read { .. } | Ask { .. } | AskAny { .. } | AskRead { .. } => None,
        Drop { .. } | Duplicate { .. } | Hold { .. } | Release { .. } => None,
        Disconnect { .. } | Connect { .. } | Partition { .. } => None,
        Cut { .. } | SlowLink { .. } | Heal { .. } | HealAll => None,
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
fn has_extra_entries(server: ServerId, leader: ServerId, world: &World) -> bool {
    let raft = |id| world.server(id).and_then(Server::raft);
    let Some((own, leader)) = raft(server).zip(raft(leader)) else { return false };
    let last = leader.log().last();
    own.log().contains(last) && own.log().last_index() > last.index
}
