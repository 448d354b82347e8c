//! Parses timestamps, and orders lines within one tick.

use crate::file_formats::json::{Field, Json};
use crate::model::Resolution;

/// Number of lines by which a handler's line may come late, since it is written after the handler ends. Lines
/// within a tick are 1 µs apart, so this is also a time.
const MAX_LINE_DELAY: u64 = 8;

/// Send time of a call, and start and end time of its handler, in microseconds.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CallTimes {
    pub(crate) sent: u64,
    pub(crate) start: u64,
    pub(crate) end: u64,
}

/// Converts the timestamps of a trace to microseconds.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Clock {
    /// Microseconds per unit of a timestamp.
    unit: f64,
    /// Whether a number in the range of Unix times is one, as opposed to an uptime.
    reads_unix_time: bool,
    pub(crate) resolution: Resolution,
    /// Timestamp of the previous line, and the number of consecutive lines with that timestamp.
    last: (u64, u64),
}

impl Default for Clock {
    fn default() -> Clock {
        Clock::new(1.0, true, Resolution::default())
    }
}

impl Clock {
    pub(super) fn new(unit: f64, reads_unix_time: bool, resolution: Resolution) -> Clock {
        Clock { unit, reads_unix_time, resolution, last: (0, 0) }
    }

    /// Parses a number or an RFC 3339 date into microseconds. Returns `None` if it is neither, or out of
    /// range.
    pub(crate) fn parse(&self, value: &Json<'_>) -> Option<u64> {
        let digits = match value {
            Json::Number(digits) => digits,
            _ => value.as_str()?,
        };
        let Ok(number) = digits.parse::<f64>() else { return parse_rfc3339(digits) };
        let unit = unix_time_unit(number).filter(|_| self.reads_unix_time).unwrap_or(self.unit);
        (0.0..1e20).contains(&number).then_some((number * unit).round() as u64)
    }

    /// Returns the timestamp of `object`, the next line of the trace, in microseconds; `None` if it has none.
    /// With a coarse clock, consecutive lines with equal timestamps are spaced 1 µs apart to preserve their
    /// order for the player. No verdict relies on that order.
    pub(crate) fn line_time(&mut self, object: &Json<'_>) -> Option<u64> {
        let time = self.parse(time_of(object)?)?;
        if self.resolution.tick == 0 {
            return Some(time);
        }
        let before = if self.last.0 == time { self.last.1 } else { 0 };
        self.last = (time, before + 1);
        Some(time.saturating_add((before + 1).min(self.resolution.tick - 1)))
    }

    /// Returns the times of the call in `object`, whose handler starts at `line_time` in microseconds. With a
    /// coarse clock, durations are rounded down to a multiple of its resolution.
    pub(crate) fn call_times(&self, object: &Json<'_>, line_time: u64) -> CallTimes {
        let count = |name| object.get(name).and_then(parse_duration);
        let sent = object.get("sent").and_then(|sent| self.parse(sent));
        let (duration, transit) = (count("us").unwrap_or(0), count("way").unwrap_or(0));
        if self.resolution.tick == 0 {
            let sent = sent.unwrap_or_else(|| line_time.saturating_sub(transit));
            return CallTimes { sent, start: line_time, end: line_time.saturating_add(duration) };
        }
        let ticks = |time: u64| time / self.resolution.tick * self.resolution.tick;
        let sent = sent.map_or(line_time.saturating_sub(ticks(transit)), |sent| {
            line_time.min(sent.saturating_add(self.resolution.tick - 1))
        });
        CallTimes { sent, start: line_time, end: line_time.saturating_add(ticks(duration)) }
    }

    /// Returns the maximum time by which a handler may have started before its recorded time, in
    /// microseconds.
    pub(crate) fn blur(&self) -> u64 {
        if self.resolution.tick > 0 { MAX_LINE_DELAY } else { 0 }
    }
}

/// Parses a number of microseconds. A fraction is rounded up, and a negative number is 0.
pub(crate) fn parse_duration(value: &Json<'_>) -> Option<u64> {
    let digits = if let Json::Number(digits) = value { digits } else { value.as_str()? };
    digits.parse::<f64>().ok().map(|micros| micros.ceil() as u64)
}

/// Returns the timestamp of a trace line: its field `t` or, for a call, the logger's own time field.
pub(crate) fn time_of<'o, 'a>(object: &'o Json<'a>) -> Option<&'o Json<'a>> {
    object.get("t").or_else(|| object.get("rpc").and_then(|_| logger_time(object)))
}

/// Returns the microseconds per unit if `number` is a Unix time between 2017 and 2049.
pub(super) fn unix_time_unit(number: f64) -> Option<f64> {
    Some(match number {
        1.5e9..2.5e9 => 1e6,
        1.5e12..2.5e12 => 1e3,
        1.5e15..2.5e15 => 1.0,
        1.5e18..2.5e18 => 1e-3,
        _ => return None,
    })
}

