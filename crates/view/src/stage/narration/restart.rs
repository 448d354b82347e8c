//! Retells a restart in four beats: the memory is lost, the disk is read, the log is replayed, and the value is back.
//!
//! The beats only choose sentences, marks and the pace, so they have no effect on the run.

use super::beat::{Beat, BeatView};
use super::retained::newest_first;
use super::{Topic, disks};
use crate::common::availability::{Availability, unreadable_disks};
use crate::stage::quick_actions::user_journeys;
use crate::stage::service::{LostWrite, in_sentence, latest_values, shown_key, shown_value};
use raftglass_raft::{Index, Log, ServerId, ServerSet};
use raftglass_sim::{
    Action, JourneyEnd, Micros, NotificationKind, Placed, RequestOutcome, Server, WhyGaveUp, WhyUnknown,
    World,
};
use raftglass_text::stage::statement::{Obstacle, Statement};

/// Maximum number of events that are simulated in search of a beat's end.
const MAX_EVENTS_AHEAD: usize = 1_500;

/// The story of the restart that is the run's last action.
#[derive(Clone, Debug)]
pub(in crate::stage) struct Restart {
    /// The restarted server, or `None` after a reload of all.
    server: Option<ServerId>,
    servers: ServerSet,
    key: String,
    /// The sentences of the first two beats.
    power_cut: Statement,
    boot: Statement,
    /// The index up to which a server has to apply its log to have caught up.
    goal: Index,
    /// The longest log that was read from a disk.
    log: Log,
    beat: Beat,
    /// The server that has caught up first, and the last values that it went through.
    replay: Option<(ServerId, Vec<(Index, String)>)>,
    /// The key's value, if the replay has found it in the entries from before the restart.
    restored: Option<String>,
    /// The virtual time at which the beat ends, if it waits for an event that will occur.
    due: Option<Micros>,
    /// The sentence, or `None` while other events are told.
    pub(super) statement: Option<Statement>,
}

impl Restart {
    /// Begins at `beat`. Returns `None` unless the last action has started servers that know of no commit yet.
    /// `has_opened` is whether the run has just been opened.
    pub(super) fn begin(world: &World, beat: Beat, has_opened: bool) -> Option<Restart> {
        let actions = world.record().actions();
        let mut latest_first = (0..actions.len()).rev().filter_map(|number| actions.get(number));
        // Opening a run first reloads it, and then tries to start each server whose disk is missing.
        let is_refused = |placed: &Placed| {
            has_opened
                && placed.after == world.events()
                && matches!(placed.action, Action::Restart { server } if unreadable_disks(world).contains(server))
        };
        let last = latest_first.find(|placed| !is_refused(placed))?;
        let server = match last.action {
            Action::Restart { server } | Action::Reload { server } => Some(server),
            Action::ReloadAll => None,
            _ => return None,
        };
        let started = || {
            world.servers().filter(|other| other.raft().is_some() && server.is_none_or(|id| id == other.id()))
        };
        if started().any(|server| applied(server) > Index::ZERO) || LostWrite::is_latest_write(world) {
            return None;
        }
        let last_index = world.servers().map(|server| server.log().last_index()).max()?;
        let restart = newest_first(world, u64::MAX).find(|earlier| match earlier.what {
            NotificationKind::Started { server: started, .. } => server == Some(started),
            NotificationKind::Reloaded => server.is_none(),
            _ => false,
        });
        let boot = disks::read_in(restart?, world);
        // The first beat says that the disk remains.
        let has_no_disk = server.is_some() && matches!(boot, Statement::EmptyDisks { .. });
        Some(Restart {
            server,
            power_cut: if server.is_none() {
                power_cut(world, last.at)
            } else {
                Statement::MemoryLost { server }
            },
            boot,
            servers: started().map(Server::id).collect(),
            key: shown_key(world),
            goal: world.committed_upto().min(last_index),
            log: started().map(Server::log).max_by_key(|log| log.last())?.clone(),
            beat: if has_no_disk { Beat::Boot } else { beat },
            replay: None,
            restored: None,
            due: None,
            statement: None,
        })
    }

