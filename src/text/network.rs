//! Faults of the network and of clocks and disks: the tab “Network”, the stage's marks, hints about settings.

use super::servers::server_list;
use super::units::{milliseconds, thousandths};
use crate::raft::{ServerId, ServerSet};
use crate::sim::chaos::Dose;
use crate::sim::{Micros, Span};
use crate::text::Label;

/// The names of the dials, and what each does.
pub mod knobs {
    use crate::text::Label;

    pub const LATENCY: Label = label!("Latency");
    pub const JITTER: Label = label!("Jitter");
    pub const LOSS: Label = label!("Loss");
    pub const DUPLICATION: Label = label!("Duplication");
    pub const ELECTION_TIMEOUT: Label = label!("Election timeout");
    pub const ELECTION_RANGE: Label = label!("Timeout range");
    pub const HEARTBEAT: Label = label!("Heartbeat");
    pub const DISK: Label = label!("Disk time");
    pub const DISK_RANGE: Label = label!("Disk range");
    pub const ABOUT_LATENCY: Label = label!("Shortest time that a message takes from one server to another");
    pub const ABOUT_JITTER: Label =
        label!("Random delay added to each message, up to this value. Messages can overtake each other.");
    pub const ABOUT_LOSS: Label = label!("Percentage of messages that are lost");
    pub const ABOUT_DUPLICATION: Label = label!("Percentage of messages that arrive twice");
    pub const ABOUT_ELECTION_TIMEOUT: Label = label!(
        "Shortest time that a follower waits to hear from a leader before it starts an election (§5.2)"
    );
    pub const ABOUT_ELECTION_RANGE: Label = label!(
        "Random time added to each election timeout, up to this value. It makes split votes rare \
             (§5.2)."
    );
    pub const ABOUT_HEARTBEAT: Label = label!("Time between two heartbeats of a leader");
    pub const ABOUT_DISK: Label = label!("Shortest time until a write is on disk");
    pub const ABOUT_DISK_RANGE: Label = label!("Random time added to each write, up to this value");
}

// Hints about settings (§5.6).

/// The network loses everything.
pub const HINT_NOTHING_ARRIVES: Label = label!("No leader is possible: every message is lost.");

/// Votes come too late for every candidate.
#[must_use]
pub fn hint_no_election(takes: Micros, patience: Micros) -> String {
    t!(
        "No election can succeed: collecting votes takes up to {takes}, but a candidate starts over after \
         {patience} at most (§5.6).",
        takes = milliseconds(takes.0),
        patience = milliseconds(patience.0)
    )
}

/// Votes come too late for some candidates.
#[must_use]
pub fn hint_elections_repeat(takes: Micros, patience: Micros) -> String {
    t!(
        "Some elections may fail: collecting votes takes up to {takes}, but a candidate may start over \
         after {patience} (§5.6: broadcastTime ≪ electionTimeout).",
        takes = milliseconds(takes.0),
        patience = milliseconds(patience.0)
    )
}

/// Heartbeats come too late for every follower.
#[must_use]
pub fn hint_no_leader_lasts(takes: Micros, patience: Micros) -> String {
    t!(
        "No leader can last: heartbeats arrive up to {takes} apart, but every follower starts an election \
         after {patience} at most (§5.6).",
        takes = milliseconds(takes.0),
        patience = milliseconds(patience.0)
    )
}

/// Heartbeats come too late for some followers.
#[must_use]
pub fn hint_leaders_deposed(takes: Micros, patience: Micros) -> String {
    t!(
        "A healthy leader may be replaced: heartbeats arrive up to {takes} apart, but a follower may start \
         an election after {patience} (§5.6: broadcastTime ≪ electionTimeout).",
        takes = milliseconds(takes.0),
        patience = milliseconds(patience.0)
    )
}

/// Timeouts are too much alike.
#[must_use]
pub fn hint_votes_split(range: Micros, request: Micros) -> String {
    t!(
        "Votes will be split: election timeouts differ by at most {range}, but a candidate's request takes \
         up to {request} to be saved and delivered. By then, others are candidates, too (§5.2).",
        range = milliseconds(range.0),
        request = milliseconds(request.0)
    )
}

