//! The `DrivenCluster` trait, through which a script drives a simulated cluster.

use super::failure::WhyFailed;
use raftglass_sim::{Action, Micros, World};

/// A target that a script can drive: a simulated cluster, or a wrapper that owns one.
pub trait DrivenCluster {
    /// Returns the simulated cluster.
    fn world(&self) -> &World;

    /// Applies an action to the cluster.
    ///
    /// # Errors
    /// Returns the reason if the action is rejected. The cluster is then unchanged.
    fn act(&mut self, action: Action) -> Result<(), WhyFailed>;

    /// Processes the next event, if there is one.
    fn step(&mut self);

    /// Advances the clock to the virtual time `time`. No event may be due before it.
    fn wait_until(&mut self, time: Micros);

    /// Returns whether playback must pause until the user acknowledges a violated invariant. Default:
    /// `false`.
    fn must_pause(&self) -> bool {
        false
    }
}

impl DrivenCluster for World {
    fn world(&self) -> &World {
        self
    }

    fn act(&mut self, action: Action) -> Result<(), WhyFailed> {
        World::act(self, action).map(drop).map_err(WhyFailed::Action)
    }

    fn step(&mut self) {
        World::step(self);
    }

    fn wait_until(&mut self, time: Micros) {
        World::wait_until(self, time);
    }
}
