//! Synonyms for the command palette's search. They are never shown.
//!
//! A part between commas that is typed in full is a search, even if it is also a client's command or a script line.
//! Its command is listed before others that merely contain its words.

use crate::Label;
use raftglass_script::script::{Keyword, Verb};

pub const NEW_RUN: Label =
    label!("reset restart start over clear delete seed number of servers add more 3 5 7 servers");
pub const SHARE: Label = label!(
    "save download export open load import upload a file copy link url web page grade result codes csv"
);
pub const DEBUG: Label =
    label!("lab, mit lab, python, open a trace go test fails failing 6.5840 6.824 hook check log bug error");
pub const WRITE_RAFT: Label =
    label!("code program implement your own javascript editor lab tests 6.5840 6.824 exercise");
pub const EMBED: Label = label!("iframe html website course");
pub const SETTINGS: Label = label!("options preferences slow network speed delay packet time");
pub const SPEED: Label = label!("speed of the animation, slow down, speed up");
pub const PAST: Label = label!("history go back in time travel rewind");
pub const LEARN: Label = label!("get started, get help, tutorial course lessons paper");
pub const INTRODUCTION: Label = label!("tutorial help tour guide first things to try");
pub const PRACTICE: Label = label!("exam quiz test questions");
pub const PRINT: Label = label!("print sheets");
pub const FULL_SCREEN: Label = label!("zoom larger projector");
pub const KEYS: Label = label!("help hotkeys");
pub const SAFETY: Label = label!("invariants properties bugs");
pub const CHAOS: Label = label!("random faults");
pub const MANY_RUNS: Label = label!("statistics csv");
pub const CLIENTS: Label = label!("linearizable requests");
pub const DIAGRAM: Label = label!("space-time");
pub const PANELS: Label = label!("hide logs, move dock layout");
pub const ENGLISH: Label = label!("english translation");
pub const CHINESE: Label = label!("chinese translation");
pub const LOGS: Label = label!("state machine entries");

/// Returns the search synonyms of a script command, or an empty string if it has none.
pub fn for_line(word: &str) -> &'static str {
    let Some(Keyword::Action(verb)) = Keyword::of(word) else { return "" };
    match verb {
        Verb::Crash => t!("kill shut down turn off fail"),
        Verb::Restart => t!("start again recover reboot"),
        Verb::Disconnect => t!("isolate unplug offline"),
        Verb::SlowLink => t!("delay latency lag"),
        Verb::Propose => t!("write a command"),
        _ => "",
    }
}
