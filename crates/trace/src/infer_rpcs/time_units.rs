//! Finds the units that a file's timestamps may have, and their resolution.

use super::clock::{Clock, parse_duration, time_of, unix_time_unit};
use super::line_kind::set_field;
use crate::file_formats::json::Json;
use crate::model::Resolution;
use std::collections::BTreeMap;
use std::ops::Range;

/// Microseconds per unit, in the order of preference: µs, ms, s and ns.
const UNITS: [f64; 4] = [1.0, 1e3, 1e6, 1e-3];
/// Assumed range of the typical pause between two calls at one server, in microseconds.
const PLAUSIBLE_PAUSE: Range<f64> = 200.0..20e6;
const MIN_BUSY_PAUSE: f64 = 20.0;
/// Assumed minimum length of a trace in nanoseconds, which is below any election timeout.
const MIN_NANOSECONDS: f64 = 20e6;
/// A number that looks like a Unix time is one, unless that makes the typical pause longer than this.
const MAX_PAUSE_IN_UNIX_TIME: f64 = 2e6;
/// Number of pauses or contradictions that can speak against a unit.
const MIN_EVIDENCE: usize = 8;
/// Length of a tick, in microseconds, from which a clock is too coarse to order events.
const COARSE_TICK: u64 = 20;
const MAX_TICK: u64 = 1_000_000;

/// The timestamps of a file, as they are written. A date counts as a Unix time in microseconds.
#[derive(Default, Debug)]
pub(crate) struct Timestamps {
    all: Vec<f64>,
    has_dates: bool,
    /// The times of the calls, by the source text of their receiver.
    calls: BTreeMap<String, Vec<f64>>,
    /// The time and the travel time of the first call with each number.
    travels: BTreeMap<u64, (f64, u64)>,
    last_call: Option<f64>,
    last_save: Option<f64>,
    /// Whether a call has the same time as the call or the save before it.
    repeats: bool,
}

impl Timestamps {
    pub(crate) fn add(&mut self, object: &Json<'_>) {
        let Some(value) = time_of(object) else { return };
        let Some(micros) = Clock::default().parse(value) else { return };
        let text = if let Json::Number(digits) = value { Some(*digits) } else { value.as_str() };
        let number = text.and_then(|text| text.parse::<f64>().ok());
        let time = number.unwrap_or(micros as f64);
        self.has_dates |= number.is_none();
        self.all.push(time);
        if object.get("event").and_then(Json::as_str) == Some("save") {
            self.last_save = Some(time);
        }
        if set_field(object, "rpc").is_none() {
            return;
        }
        self.repeats |= self.last_call.replace(time) == Some(time) || self.last_save == Some(time);
        let receiver = object.field("at").or_else(|| object.field("to")).map_or("", |field| field.raw);
        self.calls.entry(receiver.to_owned()).or_default().push(time);
        if let Some(number) = object.get("n").and_then(Json::as_u64)
            && let Some(travel) = object.get("way").and_then(parse_duration)
        {
            self.travels.entry(number).or_insert((time, travel));
        }
    }

    /// Returns the clock with the most likely unit. Its resolution lists the other plausible units.
    pub(crate) fn infer_clock(&self) -> Clock {
        let Some(first) = self.last_call.or(self.all.first().copied()) else { return Clock::default() };
        let unix_unit = if self.has_dates { Some(1.0) } else { unix_time_unit(first) };
        let units = self.plausible_units(unix_unit);
        let unit = units[0];
        let reads_unix_time =
            unix_unit == Some(unit) || self.all.iter().all(|time| unix_time_unit(*time).is_none());

        let micros = |time: f64| (time * unit).round() as u64;
        let divisor = self.all.iter().map(|time| micros(*time).abs_diff(micros(first))).fold(0, gcd);
        // Round times that neither repeat nor contradict each other may be exact, unless their unit is coarse.
        let tick = if self.repeats || self.contradictions(unit) > 0 {
            if divisor == 0 { MAX_TICK } else { divisor.min(MAX_TICK) }
        } else if self.has_dates {
            gcd(divisor, MAX_TICK)
        } else {
            gcd(divisor, unit.ceil() as u64)
        };
        let mut resolution = Resolution::default();
        if tick >= COARSE_TICK {
            resolution.tick = tick;
            resolution.phase = micros(first) % tick;
        }
        // A clock of whole seconds is not written in a finer unit.
        let others =
            units[1..].iter().filter(|other| **other >= 1e6 || divisor as f64 * **other / unit < 1e6);
        resolution.other_units = others.map(|other| (other / unit).log10().round() as i32).collect();
        Clock::new(unit, reads_unix_time, resolution)
    }

