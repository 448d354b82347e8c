//! Log entries that are written as their terms alone.

use super::parse;
use raftglass_script::script::{Concept, Expected, Remedy, Script, run};

#[test]
fn entries_print_as_they_were_written() {
    let text = "disk S1 holds term 4 log 1 1:\"\" 4:a 4\nexpect S1 log 1 1 4 4\n";
    assert_eq!(parse(text).to_string(), text);
    assert_eq!(parse("expect S1 log １ ４").to_string(), "expect S1 log 1 4\n");
}

#[test]
fn a_bare_term_in_a_condition_matches_any_command() {
    let holds =
        |log: &str| run(&parse(&format!("disk S1 holds log 1:a 2:noop 2\nexpect S1 log {log}"))).is_ok();
    assert!(holds("1 2 2") && holds("1:a 2 2:\"\""));
    assert!(!holds("1 2") && !holds("1 1 2") && !holds("1:b 2 2") && !holds("1 2 2 2"));
}

#[test]
fn a_failure_prints_bare_terms() {
    let failure = run(&parse("disk S1 holds log 5 6\nexpect S1 log 5 6 7")).unwrap_err();
    assert!(failure.to_string().ends_with("found `S1 log 5 6`"), "{failure}");
}

#[test]
fn only_bare_terms_on_a_disk_hide_the_commands() {
    let hidden = |text| Concept::hidden_in(&parse(text).lines);
    assert_eq!(
        hidden("hide ring\ndisk S1 holds log 1\ndisk S2 holds log 1"),
        [Concept::Ring, Concept::Commands]
    );
    assert_eq!(hidden("disk S1 holds log 1:\"\" 2:a\nexpect S1 log 1 2"), []);
}

#[test]
fn mistakes_name_their_cause() {
    let expected = |text| Script::parse(text).unwrap_err()[0].error.expected;
    assert_eq!(expected("expect S1 has 3"), Expected::Entry);
    assert_eq!(expected("disk S1 holds log 2 1"), Expected::EntryOfTerm { min: 2 });
    assert_eq!(expected("disk S1 holds log 0"), Expected::EntryOfTerm { min: 1 });
    assert_eq!(expected("disk S1 holds term 5 log 6:a"), Expected::Remedy(Remedy::TermOfLastEntry));
}
