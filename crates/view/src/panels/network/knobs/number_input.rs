//! Parses the numbers that users type or paste into a knob's field: `12.5`, `12,5`, `1 500 ms`, `１５０`.

use super::{Knob, Unit};
use raftglass_sim::Dials;
use raftglass_text as text;

/// The reason why a typed number is rejected.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum InvalidNumber {
    /// The text is not a number in the knob's unit.
    NotANumber,
    /// The comma may be a thousands separator or a decimal comma.
    Ambiguous {
        /// The value if the comma separates thousands: `1500`.
        thousands: String,
        /// The value if the comma is a decimal comma: `1.5`.
        decimal: String,
    },
    OutOfRange {
        least: u64,
        most: u64,
    },
}

impl Knob {
    /// Parses a typed value into microseconds or parts per million, and checks it against the knob's minimum
    /// and the maximum `most`.
    ///
    /// # Errors
    /// Returns an error if the text is not a number, is ambiguous, or is out of range.
    pub fn typed(self, text: &str, most: u64) -> Result<u64, InvalidNumber> {
        let value = self.parse_unbounded(text)?;
        let least = self.least();
        // The bounds are small enough to be exact as floats.
        let within = (least as f64..=most as f64).contains(&value);
        if within { Ok(value as u64) } else { Err(InvalidNumber::OutOfRange { least, most }) }
    }

    /// Parses typed text to microseconds or parts per million, without checking bounds.
    pub(crate) fn parse_unbounded(self, text: &str) -> Result<f64, InvalidNumber> {
        let text: String = text.trim().chars().map(to_ascii).collect();
        let number = text.trim_end_matches(|c: char| c.is_alphabetic() || c == '%');
        let unit = &text[number.len()..];
        let scale = match (self.unit(), unit.to_lowercase().as_str()) {
            (_, "") | (Unit::Milliseconds, "ms" | "毫秒") | (Unit::Percent, "%") => self.one(),
            (Unit::Milliseconds, "s" | "sec" | "秒") => 1_000_000,
            (Unit::Milliseconds, "us" | "µs" | "μs" | "微秒") => 1,
            _ => return Err(InvalidNumber::NotANumber),
        };
        Ok((parse_decimal(number.trim_end())? * scale as f64).round())
    }

    /// Returns the raw value of one display unit: 1 ms in microseconds, or 1 % in parts per million.
    #[must_use]
    pub fn one(self) -> u64 {
        match self.unit() {
            Unit::Milliseconds => 1_000,
            Unit::Percent => 10_000,
        }
    }

    /// Returns the knob's maximum given the other settings, in microseconds or parts per million. Two knobs
    /// may share a limit, such as loss and duplication.
    #[must_use]
    pub fn most_beside(self, dials: &Dials) -> u64 {
        let other = match self {
            Knob::Jitter => dials.latency.min.0,
            Knob::ElectionRange => dials.election_timeout.min.0,
            Knob::DiskRange => dials.disk.min.0,
            Knob::Loss => dials.duplicate_ppm.into(),
            Knob::Duplication => dials.loss_ppm.into(),
            Knob::Latency | Knob::ElectionTimeout | Knob::Heartbeat | Knob::Disk => 0,
        };
        self.most().saturating_sub(other)
    }
}

impl InvalidNumber {
    /// Returns the validation message for the rejected input `typed`.
    #[must_use]
    pub fn message(&self, knob: Knob, typed: &str) -> String {
        let unit = knob.unit().sign();
        match self {
            InvalidNumber::NotANumber => text::not_a_number(typed, unit),
            InvalidNumber::Ambiguous { thousands, decimal } => text::two_numbers(typed, thousands, decimal),
            InvalidNumber::OutOfRange { least, most } => {
                text::out_of_range(typed, &knob.number(*least), &knob.value_text(*most))
            }
        }
    }
}

/// Maps full-width and typographic characters, as input methods produce them, to ASCII.
fn to_ascii(c: char) -> char {
    match c {
        '！'..='～' => char::from_u32(u32::from(c) - 0xfee0).unwrap_or(c),
        '。' => '.',
        '、' => ',',
        '−' | '–' => '-',
        '’' => '\'',
        other => other,
    }
}

