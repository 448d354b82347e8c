//! Texts for actions on a run: each button's label, tooltip and accessible name, and the sentence for a
//! completed action.

use crate::Label;
use crate::common::servers::server_list;
use crate::common::units::{milliseconds, percentage};
use crate::panels::network::knobs;
use raftglass_raft::ServerId;
use raftglass_script::script;
use raftglass_sim::{Action, DialValue, Span};

/// The label, tooltip and accessible name of a button that acts on a server or message, such as “Crash”.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ActionText {
    pub label: Label,
    pub tooltip: Label,
    /// The accessible name, with a `{server}` placeholder. If `None`, the name is the label followed by the
    /// server.
    name: Option<Label>,
}

impl ActionText {
    pub const fn new(label: Label, tooltip: Label) -> ActionText {
        ActionText { label, tooltip, name: None }
    }

    const fn with_name(self, name: Label) -> ActionText {
        ActionText { name: Some(name), ..self }
    }

    /// Returns the button's accessible name, such as `Crash S1`.
    pub fn name(self, server: ServerId) -> String {
        self.name.map_or_else(|| format!("{} {server}", self.label), |name| name.fill(&[&server]))
    }
}

pub const SEND: ActionText = ActionText::new(super::SEND, label!("Send the command in the field"));
pub const READ_VALUE: ActionText =
    ActionText::new(READ.label, label!("Let a client read the value, without a log entry"));
pub const READ_LOCALLY: ActionText =
    ActionText::new(READ.label, label!("Read the value from this server's own state, which may be old"))
        .with_name(label!("Read the value on {server}"));
pub const CRASH_LEADER: ActionText = ActionText::new(super::CRASH_THE_LEADER, CRASH.tooltip);
pub const PARTITION: ActionText =
    ActionText::new(super::CUT_THE_NETWORK, label!("Cut the leader off from the majority"));

// The reasons why an action is disabled.
pub const NO_LEADER: Label = label!("There is no leader now. Wait for an election.");
pub const ONE_SERVER: Label = label!("A partition needs at least two servers.");
pub const NETWORK_IS_WHOLE: Label = label!("No link is cut or slow.");
pub const NOT_RUNNING: Label = label!("This server is not running. Restart it first.");
pub const ALL_RUNNING: Label = label!("All servers are running.");
pub const STILL_RUNNING: Label = label!("This server is running. Crash it first.");
pub const SUSPENDED: Label = label!("This server is suspended. Resume it first.");
pub const NOT_LEADING: Label = label!("Only a leader can do this.");
pub const DISK_IS_FAILING: Label = label!("This disk is already failing.");
pub const NO_INTACT_ENTRY: Label = label!("This disk is damaged, or has no entry.");
pub const NOT_IN_FLIGHT: Label = label!("This message is no longer in flight.");
pub const LINK_UNCHANGED: Label = label!("This would not change the link.");
pub const FORBIDDEN: Label = label!("This challenge does not allow that action.");

pub const PROPOSE: ActionText =
    ActionText::new(label!("Send a command…"), label!("Type a command for this server"))
        .with_name(label!("Send a command to {server}"));
pub const TIME_OUT: ActionText =
    ActionText::new(label!("Time out"), label!("Make its election timeout elapse now"))
        .with_name(label!("Time out {server}"));
/// The text of [`TIME_OUT`] for a leader, whose timer is the heartbeat timer.
pub const TIME_OUT_LEADER: ActionText =
    ActionText::new(label!("Time out (heartbeat)"), label!("Make it send a heartbeat now"));
pub const CRASH: ActionText =
    ActionText::new(label!("Crash"), label!("It loses its memory and keeps its disk"));
pub const RESTART: ActionText = ActionText::new(label!("Restart"), label!("Start it from its disk"));
pub const RELOAD: ActionText = ActionText::new(
    label!("Reboot"),
    label!("Crash and restart it: it loses its memory and starts from its disk"),
);
pub const DISCONNECT: ActionText =
    ActionText::new(label!("Disconnect"), label!("Cut it off: no message reaches it or leaves it"));
pub const CONNECT: ActionText = ActionText::new(label!("Connect"), label!("Connect it to the others again"));
pub const FILL_DISK: ActionText = ActionText::new(
    label!("Fill disk"),
    label!("Leave no space on its disk: its next write fails, and it stops"),
)
.with_name(label!("Fill disk of {server}"));
pub const FREE_DISK: ActionText =
    ActionText::new(label!("Free disk"), label!("Make space on its disk again"))
        .with_name(label!("Free disk of {server}"));
