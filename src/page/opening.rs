//! Opening a run: which stored run an address or order means, and the notices about how that went.

use crate::page::browser::{
    self, Area, Opened, PageSession, ProgressCallback, Request, RunChoice, RunInOtherTab, UnreadableRun,
};
use crate::page::message::Msg;
use crate::page::message::order::Access;
use raftglass_embed::{Options, Persist};
use raftglass_node::store::StorageError;
use raftglass_raft::ServerSet;
use raftglass_run::{MemoryOnlyReason, OpenResult, Persistence, RunId};
use raftglass_sim::{Micros, Server, Setup, State, StopReason, World};
use raftglass_text::{self as text, Label};
use std::rc::Rc;
use yew::Callback;

/// The number of servers that the paper's figures have.
pub const SERVERS: u8 = 5;

/// The largest seed that is drawn: short enough to be read out.
const SEEDS: u64 = 1_000_000;

pub enum Start {
    /// A run of this browser, or a new one.
    Request(Request),
    /// A new run in the place of the one that has its name.
    Anew {
        run: RunId,
        area: Area,
        setup: Setup,
        /// Whether it belongs to an embedded frame, so that a plain visit does not resume it.
        own: bool,
    },
    /// A run that another tab had open.
    Elsewhere(RunInOtherTab, Access),
    /// A new run with the disks of one whose record cannot be read.
    Disks(UnreadableRun),
}

/// What a visit begins with. In another page's frame, where every widget of a site shares one storage, a run without
/// a name stays in memory.
pub fn first(options: &Options) -> Start {
    let setup = Setup::new(options.seed.unwrap_or_else(another_seed), options.servers.unwrap_or(SERVERS));
    let last = RunChoice::Last { servers: options.servers, seed: options.seed };
    Start::Request(Request { which: own(options).unwrap_or(last), setup })
}

/// Whether an address asks for nothing but a language and colours, and the page is no frame of another: who comes so for
/// the first time is introduced.
pub fn is_plain(options: &Options) -> bool {
    let Options { language, theme, .. } = *options;
    let whole = || web_sys::window().is_some_and(|window| window.parent().ok().flatten() == Some(window));
    *options == Options { language, theme, ..Options::default() } && whole()
}

/// What a visit begins with whose address brings a script.
pub fn scripted(options: &Options, setup: Setup) -> Start {
    Start::Request(Request { which: own(options).unwrap_or(RunChoice::Scripted), setup })
}

/// A new run, perhaps for a script. Where the page has one name for what it keeps, it takes the place of the one before.
pub fn new_run(options: &Options, setup: Setup, scripted: bool) -> Start {
    match own(options) {
        Some(RunChoice::Own(run, area)) => Start::Anew { run, area, setup, own: true },
        Some(which) => Start::Request(Request { which, setup }),
        None if scripted => Start::Request(Request { which: RunChoice::Scripted, setup }),
        None => Start::Request(Request { which: RunChoice::New, setup }),
    }
}

/// The one run of a page that the address keeps to itself: one in memory, or one with a name.
fn own(options: &Options) -> Option<RunChoice> {
    let kept = |area| Some(RunChoice::Own(options.id.clone()?, area));
    match options.persist {
        Some(Persist::Named) => kept(Area::Local),
        Some(Persist::Session) => kept(Area::Session),
        Some(Persist::None) => Some(RunChoice::Memory),
        None => options.embed.then_some(RunChoice::Memory),
    }
}

pub fn named(run: RunId, servers: u8) -> Start {
    Start::Request(Request { which: RunChoice::Named(run), setup: Setup::new(another_seed(), servers) })
}

/// The default setup.
pub fn usual(seed: u64) -> Setup {
    Setup::new(seed, SERVERS)
}

pub fn another_seed() -> u64 {
    browser::random::seed().unwrap_or_default() % SEEDS
}

/// Opens a run. A new one is taken to the place in time `at` before anybody sees it.
pub async fn open(start: Start, at: Option<Micros>, on_progress: ProgressCallback) -> Opened {
    let progress = Rc::clone(&on_progress);
    let mut opened = match start {
        Start::Request(request) => browser::open(request, on_progress).await,
        Start::Anew { run, area, setup, own } => browser::anew(run, area, setup, own, on_progress).await,
        Start::Elsewhere(elsewhere, Access::Itself) => elsewhere.again(on_progress).await,
        Start::Elsewhere(elsewhere, Access::Copy) => elsewhere.copy(on_progress).await,
        Start::Elsewhere(elsewhere, Access::View) => elsewhere.view(on_progress).await,
        Start::Disks(run) => run.start_from_disks(on_progress).await,
    };
    if let (Opened::Ready(session), Some(at)) = (&mut opened, at) {
        browser::fast_forward(session, at, progress).await;
    }
    opened
}

/// After a failed fetch: checks whether the web server has a newer version.
pub async fn find_out_why(on: &Callback<Msg>) {
    if browser::is_outdated().await {
        on.emit(Msg::Outdated);
    }
}

/// How long before the first event a visitor comes in, in virtual time: at the starting speed long enough to see the
/// timers run out, short enough for an election within two seconds.
pub const LEAD: Micros = Micros(14_000);

/// Lets the uneventful wait for the first election timeout pass, up to so long before it.
pub fn skip_the_wait(session: &mut PageSession, lead: Micros) {
    let Some(first) = session.world().next_event_at() else { return };
    let Micros(skipped) = first.since(session.now()).since(lead);
    // At a thousand times real time a nanosecond of it is a microsecond.
    session.advance(skipped as f64 / 1e6, raftglass_run::Pace::MAX_SPEED);
}

pub fn notices(session: &PageSession) -> Vec<String> {
    opening_notice(session).into_iter().chain(refused_notice(session.world())).collect()
}

fn opening_notice(session: &PageSession) -> Option<String> {
    match session.open_result() {
        OpenResult::New => None,
        OpenResult::Resumed => Some(text::RESUMED.to_string()),
        OpenResult::Changed { cells } => Some(text::resumed_changed(cells)),
        OpenResult::Copied => Some(text::COPIED.to_string()),
        OpenResult::FromDisks => Some(text::FROM_DISKS.to_string()),
        // It says so as long as it is open.
        OpenResult::Shared(_) => None,
    }
}

/// Which servers refuse what is on their disks.
fn refused_notice(world: &World) -> Option<String> {
    let corrupt = |server: &&Server| matches!(server.state(), State::Stopped(StopReason::Corrupt(_)));
    let servers: ServerSet = world.servers().filter(corrupt).map(Server::id).collect();
    (!servers.is_empty()).then(|| text::refused_disks(servers))
}

/// Why a run is not saved; `None` if it is, or was not meant to be.
pub fn keeping_notice(keeping: &Persistence) -> Option<String> {
    match keeping {
        Persistence::Saved | Persistence::Memory(MemoryOnlyReason::Asked | MemoryOnlyReason::Shared) => None,
        Persistence::Memory(MemoryOnlyReason::View) => Some(text::VIEW.to_string()),
        Persistence::Memory(MemoryOnlyReason::TakenOver) => Some(text::TAKEN_OVER.to_string()),
        Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Blocked)) => {
            Some(text::STORAGE_BLOCKED.to_string())
        }
        Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Full)) => {
            Some(text::STORAGE_FULL.to_string())
        }
        Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Failed(said))) => {
            Some(text::storage_failed(said))
        }
    }
}

/// The header's label.
pub fn keeping_words(keeping: &Persistence) -> Label {
    match keeping {
        Persistence::Saved => text::SAVED_RUN,
        Persistence::Memory(_) => text::UNSAVED_RUN,
    }
}
