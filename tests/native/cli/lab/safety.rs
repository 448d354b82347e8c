//! Tests of the `safety` part on the command line: its story, its files and its replay.

use super::{RAFT, lab, with_bug, without_disk};
use crate::cli::harness::TestDir;
use serde_json::Value;
use std::fs;

/// Returns a Raft that saves its term but not its vote, and prints each event.
fn forgets_its_vote() -> String {
    with_bug(r#"self.save["term"], self.save["vote"] = term, vote"#, r#"self.save["term"] = term"#).replace(
        "    event = json.loads(line)\n",
        "    event = json.loads(line)\n    print('got', event['event'], file=sys.stderr)\n",
    )
}

#[test]
#[ignore = "needs Python"]
fn failure_is_a_short_story_with_files_that_replay() {
    let folder = TestDir::new().with_file("raft.py", forgets_its_vote()).with_file("fixed.py", RAFT);
    let read = |name: &str| fs::read_to_string(folder.0.join(name)).expect(name);
    let found = folder.run(&["lab", "safety", "--", "python3", "raft.py"], "");
    assert_eq!((found.errors.as_str(), found.status), ("", Some(1)));
    let restart = found.output.lines().find_map(|line| line.strip_suffix(" crashes and restarts"));
    let voter = restart.and_then(|line| line.split(' ').next_back()).expect("a restart");
    for expected in [
        format!(": {voter} votes for S"),
        format!("last lines that {voter} printed:\n"),
        format!("python3 raft.py < {voter}.in"),
        "(§5.2)\n".to_owned(),
        "to reproduce: raftglass lab --replay lab.schedule -- python3 raft.py\n".to_owned(),
    ] {
        assert!(found.output.contains(&expected), "{expected} is not in {}", found.output);
    }
    assert!(found.output.lines().count() <= 24, "{}", found.output);
    assert!(read("lab.log").contains(&format!(" {voter}: got request\n")));
    assert!(read(&format!("{voter}.in")).starts_with(r#"{"event":"start""#));
    assert_eq!(folder.run(&["check", "lab.trace"], "").status, Some(1));

    let trace = read("lab.trace");
    let replayed = folder.run(&["lab", "--replay", "lab.schedule", "--json", "--", "python3", "raft.py"], "");
    let test = &serde_json::from_str::<Value>(&replayed.output).expect("one object")["tests"][0];
    let steps = read("lab.schedule").lines().count() - 1;
    assert_eq!((replayed.status, test["story"].as_array().map(Vec::len)), (Some(1), Some(steps)), "{test}");
    assert_eq!(read("lab.trace"), trace);
    let fixed = folder.run(&["lab", "--replay", "lab.schedule", "--", "python3", "fixed.py"], "");
    assert!(fixed.output.starts_with(&format!("ok: safety: {steps} steps\n")), "{fixed:?}");
}

#[test]
#[ignore = "needs Python"]
fn program_that_elects_nobody_stalls() {
    let printed = lab(&["safety"], include_str!("../../../../src/cli/lab/skeleton/my_raft.py"));
    for expected in [": a connected majority elected no leader in ", "\n   1. S", "\n  hint: S"] {
        assert!(printed.output.contains(expected), "{expected}: {printed:?}");
    }
    assert_eq!(printed.status, Some(1));
}

#[test]
#[ignore = "needs Python"]
fn cluster_of_one_runs_on_request() {
    let printed = lab(&["safety", "--nodes", "1"], RAFT);
    assert!(printed.output.contains("elected no leader") && printed.status == Some(1), "{printed:?}");
    let printed = lab(&["safety", "--nodes", "8"], RAFT);
    assert!(
        printed.errors.contains("--nodes must be a number from 1 to 7.") && printed.status == Some(2),
        "{printed:?}"
    );
}

#[test]
#[ignore = "needs Python, and is slow"]
fn failure_that_needs_a_duplicate_fails_by_default() {
    let program =
        with_bug("self.votes = {self.id}", "self.votes = [self.id]").replace("votes.add", "votes.append");
    let printed = lab(&[], &program);
    let command =
        "To run only those tests: raftglass lab elections agreement persistence -- python3 raft.py\n";
    assert!(printed.output.contains(command), "{printed:?}");
    assert!(printed.output.ends_with("\n21 of 22 tests passed\n"), "{printed:?}");
    assert_eq!(printed.status, Some(1));
}

#[test]
#[ignore = "needs Python, and is slow"]
fn command_for_mits_tests_omits_those_that_need_a_disk() {
    let program = without_disk()
        .replace("self.votes = {self.id}", "self.votes = [self.id]")
        .replace("votes.add", "votes.append");
    let printed = lab(&["safety"], &program);
    let command = "raftglass lab elections agreement UnreliableAgree Figure8Unreliable -- python3 raft.py\n";
    assert!(printed.output.contains(command), "{printed:?}");
}

#[test]
#[ignore = "needs Python, and is slow"]
fn exception_on_a_duplicate_cites_no_section() {
    let program = with_bug("self.votes.add(", "assert peer not in self.votes; self.votes.add(");
    let printed = lab(&["safety"], &program);
    assert!(printed.output.contains("hint: this run has a message that arrives twice"), "{printed:?}");
    assert!(!printed.output.contains('§') && printed.status == Some(1), "{printed:?}");
}

#[test]
#[ignore = "needs Python, and is slow"]
fn part_with_some_unjudged_schedules_is_not_judged() {
    // Only clusters of two servers have requests that cannot be read.
    let program = with_bug(
        "    sys.stdout.write(json.dumps(raft.handle(event)) + \"\\n\")\n",
        r#"    if "blob" in event.get("args", {}):
        event["args"] = json.loads(event["args"]["blob"])
    answer = raft.handle(event)
    for message in answer.get("send", []) if len(raft.peers) == 1 else []:
        message["args"] = {"blob": json.dumps(message["args"])}
    print(json.dumps(answer))
"#,
    );
    let printed = lab(&["safety", "--strict"], &program);
    assert!(printed.output.contains("not judged: schedules that could not be checked"), "{printed:?}");
    assert_eq!(printed.status, Some(1));
}

#[test]
#[ignore = "needs Python"]
fn unsafe_step_after_a_warning_fails_the_test() {
    // The first leader's first request is refused, and the leader then commits without a majority.
    let program = with_bug("            if previous >= len(self.log):\n", "            if previous >= len(self.log) or self.id == self.refuses():\n")
        .replace("    def store(", "    def refuses(self):\n        self.seen = getattr(self, 'seen', 0) + 1\n        return self.id if self.seen == 1 else None\n\n    def store(");
    let warned = lab(&["FailNoAgree"], &program);
    assert!(warned.output.contains("\n  warning: ") && warned.status == Some(0), "{warned:?}");
    let printed = lab(
        &["InitialElection", "BasicAgree"],
        &program.replace("copies[len(copies) // 2]", "copies[0]").replace(
            "        self.answer[\"index\"] =",
            "        self.commit()\n        self.answer[\"index\"] =",
        ),
    );
    assert!(printed.output.contains("failed: 3B BasicAgree"), "{printed:?}");
    assert!(printed.output.contains("it cannot know that any entry is committed"), "{printed:?}");
}

#[test]
fn invalid_schedule_names_its_line() {
    let folder =
        TestDir::new().with_file("lab.schedule", "\u{feff}schedule servers 3 seed 1\r\n1 timer S9\r\n");
    let printed = folder.run(&["lab", "--replay", "lab.schedule", "--", "./raft"], "");
    assert!(printed.errors.starts_with("lab.schedule:2: error: not a line of a schedule."), "{printed:?}");
    assert_eq!(printed.status, Some(2));
}

#[test]
fn oversized_schedule_names_the_limit() {
    let folder = TestDir::new()
        .with_file("lab.schedule", "schedule servers 3 seed 1".to_owned() + &"\n".repeat(4 << 20));
    let printed = folder.run(&["lab", "--replay", "lab.schedule", "--", "./raft"], "");
    let expected = "lab.schedule: error: the file exceeds the size limit of 4 MiB\n";
    assert_eq!((printed.errors.as_str(), printed.status), (expected, Some(2)));
}

#[cfg(unix)]
#[test]
fn replay_that_ends_at_the_limit_of_events_names_it() {
    // The start is one event, and each step is one event and 999 requests.
    let send = vec![r#"{"to":2,"rpc":"A","args":{}}"#; 999].join(",");
    let steps: String = (1..=25).map(|step| format!("{step} timer S1\n")).collect();
    let folder = TestDir::new()
        .with_file("lab.schedule", format!("schedule servers 2 seed 1\n{steps}"))
        .with_file("answer", format!("{{\"timer\":1,\"send\":[{send}]}}\n"));
    let program = r#"read -r line; echo '{"timer":1}'; while read -r line; do cat answer; done"#;
    let printed = folder.run(&["lab", "--replay", "lab.schedule", "--", "sh", "-c", program], "");
    let note = "5 of 25 steps were skipped, because the run reached the limit of 20\u{202f}000 events";
    assert!(printed.output.contains(note) && printed.status == Some(0), "{printed:?}");
}

#[test]
#[ignore = "needs Python"]
fn replay_warns_of_a_wrong_reply_that_does_no_harm() {
    let schedule =
        "schedule servers 5 seed 1\n1 timer S2\n2 request 1 S1\n3 reply 2\n4 request 1 S1\n5 reply 4\n";
    let refuses_again = RAFT.replace(r#"in (None, args["candidateId"])"#, "is None");
    let folder = TestDir::new().with_file("twice.schedule", schedule).with_file("raft.py", refuses_again);
    let printed = folder.run(&["lab", "--replay", "twice.schedule", "--", "python3", "raft.py"], "");
    assert!(printed.output.contains("warning") && printed.status == Some(0), "{printed:?}");
    let printed =
        folder.run(&["lab", "--strict", "--replay", "twice.schedule", "--", "python3", "raft.py"], "");
    assert_eq!(printed.status, Some(1), "{printed:?}");
}
