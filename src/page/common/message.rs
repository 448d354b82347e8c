//! The messages that components send to the app: [`Msg`] for the run and the page, [`ToolMsg`] for a panel or a tool.

pub mod exits;
pub mod imports;
pub mod learn;
pub mod notice;
pub mod open_request;
pub mod panels;
pub mod timeline;
pub mod tools;

use raftglass_embed::{Layout, Panel, Speed, Theme};
use raftglass_raft::{Index, ServerId};
use raftglass_run::RunId;
use raftglass_sim::{Action, MessageId};
use raftglass_text::{Label, Language};
use raftglass_view::common::keys::Command;
use raftglass_view::stage::actions::{Effect, Offer, Subject};
use raftglass_view::stage::reason::PicturePart;
use std::mem::discriminant;
use std::rc::Rc;
use yew::AttrValue;

use imports::{ImportMsg, TraceMsg};
use learn::{ExamMsg, LearnMsg, TaskMsg, TimeViewLoaded};
use notice::Notice;
use open_request::{OpenRequest, Ticket, UrlChange};
use panels::{DiagramMsg, EventsMsg, InvariantsMsg, NetworkMsg, RulesMsg, ScriptMsg};
use timeline::{Gesture, TimelineMsg};
use tools::{
    EmbedMsg, FileMsg, GradesMsg, HostMsg, MenuMsg, PaletteMsg, PresenterMsg, ShareMsg, StoryboardMsg,
    SvgExportMsg,
};

/// Attribute of a message's element that holds the message id.
pub const MESSAGE_ID: &str = "data-id";

