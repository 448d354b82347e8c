//! Tests for questions generated from traces, cross-checked with the independent solver.

use super::reference_solver;
use super::sheets::check_sheet;
use raftglass_exam::{seed_of_key, traced_key, traced_sheet};
use raftglass_practice::{Question, QuestionKind, Seed, Traced};
use raftglass_raft::{Index, Term};
use raftglass_script::script::{self, Script};
use raftglass_trace::Trace;
use std::path::Path;
use std::{env, fs};

/// Trace of three lab tests, run on servers that wrongly vote for the longer log.
const EXAMPLE: &str = include_str!("../../../../www/traces/example.jsonl");

fn seed(number: u64) -> Seed {
    Seed::new(number).expect("a seed")
}

fn draw(trace: &Trace, number: u64, questions: usize) -> Vec<Traced> {
    Traced::draw(trace, seed(number), questions, |test| test.members().iter().collect())
}

/// Generates questions, checks that they are fit for one sheet, and returns their number.
fn check_drawn_sheet(trace: &Trace, number: u64, questions: usize, source: &str) -> usize {
    let questions: Vec<Question> =
        draw(trace, number, questions).into_iter().map(|traced| traced.question).collect();
    check_sheet(&questions, &format!("{source}, seed {number}"));
    questions.len()
}

/// Generates questions and checks each against the independent solver, the trace and the simulator.
fn draw_and_check(trace: &Trace, number: u64, questions: usize) -> Vec<Traced> {
    let all = draw(trace, number, questions);
    for Traced { question, test, event, servers } in &all {
        assert_eq!(reference_solver::answer(question).as_ref(), Some(&question.right()), "{question:#?}");
        let test = &trace.tests[*test];
        let wrong = test.judge().first.unwrap_or(test.events.len());
        assert!(*event < wrong, "a question must be about a state before the first fault");
        // The logs shown must be those of the trace.
        let states = &test.states_before([*event])[0];
        for server in &question.scene.servers {
            let state = states
                .iter()
                .find(|state| state.server == servers[server.id.position()])
                .expect("the server is in the trace");
            let log: Vec<Term> = state.log.iter_from(Index(1)).map(|(_, entry)| entry.term).collect();
            assert_eq!((&server.log, state.may_have_more), (&log, false), "{}", test.events[*event].line);
        }
        if question.name.kind != QuestionKind::Message {
            for (position, option) in question.options().iter().enumerate() {
                let lines = question.before.iter().chain(&option.shows).cloned().collect();
                assert!(script::run(&Script { lines }).is_ok(), "option {position} of {question:#?}");
            }
        }
    }
    all
}

#[test]
fn generates_deterministic_questions_from_a_trace() {
    let trace = Trace::read(EXAMPLE.as_bytes()).expect("a trace");
    for number in 0..8 {
        let questions = draw_and_check(&trace, number, 5);
        assert_eq!(questions.len(), 5, "seed {number}");
        assert_eq!(draw(&trace, number, 5), questions, "the same seed gives the same questions");
    }
    assert_ne!(draw(&trace, 1, 5), draw(&trace, 2, 5));
}

/// Asks for more questions than the trace has different ones.
#[test]
fn questions_about_a_trace_do_not_repeat() {
    let trace = Trace::read(EXAMPLE.as_bytes()).expect("a trace");
    for number in 0..3 {
        assert!((5..100).contains(&check_drawn_sheet(&trace, number, 100, "example")));
    }
}

