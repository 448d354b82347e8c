//! The path of a client's command: the servers that it was sent to, its log entries, and which of them were executed.

use crate::common::quorum::superseded_at;
use raftglass_node::kv::{Proposal, RequestTag};
use raftglass_raft::{EntryId, ServerId};
use raftglass_sim::{Journey, JourneyEnd, LegOutcome, Request, Server, World};
use raftglass_text::CommandState;
use raftglass_text::panels::clients as text;
use std::collections::{BTreeMap, BTreeSet};

/// The outcome of a log entry that holds a client's command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryOutcome {
    /// The entry is in a server's log, but not committed yet.
    Uncommitted,
    /// Committed as the first entry with its serial number, and executed.
    Executed,
    /// Committed but not executed: the duplicate table has its serial number, or a later one of its client (§8).
    Suppressed,
    /// Committed and executed a second time, because there is no duplicate table.
    ExecutedAgain,
    /// The entry is in no log, or it conflicts with a committed entry.
    Lost,
}

/// A log entry with a client's command. Retries can put one command into several entries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CommandEntry {
    pub id: EntryId,
    pub fate: EntryOutcome,
    /// A server whose log has the entry.
    pub holder: Option<ServerId>,
}

/// One delivery of a command to a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Delivery {
    pub server: ServerId,
    pub reason: DeliveryReason,
    pub fate: LegOutcome,
    /// Whether the client received the reply; `None` while it is still waiting.
    pub reply_received: Option<bool>,
    pub entry: Option<CommandEntry>,
}

/// The reason why a client sent a command to a particular server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DeliveryReason {
    /// The client's first guess at the leader.
    FirstGuess,
    /// A redirect by another server.
    Redirect,
    /// A retry after a timeout.
    Retry,
}

/// The history of a client's command: its deliveries to servers and its outcome.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CommandPath {
    pub tag: RequestTag,
    pub command: String,
    /// Virtual time at which the client was given the command, in microseconds.
    pub at: u64,
    /// Number of earlier deliveries that the simulator has dropped from its history.
    pub omitted: u32,
    pub deliveries: Vec<Delivery>,
    pub state: CommandState,
    /// Text with the command's answer, or with the reason why there is none.
    pub outcome: String,
    /// Sentence that states how often the command was sent and committed, if either happened more than once.
    pub repeated: Option<String>,
}

/// An index of committed entries by client command, used to determine which entries were executed.
pub struct CommandEntries<'a> {
    world: &'a World,
    /// The committed entries of each command, in log order.
    committed: BTreeMap<RequestTag, BTreeSet<EntryId>>,
}

