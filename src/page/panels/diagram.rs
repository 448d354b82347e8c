//! The space-time diagram panel: its state and message handling.
//!
//! While visible, the panel reads new events in each frame. The SVG is one string, rebuilt at most about ten
//! times a second and whenever the viewport jumps. In between it is only translated.

mod canvas;
mod controls;
mod download;
mod painting;
mod selection;
mod tooltip;

use crate::page::common::message::Msg;
use crate::page::common::message::panels::DiagramMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::memoized_component::part;
use crate::page::panels::panel::{PanelContext, PanelState};
use crate::page::timeline::Timeline;
use canvas::Canvas;
use controls::{LaneLabel, LaneLabels, Toolbar};
use download::Format;
use painting::{PaintInput, Painter};
use raftglass_embed::Panel;
use raftglass_sim::{BranchId, Micros, World};
use raftglass_view::panels::diagram::{ChartCache, DiagramView, DrawingArea, Key, Overview, Viewport};
use std::rc::Rc;
use tooltip::{ScreenReaderList, Tooltip};
use yew::{AttrValue, Callback, Html, html};

#[derive(Default)]
pub struct DiagramPanel {
    cache: ChartCache,
    /// The visible time range; `None` until the drawing's size is known.
    view: Option<Viewport>,
    /// Width and height of the drawing, in CSS pixels.
    size: (f64, f64),
    painter: Painter,
    pointer: Option<(f64, f64)>,
    /// The item that was clicked, or reached with the arrow keys.
    selected_item: Option<Key>,
    focused: bool,
    tooltip: Option<Tooltip>,
    screen_reader_lines: Rc<[AttrValue]>,
    labels: Rc<[LaneLabel]>,
    /// The branch and the number of its last notification that the zoomed-out overview was drawn for. A
    /// change triggers a redraw.
    overview_version: Option<(BranchId, u64)>,
    /// Virtual time that the viewport last followed.
    followed_time: Option<Micros>,
    /// Files that the user has asked for, which wait until the visible events have been replayed.
    requested_files: Vec<Format>,
}

impl DiagramPanel {
    pub fn handle_message(&mut self, context: &mut PanelContext, msg: &DiagramMsg) {
        let PanelContext { run, timeline, .. } = context;
        let (now, end) = (run.session.now(), timeline.past_access().head(run.session).now());
        let (width, follows) = (self.size.0, self.view.as_ref().is_some_and(|view| view.follows));
        match *msg {
            DiagramMsg::Resize(width, height) => {
                self.size = (width, height);
                if width > 0.0 && self.view.is_none() {
                    self.view = Some(Viewport::new(end));
                }
            }
            DiagramMsg::Hover(point) => self.point(run, timeline, point),
            DiagramMsg::Click(x, y) => self.click(run, timeline, (x, y)),
            DiagramMsg::MoveSelection { forward } => self.select_adjacent(run, timeline, forward),
            DiagramMsg::GoToSelection => self.seek_to_selected(run, timeline),
            DiagramMsg::ClearSelection => (self.pointer, self.selected_item) = (None, None),
            DiagramMsg::Focus(true) => self.focused = true,
            DiagramMsg::Focus(false) => (self.focused, self.selected_item) = (false, None),
            DiagramMsg::SaveSvg => self.request_file(Format::Svg, run, timeline),
            DiagramMsg::SavePng => self.request_file(Format::Png, run, timeline),
            DiagramMsg::Zoom { percent, x } => self.edit_view(|view| {
                let middle = if view.window.shows(now) { now } else { view.window.at(0.5, 1.0) };
                view.zoom(percent, x.map_or(middle, |x| view.window.at(x, width)), end);
                // The viewport stops following the current time once that is out of view.
                view.follows &= view.window.shows(now);
            }),
            DiagramMsg::Drag(pixels) => self.edit_view(|view| {
                view.pan((pixels / width.max(1.0) * view.length().0 as f64) as i64, end);
                view.follows &= view.window.shows(now);
            }),
            DiagramMsg::Pan(percent) => self.edit_view(|view| {
                view.pan(view.length().0 as i64 / 100 * percent, end);
                view.follows &= view.window.shows(now);
            }),
            DiagramMsg::Fit => self.edit_view(|view| view.fit(end)),
            DiagramMsg::GoToStart => self.edit_view(|view| {
                view.pan(i64::MIN / 2, end);
                view.follows = false;
            }),
            DiagramMsg::ToggleFollow if follows => self.edit_view(|view| view.follows = false),
            DiagramMsg::ToggleFollow | DiagramMsg::GoToPresent => self.edit_view(|view| {
                view.follows = true;
                view.show(now);
                view.follow(now);
            }),
            DiagramMsg::ToggleAllMessages => self.edit_view(|view| view.shows_all = !view.shows_all),
        }
    }

    /// Changes the viewport, which exists once the drawing has a size.
    fn edit_view(&mut self, edit: impl FnOnce(&mut Viewport)) {
        self.view.as_mut().map(edit);
    }

    /// Updates the pointer position, in CSS pixels within the drawing (`None` if the pointer has left).
    /// Repaints only the highlight and the tooltip.
    pub fn point(&mut self, run: &RunState, timeline: &Timeline, point: Option<(f64, f64)>) {
        self.pointer = point;
        self.tooltip = self.find_tooltip(run, timeline);
        let Some((painter, paint_input)) = self.paint_input(run, timeline) else { return };
        painter.paint_tooltip(run, &paint_input);
    }

