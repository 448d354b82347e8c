//! The executable steps of a script (actions, waits and expectations), with their parsing and printing.

use super::action::{parse_action, print_action};
use super::condition::Condition;
use super::entries::{DiskState, set_disk_actions};
use super::keyword::{Keyword, LineWord, STEP_WORDS, StepWord, Verb};
use super::line_error::{Expected, LineError};
use super::message::{MessageName, Pattern};
use super::quote;
use super::reader::Reader;
use super::setting_value::Value;
use super::setting_value::number_up_to;
use crate::script::execution::failure::WhyFailed;
use crate::script::execution::roles::ActionByRole;
use raftglass_raft::ServerId;
use raftglass_sim::{Action, MessageId, Micros, Span, World};
use std::fmt;

/// An executable script line.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Step {
    /// An action on the simulated cluster, such as `crash S1`. [`script`](crate::script) lists them all.
    Act(Action),
    /// `drop AppendEntries S1 S3`: an action on a message that is identified by its contents instead of its
    /// ID.
    OnMessage(MessageVerb, MessageName),
    /// `disk S1 holds term 3 vote S2 log 1:a 3:b`: replaces the contents of the disk. A running server is
    /// restarted from it.
    Holds(ServerId, DiskState),
    /// `elect S1 within 5s`: fires the server's election timer, and waits until the server is the leader.
    Elect {
        /// The server to elect.
        server: ServerId,
        /// Timeout, in virtual time.
        within: Micros,
    },
    /// `wait …`: lets virtual time pass.
    Wait(Wait),
    /// `mark "the crash"`: names a position in the run and resets the message counts.
    Mark(String),
    /// `expect S1 leader`: fails the script unless the condition holds.
    Expect(Condition),
    /// `crash leader`: an action that chooses its servers by role.
    ByRole(Box<ActionByRole>),
    /// `press "Crash a follower"`: performs the actions of the [`Button`](crate::script::Button) with this name.
    Press(String),
    /// `link S1 S3 55ms`: sets the total delay between two servers in both directions, as two `slow` actions.
    Link(ServerId, ServerId, Micros),
}

/// The end condition of a `wait` step.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Wait {
    /// `wait 50ms`: waits for a fixed duration.
    Time(Micros),
    /// `wait 3 events`: waits for a number of events.
    Events(u64),
    /// `wait until leader within 2s`: waits until a condition holds.
    Until {
        /// The awaited condition.
        condition: Condition,
        /// Timeout, in virtual time.
        within: Micros,
    },
    /// `wait for delivered AppendEntries S1 S3 within 2s`: waits until an event occurs.
    For {
        /// The awaited event.
        event: Event,
        /// Timeout, in virtual time.
        within: Micros,
    },
}

/// An event that a `wait for` step can await.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Event {
    /// `sent RequestVote S1 any`: a matching message is sent.
    Sent(Pattern),
    /// `delivered AppendEntries S1 S3`: a matching message is delivered.
    Delivered(Pattern),
    /// `lost AppendEntriesReply any S1`: a matching message is lost.
    Lost(Pattern),
    /// `timeout S1`: one of the server's timers fires.
    Timeout(ServerId),
    /// `durable S1`: a write of the server becomes durable.
    Durable(ServerId),
    /// `applied S1`: the server applies a log entry.
    Applied(ServerId),
}

/// An operation on a message in flight.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MessageVerb {
    /// Drops the message.
    Drop,
    /// Duplicates the message.
    Duplicate,
    /// Holds the message in the network until it is released.
    Hold,
    /// Releases a held message.
    Release,
}

/// Timeout of a `wait` or `elect` step without `within`: 10 s of virtual time.
pub const DEFAULT_WAIT_TIMEOUT: Micros = Micros::from_millis(10_000);

const EVENTS: &[&str] = &["sent", "delivered", "lost", "timeout", "durable", "applied"];

impl MessageVerb {
    pub(crate) const ALL: [MessageVerb; 4] =
        [MessageVerb::Drop, MessageVerb::Duplicate, MessageVerb::Hold, MessageVerb::Release];

