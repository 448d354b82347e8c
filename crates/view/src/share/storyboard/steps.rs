//! Plays a lesson, and draws the picture at each of its texts.

use super::MAX_STEPS;
use crate::learn::scene::Scene;
use crate::share::picture::still_of_scene;
use crate::stage::board::Plan;
use raftglass_input::Pause;
use raftglass_script::script::{Line, PlayerState, Script, ScriptPlayer};
use std::ops::Range;

/// A picture with the texts that the reader sees beside it.
pub struct Step {
    /// The step's number in the web app, starting at 1. A prompt has that of the step before it.
    pub number: usize,
    /// Indexes of the lines of a paragraph, or of a question and its answers. Empty for a prompt alone.
    pub lines: Range<usize>,
    /// The text of the `!` line that follows before the cluster changes.
    pub prompt: Option<String>,
    pub svg: String,
}

/// Returns the number of paragraphs and questions, without running the script.
pub fn count_without_prompts(script: &Script) -> usize {
    let texts = script.lines.chunk_by(|line, next| matches!((line, next), (Line::Prose(_), Line::Prose(_))));
    texts.filter(|lines| matches!(lines[0], Line::Prose(_) | Line::Question(_))).count()
}

/// Returns the steps up to the script's end, its first failure or the line with index `end`. Returns `None` if there are
/// more than [`MAX_STEPS`].
pub async fn of(script: &Script, end: usize, pause: &mut impl Pause) -> Option<Vec<Step>> {
    let mut steps: Vec<Step> = Vec::new();
    let Ok(mut world) = script.world() else { return Some(steps) };
    let plan = Plan::of(&script.lines);
    let mut player = ScriptPlayer::new(script);
    while !player.is_over() && player.line() < end {
        player.resume();
        player.step(&mut world);
        let number = steps.last().map_or(0, |step| step.number);
        let (number, lines, prompt) = match player.state() {
            PlayerState::AtNote(lines) => (number + 1, lines.clone(), None),
            PlayerState::AtQuestion { question, answers } => (number + 1, *question..answers.end, None),
            PlayerState::AtPrompt(line) => (number, *line..*line, Some(text(script, *line..line + 1))),
            _ => continue,
        };
        if prompt.is_some()
            && let Some(last) = steps.last_mut()
            && !script.lines[last.lines.end..lines.start].iter().any(Line::changes_cluster)
        {
            last.prompt = prompt;
            continue;
        }
        if steps.len() == MAX_STEPS {
            return None;
        }
        pause(lines.start, script.lines.len()).await;
        let text = prompt.clone().unwrap_or_else(|| text(script, lines.clone()));
        let scene = Scene::at(&script.lines, lines.start, &text, &world);
        steps.push(Step { number, lines, prompt, svg: still_of_scene(&world, &scene, plan).svg });
    }
    Some(steps)
}

/// Joins the notes, questions and prompts on these lines.
pub fn text(script: &Script, lines: Range<usize>) -> String {
    let texts = script.lines[lines].iter().filter_map(|line| match line {
        Line::Prose(text) | Line::Question(text) | Line::Prompt(text) => Some(text.as_str()),
        _ => None,
    });
    texts.collect::<Vec<_>>().join(" ")
}
