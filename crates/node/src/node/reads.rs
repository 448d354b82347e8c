//! Linearizable reads that bypass the log. The leader confirms its leadership with a majority. A follower
//! requests a read index from the leader, waits until it has applied the log up to that index, and serves the
//! read itself (Ongaro's thesis, §6.4).

use super::clients::Reader;
use super::host::{Clock, Disk, Service, Transport};
use super::packet::{FollowerRead, FollowerReadBody, Packet};
use super::{Node, Reply};
use raftglass_raft::{ReadId, ReadOutcome, ServerId, Timer};

impl<H: Transport + Disk + Clock, S: Service, C> Node<H, S, C> {
    /// Requests a linearizable read (§8) on behalf of `client`, on the leader or on any follower that has a
    /// leader. A later [`turn`](Node::turn) returns [`Reply::Read`] once the service's state may be read. The
    /// reads before a turn share one round of messages, and need no log entry of their own.
    ///
    /// A follower redirects the client if its start has no [unique ID](Node::set_start_id).
    pub fn read(&mut self, client: C) {
        self.needs_turn = true;
        let now = self.now();
        match self.raft.leader() {
            None => self.clients.push_reply(client, Reply::Redirect(None)),
            Some(_) if self.raft.is_leader() => {
                self.confirm_read(Reader::Client(self.clients.with_deadline(client, now)))
            }
            Some(leader) => {
                self.has_unsent_reads = self.clients.newest_forwarded_read().is_some();
                self.clients.await_leader(leader, client, now);
                if !self.has_unsent_reads {
                    self.request_read_index();
                }
            }
        }
    }

    /// Sets a number that differs on every start of this server, such as a random one or a stored counter.
    /// With it, a follower recognizes a late reply to a read from an earlier start.
    ///
    /// The default is [`Clock::random`]. Call this right after [`start`](Node::start) if that has no source of
    /// randomness, as with a [`ManualHost`](super::ManualHost) in a browser.
    pub fn set_start_id(&mut self, id: u64) {
        self.clients.set_start_id(id);
    }

    /// Adds a read to the round in which the next turn confirms this server's leadership.
    fn confirm_read(&mut self, reader: Reader<C>) {
        self.next_read_round = Some(self.clients.await_read(reader));
        self.raft.append_noop(&mut self.output);
    }

    /// Sends one round of messages for all reads since the last turn.
    pub(super) fn start_read_round(&mut self) {
        if let Some(read) = self.next_read_round.take()
            && self.raft.read(read, &mut self.output).is_err()
        {
            self.output.reads.push(ReadOutcome { read, index: None });
        }
        if self.has_unsent_reads {
            self.request_read_index();
        }
    }

    pub(super) fn on_read_outcome(&mut self, outcome: &ReadOutcome) {
        for (follower, read) in self.clients.on_read_outcome(outcome) {
            let body = outcome.index.map_or(FollowerReadBody::NotLeader, FollowerReadBody::Reply);
            self.send_follower_read(follower, read, body);
            if outcome.index.is_some_and(|index| index > self.heartbeat_commit) {
                // The follower needs the new commit index to serve the read, so send the next heartbeat now.
                let now = self.now();
                self.timers.insert(Timer::Heartbeat, now);
            }
        }
    }

    pub(super) fn receive_follower_read(&mut self, message: FollowerRead) {
        let FollowerRead { from, to, read, body } = message;
        if to != self.raft.id() || !self.raft.members().contains(from) {
            return;
        }
        match body {
            FollowerReadBody::Request => self.confirm_read(Reader::Follower(from, read)),
            FollowerReadBody::Reply(index) => self.clients.on_read_index_reply(read, Some(index)),
            FollowerReadBody::NotLeader => self.clients.on_read_index_reply(read, None),
        }
    }

    /// Requests a read index for the latest forwarded read, which covers the earlier ones. Also called on each
    /// heartbeat from the leader, because requests can be lost.
    pub(super) fn request_read_index(&mut self) {
        self.has_unsent_reads = false;
        if let (Some(read), Some(leader)) = (self.clients.newest_forwarded_read(), self.other_leader()) {
            self.send_follower_read(leader, read, FollowerReadBody::Request);
        }
    }

    /// Releases the reads whose read index is applied, and redirects forwarded reads if this server no longer
    /// follows a leader.
    pub(super) fn answer_reads(&mut self) {
        self.clients.release_reads(self.raft.last_applied());
        if self.other_leader().is_none() {
            self.clients.redirect_forwarded_reads();
        }
    }

    fn send_follower_read(&mut self, to: ServerId, read: ReadId, body: FollowerReadBody) {
        self.host.send(Packet::ReadIndex(FollowerRead { from: self.raft.id(), to, read, body }));
    }
}
