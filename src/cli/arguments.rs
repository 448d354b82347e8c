//! Parses the command line into a subcommand and its arguments.

use super::check::CheckArgs;
use super::exam::ExamArgs;
use super::lab::LabCommand;
use super::parser::{self, Values};
use super::run_script::RunArgs;
use super::search::SearchArgs;
use super::storyboard::StoryboardArgs;
use super::{definitions, picture, usage_errors};
use clap::{Arg, ArgMatches};
use clap_complete::Shell;
use raftglass_text::cli as text;

/// A subcommand with its parsed arguments.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Subcommand {
    /// Print the help of the subcommand with this name, or else the general help.
    Help(String),
    /// The command line has no subcommand.
    Missing,
    Version,
    Run(RunArgs),
    Check(CheckArgs),
    Result(ResultArgs),
    Scorm(ScormArgs),
    Exam(ExamArgs),
    Picture(picture::PictureArgs),
    Storyboard(StoryboardArgs),
    Search(SearchArgs),
    Lab(LabCommand),
    /// Serve the page, on the given port if there is one.
    Serve(Option<u16>),
    Completions(Shell),
}

/// Arguments of `raftglass result`, which verifies students' result codes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ResultArgs {
    /// Name or file of the lesson or challenge that the students' result codes belong to.
    pub(super) target: String,
    /// One or more result codes, or the name of a CSV file that contains them.
    pub(super) codes: Vec<String>,
    /// Heading or number of each column with the students' codes (`--column`).
    pub(super) columns: Vec<String>,
    /// Number of the header's row, or 0 for none (`--header`).
    pub(super) header: Option<usize>,
    /// Whether codes that were created with another key are graded too (`--current-key`).
    pub(super) current_key: bool,
    /// File to write the graded table to (`--output`).
    pub(super) output: Option<String>,
}

/// Arguments of `raftglass scorm`, which packages a lesson for a learning platform.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ScormArgs {
    /// Name or file of the lesson or challenge to package.
    pub(super) target: String,
    /// File to write the package to (`--output`).
    pub(super) output: Option<String>,
    /// Whether a student's first result counts instead of the best one (`--first-result`).
    pub(super) first_result: bool,
}

impl Subcommand {
    /// Parses the arguments that follow the program name. The error is a message for the user.
    pub(super) fn parse(arguments: &[String]) -> Result<Subcommand, String> {
        let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
        // Arguments after `--` are never options.
        let options = words.split(|word| *word == "--").next().unwrap_or_default();
        // A request for help takes precedence over any error in the other arguments.
        let is_help = |word: &&str| ["-h", "--help"].contains(word);
        if words.first() == Some(&"help") || options.iter().any(is_help) {
            let topic = options.iter().find(|word| **word != "help" && !is_help(word));
            let topic = topic
                .copied()
                .filter(|word| !word.starts_with('-') && *word != "version")
                .unwrap_or_default();
            if words.first() == Some(&"help") && !topic.is_empty() && !definitions::names().contains(&topic) {
                return Err(usage_errors::unknown_command(topic, None));
            }
            return Ok(Subcommand::Help(topic.to_owned()));
        }
        match (words.as_slice(), Subcommand::parse_words(&words)) {
            (["version"], _) => Ok(Subcommand::Version),
            (["lab", ..], Err(error)) if options.contains(&"--json") => {
                Ok(Subcommand::Lab(LabCommand::InvalidWithJson(error)))
            }
            (_, parsed) => parsed,
        }
    }

    /// Returns `false` if the subcommand only prints help or a usage error.
    pub(super) fn uses_options(&self) -> bool {
        !matches!(self, Subcommand::Help(_) | Subcommand::Lab(LabCommand::InvalidWithJson(_)))
    }

    fn parse_words(words: &[&str]) -> Result<Subcommand, String> {
        let mut command = parser::command().no_binary_name(true);
        let name = words.first().copied().filter(|name| command.find_subcommand(name).is_some());
        // These commands accept file names and codes that start with a hyphen, even without `--`.
        if let Some(name @ ("result" | "scorm")) = name
            && words.iter().any(|word| is_hyphenated_operand(word))
        {
            let allow = |arg: Arg| if arg.is_positional() { arg.allow_hyphen_values(true) } else { arg };
            command = command.mut_subcommand(name, |subcommand| subcommand.mut_args(allow));
        }
        let error = match command.clone().try_get_matches_from(words) {
            Ok(matches) => return Subcommand::from_matches(&matches),
            Err(error) => error,
        };
        // The arguments before the error take precedence: the mistake in `lab python3 -u raft.py` is the missing `--`.
        let beginning = command.ignore_errors(true).try_get_matches_from(words).unwrap_or_default();
        if let Some(("lab", matches)) = beginning.subcommand()
            && let Some(lab) = LabCommand::parse_beginning(Values(matches), words.contains(&"--"))?
        {
            return Ok(Subcommand::Lab(lab));
        }
        Err(usage_errors::message(&error, name.unwrap_or_default()))
    }

