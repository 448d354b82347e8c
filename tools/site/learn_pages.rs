//! Exports the course, lessons, challenges, rules and short answers for the static pages that tools/site/learn-pages.mjs
//! builds.
//!
//! `learn_pages FOLDER` writes their texts to `pages.json` in that folder, together with the animated
//! pictures.
//!
//! `./dev` runs this program as WebAssembly in Node, to reuse the crates that it has compiled for the page. The program
//! must not link the `raftglass` library, which would add the whole page.

#[cfg(target_arch = "wasm32")]
#[path = "node_fs.rs"]
mod fs;

use raftglass_script::script::{self, Challenge, Line, Script, ScriptPlayer, run};
use raftglass_sim::Micros;
use raftglass_text::learn::challenges::{self, CHALLENGES, ChallengeCard};
use raftglass_text::learn::lessons::{self, LESSONS, Lesson};
use raftglass_text::panels::rules::{self, RULES, Rule};
use raftglass_text::panels::scripts;
use raftglass_text::search::faq::{QUESTIONS, Question, SHORT_ANSWERS};
use raftglass_text::{chinese, set_language, write_raft};
use raftglass_view::common::paper_links::references;
use raftglass_view::learn::course::{CHAPTERS, FINAL_STEPS, Step};
use raftglass_view::learn::scene::Scene;
use raftglass_view::share::picture::{Clip, ScriptView, picture, still_of_scene};
use serde_json::{Value, json};
use std::error::Error;
#[cfg(not(target_arch = "wasm32"))]
use std::fs;
use std::ops::Range;
use std::path::Path;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen::prelude::*;

type Fallible<T> = Result<T, Box<dyn Error>>;

/// For each rule, the script in tests/fixtures/scripts that shows what goes wrong without it.
const RULE_SCRIPTS: [(&str, &str); RULES.len()] = [
    ("adopt-higher-term", "higher_term_not_adopted"),
    ("ignore-old-replies", "old_reply_counts"),
    ("randomize-timeout", "split_votes_without_randomness"),
    ("rearm-only-as-stated", "refused_votes_that_start_timers_anew"),
    ("persist-vote", "vote_told_before_it_is_durable"),
    ("persist-entries", "entry_acknowledged_before_it_is_durable"),
    ("up-to-date", "voters_who_do_not_compare_logs"),
    ("check-prev-log", "heartbeat_taken_for_something_special"),
    ("reply-false-at-once", "refusal_that_goes_on"),
    ("truncate-only-on-conflict", "late_append_entries_cuts_the_log"),
    ("commit-to-last-new-entry", "follower_commits_its_own_tail"),
    ("match-index-from-sent", "match_index_is_guessed"),
    ("commit-only-current-term", "figure_8_without_its_rule"),
];

const ARTICLE: &str = "www/learn/raft/";

/// Minimum virtual time covered by a picture.
const MIN_DURATION: Micros = Micros(100_000);

#[cfg(not(target_arch = "wasm32"))]
fn main() -> Fallible<()> {
    let folder = std::env::args_os().nth(1).ok_or("learn_pages needs the folder to write to")?;
    export(Path::new(&folder))
}

#[cfg(target_arch = "wasm32")]
fn main() {}

/// Entry point for Node, because a WebAssembly program has no arguments.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen(js_name = exportPages)]
pub fn export_pages(folder: &str) -> Result<(), JsError> {
    export(Path::new(folder)).map_err(|error| JsError::new(&error.to_string()))
}

