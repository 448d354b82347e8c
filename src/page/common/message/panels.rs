//! Messages for the panels.

use raftglass_raft::ServerId;
use raftglass_script::script::Script;
use raftglass_script::search::{Answer, SearchProgress};
use raftglass_sim::Span;
use raftglass_sim::chaos::Dose;
use raftglass_text::panels::events::EventCategory;
use raftglass_view::learn::script_start::PlayMode;
use raftglass_view::panels::events::Side;
use raftglass_view::panels::network::knobs::Knob;
use std::rc::Rc;

/// A message for the space-time diagram.
pub enum DiagramMsg {
    /// The drawing was resized to this width and height, in CSS pixels.
    Resize(f64, f64),
    /// Zooms in or out.
    Zoom {
        /// The new length of the visible time span, in percent of the current one.
        percent: u64,
        /// The zoom's center, in pixels from the drawing's left edge. `None` uses the current time if it is
        /// visible, or else the middle.
        x: Option<f64>,
    },
    /// Pans by this many CSS pixels; positive is forward in time.
    Drag(f64),
    /// Pans by this percentage of the visible time span; positive is forward in time.
    Pan(i64),
    /// Zooms out to show as much of the run as possible.
    Fit,
    /// Pans to the beginning of the run.
    GoToStart,
    /// Pans to the current time and follows it.
    GoToPresent,
    /// Toggles whether the view follows the current time.
    ToggleFollow,
    /// Toggles whether every message and disk write is drawn.
    ToggleAllMessages,
    /// The pointer has moved to this x and y in the drawing, in CSS pixels, or has left it (`None`).
    Hover(Option<(f64, f64)>),
    /// The drawing was clicked at this x and y, in CSS pixels from its top left corner.
    Click(f64, f64),
    /// Moves the keyboard selection to the next or previous item.
    MoveSelection {
        /// Whether to move forward in time.
        forward: bool,
    },
    /// Seeks to the item that is selected by keyboard.
    GoToSelection,
    /// Clears the hovered item and the keyboard selection.
    ClearSelection,
    /// The drawing has gained (`true`) or lost the keyboard focus.
    Focus(bool),
    /// Downloads the diagram as an SVG file.
    SaveSvg,
    /// Downloads the diagram as a PNG file.
    SavePng,
}

/// A message for the list of events.
pub enum EventsMsg {
    /// Shows or hides the events of one kind.
    ToggleKind(EventCategory),
    /// Lists only the events of this server; `None` lists those of all servers.
    FilterServer(Option<ServerId>),
    /// Lists only the events that contain these words.
    FilterText(String),
    /// Resets the filter to its default.
    ResetFilter,
    /// Reverses the order of the list.
    ReverseOrder,
    /// Opens or closes the filter for event kinds.
    ToggleKindMenu,
    /// Selects the row with this key, and seeks to its event.
    SelectRow(u64),
    /// The list was scrolled to one of its ends, where more events may have to be loaded.
    ReachedEnd(Side),
    /// Scrolls to the row of the current event.
    RevealCurrent,
    /// Seeks to the next or previous decision of a server.
    StepDecision {
        /// Whether to move forward in time.
        forward: bool,
    },
    /// Shows or hides the reason for the selected decision.
    ToggleWhy,
}

/// A message for the panel of safety properties.
pub enum InvariantsMsg {
    /// Continues the run despite the violation.
    Continue,
}

/// A message for the network panel.
pub enum NetworkMsg {
    /// Moves a server to the other group of the planned partition.
    ToggleGroup(ServerId),
    /// Applies the planned partition.
    Split,
    IsolateLeader,
    /// Cycles one direction of a link through its states: connected, cut, slow.
    CycleLink(ServerId, ServerId),
    /// Previews the value of a simulation setting, such as latency, while its slider is being dragged.
    PreviewDial(Knob, u64),
    SetDial(Knob, u64),
    TypeDial(Knob, String),
    ResetDials,
    /// Sets the level of random faults; `None` turns them off.
    Chaos(Option<Dose>),
    ChaosSeed(u64),
    HealEverything,
}

/// A message for the rules panel, in which the user changes the rules of Figure 2.
pub enum RulesMsg {
    /// Expands or collapses the choices of the rule with this index.
    Toggle(usize),
    Choose {
        index: usize,
        choice: usize,
    },
    /// Starts the exercise *Write Figure 2*: with the stored lines, or else with gaps.
    Write,
    Clear,
    /// Fills in all rules of Figure 2 as in the paper.
    Fill,
    Search,
    Stop,
    /// A progress report of the search for a failing run: the search's sequence number, the worker's index,
    /// and the report.
    Report(u32, usize, SearchProgress),
    /// Opens the run that the search found.
    Watch,
    /// Marks the lines that cause the violation in the run that the search found.
    Reveal,
    /// Another tab has changed localStorage.
    StorageChanged,
    Question(QuestionMsg),
}

/// A message for the form that evaluates a question (a short script with a condition) over many random runs.
pub enum QuestionMsg {
    Typed(String),
    /// Sets the range of election timeouts.
    Timeouts(Span),
    Ask,
    Stop,
    /// A worker's progress report, with the sequence number of its evaluation, by which late reports are
    /// ignored.
    Report(u32, SearchProgress),
    /// Opens the first of the evaluated runs that had this answer.
    Watch(Answer),
    Save(ExportFormat),
}

#[derive(Clone, Copy, Debug)]
pub enum ExportFormat {
    Csv,
    Svg,
}

/// A message for the script panel: its editor, and its listing of the run's actions. A playing script gets a
/// [`TaskMsg`](super::learn::TaskMsg) instead.
pub enum ScriptMsg {
    Show(ScriptTab),
    /// Copies the run's setup and actions into the editor, as a script.
    EditRecord,
    /// Shows the editor instead of the listing of the played script.
    Edit,
    /// Plays a script in a new run.
    Run {
        script: Rc<Script>,
        mode: PlayMode,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ScriptTab {
    Record,
    Script,
}
