//! Opens the page's run: takes its lock, reads it from the browser's storage, and replays it in slices.

use super::lock::{self, Locked, TabLock, lock};
use super::random::random_bits;
use super::web_storage::{Area, WebStorage};
use super::{failed_writes, rescue, task_runs, wait};
use crate::page::common::browser::task_runs::Browser;
use gloo_timers::future::TimeoutFuture;
use raftglass_node::store::Storage as _;
use raftglass_run::saved_run::{self, Unreadable};
use raftglass_run::{
    self as run, Header, MemoryOnlyReason, OpenError, OpenResult, Opening, Progress, RunId, Session,
    StoredRun,
};
use raftglass_sim::{Micros, Setup, SetupError};
use raftglass_text as text;
use raftglass_view::learn::platform::RunNotes as _;
use raftglass_view::share::run_name::COPY_KEY;
use std::rc::Rc;
use web_sys::History;

/// An open run that is saved in the browser's storage.
pub type PageSession = Session<WebStorage>;

/// A request to open a stored run or to create a new one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    pub which: RunChoice,
    /// The cluster's setup, used if a new run is created.
    pub setup: Setup,
}

/// The selection of the run to open or create.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RunChoice {
    /// The run that was opened last if it matches, or else a new one. A field that is `None` matches any run.
    Last {
        servers: Option<u8>,
        seed: Option<u64>,
    },
    New,
    /// A new run that a script sets up. A URL that specifies servers or a seed never reopens it.
    Scripted,
    /// The run with this ID, which is created if it does not exist.
    Named(RunId),
    /// The run with this ID for an embedded cluster, created if it does not exist. A later visit to the full
    /// page never resumes it.
    Own(RunId, Area),
    /// A run that exists only in memory, for an embedded cluster without an ID.
    Memory,
}

/// The result of opening a run.
pub enum Opened {
    /// The run is open, and saved if possible. See [`Session::open_result`] and [`Session::persistence`] for
    /// details.
    Ready(Box<PageSession>),
    /// Another tab has the run open.
    Elsewhere(RunInOtherTab),
    /// The stored run cannot be read.
    Unreadable(UnreadableRun),
    /// The setup is invalid.
    Impossible(SetupError),
    /// The progress callback cancelled the operation, and nothing was changed.
    Stopped,
}

/// The run to open or create, and its storage.
#[derive(Clone, Debug)]
pub(super) struct Target {
    pub(super) run: RunId,
    pub(super) storage: WebStorage,
    /// The cluster's setup, used if a new run is created.
    pub(super) setup: Setup,
    /// Whether a later visit to the page resumes this run.
    pub(super) resumes: bool,
}

/// Whether the replay of a stored run has to stay within the event limit.
#[derive(Clone, Copy)]
enum Length {
    Limited,
    Unlimited,
}

/// A run that another tab has open. It may be copied or viewed; this tab never writes it.
#[derive(Clone, Debug)]
pub struct RunInOtherTab(pub(super) Target);

/// A stored run whose header or record (its list of actions) cannot be read, or exceeds the event limit. It is
/// left unchanged.
#[derive(Clone, Debug)]
pub struct UnreadableRun {
    target: Target,
    why: Unreadable,
    has_intact_disk: bool,
}

/// A progress callback that periodically receives the work done and the total work. It returns `false` to
/// cancel the operation.
pub type ProgressCallback = Rc<dyn Fn(u64, u64) -> bool>;

/// Number of events replayed before yielding to the browser, which takes about 10 ms.
pub(super) const EVENTS_PER_SLICE: u64 = 10_000;

/// Number of runs that are locked at once, and deleted with one listing of the storage's keys.
const DELETION_BATCH: usize = 100;

/// Number of characters that runs leave free for course progress, programs and branches: a tenth of what
/// browsers grant.
pub(super) const HEADROOM: usize = 500_000;

