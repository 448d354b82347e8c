//! The tools of a run: panels, dialogs, scripts and the host page. They are loaded in three
//! [levels](crate::page::app::lazy::Level), each of which wraps the one before it.

use crate::page::common::message::{Dialog, Msg, Selection, ToolMsg};
use crate::page::common::safety_stop::SafetyStop;
use crate::page::common::tool_response::Response;
use crate::page::panels::panel::PanelContext;
use crate::page::stage::logs;
use crate::page::stage::narration::Marks;
use crate::page::stage::ring::Overlay;
use crate::page::timeline::Timeline;
use raftglass_embed::Panel;
use raftglass_sim::{Action, Origin, World};
use raftglass_text::Sentence;
use raftglass_view::common::keys::Command;
use raftglass_view::common::why::Card;
use raftglass_view::learn::scene::Scene;
use raftglass_view::learn::task::TaskKind;
use raftglass_view::stage::actions::{self, Subject};
use raftglass_view::stage::geometry::Ring;
use std::any::Any;
use std::rc::Rc;
use yew::{Callback, Html};

/// Interface through which the open run calls its lazily loaded tools. Dynamic dispatch keeps their code
/// out of the initial wasm module.
pub trait Tools: Any {
    fn handle(&mut self, context: &mut PanelContext, event: RunEvent) -> Response;

    fn status(&self) -> Status<'_>;

    /// Renders the content of one area of the page, such as a panel or a dialog.
    fn view(&self, slot: Slot, on: &Callback<Msg>) -> Html;

    /// Returns the links and the partition line to draw over the cluster.
    fn overlay(&self, ring: &Rc<Ring>, selection: Selection, on: &Callback<Msg>) -> Overlay;

    /// Returns whether a client's card shows the same as the status line of the request `origin`.
    fn repeats_status(&self, origin: Origin, world: &World, ring: &Ring) -> bool;

    /// Returns the message of the action on `subject` that has this shortcut, if any.
    fn action_for_key(
        &self,
        subject: Subject,
        world: &World,
        forbidden: &[&str],
        key: Command,
    ) -> Option<Msg> {
        actions::on(subject, world, forbidden).iter().find(|offer| offer.key == Some(key)).map(Msg::from)
    }

    /// Lays out the log view or the time view for a stage of this size, and returns its column of servers.
    /// Returns `None` if the task has the ring.
    fn lay_out_board(&mut self, _width: f64, _height: f64) -> Option<Ring> {
        None
    }
}

/// The state of the tools that the open run reads. The default is that of a run without tools.
#[derive(Default)]
pub struct Status<'a> {
    /// The key whose values are shown.
    pub shown_key: Option<&'a str>,
    /// The wrong answer that the sentence has to tell.
    pub wrong_answer: Option<&'a Rc<Sentence>>,
    /// Whether the selection has a card on the stage.
    pub has_card: bool,
    pub task_kind: Option<TaskKind>,
    /// The picture of the open lesson or challenge.
    pub scene: Option<&'a Scene>,
    /// Whether a task or a script has a text for the reader. It then plays at a fixed speed.
    pub sets_pace: bool,
    /// Whether changes to timers are a script's, and are left out of the narration.
    pub is_staged: bool,
    /// Whether a task is on its way to its next text, where it pauses by itself. The reader may have no
    /// button to continue it before that.
    pub plays_to_next_text: bool,
    /// Whether the task's card is rendered by the tools of the panels.
    pub needs_panels: bool,
    /// Whether the code of the task's picture is being fetched.
    pub is_loading: bool,
}

/// Returns the tools of a lower level as their own type, for the next level to wrap.
pub fn downcast<T: Tools>(tools: Box<dyn Any>) -> Option<T> {
    tools.downcast().ok().map(|tools| *tools)
}

