//! The clients panel's view model: requests, clients' commands, and each server's key-value store.

mod paths;

pub use paths::{CommandEntries, CommandEntry, CommandPath, Delivery, EntryFate, WhyAsked};

use raftglass_node::kv::{KvStore, RequestTag};
use raftglass_raft::ServerId;
use raftglass_sim::{ClientMessage, ClientMessageBody, Request, Server, World};
use raftglass_text::{self as text, CommandState, clients as words};
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Column {
    pub id: ServerId,
    /// `lastApplied`; `None` for a stopped server.
    pub applied: Option<u64>,
}

/// A row of the table: a key and its value on each server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KeyRow {
    pub key: String,
    /// In the order of the columns.
    pub values: Vec<Option<String>>,
    /// Whether the running servers disagree.
    pub differs: bool,
}

/// A request, as its client knows it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientRequest {
    pub number: u64,
    /// When the server accepted it, in microseconds.
    pub at: u64,
    pub state: CommandState,
    pub sentence: String,
    pub entry: CommandEntry,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Clients {
    pub columns: Vec<Column>,
    /// The first keys in sorted order.
    pub pairs: Vec<KeyRow>,
    /// How many keys are left out.
    pub more_pairs: usize,
    /// The last requests, the newest first.
    pub requests: Vec<Rc<ClientRequest>>,
    /// The last commands of clients that retry until they are answered, the newest first.
    pub paths: Vec<Rc<CommandPath>>,
    /// The messages in flight between clients and servers.
    pub messages: Vec<String>,
    /// The duplicate table of each server: the newest command of each client, and its answer.
    pub duplicates: Vec<(ServerId, Vec<(RequestTag, String)>)>,
}

impl Clients {
    const MAX_KEYS: usize = 40;
    /// The limit for requests, and for clients' commands.
    const MAX_ROWS: usize = 30;

    #[must_use]
    pub fn of(world: &World) -> Clients {
        let (pairs, more_pairs) = pairs(world);
        let copies = CommandEntries::of(world);
        let request = |request| Rc::new(client_request(request, &copies));
        let column =
            |server: &Server| Column { id: server.id(), applied: server.kv().map(|kv| kv.last_applied().0) };
        Clients {
            columns: world.servers().map(column).collect(),
            pairs,
            more_pairs,
            requests: world.requests().iter().rev().take(Clients::MAX_ROWS).map(request).collect(),
            paths: world
                .journeys()
                .rev()
                .take(Clients::MAX_ROWS)
                .map(|journey| Rc::new(copies.path(journey)))
                .collect(),
            messages: world.client_messages().iter().map(message).collect(),
            duplicates: world
                .servers()
                .filter_map(|server| Some((server.id(), duplicate_table(server.kv()?))))
                .collect(),
        }
    }

    /// Whether all servers that run have applied equally many entries.
    #[must_use]
    pub fn all_applied_equally(&self) -> bool {
        let mut applied = self.columns.iter().filter_map(|column| column.applied);
        let first = applied.next();
        applied.all(|index| Some(index) == first)
    }
}

fn pairs(world: &World) -> (Vec<KeyRow>, usize) {
    let mut keys: BTreeMap<&str, ()> = BTreeMap::new();
    for kv in world.servers().filter_map(Server::kv) {
        keys.extend(kv.pairs().take(Clients::MAX_KEYS + 1).map(|(key, _)| (key, ())));
    }
    let most = world.servers().filter_map(Server::kv).map(|kv| kv.pairs().len()).max().unwrap_or(0);
    let shown: Vec<KeyRow> = keys.keys().take(Clients::MAX_KEYS).map(|key| pair(world, key)).collect();
    let more = most.max(keys.len()).saturating_sub(shown.len());
    (shown, more)
}

fn pair(world: &World, key: &str) -> KeyRow {
    let held = |server: &Server| server.kv().map(|kv| kv.get(key).map(str::to_string));
    let running: Vec<Option<String>> = world.servers().filter_map(held).collect();
    KeyRow {
        key: key.to_string(),
        values: world.servers().map(|server| held(server).flatten()).collect(),
        differs: running.windows(2).any(|two| two[0] != two[1]),
    }
}

fn client_request(request: &Request, copies: &CommandEntries) -> ClientRequest {
    let (state, sentence) = text::request(request);
    let entry = copies.of_request(request);
    ClientRequest { number: request.id.0, at: request.at.0, state, sentence, entry }
}

fn message(ClientMessage { tag, server, says, .. }: &ClientMessage) -> String {
    match says {
        ClientMessageBody::Ask { command } => words::asks(*tag, *server, command),
        ClientMessageBody::NotLeader { leader } => words::sent_elsewhere(*tag, *server, *leader),
        ClientMessageBody::Answer(answer) => words::answers(*tag, *server, answer),
    }
}

fn duplicate_table(kv: &KvStore) -> Vec<(RequestTag, String)> {
    kv.latest_requests().map(|(tag, answer)| (tag, words::answer(answer))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kit::views;
    use raftglass_node::kv::ClientId;
    use raftglass_sim::{Action, Micros, Setup};

    fn world_with_leader() -> (World, ServerId) {
        let mut world = World::new(Setup::new(7, 5)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let (leader, _) = views::leader(&world).expect("a leader");
        (world, leader)
    }

    #[test]
    fn services_differ_until_all_have_applied() {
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
    fn a_stopped_server_holds_nothing_and_differs_from_nobody() {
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
    fn a_client_that_asks_the_wrong_server_is_sent_elsewhere_and_remembered() {
        let (mut world, _) = world_with_leader();
        let client = ClientId(1);
        let mut sent_elsewhere = 0;
        for round in 0..6 {
            world.act(Action::Ask { client, command: format!("set x {round}") }).expect("it is free");
            let end = world.now().plus(Micros::from_millis(400));
            while world.next_event_at().is_some_and(|at| at <= end) {
                world.step();
                let redirects =
                    Clients::of(&world).messages.iter().filter(|message| message.contains("leader")).count();
                sent_elsewhere += redirects;
            }
        }
        let clients = Clients::of(&world);
        assert!(!clients.paths.is_empty());
        let sent_on =
            |path: &Rc<CommandPath>| path.deliveries.iter().any(|one| one.reason == WhyAsked::SentOn);
        assert!(clients.paths.iter().any(sent_on), "and goes where it is sent");
        assert!(sent_elsewhere > 0, "it begins with any server");
        let (_, table) = &clients.duplicates[0];
        assert_eq!(table.iter().map(|(tag, _)| tag.to_string()).collect::<Vec<_>>(), ["c1#6"]);
    }
}