fn export(folder: &Path) -> Fallible<()> {
    let sections = json!([
        section(
            "lessons",
            lessons::LESSONS_TITLE.as_str(),
            LESSONS.iter().map(|item| lesson_page(item, folder))
        )?,
        section(
            "challenges",
            challenges::TITLE.as_str(),
            CHALLENGES.iter().map(|item| challenge_page(item, folder))
        )?,
        section("rules", rules::TITLE.as_str(), RULES.iter().map(|item| rule_page(item, folder)))?,
        section("answers", SHORT_ANSWERS.as_str(), QUESTIONS.iter().map(|item| Ok(answer_page(item))))?,
    ]);
    fs::write(
        folder.join("pages.json"),
        json!({ "course": chapters(), "sections": sections, "stills": article_stills()? }).to_string(),
    )?;
    Ok(())
}

/// Returns the pictures of the article's figures with their captions, by the script's relative path.
fn article_stills() -> Fallible<Value> {
    let disk = run(&read_script(&format!("{ARTICLE}disk.raft"))?)?;
    let scene = Scene::after(&[], 0);
    let mut stills =
        json!({ "disk.raft": [{ "text": "", "svg": still_of_scene(&disk, &scene, &ScriptView::Ring).svg }] });
    for (page, catalogue) in [("zh.html", Some(chinese::catalogue())), ("index.html", None)] {
        set_language(catalogue);
        let html = fs::read_to_string(format!("{ARTICLE}{page}"))?;
        for path in html.split('"').filter(|value| value.ends_with(".raft")) {
            if let Some(figure) = Challenge::with_optional_goals(&read_script(&format!("{ARTICLE}{path}"))?) {
                stills[path] = figure_stills(&figure)?.into();
            }
        }
    }
    Ok(stills)
}

/// Returns a picture of a playable figure's start, and one of each goal just before the solution goes on.
fn figure_stills(figure: &Challenge) -> Fallible<Vec<Value>> {
    let mut world = figure.script.world()?;
    let mut player = ScriptPlayer::new(&figure.script);
    let mut stills = Vec::new();
    while !player.is_over() {
        let line = player.line();
        player.run(1, &mut world);
        let is_at_press =
            matches!(figure.script.lines[player.line()], Line::Step { step: script::Step::Press(_), .. });
        let is_due = player.is_over() || is_at_press && player.line() != line;
        if is_due && player.goals_reached() >= stills.len() {
            let goal = stills.len().checked_sub(1);
            let text = goal.map_or(&figure.task, |goal| &figure.goals[goal].text);
            let scene = Scene::of_challenge(figure, goal.unwrap_or(0));
            stills.push(json!({ "text": text, "svg": still_of_scene(&world, &scene, &ScriptView::of(&figure.script.lines)).svg }));
        }
    }
    Ok(stills)
}

/// Returns the chapters of the course, followed by an unnumbered one with its final steps.
fn chapters() -> Vec<Value> {
    let describe = |number: String, title: &str, steps: &[Step], optional: &[Step]| {
        let [steps, optional] =
            [steps, optional].map(|tasks| tasks.iter().copied().map(task).collect::<Value>());
        json!({ "number": number, "title": title, "steps": steps, "optional": optional })
    };
    let numbered = CHAPTERS.iter().map(|chapter| {
        describe(chapter.number().to_string(), &chapter.title, &chapter.steps(), &chapter.optional())
    });
    let last = describe(String::new(), &write_raft::OWN_RAFT, &FINAL_STEPS, &[]);
    numbered.chain([last]).collect()
}

/// Describes a task of the course, with the path of its static page or else the query that opens it.
fn task(step: Step) -> Value {
    let (key, target) = match step {
        Step::Lesson(lesson) => ("page", format!("lessons/{}.html", lesson.name)),
        Step::Challenge(card) => ("page", format!("challenges/{}.html", card.name)),
        Step::Questions(chapter) => ("query", format!("practice={}", chapter.questions())),
        Step::Rules => ("query", "rules".to_owned()),
        Step::WriteRaft => ("query", "write".to_owned()),
    };
    json!({
        "number": step.number(),
        "title": step.title(),
        "about": step.about(),
        "duration": step.duration(),
        key: target,
    })
}

