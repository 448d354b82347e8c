//! Checks whether a recorded run starts with the actions of a lesson.

use crate::script::execution::runner::run;
use crate::script::syntax::lines::{Line, Script};
use raftglass_sim::{Action, Placed, Record};
use std::mem::discriminant;

impl Script {
    /// Returns whether `record` has this script's setup and starts with the actions that the script performs
    /// before lesson step `step`.
    ///
    /// A lesson step is a paragraph of notes (`>` narration lines) or a question, counted from 1. If there is
    /// no such step, the whole script is used. The timing of actions is ignored. Returns `false` if those
    /// lines fail or perform no action.
    #[must_use]
    pub fn is_prefix_of(&self, step: usize, record: &Record) -> bool {
        self.matches_start(step, record, Action::eq)
    }

    /// Like [`Script::is_prefix_of`], but ignores the texts of commands and disks, which later editions of a lesson
    /// may rename.
    #[doc(hidden)]
    #[must_use]
    pub fn resembles_start_of(&self, step: usize, record: &Record) -> bool {
        self.matches_start(step, record, |one, other| match one {
            Action::Propose { .. } | Action::SetCell { .. } => discriminant(one) == discriminant(other),
            _ => one == other,
        })
    }

    fn matches_start(&self, step: usize, record: &Record, is_same: fn(&Action, &Action) -> bool) -> bool {
        let mut steps = 0;
        let mut is_prose = false;
        let until = self.lines.iter().position(|line| {
            let was_prose = std::mem::replace(&mut is_prose, matches!(line, Line::Prose(_)));
            steps += usize::from(is_prose && !was_prose || matches!(line, Line::Question(_)));
            steps >= step
        });
        let lines = self.lines[..until.unwrap_or(self.lines.len())].to_vec();
        let Ok(world) = run(&Script { lines }) else { return false };
        let own = world.record();
        let same = |(one, other): (&Placed, &Placed)| is_same(&one.action, &other.action);
        let action_count = own.actions().len();
        action_count > 0
            && own.setup() == record.setup()
            && record.actions().len() >= action_count
            && own.actions().iter().zip(record.actions().iter()).all(same)
    }
}
