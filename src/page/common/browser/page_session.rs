//! Opens the page's run: takes its lock, reads it from the browser's storage, and replays it in slices.

use super::lock::{self, Locked, TabLock, lock};
use super::random::random_bits;
use super::web_storage::{Area, WebStorage};
use super::{rescue, task_runs, wait};
use raftglass_node::store::{Storage as _, StorageError};
use raftglass_run::saved_run::{self, Unreadable};
use raftglass_run::{
    self as run, Header, MemoryOnlyReason, OpenError, OpenResult, Opening, Progress, RunId, Session,
    StoredRun,
};
use raftglass_sim::{Micros, Setup, SetupError};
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
struct Target {
    run: RunId,
    storage: WebStorage,
    /// The cluster's setup, used if a new run is created.
    setup: Setup,
    /// Whether a later visit to the page resumes this run.
    resumes: bool,
}

/// A run that another tab has open. It may be copied or viewed; this tab never writes it.
#[derive(Clone, Debug)]
pub struct RunInOtherTab(Target);

/// A stored run whose header or record (its list of actions) cannot be read. It is left unchanged.
#[derive(Clone, Debug)]
pub struct UnreadableRun {
    target: Target,
    why: Unreadable,
}

/// A progress callback that periodically receives the work done and the total work. It returns `false` to
/// cancel the operation.
pub type ProgressCallback = Rc<dyn Fn(u64, u64) -> bool>;

/// Number of events replayed before yielding to the browser, which takes about 10 ms.
pub(super) const EVENTS_PER_SLICE: u64 = 10_000;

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
        Some(run) => Target { run, storage, setup, resumes }.resume(on_progress).await,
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
        |run: &RunId| header(run).is_some() && (!run.is_of_task() || task_runs::stored_task(run).is_some());
    last_run_of_tab().filter(can_resume).or_else(|| run::last(storage).filter(is_match))
}

/// The fate of the branches of a stored run that a new one has replaced.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReplacedBranches {
    /// The run is in the list of saved runs, under another ID.
    Kept,
    /// The run was deleted.
    Deleted,
}

/// Replaces the stored run with this ID, which this tab has just closed, with a new one. If `embedded` is
/// set, a later visit to the page does not resume it.
pub async fn replace_run(
    run: RunId,
    area: Area,
    setup: Setup,
    embedded: bool,
    on_progress: ProgressCallback,
) -> Opened {
    replace_run_and_report(run, area, setup, embedded, ReplacedBranches::Deleted, on_progress).await.0
}

/// Like [`replace_run`], but treats the branches of the stored run as `wanted`, and returns their fate if it had
/// any. They cannot be kept in sessionStorage, whose runs are not listed.
pub async fn replace_run_and_report(
    run: RunId,
    area: Area,
    setup: Setup,
    embedded: bool,
    wanted: ReplacedBranches,
    on_progress: ProgressCallback,
) -> (Opened, Option<ReplacedBranches>) {
    let mut target = match WebStorage::open(area) {
        Ok(storage) => Target { run, storage, setup, resumes: !embedded },
        Err(error) => return (in_memory(setup, MemoryOnlyReason::Refused(error)), None),
    };
    let Locked::Here(permit) = target.lock().await else {
        return (Opened::Elsewhere(RunInOtherTab(target)), None);
    };
    if !on_progress(0, 0) {
        return (Opened::Stopped, None);
    }
    match target.vacate(wanted) {
        Ok(branches) => (target.create_locked(permit), branches),
        Err(error) => (in_memory(target.setup, MemoryOnlyReason::Refused(error)), None),
    }
}

impl Target {
    async fn lock(&self) -> Locked {
        lock(&self.run, &self.storage).await
    }

    /// Deletes the stored run, after copying it to a new ID if it has branches that are to be kept. If the
    /// copy does not fit, the run is left unchanged.
    fn vacate(&mut self, wanted: ReplacedBranches) -> Result<Option<ReplacedBranches>, StorageError> {
        let branches = match (run::has_branches(&self.storage, &self.run), self.storage.area()) {
            (false, _) => None,
            (true, Area::Local) if wanted == ReplacedBranches::Kept => {
                let copy = self.clone().with_new_id().run;
                run::duplicate(&mut self.storage, &self.run, &copy)?;
                // Otherwise opening the copy would resume its task, which replaces the run again.
                task_runs::close_task(&copy);
                Some(ReplacedBranches::Kept)
            }
            (true, _) => Some(ReplacedBranches::Deleted),
        };
        run::delete(&mut self.storage, &self.run).map(|()| branches)
    }

    /// Creates a new run.
    async fn create(self, on_progress: &ProgressCallback) -> Opened {
        let Locked::Here(permit) = self.lock().await else { return Opened::Elsewhere(RunInOtherTab(self)) };
        if on_progress(0, 0) { self.create_locked(permit) } else { Opened::Stopped }
    }

