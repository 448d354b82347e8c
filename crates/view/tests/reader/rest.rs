//! A figure tells the most important thing that a press has done, and its sentence comes to rest.

use super::cases::{Case, Route};
use super::generated;
use super::playable::{story, view};
use super::tab::Tab;
use super::truth::FigureCheck;
use crate::oracle;
use raftglass_script::script::Script;
use raftglass_view::learn::message::TaskMsg;
use raftglass_view::stage::service::ServiceView;

fn open(servers: u8, lines: &str) -> Tab {
    open_script(&format!("raftglass servers={servers}\nelect S1\nwait 50ms\n{lines}"))
}

fn open_script(script: &str) -> Tab {
    let case = Case { file: String::new(), route: Route::Inline, query: "embed" };
    Tab::new(&case, Script::parse(script).unwrap())
}

/// Plays some frames of 20 virtual milliseconds, checks each against the oracle, and returns their sentences.
fn checked_sentences(tab: &mut Tab, check: &mut FigureCheck, frames: usize) -> Vec<String> {
    let mut sentences = Vec::new();
    for _ in 0..frames {
        sentences.push(view(tab).sentence.sentence.clone());
        assert_eq!(check.check(tab), Ok(()), "{sentences:#?}");
        tab.frame();
    }
    sentences.dedup();
    sentences
}

#[test]
fn a_press_begins_with_its_greatest_loss_and_comes_to_rest() {
    for (servers, actions, first) in [
        (3, "crash S1 and connect S3", "S1 crashed, and the others need a new leader."),
        (3, "connect S3 and crash S1", "S1 crashed, and the others need a new leader."),
        (3, "disconnect S1 and connect S3", "S1 is cut off from the others."),
        (3, "crash S2 and disk S2 wipe and restart S2 and connect S3", "S2's disk was wiped."),
        (3, "crash S2 and restart S2", "S2 restarted."),
        (5, "crash S2 and connect S3", "S2 crashed, but 4 of 5 servers are still a majority."),
        (9, "crash S1 and crash S2 and crash S4", "S1, S2 and S4 crashed, and the others need a new leader."),
        (5, "reload S1 and connect S3", "S1 restarted."),
        (5, "reload S1 and reload S2 and connect S3", "S1 and S2 restarted."),
        (
            5,
            r#"crash S2 and disk S2 set "state" "nonsense" and restart S2"#,
            "S2 is not running: its storage has failed.",
        ),
        (5, "disconnect S5", "S5 is cut off from the others."),
    ] {
        let tab = &mut open(servers, &format!("disconnect S3\nbutton \"A\" {actions}"));
        let check = &mut FigureCheck::of(tab).unwrap();
        tab.send(TaskMsg::Press(0));
        let told = checked_sentences(tab, check, 100);
        assert_eq!(told[0], first, "{actions}");
        assert_eq!(checked_sentences(tab, check, 50), told[told.len() - 1..], "{actions}");
    }
}

#[test]
fn a_press_that_restarts_or_isolates_the_leader_is_told_as_that_alone() {
    let first_sentence = |actions: &str| {
        let tab = &mut open(5, &format!("disconnect S3\nbutton \"A\" {actions}"));
        tab.send(TaskMsg::Press(0));
        view(tab).sentence.sentence.clone()
    };
    for (actions, greatest) in [
        ("connect S3 and disconnect S4 and reload-all", "reload-all"),
        ("connect S3 and crash S5 and partition S1", "partition S1"),
        ("partition S1 and connect S3", "partition S1"),
        ("connect S3 and crash S1 and partition S2", "connect S3 and crash S1"),
    ] {
        assert_eq!(first_sentence(actions), first_sentence(greatest), "{actions}");
    }
}

/// Random presses hardly ever overwrite a confirmed write, so these two do.
#[test]
fn generated_figures_rest_on_the_card_of_a_lost_write() {
    let fault = ["disk followers fake-fsync and write", "reload-all and timeout S3"];
    let mut losses = 0;
    for seed in 0..16 {
        let tab = &mut open_script(&generated::figure_with(fault, seed));
        let check = &mut FigureCheck::of(tab).unwrap();
        for button in [4, 5] {
            tab.send(TaskMsg::Press(button));
            checked_sentences(tab, check, 25);
        }
        losses += usize::from(view(tab).sentence.sentence.contains("that write is gone"));
    }
    assert!(losses >= 4, "{losses}");
}

