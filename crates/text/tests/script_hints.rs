//! Tests the suggestions for syntax errors and the hints for failed script lines.

use raftglass_script::script::{self, Script};
use raftglass_text::panels::scripts;

fn mistake(line: &str) -> String {
    scripts::mistake(&Script::parse(line).unwrap_err()[0])
}

#[test]
fn suggests_keywords_of_several_words() {
    for (line, found, keyword) in [
        ("heal", "heal", "heal-all"),
        ("  Reload ", "Reload", "reload-all"),
        ("heal all", "heal all", "heal-all"),
        ("@5 #1 reload ALL", "reload ALL", "reload-all"),
        ("expect violated leader completeness", "leader completeness", "LeaderCompleteness"),
        ("Expect violated Leader　completness S1", "Leader　completness", "LeaderCompleteness"),
        ("expect violated leader-completness", "leader-completness", "LeaderCompleteness"),
        ("expect violated leader append-only", "leader append-only", "LeaderAppendOnly"),
        ("expect violated state machine safety", "state machine safety", "StateMachineSafety"),
        ("expect No-Leader", "No-Leader", "no leader"),
        ("drop append entries S1 S2", "append entries", "AppendEntries"),
        ("drop AppendEntrys S1 S2", "AppendEntrys", "AppendEntries"),
        ("drop request vote reply S1 S2", "request vote reply", "RequestVoteReply"),
        ("drop RequestVote reply S1 S2", "RequestVote reply", "RequestVoteReply"),
        ("raftglass seed=1 pre vote=on", "pre vote", "pre-vote"),
        ("raftglass commit only current term=off", "commit only current term", "commit-only-current-term"),
        ("disk S1 fake fsync", "fake fsync", "fake-fsync"),
        ("show next index", "next index", "next-index"),
    ] {
        assert_eq!(mistake(line), format!("“{found}”: did you mean {keyword}?"), "{line}");
    }
}

#[test]
fn wrong_arguments_get_no_suggestion() {
    for line in [
        "heal S1",
        "crash",
        "crash all",
        "reload 1",
        "heal-all x",
        "raftglass election-timeout=x",
        "heal 全部",
    ] {
        assert!(!mistake(line).contains("did you mean"), "{line}: {}", mistake(line));
    }
}

fn run_after_proposal(lines: &str) -> Result<(), String> {
    let setup = "raftglass noop=off election-timeout=60..60s heartbeat=60s";
    let text = format!("{setup}\nelect S1\npropose S1 \"set x 5\"\n{}", lines.replace("; ", "\n"));
    script::run(&Script::parse(&text).unwrap()).map(|_| ()).map_err(|failure| scripts::failure(&failure))
}

#[test]
fn hints_at_a_long_heartbeat_with_advice_that_works() {
    for condition in ["all commit 1", "S2 applied >= 1", "majority key x 5", "S1 leader and running commit 1"]
    {
        for verb in ["wait until", "wait 200ms; expect"] {
            let message = run_after_proposal(&format!("{verb} {condition}")).unwrap_err();
            assert!(message.contains("“timer S1 1ms”"), "{message}");
            run_after_proposal(&format!("wait until S1 commit 1; timer S1 1ms; {verb} {condition}")).unwrap();
        }
    }
}

#[test]
fn does_not_blame_the_heartbeat_for_other_failures() {
    for lines in [
        "expect all commit 1",
        "wait until all commit 2",
        "wait until all key x 6",
        "wait until all commit 1 and S2 leader",
        "wait 200ms; crash S1; expect running commit 1",
        "wait 200ms; crash S2; expect all commit 1",
        "wait 200ms; pause S2; expect all commit 1",
        "wait 200ms; cut S1 S2; expect all commit 1",
        "wait 200ms; timer S1 1ms; wait 2ms; expect all commit 1",
    ] {
        let message = run_after_proposal(lines).unwrap_err();
        assert!(message.contains("Found") && !message.contains("heartbeat"), "{lines}: {message}");
    }
}
