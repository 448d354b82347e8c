use super::steps::StepError;
use super::*;
use crate::learn::scene::Scene;
use crate::share::picture::{ScriptView, still_of_scene, still_of_step};

const LESSON: &str = "raftglass servers=3 noop=off election-timeout=60..60s heartbeat=60s
elect S1
wait 30ms
> S1 leads.
> All follow.
! Crash S3.
crash S3
? Commit?
answer \"Yes\" when S1 commit 1
answer \"No\" when S1 commit 0
because \"Two suffice.\"
propose S1 \"set x 5\"
! Wait.
wait 40ms
> Done.
";

const CHALLENGE: &str =
    "raftglass servers=3\nelect S1\nwait 30ms\n> Replace S1.\ngoal \"S2 leads\" when S2 leader
forbid crash\nhint \"Try a timer.\"\nelect S2";

fn try_render(lines: &str, form: Form) -> Result<String, String> {
    let script = Script::parse(lines).expect("a script");
    storyboard(&script, "<i>Title", form, 10_000).map(|storyboard| storyboard.document())
}

fn render(lines: &str, form: Form) -> String {
    try_render(lines, form).expect("a storyboard")
}

/// Returns the text of each section without its picture, and the pictures.
fn sections(html: &str) -> (Vec<String>, Vec<&str>) {
    let text = |html: &str| {
        let texts = html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
        texts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
    };
    let sections = html.split("<section>").skip(1);
    sections
        .map(|html| html.split_once("<svg").unwrap_or((html, "")))
        .map(|(html, svg)| (text(html), svg))
        .unzip()
}

#[test]
fn shows_each_step_with_the_key_and_the_reasons() {
    let html = render(LESSON, Form::WithKey);
    let (texts, pictures) = sections(&html);
    assert_eq!(
        texts,
        [
            "Step 1 Line 4 S1 leads. All follow. Crash S3.",
            "Step 2 Line 8 Commit? Yes correct when S1 commit 1 No when S1 commit 0 Two suffice. \
             The answers are evaluated at line 15.",
            "Step 2 Line 13 Wait.",
            "Step 3 Line 15 Done.",
        ]
    );
    let has = |text| pictures.iter().map(|svg| svg.contains(text)).collect::<Vec<_>>();
    assert_eq!(
        (has(">crashed<"), has(">x=5<")),
        (vec![false, true, true, true], vec![false, false, true, true])
    );
    assert_eq!(has("#e69b00"), [true, false, false, false], "only the first text names a server");
}

#[test]
fn handout_has_no_key_and_no_warning() {
    let flipped = LESSON.replace("propose", "> Watch.\npropose");
    let with_key = render(&flipped, Form::WithKey);
    assert!(with_key.contains("Line 8: The key is “No”, but nothing happens"), "{:?}", sections(&with_key).0);
    let handout = render(&flipped, Form::Handout);
    assert_eq!(sections(&handout).0[1], "Step 2 Commit? Yes No");
    assert!(!handout.contains("The key is") && !handout.contains("class=\"correct\""));
}

#[test]
fn challenge_shows_its_goal_and_only_with_the_key_its_solution() {
    let goal = "Goals Replace S1. S2 leads Not allowed: crash";
    assert_eq!(sections(&render(CHALLENGE, Form::Handout)).0, [goal]);
    assert_eq!(
        sections(&render(CHALLENGE, Form::WithKey)).0,
        [goal, "Hints Try a timer.", "Solution Time out S2"]
    );
}

#[test]
fn ends_at_a_failure_and_says_so() {
    for last in ["expect S2 leader", "wait 1000000s"] {
        let html = render(&format!("elect S1\n> One.\n{last}\n> Two."), Form::Handout);
        assert_eq!(sections(&html).0, ["Step 1 One."]);
        assert!(html.contains("Line 3 failed"), "{last}");
    }
}

#[test]
fn refuses_no_steps_and_too_many() {
    assert!(try_render("elect S1", Form::WithKey).is_err());
    let many = format!("raftglass servers=1\n{}", "? Why?\n".repeat(MAX_STEPS + 1));
    assert_eq!(try_render(&many, Form::WithKey), Err(labels::too_many_steps(MAX_STEPS)));
}

