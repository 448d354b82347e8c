//! Builds the clap parser, with its help in the current language, and reads the values that it has parsed.

use super::definitions::{self, Definition, flag};
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command};
use raftglass_text::cli::{HELP, help as text};
use raftglass_text::panels::rules::no_number;

/// Examples in the help of `raftglass` itself.
pub(super) const EXAMPLES: [&str; 3] = ["raftglass serve", "raftglass lab --list", "raftglass help lab"];

/// Returns the parser of the whole command line.
///
/// The built-in help and version options are replaced, because their texts are always English.
pub(super) fn command() -> Command {
    let help = Command::new("help").about(text::HELP_COMMAND.as_str());
    Command::new("raftglass")
        .about(HELP.as_str())
        .override_usage("raftglass <COMMAND> [OPTIONS]")
        .help_template(template())
        .after_help(format!(
            "{}\n\n{}",
            section(&text::EXAMPLES, EXAMPLES),
            text::documentation("docs/reference/cli.md")
        ))
        .subcommand_help_heading(text::COMMANDS.as_str())
        .disable_help_flag(true)
        .disable_help_subcommand(true)
        .args_override_self(true)
        .args([help_flag(), flag("version", text::VERSION).short('V')])
        .subcommands(definitions::all().map(subcommand))
        .subcommand(help)
}

fn subcommand(definition: Definition) -> Command {
    let Definition { name, about, usage, arguments, examples, statuses, pages } = definition;
    let usage: Vec<String> = usage.iter().map(|form| format!("raftglass {name} {form}")).collect();
    let pages: Vec<String> = pages.iter().map(|page| format!("docs/{page}")).collect();
    let sections = [
        section(&text::EXAMPLES, examples.iter().copied()),
        section(&text::EXIT_STATUS, statuses.lines()),
        text::documentation(&pages.join(", ")),
    ];
    Command::new(name)
        .about(about.as_str())
        .override_usage(usage.join("\n  "))
        .help_template(template())
        .after_help(sections.join("\n\n"))
        .args(
            arguments.into_iter().chain([help_flag()]).zip(0..).map(|(arg, index)| arg.display_order(index)),
        )
}

fn help_flag() -> Arg {
    flag("help", text::HELP_OPTION).short('h')
}

fn template() -> String {
    format!("{{about}}\n\n{}:\n  {{usage}}\n\n{{all-args}}{{after-help}}", text::USAGE)
}

fn section<'a>(heading: &str, lines: impl IntoIterator<Item = &'a str>) -> String {
    lines.into_iter().fold(format!("{heading}:"), |text, line| format!("{text}\n  {line}"))
}

/// Returns the help of the subcommand `name`, or that of `raftglass` if there is no such subcommand.
pub(super) fn help(name: &str) -> String {
    let mut command = command();
    command.build();
    let help = match command.find_subcommand_mut(name).filter(|_| name != "help") {
        Some(subcommand) => subcommand.render_help(),
        None => command.render_help(),
    };
    help.to_string().trim_end().to_owned()
}

/// The parsed arguments of a subcommand, by their IDs in [`definitions`].
#[derive(Clone, Copy)]
pub(super) struct Values<'a>(pub(super) &'a ArgMatches);

impl<'a> Values<'a> {
    /// Returns whether the argument is on the command line.
    pub(super) fn has(self, id: &str) -> bool {
        self.0.value_source(id) == Some(ValueSource::CommandLine)
    }

    pub(super) fn text(self, id: &str) -> Option<&'a str> {
        self.0.get_one::<String>(id).map(String::as_str)
    }

    pub(super) fn string(self, id: &str) -> Option<String> {
        self.0.get_one(id).cloned()
    }

    pub(super) fn strings(self, id: &str) -> Vec<String> {
        self.0.get_many(id).into_iter().flatten().cloned().collect()
    }

    /// Parses the value of an option as a whole number. The error is a message for the user.
    pub(super) fn number(self, id: &str) -> Result<Option<u64>, String> {
        self.text(id).map(|word| parse_number(id, word)).transpose()
    }

    /// Returns the ID and value of each occurrence of the arguments `ids`, in command-line order.
    pub(super) fn in_order(self, ids: &[&'a str]) -> Vec<(&'a str, String)> {
        let mut found = Vec::new();
        for id in ids {
            let indices = self.0.indices_of(id).into_iter().flatten();
            found.extend(indices.zip(self.strings(id)).map(|(index, value)| (index, *id, value)));
        }
        found.sort();
        found.into_iter().map(|(_, id, value)| (id, value)).collect()
    }
}

/// Parses `word`, the value of the option `id`, as a whole number.
pub(super) fn parse_number(id: &str, word: &str) -> Result<u64, String> {
    word.parse().map_err(|_| no_number(&format!("--{id}")))
}