    /// Returns at least one unit, with the most likely first.
    fn plausible_units(&self, unix_unit: Option<f64>) -> Vec<f64> {
        let pauses = self.pauses();
        // Bursts and idle times do not move the upper quartile.
        let pause = pauses.get(pauses.len().saturating_sub(1) * 3 / 4).copied().unwrap_or_default();
        if let Some(unit) = unix_unit
            && (self.has_dates || pauses.len() < MIN_EVIDENCE || pause * unit <= MAX_PAUSE_IN_UNIX_TIME)
        {
            return vec![unit];
        }
        let mut units = UNITS.to_vec();
        let has_fractions = self.all.iter().any(|time| time.fract() > 0.0);
        units.sort_by_key(|unit| (Some(*unit) != unix_unit, has_fractions && *unit <= 1.0));
        let contradictions: Vec<usize> = units.iter().map(|unit| self.contradictions(*unit)).collect();
        let fewest = contradictions.iter().copied().min().unwrap_or_default();
        // A few calls may be numbered out of order in the true unit, too.
        let tolerated = 2 * fewest + MIN_EVIDENCE.max(self.travels.len() / 20);
        let fitting = units.into_iter().zip(contradictions).filter(|(_, count)| *count <= tolerated);
        let mut units: Vec<f64> = fitting.map(|(unit, _)| unit).collect();
        let preferred = units[0];
        // Whole milliseconds would repeat, so this may be a very busy cluster that writes microseconds.
        let may_be_busy = !has_fractions && !self.repeats && pause < PLAUSIBLE_PAUSE.start;
        units.retain(|unit| {
            PLAUSIBLE_PAUSE.contains(&(pause * unit))
                || may_be_busy && *unit == 1.0 && pause >= MIN_BUSY_PAUSE
        });
        if self.all.iter().all(|time| (time - self.all[0]).abs() < MIN_NANOSECONDS) {
            units.retain(|unit| *unit >= 1.0);
        }
        if units.is_empty() { vec![preferred] } else { units }
    }

    /// Returns the positive pauses between two calls at one server, sorted.
    fn pauses(&self) -> Vec<f64> {
        let pairs = self.calls.values().flat_map(|times| times.windows(2));
        let mut pauses: Vec<f64> = pairs.map(|pair| pair[1] - pair[0]).filter(|pause| *pause > 0.0).collect();
        pauses.sort_unstable_by(f64::total_cmp);
        pauses
    }

    /// Counts the calls that would be sent before their predecessor if times had this unit. Travel times are always in
    /// microseconds, and a whole number may have been rounded down.
    fn contradictions(&self, unit: f64) -> usize {
        let is_reversed = |((time, travel), (next_time, next_travel)): (&(f64, u64), &(f64, u64))| {
            let rounding = if next_time.fract() == 0.0 { 1.0 } else { 0.001 };
            (next_time + rounding - time) * unit + 1.0 < *next_travel as f64 - *travel as f64
        };
        self.travels.values().zip(self.travels.values().skip(1)).filter(|pair| is_reversed(*pair)).count()
    }
}

fn gcd(one: u64, other: u64) -> u64 {
    if other == 0 { one } else { gcd(other, one % other) }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the microseconds from the first time to the last, the tick, and the other units.
    fn infer(times: &[&str]) -> (u64, u64, Vec<i32>) {
        let lines: Vec<String> =
            times.iter().map(|time| format!(r#"{{"t":{time},"rpc":"RequestVote"}}"#)).collect();
        let objects: Vec<Json<'_>> = lines.iter().map(|line| Json::read(line).unwrap().0).collect();
        let mut timestamps = Timestamps::default();
        objects.iter().for_each(|object| timestamps.add(object));
        let clock = timestamps.infer_clock();
        let micros = |position: usize| clock.parse(time_of(&objects[position]).unwrap()).unwrap();
        (micros(times.len() - 1) - micros(0), clock.resolution.tick, clock.resolution.other_units)
    }

    #[test]
    fn pauses_give_one_or_two_units() {
        assert_eq!(infer(&["1000000", "1050000", "1100000"]), (100_000, 0, vec![]));
        assert_eq!(infer(&["1000000", "1005001", "1010000"]), (10_000, 0, vec![3]));
        assert_eq!(infer(&["12.012301", "12.0173", "12.022301"]), (10_000, 0, vec![]));
        assert_eq!(infer(&["10", "10", "61", "110", "9000"]), (8_990_000, 1000, vec![]));
        assert_eq!(infer(&["10", "61", "110", "9000"]), (8990, 0, vec![3]));
        assert_eq!(infer(&["4321123456789", "4321223456789"]), (100_000, 0, vec![]));
    }

    #[test]
    fn a_round_second_has_the_unit_of_its_file() {
        assert_eq!(infer(&["1797610007.939", "1797610008.0"]), (61_000, 1000, vec![]));
    }

    #[test]
    fn repeated_times_show_a_coarse_clock() {
        assert_eq!(infer(&["1797610667147176", "1797610667147176", "1797610667147179"]).1, 0);
        assert_eq!(infer(&["1797610667147", "1797610667147", "1797610667151"]).1, 4000);
        assert_eq!(infer(&["12", "12"]).1, MAX_TICK);
        assert_eq!(infer(&["\"2026-12-18T10:17:47Z\""; 2]).1, MAX_TICK);
    }
}
