//! Checks that a server's term survives a restart: "Persistent state on all servers: currentTerm" (Figure 2).

use super::persistence::disks::Disks;
use crate::facts::Facts;
use crate::model::{EventKind, Fault};
use raftglass_raft::{ServerId, Term};
use std::collections::BTreeMap;

/// Time after a restart in which a request may still be from the crashed process, in microseconds.
const MAX_SEND_DELAY: u64 = 50_000;

/// Finds requests of a restarted server whose term is below that of a reply from before the restart. Returns each
/// fault with its event index.
///
/// Only numbered calls with a send time count, because others may come from a crashed process.
pub(crate) fn check(facts: &Facts<'_>, disks: &Disks<'_>) -> Vec<(usize, Fault)> {
    // The highest term in each server's replies, with its line: so far, and at the latest restart.
    let mut replied: BTreeMap<ServerId, (Term, usize)> = BTreeMap::new();
    let mut restarts = BTreeMap::new();
    let mut faults = Vec::new();
    for (event_index, event) in facts.test.events.iter().enumerate() {
        if let EventKind::Start(server) = event.what {
            restarts.extend(replied.get(&server).map(|had| (server, (*had, event))));
        }
        let Some((call, message)) = event.message().filter(|(_, it)| it.from != it.to) else { continue };
        if let Some((end, reply)) = call.handled()
            && disks.of(message.to).is_some_and(|disk| disk.is_up(event.time, end))
            && replied.get(&message.to).is_none_or(|(term, _)| *term < reply.term)
        {
            replied.insert(message.to, (reply.term, event.line));
        }
        if let Some(&((had, earlier_line), restart)) = restarts.get(&message.from)
            && message.term < had
            && call.number.is_some()
            && call.sent < event.time
            && call.sent >= restart.time.saturating_add(MAX_SEND_DELAY)
        {
            let (server, term, restart_line) = (message.from, message.term, restart.line);
            faults.push((event_index, Fault::LostTerm { server, term, had, earlier_line, restart_line }));
        }
    }
    faults
}
