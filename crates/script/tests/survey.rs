//! Tests of surveys, which run one question with many seeds.

use raftglass_raft::{Raft, Role, ServerId};
use raftglass_script::script::{Expected, WhyFailed};
use raftglass_script::search::{Answer, Goal, Question, Sample, SearchProgress, SearchRequest};
use raftglass_sim::{Action, Micros, Server, Setup, Span, World};
use std::collections::BTreeSet;

/// Surveys `runs` five-server clusters with this election timeout range, in milliseconds.
fn ask(question: &str, (min, max): (u64, u64), runs: u64) -> Vec<Sample> {
    let mut setup = Setup::new(1, 5);
    setup.dials.election_timeout = Span::millis(min, max);
    let question = Question::parse(question, setup).expect("a question");
    SearchRequest::whole(Goal::Answers(question), runs).ask_all().expect("a cluster")
}

fn count(samples: &[Sample], answer: Answer) -> usize {
    samples.iter().filter(|sample| sample.answer == answer).count()
}

#[test]
fn wide_timeout_range_reduces_split_votes() {
    let split = |timeouts| {
        let samples = ask(Question::EXAMPLES[0], timeouts, 300);
        assert_eq!(count(&samples, Answer::Yes) + count(&samples, Answer::No), 300);
        count(&samples, Answer::No)
    };
    let (wide, narrow) = (split((150, 300)), split((150, 160)));
    assert!(wide * 3 < narrow, "{wide} and {narrow} of 300");
}

#[test]
fn survey_answer_matches_script_result() {
    let text = "elect S1; propose S1 \"set x 5;6\"; crash S1; wait until leader within 300ms";
    let question = Question::parse(text, Setup::new(1, 5)).expect("a question");
    let samples = ask(text, (150, 300), 40);
    assert!(count(&samples, Answer::Yes) > 0 && count(&samples, Answer::No) > 0, "{samples:?}");
    for sample in samples {
        let script = raftglass_script::script::Script::parse(&question.script(sample.seed).to_string())
            .expect("a script");
        assert_eq!(raftglass_script::script::run(&script).is_ok(), sample.answer == Answer::Yes);
    }
    let samples = ask("crash S1; propose S1 \"set x 5\"", (150, 300), 3);
    assert_eq!(count(&samples, Answer::Impossible), 3);
}

#[test]
fn question_overrides_setup_and_reports_errors() {
    let parse = |text| Question::parse(text, Setup::new(1, 5));
    assert_eq!(parse("raftglass servers=3 seed=9; wait 1s").expect("a question").setup, Setup::new(9, 3));
    assert_eq!(parse("wait 1s; expect x").expect_err("a mistake")[0].line, 2);
    for nothing in ["", " ; \n", "// wait 1s", "raftglass servers=3"] {
        assert_eq!(parse(nothing).expect_err("no question")[0].error.expected, Expected::Step, "{nothing:?}");
    }
}

#[test]
fn example_questions_yield_both_answers() {
    for question in Question::EXAMPLES {
        let samples: Vec<Sample> = [(150, 155), (150, 300), (50, 3000)]
            .into_iter()
            .flat_map(|timeouts| ask(question, timeouts, 40))
            .collect();
        let (yes, no) = (count(&samples, Answer::Yes), count(&samples, Answer::No));
        assert!(yes > 0 && no > 0 && yes + no == samples.len(), "{question}: {yes} yes, {no} no");
    }
}

#[test]
fn sharded_survey_matches_unsharded() {
    let question = Question::parse("wait until leader", Setup::new(7, 3)).expect("a question");
    let whole = SearchRequest::whole(Goal::Answers(question), 10);
    let share = |number| SearchRequest { share: (number, 3), ..whole.clone() }.ask_all().expect("a cluster");
    let mut samples: Vec<Sample> = (0..3).flat_map(share).collect();
    samples.sort_unstable();
    assert_eq!(samples, whole.ask_all().expect("a cluster"));
}

#[test]
fn only_a_failed_preparation_is_impossible() {
    for (lines, answer) in [
        ("elect S1; crash S1", Answer::Impossible),
        ("elect S1; expect S1 leader", Answer::Impossible),
        ("crash leader; wait 1ms", Answer::Impossible),
        ("wait 1ms; crash leader", Answer::Impossible),
        ("elect S1", Answer::No),
        ("wait 1ms; elect S1; // The end;", Answer::No),
        ("wait until leader; crash leader", Answer::No),
        ("expect leader; wait 1ms", Answer::No),
    ] {
        let samples = ask(&format!("raftglass loss=1000000; {lines}"), (150, 300), 2);
        assert_eq!(count(&samples, answer), 2, "{lines}");
    }
}

