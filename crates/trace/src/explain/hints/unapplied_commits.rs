//! Detects committed entries that no server applies.

use crate::model::{EventKind, Hint, Test};
use raftglass_raft::{Body, Index, Message, Payload, ServerId, ServerSet, Term};
use std::collections::{BTreeMap, BTreeSet};

/// Time that a server is allowed for applying a committed entry, in microseconds.
const MAX_APPLY_DELAY: u64 = 1_000_000;

/// Returns [`Hint::NeverApplied`] for the first committed command after the last one that any server applied.
///
/// Applies are matched with entries by their commands, because their indexes may skip no-ops.
pub(crate) fn find(test: &Test) -> Option<Hint> {
    let last_time = test.last_time();
    // For each index, the command that the latest leader sent, with that leader's term.
    let mut log: BTreeMap<Index, (Term, Option<&[u8]>)> = BTreeMap::new();
    let mut known_commit: BTreeMap<ServerId, Index> = BTreeMap::new();
    let mut applied: BTreeSet<&[u8]> = BTreeSet::new();
    for event in &test.events {
        match &event.what {
            EventKind::Apply { command, .. } => _ = applied.insert(&command[..]),
            EventKind::Crash(server) | EventKind::Start(server) if event.time < last_time => {
                _ = known_commit.remove(server)
            }
            _ => {}
        }
        let Some((call, Message { from, to, term, body })) = event.message() else { continue };
        let Body::AppendEntries { prev_log, entries, leader_commit } = body else { continue };
        for (entry, offset) in entries.iter().zip(1..) {
            let sent = log.entry(prev_log.index.plus(offset)).or_default();
            if sent.0 <= *term {
                let command =
                    if let Payload::Command(command) = &entry.payload { Some(&command[..]) } else { None };
                *sent = (*term, command);
            }
        }
        if event.time.saturating_add(MAX_APPLY_DELAY) <= last_time {
            let accepted = call.handled().filter(|(_, reply)| reply.agreed);
            let follower = accepted.map(|_| (*to, prev_log.index.plus(entries.len()).min(*leader_commit)));
            for (server, commit) in follower.into_iter().chain([(*from, *leader_commit)]) {
                let known = known_commit.entry(server).or_default();
                *known = commit.max(*known);
            }
        }
    }
    let commands = || log.iter().filter_map(|(index, (_, command))| Some((*index, (*command)?)));
    let last_applied = commands().rfind(|(_, command)| applied.contains(command)).map(|(index, _)| index);
    let (index, command) = commands().find(|(index, _)| Some(*index) > last_applied)?;
    // Applies may have another form than entries, or not be recorded: the hook sees none in the labs that build a
    // service on Raft, whose commands are structs.
    if last_applied.is_none() && (!applied.is_empty() || command.starts_with(b"{")) {
        return None;
    }
    let servers: ServerSet =
        known_commit.into_iter().filter(|(_, commit)| *commit >= index).map(|(server, _)| server).collect();
    (!servers.is_empty()).then_some(Hint::NeverApplied { index, servers })
}
