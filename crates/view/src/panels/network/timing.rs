//! Warnings for settings that violate Raft's timing requirement, `broadcastTime ≪ electionTimeout ≪ MTBF`
//! (§5.6).

use raftglass_sim::{Dials, Micros};

/// A warning that the settings prevent a leader from being elected or from keeping its role. The most severe
/// variants sort first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TimingWarning {
    /// The network loses every message.
    NothingArrives,
    /// Votes always arrive after the candidate's election timeout has expired.
    NoElection(TimeoutConflict),
    /// Even the longest election timeout expires between two heartbeats.
    NoLeaderLasts(TimeoutConflict),
    /// Votes may arrive after the candidate's election timeout has expired.
    ElectionsRepeat(TimeoutConflict),
    /// The shortest election timeout may expire between two heartbeats.
    LeadersDeposed(TimeoutConflict),
    /// All servers time out together, and each votes for itself (§5.2).
    VotesSplit {
        /// Width of the election timeout range.
        range: Micros,
        /// The longest time from a candidate's timeout until its request arrives.
        request: Micros,
    },
    /// A follower occasionally misses all heartbeats within its election timeout.
    HeartbeatsLost {
        /// Minimum number of consecutive heartbeats that must be lost.
        in_a_row: u32,
        /// Mean time until any follower misses that many heartbeats.
        every: Micros,
    },
}

/// A duration, and the election timeout that it should stay well below.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct TimeoutConflict {
    /// The worst-case duration of an election, or of the gap between two heartbeats.
    pub takes: Micros,
    /// The longest election timeout if the warning is fatal, otherwise the shortest.
    pub timeout: Micros,
}

impl TimingWarning {
    /// Returns whether a stable leader is impossible, not just unlikely.
    #[must_use]
    pub fn is_fatal(self) -> bool {
        matches!(
            self,
            TimingWarning::NothingArrives | TimingWarning::NoElection(_) | TimingWarning::NoLeaderLasts(_)
        )
    }
}

/// Lost heartbeats cause a warning if the mean time between the elections that they trigger is below this: 30
/// s, in microseconds.
const MIN_ELECTION_INTERVAL_MICROS: f64 = 30_000_000.0;

/// Returns the timing warnings for the network, timer and disk settings, most severe first. A single server
/// has none.
#[must_use]
pub fn hints(dials: &Dials, servers: usize) -> Vec<TimingWarning> {
    if servers < 2 {
        return Vec::new();
    }
    if dials.loss_ppm >= MILLION {
        return vec![TimingWarning::NothingArrives];
    }
    let mut warnings: Vec<TimingWarning> = [
        check_election_time(dials),
        check_heartbeat_interval(dials),
        check_timeout_range(dials),
        check_heartbeat_loss(dials, servers),
    ]
    .into_iter()
    .flatten()
    .collect();
    warnings.sort_unstable();
    warnings
}

/// A loss of 100 %, in parts per million.
const MILLION: u32 = 1_000_000;

/// Returns the maximum time from a candidate's timeout until its votes arrive: a round trip and two disk
/// writes, since the candidate's term and vote and then each voter's vote must be durable before they are
/// sent.
#[must_use]
pub fn time_to_elect(dials: &Dials) -> Micros {
    Micros(2 * (dials.disk.max.0 + dials.latency.max.0))
}

/// Returns the maximum time between the arrivals of two consecutive heartbeats: the heartbeat interval plus
/// the network's jitter.
#[must_use]
pub fn between_heartbeats(dials: &Dials) -> Micros {
    dials.heartbeat.plus(jitter(dials))
}

fn jitter(dials: &Dials) -> Micros {
    dials.latency.max.since(dials.latency.min)
}

fn check_election_time(dials: &Dials) -> Option<TimingWarning> {
    let quickest = Micros(2 * (dials.disk.min.0 + dials.latency.min.0));
    let (takes, timeout) = (time_to_elect(dials), dials.election_timeout);
    if quickest >= timeout.max {
        Some(TimingWarning::NoElection(TimeoutConflict { takes, timeout: timeout.max }))
    } else {
        (takes >= timeout.min)
            .then_some(TimingWarning::ElectionsRepeat(TimeoutConflict { takes, timeout: timeout.min }))
    }
}

fn check_heartbeat_interval(dials: &Dials) -> Option<TimingWarning> {
    let (takes, timeout) = (between_heartbeats(dials), dials.election_timeout);
    if dials.heartbeat >= timeout.max {
        Some(TimingWarning::NoLeaderLasts(TimeoutConflict { takes, timeout: timeout.max }))
    } else {
        (takes >= timeout.min)
            .then_some(TimingWarning::LeadersDeposed(TimeoutConflict { takes, timeout: timeout.min }))
    }
}

fn check_timeout_range(dials: &Dials) -> Option<TimingWarning> {
    let range = dials.election_timeout.max.since(dials.election_timeout.min);
    let request = dials.disk.max.plus(dials.latency.max);
    (range < request).then_some(TimingWarning::VotesSplit { range, request })
}

