//! Decides which stored run a URL or an open request refers to, opens it, and creates the notices about the
//! result.

use crate::page::common::browser::{
    self, Area, KeepReplaced, Opened, PageSession, ProgressCallback, Request, RunChoice, RunInOtherTab,
    UnreadableRun, WebStorage, course_scope, replace_run, task_runs,
};
use crate::page::common::dom::query::is_in_iframe;
use crate::page::common::message::Msg;
use crate::page::common::message::notice::Notice;
use crate::page::common::message::open_request::Access;
use raftglass_embed::{Options, Persist};
use raftglass_node::store::StorageError;
use raftglass_run::{MemoryOnlyReason, OpenResult, Persistence, RunId};
use raftglass_sim::{Micros, Setup};
use raftglass_text as text;
use raftglass_view::learn::introduction::with_single_candidate;
use raftglass_view::learn::script_start::ScriptStart;
use std::rc::Rc;
use yew::Callback;

/// The default number of servers, as in the paper's figures.
pub const DEFAULT_SERVERS: u8 = 5;

/// Exclusive upper bound for random seeds, so that they are short enough to read aloud.
const SEED_LIMIT: u64 = 1_000_000;

/// The resolved description of the run to open or create.
pub enum OpenTarget {
    /// A run that is saved in this browser, or a new one.
    Request(Request),
    /// A new run that replaces the stored run of an embedded page.
    Replace { run: RunId, area: Area, setup: Setup },
    /// The stored run of a task, which continues or, if `replace` is set, starts again with `setup`. If
    /// another tab has it open, this tab gets a run of its own.
    Task { run: RunId, setup: Setup, replace: bool },
    /// A run that another tab had open.
    OtherTab(RunInOtherTab, Access),
    /// A new run that starts with the disks of a run whose list of actions is unreadable.
    FromDisks(UnreadableRun),
    /// A stored run that exceeds the event limit.
    TooLong(UnreadableRun),
}

/// Returns the run that a visit starts with. An embedded page without an ID stays in memory, because all
/// embedded pages of a site share one storage.
pub fn for_visit(options: &Options) -> OpenTarget {
    let setup =
        Setup::new(options.seed.unwrap_or_else(random_seed), options.servers.unwrap_or(DEFAULT_SERVERS));
    let setup = if is_plain_visit(options) { with_single_candidate(setup) } else { setup };
    let Options { servers, seed, learn, .. } = *options;
    let last = || {
        // A task that was open in an earlier release continues once, and then has its own URL.
        let is_wanted = servers.is_none() && seed.is_none() && !learn && browser::last_run_of_tab().is_none();
        let task = task_runs::take_last_task().filter(|_| is_wanted);
        task.map_or(RunChoice::Last { servers, seed }, RunChoice::Named)
    };
    OpenTarget::Request(Request { which: embed_run(options).unwrap_or_else(last), setup })
}

/// Returns the user's own run: `own_run`, which this tab had open before its task, or else the last run, or
/// else a new one.
pub fn for_own_run(own_run: Option<RunId>) -> OpenTarget {
    task_runs::take_last_task();
    let which =
        own_run.filter(browser::is_stored).or_else(|| raftglass_run::last(&WebStorage::local().ok()?));
    let which = which.map_or(RunChoice::New, RunChoice::Named);
    OpenTarget::Request(Request { which, setup: default_setup(random_seed()) })
}

/// Returns whether the URL specifies at most a language and a theme, and the page is not in an iframe. Only
/// such a visit shows the introduction.
pub fn is_plain_visit(options: &Options) -> bool {
    let Options { language, theme, .. } = *options;
    *options == Options { language, theme, ..Options::default() } && !is_in_iframe()
}

/// Returns the run that a visit starts with if its URL has a script.
pub fn for_script(options: &Options, setup: Setup, script: Option<&ScriptStart>) -> OpenTarget {
    OpenTarget::Request(Request { which: embed_run(options).unwrap_or_else(|| new_run(script)), setup })
}

