//! Maelstrom clients that send read, write and compare-and-set commands one at a time, and record the
//! history.

use super::client_message;
use crate::linearizability::Operation;
use raftglass_node::kv::{Answer, Command};
use raftglass_raft::ServerId;
use raftglass_sim::{Generator, Micros};
use raftglass_trace::Json;

pub(super) const CLIENTS: usize = 8;
/// Time that a client waits for a response.
const REQUEST_TIMEOUT: Micros = Micros::from_millis(1_000);
/// Interval at which a client checks for a response and sends its next request.
const POLL_INTERVAL: Micros = Micros::from_millis(20);
/// Pause after an error, which usually means that there is no leader.
const ERROR_BACKOFF: Micros = Micros::from_millis(100);
/// Number of keys in use at a time. The oldest is replaced every `COMMANDS_PER_KEY` commands, so histories
/// stay short while values written before a fault are still read after it.
const ACTIVE_KEYS: u64 = 3;
const COMMANDS_PER_KEY: u64 = 30;

pub(super) struct Clients {
    rng: Generator,
    nodes: u8,
    clients: Vec<Client>,
    operations: Vec<Operation>,
    /// Indexes of operations that had no effect and returned no information. They are left out of the
    /// history.
    discarded: Vec<usize>,
    /// Highest client ID so far. A client takes a new ID after a timeout, so a late response is not mistaken
    /// for the current one.
    last_id: u64,
}

#[derive(Clone, Default)]
struct Client {
    id: u64,
    /// Index of the operation that awaits a response.
    pending: Option<usize>,
    /// The node that responded last, or `None` after a timeout or an error such as unavailability. Most
    /// requests go to the same node again.
    node: Option<ServerId>,
    /// Time until which the client sends no request.
    backoff_until: Micros,
}

impl Clients {
    pub(super) fn new(seed: u64, nodes: u8) -> Clients {
        let clients = (1..=CLIENTS as u64).map(|id| Client { id, ..Client::default() }).collect();
        let (operations, discarded) = (Vec::new(), Vec::new());
        Clients {
            rng: Generator::new(seed, b"clients", 0),
            nodes,
            clients,
            operations,
            discarded,
            last_id: CLIENTS as u64,
        }
    }

    /// Lets a client send its next request, unless it is waiting or backing off. Returns the recipient and
    /// JSON line of the request, if any, and the delay until this should be called again.
    pub(super) fn step(&mut self, client: usize, now: Micros) -> (Option<(ServerId, String)>, Micros) {
        let Some(Client { id, pending, node, backoff_until }) = self.clients.get_mut(client) else {
            return (None, REQUEST_TIMEOUT);
        };
        if now < *backoff_until {
            return (None, POLL_INTERVAL);
        }
        if let Some(operation) = pending.and_then(|operation| self.operations.get(operation)) {
            if now.since(Micros(operation.invoked)) < REQUEST_TIMEOUT {
                return (None, POLL_INTERVAL);
            }
            self.last_id += 1;
            (*id, *node) = (self.last_id, None);
        }
        let (id, number, last) = (*id, self.operations.len() as u64, *node);
        *pending = Some(self.operations.len());
        let done = (self.operations.len() - self.discarded.len()) as u64;
        let key = done / COMMANDS_PER_KEY + self.rng.below(ACTIVE_KEYS);
        // A client without a current node reads first, to check that earlier writes survived.
        let (body, command) = self.random_command(key, number + 1, last.is_none());
        self.operations.push(Operation { client: id, command, invoked: now.0, answered: None });
        let any = ServerId::new(1 + self.rng.below(u64::from(self.nodes)) as u8);
        let node = last.filter(|_| self.rng.below(4) > 0).or(any);
        let body = format!("{{{body},\"msg_id\":{}}}", number + 1);
        (node.map(|node| (node, client_message(&format!("c{id}"), node, &body))), POLL_INTERVAL)
    }

    /// Draws a random read, write or compare-and-set for `key`, and returns it as JSON message fields and as
    /// a `Command`. `new` is the unique value to write.
    fn random_command(&mut self, key: u64, new: u64, force_read: bool) -> (String, Command) {
        let (name, value) = (key.to_string(), new.to_string());
        match if force_read { 0 } else { self.rng.below(4) } {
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

    /// Returns the value of a key that was last read or written, or `"0"` if there is none, so that a
    /// compare-and-set is likely to succeed.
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

    /// Handles a response from `node` to the client `name`, such as `c3`. Returns the operation's invocation
    /// time if it was a successful write.
    ///
    /// Some programs omit `in_reply_to`. That is unambiguous, because each client ID has at most one
    /// outstanding request.
    pub(super) fn handle_response(
        &mut self,
        node: ServerId,
        name: &str,
        body: &Json<'_>,
        now: Micros,
    ) -> Option<Micros> {
        let is_recipient = |client: &&mut Client| format!("c{}", client.id) == name;
        let client = self.clients.iter_mut().find(is_recipient)?;
        let number = |name| body.get(name).and_then(Json::as_u64);
        let index =
            client.pending.filter(|index| number("in_reply_to").is_none_or(|to| to == *index as u64 + 1))?;
        let operation = self.operations.get_mut(index)?;
        client.pending = None;
        let is_busy = !matches!(number("code"), None | Some(20 | 22));
        client.node = (!is_busy).then_some(node);
        client.backoff_until = if is_busy { now.plus(ERROR_BACKOFF) } else { now };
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
        // Error 11 (unavailable), and 20 (no such key) or 22 (value differs) for a compare-and-set, mean that
        // the command had no effect. After any other error, the effect is unknown.
        let had_no_effect = match number("code") {
            Some(11) => true,
            Some(20 | 22) => matches!(operation.command, Command::Cas { .. }),
            _ => false,
        };
        let written = (answer == Some(Answer::Ok)).then_some(Micros(operation.invoked));
        match answer {
            Some(answer) => operation.answered = Some((now.0, answer)),
            None if had_no_effect || matches!(operation.command, Command::Get { .. }) => {
                self.discarded.push(index)
            }
            None => {}
        }
        written
    }

    /// Returns the history of client operations, without the failed ones that had no effect.
    pub(super) fn history(&self) -> Vec<Operation> {
        let kept = self.operations.iter().enumerate().filter(|(index, _)| !self.discarded.contains(index));
        kept.map(|(_, operation)| operation.clone()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn client_writes_after_reading_a_missing_key() {
        let mut clients = Clients::new(1, 3);
        let mut now = Micros::ZERO;
        let writes = (0..20).any(|_| {
            now = now.plus(REQUEST_TIMEOUT);
            let name = format!("c{}", clients.clients[0].id);
            let (request, _) = clients.step(0, now);
            let (node, request) = request.expect("no request is pending");
            let missing = r#"{"type":"error","code":20}"#;
            let (missing, _) = Json::read(missing).expect("an answer");
            clients.handle_response(node, &name, &missing, now);
            request.contains("write")
        });
        assert!(writes);
    }
}
