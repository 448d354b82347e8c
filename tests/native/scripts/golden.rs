//! Runs each script in this folder, checks its `expect` lines, and compares its trace with the `.trace` file
//! next to it.
//!
//! `UPDATE_EXPECT=1 cargo test scripts::golden` regenerates the traces. It changes no script, and therefore
//! no expectation.

use expect_test::expect_file;
use raftglass::script::{self, Line, Script, Step};
use raftglass::sim::Micros;
use std::fs;
use std::path::{Path, PathBuf};

/// Returns the paths of all scripts, sorted.
pub fn scripts() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures/scripts");
    let files = fs::read_dir(folder).expect("the folder of this file");
    let mut scripts: Vec<PathBuf> = files
        .map(|file| file.expect("a readable entry").path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "raft"))
        .collect();
    scripts.sort();
    scripts
}

pub fn parse(path: &Path) -> (String, Script) {
    let text = fs::read_to_string(path).expect("a readable script");
    let script = Script::parse(&text).unwrap_or_else(|errors| {
        let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
        panic!("{}:\n{}", path.display(), errors.join("\n"))
    });
    (text, script)
}

#[test]
fn scripts_are_canonical_and_have_at_least_three_expectations() {
    for path in scripts() {
        let (text, script) = parse(&path);
        assert_eq!(script.to_string(), text, "{}", path.display());
        let is_expectation = |line: &&Line| matches!(line, Line::Step { step: Step::Expect(_), .. });
        let count = script.lines.iter().filter(is_expectation).count();
        assert!(count >= 3, "{} expects {count} things", path.display());
    }
}

#[test]
fn scripts_pass_and_match_their_traces() {
    for path in scripts() {
        let (trace, end) = script::trace(&parse(&path).1);
        if let Err(failure) = end {
            panic!("{}: {failure}\n{trace}", path.display());
        }
        expect_file![path.with_extension("trace")].assert_eq(&trace);
    }
}

/// A script in which no timer fires by itself must pass with any random latencies.
#[test]
fn scripts_with_manual_timers_pass_with_any_seed() {
    for path in scripts() {
        let (_, mut script) = parse(&path);
        if script.setup().dials.election_timeout.min < Micros::from_millis(60_000) {
            continue;
        }
        for seed in 2..22 {
            for line in &mut script.lines {
                if let Line::Setup(header) = line {
                    header.setup.seed = seed;
                }
            }
            if let Err(failure) = script::run(&script) {
                panic!("{} with seed {seed}: {failure}", path.display());
            }
        }
    }
}
