//! Formats and parses action lines, with absolute or delta-encoded positions.

use raftglass_script::script::{self, LineError};
use raftglass_sim::{Actions, Micros, Place, Placed};

/// The variant of a shared run's text format: for a file or for a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum TextFormat {
    /// Human-readable: each action has its absolute virtual time and event count.
    File,
    /// Compact: each action's virtual time and event count are deltas from the previous action, which
    /// compresses better. Negative deltas wrap around.
    Link,
}

pub(super) fn print(format: TextFormat, placed: &Placed, previous: Place) -> String {
    match format {
        TextFormat::File => script::print_line(placed),
        TextFormat::Link => {
            let time = placed.at.0.wrapping_sub(previous.at.0);
            let events = placed.after.wrapping_sub(previous.events);
            format!("{time} {events} {}", script::print_action(&placed.action))
        }
    }
}

pub(super) fn parse(format: TextFormat, line: &str, previous: Place) -> Result<Placed, LineError> {
    match format {
        TextFormat::File => script::parse_line(line),
        // Pass a line without valid deltas through unchanged, so that the record parser reports the error.
        TextFormat::Link => {
            script::parse_line(&to_absolute(line, previous).unwrap_or_else(|| line.to_owned()))
        }
    }
}

fn to_absolute(line: &str, previous: Place) -> Option<String> {
    let mut words = line.splitn(3, ' ');
    let at = previous.at.0.wrapping_add(words.next()?.parse().ok()?);
    let events = previous.events.wrapping_add(words.next()?.parse().ok()?);
    Some(format!("{} {}", Place { at: Micros(at), events }, words.next()?))
}

/// Returns the position (virtual time and event count) of the last action, or the start of the run if there
/// are none.
pub(super) fn last_place(actions: &Actions) -> Place {
    actions.last().map_or(Place::default(), Placed::place)
}
