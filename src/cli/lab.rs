//! The lab's tests for a Raft in any language: its program is started for each server, and spoken to in lines of JSON.

#[cfg(not(target_arch = "wasm32"))]
mod nodes;
#[cfg(not(target_arch = "wasm32"))]
mod printed;
#[cfg(not(target_arch = "wasm32"))]
mod processes;
#[cfg(not(target_arch = "wasm32"))]
mod report;
#[cfg(not(target_arch = "wasm32"))]
mod runs;
mod skeleton;
#[cfg(not(target_arch = "wasm32"))]
mod watch;

use super::host::Host;
use super::outcome::Outcome;
use raftglass_lab::{ALL, Part, Test};
use raftglass_text::{cli, lab as words};
use skeleton::Skeleton;

/// What to do in the lab.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Lab {
    /// Name all tests.
    List,
    /// Write a program to start from.
    New(Skeleton),
    /// Run tests.
    Test(Box<Order>),
}

/// The tests to run, and on what.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Order {
    /// The places of the tests in [`PROGRESS_MAX`], in their order.
    tests: Vec<usize>,
    /// The first seed, and how many there are.
    seeds: (u64, u64),
    /// The outcome is for a program.
    json: bool,
    /// The page shows the first run that fails, or the only one.
    open: bool,
    /// The program is one for Maelstrom.
    maelstrom: bool,
    /// The program of a server, and its arguments.
    program: Vec<String>,
}

impl Lab {
    pub(super) fn parse(words: &[&str]) -> Result<Lab, String> {
        let (options, program) = match words.iter().position(|word| *word == "--") {
            Some(at) => (words.get(..at).unwrap_or_default(), words.get(at + 1..).unwrap_or_default()),
            None => (words, &[][..]),
        };
        let (mut tests, mut seeds, mut json, mut open) = (Vec::new(), (1, 1), false, false);
        let mut maelstrom = false;
        let mut options = options.iter();
        while let Some(option) = options.next() {
            match *option {
                "--list" => return Ok(Lab::List),
                "--new" => {
                    let language = options.next().copied().unwrap_or_default();
                    return Skeleton::of(language)
                        .map(Lab::New)
                        .ok_or_else(|| words::NO_LANGUAGE.to_string());
                }
                "--runs" => seeds.1 = number(option, options.next())?.max(1),
                "--seed" => seeds.0 = number(option, options.next())?,
                "--json" => json = true,
                "--open" => open = true,
                "--maelstrom" => maelstrom = true,
                other if other.starts_with('-') => return Err(cli::no_option(other)),
                name => match named(name) {
                    found if found.is_empty() => return Err(words::no_test(name)),
                    found => tests.extend(found),
                },
            }
        }
        if program.is_empty() {
            return Err(words::NO_PROGRAM.to_string());
        }
        if tests.is_empty() {
            tests = (0..ALL.len()).collect();
        }
        tests.sort_unstable();
        tests.dedup();
        let program = program.iter().map(|word| (*word).to_owned()).collect();
        Ok(Lab::Test(Box::new(Order { tests, seeds, json, open, maelstrom, program })))
    }

    pub(super) fn carry_out(self, host: &mut dyn Host) -> Outcome {
        match self {
            Lab::List => {
                for test in ALL {
                    host.say(&format!("{} {:20} {}", test.part.label(), test.name, words::about(test.name)));
                }
                Outcome::Passed
            }
            Lab::New(skeleton) => skeleton.write(host),
            #[cfg(not(target_arch = "wasm32"))]
            Lab::Test(order) if order.maelstrom => nodes::run(&order, host),
            #[cfg(not(target_arch = "wasm32"))]
            Lab::Test(order) => report::run(&order, host),
            #[cfg(target_arch = "wasm32")]
            Lab::Test(_) => {
                host.complain(&words::NO_PROCESSES);
                Outcome::Mistaken
            }
        }
    }
}

/// The places of the tests that a word means: one by its name, or those of a part.
fn named(word: &str) -> Vec<usize> {
    let plain = |word: &str| -> String {
        word.chars().filter(char::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase()).collect()
    };
    let word = plain(word);
    let part = match word.as_str() {
        "elections" | "2a" | "3a" => Some(Part::Elections),
        "agreement" | "2b" | "3b" => Some(Part::Agreement),
        "persistence" | "2c" | "3c" => Some(Part::Persistence),
        _ => None,
    };
    let is_meant = |test: &Test| part.map_or_else(|| plain(test.name) == word, |part| test.part == part);
    (0..ALL.len()).filter(|place| ALL.get(*place).is_some_and(is_meant)).collect()
}

fn number(option: &str, word: Option<&&str>) -> Result<u64, String> {
    word.and_then(|word| word.parse().ok()).ok_or_else(|| raftglass_text::rules::no_number(option))
}
