//! Replays a branch and samples its running digest at evenly spaced events.

use super::shared_run::SharedBranch;
use raftglass_sim::{ENGINE, Place, Record, Replay, ReplayError, Setup, World};

/// Maximum number of intermediate checksums stored with an exported branch.
const MAX_CHECKS: u64 = 15;
/// Minimum number of simulation events per intermediate checksum.
const EVENTS_PER_CHECK: u64 = 20;

/// A replay of a branch that computes intermediate checksums.
#[derive(Debug)]
pub(super) struct CheckedReplay {
    replay: Replay,
    end: Place,
    /// Event counts at which to compute a checksum, in ascending order.
    sample_at: Vec<u64>,
    /// Checksums computed so far, each with its position in the run.
    samples: Vec<(u16, Place)>,
}

impl CheckedReplay {
    /// Starts a replay to the end of `branch` that computes `checks` checksums. Records of other engine
    /// versions are replayed with the current one.
    pub(super) fn new(branch: &SharedBranch, checks: usize) -> Result<CheckedReplay, ReplayError> {
        let record = &branch.record;
        let replay = if record.setup().engine == ENGINE {
            Replay::new(record.clone(), branch.end)?
        } else {
            let setup = Setup { engine: ENGINE, ..record.setup().clone() };
            Replay::new(Record::new(setup, record.actions().iter().cloned().collect()), branch.end)?
        };
        Ok(CheckedReplay {
            replay,
            end: branch.end,
            sample_at: sample_points(branch.end.events, checks as u64),
            samples: Vec::new(),
        })
    }

    /// Returns the number of checksums to store for a branch with `events` events.
    pub(super) fn check_count(events: u64) -> usize {
        // The value is at most 15, so the cast is lossless.
        (events / EVENTS_PER_CHECK).min(MAX_CHECKS) as usize
    }

    /// Replays at most `max_events` events. Returns `true` at the end of the branch.
    pub(super) fn advance(&mut self, max_events: u64) -> Result<bool, ReplayError> {
        let mut remaining = max_events;
        loop {
            let before = self.replay.world().events();
            let next = self.sample_at.get(self.samples.len()).copied();
            let until_sample = next.map_or(u64::MAX, |next| next.saturating_sub(before));
            if self.replay.advance(until_sample.min(remaining))? {
                return Ok(true);
            }
            let world = self.replay.world();
            remaining -= world.events() - before;
            if next == Some(world.events()) {
                self.samples.push((short_digest(world), Place::of(world)));
            } else {
                return Ok(false);
            }
        }
    }

    /// Returns the number of events replayed and the total.
    pub(super) fn progress(&self) -> (u64, u64) {
        (self.replay.world().events(), self.end.events)
    }

    pub(super) fn world(&self) -> &World {
        self.replay.world()
    }

    pub(super) fn samples(&self) -> &[(u16, Place)] {
        &self.samples
    }

    pub(super) fn into_world(self) -> World {
        self.replay.into_world()
    }
}

/// Returns `checks` event counts, evenly spaced between 0 and `events`.
fn sample_points(events: u64, checks: u64) -> Vec<u64> {
    let point = |number| u128::from(events) * u128::from(number) / u128::from(checks + 1);
    // The cast is lossless: `number` is at most `checks`, so the result is at most `events`.
    (1..=checks).map(|number| point(number) as u64).collect()
}

/// Returns the low 16 bits of the running digest (the hash of all events and actions so far).
fn short_digest(world: &World) -> u16 {
    (world.running_digest().0 & 0xffff) as u16
}
