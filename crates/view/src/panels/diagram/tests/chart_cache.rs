//! Tests that a chart rebuilt by replay equals one that was built live.

use super::super::{Chart, ChartCache, Mark};
use super::{Run, arrows, run_with_faults};
use raftglass_sim::{Journal, Micros, Progress, Setup, Source};

/// Updates the cache until it covers the window.
fn fill(
    cache: &mut ChartCache,
    journal: &mut Journal,
    source: Source<'_>,
    window: (Micros, Micros),
    steps: u64,
) {
    journal.follow(source);
    cache.update(journal, source, window);
    while let Some(number) = cache.missing() {
        assert_ne!(journal.read(source, number, steps), Progress::Lost);
        cache.update(journal, source, window);
    }
}

fn filled(run: &Run, window: (Micros, Micros), steps: u64) -> ChartCache {
    let mut cache = ChartCache::default();
    fill(&mut cache, &mut Journal::default(), run.source(), window, steps);
    cache
}

fn marks(chart: &Chart, from: Micros, to: Micros) -> Vec<(u64, Micros)> {
    chart.marks(from, to).map(|mark: &Mark| (mark.number, mark.at)).collect()
}

/// Asserts that a chart equals the run's live chart within a window.
fn assert_same(chart: &Chart, run: &Run, (from, to): (Micros, Micros)) {
    let live = run.chart();
    let visible = |chart: &Chart| -> Vec<_> {
        let overlapping = chart.arrows(from, to).filter(|arrow| arrow.sent <= to);
        overlapping.map(|arrow| (arrow.trip.id, arrow.trip.kind, arrow.sent)).collect()
    };
    assert!(chart.from <= from && chart.to >= to.min(run.world.now()), "{} to {}", chart.from, chart.to);
    assert!(!visible(chart).is_empty());
    assert_eq!(visible(chart), visible(live));
    let ends = |chart: &Chart| -> Vec<_> {
        let ended = chart.arrows(from, to).filter(|arrow| arrow.over(Micros(u64::MAX)) <= to);
        ended.map(|arrow| (arrow.trip.id, arrow.end)).collect()
    };
    assert_eq!(ends(chart), ends(live));
    assert_eq!(marks(chart, from, to), marks(live, from, to));
    for (lane, other) in chart.lanes.iter().zip(&live.lanes) {
        for at in (from.0..=to.0).step_by(1_000).map(Micros) {
            let state = |lane: &super::super::Lane| lane.at(at).map(|stretch| (stretch.state, stretch.term));
            assert_eq!(state(lane), state(other), "{} at {at}", lane.server);
        }
    }
}

#[test]
fn replayed_range_equals_live_chart() {
    let run = run_with_faults(7);
    let end = run.world.now();
    for (from, to) in [(0, 400), (700, 1_500), (3_000, 3_050), (5_000, end.0 / 1_000)] {
        let window = (Micros::from_millis(from), Micros::from_millis(to));
        for steps in [37, 5_000] {
            let cache = filled(&run, window, steps);
            assert_same(cache.chart().expect("a chart"), &run, window);
        }
    }
}

#[test]
fn keeps_only_the_visible_range() {
    let run = run_with_faults(7);
    let window = (Micros::from_millis(2_000), Micros::from_millis(2_200));
    let cache = filled(&run, window, 1_000);
    let chart = cache.chart().expect("a chart");
    assert!(chart.from > Micros::from_millis(1_900) && chart.to < Micros::from_millis(2_300));
    assert!(arrows(chart).len() < run.arrows().len() / 5);
}

#[test]
fn chart_stays_correct_as_the_window_moves() {
    let run = run_with_faults(7);
    let (mut cache, mut journal) = (ChartCache::default(), Journal::default());
    // Start in the middle, move ahead a little, jump far back, then jump to the end.
    for from in [3_000, 3_100, 3_150, 500, 480, 6_800] {
        let window = (Micros::from_millis(from), Micros::from_millis(from + 200));
        fill(&mut cache, &mut journal, run.source(), window, 200);
        let (from, to) = window;
        assert_same(cache.chart().expect("a chart"), &run, (from, to.min(run.world.now())));
    }
}

#[test]
fn misses_nothing_when_time_jumps_ahead() {
    let mut run = Run::new(Setup::new(9, 5));
    let (mut cache, mut journal) = (ChartCache::default(), Journal::default());
    for jump in 0..40 {
        // Every fourth jump is too long for the buffer of recent notifications.
        run.advance(if jump % 4 == 0 { 900 } else { 30 });
        let window = (Micros(run.world.now().0.saturating_sub(400_000)), run.world.now());
        journal.follow(run.source());
        cache.update(&journal, run.source(), window);
        if let Some(number) = cache.missing() {
            journal.read(run.source(), number, 400);
        }
    }
    let window = (Micros(run.world.now().0 - 400_000), run.world.now());
    fill(&mut cache, &mut journal, run.source(), window, 400);
    assert_same(cache.chart().expect("a chart"), &run, window);
}

#[test]
fn starts_at_current_time_without_history() {
    let mut run = Run::new(Setup::new(9, 5));
    run.advance(1_000);
    let (mut cache, mut journal) = (ChartCache::default(), Journal::default());
    let window = (Micros::ZERO, Micros::from_millis(1_000));
    fill(&mut cache, &mut journal, Source { history: None, ..run.source() }, window, 400);
    let start = run.world.now();
    assert_eq!(cache.chart().map(|chart| chart.from), Some(start));
    run.advance(50);
    let window = (Micros::ZERO, run.world.now());
    fill(&mut cache, &mut journal, Source { history: None, ..run.source() }, window, 400);
    assert_same(cache.chart().expect("a chart"), &run, (start, run.world.now()));
    // Once the history is available, the earlier part is filled in.
    fill(&mut cache, &mut journal, run.source(), window, 400);
    assert_same(cache.chart().expect("a chart"), &run, window);
}

#[test]
fn switching_branch_rebuilds_the_chart() {
    let run = run_with_faults(7);
    let window = (Micros::from_millis(6_000), run.world.now());
    let mut cache = filled(&run, window, 1_000);
    let mut other = run_with_faults(8);
    let branch = other.history.fork(&other.world);
    let source = Source { branch, ..other.source() };
    fill(&mut cache, &mut Journal::default(), source, window, 1_000);
    assert_same(cache.chart().expect("a chart"), &other, (window.0, other.world.now().min(window.1)));
}

#[test]
fn chart_size_is_bounded() {
    let mut run = Run::new(Setup::new(2, 9));
    run.advance(61_000);
    assert!(run.chart().is_full());
    assert!(arrows(run.chart()).len() <= Chart::ARROWS);
    assert!(run.chart().from > Micros::ZERO);
    assert!(run.chart().lanes.iter().all(|lane| lane.at(run.chart().from).is_some()));
}
