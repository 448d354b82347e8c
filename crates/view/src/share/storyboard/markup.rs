//! The HTML of a storyboard's parts. Every text of the script is escaped.

use super::Form;
use super::steps::{self, Step};
use crate::common::shape::escaped;
use crate::learn::playable::ButtonView;
use crate::learn::scene::Scene;
use crate::share::picture::{ScriptView, play, still_of_scene};
use raftglass_script::script::{self, Challenge, Key, KeyedAnswer, Line, Review, Script};
use raftglass_text::learn::{challenges, lessons};
use raftglass_text::share::storyboard as text;

/// Renders the warnings above the first step. A handout has only a failure, because that cuts it short.
pub fn warnings(review: &Review, form: Form) -> String {
    let doubts = text::located_warnings(review).filter(|_| form == Form::WithKey);
    doubts.chain(review.failure.as_ref().map(text::located_failure)).map(|text| warning(&text)).collect()
}

fn warning(message: &str) -> String {
    format!("<p class=\"warning\"><b>{}</b> {}</p>\n", text::WARNING, escaped(message))
}

fn paragraph(class: &str, text: &str) -> String {
    if text.is_empty() { String::new() } else { format!("<p class=\"{class}\">{}</p>\n", escaped(text)) }
}

fn list(tag: &str, items: impl Iterator<Item = String>) -> String {
    let items: String = items.map(|item| format!("<li>{}</li>\n", escaped(&item))).collect();
    format!("<{tag}>\n{items}</{tag}>\n")
}

fn section(heading: &str, texts: &str, svg: &str) -> String {
    format!("<section>\n<h2>{heading}</h2>\n{texts}{svg}</section>\n")
}

/// Renders a step of a lesson.
pub fn step(step: &Step, script: &Script, review: &Review, form: Form) -> String {
    let (lines, first) = (&script.lines[step.lines.clone()], step.lines.start);
    let is_question = matches!(lines.first(), Some(Line::Question(_)));
    let mut texts =
        paragraph(if is_question { "question" } else { "note" }, &steps::text(script, step.lines.clone()));
    match review.keys.iter().find(|key| key.line == first && form == Form::WithKey) {
        Some(key) => texts += &keyed_answers(key),
        None => texts += &plain_answers(lines),
    }
    if let Some(prompt) = &step.prompt {
        texts += &paragraph("prompt", prompt);
    }
    let mut heading = text::step(step.number.max(1));
    if form == Form::WithKey {
        heading += &format!(" <small>{}</small>", text::line(first));
    }
    section(&heading, &texts, &step.svg)
}

fn plain_answers(lines: &[Line]) -> String {
    let answers = lines.iter().filter_map(|line| match line {
        Line::Answer { text, .. } | Line::Guess { text, .. } => Some(format!("<li>{}</li>\n", escaped(text))),
        _ => None,
    });
    let answers: String = answers.collect();
    if answers.is_empty() { answers } else { format!("<ul class=\"answers\">\n{answers}</ul>\n") }
}

fn keyed_answers(key: &Key) -> String {
    let answers: String = key.answers.iter().map(keyed_answer).collect();
    let mut html = format!("<ul class=\"answers\">\n{answers}</ul>\n");
    if let Some(doubt) = text::doubt(key) {
        html += &warning(&doubt);
    } else if key.answers.iter().any(|answer| answer.judged.is_some()) {
        html += &paragraph("detail", &text::evaluation(key));
    }
    html
}

/// Renders an answer with its condition, and with the feedback that a reader gets for choosing it.
fn keyed_answer(answer: &KeyedAnswer) -> String {
    let (words, judged) = (escaped(&answer.text), answer.judged.as_ref());
    let start = match answer.right {
        true => format!("<li class=\"correct\"><b>{words}</b> <mark>{}</mark>", text::CORRECT),
        false => format!("<li>{words}"),
    };
    let condition = judged.map(|judged| format!(" <code>when {}</code>", escaped(&judged.when.to_string())));
    let reason = answer.reason.clone().or_else(|| judged.filter(|_| !answer.right).map(lessons::why_wrong));
    format!(
        "{start}{}{}</li>\n",
        condition.unwrap_or_default(),
        paragraph("detail", &reason.unwrap_or_default())
    )
}

/// Renders a challenge's starting state with its goals and, with the key, its hints and solution.
pub fn challenge(challenge: &Challenge, form: Form, max_events: u64) -> String {
    let draw = |script: &Script, goals_reached| {
        let world = play(script, None, max_events).ok().filter(|world| world.events() < max_events);
        let scene = Scene::of_challenge(challenge, goals_reached);
        world
            .map(|world| still_of_scene(&world, &scene, &ScriptView::of(&challenge.script.lines)).svg)
            .unwrap_or_default()
    };
    let mut texts = paragraph("note", &challenge.task);
    texts += &list("ol", challenge.goals.iter().map(|goal| goal.text.clone()));
    if challenge.is_playable()
        && let Ok(world) = play(&challenge.start(), None, max_events)
    {
        let labels: Vec<String> =
            challenge.buttons.iter().map(|button| ButtonView::of(button, &world).label).collect();
        texts += &paragraph("detail", &raftglass_text::learn::playable::buttons(&labels));
    }
    if !challenge.forbidden.is_empty() {
        texts += &paragraph("detail", &text::forbidden(&challenge.forbidden));
    }
    let mut html = section(challenges::GOALS.as_str(), &texts, &draw(&challenge.start(), 0));
    if form == Form::Handout || challenge.goals.is_empty() {
        return html;
    }
    if !challenge.hints.is_empty() {
        html += &section(text::HINTS.as_str(), &list("ol", challenge.hints.iter().cloned()), "");
    }
    let solution = challenge.script.lines.iter().skip_while(|line| !matches!(line, Line::Goal { .. }));
    let solution = solution.filter_map(|line| match line {
        Line::Step { step: script::Step::Expect(_) | script::Step::Mark(_), .. } => None,
        Line::Step { step, .. } => Some(challenges::solution_step(step)),
        _ => None,
    });
    let end = draw(&challenge.script, challenge.goals.len());
    html + &section(challenges::SOLUTION.as_str(), &list("ol", solution), &end)
}
