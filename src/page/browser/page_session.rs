//! Opens the page's run: takes its lock, reads it from the browser's storage, and replays it in slices.

use super::lock::{self, Locked, lock};
use super::web_storage::{Area, WebStorage};
use super::{random, rescue, wait};
use raftglass_node::store::{Storage as _, StorageError};
use raftglass_run::saved_run::{self, Unreadable};
use raftglass_run::{
    self as run, Header, MemoryOnlyReason, OpenError, OpenResult, Opening, Progress, RunId, Session,
    StoredRun,
};
use raftglass_sim::{Micros, Setup, SetupError};
use std::rc::Rc;
use web_sys::History;

pub type PageSession = Session<WebStorage>;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    pub which: RunChoice,
    /// Used if a new run is created.
    pub setup: Setup,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RunChoice {
    /// The run that was opened last, if it matches; else a new one. `None` matches anything.
    Last {
        servers: Option<u8>,
        seed: Option<u64>,
    },
    New,
    /// A new run that a script sets up. An address that asks for servers or a seed never reopens it.
    Scripted,
    /// The run of this name; a new one if there is none.
    Named(RunId),
    /// The same for an embedded cluster with a name: no later visit to the page itself begins with it.
    Own(RunId, Area),
    /// A run in memory: for an embedded cluster without a name.
    Memory,
}

pub enum Opened {
    /// It is open, and its mirror is written; [`Session::open_result`] and [`Session::persistence`] say more.
    Ready(Box<PageSession>),
    Elsewhere(RunInOtherTab),
    Unreadable(UnreadableRun),
    /// The setup is invalid.
    Impossible(SetupError),
    /// The callback cancelled; nothing has changed.
    Stopped,
}

/// The run to open or create, and its storage.
#[derive(Clone, Debug)]
struct Target {
    run: RunId,
    storage: WebStorage,
    /// Used if a new run is created.
    setup: Setup,
    /// Whether a later visit to the page begins with it.
    last: bool,
}

/// A run that another tab has open. It may be copied or viewed; this tab never writes it.
#[derive(Clone, Debug)]
pub struct RunInOtherTab(Target);

/// A stored run whose header or record cannot be read. It is left unchanged.
#[derive(Clone, Debug)]
pub struct UnreadableRun {
    target: Target,
    why: Unreadable,
}

/// Receives `(done, total)` now and then; returns `false` to cancel.
pub type ProgressCallback = Rc<dyn Fn(u64, u64) -> bool>;

/// The events of a slice: some ten milliseconds' worth.
pub(super) const SLICE: u64 = 10_000;

pub async fn open(request: Request, on_progress: ProgressCallback) -> Opened {
    let Request { which, setup } = request;
    let area = match which {
        RunChoice::Memory => return in_memory(setup, MemoryOnlyReason::Asked),
        RunChoice::Own(_, area) => area,
        RunChoice::Last { .. } | RunChoice::New | RunChoice::Scripted | RunChoice::Named(_) => Area::Local,
    };
    let storage = match WebStorage::open(area) {
        Ok(storage) => storage,
        Err(error) => return in_memory(setup, MemoryOnlyReason::Refused(error)),
    };
    let last = !matches!(which, RunChoice::Own(..));
    let known = match which {
        RunChoice::Named(run) | RunChoice::Own(run, _) => Some(run),
        RunChoice::Last { servers, seed } => last_like(&storage, servers, seed),
        RunChoice::Scripted => {
            let run = RunId::of_script(bits());
            return Target { run, storage, setup, last }.create(false, &on_progress).await;
        }
        RunChoice::New | RunChoice::Memory => None,
    };
    match known {
        Some(run) => Target { run, storage, setup, last }.resume(on_progress).await,
        None => Target { run: new_run(), storage, setup, last }.create(false, &on_progress).await,
    }
}

