//! The time view, which a script chooses with `show diagram`: one moment of its [`Story`] as a figure.

use super::chart::{Arrow, Chart, CountdownEnd, Mark, MarkKind, MarkSubject, State};
use super::draw::{Canvas, Options, RunningTimers};
use super::drawing_area::{DrawingArea, Sizes};
use super::link_brackets::Brackets;
use super::markup::{Group, Words, path, placed, rect, through};
use super::story::{Story, link_delays};
use super::visible_items::VisibleItems;
use crate::common::server_names::Names;
use crate::common::shape::Shape;
use crate::common::views::{self, ServerView};
use crate::learn::scene::Scene;
use crate::stage::server_shape::ServerShape;
use crate::timeline::{Window, role_change};
use raftglass_raft::ServerSet;
use raftglass_script::script::Concept;
use raftglass_sim::{MessageId, Micros, NotificationKind, World};
use raftglass_text::panels::diagram as text;

/// The width below which a figure has a phone's sizes, in CSS pixels.
const NARROW: f64 = 600.0;
/// The font size of a server's name in `diagram.css`, before its head is scaled.
const NAME_FONT: f64 = 20.0;
/// The maximum number of events that a step reads aloud. The latest ones are kept.
const MAX_SENTENCES: usize = 60;

/// One moment of a script with `show diagram`.
#[derive(Clone, Debug)]
pub struct Figure {
    chart: Chart,
    window: Window,
    folds: Vec<Window>,
    options: Options,
    hidden: Vec<Concept>,
    servers: Vec<ServerView>,
    highlighted: ServerSet,
    brackets: Brackets,
    /// The number of notifications that only set the script's scene.
    setup: u64,
    /// Whether the script has more time to play.
    pub has_future: bool,
    description: Vec<String>,
}

/// A figure that is drawn at a size, in three layers of SVG elements that change at different rates.
pub struct DrawnFigure {
    pub chart: Vec<Group>,
    /// The servers' discs, and the brackets beside them.
    pub heads: String,
    /// The line of the present, with its tag.
    pub present: String,
    pub area: DrawingArea,
}

impl DrawnFigure {
    /// Returns all layers as the children of one `<svg>` element.
    #[must_use]
    pub fn svg(&self) -> String {
        self.chart.iter().map(Group::to_string).collect::<String>() + &self.heads + &self.present
    }
}

impl Figure {
    /// Returns the figure of `world`, or `None` if that is not a moment of the `story`.
    #[must_use]
    pub fn new(story: &Story, world: &World, scene: &Scene) -> Option<Figure> {
        if !story.contains(world) {
            return None;
        }
        let (mut chart, count) = (story.chart(world), world.notification_count());
        if scene.hides(Concept::Timers) {
            chart.timers.clear();
        }
        let previous = story
            .texts
            .iter()
            .rfind(|text| text.notifications < count || text.at < world.now() && text.notifications == count);
        let (told, told_at) = previous.map_or((0, Micros::ZERO), |text| (text.notifications, text.at));
        let is_shown = |arrow: &&Arrow| {
            let is_recent = arrow.sent >= told_at || arrow.over(chart.to) > told_at;
            is_recent && scene.patterns.iter().any(|pattern| pattern.fits(&arrow.trip))
        };
        let shown: Vec<MessageId> =
            chart.arrows(told_at, chart.to).filter(is_shown).map(|arrow| arrow.trip.id).collect();
        let has_future = world.now() < story.end;
        let running_timers = match has_future {
            _ if scene.service.hides_conclusions || story.end == Micros::ZERO => RunningTimers::Numbered,
            true => RunningTimers::Ahead,
            false => RunningTimers::Cut,
        };
        let options = Options {
            shown,
            is_crowded: story.is_crowded,
            is_fixed: true,
            hides_terms: scene.hides(Concept::Terms),
            running_timers,
            ..Options::default()
        };
        let mut figure = Figure {
            chart,
            window: story.window,
            folds: story.folds.clone(),
            options,
            hidden: scene.hidden.clone(),
            servers: views::on_the_ring(world)
                .map(|view| ServerView { frozen: false, ..scene.server(&view) })
                .collect(),
            highlighted: scene.servers,
            brackets: Brackets::new(&story.links, link_delays(world).collect(), world.dials().latency.min),
            setup: story.texts.first().map_or(0, |first| first.notifications),
            has_future,
            description: Vec::new(),
        };
        figure.description = figure.describe(story, told, count);
        Some(figure)
    }

