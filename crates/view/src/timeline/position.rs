//! A moment of a run, independent of the branches that contain it.

use raftglass_sim::{Actions, Place, World};

/// A virtual time and event count, with the actions that lead there.
#[derive(Clone, Default)]
pub struct Position {
    pub place: Place,
    pub actions: Actions,
}

impl PartialEq for Position {
    fn eq(&self, other: &Position) -> bool {
        self.place == other.place && self.actions.first_difference(&other.actions).is_none()
    }
}

impl Position {
    #[must_use]
    pub fn of(world: &World) -> Position {
        Position { place: Place::of(world), actions: world.record().actions().clone() }
    }

    /// Returns whether the run that has reached `later` has passed through this position, or is at it.
    #[must_use]
    pub fn leads_to(&self, later: &Position) -> bool {
        let count = self.actions.len();
        self.place <= later.place
            && self.actions.first_difference(&later.actions).is_none_or(|index| index == count)
            && later.actions.get(count).is_none_or(|next| next.place() >= self.place)
    }
}
