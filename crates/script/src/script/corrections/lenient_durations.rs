//! Lenient parsing of durations, such as `1.5 s`, `0,5s`, `5–15 ms` and `2 seconds`.

use raftglass_input::half_width;
use raftglass_sim::Micros;

/// Accepted separators between the two ends of a duration range, such as `5..15ms`.
const RANGE_SEPARATORS: [&str; 5] = ["...", "…", "..", "-", "~"];

/// Returns the number of microseconds in the unit `name`, or `None` if the unit is unknown.
pub(crate) fn unit(name: &str) -> Option<u64> {
    let name: String = name.chars().map(half_width).map(|letter| letter.to_ascii_lowercase()).collect();
    Some(match name.trim_end_matches(['.', ',', ';']) {
        "us" | "µs" | "μs" | "usec" | "microsecond" | "microseconds" | "微秒" => 1,
        "ms" | "msec" | "millis" | "millisecond" | "milliseconds" | "毫秒" => 1_000,
        "s" | "sec" | "secs" | "second" | "seconds" | "秒" => 1_000_000,
        _ => return None,
    })
}

/// Parses a duration or a virtual time, such as `200ms` or `1.5 s`. Returns `None` if the text is invalid or
/// lacks a unit, which only `0` may omit.
#[must_use]
pub fn time(text: &str) -> Option<Micros> {
    let (number, name) = split_number(text.trim());
    if name.trim().is_empty() {
        return (number == "0").then_some(Micros::ZERO);
    }
    micros(number, unit(name.trim())?).map(Micros)
}

/// Rewrites a duration in canonical syntax, in microseconds, or returns `None` if it is invalid. An integer
/// without a unit is returned unchanged.
pub(crate) fn normalize_duration(text: &str) -> Option<String> {
    let (number, name) = split_number(text);
    if name.is_empty() && is_integer(number) {
        return Some(text.to_owned());
    }
    Some(format!("{}us", micros(number, unit(name)?)?))
}

/// Rewrites a range of durations in canonical syntax, in microseconds, or returns `None` if it is invalid.
/// The upper end must have a unit, which is the default for the lower end.
pub(crate) fn normalize_range(text: &str) -> Option<String> {
    let (min, max) = RANGE_SEPARATORS.iter().find_map(|separator| text.split_once(separator))?;
    let ((min, min_unit), (max, name)) = (split_number(min), split_number(max));
    let max_unit = unit(name)?;
    let min_unit = if min_unit.is_empty() { max_unit } else { unit(min_unit)? };
    Some(format!("{}us..{}us", micros(min, min_unit)?, micros(max, max_unit)?))
}

fn split_number(text: &str) -> (&str, &str) {
    let end = text.find(|letter: char| !(letter.is_ascii_digit() || matches!(letter, '.' | ',')));
    text.split_at(end.unwrap_or(text.len()))
}

fn is_integer(number: &str) -> bool {
    !number.is_empty() && number.bytes().all(|digit| digit.is_ascii_digit())
}

/// Converts a decimal `number` to microseconds, given the microseconds per `unit`. Returns `None` if the
/// number is invalid or ambiguous, or the result is not an integer.
fn micros(number: &str, unit: u64) -> Option<u64> {
    let (whole, fraction) = number.split_once(['.', ',']).unwrap_or((number, ""));
    if !is_integer(whole) || !(fraction.is_empty() || is_integer(fraction)) || number.ends_with(['.', ',']) {
        return None;
    }
    // `1,500 ms` is ambiguous: 1.5 ms or 1500 ms, depending on the locale.
    if fraction.len() == 3 && !whole.starts_with('0') {
        return None;
    }
    let scale = 10_u64.checked_pow(u32::try_from(fraction.len()).ok()?)?;
    let rest = if fraction.is_empty() { 0 } else { fraction.parse::<u64>().ok()?.checked_mul(unit)? };
    let whole = whole.parse::<u64>().ok()?.checked_mul(unit)?;
    (rest % scale == 0).then(|| whole.checked_add(rest / scale))?
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn normalizes_only_exact_durations() {
        for (text, expected) in [
            ("1.5s", Some("1500000us")),
            ("0,5s", Some("500000us")),
            ("2Seconds", Some("2000000us")),
            ("150MS", Some("150000us")),
            ("300µs", Some("300us")),
            ("2秒", Some("2000000us")),
            ("50", Some("50")),
            ("0.125s", Some("125000us")),
            ("1,500ms", None),
            ("1.500s", None),
            ("0.5", None),
            ("0.5us", None),
            ("1.ms", None),
            (".5s", None),
            ("5min", None),
            ("99999999999999999999s", None),
        ] {
            assert_eq!(normalize_duration(text).as_deref(), expected, "{text}");
        }
    }

    #[test]
    fn time_requires_unit() {
        for (text, expected) in [
            ("200ms", Some(200_000)),
            (" 1.5 s ", Some(1_500_000)),
            ("0", Some(0)),
            ("0ms", Some(0)),
            ("200", None),
            ("", None),
            ("-1s", None),
            ("soon", None),
        ] {
            assert_eq!(time(text), expected.map(Micros), "{text}");
        }
    }

    #[test]
    fn range_requires_unit_on_upper_end() {
        for (text, expected) in [
            ("5-15ms", Some("5000us..15000us")),
            ("5ms...1.5s", Some("5000us..1500000us")),
            ("150~300毫秒", Some("150000us..300000us")),
            ("5-15", None),
            ("5..15h", None),
            ("5ms", None),
        ] {
            assert_eq!(normalize_range(text).as_deref(), expected, "{text}");
        }
    }
}
