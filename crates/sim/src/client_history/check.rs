//! Finds the answers in the clients' history that no order of their requests explains.

use super::{Event, EventKind, Origin};
use crate::linearizability::{self, Operation, register};
use crate::time::Micros;
use raftglass_node::kv::{Answer, ClientId, Command, Proposal, RequestTag};
use raftglass_raft::{EntryId, ServerId};
use std::collections::BTreeMap;

/// Maximum number of states in one search, which a browser visits without a noticeable delay.
const MAX_STATES: usize = 20_000;

/// Maximum number of wrong answers that are found for one key.
const MAX_WRONG_ANSWERS: usize = 16;

/// Maximum number of requests that explain a wrong answer, including its own.
const MAX_INVOLVED: usize = 5;

/// The result of checking that the answers to a simulated cluster's clients are
/// [linearizable](crate::linearizability).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct HistoryVerdict<'a> {
    /// The wrong answers, oldest first. Each was found without the wrong answers before it.
    pub wrong: &'a [WrongAnswer],
    /// The reason why some answers were not checked, or `None` if all were.
    pub unchecked: Option<WhyUnchecked>,
}

/// Reason why some answers to clients were not checked.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum WhyUnchecked {
    /// A disk was set or edited, so a log may have commands that no client has sent.
    DiskEdited,
    /// The run has more than [`HistoryVerdict::MAX_REQUESTS`] requests.
    TooManyRequests,
    /// Two different requests have the same client ID and serial number.
    ReusedSerial,
    /// The search for an order of the requests has reached its limit.
    SearchLimit,
}

/// An answer that no order of the clients' requests explains.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct WrongAnswer {
    /// The request that got the wrong answer.
    pub request: Exchange,
    /// The last request that revealed the key's value before `request` was sent, if there is one. If a retry
    /// got another answer than the first, it is the same request with its first answer.
    pub before: Option<Exchange>,
    /// A few more requests that could have changed the value.
    pub others: Vec<Exchange>,
}

/// A client's request with its answer.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Exchange {
    /// The action that sent the request.
    pub origin: Origin,
    /// The client, if the request names one.
    pub client: Option<ClientId>,
    /// The command. A read without a log entry is a `get`.
    pub command: Command,
    /// Virtual time at which the request was sent.
    pub sent: Micros,
    /// Position of the request among all requests and answers of the run.
    pub position: u64,
    /// The server that got the request first.
    pub server: ServerId,
    /// The log entry of a proposal.
    pub entry: Option<EntryId>,
    /// The answer, if the client has one.
    pub reply: Option<Reply>,
}

/// The answer to a client's request.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Reply {
    /// Result of the command.
    pub answer: Answer,
    /// Virtual time at which the client got the answer.
    pub at: Micros,
    /// The server that answered.
    pub server: ServerId,
    /// The log entry that the server answered for, if there is one and it is known.
    pub entry: Option<EntryId>,
    /// Position of the answer among all requests and answers of the run.
    pub position: u64,
}

impl HistoryVerdict<'_> {
    /// Maximum number of requests in a run whose answers are checked.
    pub const MAX_REQUESTS: usize = 1_000;
}

impl Exchange {
    /// Returns the key's value after the request as its client knows it from the answer: `Some(None)` if the key
    /// is absent, and `None` without an answer.
    #[must_use]
    pub fn revealed_value(&self) -> Option<Option<&str>> {
        match (&self.command, &self.reply.as_ref()?.answer) {
            (Command::Set { value, .. } | Command::Cas { new: value, .. }, Answer::Ok)
            | (_, Answer::Value(value))
            | (_, Answer::Differs { found: value } | Answer::NotANumber { found: value }) => {
                Some(Some(value))
            }
            (_, Answer::Ok | Answer::NotFound) => Some(None),
            (_, Answer::Overflow | Answer::Stale { .. } | Answer::Invalid(_)) => None,
        }
    }

    fn answered(&self) -> Option<u64> {
        self.reply.as_ref().map(|reply| reply.position)
    }

    fn may_write(&self) -> bool {
        let answer = self.reply.as_ref().map_or(&Answer::Ok, |reply| &reply.answer);
        !register::changed_nothing(&self.command, answer)
    }

