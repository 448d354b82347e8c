//! The open run with its view state: playback, selection, layout, timeline and tools.

mod actions;
mod frame;
mod introduction;
mod last_command;
mod layout;

use super::dock_sizes::DockSizes;
use super::lazy::Views;
use super::opening;
use super::snapshot::Snapshot;
use super::tools::{RunEvent, Slot, Tools, restore_shared_view};
use crate::page::browser::PageSession;
use crate::page::context::{Playback, RunState};
use crate::page::dom::measure::SizeObserver;
use crate::page::message::script_start::ScriptStart;
use crate::page::message::{Msg, Selection};
use crate::page::panels::panel::PanelContext;
use crate::page::safety_stop::SafetyStop;
use crate::page::stage::motion::Painter;
use crate::page::timeline::Timeline;
use introduction::Introduction;
pub use introduction::again as introduction;
use last_command::LastCommand;
use raftglass_embed::{Layout, Speed};
use raftglass_raft::{Index, ServerId};
use raftglass_run::{OpenResult, Persistence, RunId};
use raftglass_script::script::Script;
use raftglass_sim::{Happening, World};
use raftglass_view::kit::geometry::Ring;
use raftglass_view::stage::narration::Narrator;
use std::cell::Cell;
use std::rc::Rc;
use yew::{Callback, Html, NodeRef};

pub struct OpenRun {
    session: PageSession,
    pub playback: Playback,
    introduction: Option<Introduction>,
    /// Whether an introduction has ended: the panels fade in then.
    introduced: bool,
    keeping: Persistence,
    painter: Option<Painter>,
    snapshot: Snapshot,
    narrator: Narrator,
    /// Real milliseconds since the panels were refreshed.
    panels_age: f64,
    ring: Rc<Ring>,
    /// The CSS transform that scales messages.
    scale: String,
    selection: Selection,
    /// The answer to *Why?*, while it is open.
    reason: Option<Reason>,
    /// The hovered log entry.
    hovered: Option<(ServerId, Index)>,
    /// Whom commands go to; `None` for the leader.
    target: Option<ServerId>,
    last_command: LastCommand,
    timeline: Timeline,
    safety: SafetyStop,
    /// The script that has made a run which was shared, until the tools have it.
    made_by: Option<Script>,
    /// `None` until the views are loaded.
    tools: Option<Box<dyn Tools>>,
    pub layout: Layout,
    sizes: DockSizes,
    /// Whether the resize handles have to measure the docks again.
    docks_changed: bool,
    stage: NodeRef,
    size_observer: Option<SizeObserver>,
    /// The command line's input.
    field: NodeRef,
    /// Shared with the callback of [`while_open`].
    open: Rc<Cell<bool>>,
    on: Callback<Msg>,
}

impl Drop for OpenRun {
    fn drop(&mut self) {
        self.open.set(false);
    }
}

/// A callback that drops messages once the run is closed: a late one would reach the next run. Notices still pass.
fn while_open(open: &Rc<Cell<bool>>, on: Callback<Msg>) -> Callback<Msg> {
    let open = open.clone();
    Callback::from(move |msg| {
        if open.get() || matches!(msg, Msg::Notice(_)) {
            on.emit(msg);
        }
    })
}

/// The decision whose rule is shown.
struct Reason {
    /// The event's number.
    number: u64,
    /// Whether the run was playing before *Why?* paused it.
    played: bool,
}

impl Reason {
    fn is_about(&self, event: Option<&Happening>) -> bool {
        event.is_some_and(|event| event.number == self.number)
    }
}

