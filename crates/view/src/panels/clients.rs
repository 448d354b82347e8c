//! The clients panel's view model: requests, clients' commands, and each server's key-value store.

mod command_path;

pub use command_path::{CommandEntries, CommandEntry, CommandPath, Delivery, DeliveryReason, EntryOutcome};

use crate::common::command_status::request_status;
use raftglass_node::kv::{KvStore, RequestTag};
use raftglass_raft::ServerId;
use raftglass_sim::{ClientMessage, ClientMessageBody, Request, Server, World};
use raftglass_text::CommandState;
use raftglass_text::panels::clients as text;
use raftglass_text::stage::service::history_verdict;
use std::collections::BTreeMap;
use std::rc::Rc;

/// A column of the key-value table, for one server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Column {
    pub id: ServerId,
    /// The server's `lastApplied`; `None` for a stopped server.
    pub applied: Option<u64>,
}

/// A row of the key-value table: a key and its value on each server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KeyRow {
    pub key: String,
    /// The key's value on each server, in column order; `None` if the server is stopped or lacks the key.
    pub values: Vec<Option<String>>,
    /// Whether the running servers have different values for the key.
    pub differs: bool,
}

/// A client request and its status from the client's point of view.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientRequest {
    pub number: u64,
    /// Virtual time at which the server accepted the request, in microseconds.
    pub at: u64,
    pub state: CommandState,
    pub sentence: String,
    pub entry: CommandEntry,
}

/// The view model of the clients panel.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Clients {
    pub columns: Vec<Column>,
    /// The result of checking the answers, and whether one is wrong.
    pub verdict: (String, bool),
    /// Rows of the key-value table for the first keys, in sorted order.
    pub pairs: Vec<KeyRow>,
    /// Number of keys omitted from `pairs`.
    pub more_pairs: usize,
    /// The most recent requests, newest first.
    pub requests: Vec<Rc<ClientRequest>>,
    /// The most recent commands of the simulated clients, which retry until they get a reply; newest first.
    pub paths: Vec<Rc<CommandPath>>,
    /// Descriptions of the messages in flight between clients and servers.
    pub messages: Vec<String>,
    /// The duplicate table of each server: the newest command of each client, and its answer.
    pub duplicates: Vec<(ServerId, Vec<(RequestTag, String)>)>,
}

impl Clients {
    const MAX_KEYS: usize = 40;
    /// Maximum number of requests shown, and likewise of client commands.
    const MAX_ROWS: usize = 30;

    #[must_use]
    pub fn of(world: &World) -> Clients {
        let (pairs, more_pairs) = key_rows(world);
        let (entries, verdict) = (CommandEntries::of(world), world.check_client_history());
        let request = |request| Rc::new(client_request(world, request, &entries));
        let column =
            |server: &Server| Column { id: server.id(), applied: server.kv().map(|kv| kv.last_applied().0) };
        Clients {
            columns: world.servers().map(column).collect(),
            verdict: (history_verdict(verdict), !verdict.wrong.is_empty()),
            pairs,
            more_pairs,
            requests: world.requests().iter().rev().take(Clients::MAX_ROWS).map(request).collect(),
            paths: world
                .journeys()
                .rev()
                .take(Clients::MAX_ROWS)
                .map(|journey| Rc::new(entries.path(journey)))
                .collect(),
            messages: world.client_messages().iter().map(message).collect(),
            duplicates: world
                .servers()
                .filter_map(|server| Some((server.id(), duplicate_table(server.kv()?))))
                .collect(),
        }
    }

    /// Returns whether all running servers have applied the same number of entries.
    #[must_use]
    pub fn all_applied_equally(&self) -> bool {
        let mut applied = self.columns.iter().filter_map(|column| column.applied);
        let first = applied.next();
        applied.all(|index| Some(index) == first)
    }
}

fn key_rows(world: &World) -> (Vec<KeyRow>, usize) {
    let mut keys: BTreeMap<&str, ()> = BTreeMap::new();
    for kv in world.servers().filter_map(Server::kv) {
        keys.extend(kv.pairs().take(Clients::MAX_KEYS + 1).map(|(key, _)| (key, ())));
    }
    let max_len = world.servers().filter_map(Server::kv).map(|kv| kv.pairs().len()).max().unwrap_or(0);
    let shown: Vec<KeyRow> = keys.keys().take(Clients::MAX_KEYS).map(|key| key_row(world, key)).collect();
    let more = max_len.max(keys.len()).saturating_sub(shown.len());
    (shown, more)
}

