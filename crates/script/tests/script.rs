//! The text form of records: what is printed can be read again, and what cannot be read is explained.

use crate::any::{any_placed, any_record, any_setup};
use proptest::prelude::*;
use raftglass_raft::UpToDate;
use raftglass_script::script::{self, Expected, FoundText, LineError, Script};
use raftglass_sim::{Micros, Setup, Span};

proptest! {
    #[test]
    fn actions_are_read_as_they_were_printed(placed in any_placed()) {
        let line = script::print_line(&placed);
        prop_assert!(!line.contains(['\n', '\r']), "{line:?} is one line");
        prop_assert_eq!(script::parse_line(&line), Ok(placed));
    }

    #[test]
    fn setups_are_read_as_they_were_printed(setup in any_setup()) {
        prop_assert_eq!(script::parse_setup(&script::print_setup(&setup)), Ok(setup));
    }

    #[test]
    fn records_are_read_as_they_were_printed(record in any_record()) {
        prop_assert_eq!(script::parse(&script::print(&record)), Ok(record));
    }

    #[test]
    fn any_line_is_read_or_explained_within_it(line in any::<String>()) {
        for result in [script::parse_line(&line).map(|_| ()), script::parse_setup(&line).map(|_| ())] {
            if let Err(error) = result {
                explained(&line, &error)?;
            }
        }
    }

    #[test]
    fn a_line_with_a_mistake_is_explained_within_it(
        placed in any_placed(),
        at in any::<prop::sample::Index>(),
        with in any::<char>(),
    ) {
        let mut characters: Vec<char> = script::print_line(&placed).chars().collect();
        let place = at.index(characters.len());
        characters[place] = with;
        let line: String = characters.into_iter().collect();
        if let Err(error) = script::parse_line(&line) {
            explained(&line, &error)?;
        }
    }
}

/// The column is one of the line's, or the one after it; what was found stands there.
fn explained(line: &str, error: &LineError) -> Result<(), TestCaseError> {
    prop_assert!(error.column >= 1);
    let rest: String = line.chars().skip(error.column - 1).collect();
    match &error.found {
        FoundText::End => prop_assert!(rest.is_empty() || rest.starts_with(' '), "{error} in {line:?}"),
        FoundText::Text(text) => prop_assert!(rest.starts_with(text.as_str()), "{error} in {line:?}"),
    }
    Ok(())
}

#[track_caller]
fn fails(line: &str, column: usize, found: &str, expected: &str) {
    let error = script::parse_line(line).unwrap_err();
    assert_eq!(error.column, column, "{error}");
    assert_eq!(error.found, if found.is_empty() { FoundText::End } else { FoundText::Text(found.into()) });
    let sentence = error.to_string();
    assert!(sentence.ends_with(&format!(", expected {expected}")), "{sentence}");
}

