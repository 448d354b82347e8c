//! Tests of parsing the request tag that prefixes a command.

use super::commands::command;
use proptest::prelude::*;
use raftglass_node::kv::{BadTag, ClientId, Command, ParseError, Proposal, RequestTag, TagPart};

fn tag() -> impl Strategy<Value = RequestTag> {
    let number = || prop_oneof![0..20u64, any::<u64>()];
    (number(), number()).prop_map(|(client, serial)| RequestTag { client: ClientId(client), serial })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(1000))]

    #[test]
    fn proposal_round_trips(tag in proptest::option::of(tag()), command in command()) {
        let proposal = Proposal { tag, command };
        prop_assert_eq!(proposal.to_string().parse(), Ok(proposal));
    }

    #[test]
    fn untagged_proposal_parses_like_a_command(text in "\\PC{0,20}|(set|incr) [a-z#\" ]{0,12}") {
        let proposal = text.parse::<Proposal>();
        match text.parse::<Command>() {
            Ok(command) => prop_assert_eq!(proposal, Ok(command.into())),
            Err(error) if !text.contains('#') => prop_assert_eq!(proposal, Err(error)),
            Err(_) => {}
        }
    }

    #[test]
    fn tag_has_one_spelling(text in "c?[0-9+-]{0,3}#?[0-9]{0,3}") {
        if let Ok(tag) = text.parse::<RequestTag>() {
            prop_assert_eq!(tag.to_string(), text);
        }
    }
}

#[test]
fn invalid_tag_reports_column_and_expected_part() {
    use TagPart::*;
    for (text, column, found, expected) in [
        ("x1#3 incr x", 1, "x1#3", Letter),
        ("# incr x", 1, "#", Letter),
        ("c#3 incr x", 2, "#3", Number),
        ("cé#3 incr x", 2, "é#3", Number),
        ("c01#3 incr x", 2, "01#3", Number),
        ("c1x#3 incr x", 2, "1x#3", Number),
        ("c1# incr x", 4, "", Number),
        ("  c1#-3 incr x", 6, "-3", Number),
        ("c1#18446744073709551616 incr x", 4, "18446744073709551616", Number),
        ("c1#3#4 incr x", 4, "3#4", Number),
    ] {
        let bad = BadTag { column, found: found.into(), expected };
        assert_eq!(text.parse::<Proposal>(), Err(ParseError::Tag(bad)), "{text}");
    }
    let truncated = "c1".parse::<RequestTag>().unwrap_err();
    assert_eq!(truncated, BadTag { column: 3, found: String::new(), expected: Mark });
    assert_eq!("c7".parse(), Ok(ClientId(7)));
}

#[test]
fn errors_after_the_tag_have_the_right_column() {
    let error = |text: &str| text.parse::<Proposal>().unwrap_err().to_string();
    assert_eq!(error("c1#3"), error(""));
    assert_eq!(error("c1#3 put x"), "found `put`, expected set get del incr cas");
    assert_eq!(error("c1#3 get x y"), "column 12: found `y`, expected the end after `get KEY`");
    assert_eq!(error("c1#3 c1#4 get x"), "found `c1#4`, expected set get del incr cas");
    assert_eq!(error("c1#y get x"), "column 4: found `y`, expected a number as in `c1#3`");
    assert_eq!(error("c1# get x"), "column 4: found the end of the word, expected a number as in `c1#3`");
}

#[test]
fn bytes_of_a_tag_agree_with_its_text() {
    for number in [0, 1, 9, 10, 1234567890, u64::MAX] {
        let tag = RequestTag { client: ClientId(number), serial: u64::MAX - number };
        assert_eq!(tag.tag(b" x"), format!("{tag}  x").into_bytes());
        assert_eq!(RequestTag::split(&tag.tag(b" x")), Some((tag, &b" x"[..])));
    }
    for text in [
        "",
        "c#1",
        "c1#",
        "c01#1",
        "c1#00",
        "c+1#1",
        "c1#1x",
        "c1#1#1",
        "C1#1",
        "c1#18446744073709551616",
        "c1#١",
    ] {
        assert!(text.parse::<RequestTag>().is_err(), "{text}");
        assert_eq!(RequestTag::split(format!("{text} x").as_bytes()), None, "{text}");
    }
    assert_eq!(RequestTag::split(b"c1#1"), None);
}
