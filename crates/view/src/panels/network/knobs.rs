//! The sliders for network, timers and disks: their values, limits and stops.

mod number_input;

pub use number_input::InvalidNumber;

use raftglass_sim::{DialValue, Dials, Micros, Setup, Span};
use raftglass_text::{self as text, Label};

/// A simulation setting that has a slider and a number field. A range has two knobs: its minimum and its
/// width.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Knob {
    /// Minimum network latency of a message.
    Latency,
    /// Width of the network latency range: maximum minus minimum.
    Jitter,
    /// Probability that a message is lost.
    Loss,
    /// Probability that a message is delivered twice.
    Duplication,
    /// Minimum election timeout.
    ElectionTimeout,
    /// Width of the election timeout range: maximum minus minimum.
    ElectionRange,
    Heartbeat,
    /// Minimum latency of a disk write.
    Disk,
    /// Width of the disk latency range: maximum minus minimum.
    DiskRange,
}

/// The unit in which a knob (a simulation setting with a slider) is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    /// Shown in milliseconds; the raw values are microseconds.
    Milliseconds,
    /// Shown in percent; the raw values are parts per million.
    Percent,
}

/// The slider's stops for durations, in milliseconds.
const DURATION_STOPS_MS: [u64; 24] =
    [0, 1, 2, 3, 5, 8, 10, 15, 20, 30, 40, 50, 75, 100, 150, 200, 250, 300, 400, 500, 750, 1000, 1500, 2000];

/// The slider's stops for probabilities, in parts per million.
const PROBABILITY_STOPS_PPM: [u64; 14] = [
    0, 1_000, 5_000, 10_000, 20_000, 50_000, 100_000, 150_000, 200_000, 300_000, 400_000, 500_000, 750_000,
    1_000_000,
];

impl Knob {
    /// All knobs, in the order of the panel.
    pub const ALL: [Knob; 9] = [
        Knob::Latency,
        Knob::Jitter,
        Knob::Loss,
        Knob::Duplication,
        Knob::ElectionTimeout,
        Knob::ElectionRange,
        Knob::Heartbeat,
        Knob::Disk,
        Knob::DiskRange,
    ];

    #[must_use]
    pub fn name(self) -> Label {
        match self {
            Knob::Latency => text::knobs::LATENCY,
            Knob::Jitter => text::knobs::JITTER,
            Knob::Loss => text::knobs::LOSS,
            Knob::Duplication => text::knobs::DUPLICATION,
            Knob::ElectionTimeout => text::knobs::ELECTION_TIMEOUT,
            Knob::ElectionRange => text::knobs::ELECTION_RANGE,
            Knob::Heartbeat => text::knobs::HEARTBEAT,
            Knob::Disk => text::knobs::DISK,
            Knob::DiskRange => text::knobs::DISK_RANGE,
        }
    }

    /// Returns the knob's tooltip.
    #[must_use]
    pub fn explained(self) -> Label {
        match self {
            Knob::Latency => text::knobs::ABOUT_LATENCY,
            Knob::Jitter => text::knobs::ABOUT_JITTER,
            Knob::Loss => text::knobs::ABOUT_LOSS,
            Knob::Duplication => text::knobs::ABOUT_DUPLICATION,
            Knob::ElectionTimeout => text::knobs::ABOUT_ELECTION_TIMEOUT,
            Knob::ElectionRange => text::knobs::ABOUT_ELECTION_RANGE,
            Knob::Heartbeat => text::knobs::ABOUT_HEARTBEAT,
            Knob::Disk => text::knobs::ABOUT_DISK,
            Knob::DiskRange => text::knobs::ABOUT_DISK_RANGE,
        }
    }

    #[must_use]
    pub fn unit(self) -> Unit {
        if matches!(self, Knob::Loss | Knob::Duplication) { Unit::Percent } else { Unit::Milliseconds }
    }

    /// Returns the knob's current value, in microseconds or parts per million.
    #[must_use]
    pub fn value(self, dials: &Dials) -> u64 {
        let range = |span: Span| span.max.since(span.min).0;
        match self {
            Knob::Latency => dials.latency.min.0,
            Knob::Jitter => range(dials.latency),
            Knob::Loss => dials.loss_ppm.into(),
            Knob::Duplication => dials.duplicate_ppm.into(),
            Knob::ElectionTimeout => dials.election_timeout.min.0,
            Knob::ElectionRange => range(dials.election_timeout),
            Knob::Heartbeat => dials.heartbeat.0,
            Knob::Disk => dials.disk.min.0,
            Knob::DiskRange => range(dials.disk),
        }
    }