fn key_row(world: &World, key: &str) -> KeyRow {
    let value_on = |server: &Server| server.kv().map(|kv| kv.get(key).map(str::to_string));
    let running: Vec<Option<String>> = world.servers().filter_map(value_on).collect();
    KeyRow {
        key: key.to_string(),
        values: world.servers().map(|server| value_on(server).flatten()).collect(),
        differs: running.windows(2).any(|two| two[0] != two[1]),
    }
}

fn client_request(world: &World, request: &Request, entries: &CommandEntries) -> ClientRequest {
    let (state, sentence) = request_status(world, request);
    let entry = entries.of_request(request);
    ClientRequest { number: request.id.0, at: request.at.0, state, sentence, entry }
}

fn message(ClientMessage { tag, server, says, .. }: &ClientMessage) -> String {
    match says {
        ClientMessageBody::Ask { command } => text::asks(*tag, *server, command),
        ClientMessageBody::NotLeader { leader } => text::sent_elsewhere(*tag, *server, *leader),
        ClientMessageBody::Answer(answer) => text::answers(*tag, *server, answer),
    }
}

fn duplicate_table(kv: &KvStore) -> Vec<(RequestTag, String)> {
    kv.latest_requests().map(|(tag, answer)| (tag, text::answer(answer))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::views;
    use raftglass_node::kv::ClientId;
    use raftglass_sim::{Action, Micros, Setup};

    fn world_with_leader() -> (World, ServerId) {
        let mut world = World::new(Setup::new(7, 5)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let (leader, _) = views::newest_leader(&world).expect("a leader");
        (world, leader)
    }

    #[test]
    fn stores_differ_until_all_servers_have_applied() {
        let (mut world, server) = world_with_leader();
        world.act(Action::Propose { server, command: "set x 5".into() }).expect("it leads");
        assert_eq!(Clients::of(&world).requests[0].state, CommandState::Waiting);
        while Clients::of(&world).pairs.is_empty() {
            world.step();
        }
        let early = Clients::of(&world);
        assert!(early.pairs[0].differs, "the leader applies first: {early:?}");
        assert!(!early.all_applied_equally());
        assert_eq!(early.pairs[0].values.iter().flatten().count(), 1);
        world.advance_to(world.now().plus(Micros::from_millis(200)));
        let late = Clients::of(&world);
        assert!(!late.pairs[0].differs);
        assert_eq!(late.pairs[0].values, vec![Some("5".to_string()); 5]);
        assert_eq!(late.requests[0].state, CommandState::Done);
        assert!(late.all_applied_equally());
    }

    #[test]
    fn stopped_server_has_no_values_and_is_not_compared() {
        let (mut world, server) = world_with_leader();
        world.act(Action::Propose { server, command: "set x 5".into() }).expect("it leads");
        world.advance_to(Micros::from_millis(1_300));
        let other = world.members().iter().find(|id| *id != server).expect("another");
        world.act(Action::Crash { server: other }).expect("it runs");
        let clients = Clients::of(&world);
        assert!(!clients.pairs[0].differs);
        assert_eq!(clients.columns[other.position()].applied, None);
        assert_eq!(clients.pairs[0].values[other.position()], None);
    }

    #[test]
    fn client_is_redirected_and_recorded_in_duplicate_table() {
        let (mut world, _) = world_with_leader();
        let client = ClientId(1);
        let mut redirect_count = 0;
        for round in 0..6 {
            world.act(Action::Ask { client, command: format!("set x {round}") }).expect("the client is idle");
            let end = world.now().plus(Micros::from_millis(400));
            while world.next_event_at().is_some_and(|at| at <= end) {
                world.step();
                let redirects =
                    Clients::of(&world).messages.iter().filter(|message| message.contains("leader")).count();
                redirect_count += redirects;
            }
        }
        let clients = Clients::of(&world);
        assert!(!clients.paths.is_empty());
        let was_redirected =
            |path: &Rc<CommandPath>| path.deliveries.iter().any(|one| one.reason == DeliveryReason::Redirect);
        assert!(clients.paths.iter().any(was_redirected), "the client follows a redirect");
        assert!(redirect_count > 0, "the client starts with an arbitrary server");
        let (_, table) = &clients.duplicates[0];
        assert_eq!(table.iter().map(|(tag, _)| tag.to_string()).collect::<Vec<_>>(), ["c1#6"]);
    }
}
