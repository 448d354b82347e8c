//! The states that the messages of a trace imply for each server, stored compactly.

use raftglass_raft::{Body, Entry, EntryId, Index, Log, Message, Payload, ServerId, Term};
use raftglass_trace::{Condition, Request, StateCause, StateChange, Test};
use std::collections::BTreeSet;

/// A [`ServerState`](raftglass_trace::ServerState) whose log is stored in [`InferredStates::logs`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Inferred {
    pub condition: Condition,
    pub term: Term,
    pub vote: Option<ServerId>,
    pub commit_index: Index,
    pub may_have_more: bool,
    /// The index of a log of which the server's log is a prefix.
    pub log: usize,
    pub last: EntryId,
}

pub(super) struct InferredStates {
    /// For each member, its states in time order, each with the time and the cause of the change.
    pub changes: Vec<Vec<(u64, StateCause, Inferred)>>,
    /// The logs as they were before entries were removed from them, and at the end.
    pub logs: Vec<Log>,
}

impl InferredStates {
    pub async fn new(test: &Test, members: &[ServerId], pause: &mut impl AsyncFnMut()) -> InferredStates {
        let mut states = InferredStates { changes: vec![Vec::new(); members.len()], logs: Vec::new() };
        let mut add = |change: StateChange| {
            if let Some(member) = members.iter().position(|member| *member == change.state.server) {
                states.add(member, change);
            }
        };
        test.visit_states(&mut add, pause).await;
        let sent = sent_no_ops(test);
        states.logs.iter_mut().for_each(|log| mark_unknown_entries(log, &sent));
        states
    }

    fn add(&mut self, member: usize, StateChange { time, cause, state }: StateChange) {
        let previous = self.changes[member].last().map(|(.., inferred)| *inferred);
        let extended = previous.map(|previous| previous.log).filter(|log| {
            let (log, last) = (&self.logs[*log], self.logs[*log].last_index());
            log.get(last) == state.log.get(last)
        });
        let inferred = Inferred {
            condition: state.condition,
            term: state.term,
            vote: state.vote,
            commit_index: state.commit_index,
            may_have_more: state.may_have_more,
            log: extended.unwrap_or(self.logs.len()),
            last: state.log.last(),
        };
        match extended {
            Some(log) => self.logs[log] = state.log,
            None => self.logs.push(state.log),
        }
        if previous != Some(inferred) {
            self.changes[member].push((time, cause, inferred));
        }
    }
}

fn sent_no_ops(test: &Test) -> BTreeSet<EntryId> {
    let mut sent = BTreeSet::new();
    for (_, call) in test.calls() {
        if let Request::Message(Message { body: Body::AppendEntries { prev_log, entries, .. }, .. }) =
            &call.request
        {
            for (entry, offset) in entries.iter().zip(1..).filter(|(entry, _)| entry.payload == Payload::Noop)
            {
                sent.insert(EntryId { index: prev_log.index.plus(offset), term: entry.term });
            }
        }
    }
    sent
}

/// Replaces with `?` the no-ops that only stand for entries which no message shows.
fn mark_unknown_entries(log: &mut Log, sent: &BTreeSet<EntryId>) {
    let is_unknown = |(index, entry): &(Index, &Entry)| {
        entry.payload == Payload::Noop && !sent.contains(&EntryId { index: *index, term: entry.term })
    };
    let Some((first, _)) = log.iter_from(Index(1)).find(is_unknown) else { return };
    let inferred = log.clone();
    log.truncate_from(first);
    for item in inferred.iter_from(first) {
        log.append(if is_unknown(&item) { Entry::command(item.1.term, &b"?"[..]) } else { item.1.clone() });
    }
}
