//! Link faults between Maelstrom nodes: delays, message loss, and one-way or two-way partitions.

use raftglass_raft::ServerId;
use raftglass_sim::{Generator, Micros, Span};

/// Message delay without a fault.
const NORMAL_DELAY: Span = Span::millis(1, 5);
/// Message delay on degraded links.
const DEGRADED_DELAY: Span = Span::millis(10, 120);
/// Range of the duration of a link fault. Many programs need up to 4 seconds to elect a new leader, which
/// must make progress before the old one returns.
const FAULT_DURATION: Span = Span::millis(3_500, 6_000);
/// Message loss on degraded links, in parts per million.
const LOSS_PPM: u32 = 200_000;

pub(super) struct Links {
    nodes: u8,
    /// Blocked links, as (sender, recipient).
    cut: Vec<(ServerId, ServerId)>,
    delay: Span,
    loss: u32,
    /// For each node, the number of its requests that got through since the last fault began, and the time of
    /// the latest.
    requests: Vec<(u64, Micros)>,
    /// Whether a node is isolated in both directions.
    has_isolated_node: bool,
    /// Number of link faults injected so far.
    fault_count: u64,
}

impl Links {
    pub(super) fn new(nodes: u8) -> Links {
        Links {
            nodes,
            cut: Vec::new(),
            delay: NORMAL_DELAY,
            loss: 0,
            requests: vec![(0, Micros::ZERO); usize::from(nodes)],
            has_isolated_node: false,
            fault_count: 0,
        }
    }

    /// Draws a message's delay, or returns `None` if the message is lost.
    pub(super) fn draw_delay(&self, from: ServerId, to: ServerId, rng: &mut Generator) -> Option<Micros> {
        let delay = rng.within(self.delay);
        let is_lost = rng.chance(self.loss) || self.cut.contains(&(from, to));
        (!is_lost).then_some(delay)
    }

    /// Records that a node sent a request that will be delivered.
    pub(super) fn record_request(&mut self, from: ServerId, now: Micros) {
        if let Some((count, last)) = self.requests.get_mut(from.position()) {
            (*count, *last) = (*count + 1, now);
        }
    }

    /// Returns whether no node is isolated and no request between nodes got through since `time`.
    pub(super) fn is_idle_since(&self, time: Micros) -> bool {
        !self.has_isolated_node && self.requests.iter().all(|(_, last)| *last < time)
    }

    /// Removes all faults and resets the request counts.
    pub(super) fn heal(&mut self) {
        self.requests.iter_mut().for_each(|(count, _)| *count = 0);
        (self.cut, self.has_isolated_node, self.delay, self.loss) = (Vec::new(), false, NORMAL_DELAY, 0);
    }

    /// Replaces the current fault with a new one, and returns its duration.
    ///
    /// Faults usually target the presumed leader, which is the node that sent the most requests. Every other
    /// fault, starting with the first, isolates it, so that it must not serve clients. `isolate_leader`
    /// forces such a fault.
    pub(super) fn next_fault(&mut self, isolate_leader: bool, rng: &mut Generator) -> Micros {
        let all: Vec<ServerId> = (1..=self.nodes).filter_map(ServerId::new).collect();
        let leader = all
            .iter()
            .copied()
            .max_by_key(|node| self.requests.get(node.position()).map(|(count, _)| *count));
        self.heal();
        let any = all.get(rng.below(all.len() as u64) as usize).copied();
        let isolate_leader = isolate_leader || self.fault_count.is_multiple_of(2);
        self.fault_count += 1;
        let target = leader.filter(|_| isolate_leader || rng.below(4) > 0).or(any);
        let others = || all.iter().copied().filter(|other| Some(*other) != target);
        let both = |other| target.into_iter().flat_map(move |target| [(target, other), (other, target)]);
        match if isolate_leader { 0 } else { rng.below(4) } {
            // Isolate the node.
            0 => (self.cut, self.has_isolated_node) = (others().flat_map(both).collect(), true),
            // Block its outgoing messages.
            1 => self.cut = others().filter_map(|other| Some((target?, other))).collect(),
            // Block its incoming messages.
            2 => self.cut = others().filter_map(|other| Some((other, target?))).collect(),
            _ => (self.delay, self.loss) = (DEGRADED_DELAY, LOSS_PPM),
        }
        rng.within(FAULT_DURATION)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_other_fault_isolates_the_leader() {
        let mut rng = Generator::new(1, b"faults", 0);
        let mut links = Links::new(3);
        let all: Vec<ServerId> = (1..=3).filter_map(ServerId::new).collect();
        for _ in 0..10 {
            for leader in &all {
                links.record_request(*leader, Micros::ZERO);
                links.next_fault(false, &mut rng);
                for (from, to) in all.iter().flat_map(|from| all.iter().map(move |to| (*from, *to))) {
                    let is_cut = from != to && (from == *leader || to == *leader);
                    assert_eq!(links.draw_delay(from, to, &mut rng).is_none(), is_cut, "{from:?} to {to:?}");
                }
                links.next_fault(false, &mut rng);
            }
        }
    }
}
