//! The faults that a script leaves at its last step, and what ends them.

use super::cases::{Case, Route};
use super::tab::Tab;
use crate::oracle;
use raftglass_raft::ServerId;
use raftglass_script::script::{self, Script};
use raftglass_sim::{Action, Dials, Micros, ReplayEnd};
use raftglass_view::learn::message::TaskMsg;
use raftglass_view::share::first_input::FirstInput;

const FAULTS: &str = "raftglass servers=5 election-timeout=60..60s heartbeat=60s\nelect S1\nwait 30ms\ncrash S5\ndisconnect S4";
const LESSON: &str = "? Why?\nwait 10ms\n> S5 is down.";
const FIGURE: &str = "> Look.\nwait 10ms\n> S5 is down.";

fn server(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

fn open(texts: &str, route: Route, query: &'static str) -> Tab {
    let script = Script::parse(&format!("{FAULTS}\n{texts}")).unwrap();
    Tab::new(&Case { file: String::new(), route, query }, script)
}

fn at_last_step(texts: &str, query: &'static str) -> Tab {
    let mut tab = open(texts, Route::Linked, query);
    tab.play(20);
    tab.send(TaskMsg::Continue);
    tab.play(20);
    assert!(is_as_left(&tab));
    tab
}

fn is_as_left(tab: &Tab) -> bool {
    !tab.playing && tab.world().digest() == script::run(&tab.script).unwrap().digest()
}

/// Returns the numbers of the stopped servers, and those of the disconnected ones.
fn faults(tab: &Tab) -> (Vec<u8>, Vec<u8>) {
    let stopped = tab.world().servers().filter(|server| server.running().is_none());
    let disconnected = tab.world().disconnected().iter().map(ServerId::number).collect();
    (stopped.map(|server| server.id().number()).collect(), disconnected)
}

fn press_play(tab: &mut Tab) {
    tab.playing = true;
    tab.play(3);
}

#[test]
fn playing_on_ends_the_faults_of_a_lesson_each_time() {
    for query in ["", "embed"] {
        let mut tab = at_last_step(LESSON, query);
        for leave in [press_play, Tab::step] {
            leave(&mut tab);
            assert_eq!(faults(&tab), (vec![], vec![]));
            assert_eq!(tab.world().dials().election_timeout, Dials::default().election_timeout);
            assert!(
                tab.learning.shown_step().unwrap().is_earlier,
                "the last note stands beside another cluster"
            );
            tab.send(TaskMsg::ReturnToScript);
            assert!(is_as_left(&tab));
        }
    }
}

#[test]
fn an_action_applies_first_and_outlasts_the_faults() {
    for (action, expected) in [
        (Action::Restart { server: server(5) }, (vec![], vec![])),
        (Action::Connect { server: server(4) }, (vec![], vec![])),
        (Action::Crash { server: server(2) }, (vec![2], vec![])),
        (Action::Disconnect { server: server(2) }, (vec![], vec![2])),
    ] {
        let mut tab = at_last_step(LESSON, "");
        assert!(tab.act(action.clone()), "{action:?}");
        assert_eq!(faults(&tab), expected, "{action:?}");
        tab.play(30);
        assert_eq!(faults(&tab), expected, "{action:?}");
        assert!(oracle::can_commit(tab.world()));
        let undone = tab.navigate(|travel, session| travel.action_to_undo(session)).unwrap();
        assert_eq!(tab.world().record().actions().get(undone).unwrap().action, action);
        tab.navigate(|travel, session| travel.undo(session));
        assert!(is_as_left(&tab), "one undo does not end the detour of {action:?}");
    }
}

#[test]
fn an_action_at_an_earlier_step_ends_no_fault() {
    let mut tab = at_last_step(LESSON, "");
    tab.send(TaskMsg::Back);
    tab.act(Action::Crash { server: server(2) });
    tab.play(3);
    assert_eq!(faults(&tab), (vec![2, 5], vec![4]));
}

#[test]
fn a_replay_stops_at_the_last_step() {
    let mut tab = at_last_step(LESSON, "");
    tab.navigate(|travel, session| travel.seek(session, travel.viewed(), ReplayEnd::Time(Micros(1))));
    tab.playing = true;
    tab.play(50);
    assert!(is_as_left(&tab));
}

#[test]
fn a_figure_keeps_its_faults() {
    let mut tab = at_last_step(FIGURE, "");
    press_play(&mut tab);
    assert_eq!(faults(&tab), (vec![5], vec![4]));
    tab.act(Action::Crash { server: server(2) });
    tab.play(3);
    assert_eq!(faults(&tab), (vec![2, 5], vec![4]));
}

#[test]
fn the_host_ends_no_fault_and_the_reader_ends_none_of_the_host() {
    let mut tab = open(LESSON, Route::Linked, "embed&at=end");
    press_play(&mut tab);
    assert_eq!(faults(&tab), (vec![5], vec![4]));

    let mut tab = at_last_step(LESSON, "embed");
    tab.learning.is_played_by_host = true;
    press_play(&mut tab);
    tab.session.act(Action::Crash { server: server(2) }).unwrap();
    tab.playing = false;
    tab.refresh();
    assert_eq!(faults(&tab), (vec![2, 5], vec![4]));
    press_play(&mut tab);
    assert_eq!(faults(&tab), (vec![2], vec![]));
}

#[test]
fn a_reload_returns_to_the_last_step_and_keeps_only_the_actions_of_the_reader() {
    let crash = Action::Crash { server: server(2) };
    for (plays_on, acts, branches) in [(true, false, 1), (false, true, 2), (true, true, 3)] {
        let mut tab = at_last_step(LESSON, "");
        if plays_on {
            press_play(&mut tab);
        }
        assert!(!acts || tab.act(crash.clone()));
        for _ in 0..2 {
            tab.play(3);
            tab.reload();
            tab.play(20);
            assert!(is_as_left(&tab));
            let has_crash = tab.navigate(|travel, _| {
                let records = travel.history().branches().map(|branch| branch.record().actions().clone());
                records.map(|actions| actions.iter().any(|placed| placed.action == crash)).collect::<Vec<_>>()
            });
            assert_eq!((has_crash.len(), has_crash.contains(&true)), (branches, acts));
        }
    }
}

#[test]
fn only_an_answer_or_an_action_is_input_to_a_shared_run() {
    let answer = |tab: &mut Tab| tab.send(TaskMsg::Choose(6));
    let act = |tab: &mut Tab| assert!(tab.act(Action::Crash { server: server(2) }));
    let quiz = "? Why?\n+ So\nrestart S5\n> Done.";
    for (texts, reads_on, input) in
        [(quiz, false, answer as fn(&mut Tab)), (quiz, false, act), (FIGURE, true, act)]
    {
        let mut tab = open(texts, Route::Shared, "");
        let mut first = FirstInput::default();
        for _ in 0..if reads_on { 3 } else { 0 } {
            tab.send(TaskMsg::Continue);
            tab.play(10);
            assert!(!first.has_occurred(&tab.session, &tab.learning));
        }
        assert!(!first.has_occurred(&tab.session, &tab.learning));
        input(&mut tab);
        assert!(first.has_occurred(&tab.session, &tab.learning));
    }
}
