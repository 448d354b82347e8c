//! The brackets beside a figure's servers, each for a link with a delay of its own.

use super::drawing_area::DrawingArea;
use super::markup::{Words, path};
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_text::panels::diagram as text;
use std::collections::BTreeSet;

type Ends = (ServerId, ServerId);

#[derive(Clone, Debug)]
pub(super) struct Brackets {
    /// Each link of the whole script, with the number of its track. Track 1 is next to the servers.
    tracks: Vec<(Ends, u32)>,
    /// The links that have their own delay at present.
    delays: Vec<(Ends, Micros)>,
    /// The delay of all other links.
    latency: Micros,
}

impl Brackets {
    pub fn new(links: &BTreeSet<Ends>, delays: Vec<(Ends, Micros)>, latency: Micros) -> Brackets {
        let mut links: Vec<Ends> = links.iter().copied().collect();
        // Short links get the inner tracks.
        links.sort_by_key(|(one, other)| other.position() - one.position());
        let mut tracks: Vec<(Ends, u32)> = Vec::new();
        for (top, bottom) in links {
            let is_free = |track: &u32| {
                !tracks.iter().any(|(other, taken)| taken == track && other.0 < bottom && top < other.1)
            };
            tracks.push(((top, bottom), (1..).find(is_free).unwrap_or_default()));
        }
        Brackets { tracks, delays, latency }
    }

    fn depth(&self) -> f64 {
        self.tracks.iter().map(|(_, track)| *track).max().unwrap_or_default().into()
    }

    /// Returns the distance between two tracks in a figure of this `width`, whose font size is `label`.
    fn pitch(&self, label: f64, width: f64) -> f64 {
        (label * if label > 12.0 { 2.3 } else { 1.9 }).min(width * 0.3 / self.depth().max(1.0))
    }

    /// Returns the room for all brackets, and for the words above them.
    pub fn width(&self, label: f64, width: f64) -> f64 {
        if self.tracks.is_empty() {
            0.0
        } else {
            (self.depth() * self.pitch(label, width) + label * 0.4).max(label * 3.2)
        }
    }

    /// Renders the brackets, which open towards `rim`.
    pub fn draw(&self, area: &DrawingArea, rim: f64) -> String {
        if self.delays.is_empty() {
            return String::new();
        }
        let (sizes, pitch) = (area.sizes, self.pitch(area.sizes.label, area.width));
        let (mut lines, mut numbers) = (String::new(), String::new());
        let mut taken = Vec::new();
        for ((top, bottom), track) in &self.tracks {
            let Some((_, delay)) = self.delays.iter().find(|(ends, _)| *ends == (*top, *bottom)) else {
                continue;
            };
            let (x, bend) = (rim - (f64::from(*track) - 0.4) * pitch, pitch * 0.35);
            let (from, to) = (area.y(*top) + 4.0, area.y(*bottom) - 4.0);
            lines += &format!(
                "M{rim:.1} {from:.1}H{:.1}q-{bend:.1} 0 -{bend:.1} {bend:.1}V{:.1}q0 {bend:.1} {bend:.1} {bend:.1}H{rim:.1}",
                x + bend,
                to - bend
            );
            // The number stands in the middle, unless an outer bracket or another number is there.
            let words = Words::bold(text::exact_millis(*delay));
            let x = x.max(words.frame((0.0, 0.0), sizes.label).right + 1.0);
            let outer = || {
                self.tracks.iter().filter(|(_, other)| other > track).flat_map(|(ends, _)| [ends.0, ends.1])
            };
            let is_free = |y: &f64| {
                let frame = words.frame((x, *y), sizes.label);
                outer().all(|server| (area.y(server) - y).abs() > 1.0)
                    && !taken.iter().any(|other| frame.overlaps(other))
            };
            let mut places = [0.0, -0.5, 0.5].into_iter().map(|rows| from.midpoint(to) + rows * area.lane());
            let y = places.find(is_free).unwrap_or(from.midpoint(to));
            taken.push(words.frame((x, y), sizes.label));
            numbers += &words.framed("dg-frame-plain", (x, y), sizes.label);
        }
        let (latency, size, y) = (text::exact_millis(self.latency), sizes.small(), 2.0 + sizes.strip / 2.0);
        numbers += &Words::plain(text::DELAYS).at("dg-soft", (sizes.right, y), size);
        numbers += &Words::new(text::other_delays(&latency), latency).at(
            "dg-soft",
            (sizes.right, y + size * 1.25),
            size,
        );
        format!("<g class=\"dg-links\">{}{numbers}</g>", path("dg-link", &lines))
    }

    pub fn description(&self) -> Vec<String> {
        let own = self.delays.iter().map(|((one, other), delay)| text::link_delay(*one, *other, *delay));
        own.chain((!self.delays.is_empty()).then(|| text::other_links(self.latency))).collect()
    }
}
