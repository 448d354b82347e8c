//! The name and description of each panel, and the dialog that arranges them.

use crate::Label;

pub const PANEL_DETAILS: Label = label!("Details");
pub const PANEL_DETAILS_ABOUT: Label = label!("The selected server or message, and the legend");
pub const PANEL_EVENTS: Label = label!("Events");
pub const PANEL_EVENTS_ABOUT: Label = label!("All events, with the reason for each decision");
pub const PANEL_CLIENTS: Label = label!("Clients");
pub const PANEL_CLIENTS_ABOUT: Label = label!("Client requests, and the data that the servers store");
pub const PANEL_NETWORK: Label = label!("Network");
pub const PANEL_NETWORK_ABOUT: Label =
    label!("Cut or slow links, partition the network, change settings, cause random faults");
pub const PANEL_SCRIPT: Label = label!("Script");
pub const PANEL_SCRIPT_ABOUT: Label =
    label!("Lessons to watch, scripts to write, and what was done in this run");
pub const PANEL_PROMISES: Label = label!("Safety");
pub const PANEL_PROMISES_ABOUT: Label = label!("Raft's safety properties, checked after every event");
pub const PANEL_LOGS: Label = label!("Logs");
pub const PANEL_LOGS_ABOUT: Label = label!("The logs of all servers, aligned by index");
pub const PANEL_DIAGRAM: Label = label!("Diagram");
pub const PANEL_DIAGRAM_ABOUT: Label = label!("Space-time diagram of servers and messages");
pub const PANEL_RULES: Label = label!("Rules");
pub const PANEL_RULES_ABOUT: Label =
    label!("Write the rules of Figure 2, and find a run that breaks your Raft");
/// The accessible name of the area of panels beside the cluster.
pub const DOCK_SIDE: Label = label!("Panels beside the cluster");
pub const DOCK_BOTTOM: Label = label!("Panels below the cluster");
/// The accessible name of the handle that resizes the panels beside the cluster.
pub const DOCK_WIDTH: Label = label!("Width of the panels beside the cluster");
pub const DOCK_HEIGHT: Label = label!("Height of the panels below the cluster");
pub const DOCK_SIZE_ABOUT: Label =
    label!("Drag, or use the arrow keys. Double-click or press Enter to reset.");
pub const PANELS: Label = label!("Panels");
pub const PANELS_ABOUT: Label = label!(
    "Show each panel at the side or at the bottom, or hide it. Your choice is saved in this browser and in \
     links to the run."
);
pub const PLACE_SIDE: Label = label!("Side");
pub const PLACE_BOTTOM: Label = label!("Bottom");
pub const PLACE_SHOWN: Label = label!("Shown");
pub const PLACE_HIDDEN: Label = label!("Hidden");
pub const PANELS_RESET: Label = label!("Reset");
pub const DONE: Label = label!("Done");
pub const CLOSE_PANEL: Label = label!("Close the panel");