    pub(crate) fn verb(self) -> Verb {
        match self {
            MessageVerb::Drop => Verb::Drop,
            MessageVerb::Duplicate => Verb::Duplicate,
            MessageVerb::Hold => Verb::Hold,
            MessageVerb::Release => Verb::Release,
        }
    }

    /// Returns the action that applies this operation to `message`.
    #[must_use]
    pub fn action(self, message: MessageId) -> Action {
        match self {
            MessageVerb::Drop => Action::Drop { message },
            MessageVerb::Duplicate => Action::Duplicate { message },
            MessageVerb::Hold => Action::Hold { message },
            MessageVerb::Release => Action::Release { message },
        }
    }
}

impl Step {
    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Step, LineError> {
        let start = *reader;
        let word = reader.word();
        match Keyword::of(word.text) {
            Some(Keyword::Step(keyword)) => Ok(match keyword {
                StepWord::Elect => Step::Elect { server: reader.server()?, within: read_timeout(reader)? },
                StepWord::Wait => Step::Wait(Wait::read(reader)?),
                StepWord::Mark => Step::Mark(reader.text()?),
                StepWord::Expect => Step::Expect(Condition::read(reader)?),
                StepWord::Link => Step::Link(reader.server()?, reader.server()?, reader.value()?),
            }),
            Some(Keyword::Action(_)) => {
                *reader = start;
                ActionByRole::read_with(reader, Step::read_action)
            }
            Some(Keyword::Setup(_) | Keyword::Line(_)) | None => {
                Err(reader.error(word, Expected::OneOf(STEP_WORDS)))
            }
        }
    }

    /// Returns the actions of a step that takes no time, as they would apply to `world`. Other steps, and
    /// [`Step::Press`], have none.
    #[doc(hidden)]
    pub fn actions(&self, world: &World) -> Result<Vec<Action>, WhyFailed> {
        Ok(match self {
            Step::Act(action) => vec![action.clone()],
            Step::OnMessage(verb, name) => {
                let missing =
                    || WhyFailed::NoSuchMessage { name: *name, in_flight: MessageName::of_all(world) };
                vec![verb.action(name.find(world).ok_or_else(missing)?)]
            }
            Step::Holds(server, state) => set_disk_actions(*server, state, world),
            Step::Link(one, other, delay) => link_actions(*one, *other, *delay, world)?,
            Step::ByRole(action) => {
                let mut actions = Vec::new();
                for step in action.resolve(world)? {
                    actions.extend(step.actions(world)?);
                }
                actions
            }
            Step::Elect { .. } | Step::Wait(_) | Step::Mark(_) | Step::Expect(_) | Step::Press(_) => {
                Vec::new()
            }
        })
    }

    fn read_action(reader: &mut Reader<'_>) -> Result<Step, LineError> {
        let start = *reader;
        let word = reader.word().text;
        if word == Verb::Disk.word() {
            let server = reader.server()?;
            if reader.take("holds") {
                return Ok(Step::Holds(server, DiskState::read(reader)?));
            }
        } else if let Some(verb) = MessageVerb::ALL.into_iter().find(|it| it.verb().word() == word)
            && !is_message_id(reader.peek().text)
        {
            return Ok(Step::OnMessage(verb, MessageName::read(reader)?));
        }
        *reader = start;
        parse_action(reader).map(Step::Act)
    }
}

/// Returns the actions that make a message between two servers take `delay`.
fn link_actions(
    one: ServerId,
    other: ServerId,
    delay: Micros,
    world: &World,
) -> Result<Vec<Action>, WhyFailed> {
    let latency = world.dials().latency;
    if latency.min != latency.max || latency.min > delay {
        return Err(WhyFailed::LinkLatency(delay));
    }
    let extra = Span::always(delay.since(latency.min));
    // The cluster rejects an action that changes nothing. It must still get to reject an invalid link.
    let is_valid = one != other && world.members().contains(one) && world.members().contains(other);
    let directions = [(one, other), (other, one)].into_iter();
    let changed = directions.filter(|(from, to)| !is_valid || world.extra_latency(*from, *to) != extra);
    Ok(changed.map(|(from, to)| Action::SlowLink { from, to, extra }).collect())
}

