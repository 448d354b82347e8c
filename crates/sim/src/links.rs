//! State of the directed links between servers: healthy, slow or cut.

use super::time::Span;
use raftglass_raft::{Message, ServerId, ServerSet};

/// The link directions that are cut or slow.
#[derive(Clone, Debug, Default)]
pub(super) struct Links {
    /// Directions of links that are cut. Sorted, and usually few.
    cut: Vec<Direction>,
    /// Directions of links that are slow, each with its additional latency. Sorted by direction.
    slow: Vec<(Direction, Span)>,
}

/// One direction of a link, as `(sender, receiver)`.
pub(super) type Direction = (ServerId, ServerId);

impl Links {
    pub(super) fn is_cut(&self, message: &Message) -> bool {
        self.cut.contains(&(message.from, message.to))
    }

    /// Returns the additional latency in one direction.
    pub(super) fn extra_latency(&self, direction: Direction) -> Span {
        self.slow.iter().find(|(slow, _)| *slow == direction).map_or(Span::NONE, |(_, extra)| *extra)
    }

    pub(super) fn cut(&self) -> &[Direction] {
        &self.cut
    }

    pub(super) fn slow(&self) -> &[(Direction, Span)] {
        &self.slow
    }

    /// Cuts or restores one direction. Returns whether its state changed.
    pub(super) fn set_cut(&mut self, direction: Direction, cut: bool) -> bool {
        match (self.cut.binary_search(&direction), cut) {
            (Err(index), true) => self.cut.insert(index, direction),
            (Ok(index), false) => drop(self.cut.remove(index)),
            _ => return false,
        }
        true
    }

    /// Cuts exactly the links between servers that share no group. Returns whether any link changed.
    pub(super) fn partition(&mut self, members: ServerSet, groups: &[ServerSet]) -> bool {
        let named = |server: ServerId| groups.iter().any(|group| group.contains(server));
        let others = members.iter().filter(|server| !named(*server)).collect();
        let together = |one: ServerId, other: ServerId| {
            let both = |group: &ServerSet| group.contains(one) && group.contains(other);
            groups.iter().any(both) || both(&others)
        };
        let directions = members.iter().flat_map(|from| members.iter().map(move |to| (from, to)));
        let cut: Vec<Direction> =
            directions.filter(|(from, to)| from != to && !together(*from, *to)).collect();
        let changed = cut != self.cut;
        self.cut = cut;
        changed
    }

    /// Restores all links. Returns `false` if none was cut or slow.
    pub(super) fn heal_all(&mut self) -> bool {
        let had_faults = !self.cut.is_empty() || !self.slow.is_empty();
        *self = Links::default();
        had_faults
    }

    /// Sets the additional latency in one direction. Returns whether it changed.
    pub(super) fn set_slow(&mut self, direction: Direction, extra: Span) -> bool {
        let index = self.slow.binary_search_by_key(&direction, |(direction, _)| *direction);
        match index {
            Ok(index) if extra == Span::NONE => drop(self.slow.remove(index)),
            Ok(index) => {
                let changed = self.slow.get(index).is_some_and(|(_, before)| *before != extra);
                self.slow.splice(index..=index, [(direction, extra)]);
                return changed;
            }
            Err(_) if extra == Span::NONE => return false,
            Err(index) => self.slow.insert(index, (direction, extra)),
        }
        true
    }
}