impl OpenRun {
    pub fn new(
        mut session: PageSession,
        playing: bool,
        speed: Speed,
        mut layout: Layout,
        on: Callback<Msg>,
    ) -> OpenRun {
        // One that was shared begins where it was.
        if playing && !matches!(session.open_result(), OpenResult::Shared(_)) {
            opening::skip_the_wait(&mut session, opening::LEAD);
            session.flush();
        }
        let open = Rc::new(Cell::new(true));
        let on = while_open(&open, on);
        let (mut playback, mut selection) = (Playback { playing, speed }, Selection::Nothing);
        let mut arrival = session.take_import_metadata();
        let made_by = arrival.as_mut().and_then(|arrival| arrival.script.take());
        let mut run = RunState {
            session: &mut session,
            playback: &mut playback,
            selection: &mut selection,
            layout: &mut layout,
            jumped: false,
            on: &on,
        };
        arrival.iter().for_each(|arrival| restore_shared_view(arrival, &mut run));
        let timeline = Timeline::new(&mut run, arrival);
        let mut run = OpenRun {
            snapshot: Snapshot::new(session.world()),
            keeping: session.persistence(),
            session,
            playback,
            introduction: None,
            introduced: false,
            painter: None,
            narrator: Narrator::default(),
            panels_age: f64::INFINITY,
            ring: Rc::default(),
            scale: String::new(),
            selection,
            reason: None,
            hovered: None,
            target: None,
            last_command: LastCommand::Nothing,
            timeline,
            safety: SafetyStop::default(),
            made_by,
            tools: None,
            layout,
            sizes: DockSizes::default(),
            docks_changed: true,
            stage: NodeRef::default(),
            size_observer: None,
            field: NodeRef::default(),
            open,
            on,
        };
        run.refresh(0.0);
        run
    }

    pub fn opening_notices(&self) -> impl Iterator<Item = String> {
        opening::notices(&self.session).into_iter().chain(opening::keeping_notice(&self.keeping))
    }

    /// Creates the tools, with the script that was ordered. A second call does nothing.
    pub fn set_tools(&mut self, views: Views, ordered: Option<Rc<ScriptStart>>) {
        if self.tools.is_some() {
            return;
        }
        let made_by = self.made_by.take();
        self.tools = Some(self.with(|context, _| (views.tools)(context, made_by, ordered)));
        self.docks_changed = true;
        self.refresh_now();
    }

    pub fn retranslate(&mut self) {
        self.snapshot.invalidate();
        // It holds the messages' labels.
        self.painter = None;
        self.notify(RunEvent::LanguageChanged);
        self.refresh_now();
    }

    /// Calls `act` with the run's context and a function that notifies the tools.
    fn with<T>(
        &mut self,
        act: impl FnOnce(&mut PanelContext, &mut dyn FnMut(&mut PanelContext, RunEvent) -> bool) -> T,
    ) -> T {
        let OpenRun { session, playback, selection, layout, timeline, safety, tools, on, .. } = self;
        let mut run = RunState { session, playback, selection, layout, jumped: false, on };
        let result = act(&mut PanelContext { run: &mut run, timeline, safety }, &mut |context, event| {
            tools.as_mut().is_some_and(|tools| tools.handle(context, event))
        });
        if run.jumped {
            self.jumped();
        }
        result
    }

    /// Resets what assumes that time moves forward, after a seek or an undo.
    fn jumped(&mut self) {
        self.snapshot = Snapshot::new(self.session.world());
        self.narrator = Narrator::default();
        self.refresh_now();
    }

    pub fn notify(&mut self, event: RunEvent) -> bool {
        self.with(|context, notify| notify(context, event))
    }

    pub fn slot(&self, slot: Slot) -> Html {
        self.tools.as_ref().map(|tools| tools.view(slot, &self.on)).unwrap_or_default()
    }

    pub fn servers(&self) -> u8 {
        self.world().setup().servers
    }

    /// The world's digest while time stands still, to hold the run against its replay. It costs as much as the world is
    /// large: only who drives the browser by a program gets it.
    pub fn digest(&self) -> Option<String> {
        let wanted = self.tools.is_some() && !self.playback.playing && driven();
        wanted.then(|| self.world().digest().to_string())
    }

    /// The answer to *Why?*, as long as the run is paused at its event.
    fn reason(&self) -> Option<&Reason> {
        let still = !self.playback.playing;
        self.reason.as_ref().filter(|reason| still && reason.is_about(self.narrator.current()))
    }

    /// Its name in the browser's storage; `None` for one in memory.
    pub fn name(&self) -> Option<&RunId> {
        self.session.run()
    }

    pub fn world(&self) -> &World {
        self.session.world()
    }

    pub fn drawn(&mut self, root: &NodeRef) {
        self.prepare_painter(root);
        self.size_docks(root);
        self.paint();
    }
}

/// Whether a program drives the browser, as tests do: what WebDriver asks browsers to say.
fn driven() -> bool {
    let navigator = web_sys::window().map(|window| window.navigator());
    navigator.is_some_and(|it| js_sys::Reflect::get(&it, &"webdriver".into()).is_ok_and(|it| it.is_truthy()))
}
