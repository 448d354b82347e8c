//! Tests the scripts of the article in `www/learn/raft`.

use super::golden::parse;
use raftglass::script::{Line, Script, Step, run};
use std::fs;
use std::path::Path;

/// Returns the scripts that a page refers to, in order.
fn scripts(page: &str) -> Vec<Script> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("www/learn/raft");
    let html = fs::read_to_string(folder.join(page)).unwrap();
    html.split('"').filter(|value| value.ends_with(".raft")).map(|file| parse(&folder.join(file)).1).collect()
}

#[test]
fn every_figure_meets_its_expectations_in_both_languages() {
    let (english, chinese) = (scripts("index.html"), scripts("zh.html"));
    assert_eq!((english.len(), chinese.len()), (11, 11));
    let without_texts = |script: &Script| {
        Vec::from_iter(script.lines.iter().map(|line| match line {
            Line::Prose(_) | Line::Comment(_) => Line::Empty,
            line => line.clone(),
        }))
    };
    for (script, translation) in english.iter().zip(&chinese) {
        assert!(script.lines.iter().any(|line| matches!(line, Line::Step { step: Step::Expect(_), .. })));
        let world = run(script).unwrap_or_else(|failure| panic!("{failure}\n{script}"));
        assert_eq!(world.violations().is_empty(), !script.to_string().contains("fake-fsync"), "{script}");
        assert_eq!(without_texts(script), without_texts(translation));
    }
}

/// Checks the claims of the text that no figure plays by itself.
#[test]
fn the_power_cut_and_the_rules_of_voting_are_as_described() {
    let power_cut = include_str!("../../../www/learn/raft/disk.raft").to_owned()
        + "reload-all
        expect no leader and all key x none and all commit 0 and all term 1 and all vote S1 and all last 2
        wait until all key x hello
        expect leader and all last 3";
    let later_term_wins = "raftglass servers=2 election-timeout=60..60s
        disk S1 holds term 2 log 1:a 1:b
        disk S2 holds term 2 log 2:c
        timeout S1
        wait 100ms
        expect S2 vote none
        elect S2";
    let split_vote = "raftglass servers=2
        timeout S1
        timeout S2
        wait 100ms
        expect no leader and S1 vote S1 and S2 vote S2
        wait until leader
        expect all term > 1";
    for text in [&power_cut, later_term_wins, split_vote] {
        run(&Script::parse(text).unwrap()).unwrap_or_else(|failure| panic!("{failure}\n{text}"));
    }
}
