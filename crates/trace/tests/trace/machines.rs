//! Servers on several machines, whose clocks are apart.

use super::lines::{Lines, judged, without_numbers};

/// The same lines, by a clock of each server's own that is so many microseconds ahead.
fn by_clocks(text: &str, ahead: [u64; 3]) -> String {
    let own = |line: &str| {
        let (time, rest) = line.strip_prefix("{\"t\":")?.split_once(',')?;
        let server = rest.split_once("\"at\":")?.1.chars().next()?.to_digit(10)?;
        Some(format!("{{\"t\":{},{rest}", time.parse::<u64>().ok()? + ahead[server as usize]))
    };
    text.lines().map(|line| own(line).unwrap_or_else(|| line.to_owned()) + "\n").collect()
}

/// Server 0 leads term 1 and replicates twelve entries; then server 1 leads term 2.
fn two_leaders() -> Lines {
    let mut lines = Lines::elected("two leaders");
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
fn nobody_is_accused_because_clocks_are_apart() {
    let right = without_numbers(&two_leaders().text);
    for ahead in [[0, 0, 0], [0, 500_000, 0], [500_000, 0, 200_000], [0, 90_000, 3_000_000]] {
        assert_eq!(judged(&by_clocks(&right, ahead)).0, None, "{ahead:?}");
    }
}

#[test]
fn what_is_wrong_stays_wrong_whatever_the_clocks_show() {
    let mut lines = two_leaders();
    // The vote of term 2 is given away again.
    lines.vote(0, 2, 2, (13, 2), (2, true));
    let wrong = without_numbers(&lines.text);
    for ahead in [[0, 0, 0], [0, 500_000, 0], [500_000, 0, 200_000]] {
        let (fault, _) = judged(&by_clocks(&wrong, ahead));
        assert_eq!(fault.map(|(line, _)| line), Some(lines.count()), "{ahead:?}");
    }
}
