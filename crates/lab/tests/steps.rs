//! Tests of the `step` lines in the lab's traces.

use crate::lab::seeds::find_test;
use crate::schedules::raft_with_bugs::{BUGS, Bug, Rafts, Style};
use raftglass_lab::{JudgedRun, Lines, NoAnswer, Programs, schedules};
use raftglass_raft::ServerId;
use raftglass_trace::{EventKind, Json, Step, Test, Trace};

/// A Raft that prints each event, and whose answers to timers can be replaced.
struct Printing {
    rafts: Rafts,
    printed: String,
    timer_answer: Option<Result<String, NoAnswer>>,
}

impl Lines for Printing {
    fn start(&mut self, server: ServerId) -> Result<(), NoAnswer> {
        self.rafts.start(server)
    }

    fn ask(&mut self, server: ServerId, line: &str) -> Result<String, NoAnswer> {
        self.printed.push_str(line);
        let replaced = self.timer_answer.clone().filter(|_| line.starts_with(r#"{"event":"timer""#));
        replaced.unwrap_or_else(|| self.rafts.ask(server, line))
    }

    fn stop(&mut self, _: ServerId) {}

    fn take_printed(&mut self, _: ServerId) -> String {
        std::mem::take(&mut self.printed)
    }
}

fn printing(bug: Option<Bug>) -> Printing {
    Printing {
        rafts: Rafts::new(Style { bug, ..Style::default() }),
        printed: String::new(),
        timer_answer: None,
    }
}

fn run(name: &str, lines: Printing) -> JudgedRun {
    let test = find_test(name);
    test.run_and_judge(1, Box::new(Programs::new(lines, 1, test.servers)))
}

/// Reads a trace with steps, and checks that it is `plain` apart from them.
fn read(with_steps: &str, plain: &str) -> Test {
    let mut trace = Trace::read(with_steps.as_bytes()).unwrap();
    let test = trace.tests[0].clone();
    trace.tests[0].steps.clear();
    assert!(Ok(trace) == Trace::read(plain.as_bytes()));
    test
}

fn is_event(step: &Step, kind: &str) -> bool {
    step.given.starts_with(&format!("{{\"event\":\"{kind}\""))
}

/// Checks that each handled call has the step of its request, and was sent by a step in its term.
fn assert_steps_match_calls(test: &Test) {
    let mut handled = 0;
    for (event, call) in test.calls().filter(|(_, call)| call.handled().is_some()) {
        let (from, to, term) = call.parties().unwrap();
        let last_step = |time| test.steps.iter().rfind(|step| step.time <= time).unwrap();
        let sender = last_step(call.sent);
        assert_eq!((sender.server, sender.term), (from, Some(term)), "{event:?}");
        let is_receiver =
            |step: &Step| (step.time, step.server) == (event.time, to) && is_event(step, "request");
        assert!(test.steps.iter().any(is_receiver), "{event:?}");
        handled += 1;
    }
    assert!(handled > 0);
    assert_eq!(test.steps.iter().filter(|step| is_event(step, "request")).count(), handled);
}

#[test]
fn each_event_has_a_step_with_its_answer_and_prints() {
    let run = run("Persist1", printing(None));
    let test = read(&run.trace_with_steps(), &run.trace);
    assert_steps_match_calls(&test);
    for kind in ["start", "timer", "request", "reply", "command"] {
        assert!(test.steps.iter().any(|step| is_event(step, kind)), "{kind}");
    }
    for step in &test.steps {
        assert_eq!(step.printed, step.given);
        let answer = Json::read(&step.answer).unwrap().0;
        assert_eq!(step.leader, answer.get("leader").and_then(Json::as_bool));
        let expired = (is_event(step, "timer") || is_event(step, "start")).then_some(None);
        let timer = answer.get("timer").map(|millis| millis.as_u64().map(|millis| millis * 1000));
        assert_eq!(step.timer, timer.or(expired), "{step:?}");
    }
    for event in &test.events {
        if let EventKind::Start(server) = event.what {
            let next = test.steps.iter().find(|step| step.server == server && step.time > event.time);
            assert!(is_event(next.unwrap(), "start"), "{event:?}");
        }
    }
}

#[test]
fn a_schedule_has_steps() {
    let run = schedules::explore(1, 0, true, &mut |seed, servers| {
        Box::new(Programs::new(printing(None), seed, servers))
    });
    assert_steps_match_calls(&read(&run.trace_with_steps(), &run.trace));
}

#[test]
fn steps_are_cut_with_the_trace() {
    let cut = BUGS.iter().find_map(|bug| {
        let run = run("Persist2", printing(Some(*bug)));
        let test = read(&run.trace_with_steps(), &run.trace);
        (test.end.unwrap() - test.events[0].time < run.report.figures.time.0 / 2).then_some(test)
    });
    let test = cut.expect("a trace that is cut");
    assert!(test.steps.last().unwrap().time <= test.end.unwrap());
    assert_steps_match_calls(&test);
}

#[test]
fn the_event_at_which_a_program_fails_is_the_last_step() {
    let invalid = r#"{"term":7,"timer":5,"reply":{}}"#;
    for (answer, expected) in [(Ok(invalid.to_owned()), invalid), (Err(NoAnswer::Ended(String::new())), "")] {
        let run = run("InitialElection", Printing { timer_answer: Some(answer), ..printing(None) });
        let steps = read(&run.trace_with_steps(), &run.trace).steps;
        let [_, _, _, last] = &steps[..] else { panic!("{steps:?}") };
        assert!(is_event(last, "timer") && last.printed == last.given, "{last:?}");
        assert_eq!((last.answer.as_str(), last.term, last.timer), (expected, None, Some(None)));
    }
}

#[test]
fn long_lines_are_shortened() {
    let run = run("RPCBytes", printing(None));
    let steps = read(&run.trace_with_steps(), &run.trace).steps;
    assert!(steps.iter().all(|step| step.given.len().max(step.answer.len()) < 1000));
    assert!(steps.iter().any(|step| step.given.contains(" bytes …]") && step.given.ends_with('}')));
}