/// Returns the target for a new run, which `script` sets up. It takes the place of `replaced` if that is the
/// run of a task. In an embedded page with an ID, it replaces the stored run.
pub fn for_new_run(
    options: &Options,
    setup: Setup,
    script: Option<&ScriptStart>,
    replaced: Option<RunId>,
) -> OpenTarget {
    match (embed_run(options), replaced.filter(RunId::is_of_task)) {
        (Some(RunChoice::Own(run, area)), _) => OpenTarget::Replace { run, area, setup },
        (None, Some(run)) => OpenTarget::Task { run, setup, replace: true },
        (which, _) => OpenTarget::Request(Request { which: which.unwrap_or_else(|| new_run(script)), setup }),
    }
}

fn new_run(script: Option<&ScriptStart>) -> RunChoice {
    match script {
        Some(start) if start.task.is_some() => RunChoice::Named(task_runs::new_task_run_id()),
        Some(_) => RunChoice::Scripted,
        None => RunChoice::New,
    }
}

/// Returns the target for the stored run in which a task continues.
pub fn for_continued_task(options: &Options, run: RunId, setup: Setup) -> OpenTarget {
    match embed_run(options) {
        Some(which) => OpenTarget::Request(Request { which, setup }),
        None => OpenTarget::Task { run, setup, replace: false },
    }
}

/// Returns the single run of an embedded page or of a URL with `persist`, which is in memory or stored under
/// its ID. Returns `None` for an ordinary visit.
pub fn embed_run(options: &Options) -> Option<RunChoice> {
    let stored = |area| Some(RunChoice::Own(course_scope::run_id(options.id.as_ref()?), area));
    match options.persist {
        Some(Persist::Named) => stored(Area::Local),
        Some(Persist::Session) => stored(Area::Session),
        Some(Persist::None) => Some(RunChoice::Memory),
        None => options.embed.then_some(RunChoice::Memory),
    }
}

/// Returns the target for the saved run with this ID. If it does not exist, a new one with `servers` servers
/// is created.
pub fn for_saved_run(run: RunId, servers: u8) -> OpenTarget {
    OpenTarget::Request(Request { which: RunChoice::Named(run), setup: Setup::new(random_seed(), servers) })
}

pub fn default_setup(seed: u64) -> Setup {
    Setup::new(seed, DEFAULT_SERVERS)
}

pub fn random_seed() -> u64 {
    browser::random::seed().unwrap_or_default() % SEED_LIMIT
}

/// Opens a run. A new run is fast-forwarded to the virtual time `at` before it is shown. `on` receives a
/// notice if it replaces a run with the user's changes. `keep` applies to the run of an embedded page.
pub async fn open(
    target: OpenTarget,
    at: Option<Micros>,
    keep: KeepReplaced,
    on_progress: ProgressCallback,
    on: Callback<Msg>,
) -> Opened {
    let progress = Rc::clone(&on_progress);
    if keep == KeepReplaced::Always && matches!(target, OpenTarget::Request(_)) {
        // The new run has an ID of its own, so the earlier one stays where it is.
        on.emit(Msg::Notice(text::REPLACED_RUN_KEPT.into()));
    }
    let mut opened = match target {
        OpenTarget::Request(request) => browser::open(request, on_progress).await,
        OpenTarget::Replace { run, area, setup } => {
            replace_run(run, area, setup, true, keep, on_progress, &on).await
        }
        OpenTarget::Task { run, setup, replace } => open_task(run, setup, replace, on_progress, &on).await,
        OpenTarget::OtherTab(elsewhere, Access::Original) => elsewhere.again(on_progress).await,
        OpenTarget::OtherTab(elsewhere, Access::Copy) => elsewhere.copy(on_progress).await,
        OpenTarget::OtherTab(elsewhere, Access::View) => elsewhere.view(on_progress).await,
        OpenTarget::FromDisks(run) => run.start_from_disks(on_progress).await,
        OpenTarget::TooLong(run) => run.replay_anyway(on_progress).await,
    };
    if let (Opened::Ready(session), Some(at)) = (&mut opened, at) {
        browser::fast_forward(session, at, progress).await;
    }
    opened
}

