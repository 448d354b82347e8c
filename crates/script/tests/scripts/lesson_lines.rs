//! Tests of the lines that only a lesson's reader sees: `!`, `because` and `show`.

use super::parse;
use raftglass_script::script::{Expected, PlayerState, Script, ScriptPlayer, run};
use raftglass_sim::Micros;

const LESSON: &str = "raftglass servers=3
elect S1
show S2 entry S1 1 entry any 2 message AppendEntries S1 any votes values commit-index next-index client reason conclusions consequences
? Does S1 run?
answer \"Yes\" when S1 running
because \"A crash stops it.\"
answer \"No\" when S1 stopped
! Crash S1.
crash S1
show
> It is down.
";

#[test]
fn lines_round_trip() {
    assert_eq!(parse(LESSON).to_string(), LESSON);
    assert_eq!(
        parse("！让它崩溃\nCrash s1\nshow Entry s1 2 Votes s2").to_string(),
        "! 让它崩溃\ncrash S1\nshow entry S1 2 votes S2\n"
    );
}

#[test]
fn player_pauses_before_the_action_and_judges_after_it() {
    let script = parse(LESSON);
    let (mut world, mut player) = (script.world().expect("a world"), ScriptPlayer::new(&script));
    let mut pause = || {
        player.resume();
        while player.watch(Micros(u64::MAX), &mut world) {}
        (player.state().clone(), world.record().actions().len(), player.judged().len())
    };
    assert_eq!(pause(), (PlayerState::AtQuestion { question: 3, answers: 4..7 }, 1, 0));
    assert_eq!(pause(), (PlayerState::AtPrompt(7), 1, 0));
    assert_eq!(pause(), (PlayerState::AtNote(10..11), 2, 2));
}

#[test]
fn run_and_answer_key_are_those_of_the_plain_script() {
    let digest = |text| run(&parse(text)).expect("a run").digest();
    assert_eq!(digest(LESSON), digest("raftglass servers=3\nelect S1\ncrash S1"));
    assert_eq!(parse(LESSON).questions().expect("a run")[0].right, [false, true]);
}

#[test]
fn misplaced_lines_are_errors() {
    for (text, line, expected) in [
        ("elect S1\n! Crash S1.", 2, Expected::PromptedStep),
        ("! Crash S1.\n> A note.\ncrash S1", 1, Expected::PromptedStep),
        ("! Crash S1.\nexpect leader", 1, Expected::PromptedStep),
        ("? Why?\nbecause \"So.\"", 2, Expected::Answer),
        ("? Why?\n- No\nbecause \"So.\"\nbecause \"Again.\"", 4, Expected::Answer),
    ] {
        let errors = Script::parse(text).expect_err(text);
        let found: Vec<_> = errors.iter().map(|error| (error.line, error.error.expected)).collect();
        assert_eq!(found, [(line, expected)], "{text}");
    }
}
