//! Animates messages, timers and the clock by writing straight to the DOM in each frame.

mod flights;
mod timer_arc;

use crate::page::common::dom::query::set_style;
use flights::Flights;
use raftglass_raft::ServerId;
use raftglass_sim::MessageId;
use raftglass_text as text;
use raftglass_view::stage::geometry::Ring;
use raftglass_view::stage::lines_between_servers::px;
use raftglass_view::stage::motion::Motion;
use raftglass_view::stage::moving::WHOLE;
use timer_arc::TimerArc;
use web_sys::{Element, MediaQueryList, Window};

/// Animates the messages, timers and clock in the drawing of the cluster. It finds its elements by their
/// `data-` attributes after yew has rendered them.
pub struct Painter {
    root: Element,
    clock: Option<Element>,
    servers: Vec<ServerId>,
    /// The ring for which the timers were placed.
    ring: Ring,
    timers: Vec<TimerArc>,
    /// Whether the last frame has left the arcs as they were.
    skipped_arcs: bool,
    flights: Flights,
    reduced_motion: Option<MediaQueryList>,
    painted_time: Option<u64>,
    clock_time: Option<u64>,
}

/// Input for painting one animation frame of the cluster.
pub struct PaintInput<'a> {
    pub motion: &'a dyn Motion,
    pub ring: &'a Ring,
    /// The message in the inspector.
    pub selected: Option<MessageId>,
    /// The messages that a lesson highlights.
    pub marked: &'a [MessageId],
    /// Whether a message's entry shows its term in place of its command.
    pub hides_commands: bool,
    /// Whether to update the clock in this frame, and even the slow arcs.
    pub update_clock: bool,
}

impl Painter {
    /// Creates a painter, or returns `None` if the cluster below `root` is not rendered yet.
    pub fn new(window: &Window, root: &Element, servers: impl Iterator<Item = ServerId>) -> Option<Painter> {
        Some(Painter {
            root: root.clone(),
            clock: find(root, "[data-clock]"),
            servers: servers.collect(),
            ring: Ring::default(),
            timers: Vec::new(),
            skipped_arcs: false,
            flights: Flights::new(window.document()?, find(root, "[data-flights]")?),
            reduced_motion: window.match_media("(prefers-reduced-motion: reduce)").ok().flatten(),
            painted_time: None,
            clock_time: None,
        })
    }

    /// Returns whether the user prefers reduced motion. The setting can change at any time.
    pub fn reduces_motion(&self) -> bool {
        self.reduced_motion.as_ref().is_some_and(MediaQueryList::matches)
    }

    /// Discards the drawn messages. They are cached by ID, and branches reuse IDs.
    pub fn clear_messages(&mut self) {
        self.flights.clear();
    }

    pub fn paint(&mut self, input: &PaintInput) {
        let now = input.motion.time();
        if self.painted_time.replace(now) != Some(now) {
            self.root.set_attribute("data-time-us", &now.to_string()).ok();
        }
        if input.update_clock
            && self.clock_time.replace(now) != Some(now)
            && let Some(clock) = &self.clock
        {
            // Replacing the text node would make the browser check the page's `:has()` rules again.
            clock
                .first_child()
                .unwrap_or_else(|| clock.clone().into())
                .set_text_content(Some(&text::seconds(now)));
        }
        // The servers may be rendered later than the stage, or again.
        let has_arcs = input.ring.is_hidden() || self.timers.first().is_some_and(TimerArc::is_connected);
        if self.ring != *input.ring || !has_arcs {
            self.place(input.ring);
        }
        if input.ring.is_hidden() {
            return self.flights.clear();
        }
        let reduced_motion = self.reduces_motion();
        let remaining = |arc: &TimerArc| {
            let exact = input.motion.timer(arc.server);
            if reduced_motion { exact.next_multiple_of(WHOLE / 10) } else { exact }
        };
        // Any rotation makes the browser arrange all layers again, so slow arcs move in every other frame.
        let is_slow = |arc: &TimerArc| arc.is_near(remaining(arc));
        self.skipped_arcs = !self.skipped_arcs && !input.update_clock && self.timers.iter().all(is_slow);
        if !self.skipped_arcs {
            self.timers.iter_mut().for_each(|arc| arc.draw(remaining(arc)));
        }
        self.flights.paint(input, reduced_motion);
    }

    fn place(&mut self, ring: &Ring) {
        let places = self.servers.iter().zip(&ring.servers);
        self.timers = places
            .filter_map(|(server, centre)| TimerArc::place(&self.root, *server, *centre, ring.radius))
            .collect();
        self.ring = ring.clone();
        // The style sheets reserve a row of the logs for each server.
        set_style(&self.root, "--servers", &self.servers.len().to_string());
        // print.css scales the layers on paper.
        if let Some(stage) = find(&self.root, ".stage") {
            set_style(&stage, "--ring-width", &format!("{}px", px(ring.width)));
            set_style(&stage, "--ring-height", &format!("{}px", px(ring.height)));
            set_style(&stage, "--message-scale", &format!("{}%", (ring.scale() * 100.0) as u32));
        }
    }
}

fn find(root: &Element, selector: &str) -> Option<Element> {
    root.query_selector(selector).ok().flatten()
}