    /// Returns the new simulation setting for a knob set to `value` (microseconds or parts per million),
    /// clamped to the simulator's limits. Moving the minimum of a range preserves its width where possible.
    #[must_use]
    pub fn turned(self, dials: &Dials, value: u64) -> DialValue {
        let with_min = |span: Span| {
            let min = Micros(value.clamp(self.least(), Setup::MAX_DURATION.0));
            Span { min, max: min.plus(span.max.since(span.min)).min(Setup::MAX_DURATION) }
        };
        let with_width =
            |span: Span| Span { max: span.min.plus(Micros(value)).min(Setup::MAX_DURATION), ..span };
        let probability =
            |other: u32| u32::try_from(value).unwrap_or(u32::MAX).min(MILLION.saturating_sub(other));
        match self {
            Knob::Latency => DialValue::Latency(with_min(dials.latency)),
            Knob::Jitter => DialValue::Latency(with_width(dials.latency)),
            Knob::Loss => DialValue::Loss(probability(dials.duplicate_ppm)),
            Knob::Duplication => DialValue::Duplication(probability(dials.loss_ppm)),
            Knob::ElectionTimeout => DialValue::ElectionTimeout(with_min(dials.election_timeout)),
            Knob::ElectionRange => DialValue::ElectionTimeout(with_width(dials.election_timeout)),
            Knob::Heartbeat => DialValue::Heartbeat(Micros(value.clamp(self.least(), Setup::MAX_DURATION.0))),
            Knob::Disk => DialValue::Disk(with_min(dials.disk)),
            Knob::DiskRange => DialValue::Disk(with_width(dials.disk)),
        }
    }

    /// Returns the minimum value that the simulator accepts, in microseconds or parts per million.
    #[must_use]
    pub fn least(self) -> u64 {
        if matches!(self, Knob::ElectionTimeout | Knob::Heartbeat) { Setup::MIN_TIMER.0 } else { 0 }
    }

    /// Returns the maximum value that the simulator accepts, in microseconds or parts per million.
    #[must_use]
    pub fn most(self) -> u64 {
        match self.unit() {
            Unit::Milliseconds => Setup::MAX_DURATION.0,
            Unit::Percent => MILLION.into(),
        }
    }

    /// Returns the slider's last position. The first is 0.
    #[must_use]
    pub fn last(self) -> usize {
        self.stops().len() - 1
    }

    /// Returns the value at a slider position, in microseconds or parts per million. The position is clamped
    /// to the last one.
    #[must_use]
    pub fn at(self, position: usize) -> u64 {
        let stops = self.stops();
        let scale = if self.unit() == Unit::Milliseconds { 1_000 } else { 1 };
        stops.get(position).or(stops.last()).map_or(0, |stop| scale * stop)
    }

    /// Returns the slider position nearest to `value`, which is in microseconds or parts per million.
    #[must_use]
    pub fn position(self, value: u64) -> usize {
        (0..=self.last()).min_by_key(|position| self.at(*position).abs_diff(value)).unwrap_or_default()
    }

    /// Formats a raw value (microseconds or parts per million) in milliseconds or percent, without the unit
    /// symbol: `12.5`.
    #[must_use]
    pub fn number(self, value: u64) -> String {
        match self.unit() {
            Unit::Milliseconds => text::thousandths(value),
            Unit::Percent => text::percentage(value),
        }
    }

    /// Formats a raw value (microseconds or parts per million) for display, with its unit symbol: `12.5 ms`.
    #[must_use]
    pub fn value_text(self, value: u64) -> String {
        format!("{} {}", self.number(value), self.unit().sign())
    }

    /// Parses a typed number of milliseconds or percent into microseconds or parts per million, or returns
    /// `None` if it is invalid. Unlike [`Knob::typed`], checks no bounds; a negative number becomes 0.
    #[must_use]
    pub fn parse(self, number: &str) -> Option<u64> {
        // The cast saturates.
        self.parse_unbounded(number).ok().map(|parts| parts as u64)
    }

    fn stops(self) -> &'static [u64] {
        match self {
            Knob::Loss | Knob::Duplication => &PROBABILITY_STOPS_PPM,
            // A timer of 0 would keep virtual time from advancing.
            Knob::ElectionTimeout | Knob::Heartbeat => &DURATION_STOPS_MS[1..],
            _ => &DURATION_STOPS_MS,
        }
    }
}