async fn open_task(
    mut run: RunId,
    setup: Setup,
    replace: bool,
    on_progress: ProgressCallback,
    on: &Callback<Msg>,
) -> Opened {
    if replace {
        let keep = KeepReplaced::IfBranched;
        match replace_run(run, Area::Local, setup.clone(), false, keep, on_progress.clone(), on).await {
            Opened::Elsewhere(_) => run = task_runs::new_task_run_id(),
            opened => return opened,
        }
    }
    match browser::open(Request { which: RunChoice::Named(run), setup }, on_progress.clone()).await {
        Opened::Elsewhere(elsewhere) if elsewhere.run().is_of_task() => elsewhere.copy(on_progress).await,
        opened => opened,
    }
}

/// Checks whether the web server has a newer version of the page, and emits `Msg::Outdated` if so. Called
/// after a failed fetch.
pub async fn check_outdated(on: &Callback<Msg>) {
    if browser::is_outdated().await {
        on.emit(Msg::Outdated);
    }
}

/// Virtual time before the first event at which playback starts. At the initial speed, it is long enough to
/// see the timers expire, and short enough for an election within two seconds.
pub const LEAD_TIME: Micros = Micros(14_000);

/// Skips the idle time at the start of a run, up to `lead` before the next event.
pub fn skip_idle_time(session: &mut PageSession, lead: Micros) {
    let Some(first) = session.world().next_event_at() else { return };
    let Micros(skipped) = first.since(session.now()).since(lead);
    // At 1000 times real time, a nanosecond of real time is a microsecond of virtual time.
    session.advance(skipped as f64 / 1e6, raftglass_run::Pace::MAX_SPEED);
}

/// Returns the notice about how a run was opened, if any.
pub fn opening_notice(session: &PageSession) -> Option<Notice> {
    match session.open_result() {
        // The narration tells that the servers have restarted.
        OpenResult::New | OpenResult::Resumed => None,
        OpenResult::Changed { cells } => Some(text::resumed_changed(cells).into()),
        // A view has the notice that it is not saved instead.
        OpenResult::Copied if session.persistence() == Persistence::Memory(MemoryOnlyReason::View) => None,
        OpenResult::Copied => Some(text::COPIED.into()),
        OpenResult::FromDisks => Some(text::FROM_DISKS.into()),
        // A shared run has a permanent banner instead.
        OpenResult::Shared(_) => None,
    }
}

/// The save status of a run for which the browser's storage has no space.
pub const STORAGE_FULL: Persistence = Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Full));

/// The save status of a run whose keys were all removed from the browser's storage.
pub const STORAGE_CLEARED: Persistence = Persistence::Memory(MemoryOnlyReason::Erased);

/// Returns the reason why a run is not saved, or `None` if it is saved or was never meant to be. A full or cleared
/// storage has a banner instead.
pub fn unsaved_notice(status: &Persistence) -> Option<Notice> {
    match status {
        Persistence::Saved
        | Persistence::Memory(
            MemoryOnlyReason::Asked
            | MemoryOnlyReason::Shared
            | MemoryOnlyReason::Erased
            | MemoryOnlyReason::Refused(StorageError::Full),
        ) => None,
        Persistence::Memory(MemoryOnlyReason::View) => Some(text::VIEW.into()),
        Persistence::Memory(MemoryOnlyReason::TakenOver) => Some(text::TAKEN_OVER.into()),
        Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Blocked)) => {
            Some(text::STORAGE_BLOCKED.into())
        }
        Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Failed(message))) => {
            Some(text::storage_failed(message).into())
        }
    }
}
