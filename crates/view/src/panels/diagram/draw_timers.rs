//! Renders election timers as wedges, which reach their full height at the expiry. A reset cuts one off.

use super::chart::{Countdown, CountdownEnd};
use super::draw::{Canvas, Labels, RunningTimers};
use super::markup::{Bounds, Words, path, through};
use raftglass_sim::Micros;
use raftglass_text::panels::diagram as text;

pub(super) fn timers(canvas: Canvas, labels: &mut Labels) -> Vec<String> {
    let Canvas { chart, area, .. } = canvas;
    if area.sizes.ramp == 0.0 {
        return Vec::new();
    }
    // The newest timers get their numbers first, and lie on top.
    let wedges = chart.timers.iter().rev().map(|timer| Wedge { canvas, timer });
    let drawn: Vec<String> = wedges.map(|wedge| wedge.draw(labels)).collect();
    drawn.into_iter().rev().collect()
}

struct Wedge<'a> {
    canvas: Canvas<'a>,
    timer: &'a Countdown,
}

impl Wedge<'_> {
    fn draw(&self, labels: &mut Labels) -> String {
        let (Canvas { chart, area, options, .. }, timer) = (self.canvas, self.timer);
        let start = timer.seen.max(area.window.from);
        let stop = match timer.end {
            CountdownEnd::Running => chart.to,
            CountdownEnd::Expired => timer.fires,
            CountdownEnd::Reset(at) => at,
        };
        let is_running = timer.end == CountdownEnd::Running;
        if stop < start || stop == start && !is_running || start > area.window.to || area.hides(start, stop) {
            return String::new();
        }
        let is_due = timer.fires <= area.window.to;
        let looks_ahead =
            is_running && options.running_timers != RunningTimers::Cut && !area.hides(stop, stop);
        let matters = timer.is_set || timer.end == CountdownEnd::Expired || looks_ahead && is_due;
        let is_outlined = timer.is_set && matches!(timer.end, CountdownEnd::Reset(_));

        let mut svg = self.part("", start, stop, !is_running);
        if looks_ahead || is_outlined {
            svg += &self.part(
                if is_outlined { "reset" } else { "ahead" },
                stop,
                timer.fires.min(area.window.to),
                is_due,
            );
        }
        let is_numbered = match timer.end {
            CountdownEnd::Running => {
                looks_ahead
                    && (matters
                        || timer.seen == Micros::ZERO
                        || options.running_timers == RunningTimers::Numbered)
            }
            _ => matters && !options.is_crowded,
        };
        if is_numbered {
            self.add_number(labels, is_outlined);
        }
        format!(
            "<g class=\"dg-timer{}\" data-timer=\"{}\">{svg}</g>",
            if matters { " dg-matters" } else { "" },
            timer.server
        )
    }

    fn base(&self) -> f64 {
        self.canvas.area.y(self.timer.server) - self.canvas.area.sizes.band / 2.0
    }

    fn height(&self, at: Micros) -> f64 {
        let Countdown { since, fires, .. } = *self.timer;
        self.canvas.area.sizes.ramp * at.since(since).0 as f64 / fires.since(since).0.max(1) as f64
    }

    fn part(&self, class: &str, from: Micros, to: Micros, is_closed: bool) -> String {
        let (from, to) = self.canvas.area.unfolded(from, to);
        if to <= from {
            return String::new();
        }
        let [[foot, start], [end_foot, end]] = [from, to].map(|at| {
            let x = self.canvas.area.x(at);
            [(x, self.base()), (x, self.base() - self.height(at))]
        });
        let edge = through([start, end].into_iter().chain(is_closed.then_some(end_foot)));
        path(&format!("dg-wedge {class}"), &through([foot, start, end, end_foot]))
            + &path(&format!("dg-slope {class}"), &edge)
    }

    /// Writes the duration into the wedge's high end, because arrows leave on the other side, or else above it.
    fn add_number(&self, labels: &mut Labels, is_outlined: bool) {
        let (area, timer, sizes) = (self.canvas.area, self.timer, self.canvas.area.sizes);
        let end = timer.fires.min(area.window.to);
        let size = if sizes.ramp < 2.0 * sizes.label { sizes.small() } else { sizes.label };
        let duration = text::with_unit(&text::millis(timer.fires.since(timer.since)));
        let words = Words::bold(if end < timer.fires { duration + " →" } else { duration });
        let width = words.width(size);
        let left = (area.x(end) - size * 0.3 - width).max(sizes.left);

        let headroom = (area.lane() - sizes.band).min(self.base() - sizes.strip - 2.0);
        let rise = (self.height(end) * 0.42).max(size * 0.55);
        let height_at_left =
            self.height(end) * (left - area.x(timer.since)) / (area.x(end) - area.x(timer.since));
        let rise = match height_at_left >= rise + size * 0.3 {
            // Later timers cover the outline's foot.
            true if is_outlined => rise.max(sizes.ramp - size),
            true => rise,
            false => (self.height(end) + size * 0.6).min(headroom - size * 0.6),
        };
        let y = self.base() - rise;
        let bounds = |left: f64, width: f64| Bounds {
            left,
            right: left + width,
            top: y - size * 0.6,
            bottom: y + size * 0.6,
        };
        let class = if is_outlined { "dg-soft dg-end" } else { "dg-end" };
        let is_written = labels.add(bounds(left, width), &words.at(class, (left + width, y), size));

        let (word, left) = (Words::plain(text::key(text::Key::Timeout)), left + width + size * 0.7);
        if is_written && timer.end == CountdownEnd::Running && left + word.width(size) < area.right() {
            labels.add(bounds(left, word.width(size)), &word.at("dg-soft", (left, y), size));
        }
    }
}
