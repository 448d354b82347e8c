//! Questions about the run of another Raft: the answers once more by the rules of the paper in their plainest form.

use super::second;
use raftglass_exam::{traced_key, traced_sheet};
use raftglass_practice::{Kind, Seed, Traced};
use raftglass_raft::{Index, Term};
use raftglass_script::script::{self, Script};
use raftglass_trace::Trace;
use std::path::Path;
use std::{env, fs};

/// Three tests of the lab, by servers that vote for the longer log.
const EXAMPLE: &str = include_str!("../../../../www/traces/example.jsonl");

fn seed(number: u64) -> Seed {
    Seed::new(number).expect("a seed")
}

fn draw(trace: &Trace, number: u64, questions: usize) -> Vec<Traced> {
    Traced::draw(trace, seed(number), questions, |test| test.members().iter().collect())
}

/// Draws questions, and finds each answer a second way.
fn checked(trace: &Trace, number: u64, questions: usize) -> Vec<Traced> {
    let all = draw(trace, number, questions);
    for Traced { question, test, event, servers } in &all {
        assert_eq!(second::answer(question).as_ref(), Some(&question.right()), "{question:#?}");
        let test = &trace.tests[*test];
        let wrong = test.judge().first.unwrap_or(test.events.len());
        assert!(*event < wrong, "the state after an error is asked about");
        // The logs are those of the trace.
        let states = &test.states_before([*event])[0];
        for server in &question.scene.servers {
            let state = states
                .iter()
                .find(|state| state.server == servers[server.id.position()])
                .expect("it is in the trace");
            let log: Vec<Term> = state.log.iter_from(Index(1)).map(|(_, entry)| entry.term).collect();
            assert_eq!((&server.log, state.may_have_more), (&log, false), "{}", test.events[*event].line);
        }
        if question.name.kind != Kind::Message {
            for (place, option) in question.options().iter().enumerate() {
                let lines = question.before.iter().chain(&option.shows).cloned().collect();
                assert!(script::run(&Script { lines }).is_ok(), "option {place} of {question:#?}");
            }
        }
    }
    all
}

#[test]
fn moments_of_a_trace_are_asked_about() {
    let trace = Trace::read(EXAMPLE.as_bytes()).expect("a trace");
    for number in 0..8 {
        let questions = checked(&trace, number, 5);
        assert_eq!(questions.len(), 5, "seed {number}");
        assert_eq!(draw(&trace, number, 5), questions, "the same seed gives the same questions");
    }
    assert_ne!(draw(&trace, 1, 5), draw(&trace, 2, 5));
}

#[test]
fn a_sheet_calls_servers_as_the_trace_does_and_keeps_the_seed() {
    let trace = Trace::read(EXAMPLE.replace("\"at\":1,", "\"at\":\"<b>\",").as_bytes());
    assert!(trace.is_ok());
    let trace = Trace::read(EXAMPLE.as_bytes()).expect("a trace");
    let questions = draw(&trace, 987_654, 5);
    let (sheet, key) = (traced_sheet(&trace, &questions), traced_key(&trace, &questions, seed(987_654)));
    assert!(!sheet.contains("987654") && key.contains("987654"));
    let Traced { test, event, .. } = &questions[0];
    let line = format!("Line {} of the trace: ", trace.tests[*test].events[*event].line);
    assert!(sheet.contains(&line) && key.contains(&line), "{line}\n{sheet}");
    let unnamed = Trace::default();
    assert_eq!(unnamed.name_of(raftglass_raft::ServerId::new(1).expect("a server")), "S0");
}

#[test]
fn nothing_is_asked_where_the_logs_are_not_known() {
    // It begins in the middle.
    let rest: Vec<&str> = EXAMPLE.lines().skip(40).take(200).collect();
    let trace = Trace::read(rest.join("\n").as_bytes()).expect("a trace");
    let of_first = |traced: &Traced| traced.test == 0;
    assert!(!checked(&trace, 1, 20).iter().any(of_first));
}

/// The recorded traces of other Rafts: see `crates/trace/tests/trace/recorded.rs`.
#[test]
#[ignore = "needs recorded traces: RAFTGLASS_TRACES"]
fn each_recorded_trace_has_five_questions() {
    let folder = env::var_os("RAFTGLASS_TRACES").expect("RAFTGLASS_TRACES names a folder with traces");
    for file in fs::read_dir(Path::new(&folder).join("right")).expect("a folder").flatten() {
        let trace = Trace::read(&fs::read(file.path()).expect("a file")).expect("a trace");
        let is_short = file.file_name().to_string_lossy().contains("InitialElection");
        // Nothing else happens in a first election.
        let enough = if is_short { 3..=5 } else { 5..=5 };
        assert!(enough.contains(&checked(&trace, 1, 5).len()), "{file:?}");
    }
}
