//! The time range and speed of a moving picture.

use raftglass_embed::Speed;
use raftglass_sim::{Micros, ReplayError};
use raftglass_text::picture as words;

/// Frames per second.
pub const FPS: u64 = 50;

/// The maximum playing time, in seconds.
pub const LONGEST: u64 = 30;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Clip {
    pub from: Micros,
    pub to: Micros,
    pub speed: Speed,
    /// `None` for a generated title.
    pub title: Option<String>,
}

/// Why there is no picture.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// It would end before it begins.
    Backwards,
    /// The playing time in seconds, which is above [`LONGEST`].
    TooLong(u64),
    Replay(ReplayError),
}

impl Refusal {
    #[must_use]
    pub fn message(&self) -> String {
        match self {
            Refusal::Backwards => words::BACKWARDS.to_string(),
            Refusal::TooLong(seconds) => words::too_long(*seconds, LONGEST),
            Refusal::Replay(error) => words::not_replayed(error),
        }
    }
}

impl Clip {
    /// The simulated time of each frame.
    ///
    /// # Errors
    /// [`Refusal`] if there are none, or too many.
    pub fn frames(&self) -> Result<Vec<Micros>, Refusal> {
        if self.from >= self.to {
            return Err(Refusal::Backwards);
        }
        let speed = u64::from(self.speed.millionths()).max(1);
        let length = self.to.since(self.from).0;
        // Saturates only for runs that are too long to replay.
        let frames = length.saturating_mul(FPS).div_ceil(speed);
        if frames > LONGEST * FPS {
            return Err(Refusal::TooLong(frames.div_ceil(FPS)));
        }
        Ok((0..=frames).map(|frame| self.from.plus(Micros(frame * speed / FPS)).min(self.to)).collect())
    }
}
