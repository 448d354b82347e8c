//! Property: anything that was not read or not seen proves nothing.

use super::random::Random;
use super::scenario::{Loss, Sample};
use super::{accusation, usual_seeds};
use raftglass_test_support::seeds;
use raftglass_trace::{Json, Trace};
use std::collections::BTreeSet;
use std::fs;

/// Number of damaged copies of each trace, for each kind of damage.
const COPIES: usize = 6;

/// The optional kinds of lines, each by a text that only they contain.
const OPTIONAL_LINES: [&str; 12] = [
    r#":"start""#,
    r#":"crash""#,
    r#":"connect""#,
    r#":"disconnect""#,
    r#":"save""#,
    r#":"apply""#,
    r#":"apply-snapshot""#,
    r#":"snapshot""#,
    r#":"test""#,
    r#":"end""#,
    r#""lost":"#,
    r#""late":"#,
];

/// Checks copies of intact traces. `damage` returns a description and the damaged text.
fn assert_never_accused(name: &str, damage: impl Fn(&str, &mut Random) -> (String, String)) {
    let mut accusations = Vec::new();
    seeds::for_each(usual_seeds(), |seed| {
        let (Sample { scenario, text, .. }, random) = (Sample::new(seed), &mut Random::new(seed));
        // Only their first lines show groups without an ID.
        if scenario.loss != Loss::None || scenario.groups > 1 && !scenario.is_current_hook {
            return;
        }
        for copy in 0..COPIES {
            let (description, text) = damage(&text, random);
            for test in Trace::read(text.as_bytes()).map(|trace| trace.tests).unwrap_or_default() {
                if let Some((event, fault)) = accusation(&scenario, &test.judge()) {
                    let path = format!("{}/{name}-{seed}-{copy}.jsonl", env!("CARGO_TARGET_TMPDIR"));
                    fs::write(&path, &text).unwrap();
                    accusations
                        .push(format!("{description}: {fault:?} at {path}:{}", test.events[event].line));
                }
            }
        }
    });
    assert!(accusations.is_empty(), "{}", accusations.join("\n"));
}

#[test]
fn an_unreadable_field_proves_nothing() {
    assert_never_accused("unreadable", |text, random| {
        let names: BTreeSet<&str> =
            text.match_indices("\":").filter_map(|(end, _)| text[..end].rsplit('"').next()).collect();
        // Any JSON is a valid command or ID.
        let names = Vec::from_iter(
            names.into_iter().filter(|name| !["command", "Command", "group", "run"].contains(name)),
        );
        let name = random.pick(&names);
        let (key, percent) = (format!("\"{name}\":"), random.pick(&[3, 30, 100]));
        // In these fields, another text is no less readable.
        let is_free_text =
            ["at", "from", "to", "hash", "rpc", "event", "CandidateId", "LeaderId"].contains(&name);
        let value = if is_free_text || random.percent(50) { r#"{"a":{"b":7}}"# } else { r#""0xc0001""# };
        let damage = |line: &str| {
            let starts = Vec::from_iter(line.match_indices(&key).map(|(start, _)| start + key.len()));
            if starts.is_empty() || !random.percent(percent) {
                return line.to_owned();
            }
            let (before, rest) = line.split_at(random.pick(&starts));
            let (_, length) = Json::read(rest).expect("a value");
            [before, value, &rest[length..]].concat()
        };
        (format!("{key}{value} in {percent}%"), text.split_inclusive('\n').map(damage).collect())
    });
}

#[test]
fn a_missing_kind_of_line_proves_nothing() {
    assert_never_accused("without", |text, random| {
        let kind = random.pick(&OPTIONAL_LINES);
        (format!("without {kind}"), text.split_inclusive('\n').filter(|line| !line.contains(kind)).collect())
    });
}

#[test]
fn a_missing_end_proves_nothing() {
    assert_never_accused("cut", |text, random| {
        // Elections are short, so a uniform choice would rarely hit one.
        let (start, target) = (
            random.index(text.len()),
            random.pick(&["", "VoteGranted\":false", "Vote", "apply", "Snapshot"]),
        );
        let found = text[start..].find(target).map_or(start, |offset| start + offset);
        let end = if random.percent(20) { found } else { found + text[found..].find('\n').unwrap_or(0) };
        ("cut".to_owned(), text[..end].to_owned())
    });
}
