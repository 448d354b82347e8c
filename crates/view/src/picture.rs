//! Exports a part of a run as one animated SVG, for pages that do not allow JavaScript.
//!
//! | topic | file |
//! |---|---|
//! | the time range and speed | `clip.rs` |
//! | the view models of each frame | `recording.rs` |
//! | the layout, and the SVG file | `svg.rs` |
//! | CSS keyframes | `animation.rs` |
//!
//! The shapes and text are the same as on the page. `picture.css` copies the page's colours and rules, and a
//! test keeps them equal.

mod animation;
mod clip;
mod recording;
mod svg;
#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests;

pub use clip::{Clip, MAX_SECONDS, Refusal};

use raftglass_sim::{Record, World};
use recording::Recording;

/// A part of a run, rendered as an animated SVG.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Picture {
    /// A standalone SVG file.
    pub svg: String,
    /// The title, for screen readers.
    pub title: String,
    /// The length of one loop of the animation, in milliseconds of real time.
    pub millis: u64,
}

/// Renders a part of a run as an animated SVG, by replaying `record` (the run's list of actions). `world` is
/// any state of the run from before that part, such as the initial one.
///
/// # Errors
/// Returns a [`Refusal`] if the clip is empty or too long, or if the record cannot be replayed.
pub fn picture(world: World, record: &Record, clip: &Clip) -> Result<Picture, Refusal> {
    let recording = Recording::new(world, record, clip)?;
    Ok(svg::draw(&recording, clip))
}

// Names from earlier releases.
#[doc(hidden)]
pub use self::MAX_SECONDS as LONGEST;
