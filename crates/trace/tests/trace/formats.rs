//! Tests that encodings, formats and numbering conventions do not change the result.

use super::builder::{TraceBuilder, judged, without_numbers};
use raftglass_raft::{Body, Entry, Term};
use raftglass_trace::{EventKind, Fault, Request, Trace, Unreadable};

fn sample() -> String {
    let mut lines = TraceBuilder::replicated("Test (3B): basic agreement", 2);
    lines.vote(2, 1, 2, (1, 1), (2, true));
    lines.text
}

#[test]
fn encodings_colours_and_time_stamps_change_nothing() {
    let text = sample();
    let expected = judged(&text);
    assert!(expected.0.is_some());
    let each = |change: &dyn Fn(&str) -> String| text.lines().map(change).collect::<String>();
    for form in [
        each(&|line| format!("{line}\r\n")),
        each(&|line| format!("{line}\r")),
        each(&|line| format!("{line}\r")) + "\n",
        each(&|line| format!("10%\r20%\r{line}\n")),
        each(&|line| format!("\u{1b}[32m{line}\u{1b}[0m\n")),
        each(&|line| format!("Dec 20 02:00:00 {line}\n")),
        each(&|line| format!("{line} S1 says something\n")),
        each(&|line| format!("{line}\n").replace("{\"t\":", "{ \"t\" : ")),
        text.replace("\"Term\"", "\"term\"").replace("CandidateId", "candidateID"),
        text.replace("PrevLogIndex", "PrevIdx").replace("VoteGranted", "Granted"),
    ] {
        assert_eq!(judged(&form), expected, "{form}");
    }
    let wide: Vec<u8> = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(Trace::read(&wide), Trace::read(text.as_bytes()));
    assert_eq!(Trace::read(&wide[2..]), Err(Unreadable::NotText), "without the byte-order mark");
    let cut_surrogate = [&wide[..], b"\0\xd8"].concat();
    assert_eq!(Trace::read(&cut_surrogate).unwrap().tests, Trace::read(text.as_bytes()).unwrap().tests);
}

/// Removes the line numbers from a fault, since they depend on the layout of the file.
fn without_lines((_, mut fault): (usize, Fault)) -> Fault {
    if let Fault::Answer { earlier: Some(earlier), .. } = &mut fault {
        earlier.line = 0;
    }
    fault
}

#[test]
fn keys_numbers_and_answers_have_many_forms() {
    let text = sample();
    let expected = judged(&text);
    // Sorted keys, as Go's maps and many libraries write them.
    let sorted =
        text.lines().map(|line| serde_json::from_str::<serde_json::Value>(line).expect("JSON").to_string());
    let sorted = sorted.collect::<Vec<_>>().join("\n");
    assert!(sorted.contains("{\"args\":"));
    let as_text = (0..3).fold(text.clone(), |text, number| {
        text.replace(&format!("Term\":{number}"), &format!("Term\":\"{number}\""))
    });
    for form in [
        sorted.clone(),
        format!("[{}]", sorted.replace('\n', ",")),
        // As `jq` prints it.
        sorted.replace(",\"", ",\n  \"").replace('}', "\n}"),
        as_text,
        text.replace("\"VoteGranted\":true", "\"VoteGranted\":1")
            .replace("\"Success\":true", "\"Success\":1"),
        text.replace("\"LastLogIndex\":0,", ""),
        text.replace("000,\"", "000.5,\""),
    ] {
        assert_eq!(judged(&form).0.map(without_lines), expected.0.clone().map(without_lines), "{form}");
    }
}

