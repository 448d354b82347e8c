//! Runs an imported script to completion incrementally.

use super::error::ShareError;
use super::limits::MAX_EVENTS;
use raftglass_script::script::{Runner, Script};
use raftglass_sim::World;

/// A script that is being run to completion incrementally, on its own simulated cluster.
#[derive(Clone, Debug)]
pub struct ScriptExecution {
    runner: Runner,
    world: World,
    lines: usize,
}

impl ScriptExecution {
    /// Creates the script's cluster and prepares to run its first line.
    ///
    /// # Errors
    /// Returns [`ShareError::Failed`] if the script's setup is invalid.
    pub fn new(script: &Script) -> Result<ScriptExecution, ShareError> {
        let world = script.world().map_err(ShareError::Failed)?;
        Ok(ScriptExecution { runner: Runner::new(script), world, lines: script.lines.len() })
    }

    /// Executes at most `max_steps` events, actions and narration lines. Returns the final world, or `self`
    /// as the inner `Err` if the script is unfinished.
    ///
    /// # Errors
    /// Returns [`ShareError::Failed`] if a step or expectation fails, and [`ShareError::TooLarge`] if the run
    /// exceeds the event limit.
    pub fn advance(mut self, max_steps: u64) -> Result<Result<World, ScriptExecution>, ShareError> {
        for _ in 0..max_steps {
            if !self.runner.advance(&mut self.world).map_err(ShareError::Failed)? {
                return Ok(Ok(self.world));
            }
            if self.world.events() > MAX_EVENTS {
                return Err(ShareError::TooLarge);
            }
        }
        Ok(Err(self))
    }

    /// Returns the number of script lines executed and the total.
    #[must_use]
    pub fn progress(&self) -> (u64, u64) {
        (self.runner.line() as u64, self.lines as u64)
    }
}
