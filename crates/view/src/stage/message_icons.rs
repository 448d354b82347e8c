//! The icons of messages in flight: a diamond for votes, a square for log entries, a disc for heartbeats.
//! Requests are filled and carry a letter; replies are outlined and carry a tick or a cross.

use raftglass_raft::{AppendReply, Body, Message};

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
    /// Successful AppendEntriesReply, or ConfirmTermReply.
    Appended,
    /// Unsuccessful AppendEntriesReply.
    AppendRefused,
}

impl Glyph {
    /// All icons, in the order of the legend.
    pub const ALL: [Glyph; 7] = [
        Glyph::VoteRequest,
        Glyph::VoteGranted,
        Glyph::VoteRefused,
        Glyph::Append,
        Glyph::Heartbeat,
        Glyph::Appended,
        Glyph::AppendRefused,
    ];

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
            Body::AppendEntriesReply(AppendReply::Matched { .. }) | Body::ConfirmTermReply { .. } => {
                Glyph::Appended
            }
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
            Glyph::Heartbeat => "M-10 0A10 10 0 1 1 10 0A10 10 0 1 1-10 0Z",
        }
    }

    /// Returns the SVG path of the trail behind a message that moves to the right. The trail is longest for
    /// messages with entries.
    #[must_use]
    pub fn wake(self) -> &'static str {
        match self {
            Glyph::VoteRequest | Glyph::VoteGranted | Glyph::VoteRefused => "M0-9-48 0 0 9Z",
            Glyph::Append => "M0-10-60 0 0 10Z",
            Glyph::Appended | Glyph::AppendRefused => "M0-8-40 0 0 8Z",
            Glyph::Heartbeat => "M0-7-30 0 0 7Z",
        }
    }

    /// Returns the SVG path of the letter, tick or cross inside the icon, centered on the origin.
    #[must_use]
    pub fn mark(self) -> &'static str {
        match self {
            Glyph::VoteRequest => "M-4-5 0 5 4-5",
            Glyph::Append => "M-4.5 5 0-5.5 4.5 5M-3 2H3",
            Glyph::Heartbeat => "M-3.5-5V5M3.5-5V5M-3.5 0H3.5",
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
            Glyph::Appended => "glyph append answers",
            Glyph::AppendRefused => "glyph append answers refuses",
        }
    }
}