/// `go test -json` splits long lines, container engines store a line as a string, and loggers use their own
/// time field.
#[test]
fn reads_lines_from_log_envelopes() {
    let text = sample();
    let expected = judged(&text);
    let as_text = |text: &str| serde_json::Value::from(text).to_string();
    let go = |text: &str| {
        format!(
            r#"{{"Time":"2026-12-18T10:17:47.1Z","Action":"output","Package":"6.5840/raft","Output":{}}}{}"#,
            as_text(text),
            "\n"
        )
    };
    let pieces = |line: &str| {
        let (one, other) = line.split_at(line.len() / 2);
        go(one) + &go(&format!("{other}\n"))
    };
    let all_but_last = |line: &str| line.starts_with("{\"t\"") && !text.trim_end().ends_with(line);
    let whole: String =
        text.lines().filter(|line| all_but_last(line)).map(|line| go(&format!("{line}\n"))).collect();
    let docker = |line: &str| {
        format!(
            "{{\"log\":{},\"stream\":\"stdout\",\"time\":\"2026-12-18T10:17:47Z\"}}\n",
            as_text(&format!("{line}\n"))
        )
    };
    let logger = |line: &str| match line.contains("\"rpc\"") {
        true => line.replace("{\"t\":", "{\"level\":\"info\",\"ts\":") + "\n",
        false => format!("{line}\n"),
    };
    for form in [
        whole + &pieces(text.lines().last().unwrap()),
        text.lines().map(docker).collect(),
        text.lines().map(logger).collect(),
        text.replace("\"args\":", "\"request\":").replace("\"reply\":", "\"response\":"),
    ] {
        assert_eq!(judged(&form), expected, "{form}");
    }
}

#[test]
fn non_boolean_result_cannot_be_judged() {
    let text = sample().replace("\"VoteGranted\":true}}", "\"VoteGranted\":7}}");
    let trace = Trace::read(text.as_bytes()).unwrap();
    assert!(trace.tests[0].unread.is_some());
}

#[test]
fn commands_keep_all_their_digits() {
    let text = sample().replace("\"Command\":2", "\"Command\":9223372036854775807");
    let trace = Trace::read(text.as_bytes()).unwrap();
    let sent = trace.tests[0].calls().find_map(|(_, call)| match &call.request {
        Request::Message(message) => match &message.body {
            Body::AppendEntries { entries, .. } => entries.get(1).cloned(),
            _ => None,
        },
        _ => None,
    });
    assert_eq!(sent, Some(Entry::command(Term(1), *b"9223372036854775807")));
}

#[test]
fn a_log_may_begin_at_0() {
    let text = sample();
    let shifted = (0..3).fold(text.clone(), |text, index| {
        ["PrevLogIndex", "LastLogIndex", "LeaderCommit"].iter().fold(text, |text, field| {
            text.replace(&format!("\"{field}\":{index}"), &format!("\"{field}\":{}", index - 1))
        })
    });
    assert!(shifted.contains(":-1,"));
    assert_eq!(judged(&shifted), judged(&text));
}

/// With a placeholder at index 0, the count is 1 while nothing is committed.
#[test]
fn leader_commit_may_be_a_count() {
    let mut lines = TraceBuilder::elected("a number");
    lines.append((0, 1, 1), (0, 0), &[], 1, (1, true));
    for server in [1, 2] {
        lines.append((0, server, 1), (0, 0), &[1, 1], 1, (1, true));
    }
    lines.append((0, 1, 1), (2, 1), &[], 3, (1, true));
    assert_eq!(judged(&lines.text), (None, 0));
    lines.append((0, 1, 1), (2, 1), &[], 4, (1, true));
    assert!(judged(&lines.text).0.is_some());
}

#[test]
fn an_empty_log_may_end_at_1() {
    let mut lines = TraceBuilder::replicated("from 2 on", 2);
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    lines.vote(2, 1, 1, (0, 0), (1, true));
    let text = (0..3).rev().fold(lines.text.clone(), |text, index| {
        ["PrevLogIndex", "LastLogIndex", "LeaderCommit"].iter().fold(text, |text, field| {
            text.replace(&format!("\"{field}\":{index}"), &format!("\"{field}\":{}", index + 1))
        })
    });
    assert_eq!(judged(&text), judged(&lines.text));
}

/// With a placeholder at index 0, a heartbeat may use −1 to skip the consistency check.
#[test]
fn minus_1_may_mean_that_nothing_is_compared() {
    let mut lines = TraceBuilder::elected("a heartbeat at first");
    lines.append((0, 1, 1), (0, 0), &[], 0, (1, true));
    let text = lines.text.replace("\"PrevLogIndex\":0", "\"PrevLogIndex\":-1");
    let mut more = TraceBuilder::replicated("a heartbeat at first", 2);
    more.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    let rest: String =
        more.text.lines().skip(6).map(|line| line.replace("\"n\":", "\"n\":1") + "\n").collect();
    assert_eq!(judged(&without_numbers(&(text + &rest))), (None, 0));
}

