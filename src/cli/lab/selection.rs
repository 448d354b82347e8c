//! Selects the lab's tests by the names on the command line.

use crate::cli::suggestions;
use raftglass_lab::{ALL, SuitePart, Test, schedules};

/// Returns MIT's current label of a part. JSON has the former one, [`SuitePart::label`].
pub(super) fn label(part: SuitePart) -> &'static str {
    match part {
        SuitePart::Elections => "3A",
        SuitePart::Agreement => "3B",
        SuitePart::Persistence => "3C",
    }
}

pub(super) fn part_name(part: SuitePart) -> &'static str {
    match part {
        SuitePart::Elections => "elections",
        SuitePart::Agreement => "agreement",
        SuitePart::Persistence => "persistence",
    }
}

/// Returns the current and the former label of a part, normalized.
fn labels(part: SuitePart) -> [String; 2] {
    [label(part), part.label()].map(normalize)
}

/// Returns the names of all parts and tests.
pub(in crate::cli) fn names() -> Vec<&'static str> {
    let parts = SuitePart::ALL.map(part_name).into_iter().chain([schedules::NAME]);
    parts.chain(ALL.iter().map(|test| test.name)).collect()
}

/// Returns the names that select all of MIT's tests, but none with restarts unless the program `has_disk`.
#[cfg(not(target_arch = "wasm32"))]
pub(super) fn supported_scenarios(has_disk: bool) -> Vec<&'static str> {
    let is_supported = |test: &&Test| has_disk || !test.restarts;
    let mut names = Vec::new();
    for part in SuitePart::ALL {
        let tests = ALL.iter().filter(|test| test.part == part);
        if tests.clone().all(|test| is_supported(&test)) {
            names.push(part_name(part));
        } else {
            names.extend(tests.filter(is_supported).map(|test| test.name));
        }
    }
    names
}

/// Returns the names that resemble the unknown `word`, which may have MIT's prefix and suffix.
pub(super) fn similar_names(word: &str) -> Option<String> {
    let word = normalize(word);
    let name = SuitePart::ALL.into_iter().flat_map(labels).find_map(|label| word.strip_suffix(&label));
    suggestions::similar(name.unwrap_or(&word), &names())
}

/// Returns the indices in [`ALL`] of the tests that `word` selects: one test by its name (`Backup`, or
/// `TestBackup3B` as MIT spells it), or a part (`elections`, `3A`). Empty if it matches none.
pub(super) fn select_tests(word: &str) -> Vec<usize> {
    let word = normalize(word);
    let is_selected = |test: &Test| {
        let suffix = word.strip_prefix(&normalize(test.name));
        let has_label = labels(test.part).iter().any(|label| label == suffix.unwrap_or(&word));
        word == part_name(test.part) || suffix == Some("") || has_label
    };
    (0..ALL.len()).filter(|index| ALL.get(*index).is_some_and(is_selected)).collect()
}

/// Returns whether `word` names the `safety` part.
pub(in crate::cli) fn is_safety(word: &str) -> bool {
    normalize(word) == schedules::NAME
}

/// Returns whether `word` names MIT's part D, or one of its tests.
pub(super) fn is_snapshot_test(word: &str) -> bool {
    let word = normalize(word);
    word.starts_with("snapshot") || word == "2d" || word == "3d"
}

/// Removes letter case, punctuation and the prefix `Test` from a name.
fn normalize(word: &str) -> String {
    let word = word.replace(|letter: char| !letter.is_ascii_alphanumeric(), "").to_ascii_lowercase();
    word.strip_prefix("test").unwrap_or(&word).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg(not(target_arch = "wasm32"))]
    fn supported_scenarios_are_exactly_those_that_are_not_skipped() {
        for has_disk in [false, true] {
            let selected = Vec::from_iter(supported_scenarios(has_disk).into_iter().flat_map(select_tests));
            assert_eq!(
                selected,
                Vec::from_iter((0..ALL.len()).filter(|index| has_disk || !ALL[*index].restarts))
            );
        }
    }

    #[test]
    fn each_spelling_selects_exactly_its_test() {
        for (index, test) in ALL.iter().enumerate() {
            let (name, label) = (test.name, test.part.label());
            let current = label.replace('2', "3");
            for word in [name.to_lowercase(), format!("Test{name}{label}"), format!("Test{name}{current}")] {
                assert_eq!(select_tests(&word), [index], "{word}");
            }
        }
        assert_eq!((select_tests("3A"), select_tests("elections")), (vec![0, 1, 2], vec![0, 1, 2]));
        for word in ["TestBackup3A", "Test", "Persist", "3D", "TestSnapshotBasic3D"] {
            assert!(select_tests(word).is_empty(), "{word}");
            assert_eq!(is_snapshot_test(word), word.ends_with("3D"), "{word}");
        }
    }
}
