//! View models of the network links between servers, and the actions that cut, slow down and heal them.

use raftglass_raft::ServerId;
use raftglass_sim::{Action, Span, World};
use raftglass_text as text;

/// The state of one direction of a network link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkState {
    /// Healthy: messages arrive, apart from random loss.
    Whole,
    /// Messages arrive with this extra latency.
    Slow(Span),
    Cut,
    /// One end of the link is disconnected, so no message arrives.
    Apart,
}

/// The default extra latency of a slow link.
pub const SLOW: Span = Span::millis(50, 100);

impl LinkState {
    #[must_use]
    pub fn of(world: &World, from: ServerId, to: ServerId) -> LinkState {
        let disconnected = world.disconnected();
        match world.extra_latency(from, to) {
            _ if world.cut(from, to) => LinkState::Cut,
            _ if disconnected.contains(from) || disconnected.contains(to) => LinkState::Apart,
            Span::NONE => LinkState::Whole,
            extra => LinkState::Slow(extra),
        }
    }

    /// Returns the state as a sentence, for tooltips and accessible names.
    #[must_use]
    pub fn description(self, from: ServerId, to: ServerId) -> String {
        let state = match self {
            LinkState::Whole => text::WHOLE.to_string(),
            LinkState::Cut => text::CUT.to_string(),
            LinkState::Apart => text::CUT_OFF.to_string(),
            LinkState::Slow(extra) => text::slow_direction(extra),
        };
        text::link_direction_state(from, to, &state)
    }

    /// Returns the actions that heal this direction: none if it is healthy or an end is disconnected.
    #[must_use]
    pub fn healed(self, from: ServerId, to: ServerId) -> Vec<Action> {
        match self {
            LinkState::Slow(_) | LinkState::Cut => vec![Action::Heal { from, to }],
            LinkState::Whole | LinkState::Apart => Vec::new(),
        }
    }

    /// Returns the actions that cut this direction: none if it is already cut.
    #[must_use]
    pub fn cut(self, from: ServerId, to: ServerId) -> Vec<Action> {
        if self == LinkState::Cut { Vec::new() } else { vec![Action::Cut { from, to }] }
    }

    /// Returns the actions that make this direction slow, healing it first if it is cut.
    #[must_use]
    pub fn slowed(self, from: ServerId, to: ServerId) -> Vec<Action> {
        let slow = Action::SlowLink { from, to, extra: SLOW };
        match self {
            LinkState::Slow(_) => Vec::new(),
            LinkState::Cut => vec![Action::Heal { from, to }, slow],
            LinkState::Whole | LinkState::Apart => vec![slow],
        }
    }

    /// Returns the actions for a click, which cycles through healthy, cut and slow.
    #[must_use]
    pub fn next(self, from: ServerId, to: ServerId) -> Vec<Action> {
        match self {
            LinkState::Whole | LinkState::Apart => self.cut(from, to),
            LinkState::Cut => self.slowed(from, to),
            LinkState::Slow(_) => self.healed(from, to),
        }
    }

    /// Returns the CSS class for the state.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            LinkState::Whole => "whole",
            LinkState::Slow(_) => "slow",
            LinkState::Cut => "cut",
            LinkState::Apart => "apart",
        }
    }
}

/// The state of both directions of a network link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LinkView {
    /// The server with the lower number.
    pub one: ServerId,
    pub other: ServerId,
    /// State of the direction from `one` to `other`.
    pub there: LinkState,
    /// State of the direction from `other` to `one`.
    pub back: LinkState,
}

impl LinkView {
    /// Returns the link between two servers, given in either order.
    #[must_use]
    pub fn between(world: &World, one: ServerId, other: ServerId) -> LinkView {
        let (one, other) = (one.min(other), one.max(other));
        let (there, back) = (LinkState::of(world, one, other), LinkState::of(world, other, one));
        LinkView { one, other, there, back }
    }

    #[must_use]
    pub fn all(world: &World) -> Vec<LinkView> {
        let members = world.members();
        let pairs = members
            .iter()
            .flat_map(|one| members.iter().filter(move |other| one < *other).map(move |other| (one, other)));
        pairs.map(|(one, other)| LinkView::between(world, one, other)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::test_fixture::id;
    use raftglass_sim::Setup;

    #[test]
    fn clicks_cycle_through_cut_slow_and_healthy() {
        let mut world = World::new(Setup::new(1, 3)).expect("a usual setup");
        let (from, to) = (id(1), id(3));
        let mut seen = Vec::new();
        for _ in 0..3 {
            let state = LinkState::of(&world, from, to);
            for action in state.next(from, to) {
                world.act(action).expect("possible");
            }
            seen.push(LinkState::of(&world, from, to));
            assert_eq!(
                LinkState::of(&world, to, from),
                LinkState::Whole,
                "the other direction is unaffected"
            );
        }
        assert_eq!(seen, [LinkState::Cut, LinkState::Slow(SLOW), LinkState::Whole]);
    }

    #[test]
    fn every_pair_of_servers_has_a_link() {
        let mut world = World::new(Setup::new(1, 5)).expect("a usual setup");
        assert_eq!(LinkView::all(&world).len(), 10);
        world.act(Action::Disconnect { server: id(2) }).expect("possible");
        let disconnected = LinkView::all(&world).iter().filter(|link| link.there == LinkState::Apart).count();
        assert_eq!(disconnected, 4);
        let link = LinkView::between(&world, id(4), id(2));
        assert_eq!((link.one, link.other, link.back), (id(2), id(4), LinkState::Apart));
    }
}
