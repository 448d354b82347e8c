//! Implements `DrivenCluster` for `Session`, so that scripts can drive the open run.

use super::{Refused, Session};
use raftglass_node::store::Storage;
use raftglass_script::script::{DrivenCluster, WhyFailed};
use raftglass_sim::{Action, Micros, World};

/// Pauses the script at an invariant violation, until [`Session::ignore_past_violations`] is called. Changes
/// are saved by [`Session::flush`].
impl<S: Storage> DrivenCluster for Session<S> {
    fn world(&self) -> &World {
        &self.world
    }

    fn act(&mut self, action: Action) -> Result<(), WhyFailed> {
        Session::act(self, action).map(drop).map_err(|refused| match refused {
            Refused::Action(error) => WhyFailed::Action(error),
            Refused::StorageFull => WhyFailed::NoRoom,
        })
    }

    fn step(&mut self) {
        self.world.step();
    }

    fn wait_until(&mut self, time: Micros) {
        self.world.wait_until(time);
    }

    fn must_pause(&self) -> bool {
        self.has_new_violations()
    }
}
