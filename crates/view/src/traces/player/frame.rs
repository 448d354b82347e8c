//! The clock, the timers and the messages in flight at one position.

use super::cues::{Fate, Flight};
use super::{Playback, Position, scale};
use crate::common::views::RoleView;
use crate::stage::message_icons::{ARROW, Glyph};
use crate::stage::motion::{MessageIcon, MessageLabel, MessageVisitor, Motion, MovingMessage};
use crate::stage::moving::{self, WHOLE};
use crate::traces::event_view::compared_index;
use raftglass_raft::{Index, Kind, ServerId};
use raftglass_sim::MessageId;
use raftglass_text::traces::player as text;
use raftglass_trace::{Call, Request, Test, Trace};

/// Maximum number of messages that are drawn: the newest. More could not be told apart.
const MAX_MESSAGES: usize = 120;
/// Number of entries before the newest that are kept visible in the logs.
const RECENT_ENTRIES: u64 = 2;
/// The part of its link that a lost message covers.
const LOST_PROGRESS: f64 = 0.6;

/// The icon of a request that is not in the paper or cannot be read: a hexagon with a question mark.
const UNKNOWN_REQUEST: MessageIcon = MessageIcon {
    class: "glyph unknown asks",
    outline: "M-6-10H6L12 0 6 10H-6L-12 0Z",
    mark: "M-3-3A3 3 0 1 1 1.5-.4Q0 .5 0 2M0 5.5V5.6",
    arrow: ARROW,
};
/// The icon of a reply of which the trace does not show whether it is positive.
const UNKNOWN_REPLY: MessageIcon = MessageIcon { class: "glyph unknown answers", ..UNKNOWN_REQUEST };

/// One frame of a [`Playback`].
#[derive(Clone, Copy)]
pub struct Frame<'a> {
    pub playback: &'a Playback,
    /// The trace that names the servers.
    pub trace: &'a Trace,
    pub test: &'a Test,
    pub position: Position,
}

impl Motion for Frame<'_> {
    fn time(&self) -> u64 {
        self.playback.time(self.position)
    }

    /// As in the simulator, all election timers share one scale, and a leader's timer has its own.
    fn timer(&self, server: ServerId) -> u64 {
        let Playback { histories, start, .. } = self.playback;
        let Some(snapshot) = self.member(server).map(|member| histories.at(member, self.position)) else {
            return 0;
        };
        let Some((fires, duration)) = snapshot.timer else { return 0 };
        let whole = if snapshot.view.standing == RoleView::Leader { duration } else { histories.full_arc };
        scale(WHOLE, fires.saturating_sub(start.saturating_add(self.time())), whole).min(WHOLE)
    }

    fn visit_messages(&self, visit: &mut MessageVisitor<'_>) {
        let Playback { cues, flights, flights_gone, .. } = self.playback;
        let first = flights_gone.partition_point(|gone| *gone <= self.position);
        let sent = flights.partition_point(|flight| cues[flight.sent].position <= self.position);
        let in_flight =
            (first..sent).rev().filter(|index| cues[flights[*index].gone].position > self.position);
        for index in in_flight.take(MAX_MESSAGES) {
            let flight = &flights[index];
            let (Some(from), Some(to)) = (self.member(flight.from), self.member(flight.to)) else { continue };
            let Some(call) = self.test.events[flight.event].call() else { continue };
            let (sent, landed) = (cues[flight.sent].position, cues[flight.landed].position);
            let elapsed = ((self.position - sent) as f64 / (landed - sent).max(1) as f64).min(1.0);
            let (progress, opacity) = match flight.is_lost() {
                true => (elapsed * LOST_PROGRESS, ((1.0 - elapsed) * 20.0).min(10.0) as u8),
                false => (elapsed, 10),
            };
            let message = MovingMessage {
                id: MessageId(index as u64),
                link: (from, to),
                is_reply: flight.is_reply,
                progress,
                opacity,
                held: false,
            };
            visit(message, &|| self.label(flight, call));
        }
    }
}

impl Frame<'_> {
    /// Returns the log index to keep visible: the one that the current event concerns, or while `playing` one
    /// near the end of the most up-to-date log, since a longer log may be stale.
    #[must_use]
    pub fn visible_index(&self, playing: bool) -> Option<Index> {
        let newest = self
            .playback
            .servers(self.position)
            .into_iter()
            .map(|view| (view.last.term, view.last.index))
            .max();
        let recent = newest.map(|(_, last)| Index(last.0.saturating_sub(RECENT_ENTRIES).max(1)));
        let marked =
            self.playback.mistake_at(self.position).and_then(|mistake| Some(mistake.cells.first()?.1));
        marked.or_else(|| self.compared_index()).filter(|_| !playing).or(recent)
    }

    /// Returns the log index that the event at this position concerns, or the one right after it.
    fn compared_index(&self) -> Option<Index> {
        let (_, from_here) = self.playback.split_cues(self.position.saturating_sub(1));
        let mut near = from_here.iter().take_while(|cue| cue.position <= self.position + 1);
        let last_index =
            |server| Some(self.playback.histories.at(self.member(server)?, self.position).view.last.index);
        compared_index(&self.test.events[near.find_map(|cue| cue.kind.event())?], &last_index)
    }

    fn member(&self, server: ServerId) -> Option<usize> {
        self.playback.members.iter().position(|member| *member == server)
    }

    fn label(&self, flight: &Flight, call: &Call) -> MessageLabel {
        let agreed = call.handled().is_some_and(|(_, reply)| reply.agreed);
        let (icon, kind, weight) = match (&call.request, flight.is_reply) {
            (Request::Message(message), false) => {
                (Glyph::of(message).into(), message.kind().name(), moving::weight(message))
            }
            (Request::Message(message), true) => {
                let (glyph, kind) = match (message.kind(), agreed) {
                    (Kind::RequestVote, true) => (Glyph::VoteGranted, Kind::RequestVoteReply),
                    (Kind::RequestVote, false) => (Glyph::VoteRefused, Kind::RequestVoteReply),
                    (_, true) if Glyph::of(message) == Glyph::Heartbeat => {
                        (Glyph::HeartbeatReply, Kind::AppendEntriesReply)
                    }
                    (_, true) => (Glyph::Appended, Kind::AppendEntriesReply),
                    (_, false) => (Glyph::AppendRefused, Kind::AppendEntriesReply),
                };
                (glyph.into(), kind.name(), None)
            }
            (_, false) => (UNKNOWN_REQUEST, "Other", None),
            (_, true) => (UNKNOWN_REPLY, "OtherReply", None),
        };
        let Flight { from, to, is_reply, fate, .. } = *flight;
        let name = text::message(self.trace, rpc_name(call), is_reply, (from, to), fate == Fate::Lost);
        // The arrowhead suggests movement, so it is left out if the trace has no flight time.
        let icon = if fate == Fate::Untimed { MessageIcon { arrow: "", ..icon } } else { icon };
        let cargo = match &call.request {
            Request::Message(message) if !is_reply => moving::cargo(message),
            _ => None,
        };
        MessageLabel { icon, kind, from, to, weight, cargo, name }
    }
}

/// Returns the name of a call's procedure.
pub(super) fn rpc_name(call: &Call) -> &str {
    match &call.request {
        Request::Message(message) => message.kind().name(),
        Request::Snapshot { .. } => "InstallSnapshot",
        Request::Other { name, .. } => name,
    }
}
