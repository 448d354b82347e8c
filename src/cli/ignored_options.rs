//! Finds the options of a valid command line that have no effect, because another one takes precedence.
//!
//! Releases accept such command lines, so they get a warning instead of an error.

use super::definitions::{self, Definition};
use super::lab;
use super::parser::{self, Values};
use clap::builder::Resettable;
use clap::{Arg, ArgAction, Id};
use raftglass_text::cli as text;

/// Returns a message for each ignored option in the arguments that follow the program name.
pub(super) fn messages(arguments: &[String]) -> Vec<String> {
    let is_named = |definition: &Definition| arguments.first().is_some_and(|name| name == definition.name);
    let Some(definition) = definitions::all().into_iter().find(is_named) else { return Vec::new() };
    let command = parser::command().mut_subcommand(definition.name, |command| command.mut_args(keep_all));
    let matches = command.no_binary_name(true).ignore_errors(true).try_get_matches_from(arguments);
    let Some(values) = matches.as_ref().ok().and_then(|matches| matches.subcommand_matches(definition.name))
    else {
        return Vec::new();
    };
    let values = Values(values);
    let given = definition.arguments.iter().filter_map(|arg| Some((arg, arg.get_long()?)));
    let mut messages = Vec::new();
    for (arg, id) in given.filter(|(_, id)| values.has(id)) {
        if let Some(used) = overriding_option(definition.name, id, values) {
            messages.push(text::ignored_option(&format!("--{id}"), &format!("--{used}")));
        } else if takes_one_value(arg)
            && let [earlier @ .., last] = values.strings(id).as_slice()
        {
            let message = |value| text::ignored_option(&format!("--{id} {value}"), &format!("--{id} {last}"));
            messages.extend(earlier.iter().filter(|value| *value != last).map(message));
        }
    }
    messages
}

/// Makes the parser keep an option that a later one would override, with all its values.
fn keep_all(arg: Arg) -> Arg {
    let arg = arg.overrides_with(Resettable::<Id>::Reset);
    if takes_one_value(&arg) { arg.action(ArgAction::Append) } else { arg }
}

fn takes_one_value(arg: &Arg) -> bool {
    !arg.is_positional() && matches!(arg.get_action(), ArgAction::Set)
}

/// Returns the option of `command` that takes precedence over the option `id`, if there is one.
fn overriding_option(command: &str, id: &str, values: Values<'_>) -> Option<&'static str> {
    let replays_only = || values.strings("TEST").iter().all(|name| lab::is_safety(name));
    let candidates: &[&str] = match (command, id) {
        ("exam", "moodle" | "gift" | "json") => &["moodle", "gift", "json"],
        ("exam", "questions" | "versions" | "level" | "kinds" | "seed") => &["solve"],
        ("lab", _) if values.has("list") || values.has("new") => &["list", "new"],
        ("lab", "runs" | "seed" | "jobs") if replays_only() => &["replay"],
        _ => &[],
    };
    let given = candidates.iter().copied().filter(|other| values.has(other));
    given.max_by_key(|other| values.0.index_of(other)).filter(|last| *last != id)
}
