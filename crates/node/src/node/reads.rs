//! Reads that are linearizable without an entry in the log. The leader confirms that it still leads; a follower asks it how
//! much of the log a read has to see, waits until it has applied that, and answers itself (Ongaro's thesis, §6.4).

use super::clients::Reader;
use super::host::{Clock, Disk, Service, Transport};
use super::packet::{FollowerRead, FollowerReadBody, Packet};
use super::{Node, Reply};
use raftglass_raft::{ReadId, ReadOutcome, ServerId, Timer};

impl<H: Transport + Disk + Clock, S: Service, C> Node<H, S, C> {
    /// A client wants to read the service's state, as it is now or later (§8), on any server that has a leader. That costs a
    /// round of messages, and nothing on any disk.
    pub fn read(&mut self, client: C) {
        let read = self.clients.next_read();
        match self.raft.leader() {
            None => self.clients.tell(client, Reply::Redirect(None)),
            Some(leader) if leader == self.raft.id() => {
                self.confirm(read, Reader::Client(self.clients.waiting(client)))
            }
            Some(leader) => {
                self.clients.await_leader(read, client);
                self.send_follower_read(leader, read, FollowerReadBody::Request);
            }
        }
    }

    /// Lets the algorithm confirm a read, if this server leads.
    fn confirm(&mut self, read: ReadId, reader: Reader<C>) {
        self.clients.await_read(read, reader);
        if self.raft.read(read, &mut self.output).is_err() {
            self.confirmed(&ReadOutcome { read, index: None });
        }
        self.raft.append_noop(&mut self.output);
    }

    pub(super) fn confirmed(&mut self, outcome: &ReadOutcome) {
        if let Some((follower, read)) = self.clients.confirmed(outcome) {
            let body = outcome.index.map_or(FollowerReadBody::NotLeader, FollowerReadBody::Reply);
            self.send_follower_read(follower, read, body);
            if outcome.index.is_some_and(|index| index > self.shown_commit) {
                // The follower waits for what it learns with the next heartbeat.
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
                let name = self.clients.next_read();
                self.confirm(name, Reader::Follower(from, read));
            }
            FollowerReadBody::Reply(index) => self.clients.leader_answered(read, Some(index)),
            FollowerReadBody::NotLeader => self.clients.leader_answered(read, None),
        }
    }

    /// A question may be lost, so the leader is asked again with each of its heartbeats.
    pub(super) fn ask_again(&mut self) {
        if let (Some(read), Some(leader)) = (self.clients.newest_asked(), self.raft.leader()) {
            self.send_follower_read(leader, read, FollowerReadBody::Request);
        }
    }

    /// Answers the reads for which enough is applied, and gives up those for which there is nobody to ask.
    pub(super) fn answer_reads(&mut self) {
        self.clients.caught_up(self.raft.last_applied());
        let has_leader = self.raft.leader().is_some_and(|leader| leader != self.raft.id());
        if let Some(newest) = self.clients.newest_asked().filter(|_| !has_leader) {
            self.clients.leader_answered(newest, None);
        }
    }

    fn send_follower_read(&mut self, to: ServerId, read: ReadId, body: FollowerReadBody) {
        self.host.send(Packet::ReadIndex(FollowerRead { from: self.raft.id(), to, read, body }));
    }
}
