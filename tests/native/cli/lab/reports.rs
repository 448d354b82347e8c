//! Tests what the lab tells about a run: its gaps, the history of harm, and when it is printed.

use super::{RAFT, TestDir, lab, with_bug, without_disk};
use raftglass_trace::Trace;

fn replay(program: &str, schedule: &str) -> (TestDir, String) {
    let folder = TestDir::new().with_file("raft.py", program).with_file("a.schedule", schedule);
    let output = folder.run(&["lab", "--replay", "a.schedule", "--", "python3", "raft.py"], "").output;
    (folder, output)
}

/// S1 commits c1 with S2. Then S3, which lacks it, asks S2 for its vote, and leads S1 and S2.
const LOST_COMMIT: &str = "schedule servers 3 seed 1\n1 timer S1\n2 request 1 S2\n3 reply 2\n4 command S1\n5 request 4 S2\n\
    6 reply 5\n7 timer S3\n8 timer S3\n9 timer S3\n10 request 9 S2\n11 reply 10\n12 connect S2 S3\n";

fn votes_for_any_log() -> String {
    with_bug(r#"[args["lastLogTerm"], args["lastLogIndex"]] >= last"#, "True")
        // In so short a run, this field could be taken for an acknowledged index.
        .replace(r#""nextIndex": next_index}"#, r#"**({} if agreed else {"nextIndex": next_index})}"#)
}

#[test]
#[ignore = "needs Python"]
fn story_marks_the_deciding_step_and_the_trace_carries_it() {
    let (folder, output) = replay(&votes_for_any_log(), LOST_COMMIT);
    for line in [
        "   5. S1 sends S2 entry 1 in term 1 (c1): accepted\n   6. S1 gets the reply from step 5; S1 applies c1\n",
        "   7–9. S3's timer fires 3 times; S3 moves to term 3\n",
        "  10. S3 asks S2 for its vote in term 3: granted  ← the deciding step\n",
        "    S2 in term 1: 1:c1@1\n    S3 in term 3: empty (and perhaps unsent entries)\n",
    ] {
        assert!(output.contains(line), "{line}\n{output}");
    }
    let trace = Trace::read(&std::fs::read(folder.0.join("lab.trace")).unwrap()).unwrap();
    let report = trace.tests[0].report.as_ref().unwrap();
    assert!(
        report.failure.iter().chain(&report.story).all(|line| output.contains(line.trim())),
        "{report:?}"
    );
    assert_eq!((report.steps.len(), Some(report.steps[9].1)), (12, report.deciding));
    assert!(output.contains(&format!("first wrong step: lab.trace:{}: ", report.first.unwrap())), "{output}");
}

/// Hides the messages of `program` from the lab.
fn opaque(program: &str) -> String {
    program
        .replace("self.answer[\"send\"] = self.send", r#"self.answer["send"] = [{"to": m["to"], "rpc": "X", "args": {"m": repr(m)}} for m in self.send]"#)
        .replace("        self.event, self.answer,", "        event.update({k: v for k, v in eval(event.get(\"args\", {}).get(\"m\", \"{}\")).items()})\n        self.event, self.answer,")
}

#[test]
#[ignore = "needs Python"]
fn harm_is_explained_without_reading_the_messages() {
    let (_, output) = replay(&opaque(&votes_for_any_log()), LOST_COMMIT);
    let history = "  the history of “c1”:\n    given to S1 (step 4, term 1)\n    received by S2 (step 5, term 1)\n    \
        saved by S1 (step 4, term 1), S2 (step 5, term 1)\n    applied by S1 (step 6, term 1)\n    \
        removed from the disk of S2 (step 12, term 3)\n";
    for line in [
        history,
        "decided at step 11: S3 becomes leader without “c1”",
        "S3 becomes leader  ← the deciding step",
        "X {\"m\"",
    ] {
        assert!(output.contains(line), "{line}\n{output}");
    }
}

#[test]
#[ignore = "needs Python"]
fn an_early_commit_names_the_disks_that_hold_the_command() {
    let commits_alone = with_bug("copies[len(copies) // 2]", "copies[0]");
    let schedule = "schedule servers 3 seed 1\n1 timer S1\n2 request 1 S2\n3 reply 2\n4 command S1\n5 command S1\n\
        6 request 3 S2\n7 reply 6\n8 connect S2 S3\n";
    let (_, output) = replay(&opaque(&commits_alone), schedule);
    for line in [
        "S1 applies c1, c2  ← the deciding step\n",
        "decided at step 7: S1 applies “c1”, but it is only on the disk of S1\n",
    ] {
        assert!(output.contains(line), "{line}\n{output}");
    }
}

#[test]
#[ignore = "needs Python"]
fn an_applied_index_is_related_to_a_log_with_no_ops() {
    let no_op = "self.log.append([self.current_term, None])\n        self.save[str(len(self.log) - 1)] = self.log[-1]";
    let count = "sum(entry[1] is not None for entry in self.log";
    let with_no_ops = votes_for_any_log()
        .replace("self.match_index = {peer", &format!("{no_op}\n        self.match_index = {{peer"))
        .replace(r#"["index"] = len(self.log) - 1"#, &format!(r#"["index"] = {count})"#))
        .replace(r#""index": index"#, &format!(r#""index": {count}[:index + 1])"#))
        .replace("for index in applied", "for index in applied if self.log[index][1]");
    let schedule = "schedule servers 3 seed 1\n1 timer S1\n2 request 1 S2\n3 reply 2\n4 connect S1 S2\n\
        5 timer S3\n6 timer S3\n7 request 6 S2\n8 reply 7\n9 connect S2 S3\n";
    let (_, output) = replay(&with_no_ops, schedule);
    assert!(output.contains("    applied with index 1, which is entry 2 of the log\n"), "{output}");
    assert!(!replay(&votes_for_any_log(), LOST_COMMIT).1.contains("applied with index"));
    let appends_twice = with_no_ops.replace(
        r#"self.log.append([self.current_term, event["command"]])"#,
        r#"self.log += [[self.current_term, event["command"]]] * 2"#,
    );
    let (_, output) = replay(&appends_twice, schedule);
    assert!(output.contains("the history of “c1”") && !output.contains("applied with index"), "{output}");
}

#[test]
#[ignore = "needs Python"]
fn a_long_story_names_the_steps_that_it_leaves_out() {
    let timers: String = (1..=60).map(|step| format!("{step} timer S{}\n", 1 + step % 2)).collect();
    let crashes =
        with_bug("    def request(self, event):\n", "    def request(self, event):\n        sys.exit(3)\n");
    let (_, output) = replay(&crashes, &format!("schedule servers 3 seed 1\n{timers}61 request 60 S3\n"));
    assert!(output.contains("late:\n  (steps 1 to 16 are left out here)\n  17. "), "{output}");
}

#[test]
#[ignore = "needs Python"]
fn a_crash_names_the_unsafe_step_before_it() {
    let crashes = votes_for_any_log()
        .replace("                del self.log[index:]\n", "                sys.exit(3)\n");
    let (_, output) = replay(&crashes, LOST_COMMIT);
    assert!(output.contains("the program of S2 ended"), "{output}");
    assert!(output.contains("S2 votes for S3 in term 3. According to Figure 2, it must not"), "{output}");
}

#[test]
#[ignore = "needs Python"]
fn an_early_slow_step_is_not_blamed_for_a_later_failure() {
    let program = with_bug(
        "agreed = (agreed and self.voted_for",
        "agreed = (agreed and args[\"term\"] > 1 and self.voted_for",
    )
    .replace(
        "if index > self.commit_index and",
        "if self.event[\"time\"] < 5000 and index > self.commit_index and",
    );
    let printed = lab(&["Backup"], &program);
    assert!(
        printed.output.starts_with("failed: ") && printed.output.contains("within MIT's time limit"),
        "{printed:?}"
    );
    assert!(
        printed.output.contains("\n  warning: ") && !printed.output.contains("first wrong step"),
        "{printed:?}"
    );
}

#[test]
#[ignore = "needs Python"]
fn notes_come_once_and_never_fail_a_run() {
    let random =
        with_bug(r#"self.event["random"]"#, r#"(self.event["random"] + __import__("os").getpid() * 1e-12)"#)
            .replace("        if self.save:\n", "        if False:\n");
    let printed = lab(&["--strict", "InitialElection", "ReElection"], &random);
    let notes = Vec::from_iter(printed.output.lines().filter(|line| line.contains("note: ")));
    assert!(
        matches!(notes[..], [first, "note: not checked in 2 of 2 tests: persistence (no save is recorded)"]
        if first.contains("a seed repeats nothing")),
        "{printed:?}"
    );
    assert_eq!(printed.status, Some(0));
    assert!(!lab(&["InitialElection", "ReElection"], RAFT).output.contains("note: "));
}

#[test]
#[ignore = "needs Python"]
fn a_commit_index_that_is_sent_only_once_gets_a_note() {
    let once = with_bug(
        r#""leaderCommit": self.commit_index"#,
        r#""leaderCommit": self.commit_index * (entries != [])"#,
    );
    let schedule = "schedule servers 3 seed 1\n1 timer S1\n2 request 1 S2\n3 reply 2\n4 command S1\n5 request 4 S2\n6 reply 5\n7 catch-up S1 S2\n";
    let (_, output) = replay(&once, schedule);
    assert!(
        output.starts_with("ok: ") && output.contains("note: without a new command, S2 did not apply"),
        "{output}"
    );
    assert!(!replay(RAFT, schedule).1.contains("note: "));
}

/// Returns a Raft whose followers refuse to replace more than `limit` entries. Their leader retries at its next heartbeat.
fn keeps_tail(limit: usize) -> String {
    let refusal = format!(
        "elif len(self.log) - 1 - previous > {limit}:\n                agreed, next_index = False, 0"
    );
    with_bug(
        "else:\n                self.store(",
        &format!("{refusal}\n            else:\n                self.store("),
    )
    .replace("elif self.leader and args[", "elif self.leader and reply[\"nextIndex\"] and args[")
}

#[test]
#[ignore = "needs Python"]
fn a_stall_is_explained_from_the_leader_with_the_highest_term() {
    let schedule = "schedule servers 3 seed 1\n1 timer S3\n2 request 1 S1\n3 reply 2\n4 command S3\n5 command S3\n\
        6 connect S1 S2\n7 connect S1 S3\n";
    let (_, output) = replay(&keeps_tail(1), schedule);
    assert!(output.contains("hint: S1 keeps sending S3 AppendEntries"), "{output}");
    assert!(!output.contains("sends S1 no more requests"), "{output}");
}

#[test]
#[ignore = "needs Python, and is slow"]
fn a_long_uncommitted_tail_is_built() {
    let printed = lab(&["safety"], &keeps_tail(30));
    assert!(
        printed.output.contains("applied no new command") && printed.output.contains("gets the commands"),
        "{printed:?}"
    );
}

#[test]
#[ignore = "needs Python"]
fn a_replay_restarts_no_program_without_a_disk() {
    let (_, output) =
        replay(&without_disk(), "schedule servers 3 seed 1\n1 timer S1\n2 request 1 S2\n3 restart S2\n");
    assert!(
        output.starts_with("ok: safety: 2 steps") && output.contains("no server was restarted"),
        "{output}"
    );
}

#[test]
#[cfg(unix)]
#[ignore = "needs Python"]
fn results_are_printed_at_once_and_after_an_interrupt() {
    use std::io::{BufRead, BufReader, Read};
    use std::process::{Command, Stdio};
    // In ManyElections, the program interrupts the lab once the file `go` exists.
    let program = with_bug(
        "    def start(self, event):\n",
        "    def start(self, event):\n        import os, time\n        while len(self.peers) == 6:\n            \
         if os.path.exists('go'):\n                os.remove('go')\n                os.kill(os.getppid(), 2)\n            time.sleep(0.01)\n",
    );
    let arguments = ["lab", "elections", "--jobs", "1", "--", "python3", "raft.py"];
    let folder = TestDir::new().with_file("raft.py", program);
    let mut child = Command::new(env!("CARGO_BIN_EXE_raftglass"));
    let mut child = child
        .args(arguments)
        .current_dir(&folder.0)
        .env("LC_ALL", "C")
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let (mut output, mut text) = (BufReader::new(child.stdout.take().unwrap()), String::new());
    output.read_line(&mut text).unwrap();
    assert!(text.starts_with("ok: 3A InitialElection"), "{text}");
    let folder = folder.with_file("go", "");
    output.read_to_string(&mut text).unwrap();
    assert!(text.ends_with("2 of 2 tests passed\ninterrupted after 2 of 3 tests\n"), "{text}");
    assert_eq!(child.wait().unwrap().code(), Some(130));

    let printed = folder.with_file("go", "").run(&[&["lab", "--json"], &arguments[1..]].concat(), "");
    let json: serde_json::Value = serde_json::from_str(&printed.output).expect("one object");
    assert_eq!((json["tests"].as_array().unwrap().len(), json["error"].is_string()), (2, true));
}
