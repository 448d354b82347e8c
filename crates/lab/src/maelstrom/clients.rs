//! Maelstrom clients that send read, write and compare-and-set commands one at a time, and record the
//! history.

use super::history::written_value;
use super::{MalformedReply, Message, NodeFailure, check_reply_type, integer, invalid_field, raw_field};
use crate::linearizability::{Evidence, Operation};
use raftglass_node::kv::{Answer, Command};
use raftglass_raft::ServerId;
use raftglass_sim::{Generator, Micros};
use raftglass_trace::Json;
use std::collections::BTreeMap;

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
/// Maelstrom's error code for a key that does not exist.
const NO_SUCH_KEY: i64 = 20;
/// Maelstrom's error code for a compare-and-set that finds another value.
const VALUE_DIFFERS: i64 = 22;
/// Maelstrom's definite error codes, which mean that a command had no effect. After any other error, the
/// effect is unknown.
const DEFINITE_ERRORS: [i64; 9] = [1, 10, 11, 12, 14, NO_SUCH_KEY, 21, VALUE_DIFFERS, 30];

pub(super) struct Clients {
    rng: Generator,
    nodes: u8,
    clients: Vec<Client>,
    operations: Vec<Operation>,
    /// Error codes, by index, of the operations that had no effect and returned no information. They are left
    /// out of the history.
    discarded: BTreeMap<usize, Option<i64>>,
    /// The malformed replies, by the index of their operation.
    malformed: BTreeMap<usize, MalformedReply>,
    /// Number of operations that got an error in place of an answer.
    errors: usize,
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
        let (operations, discarded) = (Vec::new(), BTreeMap::new());
        Clients {
            rng: Generator::new(seed, b"clients", 0),
            nodes,
            clients,
            operations,
            discarded,
            malformed: BTreeMap::new(),
            errors: 0,
            last_id: CLIENTS as u64,
        }
    }

    /// Lets a client send its next request, unless it is waiting or backing off. Returns the request, if
    /// any, and the delay until this should be called again.
    pub(super) fn step(&mut self, client: usize, now: Micros) -> (Option<Message>, Micros) {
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
        (node.map(|dest| Message { src: format!("c{id}"), dest, body }), POLL_INTERVAL)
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

    /// Returns whether a client has or had this name, such as `c3`.
    pub(super) fn has_used_name(&self, name: &str) -> bool {
        let id = name.strip_prefix('c').and_then(|id| id.parse::<u64>().ok());
        id.is_some_and(|id| id <= self.last_id && format!("c{id}") == name)
    }

    /// Handles a response from `node` to the client `name` and its message ID `request`. Returns the
    /// operation's invocation time if it was a successful write. Ignores a response that no client awaits.
    pub(super) fn handle_response(
        &mut self,
        node: ServerId,
        (name, request): (&str, i64),
        body: &Json<'_>,
        now: Micros,
    ) -> Result<Option<Micros>, NodeFailure> {
        let awaits_response = |client: &&mut Client| {
            client.pending.is_some_and(|index| index as i64 + 1 == request)
                && format!("c{}", client.id) == name
        };
        let Some(client) = self.clients.iter_mut().find(awaits_response) else { return Ok(None) };
        let Some(index) = client.pending.take() else { return Ok(None) };
        let Some(operation) = self.operations.get_mut(index) else { return Ok(None) };
        let is_error = body.get("type").and_then(Json::as_str) == Some("error");
        let code = body.get("code").and_then(integer);
        let is_busy = is_error && !matches!(code, Some(NO_SUCH_KEY | VALUE_DIFFERS));
        client.node = (!is_busy).then_some(node);
        client.backoff_until = if is_busy { now.plus(ERROR_BACKOFF) } else { now };
        let is_read = matches!(operation.command, Command::Get { .. });
        let answer = if !is_error {
            self.malformed.extend(check_fields(node, &operation.command, body).map(|reply| (index, reply)));
            parse_answer(node, &operation.command, body)?
        } else if is_read && code == Some(NO_SUCH_KEY) {
            Answer::NotFound
        } else {
            self.errors += 1;
            if is_read || code.is_some_and(|code| DEFINITE_ERRORS.contains(&code)) {
                self.discarded.insert(index, code);
            }
            return Ok(None);
        };
        operation.answered = Some((now.0, answer));
        Ok((!is_read).then_some(Micros(operation.invoked)))
    }

    /// Returns the history of client operations, without the failed ones that had no effect.
    pub(super) fn history(&self) -> Vec<Operation> {
        let kept =
            self.operations.iter().enumerate().filter(|(index, _)| !self.discarded.contains_key(index));
        kept.map(|(_, operation)| operation.clone()).collect()
    }

    /// Returns the number of operations that got an error in place of an answer.
    pub(super) fn errors(&self) -> usize {
        self.errors
    }

    /// Returns the number of operations that got neither an answer nor an error.
    pub(super) fn unanswered(&self) -> usize {
        self.operations.iter().filter(|operation| operation.answered.is_none()).count() - self.errors
    }

    /// Returns a type of request that never succeeded. Without one of them, the history proves little, and
    /// Maelstrom rejects it.
    pub(super) fn never_succeeded(&self) -> Option<&'static str> {
        let succeeded = |(index, operation): &(usize, &Operation)| {
            !matches!(operation.answered, None | Some((_, Answer::NotFound)))
                && !self.malformed.contains_key(index)
        };
        ["write", "read", "cas"].into_iter().find(|kind| {
            let mut successes = self.operations.iter().enumerate().filter(succeeded);
            !successes.any(|(_, operation)| request_type(&operation.command) == *kind)
        })
    }

    /// Returns the first malformed reply that explains [`never_succeeded`](Clients::never_succeeded), or else the
    /// first of all.
    pub(super) fn malformed_reply(&self) -> Option<MalformedReply> {
        let request = self.never_succeeded();
        self.malformed.values().min_by_key(|reply| Some(reply.request) != request).cloned()
    }

    /// Returns the operation that wrote the value of a counterexample's last read despite a definite error,
    /// and the error's code.
    pub(super) fn refused_write(&self, evidence: &Evidence) -> Option<(Operation, i64)> {
        self.discarded.iter().find_map(|(index, code)| {
            let write = self.operations.get(*index)?;
            let answer = Some((evidence.moment, Answer::Value(written_value(&write.command)?.to_owned())));
            let was_read = evidence.operations.iter().any(|read| read.answered == answer);
            was_read.then_some((write.clone(), (*code)?))
        })
    }
}

