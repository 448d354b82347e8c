//! Printing and parsing of setting values: numbers, durations, ranges, switches and keywords.

use super::line_error::Expected;
use raftglass_raft::{Backtracking, CheckPrevLog, UpToDate};
use raftglass_sim::{Micros, Span};

/// A value that can be printed in and parsed from a script line.
pub(crate) trait Value {
    /// Formats the value in script syntax.
    fn print(&self) -> String;

    /// Parses `text` into `self`. On failure, returns the expected input.
    fn parse(&mut self, text: &str) -> Result<(), Expected>;

    /// Returns whether the value is a duration or a range of durations, and can therefore have a unit.
    fn is_duration(&self) -> bool {
        false
    }
}

/// A type with one keyword for each of its values.
trait Keywords: Copy + PartialEq + 'static {
    const VALUES: &'static [Self];
    /// The keyword for each element of `VALUES`, in the same order.
    const WORDS: &'static [&'static str];
}

impl Keywords for bool {
    const VALUES: &'static [bool] = &[true, false];
    const WORDS: &'static [&'static str] = &["on", "off"];
}

impl Keywords for Backtracking {
    const VALUES: &'static [Backtracking] = &[Backtracking::ByTerm, Backtracking::OneByOne];
    const WORDS: &'static [&'static str] = &["by-term", "one-by-one"];
}

impl Keywords for UpToDate {
    const VALUES: &'static [UpToDate] =
        &[UpToDate::LastTermThenLength, UpToDate::LengthOnly, UpToDate::Unchecked];
    const WORDS: &'static [&'static str] = &["last-term-then-length", "length-only", "unchecked"];
}

impl Keywords for CheckPrevLog {
    const VALUES: &'static [CheckPrevLog] =
        &[CheckPrevLog::Always, CheckPrevLog::ExceptHeartbeats, CheckPrevLog::Never];
    const WORDS: &'static [&'static str] = &["always", "except-heartbeats", "never"];
}

impl<T: Keywords> Value for T {
    fn print(&self) -> String {
        let named = T::VALUES.iter().zip(T::WORDS).find(|(value, _)| *value == self);
        named.map(|(_, word)| (*word).to_owned()).unwrap_or_default()
    }

    fn parse(&mut self, text: &str) -> Result<(), Expected> {
        let named = T::WORDS.iter().zip(T::VALUES).find(|(word, _)| **word == text);
        *self = *named.ok_or(Expected::OneOf(T::WORDS))?.1;
        Ok(())
    }
}

macro_rules! numbers {
    ($($number:ty),*) => {
        $(impl Value for $number {
            fn print(&self) -> String {
                self.to_string()
            }

            fn parse(&mut self, text: &str) -> Result<(), Expected> {
                const LIMIT: u64 = <$number>::MAX as u64;
                let number = number_up_to(text, LIMIT).and_then(|number| number.try_into().ok());
                *self = number.ok_or(Expected::Number { before: "", min: 0, max: LIMIT })?;
                Ok(())
            }
        })*
    };
}

numbers!(u8, u16, u32, u64);

impl Value for Micros {
    fn print(&self) -> String {
        let unit = Unit::of(*self);
        format!("{}{}", self.0 / unit.micros, unit.name)
    }

    fn is_duration(&self) -> bool {
        true
    }

    fn parse(&mut self, text: &str) -> Result<(), Expected> {
        *self =
            Unit::split(text).and_then(|(digits, unit)| unit.duration(digits)).ok_or(Expected::Duration)?;
        Ok(())
    }
}

impl Value for Span {
    /// Prints both ends in a common unit, which is written once: `150..300ms`.
    fn print(&self) -> String {
        let (min, max) = (Unit::of(self.min), Unit::of(self.max));
        let unit = if min.micros < max.micros { min } else { max };
        format!("{}..{}{}", self.min.0 / unit.micros, self.max.0 / unit.micros, unit.name)
    }

    fn is_duration(&self) -> bool {
        true
    }

    fn parse(&mut self, text: &str) -> Result<(), Expected> {
        *self = parse_span(text).ok_or(Expected::Range)?;
        Ok(())
    }
}

fn parse_span(text: &str) -> Option<Span> {
    // Numbers are integers, so the first dot starts the `..`.
    let (min, max) = text.split_once('.')?;
    let max = max.strip_prefix('.')?;
    let (max, unit) = Unit::split(max)?;
    let min = match Unit::split(min)? {
        (digits, own) if own.name.is_empty() => unit.duration(digits)?,
        (digits, own) => own.duration(digits)?,
    };
    Some(Span { min, max: unit.duration(max)? })
}

/// A unit of time.
#[derive(Clone, Copy)]
struct Unit {
    name: &'static str,
    micros: u64,
}

impl Unit {
    const SECONDS: Unit = Unit { name: "s", micros: 1_000_000 };
    const MILLIS: Unit = Unit { name: "ms", micros: 1_000 };
    const MICROS: Unit = Unit { name: "us", micros: 1 };
    /// No unit: the number counts microseconds.
    const BARE: Unit = Unit { name: "", micros: 1 };

    /// Returns the largest unit that divides `duration` evenly, or milliseconds for zero.
    fn of(duration: Micros) -> Unit {
        match duration.0 {
            0 => Unit::MILLIS,
            micros if micros % Unit::SECONDS.micros == 0 => Unit::SECONDS,
            micros if micros % Unit::MILLIS.micros == 0 => Unit::MILLIS,
            _ => Unit::MICROS,
        }
    }

    /// Splits `text` into its leading digits and its unit. Returns `None` if the unit is unknown.
    fn split(text: &str) -> Option<(&str, Unit)> {
        let (digits, name) = text.split_at(text.bytes().take_while(u8::is_ascii_digit).count());
        let units = [Unit::SECONDS, Unit::MILLIS, Unit::MICROS, Unit::BARE];
        Some((digits, units.into_iter().find(|unit| unit.name == name)?))
    }

    fn duration(self, digits: &str) -> Option<Micros> {
        Some(Micros(number_up_to(digits, u64::MAX)?.checked_mul(self.micros)?))
    }
}

/// Parses a number up to `max` that consists only of ASCII digits.
pub(crate) fn number_up_to(digits: &str, max: u64) -> Option<u64> {
    let all_digits = digits.bytes().all(|byte| byte.is_ascii_digit());
    digits.parse().ok().filter(|number| all_digits && *number <= max)
}
