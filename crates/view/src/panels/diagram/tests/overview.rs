//! Tests that the overview agrees with the chart, and that its size depends only on its width in pixels.

use super::super::{DiagramView, DrawingArea, MarkKind, Overview, State, Viewport};
use super::{Run, run_with_faults, server};
use crate::timeline::{Counts, Track, Window};
use raftglass_raft::ServerId;
use raftglass_sim::{BranchId, Journal, Micros, Source};

/// Returns the timeline's summary of a run, limited to its first `steps` replay steps.
fn track_of(run: &Run, steps: u64) -> Track {
    let (mut track, mut journal) = (Track::default(), Journal::default());
    let source = Source { history: None, branch: BranchId(1), head: &run.world };
    journal.follow(source);
    journal.read(source, 1, steps);
    track.listen(&journal, &run.world);
    while track.is_behind() && steps == u64::MAX {
        journal.read(source, track.last_number() + 1, steps);
        track.listen(&journal, &run.world);
    }
    track
}

fn track(run: &Run) -> Track {
    track_of(run, u64::MAX)
}

fn overview<'a>(run: &Run, track: &'a Track) -> Overview<'a> {
    Overview { track, servers: 5, now: run.world.now() }
}

fn area(run: &Run, width: f64) -> DrawingArea {
    DrawingArea::new(Window { from: Micros::ZERO, to: run.world.now() }, width, 240.0, 5, 0.0)
}

fn servers() -> impl Iterator<Item = ServerId> {
    (1..=5).map(server)
}

#[test]
fn role_history_agrees_with_the_chart() {
    let run = run_with_faults(7);
    let track = track(&run);
    for id in servers() {
        for at in (50..run.world.now().0 / 1_000).map(Micros::from_millis) {
            let near = run.chart().lanes[id.position()].at(at).map(|stretch| (stretch.state, stretch.term));
            let far = track.role_history().at(id, at).map(|stretch| (stretch.state, stretch.term));
            // The overview learns a term that a server reads from its disk slightly later.
            assert!(
                near == far
                    || near.map(|state| state.0) == far.map(|state| state.0)
                        && near.map(|state| state.1) > far.map(|state| state.1),
                "{id} at {at}: {near:?}, {far:?}"
            );
        }
    }
    // Of two leaders, the one with the later term is reported.
    let at = run.world.now();
    let leaders = servers().filter_map(|id| Some((track.role_history().at(id, at)?, id)));
    let leads =
        leaders.filter(|(stretch, _)| stretch.state == State::Leader).max_by_key(|(stretch, _)| stretch.term);
    assert_eq!(track.role_history().leader(at), leads.map(|(_, id)| id));
}

#[test]
fn every_message_is_counted_once() {
    let run = run_with_faults(7);
    let track = track(&run);
    let end = run.world.now();
    let arrows = run.arrows();
    for id in servers() {
        let sent = || arrows.iter().filter(|arrow| arrow.trip.from == id);
        let mut sum = Counts::default();
        for (_, counts) in track.traffic().of(id, Micros::ZERO, end) {
            sum.sent += counts.sent;
            sum.lost += counts.lost;
        }
        let lost = sent().filter(|arrow| arrow.is_lost()).count() as u32;
        assert!(lost > 0, "{id}");
        assert_eq!(sum, Counts { sent: sent().count() as u32, lost }, "{id}");
        // A column holds the mean of its time buckets.
        let area = area(&run, 40.0);
        let columns = overview(&run, &track).columns(id, &area);
        let max = track.traffic().of(id, Micros::ZERO, end).map(|(_, counts)| counts.sent).max();
        assert!(
            columns.iter().all(
                |column| column.messages <= f64::from(max.unwrap_or(0)) && column.lost <= column.messages
            )
        );
    }
}

