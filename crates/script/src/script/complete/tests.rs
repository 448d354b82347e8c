use super::*;
use crate::script::syntax::line_error::FoundText;
use crate::script::{LineError, Script, run};
use proptest::prelude::*;

const SCRIPT_DOCS: &str = include_str!("../../../../../docs/reference/script-language.md");

/// Returns the context of a three-server cluster whose leader S1 has messages in flight.
fn context() -> CompletionContext {
    let script = Script::parse("raftglass servers=3\nelect S1\npropose S1 \"set x 5\"").unwrap();
    let mut world = run(&script).unwrap();
    while world.in_flight().count() < 2 {
        world.step();
    }
    CompletionContext::of(&world)
}

fn completions(line: &str) -> Vec<String> {
    complete(line, line.len(), &context()).into_iter().map(|offer| offer.text).collect()
}

#[test]
fn completion_continues_after_an_answer_without_a_value() {
    assert_eq!(completions("expect c1 answered and S"), completions("expect leader and S"));
    let offers = completions("wait until c1 answered within ");
    assert!(completions("wait until leader within ").iter().all(|duration| offers.contains(duration)));
}

/// Checks that `line` is a valid script line or a prefix of one.
fn check_valid_prefix(line: &str) -> Result<(), LineError> {
    match Script::parse(line) {
        Ok(_) => Ok(()),
        Err(errors) if errors[0].error.found == FoundText::End => Ok(()),
        // A verb that lacks its arguments is reported with its `-all` form.
        Err(errors) if matches!(errors[0].error.expected, Expected::OneOf([all]) if all.strip_suffix("-all") == Some(line.trim())) => {
            Ok(())
        }
        Err(mut errors) => Err(errors.remove(0).error),
    }
}

/// Returns `line` with the completion applied.
fn apply(line: &str, offer: &Offer) -> String {
    format!("{}{}{}", &line[..offer.place.start], offer.text, offer.space())
}

#[test]
fn empty_line_offers_all_commands() {
    let offered = completions("");
    for word in ["elect", "crash", "partition", "wait", "expect", "raftglass"] {
        assert!(offered.iter().any(|text| text == word), "{word} is not among {offered:?}");
    }
}

#[test]
fn completes_prefix_ignoring_case() {
    assert_eq!(completions("cra"), ["crash"]);
    assert_eq!(completions("crash s"), ["S1", "S2", "S3"]);
    assert_eq!(completions("expect S1 com"), ["commit"]);
    assert_eq!(completions("expect S1 commit"), ["commit"]);
    assert_eq!(completions("raftglass bac"), ["backtracking="]);
    assert_eq!(completions("raftglass backtracking=one"), ["one-by-one"]);
    assert_eq!(completions("wait 30"), ["30ms", "30s", "30us"]);
    assert_eq!(completions("slow S1 S2 20.."), ["20..40ms"]);
    assert_eq!(completions("elect S2 "), ["within"]);
    assert_eq!(completions("propose S1 \"set yellow"), ["\"set yellow\""]);
}

#[test]
fn offers_setting_once_with_current_value_first() {
    assert!(completions("raftglass ").contains(&"seed=".to_owned()));
    assert!(!completions("raftglass seed=7 ").contains(&"seed=".to_owned()));
    assert_eq!(completions("raftglass heartbeat=")[0], "50ms");
    assert_eq!(completions("dial latency ")[0], "5..15ms");
}

#[test]
fn comparison_operator_is_not_treated_as_setting() {
    assert_eq!(completions("expect S1 term >="), [">="]);
    let line = "expect S1 term >=";
    assert_eq!(apply(line, &complete(line, line.len(), &context())[0]), "expect S1 term >= ");
    assert!(completions("expect S1 term >= ").contains(&"1".to_owned()));
    let setting = &complete("raftglass se", 12, &context())[0];
    assert_eq!(apply("raftglass se", setting), "raftglass seed=");
}

