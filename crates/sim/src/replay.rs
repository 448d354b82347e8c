//! A record made into a world again, in slices, up to any place.

use super::action::ActionError;
use super::record::{Place, Placed, Record};
use super::setup::SetupError;
use super::time::Micros;
use super::world::World;
use std::fmt;

impl Place {
    /// Where a world is.
    #[must_use]
    pub fn of(world: &World) -> Place {
        Place { at: world.now(), events: world.events() }
    }
}

impl Record {
    /// The world of this record at a place: what [`Place::of`] said there.
    ///
    /// # Errors
    /// [`ReplayError`] for a record that no run can have made.
    pub fn replay(&self, until: Place) -> Result<World, ReplayError> {
        let mut replay = Replay::new(self.clone(), until)?;
        while !replay.advance(u64::MAX)? {}
        Ok(replay.into_world())
    }

    /// Leads a world of this record on to where a replay ends, by at most this many events; `true` when it is there.
    /// The world has done what the record begins with, and is not past the end.
    ///
    /// # Errors
    /// [`ReplayError`] for a record that no run can have made, or that is not the world's.
    pub fn lead(&self, world: &mut World, until: ReplayEnd, max_events: u64) -> Result<bool, ReplayError> {
        let mut left = max_events;
        loop {
            let number = world.record().actions().len();
            let next = self.actions().get(number).filter(|placed| until.includes(number, placed));
            let bounds = next.map_or(until.bounds(), Placed::place);
            while world.events() < bounds.events
                && world.next_event_at().is_some_and(|next| next <= bounds.at)
            {
                if left == 0 {
                    return Ok(false);
                }
                world.step();
                left -= 1;
            }
            let Some(placed) = next else { return until.arrive(world).map(|()| true) };
            arrive(world, bounds)?;
            world.act(placed.action.clone()).map_err(|error| ReplayError::Action { number, error })?;
        }
    }
}

/// Sets the clock of a world to a place at which it is but for the time.
fn arrive(world: &mut World, place: Place) -> Result<(), ReplayError> {
    let here = world.events() == place.events && world.wait_until(place.at);
    let number = world.record().actions().len();
    if here { Ok(()) } else { Err(ReplayError::Misplaced { number, place }) }
}

/// Where a replay ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReplayEnd {
    /// Here, after all actions of the record.
    Place(Place),
    /// After so many events and so many actions, at the moment of the last of them.
    Steps {
        /// How many events.
        events: u64,
        /// How many actions; those that come only after more events are not done.
        actions: usize,
    },
    /// At this moment, after all that happened up to and at it.
    Time(Micros),
}

impl ReplayEnd {
    /// Whether an action with this number, from 0 on, comes before the end.
    fn includes(self, number: usize, placed: &Placed) -> bool {
        match self {
            ReplayEnd::Place(_) => true,
            ReplayEnd::Steps { events, actions } => number < actions && placed.after <= events,
            ReplayEnd::Time(at) => placed.at <= at,
        }
    }

    /// Whether all that a world has done comes before the end, or is the end.
    pub(super) fn covers(self, world: &World) -> bool {
        let Place { at, events } = self.bounds();
        let actions = if let ReplayEnd::Steps { actions, .. } = self { actions } else { usize::MAX };
        world.events() <= events && world.now() <= at && world.record().actions().len() <= actions
    }

    /// All that comes before the end is done.
    fn arrive(self, world: &mut World) -> Result<(), ReplayError> {
        match self {
            ReplayEnd::Place(place) => arrive(world, place),
            ReplayEnd::Steps { .. } => Ok(()),
            ReplayEnd::Time(at) => {
                world.wait_until(at);
                Ok(())
            }
        }
    }

    /// The bounds of the events that come before the end.
    fn bounds(self) -> Place {
        match self {
            ReplayEnd::Place(place) => place,
            ReplayEnd::Steps { events, .. } => Place { at: Micros(u64::MAX), events },
            ReplayEnd::Time(at) => Place { at, events: u64::MAX },
        }
    }
}

/// A replay that can be done in slices.
#[derive(Clone, Debug)]
pub struct Replay {
    record: Record,
    until: ReplayEnd,
    world: World,
}

impl Replay {
    /// A replay of this record up to a place; see [`Record::replay`].
    ///
    /// # Errors
    /// [`ReplayError::Setup`] when no world can be made from the record's setup.
    pub fn new(record: Record, until: Place) -> Result<Replay, ReplayError> {
        let world = World::new(record.setup().clone()).map_err(ReplayError::Setup)?;
        Ok(Replay { record, until: ReplayEnd::Place(until), world })
    }

    /// A replay that goes on from a world of this record.
    pub(super) fn from_world(world: World, record: Record, until: ReplayEnd) -> Replay {
        Replay { record, until, world }
    }

    /// Goes on by at most this many events; `true` when the end is reached.
    ///
    /// # Errors
    /// [`ReplayError`] for a record that no run can have made.
    pub fn advance(&mut self, max_events: u64) -> Result<bool, ReplayError> {
        self.record.lead(&mut self.world, self.until, max_events)
    }

    /// How many events have been processed, of how many where that is known beforehand.
    #[must_use]
    pub fn progress(&self) -> (u64, Option<u64>) {
        let events = self.until.bounds().events;
        (self.world.events(), Some(events).filter(|events| *events < u64::MAX))
    }

    /// The world as far as it has come.
    #[must_use]
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Gives the world away, as far as it has come.
    #[must_use]
    pub fn into_world(self) -> World {
        self.world
    }
}

/// Why a record cannot be replayed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReplayError {
    /// No world can be made from its setup.
    Setup(SetupError),
    /// No run has this moment after this many events.
    Misplaced {
        /// The place of the action in the record, from 0; one past the last for the end.
        number: usize,
        /// Where it would be.
        place: Place,
    },
    /// The action was not possible there.
    Action {
        /// The place of the action in the record, from 0.
        number: usize,
        /// Why not.
        error: ActionError,
    },
}

impl fmt::Display for ReplayError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ReplayError::Setup(error) => error.fmt(f),
            ReplayError::Misplaced { number, place: Place { at, events } } => {
                write!(f, "action {}: the run never reaches {at} after {events} events", number + 1)
            }
            ReplayError::Action { number, error } => write!(f, "action {}: {error}", number + 1),
        }
    }
}

impl std::error::Error for ReplayError {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match self {
            ReplayError::Setup(error) => Some(error),
            ReplayError::Misplaced { .. } => None,
            ReplayError::Action { error, .. } => Some(error),
        }
    }
}
