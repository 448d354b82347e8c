//! Tests of line, setup and record parsing: round trips, error positions and lenient spelling.

use crate::proptest_generators::{any_placed, any_record, any_setup};
use proptest::prelude::*;
use raftglass_raft::UpToDate;
use raftglass_script::script::{self, Expected, FoundText, LineError, Script};
use raftglass_sim::{Micros, Setup, Span};

proptest! {
    #[test]
    fn actions_round_trip(placed in any_placed()) {
        let line = script::print_line(&placed);
        prop_assert!(!line.contains(['\n', '\r']), "{line:?} is one line");
        prop_assert_eq!(script::parse_line(&line), Ok(placed));
    }

    #[test]
    fn setups_round_trip(setup in any_setup()) {
        prop_assert_eq!(script::parse_setup(&script::print_setup(&setup)), Ok(setup));
    }

    #[test]
    fn records_round_trip(record in any_record()) {
        prop_assert_eq!(script::parse(&script::print(&record)), Ok(record));
    }

    #[test]
    fn arbitrary_line_parses_or_has_valid_error_position(line in any::<String>()) {
        for result in [script::parse_line(&line).map(|_| ()), script::parse_setup(&line).map(|_| ())] {
            if let Err(error) = result {
                check_error_position(&line, &error)?;
            }
        }
    }

    #[test]
    fn mutated_line_parses_or_has_valid_error_position(
        placed in any_placed(),
        at in any::<prop::sample::Index>(),
        replacement in any::<char>(),
    ) {
        let mut characters: Vec<char> = script::print_line(&placed).chars().collect();
        let index = at.index(characters.len());
        characters[index] = replacement;
        let line: String = characters.into_iter().collect();
        if let Err(error) = script::parse_line(&line) {
            check_error_position(&line, &error)?;
        }
    }
}

/// Checks that the error's column is in the line or just past its end, and that the found text is at that
/// column.
fn check_error_position(line: &str, error: &LineError) -> Result<(), TestCaseError> {
    prop_assert!(error.column >= 1);
    let rest: String = line.chars().skip(error.column - 1).collect();
    match &error.found {
        FoundText::End => prop_assert!(rest.is_empty() || rest.starts_with(' '), "{error} in {line:?}"),
        FoundText::Text(text) => prop_assert!(rest.starts_with(text.as_str()), "{error} in {line:?}"),
    }
    Ok(())
}

#[track_caller]
fn assert_parse_error(line: &str, column: usize, found: &str, expected: &str) {
    let error = script::parse_line(line).unwrap_err();
    assert_eq!(error.column, column, "{error}");
    assert_eq!(error.found, if found.is_empty() { FoundText::End } else { FoundText::Text(found.into()) });
    let message = error.to_string();
    assert!(message.ends_with(&format!(", expected {expected}")), "{message}");
}

