//! CSS keyframe animations for the animated SVG.
//!
//! All animations start together and last as long as the picture. If animations are disabled, the elements
//! show the still frame.

use super::interner::Interner;
use std::fmt::Write as _;
use std::iter;
use std::ops::Range;

/// Collects the CSS keyframe animations of one picture.
pub struct Animations {
    last_frame: usize,
    /// The number of frames, including the pause at the end.
    frames: usize,
    /// Index of the frame that is shown when animations are disabled.
    still: usize,
    /// The CSS keyframes of each animation, without duplicates: many elements share one.
    keyframes: Interner<String>,
}

/// SVG fragments, each visible in some ranges of frames.
#[derive(Default)]
pub struct Layer {
    /// The CSS class and markup of each fragment.
    fragments: Interner<(String, String)>,
    /// The frames in which each fragment is visible, indexed by its number.
    frames: Vec<Vec<Range<usize>>>,
}

impl Layer {
    /// Makes an SVG fragment visible in a frame. Frames must be passed in ascending order.
    pub fn show(&mut self, frame: usize, class: &str, svg: String) {
        let Some(frames) = self.frames.get_mut(self.fragments.intern((class.to_owned(), svg))) else {
            return self.frames.push(iter::once(frame..frame + 1).collect());
        };
        match frames.last_mut() {
            Some(last) if last.end == frame => last.end += 1,
            _ => frames.push(frame..frame + 1),
        }
    }
}

impl Animations {
    pub fn new(last_frame: usize, pause: usize, still: usize) -> Animations {
        Animations { last_frame, frames: last_frame + pause, still, keyframes: Interner::default() }
    }

    /// Renders a layer (SVG fragments with the frames in which each is visible) as animated SVG. The last
    /// frame stays visible during the final pause.
    pub fn layer(&mut self, layer: &Layer) -> String {
        let mut svg = String::new();
        for ((class, inside), frames) in layer.fragments.values().zip(&layer.frames) {
            let (class, style) = self.visibility(class, frames);
            // Writing to a string never fails.
            let _ = write!(svg, "<g{class}{style}>{inside}</g>");
        }
        svg
    }

    /// Returns the `class` and `style` attributes of a fragment that is visible in the given frames.
    fn visibility(&mut self, class: &str, frames: &[Range<usize>]) -> (String, String) {
        if matches!(frames, [only] if *only == (0..self.last_frame + 1)) {
            let class = if class.is_empty() { String::new() } else { format!(" class=\"{class}\"") };
            return (class, String::new());
        }
        let mut keyframes = String::new();
        if frames.first().is_none_or(|first| first.start > 0) {
            keyframes.push_str("0%{visibility:hidden}");
        }
        for Range { start, end } in frames {
            let _ = write!(keyframes, "{}{{visibility:visible}}", self.percent(*start));
            if *end <= self.last_frame {
                let _ = write!(keyframes, "{}{{visibility:hidden}}", self.percent(*end));
            }
        }
        let still_class = if frames.iter().any(|frames| frames.contains(&self.still)) { " s" } else { "" };
        let space = if class.is_empty() { "" } else { " " };
        (format!(" class=\"{class}{space}k{still_class}\""), self.animation(keyframes))
    }

    /// Returns the `style` attribute that animates a CSS property through `values`, one per frame,
    /// interpolated to within `tolerance`. `declaration` formats a value as CSS.
    pub fn curve(&mut self, values: &[f64], tolerance: f64, declaration: fn(f64) -> String) -> String {
        let keyframe = |frame: usize| {
            // The last value holds during the pause.
            let hold = if frame == self.last_frame { ",100%" } else { "" };
            let value = values.get(frame).copied().unwrap_or_default();
            format!("{}{hold}{{{}}}", self.percent(frame), declaration(value))
        };
        let keyframes = simplify_curve(values, tolerance).into_iter().map(keyframe).collect();
        self.animation(keyframes)
    }

    /// Registers CSS keyframes, and returns the `style` attribute that applies them to an element.
    pub fn animation(&mut self, keyframes: String) -> String {
        let number = self.keyframes.intern(keyframes);
        format!(" style=\"animation-name:a{number}\"")
    }

    /// Returns a frame's CSS keyframe selector: its position in the loop, as a percentage with at most two
    /// decimals.
    pub fn percent(&self, frame: usize) -> String {
        self.percent_plus(frame, 0)
    }

    /// Returns a frame's CSS keyframe selector (its position in the loop), shifted by `offset` hundredths of
    /// a percent.
    pub fn percent_plus(&self, frame: usize, offset: isize) -> String {
        let hundredths = (frame * 10_000 / self.frames.max(1)).saturating_add_signed(offset);
        match (hundredths / 100, hundredths % 100) {
            (whole, 0) => format!("{whole}%"),
            (whole, part) if part % 10 == 0 => format!("{whole}.{}%", part / 10),
            (whole, part) => format!("{whole}.{part:02}%"),
        }
    }

    /// Returns the CSS for all animations, with a loop length of `millis` milliseconds.
    pub fn rules(&self, millis: u64) -> String {
        let mut rules = format!(
            "@media(prefers-reduced-motion:no-preference){{.k,.m{{animation:{millis}ms step-end infinite}}\
             .m{{animation-timing-function:linear}}}}"
        );
        for (number, keyframes) in self.keyframes.values().enumerate() {
            let _ = write!(rules, "@keyframes a{number}{{{keyframes}}}");
        }
        rules
    }
}

/// Approximates a curve by line segments within `tolerance`, and returns the indexes of their end points.
pub fn simplify_curve(values: &[impl Copy + Into<f64>], tolerance: f64) -> Vec<usize> {
    let mut corners = vec![0];
    let mut from = 0;
    let at = |index: usize| values.get(index).map_or(0.0, |value| (*value).into());
    // A line from `from` with one of these slopes fits all points so far, so they need not be read again. The
    // margin keeps rounding errors from changing the result.
    let (mut min_slope, mut max_slope) = (f64::MIN, f64::MAX);
    let safe_tolerance = 0.999 * tolerance;
    for to in 2..values.len() {
        let (rise, run) = (at(to - 1) - at(from), (to - 1 - from) as f64);
        min_slope = min_slope.max((rise - safe_tolerance) / run);
        max_slope = max_slope.min((rise + safe_tolerance) / run);
        let slope = (at(to) - at(from)) / (to - from) as f64;
        let fits = |index: usize| (at(from) + slope * (index - from) as f64 - at(index)).abs() <= tolerance;
        let straight = (min_slope..=max_slope).contains(&slope) || (from + 1..to).all(fits);
        if !straight {
            (from, min_slope, max_slope) = (to - 1, f64::MIN, f64::MAX);
            corners.push(from);
        }
    }
    if values.len() > 1 {
        corners.push(values.len() - 1);
    }
    corners
}
