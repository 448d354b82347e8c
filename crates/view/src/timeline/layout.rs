//! Lays out marks, commit ticks and term bands on the timeline strip, merging those that would overlap.

use super::marks::Mark;
use super::spans::{Span, Spans};
use super::window::Window;
use raftglass_raft::Term;
use raftglass_sim::Micros;

/// An icon on the timeline, for one or more marks (notable events).
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Glyph {
    /// Center of the icon, in CSS pixels from the timeline's left edge.
    pub x: f64,
    /// The first of the notable events that the icon represents.
    pub mark: Mark,
    pub count: u32,
}

/// A segment of the coloured band on the timeline that shows the latest term.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Band {
    /// Left edge of the segment, in CSS pixels from the timeline's left edge.
    pub x: f64,
    pub width: f64,
    pub term: Term,
    /// Whether the term has a leader during this segment.
    pub led: bool,
}

/// Width of an event's icon on the timeline, in CSS pixels.
const GLYPH_WIDTH: f64 = 12.0;

/// Width below which a segment of the timeline's band of terms is merged with the next, in CSS pixels.
const MIN_BAND_WIDTH: f64 = 1.0;

fn visible(marks: &[Mark], window: Window) -> impl Iterator<Item = &Mark> {
    let first = marks.partition_point(|mark| mark.place.at < window.from);
    marks.iter().skip(first).take_while(move |mark| mark.place.at <= window.to)
}

/// Lays out the icons for marks (notable events) on a timeline `width` CSS pixels wide. `kinds` groups the
/// marks by kind, the most important first. Where two icons would touch, the more important one represents
/// both.
#[must_use]
pub fn glyphs<'a>(kinds: impl IntoIterator<Item = &'a [Mark]>, window: Window, width: f64) -> Vec<Glyph> {
    let mut placed: Vec<Glyph> = Vec::new();
    for marks in kinds {
        for mark in visible(marks, window) {
            let x = window.x(mark.place.at, width);
            let after = placed.partition_point(|glyph| glyph.x < x);
            let mut neighbours = placed.iter_mut().take(after + 1).skip(after.saturating_sub(1));
            if let Some(glyph) = neighbours.find(|glyph| (glyph.x - x).abs() < GLYPH_WIDTH) {
                glyph.count = glyph.count.saturating_add(mark.count);
                continue;
            }
            placed.insert(after, Glyph { x, mark: *mark, count: mark.count });
        }
    }
    placed
}

/// Returns the x coordinates of the visible marks (notable events) on the timeline in whole pixels, skipping
/// those closer than `min_gap` pixels to the previous one.
#[must_use]
pub fn ticks(marks: &[Mark], window: Window, width: f64, min_gap: i32) -> Vec<i32> {
    let mut ticks: Vec<i32> = Vec::new();
    for mark in visible(marks, window) {
        // Between 0 and the strip's width.
        let x = window.x(mark.place.at, width).round() as i32;
        if ticks.last().is_none_or(|last| x - last >= min_gap) {
            ticks.push(x);
        }
    }
    ticks
}

/// Lays out the coloured band that shows the terms up to `end`, on a timeline `width` CSS pixels wide.
/// Segments narrower than a pixel are merged, and so are the terms of one outage.
#[must_use]
pub fn bands(spans: &Spans, end: Micros, window: Window, width: f64) -> Vec<Band> {
    let all = spans.all();
    let right = window.x(end, width).min(width);
    let first = all.partition_point(|span| span.place.at <= window.from).saturating_sub(1);
    let visible = all.iter().skip(first).take_while(|span| span.place.at <= window.to);
    let mut bands: Vec<Band> = Vec::new();
    for Span { place, term, led } in visible {
        let x = window.x(place.at, width).max(0.0);
        if x > right {
            break;
        }
        if let Some(last) = bands.last_mut() {
            last.width = x - last.x;
            if last.width < MIN_BAND_WIDTH || !last.led && !led {
                *last = Band { x: last.x, width: 0.0, term: *term, led: *led };
                continue;
            }
        }
        bands.push(Band { x, width: 0.0, term: *term, led: *led });
    }
    if let Some(last) = bands.last_mut() {
        last.width = (right - last.x).max(0.0);
    }
    bands
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::timeline::{MarkTarget, TimelineKind};
    use raftglass_sim::Place;

    const WINDOW: Window = Window { from: Micros(0), to: Micros(1_000_000) };

    fn place(millis: u64) -> Place {
        Place { at: Micros::from_millis(millis), events: millis }
    }

    fn marks(kind: TimelineKind, millis: &[u64]) -> Vec<Mark> {
        millis.iter().map(|millis| Mark::new(kind, place(*millis), MarkTarget::Nothing)).collect()
    }

    #[test]
    fn glyphs_never_overlap_and_the_more_important_wins() {
        let crashes = marks(TimelineKind::Crash, &[100, 500]);
        let restarts = marks(TimelineKind::Restart, &[105, 109, 113, 300, 491, 800]);
        let drawn = glyphs([&crashes[..], &restarts[..]], WINDOW, 1000.0);
        let actual: Vec<_> = drawn.iter().map(|glyph| (glyph.x, glyph.mark.kind, glyph.count)).collect();
        assert_eq!(
            actual,
            [
                (100.0, TimelineKind::Crash, 3),
                (113.0, TimelineKind::Restart, 1),
                (300.0, TimelineKind::Restart, 1),
                (500.0, TimelineKind::Crash, 2),
                (800.0, TimelineKind::Restart, 1)
            ]
        );
        let dense = marks(TimelineKind::Restart, &(0..1000).collect::<Vec<_>>());
        let drawn = glyphs([&dense[..]], WINDOW, 400.0);
        assert!(drawn.windows(2).all(|pair| pair[1].x - pair[0].x >= GLYPH_WIDTH));
        assert_eq!(drawn.iter().map(|glyph| glyph.count).sum::<u32>(), 1000);
    }

    #[test]
    fn ticks_keep_their_minimum_gap() {
        let commits = marks(TimelineKind::Commit, &(0..=1000).collect::<Vec<_>>());
        let drawn = ticks(&commits, WINDOW, 300.0, 3);
        assert_eq!(drawn.len(), 101);
        assert!(drawn.windows(2).all(|pair| pair[1] - pair[0] >= 3));
        let near = Window { from: Micros(500_000), to: Micros(510_000) };
        assert_eq!(ticks(&commits, near, 300.0, 3).len(), 11);
    }

    #[test]
    fn the_band_has_no_holes_and_ends_with_the_branch() {
        let mut spans = Spans::default();
        spans.add(place(200), Term(1), false);
        spans.add(place(230), Term(1), true);
        (400..600).for_each(|millis| spans.add(place(millis), Term(millis), false));
        for (window, width) in
            [(WINDOW, 100.0), (WINDOW, 1000.0), (Window { from: Micros(215_000), ..WINDOW }, 500.0)]
        {
            let drawn = bands(&spans, Micros(700_000), window, width);
            assert_eq!(drawn.first().map(|band| band.x), Some(0.0));
            assert!(drawn.windows(2).all(|pair| (pair[0].x + pair[0].width - pair[1].x).abs() < 1e-9));
            let end = drawn.last().map(|band| band.x + band.width).expect("something is drawn");
            assert!((end - window.x(Micros(700_000), width)).abs() < 1e-9);
            assert!(drawn.len() <= width as usize);
            assert_eq!(drawn.last().map(|band| band.term), Some(Term(599)));
        }
        assert!(
            bands(&spans, Micros(100_000), Window { from: Micros(300_000), to: Micros(400_000) }, 100.0)
                .is_empty()
        );
    }
}
