//! The panel layout: two docks of tabbed panels, each with one panel in front.
//!
//! ```
//! # mod raftglass { pub use raftglass_embed as embed; }
//! use raftglass::embed::{Dock, Layout, Panel};
//!
//! let layout: Layout = "details,network*;logs".parse()?;
//! assert_eq!(layout.front(Dock::Side), Some(Panel::Network));
//! assert_eq!(layout.place(Panel::Script), None);
//! assert_eq!(layout.to_string(), "details,network*;logs");
//! # Ok::<(), raftglass::embed::NotALayout>(())
//! ```

use super::panel::{Dock, Panel};
use std::fmt;
use std::str::FromStr;

/// The arrangement of panels: the dock of each panel, and the front panel and size of each dock. A non-empty
/// dock always has a front panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Layout {
    panel_docks: [Option<Dock>; Panel::EVERY.len()],
    fronts: [Option<Panel>; Dock::ALL.len()],
    sizes: [Option<u16>; Dock::ALL.len()],
}

impl Default for Layout {
    /// Returns a layout with each panel in its default dock, Details and Logs in front, and Rules hidden.
    fn default() -> Layout {
        Layout {
            panel_docks: Panel::EVERY.map(|panel| (panel != Panel::Rules).then(|| panel.home())),
            fronts: [Some(Panel::Details), Some(Panel::Logs)],
            sizes: [None; Dock::ALL.len()],
        }
    }
}

impl Layout {
    /// Returns the dock that contains `panel`, or `None` if the panel is hidden.
    #[must_use]
    pub fn place(&self, panel: Panel) -> Option<Dock> {
        self.panel_docks[panel as usize]
    }

    /// Returns the panel whose tab is selected in `dock`, or `None` if the dock is empty.
    #[must_use]
    pub fn front(&self, dock: Dock) -> Option<Panel> {
        self.fronts[dock as usize]
    }

    /// Returns whether `panel` is visible, that is, the selected tab of its dock.
    #[must_use]
    pub fn in_sight(&self, panel: Panel) -> bool {
        self.place(panel).is_some_and(|dock| self.front(dock) == Some(panel))
    }

    /// Returns the width of the side dock or the height of the bottom dock in CSS pixels, or `None` for the
    /// default size.
    #[must_use]
    pub fn size(&self, dock: Dock) -> Option<u16> {
        self.sizes[dock as usize]
    }

    /// Returns the layout with the width or height of `dock` set to `size` in CSS pixels, clamped to its
    /// limits. `None` restores the default size.
    #[must_use]
    pub fn sized(mut self, dock: Dock, size: Option<u16>) -> Layout {
        self.sizes[dock as usize] = size.map(|size| size.clamp(dock.smallest(), dock.largest()));
        self
    }

    /// Returns the panels in `dock`, in tab order.
    pub fn panels(&self, dock: Dock) -> impl Iterator<Item = Panel> {
        Panel::EVERY.into_iter().filter(move |panel| self.place(*panel) == Some(dock))
    }

    /// Returns the layout with `panel` as the selected tab of its dock. A hidden panel is added to its
    /// default dock.
    #[must_use]
    pub fn with(mut self, panel: Panel) -> Layout {
        let dock = self.place(panel).unwrap_or(panel.home());
        self.panel_docks[panel as usize] = Some(dock);
        self.fronts[dock as usize] = Some(panel);
        self
    }

    /// Returns the layout with `panel` as the selected tab of its dock, or unchanged if the panel is hidden.
    #[must_use]
    pub fn raising(self, panel: Panel) -> Layout {
        if self.place(panel).is_some() { self.with(panel) } else { self }
    }