/// Opens or creates the requested run. Falls back to a run in memory if the storage is unavailable.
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
    let resumes = !matches!(which, RunChoice::Own(..));
    let existing = match which {
        RunChoice::Named(run) | RunChoice::Own(run, _) => Some(run),
        RunChoice::Last { servers, seed } => find_last_run(&storage, servers, seed),
        RunChoice::Scripted => {
            let run = RunId::of_script(random_bits());
            return Target { run, storage, setup, resumes }.create(&on_progress).await;
        }
        RunChoice::New | RunChoice::Memory => None,
    };
    match existing {
        Some(run) => Target { run, storage, setup, resumes }.resume(Length::Limited, on_progress).await,
        None => Target { run: new_run_id(), storage, setup, resumes }.create(&on_progress).await,
    }
}

/// Returns the run of the tab's current browser history entry. Otherwise returns the last run of any tab if
/// it matches `servers` and `seed`, or if it is unreadable, which the user has to see.
fn find_last_run(storage: &WebStorage, servers: Option<u8>, seed: Option<u64>) -> Option<RunId> {
    let header = |run: &RunId| storage.get(&run.header_key()).map(|header| Header::parse(&header));
    let is_match = |run: &RunId| match header(run) {
        None => false,
        Some(Err(_)) => true,
        Some(Ok(Header { setup, .. })) => {
            let is_constrained = servers.is_some() || seed.is_some();
            servers.is_none_or(|servers| servers == setup.servers)
                && seed.is_none_or(|seed| seed == setup.seed)
                && !(is_constrained && run.is_of_script())
        }
    };
    // A run that was opened in this tab takes precedence over the URL's parameters, unless it belongs to a
    // task that cannot be resumed.
    let can_resume =
        |run: &RunId| header(run).is_some() && (!run.is_of_task() || Browser.stored_task(run).is_some());
    last_run_of_tab().filter(can_resume).or_else(|| run::last(storage).filter(is_match))
}

impl Target {
    pub(super) async fn lock(&self) -> Locked {
        lock(&self.run, &self.storage).await
    }

    /// Creates a new run.
    async fn create(self, on_progress: &ProgressCallback) -> Opened {
        let Locked::Here(permit) = self.lock().await else { return Opened::Elsewhere(RunInOtherTab(self)) };
        if on_progress(0, 0) { self.create_locked(permit, 0) } else { Opened::Stopped }
    }

    /// Creates a new run, which may take the `freed` characters of the run that it replaces.
    pub(super) fn create_locked(self, permit: TabLock, freed: usize) -> Opened {
        let Target { run, storage, setup, resumes } = self;
        match PageSession::fresh(storage, run, setup, Box::new(permit)) {
            Ok(session) => ready(session, resumes, freed),
            Err(error) => Opened::Impossible(error),
        }
    }

    /// Opens the stored run, or creates it.
    async fn resume(self, length: Length, on_progress: ProgressCallback) -> Opened {
        let Locked::Here(permit) = self.lock().await else { return Opened::Elsewhere(RunInOtherTab(self)) };
        let Target { run, mut storage, setup, .. } = self.clone();
        if saved_run::is_remnant(&storage, &run) {
            // If this fails, the run is reported as unreadable.
            let _ = run::delete(&mut storage, &run);
        }
        let mut state = Opening::begin(storage, run, setup, Box::new(permit));
        if let (Ok(Progress::Replaying(opening)), Length::Limited) = (&state, length)
            && let Err(why) = opening.check_length()
        {
            state = Err(OpenError::Unreadable(why));
        }
        self.replay(state, on_progress).await
    }

    /// Replays the rest of the stored run, yielding to the browser periodically, and opens it.
    async fn replay(
        self,
        mut state: Result<Progress<WebStorage>, OpenError>,
        on_progress: ProgressCallback,
    ) -> Opened {
        loop {
            match state {
                Ok(Progress::Replaying(opening)) => {
                    let (done, total) = opening.progress();
                    if !on_progress(done, total) {
                        return Opened::Stopped;
                    }
                    wait::yield_now().await;
                    state = opening.advance(EVENTS_PER_SLICE);
                }
                Ok(Progress::Open(_)) if !on_progress(0, 0) => return Opened::Stopped,
                Ok(Progress::Open(session)) => return ready(session, self.resumes, 0),
                Err(OpenError::Setup(error)) => return Opened::Impossible(error),
                Err(OpenError::Unreadable(why)) => {
                    let has_intact_disk = saved_run::has_intact_disk(&self.storage, &self.run);
                    return Opened::Unreadable(UnreadableRun { target: self, why, has_intact_disk });
                }
            }
        }
    }

