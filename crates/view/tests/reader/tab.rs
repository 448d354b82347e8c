//! A browser tab in memory. Like the page, it only opens runs, forwards input and executes effects.
//! Of these, it executes only `Open`, `ContinueWith`, `ContinueAttempt` and `RunSlice`. Only the page tests close a task or open an exam question.

use super::cases::{Case, Route, load};
use raftglass_embed::{Options, Panel, ScriptSource};
use raftglass_node::store::{KeyValues, Storage, StorageError};
use raftglass_run::saved_run::{has_intact_disk, is_remnant};
use raftglass_run::travel::HistoryRebuild;
use raftglass_run::{
    AlwaysPermit, MemoryOnlyReason, OpenError, OpenResult, Opening, Progress, RunId, Session, Travel,
    Unreadable, read_cells,
};
use raftglass_script::script::{Challenge, Script, ScriptPlayer};
use raftglass_sim::{Action, Micros, Setup, World};
use raftglass_view::learn::host_events::HostEvent;
use raftglass_view::learn::learning::Learning;
use raftglass_view::learn::message::TaskMsg;
use raftglass_view::learn::platform::{Platform, RunNotes};
use raftglass_view::learn::progress;
use raftglass_view::learn::resumption::StoredTask;
use raftglass_view::learn::script_start::{Launch, LoadedChallenge, Placement, ScriptStart};
use raftglass_view::learn::task::TaskNote;
use raftglass_view::learn::task_run::{Effect, TaskRun};
use raftglass_view::learn::visit::{StoredRun, UrlScript, Visit};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

/// A fifth of real time, so that a frame covers about one round trip.
const SPEED: u32 = 200_000;
const FRAME_MS: f64 = 100.0;

#[derive(Clone, Default)]
pub struct LocalStorage(Rc<RefCell<KeyValues>>);

impl Storage for LocalStorage {
    fn get(&self, key: &str) -> Option<Arc<str>> {
        Storage::get(&*self.0.borrow(), key)
    }

    fn set(&mut self, key: &str, value: &Arc<str>) -> Result<(), StorageError> {
        Storage::set(&mut *self.0.borrow_mut(), key, value)
    }

    fn remove(&mut self, key: &str) -> Result<(), StorageError> {
        Storage::remove(&mut *self.0.borrow_mut(), key)
    }

    fn keys(&self) -> Vec<Arc<str>> {
        Storage::keys(&*self.0.borrow())
    }
}

#[derive(Default)]
pub struct Browser {
    pub storage: LocalStorage,
    pub options: Options,
    visit: Rc<Visit>,
    pub preferences: LocalStorage,
    pub progress: RefCell<progress::Progress>,
    clock_ms: Cell<f64>,
    pub reduces_motion: bool,
}

impl RunNotes for Browser {
    fn note(&self, run: &RunId, key: &str) -> Option<String> {
        Some(self.storage_of(run)?.get(&run.note_key(key))?.to_string())
    }

    fn set_note(&self, run: &RunId, key: &str, value: &str) {
        if let Some(mut storage) = self.storage_of(run) {
            storage.set(&run.note_key(key), &value.into()).unwrap();
        }
    }

    fn preference(&self, name: &str) -> Option<Arc<str>> {
        self.preferences.get(name)
    }
}

impl Platform for Browser {
    type Storage = LocalStorage;

    fn storage_of(&self, run: &RunId) -> Option<LocalStorage> {
        self.storage.get(&run.header_key()).map(|_| self.storage.clone())
    }

    fn progress(&self) -> progress::Progress {
        self.progress.borrow().clone()
    }

    fn update_progress(&self, change: impl FnOnce(&mut progress::Progress)) {
        change(&mut self.progress.borrow_mut());
    }

    fn set_preference(&self, name: &str, value: &str) {
        self.preferences.clone().set(name, &value.into()).unwrap();
    }

    fn is_full_page(&self) -> bool {
        !self.options.embed
    }

    fn remember_attempt(&self, _: &RunId) {}

    /// Each reading takes time, so that fast-forwarding is spread over several frames.
    fn now_ms(&self) -> f64 {
        self.clock_ms.replace(self.clock_ms.get() + 0.5)
    }

