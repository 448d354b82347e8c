//! The links between nodes: late, lossy, cut, or cut in one direction.

use raftglass_raft::ServerId;
use raftglass_sim::{Generator, Micros, Span};

/// How long a message takes while nothing is wrong.
const HEALTHY: Span = Span::millis(1, 5);
/// While links are slow.
const SLOW: Span = Span::millis(10, 120);
/// How long a fault lasts: many programs need up to 4 seconds for a new leader, who has to do something before the old one is back.
const LASTS: Span = Span::millis(3_500, 6_000);
/// Losses in a million messages, while links are bad.
const LOSS: u32 = 200_000;

pub(super) struct Links {
    nodes: u8,
    /// From whom nobody can reach whom.
    cut: Vec<(ServerId, ServerId)>,
    delay: Span,
    loss: u32,
    /// How many requests of each node have got through since the last fault, and when it has sent the last one.
    asked: Vec<(u64, Micros)>,
    /// Whether a node is by itself.
    is_one_alone: bool,
    /// How many faults there were.
    faults: u64,
}

impl Links {
    pub(super) fn new(nodes: u8) -> Links {
        Links {
            nodes,
            cut: Vec::new(),
            delay: HEALTHY,
            loss: 0,
            asked: vec![(0, Micros::ZERO); usize::from(nodes)],
            is_one_alone: false,
            faults: 0,
        }
    }

    /// How long a message takes; `None` for one that is lost.
    pub(super) fn way(&self, from: ServerId, to: ServerId, chance: &mut Generator) -> Option<Micros> {
        let way = chance.within(self.delay);
        let is_lost = chance.chance(self.loss) || self.cut.contains(&(from, to));
        (!is_lost).then_some(way)
    }

    /// A node has sent another one a request that gets through.
    pub(super) fn asks(&mut self, from: ServerId, now: Micros) {
        if let Some((asked, last)) = self.asked.get_mut(from.position()) {
            (*asked, *last) = (*asked + 1, now);
        }
    }

    /// Whether no node has asked another one anything since then, though none is by itself.
    pub(super) fn are_silent_since(&self, time: Micros) -> bool {
        !self.is_one_alone && self.asked.iter().all(|(_, last)| *last < time)
    }

    /// All links work.
    pub(super) fn heal(&mut self) {
        self.asked.iter_mut().for_each(|(asked, _)| *asked = 0);
        (self.cut, self.is_one_alone, self.delay, self.loss) = (Vec::new(), false, HEALTHY, 0);
    }

    /// Another fault instead of the one before, mostly of the node that leads: it asks most. Every other one, from the first on, leaves it by
    /// itself, where it must not do anything for clients; the others can be asked to. Returns how long it lasts.
    pub(super) fn disturb(&mut self, by_itself: bool, chance: &mut Generator) -> Micros {
        let all: Vec<ServerId> = (1..=self.nodes).filter_map(ServerId::new).collect();
        let leader =
            all.iter().copied().max_by_key(|node| self.asked.get(node.position()).map(|(asked, _)| *asked));
        self.heal();
        let any = all.get(chance.below(all.len() as u64) as usize).copied();
        let by_itself = by_itself || self.faults.is_multiple_of(2);
        self.faults += 1;
        let one = leader.filter(|_| by_itself || chance.below(4) > 0).or(any);
        let others = || all.iter().copied().filter(|other| Some(*other) != one);
        let both = |other| one.into_iter().flat_map(move |one| [(one, other), (other, one)]);
        match if by_itself { 0 } else { chance.below(4) } {
            // By itself.
            0 => (self.cut, self.is_one_alone) = (others().flat_map(both).collect(), true),
            // It hears the others, but none of them hears it.
            1 => self.cut = others().filter_map(|other| Some((one?, other))).collect(),
            // It is heard, but hears nobody.
            2 => self.cut = others().filter_map(|other| Some((other, one?))).collect(),
            _ => (self.delay, self.loss) = (SLOW, LOSS),
        }
        chance.within(LASTS)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_other_fault_leaves_the_node_that_leads_by_itself() {
        let mut chance = Generator::new(1, b"faults", 0);
        let mut links = Links::new(3);
        let all: Vec<ServerId> = (1..=3).filter_map(ServerId::new).collect();
        for _ in 0..10 {
            for leader in &all {
                links.asks(*leader, Micros::ZERO);
                links.disturb(false, &mut chance);
                for (from, to) in all.iter().flat_map(|from| all.iter().map(move |to| (*from, *to))) {
                    let is_cut = from != to && (from == *leader || to == *leader);
                    assert_eq!(links.way(from, to, &mut chance).is_none(), is_cut, "{from:?} to {to:?}");
                }
                links.disturb(false, &mut chance);
            }
        }
    }
}
