//! Clients that read, write, and compare and set whole numbers, one command after the other, and remember what they were told.

use super::message;
use crate::linearizability::Operation;
use raftglass_node::kv::{Answer, Command};
use raftglass_raft::ServerId;
use raftglass_sim::{Generator, Micros};
use raftglass_trace::Json;

pub(super) const CLIENTS: usize = 8;
/// So long a client waits for an answer.
const PATIENCE: Micros = Micros::from_millis(1_000);
/// How long it pauses after one, and how often it looks whether there is one.
const PAUSE: Micros = Micros::from_millis(20);
/// How long it pauses after an error: mostly there is no leader.
const REST: Micros = Micros::from_millis(100);
/// So many keys are in use, and after so many commands another takes the place of the oldest: histories stay short, and what was written
/// before a fault is read after it.
const KEYS: u64 = 3;
const COMMANDS: u64 = 30;

pub(super) struct Clients {
    chance: Generator,
    nodes: u8,
    clients: Vec<Client>,
    operations: Vec<Operation>,
    /// Those that have changed nothing, or told nothing.
    void: Vec<usize>,
    /// How many names were given: a client that gives up takes another, so that nothing late is taken for its answer.
    names: u64,
}

#[derive(Clone, Default)]
struct Client {
    name: u64,
    /// Which operation it waits for.
    waits: Option<usize>,
    /// Who has answered it last: most clients stay there.
    node: Option<ServerId>,
    /// Until when it asks for nothing.
    rests: Micros,
}

impl Clients {
    pub(super) fn new(seed: u64, nodes: u8) -> Clients {
        let clients = (1..=CLIENTS as u64).map(|name| Client { name, ..Client::default() }).collect();
        let (operations, void) = (Vec::new(), Vec::new());
        Clients {
            chance: Generator::new(seed, b"clients", 0),
            nodes,
            clients,
            operations,
            void,
            names: CLIENTS as u64,
        }
    }

    /// It is a client's turn: it asks for something unless it still waits. Returns what it asks, and when it is its turn again.
    pub(super) fn turn(&mut self, client: usize, now: Micros) -> (Option<(ServerId, String)>, Micros) {
        let Some(Client { name, waits, node, rests }) = self.clients.get_mut(client) else {
            return (None, PATIENCE);
        };
        if now < *rests {
            return (None, PAUSE);
        }
        if let Some(operation) = waits.and_then(|operation| self.operations.get(operation)) {
            if now.since(Micros(operation.invoked)) < PATIENCE {
                return (None, PAUSE);
            }
            self.names += 1;
            (*name, *node) = (self.names, None);
        }
        let (name, number, last) = (*name, self.operations.len() as u64, *node);
        *waits = Some(self.operations.len());
        let done = (self.operations.len() - self.void.len()) as u64;
        let key = done / COMMANDS + self.chance.below(KEYS);
        // Who has lost its node reads first: what was written before has to be there.
        let (body, command) = self.command(key, number + 1, last.is_none());
        self.operations.push(Operation { client: name, command, invoked: now.0, answered: None });
        let any = ServerId::new(1 + self.chance.below(u64::from(self.nodes)) as u8);
        let node = last.filter(|_| self.chance.below(4) > 0).or(any);
        let body = format!("{{{body},\"msg_id\":{}}}", number + 1);
        (node.map(|node| (node, message(&format!("c{name}"), node, &body))), PAUSE)
    }

    /// A command for this key, as the protocol has it, and as the checker. Each writes a number of its own.
    fn command(&mut self, key: u64, new: u64, reads: bool) -> (String, Command) {
        let (name, value) = (key.to_string(), new.to_string());
        match if reads { 0 } else { self.chance.below(4) } {
            0 | 1 => (format!("\"type\":\"read\",\"key\":{key}"), Command::Get { key: name }),
            2 => (
                format!("\"type\":\"write\",\"key\":{key},\"value\":{new}"),
                Command::Set { key: name, value },
            ),
            _ => {
                let old = self.last_seen(&name);
                let body = format!("\"type\":\"cas\",\"key\":{key},\"from\":{old},\"to\":{new}");
                (body, Command::Cas { key: name, old, new: value })
            }
        }
    }