#[test]
fn mistakes_are_named_with_column_found_and_expected() {
    fails("", 1, "", "@NUMBER from 0 to 18446744073709551615");
    fails("12 #3 crash S1", 1, "12", "@NUMBER from 0 to 18446744073709551615");
    fails("@1 #x crash S1", 4, "#x", "#NUMBER from 0 to 18446744073709551615");
    fails("@1 #+2 crash S1", 4, "#+2", "#NUMBER from 0 to 18446744073709551615");
    fails(
        "@1 #2 crush S1",
        7,
        "crush",
        "propose, timeout, crash, restart, reload, reload-all, drop, disconnect, connect, ask, cut, heal, heal-all, partition, slow, duplicate, hold, release, pause, resume, freeze, thaw, timer, transfer, read, dial, disk",
    );
    fails("@1 #2 crash", 12, "", "a server like S1");
    fails("@1 #2 crash S0", 13, "S0", "a server like S1");
    fails("@1 #2 crash 1", 13, "1", "a server like S1");
    fails("@1 #2 crash S1 now", 16, "now", "the end of the line");
    fails("@1 #2 propose S1 set", 18, "set", "a text in double quotes");
    fails("@1 #2 propose S1 \"set", 22, "", "a closing double quote");
    fails("@1 #2 propose S1 \"é\\q\"", 20, "\\q\"", r#"one of \\ \" \n \r \t \u{HEX}"#);
    fails("@1 #2 propose S1 \"x\"y", 21, "y", "a space");
    let verbs = "set, remove, wipe, repair, fill, free, fail, fake-fsync, real-fsync, slow";
    fails("@1 #2 disk S1 shred", 15, "shred", verbs);
    fails("@1 #2 partition", 16, "", "a server like S1");
    fails("@1 #2 partition S1 | | S2", 22, "|", "a server like S1");
    fails("@1 #2 slow S1 S2 5", 18, "5", "two durations like 150..300ms");
    fails("@1 #2 dial lag 5", 12, "lag", "election-timeout, heartbeat, latency, disk, loss, duplication");
    fails("@1 #2 drop 7", 12, "7", "mNUMBER from 0 to 18446744073709551615");
}

#[test]
fn a_setup_names_what_matters_and_the_rest_is_as_on_the_page() {
    let setup = script::parse_setup("raftglass servers=3 engine=1 seed=7").unwrap();
    assert_eq!(setup, Setup::new(7, 3));
    let parse = |line: &str| script::parse_setup(line).unwrap_err();
    let unknown = parse("raftglass check-prev-log=sometimes");
    assert_eq!(unknown.expected, Expected::OneOf(&["always", "except-heartbeats", "never"]));
    let missing = parse("raftglass engine=1 seed=7");
    assert_eq!((missing.column, missing.expected), (26, Expected::Once("servers")));
    let twice = parse("raftglass engine=1 seed=7 seed=8");
    assert_eq!((twice.column, twice.expected), (27, Expected::Once("seed")));
    let unknown = parse("raftglass engine=1 sneed=7");
    assert_eq!((unknown.column, unknown.found), (20, FoundText::Text("sneed=7".into())));
    let big = parse("raftglass engine=1 seed=7 servers=256");
    assert_eq!((big.column, big.expected), (35, Expected::Number { before: "", min: 0, max: 255 }));
    let range = parse("raftglass latency=5-7");
    assert_eq!((range.column, range.expected), (19, Expected::Range));
}

/// Raft's rules go without saying; one that is off stands in the line.
#[test]
fn a_rule_that_is_off_is_named() {
    let mut setup = Setup::new(7, 3);
    let usual = script::print_setup(&setup);
    setup.rules.up_to_date = UpToDate::LengthOnly;
    setup.rules.adopt_higher_term = false;
    let said = " adopt-higher-term=off up-to-date=length-only";
    assert_eq!(script::print_setup(&setup), format!("{usual}{said}"));
    assert!(!usual.contains("on-conflict"), "{usual}");
}

#[test]
fn a_text_names_the_line_that_is_wrong() {
    let text = "// the first run\nraftglass engine=1 seed=7 servers=3\n\n@1 #0 crash S1\n@1 #0 boil S1\n";
    let error = script::parse(text).unwrap_err();
    assert_eq!((error.line, error.error.column), (5, 7));
    assert_eq!(script::parse("").unwrap_err().line, 1);
    let good = text.replace("boil", "restart");
    assert_eq!(script::parse(&good).unwrap().actions().len(), 2);
}

#[test]
fn lengths_of_time_have_units() {
    let latency = |text: &str| {
        let line = format!("raftglass engine=1 seed=7 servers=5 latency={text}");
        script::parse_setup(&line).map(|setup| setup.dials.latency)
    };
    assert_eq!(latency("5..15ms"), Ok(Span::millis(5, 15)));
    assert_eq!(latency("500us..2s"), Ok(Span { min: Micros(500), max: Micros(2_000_000) }));
    assert_eq!(latency("5000..15000"), Ok(Span::millis(5, 15)));
    for wrong in ["5", "5ms", "ms..5ms", "5..15h", "1..18446744073709551615ms"] {
        assert_eq!(latency(wrong).map_err(|error| error.expected), Err(Expected::Range), "{wrong}");
    }
    let printed = script::print_setup(&Setup::new(7, 5));
    assert!(printed.contains("election-timeout=150..300ms heartbeat=50ms latency=5..15ms"), "{printed}");
}

/// The same commands as people type and paste them, each beside what it means.
#[test]
fn a_line_is_read_as_it_was_meant_where_it_can_mean_one_thing() {
    for (typed, meant) in [
        // Case, and the signs that join the parts of a word.
        ("Crash s1", "crash S1"),
        ("RELOAD_ALL", "reload-all"),
        ("Wait Until s2 Leader Within 2s", "wait until S2 leader within 2s"),
        ("drop appendentries s1 s3 Term=2", "drop AppendEntries S1 S3 term=2"),
        ("expect violated electionsafety s3", "expect violated ElectionSafety S3"),
        ("Ask C1 \"incr x\"", "ask c1 \"incr x\""),
        (
            "Raftglass Servers=3 Noop=OFF electionTimeout=1..2s",
            "raftglass servers=3 noop=off election-timeout=1..2s",
        ),
        ("disk s1 Holds Term 3 Vote None log Empty", "disk S1 holds term 3"),
        // Chinese input methods.
        ("ｃｒａｓｈ　Ｓ１", "crash S1"),
        ("ｒａｆｔｇｌａｓｓ　ｓｅｒｖｅｒｓ＝３", "raftglass servers=3"),
        ("raftglass servers＝３ seed＝７", "raftglass seed=7 servers=3"),
        ("disk S1 holds term ３ log １：a ２：“set x 5”", "disk S1 holds term 3 log 1:a 2:\"set x 5\""),
        ("expect S1 commit ＞＝ ３", "expect S1 commit >= 3"),
        ("expect S1 commit ≥３", "expect S1 commit >= 3"),
        ("partition S1，S2｜S3", "partition S1 S2 | S3"),
        ("propose S1“set x 5”", "propose S1 \"set x 5\""),
        ("／／ 为什么？", "// 为什么？"),
        ("》Who leads？", "> Who leads？"),
        ("？谁会赢？", "? 谁会赢？"),
        ("＠412 ＃96 crash S1", "@412 #96 crash S1"),
        // Quotes.
        ("propose S1 “set x 5”", "propose S1 \"set x 5\""),
        ("propose S1 „set x 5“", "propose S1 \"set x 5\""),
        ("propose S1 'set x don't'", "propose S1 \"set x don't\""),
        ("propose S1 ‘set x 5’", "propose S1 \"set x 5\""),
        ("propose S1 «set x 5»", "propose S1 \"set x 5\""),
        ("propose S1 ＂set x 5＂", "propose S1 \"set x 5\""),
        ("propose S1 「set x 5」", "propose S1 \"set x 5\""),
        ("propose S1 `set x 5`", "propose S1 \"set x 5\""),
        ("propose S1 set x 5", "propose S1 \"set x 5\""),
        ("Ask C1 set x \"a b\"", "ask c1 \"set x \\\"a b\\\"\""),
        // Lengths of time.
        ("wait 150 ms", "wait 150ms"),
        ("wait 150　ＭＳ", "wait 150ms"),
        ("elect S1 within 2 s", "elect S1 within 2s"),
        ("wait until leader within 1.5 seconds", "wait until leader within 1500ms"),
        ("wait 0,5s", "wait 500ms"),
        ("wait 3 Events", "wait 3 events"),
        ("slow S1 S3 20–50 ms", "slow S1 S3 20..50ms"),
        ("dial latency 5 ms...15ms", "dial latency 5..15ms"),
        (
            "raftglass servers = 3 seed: 7 noop off heartbeat=20 ms",
            "raftglass seed=7 servers=3 noop=off heartbeat=20ms",
        ),
        // Spaces that are none, and those that nobody sees.
        ("crash\u{a0}S1\u{3000}", "crash S1"),
        ("\u{feff}crash\tS1\t", "crash S1"),
        ("crash\u{2009}S1\u{200b}", "crash S1"),
        ("crash\u{200b}S1", "crash S1"),
        ("drop Append\u{200b}Entries S1 S3", "drop AppendEntries S1 S3"),
        // Terminals.
        ("\u{1b}[32mcrash\u{1b}[0m S1\u{1b}[0m", "crash S1"),
        ("> \u{1b}[1mWho\u{1b}[0m leads?", "> Who leads?"),
        ("$ crash S1", "crash S1"),
        (">>> crash S1", "crash S1"),
        ("> crash S1\n> restart S1", "crash S1\nrestart S1"),
        ("12: crash S1", "crash S1"),
        ("    12\tcrash S1", "crash S1"),
        ("crash S1;", "crash S1"),
        // Accents that are characters of their own.
        ("expect S1 key cafe\u{301} 5", "expect S1 key \"cafe\u{301}\" 5"),
    ] {
        let read = Script::parse(typed).map(|script| script.to_string());
        assert_eq!(read, Ok(format!("{meant}\n")), "{typed}");
    }
}

/// What somebody has to say is nobody's to correct.
#[test]
fn texts_stay_as_they_are() {
    for line in [
        "propose S1 \"SET x ５\"",
        "propose S1 \"set x “a”\u{200b}　b\"",
        "mark Here",
        "mark ５",
        "expect S1 key X None",
        "expect S1 log 1:Noop 1:Ａ",
        "> Crash S1, then wait 150 ms：what now？",
        "// crash s1",
    ] {
        assert_eq!(Script::parse(line).map(|script| script.to_string()), Ok(format!("{line}\n")));
    }
    let [line] = &Script::parse("propose s1 “Set x ５”").unwrap().lines[..] else { panic!("one line") };
    assert_eq!(line.to_string(), "propose S1 \"Set x ５\"");
}

#[test]
fn a_mistake_is_told_at_its_place_in_what_was_typed() {
    for (line, column, found) in [
        ("Crash s1 now", 10, "now"),
        ("Crash server1", 7, "server1"),
        ("propose S1 set x 5 6", 12, "set x 5 6"),
        ("wait 1,500 ms", 6, "1,500 ms"),
        ("ｃｒａｓｈ　Ｓ１ ｎｏｗ", 10, "ｎｏｗ"),
        ("wait until s1 chief within 2 s", 15, "chief"),
        ("\u{1b}[32mexpect\u{1b}[0m s1 chief", 20, "chief"),
        ("12: crush S1", 5, "crush"),
        ("drop Append\u{200b}Entries S1 X9", 24, "X9"),
    ] {
        let errors = Script::parse(line).expect_err(line);
        let error = &errors[0].error;
        assert_eq!((error.column, &error.found), (column, &FoundText::Text(found.to_owned())), "{line}");
    }
}

#[test]
fn a_length_without_a_unit_means_what_it_did_and_is_pointed_out() {
    let text = "raftglass heartbeat=50000 latency=5..15ms\n\nwait until leader within 2000\nWait ２０００\nwait 0\nwait 3 events\nwait 5 ms\nslow S1 S2 5..10\n@100 #3 crash S1\nexpect S1 term 5";
    let script = Script::parse(text).unwrap();
    assert_eq!(script.lines[2].to_string(), "wait until leader within 2ms");
    let found: Vec<_> = script::unitless(text)
        .into_iter()
        .map(|length| (length.line, length.error.column, length.error.found))
        .collect();
    let expected = [(1, 21, "50000"), (3, 26, "2000"), (4, 6, "２０００"), (8, 12, "5..10")];
    assert_eq!(
        found,
        expected.map(|(line, column, found)| (line, column, FoundText::Text(found.to_owned())))
    );
}

#[test]
fn lines_end_where_editors_end_them() {
    let expected = Script::parse("// why\nelect S1\npropose S1 \"a\"\n").unwrap();
    for end in ["\r\n", "\r", "\u{2028}", "\u{2029}", "\u{b}"] {
        assert_eq!(
            Script::parse(&["// why", "elect S1", "propose S1 \"a\"", ""].join(end)),
            Ok(expected.clone()),
            "{end:?}"
        );
    }
    // In quotes it is a part of the text, and printed so that no editor takes it for an end.
    let line = Script::parse("propose S1 \"a\u{2028}b\"").unwrap().to_string();
    assert_eq!(line, "propose S1 \"a\\u{2028}b\"\n");
    assert_eq!(Script::parse(&line), Script::parse("propose S1 \"a\u{2028}b\""));
}