/// Parses a number with a decimal point or comma and optional thousands separators.
fn parse_decimal(text: &str) -> Result<f64, InvalidNumber> {
    let last = text.rfind(['.', ',']).filter(|last| text.matches(&text[*last..=*last]).count() == 1);
    let (whole, fraction) = last.map_or((text, ""), |last| (&text[..last], &text[last + 1..]));
    let is_separator = |c: char| matches!(c, '.' | ',' | '\'') || c.is_whitespace();
    let digits = whole.trim_start_matches(['-', '+']);
    let mut thousands = digits.split(is_separator);
    let first = thousands.next().unwrap_or_default();
    let has_separators = digits.contains(is_separator);
    if has_separators && (!(1..=3).contains(&first.len()) || thousands.any(|digits| digits.len() != 3)) {
        return Err(InvalidNumber::NotANumber);
    }
    let whole: String = whole.chars().filter(|c| !is_separator(*c)).collect();
    let number = if fraction.is_empty() { whole.clone() } else { format!("{whole}.{fraction}") };
    let value: f64 = number.parse().map_err(|_| InvalidNumber::NotANumber)?;
    let comma = last.is_some_and(|last| text[last..].starts_with(','));
    let could_be_thousands = (1..=3).contains(&first.len()) && !first.starts_with('0') && fraction.len() == 3;
    if comma && !has_separators && could_be_thousands {
        let thousands = format!("{whole}{fraction}");
        return Err(InvalidNumber::Ambiguous { thousands, decimal: value.to_string() });
    }
    if value.is_finite() { Ok(value) } else { Err(InvalidNumber::NotANumber) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_sim::{Setup, Span};

    fn dials() -> Dials {
        Setup::new(1, 3).dials
    }

    fn typed(knob: Knob, text: &str) -> Result<u64, InvalidNumber> {
        knob.typed(text, knob.most_beside(&dials()))
    }

    #[test]
    fn a_number_means_the_same_however_it_is_typed() {
        for (texts, value) in [
            ("0.5|0,5|.5|,5| 0,5 |０．５|０，５|0,5 ms|0.500|0,500|500 µs|5e-1", 500),
            ("1.5|1,5|+1,5|1,50|1.500|1,5ms|1,5 MS|1。5", 1_500),
            ("1500|1 500|1\u{a0}500|1\u{202f}500|1'500|1’500|1.5 s|1,5 s|1500 毫秒|1.5秒|1500,0", 1_500_000),
            ("12,345.5|12.345,5|12 345,5|12345.5", 12_345_500),
        ] {
            for text in texts.split('|') {
                assert_eq!(typed(Knob::Latency, text), Ok(value), "{text}");
            }
        }
        for text in ["12,5", "12.5 %", "12,5％"] {
            assert_eq!(typed(Knob::Loss, text), Ok(125_000), "{text}");
        }
    }

    #[test]
    fn rejects_invalid_and_ambiguous_numbers() {
        let texts = "| |x|-|,|.|1,2,3|1 5|1.2.3|12,34,567|5 %|5 kg|NaN|inf|infinity|--5|1-5|5..10";
        for text in texts.split('|') {
            assert_eq!(typed(Knob::Latency, text), Err(InvalidNumber::NotANumber), "{text}");
        }
        assert_eq!(typed(Knob::Loss, "5 ms"), Err(InvalidNumber::NotANumber));
        let ambiguous = InvalidNumber::Ambiguous { thousands: "1500".into(), decimal: "1.5".into() };
        assert_eq!(typed(Knob::Latency, "1,500"), Err(ambiguous));
    }

    #[test]
    fn rejects_out_of_range_values() {
        let outside = |least, most| Err(InvalidNumber::OutOfRange { least, most });
        for text in ["-5", "−5", "100000", "60000.1", "61 s", "1e30"] {
            assert_eq!(typed(Knob::Latency, text), outside(0, Setup::MAX_DURATION.0), "{text}");
        }
        assert_eq!(typed(Knob::Heartbeat, "0"), outside(Setup::MIN_TIMER.0, Setup::MAX_DURATION.0));
        assert_eq!(typed(Knob::Loss, "100,1"), outside(0, 1_000_000));
        let dials = Dials { latency: Span::millis(59_000, 59_001), duplicate_ppm: 400_000, ..dials() };
        assert_eq!(Knob::Jitter.typed("1001", Knob::Jitter.most_beside(&dials)), outside(0, 1_000_000));
        assert_eq!(Knob::Loss.typed("61", Knob::Loss.most_beside(&dials)), outside(0, 600_000));
        assert_eq!(Knob::Loss.typed("60", Knob::Loss.most_beside(&dials)), Ok(600_000));
    }
}
