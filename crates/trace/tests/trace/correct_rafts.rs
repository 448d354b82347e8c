//! Property test: the judge accuses no correct Raft, whatever its style and however its trace is damaged.
//!
//! `RAFTGLASS_SEEDS=5000 cargo test -p raftglass-trace correct_rafts` tries more seeds.

mod cluster;
mod encoding;
mod hook;
mod incomplete;
mod log;
pub mod random;
mod safety;
pub mod scenario;
mod server;
mod style;

use encoding::Spare;
use raftglass_test_support::seeds;
use raftglass_trace::{Check, Event, EventKind, Fault, Judgement, Request, Trace, Verdict};
use scenario::{EARLIER_RUN, Loss, Sample, Scenario, trace_with_lone_applies};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Range;
use style::{PreVote, SelfCalls};

/// Minimum number of seeds. With fewer, some styles may not occur.
const MIN_SEEDS: u64 = 100;

/// Cases that must occur in the servers of some seed.
const CASES: [&str; 12] = [
    "acceptance before a snapshot",
    "batch",
    "deleted entry in a saved list",
    "fast backtracking",
    "installed snapshot",
    "overwritten entry",
    "refusal before a snapshot",
    "request after a crash",
    "restart",
    "save after a crash",
    "unsaved entry of a leader",
    "won pre-vote",
];