/// The run of this history entry. Else the last run of any tab, if it matches or is unreadable, which the user has to see.
fn last_like(storage: &WebStorage, servers: Option<u8>, seed: Option<u64>) -> Option<RunId> {
    let header = |run: &RunId| storage.get(&run.header_key()).map(|header| Header::parse(&header));
    let fits = |run: &RunId| match header(run) {
        None => false,
        Some(Err(_)) => true,
        Some(Ok(Header { setup, .. })) => {
            let asked = servers.is_some() || seed.is_some();
            servers.is_none_or(|servers| servers == setup.servers)
                && seed.is_none_or(|seed| seed == setup.seed)
                && !(asked && run.is_of_script())
        }
    };
    // A run begun in this tab wins over what the address asks for.
    last_here().filter(|run| header(run).is_some()).or_else(|| run::last(storage).filter(fits))
}

/// Replaces the run of this name, which this tab has just closed, with a new one. A later visit never begins with an `own` one.
pub async fn anew(run: RunId, area: Area, setup: Setup, own: bool, on_progress: ProgressCallback) -> Opened {
    match WebStorage::open(area) {
        Ok(storage) => Target { run, storage, setup, last: !own }.create(true, &on_progress).await,
        Err(error) => in_memory(setup, MemoryOnlyReason::Refused(error)),
    }
}

impl Target {
    async fn lock(&self) -> Locked {
        lock(&self.run, &self.storage).await
    }

    /// Creates a new run; with `replace`, deletes the stored run of that name first.
    async fn create(self, replace: bool, on_progress: &ProgressCallback) -> Opened {
        let Locked::Here(permit) = self.lock().await else { return Opened::Elsewhere(RunInOtherTab(self)) };
        if !on_progress(0, 0) {
            return Opened::Stopped;
        }
        let Target { run, mut storage, setup, last } = self;
        if replace && let Err(error) = run::delete(&mut storage, &run) {
            return in_memory(setup, MemoryOnlyReason::Refused(error));
        }
        match PageSession::fresh(storage.clone(), run, setup, Box::new(permit)) {
            Ok(session) => ready(session, storage, last),
            Err(error) => Opened::Impossible(error),
        }
    }

    /// Opens the stored run, or creates it.
    async fn resume(self, on_progress: ProgressCallback) -> Opened {
        let Locked::Here(permit) = self.lock().await else { return Opened::Elsewhere(RunInOtherTab(self)) };
        let Target { run, storage, setup, .. } = self.clone();
        self.finish(Opening::begin(storage, run, setup, Box::new(permit)), on_progress).await
    }

    /// Replays the rest of the run in slices.
    async fn finish(
        self,
        mut state: Result<Progress<WebStorage>, OpenError>,
        on_progress: ProgressCallback,
    ) -> Opened {
        loop {
            match state {
                Ok(Progress::Going(opening)) => {
                    let (done, all) = opening.progress();
                    if !on_progress(done, all) {
                        return Opened::Stopped;
                    }
                    wait::pause().await;
                    state = opening.advance(SLICE);
                }
                Ok(Progress::Open(_)) if !on_progress(0, 0) => return Opened::Stopped,
                Ok(Progress::Open(session)) => return ready(session, self.storage, self.last),
                Err(OpenError::Setup(error)) => return Opened::Impossible(error),
                Err(OpenError::Unreadable(why)) => {
                    return Opened::Unreadable(UnreadableRun { target: self, why });
                }
            }
        }
    }

    /// The target for a copy of this run.
    fn with_new_name(self) -> Target {
        Target { run: new_run(), last: true, ..self }
    }
}

/// The virtual time between two progress reports.
const TIME_SLICE: Micros = Micros::from_millis(2_000);

/// Fast-forwards a new run to a virtual time, in slices; a reopened run stays where it is.
pub async fn fast_forward(session: &mut PageSession, at: Micros, on_progress: ProgressCallback) {
    let mut wanted = true;
    while wanted
        && *session.open_result() == OpenResult::New
        && session.now() < at
        && !session.has_new_violations()
    {
        session.pass(TIME_SLICE.min(at.since(session.now())));
        session.flush();
        wanted = on_progress(session.now().0, at.0);
        wait::pause().await;
    }
}

/// The runs that the browser's storage holds; none where it may not be used.
#[must_use]
pub fn runs() -> Vec<StoredRun> {
    WebStorage::local().map(|storage| run::stored_runs(&storage)).unwrap_or_default()
}

