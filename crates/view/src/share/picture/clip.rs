//! The time range and speed of an animated SVG.

use raftglass_embed::Speed;
use raftglass_script::script::Concept;
use raftglass_sim::{Micros, ReplayError};
use raftglass_text::share::picture as text;

/// Frames per second of an exported animated SVG.
pub const FPS: u64 = 50;

/// Maximum playing time of an animated SVG, in seconds.
pub const MAX_SECONDS: u64 = 30;

/// The part of a run to export as an animated SVG, with its playback speed and title.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Clip {
    pub from: Micros,
    pub to: Micros,
    pub speed: Speed,
    /// The picture's title; `None` to generate one.
    pub title: Option<String>,
    /// The concepts that the run's script leaves out. The ring is always drawn, so do not offer an animation of the
    /// log view.
    pub hidden: Vec<Concept>,
}

/// The reason why a clip cannot be rendered.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// The clip does not end after it begins.
    Backwards,
    /// The playing time, given in seconds, exceeds [`MAX_SECONDS`].
    TooLong(u64),
    Replay(ReplayError),
}

impl Refusal {
    #[must_use]
    pub fn message(&self) -> String {
        match self {
            Refusal::Backwards => text::BACKWARDS.to_string(),
            Refusal::TooLong(seconds) => text::too_long(*seconds, MAX_SECONDS),
            Refusal::Replay(error) => text::not_replayed(error),
        }
    }
}

impl Clip {
    /// Creates a clip with a generated title, which leaves nothing out.
    #[must_use]
    pub fn new(from: Micros, to: Micros, speed: Speed) -> Clip {
        Clip { from, to, speed, title: None, hidden: Vec::new() }
    }

    /// Returns the page's default speed, or the slowest one at which `length` plays within [`MAX_SECONDS`].
    #[must_use]
    pub fn speed_for(length: Micros) -> Speed {
        slowest_speed(length).unwrap_or(Speed::START).max(Speed::START)
    }

    /// Returns the clip, sped up as far as it needs to play within [`MAX_SECONDS`]. A clip that is longer than
    /// [`Clip::max_length`] is unchanged.
    #[must_use]
    pub fn fitted(self) -> Clip {
        let speed = slowest_speed(self.to.since(self.from)).unwrap_or(self.speed).max(self.speed);
        Clip { speed, ..self }
    }

    /// Returns the longest virtual time that an animation can show, at the highest speed.
    #[must_use]
    pub fn max_length() -> Micros {
        Micros(MAX_SECONDS * u64::from(Speed::MAX.millionths()))
    }

    /// Returns the virtual time of each frame.
    ///
    /// # Errors
    /// Returns a [`Refusal`] if the clip is empty or too long.
    pub fn frames(&self) -> Result<Vec<Micros>, Refusal> {
        if self.from >= self.to {
            return Err(Refusal::Backwards);
        }
        let speed = u64::from(self.speed.millionths()).max(1);
        let length = self.to.since(self.from).0;
        // Saturates only for runs that are too long to replay.
        let frames = length.saturating_mul(FPS).div_ceil(speed);
        if frames > MAX_SECONDS * FPS {
            return Err(Refusal::TooLong(frames.div_ceil(FPS)));
        }
        Ok((0..=frames).map(|frame| self.from.plus(Micros(frame * speed / FPS)).min(self.to)).collect())
    }
}

/// Returns the speed at which `length` plays for [`MAX_SECONDS`], or `None` if that is not a valid speed.
fn slowest_speed(length: Micros) -> Option<Speed> {
    Speed::from_millionths(u32::try_from(length.0.div_ceil(MAX_SECONDS)).ok()?)
}
