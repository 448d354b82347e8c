//! Tests of servers whose clocks differ by a constant offset.

use super::builder::{TraceBuilder, judged, without_numbers};

/// Adds each server's offset in `ahead`, in microseconds, to the timestamps of its lines.
fn with_skew(text: &str, ahead: [u64; 3]) -> String {
    let own = |line: &str| {
        let (time, rest) = line.strip_prefix("{\"t\":")?.split_once(',')?;
        let server = rest.split_once("\"at\":")?.1.chars().next()?.to_digit(10)?;
        Some(format!("{{\"t\":{},{rest}", time.parse::<u64>().ok()? + ahead[server as usize]))
    };
    text.lines().map(|line| own(line).unwrap_or_else(|| line.to_owned()) + "\n").collect()
}

/// Returns a trace in which server 0 replicates twelve entries in term 1, and then server 1 leads term 2.
fn two_leaders() -> TraceBuilder {
    let mut lines = TraceBuilder::elected("two leaders");
    for index in 0..12 {
        for server in [1, 2] {
            lines.append((0, server, 1), (index, index.min(1)), &[1], index, (1, true));
        }
        (0..3).for_each(|server| lines.apply(server, index + 1, &(index + 1).to_string()));
    }
    for server in [0, 2] {
        lines.vote(1, server, 2, (12, 1), (2, true));
    }
    for server in [0, 2] {
        lines.append((1, server, 2), (12, 1), &[2], 12, (2, true));
    }
    lines
}

#[test]
fn skew_causes_no_false_fault() {
    let right = without_numbers(&two_leaders().text);
    for ahead in [[0, 0, 0], [0, 500_000, 0], [500_000, 0, 200_000], [0, 90_000, 3_000_000]] {
        assert_eq!(judged(&with_skew(&right, ahead)).0, None, "{ahead:?}");
    }
}

#[test]
fn skew_hides_no_fault() {
    let mut lines = two_leaders();
    // A second vote in term 2.
    lines.vote(0, 2, 2, (13, 2), (2, true));
    let wrong = without_numbers(&lines.text);
    for ahead in [[0, 0, 0], [0, 500_000, 0], [500_000, 0, 200_000]] {
        let (fault, _) = judged(&with_skew(&wrong, ahead));
        assert_eq!(fault.map(|(line, _)| line), Some(lines.count()), "{ahead:?}");
    }
}
