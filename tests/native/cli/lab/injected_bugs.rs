//! Injects common bugs into a correct Raft, one at a time, and checks which test fails and which step is
//! reported.

use super::{RAFT, lab};
use serde::Deserialize;
use std::{fs, path::Path};

#[derive(Deserialize)]
struct Mistake {
    mistake: String,
    /// Source text of the correct program, which is replaced by `new`.
    old: String,
    new: String,
    /// The test that must fail with `seed`.
    test: String,
    seed: u64,
    /// Text expected in the description of the first wrong step, or `None` if no message is wrong.
    first: Option<String>,
}

#[test]
#[ignore = "needs Python"]
fn every_fourth_bug_is_found_and_described() {
    check_bugs(|index| index % 4 == 0);
}

#[test]
#[ignore = "needs Python, and is slow"]
fn the_other_bugs_are_found_and_described() {
    check_bugs(|index| index % 4 != 0);
}

/// Checks the mistakes whose index in the file is `selected`.
fn check_bugs(selected: impl Fn(usize) -> bool) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures/programs/mistakes.json");
    let text = fs::read_to_string(file).expect("the file of the mistakes");
    let mistakes: Vec<Mistake> = serde_json::from_str(&text).expect("a list of mistakes");
    assert!(mistakes.len() >= 20);
    let mistakes = mistakes.into_iter().enumerate().filter(|(index, _)| selected(*index));
    for (_, Mistake { mistake, old, new, test, seed, first }) in mistakes {
        assert_eq!(RAFT.matches(&old).count(), 1, "{mistake}: {old}");
        let printed = lab(&[&test, "--json", "--seed", &seed.to_string()], &RAFT.replace(&old, &new));
        let outcome: serde_json::Value = serde_json::from_str(&printed.output).expect("one object");
        let outcome = &outcome["tests"][0];
        assert_eq!(outcome["failed"], 1, "{mistake}: {printed:?}");
        let step = outcome["first"]["text"].as_str();
        let is_named = match (&first, step) {
            (Some(first), Some(step)) => step.contains(first),
            (None, None) => true,
            _ => false,
        };
        assert!(is_named, "{mistake}: {step:?}");
    }
}