fn section(name: &str, title: &str, pages: impl Iterator<Item = Fallible<Value>>) -> Fallible<Value> {
    Ok(json!({ "name": name, "title": title, "pages": pages.collect::<Fallible<Vec<Value>>>()? }))
}

fn lesson_page(lesson: &Lesson, folder: &Path) -> Fallible<Value> {
    let script = read_script(&format!("www/{}", lessons::address_of(lesson.name)))?;
    Ok(json!({
        "picture": draw(&script, lesson.title.as_str(), folder, &format!("lessons/{}", lesson.name))?,
        "name": lesson.name,
        "title": lesson.title.as_str(),
        "about": lesson.about.as_str(),
        "minutes": lesson.minutes,
        "parts": lesson_parts(lesson, &script, folder)?,
    }))
}

/// Splits a lesson after each question. Each part has its steps, and a picture that ends before the answer
/// shows.
fn lesson_parts(lesson: &Lesson, script: &Script, folder: &Path) -> Fallible<Vec<Value>> {
    let questions = script.lines.iter().enumerate().filter(|(_, line)| matches!(line, Line::Question(_)));
    let ends = questions.map(|(index, _)| index).chain([script.lines.len()]);
    let steps = steps(script)?;
    let (mut parts, mut from) = (Vec::new(), Micros::ZERO);
    for (steps, end) in steps.split_inclusive(|step| step["question"].is_string()).zip(ends) {
        let so_far = Script { lines: script.lines[..end].to_vec() };
        let now = run(&so_far).map_err(|failure| scripts::failure(&failure))?.now();
        // A clip cannot be empty, but time may stand still between two questions.
        let period = from..now.max(from.plus(Micros(1)));
        let path = format!("lessons/{}-part-{}", lesson.name, parts.len() + 1);
        let picture = draw_period(&so_far, period, lesson.title.as_str(), folder, &path)?;
        parts.push(json!({ "steps": steps, "picture": picture }));
        from = now;
    }
    Ok(parts)
}

fn challenge_page(card: &ChallengeCard, folder: &Path) -> Fallible<Value> {
    let script = read_script(&format!("www/{}", challenges::address_of(card.name)))?;
    let challenge = Challenge::of(&script).ok_or("a challenge has a goal")?;
    let path = format!("challenges/{}", card.name);
    let after = script.lines.iter().skip_while(|line| !matches!(line, Line::Goal { .. }));
    Ok(json!({
        "name": card.name,
        "title": card.title.as_str(),
        "about": challenge.task,
        "picture": draw(&challenge.start(), card.title.as_str(), folder, &path)?,
        "difficulty": card.difficulty().as_str(),
        "hints": challenge.hints,
        "solution": {
            "picture": draw(&script, challenges::SOLUTION.as_str(), folder, &format!("{path}-solution"))?,
            "steps": steps(&Script { lines: after.cloned().collect() })?,
        },
    }))
}

fn rule_page(rule: &Rule, folder: &Path) -> Fallible<Value> {
    let (_, name) =
        RULE_SCRIPTS.iter().find(|(setting, _)| *setting == rule.setting).ok_or("a run without the rule")?;
    let source = format!("tests/fixtures/scripts/{name}.raft");
    let script = read_script(&source)?;
    // The script's title names the violation after a colon.
    let (_, violation) = script.title().and_then(|title| title.split_once(": ")).ok_or("what breaks")?;
    let path = format!("rules/{}", rule.setting);
    let picture = draw(&script, rule.sentence.as_str(), folder, &path)?;
    fs::write(folder.join(format!("{path}.raft")), fs::read_to_string(source)?)?;
    Ok(json!({
        "name": rule.setting,
        "title": rule.sentence.as_str().trim_end_matches('.'),
        "about": format!("Without this rule, {violation}."),
        "picture": picture,
        "paper": citations(rule.section()),
        "steps": steps(&script)?,
    }))
}

