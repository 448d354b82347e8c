//! The picture of one beat of a restart.

use crate::common::shape::Shape;
use crate::stage::geometry::{Ring, TIMER_GAP};
use crate::stage::lines_between_servers::px;
use crate::stage::outlines::group;
use crate::stage::service::{ValueState, ValueView};
use raftglass_raft::{Index, ServerId, ServerSet};

/// A part of the story of a restart.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Beat {
    PowerCut,
    Boot,
    /// The servers have yet to learn what is committed.
    Waiting,
    Replay,
    /// The servers have applied entries, and get the rest from the leader.
    CatchUp,
    Result,
    /// The servers cannot learn what is committed until the user acts.
    Blocked,
}

/// The view model of a beat.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BeatView {
    pub beat: Beat,
    /// The servers that the beat is about.
    pub servers: ServerSet,
    /// The labels that a replay goes through, each with the entry that leads to it.
    pub values: Vec<(Index, String)>,
    /// The position of the shown label in `values`.
    pub cursor: usize,
}

impl BeatView {
    /// Returns the entry that is being replayed.
    #[must_use]
    pub fn entry(&self) -> Option<(ServerId, Index)> {
        let (index, _) = self.values.get(self.cursor).filter(|_| self.cursor > 0)?;
        Some((self.servers.iter().next()?, *index))
    }

    /// Replaces the servers' values with those at the moment that the beat tells.
    pub fn retell(&self, values: &mut [ValueView]) {
        for value in values.iter_mut().filter(|value| self.servers.contains(value.server)) {
            if self.beat == Beat::PowerCut {
                value.state = ValueState::Empty;
            } else if let Some((_, label)) = self.values.get(self.cursor) {
                value.state =
                    if self.beat == Beat::Replay { ValueState::Replayed } else { ValueState::Rebuilding };
                value.label.clone_from(label);
            }
        }
    }

    /// Returns the marks on the ring. An empty circle covers a server without power.
    #[must_use]
    pub fn ring_marks(&self, ring: &Ring) -> Vec<Shape> {
        let (radius, rim) = (px(ring.radius), px(ring.radius + TIMER_GAP));
        let mark = |server: ServerId| {
            let shapes = match self.beat {
                Beat::PowerCut => vec![
                    Shape::circle("cover", rim + 4),
                    Shape::circle("no-power", radius),
                    Shape::words("", 0, 6, server.to_string()),
                ],
                Beat::Boot | Beat::Replay => vec![Shape::circle("beat-frame", rim + 5)],
                _ => return None,
            };
            Some(group("beat", *ring.servers.get(server.position())?, shapes))
        };
        self.servers.iter().filter_map(mark).collect()
    }
}
