//! Formatting of times, speeds and numbers, and truncation of long texts.

/// Formats a playback speed given in millionths of real time: `1/50×`, `2.5×`.
pub fn speed(millionths: u32) -> String {
    let one = 1_000_000;
    if millionths >= one {
        return format!("{}×", decimals(u64::from(millionths), 6, 2));
    }
    let denominator = (one + millionths / 2) / millionths.max(1);
    if one / denominator == millionths {
        format!("1/{denominator}×")
    } else {
        format!("{}×", decimals(u64::from(millionths), 6, 4))
    }
}

/// Formats a playback speed given in millionths as a plain number: `0.02`.
pub fn speed_number(millionths: u32) -> String {
    decimals(u64::from(millionths), 6, 6)
}

/// Formats microseconds as seconds with three decimals: `1.234 s`.
pub fn seconds(micros: u64) -> String {
    format!("{}.{:03} s", micros / 1_000_000, micros / 1_000 % 1_000)
}

/// Formats microseconds as milliseconds: `12.3 ms`.
pub fn milliseconds(micros: u64) -> String {
    format!("{} ms", decimals(micros, 3, 1))
}

/// Divides `number` by 1,000 and formats it as a decimal: 12,500 is `12.5`.
pub fn thousandths(number: u64) -> String {
    decimals(number, 3, 3)
}

/// Formats parts per million as a percentage, without the percent sign: 1,000 is `0.1`.
pub fn percentage(parts_per_million: u64) -> String {
    decimals(parts_per_million, 4, 4)
}

/// Formats `number` / 10^`places` with at most `shown` decimals, rounded down, without trailing zeros.
pub(crate) fn decimals(number: u64, places: u32, shown: u32) -> String {
    let one = 10_u64.pow(places);
    let fraction = number % one / 10_u64.pow(places - shown);
    if fraction == 0 {
        return (number / one).to_string();
    }
    let digits = format!("{fraction:0width$}", width = shown as usize);
    format!("{}.{}", number / one, digits.trim_end_matches('0'))
}

/// Formats a number with narrow spaces as thousands separators: `12 345`.
pub fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut grouped = String::with_capacity(digits.len() + digits.len() / 3);
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            grouped.push('\u{202f}');
        }
        grouped.push(digit);
    }
    grouped
}

/// Returns the first `max_chars` characters of a text, with an ellipsis if it is longer.
pub fn truncated(text: &str, max_chars: usize) -> String {
    let mut start: String = text.chars().take(max_chars).collect();
    if start.len() < text.len() {
        start.push('…');
    }
    start
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speeds_are_fractions_below_one() {
        for (millionths, shown) in [
            (20_000, "1/50×"),
            (1_000, "1/1000×"),
            (3_333, "1/300×"),
            (1_000_000, "1×"),
            (2_500_000, "2.5×"),
            (10_000_000, "10×"),
            (400_000, "0.4×"),
        ] {
            assert_eq!(speed(millionths), shown);
        }
    }

    #[test]
    fn formats_times_and_numbers() {
        assert_eq!(seconds(1_234_567), "1.234 s");
        assert_eq!(milliseconds(12_345), "12.3 ms");
        assert_eq!(milliseconds(50_000), "50 ms");
        assert_eq!(grouped(1_234_567), "1\u{202f}234\u{202f}567");
        assert_eq!(grouped(999), "999");
    }
}
