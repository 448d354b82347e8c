//! The open run with its view state: playback, selection, layout, timeline and tools.

mod brief_notice;
mod commands;
mod frame;
pub mod introduction;
mod layout;
mod save_status;
mod tool_loading;
mod update;

use super::tools::{RunEvent, Slot, Status, Tools};
use crate::page::app::lazy::Level;
use crate::page::common::browser::PageSession;
use crate::page::common::cached_view_models::Snapshot;
use crate::page::common::dom::measure::SizeObserver;
use crate::page::common::message::notice::Notice;
use crate::page::common::message::{Msg, Selection};
use crate::page::common::opening;
use crate::page::common::run_state::{Playback, RunState};
use crate::page::common::safety_stop::SafetyStop;
use crate::page::common::tool_response::Response;
use crate::page::panels::dock::sizes::DockSizes;
use crate::page::panels::panel::PanelContext;
use crate::page::share::links_and_files::restore_shared_view;
use crate::page::stage::last_command::LastCommand;
use crate::page::stage::motion::Painter;
use crate::page::stage::narration::{Narrate, Request};
use crate::page::timeline::Timeline;
use brief_notice::BriefNotice;
use introduction::Introduction;
use raftglass_embed::{Layout, Panel};
use raftglass_raft::{Index, ServerId};
use raftglass_run::{OpenResult, Persistence, RunId};
use raftglass_script::script::Script;
use raftglass_sim::World;
use raftglass_text::Sentence;
use raftglass_view::learn::scene::Scene;
use raftglass_view::learn::task::TaskKind;
use raftglass_view::stage::disk_notice::DiskNotice;
use raftglass_view::stage::geometry::Ring;
use std::cell::Cell;
use std::rc::Rc;
use yew::{Callback, Html, NodeRef};

/// The open run with its view state: playback, selection, layout, timeline and tools.
pub struct OpenRun {
    session: PageSession,
    pub playback: Playback,
    introduction: Option<Introduction>,
    notice: Option<BriefNotice>,
    /// Whether the user has acted in a run that a challenge or rewinding has paused, and it has not played since.
    awaits_play: bool,
    /// The notice about unreadable disks, for as long as it is true.
    disk_notice: Option<DiskNotice>,
    /// The last known save status, for detecting when saving stops.
    save_status: Persistence,
    /// Whether the user has closed the banner about the full or cleared storage.
    continues_unsaved: bool,
    painter: Option<Painter>,
    snapshot: Snapshot,
    /// The sentence, its marks and the automatic pace; `None` until the tools of the stage are loaded.
    narration: Option<Box<dyn Narrate>>,
    /// Real time since the panels were refreshed, in milliseconds.
    panels_age_ms: f64,
    ring: Rc<Ring>,
    selection: Selection,
    /// Whether selecting a message has paused the run, which continues when the message's card closes.
    resumes_after_card: bool,
    /// The subject of *Why?*, if it was pressed.
    reason: Option<ShownReason>,
    /// The hovered log entry.
    hovered: Option<(ServerId, Index)>,
    /// Whether the page is a figure in another page.
    pub is_embedded: bool,
    /// The server that receives commands; `None` for the cluster.
    target: Option<ServerId>,
    last_command: LastCommand,
    timeline: Timeline,
    safety: SafetyStop,
    /// The script that produced a shared run, held until the tools are created.
    source_script: Option<Script>,
    /// The lazily loaded panels and tools; `None` until the views are loaded.
    tools: Option<Box<dyn Tools>>,
    /// The level of `tools`.
    pub level: Level,
    /// Whether the run may have a task to resume, which needs the lessons.
    may_have_task: bool,
    /// The messages that wait for a higher level of the tools.
    deferred: Vec<Msg>,
    pub layout: Layout,
    /// Whether the user has opened the panels (*Inspect*).
    pub panels_open: bool,
    /// The first words of the actions that the open challenge forbids.
    forbidden: Vec<&'static str>,
    /// The panel to scroll to after the next render. On a phone, the docks are below the bar.
    revealed_panel: Option<Panel>,
    /// The CSS selector of the part of that panel to scroll to.
    revealed_section: Option<&'static str>,
    dock_sizes: DockSizes,
    /// Whether the resize handles have to measure the docks (panel areas) again.
    docks_changed: bool,
    stage: NodeRef,
    size_observer: Option<SizeObserver>,
    /// The input field for client commands.
    command_field: NodeRef,
    /// Whether the run is still open; shared with the callback of [`while_open`].
    open: Rc<Cell<bool>>,
    on: Callback<Msg>,
}