#[test]
fn impossible_runs_are_grouped_by_their_line_also_after_a_worker_reports_them() {
    let text = "raftglass loss=400000; elect S1 within 400ms; wait 500ms; propose S1 \"set x 1\"; wait 1ms";
    let question = Question::parse(text, Setup::new(1, 5)).expect("a question");
    let request = SearchRequest::whole(Goal::Answers(question.clone()), 120);
    let mut samples = Vec::new();
    let worker = SearchRequest::parse(&request.to_string()).expect("a request");
    worker.begin().expect("a cluster").finish(|report| match SearchProgress::parse(&report.to_string()) {
        Some(SearchProgress::Asked(more) | SearchProgress::AskedAll(more)) => samples.extend(more),
        other => panic!("{other:?}"),
    });
    assert_eq!(samples, request.ask_all().expect("a cluster"));

    let [election, proposal] = &question.excluded(&samples)[..] else { panic!("{samples:?}") };
    assert_eq!(
        [election, proposal].map(|group| group.line.to_string()),
        ["elect S1 within 400ms", "propose S1 \"set x 1\""]
    );
    assert!(matches!((&election.why, &proposal.why), (WhyFailed::TooLate { .. }, WhyFailed::Action(_))));
    assert_eq!((election.runs + proposal.runs) as usize, count(&samples, Answer::Impossible));
}

fn running(world: &World) -> impl Iterator<Item = &Raft> {
    world.servers().filter_map(Server::raft)
}

fn leaders(world: &World) -> impl Iterator<Item = &Raft> {
    running(world).filter(|raft| matches!(raft.role(), Role::Leader(_)))
}

/// Processes events until `holds`. Returns `false` if that takes more than `millis`.
fn occurs_within(world: &mut World, millis: u64, holds: impl Fn(&World) -> bool) -> bool {
    let end = world.now().plus(Micros::from_millis(millis));
    while !holds(world) {
        if world.next_event_at().is_none_or(|at| at > end) {
            return false;
        }
        world.step();
    }
    true
}

/// Answers an example question as its words ask, without a script. Returns `None` if S1 has to lead, but does not win.
fn direct_answer(example: usize, setup: Setup) -> Option<bool> {
    let world = &mut World::new(setup).expect("a cluster");
    let server = ServerId::new(1).expect("a server");
    if example == 0 {
        let has_second_election = |world: &World| running(world).any(|raft| raft.term().0 > 1);
        occurs_within(world, 3_600_000, |world| has_second_election(world) || leaders(world).count() > 0);
        return Some(leaders(world).count() > 0 && !has_second_election(world));
    }
    if example == 1 {
        world.advance_to(Micros::from_millis(1_000));
        return Some(leaders(world).count() == 0);
    }
    world.act(Action::Timeout { server }).expect("it runs");
    if !occurs_within(world, 10_000, |world| leaders(world).any(|raft| raft.id() == server)) {
        return None;
    }
    Some(match example {
        2 => {
            world.act(Action::Crash { server }).expect("it runs");
            occurs_within(world, 300, |world| {
                leaders(world).any(|leader| running(world).all(|other| other.term() <= leader.term()))
            })
        }
        3 => {
            world.act(Action::Disconnect { server }).expect("it is connected");
            occurs_within(world, 300, |world| leaders(world).count() > 1)
        }
        4 => {
            world.act(Action::Propose { server, command: "set x 5".into() }).expect("it leads");
            occurs_within(world, 60, |world| {
                world.servers().all(|server| server.kv().is_some_and(|kv| kv.get("x") == Some("5")))
            })
        }
        _ => panic!("no direct answer for example {example}"),
    })
}

#[test]
fn example_questions_agree_with_a_direct_count() {
    let clusters = [
        "",
        "loss=300000",
        "loss=300000 election-timeout=1000..1150ms",
        "loss=600000 servers=3",
        "loss=100000 election-timeout=20..60s heartbeat=2s",
        "loss=300000 pre-vote=on check-quorum=on",
        "election-timeout=150..160ms noop=off",
        "servers=1",
    ];
    for (example, lines) in Question::EXAMPLES.into_iter().enumerate() {
        let mut answers = BTreeSet::new();
        for settings in clusters {
            let question = Question::parse(&format!("raftglass {settings}; {lines}"), Setup::new(1, 5))
                .expect("a question");
            for seed in 1..=40 {
                let expected = match direct_answer(example, Setup { seed, ..question.setup.clone() }) {
                    Some(true) => Answer::Yes,
                    Some(false) => Answer::No,
                    None => Answer::Impossible,
                };
                assert_eq!(
                    question.ask(seed).expect("a cluster").answer,
                    expected,
                    "{lines}: seed={seed} {settings}"
                );
                answers.insert(expected);
            }
        }
        assert_eq!(answers.len(), if example < 2 { 2 } else { 3 }, "{lines}");
    }
}
