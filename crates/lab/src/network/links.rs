//! Message loss, delays and traffic counters, modeled on MIT's `labrpc.go`.

use raftglass_sim::{Generator, Micros, Span};

/// Random delay of every message. It models goroutine scheduling: in MIT's lab each call is a goroutine, and
/// their order is undefined.
const SCHEDULING_JITTER: Span = Span { min: Micros::ZERO, max: Micros(100) };
/// Exclusive upper bound of a request's delay on an unreliable network, in milliseconds.
const MAX_REQUEST_DELAY_MS: u64 = 27;
/// Loss rate of requests, and of replies, on an unreliable network, in parts per million.
const LOSS_PPM: u32 = 100_000;
/// Share of the replies, out of 900, that are delayed by 200 ms to 2.2 s while long reordering is on.
const LATE_REPLIES_PER_900: u64 = 600;

/// Decides the loss and delay of each message, and counts traffic.
pub(crate) struct Network {
    rng: Generator,
    pub(crate) reliable: bool,
    pub(crate) long_reordering: bool,
    /// Number of requests sent, including undelivered ones. MIT's tests print this after "Passed".
    pub(crate) sent: u64,
    /// Number of requests delivered to a running, connected server. The tests' limits apply to this count.
    pub(crate) rpcs: u64,
    /// Total size in bytes of all requests sent and all replies delivered.
    pub(crate) bytes: u64,
}

impl Network {
    pub(crate) fn new(seed: u64, reliable: bool) -> Network {
        let rng = Generator::new(seed, b"labrpc", 0);
        Network { rng, reliable, long_reordering: false, sent: 0, rpcs: 0, bytes: 0 }
    }

    /// Draws a request's delay, or returns `None` if the request is lost.
    pub(crate) fn request_delay(&mut self) -> Option<Micros> {
        let jitter = self.rng.within(SCHEDULING_JITTER);
        if self.reliable {
            return Some(jitter);
        }
        let delay = Micros::from_millis(self.rng.below(MAX_REQUEST_DELAY_MS));
        (!self.rng.chance(LOSS_PPM)).then(|| jitter.plus(delay))
    }

    /// Draws a reply's delay, or returns `None` if the reply is lost.
    pub(crate) fn reply_delay(&mut self) -> Option<Micros> {
        let jitter = self.rng.within(SCHEDULING_JITTER);
        if !self.reliable && self.rng.chance(LOSS_PPM) {
            return None;
        }
        if self.long_reordering && self.rng.below(900) < LATE_REPLIES_PER_900 {
            let bound = 1 + self.rng.below(2000);
            return Some(jitter.plus(Micros::from_millis(200 + self.rng.below(bound))));
        }
        Some(jitter)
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
            assert!(network.request_delay().is_some_and(|delay| delay <= Micros(100)));
            assert!(network.reply_delay().is_some_and(|delay| delay <= Micros(100)));
        }
    }

    #[test]
    fn an_unreliable_network_loses_a_tenth_each_way_and_delays_requests() {
        let mut network = Network::new(1, false);
        let requests: Vec<Micros> = (0..DRAWS).filter_map(|_| network.request_delay()).collect();
        assert_about(requests.len(), DRAWS * 9 / 10);
        let longest = requests.iter().max().expect("some requests are delivered");
        assert!((26_000..=26_100).contains(&longest.0), "{longest}");
        let delay: u64 = requests.iter().map(|delay| delay.0).sum::<u64>() / requests.len() as u64;
        assert_about(delay as usize, 13_050);
        let replies: Vec<Micros> = (0..DRAWS).filter_map(|_| network.reply_delay()).collect();
        assert_about(replies.len(), DRAWS * 9 / 10);
        assert!(replies.iter().all(|delay| *delay <= Micros(100)));
    }

    #[test]
    fn with_long_reordering_two_replies_of_three_are_late() {
        let mut network = Network::new(1, true);
        network.long_reordering = true;
        let mut late: Vec<Micros> = (0..DRAWS).filter_map(|_| network.reply_delay()).collect();
        late.retain(|delay| *delay > Micros(100));
        assert_about(late.len(), DRAWS * 2 / 3);
        assert!(late.iter().all(|delay| (200_000..2_200_000).contains(&delay.0)));
        let mean: u64 = late.iter().map(|delay| delay.0).sum::<u64>() / late.len() as u64;
        assert_about(mean as usize, 700_000);
    }

    /// Asserts that `found` is within 2% of `expected`.
    fn assert_about(found: usize, expected: usize) {
        assert!(found.abs_diff(expected) * 50 <= expected, "{found}, where about {expected} was expected");
    }
}