/// Returns the changes that restore the dials (network, timer and disk settings) from `now` to `beginning`.
/// Of loss and duplication, the one that decreases comes first, since their sum is limited.
#[must_use]
pub fn reset_dials(now: &Dials, beginning: &Dials) -> Vec<DialValue> {
    let loss = (now.loss_ppm != beginning.loss_ppm).then_some(DialValue::Loss(beginning.loss_ppm));
    let duplication = (now.duplicate_ppm != beginning.duplicate_ppm)
        .then_some(DialValue::Duplication(beginning.duplicate_ppm));
    let probabilities =
        if now.loss_ppm > beginning.loss_ppm { [loss, duplication] } else { [duplication, loss] };
    let others = [
        (now.latency != beginning.latency).then_some(DialValue::Latency(beginning.latency)),
        (now.election_timeout != beginning.election_timeout)
            .then_some(DialValue::ElectionTimeout(beginning.election_timeout)),
        (now.heartbeat != beginning.heartbeat).then_some(DialValue::Heartbeat(beginning.heartbeat)),
        (now.disk != beginning.disk).then_some(DialValue::Disk(beginning.disk)),
    ];
    probabilities.into_iter().chain(others).flatten().collect()
}

impl Unit {
    /// Returns the unit's symbol.
    #[must_use]
    pub fn sign(self) -> &'static str {
        match self {
            Unit::Milliseconds => "ms",
            Unit::Percent => "%",
        }
    }
}

const MILLION: u32 = 1_000_000;

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_sim::{Action, World};

    /// Returns the dials (network, timer and disk settings) of a new cluster after each knob is set to its
    /// value.
    fn dials_after(turns: &[(Knob, u64)]) -> Dials {
        let mut world = World::new(Setup::new(1, 3)).expect("a usual setup");
        for (knob, value) in turns {
            let dial = knob.turned(world.dials(), *value);
            world.act(Action::Turn { dial }).unwrap_or_else(|error| panic!("{knob:?} to {value}: {error}"));
        }
        world.dials().clone()
    }

    #[test]
    fn every_slider_stop_round_trips() {
        for knob in Knob::ALL {
            for position in 0..=knob.last() {
                let value = knob.at(position);
                assert_eq!(knob.position(value), position, "{knob:?}");
                assert_eq!(knob.parse(&knob.number(value)), Some(value), "{knob:?}");
                assert_eq!(knob.value(&dials_after(&[(knob, value)])), value, "{knob:?}");
            }
            assert_eq!(knob.at(99), knob.at(knob.last()));
        }
    }

    #[test]
    fn typed_numbers_are_clamped_to_valid_values() {
        for knob in Knob::ALL {
            for typed in ["-3", "0", "0.0001", "7,5", "100", "59999.9", "1e30"] {
                let value = knob.parse(typed).expect("a number");
                let found = knob.value(&dials_after(&[
                    (Knob::Latency, 60_000_000),
                    (Knob::Loss, 400_000),
                    (knob, value),
                ]));
                assert!((knob.least()..=knob.most()).contains(&found), "{knob:?} {typed}");
            }
            assert_eq!((knob.parse(""), knob.parse("x"), knob.parse("NaN")), (None, None, None));
        }
    }

    #[test]
    fn a_span_that_is_moved_keeps_its_width() {
        let dials = dials_after(&[(Knob::ElectionTimeout, 400_000)]);
        assert_eq!(dials.election_timeout, Span::millis(400, 550));
        let dials = dials_after(&[(Knob::Latency, 100_000), (Knob::Jitter, 0)]);
        assert_eq!(dials.latency, Span::millis(100, 100));
    }

    #[test]
    fn loss_and_duplication_sum_to_at_most_one() {
        let dials = dials_after(&[(Knob::Loss, 900_000), (Knob::Duplication, 500_000)]);
        assert_eq!((dials.loss_ppm, dials.duplicate_ppm), (900_000, 100_000));
    }

    #[test]
    fn reset_restores_dials_from_any_state() {
        let turns = Knob::ALL.map(|knob| (knob, knob.at(knob.last() / 2)));
        let ends =
            [Vec::from(turns), vec![(Knob::Loss, 1_000_000)], vec![(Knob::Duplication, 1_000_000)], vec![]];
        for (one, other) in ends.iter().flat_map(|one| ends.iter().map(move |other| (one, other))) {
            let beginning = dials_after(one);
            let mut world = World::new(Setup { dials: beginning.clone(), ..Setup::new(1, 3) })
                .expect("dials within bounds");
            for (knob, value) in other {
                let dial = knob.turned(world.dials(), *value);
                world.act(Action::Turn { dial }).expect("within bounds");
            }
            for dial in reset_dials(world.dials(), &beginning) {
                world.act(Action::Turn { dial }).expect("the sum of the probabilities stays in bounds");
            }
            assert_eq!(*world.dials(), beginning);
            assert_eq!(reset_dials(world.dials(), &beginning), []);
        }
    }

    #[test]
    fn values_are_formatted_with_their_unit() {
        assert_eq!(Knob::Latency.value_text(12_500), "12.5 ms");
        assert_eq!(Knob::Loss.value_text(1_000), "0.1 %");
        assert_eq!(Knob::Loss.value_text(1_000_000), "100 %");
    }
}