#[test]
fn servers_may_have_names() {
    let text = ["alpha", "beta", "gamma"].iter().zip(0..).fold(sample(), |text, (name, number)| {
        ["at", "CandidateId", "LeaderId"].iter().fold(text, |text, field| {
            let text = text.replace(&format!("\"{field}\":{number},"), &format!("\"{field}\":\"{name}\","));
            text.replace(&format!("\"{field}\":{number}}}"), &format!("\"{field}\":\"{name}\"}}"))
        })
    });
    let trace = Trace::read(text.as_bytes()).unwrap();
    let test = &trace.tests[0];
    assert!(test.judge().first.is_some());
    let EventKind::Start(first) = test.events[0].what else { panic!("a start") };
    assert_eq!(trace.rename(&format!("{first} stops")), "alpha stops");
}

#[test]
fn unnumbered_calls_alone_suffice() {
    let calls = sample().lines().filter(|line| !line.contains("\"event\"")).collect::<Vec<_>>().join("\n");
    let text = without_numbers(&calls);
    assert!(judged(&text).0.is_some_and(|(line, _)| line == text.lines().count()));
}

#[test]
fn rejects_non_traces_and_oversized_input() {
    assert_eq!(Trace::read(b"ok  \t6.5840/raft1\t3.2s\n"), Err(Unreadable::NoTrace));
    assert_eq!(
        Trace::read(&b"\n".repeat(raftglass_trace::MAX_TRACE_LINES + 1)),
        Err(Unreadable::TooManyLines)
    );
    assert_eq!(Trace::read(&vec![b'x'; raftglass_trace::MAX_TRACE_BYTES + 1]), Err(Unreadable::TooLarge));
}

#[test]
fn splits_tests_where_servers_lose_all_state() {
    let first = TraceBuilder::replicated("first", 2).text;
    let second = TraceBuilder::replicated("second", 1).text.replace("\"t\":10", "\"t\":20");
    let text: String = (first + &second)
        .lines()
        .filter(|line| !line.contains("\"event\""))
        .map(|line| format!("{line}\n"))
        .collect();
    let trace = Trace::read(text.as_bytes()).unwrap();
    assert_eq!(trace.tests.iter().map(|test| test.events.len()).collect::<Vec<_>>(), [4, 4]);
    assert!(trace.tests.iter().all(|test| test.judge().first.is_none()));
}

#[test]
fn records_the_offset_of_a_log_that_counts_from_0() {
    let text = TraceBuilder::elected("from 0").text;
    let offset = |text: &str| Trace::read(text.as_bytes()).expect("a trace").index_offset;
    assert_eq!((offset(&text), offset(&text.replace("\"LastLogIndex\":0", "\"LastLogIndex\":-1"))), (0, 1));
    // Index 0 in term 0 is an empty log in both numberings.
    let from_zero = text.replace("\"LastLogIndex\":0", "\"LastLogIndex\":-1");
    let election_only = text.lines().filter(|line| !line.contains("AppendEntries"));
    let end = r#"{"t":9000000,"event":"end","failed":false}"#;
    let both = election_only.chain([end]).chain(from_zero.lines()).collect::<Vec<_>>().join("\n");
    let trace = Trace::read(both.as_bytes()).expect("a trace");
    assert_eq!((trace.tests.len(), trace.index_offset), (2, 1));
}

/// Python's `json.dumps` writes an emoji as a pair of escaped surrogates.
#[test]
fn a_surrogate_pair_is_one_character() {
    let trace = Trace::read(TraceBuilder::elected(r"smile \ud83d\ude00").text.as_bytes()).expect("a trace");
    assert_eq!(trace.tests[0].name, "smile 😀");
}

#[test]
fn more_than_63_servers_are_reported() {
    for prefix in ["", "node"] {
        for (first, count) in [(0, 63), (0, 64), (1, 63), (1, 64), (62, 3), (30, 100)] {
            let ascending: Vec<usize> = (first..first + count).collect();
            for numbers in [ascending.iter().rev().copied().collect(), ascending] {
                let start = |at| format!("{{\"t\":1,\"event\":\"start\",\"at\":\"{prefix}{at}\"}}\n");
                let text: String = numbers.iter().map(start).collect();
                let trace = Trace::read(text.as_bytes()).expect("a trace");
                let found = (trace.tests[0].members().len(), trace.has_too_many_servers);
                assert_eq!(found, (count.min(63), count > 63), "{prefix} {numbers:?}");
            }
        }
    }
}
