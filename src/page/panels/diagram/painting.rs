//! Paints the diagram into the DOM: sets its SVG as one string, throttled, and translates it in each frame.

use super::canvas::{NodeRefs, on_wheel};
use super::tooltip::Tooltip;
use crate::page::common::dom::clock::now_ms;
use crate::page::common::dom::measure::SizeObserver;
use crate::page::common::dom::wheel;
use crate::page::common::message::panels::DiagramMsg;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::run_state::RunState;
use gloo_events::EventListener;
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_text::Sentence;
use raftglass_text::panels::diagram as text;
use raftglass_view::panels::diagram::{
    DiagramItem, DiagramView, DrawingArea, HitTargets, Item, Key, Viewport,
};
use raftglass_view::timeline::Window;
use web_sys::{Element, HtmlElement, SvgElement};
use yew::Callback;

/// Redraw throttle: during playback, the next redraw waits one millisecond for this many characters of SVG.
const CHARS_PER_MS: f64 = 250.0;
/// The zoomed-out overview is redrawn once time has advanced by this many pixels.
const OVERVIEW_REDRAW_PIXELS: f64 = 2.0;
/// Maximum interval between redraws of the zoomed-out overview, in milliseconds, not counting the throttle.
const OVERVIEW_MAX_WAIT_MS: f64 = 1_000.0;
/// The time between updates of the `aria-label` during playback, in milliseconds.
const LABEL_INTERVAL_MS: f64 = 1_000.0;

#[derive(Default)]
pub struct Painter {
    pub refs: NodeRefs,
    /// Whether the data has changed since the last redraw.
    pub stale: bool,
    elements: Option<CanvasElements>,
    drawn: Option<PaintedFrame>,
    svg_length: usize,
    /// Real time of the last redraw, in milliseconds.
    drawn_at: f64,
    /// Real time of the last update of the `aria-label`, in milliseconds.
    labelled_at: f64,
    label_stale: bool,
    /// Last applied x of the picture and of the current time, in tenths of a pixel, and whether the past is
    /// shown.
    offsets: Option<(i64, i64, bool)>,
    highlight: String,
    targets: HitTargets,
    caption: Option<Caption>,
}

/// The text beside the toolbar.
#[derive(Clone, PartialEq)]
enum Caption {
    Sentence(Sentence),
    Hint(&'static str),
}

/// Parameters with which the SVG was drawn.
struct PaintedFrame {
    /// Time range covered by the SVG. See [`drawn_range`].
    range: Window,
    length: Micros,
    size: (f64, f64),
    shows_all: bool,
    selected: Option<ServerId>,
}

struct CanvasElements {
    field: HtmlElement,
    picture: SvgElement,
    content: Element,
    highlight: Element,
    now_marker: HtmlElement,
    caption: Element,
    container: HtmlElement,
    _size_observer: Option<SizeObserver>,
    _wheel: EventListener,
}

/// Input for painting one frame of the diagram.
pub struct PaintInput<'a> {
    pub diagram: DiagramView<'a>,
    pub view: &'a Viewport,
    pub size: (f64, f64),
    pub tooltip: Option<&'a Tooltip>,
    /// Whether part of the visible range is still being replayed.
    pub loading: bool,
}

/// Returns the visible time range plus margins, so that scrolling needs no redraw. A viewport that follows
/// the current time moves only forwards, but fast, so it gets one large margin ahead.
pub fn drawn_range(view: &Viewport) -> Window {
    if view.whole {
        return view.window;
    }
    if view.follows {
        return Window { from: view.window.from, to: view.window.to.plus(view.length()) };
    }
    let margin = Micros(view.length().0 / 4);
    Window { from: Micros(view.window.from.0.saturating_sub(margin.0)), to: view.window.to.plus(margin) }
}

impl Painter {
    pub fn reset(&mut self) {
        (self.elements, self.drawn, self.offsets, self.caption) = (None, None, None, None);
        self.highlight.clear();
    }

    /// Finds the elements once yew has rendered them, and attaches the resize and wheel listeners.
    pub fn attach(&mut self, on: &Callback<Msg>) {
        let field = self.refs.field.cast::<HtmlElement>();
        if self.elements.as_ref().map(|elements| &elements.field) == field.as_ref() {
            return;
        }
        self.reset();
        self.elements = field.and_then(|field| self.find_elements(field, on));
    }

