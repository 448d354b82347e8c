//! Tests of script execution: the effect of each step, and the reported failures.

use raftglass_script::script::{
    self, Challenge, Failure, MessageName, PlayerState, Script, ScriptPlayer, WhyFailed,
};
use raftglass_sim::{Micros, World};

fn script(text: &str) -> Script {
    Script::parse(text).unwrap_or_else(|errors| panic!("{errors:?}"))
}

#[track_caller]
fn run_ok(text: &str) -> World {
    script::run(&script(text)).unwrap_or_else(|failure| panic!("{failure}"))
}

#[track_caller]
fn run_err(text: &str) -> Failure {
    match script::run(&script(text)) {
        Ok(world) => panic!("the script unexpectedly succeeded at {}", world.now()),
        Err(failure) => failure,
    }
}

#[test]
fn figure_8_in_a_few_lines() {
    let world = run_ok(
        "// Figure 8 (a) to (d): an entry on a majority is replaced
raftglass seed=8 servers=5 noop=off
disk S1 holds log 1:a
disk S2 holds log 1:a
disk S3 holds log 1:a
disk S4 holds log 1:a
disk S5 holds log 1:a
elect S1
disconnect S3
disconnect S4
disconnect S5
propose S1 \"b\"
wait until S2 durable 2
crash S1
connect S3
connect S4
connect S5
elect S5
disconnect S5
propose S5 \"c\"
wait until S5 durable 2
crash S5
connect S5
restart S1
timeout S1
wait 40ms
expect S1 candidate
expect S1 term 3
elect S1
wait until S3 last 2
expect S1 commit 0
expect invariants hold
",
    );
    assert!(world.violations().is_empty());
}

#[test]
fn wait_advances_by_exact_time_or_event_count() {
    let world = run_ok("wait 50ms\nwait 1s\n");
    assert_eq!(world.now(), Micros(1_050_000));
    let world = run_ok("raftglass servers=3\nwait 7 events\n");
    assert_eq!(world.events(), 7);
}

#[test]
fn wait_until_succeeds_or_times_out() {
    let world = run_ok("wait until leader\nexpect any leader\nexpect majority term >= 1\n");
    assert!(world.now() < Micros::from_millis(2_000));
    let failure = run_err("crash S1\nwait until S1 leader within 300ms\n");
    assert_eq!((failure.line, failure.place.at), (2, Micros::from_millis(300)));
    assert!(
        failure.to_string().ends_with("`wait until S1 leader within 300ms` timed out; found `S1 stopped`")
    );
}

#[test]
fn unmet_expectation_reports_actual_state() {
    let failure = run_err("raftglass servers=3\nelect S1\nexpect all follower\n");
    assert_eq!(failure.line, 3);
    let message = failure.to_string();
    let end = "expected `all follower`, found `S1 leader`, `S2 follower`, `S3 follower`";
    assert!(message.ends_with(end), "{message}");
}

#[test]
fn selects_message_by_contents() {
    run_ok(
        "raftglass servers=3 noop=off
elect S1
wait 40ms
mark leader
propose S1 \"set x 5\"
expect messages AppendEntries S1 any 2
drop AppendEntries S1 S2 prev=0
wait for delivered AppendEntries S1 S3
expect S3 last 1
expect S2 last 0
wait until all log 1:\"set x 5\"
",
    );
    let failure = run_err("raftglass servers=3\nelect S1\ndrop RequestVote S2 S3\n");
    assert!(matches!(failure.why, WhyFailed::NoSuchMessage { .. }), "{failure}");
    let message = failure.to_string();
    assert!(
        message.ends_with("`AppendEntries S1 S2 term=1 prev=0`, `AppendEntries S1 S3 term=1 prev=0`"),
        "{message}"
    );
}

#[test]
fn script_of_record_reproduces_run() {
    let world = run_ok(
        "raftglass servers=3\nelect S2\npropose S2 \"set x 5\"\nwait 100ms\ncrash S2\nwait until leader\n",
    );
    let text = format!("{}wait until any leader\n", Script::of(world.record()));
    let again = run_ok(&text);
    assert_eq!(again.running_digest(), world.running_digest(), "{text}");
}

