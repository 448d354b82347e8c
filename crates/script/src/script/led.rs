//! Whether a run was made by a lesson.

use super::lines::{Line, Script};
use super::runner::run;
use raftglass_sim::{Placed, Record};

impl Script {
    /// Whether a run began with all that this script does before its reader goes on from a step; the first step is 1. A
    /// step that there is not stands for the end. When something was done does not matter.
    #[must_use]
    pub fn led_to(&self, step: usize, record: &Record) -> bool {
        let mut steps = 0;
        let mut speaks = false;
        let until = self.lines.iter().position(|line| {
            let spoke = std::mem::replace(&mut speaks, matches!(line, Line::Prose(_)));
            steps += usize::from(speaks && !spoke || matches!(line, Line::Question(_)));
            steps >= step
        });
        let lines = self.lines[..until.unwrap_or(self.lines.len())].to_vec();
        let Ok(world) = run(&Script { lines }) else { return false };
        let own = world.record();
        let same = |(one, other): (&Placed, &Placed)| one.action == other.action;
        let done = own.actions().len();
        done > 0
            && own.setup() == record.setup()
            && record.actions().len() >= done
            && own.actions().iter().zip(record.actions().iter()).all(same)
    }
}