    fn options(&self) -> Options {
        self.options.clone()
    }

    fn prefers_reduced_motion(&self) -> bool {
        self.reduces_motion
    }

    fn visit(&self) -> Rc<Visit> {
        self.visit.clone()
    }
}

pub struct Tab {
    pub case: Case,
    pub script: Script,
    pub browser: Browser,
    pub session: Session<LocalStorage>,
    travel: Option<Travel>,
    pub learning: Learning,
    pub playing: bool,
    effects: Vec<Effect>,
    /// The events that the host page has received.
    pub events: Vec<HostEvent>,
    pub notices: Vec<String>,
    pub runs_opened: u64,
    /// The run in the tab's history entry.
    last_run: Option<RunId>,
    /// The runs that could not be opened, each with the cause and the storage at that time.
    pub unreadable: Vec<(RunId, Unreadable, KeyValues)>,
}

impl Tab {
    pub fn new(case: &Case, script: Script) -> Tab {
        let (mut options, problems) = raftglass_embed::parse(&format!("script-url=a.raft&{}", case.query));
        assert_eq!(problems, []);
        options.script = Some(match case.route {
            Route::BuiltIn => ScriptSource::Url(case.file.trim_start_matches("www/").into()),
            Route::Linked => ScriptSource::Url("custom.raft".into()),
            Route::Dropped => ScriptSource::Url("dropped:/custom.raft".into()),
            _ => ScriptSource::Text(String::new()),
        });
        let mut tab = Tab {
            case: case.clone(),
            session: Session::in_memory(script.setup(), MemoryOnlyReason::Asked).unwrap(),
            script,
            browser: Browser { options, ..Browser::default() },
            travel: None,
            learning: Learning::default(),
            playing: false,
            effects: Vec::new(),
            events: Vec::new(),
            notices: Vec::new(),
            runs_opened: 0,
            last_run: None,
            unreadable: Vec::new(),
        };
        tab.reload();
        tab
    }

    pub fn world(&self) -> &World {
        self.session.world()
    }

    /// Closes the open run, as leaving the page does.
    pub fn close(&mut self) {
        self.session.save();
        if let Some(mut travel) = self.travel.take() {
            travel.save_branches_before_closing(&mut self.session);
        }
        self.session = Session::in_memory(self.script.setup(), MemoryOnlyReason::Asked).unwrap();
    }

    pub fn reload(&mut self) {
        self.close();
        self.browser.visit = Rc::default();
        self.events.clear();
        match self.case.route {
            Route::Host => self.launch(ScriptStart::new(Rc::new(self.script.clone()), None).into()),
            Route::Shared => {
                self.open(None, self.script.setup());
                let mut player = ScriptPlayer::new(&self.script);
                while player.watch(Micros(u64::MAX), &mut self.session) {}
                self.start(Some(self.script.clone()), None);
            }
            Route::Free => {
                self.open(RunId::new("free"), self.script.setup());
                self.start(None, None);
            }
            _ => self.visit_url(),
        }
    }

    fn visit_url(&mut self) {
        let options = self.browser.options();
        let is_stored =
            |run: &RunId| self.browser.storage_of(run).is_some_and(|storage| !is_remnant(&storage, run));
        let run = self.last_run.clone().filter(is_stored);
        let stored = run.as_ref().and_then(|run| StoredTask::of(&self.browser, run));
        let url = if let Some(ScriptSource::Url(url)) = &options.script { url } else { "" };
        let source = UrlScript { script: self.script.clone(), url };
        let launch = source.launch(&self.browser, &options, stored.as_ref(), None);
        let fate = run.as_ref().and_then(|run| launch.fate_of(&self.browser, run, &options, !options.embed));
        if fate == Some(StoredRun::Reopen) {
            self.open(run, self.script.setup());
            let is_new = *self.session.open_result() == OpenResult::New;
            self.start(None, is_new.then_some(launch.start));
        } else {
            self.launch(launch.beside_branches(&self.browser));
        }
    }