/// Returns whether `word` looks like a message ID, such as `m17`.
fn is_message_id(word: &str) -> bool {
    word.strip_prefix(['m', 'M'])
        .is_some_and(|digits| digits.starts_with(|first: char| first.is_ascii_digit()))
}

fn read_timeout(reader: &mut Reader<'_>) -> Result<Micros, LineError> {
    if reader.take("within") { reader.value() } else { Ok(DEFAULT_WAIT_TIMEOUT) }
}

impl Wait {
    fn read(reader: &mut Reader<'_>) -> Result<Wait, LineError> {
        if reader.take("until") {
            return Ok(Wait::Until { condition: Condition::read(reader)?, within: read_timeout(reader)? });
        }
        if reader.take("for") {
            return Ok(Wait::For { event: Event::read(reader)?, within: read_timeout(reader)? });
        }
        let mut ahead = *reader;
        if number_up_to(ahead.word().text, u64::MAX).is_some() && ahead.take("events") {
            let events = reader.number("", u64::MAX)?;
            *reader = ahead;
            return Ok(Wait::Events(events));
        }
        let duration = reader.value().map_err(|error| LineError { expected: Expected::Wait, ..error })?;
        Ok(Wait::Time(duration))
    }
}

impl Event {
    fn read(reader: &mut Reader<'_>) -> Result<Event, LineError> {
        let word = reader.word();
        Ok(match word.text {
            "sent" => Event::Sent(Pattern::read(reader)?),
            "delivered" => Event::Delivered(Pattern::read(reader)?),
            "lost" => Event::Lost(Pattern::read(reader)?),
            "timeout" => Event::Timeout(reader.server()?),
            "durable" => Event::Durable(reader.server()?),
            "applied" => Event::Applied(reader.server()?),
            _ => return Err(reader.error(word, Expected::OneOf(EVENTS))),
        })
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Step::Act(action) => f.write_str(&print_action(action)),
            Step::OnMessage(verb, name) => write!(f, "{} {name}", verb.verb()),
            Step::Holds(server, state) => write!(f, "{} {server} holds {state}", Verb::Disk),
            Step::Elect { server, within } => {
                write!(f, "{} {server}{}", StepWord::Elect, within_clause(*within))
            }
            Step::Wait(wait) => write!(f, "{} {wait}", StepWord::Wait),
            Step::Mark(name) => write!(f, "{} {}", StepWord::Mark, quote::Text(name)),
            Step::Expect(condition) => write!(f, "{} {condition}", StepWord::Expect),
            Step::ByRole(action) => action.fmt(f),
            Step::Link(one, other, delay) => write!(f, "{} {one} {other} {}", StepWord::Link, delay.print()),
            Step::Press(name) => write!(f, "{} {}", LineWord::Press, quote::Text(name)),
        }
    }
}

impl fmt::Display for Wait {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Wait::Time(duration) => f.write_str(&duration.print()),
            Wait::Events(events) => write!(f, "{events} events"),
            Wait::Until { condition, within } => write!(f, "until {condition}{}", within_clause(*within)),
            Wait::For { event, within } => write!(f, "for {event}{}", within_clause(*within)),
        }
    }
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Event::Sent(pattern) => write!(f, "sent {pattern}"),
            Event::Delivered(pattern) => write!(f, "delivered {pattern}"),
            Event::Lost(pattern) => write!(f, "lost {pattern}"),
            Event::Timeout(server) => write!(f, "timeout {server}"),
            Event::Durable(server) => write!(f, "durable {server}"),
            Event::Applied(server) => write!(f, "applied {server}"),
        }
    }
}

/// Returns the `within` clause, or nothing for the default timeout.
fn within_clause(timeout: Micros) -> String {
    if timeout == DEFAULT_WAIT_TIMEOUT { String::new() } else { format!(" within {}", timeout.print()) }
}
