//! *Back* and Page Up show the previous step, however the current one was reached.

use super::cases::{Case, Route, load};
use super::checks::{Verdict, check};
use super::tab::Tab;
use raftglass_script::script::Script;
use raftglass_sim::{Digest, Micros};
use raftglass_text::learn::lessons::LESSONS;
use raftglass_view::embedding::presenter_keys::Press;
use raftglass_view::learn::message::TaskMsg;
use raftglass_view::learn::step::{StepContent, StepView};

/// Maximum number of frames between two steps.
const PATIENCE: usize = 200;

/// Presses *Back* for the random reader, and checks the step that appears.
pub fn press_back(tab: &mut Tab) -> Verdict {
    let (before, marks, events) = (card(tab), marks(tab), tab.events.len());
    let is_running = tab.learning.player.as_ref().is_some_and(|player| !player.is_paused());
    tab.send(TaskMsg::Back);
    let after = card(tab);
    check(self::marks(tab) == marks && tab.events.len() == events, "Back changes an answer or the score")?;
    check(after.revisited && !after.is_earlier && !tab.playing, "Back does not stop at a step's moment")?;

    if let (StepContent::Question { answers, .. }, Some((choices, _))) = (&after.content, &marks)
        && let Some(chosen) = after.chosen
    {
        let number = answers.iter().position(|(line, _)| *line == chosen).map(|index| index + 1);
        check(
            number.is_some_and(|number| choices.contains(&number)),
            "Back shows an answer that was not chosen",
        )?;
    }

    // On the way to the next step, the card still has the text of the step that *Back* returns to.
    let keeps_text = !before.revisited && (is_running || before.content.is_final());
    check(after.line < before.line || keeps_text && after.line == before.line, "Back does not go back")?;
    let numbers = before.step.zip(after.step);
    check(numbers.is_none_or(|((before, _), (after, _))| after + 1 >= before), "Back skips a step")
}

fn card(tab: &Tab) -> StepView {
    tab.learning.shown_step().cloned().unwrap_or_default()
}

/// Returns the chosen answers, and the result code with its points.
fn marks(tab: &Tab) -> Option<(Vec<usize>, Option<String>)> {
    let player = tab.learning.player.as_ref()?;
    Some((player.choices(), player.score().map(|score| score.code)))
}

/// A step's card and cluster.
#[derive(PartialEq, Debug)]
struct Screen {
    card: StepView,
    time: Micros,
    cluster: Digest,
}

fn screen(tab: &Tab) -> Screen {
    let card = StepView { revisited: false, chosen: None, ..card(tab) };
    Screen { card, time: tab.world().now(), cluster: tab.world().digest() }
}

fn open(file: &str) -> Tab {
    Tab::new(&Case { file: file.into(), route: Route::BuiltIn, query: "" }, load(file))
}

fn press(tab: &mut Tab, key: Press) {
    tab.send(tab.learning.step_message(key).expect("a step in that direction"));
}

/// Goes back to the first of the `seen` steps, and forward to the last.
fn revisit_all(tab: &mut Tab, seen: &[Screen]) {
    let (marks_before, events) = (marks(tab), tab.events.len());
    for expected in seen.iter().rev().skip(1) {
        press(tab, Press::Back);
        assert_eq!(screen(tab), *expected, "back in {}", tab.case.file);
    }
    assert!(tab.learning.step_message(Press::Back).is_none());
    for expected in seen.iter().skip(1) {
        press(tab, Press::Next);
        assert_eq!(screen(tab), *expected, "forward in {}", tab.case.file);
    }
    assert_eq!((marks(tab), tab.events.len()), (marks_before, events));
}

/// Reads a lesson to its end, and calls `at_step` at each step with all steps so far. `clicks` returns whether
/// the question with this zero-based number is answered, rather than revealed.
fn read(file: &str, clicks: fn(usize) -> bool, at_step: fn(&mut Tab, &[Screen])) {
    let mut tab = open(file);
    let (mut seen, mut questions) = (Vec::new(), 0);
    loop {
        tab.play(PATIENCE);
        seen.push(screen(&tab));
        at_step(&mut tab, &seen);
        let step = card(&tab);
        match &step.content {
            StepContent::End(_) => return,
            StepContent::Question { answers, .. } if step.prompt.is_none() => {
                if clicks(questions) {
                    tab.send(TaskMsg::Choose(answers[questions % answers.len()].0));
                } else {
                    press(&mut tab, Press::Next);
                }
                questions += 1;
            }
            _ => press(&mut tab, Press::Next),
        }
        // The reader changes their mind on the way to the next step.
        tab.play(seen.len() % 4);
        if tab.playing {
            press(&mut tab, Press::Back);
            assert_eq!(Some(&screen(&tab)), seen.last(), "on the way in {file}");
            press(&mut tab, Press::Next);
        }
    }
}

fn read_all_lessons(clicks: fn(usize) -> bool, at_step: fn(&mut Tab, &[Screen])) {
    for lesson in LESSONS {
        read(&format!("www/{}", lesson.path()), clicks, at_step);
    }
}

#[test]
fn every_step_is_revisited_with_answers_clicked() {
    read_all_lessons(|_| true, revisit_all);
}

#[test]
fn every_step_is_revisited_with_answers_revealed() {
    read_all_lessons(|_| false, revisit_all);
}

#[test]
fn every_step_is_revisited_with_answers_mixed() {
    read_all_lessons(|question| question % 2 == 0, revisit_all);
    read_all_lessons(|question| question % 2 == 1, revisit_all);
}

#[test]
fn every_step_is_revisited_after_a_reload_at_the_end() {
    read_all_lessons(
        |question| question % 2 == 0,
        |tab, seen| {
            if card(tab).content.is_final() {
                tab.reload();
                revisit_all(tab, seen);
            }
        },
    );
}

#[test]
fn an_answer_at_a_prompt_adds_no_step() {
    let mut tab = open("www/lessons/first-election.raft");
    let mut seen = Vec::new();
    while card(&tab).prompt.is_none() {
        seen.push(screen(&tab));
        press(&mut tab, Press::Next);
        tab.play(PATIENCE);
    }
    let StepContent::Question { answers, .. } = card(&tab).content else { panic!("the question is closed") };
    tab.send(TaskMsg::Choose(answers[0].0));
    for _ in 0..2 {
        seen.push(screen(&tab));
        revisit_all(&mut tab, &seen);
        press(&mut tab, Press::Next);
        tab.play(PATIENCE);
    }
}

#[test]
fn page_up_returns_to_a_note_whose_card_has_gone() {
    let script = Script::parse("raftglass servers=3\n> Before.\nwait 500ms\n> After.").unwrap();
    let mut tab = Tab::new(&Case { file: String::new(), route: Route::Host, query: "" }, script);
    tab.play(PATIENCE);
    let note = screen(&tab);
    press(&mut tab, Press::Next);
    tab.play(3);
    assert!(!tab.learning.has_card());
    press(&mut tab, Press::Back);
    assert_eq!(screen(&tab), note);
}
