//! The view model of a message in the inspector. It stays selected after it has arrived or was lost.

use super::dry_run::Expected;
use raftglass_sim::{InFlight, MessageId, Micros, NotificationKind, World};
use raftglass_text as text;

/// The inspector's view of a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MessageDetail {
    pub id: MessageId,
    /// Virtual time of sending.
    pub sent: Micros,
    pub title: &'static str,
    /// Names of the sender and the receiver.
    pub ends: (String, String),
    /// The message's fields, under their names in the paper.
    pub fields: Vec<(&'static str, String)>,
    pub size: String,
    /// Status text: the message's progress, or that it has arrived or was lost.
    pub journey: String,
    pub in_flight: bool,
    /// Whether the user is holding the message in the network.
    pub held: bool,
    /// The receiver's predicted reaction. `None` if the message is no longer in flight or the receiver is not
    /// running.
    pub expected: Option<Expected>,
}

impl MessageDetail {
    #[must_use]
    pub fn new(flight: &InFlight, world: &World) -> MessageDetail {
        let message = &flight.message;
        MessageDetail {
            id: flight.id,
            sent: flight.sent,
            title: text::message_title(message),
            ends: (message.from.to_string(), message.to.to_string()),
            fields: text::fields(message),
            size: text::bytes(flight.bytes),
            journey: text::journey(flight, world.now()),
            in_flight: true,
            held: flight.held.is_some(),
            expected: Expected::of(message, world),
        }
    }

    /// Returns a copy of the view, updated to the current state of `world`.
    #[must_use]
    pub fn followed(&self, world: &World) -> MessageDetail {
        if let Some(flight) = world.in_flight().find(|flight| flight.id == self.id) {
            // In another branch, the ID may belong to a different message.
            return MessageDetail::new(flight, world);
        }
        if !self.in_flight {
            return self.clone();
        }
        let lost = world.recent().iter().rev().any(|notification| match notification.what {
            NotificationKind::Lost { trip, .. } => trip.id == self.id,
            _ => false,
        });
        let journey = if lost { text::LOST } else { text::ARRIVED };
        let journey = journey.to_string();
        MessageDetail { journey, in_flight: false, held: false, expected: None, ..self.clone() }
    }
}
