//! The animated SVG (“moving picture”): its dialog, its errors, and the messages of `raftglass picture`.

use super::Label;
use super::errors::replay_error;
use super::units::{decimals, milliseconds, seconds};
use raftglass_sim::{Micros, ReplayError};

/// The default title.
pub fn title(servers: usize, from: Micros, to: Micros) -> String {
    t!(
        "Raft with {servers} servers, from {from} to {to}",
        servers,
        from = seconds(from.0),
        to = seconds(to.0)
    )
}

pub const BACKWARDS: Label = label!("The end of the picture must be later than its start.");

/// Both are in seconds.
pub fn too_long(length: u64, longest: u64) -> String {
    t!(
        "The picture would play for {length} s; the limit is {longest} s. Choose a shorter part, or play it faster.",
        length,
        longest
    )
}

pub fn not_replayed(error: &ReplayError) -> String {
    replay_error(error)
}

/// Its size and how long it plays: `38 kB, plays for 12 s`.
pub fn size(bytes: usize, millis: u64) -> String {
    t!("{size} kB, plays for {length} s", size = bytes.div_ceil(1_000), length = decimals(millis, 3, 1))
}

pub const MOVING: Label = label!("Moving picture");
pub const ABOUT: Label =
    label!("An animated SVG of a part of this run. It plays in READMEs, wikis and slides, without scripts.");
pub const MAKE: Label = label!("Make a moving picture");
pub const PART: Label = label!("Part of the run");
/// Before the field for the start.
pub const FROM: Label = label!("From");
/// Before the field for the end.
pub const TO: Label = label!("to");
pub const SAVE: Label = label!("Save as SVG");

/// An option of [`PART`]: it ends at the moment that the timeline shows.
pub fn last(millis: u64) -> String {
    t!("The last {time}", time = milliseconds(millis * 1_000))
}

/// The command `picture` without a file.
pub const NO_SCRIPT: Label = label!("No script or saved run given. Usage: raftglass picture FILE.");
pub const ONE_SCRIPT: Label = label!("raftglass picture accepts only one file.");
/// `--title` or `-o` at the end of the line.
pub fn no_value(option: &str) -> String {
    t!("{option} needs a value.", option)
}
/// `--from` or `--to` without a time.
pub fn no_time(option: &str) -> String {
    t!("{option} needs a time with a unit, such as 200ms or 1.5s.", option)
}
/// `--speed` without a speed.
pub const NO_SPEED: Label = label!("--speed needs a value from 1/1000 to 10, such as 1/50.");

pub fn written(file: &str, size: &str, title: &str) -> String {
    t!("{file}: {size}. In Markdown: ![{title}]({file})", file, size, title)
}
