//! The sentences and marks on which the article's text relies.

use super::cases::{ARTICLE_FIGURES, Case, PLAYABLE_FIGURES, Route, load};
use super::playable::{story, view, watch};
use super::tab::Tab;
use crate::oracle::id;
use raftglass_raft::Index;
use raftglass_script::script::Script;
use raftglass_sim::Action;
use raftglass_view::learn::message::TaskMsg;
use raftglass_view::stage::reason::Operands;

fn open(folder: &str, name: &str) -> Tab {
    let case = Case { file: format!("{folder}/{name}.raft"), route: Route::Linked, query: "embed" };
    Tab::new(&case, load(&case.file))
}

#[test]
fn who_may_win_rings_only_the_shared_server() {
    for name in ["who-may-win", "zh/who-may-win"] {
        let tab = &mut open(ARTICLE_FIGURES, name);
        for button in [0, 1] {
            assert_eq!(Vec::from_iter(tab.learning.scene().unwrap().servers.iter()), [id(2)]);
            story(tab, button);
        }
    }
}

#[test]
fn the_repair_is_told_when_it_happens_and_for_long_enough() {
    for delay in 0..5 {
        let tab = &mut open(ARTICLE_FIGURES, "partition");
        for button in [0, 1, 2] {
            story(tab, button);
        }
        tab.play(delay);
        tab.send(TaskMsg::Press(0));
        let mut frames_before_repair = 0;
        let sentences = watch(tab, |tab| {
            let is_replaced = tab.world().server(id(1)).unwrap().log().term_at(Index(2)).unwrap().0 > 1;
            let sentence = &view(tab).sentence.sentence;
            if sentence.contains("replaces") {
                frames_before_repair += u32::from(!is_replaced);
            } else {
                assert_eq!(is_replaced, sentence.contains("discarded"), "{sentence}");
            }
            if let Some(reason) = &tab.learning.scene().unwrap().reason {
                let has_cross = matches!(reason.operands, Operands::Match { deleted: Some(_), .. });
                assert!(!has_cross, "the new entry is crossed out");
            }
        });
        assert!(
            frames_before_repair >= 20,
            "the old entry is visible for {frames_before_repair} frames of 50 ms"
        );
        let story = ["S1 steps down", "S1 replaces its entry 2, from term 1,", "x=2 was never committed"];
        assert_eq!(sentences.len(), 1 + story.len(), "{sentences:?}");
        for ((sentence, shown_ms), start) in sentences[1..].iter().zip(story) {
            assert!(sentence.starts_with(start) && *shown_ms >= 2_500, "{sentences:?}");
        }
    }
}

#[test]
fn the_longest_log_erases_a_committed_write_only_under_the_wrong_rule() {
    let sentences = |rule: &str| {
        let case = Case {
            file: format!("{ARTICLE_FIGURES}/longest-log.raft"),
            route: Route::Linked,
            query: "embed",
        };
        let script = load(&case.file).to_string().replace("length-only", rule);
        // A figure does not open if its goal cannot be reached.
        let (without_goal, _) = script.split_once("\ngoal").unwrap();
        let tab = &mut Tab::new(&case, Script::parse(without_goal).unwrap());
        tab.send(TaskMsg::Press(0));
        Vec::from_iter(watch(tab, |_| {}).into_iter().map(|(sentence, _)| sentence).skip(1))
    };
    let erasure = [
        "S3 was elected although it lacks a committed entry.",
        "A client was told that x is 9, and that write is gone.",
    ];
    assert_eq!(sentences("length-only"), erasure);
    assert!(sentences("last-term-then-length").concat().contains("refuses to vote for S3"));
}

#[test]
fn the_longest_log_ends_without_a_trace_of_the_lost_write() {
    for name in ["longest-log", "zh/longest-log"] {
        let tab = &mut open(ARTICLE_FIGURES, name);
        let mentions =
            |tab: &Tab, words: &str| view(tab).description.iter().filter(|line| line.contains(words)).count();
        assert_eq!(mentions(tab, "set x 9"), 2, "{name}");
        tab.send(TaskMsg::Press(0));
        watch(tab, |_| {});
        assert!(view(tab).goals[0].is_reached, "{name}");
        assert_eq!([mentions(tab, "9"), mentions(tab, "committed")], [0, 0], "{:#?}", view(tab).description);
        // Without a reason, the card and the marks are those of the lost write.
        assert_eq!(tab.learning.scene().unwrap().reason, None, "{name}");
    }
}

#[test]
fn the_first_figure_explains_why_the_followers_still_show_the_old_word() {
    let tab = &mut open(PLAYABLE_FIGURES, "word");
    tab.act(Action::Propose { server: id(1), command: "set x zebra".into() });
    let sentences = watch(tab, |tab| {
        let has_old_word = view(tab).description.iter().any(|line| line.contains("hello"));
        assert_eq!(has_old_word, !view(tab).sentence.sentence.contains("is done"));
    });
    assert_eq!(sentences[1].0, "Most servers have saved x=zebra, so S1 will spread the news.");
    // The article has not introduced these words yet.
    assert!(
        sentences.iter().all(|(sentence, _)| !sentence.contains("commit") && !sentence.contains("majority"))
    );
}