/// A message from a component to the app, for the page or for the open run.
#[derive(Clone)]
pub enum Msg {
    /// An animation frame has started, with the milliseconds since the last one.
    Frame(f64),
    /// The timeline's next slice of background work, such as replaying the past, is due. Sent only while the
    /// run is paused.
    TimelineWork,
    /// Applies an action to the simulated cluster.
    Act(Action),
    ActAll(Rc<[Action]>),
    /// Sends a client command to the selected target server, or else to the cluster.
    Propose(String),
    /// Proposes a new example command.
    ProposeExample,
    /// Reads the shown key on this server, or else on the selected target server or through a client.
    Read(Option<ServerId>),
    /// Sets the server that receives commands; `None` for the leader.
    SetTarget(Option<ServerId>),
    /// Makes this server the target of client commands, and focuses their input field.
    FocusCommandLine(ServerId),
    PlayPause,
    /// Steps to the next event.
    Step,
    /// Steps to the next event that is notable enough to be narrated.
    StepToNarration,
    /// Shows or hides the Raft rule behind the narrated decision.
    ToggleWhy,
    /// Highlights the part of the picture that the words under the pointer name, or for `None` no part.
    PointAt(Option<PicturePart>),
    /// Sets a fixed speed, or for `None` the automatic pace.
    Speed(Option<Speed>),
    Select(Selection),
    /// Sets the log entry under the pointer, by its server and index; `None` if there is none.
    Hover(Option<(ServerId, Index)>),
    /// Opens the panels, with this one in front in its dock (the panel area beside or below the cluster).
    ShowPanel(Panel),
    /// Shows a panel, scrolled to the element that matches this CSS selector.
    ShowSection(Panel, &'static str),
    /// Brings a panel to the front of its dock, but leaves the panels closed if they are.
    RaisePanel(Panel),
    /// Opens or closes the panels (*Inspect*).
    TogglePanels,
    /// Opens the panels in this layout.
    SetLayout(Layout),
    Tool(Rc<ToolMsg>),
    Import(Rc<ImportMsg>),
    Trace(TraceMsg),
    /// Loads the code of the panels and dialogs now.
    LoadViews,
    /// Opens a dialog; `None` closes it.
    Dialog(Option<Dialog>),
    /// The browser has closed a dialog. A shortcut may have opened the next one in the meantime.
    DialogClosed,
    /// Goes to the page *Write Raft*, or for `false` back to the cluster.
    WriteRaft(bool),
    /// Opens a run, cancelling any pending request to open one.
    Open(Box<OpenRequest>),
    /// Changes the URL because a task was resumed or closed in the open run.
    Url(UrlChange),
    /// Reports the progress of opening a run: the request's ticket, a label, and the work done and in total.
    Progress(Ticket, Label, (u64, u64)),
    Language(Language),
    /// Sets the theme; `None` toggles between light and dark.
    Theme(Option<Theme>),
    /// The theme and language of the element's page, which apply until the URL or the reader chooses others.
    FollowHost(Theme, Option<Language>),
    /// *Next* was pressed in the introduction.
    IntroductionNext,
    /// *Back* was pressed in the introduction.
    IntroductionBack,
    /// The reader has answered the introduction's question: `true` for "the command is lost".
    IntroductionAnswer(bool),
    EndIntroduction,
    DeleteRuns(Vec<RunId>),
    /// Deleting saved runs has finished: `true` if all were deleted.
    RunsDeleted(bool),
    /// Reloads the list of saved runs, and shows it with this status.
    SavedRuns(SavedRunsStatus),
    /// Tries again to save a run for which the storage had no space.
    RetrySaving,
    /// Saves the run again, after it was removed from the storage.
    SaveAgain,
    /// The run is saved again, after the storage was full or cleared.
    SavingResumed,
    /// Closes the banner about the full or cleared storage, and continues the run.
    ContinueUnsaved,
    /// Stops the replay that opens a saved run.
    StopOpening,
    /// The page is being unloaded.
    Unload,
    /// The web server has a newer version of the page.
    Outdated,
    /// Reloads the page, and keeps its run.
    Reload,
    /// Shows a warning at the top of the page, until the user dismisses it.
    Notice(Notice),
    /// Shows a notice on the stage, which goes away by itself.
    BriefNotice(AttrValue),
    DismissNotice(Notice),
    /// A keyboard shortcut was pressed.
    Key(Command),
    /// Runs a shortcut's command from a button, a menu or the palette.
    Command(Command),
    /// Enables or disables single-key shortcuts.
    EnableShortcuts(bool),
    /// The stage (the drawing of the cluster) was resized to this width and height, in CSS pixels.
    StageSize(f64, f64),
}

impl Msg {
    /// Returns the `data-action` of a button that sends this message. It identifies the variant, without its values.
    pub fn action(&self) -> String {
        let inner = match self {
            Msg::Act(action) => variant(action),
            Msg::ActAll(actions) => actions.first().map(variant).unwrap_or_default(),
            Msg::Dialog(Some(dialog)) => variant(dialog),
            Msg::Tool(msg) => msg.action(),
            Msg::Trace(msg) => variant(msg),
            _ => String::new(),
        };
        variant(self) + &inner
    }
}

fn variant<T>(value: &T) -> String {
    format!("{:?}", discriminant(value))
}

/// Defines [`ToolMsg`] and an enum of messages for each level of tools, and converts each message into a [`Msg`].
macro_rules! tool_messages {
    ($($level:ident($name:ident) { $($tool:ident($message:ty),)+ })+) => {
        /// A message for a panel or a tool, by the level of tools that handles it. It waits until that level is loaded.
        pub enum ToolMsg {
            $($level($name),)+
        }

        impl ToolMsg {
            fn action(&self) -> String {
                match self {
                    $($(ToolMsg::$level($name::$tool(msg)) => variant(msg) + stringify!($tool),)+)+
                }
            }
        }

        $(pub enum $name {
            $($tool($message),)+
        }

        $(impl From<$message> for Msg {
            fn from(msg: $message) -> Msg {
                Msg::Tool(Rc::new(ToolMsg::$level($name::$tool(msg))))
            }
        })+)+
    };
}

tool_messages! {
    Stage(StageMsg) {
        Gesture(Gesture),
        Invariants(InvariantsMsg),
        Menu(MenuMsg),
        Presenter(PresenterMsg),
        Timeline(TimelineMsg),
    }
    Lessons(LessonsMsg) {
        Host(HostMsg),
        Learn(LearnMsg),
        Task(TaskMsg),
        TimeView(TimeViewLoaded),
    }
    Panels(PanelsMsg) {
        Diagram(DiagramMsg),
        Embedding(EmbedMsg),
        Events(EventsMsg),
        Exam(ExamMsg),
        File(FileMsg),
        Grades(GradesMsg),
        Network(NetworkMsg),
        Palette(PaletteMsg),
        Picture(SvgExportMsg),
        Rules(RulesMsg),
        Script(ScriptMsg),
        Share(ShareMsg),
        Storyboard(StoryboardMsg),
    }
}

impl From<&Offer> for Msg {
    fn from(offer: &Offer) -> Msg {
        match (offer.refusal, &offer.effect) {
            (Some(reason), _) => Msg::BriefNotice(reason.into()),
            (None, Effect::Apply(actions)) => Msg::ActAll(actions[..].into()),
            (None, Effect::Send(command)) => command.clone().map_or(Msg::ProposeExample, Msg::Propose),
            (None, Effect::Read(server)) => Msg::Read(*server),
            (None, Effect::TypeCommand(server)) => Msg::FocusCommandLine(*server),
        }
    }
}

impl From<ImportMsg> for Msg {
    fn from(msg: ImportMsg) -> Msg {
        Msg::Import(Rc::new(msg))
    }
}

impl From<TraceMsg> for Msg {
    fn from(msg: TraceMsg) -> Msg {
        Msg::Trace(msg)
    }
}

/// The selected server, disk, message, link or log entry, which the inspector shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Selection {
    #[default]
    Nothing,
    Server(ServerId),
    Disk(ServerId),
    Message(MessageId),
    /// A link between two servers, with the lower ID first.
    Link(ServerId, ServerId),
    /// An entry of a server's log.
    Entry(ServerId, Index),
}

