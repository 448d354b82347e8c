//! Tells a restart in beats: the disk is read, the committed entries are applied, and the leader sends the rest.
//!
//! The beats only choose sentences, marks and the pace, so they have no effect on the run.

use super::beat::{Beat, BeatView};
use super::retained::newest_first;
use super::{Topic, disks};
use crate::stage::quick_actions::user_journeys;
use crate::stage::reason::truncation_before;
use crate::stage::service::{
    LostWrite, in_sentence, is_written, latest_values, shown_key, shown_value, unknown_label,
};
use crate::stage::waiting;
use raftglass_raft::{Decision, Index, Log, ServerId, ServerSet};
use raftglass_sim::facts::{Availability, unreadable_disks};
use raftglass_sim::{
    Action, JourneyEnd, Micros, Notification, NotificationKind, Placed, RequestOutcome, Server, WhyGaveUp,
    WhyUnknown, World,
};
use raftglass_text::stage::statement::{Obstacle, Statement};

/// Maximum number of events that are simulated in search of a beat's end.
const MAX_EVENTS_AHEAD: usize = 1_500;

/// The first entries that a restarted server has applied.
#[derive(Clone, Debug)]
struct Replay {
    server: ServerId,
    /// The last values that the server went through.
    values: Vec<(Index, String)>,
    statement: Statement,
}

/// The story of the restart that is the run's last action.
#[derive(Clone, Debug)]
pub(in crate::stage) struct Restart {
    /// The restarted server, or `None` after a reload of all.
    server: Option<ServerId>,
    servers: ServerSet,
    key: String,
    /// Whether the key was ever written. If not, no sentence says that its value is awaited.
    is_written: bool,
    /// The sentences of the first two beats. Only a reload begins with a power cut.
    power_cut: Statement,
    boot: Statement,
    /// The index up to which a server has to apply its log to have caught up.
    goal: Index,
    /// The longest log that was read from a disk.
    log: Log,
    beat: Beat,
    /// Whether one of the servers has applied an entry.
    has_applied: bool,
    /// The replay, until another sentence follows it.
    replay: Option<Replay>,
    /// The key's value, if the replay has found it in the entries from before the restart.
    restored: Option<String>,
    /// The virtual time at which the beat ends, if it waits for an event that will occur.
    due: Option<Micros>,
    /// The sentence, or `None` while other events are told.
    pub(super) statement: Option<Statement>,
}