    fn find_elements(&self, field: HtmlElement, on: &Callback<Msg>) -> Option<CanvasElements> {
        // The frame has the available height; the drawing may need more.
        let frame = field.closest(".dg-frame").ok()??;
        let width_of = field.clone();
        let resized = on
            .reform(move |(_, height)| DiagramMsg::Resize(f64::from(width_of.client_width()), height).into());
        let on_message = on.clone();
        Some(CanvasElements {
            picture: self.refs.picture.cast()?,
            content: self.refs.content.cast()?,
            highlight: self.refs.highlight.cast()?,
            now_marker: self.refs.now_marker.cast()?,
            caption: self.refs.caption.cast()?,
            container: self.refs.container.cast()?,
            _size_observer: SizeObserver::new(&frame, resized),
            _wheel: wheel::listen(&field, move |wheel_turn| on_message.emit(on_wheel(wheel_turn).into())),
            field,
        })
    }

    /// Redraws if necessary, and translates the picture to the viewport.
    pub fn paint(&mut self, run: &RunState, input: &PaintInput) {
        let Some(elements) = self.elements.as_ref().filter(|_| input.size.0 > 0.0) else { return };
        let clock = now_ms();
        let wanted = PaintedFrame {
            range: drawn_range(input.view),
            length: input.view.length(),
            size: input.size,
            shows_all: input.view.shows_all,
            selected: match *run.selection {
                Selection::Server(server) => Some(server),
                _ => None,
            },
        };
        // In the overview a pixel is a long time.
        let overview_wait = OVERVIEW_REDRAW_PIXELS * input.view.length().0 as f64 / 1e3 / input.size.0;
        let wait = if input.view.is_far() { overview_wait.min(OVERVIEW_MAX_WAIT_MS) } else { 0.0 };
        let interval = wait + self.svg_length as f64 / CHARS_PER_MS;
        let due = !run.playback.playing || clock - self.drawn_at >= interval;
        let outdated = self.drawn.as_ref().is_none_or(|drawn| drawn.is_outdated(&wanted, input.view));
        if outdated || self.stale && due {
            self.stale = false;
            self.drawn_at = clock;
            (self.svg_length, self.targets) = elements.draw(input, &wanted);
            self.drawn = Some(wanted);
            (self.offsets, self.label_stale) = (None, true);
        }
        self.move_picture(run, input);
        if self.label_stale && (!run.playback.playing || clock - self.labelled_at >= LABEL_INTERVAL_MS) {
            (self.labelled_at, self.label_stale) = (clock, false);
            if let Some(elements) = &self.elements {
                elements.set_label(input);
            }
        }
        self.paint_tooltip(run, input);
    }

    /// Shows that the run is being replayed. The elements may still hold the picture of the previous run.
    pub fn paint_empty(&mut self) {
        let Some(elements) = &self.elements else { return };
        let caption = Caption::Hint(text::GATHERING.as_str());
        if self.drawn.take().is_some() || self.caption.as_ref() != Some(&caption) {
            elements.content.set_text_content(None);
            elements.picture.set_attribute("aria-label", text::DIAGRAM.as_str()).ok();
            elements.highlight.remove_attribute("d").ok();
            self.highlight.clear();
            elements.set_caption(&caption);
            self.caption = Some(caption);
        }
    }

    fn move_picture(&mut self, run: &RunState, input: &PaintInput) {
        let (Some(elements), Some(drawn)) = (&self.elements, &self.drawn) else { return };
        let width = input.size.0;
        let tenths = |x: f64| (x * 10.0).round() as i64;
        let left = tenths(input.view.window.x(drawn.range.from, width));
        let now = tenths(input.view.window.x(run.session.now(), width).clamp(-20.0, width + 20.0));
        let offsets = (left, now, run.session.is_past());
        if self.offsets == Some(offsets) {
            return;
        }
        self.offsets = Some(offsets);
        self.label_stale = true;
        let shift = |tenths: i64| format!("translateX({}px)", tenths as f64 / 10.0);
        elements.picture.style().set_property("transform", &shift(left)).ok();
        elements.now_marker.style().set_property("transform", &shift(now)).ok();
        elements.field.class_list().toggle_with_force("past", offsets.2).ok();
    }

