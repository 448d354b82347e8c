//! Injects random faults into the open run.
//!
//! Each fault is recorded as an action, at a virtual time determined by the fault generator's seed. The
//! outcome is therefore independent of frame rate and speed, and the record replays without the generator.

use super::Session;
use raftglass_node::store::Storage;
use raftglass_sim::Micros;
use raftglass_sim::chaos::FaultInjector;

impl<S: Storage> Session<S> {
    /// Advances the simulation by `wall_ms` milliseconds of wall time, at a speed given in millionths of real
    /// time, and injects the random faults that become due. Pauses at an invariant violation.
    pub fn advance_with(&mut self, faults: &mut FaultInjector, wall_ms: f64, speed_millionths: u32) {
        let elapsed = self.pace.pass(wall_ms, speed_millionths);
        let end = self.now().plus(elapsed);
        while !self.has_new_violations() && faults.due() <= end {
            self.pass_until(faults.due());
            if !self.has_new_violations() {
                self.inject_fault(faults);
            }
        }
        self.pass_until(end);
    }

    /// Processes the next event, or injects the next random fault instead if it is due first.
    pub fn step_with(&mut self, faults: &mut FaultInjector) {
        if self.world.next_event_at().is_none_or(|at| faults.due() < at) {
            self.pass_until(faults.due());
            self.inject_fault(faults);
        } else {
            self.step();
        }
    }

    fn pass_until(&mut self, time: Micros) {
        self.pass(time.since(self.now()));
    }

    fn inject_fault(&mut self, faults: &mut FaultInjector) {
        if let Some(action) = faults.action(&self.world) {
            // Skip faults that the session rejects.
            let _ = self.act(action);
        }
    }
}
