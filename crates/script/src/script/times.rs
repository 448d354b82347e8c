//! Lengths of time as people write them: `1.5 s`, `0,5s`, `5–15 ms`, `2 seconds`.

use raftglass_input::half_width;
use raftglass_sim::Micros;

/// What stands between the two ends of a range.
const BETWEEN: [&str; 5] = ["...", "…", "..", "-", "~"];

/// The microseconds of a unit.
pub(super) fn unit(name: &str) -> Option<u64> {
    let name: String = name.chars().map(half_width).map(|letter| letter.to_ascii_lowercase()).collect();
    Some(match name.trim_end_matches(['.', ',', ';']) {
        "us" | "µs" | "μs" | "usec" | "microsecond" | "microseconds" | "微秒" => 1,
        "ms" | "msec" | "millis" | "millisecond" | "milliseconds" | "毫秒" => 1_000,
        "s" | "sec" | "secs" | "second" | "seconds" | "秒" => 1_000_000,
        _ => return None,
    })
}

/// A moment or a length of time with its unit, as people write it in scripts: `200ms`, `1.5 s`. Only 0 needs none.
#[must_use]
pub fn time(text: &str) -> Option<Micros> {
    let (number, name) = split(text.trim());
    if name.trim().is_empty() {
        return (number == "0").then_some(Micros::ZERO);
    }
    micros(number, unit(name.trim())?).map(Micros)
}

/// A length with its unit, as the language has it. A number without one is as it is.
pub(super) fn length(text: &str) -> Option<String> {
    let (number, name) = split(text);
    if name.is_empty() && is_whole(number) {
        return Some(text.to_owned());
    }
    Some(format!("{}us", micros(number, unit(name)?)?))
}

/// Two lengths, of which the second has a unit.
pub(super) fn range(text: &str) -> Option<String> {
    let (least, most) = BETWEEN.iter().find_map(|between| text.split_once(between))?;
    let ((least, own), (most, name)) = (split(least), split(most));
    let common = unit(name)?;
    let own = if own.is_empty() { common } else { unit(own)? };
    Some(format!("{}us..{}us", micros(least, own)?, micros(most, common)?))
}

fn split(text: &str) -> (&str, &str) {
    let end = text.find(|letter: char| !(letter.is_ascii_digit() || matches!(letter, '.' | ',')));
    text.split_at(end.unwrap_or(text.len()))
}

fn is_whole(number: &str) -> bool {
    !number.is_empty() && number.bytes().all(|digit| digit.is_ascii_digit())
}

/// A decimal number of a unit, if it is a whole number of microseconds.
fn micros(number: &str, unit: u64) -> Option<u64> {
    let (whole, part) = number.split_once(['.', ',']).unwrap_or((number, ""));
    if !is_whole(whole) || !(part.is_empty() || is_whole(part)) || number.ends_with(['.', ',']) {
        return None;
    }
    // `1,500 ms` is one and a half to some, and a thousand times as much to others.
    if part.len() == 3 && !whole.starts_with('0') {
        return None;
    }
    let scale = 10_u64.checked_pow(u32::try_from(part.len()).ok()?)?;
    let rest = if part.is_empty() { 0 } else { part.parse::<u64>().ok()?.checked_mul(unit)? };
    let whole = whole.parse::<u64>().ok()?.checked_mul(unit)?;
    (rest % scale == 0).then(|| whole.checked_add(rest / scale))?
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lengths_are_exact_or_none() {
        for (text, found) in [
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
            assert_eq!(length(text).as_deref(), found, "{text}");
        }
    }

    #[test]
    fn moments_have_a_unit() {
        for (text, found) in [
            ("200ms", Some(200_000)),
            (" 1.5 s ", Some(1_500_000)),
            ("0", Some(0)),
            ("0ms", Some(0)),
            ("200", None),
            ("", None),
            ("-1s", None),
            ("soon", None),
        ] {
            assert_eq!(time(text), found.map(Micros), "{text}");
        }
    }

    #[test]
    fn ranges_have_their_unit_at_the_end() {
        for (text, found) in [
            ("5-15ms", Some("5000us..15000us")),
            ("5ms...1.5s", Some("5000us..1500000us")),
            ("150~300毫秒", Some("150000us..300000us")),
            ("5-15", None),
            ("5..15h", None),
            ("5ms", None),
        ] {
            assert_eq!(range(text).as_deref(), found, "{text}");
        }
    }
}