    /// Returns this target with a new run ID, for a copy of the run.
    pub(super) fn with_new_id(self) -> Target {
        let run = if self.run.is_of_task() { task_runs::new_task_run_id() } else { new_run_id() };
        Target { run, resumes: true, ..self }
    }
}

/// The virtual time by which fast-forwarding advances between two progress reports.
const TIME_SLICE: Micros = Micros::from_millis(2_000);

/// Fast-forwards a new run to the virtual time `at`, yielding to the browser periodically. Stops early at a
/// safety violation or when cancelled. A reopened run is left unchanged.
pub async fn fast_forward(session: &mut PageSession, at: Micros, on_progress: ProgressCallback) {
    let mut keep_going = true;
    while keep_going
        && *session.open_result() == OpenResult::New
        && session.now() < at
        && !session.has_new_violations()
    {
        session.pass(TIME_SLICE.min(at.since(session.now())));
        session.flush();
        keep_going = on_progress(session.now().0, at.0);
        wait::yield_now().await;
    }
}

/// Returns the runs in localStorage, or an empty list if it is unavailable.
#[must_use]
pub fn runs() -> Vec<StoredRun> {
    WebStorage::local().map(|storage| run::stored_runs(&storage)).unwrap_or_default()
}

/// Deletes stored runs, except those that any tab has open. Returns whether all were deleted.
pub async fn delete_runs(runs: &[RunId]) -> bool {
    let Ok(mut storage) = WebStorage::local() else { return false };
    let mut all_deleted = true;
    for batch in runs.chunks(DELETION_BATCH) {
        let (mut locked, mut permits) = (Vec::new(), Vec::new());
        for run in batch {
            if let Locked::Here(permit) = lock(run, &storage).await {
                locked.push(run.clone());
                permits.push(permit);
            }
        }
        all_deleted &= run::delete_all(&mut storage, &locked).is_ok() && locked.len() == batch.len();
    }
    all_deleted
}

/// Deletes a stored run without a request from the user, unless a tab has it open or it has branches.
pub async fn discard_run(run: RunId) {
    let Ok(mut storage) = WebStorage::local() else { return };
    // Until the lock is held, another tab may still add a branch.
    if let Locked::Here(_permit) = lock(&run, &storage).await
        && !run::has_branches(&storage, &run)
    {
        // The next cleanup tries again.
        let _ = run::delete(&mut storage, &run);
    }
}

impl RunInOtherTab {
    #[must_use]
    pub fn run(&self) -> &RunId {
        &self.0.run
    }

    /// Returns whether the other tab has released the run. Checks twice, a second apart and only while this
    /// tab is visible, so that a reload of the other tab does not count.
    pub async fn is_free(&self) -> bool {
        let poll = async || {
            TimeoutFuture::new(1_000).await;
            wait::next_frame().await;
            matches!(lock::try_lock(&self.0.run, &self.0.storage).await, Locked::Here(_))
        };
        poll().await && poll().await
    }

    /// Tries again to open the run itself, which succeeds if the other tab has released it.
    pub async fn again(self, on_progress: ProgressCallback) -> Opened {
        self.0.resume(Length::Limited, on_progress).await
    }

    /// Opens a copy of the run under a new ID, with the state that the other tab has saved so far.
    pub async fn copy(self, on_progress: ProgressCallback) -> Opened {
        let from = self.0.run.clone();
        let target = self.0.with_new_id();
        let Locked::Here(permit) = target.lock().await else {
            return Opened::Elsewhere(RunInOtherTab(target));
        };
        let Target { run, storage, .. } = target.clone();
        let opening = Opening::copy(&target.storage, &from, storage, run.clone(), Box::new(permit));
        let opened = target.replay(opening, on_progress).await;
        Browser.set_note(&run, COPY_KEY, "1");
        opened
    }

