//! Tests of the optional `step` lines.

use raftglass_raft::{ServerId, Term};
use raftglass_trace::{Step, Trace};

/// A test with five lines, whose clock counts from the Unix epoch.
const TEST: &str = r#"{"t":1600000000000001,"event":"start","at":0}
{"t":1600000000000002,"event":"start","at":1}
{"t":1600000000000003,"event":"test","name":"one vote"}
{"t":1600000000000100,"at":1,"rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}
{"t":1600000000000200,"event":"end","failed":false}
"#;
const EPOCH: u64 = 1_600_000_000_000_000;

fn step(time: u64, fields: &str) -> String {
    format!("{{\"t\":{},\"event\":\"step\",{fields}}}\n", EPOCH + time)
}

/// Reads `TEST` followed by `lines`, checks that they affect nothing but the steps, and returns these with their
/// end.
fn read_steps(lines: &str) -> (Vec<Step>, Option<u64>) {
    let mut trace = Trace::read(format!("{TEST}{lines}").as_bytes()).unwrap();
    let test = &mut trace.tests[0];
    let steps = (std::mem::take(&mut test.steps), test.steps_end.take());
    let counted = steps.0.len() + std::mem::take(&mut trace.skipped.steps);
    assert_eq!(counted, lines.matches(r#""event":"step""#).count(), "{lines}");
    assert_eq!(Ok(trace), Trace::read(TEST.as_bytes()), "{lines}");
    steps
}

#[test]
fn reads_all_fields() {
    let fields =
        r#""at":1,"term":2,"leader":true,"timer":5000,"given":"{\"rpc\":1}","answer":"{}","printed":"a\n""#;
    let lines = [step(10, fields), step(10, r#""at":0,"timer":null"#), step(300, r#""at":0,"term":null"#)];
    let (steps, end) = read_steps(&lines.concat());
    let expected = Step {
        line: 6,
        time: EPOCH + 10,
        server: ServerId::new(2).unwrap(),
        given: r#"{"rpc":1}"#.to_owned(),
        answer: "{}".to_owned(),
        printed: "a\n".to_owned(),
        term: Some(Term(2)),
        leader: Some(true),
        timer: Some(Some(5000)),
    };
    assert_eq!((&steps[0], end), (&expected, None));
    let others: Vec<_> = steps[1..].iter().map(|step| (step.term, step.leader, step.timer)).collect();
    assert_eq!(others, [(None, None, Some(None)), (None, None, None)]);
}

#[test]
fn steps_end_at_a_marker_or_an_unreadable_step() {
    for (line, expected_end) in [
        (format!("{{\"t\":{},\"event\":\"steps-end\"}}\n", EPOCH + 20), 20),
        (step(20, r#""at":0,"timer":"soon""#), 20),
        (step(20, r#""at":0,"term":-1"#), 20),
        (step(20, r#""at":0,"given":{}"#), 20),
        (step(20, r#""at":"server-2-x","group":2"#), 20),
        (step(20, r#""at":7"#), 10),
        (step(5, r#""at":0"#), 10),
        (step(20, r#""at":0,"given":"cut off"#), 10),
        ("{\"t\":null,\"event\":\"step\",\"at\":0}\n".to_owned(), 10),
    ] {
        let (steps, end) = read_steps(&[step(10, r#""at":0"#), line.clone(), step(30, r#""at":0"#)].concat());
        assert_eq!((steps.len(), end), (1, Some(EPOCH + expected_end)), "{line}");
    }
}

#[test]
fn each_test_has_its_own_steps() {
    let steps = |count| step(10, r#""at":0"#).repeat(count);
    let trace = Trace::read(format!("{TEST}{}{TEST}{TEST}{}", steps(2), steps(1)).as_bytes()).unwrap();
    assert_eq!(trace.tests.iter().map(|test| test.steps.len()).collect::<Vec<_>>(), [2, 0, 1]);
}
