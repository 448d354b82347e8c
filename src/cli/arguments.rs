//! What the words after the program's name ask for.

use super::check::Run;
use super::exam::Order;
use super::lab::Lab;
use super::picture;
use super::search::Search;
use super::trace::Check;
use raftglass_text::cli as text;

/// What is asked for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Request {
    Help,
    Version,
    Run(Run),
    Check(Check),
    Result(CheckResult),
    Scorm(Scorm),
    Exam(Order),
    Picture(picture::Order),
    Search(Search),
    Lab(Lab),
    /// The page, at this port if one is named.
    Serve(Option<u16>),
}

/// Codes of results to check.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct CheckResult {
    /// The lesson or challenge for which they were given: its name or file.
    pub(super) what: String,
    /// One at least, or a file with them.
    pub(super) codes: Vec<String>,
    /// The file for the marks of a file, if it is named.
    pub(super) output: Option<String>,
}

/// A package for a learning platform.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Scorm {
    /// The name of a lesson or challenge, or the file of one.
    pub(super) what: String,
    /// The package's file, if it is named.
    pub(super) output: Option<String>,
}

impl Request {
    /// What is asked for, or what is wrong with how.
    pub(super) fn parse(arguments: &[String]) -> Result<Request, String> {
        let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
        // What comes after `--` is no option, whatever it looks like.
        let options = words.split(|word| *word == "--").next().unwrap_or_default();
        if options.iter().any(|word| ["-h", "--help"].contains(word)) {
            return Ok(Request::Help);
        }
        match words.as_slice() {
            [] => Err(text::HELP.trim_end().to_owned()),
            ["help", ..] => Ok(Request::Help),
            ["-V" | "--version" | "version"] => Ok(Request::Version),
            ["run", rest @ ..] => Run::parse(rest).map(Request::Run),
            ["check", rest @ ..] => Check::parse(rest).map(Request::Check),
            ["result", rest @ ..] => CheckResult::parse(rest).map(Request::Result),
            ["scorm", rest @ ..] => Scorm::parse(rest).map(Request::Scorm),
            ["exam", rest @ ..] => Order::parse(rest).map(Request::Exam),
            ["picture", rest @ ..] => picture::Order::parse(rest).map(Request::Picture),
            ["search", rest @ ..] => Search::parse(rest).map(Request::Search),
            ["lab", rest @ ..] => Lab::parse(rest).map(Request::Lab),
            ["serve"] => Ok(Request::Serve(None)),
            ["serve", port] => {
                port.parse().map(|port| Request::Serve(Some(port))).map_err(|_| text::no_port(port))
            }
            ["serve", _, more, ..] => Err(text::too_much(more)),
            [word, ..] => Err(text::no_command(word)),
        }
    }
}

impl Run {
    fn parse(words: &[&str]) -> Result<Run, String> {
        let (files, options) = files(words, &["-q", "--quiet"])?;
        let only_failures = !options.is_empty();
        if files.is_empty() { Err(text::NO_SCRIPT.to_string()) } else { Ok(Run { files, only_failures }) }
    }
}

impl Check {
    fn parse(words: &[&str]) -> Result<Check, String> {
        let (files, options) = files(words, &["--json", "--open", "--watch"])?;
        let has = |option| options.contains(&option);
        let (json, watch) = (has("--json"), has("--watch"));
        let open = watch || has("--open");
        match files.len() {
            0 => Err(text::NO_TRACE.to_string()),
            2.. if open => Err(text::ONE_TRACE.to_string()),
            _ => Ok(Check { files, json, open, watch }),
        }
    }
}

impl CheckResult {
    fn parse(words: &[&str]) -> Result<CheckResult, String> {
        let (output, rest) = match words {
            [rest @ .., "-o" | "--output", file] | ["-o" | "--output", file, rest @ ..] => {
                (Some(*file), rest)
            }
            rest => (None, rest),
        };
        match rest {
            [what, codes @ ..] if !codes.is_empty() && (output.is_none() || codes.len() == 1) => {
                Ok(CheckResult {
                    what: (*what).to_owned(),
                    codes: codes.iter().map(|code| (*code).to_owned()).collect(),
                    output: output.map(str::to_owned),
                })
            }
            _ => Err(text::NO_CODE.to_string()),
        }
    }
}

impl Scorm {
    fn parse(words: &[&str]) -> Result<Scorm, String> {
        let (what, output) = match words {
            ["-o" | "--output", file, what] | [what, "-o" | "--output", file] => (what, Some(file)),
            [what] if !what.starts_with('-') => (what, None),
            _ => return Err(text::NO_UNIT.to_string()),
        };
        Ok(Scorm { what: (*what).to_owned(), output: output.map(|file| (*file).to_owned()) })
    }
}

/// The files that are named, and those of the options that are.
fn files<'a>(words: &[&'a str], known: &[&str]) -> Result<(Vec<String>, Vec<&'a str>), String> {
    let (mut files, mut chosen, mut options) = (Vec::new(), Vec::new(), true);
    for word in words {
        match *word {
            "--" if options => options = false,
            word if options && known.contains(&word) => chosen.push(word),
            other if options && other.len() > 1 && other.starts_with('-') => {
                return Err(text::no_option(other));
            }
            file => files.push(file.to_owned()),
        }
    }
    Ok((files, chosen))
}
