//! The table of action buttons for servers and messages, with the label, shortcut and condition of each. Used
//! by the inspector, the context menu and the keyboard handler.

use crate::common::keys::Command;
use raftglass_raft::Role;
use raftglass_sim::{Action, MessageId, Server, Span, State, StopReason, World};
use raftglass_text::stage::actions::{self as text, ActionText};

/// Latency that the *slow disk* action adds to each disk write of a server.
const SLOW_DISK_LATENCY: Span = Span::millis(50, 150);

/// Generates `server_buttons` and `message_buttons` from a table with one row per button. Omitting a variant
/// of `Action` is a compile error.
macro_rules! action_buttons {
    (
        server($server:ident, $it:ident, $runs:ident, $connected:ident) {
            $($on_server:ident { $($server_fields:tt)* } => $server_button:expr,)+
        }
        message($message:ident, $held:ident) {
            $($on_message:ident { $($message_fields:tt)* } => $message_button:expr,)+
        }
        without_button { $($other:ident),+ $(,)? }
    ) => {
        /// Returns the buttons to show for a server in its current state.
        #[must_use]
        pub fn server_buttons($it: &Server, world: &World) -> Vec<ActionButton> {
            let ($server, $runs) = ($it.id(), $it.running().is_some());
            let $connected = !world.disconnected().contains($server);
            shown(vec![$((Action::$on_server { $($server_fields)* }, $server_button)),+])
        }

        /// Returns the buttons to show for a message in flight: *Release* if the user is holding it,
        /// otherwise *Hold*, and *Duplicate* and *Drop*.
        #[must_use]
        pub fn message_buttons($message: MessageId, $held: bool) -> Vec<ActionButton> {
            shown(vec![$((Action::$on_message { $($message_fields)* }, $message_button)),+])
        }

        #[allow(unreachable_patterns, reason = "an action may have several rows")]
        const _: fn(Action) = |action| match action {
            $(Action::$on_server { .. })|+ | $(Action::$on_message { .. })|+ | $(Action::$other { .. })|+ => {}
        };
    };
}

action_buttons! {
    server(server, state, runs, connected) {
        Timeout { server } => Group::Main.button(time_out_text(state)).key(Command::TimeOut).enabled_if(runs && !state.paused()),
        Reload { server } => Group::Main.button(text::RELOAD).key(Command::Reload).enabled_if(runs),
        Crash { server } => Group::Main.button(text::CRASH).key(Command::CrashOrRestart).shown_if(runs),
        Restart { server } => Group::Main.button(text::RESTART).key(Command::CrashOrRestart).shown_if(!runs),
        Disconnect { server } => Group::Main.button(text::DISCONNECT).shown_if(connected),
        Connect { server } => Group::Main.button(text::CONNECT).shown_if(!connected),
        Pause { server } => Group::More.button(text::PAUSE).shown_if(!state.paused()).enabled_if(runs),
        Resume { server } => Group::More.button(text::RESUME).shown_if(state.paused()).enabled_if(runs),
        Freeze { server } => Group::More.button(text::FREEZE).shown_if(state.frozen().is_none()),
        Thaw { server } => Group::More.button(text::THAW).shown_if(state.frozen().is_some()),
        FillDisk { server } => Group::DiskFault.button(text::FILL_DISK).shown_if(!state.disk().full() && !state.disk().failing()),
        FreeDisk { server } => Group::DiskRepair.button(text::FREE_DISK).shown_if(state.disk().full() || state.disk().failing()),
        FailDisk { server } => Group::DiskFault.button(text::FAIL_DISK).enabled_if(!state.disk().failing()),
        SlowDisk { server, extra: SLOW_DISK_LATENCY } => Group::DiskFault.button(text::SLOW_DISK).shown_if(!is_slow(state)),
        SlowDisk { server, extra: Span::NONE } => Group::DiskRepair.button(text::QUICK_DISK).shown_if(is_slow(state)),
        Lie { server } => Group::DiskFault.button(text::LIE).shown_if(state.disk().cells_after_crash().is_none()),
        Sync { server } => Group::DiskRepair.button(text::SYNC).shown_if(state.disk().cells_after_crash().is_some()),
        Wipe { server } => Group::DiskFault.button(text::WIPE).enabled_if(!runs),
        Repair { server } => Group::DiskRepair.button(text::REPAIR).shown_if(is_corrupt(state)),
    }
    message(message, held) {
        Hold { message } => Group::Main.button(text::HOLD).key(Command::Hold).shown_if(!held),
        Release { message } => Group::Main.button(text::RELEASE).key(Command::Hold).shown_if(held),
        Duplicate { message } => Group::Main.button(text::DUPLICATE).key(Command::Duplicate),
        Drop { message } => Group::Main.button(text::DROP).key(Command::Drop),
    }
    // These need a value from an input field, apply to the network, or are for scripts only.
    without_button {
        Propose, Ask, Read, Transfer, SetTimer, Turn, Cut, Heal, HealAll, Partition, SlowLink, SetCell, ReloadAll,
    }
}