/// A name, and the condition under which a scenario has it.
type Kind = (&'static str, fn(&Scenario) -> bool);

/// Kinds of traces in each of which most replies must be judged.
const KINDS: [Kind; 22] = [
    ("intact", |it| !it.starts_late && it.loss == Loss::None),
    ("snapshots", |it| it.style.snapshot_every.is_some()),
    ("pre-vote RPC", |it| it.style.pre_vote == PreVote::OwnRpc),
    ("pre-vote flag", |it| it.style.pre_vote == PreVote::Flag),
    ("no-ops", |it| it.style.no_op),
    ("log from 0", |it| it.style.from_zero),
    ("dummy entry", |it| it.style.sends_dummy),
    ("requests after a crash", |it| it.style.sends_after_crash),
    ("handlers after a crash", |it| it.style.handles_after_crash),
    ("placeholders", |it| it.style.placeholder.is_some()),
    ("pings", |it| it.style.self_calls == SelfCalls::Ping),
    ("broadcasts to oneself", |it| it.style.self_calls == SelfCalls::Broadcasts),
    ("spare elements", |it| it.style.encoding.spare != Spare::None),
    ("instances and hashes", |it| it.has_details),
    ("service", |it| it.is_service),
    ("no persistence", |it| !it.style.persists),
    ("several groups", |it| it.groups > 1),
    ("earlier hook", |it| !it.is_current_hook),
    ("late start", |it| it.starts_late),
    ("scattered loss", |it| matches!(it.loss, Loss::Scattered(_))),
    ("burst of loss", |it| matches!(it.loss, Loss::Burst(_))),
    ("earlier run", |it| it.has_earlier_run),
];

fn usual_seeds() -> Range<u64> {
    0..seeds::count(MIN_SEEDS).max(MIN_SEEDS)
}

/// Returns whether `line` has a reply that Figure 2 defines, and is not of the earlier run.
fn is_reply(line: &str) -> bool {
    let others = [r#""rpc":"PreVote""#, r#""PreVote":true"#, "InstallSnapshot", EARLIER_RUN];
    line.contains(r#""reply":"#) && !others.iter().any(|other| line.contains(other))
}

/// Returns whether a server sends a request to itself. Figure 2 defines no reply to that, so none is judged.
fn is_call_to_oneself(event: &Event) -> bool {
    let EventKind::Call(call) = &event.what else { return false };
    matches!(&call.request, Request::Message(message) if message.from == message.to)
}

/// Returns the first fault, except those for which the trace has lost the evidence without a sign.
///
/// No checker could do without this exemption. The tester's lines have no numbers, so removing a whole `save` or `apply`
/// line gives, byte for byte, the trace of a Raft that did not save or apply. The hook never loses such a line.
fn accusation<'a>(scenario: &Scenario, judgement: &'a Judgement) -> Option<(usize, &'a Fault)> {
    judgement.verdicts.iter().enumerate().find_map(|(event, verdict)| {
        let (Verdict::Wrong(fault) | Verdict::Follows(fault)) = verdict else { return None };
        let needs_tester_lines = matches!(
            **fault,
            Fault::NotSaved { .. }
                | Fault::UnsavedState { .. }
                | Fault::AppliedAgain { .. }
                | Fault::SkippedCommand { .. }
                | Fault::Snapshot { .. }
        );
        let is_excused = needs_tester_lines && scenario.loses_tester_lines && scenario.loss != Loss::None;
        (!is_excused).then_some((event, &**fault))
    })
}

#[test]
fn the_judge_accuses_no_correct_raft() {
    let mut covered = BTreeSet::new();
    // Numbers of judged replies and of all replies, by kind of trace.
    let mut replies: BTreeMap<&str, (usize, usize)> = KINDS.iter().map(|(name, _)| (*name, (0, 0))).collect();
    // Numbers of the tests that each check covers completely, and of those that record everything.
    let (mut complete, mut intact) = (vec![0; Check::ALL.len()], 0);
    seeds::for_each(usual_seeds(), |seed| {
        let Sample { scenario, text, covered: cases } = Sample::new(seed);
        covered.extend(cases);
        // Without group IDs, names and first elections, the lines of two correct groups are also those of one group with
        // two leaders in a term. A checker that spared them could report no such fault. The hook names each group.
        let names_group =
            scenario.is_current_hook || text.contains("server-1-") || text.contains("server-2-");
        if scenario.groups > 1 && scenario.starts_late && !names_group {
            return;
        }
        let trace = Trace::read(text.as_bytes()).unwrap_or_else(|error| panic!("seed {seed}: {error:?}"));
        let lines: Vec<&str> = text.lines().collect();
        let mut all = lines.iter().filter(|line| is_reply(line)).count();
        let mut judged = 0;
        for test in &trace.tests {
            assert_eq!(test.unreadable_line, None, "seed {seed}");
            let judgement = test.judge();
            if scenario.records_everything() {
                intact += 1;
                for (check, count) in Check::ALL.iter().zip(&mut complete) {
                    *count += usize::from(judgement.coverage.unchecked_by(*check).next().is_none());
                }
            }
            for (event, verdict) in test.events.iter().zip(&judgement.verdicts) {
                match (is_reply(lines[event.line - 1]), is_call_to_oneself(event)) {
                    (true, true) => all -= 1,
                    (true, false) => judged += usize::from(*verdict == Verdict::Right),
                    (false, _) => {}
                }
            }
            if let Some((event, fault)) = accusation(&scenario, &judgement) {
                let path = format!("{}/correct-raft-{seed}.jsonl", env!("CARGO_TARGET_TMPDIR"));
                fs::write(&path, &text).unwrap();
                panic!("{path}:{}: {fault:?} in {scenario:?}", test.events[event].line);
            }
        }
        // The earlier hook does not record the group of a reply, so none can be judged.
        if scenario.groups == 1 || scenario.is_current_hook {
            for (name, _) in KINDS.iter().filter(|(_, applies)| applies(&scenario)) {
                let counts = replies.entry(name).or_default();
                *counts = (counts.0 + judged, counts.1 + all);
            }
        }
    });
    if !seeds::are_fixed() {
        return;
    }
    assert_eq!(covered, BTreeSet::from(CASES));
    for (check, count) in Check::ALL.iter().zip(complete).filter(|(check, _)| **check != Check::Replies) {
        assert!(intact > 0 && count * 4 >= intact * 3, "{check:?} covers only {count} of {intact} tests");
    }
    for (name, (judged, all)) in replies {
        assert!(all > 0 && judged * 4 >= all * 3, "{name}: only {judged} of {all} replies are judged");
    }
}

#[test]
fn a_leader_that_applies_alone_is_found() {
    let (mut found, mut all) = (0, 0);
    seeds::for_each(0..seeds::count(40).max(40), |seed| {
        let text = trace_with_lone_applies(seed);
        let test = &Trace::read(text.as_bytes()).expect("a trace").tests[0];
        let Some(apply) = test.events.iter().position(|event| matches!(event.what, EventKind::Apply { .. }))
        else {
            return;
        };
        let judgement = test.judge();
        let is_found =
            matches!(judgement.fault(), Some((event, Fault::AppliedEarly { .. })) if event == apply);
        let mut unchecked = judgement.coverage.unchecked_by(Check::Applies);
        let is_named = unchecked.any(|item| item.line == Some(test.events[apply].line));
        assert!(is_found || is_named, "seed {seed}: {:?}", judgement.fault());
        // An apply is not proven early if the request that gives it a majority was already sent.
        found += usize::from(matches!(judgement.fault(), Some((_, Fault::AppliedEarly { .. }))));
        all += 1;
    });
    println!("{found} of {all} are found");
    assert!(!seeds::are_fixed() || all >= 30 && found * 4 >= all * 3, "{found} of {all}");
}

#[test]
fn no_correct_raft_is_stuck_whenever_its_test_fails() {
    use raftglass_trace::{Hint, Judgement};
    seeds::for_each(usual_seeds(), |seed| {
        let text = Sample::new(seed).text;
        let lines: Vec<&str> = text.split_inclusive('\n').collect();
        for length in [lines.len() * 2 / 3, lines.len()] {
            for mut test in Trace::read(lines[..length].concat().as_bytes()).expect("a trace").tests {
                test.failed = Some(true);
                let hints = test.hints(&Judgement::default());
                let is_stuck =
                    |hint: &Hint| matches!(hint, Hint::KeepsRejecting { .. } | Hint::DoesNotLead { .. });
                assert!(!hints.iter().any(is_stuck), "seed {seed}, {length} lines: {hints:?}");
            }
        }
    });
}
