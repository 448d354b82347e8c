//! Tests that replay a trace on the simulated cluster.

use super::lines::TraceBuilder;
use super::oracle::{id, parse, raft};
use raftglass_script::script::{Script, run};
use raftglass_trace::Trace;
use raftglass_view::traces::{Divergence, ReplayScript};

fn replay_script(text: &str) -> ReplayScript {
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    let test = &trace.tests[0];
    let replay = raftglass_input::block_on(ReplayScript::new(&trace, test, &test.judge(), &mut async || ()))
        .expect("a script");
    let script =
        Script::parse(&replay.script).unwrap_or_else(|errors| panic!("{}: {errors:?}", replay.script));
    run(&script).unwrap_or_else(|failure| panic!("{}: {failure:?}", replay.script));
    replay
}

#[test]
fn correct_trace_replays_without_divergence() {
    let mut lines = TraceBuilder::replicated("right", 2);
    for server in [1, 2] {
        lines.append((0, server, 1), (2, 1), &[], 2, (1, true));
    }
    lines.time += 1_000_000;
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    let replay = replay_script(&lines.text);
    assert_eq!(replay.divergence, Divergence::Nowhere, "{}", replay.script);
    // Page ids count from 1, so only S0 is renamed.
    for line in ["timeout S3\n", "propose S3 \"1\"\npropose S3 \"2\"\n"] {
        assert!(replay.script.contains(line), "{}", replay.script);
    }
}

#[test]
fn faulty_trace_diverges_at_its_fault() {
    let mut lines = TraceBuilder::new("a vote is forgotten");
    lines.vote(0, 1, 1, (0, 0), (1, true));
    lines.time += 50_000;
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.vote(2, 1, 1, (0, 0), (1, true));
    let ReplayScript { script, divergence, .. } = replay_script(&lines.text);
    assert_eq!(divergence, Divergence::Wrong, "{script}");
    assert!(script.contains("restart S1\n"), "{script}");
    let script =
        Script::parse(&format!("{script}expect S1 vote S3\nexpect S2 candidate\n")).expect("a script");
    run(&script).expect("the page's server keeps its vote");
}

#[test]
fn the_note_on_a_vote_matches_the_replayed_cluster() {
    let mut wordings = std::collections::BTreeSet::new();
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/fixtures/traces");
    for file in std::fs::read_dir(folder).expect("the traces") {
        let path = file.expect("a file").path();
        if path.extension().is_none_or(|extension| extension != "jsonl") {
            continue;
        }
        let Ok(trace) = Trace::read(&std::fs::read(&path).expect("a file")) else { continue };
        for test in trace.tests.iter().filter(|test| ReplayScript::is_possible(test)) {
            let replay =
                raftglass_input::block_on(ReplayScript::new(&trace, test, &test.judge(), &mut async || ()));
            let Some(ReplayScript { script, .. }) = replay else { continue };
            let Some((_, note)) = script.split_once("> In this run, ") else { continue };
            let (wording, numbers) = parse(note.split_once('.').expect("a sentence").0);
            let world = run(&Script::parse(&script).expect("a script")).expect("a run");
            let server = raft(&world, numbers[0]).expect("a running server");
            let is_true = match &*wording {
                "S# votes for S#" => server.voted_for() == Some(id(numbers[1])),
                "S# does not vote for S#" => server.voted_for() != Some(id(numbers[1])),
                _ if wording.contains("asks for votes") => {
                    (server.term().0, server.voted_for()) == (numbers[2], Some(server.id()))
                }
                _ => continue,
            };
            assert!(is_true, "{}:\n{script}", path.display());
            wordings.insert(wording);
        }
    }
    assert!(wordings.len() >= 2, "{wordings:?}");
}
