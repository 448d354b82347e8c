//! The simulated network. Each message's latency, loss and duplication are drawn when it is sent.

use super::links::Links;
use super::message_summary::{Gist, MessageId, MessageSummary};
use super::queue::EventKey;
use super::random::Generator;
use super::setup::{Dials, Setup};
use super::time::Micros;
use raftglass_raft::{Body, Message, ServerId, ServerSet};

/// A Raft message in flight between two servers.
#[derive(Clone, Debug)]
pub struct InFlight {
    /// ID of the message.
    pub id: MessageId,
    /// The Raft message, with sender, receiver and term.
    pub message: Message,
    /// Virtual time of sending. Releasing a held message shifts it by the duration of the hold.
    pub sent: Micros,
    /// Scheduled virtual time of arrival, which is set even if the message will be lost.
    pub arrives: Micros,
    /// Encoded size in bytes.
    pub bytes: u32,
    /// Time and reason of the message's loss, decided when it is sent, or `None` if the network will deliver
    /// it.
    pub doomed: Option<ScheduledLoss>,
    /// Whether the message is a duplicate created by the network.
    pub copy: bool,
    /// Virtual time at which `Action::Hold` suspended the message's delivery, or `None` if it is not held.
    pub held: Option<Micros>,
    pub(super) key: EventKey,
}

impl InFlight {
    /// Returns the metadata of the message, without its body.
    #[must_use]
    pub fn trip(&self) -> MessageSummary {
        let Message { from, to, term, ref body } = self.message;
        MessageSummary {
            id: self.id,
            kind: body.kind(),
            gist: Gist::from(body),
            term,
            prev_log_index: match body {
                Body::AppendEntries { prev_log, .. } => Some(prev_log.index),
                _ => None,
            },
            from,
            to,
            arrives: self.arrives,
        }
    }

    /// Returns the virtual time at which the message is delivered or lost, unless it is held.
    #[must_use]
    pub fn ends(&self) -> Micros {
        self.doomed.map_or(self.arrives, |loss| loss.at)
    }

    /// Postpones the message's sending, arrival and loss times by `by`.
    pub(super) fn delay(&mut self, by: Micros) {
        (self.sent, self.arrives) = (self.sent.plus(by), self.arrives.plus(by));
        if let Some(loss) = &mut self.doomed {
            loss.at = loss.at.plus(by);
        }
    }
}

/// Time and reason at which a message in flight will be lost.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ScheduledLoss {
    /// Virtual time of the loss, halfway between sending and arrival.
    pub at: Micros,
    /// Reason for the loss.
    pub why: LossReason,
}

/// Reason why a message was not delivered.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LossReason {
    /// The network lost the message at random ([`Dials::loss_ppm`]).
    Chance,
    /// The sender or the receiver was disconnected.
    Disconnected,
    /// The link was cut in the message's direction.
    Cut,
    /// The receiver was stopped when the message arrived.
    ReceiverStopped,
    /// The message was dropped by [`Action::Drop`](crate::Action::Drop).
    Dropped,
    /// A simulated reload of the web page (`Action::ReloadAll`) discarded all messages in flight.
    Reloaded,
}

/// Arrival time, loss and duplication of a message, drawn when it is sent.
#[derive(Clone, Copy, Debug)]
pub(super) struct Delivery {
    pub(super) arrives: Micros,
    pub(super) loss: Option<ScheduledLoss>,
    /// Whether the network duplicates the message.
    pub(super) duplicated: bool,
}

/// Messages in flight, and the connectivity between servers.
#[derive(Clone, Debug)]
pub(super) struct Network {
    generator: Generator,
    /// Messages in flight, sorted by ID, which is the sending order.
    in_flight: Vec<InFlight>,
    sent_count: u64,
    disconnected: ServerSet,
    pub(super) links: Links,
}

impl Network {
    /// Number of messages in flight at which random duplication stops. With some rules disabled, servers
    /// reply to every duplicate, and traffic would grow without bound.
    const DUPLICATION_LIMIT: usize = 100;

    pub(super) fn new(seed: u64) -> Network {
        Network {
            generator: Generator::new(seed, b"network", 0),
            in_flight: Vec::new(),
            sent_count: 0,
            disconnected: ServerSet::EMPTY,
            links: Links::default(),
        }
    }

