//! Plays a lesson or figure, and stops at each of its steps.

use super::MAX_STEPS;
use crate::learn::scene::{Scene, prompt_is_next};
use crate::share::picture::{ScriptView, play, still_of_scene};
use raftglass_input::Pause;
use raftglass_script::script::{Challenge, Failure, Line, PlayerState, Script, ScriptPlayer};
use raftglass_sim::World;
use std::ops::Range;

/// A picture with the texts that the reader sees beside it.
pub struct Step {
    /// The step's number in the web app, starting at 1. A prompt has that of the step before it.
    pub number: usize,
    /// Indexes of the lines of a paragraph, or of a question and its answers. Empty for a prompt alone, and for
    /// a figure without texts.
    pub lines: Range<usize>,
    /// The text of the `!` line that follows before the cluster changes.
    pub prompt: Option<String>,
    pub svg: String,
}

/// The reason why [`at`] has no result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StepError {
    /// The script has only this number of steps, which is 0 for a plain run.
    NoSuchStep(usize),
    /// A line before the step fails.
    Failed(Failure),
    /// The event limit is reached before the step.
    TooManyEvents,
}

/// Returns the number of steps that the web app counts, without running the script: its paragraphs and questions. A
/// challenge has one, and so has a script with only prompts, `hide` or `show` lines.
pub fn count(script: &Script) -> usize {
    if script.lines.iter().any(Line::starts_attempt) {
        return 1;
    }
    numbered_texts(script).count().max(script.is_for_readers().into())
}

/// Returns the index of the first line of each paragraph and question.
fn numbered_texts(script: &Script) -> impl Iterator<Item = usize> {
    (0..script.lines.len()).filter(|index| match &script.lines[..=*index] {
        [.., Line::Prose(_), Line::Prose(_)] => false,
        [.., line] => matches!(line, Line::Prose(_) | Line::Question(_)),
        [] => false,
    })
}

/// Returns the steps up to the script's end, its first failure or the line with index `end`. Returns `None` if there are
/// more than [`MAX_STEPS`].
pub async fn of(script: &Script, end: usize, pause: &mut impl Pause) -> Option<Vec<Step>> {
    let mut steps: Vec<Step> = Vec::new();
    let Ok(mut walk) = Walk::new(script) else { return Some(steps) };
    let view = ScriptView::of(&script.lines);
    while let Some(lines) = walk.next_stop(end, u64::MAX) {
        let prompt = match script.lines.get(lines.start) {
            Some(Line::Prompt(text)) => Some(text.clone()),
            _ => None,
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
        let svg = still_of_scene(&walk.world, &scene_at(script, lines.start, &walk.world), &view).svg;
        steps.push(Step { number: walk.number, lines, prompt, svg });
    }
    Some(steps)
}

/// Returns the cluster and the picture of the step with this `number`, starting at 1. The step of a challenge is its
/// start.
///
/// # Errors
/// Returns a [`StepError`] if there is no such step, or if the script does not reach it within `max_events` events.
pub fn at(script: &Script, number: usize, max_events: u64) -> Result<(World, Scene), StepError> {
    let count = count(script);
    if !(1..=count).contains(&number) {
        return Err(StepError::NoSuchStep(count));
    }
    if let Some(challenge) = Challenge::with_optional_goals(script) {
        let world = play(&challenge.start(), None, max_events).map_err(StepError::Failed)?;
        if world.events() >= max_events {
            return Err(StepError::TooManyEvents);
        }
        return Ok((world, Scene::of_challenge(&challenge, 0)));
    }
    let takes_first_stop = numbered_texts(script).next().is_none();
    let mut walk = Walk::new(script).map_err(StepError::Failed)?;
    while let Some(lines) = walk.next_stop(usize::MAX, max_events) {
        if walk.number == number || takes_first_stop {
            let scene = scene_at(script, lines.start, &walk.world);
            return Ok((walk.world, scene));
        }
    }
    Err(match walk.player.state() {
        PlayerState::Failed(failure) => StepError::Failed(failure.clone()),
        _ => StepError::TooManyEvents,
    })
}

/// Returns the picture of the text that begins at index `line`, or that of the script's end if there is no such text.
fn scene_at(script: &Script, line: usize, world: &World) -> Scene {
    let rest = script.lines.get(line..).unwrap_or_default();
    let length = match rest.first() {
        Some(Line::Prose(_)) => rest.iter().take_while(|line| matches!(line, Line::Prose(_))).count(),
        Some(Line::Question(_) | Line::Prompt(_)) => 1,
        _ => return Scene::at_end(script, world),
    };
    // A note is shown together with the prompt that follows it, and with that prompt's `show` line.
    let is_joined = matches!(rest[0], Line::Prose(_)) && prompt_is_next(rest, length);
    let prompt = if is_joined { rest.iter().position(|line| matches!(line, Line::Prompt(_))) } else { None };
    Scene::at(&script.lines, line + prompt.unwrap_or(0), &text(script, line..line + length), world)
}

/// A script that is played from one stop to the next, without a reader.
struct Walk<'a> {
    script: &'a Script,
    world: World,
    player: ScriptPlayer,
    /// Number of the latest step; 0 before the first.
    number: usize,
}

impl Walk<'_> {
    fn new(script: &Script) -> Result<Walk<'_>, Failure> {
        Ok(Walk { script, world: script.world()?, player: ScriptPlayer::new(script), number: 0 })
    }

    /// Plays to the next text, or to the end of a figure without texts. Returns the [`Step::lines`] of that stop, or `None`
    /// after a failure, at the line with index `end`, or after `max_events` events.
    fn next_stop(&mut self, end: usize, max_events: u64) -> Option<Range<usize>> {
        while !self.player.is_over() && self.player.line() < end && self.world.events() < max_events {
            self.player.resume();
            self.player.step(&mut self.world);
            let lines = match self.player.state() {
                PlayerState::AtNote(lines) => lines.clone(),
                PlayerState::AtQuestion { question, answers } => *question..answers.end,
                PlayerState::AtPrompt(line) => return Some(*line..*line),
                PlayerState::Done if !self.script.has_text() && self.script.is_for_readers() => {
                    let last = self.script.lines.len() - 1;
                    last..last
                }
                _ => continue,
            };
            self.number += 1;
            return Some(lines);
        }
        None
    }
}

/// Joins the notes, questions and prompts on these lines.
pub fn text(script: &Script, lines: Range<usize>) -> String {
    let texts = script.lines[lines].iter().filter_map(|line| match line {
        Line::Prose(text) | Line::Question(text) | Line::Prompt(text) => Some(text.as_str()),
        _ => None,
    });
    texts.collect::<Vec<_>>().join(" ")
}
