//! Tests that the search finds a failure for each disabled rule and none with all rules enabled, and tests of
//! surveys.

use raftglass_raft::{CheckPrevLog, Rules, UpToDate};
use raftglass_script::script::Expected;
use raftglass_script::search::{Answer, Breach, BrokenRun, Goal, Question, Sample, Search, SearchRequest};
use raftglass_sim::{Invariant, Setup, Span};

const ON: fn() -> Rules = Rules::default;

fn setup(rules: Rules) -> Setup {
    Setup { rules, ..Setup::new(1, 3) }
}

/// Returns the failing run that the search finds, and panics if there is none within `max_seeds` seeds.
fn find(rules: Rules, max_seeds: u64) -> BrokenRun {
    let mut search = Search::new(setup(rules)).expect("a cluster");
    loop {
        if let Some(found) = search.advance() {
            println!("{:?}: {} actions, {} seeds", found.breach, found.record.actions().len(), search.runs());
            return found;
        }
        assert!(
            search.has_found() || search.runs() <= max_seeds,
            "nothing in {max_seeds} seeds with {rules:?}"
        );
    }
}

/// Asserts that the search finds a short run that violates a property of Figure 3, and that its record
/// reproduces the violation.
#[track_caller]
fn assert_finds_violation(rules: Rules, max_seeds: u64) {
    let found = find(rules, max_seeds);
    let Breach::Violated(invariant) = found.breach else { panic!("{:?}", found.breach) };
    let world = found.record.replay(found.end).expect("it replays");
    assert!(world.violations().iter().any(|violation| violation.invariant == invariant));
    assert!(found.record.actions().len() <= 25, "{} actions", found.record.actions().len());
}

/// Asserts that the search finds a run in which a healthy cluster elects no leader.
#[track_caller]
fn assert_finds_leaderless_run(rules: Rules, max_seeds: u64) {
    let found = find(rules, max_seeds);
    assert_eq!(found.breach, Breach::NoLeader);
    assert!(found.end.at >= Breach::LEADERLESS_TIMEOUT);
}

#[test]
fn finds_violations_without_election_rules() {
    assert_finds_violation(Rules { ignore_old_replies: false, ..ON() }, 5_000);
    assert_finds_violation(Rules { persist_vote_before_answer: false, ..ON() }, 5_000);
    assert_finds_violation(Rules { up_to_date: UpToDate::Unchecked, ..ON() }, 500);
    assert_finds_violation(Rules { up_to_date: UpToDate::LengthOnly, ..ON() }, 5_000);
}

#[test]
fn the_run_for_a_forgotten_vote_has_two_leaders() {
    // With seed 436, one server wins the same term twice.
    let mut setup = Setup { seed: 436, ..setup(Rules { persist_vote_before_answer: false, ..ON() }) };
    setup.options.noop_on_election = false;
    let mut search = Search::new(setup).expect("a cluster");
    let found = std::iter::repeat_with(|| search.advance()).flatten().next().expect("it ends");
    let world = found.record.replay(found.end).expect("it replays");
    let second = world.violations().iter().find(|violation| violation.invariant == Invariant::ElectionSafety);
    assert!(second.is_some_and(|second| !second.others.contains(second.server)), "{second:?}");
}

#[test]
fn finds_violations_without_log_rules() {
    assert_finds_violation(Rules { persist_entries_before_ack: false, ..ON() }, 20_000);
    assert_finds_violation(Rules { check_prev_log: CheckPrevLog::Never, ..ON() }, 500);
    assert_finds_violation(Rules { check_prev_log: CheckPrevLog::ExceptHeartbeats, ..ON() }, 5_000);
    assert_finds_violation(Rules { reply_false_at_once: false, ..ON() }, 500);
    assert_finds_violation(Rules { truncate_only_on_conflict: false, ..ON() }, 20_000);
}

#[test]
fn finds_violations_without_commit_rules() {
    assert_finds_violation(Rules { commit_to_last_new_entry: false, ..ON() }, 5_000);
    assert_finds_violation(Rules { match_index_from_what_was_sent: false, ..ON() }, 5_000);
    assert_finds_violation(Rules { commit_only_current_term: false, ..ON() }, 20_000);
}

#[test]
fn finds_leaderless_runs_without_liveness_rules() {
    assert_finds_leaderless_run(Rules { adopt_higher_term: false, ..ON() }, 500);
    assert_finds_leaderless_run(Rules { randomize_election_timeout: false, ..ON() }, 500);
    assert_finds_leaderless_run(Rules { rearm_only_as_stated: false, ..ON() }, 20_000);
}

#[test]
fn shrinking_reenables_irrelevant_rules() {
    let off = Rules { check_prev_log: CheckPrevLog::Never, ..ON() };
    let found = find(Rules { up_to_date: UpToDate::LengthOnly, ..off }, 500);
    assert_eq!(found.record.setup().rules, off);
}

#[test]
fn finds_nothing_with_all_rules_enabled() {
    for servers in [3, 5] {
        let mut search = Search::new(Setup::new(1, servers)).expect("a cluster");
        while search.runs() < 3_000 {
            assert_eq!(search.advance(), None);
            assert!(!search.has_found(), "{servers} servers, seed {}", search.runs());
        }
    }
}

#[test]
fn shards_partition_seeds_deterministically() {
    let rules = Rules { check_prev_log: CheckPrevLog::Never, ..ON() };
    let run = |number| {
        let mut search = Search::new(setup(rules)).expect("a cluster").share(number, 2);
        std::iter::from_fn(|| Some(search.advance())).flatten().next().expect("it ends")
    };
    let seeds = [run(0), run(1)].map(|found| found.record.setup().seed);
    assert_eq!(seeds.map(|seed| seed % 2), [1, 0]);
    assert_eq!(run(0), run(0), "the same search finds the same run");
}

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
        let samples = ask("wait until leader; expect any term >= 2", timeouts, 300);
        assert_eq!(count(&samples, Answer::Yes) + count(&samples, Answer::No), 300);
        count(&samples, Answer::Yes)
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
