//! Tests of lists that refer to the items of earlier lines.

use raftglass_raft::{Body, Message};
use raftglass_trace::{Request, Trace};

/// The fields of a line, with `@` in place of the arguments.
const PLAIN: &str = r#""from":2,"args":@"#;
const PACKED: &str = r#""packed":{"from":2,"args":@}"#;

/// Returns the line of an accepted AppendEntries.
fn append(number: usize, form: &str, entries: &str) -> String {
    let time = 1_600_000_000_000_000 + 10_007 * number as u64;
    let args =
        format!(r#"{{"Term":1,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":{entries},"LeaderCommit":0}}"#);
    let (fields, reply) = (form.replace('@', &args), r#"{"Term":1,"Success":true}"#);
    format!(r#"{{"t":{time},"n":{number},"us":5,"at":1,"rpc":"AppendEntries",{fields},"reply":{reply}}}"#)
        + "\n"
}

fn packed(number: usize, parts: &str) -> String {
    append(number, PACKED, &format!(r#"{{"$parts":[{parts}],"id":"{number}"}}"#))
}

fn read(text: &str) -> Trace {
    Trace::read(text.as_bytes()).expect("a trace")
}

fn understood(trace: &Trace) -> Vec<bool> {
    trace.tests[0].calls().map(|(_, call)| matches!(call.request, Request::Message(_))).collect()
}

const ENTRY: &str = r#"[{"Term":1,"Command":7}]"#;
const COPY: &str = r#"{"of":"1","skip":0,"take":1}"#;

#[test]
fn packed_lists_are_read_like_plain_ones() {
    for (container, item) in [
        ("@", r#"{"Term":1,"Command":"é],@"}"#),
        ("@", r#"{"Term":1,"Cmd":{"$parts":@}}"#),
        ("@", r#"[1,"set x @"]"#),
        (r#"{"start":1,"values":@}"#, r#"{"Term":1,"Command":@}"#),
        (r#"{"terms":[1,1,1],"commands":@}"#, "@"),
    ] {
        let [a, b, c, d] = ["5", "6", "7", "8"].map(|command| item.replace('@', command));
        let trace = |form, lists: [String; 3]| {
            let line = |(list, number): (&String, _)| append(number, form, &container.replace('@', list));
            read(&lists.iter().zip(1..).map(line).collect::<Vec<_>>().join("a prefix "))
        };
        let plain = [format!("[{a},{b},{c}]"), format!("[{d},{b},{c}]"), format!("[{d},{b},{c}]")];
        let lists = [
            format!(r#"{{"$parts":[[{a},{b},{c}]],"id":"x"}}"#),
            format!(r#"{{"id": "y", "$parts": [[{d}], {{"of":"x","skip":1,"take":2}}]}}"#),
            r#"{"$parts":[{"of":"y","skip":0,"take":3}]}"#.to_owned(),
        ];
        let expanded = trace(PACKED, lists);
        assert_eq!(understood(&expanded), [true; 3], "{item}");
        assert_eq!(expanded, trace(PLAIN, plain));
    }
}

#[test]
fn a_broken_reference_is_not_understood() {
    for parts in [
        "",
        "null",
        r#"{"of":"1"}"#,
        r#"{"of":"2","skip":0,"take":1}"#,
        r#"{"of":"1","skip":0,"take":0}"#,
        r#"{"of":"1","skip":1,"take":1}"#,
        r#"{"of":"1","skip":9223372036854775807,"take":9223372036854775807}"#,
    ] {
        let dependent = packed(3, r#"{"of":"2","skip":0,"take":1}"#);
        let trace = read(&[packed(1, ENTRY), packed(2, parts), dependent, packed(4, COPY)].concat());
        assert_eq!(understood(&trace), [true, false, false, true], "{parts}");
        assert_eq!(trace.tests[0].judge().first, None);
    }
}

#[test]
fn a_lost_reply_does_not_hide_its_torn_handler() {
    let torn = packed(1, ENTRY).replace("true}}", "");
    let lost = packed(1, COPY).replace(r#""at""#, r#""lost":"reply","to""#);
    let trace = read(&[torn, lost, packed(2, ENTRY)].concat());
    assert_eq!((trace.torn, trace.tests[0].missing), (2, 1));
    assert_eq!(trace.tests[0].unreadable_line, None);
}

#[test]
fn expansion_is_limited() {
    // Each later line counts as 5 MB when it exceeds the limit for one call.
    let large = packed(1, &ENTRY.replace('7', &format!("\"{}\"", "x".repeat((1 << 20) - 100))));
    let copies: String = (2..200).map(|number| packed(number, &[COPY; 5].join(","))).collect();
    let trace = read(&(large + &copies));
    assert_eq!(understood(&trace)[..2], [true, false]);
    assert_eq!(trace.truncated_at, Some(103));
}

#[test]
fn equal_lists_share_their_memory() {
    let trace = read(&[1, 2].map(|number| packed(number, &[ENTRY; 2].join(","))).concat());
    let mut addresses = trace.tests[0].calls().map(|(_, call)| match &call.request {
        Request::Message(Message { body: Body::AppendEntries { entries, .. }, .. }) => entries.as_ptr(),
        other => panic!("{other:?}"),
    });
    assert_eq!(addresses.next().expect("a call"), addresses.next().expect("a call"));
}