fn answer_page(question: &Question) -> Value {
    let asked = question.asked.as_str();
    let words = asked.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    json!({
        "name": words.collect::<Vec<_>>().join("-").to_lowercase(),
        "title": asked,
        "about": question.answer.as_str(),
        "paper": citations(question.section),
        "lesson": question.lesson,
    })
}

/// Splits a citation of the paper into parts, each with its URL if it has one.
fn citations(section: &str) -> Value {
    references(section).map(|(text, address)| json!({ "text": text, "address": address })).collect()
}

/// Returns the notes of a script, and its questions with their answers.
fn steps(script: &Script) -> Fallible<Vec<Value>> {
    let mut asked = script.questions().map_err(|failure| scripts::failure(&failure))?.into_iter();
    let mut steps: Vec<Value> = Vec::new();
    let mut previous = &Line::Empty;
    let mut pauses = String::new();
    for line in &script.lines {
        match (line, steps.last_mut()) {
            (Line::Prose(more), Some(step)) if matches!(previous, Line::Prose(_)) => {
                step["note"] = format!("{} {more}", step["note"].as_str().unwrap_or_default()).into();
            }
            (Line::Prose(note), _) => steps.push(json!({ "note": std::mem::take(&mut pauses) + note })),
            // The text of a pause begins the next note. Actions for the reader cannot be performed on a static page.
            (Line::Step { step: script::Step::Wait(_), .. }, _) => {
                if let Line::Prompt(text) = previous {
                    pauses = format!("{pauses}{text} ");
                }
            }
            (Line::Question(question), _) => steps.push(json!({ "question": question, "answers": [] })),
            (Line::Answer { text, .. } | Line::Guess { text, .. }, Some(step)) => {
                step["answers"]
                    .as_array_mut()
                    .ok_or("an answer without its question")?
                    .push(json!({ "text": text }));
            }
            _ => {}
        }
        previous = line;
    }
    for step in steps.iter_mut().filter(|step| step["question"].is_string()) {
        let right = asked.next().ok_or("a question without answers")?.right;
        for (answer, right) in step["answers"].as_array_mut().into_iter().flatten().zip(right) {
            answer["right"] = right.into();
        }
    }
    Ok(steps)
}

fn read_script(path: &str) -> Fallible<Script> {
    let script = Script::parse(&fs::read_to_string(path)?);
    Ok(script.map_err(|errors| format!("{path}: {}", scripts::mistake(&errors[0])))?)
}

/// Draws a whole run; see [`draw_period`].
fn draw(script: &Script, title: &str, folder: &Path, path: &str) -> Fallible<Value> {
    let end = run(script).map_err(|failure| scripts::failure(&failure))?.now();
    draw_period(script, Micros::ZERO..end.max(MIN_DURATION), title, folder, path)
}

/// Draws a period of a run at the page's default speed, or faster if that would take too long. Returns the
/// picture's file name and dimensions.
fn draw_period(
    script: &Script,
    period: Range<Micros>,
    title: &str,
    folder: &Path,
    path: &str,
) -> Fallible<Value> {
    let failed = |failure| scripts::failure(&failure);
    let end = run(script).map_err(failed)?;
    let speed = Clip::speed_for(period.end.since(period.start));
    let (title, hidden) = (Some(title.to_owned()), script::Concept::hidden_in(&script.lines));
    let clip = Clip { from: period.start, to: period.end, speed, title, hidden };
    let drawn = picture(script.world().map_err(failed)?, end.record(), &clip);
    let svg = drawn.map_err(|error| error.message())?.svg;
    let file = format!("{path}.svg");
    fs::create_dir_all(folder.join(&file).parent().unwrap_or(folder))?;
    fs::write(folder.join(&file), &svg)?;
    let size = |name| svg.split(name).nth(1).and_then(|rest| rest.split('"').next());
    Ok(json!({ "file": file, "width": size(" width=\""), "height": size(" height=\"") }))
}