impl Selection {
    /// Returns the CSS selector of the element that draws a server, message or link on the stage. Returns
    /// `None` for a log entry or no selection.
    pub fn selector(self) -> Option<String> {
        match self {
            Selection::Server(server) | Selection::Disk(server) => Some(format!("[data-server={server}]")),
            Selection::Message(MessageId(id)) => Some(format!("[{MESSAGE_ID}=\"{id}\"]")),
            Selection::Link(one, other) => Some(format!("[data-link={one}-{other}]")),
            Selection::Entry(..) | Selection::Nothing => None,
        }
    }

    pub fn subject(self) -> Option<Subject> {
        Some(match self {
            Selection::Nothing => return None,
            Selection::Server(server) | Selection::Disk(server) => Subject::Server(server),
            Selection::Message(message) => Subject::Message(message),
            Selection::Link(one, other) => Subject::Link(one, other),
            Selection::Entry(server, index) => Subject::Entry(server, index),
        })
    }

    pub fn server(self) -> Option<ServerId> {
        match self {
            Selection::Server(server) | Selection::Disk(server) => Some(server),
            _ => None,
        }
    }
}

/// Parses a server's name in an element's attribute, such as `S1`.
pub fn parse_server(name: &str) -> Option<ServerId> {
    ServerId::new(name.strip_prefix('S')?.parse().ok()?)
}

/// The question or problem that the list of saved runs shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SavedRunsStatus {
    Idle,
    /// The selected runs are deleted once the user confirms.
    Confirming,
    /// A run was not deleted, because another tab has it open.
    NotDeleted,
    /// The run to open has been deleted.
    NotFound,
}

/// A modal dialog of the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Dialog {
    /// The keyboard shortcuts.
    Help,
    Legend,
    NewRun,
    /// Sharing the run as a link or file.
    Share,
    /// Exporting a part of the run as an animated image.
    Picture,
    /// All steps of a lesson on one page.
    Storyboard,
    /// The grades of a list of result codes.
    Grades,
    /// The fallback for a download that may be blocked.
    File,
    /// The embed code for a course page.
    Embed,
    Panels,
    Palette,
    Learn,
    /// Instructions for debugging the user's own Raft implementation.
    Debug,
}

/// A user-facing error from loading a script or opening a run.
#[derive(Clone, PartialEq, Debug)]
pub struct ScriptProblem {
    /// The line and column of the error in the script, starting at 1.
    pub position: Option<(usize, usize)>,
    pub message: String,
}