/// Returns a warning if lost heartbeats trigger elections too often.
///
/// A follower starts an election if it loses all k heartbeats within its timeout. With a loss probability p,
/// that follows one heartbeat in 1/((1 − p) pᵏ). k depends on the timeout, which is uniformly distributed.
fn check_heartbeat_loss(dials: &Dials, servers: usize) -> Option<TimingWarning> {
    let loss = f64::from(dials.loss_ppm) / f64::from(MILLION);
    let timeout = dials.election_timeout;
    let heartbeats_within =
        |micros: u64| u32::try_from(micros / dials.heartbeat.0.max(1)).unwrap_or(u32::MAX).max(1);
    let sample = |part: u64| timeout.min.0 + timeout.max.since(timeout.min).0 * part / SAMPLES;
    let missed: f64 = (0..SAMPLES).map(|part| loss.powf(f64::from(heartbeats_within(sample(part))))).sum();
    // At most nine servers: the casts are exact.
    let followers = servers.saturating_sub(1) as f64;
    let every = dials.heartbeat.0 as f64 * SAMPLES as f64 / (missed * (1.0 - loss) * followers);
    // `every` is below 30 s in microseconds here, so it fits in a u64.
    let warning = || TimingWarning::HeartbeatsLost {
        in_a_row: heartbeats_within(timeout.min.0),
        every: Micros(every as u64),
    };
    (every < MIN_ELECTION_INTERVAL_MICROS).then(warning)
}

/// Number of evenly spaced samples that approximate the distribution of election timeouts.
const SAMPLES: u64 = 16;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::views::latest_term;
    use raftglass_sim::{Setup, Span, World};

    fn dials(change: impl FnOnce(&mut Dials)) -> Dials {
        let mut dials = Dials::default();
        change(&mut dials);
        dials
    }

    /// Returns the latest term after ten seconds of virtual time with these settings, averaged over ten
    /// seeds.
    fn mean_terms(dials: &Dials) -> f64 {
        let terms = (1..=10).map(|seed| {
            let mut world = World::new(Setup { dials: dials.clone(), ..Setup::new(seed, 5) })
                .expect("dials within bounds");
            world.advance_to(Micros::from_millis(10_000));
            latest_term(&world).0
        });
        terms.sum::<u64>() as f64 / 10.0
    }

    #[test]
    fn good_settings_have_no_warning_and_keep_their_leader() {
        for good in [
            Dials::default(),
            dials(|dials| dials.latency = Span::millis(0, 0)),
            dials(|dials| dials.loss_ppm = 10_000),
            dials(|dials| dials.latency = Span::millis(40, 60)),
        ] {
            assert_eq!(hints(&good, 5), [], "{good:?}");
            assert!(mean_terms(&good) < 2.0, "{good:?} take {} terms", mean_terms(&good));
        }
    }

    #[test]
    fn bad_settings_have_a_warning_and_lose_their_leader() {
        let worst = |dials: &Dials| hints(dials, 5).first().copied();
        let slow_heartbeat = dials(|dials| dials.heartbeat = Micros::from_millis(400));
        let conflict = |takes, timeout| TimeoutConflict {
            takes: Micros::from_millis(takes),
            timeout: Micros::from_millis(timeout),
        };
        assert_eq!(worst(&slow_heartbeat), Some(TimingWarning::NoLeaderLasts(conflict(410, 300))));
        assert!(mean_terms(&slow_heartbeat) > 20.0, "{}", mean_terms(&slow_heartbeat));

        let marginal = dials(|dials| dials.heartbeat = Micros::from_millis(180));
        assert_eq!(worst(&marginal), Some(TimingWarning::LeadersDeposed(conflict(190, 150))));
        assert!(mean_terms(&marginal) > 5.0, "{}", mean_terms(&marginal));

        let high_latency = dials(|dials| dials.latency = Span::millis(200, 220));
        assert_eq!(worst(&high_latency), Some(TimingWarning::NoElection(conflict(450, 300))));
        assert!(mean_terms(&high_latency) > 20.0, "{}", mean_terms(&high_latency));

        let slow_disk = dials(|dials| dials.disk = Span::millis(60, 100));
        assert_eq!(worst(&slow_disk), Some(TimingWarning::ElectionsRepeat(conflict(230, 150))));
        let total_loss = dials(|dials| dials.loss_ppm = 1_000_000);
        assert_eq!(worst(&total_loss), Some(TimingWarning::NothingArrives));
    }

    #[test]
    fn equal_timeouts_split_the_vote() {
        let fixed_timeout = dials(|dials| dials.election_timeout = Span::millis(150, 150));
        let request = Micros::from_millis(20);
        assert_eq!(hints(&fixed_timeout, 5), [TimingWarning::VotesSplit { range: Micros::ZERO, request }]);
        assert!(mean_terms(&fixed_timeout) > 5.0, "{}", mean_terms(&fixed_timeout));
    }

    #[test]
    fn predicted_heartbeat_loss_matches_simulation() {
        for loss_ppm in [300_000, 500_000] {
            let lossy = dials(|dials| dials.loss_ppm = loss_ppm);
            let [TimingWarning::HeartbeatsLost { in_a_row: found, every }] = hints(&lossy, 5)[..] else {
                panic!("{:?}", hints(&lossy, 5))
            };
            assert_eq!(found, 3);
            let expected = 10_000_000.0 / every.0 as f64;
            let found = mean_terms(&lossy);
            assert!((0.2..5.0).contains(&(found / expected)), "{found} terms, not {expected}");
        }
    }

    #[test]
    fn single_server_has_no_warnings() {
        assert_eq!(hints(&dials(|dials| dials.heartbeat = Micros::from_millis(900)), 1), []);
    }
}