#[test]
fn predicts_answers_only_if_the_script_judges_them() {
    let predictions = |steps: &str| {
        let script = script(&format!(
            "raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s
elect S1
? Will the entry be committed?
answer \"No\" when S1 commit 0
answer \"Yes\" when S1 commit 1
{steps}"
        ));
        let (mut player, mut world) = (ScriptPlayer::new(&script), script.world().unwrap());
        while *player.state() == PlayerState::Running {
            player.watch(Micros(u64::MAX), &mut world);
        }
        [3, 4].map(|answer| player.predict(answer, &world))
    };
    assert_eq!(predictions("propose S1 \"set x 5\"\nwait 60ms"), [Some(false), Some(true)]);
    assert_eq!(
        predictions("propose S1 \"set x 5\"\nwait 1ms\n> Not yet.\nwait 60ms"),
        [Some(true), Some(false)]
    );
    assert_eq!(predictions("restart S2"), [None, None]);
}

/// Numbering each message by a search of its own would take 5 billion comparisons for the longer script.
#[test]
fn failure_numbers_all_messages_in_flight() {
    let heartbeats = |count| format!("raftglass servers=3\nelect S1\n{}", "timeout S1\n".repeat(count));
    let in_flight = |count| match run_err(&(heartbeats(count) + "drop TimeoutNow S1 S2")).why {
        WhyFailed::NoSuchMessage { in_flight, .. } => in_flight,
        other => panic!("{other}"),
    };
    let world = run_ok(&heartbeats(3));
    let names: Vec<_> = world.in_flight().map(|flight| MessageName::of(&world, flight)).collect();
    assert_eq!(in_flight(3), names);
    let last = in_flight(50_000).pop().expect("messages");
    assert_eq!(last.to_string(), "AppendEntries S1 S3 term=1 prev=0 nth=50001");
}

#[test]
fn has_compares_term_and_command() {
    let log = "raftglass servers=1\ndisk S1 holds log 1:noop 1:a 2:\"é\" 3:\"noop\"\nexpect S1 has";
    for entry in ["1:noop", "1:a", "2:\"é\"", "3:\"noop\""] {
        run_ok(&format!("{log} {entry}"));
    }
    for entry in ["2:noop", "2:a", "1:b", "2:\"è\"", "1:\"noop\"", "3:noop"] {
        assert!(matches!(run_err(&format!("{log} {entry}")).why, WhyFailed::Unmet { .. }), "{entry}");
    }
}

#[test]
fn challenge_stops_at_the_event_limit_in_its_start_and_in_its_solution() {
    const GOAL: &str = "goal \"A leader\" when leader";
    let exceeds = |lines: String| Challenge::of(&script(&lines)).expect("a challenge").exceeds(100);
    assert!(!exceeds(format!("wait 50 events\n{GOAL}\nwait 50 events")));
    assert!(exceeds(format!("wait 100000000s\n{GOAL}")));
    assert!(exceeds(format!("{GOAL}\nwait 100000000s")));
}

#[test]
fn link_sets_the_total_delay_in_both_directions() {
    let record =
        |lines: &str| script::print(run_ok(&format!("raftglass latency=10..10ms\n{lines}")).record());
    let slowed = record("slow S1 S3 45..45ms\nslow S3 S1 45..45ms");
    assert_eq!(record("link S1 S3 55ms\nlink S3 S1 55ms\nlink S1 S2 10ms"), slowed);
    for latency in ["5..15ms", "60..60ms"] {
        let failure = run_err(&format!("raftglass latency={latency}\nlink S1 S3 55ms"));
        assert_eq!(failure.why, WhyFailed::LinkLatency(Micros::from_millis(55)));
    }
    for ends in ["S1 S1", "S1 S9"] {
        let failure = run_err(&format!("raftglass latency=10..10ms\nlink {ends} 10ms"));
        assert!(matches!(failure.why, WhyFailed::Action(_)), "{failure}");
    }
}