    /// Continues a half-done attempt at the tab's challenge.
    pub fn continue_attempt(&mut self, attempt: &StoredTask) {
        let TaskNote::Challenge(card) = attempt.note else { unreachable!() };
        let loaded = LoadedChallenge { challenge: Challenge::of(&self.script).unwrap(), card };
        self.launch(attempt.resume_challenge(&Rc::new(loaded)).unwrap());
    }

    pub fn reset(&mut self) {
        let empty = || ScriptStart::new(Rc::default(), None);
        self.launch(self.learning.reset_start().unwrap_or_else(empty).into());
    }

    pub fn launch(&mut self, Launch { start, run }: Launch) {
        let id = match &run {
            _ if self.browser.options.embed => self.browser.options.id.clone(),
            Placement::New => Some(RunId::of_task(self.runs_opened << 16)),
            Placement::Replace(id) | Placement::Continue(id) => Some(id.clone()),
        };
        // Closes the open run first, which may be the one that is replaced.
        self.open(None, start.script.setup());
        if let (Some(id), Placement::New | Placement::Replace(_)) = (&id, run) {
            raftglass_run::delete(&mut self.browser.storage, id).unwrap();
        }
        self.open(id, start.script.setup());
        self.start(None, Some(start));
    }

    /// Opens or creates the stored run `id`, or else a run in memory.
    fn open(&mut self, id: Option<RunId>, setup: Setup) {
        self.close();
        self.last_run.clone_from(&id);
        let Some(id) = id else {
            self.session = Session::in_memory(setup, MemoryOnlyReason::Asked).unwrap();
            return;
        };
        let mut storage = self.browser.storage.clone();
        if is_remnant(&storage, &id) {
            raftglass_run::delete(&mut storage, &id).unwrap();
        }
        let opening = Opening::begin(storage, id.clone(), setup.clone(), Box::new(AlwaysPermit));
        self.session = match opening.and_then(Progress::finish) {
            Err(OpenError::Unreadable(why)) => self.replace_unreadable(id, why, setup),
            opened => opened.unwrap(),
        };
        self.session.save();
    }

    /// Presses the first button that the page offers for an unreadable run.
    fn replace_unreadable(&mut self, id: RunId, why: Unreadable, setup: Setup) -> Session<LocalStorage> {
        let mut storage = self.browser.storage.clone();
        self.unreadable.push((id.clone(), why, storage.0.borrow().clone()));
        let disks = has_intact_disk(&storage, &id).then(|| read_cells(&storage, &id));
        raftglass_run::rename(&mut storage, &id, &RunId::from_bits(self.runs_opened)).unwrap();
        match disks {
            Some(disks) => Opening::from_disks(&disks, setup, storage, id, Box::new(AlwaysPermit)).unwrap(),
            None => Session::fresh(storage, id, setup, Box::new(AlwaysPermit)).unwrap(),
        }
    }

    fn start(&mut self, source: Option<Script>, start: Option<ScriptStart>) {
        self.runs_opened += 1;
        self.playing = start.is_none();
        self.learning = self.call(|_, run| Learning::new(run, source, start.map(Rc::new)));
        // The history arrives only after the first render.
        self.refresh();
        let mut rebuild = HistoryRebuild::begin(&self.session).unwrap();
        while self.travel.is_none() {
            self.travel = rebuild.advance(&mut self.session, 10_000).unwrap();
        }
        self.refresh();
        self.fast_forward();
    }

    /// Plays the few frames in which a task hurries to its position.
    fn fast_forward(&mut self) {
        while self.playing && self.learning.is_fast_forwarding() {
            self.frame();
        }
    }

    fn call<T>(&mut self, call: impl FnOnce(&mut Learning, &mut TaskRun<Browser>) -> T) -> T {
        let panels = self.browser.options.panels;
        let mut run = TaskRun {
            platform: &self.browser,
            session: &mut self.session,
            travel: self.travel.as_mut(),
            playing: self.playing,
            speed: SPEED,
            panels_open: panels.is_some(),
            shows_script: panels.is_some_and(|layout| layout.in_sight(Panel::Script)),
            effects: Vec::new(),
        };
        let result = call(&mut self.learning, &mut run);
        self.playing = run.playing;
        self.effects.append(&mut run.effects);
        result
    }