    /// Opens the state that the other tab has saved, in memory only.
    pub async fn view(self, on_progress: ProgressCallback) -> Opened {
        let opening = Opening::view(&self.0.storage, &self.0.run);
        Target { resumes: true, ..self.0 }.replay(opening, on_progress).await
    }
}

impl UnreadableRun {
    #[must_use]
    pub fn run(&self) -> &RunId {
        &self.target.run
    }

    /// Returns the reason why the run cannot be read.
    #[must_use]
    pub fn why(&self) -> &Unreadable {
        &self.why
    }

    /// Returns whether [`UnreadableRun::start_from_disks`] would recover anything.
    #[must_use]
    pub fn has_intact_disk(&self) -> bool {
        self.has_intact_disk
    }

    /// Returns the setup that a new run would have had.
    #[must_use]
    pub fn setup(&self) -> &Setup {
        &self.target.setup
    }

    /// Returns whether this is the only run that the page can open, as in a saved figure.
    #[must_use]
    pub fn is_only_run(&self) -> bool {
        !self.target.resumes
    }

    /// Opens the run although it exceeds the event limit.
    pub async fn replay_anyway(self, on_progress: ProgressCallback) -> Opened {
        self.target.resume(Length::Unlimited, on_progress).await
    }

    /// Opens a new run that starts with the disks of the unreadable run, which is kept. If that is the page's only
    /// run, it moves to a new ID, so that the next visit opens the recovered one.
    pub async fn start_from_disks(self, on_progress: ProgressCallback) -> Opened {
        let disks = saved_run::read_cells(&self.target.storage, &self.target.run);
        let takes_its_place = self.is_only_run();
        let mut target = if takes_its_place { self.target } else { self.target.with_new_id() };
        let Locked::Here(permit) = target.lock().await else {
            return Opened::Elsewhere(RunInOtherTab(target));
        };
        if takes_its_place && let Err(error) = target.move_away() {
            return in_memory(target.setup, MemoryOnlyReason::Refused(error));
        }
        let Target { run, storage, setup, .. } = target.clone();
        let opening = Opening::from_disks(&disks, setup, storage, run, Box::new(permit));
        target.replay(opening.map(Progress::Open), on_progress).await
    }
}

/// Saves a session that has just opened, in the `freed` characters or in free space. If `resumes` is set, a later visit resumes it.
fn ready(mut session: PageSession, resumes: bool, freed: usize) -> Opened {
    session.set_headroom(HEADROOM);
    session.reuse_space(freed);
    session.save();
    if let Some(run) = session.run().filter(|_| resumes) {
        remember_as_last(run);
    }
    rescue::watch(session.record_text());
    Opened::Ready(Box::new(session))
}

/// Records a run in this tab's history entry and, unless it belongs to a task, as the one that a later visit
/// resumes.
pub fn remember_as_last(run: &RunId) {
    if !task_runs::is_task_run(run) {
        let result = WebStorage::local().and_then(|mut storage| run::remember(&mut storage, run));
        failed_writes::check(result, text::RUN_DETAILS_NOT_SAVED);
    }
    if let Some(history) = history() {
        // If the browser denies this, a reload opens the last run of any tab.
        let _ = history.replace_state(&run.to_string().into(), "");
    }
}

/// Returns the ID of the run in the tab's current history entry, which a reload and the Back button return
/// to.
#[must_use]
pub fn last_run_of_tab() -> Option<RunId> {
    RunId::new(&history()?.state().ok()?.as_string()?)
}

fn history() -> Option<History> {
    web_sys::window()?.history().ok()
}

pub(super) fn in_memory(setup: Setup, why: MemoryOnlyReason) -> Opened {
    match PageSession::in_memory(setup, why) {
        Ok(session) => {
            rescue::watch(session.record_text());
            Opened::Ready(Box::new(session))
        }
        Err(error) => Opened::Impossible(error),
    }
}

pub(super) fn new_run_id() -> RunId {
    RunId::from_bits(random_bits())
}
