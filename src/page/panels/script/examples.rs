//! The editor's example scripts, with their titles.

use raftglass_text::Label;
use raftglass_text::panels::scripts as words;

macro_rules! script {
    ($name:literal) => {
        include_str!(concat!("../../../../tests/scripts/", $name, ".raft"))
    };
}

pub const EXAMPLES: &[(Label, &str)] = &[
    (words::FIRST_ELECTION, script!("first_election")),
    (words::SPLIT_VOTE, script!("split_vote")),
    (words::LOG_COMPARISON, script!("longer_log_is_not_newer")),
    (words::FIGURE_7, script!("figure_7")),
    (words::FIGURE_8, script!("figure_8")),
    (words::FIGURE_8_BROKEN, script!("figure_8_rule_switched_off")),
    (words::MINORITY, script!("minority_leader_cannot_commit")),
    (words::DISRUPTION, script!("disruptive_server")),
    (words::OLD_READ, script!("read_of_an_old_leader")),
    (words::COUNTED_TWICE, script!("retried_command_counts_twice")),
    (words::FORGOTTEN_VOTE, script!("wiped_disk_votes_twice")),
    (words::LYING_DISK, script!("lying_disk_loses_an_acknowledged_entry")),
];
