//! The arc around a server that counts down its timer.
//!
//! The arc is two half rings, each of which is rotated into one half of the circle and clipped to it. Rotating a
//! layer needs neither layout nor painting, unlike changing a stroke.

use super::{find, set_style};
use raftglass_raft::ServerId;
use raftglass_view::stage::geometry::{Point, TIMER_GAP};
use raftglass_view::stage::lines_between_servers::px;
use raftglass_view::stage::moving::WHOLE;
use std::mem::replace;
use web_sys::Element;

const HALF: u64 = WHOLE / 2;

pub struct TimerArc {
    pub server: ServerId,
    /// Each half ring, with its visible length from 0 to `HALF`.
    halves: [(Element, u64); 2],
}

impl TimerArc {
    /// Positions the arc around a disc of this radius. Returns `None` if the server is not rendered.
    pub fn place(root: &Element, server: ServerId, centre: Point, radius: f64) -> Option<TimerArc> {
        let arc = find(root, &format!("[data-timer='{server}']"))?;
        for (name, length) in [("left", centre.x), ("top", centre.y), ("--radius", radius + TIMER_GAP)] {
            set_style(&arc, name, &format!("{}px", px(length)));
        }
        let half = |clip: Element| Some((clip.first_element_child()?, u64::MAX));
        Some(TimerArc {
            server,
            halves: [half(arc.first_element_child()?)?, half(arc.last_element_child()?)?],
        })
    }

    pub fn is_connected(&self) -> bool {
        self.halves[0].0.is_connected()
    }

    /// Returns whether the drawn arc is within a hundredth of the circle of this remaining time.
    pub fn is_near(&self, remaining: u64) -> bool {
        self.halves[0].1.saturating_add(self.halves[1].1).abs_diff(remaining) <= WHOLE / 100
    }

    /// Shows the remaining time, from 0 to [`WHOLE`] for the full timeout.
    pub fn draw(&mut self, remaining: u64) {
        let lengths = [remaining.min(HALF), remaining.saturating_sub(HALF)];
        for ((element, drawn), length) in self.halves.iter_mut().zip(lengths) {
            if replace(drawn, length) != length {
                set_style(element, "transform", &format!("rotate(0.{:03}turn)", length * 1_000 / WHOLE));
            }
        }
    }
}