    /// Returns the layout with `panel` moved to the dock `to` and selected there, or hidden if `to` is
    /// `None`. Has no effect if the panel is already in that dock.
    #[must_use]
    pub fn moving(mut self, panel: Panel, to: Option<Dock>) -> Layout {
        let from = self.place(panel);
        if from == to {
            return self;
        }
        self.panel_docks[panel as usize] = to;
        if let Some(from) = from.filter(|from| self.front(*from) == Some(panel)) {
            let next = self.panels(from).next();
            self.fronts[from as usize] = next;
        }
        if let Some(to) = to {
            self.fronts[to as usize] = Some(panel);
        }
        self
    }
}

impl fmt::Display for Layout {
    /// Formats the layout as `SIDE;BOTTOM`. Each dock is a comma-separated list of panels, with `*` after the
    /// selected tab unless it is the first, followed by `:SIZE` in CSS pixels unless the size is the default.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (dock, before) in [(Dock::Side, ""), (Dock::Bottom, ";")] {
            f.write_str(before)?;
            for (number, panel) in self.panels(dock).enumerate() {
                let comma = if number > 0 { "," } else { "" };
                let star = if number > 0 && self.front(dock) == Some(panel) { "*" } else { "" };
                write!(f, "{comma}{}{star}", panel.name())?;
            }
            if let Some(size) = self.size(dock) {
                write!(f, ":{size}")?;
            }
        }
        Ok(())
    }
}

/// The error returned when parsing an invalid [`Layout`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NotALayout {
    /// The panel name is unknown.
    Unknown(String),
    /// A panel is listed twice.
    Repeated(Panel),
    /// Two panels of this dock are marked with `*` as the selected tab.
    TwoInFront(Dock),
    /// A dock's size is not an integer from 0 to 65535.
    Size(String),
    /// The text lists more than two docks.
    ThirdDock,
}

impl fmt::Display for NotALayout {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NotALayout::Unknown(name) => write!(f, "unknown panel `{name}`"),
            NotALayout::Repeated(panel) => write!(f, "`{}` twice", panel.name()),
            NotALayout::TwoInFront(_) => f.write_str("two starred panels in one dock"),
            NotALayout::Size(size) => write!(f, "invalid size `{size}`"),
            NotALayout::ThirdDock => f.write_str("more than one semicolon"),
        }
    }
}

impl std::error::Error for NotALayout {}

impl FromStr for Layout {
    type Err = NotALayout;

    /// Parses a layout such as `details,network*;logs:300`: the side and bottom docks, each with its panels,
    /// `*` after the selected one, and an optional size in CSS pixels. Unlisted panels are hidden.
    fn from_str(text: &str) -> Result<Layout, NotALayout> {
        let no_fronts = [None; Dock::ALL.len()];
        let mut layout = Layout {
            panel_docks: [None; Panel::EVERY.len()],
            fronts: no_fronts,
            sizes: [None; Dock::ALL.len()],
        };
        let mut docks = Dock::ALL.into_iter();
        for part in text.split(';') {
            let dock = docks.next().ok_or(NotALayout::ThirdDock)?;
            layout.parse_dock(dock, part)?;
        }
        Ok(layout)
    }
}

