//! Proves that a log entry stays for good, whatever the user of a challenge does.
//!
//! This is the argument of §5.4.3: if a majority has saved an entry and every other log is less up-to-date, only
//! a server with the entry can be elected. It does not depend on when leaders commit.

use raftglass_raft::{Body, EntryId, Index, Log, Role, Rules, ServerSet};
use raftglass_sim::{Server, World};

/// Maximum number of later entries that are tried as a proof for an entry.
const MAX_LATER_ENTRIES: usize = 16;

/// Returns whether the entry at `index` of `log` can never be replaced, as long as no disk is changed from
/// outside. `false` only means that there is no proof now.
pub(crate) fn is_permanent(world: &World, log: &Log, index: Index) -> bool {
    let has_reliable_disk = |server: &Server| {
        let disk = server.disk();
        disk.pending().len() == 0 && disk.cells_after_crash().is_none() && !disk.is_corrupt()
    };
    let mut entries = log.iter_from(index).take(MAX_LATER_ENTRIES);
    !Rules { commit_only_current_term: true, ..world.setup().rules }.modified()
        && world.servers().all(has_reliable_disk)
        && entries.any(|(index, entry)| decides_all_elections(world, EntryId { term: entry.term, index }))
}

fn decides_all_elections(world: &World, entry: EntryId) -> bool {
    fn logs(server: &Server) -> [&Log; 2] {
        [server.log(), server.disk().durable().log()]
    }
    let (holders, others): (Vec<&Server>, Vec<&Server>) =
        world.servers().partition(|server| logs(server).iter().all(|log| log.contains(entry)));
    let ids: ServerSet = holders.iter().map(|server| server.id()).collect();
    let cannot_lead = |server: &&Server| {
        logs(server).iter().all(|log| log.last() < entry)
            && server.raft().is_none_or(|raft| match raft.role() {
                Role::Follower(_) => true,
                Role::Candidate(candidate) => !candidate.votes().iter().any(|voter| ids.contains(voter)),
                Role::Leader(_) => false,
            })
    };
    holders.len() >= world.members().majority()
        && others.iter().all(cannot_lead)
        && world.in_flight().all(|flight| match &flight.message.body {
            Body::RequestVoteReply { vote_granted: true } => ids.contains(flight.message.to),
            Body::AppendEntries { prev_log, entries, .. } => {
                let term = entries.last().map_or(prev_log.term, |entry| entry.term);
                let last = EntryId { term, index: prev_log.index.plus(entries.len()) };
                holders.iter().any(|server| server.log().contains(last))
            }
            _ => true,
        })
}
