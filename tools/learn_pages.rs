//! What the program knows about each lesson, challenge, rule and short answer, for the pages that tools/learn-pages.mjs makes:
//! `learn_pages FOLDER` writes their texts into `pages.json` there, and the moving pictures beside it.

use raftglass::embed::Speed;
use raftglass::script::{Challenge, Line, Script, run};
use raftglass::sim::Micros;
use raftglass::text::challenges::{self, CHALLENGES, ChallengeCard};
use raftglass::text::faq::{QUESTIONS, Question, SHORT_ANSWERS};
use raftglass::text::lessons::{self, LESSONS, Lesson};
use raftglass::text::rules::{self, RULES, Rule};
use raftglass::text::scripts;
use raftglass::ui::kit::paper::references;
use raftglass::ui::picture::{Clip, MAX_SECONDS, picture};
use serde_json::{Value, json};
use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

type Fallible<T> = Result<T, Box<dyn Error>>;

/// The run that shows what a rule is for: a script in tests/scripts with this rule off.
const WITHOUT: [(&str, &str); RULES.len()] = [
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

/// The shortest part of a run that is drawn.
const SHORTEST: Micros = Micros(100_000);

fn main() -> Fallible<()> {
    let folder = PathBuf::from(env::args_os().nth(1).ok_or("learn_pages needs the folder to write to")?);
    let sections = json!([
        section("lessons", lessons::LESSONS_TITLE.say(), LESSONS.iter().map(|it| lesson(it, &folder)))?,
        section("challenges", challenges::TITLE.say(), CHALLENGES.iter().map(|it| challenge(it, &folder)))?,
        section("rules", rules::TITLE.say(), RULES.iter().map(|it| rule(it, &folder)))?,
        section("answers", SHORT_ANSWERS.say(), QUESTIONS.iter().map(|it| Ok(answer(it))))?,
    ]);
    fs::write(folder.join("pages.json"), sections.to_string())?;
    Ok(())
}

fn section(name: &str, title: &str, pages: impl Iterator<Item = Fallible<Value>>) -> Fallible<Value> {
    Ok(json!({ "name": name, "title": title, "pages": pages.collect::<Fallible<Vec<Value>>>()? }))
}

fn lesson(lesson: &Lesson, folder: &Path) -> Fallible<Value> {
    let script = read(&format!("www/{}", lessons::address_of(lesson.name)))?;
    Ok(json!({
        "picture": draw(&script, lesson.title.say(), folder, &format!("lessons/{}", lesson.name))?,
        "name": lesson.name,
        "title": lesson.title.say(),
        "about": lesson.about.say(),
        "minutes": lesson.minutes,
        "steps": steps(&script)?,
    }))
}

fn challenge(card: &ChallengeCard, folder: &Path) -> Fallible<Value> {
    let script = read(&format!("www/{}", challenges::address_of(card.name)))?;
    let challenge = Challenge::of(&script).ok_or("a challenge has a goal")?;
    let path = format!("challenges/{}", card.name);
    let after = script.lines.iter().skip_while(|line| !matches!(line, Line::Goal { .. }));
    Ok(json!({
        "name": card.name,
        "title": card.title.say(),
        "about": challenge.task,
        "picture": draw(&challenge.start(), card.title.say(), folder, &path)?,
        "difficulty": card.difficulty().say(),
        "hints": challenge.hints,
        "solution": {
            "picture": draw(&script, challenges::SOLUTION.say(), folder, &format!("{path}-solution"))?,
            "steps": steps(&Script { lines: after.cloned().collect() })?,
        },
    }))
}

fn rule(rule: &Rule, folder: &Path) -> Fallible<Value> {
    let (_, name) =
        WITHOUT.iter().find(|(setting, _)| *setting == rule.setting).ok_or("a run without the rule")?;
    let source = format!("tests/scripts/{name}.raft");
    let script = read(&source)?;
    // What it breaks, behind what is different.
    let (_, broken) = script.title().and_then(|title| title.split_once(": ")).ok_or("what breaks")?;
    let path = format!("rules/{}", rule.setting);
    let picture = draw(&script, rule.sentence.say(), folder, &path)?;
    fs::copy(source, folder.join(format!("{path}.raft")))?;
    Ok(json!({
        "name": rule.setting,
        "title": rule.sentence.say().trim_end_matches('.'),
        "about": format!("Without this rule, {broken}."),
        "picture": picture,
        "paper": cited(rule.section()),
        "steps": steps(&script)?,
    }))
}

fn answer(question: &Question) -> Value {
    let asked = question.asked.say();
    let words = asked.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    json!({
        "name": words.collect::<Vec<_>>().join("-").to_lowercase(),
        "title": asked,
        "about": question.answer.say(),
        "paper": cited(question.section),
        "lesson": question.lesson,
    })
}

/// A reference to the paper in parts, each with its address if it has one.
fn cited(section: &str) -> Value {
    references(section).map(|(text, address)| json!({ "text": text, "address": address })).collect()
}

/// What a script says to its readers: notes, and questions with their answers.
fn steps(script: &Script) -> Fallible<Vec<Value>> {
    let mut asked = script.questions().map_err(|failure| scripts::failure(&failure))?.into_iter();
    let mut steps: Vec<Value> = Vec::new();
    let mut before = &Line::Empty;
    for line in &script.lines {
        match (line, steps.last_mut()) {
            (Line::Prose(more), Some(step)) if matches!(before, Line::Prose(_)) => {
                step["note"] = format!("{} {more}", step["note"].as_str().unwrap_or_default()).into();
            }
            (Line::Prose(note), _) => steps.push(json!({ "note": note })),
            (Line::Question(question), _) => steps.push(json!({ "question": question, "answers": [] })),
            (Line::Answer { text, .. } | Line::Guess { text, .. }, Some(step)) => {
                step["answers"]
                    .as_array_mut()
                    .ok_or("an answer without its question")?
                    .push(json!({ "text": text }));
            }
            _ => {}
        }
        before = line;
    }
    for step in steps.iter_mut().filter(|step| step["question"].is_string()) {
        let right = asked.next().ok_or("a question without answers")?.right;
        for (answer, right) in step["answers"].as_array_mut().into_iter().flatten().zip(right) {
            answer["right"] = right.into();
        }
    }
    Ok(steps)
}

fn read(path: &str) -> Fallible<Script> {
    let script = Script::parse(&fs::read_to_string(path)?);
    Ok(script.map_err(|errors| format!("{path}: {}", scripts::mistake(&errors[0])))?)
}

/// Draws a whole run, as slowly as the page plays it unless that takes too long. Gives the file's name and size.
fn draw(script: &Script, title: &str, folder: &Path, path: &str) -> Fallible<Value> {
    let failed = |failure| scripts::failure(&failure);
    let end = run(script).map_err(failed)?;
    let to = end.now().max(SHORTEST);
    let quick = u32::try_from(to.0.div_ceil(MAX_SECONDS))?;
    let speed = Speed::from_millionths(quick).unwrap_or(Speed::START).max(Speed::START);
    let cut = Clip { from: Micros::ZERO, to, speed, title: Some(title.to_owned()) };
    let drawn = picture(script.world().map_err(failed)?, end.record(), &cut);
    let svg = drawn.map_err(|refusal| refusal.message())?.svg;
    let file = format!("{path}.svg");
    fs::create_dir_all(folder.join(&file).parent().unwrap_or(folder))?;
    fs::write(folder.join(&file), &svg)?;
    let size = |name| svg.split(name).nth(1).and_then(|rest| rest.split('"').next());
    Ok(json!({ "file": file, "width": size(" width=\""), "height": size(" height=\"") }))
}