    /// Returns the sentences for screen readers: the events since the previous text, the running timers and the delays.
    #[must_use]
    pub fn description(&self) -> &[String] {
        &self.description
    }

    fn describe(&self, story: &Story, told: u64, count: u64) -> Vec<String> {
        let has_sign =
            |at, number| self.chart.marks(at, at).any(|mark| mark.number == number && self.draws_mark(mark));
        let step = story.notifications.iter().take(count as usize).skip(told as usize);
        let drawn = step.filter(|event| match &event.what {
            _ if event.at < self.window.from => false,
            NotificationKind::Lost { trip, .. } => {
                self.chart.arrow(trip.id).is_some_and(|arrow| self.draws_arrow(arrow))
            }
            NotificationKind::Delivered(trip) => self.options.shown.contains(&trip.id),
            NotificationKind::Decided { .. } if role_change(&event.what).is_some() => true,
            _ => has_sign(event.at, event.number),
        });
        let mut sentences: Vec<String> =
            drawn.map(|event| text::event(&event.what, event.at.since(self.window.from))).collect();
        sentences.drain(..sentences.len().saturating_sub(MAX_SENTENCES));
        if self.options.running_timers != RunningTimers::Cut {
            let running = self.chart.timers.iter().filter(|timer| timer.end == CountdownEnd::Running);
            sentences
                .extend(running.map(|timer| text::timer_due(timer.server, timer.fires.since(self.chart.to))));
        }
        sentences.extend(self.brackets.description());
        sentences
    }

    fn draws_arrow(&self, arrow: &Arrow) -> bool {
        let is_in_window = arrow.sent >= self.window.from || arrow.over(self.chart.to) > self.window.from;
        is_in_window && (arrow.is_notable() || self.options.shown.contains(&arrow.trip.id))
    }

    fn draws_mark(&self, mark: &Mark) -> bool {
        match mark.sign {
            MarkKind::Granted => !self.hidden.contains(&Concept::Votes),
            MarkKind::Stored | MarkKind::Commit => !self.hidden.contains(&Concept::Logs),
            MarkKind::CutOff => {
                matches!(mark.subject, MarkSubject::Notification(NotificationKind::Disconnected { .. }))
            }
            // A script restarts a server to write its disk.
            MarkKind::Crash | MarkKind::Restart
                if mark.number <= self.setup && mark.at == self.window.from =>
            {
                let stretch = mark.server.and_then(|server| self.chart.stretch(server, mark.at));
                stretch.is_some_and(|stretch| stretch.state == State::Stopped)
            }
            sign => sign.is_in_lane(),
        }
    }

    /// Draws the figure into an area of at most this size in CSS pixels. All places depend only on that size and on the
    /// whole script, never on the moment.
    #[must_use]
    pub fn draw(&self, width: f64, height: f64) -> DrawnFigure {
        let (mut area, radius) = self.lay_out(width, height);
        let (now, sizes) = (self.chart.to, area.sizes);
        let next_fold = self.folds.iter().find(|fold| fold.from >= now).map(|fold| fold.from);
        // The future has no folds, and its axis continues at the same scale.
        let (scale, later) =
            (area.scale(), area.folds.split_off(self.folds.partition_point(|fold| fold.from < now)));
        for fold in later {
            area.window.to =
                area.window.to.since(fold.length()).plus(Micros((sizes.fold / scale).round() as u64));
        }

        let options = Options { ticks: self.ticks(&area, next_fold), ..self.options.clone() };
        let is_unfolded = |arrow: &Arrow| self.draws_arrow(arrow) && !area.hides(arrow.sent, arrow.over(now));
        let visible = VisibleItems::matching(&self.chart, &area, is_unfolded, |mark| self.draws_mark(mark));
        let future = self.servers.iter().filter(|_| self.has_future).map(|view| {
            let lane = (area.y(view.id) - sizes.band / 2.0, sizes.band);
            rect("dg-to-come", (area.visible_x(now), area.right()), lane, 4.0)
        });
        let mut chart = vec![Group::new("dg-future", [future.collect()])];
        chart.extend(
            Canvas { chart: &self.chart, area: &area, visible: &visible, options: &options }.groups(),
        );
        chart.push(Group::new("dg-folds", area.folds.iter().map(|fold| self.fold(&area, *fold))));
        let head = sizes.left - sizes.label * 0.7 - radius;
        let mut heads = self.brackets.draw(&area, head - radius - 4.0);
        heads.extend(self.servers.iter().map(|view| self.head(view, (head, area.y(view.id)), radius)));
        DrawnFigure { chart, heads, present: self.present(&area), area }
    }

