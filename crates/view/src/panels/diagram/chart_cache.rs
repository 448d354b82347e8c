//! Caches the chart of the visible time range, and rebuilds it by replay when the viewport moves away.

use super::chart::Chart;
use super::chart_builder::ChartBuilder;
use raftglass_sim::{BranchId, Journal, Micros, ReplayEnd, Source};

/// Holds the chart for the diagram's visible time range.
#[derive(Clone, Debug, Default)]
pub struct ChartCache {
    branch: Option<BranchId>,
    current: Option<ChartBuilder>,
    /// The chart being rebuilt, which replaces `current` once it covers the visible range.
    next: Option<ChartBuilder>,
    missing: Option<u64>,
    /// Replay cannot start before this time.
    earliest: Micros,
}

/// The virtual time that the chart covers in addition on each side of the visible range.
const MARGIN: Micros = Micros::from_millis(40);

impl ChartCache {
    #[must_use]
    pub fn chart(&self) -> Option<&Chart> {
        self.current.as_ref().or(self.next.as_ref()).map(ChartBuilder::chart)
    }

    /// Returns the sequence number of the next notification that must be replayed for the chart, or `None` if
    /// the chart is complete.
    #[must_use]
    pub fn missing(&self) -> Option<u64> {
        self.missing
    }

    /// Extends the chart over a time range, as far as the journal (cache of simulator notifications) has it
    /// in memory. Returns whether the chart changed.
    pub fn update(&mut self, journal: &Journal, source: Source<'_>, (from, to): (Micros, Micros)) -> bool {
        let Source { branch, head, .. } = source;
        if self.branch != Some(branch) {
            *self = ChartCache { branch: Some(branch), ..ChartCache::default() };
        }
        let (from, to) = (Micros(from.0.saturating_sub(MARGIN.0)), to.plus(MARGIN).min(head.now()));
        let from = from.min(head.now()).max(self.earliest);
        if self.needs_rebuild(from, to) {
            self.rebuild(source, from);
        }
        let Some(builder) = self.next.as_mut().or(self.current.as_mut()) else { return false };
        let mut changed = builder.catch_up(journal, head, to);
        self.missing = (builder.chart().to < to).then(|| builder.last_number() + 1);
        if self.missing.is_none() && self.next.is_some() {
            self.current = self.next.take();
            changed = true;
        }
        changed
    }

    /// Returns whether the visible range starts before the chart, or far after it.
    fn needs_rebuild(&self, from: Micros, to: Micros) -> bool {
        let Some(builder) = self.next.as_ref().or(self.current.as_ref()) else { return true };
        let chart = builder.chart();
        // Avoid replaying over and over for a range that exceeds the chart's capacity.
        let exceeds_capacity = chart.is_full() && chart.to <= to;
        (from < chart.from && !exceeds_capacity) || from > chart.to.plus(to.since(from))
    }

    /// Starts a new chart from the cluster's state at `from`, obtained by replay.
    fn rebuild(&mut self, Source { history, branch, head }: Source<'_>, from: Micros) {
        let replay = || {
            let mut world = history?.snapshot_before(branch, ReplayEnd::Time(from))?.clone();
            world.disregard_invariants();
            world.watch_disks(false);
            // A snapshot is never far before `from`, so the replay needs no step limit.
            head.record().advance_world(&mut world, ReplayEnd::Time(from), u64::MAX).ok()?;
            Some(world)
        };
        match replay() {
            Some(world) => {
                self.earliest = if world.now() > from { world.now() } else { self.earliest };
                self.next = Some(ChartBuilder::new(&world));
            }
            // No history yet: the chart starts now.
            None if self.current.is_none() => self.current = Some(ChartBuilder::new(head)),
            None => {}
        }
    }
}
