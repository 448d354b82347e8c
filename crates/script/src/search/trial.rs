//! A run that is tried: some of the actions of another, at their places.

use super::breach::{self, Breach};
use raftglass_sim::{Micros, Place, Placed, Setup, World};

/// A run before it is run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Trial {
    /// What its world is made from.
    pub setup: Setup,
    /// What is done. Each action has the place that it had in the run from which it comes.
    pub actions: Vec<Placed>,
    /// When it ends.
    pub until: Micros,
}

impl Trial {
    /// The world at its end, or where `goes_on` says that it is over: it sees the world after each event and action. An
    /// action that is not possible any more is left out. `None` for a setup from which no world can be made.
    pub fn world(&self, goes_on: impl FnMut(&World) -> bool) -> Option<World> {
        let mut world = World::new(self.setup.clone()).ok()?;
        self.play(&mut world, goes_on);
        Some(world)
    }

    /// The same in a world at its beginning.
    pub fn play(&self, world: &mut World, mut goes_on: impl FnMut(&World) -> bool) {
        let mut fine = goes_on(world);
        for placed in &self.actions {
            while fine && is_before(world, placed.place()) {
                world.step();
                fine = goes_on(world);
            }
            if !fine {
                return;
            }
            world.wait_until(placed.at);
            if world.act(placed.action.clone()).is_ok() {
                fine = goes_on(world);
            }
        }
        while fine && world.next_event_at().is_some_and(|at| at <= self.until) {
            world.step();
            fine = goes_on(world);
        }
        if fine {
            world.wait_until(self.until);
        }
    }

    /// What was really done in a world of this trial, up to where it has come.
    #[must_use]
    pub fn as_done(world: &World) -> Trial {
        let actions = world.record().actions().iter().cloned().collect();
        Trial { setup: world.setup().clone(), actions, until: world.now().max(Micros(1)) }
    }

    /// The trial up to where it breaks, if it does so in this way.
    pub(super) fn breaks_like(&self, breach: Breach) -> Option<Trial> {
        if breach == Breach::NoLeader {
            return self.ends_without_leader();
        }
        let mut broken = false;
        let world = self.world(|world| {
            broken = Breach::of(world) == Some(breach);
            !broken
        })?;
        broken.then(|| Trial::as_done(&world))
    }

    /// The trial up to its last action, if nobody leads after that.
    fn ends_without_leader(&self) -> Option<Trial> {
        let until = self.actions.last().map_or(Micros::ZERO, |placed| placed.at);
        let mut world = Trial { until, ..self.clone() }.world(|_| true)?;
        let trial = Trial::as_done(&world);
        stays_without_leader(&mut world).then_some(trial)
    }
}

/// Whether there is a next event, and it comes before this place.
fn is_before(world: &World, place: Place) -> bool {
    let next = world.next_event_at();
    next.is_some_and(|at| at < place.at || at == place.at && world.events() < place.events)
}

/// Whether a leader is due, and nobody leads for as long as that may take at most.
pub(super) fn stays_without_leader(world: &mut World) -> bool {
    let until = world.now().plus(Breach::PATIENCE);
    let mut waits = breach::leader_is_due(world);
    while waits && world.next_event_at().is_some_and(|at| at <= until) {
        world.step();
        waits = !breach::leads(world);
    }
    waits
}