impl<'a> CommandEntries<'a> {
    pub fn of(world: &'a World) -> CommandEntries<'a> {
        let from_clients =
            world.journeys().flat_map(|journey| journey.entries().map(|entry| (journey.tag, entry)));
        let from_user =
            world.requests().iter().filter_map(|request| Some((parse_tag(&request.command)?, request.entry)));
        let mut committed: BTreeMap<RequestTag, BTreeSet<EntryId>> = BTreeMap::new();
        for (tag, entry) in from_clients.chain(from_user).filter(|(_, entry)| is_committed(world, *entry)) {
            committed.entry(tag).or_default().insert(entry);
        }
        CommandEntries { world, committed }
    }

    fn entry(&self, tag: Option<RequestTag>, entry: EntryId, server: ServerId) -> CommandEntry {
        let holds = |server: &&Server| server.log().contains(entry);
        let own = self.world.server(server).filter(holds);
        let holder = own.or_else(|| self.world.servers().find(holds)).map(Server::id);
        let fate = if is_committed(self.world, entry) {
            self.committed_fate(tag, entry)
        } else if holder.is_none() || superseded_at(self.world, entry).is_some() {
            EntryOutcome::Lost
        } else {
            EntryOutcome::Uncommitted
        };
        CommandEntry { id: entry, fate, holder }
    }

    fn committed_fate(&self, tag: Option<RequestTag>, entry: EntryId) -> EntryOutcome {
        let Some(tag) = tag else { return EntryOutcome::Executed };
        let before = |tag: RequestTag| {
            let entries = self.committed.get(&tag).into_iter().flatten();
            entries.map(|one| one.index).any(|index| index < entry.index)
        };
        let last_of_client = RequestTag { serial: u64::MAX, ..tag };
        // An entry that follows a later serial number of its client is stale.
        let is_duplicate = self.committed.range(tag..=last_of_client).any(|(tag, _)| before(*tag));
        match (is_duplicate, self.world.setup().clients.duplicate_table) {
            (true, true) => EntryOutcome::Suppressed,
            (true, false) if before(tag) => EntryOutcome::ExecutedAgain,
            _ => EntryOutcome::Executed,
        }
    }

    /// Returns the log entry of a request that the user proposed directly.
    pub fn of_request(&self, request: &Request) -> CommandEntry {
        self.entry(parse_tag(&request.command), request.entry, request.server)
    }

    /// Builds the history of a simulated client's command.
    pub fn path(&self, journey: &Journey) -> CommandPath {
        let deliveries =
            (0..journey.legs.len()).filter_map(|number| self.delivery(journey, number)).collect();
        let (state, outcome) = match &journey.end {
            None => (CommandState::Waiting, text::WAITS.to_string()),
            Some((at, JourneyEnd::Answered(answer))) => {
                (CommandState::Done, text::answered(answer, at.since(journey.since).0))
            }
            Some((_, JourneyEnd::GaveUp(why))) => (CommandState::Unknown, text::gave_up(*why)),
        };
        CommandPath {
            tag: journey.tag,
            command: journey.command.clone(),
            at: journey.since.0,
            omitted: journey.omitted,
            deliveries,
            state,
            outcome,
            repeated: self.repeated(journey),
        }
    }

    fn delivery(&self, journey: &Journey, number: usize) -> Option<Delivery> {
        let leg = journey.legs.get(number)?;
        let before = number.checked_sub(1).and_then(|before| journey.legs.get(before));
        let reason = match before {
            None if leg.attempt == 1 && journey.omitted == 0 => DeliveryReason::FirstGuess,
            Some(before) if before.attempt == leg.attempt => DeliveryReason::Redirect,
            _ => DeliveryReason::Retry,
        };
        // A client ignores replies once it has asked the next server or has stopped waiting.
        let abandoned = journey.end.is_some() || number + 1 < journey.legs.len();
        Some(Delivery {
            server: leg.server,
            reason,
            fate: leg.fate,
            reply_received: (leg.heard || abandoned).then_some(leg.heard),
            entry: leg.fate.entry().map(|entry| self.entry(Some(journey.tag), entry, leg.server)),
        })
    }

    fn repeated(&self, journey: &Journey) -> Option<String> {
        let entries = self.committed.get(&journey.tag).map_or(0, BTreeSet::len);
        let table = self.world.setup().clients.duplicate_table;
        (entries > 1 || journey.attempts() > 1).then(|| text::repeated(journey.attempts(), entries, table))
    }
}

/// Parses the client (`c7`) and serial number (`1`) at the start of a command such as `c7#1 incr x`. Returns
/// `None` if it has none.
fn parse_tag(command: &str) -> Option<RequestTag> {
    // Most commands have no tag, so skip parsing them.
    command.contains('#').then(|| command.parse().ok()).flatten().and_then(|proposal: Proposal| proposal.tag)
}

/// Returns whether any server has ever marked the entry as committed.
fn is_committed(world: &World, entry: EntryId) -> bool {
    let has_committed = |server: &Server| {
        server.raft().is_some_and(|raft| raft.commit_index() >= entry.index && raft.log().contains(entry))
    };
    world.servers().any(has_committed) || world.committed(entry).is_some()
}

#[cfg(test)]
mod tests;
