//! Builds the clap parser, with its help in the current language, and reads the values that it has parsed.

use super::definitions::{self, Definition, flag, needs_web_app};
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches, Command};
use raftglass_text::cli::{HELP, help as text};
use raftglass_text::learn::exams::not_together;
use raftglass_text::panels::rules::no_number;

/// Examples in the help of `raftglass` itself.
pub(super) const EXAMPLES: [&str; 3] = ["raftglass serve", "raftglass lab --list", "raftglass help lab"];

/// Footnote mark on the commands and options that this build cannot run.
const MARK: &str = "(*)";

/// Returns the parser of the whole command line.
pub(super) fn command() -> Command {
    command_for(true)
}

/// Returns the parser, with the help of a build with or without the web app.
///
/// The built-in help and version options are replaced, because their texts are always English.
fn command_for(has_web_app: bool) -> Command {
    let help = Command::new("help").about(text::HELP_COMMAND.as_str()).arg(Arg::new("COMMAND"));
    let (available, lacking): (Vec<_>, Vec<_>) =
        definitions::all().into_iter().partition(|definition| has_web_app || !needs_web_app(definition.name));
    Command::new("raftglass")
        .about(HELP.as_str())
        .override_usage("raftglass <COMMAND> [OPTIONS]")
        .help_template(template())
        .after_help(
            footnote_and_examples(!has_web_app, &EXAMPLES) + &text::documentation("docs/reference/cli.md"),
        )
        .subcommand_help_heading(text::COMMANDS.as_str())
        .disable_help_flag(true)
        .disable_help_subcommand(true)
        .args_override_self(true)
        .args([help_flag(), flag("version", text::VERSION).short('V')])
        .subcommands(
            available.into_iter().chain(lacking).map(|definition| subcommand(definition, has_web_app)),
        )
        .subcommand(help)
}

fn subcommand(definition: Definition, has_web_app: bool) -> Command {
    let Definition { name, about, usage, arguments, examples, statuses, pages } = definition;
    let usage: Vec<String> = usage.iter().map(|form| format!("raftglass {name} {form}")).collect();
    let pages: Vec<String> = pages.iter().map(|page| format!("docs/{page}")).collect();
    let is_lacking = |name: &str| !has_web_app && needs_web_app(name);
    let has_marks = is_lacking(name) || arguments.iter().any(|arg| is_lacking(arg.get_id().as_str()));
    let mark = |arg: Arg| match arg.get_help().filter(|_| is_lacking(arg.get_id().as_str())) {
        Some(help) => {
            let help = format!("{help} {MARK}");
            arg.help(help)
        }
        None => arg,
    };
    let arguments = arguments.into_iter().map(mark).chain([help_flag()]);
    let sections = [
        footnote_and_examples(has_marks, examples),
        section(&text::EXIT_STATUS, statuses.lines()),
        text::documentation(&pages.join("\n")),
    ];
    Command::new(name)
        .about(if is_lacking(name) { format!("{about} {MARK}") } else { about.to_string() })
        .override_usage(usage.join("\n  "))
        .help_template(template())
        .after_help(sections.concat())
        .args(arguments.zip(0..).map(|(arg, index)| arg.display_order(index)))
}

/// Returns the section of examples. In a help text with marks, explains them and omits the examples that would fail.
fn footnote_and_examples(has_marks: bool, examples: &[&str]) -> String {
    let footnote = if has_marks { format!("{MARK} {}\n\n", text::NEEDS_WEB_APP) } else { String::new() };
    let fails = |example: &str| has_marks && example.split([' ', '-']).any(needs_web_app);
    footnote + &section(&text::EXAMPLES, examples.iter().copied().filter(|example| !fails(example)))
}

fn help_flag() -> Arg {
    flag("help", text::HELP_OPTION).short('h')
}

fn template() -> String {
    format!("{{about}}\n\n{}:\n  {{usage}}\n\n{{all-args}}{{after-help}}", text::USAGE)
}

/// Returns a heading, indented lines and an empty line, or nothing if there are no lines.
fn section<'a>(heading: &str, lines: impl IntoIterator<Item = &'a str>) -> String {
    let body: String = lines.into_iter().map(|line| format!("  {line}\n")).collect();
    if body.is_empty() { body } else { format!("{heading}:\n{body}\n") }
}

/// Returns the help of the subcommand `name`, or that of `raftglass` if there is no such subcommand.
pub(super) fn help(name: &str, has_web_app: bool) -> String {
    let mut command = command_for(has_web_app);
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

    /// Returns an error if the option `id` is combined with one of the options `others`.
    pub(super) fn check_conflicts(self, id: &str, others: &[&str]) -> Result<(), String> {
        match others.iter().find(|other| self.has(id) && self.has(other)) {
            Some(other) => Err(not_together(&format!("--{other}"), &format!("--{id}"))),
            None => Ok(()),
        }
    }

    /// Returns an error if the option `id` is combined with an argument that is not in `compatible`.
    pub(super) fn check_exclusive(self, id: &str, compatible: &[&str]) -> Result<(), String> {
        let all = self.0.ids().map(|other| other.as_str());
        let others: Vec<&str> = all.filter(|other| *other != id && !compatible.contains(other)).collect();
        self.check_conflicts(id, &others)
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
