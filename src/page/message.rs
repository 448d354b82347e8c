//! The messages that components send to the app: [`Msg`] for the run and the page, [`ToolMsg`] for a panel or a tool.

pub mod arrivals;
pub mod learning;
pub mod order;
pub mod panels;
pub mod script_start;
pub mod take_once;
pub mod timeline;
pub mod tools;

use raftglass_embed::{Layout, Panel, Speed, Theme};
use raftglass_raft::{Index, ServerId};
use raftglass_run::RunId;
use raftglass_sim::{Action, MessageId};
use raftglass_text::{Label, Language};
use raftglass_view::kit::keys::Command;
use std::rc::Rc;
use yew::AttrValue;

use arrivals::{ArrivalMsg, TraceMsg};
use learning::{LearnMsg, TaskMsg};
use order::{Order, Ticket};
use panels::{DiagramMsg, EventsMsg, InvariantsMsg, NetworkMsg, RulesMsg, ScriptMsg};
use timeline::{Gesture, TimelineMsg};
use tools::{
    EmbedMsg, FileMsg, FirstThingsMsg, HostMsg, MenuMsg, PaletteMsg, PictureMsg, PresenterMsg, ShareMsg,
};

#[derive(Clone, Debug)]
pub enum Msg {
    /// An animation frame, with the milliseconds since the last one.
    Frame(f64),
    /// The next slice of the timeline's replay is due, in a paused run.
    Replay,
    Act(Action),
    ActAll(Rc<[Action]>),
    /// A client's command goes to the chosen target.
    Propose(String),
    /// The target of commands: a server, or the leader.
    Target(Option<ServerId>),
    /// Targets this server, and focuses the command line.
    TypeFor(ServerId),
    PlayPause,
    /// Steps to the next event.
    Step,
    /// Steps to the next narrated event.
    StepToNarration,
    /// Toggles the rule behind the narrated decision.
    Why,
    Speed(Speed),
    Select(Selection),
    /// The hovered log entry.
    Hover(Option<(ServerId, Index)>),
    Show(Panel),
    Arrange(Layout),
    Tool(Rc<ToolMsg>),
    Arrival(Rc<ArrivalMsg>),
    Trace(TraceMsg),
    /// Loads the lazy views now.
    LoadViews,
    Dialog(Option<Dialog>),
    /// The browser has closed a dialog. A key for the next one may have come first.
    DialogClosed,
    Open(Box<Order>),
    /// The progress of an order: label, done and total.
    Progress(Ticket, Label, (u64, u64)),
    Language(Language),
    /// `None` toggles between light and dark.
    Theme(Option<Theme>),
    /// *Next* in the introduction.
    IntroductionNext,
    /// *Back* in the introduction.
    IntroductionBack,
    /// The answer to the introduction's question: whether the command is lost.
    IntroductionAnswer(bool),
    EndIntroduction,
    DeleteRuns(Vec<RunId>),
    /// Whether all runs were deleted.
    Deleted(bool),
    /// The page is being unloaded.
    Unload,
    /// The web server has a newer version of the page.
    Outdated,
    /// Reloads the page, and keeps its run.
    Reload,
    Notice(String),
    Dismiss(AttrValue),
    /// A keyboard shortcut.
    Key(Command),
    /// A shortcut's command from a button, menu or palette.
    Command(Command),
    /// Turns the keyboard shortcuts on or off.
    KeysOn(bool),
    /// The stage's size in CSS pixels.
    StageSize(f64, f64),
}

/// Defines [`ToolMsg`], and converts each tool's message into a [`Msg`].
macro_rules! tool_messages {
    ($($tool:ident($message:ty),)+) => {
        #[derive(Debug)]
        pub enum ToolMsg {
            $($tool($message),)+
        }

        $(impl From<$message> for Msg {
            fn from(msg: $message) -> Msg {
                Msg::Tool(Rc::new(ToolMsg::$tool(msg)))
            }
        })+
    };
}

tool_messages! {
    Diagram(DiagramMsg),
    Events(EventsMsg),
    Invariants(InvariantsMsg),
    Network(NetworkMsg),
    Rules(RulesMsg),
    Script(ScriptMsg),
    Timeline(TimelineMsg),
    Gesture(Gesture),
    Learn(LearnMsg),
    Task(TaskMsg),
    Embedding(EmbedMsg),
    File(FileMsg),
    FirstThings(FirstThingsMsg),
    Host(HostMsg),
    Menu(MenuMsg),
    Palette(PaletteMsg),
    Picture(PictureMsg),
    Presenter(PresenterMsg),
    Share(ShareMsg),
}

impl From<ArrivalMsg> for Msg {
    fn from(msg: ArrivalMsg) -> Msg {
        Msg::Arrival(Rc::new(msg))
    }
}

impl From<TraceMsg> for Msg {
    fn from(msg: TraceMsg) -> Msg {
        Msg::Trace(msg)
    }
}

/// What the inspector shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Selection {
    #[default]
    Nothing,
    Server(ServerId),
    Message(MessageId),
    /// A link, its end with the lower number first.
    Link(ServerId, ServerId),
    /// An entry of a server's log.
    Entry(ServerId, Index),
}

impl Selection {
    pub fn server(self) -> Option<ServerId> {
        match self {
            Selection::Server(server) => Some(server),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Dialog {
    /// The keyboard shortcuts.
    Help,
    NewRun,
    /// Links and files that hold the run.
    Share,
    /// A part of the run as a moving picture.
    Picture,
    /// The fallback for a download that may be blocked.
    File,
    /// The embed code for a course page.
    Embed,
    Panels,
    Palette,
    Learn,
    /// How to debug a Raft of one's own.
    Debug,
    /// An editor for a Raft of one's own, with tests.
    WriteRaft,
}

#[derive(Clone, PartialEq, Debug)]
pub struct ScriptProblem {
    /// Its line and column, from 1 on.
    pub place: Option<(usize, usize)>,
    pub sentence: String,
}
