//! Simulates a run up to the moment that a picture shows, within a limit of events.

use raftglass_script::script::{Failure, NextStep, Runner, Script};
use raftglass_sim::{Micros, ReplayEnd, World};

/// Runs a script until its end, the virtual time `to`, or `max_events` events, whichever comes first.
///
/// # Errors
/// Returns a [`Failure`] if a line fails before then.
pub fn play(script: &Script, to: Option<Micros>, max_events: u64) -> Result<World, Failure> {
    let mut world = script.world()?;
    let mut runner = Runner::new(script);
    let end = to.unwrap_or(Micros(u64::MAX));
    while world.events() < max_events {
        let next = runner.advance_within(end, &mut world)?;
        let at_end = world.now() >= end && world.next_event_at().is_none_or(|at| at > end);
        match next {
            NextStep::Done => break,
            NextStep::Pass(later) | NextStep::SetClock(later) if at_end && later > end => break,
            _ => {}
        }
    }
    Ok(world)
}

/// Rewinds or continues a run to the virtual time `to`, if given. Returns `None` if the run has `max_events`
/// events by then, as it does after [`play`] has given up.
#[must_use]
pub fn seek(mut world: World, to: Option<Micros>, max_events: u64) -> Option<World> {
    if let Some(to) = to {
        let record = world.record().clone();
        if to < world.now() {
            world = World::new(world.setup().clone()).ok()?;
        }
        let remaining = max_events.saturating_sub(world.events());
        record.advance_world(&mut world, ReplayEnd::Time(to), remaining).ok()?;
    }
    (world.events() < max_events).then_some(world)
}