    /// Returns the arrow or icon at a point, given in CSS pixels from the top left corner of the visible
    /// diagram.
    pub fn item_at(&self, view: &Viewport, width: f64, (x, y): (f64, f64)) -> Option<Key> {
        let left = view.window.x(self.drawn.as_ref()?.range.from, width);
        self.targets.under((x - left, y))
    }

    /// Highlights the tooltip's item, or else the selected message, and writes the caption.
    pub fn paint_tooltip(&mut self, run: &RunState, input: &PaintInput) {
        let (Some(elements), Some(drawn)) = (&self.elements, &self.drawn) else { return };
        let (diagram, area) = (&input.diagram, drawn.area(&input.diagram));
        let selected = || match (*run.selection, diagram) {
            (Selection::Message(id), DiagramView::Near(chart)) => chart.arrow(id).map(Item::Arrow),
            _ => None,
        };
        let item = input.tooltip.and_then(|tooltip| diagram.item(tooltip.key?, &area));
        let item = item.or_else(|| selected().map(DiagramItem::Near));
        let path = item.map(|item| diagram.outline(&area, &item)).unwrap_or_default();
        if path != self.highlight {
            elements.highlight.set_attribute("d", &path).ok();
            self.highlight = path;
        }
        let caption = match input.tooltip {
            Some(tooltip) => Caption::Sentence(tooltip.text.clone()),
            None if input.loading => Caption::Hint(text::GATHERING.as_str()),
            None if input.view.is_far() => Caption::Hint(text::FAR_HINT.as_str()),
            None => Caption::Hint(text::HINT.as_str()),
        };
        if self.caption.as_ref() != Some(&caption) {
            elements.set_caption(&caption);
            self.caption = Some(caption);
        }
    }
}

impl PaintedFrame {
    /// Returns whether `wanted` needs a redraw, because translating this frame is not enough.
    fn is_outdated(&self, wanted: &PaintedFrame, view: &Viewport) -> bool {
        let same = (self.length, self.size, self.shows_all, self.selected)
            == (wanted.length, wanted.size, wanted.shows_all, wanted.selected);
        !same || view.window.from < self.range.from || view.window.to > self.range.to
    }

    fn area(&self, diagram: &DiagramView) -> DrawingArea {
        let ratio = self.range.length().0 as f64 / self.length.0.max(1) as f64;
        diagram.area(self.range, self.size.0 * ratio, self.size.1)
    }
}

impl CanvasElements {
    /// Replaces the SVG content. Returns the length of the SVG in bytes, and the clickable areas.
    fn draw(&self, input: &PaintInput, wanted: &PaintedFrame) -> (usize, HitTargets) {
        let area = wanted.area(&input.diagram);
        let drawing = input.diagram.draw(&area, wanted.shows_all, wanted.selected);
        self.content.set_inner_html(&drawing.svg);
        let (width, height) = (format!("{:.1}", area.width), format!("{:.0}", area.height));
        if self.picture.get_attribute("height").as_deref() != Some(&height) {
            self.container.style().set_property("height", &format!("{height}px")).ok();
        }
        self.picture.set_attribute("width", &width).ok();
        self.picture.set_attribute("height", &height).ok();
        (drawing.svg.len(), drawing.targets)
    }

    /// Sets the `aria-label`, and the attributes with the visible range.
    fn set_label(&self, input: &PaintInput) {
        let Window { from, to } = input.view.window;
        let area = input.diagram.area(input.view.window, input.size.0, input.size.1);
        let summary = input.diagram.summary(&area);
        self.picture.set_attribute("aria-label", &summary).ok();
        self.field.set_attribute("data-from-us", &from.0.to_string()).ok();
        self.field.set_attribute("data-to-us", &to.0.to_string()).ok();
    }

    fn set_caption(&self, caption: &Caption) {
        let (sentence, suffix, class) = match caption {
            Caption::Sentence(text) => (format!("{} ", text.sentence), text.section, "section"),
            Caption::Hint(hint) => (String::new(), *hint, "hint"),
        };
        self.caption.set_text_content(Some(&sentence));
        let span = self.caption.owner_document().and_then(|document| document.create_element("span").ok());
        if let Some(span) = span.filter(|_| !suffix.is_empty()) {
            span.set_class_name(class);
            span.set_text_content(Some(suffix));
            self.caption.append_child(&span).ok();
        }
    }
}