#[test]
fn errors_report_column_found_and_expected() {
    assert_parse_error("", 1, "", "@NUMBER from 0 to 18446744073709551615");
    assert_parse_error("12 #3 crash S1", 1, "12", "@NUMBER from 0 to 18446744073709551615");
    assert_parse_error("@1 #x crash S1", 4, "#x", "#NUMBER from 0 to 18446744073709551615");
    assert_parse_error("@1 #+2 crash S1", 4, "#+2", "#NUMBER from 0 to 18446744073709551615");
    assert_parse_error(
        "@1 #2 crush S1",
        7,
        "crush",
        "propose, timeout, crash, restart, reload, reload-all, drop, disconnect, connect, ask, cut, heal, heal-all, partition, slow, duplicate, hold, release, pause, resume, freeze, thaw, timer, transfer, read, ask-read, ask-any, dial, disk",
    );
    assert_parse_error("@1 #2 crash", 12, "", "a server like S1");
    assert_parse_error("@1 #2 crash S0", 13, "S0", "a server like S1");
    assert_parse_error("@1 #2 crash 1", 13, "1", "a server like S1");
    assert_parse_error("@1 #2 crash S1 now", 16, "now", "the end of the line");
    assert_parse_error("@1 #2 propose S1 set", 18, "set", "a text in double quotes");
    assert_parse_error("@1 #2 propose S1 \"set", 22, "", "a closing double quote");
    assert_parse_error("@1 #2 propose S1 \"é\\q\"", 20, "\\q\"", r#"one of \\ \" \n \r \t \u{HEX}"#);
    assert_parse_error("@1 #2 propose S1 \"x\"y", 21, "y", "a space");
    let verbs = "set, remove, wipe, repair, fill, free, fail, fake-fsync, real-fsync, slow";
    assert_parse_error("@1 #2 disk S1 shred", 15, "shred", verbs);
    assert_parse_error("@1 #2 partition", 16, "", "a server like S1");
    assert_parse_error("@1 #2 partition S1 | | S2", 22, "|", "a server like S1");
    assert_parse_error("@1 #2 slow S1 S2 5", 18, "5", "two durations like 150..300ms");
    assert_parse_error(
        "@1 #2 dial lag 5",
        12,
        "lag",
        "election-timeout, heartbeat, latency, disk, loss, duplication",
    );
    assert_parse_error("@1 #2 drop 7", 12, "7", "mNUMBER from 0 to 18446744073709551615");
}

#[test]
fn setup_applies_defaults_and_rejects_invalid_settings() {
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

/// Enabled rules are omitted from the setup line, and disabled rules are printed.
#[test]
fn prints_only_disabled_rules() {
    let mut setup = Setup::new(7, 3);
    let default_line = script::print_setup(&setup);
    setup.rules.up_to_date = UpToDate::LengthOnly;
    setup.rules.adopt_higher_term = false;
    let suffix = " adopt-higher-term=off up-to-date=length-only";
    assert_eq!(script::print_setup(&setup), format!("{default_line}{suffix}"));
    assert!(!default_line.contains("on-conflict"), "{default_line}");
}

#[test]
fn record_error_reports_line_number() {
    let text = "// the first run\nraftglass engine=1 seed=7 servers=3\n\n@1 #0 crash S1\n@1 #0 boil S1\n";
    let error = script::parse(text).unwrap_err();
    assert_eq!((error.line, error.error.column), (5, 7));
    assert_eq!(script::parse("").unwrap_err().line, 1);
    let good = text.replace("boil", "restart");
    assert_eq!(script::parse(&good).unwrap().actions().len(), 2);
}

#[test]
fn parses_and_prints_duration_units() {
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

/// Each pair is a line as it may be typed or pasted, and its canonical form.
#[test]
fn corrects_unambiguous_spelling_variants() {
    for (typed, canonical) in [
        // Case, hyphens and underscores.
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
        // Durations.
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
        // Unusual and invisible whitespace.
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
        // Combining accents.
        ("expect S1 key cafe\u{301} 5", "expect S1 key \"cafe\u{301}\" 5"),
    ] {
        let read = Script::parse(typed).map(|script| script.to_string());
        assert_eq!(read, Ok(format!("{canonical}\n")), "{typed}");
    }
}

/// Lenient parsing must not change strings, notes or comments.
#[test]
fn free_text_is_not_corrected() {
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
fn error_column_refers_to_original_line() {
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
fn unitless_duration_is_an_error_if_typed_and_microseconds_if_stored() {
    let long = format!("button \"{}\" timer S1 7", "a".repeat(5_000));
    let text = format!(
        "raftglass heartbeat=50000 latency=5..15ms\n\nwait until leader within 2000\nWait ２０００\nwait 0\nwait 3 events\n\
         wait 5 ms\nslow S1 S2 5..10\n@100 #3 crash S1\nexpect S1 term 5\nwait 20.\ntimer leader 9\n> wait 5\ndial disk 0..0\n{long}"
    );
    let errors = Script::parse_typed(&text).unwrap_err();
    assert!(
        errors.iter().all(|error| error.error.expected == script::Expected::Remedy(script::Remedy::Unit))
    );
    let found =
        Vec::from_iter(errors.into_iter().map(|error| (error.line, error.error.column, error.error.found)));
    let expected = [
        (1, 21, "50000"),
        (3, 26, "2000"),
        (4, 6, "2000"),
        (8, 12, "5..10"),
        (11, 6, "20"),
        (12, 14, "9"),
        (15, long.len(), "7"),
    ];
    assert_eq!(
        found,
        expected.map(|(line, column, found)| (line, column, FoundText::Text(found.to_owned())))
    );
    assert_eq!(
        Script::parse("wait until leader within 2000").unwrap().to_string(),
        "wait until leader within 2ms\n"
    );
}

#[test]
fn stored_script_gets_its_units() {
    let stored = "raftglass heartbeat=40000 latency=5..10\r\n> wait 5\nWait  3 events\ntimer leader 100\nwait 0\nbananas 7";
    let expected = "raftglass heartbeat=40000us latency=5..10us\r\n> wait 5\nWait  3 events\ntimer leader 100us\nwait 0\nbananas 7";
    assert_eq!(script::with_units(stored), expected);
}

#[test]
fn accepts_all_line_terminators() {
    let expected = Script::parse("// why\nelect S1\npropose S1 \"a\"\n").unwrap();
    for end in ["\r\n", "\r", "\u{2028}", "\u{2029}", "\u{b}"] {
        assert_eq!(
            Script::parse(&["// why", "elect S1", "propose S1 \"a\"", ""].join(end)),
            Ok(expected.clone()),
            "{end:?}"
        );
    }
    // A line separator inside quotes is part of the string, and is escaped so that editors do not treat it as
    // a line break.
    let line = Script::parse("propose S1 \"a\u{2028}b\"").unwrap().to_string();
    assert_eq!(line, "propose S1 \"a\\u{2028}b\"\n");
    assert_eq!(Script::parse(&line), Script::parse("propose S1 \"a\u{2028}b\""));
}