/// Returns the Maelstrom message type of a command.
fn request_type(command: &Command) -> &'static str {
    match command {
        Command::Get { .. } => "read",
        Command::Cas { .. } => "cas",
        _ => "write",
    }
}

/// Compares a response that is not an error with Maelstrom's schema, which errors need not match.
fn check_fields(node: ServerId, command: &Command, body: &Json<'_>) -> Option<MalformedReply> {
    let is_read = matches!(command, Command::Get { .. });
    let allowed: &[&str] = if is_read { &["type", "in_reply_to", "value"] } else { &["type", "in_reply_to"] };
    let field = invalid_field(body, allowed, "msg_id");
    let is_malformed = field.is_some() || is_read && body.get("value").is_none();
    is_malformed.then_some(MalformedReply { node, request: request_type(command), field })
}

/// Parses a response to `command` that is not an error.
fn parse_answer(node: ServerId, command: &Command, body: &Json<'_>) -> Result<Answer, NodeFailure> {
    check_reply_type(node, request_type(command), body)?;
    match (command, body.get("value")) {
        (Command::Get { .. }, None | Some(Json::Null)) => Ok(Answer::NotFound),
        (Command::Get { .. }, Some(value)) => integer(value)
            .map(|value| Answer::Value(value.to_string()))
            .ok_or_else(|| NodeFailure::WrongValueType(node, raw_field(body, "value"))),
        _ => Ok(Answer::Ok),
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
            let Message { dest: node, body: request, .. } = request.expect("no request is pending");
            let missing = r#"{"type":"error","code":20}"#;
            let (missing, _) = Json::read(missing).expect("an answer");
            let id = clients.operations.len() as i64;
            clients.handle_response(node, (&name, id), &missing, now).expect("a valid response");
            request.contains("write")
        });
        assert!(writes);
    }
}