impl Restart {
    /// A reload begins at `beat`. Returns `None` unless the last action has started servers that know of no commit yet.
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
        let restart = newest_first(world, u64::MAX).find(|earlier| match earlier.what {
            NotificationKind::Started { server: started, .. } => server == Some(started),
            NotificationKind::Reloaded => server.is_none(),
            _ => false,
        });
        let key = shown_key(world);
        let is_written = is_written(world, &key);
        // The rest of a reload's story is the return of the value. A single server also catches up without one.
        let goal = if is_written || server.is_some() { last_committed(world) } else { Index::ZERO };
        Some(Restart {
            server,
            power_cut: power_cut(world, last.at),
            boot: disks::read_in(restart?, world),
            servers: started().map(Server::id).collect(),
            is_written,
            key,
            goal,
            log: started().map(Server::log).max_by_key(|log| log.last())?.clone(),
            beat: if server.is_some() { Beat::Boot } else { beat },
            has_applied: false,
            replay: None,
            restored: None,
            due: None,
            statement: None,
        })
    }

    /// Goes on to the next beat if the current sentence `is_read`. Unless playback is `paced`, the cluster does not
    /// wait for the beats, and only the last one is told.
    pub(super) fn update(&mut self, world: &World, is_read: bool, paced: bool) {
        // Later commits count too, except under a workload, where a follower is always a little behind.
        let is_catching_up = self.server.is_some() && self.goal > Index::ZERO && self.beat != Beat::Result;
        if is_catching_up && world.setup().clients.count == 0 {
            self.goal = last_committed(world);
        }
        if !self.has_applied
            && let Some(server) = self.first_to_apply(world)
        {
            self.has_applied = true;
            self.replay = self.replay_of(server, world);
            self.beat = self.waiting_beat();
            self.due = None;
        }
        if !paced && !matches!(self.beat, Beat::Blocked | Beat::Result) {
            self.replay = None;
            self.beat = self.waiting_beat();
        }
        self.beat = self.next_beat(world, is_read);
        self.statement = self.current_statement(world, paced);
    }

    fn next_beat(&mut self, world: &World, is_read: bool) -> Beat {
        let first = self.caught_up(world).iter().next();
        // A beat's sentence about waiting ends with the wait. That of another event is read first.
        let may_go_on = is_read || self.statement.is_some();
        match (self.beat, first) {
            (Beat::Blocked, _) if first.is_some() || self.obstacle(world).is_none() => self.waiting_beat(),
            (Beat::Waiting, _) if may_go_on && self.replay.is_some() => {
                self.due = self.end_of_replay(world);
                Beat::Replay
            }
            (Beat::CatchUp, Some(server)) if may_go_on => self.finish(server, world),
            (beat, _) if !is_read => beat,
            (Beat::PowerCut, _) => Beat::Boot,
            (Beat::Boot | Beat::Waiting | Beat::CatchUp, None) if self.obstacle(world).is_some() => {
                self.replay = None;
                Beat::Blocked
            }
            (Beat::Boot, _) => {
                if self.server.is_none() {
                    self.due = self.time_until_caught_up(world, 1);
                }
                Beat::Waiting
            }
            (Beat::Replay, _) if self.due.is_some_and(|due| due > world.now()) => Beat::Replay,
            (Beat::Replay, Some(server)) => self.finish(server, world),
            (Beat::Replay, None) => Beat::CatchUp,
            (beat, _) => beat,
        }
    }

    /// Returns the beat that precedes the replay, or the one that follows it if there is none left to tell.
    fn waiting_beat(&self) -> Beat {
        if self.has_applied && self.replay.is_none() { Beat::CatchUp } else { Beat::Waiting }
    }

    fn first_to_apply(&self, world: &World) -> Option<ServerId> {
        self.applied_up_to(Index(1), world).iter().next()
    }

    /// Returns `None` if the disk had no log, or if no applied entry changes the key.
    fn replay_of(&self, server: ServerId, world: &World) -> Option<Replay> {
        let values = latest_values(world, server, &self.key);
        if values.len() < 2 || self.log.last_index() == Index::ZERO {
            return None;
        }
        let raft = world.server(server)?.raft()?;
        let statement = match raft.leader().filter(|leader| *leader != server) {
            Some(leader) => Statement::LearnsCommit { server, leader, to: raft.last_applied() },
            None => Statement::Replays { server, key: in_sentence(&self.key) },
        };
        Some(Replay { server, values, statement })
    }

    /// Returns the virtual time at which the replay's beat ends, or `None` if the ordinary pace applies.
    fn end_of_replay(&self, world: &World) -> Option<Micros> {
        let Some(server) = self.caught_up(world).iter().next() else {
            // The missing entries may travel meanwhile, unless a client's answer could pass untold.
            return waiting::requests(world).next().map(|_| world.now());
        };
        let availability = Availability::of(world);
        let reached = self.servers.iter().filter(|other| availability.reaches(server, *other));
        self.time_until_caught_up(world, reached.count()).or(Some(world.now()))
    }

    fn finish(&mut self, server: ServerId, world: &World) -> Beat {
        let values = latest_values(world, server, &self.key);
        let was_on_disk = |index: Index| {
            index <= self.goal
                && world.server(server).is_some_and(|server| server.log().get(index) == self.log.get(index))
        };
        self.restored = shown_value(world, server, &self.key)
            .filter(|_| values.last().is_some_and(|(index, _)| was_on_disk(*index)));
        Beat::Result
    }

    /// Leaves the sentence to another event. Returns whether the beats continue after it.
    pub(super) fn give_way(&mut self) -> bool {
        if matches!(self.beat, Beat::Replay | Beat::CatchUp) {
            self.beat = Beat::CatchUp;
            self.replay = None;
            self.statement = None;
        }
        self.statement.is_none()
    }

    /// Returns whether a notification reports the leader's first change to the log that was read from the disk.
    pub(super) fn is_repaired_by(&self, notification: &Notification, world: &World) -> bool {
        let NotificationKind::Decided { server, decision } = notification.what else { return false };
        if self.server != Some(server) || self.beat == Beat::Result {
            return false;
        }
        match decision {
            Decision::Truncate { .. } => true,
            Decision::AcceptEntries { matched, new_entries: count @ 1.., .. } => {
                let kept = Index(matched.0.saturating_sub(count as u64));
                kept == self.log.last_index()
                    && kept < self.goal
                    && truncation_before(notification, world).is_none()
            }
            _ => false,
        }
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
            Beat::Replay | Beat::CatchUp => self.replay.as_ref()?.statement.clone(),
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
        self.applied_up_to(self.goal, world)
    }

    /// Returns the restarted servers that have applied `index`; none if nothing was committed before the restart.
    fn applied_up_to(&self, index: Index, world: &World) -> ServerSet {
        let has_applied = |server: &&Server| {
            self.servers.contains(server.id()) && self.goal > Index::ZERO && applied(server) >= index
        };
        world.servers().filter(has_applied).map(Server::id).collect()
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
        if self.goal == Index::ZERO || !self.is_written {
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
        let Some((leader, term)) = availability.working_leader() else { return availability.obstacle() };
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
                    && Availability::of(world).working_leader().is_some()
            }
            Beat::CatchUp => false,
            _ => self.statement.is_some(),
        }
    }

    /// Returns the virtual time that the cluster should have reached when the sentence has been read, or `None` if
    /// the ordinary pace applies.
    pub(in crate::stage) fn end_of_beat(&self, world: &World) -> Option<Micros> {
        match self.beat {
            Beat::Waiting if !self.has_applied => self.due,
            Beat::Replay => self.due,
            Beat::CatchUp if self.caught_up(world).is_empty() => None,
            Beat::PowerCut | Beat::Boot | Beat::Waiting | Beat::CatchUp => Some(world.now()),
            Beat::Blocked | Beat::Result => None,
        }
    }

    /// Returns the picture after this `share` of the beat's time, or `None` if the beats do not affect it.
    pub(super) fn view(&self, share: f64) -> Option<BeatView> {
        let only = |server| ServerSet::from_iter([server]);
        let (servers, values) = match (&self.replay, self.beat) {
            (Some(replay), Beat::Replay) => (only(replay.server), replay.values.clone()),
            // One message can both repair and commit a log. The value waits until the repair has been told.
            (Some(replay), Beat::Waiting) => {
                (only(replay.server), vec![(Index::ZERO, unknown_label(&self.key))])
            }
            _ if self.statement.is_none() => return None,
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
        Statement::PowerCut
    }
}

/// Returns the last committed index that a log still reaches.
fn last_committed(world: &World) -> Index {
    let last_index = world.servers().map(|server| server.log().last_index()).max();
    world.committed_upto().min(last_index.unwrap_or(Index::ZERO))
}

fn applied(server: &Server) -> Index {
    server.raft().map_or(Index::ZERO, |raft| raft.last_applied())
}
