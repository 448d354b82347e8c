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
        pages.iter().filter(|page| **page != "cli.md").map(|page| format!("[{page}]({page})")).collect();
    let links = if links.is_empty() { String::new() } else { format!(" See {}.", links.join(" and ")) };
    let usage: String = usage.iter().map(|form| format!("raftglass {name} {form}\n")).collect();
    let arguments: String = arguments.iter().map(argument_row).collect();
    let examples: String = examples.iter().map(|example| example_block(example)).collect();
    let statuses: String =
        statuses.lines().map(|line| format!("| {} |\n", line.replacen("  ", " | ", 1))).collect();
    format!(
        "\n## raftglass {name}\n\n{about}.{links}\n\n```text\n{usage}```\n\n| Argument | Meaning |\n|---|---|\n{arguments}\n\
         | Exit status | Meaning |\n|---|---|\n{}\nExamples:\n{examples}",
        with_code_spans(&statuses)
    )
}

fn argument_row(argument: &Arg) -> String {
    let short = argument.get_short().map(|short| format!("-{short}, ")).unwrap_or_default();
    let name = argument.get_long().map_or(argument.get_id().to_string(), |long| format!("--{long}"));
    let value = argument.get_value_names().map(|names| format!(" <{}>", names[0])).unwrap_or_default();
    let help = argument.get_help().expect("every argument has help").to_string();
    format!("| `{short}{name}{value}` | {} |\n", with_code_spans(&help))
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
    for name in definitions::all().map(|definition| definition.name).into_iter().chain([""]) {
        let english = parser::help(name);
        set_language(Some(chinese::catalogue()));
        let chinese = parser::help(name);
        set_language(None);
        for line in english.lines().chain(chinese.lines()) {
            assert!(width(line) <= 100, "{line}");
        }
        for line in chinese.lines().filter(|line| line.is_ascii()) {
            assert!(line.is_empty() || line.contains("raftglass "), "not translated: {line}");
        }
    }
}
