//! The run of a trace on the page's own cluster.

use super::lines::TraceBuilder;
use raftglass_script::script::{Script, run};
use raftglass_trace::Trace;
use raftglass_view::shell::trace::{Divergence, ReplayScript};

fn retried(text: &str) -> ReplayScript {
    let trace = Trace::read(text.as_bytes()).expect("a trace");
    let test = &trace.tests[0];
    let retry = ReplayScript::new(&trace, test, &test.judge()).expect("a script");
    let script = Script::parse(&retry.script).unwrap_or_else(|errors| panic!("{}: {errors:?}", retry.script));
    run(&script).unwrap_or_else(|failure| panic!("{}: {failure:?}", retry.script));
    retry
}

#[test]
fn a_right_run_is_the_same_on_the_page() {
    let mut lines = TraceBuilder::replicated("right", 2);
    for server in [1, 2] {
        lines.append((0, server, 1), (2, 1), &[], 2, (1, true));
    }
    lines.time += 1_000_000;
    lines.append((0, 1, 1), (2, 1), &[], 2, (1, true));
    let retry = retried(&lines.text);
    assert_eq!(retry.divergence, Divergence::Nowhere, "{}", retry.script);
    // The page counts from 1: only S0 has another name there.
    for line in ["timeout S3\n", "propose S3 \"1\"\npropose S3 \"2\"\n"] {
        assert!(retry.script.contains(line), "{}", retry.script);
    }
}

#[test]
fn a_wrong_run_is_the_same_until_it_goes_wrong() {
    let mut lines = TraceBuilder::new("a vote is forgotten");
    lines.vote(0, 1, 1, (0, 0), (1, true));
    lines.time += 50_000;
    lines.event("crash", 1);
    lines.event("start", 1);
    lines.vote(2, 1, 1, (0, 0), (1, true));
    let ReplayScript { script, divergence, .. } = retried(&lines.text);
    assert_eq!(divergence, Divergence::Wrong, "{script}");
    assert!(script.contains("restart S1\n"), "{script}");
    let script =
        Script::parse(&format!("{script}expect S1 vote S3\nexpect S2 candidate\n")).expect("a script");
    run(&script).expect("the page's server keeps its vote");
}