pub const WIPE: ActionText = ActionText::new(
    label!("Wipe disk"),
    label!("Delete its term, vote and log. A server that forgets its vote can break Election Safety."),
)
.with_name(label!("Wipe disk of {server}"));
pub const REPAIR: ActionText = ActionText::new(
    label!("Repair disk"),
    label!("Keep its term and vote, and its log up to the first damaged entry"),
)
.with_name(label!("Repair disk of {server}"));
pub const DAMAGE: ActionText = ActionText::new(label!("Damage"), label!("Change one character of this line"));
pub const LOSE_ENTRY: ActionText = ActionText::new(
    label!("Lose last entry"),
    label!("Remove the last entry without a trace, as an old backup would"),
)
.with_name(label!("Lose last entry of {server}"));
pub const DROP: ActionText = ActionText::new(label!("Drop"), label!("Discard this message"));
pub const HOLD: ActionText =
    ActionText::new(label!("Hold"), label!("Hold this message back until you release it"));
pub const RELEASE: ActionText = ActionText::new(label!("Release"), label!("Let this message continue"));
pub const DUPLICATE: ActionText = ActionText::new(
    label!("Duplicate"),
    label!("Send a copy, which may arrive earlier, later or not at all"),
);
pub const PAUSE: ActionText =
    ActionText::new(label!("Suspend"), label!("Its timers, messages and disk writes wait until it resumes"));
pub const RESUME: ActionText =
    ActionText::new(label!("Resume"), label!("Let it run again and process everything that is pending"));
pub const FREEZE: ActionText =
    ActionText::new(label!("Freeze timers"), label!("Stop its timers, so that it never times out"))
        .with_name(label!("Freeze timers of {server}"));
pub const THAW: ActionText =
    ActionText::new(label!("Unfreeze timers"), label!("Let its timers run again from where they stopped"))
        .with_name(label!("Unfreeze timers of {server}"));
pub const SET_TIMER: ActionText =
    ActionText::new(label!("Set timer"), label!("Make its timer expire after this time"))
        .with_name(label!("Set timer of {server}"));
pub const FAIL_DISK: ActionText =
    ActionText::new(label!("Fail disk"), label!("Make its next write fail. The server then stops."))
        .with_name(label!("Fail disk of {server}"));
pub const SLOW_DISK: ActionText =
    ActionText::new(label!("Slow disk"), label!("Make each write to its disk take 50 to 150 ms longer"))
        .with_name(label!("Slow disk of {server}"));
pub const QUICK_DISK: ActionText =
    ActionText::new(label!("Normal speed"), label!("Writes to its disk take the usual time again"))
        .with_name(label!("Normal speed for the disk of {server}"));
pub const LIE: ActionText = ActionText::new(
    label!("Fake fsync"),
    label!("The disk reports writes as saved, but loses them in the next crash. Raft cannot survive this."),
)
.with_name(label!("Fake fsync on {server}"));
pub const SYNC: ActionText = ActionText::new(
    label!("Restore fsync"),
    label!("Flush all acknowledged writes to its disk, and stop faking fsync"),
)
.with_name(label!("Restore fsync on {server}"));
pub const TRANSFER: ActionText = ActionText::new(
    label!("Transfer"),
    label!("Bring the other server up to date, then let it start an election at once"),
)
.with_name(label!("Transfer the leadership of {server}"));
pub const READ: ActionText = ActionText::new(
    label!("Read"),
    label!("Read this key without a log entry: the leader first confirms that it still leads (§8)"),
)
.with_name(label!("Read from {server}"));

/// Describes an action in the words of its button, or else as a sentence.
pub fn in_words(action: &Action) -> String {
    match *action {
        Action::Propose { server, ref command } => t!("Send “{command}” to {server}", command, server),
        Action::Ask { ref command, .. } | Action::AskAny { ref command, .. } => {
            t!("Send “{command}”", command)
        }
        Action::AskRead { ref key, .. } => t!("Read “{key}”", key),
        Action::ReloadAll => t!("Reboot all servers").to_owned(),
        Action::Timeout { server } => TIME_OUT.name(server),
        Action::Crash { server } => CRASH.name(server),
        Action::Restart { server } => RESTART.name(server),
        Action::Reload { server } => RELOAD.name(server),
        Action::Disconnect { server } => DISCONNECT.name(server),
        Action::Connect { server } => CONNECT.name(server),
        Action::Wipe { server } => WIPE.name(server),
        Action::Lie { server } => LIE.name(server),
        Action::Read { server, .. } => READ.name(server),
        _ => done(action),
    }
}

