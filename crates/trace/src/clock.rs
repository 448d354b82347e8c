//! The clock of a program: its unit where it does not count from 1970, and the order of what happened in one of its ticks.

use super::json::Field;
use super::json::Json;

/// Servers that talk to each other write no more lines in a second, and no fewer.
const LINES_A_SECOND: std::ops::Range<f64> = 0.2..20_000.0;
/// A clock with ticks of so many microseconds does not tell what came first.
const COARSE: u64 = 1_000;
/// A handler writes its line when it ends, perhaps after so many that ended later.
const LATE_LINES: u64 = 8;

/// When a call was sent, and when its handler began and ended.
#[derive(Clone, Copy, Debug)]
pub(super) struct When {
    pub(super) sent: u64,
    pub(super) begins: u64,
    pub(super) ends: u64,
}

/// Tells the microseconds of each line.
#[derive(Debug)]
pub(super) struct Clock {
    /// Microseconds in one unit of times that do not count from 1970.
    unit: f64,
    /// The length of a tick, if it is coarse, else 0.
    tick: u64,
    /// The tick of the last line, and how many lines there were in it.
    last: (u64, u64),
}

impl Default for Clock {
    fn default() -> Clock {
        Clock { unit: 1.0, tick: 0, last: (0, 0) }
    }
}

impl Clock {
    /// The microseconds of a time as it stands there.
    pub(super) fn read(&self, value: &Json<'_>) -> Option<u64> {
        let digits = match value {
            Json::Number(digits) => digits,
            _ => value.text()?,
        };
        let Ok(number) = digits.parse::<f64>() else { return date_and_time(digits) };
        let unit = since_1970(number).unwrap_or(self.unit);
        (0.0..1e20).contains(&number).then_some((number * unit).round() as u64)
    }

    /// When a line was written. Of a coarse clock, that of the line before and a little.
    pub(super) fn line(&mut self, object: &Json<'_>) -> Option<u64> {
        let time = self.read(time_of(object)?)?;
        if self.tick == 0 {
            return Some(time);
        }
        let before = if self.last.0 == time { self.last.1 } else { 0 };
        self.last = (time, before + 1);
        Some(time + (before + 1).min(self.tick - 1))
    }

    /// When a call was sent and handled, by the time of its line.
    pub(super) fn call(&self, object: &Json<'_>, line: u64) -> When {
        let count = |name| object.get(name).and_then(Json::count);
        let sent = object.get("sent").and_then(|sent| self.read(sent));
        let (runs, way) = (count("us").unwrap_or(0), count("way").unwrap_or(0));
        if self.tick == 0 {
            let sent = sent.unwrap_or_else(|| line.saturating_sub(way));
            return When { sent, begins: line, ends: line.saturating_add(runs) };
        }
        let ticks = |time: u64| time / self.tick * self.tick;
        let sent = sent.map_or(line.saturating_sub(ticks(way)), |sent| line.min(sent + self.tick - 1));
        When { sent, begins: line, ends: line.saturating_add(ticks(runs)) }
    }

    /// How much earlier a handler may have begun than its line says.
    pub(super) fn blur(&self) -> u64 {
        if self.tick > 0 { LATE_LINES } else { 0 }
    }
}

/// The time of a line: its own, or that with which a logger begins the line of a call.
pub(super) fn time_of<'o, 'a>(object: &'o Json<'a>) -> Option<&'o Json<'a>> {
    object.get("t").or_else(|| object.get("rpc").and_then(|_| time_of_logger(object)))
}

/// Microseconds in one unit of such a time, if it is one since 1970: of the years 2017 to 2049.
fn since_1970(number: f64) -> Option<f64> {
    Some(match number {
        1.5e9..2.5e9 if number.fract() > 0.0 => 1e6,
        1.5e12..2.5e12 => 1e3,
        1.5e15..2.5e15 => 1.0,
        1.5e18..2.5e18 => 1e-3,
        _ => return None,
    })
}

/// What the times of all calls show of their clock.
#[derive(Default, Debug)]
pub(super) struct Times {
    count: u32,
    /// The first and the last, and whether they count from 1970.
    range: Option<(f64, f64)>,
    counts_from_1970: bool,
    before: Option<u64>,
    /// How often a time was that of the call before.
    repeated: u32,
    /// The first in millionths, and what divides the distance of all others from it.
    from: u64,
    divisor: u64,
}

impl Times {
    pub(super) fn add(&mut self, object: &Json<'_>) {
        let Some(value) = object.get("rpc").and_then(|_| time_of(object)) else { return };
        let number = match value {
            Json::Number(digits) => digits.parse::<f64>().ok(),
            _ => value.text().and_then(|text| text.parse().ok()),
        };
        let since_1970 = number.is_none_or(|number| since_1970(number).is_some());
        let number = if since_1970 { Clock::default().read(value).map(|time| time as f64) } else { number };
        let Some(number) = number.filter(|number| (0.0..1e13).contains(number) || since_1970) else { return };
        // Microseconds since 1970 have no smaller parts.
        let parts = if since_1970 { number as u64 } else { (number * 1e6).round() as u64 };
        let (first, last) = self.range.unwrap_or((number, number));
        self.range = Some((first.min(number), last.max(number)));
        self.counts_from_1970 |= since_1970;
        self.repeated += u32::from(self.before == Some(parts));
        self.from = if self.count == 0 { parts } else { self.from };
        self.divisor = common_divisor(self.divisor, parts.abs_diff(self.from));
        (self.before, self.count) = (Some(parts), self.count + 1);
    }