    fn from_matches(matches: &ArgMatches) -> Result<Subcommand, String> {
        let (name, values) = match (matches.subcommand(), matches.get_flag("version")) {
            (None, true) => return Ok(Subcommand::Version),
            (None, false) => return Ok(Subcommand::Missing),
            (Some((name, _)), true) => return Err(usage_errors::unknown_argument(name, "")),
            (Some((name, matches)), false) => (name, Values(matches)),
        };
        match name {
            "run" => RunArgs::parse(values).map(Subcommand::Run),
            "check" => CheckArgs::parse(values).map(Subcommand::Check),
            "result" => ResultArgs::parse(values).map(Subcommand::Result),
            "scorm" => ScormArgs::parse(values).map(Subcommand::Scorm),
            "exam" => ExamArgs::parse(values).map(Subcommand::Exam),
            "picture" => picture::PictureArgs::parse(values).map(Subcommand::Picture),
            "storyboard" => StoryboardArgs::parse(values).map(Subcommand::Storyboard),
            "search" => SearchArgs::parse(values).map(Subcommand::Search),
            "lab" => LabCommand::parse(values).map(Subcommand::Lab),
            "serve" if values.has("port") && values.has("PORT") => Err(text::TWO_PORTS.to_string()),
            "serve" => {
                let port = values.text("port").or(values.text("PORT"));
                let port = port.map(|port| port.parse().map_err(|_| text::no_port(port)));
                port.transpose().map(Subcommand::Serve)
            }
            "completions" => {
                let shell = values.0.get_one("SHELL").copied();
                shell.map(Subcommand::Completions).ok_or_else(|| text::NO_SHELL.to_string())
            }
            other => Err(text::no_command(other)),
        }
    }
}

/// Returns whether an argument of `result` or `scorm` starts with a hyphen, but does not look like their options.
fn is_hyphenated_operand(word: &str) -> bool {
    match word.strip_prefix("--") {
        Some(rest) => rest.contains('.') && !rest.contains('='),
        None => word.starts_with('-') && word != "-o",
    }
}

impl RunArgs {
    fn parse(values: Values<'_>) -> Result<RunArgs, String> {
        let (files, only_failures) = (values.strings("FILE"), values.has("quiet"));
        if files.is_empty() { Err(text::NO_SCRIPT.to_string()) } else { Ok(RunArgs { files, only_failures }) }
    }
}

impl CheckArgs {
    fn parse(values: Values<'_>) -> Result<CheckArgs, String> {
        let (files, json, watch) = (values.strings("FILE"), values.has("json"), values.has("watch"));
        let open = watch || values.has("open");
        match files.len() {
            0 => Err(text::NO_TRACE.to_string()),
            2.. if open => Err(text::ONE_TRACE.to_string()),
            _ => Ok(CheckArgs { files, json, open, watch }),
        }
    }
}

impl ResultArgs {
    fn parse(values: Values<'_>) -> Result<ResultArgs, String> {
        let (codes, output) =
            ([values.strings("FILE"), values.strings("CODE")].concat(), values.string("output"));
        let header = values.text("header").map(str::parse).transpose();
        let header = header.map_err(|_| text::INVALID_HEADER.to_string())?;
        match values.string("NAME") {
            Some(target) if !codes.is_empty() && (output.is_none() || codes.len() == 1) => Ok(ResultArgs {
                target,
                codes,
                columns: values.strings("column"),
                header,
                current_key: values.has("current-key"),
                output,
            }),
            _ => Err(text::NO_CODE.to_string()),
        }
    }
}

impl ScormArgs {
    fn parse(values: Values<'_>) -> Result<ScormArgs, String> {
        let target = values.string("NAME").ok_or_else(|| text::NO_UNIT.to_string())?;
        if values.text("output") == Some("-") {
            return Err(text::NEEDS_OUTPUT_FILE.to_string());
        }
        Ok(ScormArgs { target, output: values.string("output"), first_result: values.has("first-result") })
    }
}