#[test]
fn texts_stay_text() {
    let lesson = "elect S1\npropose S1 \"<i>\"\n> <i>\n! <i>\nwait 1ms\n? <i>\n+ <i>\nbecause \"<i>\"
answer \"<i>\" when S1 has 2:\"<i>\"\nanswer \"<i>\" when S1 key \"<i>\" \"<i>\"\n> End.\nexpect S1 key x \"<i>\"";
    let challenge = "elect S1\n> <i>\ngoal \"<i>\" when leader\nhint \"<i>\"\npropose S1 \"<i>\"";
    for script in [lesson, challenge] {
        for form in [Form::WithKey, Form::Handout] {
            let html = render(script, form);
            assert!(html.contains("&lt;i&gt;") && !html.contains("<i>"), "{script}");
            assert!(["<script", "href", "src=", "url("].iter().all(|outside| !html.contains(outside)));
        }
    }
}

fn all_steps(script: &Script) -> Vec<steps::Step> {
    block_on(steps::of(script, usize::MAX, &mut async |_, _| {})).expect("few steps")
}

fn draw_step(lines: &str, number: usize) -> Result<String, StepError> {
    let script = Script::parse(lines).expect("a script");
    still_of_step(&script, number, None, 10_000).map(|picture| picture.svg)
}

#[test]
fn one_step_has_the_number_and_the_picture_that_it_has_among_all() {
    let prompt_first = "elect S1\n! Crash S2.\ncrash S2\n> S2 is down.";
    for (lines, count) in [(LESSON, 3), (prompt_first, 1)] {
        let mut steps = all_steps(&Script::parse(lines).expect("a script"));
        steps.retain(|step| !step.lines.is_empty());
        assert_eq!(steps.len(), count);
        for step in steps {
            assert_eq!(draw_step(lines, step.number), Ok(step.svg));
        }
        for number in [0, count + 1, usize::MAX] {
            assert_eq!(draw_step(lines, number), Err(StepError::NoSuchStep(count)));
        }
    }
}

#[test]
fn a_figure_without_texts_has_its_end_as_its_only_step() {
    let lines = "hide ring\ndisk S1 holds log 1 4\nshow S2\ncrash S3\nshow electable";
    let script = Script::parse(lines).expect("a script");
    let world = raftglass_script::script::run(&script).expect("the script runs");
    let end = still_of_scene(&world, &Scene::at_end(&script, &world), &ScriptView::of(&script.lines)).svg;
    assert!(end.contains(">4 of 5<"), "{end}");
    let steps: Vec<_> = all_steps(&script).into_iter().map(|step| (step.number, step.svg)).collect();
    assert_eq!(steps, [(1, end.clone())]);
    assert_eq!([1, 2].map(|number| draw_step(lines, number)), [Ok(end), Err(StepError::NoSuchStep(1))]);
}

#[test]
fn a_challenge_and_a_lone_prompt_have_one_step() {
    for lines in [CHALLENGE, "elect S1\n! Crash S1.\ncrash S1"] {
        let svg = draw_step(lines, 1).expect("a picture");
        assert!(render(lines, Form::Handout).contains(&svg), "{lines}");
        assert_eq!(draw_step(lines, 2), Err(StepError::NoSuchStep(1)));
    }
}

#[test]
fn a_step_needs_only_the_lines_before_it() {
    let lesson = |middle| format!("elect S1\n> One.\n{middle}\n> Two.");
    let (failing, endless) = (lesson("expect S2 leader"), lesson("wait 1000000s"));
    assert!(draw_step(&failing, 1).is_ok() && draw_step(&endless, 1).is_ok());
    assert!(matches!(draw_step(&failing, 2), Err(StepError::Failed(failure)) if failure.line == 3));
    assert_eq!(draw_step(&endless, 2), Err(StepError::TooManyEvents));
    assert_eq!(draw_step("elect S1", 1), Err(StepError::NoSuchStep(0)));
}