    /// Returns the drawing area, and the radius of the servers' heads.
    fn lay_out(&self, width: f64, height: f64) -> (DrawingArea, f64) {
        let (count, is_narrow) = (self.servers.len() as f64, width < NARROW);
        let is_small = is_narrow || height < 48.0 * count + 60.0;
        let label =
            if is_small { 12.0 } else { (width / 48.0).min(height / count / 4.6).clamp(14.0, 24.0).round() };
        let (strip, axis) = ((label * if is_narrow { 1.8 } else { 1.4 }).round(), (label * 2.1).round());
        let margins = strip + DrawingArea::TOP + axis;
        let row = ((height - margins) / count).min(9.0 * label).max(28.0);
        let band = (label * if is_narrow { 2.0 } else { 1.6 }).min((row * 0.45).max(16.0)).round();
        let radius = if is_narrow { 16.0 } else { (row * 0.34).min(label * 1.6).clamp(17.0, 36.0).round() };
        let (radius, side) = (radius.min(row / 2.0 - 1.0), if is_narrow { 8.0 } else { 24.0 });
        let left = side + self.brackets.width(label, width) + 2.0 * radius + label * 0.7;
        let width = width.max(left + side + 4.0 * label);
        let fold = (label * 1.5).min((width - left - side) / (2 * self.folds.len().max(1)) as f64);
        let below = (band / 2.0 + 4.0).max(radius - 2.0) + 2.0;
        let mut sizes = Sizes { label, strip, axis, band, ramp: 0.0, below, left, right: side, fold };
        sizes.ramp = sizes.ramp_in(row);
        let (height, lanes) = ((margins + row * count).floor(), self.servers.len());
        (DrawingArea { window: self.window, width, height, lanes, sizes, folds: self.folds.clone() }, radius)
    }

    /// Returns the ticks of the axis, which counts from 0. Beyond `next_fold`, their numbers would reveal its length.
    fn ticks(&self, area: &DrawingArea, next_fold: Option<Micros>) -> Vec<(Micros, String)> {
        let (from, size) = (area.window.from, area.sizes.small());
        let longest = Words::plain(text::millis(self.window.length())).width(size);
        let min_gap = (area.sizes.label * 3.8).max(longest + size);
        let mut steps = (3..16).flat_map(|power| [1_u64, 2, 5].map(|digit| digit * 10_u64.pow(power)));
        let step = steps.find(|step| *step as f64 * area.scale() >= min_gap).unwrap_or(u64::MAX);
        let mut taken = vec![self.tag(area).1];
        taken.extend(area.folds.iter().map(|fold| self.fold_label(area, *fold).1));

        let starts = [from].into_iter().chain(area.folds.iter().map(|fold| fold.to));
        let ends = area.folds.iter().map(|fold| fold.from).chain([next_fold.unwrap_or(area.window.to)]);
        let numbers = starts
            .zip(ends)
            .flat_map(|(start, end)| start.since(from).0.div_ceil(step)..=end.since(from).0 / step);
        let tick = |number: u64| {
            let (at, label) = (from.plus(Micros(number * step)), text::millis(Micros(number * step)));
            let (x, reach) = (area.x(at), Words::plain(&label).width(size) / 2.0 + 4.0);
            let is_free = taken.iter().all(|(left, right)| x + reach < *left || *right < x - reach);
            (at, if is_free { label } else { String::new() })
        };
        numbers.map(tick).collect()
    }