    /// Goes on to the next beat if the current sentence `is_read`. Unless playback is `paced`, the cluster does not
    /// wait for the beats, and only the last one is told.
    pub(super) fn update(&mut self, world: &World, is_read: bool, paced: bool) {
        let first = self.caught_up(world).iter().next();
        self.beat = match (self.beat, first) {
            (Beat::PowerCut | Beat::Boot | Beat::Replay, _) if !paced => Beat::Waiting,
            (Beat::Blocked, _) if first.is_some() || self.obstacle(world).is_none() => Beat::Waiting,
            (Beat::Waiting, Some(server)) if is_read || self.statement.is_some() => {
                self.replay(server, world, paced)
            }
            (beat, _) if !is_read => beat,
            (Beat::PowerCut, _) => Beat::Boot,
            (Beat::Boot | Beat::Waiting, None) if self.obstacle(world).is_some() => Beat::Blocked,
            (Beat::Boot, Some(server)) => self.replay(server, world, paced),
            (Beat::Boot, None) => {
                self.due = self.time_until_caught_up(world, 1).filter(|_| self.server.is_none());
                Beat::Waiting
            }
            (Beat::Replay, _) if self.due.is_none_or(|due| due <= world.now()) => Beat::Result,
            (beat, _) => beat,
        };
        self.statement = self.current_statement(world, paced);
    }

    fn replay(&mut self, server: ServerId, world: &World, paced: bool) -> Beat {
        let values = latest_values(world, server, &self.key);
        let was_on_disk = |index: Index| {
            index <= self.goal
                && world.server(server).is_some_and(|server| server.log().get(index) == self.log.get(index))
        };
        self.restored = shown_value(world, server, &self.key)
            .filter(|_| values.last().is_some_and(|(index, _)| was_on_disk(*index)));
        // Without a command, there is nothing to replay.
        if !paced || values.len() < 2 || self.log.last_index() == Index::ZERO {
            return Beat::Result;
        }
        let availability = Availability::of(world);
        let reached = self.servers.iter().filter(|other| availability.reaches(server, *other));
        self.due = self.time_until_caught_up(world, reached.count());
        self.replay = Some((server, values));
        Beat::Replay
    }

    fn current_statement(&self, world: &World, paced: bool) -> Option<Statement> {
        let server = self.server;
        let key = in_sentence(&self.key);
        Some(match self.beat {
            Beat::PowerCut => self.power_cut.clone(),
            Beat::Boot => self.boot.clone(),
            // The repair of a single server's log is worth telling.
            Beat::Waiting if !paced || server.is_some() || self.goal == Index::ZERO => return None,
            Beat::Waiting => Statement::AwaitsLeader { key },
            Beat::Blocked => Statement::CannotRebuild { key, obstacle: self.obstacle(world)? },
            Beat::Replay => Statement::Replays { server: self.replay.as_ref()?.0, key },
            Beat::Result => {
                let servers = Some(self.caught_up(world)).filter(|servers| !servers.is_empty())?;
                let value = shown_value(world, servers.iter().next()?, &self.key);
                match value
                    .clone()
                    .filter(|_| servers.iter().all(|server| shown_value(world, server, &self.key) == value))
                {
                    Some(value) if self.restored.as_ref() == Some(&value) => {
                        Statement::ValueIsBack { servers, key, value }
                    }
                    Some(value) => Statement::CaughtUpWith { servers, key, value },
                    None => Statement::CaughtUp { servers },
                }
            }
        })
    }

    fn caught_up(&self, world: &World) -> ServerSet {
        let has_caught_up = |server: &&Server| {
            self.servers.contains(server.id()) && self.goal > Index::ZERO && applied(server) >= self.goal
        };
        world.servers().filter(has_caught_up).map(Server::id).collect()
    }

