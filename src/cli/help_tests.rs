//! Generates `docs/reference/cli.md` from the definitions of the commands, and tests the help.

use super::arguments::Subcommand;
use super::definitions::{self, Definition};
use super::lab::LabCommand;
use super::parser;
use clap::Arg;
use raftglass_text::{chinese, set_language};

const INTRODUCTION: &str = include_str!("reference_intro.txt");

fn section(definition: &Definition) -> String {
    let Definition { name, about, usage, arguments, examples, statuses, pages } = definition;
    let links: Vec<String> =
        pages.iter().filter(|page| **page != "reference/cli.md").map(|page| link(page)).collect();
    let links = if links.is_empty() { String::new() } else { format!(" See also: {}.", links.join(", ")) };
    let usage: String = usage.iter().map(|form| format!("raftglass {name} {form}\n")).collect();
    let arguments: String = arguments.iter().map(argument_item).collect();
    let examples: String = examples.iter().map(|example| example_block(example)).collect();
    let statuses: String = statuses
        .lines()
        .map(|line| format!("- {}\n", with_code_spans(&line.replacen("  ", ": ", 1))))
        .collect();
    format!(
        "\n## raftglass {name}\n\n{about}.{links}\n\n```text\n{usage}```\n\n{arguments}\n\
         Exit status:\n\n{statuses}\nExamples:\n{examples}"
    )
}

/// Returns a link to a page in `docs/`, whose file is named after its title.
fn link(page: &str) -> String {
    let (_, file) = page.split_once('/').expect("every page is in a folder");
    let title = file.trim_end_matches(".md").replace('-', " ").replace("raft", "Raft");
    let path = page.strip_prefix("reference/").map_or_else(|| format!("../{page}"), str::to_owned);
    format!("[{}{}]({path})", title[..1].to_uppercase(), &title[1..])
}

fn argument_item(argument: &Arg) -> String {
    let short = argument.get_short().map(|short| format!("-{short}, ")).unwrap_or_default();
    let name = argument.get_long().map_or(argument.get_id().to_string(), |long| format!("--{long}"));
    let value = argument.get_value_names().map(|names| format!(" <{}>", names[0])).unwrap_or_default();
    let help = argument.get_help().expect("every argument has help").to_string();
    format!("- `{short}{name}{value}`: {}\n", with_code_spans(&help))
}

/// Formats the options and settings in a help text as code.
fn with_code_spans(text: &str) -> String {
    let format = |word: &str| match word.trim_end_matches([',', ')', ':', ';']) {
        code if code.starts_with('-') || code.contains('=') => format!("`{code}`{}", &word[code.len()..]),
        _ => word.to_owned(),
    };
    text.split(' ').map(format).collect::<Vec<_>>().join(" ")
}

/// Returns a code block, with the directive that `tests/docs/examples.test.mjs` needs to run it.
fn example_block(example: &str) -> String {
    let directive = match parse_example(example) {
        Subcommand::Serve(_) => "<!-- example: serves -->\n",
        Subcommand::Check(check) if check.open => "<!-- example: serves -->\n",
        Subcommand::Search(_) if example.contains("--off") => "<!-- example: exit 1 -->\n",
        _ => "",
    };
    format!("\n{directive}```sh\n{example}\n```\n")
}

/// Parses the arguments of `raftglass` in a shell command.
fn parse_example(example: &str) -> Subcommand {
    let (_, arguments) = example.split_once("raftglass ").expect("an example runs raftglass");
    let arguments = arguments.split(['>', ')']).next().unwrap_or_default();
    let words = arguments.split('\'').enumerate().flat_map(|(index, part)| match index % 2 {
        0 => part.split_whitespace().collect(),
        _ => vec![part],
    });
    match Subcommand::parse(&words.map(str::to_owned).collect::<Vec<_>>()) {
        Ok(Subcommand::Lab(LabCommand::InvalidWithJson(error))) | Err(error) => panic!("{example}: {error}"),
        Ok(subcommand) => subcommand,
    }
}

#[test]
fn reference_is_up_to_date() {
    let sections: String = definitions::all().iter().map(section).collect();
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/reference/cli.md");
    expect_test::expect_file![file].assert_eq(&format!("{INTRODUCTION}{sections}"));
}

#[test]
fn definitions_and_examples_are_valid() {
    parser::command().debug_assert();
    let examples = definitions::all().into_iter().flat_map(|definition| definition.examples);
    for example in examples.chain(&parser::EXAMPLES) {
        parse_example(example);
    }
}

#[test]
fn help_fits_100_columns_and_is_translated() {
    // Chinese characters and punctuation take two columns.
    let width =
        |line: &str| line.chars().map(|letter| if letter < '\u{2e80}' { 1 } else { 2 }).sum::<usize>();
    let names = definitions::names().into_iter().chain([""]);
    for (name, has_web_app) in names.flat_map(|name| [(name, true), (name, false)]) {
        let english = parser::help(name, has_web_app);
        set_language(Some(chinese::catalogue()));
        let chinese = parser::help(name, has_web_app);
        set_language(None);
        for line in english.lines().chain(chinese.lines()) {
            assert!(width(line) <= 100, "{line}");
        }
        for line in chinese.lines().filter(|line| line.is_ascii()) {
            let is_code = line.contains("raftglass ") || line.starts_with("  docs/");
            assert!(line.is_empty() || is_code, "not translated: {line}");
        }
    }
}

#[test]
fn help_marks_exactly_what_needs_the_missing_web_app() {
    let mut marked = Vec::new();
    for name in [""].into_iter().chain(definitions::names()) {
        let (complete, partial) = (parser::help(name, true), parser::help(name, false));
        assert!(!complete.contains("(*)") && !complete.contains("./dev install"), "{complete}");
        assert_eq!(partial.contains("(*)\n"), partial.contains("./dev install"), "{partial}");
        let lines = partial.lines().filter(|line| line.ends_with("(*)"));
        marked.extend(
            lines.filter_map(|line| line.split_whitespace().next()).map(|word| format!("{name}:{word}")),
        );
        let (_, examples) = partial.split_once("Examples:").unwrap_or_default();
        for failing in ["raftglass serve", "raftglass scorm", "--open", "--watch"] {
            assert!(!examples.contains(failing), "{partial}");
        }
    }
    assert_eq!(
        marked.join(" "),
        ":serve :scorm serve:Serve check:--open check:--watch lab:--open scorm:Package"
    );
}
