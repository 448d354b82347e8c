//! Assigns the trace lines that cannot be read to the tests to which they may belong.

use crate::model::{Test, UnreadableLine};

/// Sets [`Test::unreadable_line`] from `unreadable`. `ends` has the line numbers of the `end` events. Both are sorted.
///
/// Such a line has no known run or group, so it counts for each test in progress. One between two tests counts for
/// both, unless the earlier test's `end` follows it.
pub(super) fn assign_unreadable_lines(tests: &mut [Test], unreadable: &[UnreadableLine], ends: &[usize]) {
    let span = |test: &Test| Some((test.events.first()?.line, test.events.last()?.line));
    let spans = Vec::from_iter(tests.iter().filter_map(span));
    // For each test's first line, the last line of the tests that have begun by then, and vice versa.
    let mut by_first = spans.clone();
    by_first.sort_unstable();
    for index in 1..by_first.len() {
        by_first[index].1 = by_first[index].1.max(by_first[index - 1].1);
    }
    let mut by_last = Vec::from_iter(spans.into_iter().map(|(first, last)| (last, first)));
    by_last.sort_unstable();
    for index in (1..by_last.len()).rev() {
        by_last[index - 1].1 = by_last[index - 1].1.min(by_last[index].1);
    }

    for test in tests {
        let Some((first, last)) = span(test) else { continue };
        let earlier = &by_first[..by_first.partition_point(|(other, _)| *other < first)];
        let from = earlier.last().map_or(0, |(_, previous)| {
            let end = ends.get(ends.partition_point(|end| end < previous)).filter(|end| **end < first);
            first.min(*end.unwrap_or(previous))
        });
        let next = by_last.get(by_last.partition_point(|(other, _)| *other <= last));
        let until = next.map_or(usize::MAX, |(_, next)| last.max(*next));
        let candidate = unreadable.get(unreadable.partition_point(|it| it.line < from));
        test.unreadable_line = candidate.filter(|it| it.line <= until).copied();
    }
}