impl Drop for OpenRun {
    fn drop(&mut self) {
        self.open.set(false);
    }
}

/// Wraps a callback so that it drops messages once the run is closed, since a late one would reach the next
/// run. Notices are still forwarded.
fn while_open(open: &Rc<Cell<bool>>, on: Callback<Msg>) -> Callback<Msg> {
    let open = open.clone();
    Callback::from(move |msg| {
        if open.get() || matches!(msg, Msg::Notice(_)) {
            on.emit(msg);
        }
    })
}

/// The subject of the explanation that is shown after *Why?* was pressed.
struct ShownReason {
    /// See [`OpenRun::narrated_number`].
    number: u64,
    /// Whether the run was playing before *Why?* paused it.
    was_playing: bool,
}

impl OpenRun {
    pub fn new(
        mut session: PageSession,
        mut playback: Playback,
        mut layout: Layout,
        mut panels_open: bool,
        on: Callback<Msg>,
    ) -> OpenRun {
        let may_have_task = tool_loading::may_have_task(&session);
        if !may_have_task && matches!(session.open_result(), OpenResult::Resumed | OpenResult::Changed { .. })
        {
            session.stop_at_opening_violations();
        }
        playback.playing &= !session.has_new_violations();
        // A shared run starts at the position at which it was shared.
        if playback.playing && !matches!(session.open_result(), OpenResult::Shared(_)) {
            opening::skip_idle_time(&mut session, opening::LEAD_TIME);
            session.flush();
        }
        let open = Rc::new(Cell::new(true));
        let on = while_open(&open, on);
        let mut selection = Selection::Nothing;
        let mut metadata = session.take_import_metadata();
        let source_script = metadata.as_mut().and_then(|metadata| metadata.script.take());
        let mut run = RunState {
            session: &mut session,
            playback: &mut playback,
            selection: &mut selection,
            layout: &mut layout,
            panels_open: &mut panels_open,
            forbidden: &mut Vec::new(),
            task: None,
            jumped: false,
            on: &on,
        };
        metadata.iter().for_each(|metadata| restore_shared_view(metadata, &mut run));
        let timeline = Timeline::new(&mut run, metadata);
        let mut safety = SafetyStop::default();
        safety.after_change(&mut run);
        let mut run = OpenRun {
            snapshot: Snapshot::new(session.world()),
            disk_notice: DiskNotice::of(session.world()),
            may_have_task,
            save_status: session.persistence(),
            continues_unsaved: false,
            session,
            playback,
            introduction: None,
            notice: None,
            awaits_play: false,
            painter: None,
            narration: None,
            panels_age_ms: f64::INFINITY,
            ring: Rc::default(),
            selection,
            resumes_after_card: false,
            reason: None,
            hovered: None,
            is_embedded: false,
            target: None,
            last_command: LastCommand::Nothing,
            timeline,
            safety,
            source_script,
            tools: None,
            level: Level::Nothing,
            deferred: Vec::new(),
            layout,
            panels_open,
            forbidden: Vec::new(),
            revealed_panel: None,
            revealed_section: None,
            dock_sizes: DockSizes::default(),
            docks_changed: true,
            stage: NodeRef::default(),
            size_observer: None,
            command_field: NodeRef::default(),
            open,
            on,
        };
        run.refresh(0.0);
        run
    }

    /// Returns the notices about how the run was opened and whether it is saved.
    pub fn opening_notices(&self) -> [Option<Notice>; 3] {
        let disks = self.disk_notice.as_ref().map(|notice| Notice::UnreadableDisks(notice.servers));
        [opening::opening_notice(&self.session), disks, opening::unsaved_notice(&self.save_status)]
    }

    /// Rebuilds all cached text after the language has changed.
    pub fn retranslate(&mut self) {
        self.narrate(Request::Retranslate);
        // The painter caches the messages' labels.
        self.painter = None;
        self.notify(RunEvent::LanguageChanged);
        self.refresh_now();
    }

    /// Calls `act` with the run's context and a function that notifies the tools.
    fn with_context<T>(
        &mut self,
        act: impl FnOnce(&mut PanelContext, &mut dyn FnMut(&mut PanelContext, RunEvent) -> Response) -> T,
    ) -> T {
        let task = self.task_kind();
        let mut run = RunState {
            session: &mut self.session,
            playback: &mut self.playback,
            selection: &mut self.selection,
            layout: &mut self.layout,
            panels_open: &mut self.panels_open,
            forbidden: &mut self.forbidden,
            task,
            jumped: false,
            on: &self.on,
        };
        let (timeline, safety, tools) = (&mut self.timeline, &mut self.safety, &mut self.tools);
        let result = act(&mut PanelContext { run: &mut run, timeline, safety }, &mut |context, event| {
            tools.as_mut().map_or(Response::Proceed, |tools| tools.handle(context, event))
        });
        if run.jumped {
            self.reset_after_jump();
        }
        result
    }