/// After the second crash, no server can be elected.
#[test]
fn no_question_lacks_a_right_option() {
    const LINES: &str = r#"
{"t":1,"event":"start","at":0}
{"t":2,"event":"start","at":1}
{"t":3,"event":"start","at":2}
{"t":1000,"at":0,"rpc":"AppendEntries","args":{"Term":1,"LeaderId":1,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":null,"LeaderCommit":0},"reply":{"Term":1,"Success":true}}
{"t":2000,"at":2,"rpc":"AppendEntries","args":{"Term":1,"LeaderId":1,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":[{"Term":1,"Command":101}],"LeaderCommit":0},"reply":{"Term":1,"Success":true}}
{"t":3000,"at":2,"rpc":"AppendEntries","args":{"Term":1,"LeaderId":1,"PrevLogIndex":1,"PrevLogTerm":1,"Entries":[{"Term":1,"Command":102}],"LeaderCommit":1},"reply":{"Term":1,"Success":true}}
{"t":4000,"event":"crash","at":1}
{"t":5000,"event":"crash","at":2}
{"t":6000,"event":"start","at":1}
{"t":7000,"from":1,"to":"2","lost":"cut","rpc":"RequestVote","args":{"Term":2,"CandidateId":1,"LastLogIndex":2,"LastLogTerm":1}}
"#;
    let trace = Trace::read(LINES.as_bytes()).expect("a trace");
    assert!(check_drawn_sheet(&trace, 1, 100, "two crashes") > 0);
}

#[test]
fn sheet_cites_trace_lines_and_omits_the_seed() {
    let trace = Trace::read(EXAMPLE.replace("\"at\":1,", "\"at\":\"<b>\",").as_bytes());
    assert!(trace.is_ok());
    let trace = Trace::read(EXAMPLE.as_bytes()).expect("a trace");
    let questions = draw(&trace, 987_654, 5);
    let (sheet, key) = (traced_sheet(&trace, &questions), traced_key(&trace, &questions, seed(987_654)));
    assert!(!sheet.contains("987654") && key.contains("987654"));
    assert_eq!(seed_of_key(&key), Some(987_654));
    assert!(key.contains("<th>Right answer</th>") && !sheet.contains("Right answer"));
    let Traced { test, event, .. } = &questions[0];
    let line = format!("Line {} of the trace: ", trace.tests[*test].events[*event].line);
    assert!(sheet.contains(&line) && key.contains(&line), "{line}\n{sheet}");
    let unnamed = Trace::default();
    assert_eq!(unnamed.name_of(raftglass_raft::ServerId::new(1).expect("a server")), "S0");
}

#[test]
fn nothing_is_asked_where_the_logs_are_not_known() {
    // The trace starts in the middle of a test.
    let rest: Vec<&str> = EXAMPLE.lines().skip(40).take(200).collect();
    let trace = Trace::read(rest.join("\n").as_bytes()).expect("a trace");
    let of_first = |traced: &Traced| traced.test == 0;
    assert!(!draw_and_check(&trace, 1, 20).iter().any(of_first));
}

/// Uses the recorded traces of other Raft implementations; see `crates/trace/tests/trace/recorded.rs`.
#[test]
#[ignore = "needs recorded traces: RAFTGLASS_TRACES"]
fn each_recorded_trace_has_five_questions() {
    let folder = env::var_os("RAFTGLASS_TRACES").expect("RAFTGLASS_TRACES names a folder with traces");
    for file in fs::read_dir(Path::new(&folder).join("right")).expect("a folder").flatten() {
        let trace = Trace::read(&fs::read(file.path()).expect("a file")).expect("a trace");
        let is_short = file.file_name().to_string_lossy().contains("Election");
        // The logs stay empty in the election tests, which leaves few different questions.
        let enough = if is_short { 2..=5 } else { 5..=5 };
        assert!(enough.contains(&draw_and_check(&trace, 1, 5).len()), "{file:?}");
    }
}

#[test]
#[ignore = "needs recorded traces: RAFTGLASS_TRACES"]
fn sheets_about_recorded_traces_can_be_answered() {
    let folder = env::var_os("RAFTGLASS_TRACES").expect("RAFTGLASS_TRACES names a folder with traces");
    let folders =
        fs::read_dir(folder).expect("a folder").flatten().filter_map(|entry| fs::read_dir(entry.path()).ok());
    let mut checked = 0;
    for file in folders.flatten().flatten().map(|entry| entry.path()).filter(|path| path.is_file()) {
        // The folders also have other files, such as the hook.
        let Ok(trace) = Trace::read(&fs::read(&file).expect("a file")) else { continue };
        for (number, questions) in [(1, 5), (2, 20)] {
            checked += check_drawn_sheet(&trace, number, questions, &file.display().to_string());
        }
    }
    assert!(checked > 0, "no trace has a question");
}

#[test]
fn sheet_and_key_say_when_the_program_numbers_entries_differently() {
    let mut trace = Trace::read(EXAMPLE.as_bytes()).expect("a trace");
    let questions = draw(&trace, 1, 2);
    for (offset, notes) in [(0, 0), (1, 2)] {
        trace.index_offset = offset;
        for html in [traced_sheet(&trace, &questions), traced_key(&trace, &questions, seed(1))] {
            assert_eq!(html.matches("index 1 here is index 0 in your program").count(), notes);
        }
    }
}
