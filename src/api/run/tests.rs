//! Tests of `Run`: executing scripts, rewinding, and reporting events.

use super::*;
use crate::api::open;
use raftglass_script::script;
use raftglass_sim::Generator;

const FIGURE_8: &str = include_str!("../../../tests/fixtures/scripts/figure_8.raft");

fn new_run() -> Run {
    Run::new(Setup::new(1, 3)).expect("a world")
}

fn play(run: &mut Run, lines: &str) {
    run.load_script(lines).expect("lines");
    while run.advance_script().unwrap_or_else(|failure| panic!("{failure}")) {}
}

#[test]
fn loaded_and_opened_scripts_match_the_script_runner() {
    let mut run = Run::new(Setup::new(1, 5)).expect("a world");
    play(&mut run, FIGURE_8);
    assert_eq!(run.expectations(), 8);
    let expected = script::run(&Script::parse(FIGURE_8).expect("a script")).expect("it runs");
    assert_eq!(run.world().digest(), expected.digest());
    let mut opened = open(FIGURE_8).expect("a script");
    while opened.advance_script().expect("it runs") {}
    assert_eq!(opened.world().digest(), expected.digest());
    for source in [run.file(), run.link(), format!("https://example.org/raft/?embed{}", run.link())] {
        let reopened = open(&source).expect("the same run");
        assert_eq!((reopened.world().digest(), reopened.world().now()), (expected.digest(), expected.now()));
    }
}

#[test]
fn message_counts_persist_across_separately_loaded_lines() {
    let mut run = new_run();
    play(&mut run, "elect S1");
    let whole = Script::parse("raftglass seed=1 servers=3\nelect S1").expect("a script");
    let whole = script::run(&whole).expect("it runs");
    assert_eq!(run.world().running_digest(), whole.running_digest());
    play(&mut run, "expect messages RequestVote S1 S2 1");
    // Run until the cluster has discarded the events of the election.
    while run.world().now() < Micros::from_millis(20_000) {
        run.step();
    }
    play(&mut run, "expect messages RequestVote S1 S2 1");
    let mut joined = Run::from_world(run.world().clone());
    play(&mut joined, "expect messages AppendEntries any any 0");
}

#[test]
fn rejects_setup_after_first_event() {
    let mut run = new_run();
    play(&mut run, "raftglass servers=7 seed=3");
    assert_eq!(run.world().setup().servers, 7);
    assert!(run.step());
    let errors = run.load_script("\nraftglass servers=5").expect_err("too late");
    assert_eq!((errors[0].line, errors[0].error.expected), (2, Expected::SetupFirst));
    assert_eq!(run.world().setup().servers, 7);
}

#[test]
fn reports_invalid_setup_with_its_line() {
    let mut run = new_run();
    run.load_script("// too many\nraftglass servers=77\nelect S1").expect("lines");
    let failure = run.advance_script().expect_err("no such world");
    assert_eq!((failure.line, failure.why), (2, WhyFailed::Setup(SetupError::Servers { found: 77 })));
    assert_eq!(run.advance_script(), Ok(false), "the remaining lines are discarded");
}

#[test]
fn rewind_restores_earlier_state() {
    let mut run = new_run();
    play(&mut run, "elect S1\nwait 500ms");
    let (digest, saved_time) = (run.world().digest(), run.world().now());
    play(&mut run, "crash S1\nwait 2s");
    run.go_back(saved_time).expect("the time is in the past");
    // The crash happened at exactly that time, so it is kept.
    assert_eq!(run.world().now(), saved_time);
    run.go_back(Micros(saved_time.0 - 1)).expect("the time is in the past");
    assert!(run.world().record().actions().len() < 3);
    while run.step_to(saved_time) {}
    assert_eq!(run.world().digest(), digest);
    assert!(run.take_events().iter().all(|event| event.at > 0.0));
    assert_eq!(run.go_back(Micros(u64::MAX)), Err(RewindError::NotYet));
}

#[test]
fn open_rejects_invalid_input() {
    for text in ["crush S1", "#run=", "#run=1.AAAA", "raftglass engine=99 seed=1 servers=3", "\0"] {
        assert!(open(text).is_err(), "{text:?}");
    }
    let link = new_run().link();
    for length in 5..link.len() {
        assert!(open(&link[..length]).is_err(), "cut at {length}");
    }
}

/// Script lines that may succeed or fail, depending on the state of the cluster.
const LINES: [&str; 18] = [
    "elect S1",
    "elect S2 within 300ms",
    "propose S1 \"set x 1\"",
    "propose S2 \"incr x\"",
    "crash S1",
    "restart S1",
    "reload S2",
    "reload-all",
    "timeout S3",
    "cut S1 S2",
    "heal-all",
    "disk S2 wipe",
    "disk S3 holds term 9 log 1:a 8:b",
    "wait 40ms",
    "wait until leader within 1s",
    "drop AppendEntries S1 S3",
    "expect invariants hold",
    "raftglass servers=3 noop=off commit-only-current-term=off",
];

#[test]
fn random_calls_are_reproducible_and_lose_no_events() {
    let (mut failed, mut events) = (0, 0);
    for seed in 1..=60 {
        let mut rng = Generator::new(seed, b"host", 0);
        let mut run = Run::new(Setup::new(seed, 3)).expect("a world");
        let mut last_event = None;
        for _ in 0..40 {
            let rewind = rng.below(12) == 0;
            match rng.below(4) {
                _ if rewind => {
                    run.go_back(Micros(rng.below(run.world().now().0 + 1))).expect("the time is in the past");
                    last_event = None;
                }
                0 => _ = run.step(),
                1 => {
                    let until = run.world().now().plus(Micros(rng.below(90_000)));
                    while run.step_to(until) {
                        check_events(&mut run, &mut last_event, &mut events);
                    }
                }
                _ => {
                    let line = LINES[rng.below(LINES.len() as u64) as usize];
                    let resets = run.world().events() == 0 && line.starts_with("raftglass");
                    failed += usize::from(run.load_script(line).is_err());
                    last_event = last_event.filter(|_| !resets);
                    while run.advance_script().inspect_err(|_| failed += 1).unwrap_or(false) {
                        check_events(&mut run, &mut last_event, &mut events);
                    }
                }
            }
            check_events(&mut run, &mut last_event, &mut events);
        }
        let reopened = open(&run.link()).unwrap_or_else(|error| panic!("{seed}: {error}\n{}", run.file()));
        assert_eq!(reopened.world().digest(), run.world().digest());
    }
    assert!(failed > 100 && events > 20_000, "{failed} lines have failed, {events} events were reported");
}

/// Takes the new events, and asserts that their numbers continue from `last_notification` without a gap.
fn check_events(run: &mut Run, last_event: &mut Option<u64>, events: &mut usize) {
    for event in run.take_events() {
        assert!(
            last_event.is_none_or(|last_event| event.number == last_event + 1),
            "{last_event:?}, then {event:?}"
        );
        *last_event = Some(event.number);
        *events += 1;
    }
}

#[test]
fn error_for_a_long_saved_run_names_the_limit_of_the_api() {
    let file = format!("{}//: ends @{} #{}\n", new_run().file(), u64::MAX, MAX_EVENTS_PER_CALL + 1);
    let message = open(&file).expect_err("too many events").to_string();
    assert!(message.ends_with(" and 5\u{202f}000\u{202f}000 events."), "{message}");
}
