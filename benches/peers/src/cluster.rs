//! A single-threaded cluster driven in a closed loop.
//!
//! Each batch is proposed once the leader has applied the previous one and no message is in flight.

use crate::checking_state_machine::{Commands, Service};
use crate::member::{Host, Member, Network};

/// Servers of one Raft library, with the messages in flight between them.
pub struct Cluster<M: Member> {
    members: Vec<M>,
    services: Vec<Service>,
    network: Network<M::Message>,
    inbox: Vec<M::Message>,
    commands: Commands,
    /// Number of messages sent during setup, which are excluded from the count.
    sent_before: u64,
}

impl<M: Member> Cluster<M> {
    /// Creates a cluster in which server 0 is the leader and no message is in flight.
    pub fn new(servers: usize, command_bytes: usize) -> Cluster<M> {
        let mut cluster = Cluster {
            members: (0..servers).map(|number| M::new(number, servers)).collect(),
            services: (0..servers).map(|_| Service::new(command_bytes)).collect(),
            network: Network::new(servers),
            inbox: Vec::new(),
            commands: Commands::new(command_bytes),
            sent_before: 0,
        };
        cluster.run_on_leader(|leader, _, host| leader.campaign(host));
        assert!(cluster.members[0].is_leader(), "server 0 leads");
        cluster.heartbeat();
        cluster.sent_before = cluster.network.sent();
        cluster
    }

    /// Commits `count` batches of `batch` commands.
    pub fn commit(&mut self, count: u64, batch: usize) {
        for _ in 0..count {
            let before = self.services[0].applied();
            self.run_on_leader(|leader, commands, host| leader.propose(commands, batch, host));
            assert_eq!(self.services[0].applied(), before + batch as u64, "the batch is committed");
            self.check_durability();
        }
    }

    /// Sends a heartbeat, so that all followers learn the commit index.
    pub fn heartbeat(&mut self) {
        self.run_on_leader(|leader, _, host| leader.heartbeat(host));
    }

    /// Asserts that every server has applied `commands` commands. `Service::apply` has already checked their
    /// contents and order.
    pub fn check_all_applied(&self, commands: u64) {
        for service in &self.services {
            assert_eq!(service.applied(), commands, "all servers applied all entries");
        }
    }

    /// Returns the number of messages sent since setup.
    pub fn messages(&self) -> u64 {
        self.network.sent() - self.sent_before
    }

    /// Returns the total number of disk syncs on all servers.
    pub fn syncs(&self) -> u64 {
        self.members.iter().map(|member| member.disk().syncs()).sum()
    }

    /// Asserts that the last entry applied by the leader is durable on a majority.
    fn check_durability(&self) {
        let committed = self.services[0].last_index();
        let durable = self.members.iter().filter(|member| member.disk().durable() >= committed).count();
        assert!(2 * durable > self.members.len(), "{committed} is durable on {durable} only");
    }

    /// Calls `f` on server 0, then delivers messages until none is in flight.
    fn run_on_leader(&mut self, f: impl FnOnce(&mut M, &mut Commands, &mut Host<'_, M::Message>)) {
        let host = &mut Host { service: &mut self.services[0], network: &mut self.network };
        f(&mut self.members[0], &mut self.commands, host);
        self.members[0].flush(host);
        while self.network.has_messages() {
            (0..self.members.len()).for_each(|server| self.deliver_to(server));
        }
    }

    /// Delivers all queued messages to `server` and flushes its output. Does nothing if its queue is empty.
    fn deliver_to(&mut self, server: usize) {
        if !self.network.has_messages_for(server) {
            return;
        }
        self.network.swap(server, &mut self.inbox);
        let (member, service) = (&mut self.members[server], &mut self.services[server]);
        let host = &mut Host { service, network: &mut self.network };
        for message in self.inbox.drain(..) {
            member.receive(message, host);
        }
        member.flush(host);
    }
}

impl<M: Member + Clone> Cluster<M> {
    /// Clones the servers and their services, with an empty network.
    pub fn fork(&self) -> Cluster<M> {
        Cluster {
            members: self.members.clone(),
            services: self.services.clone(),
            network: Network::new(self.members.len()),
            inbox: Vec::new(),
            commands: self.commands.clone(),
            sent_before: 0,
        }
    }
}