impl Layout {
    fn parse_dock(&mut self, dock: Dock, text: &str) -> Result<(), NotALayout> {
        let (text, size) = text.split_once(':').map_or((text, None), |(panels, size)| (panels, Some(size)));
        if let Some(size) = size {
            let pixels = size.parse().map_err(|_| NotALayout::Size(size.to_owned()))?;
            *self = self.sized(dock, Some(pixels));
        }
        let mut starred = None;
        for word in text.split(',').filter(|word| !word.is_empty()) {
            let (name, star) = word.strip_suffix('*').map_or((word, false), |name| (name, true));
            let panel = Panel::named(name).ok_or_else(|| NotALayout::Unknown(name.to_owned()))?;
            if self.place(panel).is_some() {
                return Err(NotALayout::Repeated(panel));
            }
            self.panel_docks[panel as usize] = Some(dock);
            if star && starred.replace(panel).is_some() {
                return Err(NotALayout::TwoInFront(dock));
            }
        }
        self.fronts[dock as usize] = starred.or_else(|| self.panels(dock).next());
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_consistent(layout: &Layout) -> bool {
        Dock::ALL.into_iter().all(|dock| match layout.front(dock) {
            Some(front) => layout.place(front) == Some(dock),
            None => layout.panels(dock).next().is_none(),
        })
    }

    #[test]
    fn non_empty_dock_always_has_front_panel() {
        let places = [None, Some(Dock::Side), Some(Dock::Bottom)];
        let mut layout = Layout::default();
        // Move the panels between all locations, each time starting from the previous layout.
        for round in 0..200 {
            let panel = Panel::EVERY[round * 3 % Panel::EVERY.len()];
            layout = layout.moving(panel, places[round * 7 % 3]);
            assert!(is_consistent(&layout), "{layout}");
            assert_eq!(layout.to_string().parse(), Ok(layout));
        }
    }

    #[test]
    fn showing_hidden_panel_uses_default_dock() {
        let layout = Layout::default().moving(Panel::Script, None);
        assert_eq!(layout.raising(Panel::Script), layout);
        let shown = layout.with(Panel::Script);
        assert!(shown.in_sight(Panel::Script) && !shown.in_sight(Panel::Details));
    }

    #[test]
    fn moving_front_panel_raises_next() {
        let layout = Layout::default().moving(Panel::Details, Some(Dock::Bottom));
        assert_eq!(layout.front(Dock::Side), Some(Panel::Events));
        assert_eq!(layout.front(Dock::Bottom), Some(Panel::Details));
        let empty = "details".parse::<Layout>().map(|layout| layout.moving(Panel::Details, None));
        assert_eq!(empty.map(|layout| layout.front(Dock::Side)), Ok(None));
    }

    #[test]
    fn docks_have_sizes_within_bounds() {
        let parse = |text: &str| text.parse::<Layout>();
        let layout = parse("details,network*:420;logs:300").expect("a layout");
        assert_eq!((layout.size(Dock::Side), layout.size(Dock::Bottom)), (Some(420), Some(300)));
        assert_eq!(layout.to_string(), "details,network*:420;logs:300");
        // Moving panels keeps the sizes. Links from earlier releases have no sizes.
        assert_eq!(layout.moving(Panel::Network, None).with(Panel::Diagram).size(Dock::Side), Some(420));
        assert_eq!(parse("details;logs").map(|layout| layout.size(Dock::Side)), Ok(None));
        assert_eq!(
            parse("details:1;logs:65535").map(|layout| layout.to_string()),
            Ok("details:276;logs:2000".to_owned())
        );
        assert_eq!(layout.sized(Dock::Side, None).to_string(), "details,network*;logs:300");
        assert_eq!(parse(":300;").map(|layout| layout.to_string()), Ok(":300;".to_owned()));
        for wrong in ["", "x", "-1", "70000", "300:4"] {
            assert_eq!(parse(&format!("details:{wrong}")), Err(NotALayout::Size(wrong.to_owned())));
        }
    }

    #[test]
    fn safety_is_read_and_promises_is_written() {
        let parse = |text: &str| text.parse::<Layout>().map(|layout| layout.to_string());
        assert_eq!(parse("details,safety*;logs"), Ok("details,promises*;logs".to_owned()));
        assert_eq!(parse("safety;promises"), Err(NotALayout::Repeated(Panel::Promises)));
    }

    #[test]
    fn reports_parse_errors() {
        let parse = |text: &str| text.parse::<Layout>();
        assert_eq!(parse("details,loggs"), Err(NotALayout::Unknown("loggs".to_owned())));
        assert_eq!(parse("details;details"), Err(NotALayout::Repeated(Panel::Details)));
        assert_eq!(parse("details*,script*"), Err(NotALayout::TwoInFront(Dock::Side)));
        assert_eq!(parse(";;"), Err(NotALayout::ThirdDock));
        assert_eq!(parse("").map(|layout| layout.to_string()), Ok(";".to_owned()));
    }
}
