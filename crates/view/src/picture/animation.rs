//! CSS keyframe animations for the moving picture.
//!
//! All start together and last as long as the picture. Without them the elements show the still frame.

use std::fmt::Write as _;
use std::iter;
use std::ops::Range;

pub struct Animations {
    last: usize,
    /// The number of frames, including the pause at the end.
    frames: usize,
    /// See `Recording::still`.
    still: usize,
    /// The keyframes of each animation, without duplicates: many elements share one.
    keyframes: Vec<String>,
}

/// Pieces of SVG, each visible in some ranges of frames.
#[derive(Default)]
pub struct Layer(Vec<LayerPart>);

struct LayerPart {
    class: String,
    svg: String,
    frames: Vec<Range<usize>>,
}

impl Layer {
    /// Makes a piece visible in a frame. Call it with ascending frames.
    pub fn show(&mut self, frame: usize, class: &str, svg: String) {
        let Some(known) = self.0.iter_mut().find(|part| part.class == class && part.svg == svg) else {
            let frames = iter::once(frame..frame + 1).collect();
            return self.0.push(LayerPart { class: class.to_owned(), svg, frames });
        };
        match known.frames.last_mut() {
            Some(last) if last.end == frame => last.end += 1,
            _ => known.frames.push(frame..frame + 1),
        }
    }
}

impl Animations {
    pub fn new(last: usize, pause: usize, still: usize) -> Animations {
        Animations { last, frames: last + pause, still, keyframes: Vec::new() }
    }

    /// A layer as SVG. The last frame stays visible during the pause.
    pub fn layer(&mut self, layer: &Layer) -> String {
        let mut svg = String::new();
        for LayerPart { class, svg: inside, frames } in &layer.0 {
            let (class, style) = self.visibility(class, frames);
            // Writing to a string never fails.
            let _ = write!(svg, "<g{class}{style}>{inside}</g>");
        }
        svg
    }

    /// The `class` and `style` attributes of a piece that is visible in these frames.
    fn visibility(&mut self, class: &str, frames: &[Range<usize>]) -> (String, String) {
        if matches!(frames, [only] if *only == (0..self.last + 1)) {
            let class = if class.is_empty() { String::new() } else { format!(" class=\"{class}\"") };
            return (class, String::new());
        }
        let mut keyframes = String::new();
        if frames.first().is_none_or(|first| first.start > 0) {
            keyframes.push_str("0%{visibility:hidden}");
        }
        for Range { start, end } in frames {
            let _ = write!(keyframes, "{}{{visibility:visible}}", self.percent(*start));
            if *end <= self.last {
                let _ = write!(keyframes, "{}{{visibility:hidden}}", self.percent(*end));
            }
        }
        let now = if frames.iter().any(|frames| frames.contains(&self.still)) { " s" } else { "" };
        let space = if class.is_empty() { "" } else { " " };
        (format!(" class=\"{class}{space}k{now}\""), self.animation(keyframes))
    }

    /// The `style` attribute that animates a value, given for each frame. `declaration` makes CSS of a value.
    pub fn curve(&mut self, values: &[f64], tolerance: f64, declaration: fn(f64) -> String) -> String {
        let keyframe = |frame: usize| {
            // The last value holds during the pause.
            let hold = if frame == self.last { ",100%" } else { "" };
            let value = values.get(frame).copied().unwrap_or_default();
            format!("{}{hold}{{{}}}", self.percent(frame), declaration(value))
        };
        let keyframes = bends(values, tolerance).into_iter().map(keyframe).collect();
        self.animation(keyframes)
    }

    /// The `style` attribute that gives an element these keyframes.
    pub fn animation(&mut self, keyframes: String) -> String {
        let known = self.keyframes.iter().position(|known| *known == keyframes);
        let number = known.unwrap_or_else(|| {
            self.keyframes.push(keyframes);
            self.keyframes.len() - 1
        });
        format!(" style=\"animation-name:a{number}\"")
    }

    /// A frame's keyframe selector, with at most two decimals.
    pub fn percent(&self, frame: usize) -> String {
        self.percent_plus(frame, 0)
    }

    /// The same, moved by `offset` hundredths of a percent.
    pub fn percent_plus(&self, frame: usize, offset: isize) -> String {
        let hundredths = (frame * 10_000 / self.frames.max(1)).saturating_add_signed(offset);
        match (hundredths / 100, hundredths % 100) {
            (whole, 0) => format!("{whole}%"),
            (whole, part) if part % 10 == 0 => format!("{whole}.{}%", part / 10),
            (whole, part) => format!("{whole}.{part:02}%"),
        }
    }

    /// The CSS of all animations.
    pub fn rules(&self, millis: u64) -> String {
        let mut rules = format!(
            "@media(prefers-reduced-motion:no-preference){{.k,.m{{animation:{millis}ms step-end infinite}}\
             .m{{animation-timing-function:linear}}}}"
        );
        for (number, keyframes) in self.keyframes.iter().enumerate() {
            let _ = write!(rules, "@keyframes a{number}{{{keyframes}}}");
        }
        rules
    }
}

/// Simplifies a curve: the indexes between which it is straight within `tolerance`.
pub fn bends(values: &[f64], tolerance: f64) -> Vec<usize> {
    let mut bends = vec![0];
    let mut from = 0;
    let at = |index: usize| values.get(index).copied().unwrap_or_default();
    for to in 2..values.len() {
        let slope = (at(to) - at(from)) / (to - from) as f64;
        let straight = (from + 1..to)
            .all(|index| (at(from) + slope * (index - from) as f64 - at(index)).abs() <= tolerance);
        if !straight {
            from = to - 1;
            bends.push(from);
        }
    }
    if values.len() > 1 {
        bends.push(values.len() - 1);
    }
    bends
}
