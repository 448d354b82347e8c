use super::*;
use raftglass_trace::Trace;

/// Server 0 is elected, sends a heartbeat that is lost, and is cut off; server 1 votes for 2 in the same term.
const TRACE_LINES: &str = r#"{"t":1000,"event":"start","at":0}
{"t":1000,"event":"start","at":1}
{"t":1000,"event":"start","at":2}
{"t":5000,"n":1,"way":100,"us":50,"at":1,"rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}
{"t":6000,"n":2,"sent":5900,"from":0,"to":"2","lost":"request","rpc":"AppendEntries","args":{"Term":1,"LeaderId":0,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":null,"LeaderCommit":0}}
{"t":7000,"event":"disconnect","at":0}
{"t":900000,"n":3,"way":100,"us":50,"at":1,"rpc":"RequestVote","args":{"Term":1,"CandidateId":2,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}"#;

#[test]
fn the_whole_test_and_the_messages_around_the_wrong_answer_are_drawn() {
    let trace = Trace::read(TRACE_LINES.as_bytes()).expect("a trace");
    let test = &trace.tests[0];
    let judgement = test.judge();
    let first = judgement.first.expect("a second vote");
    let timeline = TestTimeline::new(test, &judgement, Vec::new());
    let (svg, _) = timeline.draw(1_000);
    for expected in ["lane-cut", "term-1\"><rect class=\"dg-leads", "dg-mark elected", "dg-mark violation"] {
        assert!(svg.contains(expected), "{expected} is not in {svg}");
    }
    let messages = timeline.messages(test, &judgement, first).expect("a diagram");
    for expected in [
        "data-end=\"lost\"",
        "data-from=\"S3\" data-to=\"S2\"",
        "dg-mark violation",
        "<title>wrong</title>",
        "dg-mark cut-off",
        "<title>disconnected</title>",
    ] {
        assert!(messages.svg.contains(expected), "{expected} is not in {}", messages.svg);
    }
    assert_eq!((messages.event_at(0.0), messages.event_at(-9_999.0)), (Some(first), Some(0)));
    assert_eq!((timeline.nearest(test, 0), timeline.nearest(test, 6)), (Some(0), Some(5)));
}

#[test]
fn no_text_of_the_trace_or_the_tester_is_drawn() {
    let lines = TRACE_LINES.replace("\"Entries\":null", "\"Entries\":[{\"Term\":1,\"Command\":\"<img>\"}]");
    let trace = Trace::read(lines.as_bytes()).expect("a trace");
    let test = &trace.tests[0];
    let judgement = test.judge();
    let note =
        |check| Note { line: 1, time: Some((2_000, 3_000)), server: None, text: "<img>".into(), check };
    let timeline = TestTimeline::new(test, &judgement, vec![note(Some(false)), note(None)]);
    let drawn = [timeline.draw(1_000).0, timeline.messages(test, &judgement, 4).expect("a diagram").svg];
    assert!(drawn.iter().all(|svg| svg.contains("<path") && !svg.contains("img")), "{drawn:?}");
}

#[test]
fn outdated_terms_get_one_quiet_mark_unless_they_may_explain_a_failure() {
    let mut lines: Vec<String> = TRACE_LINES.lines().take(4).map(str::to_owned).collect();
    lines.extend((2..6).map(|n| {
        format!(
            r#"{{"t":{n}00000,"n":{n},"us":50,"at":1,"rpc":"AppendEntries","args":{{"Term":1,"LeaderId":0,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":[{{"Term":1,"Command":7}}],"LeaderCommit":0}},"reply":{{"Term":0,"Success":true}}}}"#
        )
    }));
    let mut test = Trace::read(lines.join("\n").as_bytes()).expect("a trace").tests.remove(0);
    for (failed, errors) in [(false, vec![]), (true, vec![4, 7])] {
        (test.failed, test.end) = (Some(failed), Some(u64::from(u32::MAX)));
        let judgement = test.judge();
        let timeline = TestTimeline::new(&test, &judgement, Vec::new());
        assert_eq!(Vec::from_iter((0..8).filter(|event| timeline.is_error(&judgement, *event))), errors);
        let (whole, _) = timeline.draw(1_000);
        assert_eq!(whole.matches("lane-harmless").count(), usize::from(!failed));
        let messages = timeline.messages(&test, &judgement, 5).expect("a diagram").svg;
        assert_eq!([whole, messages].map(|svg| svg.contains("dg-mark violation")), [failed; 2]);
    }
}
