//! The editor's example scripts, with their titles.

use raftglass_text::Label;
use raftglass_text::panels::scripts as text;

macro_rules! script {
    ($name:literal) => {
        include_str!(concat!("../../../../tests/fixtures/scripts/", $name, ".raft"))
    };
}

pub const EXAMPLES: &[(Label, &str)] = &[
    (text::FIRST_ELECTION, script!("first_election")),
    (text::SPLIT_VOTE, script!("split_vote")),
    (text::LOG_COMPARISON, script!("longer_log_is_not_newer")),
    (text::FIGURE_7, script!("figure_7")),
    (text::FIGURE_8, script!("figure_8")),
    (text::FIGURE_8_BROKEN, script!("figure_8_rule_switched_off")),
    (text::MINORITY, script!("minority_leader_cannot_commit")),
    (text::DISRUPTION, script!("disruptive_server")),
    (text::OLD_READ, script!("read_of_an_old_leader")),
    (text::COUNTED_TWICE, script!("retried_command_counts_twice")),
    (text::FORGOTTEN_VOTE, script!("wiped_disk_votes_twice")),
    (text::LYING_DISK, script!("lying_disk_loses_an_acknowledged_entry")),
];
