//! Computes a server's reply to a message, and how a new leader backtracks to where a follower's log matches
//! its own.

use super::manual_server::ManualServer;
use crate::instant_delivery_cluster::{Cluster, HandledMessage};
use crate::message_handling::outcome;
use crate::{Outcome, ServerInScene};
use raftglass_raft::{
    AppendReply, Backtracking, Body, Durable, Index, Log, Message, Options, ServerId, ServerSet,
};

impl ServerInScene {
    /// Returns the server's reply to a RequestVote or AppendEntries and its state afterwards. Returns `None`
    /// if it does not reply, for example because no server of its cluster can have sent the message.
    #[must_use]
    pub fn answer(&self, message: &Message) -> Option<Outcome> {
        outcome(&self.handle(message)?)
    }

    /// Delivers `message` to a Raft server in this state, and returns the reply and the state before and
    /// after. Returns `None` if the server's commitIndex is beyond its log.
    pub(crate) fn handle(&self, message: &Message) -> Option<HandledMessage> {
        let members = ServerSet::up_to(ServerId::MAX);
        let vote = self.vote.or(self.leads.then_some(self.id));
        let mut server =
            ManualServer::start(self.id, members, Durable::recovered(self.term, vote, self.as_log()));
        if let Some(commit) = self.commit.filter(|commit| *commit > Index::ZERO) {
            // commitIndex is volatile, so set it with a heartbeat of the current term. If `message` is an
            // AppendEntries of that term, its sender is the leader.
            let is_from_leader =
                message.term == self.term && matches!(message.body, Body::AppendEntries { .. });
            let others = || members.iter().filter(|other| *other != self.id && *other != message.from);
            let from = if is_from_leader { message.from } else { others().next()? };
            let known = self.entries().find(|entry| entry.index == commit)?;
            let body =
                Body::AppendEntries { prev_log: known, entries: Vec::new().into(), leader_commit: commit };
            let heartbeat = Message { from, to: self.id, term: self.term, body };
            server.call(|raft, output| raft.receive(heartbeat, output));
        }
        let before = server.raft.clone();
        let sent = server.call(|raft, output| raft.receive(message.clone(), output));
        let reply = sent.into_iter().find(|reply| reply.to == message.from).map(|reply| reply.body);
        Some(HandledMessage { message: message.clone(), before, after: server.raft.clone(), reply })
    }

    /// Returns the number of AppendEntries that this server rejects from a newly elected `leader`, and the
    /// nextIndex at which it accepts one. Returns `None` if the leader cannot be elected.
    #[must_use]
    pub fn refuses(&self, leader: &ServerInScene, backtracking: Backtracking) -> Option<(u64, Index)> {
        let [first, second, third] = [ServerId::new(1)?, ServerId::new(2)?, ServerId::new(3)?];
        let term = leader.last().term.max(self.last().term);
        let disk = |log| Durable::recovered(term, None, log);
        // The third server elects the leader while this server is isolated.
        let disks = [disk(leader.as_log()), disk(self.as_log()), disk(Log::default())];
        let options = Options { backtracking, ..Options::default() };
        let mut cluster = Cluster::new(disks.into_iter(), options);
        cluster.partition([first, third].into_iter().collect());
        if !cluster.campaign(first).won {
            return None;
        }
        cluster.partition(cluster.members());
        cluster.record_inbox(second);
        cluster.time_out(first);
        let replies = || cluster.inbox().iter();
        let accepted = replies().position(|handled| {
            matches!(handled.reply, Some(Body::AppendEntriesReply(AppendReply::Matched { .. })))
        })?;
        match &cluster.inbox().get(accepted)?.message.body {
            Body::AppendEntries { prev_log, .. } => Some((accepted as u64, prev_log.index.next())),
            _ => None,
        }
    }
}