#[must_use]
pub fn hint_heartbeats_lost(loss: &str, in_a_row: u32, every: Micros) -> String {
    let missed = if in_a_row == 1 {
        t!("a heartbeat").to_string()
    } else {
        t!("{in_a_row} or more heartbeats in a row", in_a_row)
    };
    t!(
        "Healthy leaders will be replaced. {loss} of all messages are lost, so about every {every} a follower misses {missed} and starts an election (§5.2).",
        loss,
        every = roughly(every),
        missed
    )
}

/// A mean length of time, roughly.
fn roughly(length: Micros) -> String {
    let tenths = length.0 / 100_000;
    if tenths < 10 { format!("{} ms", (length.0 / 10_000).max(1) * 10) } else { format!("{} s", tenths / 10) }
}

/// Nothing is wrong with the settings.
#[must_use]
pub fn settings_are_good(heartbeats: Micros, votes: Micros, patience: Micros) -> String {
    t!(
        "A leader can last with these settings: heartbeats arrive at most {heartbeats} apart, collecting \
         votes takes at most {votes}, and a follower waits at least {patience} (§5.6).",
        heartbeats = milliseconds(heartbeats.0),
        votes = milliseconds(votes.0),
        patience = milliseconds(patience.0)
    )
}

// Groups.

/// The groups of a network, in short: `S1 S2 | S3 S4 S5`.
#[must_use]
pub fn groups_in_short(groups: impl Iterator<Item = ServerSet>) -> String {
    let named =
        |group: ServerSet| group.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(" ");
    groups.map(named).collect::<Vec<_>>().join(" | ")
}

/// The groups of a network that is in parts, for those who do not see the line between them.
#[must_use]
pub fn parted(groups: impl Iterator<Item = ServerSet>, explained: &str) -> String {
    t!("The network is partitioned: {groups}. {explained}", groups = groups_in_short(groups), explained)
}

/// Which of the groups can elect a leader and commit.
#[must_use]
pub fn groups_explained(groups: &[ServerSet], members: ServerSet) -> String {
    let majority = members.majority();
    match groups.iter().find(|group| group.len() >= majority) {
        Some(group) if groups.len() > 1 => {
            let (servers, members) = (server_list(*group), members.len());
            if group.len() == 1 {
                t!(
                    "{servers} is a majority of {members}: only it can elect a leader and commit entries.",
                    servers,
                    members
                )
            } else {
                t!(
                    "{servers} are a majority of {members}: only they can elect a leader and commit \
                     entries.",
                    servers,
                    members
                )
            }
        }
        Some(_) => t!("One group: all servers can reach each other.").to_string(),
        None => t!(
            "No group has a majority of {members}: no leader can be elected, and nothing can be committed.",
            members = members.len()
        ),
    }
}

/// The letter of a group, from A on.
#[must_use]
pub fn group_letter(place: usize) -> &'static str {
    ["A", "B", "C", "D", "E", "F", "G", "H", "I"].get(place).copied().unwrap_or("…")
}

// Links.

/// One direction of a link.
#[must_use]
pub fn way(from: ServerId, to: ServerId) -> String {
    format!("{from} → {to}")
}

/// How a direction of a link is that takes longer.
#[must_use]
pub fn slow_way(Span { min, max }: Span) -> String {
    t!("slow, {min} to {max} ms longer", min = thousandths(min.0), max = thousandths(max.0))
}

/// Nothing is wrong with it.
pub const WHOLE: Label = label!("working");
pub const CUT: Label = label!("cut");
/// An end of it is disconnected.
pub const CUT_OFF: Label = label!("a server is disconnected");

/// What a direction of a link is, in full: `S1 → S3: cut`.
#[must_use]
pub fn way_is(from: ServerId, to: ServerId, state: &str) -> String {
    format!("{}: {state}", way(from, to))
}

#[must_use]
pub fn link_title(one: ServerId, other: ServerId) -> String {
    t!("Link {one} – {other}", one, other)
}

/// A link and what its directions are, for those who do not see it.
#[must_use]
pub fn link_name(one: ServerId, other: ServerId, ways: &str) -> String {
    t!("{link}. {ways}", link = link_title(one, other), ways)
}

/// The buttons of a link.
pub mod ways {
    use crate::text::Label;

    /// Nothing gets through from now on.
    pub const CUT: Label = label!("Cut");
    /// It is whole again.
    pub const HEAL: Label = label!("Heal");
    pub const SLOW: Label = label!("Slow");
    pub const BOTH: Label = label!("Both directions");
}

/// The accessible name of a button that does something to one direction of a link.
#[must_use]
pub fn link_direction_button(label: Label, from: ServerId, to: ServerId) -> String {
    format!("{label} {}", way(from, to))
}

