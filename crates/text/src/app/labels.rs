//! Labels of the page's main parts: header, controls, logs and the dialog for runs.

use crate::Label;
use crate::common::units::seconds;
use raftglass_raft::{Index, ServerId, Term};
use raftglass_sim::Micros;

pub const NAME: Label = label!("Raftglass");
pub const TAGLINE: Label = label!("see inside Raft");

/// Returns the line that identifies a run for reproduction: servers, seed, release `version`, and the
/// simulator's version `engine`.
pub fn about(seed: u64, servers: usize, version: &str, engine: u32) -> String {
    t!(
        "{run} · {name} version {version}, engine {engine}",
        run = run_name(seed, servers),
        name = NAME,
        version,
        engine
    )
}

/// Returns a run's display name, such as `5 servers, seed 7`.
pub fn run_name(seed: u64, servers: usize) -> String {
    let servers = if servers == 1 { t!("1 server").to_string() } else { t!("{servers} servers", servers) };
    t!("{servers}, seed {seed}", servers, seed)
}

// The parts of the page.

pub const CLUSTER: Label = label!("Cluster");
pub const MESSAGES: Label = label!("Messages in flight");
pub const LOGS: Label = label!("Logs");
/// The accessible name of the logs' scroll area.
pub const LOGS_SCROLL: Label =
    label!("Entries of all logs by index: move with the arrow keys, select with Enter");
/// Label of the button that scrolls the logs back to their newest entries.
pub const FOLLOW: Label = label!("Newest entries");
/// Heading of the key-value state beside the logs.
pub const DATA: Label = label!("Data");
pub const STATE: Label = label!("State");
pub const INSPECTOR: Label = label!("Inspector");
pub const FEED: Label = label!("What happened");
/// The accessible name of the narration line, which describes the latest decision of a server.
pub const NARRATION: Label = label!("What is happening");
pub const NOTHING_YET: Label = label!("The servers have just started. There is no leader yet.");
pub const NOTHING_LATELY: Label = label!("Nothing has changed recently.");
pub const LEGEND: Label = label!("Legend");
pub const CONTROLS: Label = label!("Controls");
pub const TIME_CONTROLS: Label = label!("Time");
pub const NOTHING_CHOSEN: Label = label!("Click a server or a message to inspect it.");
pub const FETCHING: Label = label!("Fetching…");
pub const NONE: Label = label!("none");

// The header.

/// Badge for a cluster in which a rule of the paper is off.
pub const NOT_RAFT: Label = label!("Not Raft");

/// Returns the header's status for a term with a leader.
pub fn leads(leader: ServerId, term: Term) -> String {
    t!("{leader} leads term {term}", leader, term)
}

/// Returns the header's status during an election.
pub fn election(term: Term) -> String {
    t!("Election in term {term}", term)
}

/// Returns the header's status if the latest term has no leader, but an earlier one still has.
pub fn no_leader_in(term: Term) -> String {
    t!("No leader in term {term}", term)
}

pub const NO_LEADER: Label = label!("No leader");

pub const NEW_RUN: Label = label!("New run");
pub const RUNS: Label = label!("Runs");
pub const SAVED_RUNS: Label = label!("Saved in this browser");
pub const SAVED_RUNS_ABOUT: Label =
    label!("Unchanged runs and older runs of lessons and challenges are deleted, unless they have branches.");
pub const OPEN: Label = label!("Open");
pub const DELETE: Label = label!("Delete");
/// Marks the run that is currently open, in the list of saved runs.
pub const IS_OPEN: Label = label!("open");

pub const SELECT_ALL: Label = label!("Select all");
pub const DELETE_SELECTED: Label = label!("Delete selected");

/// Formats a saved run's virtual time and its size in kB, counting each of `characters` as a byte.
pub fn stored_run(at: Micros, characters: usize) -> String {
    t!("{at}, {characters} kB", at = seconds(at.0), characters = characters.div_ceil(1000))
}

