//! The clusters of *Ask 1000 runs*: like the open one, with the panel's rules and election timeouts.

use super::figure::Figure;
use crate::panels::network::knobs::Knob;
use raftglass_sim::{Dials, Micros, Setup, Span, World};

/// An end of the range of election timeouts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    Shortest,
    Longest,
}

/// Returns the setup of a survey's first run. It has the current settings of `world`, but none of its faults.
#[must_use]
pub fn setup(world: &World, figure: &Figure, election_timeout: Span) -> Option<Setup> {
    let chosen = figure.setup("")?;
    let Setup { servers, options, clients, .. } = world.setup().clone();
    let dials = Dials { election_timeout, ..world.dials().clone() };
    Some(Setup { servers, options, clients, dials, ..chosen })
}

/// Returns `timeouts` after a number of milliseconds was typed for one end. The other end yields if they would cross.
/// A number out of range becomes the nearest valid one, and any other text changes nothing.
#[must_use]
pub fn with_typed(timeouts: Span, end: End, typed: &str) -> Span {
    let Ok(micros) = Knob::ElectionTimeout.parse_unbounded(typed) else { return timeouts };
    let value = Micros(micros as u64).clamp(Micros::from_millis(1), Setup::MAX_DURATION);
    match end {
        End::Shortest => Span { min: value, max: timeouts.max.max(value) },
        End::Longest => Span { min: timeouts.min.min(value), max: value },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_script::script::Script;
    use raftglass_script::search::Question;
    use raftglass_sim::{Action, DialValue};
    use raftglass_text::panels::rules::asked_of;

    #[test]
    fn a_survey_has_and_names_the_current_settings() {
        let script = Script::parse("raftglass servers=3 seed=9 pre-vote=on heartbeat=20ms persist-vote=off")
            .expect("a script");
        let mut world = World::new(script.setup()).expect("a cluster");
        world.act(Action::Turn { dial: DialValue::Loss(1_000_000) }).expect("a valid loss");
        let timeouts = with_typed(world.dials().election_timeout, End::Shortest, "150.5");
        let setup = setup(&world, &Figure::PAPER, timeouts).expect("a setup");
        assert_eq!(
            asked_of(&Question::parse("wait 1s", setup).expect("a question")),
            "Servers: 3. Latency: 5 to 15 ms. Loss: 100 %. Election timeouts: 150.5 to 300 ms. \
             Other settings: pre-vote=on heartbeat=20ms."
        );
    }

    #[test]
    fn typed_timeouts_stay_a_valid_range() {
        let typed = |end, text| with_typed(Span::millis(150, 300), end, text);
        assert_eq!(typed(End::Longest, "30000"), Span::millis(150, 30_000));
        assert_eq!(typed(End::Shortest, "99999"), Span::millis(60_000, 60_000));
        assert_eq!(typed(End::Longest, "0"), Span::millis(1, 1));
        assert_eq!(typed(End::Longest, ""), Span::millis(150, 300));
    }
}