/// Deletes a run that no tab has open, this one included. False when one has.
///
/// # Errors
/// What the storage says.
pub async fn delete_run(run: &RunId) -> Result<bool, StorageError> {
    let mut storage = WebStorage::local()?;
    match lock(run, &storage).await {
        Locked::Here(_permit) => run::delete(&mut storage, run).map(|()| true),
        Locked::Elsewhere => Ok(false),
    }
}

impl RunInOtherTab {
    #[must_use]
    pub fn run(&self) -> &RunId {
        &self.0.run
    }

    /// Whether the other tab has released the run. Checks twice, a second apart and only while visible, so that a reload does
    /// not count.
    pub async fn is_free(&self) -> bool {
        let look = async || {
            wait::milliseconds(1_000).await;
            wait::frame().await;
            matches!(lock::try_lock(&self.0.run, &self.0.storage).await, Locked::Here(_))
        };
        look().await && look().await
    }

    /// Opens the run itself, if the other tab has given it back.
    pub async fn again(self, on_progress: ProgressCallback) -> Opened {
        self.0.resume(on_progress).await
    }

    /// Opens a copy of the run, as far as the other tab has saved it, under a name of its own.
    pub async fn copy(self, on_progress: ProgressCallback) -> Opened {
        let from = self.0.run.clone();
        let target = self.0.with_new_name();
        let Locked::Here(permit) = target.lock().await else {
            return Opened::Elsewhere(RunInOtherTab(target));
        };
        let Target { run, storage, .. } = target.clone();
        let begun = Opening::copy(&target.storage, &from, storage, run, Box::new(permit));
        target.finish(begun, on_progress).await
    }

    /// Opens what the other tab has saved in memory only.
    pub async fn view(self, on_progress: ProgressCallback) -> Opened {
        let begun = Opening::view(&self.0.storage, &self.0.run);
        Target { last: true, ..self.0 }.finish(begun, on_progress).await
    }
}

impl UnreadableRun {
    #[must_use]
    pub fn run(&self) -> &RunId {
        &self.target.run
    }

    #[must_use]
    pub fn why(&self) -> &Unreadable {
        &self.why
    }

    /// Opens a new run that begins with the disks of this one, which stays as it is.
    pub async fn start_from_disks(self, on_progress: ProgressCallback) -> Opened {
        let disks = saved_run::read_cells(&self.target.storage, &self.target.run);
        let target = self.target.with_new_name();
        let Locked::Here(permit) = target.lock().await else {
            return Opened::Elsewhere(RunInOtherTab(target));
        };
        let Target { run, storage, setup, .. } = target.clone();
        let begun = Opening::from_disks(&disks, setup, storage, run, Box::new(permit));
        target.finish(begun.map(Progress::Open), on_progress).await
    }
}

/// Saves a session that has opened; with `last`, a later visit begins with it.
fn ready(mut session: PageSession, mut storage: WebStorage, last: bool) -> Opened {
    session.save();
    if let Some(run) = session.run().filter(|_| last) {
        remember(&mut storage, run);
    }
    rescue::watch(session.record_text());
    Opened::Ready(Box::new(session))
}

/// Makes a run the one that a later visit begins with, and this tab when it comes here again.
pub(super) fn remember(storage: &mut WebStorage, run: &RunId) {
    run::remember(storage, run);
    if let Some(history) = history() {
        // Where it is not allowed, the page begins with the last run of any tab.
        let _ = history.replace_state(&run.to_string().into(), "");
    }
}

/// The run in this entry of the tab's history, which a reload and the Back button return to.
#[must_use]
pub fn last_here() -> Option<RunId> {
    RunId::new(&history()?.state().ok()?.as_string()?)
}

fn history() -> Option<History> {
    web_sys::window()?.history().ok()
}

fn in_memory(setup: Setup, why: MemoryOnlyReason) -> Opened {
    match PageSession::in_memory(setup, why) {
        Ok(session) => {
            rescue::watch(session.record_text());
            Opened::Ready(Box::new(session))
        }
        Err(error) => Opened::Impossible(error),
    }
}

pub(super) fn new_run() -> RunId {
    RunId::from_bits(bits())
}

/// Falls back to the time where the browser has no randomness.
fn bits() -> u64 {
    random::bits().unwrap_or_else(wait::now)
}