    /// The clock, if it is not one of microseconds.
    pub(super) fn clock(&self) -> Option<Clock> {
        let (first, last) = self.range?;
        let is_likely = |unit: &f64| {
            let seconds = (last - first) * unit / 1e6;
            LINES_A_SECOND.contains(&(f64::from(self.count) / seconds))
        };
        let units = [1.0, 1e3, 1e6, 1e-3];
        let unit = units.into_iter().find(is_likely).filter(|_| !self.counts_from_1970).unwrap_or(1.0);
        let tick = match (self.divisor, self.counts_from_1970) {
            (0, _) => 1_000_000,
            (divisor, true) => divisor.min(1_000_000),
            (divisor, false) => (divisor as f64 * unit / 1e6).min(1e6) as u64,
        };
        let tick = if tick >= COARSE && self.repeated > 0 { tick } else { 0 };
        (unit != 1.0 || tick > 0).then_some(Clock { unit, tick, last: (0, 0) })
    }
}

fn common_divisor(one: u64, other: u64) -> u64 {
    if other == 0 { one } else { common_divisor(other, one % other) }
}

/// A time as RFC 3339 has it, in microseconds since 1970. Zones are left out: a trace has one.
pub(super) fn date_and_time(text: &str) -> Option<u64> {
    let (date, time) = text.split_once(['T', ' '])?;
    let mut numbers = date.split('-').map(|number| number.parse::<u64>().ok());
    let (year, month, day) = (numbers.next()??, numbers.next()??, numbers.next()??);
    if !(1970..10_000).contains(&year) || !(1..=12).contains(&month) || !(1..=31).contains(&day) {
        return None;
    }
    // Years begin in March, so that a leap day is the last one.
    let (year, month) = if month < 3 { (year - 1, month + 9) } else { (year, month - 3) };
    let days = 365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day - 719_469;
    Some(days * 86_400_000_000 + clock(time.split(['Z', '+', '-']).next()?)?)
}

/// The time in a line of a logger that writes JSON, such as `slog` and `zap`.
pub(super) fn time_of_logger<'o, 'a>(line: &'o Json<'a>) -> Option<&'o Json<'a>> {
    let called = |field: &&Field<'_>| ["time", "ts", "timestamp", "@timestamp"].contains(&&*field.name);
    line.fields().iter().find(called).map(|field| &field.value)
}

/// What Go's logger writes, also behind a prefix or a date: `Raft16:28:44.5`, `2023-06-05T14:47:00Z`.
pub(super) fn clock(word: &str) -> Option<u64> {
    let word = word.rsplit('T').next()?;
    let word = word.trim_matches(|letter: char| !letter.is_ascii_digit());
    let mut parts = word.split(':');
    let (hours, minutes) = (parts.next()?.parse::<u64>().ok()?, parts.next()?.parse::<u64>().ok()?);
    let seconds = parts.next()?.replace(',', ".");
    let seconds = seconds.split(['+', '-']).next()?.parse::<f64>().ok()?;
    let is_time = hours < 24 && minutes < 60 && (0.0..60.0).contains(&seconds);
    is_time.then(|| (hours * 60 + minutes) * 60_000_000 + (seconds * 1e6).round() as u64)
}

/// What `dslogs` reads: six digits or more, of 100 µs each. Ten and more are microseconds, or a time since 1970.
pub(super) fn digits(word: &str) -> Option<u64> {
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

    fn clock(times: &[&str]) -> Option<(f64, u64)> {
        let mut seen = Times::default();
        for time in times {
            let line = format!("{{\"t\":{time},\"rpc\":\"RequestVote\"}}");
            seen.add(&Json::read(&line).unwrap().0);
        }
        seen.clock().map(|clock| (clock.unit, clock.tick))
    }

    #[test]
    fn the_unit_is_that_in_which_servers_talk() {
        assert_eq!(clock(&["1000000", "1005000", "1010000"]), None);
        assert_eq!(clock(&["1797610667147176", "1797610667147176", "1797610667147179"]), None);
        assert_eq!(clock(&["12.0123", "12.0173", "12.0223"]), Some((1e6, 0)));
        assert_eq!(clock(&["10", "15", "20", "100"]), Some((1e3, 0)));
        assert_eq!(clock(&["84321123456789", "84321128456789"]), None);
        assert_eq!(clock(&["4321123456789", "4321623456789", "4322123456789"]), Some((1e-3, 0)));
    }

    #[test]
    fn coarse_clocks_repeat_themselves() {
        assert_eq!(clock(&["1797610667147", "1797610667147", "1797610667148"]), Some((1.0, 1_000)));
        assert_eq!(clock(&["12", "12"]), Some((1.0, 1_000_000)));
        let date = "\"2026-12-18T10:17:47Z\"";
        assert_eq!(clock(&[date, date]), Some((1.0, 1_000_000)));
    }
}