    /// What somebody was told last of a key, so that it may still be there.
    fn last_seen(&self, key: &str) -> String {
        let seen = self.operations.iter().rev().filter(|operation| operation.command.key() == key).find_map(
            |operation| match (&operation.command, operation.answered.as_ref()?) {
                (Command::Get { .. }, (_, Answer::Value(value))) => Some(value.clone()),
                (Command::Set { value, .. } | Command::Cas { new: value, .. }, (_, Answer::Ok)) => {
                    Some(value.clone())
                }
                _ => None,
            },
        );
        seen.unwrap_or_else(|| "0".to_owned())
    }

    /// A client is told something. Some programs leave out to which of its messages: it has sent only one by this name.
    /// Returns when it has asked for it if something has been written.
    pub(super) fn hear(
        &mut self,
        node: ServerId,
        name: &str,
        body: &Json<'_>,
        now: Micros,
    ) -> Option<Micros> {
        let is_it = |client: &&mut Client| format!("c{}", client.name) == name;
        let client = self.clients.iter_mut().find(is_it)?;
        let number = |name| body.get(name).and_then(Json::as_u64);
        let place =
            client.waits.filter(|place| number("in_reply_to").is_none_or(|to| to == *place as u64 + 1))?;
        let operation = self.operations.get_mut(place)?;
        client.waits = None;
        let is_busy = !matches!(number("code"), None | Some(20 | 22));
        client.node = (!is_busy).then_some(node);
        client.rests = if is_busy { now.plus(REST) } else { now };
        let answer = match (body.get("type").and_then(Json::as_str), &operation.command) {
            (Some("read_ok"), Command::Get { .. }) => match body.get("value") {
                None | Some(Json::Null) => Some(Answer::NotFound),
                Some(value) => value.as_i64().map(|value| Answer::Value(value.to_string())),
            },
            (Some("write_ok"), Command::Set { .. }) | (Some("cas_ok"), Command::Cas { .. }) => {
                Some(Answer::Ok)
            }
            (_, Command::Get { .. }) if number("code") == Some(20) => Some(Answer::NotFound),
            _ => None,
        };
        // Nothing was done by a node that is not available, or where there is no such key, or another value. Of any other error nobody
        // knows what it means.
        let is_void = match number("code") {
            Some(11) => true,
            Some(20 | 22) => matches!(operation.command, Command::Cas { .. }),
            _ => false,
        };
        let written = (answer == Some(Answer::Ok)).then_some(Micros(operation.invoked));
        match answer {
            Some(answer) => operation.answered = Some((now.0, answer)),
            None if is_void || matches!(operation.command, Command::Get { .. }) => self.void.push(place),
            None => {}
        }
        written
    }

    /// What was asked, and answered.
    pub(super) fn history(&self) -> Vec<Operation> {
        let asked = self.operations.iter().enumerate().filter(|(place, _)| !self.void.contains(place));
        asked.map(|(_, operation)| operation.clone()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_client_that_reads_a_missing_key_goes_on_to_write() {
        let mut clients = Clients::new(1, 3);
        let mut now = Micros::ZERO;
        let writes = (0..20).any(|_| {
            now = now.plus(PATIENCE);
            let name = format!("c{}", clients.clients[0].name);
            let (asked, _) = clients.turn(0, now);
            let (node, asked) = asked.expect("it waits for nothing");
            let missing = r#"{"type":"error","code":20}"#;
            let (missing, _) = Json::read(missing).expect("an answer");
            clients.hear(node, &name, &missing, now);
            asked.contains("write")
        });
        assert!(writes);
    }
}
