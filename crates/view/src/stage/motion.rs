//! The view model of everything on the stage that moves: the clock, the timers and the messages in flight.
//! Both the simulator and a trace provide it.

use super::moving;
use crate::stage::message_icons::Glyph;
use raftglass_raft::ServerId;
use raftglass_sim::{MessageId, World};
use raftglass_text as text;

/// A cluster at one instant, as far as it changes between two events.
pub trait Motion {
    /// Returns the virtual time in microseconds.
    fn time(&self) -> u64;

    /// Returns the remaining time of a server's timer, as an arc length from 0 to [`moving::WHOLE`].
    fn timer(&self, server: ServerId) -> u64;

    /// Calls `visit` for each message in flight.
    fn visit_messages(&self, visit: &mut MessageVisitor<'_>);
}

/// Receives a message in flight, and a function that builds its label. The label is needed only in the first
/// frame that shows the message.
pub type MessageVisitor<'a> = dyn FnMut(MovingMessage, &dyn Fn() -> MessageLabel) + 'a;

/// The properties of a message in flight that are needed in every frame.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MovingMessage {
    pub id: MessageId,
    /// The positions of the sender and the receiver on the ring, from 0.
    pub link: (usize, usize),
    pub is_reply: bool,
    /// Progress along the link, from 0 to 1.
    pub progress: f64,
    /// Opacity in tenths.
    pub opacity: u8,
    /// Whether the user has stopped the message.
    pub held: bool,
}

/// The properties of a message that do not change during its flight.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MessageLabel {
    pub icon: MessageIcon,
    /// The name of the message's kind, such as `RequestVote`.
    pub kind: &'static str,
    pub from: ServerId,
    pub to: ServerId,
    /// The number of further entries, such as `+2`; see [`moving::weight`].
    pub weight: Option<String>,
    /// The entries that an AppendEntries carries.
    pub cargo: Option<moving::Cargo>,
    /// The accessible name.
    pub name: String,
}

/// The CSS classes and SVG paths of a message's icon; see the methods of [`Glyph`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MessageIcon {
    pub class: &'static str,
    pub outline: &'static str,
    pub mark: &'static str,
    pub arrow: &'static str,
}

impl From<Glyph> for MessageIcon {
    fn from(glyph: Glyph) -> MessageIcon {
        MessageIcon {
            class: glyph.class(),
            outline: glyph.outline(),
            mark: glyph.mark(),
            arrow: glyph.arrow(),
        }
    }
}

impl Motion for World {
    fn time(&self) -> u64 {
        self.now().0
    }

    fn timer(&self, server: ServerId) -> u64 {
        moving::timer(self, server)
    }

    fn visit_messages(&self, visit: &mut MessageVisitor<'_>) {
        let now = self.now();
        for flight in self.in_flight() {
            let message = &flight.message;
            let moving = MovingMessage {
                id: flight.id,
                link: (message.from.position(), message.to.position()),
                is_reply: !message.kind().is_request(),
                progress: moving::share(flight, now),
                opacity: moving::opacity(flight, now),
                held: flight.held.is_some(),
            };
            visit(moving, &|| MessageLabel {
                icon: Glyph::in_cluster(message, self).into(),
                kind: message.kind().name(),
                from: message.from,
                to: message.to,
                weight: moving::weight(message),
                cargo: moving::cargo(message),
                name: text::message_name(message),
            });
        }
    }
}
