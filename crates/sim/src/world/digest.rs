//! The digest of the complete state of a simulated cluster.

use super::World;
use crate::digest::{Digest, DigestInput, RunningDigest};
use crate::disk::Disk;
use crate::network::InFlight;
use crate::queue::Event;
use crate::server::{Armed, Running, Server, State};
use crate::setup::Dials;
use crate::time::Span;
use raftglass_node::store::KeyValues;
use raftglass_raft::{Follower, Index, Log, Payload, Raft, Replication, Role};

impl World {
    /// Returns a hash of the event history and of all state that affects the future of the run. Its cost is
    /// proportional to the size of the state; [`World::running_digest`] is cheaper.
    #[must_use]
    pub fn digest(&self) -> Digest {
        let mut input = DigestInput::default();
        input.time(self.now).number(self.events).number(self.network.fingerprint());
        input.number(self.disconnected().bits());
        self.hash_faults(&mut input);
        for server in &self.servers {
            hash_server(server, &mut input);
        }
        for flight in self.in_flight() {
            hash_in_flight(flight, &mut input);
        }
        self.clients.write_digest(&mut input);
        input.digest(self.running_digest().0)
    }
}

impl World {
    /// Processes one event and returns the digest of that event alone, or `None` if no event is scheduled.
    /// Resets the running digest.
    pub(crate) fn step_and_digest(&mut self) -> Option<Digest> {
        self.digest_state = RunningDigest::new();
        self.step().map(|_| self.running_digest())
    }

    /// Appends the active faults and changed settings to the hash input. Appends nothing if there are none,
    /// so that other digests are unaffected.
    pub(super) fn hash_faults(&self, input: &mut DigestInput) {
        for direction in self.network.links.cut() {
            input.tag(8).direction(*direction);
        }
        for (direction, extra) in self.network.links.slow() {
            input.tag(9).direction(*direction).span(*extra);
        }
        if self.dials != self.setup().dials {
            let Dials { election_timeout, heartbeat, latency, disk, loss_ppm, duplicate_ppm } = self.dials;
            input.tag(10).span(election_timeout).time(heartbeat).span(latency).span(disk);
            input.number(u64::from(loss_ppm)).number(u64::from(duplicate_ppm));
        }
        for server in &self.servers {
            if let Some(since) = server.frozen {
                input.tag(11).server(server.id).time(since);
            }
            hash_disk_faults(server, input);
            for event in server.running().iter().filter_map(|running| running.paused.as_ref()).flatten() {
                match *event {
                    Event::Message(id) => input.tag(12).number(id.0),
                    Event::Fire(_, timer) => input.tag(13).tag(timer as u8),
                    Event::Written(_) => input.tag(14),
                    Event::ClientMessage(id) => input.tag(19).number(id.0),
                    Event::Client(_) => input,
                };
            }
            if server.paused() {
                input.tag(15).server(server.id);
            }
        }
        for flight in self.in_flight() {
            if let Some(since) = flight.held {
                input.tag(16).number(flight.id.0).time(since);
            }
        }
    }
}

fn hash_disk_faults(server: &Server, input: &mut DigestInput) {
    let disk = &server.disk;
    if disk.failing() || disk.extra_latency() != Span::NONE {
        input.tag(17).server(server.id).tag(u8::from(disk.failing())).span(disk.extra_latency());
    }
    if let Some(cells) = disk.cells_after_crash() {
        hash_cells(cells, input.tag(18).server(server.id));
    }
}

fn hash_cells(cells: &KeyValues, input: &mut DigestInput) {
    input.number(cells.len() as u64);
    for (key, text) in cells.iter() {
        input.bytes(key.as_bytes()).bytes(text.as_bytes());
    }
}

fn hash_server(server: &Server, input: &mut DigestInput) {
    input.server(server.id).number(u64::from(server.incarnation));
    hash_disk(&server.disk, input);
    match &server.state {
        State::Running(running) => hash_running(running, input.tag(1)),
        State::Stopped(_) => {
            input.tag(0);
        }
    }
}

fn hash_disk(disk: &Disk, input: &mut DigestInput) {
    input.tag(u8::from(disk.full()));
    input.number(disk.pending().len() as u64);
    for pending in disk.pending() {
        input.durable_id(pending.write.id()).index(pending.write.changed_from);
        input.time(pending.begun).time(pending.done);
    }
    hash_cells(disk.cells(), input);
}

fn hash_running(running: &Running, input: &mut DigestInput) {
    hash_raft(&running.raft, input);
    input.index(running.kv.last_applied()).number(running.kv.pairs().len() as u64);
    for (key, value) in running.kv.pairs() {
        input.bytes(key.as_bytes()).bytes(value.as_bytes());
    }
    for (tag, answer) in running.kv.latest_requests() {
        input.tag(1).number(tag.client.0).number(tag.serial).bytes(answer.to_string().as_bytes());
    }
    for armed in [running.election, running.heartbeat] {
        hash_timer(armed, input);
    }
    input.number(running.generator.fingerprint()).number(running.waiting.len() as u64);
    for gated in &running.waiting {
        input.message(gated.message());
    }
}

fn hash_raft(raft: &Raft, input: &mut DigestInput) {
    input.term(raft.term()).vote(raft.voted_for()).durable_id(raft.durable());
    input.index(raft.commit_index()).index(raft.last_applied());
    hash_log(raft.log(), input);
    match raft.role() {
        Role::Follower(Follower { leader, pre_votes: None }) => input.tag(0).vote(*leader),
        Role::Follower(Follower { leader, pre_votes: Some(votes) }) => {
            input.tag(3).vote(*leader).number(votes.bits())
        }
        Role::Candidate(candidate) => input.tag(1).number(candidate.votes().bits()),
        Role::Leader(leader) => {
            // Appended only when optional features are in use, so that other digests are unaffected.
            let (heard, transferee, read) = (leader.heard(), leader.transferee(), leader.newest_read());
            if !heard.is_empty() || transferee.is_some() || read.is_some() {
                input.tag(4).number(heard.bits()).vote(transferee).number(read.map_or(0, |read| read.0));
            }
            input.tag(2).index(leader.durable_index());
            for progress in raft.members().iter().filter_map(|peer| leader.progress(peer)) {
                input.index(progress.next_index()).index(progress.match_index());
                input.tag(match progress.replication() {
                    Replication::Probe { awaiting_reply } => u8::from(awaiting_reply),
                    Replication::Pipeline => 2,
                });
            }
            input
        }
    };
}

fn hash_log(log: &Log, input: &mut DigestInput) {
    input.index(log.last_index());
    for (_, entry) in log.iter_from(Index(1)) {
        input.term(entry.term);
        match &entry.payload {
            Payload::Noop => input.tag(0),
            Payload::Command(command) => input.tag(1).bytes(command),
        };
    }
}

fn hash_timer(armed: Option<Armed>, input: &mut DigestInput) {
    match armed {
        None => input.tag(0),
        Some(armed) => input.tag(1).time(armed.since).time(armed.fires),
    };
}

fn hash_in_flight(flight: &InFlight, input: &mut DigestInput) {
    input.number(flight.id.0).time(flight.sent).time(flight.arrives).message(&flight.message);
    match flight.doomed {
        None => input.tag(0),
        Some(loss) => input.tag(1).time(loss.at),
    };
}
