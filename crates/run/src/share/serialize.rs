//! Serializes a shared run as text, for files and links.

use super::action_lines::{self, TextFormat};
use super::builtin_scripts::Shipped;
use super::directives::{Directive, INACTIVE_BRANCH_PREFIX};
use super::shared_run::{SharedBranch, SharedRun};
use super::view_settings::View;
use raftglass_script::script;
use raftglass_sim::Place;
use std::fmt::Write;

/// Version of the file and link formats.
pub(super) const VERSION: u64 = 1;

const FILE_HEADER: &str = "// A run of Raftglass: open this file on its page, or read it. After the set-up, a line is what was done.";

/// Serializes a run in the file format: a script that replays the active branch, with all other data in
/// comments.
#[must_use]
pub fn to_file(run: &SharedRun) -> String {
    let mut text = format!("{FILE_HEADER}\n");
    push_line(&mut text, &Directive::Run { version: VERSION });
    push_line(&mut text, &script::print_setup(&run.setup));
    write_body(run, 0, TextFormat::File, text)
}

/// Serializes a run in the compact text format that links hold.
pub(super) fn to_link_text(run: &SharedRun) -> String {
    let mut text = String::new();
    let base = run.branches.first().and_then(|branch| Shipped::best_base_for(&branch.record));
    let Some((shipped, after)) = base else { return to_plain_link_text(run) };
    let (id, hash) = (shipped.id.to_owned(), shipped.hash);
    push_line(&mut text, &Directive::Based { id, hash, engine: run.setup.engine, after });
    write_body(run, after, TextFormat::Link, text)
}

/// Serializes a run for a link, with all its actions instead of a reference to a built-in script.
pub(super) fn to_plain_link_text(run: &SharedRun) -> String {
    write_body(run, 0, TextFormat::Link, script::print_setup(&run.setup) + "\n")
}

/// Appends everything that follows the setup, omitting the first `skipped` actions of the active branch.
fn write_body(run: &SharedRun, skipped: usize, format: TextFormat, mut text: String) -> String {
    for (number, branch) in run.branches.iter().enumerate() {
        let leaves = (number > 0).then(|| best_parent(branch, &run.branches[..number]));
        let name = branch.name.clone();
        if leaves.is_some() || !name.is_empty() {
            push_line(&mut text, &Directive::Branch { leaves, name });
        }
        let from = leaves.map_or(skipped, |(_, after)| after);
        let prefix = if format == TextFormat::File && number > 0 { INACTIVE_BRANCH_PREFIX } else { "" };
        write_actions(branch, from, format, prefix, &mut text);
        push_line(&mut text, &Directive::Ends { place: branch.end, digest: branch.digest });
        if !branch.checks.is_empty() {
            push_line(&mut text, &Directive::Checks(branch.checks.clone()));
        }
    }
    if let Some(place) = run.shown {
        push_line(&mut text, &Directive::Shows(place));
    }
    if run.view != View::default() {
        push_line(&mut text, &Directive::View(run.view.clone()));
    }
    text
}

/// Returns the number (starting at 1) of the branch in `others` that shares the most leading actions with
/// `branch`, and the number of those actions.
fn best_parent(branch: &SharedBranch, others: &[SharedBranch]) -> (usize, usize) {
    let shared = others.iter().map(|other| branch.common_prefix_len(other));
    // Ties go to the earliest branch.
    let best = shared.enumerate().max_by_key(|(number, count)| (*count, usize::MAX - number));
    best.map_or((1, 0), |(number, count)| (number + 1, count))
}

fn write_actions(branch: &SharedBranch, from: usize, format: TextFormat, prefix: &str, text: &mut String) {
    let actions = branch.record.actions();
    let previous = from.checked_sub(1).and_then(|last| actions.get(last));
    let mut previous = previous.map_or(Place::default(), |placed| placed.place());
    for placed in actions.iter_from(from) {
        push_line(text, &format_args!("{prefix}{}", action_lines::print(format, placed, previous)));
        previous = placed.place();
    }
}

fn push_line(text: &mut String, content: &impl std::fmt::Display) {
    // Writing into a String cannot fail.
    let _ = writeln!(text, "{content}");
}