    pub fn refresh(&mut self) {
        self.session.flush();
        if let Some(travel) = &mut self.travel {
            travel.follow(&mut self.session);
        }
        self.call(|learning, run| learning.continue_branch_start(run));
        self.learning.save_position(&self.browser, self.session.run());
        self.call(|learning, run| learning.refresh(run));
        self.learning.report_to_host(&mut |event| self.events.push(event));
        if let Some(travel) = &mut self.travel {
            travel.save_branches(&mut self.session);
        }
        for effect in std::mem::take(&mut self.effects) {
            match effect {
                Effect::Open(launch) => self.launch(launch),
                Effect::ContinueWith { path, task, previous_run } => {
                    let start = ScriptStart::continuing(load(&format!("www/{path}")), task, previous_run);
                    self.launch(start.replacing(self.session.run().cloned()));
                }
                Effect::Warning(text) => self.notices.push(text),
                Effect::ContinueAttempt(attempt) => self.continue_attempt(&attempt),
                Effect::RunSlice => self.send(TaskMsg::RunSlice),
                Effect::Notice(text) => self.notices.push(text.to_string()),
                // These change only the page around the task.
                Effect::SetUrlParameter(_)
                | Effect::ShowRules
                | Effect::RaiseScriptPanel
                | Effect::ClearSelection
                | Effect::BriefNotice(_)
                | Effect::Jump => {}
                // These need the page's own code for opening runs, which only the page tests cover.
                Effect::OpenSaved(_)
                | Effect::OpenShared(_)
                | Effect::OpenOwnRun
                | Effect::OpenRules
                | Effect::ResumeStoredTask(_)
                | Effect::FetchChallenge(_)
                | Effect::SetFigureScript(_) => {}
            }
        }
    }

    pub fn send(&mut self, msg: TaskMsg) {
        self.call(|learning, run| learning.handle_message(run, &msg));
        self.refresh();
    }

    pub fn change_language(&mut self) {
        self.call(|learning, run| learning.retranslate(run));
        self.refresh();
    }

    /// Applies an action of the reader. Returns `false` if the lesson has handled it, or the cluster has refused it.
    pub fn act(&mut self, action: Action) -> bool {
        let active = self.travel.as_ref().map(Travel::active);
        let is_handled = self.call(|learning, run| learning.intercept(run, std::slice::from_ref(&action)));
        // Starting a branch refreshes the page before the action applies.
        if self.travel.as_ref().map(Travel::active) != active {
            self.call(|learning, run| learning.refresh(run));
        }
        let is_applied = !is_handled && self.travel.as_mut().unwrap().act(&mut self.session, action).is_ok();
        self.refresh();
        is_applied
    }

    /// Uses the timeline, which pauses in the past.
    pub fn navigate<T>(&mut self, change: impl FnOnce(&mut Travel, &mut Session<LocalStorage>) -> T) -> T {
        let result = change(self.travel.as_mut().unwrap(), &mut self.session);
        self.playing &= !self.session.is_past();
        self.refresh();
        result
    }

    /// Steps to the next event.
    pub fn step(&mut self) {
        self.playing = false;
        self.session.ignore_past_violations();
        if self.session.is_past() || !self.call(|learning, run| learning.step(run)) {
            self.travel.as_mut().unwrap().forward(&mut self.session, raftglass_run::travel::Stride::Event);
        }
        self.refresh();
    }

    pub fn frame(&mut self) {
        if !self.playing {
            return;
        }
        self.session.ignore_past_violations();
        if !self.call(|learning, run| learning.advance(run, FRAME_MS)) {
            let travel = self.travel.as_mut().unwrap();
            if self.session.is_past() && self.learning.stops_replay() {
                travel.advance_to_head(&mut self.session, FRAME_MS, SPEED);
                self.playing &= self.session.is_past() || !self.learning.awaits_reader(&self.session);
            } else {
                travel.advance(&mut self.session, FRAME_MS, SPEED);
            }
        }
        self.refresh();
    }

    /// Plays until the run pauses, but for at most this many frames.
    pub fn play(&mut self, frames: usize) {
        for _ in 0..frames {
            self.frame();
        }
    }
}