    /// Scrolls with the current time, adds new events to the chart, and asks the timeline to replay missing
    /// ones.
    fn catch_up(&mut self, run: &RunState, timeline: &mut Timeline) {
        let Some(view) = &mut self.view else { return };
        let now = run.session.now();
        if self.followed_time != Some(now) {
            self.followed_time = Some(now);
            view.follow(now);
        }
        if view.is_far() {
            // The overview needs only the timeline's summary of the branch.
            self.cache = ChartCache::default();
            let version =
                timeline.track().map(|track| (timeline.past_access().viewed(), track.last_number()));
            self.painter.stale |= self.overview_version != version;
            self.overview_version = version;
            return;
        }
        let range = painting::drawn_range(view);
        self.painter.stale |= timeline.with_journal(run.session, |journal, source| {
            journal.follow(source);
            self.cache.update(journal, source, (range.from, range.to))
        });
        if let Some(number) = self.cache.missing() {
            timeline.load_journal_slice(run.session, number);
        }
    }

    /// Returns the detailed chart or the zoomed-out overview, and the drawing area of the viewport. Returns
    /// `None` until both are available.
    fn visible_diagram<'a>(
        &'a self,
        run: &RunState,
        timeline: &'a Timeline,
    ) -> Option<(DiagramView<'a>, DrawingArea)> {
        let view = self.view.as_ref()?;
        let diagram = chart_or_overview(run, timeline, &self.cache, view)?;
        Some((diagram, diagram.area(view.window, self.size.0, self.size.1)))
    }

    fn paint_input<'a>(
        &'a mut self,
        run: &RunState,
        timeline: &'a Timeline,
    ) -> Option<(&'a mut Painter, PaintInput<'a>)> {
        let loading = self.is_loading(timeline);
        let (view, tooltip) = (self.view.as_ref()?, self.tooltip.as_ref());
        let diagram = chart_or_overview(run, timeline, &self.cache, view)?;
        Some((&mut self.painter, PaintInput { diagram, view, size: self.size, tooltip, loading }))
    }

    /// Returns whether some visible events still have to be replayed.
    fn is_loading(&self, timeline: &Timeline) -> bool {
        if self.view.is_some_and(|view| view.is_far()) {
            return timeline.has_pending_work();
        }
        // The chart can tell what it lacks only once the history has been rebuilt.
        timeline.past_access().travel().is_none() || self.cache.missing().is_some()
    }

    fn shows_all(&self) -> bool {
        self.view.is_some_and(|view| view.shows_all)
    }

    fn item_under(&self, point: (f64, f64)) -> Option<Key> {
        self.painter.item_at(self.view.as_ref()?, self.size.0, point)
    }
}

impl PanelState for DiagramPanel {
    fn new(_: &World) -> DiagramPanel {
        DiagramPanel::default()
    }

    fn refresh(&mut self, context: &mut PanelContext, visible: bool) {
        let PanelContext { run, timeline, .. } = context;
        if !visible {
            // Free the chart's memory while the panel is hidden.
            self.cache = ChartCache::default();
            self.painter.reset();
            self.cancel_requested_files(run);
            return;
        }
        self.catch_up(run, timeline);
        self.tooltip = self.find_tooltip(run, timeline);
        self.screen_reader_lines = self.describe_latest(run, timeline).unwrap_or_default();
        self.labels = controls::lane_labels(run, self.visible_diagram(run, timeline));
    }

    fn view(&self, on: &Callback<Msg>) -> Html {
        let (refs, follows) = (&self.painter.refs, self.view.is_some_and(|view| view.follows));
        html! {
            <div class="diagram">
                { part(Toolbar { follows, shows_all: self.shows_all(), caption: refs.caption.clone(), on: on.clone() }) }
                <div class="dg-frame">
                    <div class="dg-inside" ref={refs.container.clone()}>
                        { part(LaneLabels { labels: self.labels.clone(), on: on.clone() }) }
                        { part(Canvas { refs: refs.clone(), on: on.clone() }) }
                    </div>
                </div>
                { part(ScreenReaderList { lines: self.screen_reader_lines.clone() }) }
            </div>
        }
    }

    fn paint(&mut self, context: &mut PanelContext) {
        let PanelContext { run, timeline, .. } = context;
        if !run.layout.in_sight(Panel::Diagram) {
            return;
        }
        if run.playback.playing || !self.requested_files.is_empty() {
            self.catch_up(run, timeline);
        }
        self.save_requested_files(run, timeline);
        self.painter.attach(run.on);
        if let Some((painter, paint_input)) = self.paint_input(run, timeline) {
            painter.paint(run, &paint_input);
        } else if self.is_loading(timeline) {
            self.painter.paint_empty();
        }
    }

    fn retranslate(&mut self, _: &mut PanelContext) {
        self.painter.stale = true;
    }
}

/// Returns the overview if the viewport is zoomed far out, and the detailed chart otherwise.
fn chart_or_overview<'a>(
    run: &RunState,
    timeline: &'a Timeline,
    cache: &'a ChartCache,
    view: &Viewport,
) -> Option<DiagramView<'a>> {
    if !view.is_far() {
        return cache.chart().map(DiagramView::Near);
    }
    let head = timeline.past_access().head(run.session);
    let (servers, now) = (head.members().len(), head.now());
    Some(DiagramView::Far(Overview { track: timeline.track()?, servers, now }))
}
