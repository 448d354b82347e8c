//! Fuzzes the trace checker: any file must be handled without a panic, and a reported line must exist in it.

use super::engine::check;
use super::mutation::Mutations;
use bolero::TypeGenerator;
use raftglass::trace::Trace;

/// A run with an election, entries, a restart and a second election.
const TRACE: &str = r#"{"t":900,"event":"start","at":0}
{"t":901,"event":"start","at":1}
{"t":902,"event":"start","at":2}
{"t":950,"event":"test","name":"Test (3B): agreement"}
{"t":1000,"n":1,"way":9,"us":50,"at":1,"rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}
{"t":1100,"n":2,"way":9,"us":50,"at":1,"rpc":"AppendEntries","args":{"Term":1,"LeaderId":0,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":[{"Term":1,"Command":9223372036854775807},{"Term":1,"Command":null}],"LeaderCommit":0},"reply":{"Term":1,"Success":true}}
{"t":1120,"n":3,"sent":1110,"from":0,"to":"server-0-2","lost":"cut","rpc":"AppendEntries","args":{"Term":1,"LeaderId":0,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":null,"LeaderCommit":2}}
{"t":1130,"event":"apply","at":0,"index":1,"command":9223372036854775807}
{"t":1200,"event":"crash","at":1}
{"t":1300,"event":"start","at":1}
{"t":1400,"n":4,"way":9,"us":90,"at":1,"rpc":"RequestVote","args":{"Term":2,"CandidateId":2,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":2,"VoteGranted":false}}
{"t":1420,"n":5,"way":9,"us":50,"at":1,"rpc":"InstallSnapshot","args":{"Term":2,"LeaderId":2,"LastIncludedIndex":2,"LastIncludedTerm":1},"reply":{"Term":2}}
{"t":1500,"n":4,"late":7000}
{"t":1600,"event":"end","failed":true}
{"t":960,"event":"step","at":0,"term":1,"leader":false,"timer":250000,"given":"{\"event\":\"timer\"}","answer":"{\"send\":[{\"rpc\":[… 9 bytes …]}","printed":"term 1\u000a"}
{"t":1000,"event":"step","at":1,"timer":null,"given":"{\"event\":\"request\"}"}
{"t":1100,"event":"steps-end"}
"#;

/// A mutation of `TRACE`, or arbitrary bytes.
#[derive(Clone, Debug, TypeGenerator)]
enum File {
    Damaged(Mutations),
    Any(#[generator(bolero::produce::<Vec<u8>>().with().len(0..64_usize))] Vec<u8>),
}

#[test]
fn a_trace_is_judged_whatever_has_happened_to_it() {
    let original = Trace::read(TRACE.as_bytes()).expect("a trace");
    assert_eq!((original.tests.len(), original.torn, original.other_lines), (1, 0, 0));
    assert_eq!((original.tests[0].steps.len(), original.tests[0].steps_end), (2, Some(1100)));
    check!(20_000, File, |file| {
        let bytes = match file {
            File::Damaged(mutations) => mutations.to_text(TRACE).into_bytes(),
            File::Any(bytes) => bytes.clone(),
        };
        let Ok(trace) = Trace::read(&bytes) else { return };
        let lines = bytes.split(|byte| *byte == b'\n').count();
        for test in &trace.tests {
            let judgement = test.judge();
            assert_eq!(judgement.verdicts.len(), test.events.len());
            assert!(test.steps.is_sorted_by_key(|step| step.time));
            assert!(test.steps.iter().all(|step| test.members().contains(step.server)));
            if let Some(first) = judgement.first {
                assert!(judgement.fault().is_some());
                assert!((1..=lines).contains(&test.events[first].line));
            }
        }
    });
}