    fn operation(&self) -> Operation {
        Operation {
            client: self.client.map_or(0, |client| client.0),
            command: self.command.clone(),
            invoked: self.position,
            answered: self.reply.as_ref().map(|reply| (reply.position, reply.answer.clone())),
        }
    }
}

/// The results of the check up to a position in the history.
#[derive(Clone, Debug, Default)]
pub(super) struct Findings {
    pub(super) wrong: Vec<WrongAnswer>,
    pub(super) unchecked: Option<WhyUnchecked>,
    /// The position of the last answer that was checked.
    checked: u64,
    /// The keys whose check has reached a limit.
    abandoned: Vec<String>,
}

impl Findings {
    /// Checks the answers that have arrived since these findings. `events` is the whole history.
    pub(super) fn continued<'a>(mut self, events: impl Iterator<Item = &'a Event> + Clone) -> Findings {
        let Requests { exchanges, conflicts, is_complete } = Requests::of(events);
        let answers = exchanges.iter().chain(conflicts.iter().map(|conflict| &conflict.request));
        let checked = answers.filter_map(Exchange::answered).max().unwrap_or(0);
        for conflict in conflicts {
            if conflict.request.answered() > Some(self.checked) {
                self.wrong.push(conflict);
            }
        }
        let mut keys: BTreeMap<String, Vec<Exchange>> = BTreeMap::new();
        for exchange in exchanges {
            keys.entry(exchange.command.key().to_owned()).or_default().push(exchange);
        }
        for (key, exchanges) in keys {
            if !self.abandoned.contains(&key) && !self.check_key(&key, exchanges) {
                self.abandoned.push(key);
                self.unchecked = Some(WhyUnchecked::SearchLimit);
            }
        }
        Findings {
            checked,
            unchecked: (!is_complete).then_some(WhyUnchecked::ReusedSerial).or(self.unchecked),
            ..self
        }
    }

    /// Adds the wrong answers for one key. Returns `false` if the check has reached a limit.
    fn check_key(&mut self, key: &str, mut exchanges: Vec<Exchange>) -> bool {
        // A `set` can always take effect at the moment of its answer, so that answer is never wrong.
        let may_be_wrong = |exchange: &Exchange| !matches!(exchange.command, Command::Set { .. });
        if !exchanges
            .iter()
            .any(|exchange| may_be_wrong(exchange) && exchange.answered() > Some(self.checked))
        {
            return true;
        }
        loop {
            let mut known = 0;
            for wrong in self.wrong.iter().filter(|wrong| wrong.request.command.key() == key) {
                known += 1;
                if let Some(exchange) =
                    exchanges.iter_mut().find(|other| other.answered() == wrong.request.answered())
                {
                    exchange.reply = None;
                }
            }
            let operations: Vec<Operation> = exchanges.iter().map(Exchange::operation).collect();
            let Err(evidence) =
                linearizability::check_key(&operations.iter().collect::<Vec<_>>(), MAX_STATES)
            else {
                return true;
            };
            let found = WrongAnswer::at(evidence.moment, &exchanges);
            let Some(found) = found.filter(|_| !evidence.undecided && known < MAX_WRONG_ANSWERS) else {
                return false;
            };
            let place = self.wrong.partition_point(|other| other.request.answered() < Some(evidence.moment));
            self.wrong.insert(place, found);
        }
    }
}

