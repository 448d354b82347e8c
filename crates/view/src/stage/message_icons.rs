//! The icons of messages in flight: a diamond for votes, a square for log entries, a small dot for heartbeats.
//! An arrowhead points at the receiver. Only a reply that decides something has a tick or a cross.

use raftglass_raft::{AppendReply, Body, Message, Role};
use raftglass_sim::World;

/// SVG path of the arrowhead in front of a message of full size that moves to the right.
pub const ARROW: &str = "M6-1H17L15-4.5 25 0 15 4.5 17 1H6Z";

/// Returns the SVG transform that points a message's arrowhead at its receiver. `degrees` is from -180 to 180.
#[must_use]
pub fn arrow_transform(degrees: i32, has_cargo: bool) -> String {
    // Entries are wider than they are high.
    let slope = degrees.abs().min(180 - degrees.abs());
    let offset = if has_cargo { ((80 - slope) / 3).clamp(0, 12) } else { 0 };
    format!("rotate({degrees}) translate({offset} 0)")
}

/// The icon of a message in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Glyph {
    /// RequestVote, PreVote or TimeoutNow.
    VoteRequest,
    /// RequestVoteReply or PreVoteReply that grants the vote.
    VoteGranted,
    VoteRefused,
    Append,
    /// AppendEntries without entries, or ConfirmTerm.
    Heartbeat,
    /// AppendEntriesReply that acknowledges entries.
    Appended,
    /// Unsuccessful AppendEntriesReply.
    AppendRefused,
    /// Successful AppendEntriesReply that acknowledges nothing new, or ConfirmTermReply.
    HeartbeatReply,
}

impl Glyph {
    /// All icons, in the order of the legend.
    pub const ALL: [Glyph; 8] = [
        Glyph::VoteRequest,
        Glyph::VoteGranted,
        Glyph::VoteRefused,
        Glyph::Append,
        Glyph::Appended,
        Glyph::AppendRefused,
        Glyph::Heartbeat,
        Glyph::HeartbeatReply,
    ];

    /// Returns the icon of a message in `world`. A reply acknowledges entries only if its receiver has not
    /// counted them yet.
    #[must_use]
    pub fn in_cluster(message: &Message, world: &World) -> Glyph {
        let counted = || match world.server(message.to)?.raft()?.role() {
            Role::Leader(leader) => Some(leader.progress(message.from)?.match_index()),
            _ => None,
        };
        match message.body {
            Body::AppendEntriesReply(AppendReply::Matched { match_index })
                if match_index <= counted().unwrap_or_default() =>
            {
                Glyph::HeartbeatReply
            }
            _ => Glyph::of(message),
        }
    }

    #[must_use]
    pub fn of(message: &Message) -> Glyph {
        match &message.body {
            Body::RequestVote { .. } | Body::PreVote { .. } | Body::TimeoutNow => Glyph::VoteRequest,
            Body::RequestVoteReply { vote_granted } | Body::PreVoteReply { vote_granted } => {
                if *vote_granted { Glyph::VoteGranted } else { Glyph::VoteRefused }
            }
            Body::AppendEntries { entries, .. } if entries.is_empty() => Glyph::Heartbeat,
            Body::ConfirmTerm { .. } => Glyph::Heartbeat,
            Body::AppendEntries { .. } => Glyph::Append,
            Body::AppendEntriesReply(AppendReply::Matched { .. }) => Glyph::Appended,
            Body::ConfirmTermReply { .. } => Glyph::HeartbeatReply,
            Body::AppendEntriesReply(AppendReply::Mismatch { .. } | AppendReply::StaleTerm) => {
                Glyph::AppendRefused
            }
        }
    }

    /// Returns the SVG path of the outline, centered on the origin.
    #[must_use]
    pub fn outline(self) -> &'static str {
        match self {
            Glyph::VoteRequest | Glyph::VoteGranted | Glyph::VoteRefused => "M0-13 13 0 0 13-13 0Z",
            Glyph::Append | Glyph::Appended | Glyph::AppendRefused => {
                "M-6-10H6A4 4 0 0 1 10-6V6A4 4 0 0 1 6 10H-6A4 4 0 0 1-10 6V-6A4 4 0 0 1-6-10Z"
            }
            Glyph::Heartbeat | Glyph::HeartbeatReply => "M-4 0A4 4 0 1 1 4 0A4 4 0 1 1-4 0Z",
        }
    }

    /// Returns the SVG path of the arrowhead in front of a message that moves to the right.
    #[must_use]
    pub fn arrow(self) -> &'static str {
        match self {
            Glyph::Heartbeat | Glyph::HeartbeatReply => "M8 0 7-2.5 13 0 7 2.5Z",
            _ => ARROW,
        }
    }

    /// Returns the SVG path of the mark inside the icon, centered on the origin.
    #[must_use]
    pub fn mark(self) -> &'static str {
        match self {
            Glyph::VoteRequest => "M-3-3A3 3 0 1 1 1.2-.2Q0 .4 0 2M0 5.5v.2",
            Glyph::Append => "M-4.5 5 0-5.5 4.5 5M-3 2H3",
            Glyph::Heartbeat | Glyph::HeartbeatReply => "",
            Glyph::VoteGranted | Glyph::Appended => "M-4.5 0.5-1.5 4 4.5-3.5",
            Glyph::VoteRefused | Glyph::AppendRefused => "M-3.5-3.5 3.5 3.5M3.5-3.5-3.5 3.5",
        }
    }

    /// Returns the CSS classes that colour the icon.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Glyph::VoteRequest => "glyph vote asks",
            Glyph::VoteGranted => "glyph vote answers",
            Glyph::VoteRefused => "glyph vote answers refuses",
            Glyph::Append => "glyph append asks",
            Glyph::Heartbeat => "glyph heartbeat asks",
            Glyph::HeartbeatReply => "glyph heartbeat answers",
            Glyph::Appended => "glyph append answers",
            Glyph::AppendRefused => "glyph append answers refuses",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_sim::{Action, Micros, Setup};

    /// Returns the icons of the replies of the next 60 ms, in order and without repetitions.
    fn replies(world: &mut World) -> Vec<Glyph> {
        let mut glyphs = Vec::new();
        for _ in 0..60 {
            world.advance_to(world.now().plus(Micros::from_millis(1)));
            let replies =
                world.in_flight().filter(|flight| matches!(flight.message.body, Body::AppendEntriesReply(_)));
            glyphs.extend(replies.map(|flight| Glyph::in_cluster(&flight.message, world)));
        }
        glyphs.dedup();
        glyphs
    }

    #[test]
    fn only_a_reply_to_a_new_entry_has_a_tick() {
        let mut world = World::new(Setup::new(4, 2)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        assert_eq!(replies(&mut world), [Glyph::HeartbeatReply]);
        let (server, _) = crate::common::views::newest_leader(&world).expect("a leader");
        world.act(Action::Propose { server, command: "set x 1".into() }).expect("it is accepted");
        assert!(replies(&mut world).contains(&Glyph::Appended));
        assert_eq!(replies(&mut world), [Glyph::HeartbeatReply]);
    }
}