fn time_out_text(server: &Server) -> ActionText {
    let leads = server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)));
    if leads { text::TIME_OUT_LEADER } else { text::TIME_OUT }
}

fn is_slow(server: &Server) -> bool {
    server.disk().extra_latency() != Span::NONE
}

fn is_corrupt(server: &Server) -> bool {
    matches!(server.state(), State::Stopped(StopReason::Corrupt(_)))
}

fn shown(mut rows: Vec<ActionButton>) -> Vec<ActionButton> {
    rows.retain(|(_, row)| row.shown);
    rows
}

/// An action and the button that triggers it.
pub type ActionButton = (Action, ButtonRow);

/// The label, group, shortcut and state of an action's button.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ButtonRow {
    pub text: ActionText,
    pub group: Group,
    /// Keyboard shortcut that applies the same action to the selected server or message.
    pub key: Option<Command>,
    pub enabled: bool,
    shown: bool,
}

impl ButtonRow {
    fn key(self, key: Command) -> ButtonRow {
        ButtonRow { key: Some(key), ..self }
    }

    fn enabled_if(self, enabled: bool) -> ButtonRow {
        ButtonRow { enabled, ..self }
    }

    fn shown_if(self, shown: bool) -> ButtonRow {
        ButtonRow { shown, ..self }
    }
}

/// The section of the inspector that contains a button.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Group {
    Main,
    /// Buttons that are collapsed under the heading *More*.
    More,
    /// Buttons that inject a disk fault, collapsed under the heading *Disk faults*.
    DiskFault,
    /// Buttons that undo a disk fault, visible as long as the disk has that fault.
    DiskRepair,
}

impl Group {
    fn button(self, text: ActionText) -> ButtonRow {
        ButtonRow { text, group: self, key: None, enabled: true, shown: true }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::common::views;
    use raftglass_raft::ServerId;
    use raftglass_sim::{Micros, Setup};
    use std::collections::BTreeSet;

    #[test]
    fn timeout_of_a_leader_is_labelled_as_a_heartbeat() {
        let mut world = World::new(Setup::new(7, 3)).expect("a world");
        world.advance_to(Micros::from_millis(1_000));
        let (leader, _) = views::leader(&world).expect("a leader");
        for server in world.servers() {
            let expected = if server.id() == leader { "Time out (heartbeat)" } else { "Time out" };
            assert_eq!(server_buttons(server, &world)[0].1.text.label.as_str(), expected);
        }
    }

    #[test]
    fn simulator_accepts_every_enabled_action() {
        let id = ServerId::new(1).expect("S1");
        let mut worlds = vec![World::new(Setup::new(1, 3)).expect("a world")];
        let mut pressed = BTreeSet::new();
        for _ in 0..3 {
            for world in std::mem::take(&mut worlds) {
                let buttons = server_buttons(world.server(id).expect("S1"), &world);
                let keys: Vec<_> = buttons.iter().filter_map(|(_, row)| row.key).collect();
                assert_eq!(keys, [Command::TimeOut, Command::Reload, Command::CrashOrRestart]);
                for (action, row) in buttons.into_iter().filter(|(_, row)| row.enabled) {
                    let mut world = world.clone();
                    let outcome = world.act(action.clone());
                    assert!(outcome.is_ok(), "{action:?}: {outcome:?}");
                    pressed.insert(row.text.name(id));
                    worlds.push(world);
                }
            }
        }
        // Every row except the one that repairs a corrupt disk.
        assert_eq!(pressed.len(), 18, "{pressed:?}");
        assert!(pressed.contains("Crash S1") && pressed.contains("Fill disk of S1"), "{pressed:?}");
    }
}
