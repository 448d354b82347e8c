//! The presses of *Next* in presenter mode, which *Back* undoes in a run without a lesson.

use crate::timeline::Position;
use raftglass_sim::{Place, World};

/// The start and the end of each stretch of the run that *Next* has played, oldest first.
#[derive(Default)]
pub struct PresenterHistory(Vec<(Position, Place)>);

impl PresenterHistory {
    /// Records that *Next* has played from `start` to the state `end`.
    pub fn record(&mut self, start: Position, end: &World) {
        self.0.push((start, Place::of(end)));
    }

    /// Returns whether a press of *Next* has led to the displayed `world`.
    #[must_use]
    pub fn can_undo(&self, world: &World) -> bool {
        self.ending_at(world).is_some()
    }

    /// Removes the press that has led to the displayed `world` and all later ones, and returns its start.
    pub fn undo(&mut self, world: &World) -> Option<Position> {
        let index = self.ending_at(world)?;
        self.0.drain(index..).next().map(|(start, _)| start)
    }

    fn ending_at(&self, world: &World) -> Option<usize> {
        let here = Position::of(world);
        self.0.iter().rposition(|(start, end)| *end == here.place && start.leads_to(&here))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_raft::ServerId;
    use raftglass_sim::{Action, Micros, Setup};

    /// Plays for a millisecond as a press of *Next*, and returns the state before it.
    fn next(history: &mut PresenterHistory, world: &mut World) -> World {
        let before = world.clone();
        world.advance_to(world.now().plus(Micros(1_000)));
        history.record(Position::of(&before), world);
        before
    }

    fn crash(world: &mut World) {
        world.act(Action::Crash { server: ServerId::new(1).expect("a server") }).expect("it runs");
    }

    #[test]
    fn presses_are_undone_in_reverse_order_across_an_action() {
        let (mut history, mut world) = (PresenterHistory::default(), World::new(Setup::new(7, 3)).unwrap());
        let first = next(&mut history, &mut world);
        crash(&mut world);
        let second = next(&mut history, &mut world);
        assert!(history.undo(&world) == Some(Position::of(&second)));
        assert!(history.undo(&second) == Some(Position::of(&first)));
        assert!(!history.can_undo(&first));
    }

    #[test]
    fn no_press_is_undone_at_another_moment_or_in_another_branch() {
        let (mut history, mut world) = (PresenterHistory::default(), World::new(Setup::new(7, 3)).unwrap());
        let mut without_crash = world.clone();
        crash(&mut world);
        next(&mut history, &mut world);
        without_crash.advance_to(world.now());
        assert!(history.can_undo(&world) && !history.can_undo(&without_crash));
        world.advance_to(world.now().plus(Micros(1)));
        assert!(!history.can_undo(&world));
    }
}
