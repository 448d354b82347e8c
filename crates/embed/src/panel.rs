//! The table of the page's panels, with the name, title, description, default dock and icon of each.

use raftglass_text::{self as text, Label};

/// An area of the page that holds panels as tabs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Dock {
    /// Beside the cluster.
    Side,
    /// Below the cluster.
    Bottom,
}

impl Dock {
    /// All docks: side, then bottom.
    pub const ALL: [Dock; 2] = [Dock::Side, Dock::Bottom];

    /// Returns the minimum size in CSS pixels: the width of the side dock, or the height of the bottom dock.
    #[must_use]
    pub const fn smallest(self) -> u16 {
        match self {
            Dock::Side => 276,
            Dock::Bottom => 120,
        }
    }

    /// Returns the maximum stored size in CSS pixels. The page may shrink the dock further to leave space for
    /// the cluster.
    #[must_use]
    pub const fn largest(self) -> u16 {
        2_000
    }
}

/// Defines [`Panel`] and its table from one row for each panel.
macro_rules! panels {
    ($(#[$doc:meta] $panel:ident { $($entry:tt)+ })+) => {
        /// A part of the page that can be hidden and moved.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Panel {
            $(#[$doc] $panel,)+
        }

        const TABLE: &[Entry] = &[$(Entry { $($entry)+ },)+];

        impl Panel {
            /// All panels, in tab order.
            pub const EVERY: [Panel; TABLE.len()] = [$(Panel::$panel,)+];
        }
    };
}

// In the order in which they appear in a dock.
panels! {

    /// Details of the selection, and the legend.
    Details {
        word: "details",
        title: text::PANEL_DETAILS,
        about: text::PANEL_DETAILS_ABOUT,
        home: Dock::Side,
        icon: "M10 2a8 8 0 1 0 0 16 8 8 0 0 0 0-16zm0 1.7a6.3 6.3 0 1 1 0 12.6 6.3 6.3 0 0 1 0-12.6zM9.1 5.8h1.8v1.9H9.1zM9.1 9h1.8v5.2H9.1z",
    }
    /// The list of all events.
    Events {
        word: "events",
        title: text::PANEL_EVENTS,
        about: text::PANEL_EVENTS_ABOUT,
        home: Dock::Side,
        icon: "M2.5 4.2h2.2v2.2H2.5zM7 4.5h10.5v1.6H7zM2.5 8.9h2.2v2.2H2.5zM7 9.2h10.5v1.6H7zM2.5 13.6h2.2v2.2H2.5zM7 13.9h10.5v1.6H7z",
    }
    /// Client requests, and the contents of the key-value stores.
    Clients {
        word: "clients",
        title: text::PANEL_CLIENTS,
        about: text::PANEL_CLIENTS_ABOUT,
        home: Dock::Side,
        icon: "M10 2.8a3.6 3.6 0 1 1 0 7.2 3.6 3.6 0 0 1 0-7.2zm0 1.6a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM3 17c0-3.6 3-5.8 7-5.8s7 2.2 7 5.8h-1.7c0-2.5-2.2-4.2-5.3-4.2S4.7 14.5 4.7 17z",
    }
    /// Faults, and network and timing settings.
    Network {
        word: "network",
        title: text::PANEL_NETWORK,
        about: text::PANEL_NETWORK_ABOUT,
        home: Dock::Side,
        icon: "M10 1.8a2.7 2.7 0 0 1 .8 5.3v2.2l3.9 2.7a2.7 2.7 0 1 1-.9 1.3L10 10.7l-3.8 2.6a2.7 2.7 0 1 1-.9-1.3l3.9-2.7V7.1A2.7 2.7 0 0 1 10 1.8z",
    }
    /// The script of the run.
    Script {
        word: "script",
        title: text::PANEL_SCRIPT,
        about: text::PANEL_SCRIPT_ABOUT,
        home: Dock::Side,
        icon: "M3.4 4.6 8.8 10l-5.4 5.4-1.2-1.2L6.4 10 2.2 5.8zM9.5 14h8v1.6h-8z",
    }
    /// Raft's safety properties, and whether they hold.
    Promises {
        word: "promises",
        title: text::PANEL_PROMISES,
        about: text::PANEL_PROMISES_ABOUT,
        home: Dock::Side,
        icon: "M10 1.8 16.8 4v5.2c0 4.3-2.8 7.4-6.8 9-4-1.6-6.8-4.7-6.8-9V4zm0 1.8L4.9 5.2v4c0 3.3 2 5.7 5.1 7.2 3.1-1.5 5.1-3.9 5.1-7.2v-4zM13 7.2l1.2 1.2L9.3 13.3 6.4 10.4l1.2-1.2 1.7 1.7z",
    }
    /// The logs, aligned by index.
    Logs {
        word: "logs",
        title: text::PANEL_LOGS,
        about: text::PANEL_LOGS_ABOUT,
        home: Dock::Bottom,
        icon: "M2 4h4.6v3.2H2zM7.7 4h4.6v3.2H7.7zM13.4 4H18v3.2h-4.6zM2 8.4h4.6v3.2H2zM7.7 8.4h4.6v3.2H7.7zM2 12.8h4.6V16H2zM7.7 12.8h4.6V16H7.7zM13.4 12.8H18V16h-4.6z",
    }
    /// A space-time diagram of servers and messages.
    Diagram {
        word: "diagram",
        title: text::PANEL_DIAGRAM,
        about: text::PANEL_DIAGRAM_ABOUT,
        home: Dock::Bottom,
        icon: "M2 3.8h16v1.5H2zM2 14.7h16v1.5H2zM6.2 6.2l6.3 6.3V9.6H14v5.3H8.7v-1.5h2.7L5.2 7.2z",
    }
    /// Switches for the paper's rules, and the search for runs that fail without them.
    Rules {
        word: "rules",
        title: text::PANEL_RULES,
        about: text::PANEL_RULES_ABOUT,
        home: Dock::Side,
        icon: "M7.2 2h5.6v1.6h-.9v4.1l4.4 7.6c.7 1.2-.2 2.7-1.6 2.7H5.3c-1.4 0-2.3-1.5-1.6-2.7l4.4-7.6V3.6h-.9zm2.5 1.6v4.5l-1.9 3.3h4.4l-1.9-3.3V3.6zM6.9 13l-1.8 3.1c-.1.2 0 .3.2.3h9.4c.2 0 .3-.1.2-.3L13.1 13z",
    }
}

/// The metadata of one panel of the page: URL name, title, description, default dock and icon.
struct Entry {
    /// The name used in URLs.
    word: &'static str,
    title: Label,
    about: Label,
    /// The default dock.
    home: Dock,
    /// SVG path data for a 20 × 20 view box.
    icon: &'static str,
}

impl Panel {
    /// The panels of the first release. [`Panel::EVERY`] also includes later ones.
    pub const ALL: [Panel; 8] = *Panel::EVERY.first_chunk().expect("released panels are never removed");

    fn entry(self) -> &'static Entry {
        &TABLE[self as usize]
    }

    /// Returns the name used in URLs.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.entry().word
    }

    /// Returns the panel with this URL name, if any. `safety`, after the title, is an alias of `promises`.
    #[must_use]
    pub fn named(name: &str) -> Option<Panel> {
        if name == "safety" {
            return Some(Panel::Promises);
        }
        Panel::EVERY.into_iter().find(|panel| panel.name() == name)
    }

    /// Returns the panel's default dock.
    #[must_use]
    pub fn home(self) -> Dock {
        self.entry().home
    }

    /// Returns the title shown on the page.
    #[must_use]
    pub fn title(self) -> Label {
        self.entry().title
    }

    /// Returns a short description of the panel.
    #[must_use]
    pub fn about(self) -> Label {
        self.entry().about
    }

    /// Returns the icon as SVG path data for a 20 × 20 view box.
    #[must_use]
    pub fn icon(self) -> &'static str {
        self.entry().icon
    }
}
