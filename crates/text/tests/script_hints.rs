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

#[test]
fn an_error_names_what_to_write_and_that_parses() {
    for (line, message, repaired) in [
        // A missing word.
        ("expect S1 key", "the line ends: expected a key and its value", "expect S1 key x 5"),
        ("expect all key x", "the line ends: expected the key's value, or none", "expect all key x none"),
        (
            "Propose leader",
            "the line ends: expected a command in double quotes",
            "propose leader \"set x 5\"",
        ),
        ("button \"A b\" read S1 x", "“x”: expected a key in double quotes", "button \"A b\" read S1 \"x\""),
        ("disk S1 set \"state\"", "the line ends: expected a stored key", "disk S1 set \"state\" \"a\""),
        ("ask \"incr x\"", "“\"incr”: expected a client like c1", "ask c1 \"incr x\""),
        ("hint", "the line ends: expected the text to show", "hint \"Look.\""),
        ("wait until", "the line ends: a word is missing", "wait until leader"),
        ("wait until leader 2s", "“2s”: expected within.", "wait until leader within 2s"),
        ("expect leader S2 stopped", "“S2 stopped”: expected and.", "expect leader and S2 stopped"),
        ("freeze all", "“all”: expected leader, outdated, follower, followers", "freeze followers"),
        // A wrong unit.
        ("dial loss 20%", "“20%”: expected a rate per million, like 200000 for 20%", "dial loss 200000"),
        ("raftglass duplication=0.2", "“0.2”: expected a rate per million", "raftglass duplication=200000"),
        (
            "raftglass bytes-per-message=1kB",
            "“1kB”: expected a whole number",
            "raftglass bytes-per-message=1000",
        ),
        // A word that is not allowed here.
        ("button \"A\" elect S3", "“elect”: not valid here. Use timeout instead.", "button \"A\" timeout S3"),
        ("write S1", "“write”: not valid here. Use propose instead.", "propose S1 \"set x 5\""),
        ("Kill S1", "“Kill”: not valid here. Use crash instead.", "crash S1"),
        (
            "button \"A\" crash and wait 1s",
            "“wait”: expected an action. A button cannot",
            "button \"A\" crash",
        ),
        (
            "expect S2 leader or S3 leader",
            "“or”: expected the end of the line. There is no “or”",
            "expect any leader",
        ),
        (
            "expect c1 answered or c1 unknown",
            "“or”: expected the end of the line. There is no “or”",
            "expect c1 answered",
        ),
        (
            "wait until no leader then leader",
            "“then”: expected a new line for each stage",
            "wait until no leader",
        ),
        ("button write // note", "“//”: expected a comment on a line of its own", "// note\nbutton write"),
        ("hint \"a // b\" # note", "“#”: expected a comment on a line of its own", "hint \"a // b\""),
    ] {
        assert!(mistake(line).starts_with(message), "{line}: {}", mistake(line));
        assert!(Script::parse(repaired).is_ok(), "{repaired}");
    }
}

#[test]
fn a_remedy_hides_no_other_mistake() {
    for (line, message) in [
        ("crush S1 // note", "“crush”: did you mean crash?"),
        ("crash S1 S2", "“S2”: the line should end here."),
        ("crash S1 or S2", "“or S2”: the line should end here."),
        ("crash S99", "“S99”: expected a server like S1."),
        ("elect leader", "“leader”: expected a server like S1."),
        ("raftglass servers=999", "“999”: expected a number from 0 to 255."),
    ] {
        assert_eq!(mistake(line), message);
    }
}

#[test]
fn a_vote_that_survives_a_crash_is_explained() {
    let failure = |settings: &str, disk: &str, crash: &str| {
        let text = format!(
            "raftglass servers=3 noop=off {settings}\nfreeze followers\n{disk}\ncut S1 S3\ncut S3 S1\nelect S1\n\
             {crash}\ntimeout S3\nwait until leaders 2 within 100ms"
        );
        script::run(&Script::parse(&text).unwrap()).err().map(|failure| scripts::failure(&failure))
    };
    let remedy = "“disk S2 fake-fsync”";
    assert!(failure("persist-vote=off", "", "reload S2").unwrap().contains(remedy));
    assert_eq!(failure("persist-vote=off", "disk S2 fake-fsync", "reload S2"), None);
    assert!(!failure("persist-vote=off", "", "").unwrap().contains(remedy));
    assert!(!failure("", "", "reload S2").unwrap().contains(remedy));
}

#[test]
fn a_wait_for_the_heartbeat_of_a_frozen_leader_is_explained() {
    let failure = |thaw: &str| {
        let text = format!(
            "raftglass servers=3\nfreeze followers\ntimeout S1\nwait until S1 leader\n{thaw}\nwait until all commit >= 1"
        );
        script::run(&Script::parse(&text).unwrap()).err().map(|failure| scripts::failure(&failure))
    };
    assert!(failure("").unwrap().contains("“thaw S1”"), "{:?}", failure(""));
    assert_eq!(failure("thaw S1"), None);
    for other_cause in ["crash S2\ncrash S3", "wait until S2 leader within 10ms"] {
        assert!(!failure(other_cause).unwrap().contains("thaw"), "{other_cause}");
    }
}

#[test]
fn a_request_to_a_follower_gets_a_remedy_that_works() {
    for line in ["propose S3 \"set x 1\"", "read S3 \"x\"", "transfer S3 S2"] {
        let message = run_after_proposal(line).unwrap_err();
        assert!(message.starts_with("S3 is not the leader. Write “leader” in place of S3."), "{message}");
        run_after_proposal(&line.replace("S3", "leader")).unwrap();
    }
}