#[test]
fn both_directions_of_a_link_are_told_as_one() {
    for (start, actions, sentence) in [
        ("", "cut S2 S3 and cut S3 S2", "The link between S2 and S3 is cut."),
        (
            "",
            "cut S2 S3 and cut S3 S2 and cut S5 S4 and cut S4 S5",
            "The link between S4 and S5 is cut. The same goes for 1 more.",
        ),
        ("", "cut S2 S3 and cut S2 S4", "The link from S2 to S4 is cut. The same goes for 1 more."),
        ("partition S4 S5", "heal S3 S4 and heal S4 S3", "The link between S3 and S4 works again."),
    ] {
        let tab = &mut open(5, &format!("{start}\nbutton \"A\" {actions}"));
        let check = &mut FigureCheck::of(tab).unwrap();
        tab.send(TaskMsg::Press(0));
        assert_eq!(checked_sentences(tab, check, 1), [sentence]);
    }
}

#[test]
fn each_extreme_setting_is_told_truthfully() {
    for (setting, is_settled) in [
        ("loss 1000000", true),
        ("duplication 1000000", true),
        ("latency 0..0ms", true),
        ("disk 0..0ms", true),
        ("heartbeat 1ms", true),
        ("election-timeout 2000..4000ms", true),
        ("latency 2000..2000ms", false),
        ("disk 400..400ms", false),
        ("disk 2000..2000ms", false),
        ("election-timeout 1..1ms", false),
        ("election-timeout 2000..2000ms", false),
    ] {
        let tab = &mut open(3, &format!("button \"A\" dial {setting} and crash leader"));
        let check = &mut FigureCheck::of(tab).unwrap();
        tab.send(TaskMsg::Press(0));
        // Two of the longest election timeouts, and a second more.
        let settling_ms = 2 * tab.world().dials().election_timeout.max.0 / 1_000 + 1_000;
        checked_sentences(tab, check, settling_ms as usize / 20);
        let told = checked_sentences(tab, check, 60);
        let works = oracle::can_commit(tab.world());
        if is_settled {
            assert_eq!(told.len(), 1, "{setting}: {told:#?}");
            assert_eq!(told[0].contains("wins the election"), works, "{setting}: {told:#?}");
            assert_eq!(told[0].contains("Every message is lost"), !works, "{setting}: {told:#?}");
        } else {
            let expected =
                if setting.starts_with("election-timeout 2000") { "is split" } else { "has won in time" };
            assert!(!works && told.len() == 1 && told[0].contains(expected), "{setting}: {told:#?}");
        }
    }
}

#[test]
fn total_loss_blocks_a_write_and_leaves_the_sides_as_they_are() {
    let tab = &mut open(
        3,
        "button \"Lose\" dial loss 1000000\nbutton write\nbutton \"Unplug\" disconnect S1\n\
         goal \"Block a write.\" when write blocked\npress Unplug\npress write",
    );
    tab.send(TaskMsg::Press(0));
    let told = story(tab, 1);
    assert_eq!(told, ["The client waits for an answer. Every message is lost, so no new write succeeds."]);
    assert!(view(tab).goals[0].is_reached);
    let parts = tab.learning.scene().unwrap().service.clone();
    assert_eq!(ServiceView::of(tab.world(), parts).sides, []);
}

#[test]
fn an_unavailable_button_gives_its_true_reason() {
    let too_few = "No server would be left for one of this button's actions.";
    for (start, actions, reason) in [
        ("", "transfer leader S1", Some("S1 already leads.")),
        ("", "crash leader and write", Some(too_few)),
        ("crash S2", "cut S3 follower", Some(too_few)),
        ("crash S2", "restart and restart", Some(too_few)),
        ("crash S1", "transfer leader S2", Some("There is no leader now.")),
        ("", "write outdated", Some("There is no second leader now.")),
        ("disconnect S1\nelect S2\nwait 30ms\ncrash S2", "write outdated", None),
        ("disconnect S1\nelect S2\nwait 30ms\ncrash S2", "write leader", None),
    ] {
        let tab = open(3, &format!("{start}\nbutton \"A\" {actions}"));
        assert_eq!(view(&tab).buttons[0].refusal.as_deref(), reason, "{actions}");
    }
}