/// The accessible name of a button that does something to both directions of a link.
#[must_use]
pub fn link_button(label: Label, one: ServerId, other: ServerId) -> String {
    t!("{label} {one} – {other}, both directions", label, one, other)
}

// The tab.

pub const GROUPS: Label = label!("Groups");
/// The network is whole.
pub const ONE_NETWORK: Label = label!("All servers can reach each other.");
/// Links are cut or slow, but not so that there are groups.
pub const SOME_TROUBLE: Label = label!("One group, in which some links are cut or slow.");
/// What the buttons of the servers do.
pub const TAP: Label = label!("Tap servers to move them to group B, then press Partition:");
/// Parts the network as it is planned.
pub const SPLIT: Label = label!("Partition");
/// Parts the leader from all others.
pub const ISOLATE: Label = label!("Isolate the leader");
pub const HEAL_ALL: Label = label!("Heal all links");
/// The same, on the stage.
pub const HEAL_SHORT: Label = label!("Heal");

/// Between a server and the letter of its group in the plan, for those who do not see the row of buttons.
pub const IN_GROUP: Label = label!(" in group ");

/// All links in both directions.
pub const LINKS: Label = label!("Links");
/// What the table of links is.
pub const LINKS_ABOUT: Label =
    label!("Rows send, columns receive. Click a link to cut it, again to slow it down, again to restore it.");
pub const DIALS: Label = label!("Settings");
/// Brings all dials back.
pub const AS_IT_BEGAN: Label = label!("Reset");
/// Faults that come by themselves.
pub const CHAOS: Label = label!("Chaos");
pub const CHAOS_ABOUT: Label = label!("Causes random faults, all of a kind that Raft must survive.");
/// Where its chance comes from.
pub const CHAOS_SEED: Label = label!("Chaos seed");
pub const HEAL_EVERYTHING: Label = label!("Heal everything");
/// What ending all trouble means.
pub const HEAL_EVERYTHING_ABOUT: Label =
    label!("Restore all links, servers and disks, and release held messages. Settings stay as they are.");

/// How much chaos there is.
#[must_use]
pub fn dose(dose: Option<Dose>) -> &'static str {
    match dose {
        None => t!("off"),
        Some(Dose::Mild) => t!("mild"),
        Some(Dose::Rough) => t!("rough"),
        Some(Dose::Wild) => t!("wild"),
    }
}

/// What goes wrong in such a dose.
#[must_use]
pub fn dose_explained(dose: Option<Dose>) -> &'static str {
    match dose {
        None => t!("No random faults."),
        Some(Dose::Mild) => t!("Messages are lost, held and duplicated, links get slow, timers change."),
        Some(Dose::Rough) => t!("Also: servers crash, pause and are cut off, links are cut, disks get slow."),
        Some(Dose::Wild) => {
            t!("Also: partitions, full and failing disks, frozen timers, transfers. Everything at once.")
        }
    }
}

/// The accessible name of a dial: its name and unit.
#[must_use]
pub fn knob_field(name: Label, unit: &str) -> String {
    t!("{name} in {unit}", name, unit)
}

/// What was typed for a setting is not a number.
#[must_use]
pub fn not_a_number(typed: &str, unit: &str) -> String {
    t!("“{typed}” is not a number in {unit}. The setting has not changed.", typed, unit)
}

/// What was typed for a setting can be read in two ways.
#[must_use]
pub fn two_numbers(typed: &str, thousands: &str, decimal: &str) -> String {
    t!(
        "“{typed}” could mean {thousands} or {decimal}: type one of these. The setting has not changed.",
        typed,
        thousands,
        decimal
    )
}

/// What was typed for a setting is too little or too much.
#[must_use]
pub fn out_of_range(typed: &str, least: &str, most: &str) -> String {
    t!(
        "“{typed}” is out of range: this setting goes from {least} to {most}. It has not changed.",
        typed,
        least,
        most
    )
}

// The stage.

/// The button that lets lines be drawn.
pub const PARTITION: Label = label!("Partition");
pub const PARTITION_ABOUT: Label = label!(
    "Draw a line between servers, or drag a server into another group. Hold Shift to draw a line at any \
     time"
);
/// What to do now, in short.
pub const DRAW: Label = label!("Draw a line");
/// What to do now.
pub const DRAW_NOW: Label = label!("between servers, or drag a server into another group.");
