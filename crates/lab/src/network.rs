//! The network's faults and counts, as `labrpc.go` has them.

use raftglass_sim::{Generator, Micros, Span};

/// A call is a goroutine of its own in the lab, and so is its reply: which of several runs first is open. Here each
/// way takes up to a tenth of a millisecond more.
const SCHEDULING: Span = Span { min: Micros::ZERO, max: Micros(100) };
/// On an unreliable network, how long a request takes.
const SHORT_DELAY: u64 = 27;
/// On an unreliable network, how many requests in a million are lost, and of the replies to the others as many again.
const LOSS: u32 = 100_000;
/// With long reordering, how many replies of 900 are late.
const LATE: u64 = 600;

/// Which messages are lost and how long the others take, and what the lab counts.
pub(super) struct Network {
    chance: Generator,
    pub(super) reliable: bool,
    pub(super) long_reordering: bool,
    /// Requests sent, also to nobody: what the lab prints behind "Passed".
    pub(super) sent: u64,
    /// Requests handed to a server that runs and is connected: what the lab's limits are about.
    pub(super) rpcs: u64,
    /// All requests sent, also to nobody, and all replies that arrived.
    pub(super) bytes: u64,
}

impl Network {
    pub(super) fn new(seed: u64, reliable: bool) -> Network {
        let chance = Generator::new(seed, b"labrpc", 0);
        Network { chance, reliable, long_reordering: false, sent: 0, rpcs: 0, bytes: 0 }
    }

    /// How long a request takes to its server; `None` for one that is lost.
    pub(super) fn request(&mut self) -> Option<Micros> {
        let way = self.chance.within(SCHEDULING);
        if self.reliable {
            return Some(way);
        }
        let delay = Micros::from_millis(self.chance.below(SHORT_DELAY));
        (!self.chance.chance(LOSS)).then(|| way.plus(delay))
    }

    /// How long a reply takes; `None` for one that is lost.
    pub(super) fn reply(&mut self) -> Option<Micros> {
        let way = self.chance.within(SCHEDULING);
        if !self.reliable && self.chance.chance(LOSS) {
            return None;
        }
        if self.long_reordering && self.chance.below(900) < LATE {
            let most = 1 + self.chance.below(2000);
            return Some(way.plus(Micros::from_millis(200 + self.chance.below(most))));
        }
        Some(way)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DRAWS: usize = 100_000;

    #[test]
    fn a_reliable_network_loses_nothing_and_takes_no_time() {
        let mut network = Network::new(1, true);
        for _ in 0..DRAWS {
            assert!(network.request().is_some_and(|delay| delay <= Micros(100)));
            assert!(network.reply().is_some_and(|delay| delay <= Micros(100)));
        }
    }

    #[test]
    fn an_unreliable_network_loses_a_tenth_each_way_and_delays_requests() {
        let mut network = Network::new(1, false);
        let requests: Vec<Micros> = (0..DRAWS).filter_map(|_| network.request()).collect();
        assert_about(requests.len(), DRAWS * 9 / 10);
        let longest = requests.iter().max().expect("some get through");
        assert!((26_000..=26_100).contains(&longest.0), "{longest}");
        let delay: u64 = requests.iter().map(|delay| delay.0).sum::<u64>() / requests.len() as u64;
        assert_about(delay as usize, 13_050);
        let replies: Vec<Micros> = (0..DRAWS).filter_map(|_| network.reply()).collect();
        assert_about(replies.len(), DRAWS * 9 / 10);
        assert!(replies.iter().all(|delay| *delay <= Micros(100)));
    }

    #[test]
    fn with_long_reordering_two_replies_of_three_are_late() {
        let mut network = Network::new(1, true);
        network.long_reordering = true;
        let mut late: Vec<Micros> = (0..DRAWS).filter_map(|_| network.reply()).collect();
        late.retain(|delay| *delay > Micros(100));
        assert_about(late.len(), DRAWS * 2 / 3);
        assert!(late.iter().all(|delay| (200_000..2_200_000).contains(&delay.0)));
        let mean: u64 = late.iter().map(|delay| delay.0).sum::<u64>() / late.len() as u64;
        assert_about(mean as usize, 700_000);
    }

    /// Within two in a hundred.
    fn assert_about(found: usize, expected: usize) {
        assert!(found.abs_diff(expected) * 50 <= expected, "{found}, where about {expected} was expected");
    }
}
