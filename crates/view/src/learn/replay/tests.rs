use super::*;
use raftglass_script::script::{Challenge, run};
use raftglass_text::learn::challenges::CHALLENGES;

fn challenge(name: &str) -> Challenge {
    let path = format!("{}/../../www/challenges/{name}.raft", env!("CARGO_MANIFEST_DIR"));
    Challenge::of(&Script::parse(&std::fs::read_to_string(path).unwrap()).unwrap()).unwrap()
}

/// Returns the replay of a run that performs `lines` from the start of a challenge, or else its solution.
fn replay(name: &str, lines: Option<&str>) -> Option<Script> {
    let challenge = challenge(name);
    let own = lines.map(|lines| Script::parse(&format!("{}{lines}", challenge.start())).unwrap());
    let world = run(own.as_ref().unwrap_or(&challenge.script)).unwrap();
    with_rules_restored(world.record(), &run(&challenge.start()).unwrap(), Place::of(&world))
}

fn notes(script: &Script) -> String {
    let notes = script.lines.iter().filter(|line| matches!(line, Line::Prose(_) | Line::Show(_)));
    notes.map(|line| format!("{line}\n")).collect()
}

#[test]
fn tells_and_draws_the_first_difference_of_each_solution() {
    let mut told = String::new();
    for card in CHALLENGES.iter().filter(|card| has_wrong_rule(&challenge(card.name).script.setup())) {
        let script = replay(card.name, None).unwrap();
        assert_eq!(Script::parse(&script.to_string()).as_ref(), Ok(&script), "it can be stored");
        let world = run(&script).unwrap();
        assert!(!has_wrong_rule(world.setup()) && world.violations().is_empty(), "{}", card.name);
        told += &format!("// {}\n{}", card.name, notes(&script));
    }
    assert_eq!(told, include_str!("differences.txt"));
}

#[test]
fn keeps_the_actions_before_the_difference_and_drops_the_later_ones() {
    let script = replay("early-commit", None).unwrap();
    let own = script.lines[first_own_line(&script.lines).unwrap()..].iter().filter_map(|line| match line {
        Line::Step { step: step @ Step::Act(_), .. } => Some(step.to_string()),
        _ => None,
    });
    assert_eq!(own.collect::<Vec<_>>(), ["disconnect S3", "timeout S1"]);
    assert!(notes(&script).contains(challenges::LATER_ACTIONS_DROPPED.as_str()));
}

#[test]
fn an_action_that_correct_raft_refuses_is_the_difference() {
    let script = replay("stale-read", Some("timeout S1\nwait 30ms\nread S2 \"x\"")).unwrap();
    assert!(run(&script).unwrap().reads().is_empty());
    assert!(notes(&script).contains("In correct Raft: S2 is not the leader"), "{script}");
}

#[test]
fn a_run_that_never_needs_the_rule_has_no_difference() {
    assert_eq!(
        replay("missed-entry", Some("propose S1 \"set x 1\"\nwait 100ms\nelect S2\nwait 100ms")),
        None
    );
    // The old reply is a refusal, which both candidates disregard.
    let refusal = "timeout S3\nwait 15ms\ncrash S2\ntimeout S3\nwait 100ms";
    assert_eq!(replay("stale-vote", Some(refusal)), None);
}
