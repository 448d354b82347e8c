//! Tests of what a word processor does to a script: capitals, and quotation marks inside a text.

use raftglass_script::script::{Expected, Line, Script};

/// Every example of the reference, which has each command, setting and condition.
const REFERENCE: &str = include_str!("../../../../docs/reference/script-language.md");

/// Keywords that the reference explains without an example.
const MORE: &str =
    "show S1 entry any 1 message RequestVote S1 any votes values commit-index next-index client reason conclusions consequences
drop m17
wait for lost AppendEntriesReply any S1
wait for timeout S1
wait for durable S1
wait for applied S1
wait 5us
expect running follower and none candidate and any leader
expect c1 unknown and history not-checked
raftglass pre-vote=on backtracking=one-by-one up-to-date=length-only check-prev-log=never clients=2";

fn example_lines() -> Vec<&'static str> {
    let blocks = REFERENCE.split("```raftglass\n").skip(1).filter_map(|rest| rest.split("```").next());
    let lines = blocks.chain([MORE]).flat_map(str::lines);
    lines.filter(|line| line.starts_with(|first: char| first.is_ascii_alphabetic())).collect()
}

/// Applies `change` to each word outside quotes, except to the user's data: keys, values and commands.
fn change_keywords(line: &str, change: fn(&str) -> String) -> String {
    let is_data = |word: &str| ["x", "y", "ok"].contains(&word) || word.contains(':');
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => {
            let words =
                part.split(' ').map(|word| if is_data(word) { word.to_owned() } else { change(word) });
            words.collect::<Vec<_>>().join(" ")
        }
        _ => part.to_owned(),
    };
    line.split('"').enumerate().map(part).collect::<Vec<_>>().join("\"")
}

fn capitalized(word: &str) -> String {
    word.chars().take(1).flat_map(char::to_uppercase).chain(word.chars().skip(1)).collect()
}

#[test]
fn every_keyword_works_in_any_case() {
    let mut changed = Vec::new();
    // As a key's value, `None` is a text.
    for line in example_lines().into_iter().filter(|line| *line != "expect S1 key y none") {
        let expected = Line::parse(line).expect(line);
        for change in [capitalized, str::to_uppercase, str::to_lowercase] {
            let variant = change_keywords(line, change);
            if Line::parse(&variant).as_ref() != Ok(&expected) {
                changed.push(variant);
            }
        }
    }
    assert_eq!(changed, [""; 0]);
}

#[test]
fn an_unknown_word_lists_and_suggests_the_keywords_of_lessons() {
    let Expected::OneOf(listed) = Line::parse("bananas").expect_err("no keyword").expected else {
        panic!("no list");
    };
    for keyword in example_lines().iter().filter_map(|line| line.split(' ').next()) {
        assert!(listed.contains(&keyword), "{keyword}");
    }
    assert_eq!(Line::parse("Hnit \"Look.\"").expect_err("a typo").nearest(), Some("hint"));
}

#[test]
fn a_quotation_mark_inside_a_text_is_named() {
    for (line, column) in [
        (r#"because "It is a "stale" read.""#, 18),
        ("Because “It is a “stale” read.”", 18),
        (r#"hint "It is a " stale" read.""#, 15),
        (r#"answer "A " stale" one" when read waits"#, 11),
    ] {
        let error = Line::parse(line).expect_err(line);
        assert_eq!((error.column, error.expected), (column, Expected::EscapedQuote), "{line}");
    }
    let other = Line::parse(r#"answer "Yes" When S9x key "x" 5"#).expect_err("no server");
    assert_ne!(other.expected, Expected::EscapedQuote);
    assert!(Script::parse(r#"hint "It is a \"stale\" read.""#).is_ok());
}