/// Parses an RFC 3339 timestamp into microseconds since 1970. A timestamp without a UTC offset is taken
/// as UTC.
pub(crate) fn parse_rfc3339(text: &str) -> Option<u64> {
    let (date, time) = text.split_once(['T', ' '])?;
    let mut numbers = date.split('-').map(|number| number.parse::<u64>().ok());
    let (year, month, day) = (numbers.next()??, numbers.next()??, numbers.next()??);
    if !(1970..10_000).contains(&year) || !(1..=12).contains(&month) || !(1..=31).contains(&day) {
        return None;
    }
    // Start the year in March, so that a leap day is its last day.
    let (year, month) = if month < 3 { (year - 1, month + 9) } else { (year, month - 3) };
    let days = 365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day - 719_469;
    let (time, zone) = time.split_at(time.find(['Z', '+', '-']).unwrap_or(time.len()));
    (days * 86_400_000_000 + parse_time_of_day(time)?).checked_add_signed(-utc_offset(zone).unwrap_or(0))
}

/// Parses a UTC offset such as `+08:00`, `-0500` or `+01` into microseconds.
fn utc_offset(zone: &str) -> Option<i64> {
    let digits = zone.strip_prefix(['+', '-'])?.split(' ').next()?.replace(':', "");
    let (hours, minutes) = digits.split_at_checked(2)?;
    let minutes = if minutes.is_empty() { 0 } else { minutes.parse::<u8>().ok()? };
    let offset = (i64::from(hours.parse::<u8>().ok()?) * 60 + i64::from(minutes)) * 60_000_000;
    Some(if zone.starts_with('-') { -offset } else { offset })
}

/// Returns the timestamp in a line of a JSON logger such as `slog` or `zap`: the field `time`, `ts`,
/// `timestamp` or `@timestamp`.
pub(crate) fn logger_time<'o, 'a>(line: &'o Json<'a>) -> Option<&'o Json<'a>> {
    let is_time_field =
        |field: &&Field<'_>| ["time", "ts", "timestamp", "@timestamp"].contains(&&*field.name);
    line.fields().iter().find(is_time_field).map(|field| &field.value)
}

/// Parses a time of day into microseconds since midnight. It may follow a prefix or a date, as Go's logger
/// writes it: `Raft16:28:44.5`, `2023-06-05T14:47:00Z`.
pub(crate) fn parse_time_of_day(word: &str) -> Option<u64> {
    let word = word.rsplit('T').next()?;
    let word = word.trim_matches(|character: char| !character.is_ascii_digit());
    let mut parts = word.split(':');
    let (hours, minutes) = (parts.next()?.parse::<u64>().ok()?, parts.next()?.parse::<u64>().ok()?);
    let seconds = parts.next()?.replace(',', ".");
    let seconds = seconds.split(['+', '-']).next()?.parse::<f64>().ok()?;
    let is_time = hours < 24 && minutes < 60 && (0.0..60.0).contains(&seconds);
    is_time.then(|| (hours * 60 + minutes) * 60_000_000 + (seconds * 1e6).round() as u64)
}

/// Parses an all-digit timestamp into microseconds; `None` if it has fewer than six digits or other
/// characters. Six to nine digits count units of 100 µs, as in the `dslogs` format of the MIT lab. Ten or
/// more are a Unix time or microseconds.
pub(crate) fn parse_digit_timestamp(word: &str) -> Option<u64> {
    let is_time = word.len() >= 6 && word.bytes().all(|byte| byte.is_ascii_digit());
    let number = word.parse::<u64>().ok().filter(|_| is_time)?;
    match number {
        1_500_000_000..2_500_000_000 => number.checked_mul(1_000_000),
        1_500_000_000_000..2_500_000_000_000 => number.checked_mul(1_000),
        1_500_000_000_000_000_000.. => Some(number / 1_000),
        _ if word.len() >= 10 => Some(number),
        _ => number.checked_mul(100),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn huge_times_saturate_with_a_coarse_clock() {
        let mut clock = Clock::new(1.0, true, Resolution { tick: 1_000, ..Resolution::default() });
        let line = Json::read(r#"{"t":9e19,"sent":9e19}"#).unwrap().0;
        assert_eq!(clock.line_time(&line), Some(u64::MAX));
        assert_eq!(clock.call_times(&line, u64::MAX).sent, u64::MAX);
    }

    #[test]
    fn applies_utc_offsets() {
        for local in
            ["2026-12-18T18:17:47.1+08:00", "2026-12-18T04:47:47.1-0530", "2026-12-18 11:17:47.1 +01"]
        {
            assert_eq!(parse_rfc3339(local), parse_rfc3339("2026-12-18T10:17:47.1Z"), "{local}");
        }
    }
}