impl WrongAnswer {
    /// Describes the answer at the position `moment`, given all requests on its key.
    fn at(moment: u64, exchanges: &[Exchange]) -> Option<WrongAnswer> {
        let as_of_then = |exchange: &Exchange| Exchange {
            reply: exchange.reply.clone().filter(|reply| reply.position <= moment),
            ..exchange.clone()
        };
        let exchanges: Vec<Exchange> =
            exchanges.iter().take_while(|exchange| exchange.position < moment).map(as_of_then).collect();
        let request = exchanges.iter().find(|exchange| exchange.answered() == Some(moment))?;
        let is_before = |exchange: &Exchange, position| exchange.answered().is_some_and(|at| at < position);
        let earlier = || exchanges.iter().filter(|exchange| is_before(exchange, request.position));
        let before = earlier()
            .filter(|exchange| exchange.revealed_value().is_some())
            .max_by_key(|exchange| exchange.position);
        let source =
            earlier().rfind(|other| other.may_write() && other.revealed_value() == request.revealed_value());
        let since = before.map_or(0, |before| before.position);
        let overlapping = exchanges
            .iter()
            .rev()
            .filter(|other| other.may_write() && !is_before(other, since) && Some(*other) != source);
        let others =
            source.into_iter().chain(overlapping).filter(|other| *other != request && Some(*other) != before);
        Some(WrongAnswer {
            request: request.clone(),
            before: before.cloned(),
            others: others.take(MAX_INVOLVED - 2).cloned().collect(),
        })
    }
}

/// The key-value requests of a history, without those that were reported as lost.
struct Requests {
    exchanges: Vec<Exchange>,
    /// The answers to retries that differ from the first answer to the same request (§8).
    conflicts: Vec<WrongAnswer>,
    /// `false` if the lists end where a serial number is used for a second request.
    is_complete: bool,
}

impl Requests {
    fn of<'a>(events: impl Iterator<Item = &'a Event> + Clone) -> Requests {
        let mut requests = Requests { exchanges: Vec::new(), conflicts: Vec::new(), is_complete: false };
        let mut numbers: BTreeMap<Origin, usize> = BTreeMap::new();
        let is_loss = |event: &&Event| matches!(event.kind, EventKind::Lost);
        let lost: Vec<Origin> = events.clone().filter(is_loss).map(|event| event.origin).collect();
        for (position, &Event { origin, at, server, entry, ref kind }) in
            (1..).zip(events.filter(|event| !is_loss(event)))
        {
            match kind {
                EventKind::Sent { command } if !lost.contains(&origin) => {
                    let Some((tag, command)) = parse(origin, command) else { continue };
                    // A script retries by proposing a command again with the same serial number.
                    let number = *numbers
                        .entry(tag.map_or(origin, Origin::Client))
                        .or_insert(requests.exchanges.len());
                    numbers.insert(origin, number);
                    let client = tag.map(|tag| tag.client);
                    match requests.exchanges.get(number) {
                        Some(first) if first.command == command && matches!(origin, Origin::Proposal(_)) => {}
                        Some(_) => return requests,
                        None => requests.exchanges.push(Exchange {
                            origin,
                            client,
                            command,
                            sent: at,
                            position,
                            server,
                            entry,
                            reply: None,
                        }),
                    }
                }
                // A stale answer does not tell whether the command was executed.
                EventKind::Sent { .. } | EventKind::Lost | EventKind::Answered(Answer::Stale { .. }) => {}
                EventKind::Answered(answer) => {
                    if let Some(number) = numbers.get(&origin) {
                        requests.answer(
                            *number,
                            origin,
                            Reply { answer: answer.clone(), at, server, entry, position },
                        );
                    }
                }
            }
        }
        Requests { is_complete: true, ..requests }
    }

    /// Adds the reply that the attempt `origin` of a request has got.
    fn answer(&mut self, number: usize, origin: Origin, reply: Reply) {
        let Some(first) = self.exchanges.get_mut(number) else { return };
        if first.reply.get_or_insert_with(|| reply.clone()).answer == reply.answer {
            return;
        }
        let request = Exchange { origin, reply: Some(reply), ..first.clone() };
        match request.command {
            // Reading again does no harm, so the answer only has to be a correct read.
            Command::Get { .. } => self.exchanges.push(request),
            _ => {
                self.conflicts.push(WrongAnswer { request, before: Some(first.clone()), others: Vec::new() })
            }
        }
    }
}

/// Parses a command as the service does. Returns `None` if it is not a key-value command.
fn parse(origin: Origin, command: &str) -> Option<(Option<RequestTag>, Command)> {
    let Proposal { tag, command } = match origin {
        Origin::Client(tag) => format!("{tag} {command}").parse(),
        Origin::Proposal(_) | Origin::Read(_) => command.parse(),
    }
    .ok()?;
    Some((tag, command))
}