    /// Returns the time at which `count` servers will have caught up, by running a copy of the cluster.
    fn time_until_caught_up(&self, world: &World, count: usize) -> Option<Micros> {
        let mut ahead = world.clone();
        for _ in 0..MAX_EVENTS_AHEAD {
            if self.caught_up(&ahead).len() >= count {
                return Some(ahead.now());
            }
            ahead.step()?;
        }
        None
    }

    fn obstacle(&self, world: &World) -> Option<Obstacle> {
        if self.goal == Index::ZERO {
            return None;
        }
        let availability = Availability::of(world);
        // Even a leader without a majority tells its followers what is committed.
        let can_tell = |other: &Server| {
            other
                .raft()
                .is_some_and(|raft| raft.leader() == Some(other.id()) && raft.commit_index() >= self.goal)
                && self.servers.iter().any(|server| availability.reaches(other.id(), server))
        };
        if world.servers().any(can_tell) {
            return None;
        }
        let Some((leader, term)) = availability.leader() else { return availability.obstacle() };
        match self.server {
            Some(server) if !availability.reaches(leader, server) => Some(Obstacle::CutOff(server)),
            _ => (world.server(leader)?.log().last().term < term).then_some(Obstacle::NoOwnEntry(leader)),
        }
    }

    pub(super) fn beat(&self) -> Beat {
        self.beat
    }

    /// Returns whether an event with this topic is left out, so that it does not interrupt the beats.
    pub(super) fn omits(&self, topic: Topic, world: &World) -> bool {
        match self.beat {
            Beat::Blocked => matches!(
                topic,
                Topic::Campaign | Topic::Refusal { .. } | Topic::OldTerm | Topic::IndirectCommit
            ),
            // Servers that are cut off campaign in vain.
            Beat::Result => {
                matches!(topic, Topic::Campaign | Topic::Refusal { .. })
                    && Availability::of(world).leader().is_some()
            }
            _ => self.statement.is_some(),
        }
    }

    /// Returns the virtual time that the cluster should have reached when the sentence has been read, or `None` if
    /// the ordinary pace applies.
    pub(in crate::stage) fn end_of_beat(&self, world: &World) -> Option<Micros> {
        match self.beat {
            Beat::Waiting if self.caught_up(world).is_empty() => self.due,
            Beat::Replay => self.due.or(Some(world.now())),
            Beat::PowerCut | Beat::Boot | Beat::Waiting => Some(world.now()),
            Beat::Blocked | Beat::Result => None,
        }
    }

    /// Returns the picture after this `share` of the beat's time, or `None` while other events are told.
    pub(super) fn view(&self, share: f64) -> Option<BeatView> {
        self.statement.as_ref()?;
        let (servers, values) = match &self.replay {
            Some((server, values)) if self.beat == Beat::Replay => {
                ([*server].into_iter().collect(), values.clone())
            }
            _ => (self.servers, Vec::new()),
        };
        // The last value stays twice as long as the others.
        let cursor = ((share * (values.len() + 1) as f64) as usize).min(values.len().saturating_sub(1));
        Some(BeatView { beat: self.beat, servers, values, cursor })
    }
}

/// Returns the first sentence about the reload at the time `at`, which names a client that was waiting.
fn power_cut(world: &World, at: Micros) -> Statement {
    let cut_off = Some((at, JourneyEnd::GaveUp(WhyGaveUp::Reloaded)));
    let client =
        user_journeys(world).find(|journey| journey.end == cut_off).map(|journey| journey.tag.client);
    let unknown = RequestOutcome::Maybe { why: WhyUnknown::Reloaded, at };
    if client.is_some() || world.requests().iter().any(|request| request.outcome == unknown) {
        Statement::CutOff { client }
    } else {
        Statement::MemoryLost { server: None }
    }
}

fn applied(server: &Server) -> Index {
    server.raft().map_or(Index::ZERO, |raft| raft.last_applied())
}
