//! The moving picture: a part of a run as one animated SVG, for pages without scripts.
//!
//! | to read | look into |
//! |---|---|
//! | the time range and speed | `clip.rs` |
//! | the view models of each frame | `recording.rs` |
//! | the layout, and the SVG file | `svg.rs` |
//! | CSS keyframes | `animation.rs` |
//!
//! The shapes and words are those of the page. Colours and rules in `picture.css` are copies, which a test compares.

mod animation;
mod clip;
mod recording;
mod svg;
#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests;

pub use clip::{Clip, LONGEST, Refusal};

use raftglass_sim::{Record, World};
use recording::Recording;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Picture {
    /// A standalone SVG file.
    pub svg: String,
    /// The title, for screen readers.
    pub title: String,
    /// The length of one loop, in milliseconds.
    pub millis: u64,
}

/// Draws a part of a run. `world` is any world of the record from before that part, such as its first.
///
/// # Errors
/// [`Refusal`].
pub fn picture(world: World, record: &Record, cut: &Clip) -> Result<Picture, Refusal> {
    let recording = Recording::new(world, record, cut)?;
    Ok(svg::draw(&recording, cut))
}