#[test]
fn offers_messages_in_flight_by_name() {
    let context = context();
    for verb in ["drop", "hold", "release", "duplicate"] {
        let line = format!("{verb} ");
        let offers = complete(&line, line.len(), &context);
        assert_eq!(offers[0].sort, OfferKind::Message);
        assert_eq!(offers[0].text, context.messages[0]);
        let partial = format!("{line}{}", &context.messages[0][..context.messages[0].len() - 2]);
        assert_eq!(
            apply(&partial, &complete(&partial, partial.len(), &context)[0]),
            apply(&line, &offers[0])
        );
    }
}

#[test]
fn ignores_text_after_cursor() {
    let line = "cra S2";
    assert_eq!(complete(line, 3, &context())[0].place, 0..3);
    assert_eq!(complete("é", 1, &context()), []);
}

/// At the start of each word of each command in `docs/reference/script-language.md`, completion offers that word or an example
/// value of the same kind.
#[test]
fn completes_every_documented_line() {
    let blocks = SCRIPT_DOCS.split("```raftglass\n").skip(1).filter_map(|block| block.split("```").next());
    let lines: Vec<&str> = blocks.flat_map(str::lines).filter(|line| is_command(line)).collect();
    assert!(lines.len() > 90, "{} lines", lines.len());
    let context = context();
    for line in lines {
        for start in word_starts(line) {
            let offers = complete(line, start, &context);
            let rest = &line[start..];
            let word = rest.split([' ', '=']).next().unwrap_or_default();
            let same_name = |text: &str| text.split_once('=').is_some_and(|(name, _)| name == word);
            let exact = offers.iter().any(|offer| rest.starts_with(&offer.text) || same_name(&offer.text));
            let has_example =
                offers.iter().any(|offer| matches!(offer.sort, OfferKind::Value | OfferKind::Server(_)));
            let is_word = word.len() > 2 && word.chars().all(|c| c.is_ascii_lowercase() || c == '-');
            let named = ["here", "x", "ok", "a"].contains(&word) || line.starts_with("mark");
            assert!(exact || (has_example && (!is_word || named)), "`{line}` at {start}: {offers:?}");
        }
    }
}

fn is_command(line: &str) -> bool {
    // Skip text for readers: comments, notes, questions and challenge lines.
    let keywords = [
        "answer ",
        "because ",
        "show ",
        "goal ",
        "forbid ",
        "hint ",
        "button ",
        "press ",
        "hide ",
        "any-order",
    ];
    !line.is_empty()
        && !line.starts_with(['/', '>', '?', '!', '+', '-', '@'])
        && !keywords.iter().any(|word| line.starts_with(word))
}

/// Returns the byte offset of each word, treating a quoted string as one word.
fn word_starts(line: &str) -> Vec<usize> {
    let mut quoted = false;
    let mut starts = vec![0];
    for (at, character) in line.char_indices() {
        quoted ^= character == '"';
        if !quoted && character == ' ' {
            starts.push(at + 1);
        }
    }
    starts
}

proptest! {
    /// Any sequence of accepted completions is a prefix of a valid line.
    #[test]
    fn every_completion_is_a_valid_prefix(choices in prop::collection::vec(any::<prop::sample::Index>(), 1..12)) {
        let context = context();
        let mut line = String::new();
        for choice in choices {
            let offers = complete(&line, line.len(), &context);
            for offer in &offers {
                let longer = apply(&line, offer);
                prop_assert_eq!(check_valid_prefix(&longer), Ok(()), "{} with {:?}", line, offer);
            }
            if offers.is_empty() {
                // Without further completions, the line must be complete.
                prop_assert!(Script::parse(&line).is_ok(), "{}", line);
                break;
            }
            line = apply(&line, &offers[choice.index(offers.len())]);
        }
    }

    #[test]
    fn completion_range_is_valid_for_any_input(line in any::<String>(), cursor in 0..64_usize) {
        for offer in complete(&line, cursor, &context()) {
            prop_assert!(offer.place.end == cursor && line.is_char_boundary(offer.place.start));
        }
    }
}
