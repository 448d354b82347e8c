//! Describes a connected majority that makes no progress: who waits for what.

use super::cluster::{Message, SteppedCluster};
use crate::model::stall::{Stall, Wait};
use raftglass_raft::{ServerId, ServerSet};
use raftglass_sim::Micros;
use std::collections::BTreeMap;

/// Maximum number of kinds of requests that are reported for one link.
const MAX_KINDS: usize = 2;

impl Stall {
    /// Adds the observations. `messages` were sent while the servers were connected, and `commands` were proposed
    /// then, one at each leader.
    pub(super) fn explain(&mut self, cluster: &SteppedCluster, messages: &[Message], commands: usize) {
        self.waits
            .extend(self.servers.iter().filter(|server| !cluster.has_timer(*server)).map(Wait::NoTimer));
        // Each server may lead once before the cluster settles.
        self.waits.extend((commands > self.servers.len()).then_some(Wait::LeaderChanges(commands)));
        let half = cluster.now().since(Micros(self.duration.0 / 2));
        let recent = &messages[messages.partition_point(|message| message.time < half)..];
        // Picks a recipient that does not reply, or else the one with the most requests.
        let awaited = |from: ServerId, recipients: ServerSet| {
            let replies = |to: ServerId| {
                recent.iter().any(|reply| reply.is_reply() && (reply.from, reply.to) == (to, from))
            };
            let count = |to: &ServerId| (!replies(*to), requests(recent, from, *to).count());
            recipients.iter().filter(|to| *to != from).max_by_key(count)
        };
        let Some(leader) = self.leader else {
            for from in self.servers.iter().filter(|server| cluster.has_timer(*server)) {
                if let Some(to) = awaited(from, self.servers) {
                    self.add_link(cluster, recent, from, to);
                }
            }
            return;
        };
        // The leader waits for a follower that lacks its command, if there is one.
        let command = cluster.latest_command(leader);
        let lacks = |server: &ServerId| command.is_some_and(|command| !cluster.may_hold(*server, command));
        let behind = self.waiting.iter().filter(lacks).collect();
        let Some(follower) =
            [behind, self.waiting, self.servers].into_iter().find_map(|set| awaited(leader, set))
        else {
            return;
        };
        let is_sent =
            |command: &str| messages.iter().any(|message| message.to == follower && message.has(command));
        if let Some(command) = command.filter(|command| cluster.sends_plain_commands() && !is_sent(command)) {
            self.waits.push(Wait::NeverSent(leader, follower, command.to_owned()));
        }
        self.add_link(cluster, recent, leader, follower);
        if requests(recent, follower, leader).next().is_some() {
            self.add_link(cluster, recent, follower, leader);
        }
    }

    /// Adds the kinds of requests that are repeated among `messages` from one server to another.
    fn add_link(&mut self, cluster: &SteppedCluster, messages: &[Message], from: ServerId, to: ServerId) {
        let mut kinds: BTreeMap<&str, Vec<&Message>> = BTreeMap::new();
        requests(messages, from, to)
            .for_each(|request| kinds.entry(request.rpc()).or_default().push(request));
        self.waits.extend(kinds.is_empty().then(|| Wait::Silent(from, cluster.term(from), to)));
        for (rpc, requests) in kinds.into_iter().take(MAX_KINDS) {
            let [_, .., request] = requests[..] else { continue };
            let reply = messages.iter().rfind(|message| message.answers(request)).map(Message::json);
            self.waits.push(Wait::Repeated { from, to, rpc: rpc.to_owned(), args: request.json(), reply });
        }
    }
}

/// Returns the delivered requests from one server to another.
fn requests(messages: &[Message], from: ServerId, to: ServerId) -> impl Iterator<Item = &Message> {
    let is_request = |message: &&Message| message.is_delivered && !message.is_reply();
    messages.iter().filter(is_request).filter(move |message| (message.from, message.to) == (from, to))
}
