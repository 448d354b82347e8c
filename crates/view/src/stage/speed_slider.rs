//! The slider for the playback speed: logarithmic, with ten round speeds in each power of ten.

use raftglass_embed::Speed;

/// The round speed factors within one power of ten, multiplied by ten: 1, 1.2, 1.5 … 8.
const DECADE: [u32; 10] = [10, 12, 15, 20, 25, 30, 40, 50, 60, 80];

/// Number of powers of ten that the speed slider covers below real time, from 1/1000 to 1.
const DECADES_BELOW: u32 = 3;

/// The speed slider's last position; the first is 0.
pub const LAST: u32 = (DECADES_BELOW + 1) * 10;

/// Returns the playback speed at a slider position, which is clamped to [`LAST`].
///
/// Below real time the speeds are 1/n for a round number n; above, they are round numbers themselves.
#[must_use]
pub fn speed_at(position: u32) -> Speed {
    let position = position.min(LAST);
    let real = DECADES_BELOW * 10;
    let millionths = if position >= real {
        100_000 * round_number(position - real)
    } else {
        10_000_000 / round_number(real - position)
    };
    // The numbers run from 10 to 10,000 below real time and to 100 above: 1,000 to 10,000,000 millionths.
    Speed::from_millionths(millionths).unwrap_or(Speed::REAL)
}

/// Returns the slider position whose speed is nearest to `speed` by ratio.
#[must_use]
pub fn position_of(speed: Speed) -> u32 {
    let ratio = |position: &u32| {
        let (one, other) = (speed.millionths(), speed_at(*position).millionths());
        // Compared in millionths: the largest ratio is 10,000.
        u64::from(one.max(other)) * 1_000_000 / u64::from(one.min(other))
    };
    (0..=LAST).min_by_key(ratio).unwrap_or(LAST)
}

/// Returns the slider's next speed above `speed` if `faster` is set, otherwise below it, clamped to the
/// slider's range.
#[must_use]
pub fn beside(speed: Speed, faster: bool) -> Speed {
    if faster {
        (0..=LAST).map(speed_at).find(|other| *other > speed).unwrap_or(Speed::MAX)
    } else {
        (0..=LAST).rev().map(speed_at).find(|other| *other < speed).unwrap_or(Speed::MIN)
    }
}

/// Returns ten times the speed factor that is `steps` slider steps above 1: 10, 12, 15, 20 and so on.
fn round_number(steps: u32) -> u32 {
    DECADE[(steps % 10) as usize] * 10_u32.pow(steps / 10)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speeds_increase_from_minimum_to_maximum() {
        assert_eq!((speed_at(0), speed_at(LAST), speed_at(99)), (Speed::MIN, Speed::MAX, Speed::MAX));
        for position in 0..LAST {
            assert!(speed_at(position) < speed_at(position + 1), "at {position}");
        }
    }

    #[test]
    fn every_speed_round_trips_and_has_a_short_label() {
        for position in 0..=LAST {
            let speed = speed_at(position);
            assert_eq!(position_of(speed), position);
            assert!(speed.to_string().chars().count() <= 7, "{speed}");
        }
        assert_eq!(speed_at(position_of(Speed::START)), Speed::START);
        assert_eq!(speed_at(position_of(Speed::REAL)), Speed::REAL);
    }

    #[test]
    fn a_speed_between_two_positions_has_neighbours() {
        let between = Speed::from_millionths(21_000).expect("in range");
        assert_eq!(beside(between, true).to_string(), "1/40×");
        assert_eq!(beside(between, false), Speed::START);
        assert_eq!((beside(Speed::MAX, true), beside(Speed::MIN, false)), (Speed::MAX, Speed::MIN));
    }
}