#[test]
fn marks_agree_with_the_chart() {
    let run = run_with_faults(7);
    let track = track(&run);
    let (overview, area) = (overview(&run, &track), area(&run, 4_000.0));
    let marks = overview.marks(&area);
    for (kind, state) in [(MarkKind::Crash, State::Stopped), (MarkKind::Elected, State::Leader)] {
        let far: Vec<_> = marks
            .iter()
            .filter(|merged| merged.sign == kind)
            .map(|merged| (merged.mark.place.at, merged.server))
            .collect();
        let mut near = Vec::new();
        for lane in &run.chart().lanes {
            near.extend(
                lane.stretches.iter().filter(|it| it.state == state).map(|it| (it.from, Some(lane.server))),
            );
        }
        near.sort_unstable();
        assert_eq!(far, near, "{kind:?}");
    }
    let commits = marks.iter().filter(|merged| merged.sign == MarkKind::Commit);
    assert!(commits.clone().count() > 5 && commits.clone().all(|merged| merged.server.is_some()));
    // Each drawn mark is found by its key and by hit testing.
    let diagram = DiagramView::Far(overview);
    let drawing = diagram.draw(&area, false, None);
    for merged in &marks {
        let key = merged.key();
        assert_eq!(diagram.item(key, &area).map(|item| item.key()), Some(key));
        let (x, y) = area.sign(merged.sign, merged.mark.place.at, merged.server);
        assert!(drawing.targets.under((x, y)).is_some());
    }
    assert!(
        diagram
            .lane_tooltip(server(1), Micros::from_millis(2_000))
            .is_some_and(|tooltip| tooltip.starts_with("S1: "))
    );
}

#[test]
fn drawing_size_is_bounded_by_its_width() {
    let run = run_with_faults(3);
    let track = track(&run);
    let size = |width: f64, end: Micros| {
        let area = DrawingArea::new(Window { from: Micros::ZERO, to: end }, width, 240.0, 5, 0.0);
        DiagramView::Far(Overview { track: &track, servers: 5, now: run.world.now() })
            .draw(&area, false, None)
            .svg
            .len()
    };
    let narrow = size(100.0, run.world.now());
    assert!(narrow < 24_000, "{narrow} characters for 100 pixels");
    for id in servers() {
        let area = area(&run, 100.0);
        let overview = overview(&run, &track);
        let pieces = overview.pieces(id, &area);
        assert!(pieces.len() <= 102 && overview.columns(id, &area).len() <= 100, "{id}");
        // The pieces do not overlap, and span the full width.
        assert!(pieces.windows(2).all(|pair| pair[0].to <= pair[1].from + 0.001), "{id}: {pieces:?}");
        assert!(pieces.first().is_some_and(|piece| piece.from <= 0.0), "{id}");
        assert!(pieces.last().is_some_and(|piece| (piece.to - 100.0).abs() < 0.001), "{id}: {pieces:?}");
    }
}

#[test]
fn draws_only_the_summarized_part() {
    let run = run_with_faults(7);
    let track = track_of(&run, 800);
    assert!(track.is_behind());
    let (overview, area) = (overview(&run, &track), area(&run, 1_000.0));
    let known = track.until();
    assert!(known > Micros::ZERO && known < run.world.now() && overview.known() == known);
    for id in servers() {
        let end = overview.pieces(id, &area).last().map_or(0.0, |piece| piece.to);
        assert!((end - area.x(known)).abs() < 1.5, "{id}: {end}");
        assert_eq!(DiagramView::Far(overview).lane_tooltip(id, run.world.now()), None);
        assert!(DiagramView::Far(overview).lane_tooltip(id, known).is_some());
    }
}

#[test]
fn whole_run_stays_visible_as_it_grows() {
    let mut view = Viewport::new(Micros::ZERO);
    view.fit(Micros::from_millis(60_000));
    assert!(view.whole && view.is_far() && view.window.from == Micros::ZERO);
    let mut windows = 0;
    for now in (60_000..3_600_000).step_by(100).map(Micros::from_millis) {
        let before = view.window;
        view.follow(now);
        windows += usize::from(view.window != before);
        assert!(view.window.from == Micros::ZERO && view.window.shows(now), "{now}");
        // The run fills most of the window.
        assert!(view.length().0 * 7 < now.0 * 10, "{now}");
    }
    assert!(windows < 24, "{windows} windows in an hour");
    // Zooming in leaves whole-run mode, and zooming out is limited by the run's length.
    let end = Micros::from_millis(3_600_000);
    view.zoom(50, end, end);
    assert!(!view.whole && view.is_far());
    (0..40).for_each(|_| view.zoom(150, end, end));
    assert!(view.length() >= Viewport::longest(end) && view.length().0 < end.0 * 2);
    (0..40).for_each(|_| view.zoom(50, end, end));
    assert!(!view.is_far());
}