/// Describes a saved run that cannot be read, with its size in kB, counting each of `characters` as a byte.
pub fn unreadable_run(characters: usize) -> String {
    t!("cannot be read, {characters} kB", characters = characters.div_ceil(1000))
}

/// Appends the time of last use to a saved run's description.
pub fn run_used(about: &str, when: &str) -> String {
    t!("{about}, last used {when}", about, when)
}

/// Adds to a saved run's description that it has branches.
pub fn run_with_branches(about: &str) -> String {
    t!("{about}, with branches", about)
}

/// Returns the accessible name of a button that acts on a saved run.
pub fn run_button(label: Label, run: &str) -> String {
    t!("{label} the run: {run}", label, run)
}

pub const KEYS: Label = label!("Keys");
pub const KEYS_TITLE: Label = label!("Keyboard shortcuts");
pub const KEYS_ON: Label = label!("Use these shortcuts");
pub const OPEN_FULL: Label = label!("Open full page");

/// Returns the theme button's label. `dark` is whether the current theme is dark.
pub fn theme(dark: bool) -> Label {
    if dark { label!("Switch to light colours") } else { label!("Switch to dark colours") }
}

// The controls.

pub const PLAY: Label = label!("Play");
pub const PAUSE: Label = label!("Pause");
pub const STEP: Label = label!("Step to the next event");
pub const STEP_SHORT: Label = label!("Step");
pub const SPEED: Label = label!("Speed");
pub const TIME: Label = label!("Virtual time");
pub const COMMAND: Label = label!("Command");
/// The placeholder of the command field.
pub const COMMAND_HINT: Label = label!("set x 5");
pub const COMMAND_TARGET: Label = label!("Send to");
pub const THE_LEADER: Label = label!("the leader");
pub const PROPOSE: Label = label!("Send");

/// Returns the accessible name of the button that sends a client's command to `server`, or to the leader if
/// `None`.
pub fn propose_to(server: Option<ServerId>) -> String {
    server.map_or_else(|| t!("Send to the leader").to_string(), |server| t!("Send to {server}", server))
}

// The logs.

/// Summarizes a server's log for screen readers. `newest` is the command of its last entry.
pub fn log_summary(server: ServerId, last: Index, commit: Index, newest: &str) -> String {
    if last == Index::ZERO {
        return t!("{server}: no entries", server);
    }
    let entries =
        if last == Index(1) { t!("1 entry").to_string() } else { t!("{number} entries", number = last) };
    t!("{server}: {entries}, commitIndex {commit}, newest {newest}", server, entries, commit, newest)
}

/// Returns the tooltip of a log entry. `state` is `COMMITTED`, `ON_DISK`, `IN_MEMORY` or `IN_LOG`.
pub fn entry_title(index: Index, term: Term, command: &str, state: Label) -> String {
    t!("index {index}, term {term}: {command} ({state})", index, term, command, state)
}

pub const COMMITTED: Label = label!("committed");
pub const ON_DISK: Label = label!("on disk, not known to be committed");
pub const IN_MEMORY: Label = label!("in memory only");
pub const IN_LOG: Label = label!("not known to be committed");
pub const NOOP: Label = label!("no-op");

// A new run.

pub const NEW_RUN_ABOUT: Label =
    label!("A new run starts at time 0 with empty disks. The same seed gives the same run, event by event.");
pub const SERVERS: Label = label!("Servers");
pub const SEED: Label = label!("Seed");
pub const ANOTHER_SEED: Label = label!("Another seed");
pub const PRE_VOTE: Label = label!("Pre-vote: hold an election only if it can be won");
pub const CHECK_QUORUM: Label = label!("Check-quorum: a leader without a majority steps down");
pub const BEGIN: Label = label!("Start");
pub const CANCEL: Label = label!("Cancel");

/// Returns the accessible name of the button that selects a server.
pub fn inspect(server: ServerId) -> String {
    t!("Inspect {server}", server)
}

pub const TIMELINE: Label = label!("Timeline");
pub const SHARE: Label = label!("Share");
pub const SAVED_RUN: Label = label!("saved in this browser");
pub const UNSAVED_RUN: Label = label!("not saved");