    fn create_locked(self, permit: TabLock) -> Opened {
        let Target { run, storage, setup, resumes } = self;
        match PageSession::fresh(storage.clone(), run, setup, Box::new(permit)) {
            Ok(session) => ready(session, storage, resumes),
            Err(error) => Opened::Impossible(error),
        }
    }

    /// Opens the stored run, or creates it.
    async fn resume(self, on_progress: ProgressCallback) -> Opened {
        let Locked::Here(permit) = self.lock().await else { return Opened::Elsewhere(RunInOtherTab(self)) };
        let Target { run, storage, setup, .. } = self.clone();
        self.replay(Opening::begin(storage, run, setup, Box::new(permit)), on_progress).await
    }

    /// Replays the rest of the stored run, yielding to the browser periodically, and opens it.
    async fn replay(
        self,
        mut state: Result<Progress<WebStorage>, OpenError>,
        on_progress: ProgressCallback,
    ) -> Opened {
        loop {
            match state {
                Ok(Progress::Going(opening)) => {
                    let (done, total) = opening.progress();
                    if !on_progress(done, total) {
                        return Opened::Stopped;
                    }
                    wait::yield_now().await;
                    state = opening.advance(EVENTS_PER_SLICE);
                }
                Ok(Progress::Open(_)) if !on_progress(0, 0) => return Opened::Stopped,
                Ok(Progress::Open(session)) => return ready(session, self.storage, self.resumes),
                Err(OpenError::Setup(error)) => return Opened::Impossible(error),
                Err(OpenError::Unreadable(why)) => {
                    return Opened::Unreadable(UnreadableRun { target: self, why });
                }
            }
        }
    }

    /// Returns this target with a new run ID, for a copy of the run.
    fn with_new_id(self) -> Target {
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

/// Deletes a stored run. Returns `false`, without deleting it, if any tab has it open, including this one.
///
/// # Errors
/// Returns a [`StorageError`] if localStorage is unavailable or the deletion fails.
pub async fn delete_run(run: &RunId) -> Result<bool, StorageError> {
    let mut storage = WebStorage::local()?;
    match lock(run, &storage).await {
        Locked::Here(_permit) => run::delete(&mut storage, run).map(|()| true),
        Locked::Elsewhere => Ok(false),
    }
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
            wait::sleep_ms(1_000).await;
            wait::next_frame().await;
            matches!(lock::try_lock(&self.0.run, &self.0.storage).await, Locked::Here(_))
        };
        poll().await && poll().await
    }

    /// Tries again to open the run itself, which succeeds if the other tab has released it.
    pub async fn again(self, on_progress: ProgressCallback) -> Opened {
        self.0.resume(on_progress).await
    }

    /// Opens a copy of the run under a new ID, with the state that the other tab has saved so far.
    pub async fn copy(self, on_progress: ProgressCallback) -> Opened {
        let from = self.0.run.clone();
        let target = self.0.with_new_id();
        let Locked::Here(permit) = target.lock().await else {
            return Opened::Elsewhere(RunInOtherTab(target));
        };
        let Target { run, storage, .. } = target.clone();
        let opening = Opening::copy(&target.storage, &from, storage, run, Box::new(permit));
        target.replay(opening, on_progress).await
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

    /// Opens a new run that starts with the disks of the unreadable run, which is left unchanged.
    pub async fn start_from_disks(self, on_progress: ProgressCallback) -> Opened {
        let disks = saved_run::read_cells(&self.target.storage, &self.target.run);
        let target = self.target.with_new_id();
        let Locked::Here(permit) = target.lock().await else {
            return Opened::Elsewhere(RunInOtherTab(target));
        };
        let Target { run, storage, setup, .. } = target.clone();
        let opening = Opening::from_disks(&disks, setup, storage, run, Box::new(permit));
        target.replay(opening.map(Progress::Open), on_progress).await
    }
}

/// Saves a session that has just opened. If `resumes` is set, a later visit resumes it.
fn ready(mut session: PageSession, mut storage: WebStorage, resumes: bool) -> Opened {
    session.save();
    if let Some(run) = session.run().filter(|_| resumes) {
        remember_as_last(&mut storage, run);
    }
    rescue::watch(session.record_text());
    Opened::Ready(Box::new(session))
}

/// Records a run in this tab's history entry and, unless it belongs to a task, as the one that a later visit
/// resumes.
pub(super) fn remember_as_last(storage: &mut WebStorage, run: &RunId) {
    if !task_runs::is_task_run(run) {
        run::remember(storage, run);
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

fn in_memory(setup: Setup, why: MemoryOnlyReason) -> Opened {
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
