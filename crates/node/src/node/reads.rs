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
    /// leader. A later [`turn`](Node::turn) returns [`Reply::Read`] once the service's state may be read. A
    /// read costs one round of messages and needs no log entry of its own.
    pub fn read(&mut self, client: C) {
        let read = self.clients.next_read();
        match self.raft.leader() {
            None => self.clients.push_reply(client, Reply::Redirect(None)),
            Some(leader) if leader == self.raft.id() => {
                self.confirm_read(read, Reader::Client(self.clients.with_deadline(client)))
            }
            Some(leader) => {
                self.clients.await_leader(read, client);
                self.send_follower_read(leader, read, FollowerReadBody::Request);
            }
        }
    }

    /// Starts confirming this server's leadership for a linearizable read, or rejects the read if it is not
    /// the leader.
    fn confirm_read(&mut self, read: ReadId, reader: Reader<C>) {
        self.clients.await_read(read, reader);
        if self.raft.read(read, &mut self.output).is_err() {
            self.on_read_outcome(&ReadOutcome { read, index: None });
        }
        self.raft.append_noop(&mut self.output);
    }

    pub(super) fn on_read_outcome(&mut self, outcome: &ReadOutcome) {
        if let Some((follower, read)) = self.clients.on_read_outcome(outcome) {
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
            FollowerReadBody::Request => {
                let local_id = self.clients.next_read();
                self.confirm_read(local_id, Reader::Follower(from, read));
            }
            FollowerReadBody::Reply(index) => self.clients.on_read_index_reply(read, Some(index)),
            FollowerReadBody::NotLeader => self.clients.on_read_index_reply(read, None),
        }
    }

    /// Resends the latest pending read index request. Called on each heartbeat from the leader, because
    /// requests can be lost.
    pub(super) fn resend_read_index_request(&mut self) {
        if let (Some(read), Some(leader)) = (self.clients.newest_forwarded_read(), self.raft.leader()) {
            self.send_follower_read(leader, read, FollowerReadBody::Request);
        }
    }

    /// Releases the reads whose read index is applied, and redirects forwarded reads if this server no longer
    /// follows a leader.
    pub(super) fn answer_reads(&mut self) {
        self.clients.release_reads(self.raft.last_applied());
        let has_leader = self.raft.leader().is_some_and(|leader| leader != self.raft.id());
        if let Some(newest) = self.clients.newest_forwarded_read().filter(|_| !has_leader) {
            self.clients.on_read_index_reply(newest, None);
        }
    }

    fn send_follower_read(&mut self, to: ServerId, read: ReadId, body: FollowerReadBody) {
        self.host.send(Packet::ReadIndex(FollowerRead { from: self.raft.id(), to, read, body }));
    }
}
