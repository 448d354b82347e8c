//! Tests of parsing and formatting key-value commands.

use proptest::prelude::*;
use raftglass_node::kv::{Argument, Command, ParseError, Verb};

pub fn command() -> impl Strategy<Value = Command> {
    let text = || prop_oneof![".*", "[a-z \"\\\\]{0,6}"];
    (0..5, text(), text(), text()).prop_map(|(kind, key, old, new)| match kind {
        0 => Command::Set { key, value: new },
        1 => Command::Get { key },
        2 => Command::Del { key },
        3 => Command::Incr { key },
        _ => Command::Cas { key, old, new },
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(2000))]

    #[test]
    fn command_round_trips(command in command()) {
        prop_assert_eq!(command.to_string().parse(), Ok(command));
    }

    #[test]
    fn parsed_text_round_trips_through_canonical_form(
        text in prop_oneof!["\\PC*", "(set|get|cas|incr) [a-z0-9 \"\\\\]{0,12}"],
    ) {
        if let Ok(command) = text.parse::<Command>() {
            prop_assert_eq!(command.to_string().parse(), Ok(command));
        }
    }
}

#[test]
fn canonical_form_quotes_only_when_needed() {
    for (text, canonical) in [
        ("set x 5", "set x 5"),
        ("  cas\tx  5 6 ", "cas x 5 6"),
        ("set x \"5\"", "set x 5"),
        ("set \"my key\" \"\"", "set \"my key\" \"\""),
        (r#"set x "say \"hi\" \\ bye""#, r#"set x "say \"hi\" \\ bye""#),
        (r"set x a\b", r"set x a\b"),
        ("incr größe", "incr größe"),
    ] {
        assert_eq!(text.parse::<Command>().map(|command| command.to_string()), Ok(canonical.to_string()));
    }
}

#[test]
fn reports_the_kind_and_column_of_parse_errors() {
    use Argument::*;
    let missing = |verb, argument| ParseError::Missing { verb, argument };
    for (text, error) in [
        ("", ParseError::Empty),
        (" \t", ParseError::Empty),
        ("put x 5", ParseError::UnknownVerb { found: "put".into() }),
        ("SET x 5", ParseError::UnknownVerb { found: "SET".into() }),
        ("set", missing(Verb::Set, Key)),
        ("set x", missing(Verb::Set, Value)),
        ("cas x", missing(Verb::Cas, Old)),
        ("cas x 5", missing(Verb::Cas, New)),
        ("del", missing(Verb::Del, Key)),
        ("set x hello world", ParseError::Extra { verb: Verb::Set, found: "world".into(), column: 13 }),
        ("get ä b", ParseError::Extra { verb: Verb::Get, found: "b".into(), column: 7 }),
        ("set x \"5", ParseError::OpenQuote { column: 7 }),
        ("set x \"5\\\"", ParseError::OpenQuote { column: 7 }),
        ("set x 5\"", ParseError::MisplacedQuote { column: 8 }),
        ("set x \"5\"6", ParseError::MisplacedQuote { column: 10 }),
    ] {
        assert_eq!(text.parse::<Command>(), Err(error), "{text:?}");
    }
}

#[test]
fn parse_errors_have_readable_messages() {
    let message = |text: &str| text.parse::<Command>().unwrap_err().to_string();
    assert_eq!(
        message(""),
        "found nothing, expected one of `set KEY VALUE` `get KEY` `del KEY` `incr KEY` `cas KEY OLD NEW`"
    );
    assert_eq!(message("put x 5"), "found `put`, expected set get del incr cas");
    assert_eq!(message("cas x"), "found the end, expected OLD of `cas KEY OLD NEW`");
    assert_eq!(message("set x a b"), "column 9: found `b`, expected the end after `set KEY VALUE`");
}