/// An event that the open run passes to [`Tools::handle`].
#[derive(Clone, Copy)]
pub enum RunEvent<'a> {
    /// A frame of this many milliseconds of real time is about to be played. A script, the presenter or the host page
    /// may play it instead.
    BeforeFrame(f64),
    /// A frame of this many milliseconds of real time has been played.
    AfterFrame(f64),
    /// The run is about to step to its next event. A script or the random fault injector may take the step instead.
    BeforeStep,
    /// The run has taken a step.
    AfterStep,
    /// The user is about to apply these actions. A lesson may handle them instead.
    BeforeActions(&'a [Action]),
    /// The input field for client commands has text that is not one. The command palette runs it if it is a script line.
    Typed(&'a str),
    /// A shortcut was pressed.
    Key(Command),
    /// Escape was pressed, which may end a drag or presenter mode.
    Escape,
    /// A message for a tool.
    Message(&'a ToolMsg),
    /// The simulated cluster may have changed.
    Changed,
    /// A server has applied an entry or changed its role in a frame without [`RunEvent::Changed`], which is throttled.
    Applied,
    /// The sentence may have changed. It is `None` if there is none, or if it changes too fast to be read aloud.
    Narrated(Option<&'a str>),
    /// An animation frame is due: the tools update the DOM directly, without a yew render.
    Paint,
    LanguageChanged,
    IntroductionEnded,
    /// A dialog opens, or with `None`, all dialogs are closed.
    Dialog(Option<Dialog>),
    /// The page should be reloaded while the run is unsaved. The tools reload it with the run encoded in the URL.
    Reload,
}

/// An area of the page whose content the tools render.
#[derive(Clone, Copy)]
pub enum Slot<'a> {
    Panel(Panel),
    Dialog(Dialog),
    Timeline(&'a Timeline),
    /// The timeline's notice about a new branch or an undo.
    TimelineNotice(&'a Timeline),
    /// The text about a violated safety property.
    Violation(&'a SafetyStop),
    /// The banner of a run from a link or file.
    SharedRun,
    /// The card of a lesson, challenge or exam question.
    TaskCard,
    /// The buttons and goals of a playable figure.
    FigureBar,
    /// The card of *Write the rules*.
    RulesCard,
    /// The card of the selected server, message, link or entry.
    Selection,
    /// The explanations of the Raft rules behind the sentence.
    Reason(&'a [Card]),
    /// The requests that show why an answer is wrong.
    WrongAnswer,
    /// The service, the narration's marks, highlights and the hint for newcomers, which are drawn on the ring.
    OnStage(&'a Rc<Ring>, Option<&'a Marks>),
    /// The table of the log view, with the properties that it would have beside the ring.
    Board(&'a logs::Props, Option<&'a Marks>),
    /// The layer over the whole page: the context menu, presenter controls and live region.
    TopLayer,
}

/// Plays one frame of `elapsed_ms` real time, notifying the tools before and after. A violated safety
/// property stops the run.
pub fn advance(
    context: &mut PanelContext,
    elapsed_ms: f64,
    mut notify: impl FnMut(&mut PanelContext, RunEvent) -> Response,
) {
    context.safety.before_advance(context.run);
    if notify(context, RunEvent::BeforeFrame(elapsed_ms)) != Response::Handled {
        context.timeline.advance(context.run, elapsed_ms, false);
    }
    context.safety.after_change(context.run);
    notify(context, RunEvent::AfterFrame(elapsed_ms));
}

/// Steps to the next event. Returns `false` if the run stops there, at a violation or because a script waits
/// for the user.
pub fn step(
    context: &mut PanelContext,
    mut notify: impl FnMut(&mut PanelContext, RunEvent) -> Response,
) -> bool {
    context.safety.before_advance(context.run);
    if notify(context, RunEvent::BeforeStep) != Response::Handled {
        context.timeline.step(context.run);
    }
    context.safety.after_change(context.run);
    !context.run.session.has_new_violations() && notify(context, RunEvent::AfterStep) != Response::AwaitsUser
}
