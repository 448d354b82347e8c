//! Playback speed: virtual time per real time, from 1/1000 to 10.

use raftglass_text as text;
use std::fmt;

/// Playback speed: the ratio of virtual time to real time. Stored in millionths, so that comparisons are
/// exact.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Speed(u32);

impl Speed {
    /// The slowest speed: 1/1000 of real time.
    pub const MIN: Speed = Speed(1_000);
    /// Real time.
    pub const REAL: Speed = Speed(1_000_000);
    /// The fastest speed: ten times real time.
    pub const MAX: Speed = Speed(10_000_000);
    /// The speed on a first visit, 1/50: a message takes about 0.5 s of real time, and heartbeats are 2.5 s
    /// apart.
    pub const START: Speed = Speed(20_000);

    /// Creates a speed from millionths of real time. Returns `None` outside [`Speed::MIN`] to [`Speed::MAX`].
    #[must_use]
    pub fn from_millionths(millionths: u32) -> Option<Speed> {
        let speed = Speed(millionths);
        (Speed::MIN..=Speed::MAX).contains(&speed).then_some(speed)
    }

    /// Returns the speed in millionths of real time.
    #[must_use]
    pub fn millionths(self) -> u32 {
        self.0
    }

    /// Parses a fraction or a decimal number such as `1/50`, `0.02` or `2.5`, optionally followed by `x` or
    /// `×`. Returns `None` if the text is invalid or the speed is out of range.
    #[must_use]
    pub fn parse(input: &str) -> Option<Speed> {
        let number = input.trim().trim_end_matches(['x', '×']);
        let millionths = match number.split_once('/') {
            Some((numerator, denominator)) => {
                let (numerator, denominator) = (parse_millionths(numerator)?, parse_millionths(denominator)?);
                (numerator * 1_000_000).checked_add(denominator / 2)?.checked_div(denominator)?
            }
            None => parse_millionths(number)?,
        };
        Speed::from_millionths(u32::try_from(millionths).ok()?)
    }
}

impl fmt::Display for Speed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&text::speed(self.0))
    }
}

/// Parses a decimal number without sign or exponent into millionths, truncating after six decimal places.
fn parse_millionths(input: &str) -> Option<u64> {
    let (whole, fraction) = input.split_once('.').unwrap_or((input, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if input.len() > 16 || whole.is_empty() && fraction.is_empty() || !digits(whole) || !digits(fraction) {
        return None;
    }
    let whole: u64 = if whole.is_empty() { 0 } else { whole.parse().ok()? };
    let fraction: u64 = format!("{fraction:0<6}").get(..6)?.parse().ok()?;
    (whole < 1_000_000).then(|| whole * 1_000_000 + fraction)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_fractions_and_decimals() {
        for (input, millionths) in [
            ("1/50", 20_000),
            ("0.02", 20_000),
            (".02", 20_000),
            ("1/3", 333_333),
            ("1/1000", 1_000),
            ("1", 1_000_000),
            ("2.5x", 2_500_000),
            ("10×", 10_000_000),
            ("3/2", 1_500_000),
        ] {
            assert_eq!(Speed::parse(input).map(Speed::millionths), Some(millionths), "{input}");
        }
    }

    #[test]
    fn rejects_invalid_and_out_of_range_speeds() {
        for input in [
            "",
            "x",
            ".",
            "-1",
            "1e1",
            "0",
            "0.0009",
            "10.1",
            "1/0",
            "0/1",
            "1/2/3",
            "1/2000",
            "NaN",
            "½",
            "9007199254740992",
        ] {
            assert_eq!(Speed::parse(input), None, "{input}");
        }
    }
}
