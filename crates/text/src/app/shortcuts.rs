//! The descriptions in the list of keyboard shortcuts.

use crate::Label;
pub const KEY_PLAY: Label = label!("play or pause");
pub const KEY_STEP: Label = label!("go to the next important event");
pub const KEY_FASTER: Label = label!("faster");
pub const KEY_SLOWER: Label = label!("slower");
pub const KEY_SERVER: Label = label!("show a server's details");
pub const KEY_CHOOSE: Label = label!("in a lesson, a question or the rules: choose an answer");
pub const KEY_CONTINUE: Label = label!("in a task: press the highlighted button");
pub const KEY_LEADER: Label = label!("show the leader's details");
pub const KEY_MESSAGE: Label = label!("pause, and show the next message in flight");
pub const KEY_TIME_OUT: Label = label!("time out the selected server");
pub const KEY_CRASH: Label = label!("crash the selected server, or restart it");
pub const KEY_RELOAD: Label = label!("reboot the selected server");
pub const KEY_DROP: Label = label!("drop the selected message");
pub const KEY_HOLD: Label = label!("hold the selected message, or release it");
pub const KEY_DUPLICATE: Label = label!("duplicate the selected message");
pub const KEY_COMMAND: Label = label!("go to the command field");
pub const KEY_NEW_RUN: Label = label!("start a new run");
pub const KEY_HELP: Label = label!("show these keys");
pub const KEY_DESELECT: Label = label!("close a dialog, or clear the selection");
pub const KEY_BACK: Label = label!("go to the previous important event");
pub const KEY_MARK: Label = label!("go to the previous or next timeline marker");
pub const KEY_UNDO: Label = label!("undo the last action");
pub const KEY_REDO: Label = label!("redo it");
pub const KEY_STRIP: Label = label!("on the timeline: previous or next event, start, now");
pub const KEY_DECISION: Label = label!("show the previous or next decision");