    /// Draws the latency, loss and duplication of a message. Always uses two random numbers, so that the
    /// result for one message does not affect later ones.
    pub(super) fn plan_delivery(&mut self, message: &Message, now: Micros, dials: &Dials) -> Delivery {
        let extra = self.links.extra_latency((message.from, message.to));
        let latency = self.generator.within(dials.latency.plus(extra));
        let draw = self.generator.below(u64::from(Setup::MILLION));
        let why = if self.is_disconnected(message) {
            Some(LossReason::Disconnected)
        } else if self.links.is_cut(message) {
            Some(LossReason::Cut)
        } else {
            (draw < u64::from(dials.loss_ppm)).then_some(LossReason::Chance)
        };
        let halfway = now.plus(Micros(latency.0 / 2));
        Delivery {
            arrives: now.plus(latency),
            loss: why.map(|why| ScheduledLoss { at: halfway, why }),
            duplicated: why.is_none()
                && draw >= u64::from(Setup::MILLION - dials.duplicate_ppm)
                && self.in_flight.len() < Network::DUPLICATION_LIMIT,
        }
    }

    pub(super) fn next_id(&mut self) -> MessageId {
        self.sent_count += 1;
        MessageId(self.sent_count)
    }

    pub(super) fn insert(&mut self, flight: InFlight) {
        debug_assert!(self.in_flight.last().is_none_or(|last| last.id < flight.id), "message IDs increase");
        self.in_flight.push(flight);
    }

    pub(super) fn take(&mut self, id: MessageId) -> Option<InFlight> {
        let index = self.in_flight.binary_search_by_key(&id, |flight| flight.id).ok()?;
        Some(self.in_flight.remove(index))
    }

    pub(super) fn get(&self, id: MessageId) -> Option<&InFlight> {
        let index = self.in_flight.binary_search_by_key(&id, |flight| flight.id).ok()?;
        self.in_flight.get(index)
    }

    pub(super) fn get_mut(&mut self, id: MessageId) -> Option<&mut InFlight> {
        let index = self.in_flight.binary_search_by_key(&id, |flight| flight.id).ok()?;
        self.in_flight.get_mut(index)
    }

    pub(super) fn in_flight(&self) -> impl Iterator<Item = &InFlight> {
        self.in_flight.iter()
    }

    /// Returns the messages in flight that were sent after `id`.
    pub(super) fn sent_after(&self, id: MessageId) -> &[InFlight] {
        let last = self.in_flight.iter().rposition(|flight| flight.id <= id);
        self.in_flight.get(last.map_or(0, |last| last + 1)..).unwrap_or_default()
    }

    pub(super) fn ids(&self) -> Vec<MessageId> {
        self.in_flight().map(|flight| flight.id).collect()
    }

    /// Returns the IDs of the messages in flight from or to `server`.
    pub(super) fn of_server(&self, server: ServerId) -> Vec<MessageId> {
        let involves_server =
            |flight: &&InFlight| flight.message.from == server || flight.message.to == server;
        self.in_flight().filter(involves_server).map(|flight| flight.id).collect()
    }

    /// Returns the IDs of the messages in flight on cut links.
    pub(super) fn on_cut_links(&self) -> Vec<MessageId> {
        let cut = |flight: &&InFlight| self.links.is_cut(&flight.message);
        self.in_flight().filter(cut).map(|flight| flight.id).collect()
    }

    /// Returns whether the sender or the receiver is disconnected.
    fn is_disconnected(&self, message: &Message) -> bool {
        self.disconnected.contains(message.from) || self.disconnected.contains(message.to)
    }

    /// Disconnects a server. Returns `false` if it was already disconnected.
    pub(super) fn disconnect(&mut self, server: ServerId) -> bool {
        self.disconnected.insert(server)
    }

    /// Reconnects a server. Returns `false` if it was already connected.
    pub(super) fn connect(&mut self, server: ServerId) -> bool {
        self.disconnected.remove(server)
    }

    pub(super) fn disconnected(&self) -> ServerSet {
        self.disconnected
    }

    pub(super) fn fingerprint(&self) -> u64 {
        self.generator.fingerprint()
    }
}
