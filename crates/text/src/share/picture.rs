//! Still and animated pictures: their dialog, their errors, and the messages of `raftglass picture`.

use crate::Label;
use crate::common::errors::replay_error;
use crate::common::units::{decimals, milliseconds, seconds};
use raftglass_sim::{Micros, ReplayError};

/// Returns the default title of an animated SVG of a run, with its range of virtual time.
pub fn title(servers: usize, from: Micros, to: Micros) -> String {
    t!(
        "Raft with {servers} servers, from {from} to {to}",
        servers,
        from = seconds(from.0),
        to = seconds(to.0)
    )
}

/// Returns the default title of a still picture of a run.
pub fn still_title(servers: usize, at: Micros) -> String {
    t!("Raft with {servers} servers, at {time}", servers, time = seconds(at.0))
}

pub const BACKWARDS: Label = label!("The end of the picture must be later than its start.");

/// Returns the error for an animation that is too long. Both durations are in seconds.
pub fn too_long(length: u64, limit: u64) -> String {
    t!(
        "The picture would play for {length} s; the limit is {longest} s. Choose a shorter part, or play it faster.",
        length,
        longest = limit
    )
}

/// Returns the dialog's error for a part of a run that is too long at any speed.
pub fn part_too_long(limit: Micros) -> String {
    t!(
        "An animation can show at most {longest} of a run. Choose a shorter part.",
        longest = milliseconds(limit.0)
    )
}

/// Returns the error for a run that cannot be replayed to draw its animated SVG.
pub fn not_replayed(error: &ReplayError) -> String {
    replay_error(error)
}

/// Formats an animated SVG's file size and playing time: `38 kB, plays for 12 s`.
pub fn size(bytes: usize, millis: u64) -> String {
    t!("{size} kB, plays for {length} s", size = bytes.div_ceil(1_000), length = decimals(millis, 3, 1))
}

pub const FOR_MATERIAL: Label = label!("For pages and slides");
pub const TITLE: Label = label!("Picture");
pub const MAKE: Label = label!("Export a picture");
/// Search terms for the palette.
pub const SYNONYMS: Label = label!("still animation svg image");
pub const ABOUT: Label = label!("The cluster as an SVG file");
pub const STILL: Label = label!("Still");
pub const MOVING: Label = label!("Animation");
pub const STILL_ABOUT: Label = label!("For slides and paper.");
pub const MOVING_ABOUT: Label = label!("Plays in READMEs and web pages, but not in PowerPoint or Keynote.");
pub const ONLY_RING: Label = label!("Only the ring can be animated, and this script hides it.");
pub const NO_TIME_PASSED: Label = label!("No time has passed, so there is nothing to animate.");
/// Error for a field of the range that is empty, or has no valid time.
pub const NOT_A_TIME: Label = label!("Enter both times in milliseconds, such as 0 or 200.5.");
pub const PART: Label = label!("Part of the run");
/// Label of the field for the virtual time at which an animated SVG starts.
pub const FROM: Label = label!("From");
/// Label of the field for the virtual time at which an animated SVG ends.
pub const TO: Label = label!("to");
pub const DRAWING: Label = label!("Drawing the animation…");
pub const SAVE: Label = label!("Save as SVG");

/// Returns the label of the option to export the last `millis` milliseconds before the current position as an
/// animated SVG.
pub fn last(millis: u64) -> String {
    t!("The last {time}", time = milliseconds(millis * 1_000))
}

/// Error for `raftglass picture` without a file.
pub const NO_SCRIPT: Label = label!("No script or saved run given. Usage: raftglass picture FILE.");
pub const ONE_SCRIPT: Label = label!("raftglass picture accepts only one file.");
/// Returns the error for `--title` or `-o` without a value.
pub fn no_value(option: &str) -> String {
    t!("{option} needs a value.", option)
}
/// Returns the error for `--from` or `--to` without a time.
pub fn no_time(option: &str) -> String {
    t!("{option} needs a time with a unit, such as 200ms or 1.5s.", option)
}
/// Error for `raftglass picture --speed` without a valid speed.
pub const NO_SPEED: Label = label!("--speed needs a value from 1/1000 to 10, such as 1/50.");

pub const STILL_HAS_NO_RANGE: Label =
    label!("--still draws one moment, so it does not accept --from or --speed. Choose the moment with --to.");

/// Returns the error for an animation of a script with `hide ring`.
pub fn only_ring() -> String {
    t!(
        "{reason} Draw a step with --step N, the end with --still, or all steps with raftglass storyboard.",
        reason = ONLY_RING
    )
}

/// Returns the error for an animation of a run that ends at time 0.
pub fn nothing_to_animate() -> String {
    t!("{reason} Add --still, or continue the run with --to.", reason = NO_TIME_PASSED)
}

/// Error for `--step` with a plain run.
pub const NO_STEPS: Label = label!("This run has no steps. Draw a moment of it with --still and --to.");

/// Returns the error for `--step` with a number that the script does not have.
pub fn no_such_step(last: usize) -> String {
    t!("There is no such step. The first is --step 1, and the last is --step {last}.", last)
}

/// Returns the error for an output file whose extension names a format other than SVG.
pub fn only_svg(file: &str) -> String {
    t!(
        "{file}: raftglass picture writes only SVG. Use a name that ends in .svg. For slides, add --still and insert the SVG file, or convert it with a program such as rsvg-convert or Inkscape.",
        file
    )
}

/// Returns the message that a picture was written, with its Markdown snippet.
pub fn written(file: &str, size: &str, title: &str) -> String {
    t!("{file}: {size}. In Markdown: ![{title}]({file})", file, size, title)
}
