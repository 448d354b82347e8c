//! The actions on a server or a message that have a button: words, key and condition of each, in one table. The inspector, the
//! context menu and the keyboard read it.

use super::keys::Command;
use raftglass_sim::{Action, MessageId, Server, Span, State, StopReason, World};
use raftglass_text::actions::{self as text, ActionText};

/// What a slow disk adds to each write.
const SLOW: Span = Span::millis(50, 150);

/// Makes the lists of buttons from a row for each action. An action that is named nowhere does not compile.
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
        /// The buttons that a server has now.
        #[must_use]
        pub fn server_buttons($it: &Server, world: &World) -> Vec<ActionButton> {
            let ($server, $runs) = ($it.id(), $it.running().is_some());
            let $connected = !world.disconnected().contains($server);
            shown(vec![$((Action::$on_server { $($server_fields)* }, $server_button)),+])
        }

        /// The buttons that a message has now.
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
    server(server, it, runs, connected) {
        Timeout { server } => Group::Main.with(text::TIME_OUT).key(Command::TimeOut).enabled_if(runs && !it.paused()),
        Reload { server } => Group::Main.with(text::RELOAD).key(Command::Reload).enabled_if(runs),
        Crash { server } => Group::Main.with(text::CRASH).key(Command::CrashOrRestart).shown_if(runs),
        Restart { server } => Group::Main.with(text::RESTART).key(Command::CrashOrRestart).shown_if(!runs),
        Disconnect { server } => Group::Main.with(text::DISCONNECT).shown_if(connected),
        Connect { server } => Group::Main.with(text::CONNECT).shown_if(!connected),
        Pause { server } => Group::More.with(text::PAUSE).shown_if(!it.paused()).enabled_if(runs),
        Resume { server } => Group::More.with(text::RESUME).shown_if(it.paused()).enabled_if(runs),
        Freeze { server } => Group::More.with(text::FREEZE).shown_if(it.frozen().is_none()),
        Thaw { server } => Group::More.with(text::THAW).shown_if(it.frozen().is_some()),
        FillDisk { server } => Group::DiskFault.with(text::FILL_DISK).shown_if(!it.disk().full() && !it.disk().failing()),
        FreeDisk { server } => Group::DiskRepair.with(text::FREE_DISK).shown_if(it.disk().full() || it.disk().failing()),
        FailDisk { server } => Group::DiskFault.with(text::FAIL_DISK).enabled_if(!it.disk().failing()),
        SlowDisk { server, extra: SLOW } => Group::DiskFault.with(text::SLOW_DISK).shown_if(!is_slow(it)),
        SlowDisk { server, extra: Span::NONE } => Group::DiskRepair.with(text::QUICK_DISK).shown_if(is_slow(it)),
        Lie { server } => Group::DiskFault.with(text::LIE).shown_if(it.disk().cells_after_crash().is_none()),
        Sync { server } => Group::DiskRepair.with(text::SYNC).shown_if(it.disk().cells_after_crash().is_some()),
        Wipe { server } => Group::DiskFault.with(text::WIPE).enabled_if(!runs),
        Repair { server } => Group::DiskRepair.with(text::REPAIR).shown_if(is_corrupt(it)),
    }
    message(message, held) {
        Hold { message } => Group::Main.with(text::HOLD).key(Command::Hold).shown_if(!held),
        Release { message } => Group::Main.with(text::RELEASE).key(Command::Hold).shown_if(held),
        Duplicate { message } => Group::Main.with(text::DUPLICATE).key(Command::Duplicate),
        Drop { message } => Group::Main.with(text::DROP).key(Command::Drop),
    }
    // These take a value from a field, belong to the network, or are for scripts only.
    without_button {
        Propose, Ask, Read, Transfer, SetTimer, Turn, Cut, Heal, HealAll, Partition, SlowLink, SetCell, ReloadAll,
    }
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

/// An action, and its row of the table.
pub type ActionButton = (Action, ButtonRow);

/// An action's button: its words, group, shortcut and state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ButtonRow {
    pub text: ActionText,
    pub group: Group,
    /// The keyboard shortcut that does the same to the selection.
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

/// The section of the inspector that has the button.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Group {
    Main,
    /// Behind *More*.
    More,
    /// Behind *Disk faults*.
    DiskFault,
    /// Visible as long as the disk has a fault.
    DiskRepair,
}

impl Group {
    fn with(self, text: ActionText) -> ButtonRow {
        ButtonRow { text, group: self, key: None, enabled: true, shown: true }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_raft::ServerId;
    use raftglass_sim::Setup;
    use std::collections::BTreeSet;

    #[test]
    fn the_simulator_takes_every_button_that_is_enabled() {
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
        // All rows but that for a corrupt disk.
        assert_eq!(pressed.len(), 18, "{pressed:?}");
        assert!(pressed.contains("Crash S1") && pressed.contains("Fill disk of S1"), "{pressed:?}");
    }
}
