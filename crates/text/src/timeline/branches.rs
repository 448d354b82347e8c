//! Branches (alternative histories of a run): their names, and the notices for a new branch, a switch, undo
//! and redo.

use crate::Label;
use crate::common::units::{seconds, truncated};
use crate::stage::actions::in_words;
use raftglass_sim::{Action, Micros};

/// Maximum number of characters of an action in a notice or a tooltip.
const MAX_ACTION_CHARS: usize = 80;

pub const UNDO_IT: Label = label!("Undo it");
pub const REDO_IT: Label = label!("Redo it");
/// Label of the button that undoes the action that has just started a new branch of the run.
pub const WITHDRAW: Label = label!("Undo this");
/// Label of the button that switches back to the previous branch of the run.
pub const GO_BACK: Label = label!("Go back");

/// Returns a branch's name, or `branch N` if it has none.
pub fn branch_name(name: &str, number: u32) -> String {
    if name.is_empty() { t!("branch {number}", number) } else { name.to_string() }
}

/// Returns the label of the button that opens the branches. The number in `name` may exceed `count`, because
/// branches keep their numbers when others are deleted or lost.
pub fn branches_button(name: &str, count: usize) -> String {
    t!("Branches: {count} in total, viewing {name}", count, name)
}

/// Describes when a branch of the run forks from `parent` (`None`: the start of the run), and when it ends.
pub fn leaves(parent: Option<&str>, at: Micros, end: Micros) -> String {
    match parent {
        Some(parent) => {
            t!("from {parent} at {at}, up to {end}", parent, at = seconds(at.0), end = seconds(end.0))
        }
        None => t!("from the start, up to {end}", end = seconds(end.0)),
    }
}

/// Returns the accessible name of a button that acts on a branch.
pub fn branch_button(label: Label, branch: &str) -> String {
    format!("{label} {branch}")
}

/// Returns the confirmation prompt for deleting a branch.
pub fn delete_branch(branch: &str) -> String {
    t!("Delete {branch}? The actions that only this branch has are lost.", branch)
}

/// Returns the notice that a new branch starts, and that the branch `previous` is kept.
pub fn branch_begins(branch: &str, at: Micros, previous: &str) -> String {
    t!(
        "{branch} starts at {at}. The old timeline is kept as {left}.",
        branch = capitalized(branch),
        at = seconds(at.0),
        left = previous
    )
}

pub fn branch_opened(branch: &str, at: Micros) -> String {
    t!("Switched to {branch} at {at}.", branch, at = seconds(at.0))
}

/// Returns the name of an action in a notice or a tooltip: its description, without long data or a full stop.
pub fn action_name(action: &Action) -> String {
    match action {
        Action::SetCell { server, .. } => t!("the edit of {server}’s disk", server),
        _ => truncated(in_words(action).trim_end_matches(['.', '。']), MAX_ACTION_CHARS),
    }
}

/// Returns the notice that `action` was undone, naming the branch `previous` if the old history is kept in
/// one.
pub fn undone(action: &str, previous: Option<&str>) -> String {
    let kept = previous
        .map(|previous| t!(" The old timeline is kept as {left}.", left = previous))
        .unwrap_or_default();
    t!("Undone: {action}.{kept}", action, kept)
}

pub fn redone(branch: &str) -> String {
    t!("Redone: back on {branch}.", branch)
}

/// Returns the undo button's tooltip.
pub fn undo_what(action: &str, at: Micros) -> String {
    t!("Undo: {action}, at {at}", action, at = seconds(at.0))
}

fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_action_is_named_without_its_data() {
        let server = raftglass_raft::ServerId::new(2).expect("a server");
        let data = "x".repeat(1_000);
        let edit = Action::SetCell { server, key: "state".into(), value: Some(data.clone()) };
        assert_eq!(undone(&action_name(&edit), None), "Undone: the edit of S2’s disk.");
        assert_eq!(
            action_name(&Action::Propose { server, command: data }).chars().count(),
            MAX_ACTION_CHARS + 1
        );
        assert_eq!(action_name(&Action::Crash { server }), "Crash S2");
        let client = raftglass_node::kv::ClientId(2);
        let sent = Action::AskAny { client, command: "set x 77".into() };
        assert_eq!(undone(&action_name(&sent), None), "Undone: Send “set x 77”.");
        assert_eq!(undone(&action_name(&Action::HealAll), None), "Undone: The network is healed.");
    }

    #[test]
    fn new_branch_notice_names_the_old_branch() {
        let notice = branch_begins("branch 2", Micros(1_234_567), "branch 1");
        assert_eq!(notice, "Branch 2 starts at 1.234 s. The old timeline is kept as branch 1.");
    }
}
