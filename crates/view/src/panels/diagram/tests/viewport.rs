//! Tests of zooming, panning and following, item merging, hit testing and keyboard order.

use super::super::{DrawingArea, HitTargets, Item, MarkKind, Viewport, VisibleItems, beside, tooltip};
use super::{run_with_faults, server};
use crate::timeline::Window;
use raftglass_sim::Micros;

fn millis(number: u64) -> Micros {
    Micros::from_millis(number)
}

/// Returns a viewport that is zoomed in to 250 ms, and follows `now`.
fn zoomed_in(now: Micros) -> Viewport {
    let mut view = Viewport {
        window: Window { from: Micros::ZERO, to: millis(250) },
        whole: false,
        ..Viewport::new(now)
    };
    view.follow(now);
    view
}

#[test]
fn following_keeps_the_current_time_visible() {
    let mut view = zoomed_in(Micros::ZERO);
    for now in (0..3_000).map(millis) {
        view.follow(now);
        assert!(view.window.shows(now));
        // The window does not scroll until the current time reaches its anchor position.
        assert_eq!(view.window.from == Micros::ZERO, now <= millis(235), "{now}");
    }
    view.follows = false;
    let window = view.window;
    view.follow(millis(9_000));
    assert_eq!(view.window, window);
    view.show(millis(9_000));
    assert!(view.window.shows(millis(9_000)));
    // Following also works backward in time.
    view.follows = true;
    view.follow(millis(100));
    assert!(view.window.shows(millis(100)));
}

#[test]
fn zoom_keeps_its_anchor_and_is_bounded() {
    let mut view = zoomed_in(millis(5_000));
    let anchor = view.window.at(300.0, 1_000.0);
    for _ in 0..8 {
        view.zoom(80, anchor, millis(5_000));
        assert!((view.window.x(anchor, 1_000.0) - 300.0).abs() < 0.1);
    }
    (0..60).for_each(|_| view.zoom(80, anchor, millis(5_000)));
    assert_eq!(view.length(), Viewport::MIN_LENGTH);
    (0..90).for_each(|_| view.zoom(125, anchor, millis(5_000)));
    assert_eq!(view.length(), Viewport::NEAR);
}

#[test]
fn pan_is_limited_to_the_run() {
    let mut view = zoomed_in(millis(5_000));
    view.pan(-1_000_000, millis(5_000));
    assert_eq!(view.window.to, view.window.from.plus(millis(250)));
    view.pan(-100_000_000, millis(5_000));
    assert_eq!(view.window.from, Micros::ZERO);
    view.pan(100_000_000, millis(5_000));
    assert!(view.window.shows(millis(5_000)));
    view.fit(millis(5_000));
    assert!(view.window.from == Micros::ZERO && view.window.shows(millis(5_000)));
    view.fit(millis(90_000));
    assert!(view.window.from == Micros::ZERO && view.window.shows(millis(90_000)) && view.is_far());
}

#[test]
fn merging_preserves_the_total_count() {
    let run = run_with_faults(7);
    let view = Viewport::new(run.world.now());
    let area = DrawingArea::new(view.window, 800.0, 240.0, 5, 0.0);
    let visible = VisibleItems::new(run.chart(), &area, true);
    let all = run.arrows().len();
    assert!(all > 1_000 && visible.arrows.len() <= 400, "{} of {all}", visible.arrows.len());
    assert_eq!(visible.arrows.iter().map(|drawn| drawn.count as usize).sum::<usize>(), all);
    // Rare marks are never merged into frequent ones.
    let crashes = visible.marks.iter().filter(|drawn| drawn.what.sign == MarkKind::Crash).count();
    assert_eq!(crashes, 1);
    let notable = VisibleItems::new(run.chart(), &area, false);
    let kept: usize = notable.arrows.iter().map(|drawn| drawn.count as usize).sum();
    assert!(kept < all * 3 / 4 && kept > all / 4, "{kept} of {all}");
    let has = |items: &VisibleItems, sign| items.marks.iter().any(|drawn| drawn.what.sign == sign);
    assert!(
        has(&visible, MarkKind::Durable)
            && !has(&notable, MarkKind::Durable)
            && has(&notable, MarkKind::Done)
    );
}

#[test]
fn every_message_is_drawn_and_hit_when_zoomed_in() {
    let run = run_with_faults(7);
    let (from, to) = (millis(2_000), millis(2_100));
    let area = DrawingArea::new(Window { from, to }, 1_000.0, 300.0, 5, 0.0);
    let visible = VisibleItems::new(run.chart(), &area, true);
    let expected = run.chart().arrows(from, to).count();
    assert!(expected > 10);
    assert_eq!(visible.arrows.len(), expected);
    assert!(visible.arrows.iter().all(|drawn| drawn.count == 1));
    let targets = HitTargets::new(run.chart(), &area, &visible);
    for drawn in &visible.arrows {
        let line = area.line(drawn.what, run.world.now());
        let point = (line.from.0 * 0.4 + line.to.0 * 0.6, line.from.1 * 0.4 + line.to.1 * 0.6);
        let found =
            targets.under(point).and_then(|key| run.chart().item(key)).expect("an item is under the pointer");
        assert!(found.is_within(area.window, run.world.now()));
        if let Item::Arrow(arrow) = found {
            assert!(area.line(arrow, run.world.now()).distance(point) < 0.01);
        }
    }
    assert_eq!(targets.under((5.0, 1_000.0)), None);
    assert_eq!(area.server(area.y(server(4))), Some(server(4)));
    assert_eq!(area.server(area.bottom() + 1.0), None);
}

#[test]
fn arrow_keys_visit_every_visible_item() {
    let run = run_with_faults(7);
    let (from, to) = (millis(2_000), millis(2_060));
    let area = DrawingArea::new(Window { from, to }, 1_000.0, 300.0, 5, 0.0);
    let visible = VisibleItems::new(run.chart(), &area, true);
    let all = visible.arrows.len() + visible.marks.len();
    let mut visited = 1;
    let mut item = beside(&visible, None, false).expect("the last one");
    let mut before = item.at();
    while let Some(next) = beside(&visible, Some(item.key()), false) {
        assert!(next.at() <= before && !tooltip(&next).sentence.is_empty());
        (item, before) = (next, next.at());
        visited += 1;
    }
    assert_eq!(visited, all);
    assert!(beside(&visible, Some(item.key()), true).is_some());
}