    /// Returns the words on the tag of the present, and its left and right edge.
    fn tag(&self, area: &DrawingArea) -> (Words, (f64, f64)) {
        let words = Words::bold(text::with_unit(&text::millis(self.chart.to.since(area.window.from))));
        let reach = words.width(area.sizes.small()) / 2.0 + area.sizes.label * 0.35;
        let x = area.visible_x(self.chart.to).min(area.right() - reach);
        (words, (x - reach, x + reach))
    }

    fn present(&self, area: &DrawingArea) -> String {
        let (x, size, y) =
            (area.visible_x(self.chart.to), area.sizes.small(), area.bottom() + area.sizes.label.max(13.0));
        let (words, (left, right)) = self.tag(area);
        format!(
            "<g class=\"dg-now\">{}{}{}</g>",
            path("dg-now-line", &through([(x, area.top()), (x, y)])),
            rect("dg-now-tag", (left, right), (y - size * 0.75, size * 1.5), 6.0),
            words.at("dg-middle dg-on-term", (left.midpoint(right), y), size)
        )
    }

    /// Returns the words for the part of a fold that has passed, and their left and right edge.
    fn fold_label(&self, area: &DrawingArea, fold: Window) -> (Words, (f64, f64)) {
        let words = Words::bold(text::fold_length(fold.to.min(self.chart.to).since(fold.from)));
        let (x, reach) = (area.x(fold.from).midpoint(area.x(fold.to)), words.width(area.sizes.small()) / 2.0);
        (words, (x - reach, x + reach))
    }

    /// Renders a zigzag that covers everything that crosses it.
    fn fold(&self, area: &DrawingArea, fold: Window) -> String {
        let (label, bottom) = (area.sizes.label, area.bottom());
        let (tooth, teeth) = (area.sizes.fold * 0.15, (bottom / label / 1.2).round().max(1.0));
        let zigzag = |x: f64| {
            (0..=teeth as u32).map(move |number: u32| {
                (
                    x + if number.is_multiple_of(2) { -tooth } else { tooth },
                    (bottom + 4.0) * f64::from(number) / teeth,
                )
            })
        };
        let (one, other) = (zigzag(area.x(fold.from) + tooth), zigzag(area.x(fold.to) - tooth));
        let mut svg = path("dg-blank", &through(one.clone().chain(other.clone().rev())));
        svg += &path("dg-fold-edge", &(through(one) + &through(other)));

        let (words, (left, right)) = self.fold_label(area, fold);
        let earlier = area
            .folds
            .iter()
            .filter(|other| other.from < fold.from)
            .map(|other| self.fold_label(area, *other).1);
        if earlier.chain([self.tag(area).1]).all(|(from, to)| right < from || to < left) {
            svg +=
                &words.at("dg-middle", (left.midpoint(right), bottom + label.max(13.0)), area.sizes.small());
        }
        svg
    }

    /// Renders the log view's disc. It is scaled as a whole, because its style sheet sets the size of the name.
    fn head(&self, view: &ServerView, centre: (f64, f64), radius: f64) -> String {
        let scale = (radius * 0.68).max(13.0) / NAME_FONT;
        let radius = (radius / scale) as i32;
        let shape = ServerShape { view, radius, names: &Names::default(), is_row_head: true };
        let highlight = self.highlighted.contains(view.id).then(|| Shape::circle("highlight", radius + 4));
        let shapes: String = highlight
            .into_iter()
            .chain(shape.disc())
            .chain(shape.words())
            .map(|shape| shape.to_string())
            .collect();
        let ServerView { id, term, commit_index, last, .. } = *view;
        let head = format!(
            "<g class=\"dg-head\"><g class=\"{}\" data-server=\"{id}\" data-role=\"{}\" data-term=\"{term}\" \
             data-commit-index=\"{commit_index}\" data-last-index=\"{}\">{shapes}</g></g>",
            shape.class(),
            view.class(),
            last.index
        );
        placed(centre, scale, &head)
    }
}