/// Describes an action that was performed on the network, a disk or a timer, as a sentence for the event
/// list.
pub fn done(action: &Action) -> String {
    match action {
        Action::Cut { from, to } => t!("The link from {from} to {to} is cut.", from, to),
        Action::Heal { from, to } => t!("The link from {from} to {to} works again.", from, to),
        Action::HealAll => t!("The network is healed.").to_owned(),
        Action::Partition { groups } => {
            let mut groups: Vec<String> = groups.iter().map(|group| server_list(*group)).collect();
            if groups.len() == 1 {
                groups.push(t!("the others").to_owned());
            }
            t!("The network is partitioned: {groups}.", groups = groups.join(" | "))
        }
        Action::SlowLink { from, to, extra } => {
            t!("Messages from {from} to {to} take {time} longer.", from, to, time = format_span(*extra))
        }
        Action::Duplicate { .. } => t!("A message is duplicated.").to_owned(),
        Action::Hold { .. } => t!("A message is held back.").to_owned(),
        Action::Release { .. } => t!("The held message is released.").to_owned(),
        Action::Pause { server } => {
            t!("{server} is suspended: its timers, messages and disk writes wait.", server)
        }
        Action::Resume { server } => t!("{server} resumes.", server),
        Action::Freeze { server } => t!("{server}'s timers are frozen.", server),
        Action::Thaw { server } => t!("{server}'s timers run again.", server),
        Action::SetTimer { server, after } => {
            t!("{server}'s timer is set to run out in {time}.", server, time = milliseconds(after.0))
        }
        Action::FailDisk { server } => {
            t!("{server}'s disk fails: its current or next write reports an error.", server)
        }
        Action::Lie { server } => {
            t!("{server}'s disk reports writes as saved, but will lose them in the next crash.", server)
        }
        Action::Sync { server } => {
            t!("{server}'s disk no longer fakes fsync: its writes are durable again.", server)
        }
        Action::SlowDisk { server, extra } => {
            t!("Writes to {server}'s disk take {time} longer.", server, time = format_span(*extra))
        }
        Action::Turn { dial } => setting_changed(*dial),
        Action::Drop { .. } => t!("A message is dropped.").to_owned(),
        Action::Connect { server } => t!("{server} is connected again.", server),
        Action::SetCell { server, .. } => t!("{server}'s disk was modified externally.", server),
        Action::Wipe { server } => t!("{server}'s disk was wiped.", server),
        Action::Repair { server } => t!("{server}'s disk was repaired.", server),
        Action::FillDisk { server } => t!("{server}'s disk is full.", server),
        Action::FreeDisk { server } => t!("{server}'s disk has space again.", server),
        Action::Transfer { server, to } => t!("{server} was asked to hand over to {to}.", server, to),
        // These cause events that have their own sentences.
        Action::Propose { .. }
        | Action::Ask { .. }
        | Action::AskAny { .. }
        | Action::AskRead { .. }
        | Action::Timeout { .. }
        | Action::Crash { .. }
        | Action::Restart { .. }
        | Action::Reload { .. }
        | Action::ReloadAll
        | Action::Disconnect { .. }
        | Action::Read { .. } => t!("Done: {action}.", action = script::print_action(action)),
    }
}

/// Describes the new value of a cluster's setting.
fn setting_changed(dial: DialValue) -> String {
    let percent = |parts_per_million: u32| format!("{} %", percentage(parts_per_million.into()));
    let (setting, value) = match dial {
        DialValue::ElectionTimeout(span) => (knobs::ELECTION_TIMEOUT, format_span(span)),
        DialValue::Heartbeat(interval) => (knobs::HEARTBEAT, milliseconds(interval.0)),
        DialValue::Latency(span) => (knobs::LATENCY, format_span(span)),
        DialValue::Disk(span) => (knobs::DISK, format_span(span)),
        DialValue::Loss(rate) => (knobs::LOSS, percent(rate)),
        DialValue::Duplication(rate) => (knobs::DUPLICATION, percent(rate)),
    };
    t!("{setting} is now {value}.", setting, value)
}

fn format_span(Span { min, max }: Span) -> String {
    if min == max {
        milliseconds(min.0)
    } else {
        t!("{min} to {max}", min = milliseconds(min.0), max = milliseconds(max.0))
    }
}