    /// Resets the state that assumes that time moves forward, after a seek or an undo. After a jump to another
    /// branch, also resets the state that belongs to the previous one.
    fn reset_after_jump(&mut self) {
        let is_other_branch = self.timeline.take_branch_jump();
        if is_other_branch {
            // Another command may have the same number in this branch.
            self.last_command = LastCommand::Nothing;
            self.painter.iter_mut().for_each(Painter::clear_messages);
            let world = self.session.world();
            if let Selection::Message(id) = self.selection
                && !world.in_flight().any(|flight| flight.id == id)
            {
                (self.selection, self.resumes_after_card) = (Selection::Nothing, false);
            }
            if self.safety.violation().is_some_and(|violation| !world.violations().contains(violation)) {
                self.safety = SafetyStop::default();
            }
        }
        if self.session.is_past() || is_other_branch {
            self.clear_notices();
        }
        self.snapshot = Snapshot::new(self.session.world());
        self.narrate(Request::Reset);
        self.refresh_now();
    }

    /// Sends an event to the panels and tools.
    pub fn notify(&mut self, event: RunEvent) -> Response {
        self.with_context(|context, notify| notify(context, event))
    }

    /// Sends a request to the narration. Returns the result documented on its variant, or `false` if the narration
    /// is not loaded.
    fn narrate(&mut self, request: Request) -> bool {
        self.narration.as_mut().is_some_and(|narration| narration.handle(request))
    }

    /// Renders the content of the panels and tools for one area of the page, or nothing if they are not
    /// loaded.
    pub fn slot(&self, slot: Slot) -> Html {
        self.tools.as_ref().map(|tools| tools.view(slot, &self.on)).unwrap_or_default()
    }

    pub fn tools_status(&self) -> Status<'_> {
        self.tools.as_ref().map(|tools| tools.status()).unwrap_or_default()
    }

    /// Returns the kind of the open task, if any.
    pub fn task_kind(&self) -> Option<TaskKind> {
        self.tools_status().task_kind
    }

    /// Returns whether the introduction, a task or a script has a text of its own. These have their own speed.
    fn is_guided(&self) -> bool {
        self.is_introducing() || self.tools_status().sets_pace
    }

    /// Returns the picture of the open lesson or challenge.
    pub fn scene(&self) -> Option<&Scene> {
        self.tools_status().scene
    }

    pub fn shows_panels(&self) -> bool {
        self.panels_open && !self.is_introducing()
    }

    pub fn server_count(&self) -> u8 {
        self.world().setup().servers
    }

    /// Returns the hash of the simulated cluster's state while the run is paused, for tests that compare the
    /// run with its replay. The cost grows with the state.
    pub fn digest(&self) -> Option<String> {
        let is_needed = !self.playback.playing && self.level >= self.needed_level();
        is_needed.then(|| self.world().digest().to_string())
    }

    /// Returns the subject of *Why?*, as long as the run is paused and the sentence is about it.
    fn reason(&self) -> Option<&ShownReason> {
        let paused = !self.playback.playing;
        self.reason.as_ref().filter(|reason| paused && Some(reason.number) == self.narrated_number())
    }

    /// Returns the number of the notification that the sentence is about, or 0 for a wrong answer.
    fn narrated_number(&self) -> Option<u64> {
        self.wrong_answer().map(|_| 0).or_else(|| Some(self.narration.as_ref()?.event()?.number))
    }

    /// Returns the sentence about a wrong answer to a client, which takes the place of the narration.
    fn wrong_answer(&self) -> Option<&Rc<Sentence>> {
        self.tools_status().wrong_answer
    }

    /// Returns the run's ID in the browser's storage, or `None` for a run in memory.
    pub fn id(&self) -> Option<&RunId> {
        self.session.run()
    }

    pub fn world(&self) -> &World {
        self.session.world()
    }

    /// Updates the DOM after a render: sizes the docks, and paints messages and timers.
    pub fn after_render(&mut self, root: &NodeRef) {
        self.prepare_painter(root);
        self.size_docks(root);
        self.paint();
    }
}
