//! One-line formats for messages and server states in script traces.

use raftglass_raft::{AppendReply, Body, DurableId, EntryId, Index, Message, Raft, Role, ServerId, Term};
use raftglass_sim::{LossReason, Server, State, StopReason};
use std::fmt;

/// Displays a message as `S1@2 → S3 AppendEntries prev=1@1 [2@1 3@2] commit=1`: sender and term, receiver,
/// kind, fields. Entries are written as `index@term`.
/// A lost message has the reason for the loss at its end, as in `S1@2 ⇸ S3 AppendEntries …, cut off`.
pub(crate) fn message_line(message: &Message, loss: Option<LossReason>) -> impl fmt::Display {
    fmt::from_fn(move |f| {
        let Message { from, to, term, body } = message;
        let arrow = if loss.is_some() { '⇸' } else { '→' };
        write!(f, "{from}@{term} {arrow} {to} {}", body.kind().name())?;
        write_fields(body, f)?;
        f.write_str(match loss {
            None => "",
            Some(LossReason::Chance) => ", lost",
            Some(LossReason::Disconnected) => ", cut off",
            Some(LossReason::Cut) => ", link cut",
            Some(LossReason::ReceiverStopped) => ", receiver stopped",
            Some(LossReason::Dropped) => ", dropped",
            Some(LossReason::Reloaded) => ", page reloaded",
        })
    })
}

/// Displays a server's ID, term and role, as in `S1@2 leader`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ServerLine {
    pub(crate) server: ServerId,
    pub(crate) term: Term,
    pub(crate) role: &'static str,
}

/// Displays a server's state as `S1@2 leader vote=S1 last=3@2 commit=3 applied=3 match={S2:3
/// S3:1}`: ID and term, role, votedFor, last entry as `index@term`, commitIndex, lastApplied and a leader's
/// matchIndex.
pub(crate) struct Status<'a>(pub(crate) &'a Server);

fn write_fields(body: &Body, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    match body {
        Body::RequestVote { last_log } | Body::PreVote { last_log } => write!(f, " last={last_log}"),
        Body::RequestVoteReply { vote_granted } | Body::PreVoteReply { vote_granted } => {
            f.write_str(if *vote_granted { " granted" } else { " refused" })
        }
        Body::AppendEntries { prev_log, entries, leader_commit } => {
            write!(f, " prev={prev_log} [")?;
            for (number, entry) in entries.iter().enumerate() {
                let id = EntryId { index: prev_log.index.plus(number + 1), term: entry.term };
                write!(f, "{}{id}", if number == 0 { "" } else { " " })?;
            }
            write!(f, "] commit={leader_commit}")
        }
        Body::AppendEntriesReply(reply) => write_append_reply(reply, f),
        Body::TimeoutNow => Ok(()),
        Body::ConfirmTerm { read } | Body::ConfirmTermReply { read } => write!(f, " read={}", read.0),
    }
}

fn write_append_reply(reply: &AppendReply, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    match reply {
        AppendReply::Matched { match_index } => write!(f, " match={match_index}"),
        AppendReply::Mismatch { prev_log_index, conflict_term: Some(term), first_index } => {
            write!(f, " mismatch at {prev_log_index}: term {term} from {first_index} on")
        }
        AppendReply::Mismatch { prev_log_index, conflict_term: None, first_index } => {
            write!(f, " mismatch at {prev_log_index}: the log ends before {first_index}")
        }
        AppendReply::StaleTerm => f.write_str(" stale term"),
    }
}

impl ServerLine {
    pub(crate) fn of(server: &Server) -> ServerLine {
        let term = server.raft().map_or(server.disk().durable().term(), Raft::term);
        let role = match (server.state(), server.raft().map(Raft::role)) {
            (_, Some(Role::Follower(_))) => "follower",
            (_, Some(Role::Candidate(_))) => "candidate",
            (_, Some(Role::Leader(_))) => "leader",
            (State::Stopped(StopReason::Corrupt(_)), None) => "corrupt",
            (State::Stopped(StopReason::Crashed), None) => "crashed",
            (_, None) => "stopped",
        };
        ServerLine { server: server.id(), term, role }
    }
}

impl fmt::Display for ServerLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{} {}", self.server, self.term, self.role)
    }
}

impl fmt::Display for Status<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let server = self.0;
        ServerLine::of(server).fmt(f)?;
        let DurableId { vote, last, .. } =
            server.raft().map_or_else(|| server.disk().durable().id(), in_memory_id);
        if let Some(vote) = vote {
            write!(f, " vote={vote}")?;
        }
        write!(f, " last={last}")?;
        let Some(raft) = server.raft() else { return Ok(()) };
        if raft.durable() != in_memory_id(raft) {
            write!(f, " durable={}", raft.durable().last)?;
        }
        write!(f, " commit={} applied={}", raft.commit_index(), raft.last_applied())?;
        if let Role::Leader(leader) = raft.role() {
            let others = raft.members().iter().filter(|other| *other != raft.id());
            let matched =
                |other| leader.progress(other).map_or(Index::ZERO, |progress| progress.match_index());
            f.write_str(" match={")?;
            for (number, other) in others.enumerate() {
                write!(f, "{}{other}:{}", if number == 0 { "" } else { " " }, matched(other))?;
            }
            f.write_str("}")?;
        }
        Ok(())
    }
}

/// Returns the ID of the in-memory term, vote and log, which may not be durable yet.
fn in_memory_id(raft: &Raft) -> DurableId {
    DurableId { term: raft.term(), vote: raft.voted_for(), last: raft.log().last() }
}
