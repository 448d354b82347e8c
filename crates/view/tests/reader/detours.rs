//! The fate of a reader's actions. The random reader would accept that all of them are discarded.

use super::cases::{Case, Route, load};
use super::tab::Tab;
use raftglass_raft::ServerId;
use raftglass_script::script::{self, Script};
use raftglass_sim::Action;
use raftglass_view::learn::message::TaskMsg;
use raftglass_view::learn::step::StepContent;

const START: &str =
    "raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s\nelect S1\nwait 30ms\n";
const INVITATION: &str = "> Crash a follower.\npropose S1 \"set x 1\"\nwait until S1 commit 1\n> Committed.";

fn parse(lines: &str) -> Script {
    Script::parse(&format!("{START}{lines}")).unwrap()
}

fn open(script: Script, query: &'static str) -> Tab {
    Tab::new(&Case { file: String::new(), route: Route::Inline, query }, script)
}

fn crash(number: u8) -> Action {
    Action::Crash { server: ServerId::new(number).unwrap() }
}

fn next(tab: &mut Tab) {
    tab.send(TaskMsg::Continue);
    tab.play(50);
}

/// Asserts that the script has ended with exactly the cluster of these lines.
fn assert_ends_like(tab: &Tab, lines: &str) {
    assert!(tab.learning.player.as_ref().unwrap().is_done());
    assert_eq!(tab.world().digest(), script::run(&parse(lines)).unwrap().digest());
}

#[test]
fn next_keeps_an_action_at_the_moment_of_the_step_unless_the_script_fails_with_it() {
    for (server, kept) in [(3, "crash S3\n"), (1, "")] {
        let mut tab = open(parse(INVITATION), "embed");
        tab.act(crash(server));
        tab.play(30);
        next(&mut tab);
        assert_ends_like(&tab, &format!("{kept}{INVITATION}"));
    }
}

#[test]
fn a_script_may_depend_on_actions_at_several_notes() {
    let mut tab =
        open(parse("> Crash S2.\nexpect S2 stopped\n> Crash S3.\nexpect S3 stopped\n> Done."), "embed");
    for server in [2, 3] {
        tab.act(crash(server));
        tab.play(5);
        next(&mut tab);
    }
    assert_ends_like(&tab, "crash S2\ncrash S3");
}

#[test]
fn a_script_without_text_plays_on_with_a_harmless_action() {
    let mut tab = open(parse("wait 200ms\nexpect S1 leader and S3 stopped"), "embed");
    tab.play(5);
    tab.act(crash(3));
    assert!(!tab.learning.has_card());
    tab.play(50);
    assert!(tab.learning.player.unwrap().is_done());
}

#[test]
fn an_action_is_not_kept_if_the_rest_of_the_script_is_too_long_to_try() {
    for (rest, is_kept) in [("expect S3 follower", false), ("> Done.", true)] {
        let script = format!("raftglass servers=3\nelect S1\n> Look.\nwait 3000s\n{rest}");
        let mut tab = open(Script::parse(&script).unwrap(), "embed");
        tab.play(20);
        tab.act(crash(3));
        tab.send(TaskMsg::Continue);
        assert_eq!(tab.world().servers().any(|server| server.running().is_none()), is_kept, "{rest}");
    }
}

#[test]
fn one_undo_ends_a_detour() {
    let mut tab = open(parse(INVITATION), "embed");
    let before = tab.world().digest();
    tab.act(crash(1));
    tab.play(5);
    tab.navigate(|travel, session| travel.undo(session));
    assert_eq!((tab.world().digest(), tab.playing), (before, false));
}

#[test]
fn a_paused_figure_stays_paused_and_then_plays_its_script_with_the_action() {
    let mut tab = open(parse(INVITATION), "embed&paused");
    next(&mut tab);
    tab.act(crash(3));
    assert!(!tab.playing);
    tab.playing = true;
    tab.play(50);
    assert_ends_like(&tab, &format!("crash S3\n{INVITATION}"));
}

#[test]
fn actions_of_the_host_are_kept_but_cannot_change_the_score() {
    let mut tab = open(load("crates/view/tests/reader/scripts/fragile-key.raft"), "embed");
    tab.session.act(crash(2)).unwrap();
    tab.learning.player.as_mut().unwrap().after_host_lines(&tab.session);
    while tab.learning.running_player().is_some() {
        match &tab.learning.shown_step().unwrap().content {
            StepContent::Question { answers, .. } => tab.send(TaskMsg::Choose(answers[0].0)),
            _ => tab.send(TaskMsg::Continue),
        }
        tab.play(50);
    }
    assert!(tab.world().record().actions().iter().any(|placed| placed.action == crash(2)));
    // In the untouched script, the first answer is right for two of the questions.
    assert_eq!(tab.learning.result().unwrap().marks.points, 2);
}
