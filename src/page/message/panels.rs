//! What is done to the panels.

use super::script_start::PlayMode;
use raftglass_raft::ServerId;
use raftglass_script::script::Script;
use raftglass_script::search::{Answer, SearchProgress};
use raftglass_sim::chaos::Dose;
use raftglass_text::events::Kind;
use raftglass_view::kit::knobs::Knob;
use std::rc::Rc;

/// What is done to the space-time diagram.
#[derive(Debug)]
pub enum DiagramMsg {
    /// The drawing has this size in CSS pixels.
    Size(f64, f64),
    /// It is looked at more closely, or less.
    Zoom {
        /// How long the view is afterwards, in percent.
        percent: u64,
        /// About here, in pixels from the drawing's left edge; `None` for the present, or the middle.
        x: Option<f64>,
    },
    /// It is moved by so many pixels.
    Drag(f64),
    /// It is moved by so many percent of its width.
    Pan(i64),
    /// As much as possible is in sight.
    Fit,
    /// The beginning of the run is in sight.
    Beginning,
    /// The present is in sight, and followed.
    Present,
    /// It follows the present, or no more.
    Follow,
    /// Heartbeats are folded, or no more.
    Fold,
    /// The pointer is here, or gone.
    Point(Option<(f64, f64)>),
    Press(f64, f64),
    /// On to the next thing, or back to the one before.
    Walk {
        /// Forwards or back.
        onward: bool,
    },
    /// To the thing that was walked to.
    Enter,
    /// Nothing is pointed at any more.
    Leave,
    /// Keys go to it, or no more.
    Focus(bool),
    /// A picture for print.
    SaveSvg,
    /// A picture of pixels.
    SavePng,
}

/// What is done to the list of events.
#[derive(Debug)]
pub enum EventsMsg {
    /// A kind is listed, or is not any more.
    Toggle(Kind),
    /// Only what is about this server; `None` for all.
    Server(Option<ServerId>),
    /// Only what has these words.
    Words(String),
    /// All that is usual is listed.
    Clear,
    /// The list is turned round.
    TurnRound,
    /// The choice of kinds opens, or closes.
    Kinds,
    /// A row of the list is gone to, by its key.
    Go(u64),
    /// The list has been scrolled to an end, and there may be more.
    Edge {
        /// Towards where the run goes on, or towards its beginning.
        newer: bool,
    },
    /// Back to the row of the moment.
    Present,
    Decision {
        /// The next one, or the one before.
        onward: bool,
    },
    /// Why it was decided so is shown, or not.
    Why,
}

#[derive(Debug)]
pub enum InvariantsMsg {
    /// Continues the run despite the violation.
    Continue,
}

#[derive(Debug)]
pub enum NetworkMsg {
    /// Turns the drawing of partitions on the stage on or off.
    Mode(bool),
    /// Moves a server to the other group of the planned partition.
    ToggleGroup(ServerId),
    /// Makes the planned partition.
    Split,
    IsolateLeader,
    /// Puts one direction of a link into its next state: whole, cut, slow.
    CycleLink(ServerId, ServerId),
    /// A slider is being dragged.
    PreviewDial(Knob, u64),
    SetDial(Knob, u64),
    TypeDial(Knob, String),
    ResetDials,
    /// Sets the level of random faults; `None` turns them off.
    Chaos(Option<Dose>),
    ChaosSeed(u64),
    HealEverything,
}

#[derive(Debug)]
pub enum RulesMsg {
    /// Expands or collapses the choices of the rule with this index.
    Toggle(usize),
    Choose {
        index: usize,
        choice: usize,
    },
    /// Starts *Write Figure 2*: clears the paper's lines, but keeps a figure that the user has begun.
    Write,
    Clear,
    /// Fills in the paper's lines.
    Fill,
    Search,
    Stop,
    /// The search's generation, a worker's index, and its report.
    Report(u32, usize, SearchProgress),
    /// Opens the run that the search found.
    Watch,
    Question(QuestionMsg),
}

/// Messages of the form that asks many runs a question.
#[derive(Debug)]
pub enum QuestionMsg {
    Typed(String),
    /// The shortest and the longest election timeout, in milliseconds.
    Timeouts(u64, u64),
    Ask,
    Stop,
    /// The workers' generation, and a report.
    Report(u32, SearchProgress),
    /// Opens a run with this answer.
    Watch(Answer),
    Save(ExportFormat),
}

#[derive(Clone, Copy, Debug)]
pub enum ExportFormat {
    Csv,
    Svg,
}

/// Messages of the editor and the record. A playing script gets a [`TaskMsg`](super::learning::TaskMsg).
#[derive(Debug)]
pub enum ScriptMsg {
    Show(ScriptTab),
    /// Copies the record into the editor.
    EditRecord,
    /// Replaces the played script with the editor.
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
