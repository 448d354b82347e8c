//! Builds the view model of the player's card.

use super::Player;
use super::detour::Relation;
use super::lesson::{LessonState, answer_lines, prose, question_of, text_of};
use super::position::Position;
use crate::learn::mode::{End, Look};
use crate::learn::replay;
use crate::learn::step::{Prompt, StepContent, StepView};
use raftglass_script::script::{Line, PlayerState, Script, ScriptPlayer, Step};
use raftglass_sim::World;
use raftglass_text::learn::challenges;

impl Player {
    /// Returns the step that belongs to the displayed `world`, or `None` if there is nothing to show.
    pub fn shown_step(&self, world: &World) -> Option<StepView> {
        let step = self.history.view(self.step_view());
        let mut step = step.or_else(|| self.offers_return().then(StepView::default))?;
        let here = Position::of(world);
        let is_displayed = match self.history.revisited_position() {
            Some(position) => *position == here,
            None => self.relation != Relation::Behind && !step.between_steps,
        };
        if step.solution.is_some() {
            step.solution = Some(self.solution(self.lines_done_at(&here)));
        }
        step.diverged = self.has_diverged();
        // These texts describe no single moment.
        let is_timeless =
            matches!(step.content, StepContent::Empty | StepContent::Guessed { .. } | StepContent::Stopped)
                || self.start.is_replay() && !self.is_done();
        step.is_earlier = !is_timeless && (step.diverged || !is_displayed);
        Some(step)
    }

    /// Returns the view model of the current step, or `None` if there is nothing to show.
    pub fn step_view(&self) -> Option<StepView> {
        let LessonState { unanswered, paragraph, guess, verdict, closed, text_line, prompt, .. } =
            &self.lesson_state;
        let lines = self.script_player.lines();
        let has_steps = self.mode.look >= Look::Steps;
        let is_prompting = self.is_prompting();
        let content = match self.script_player.state() {
            _ if self.stopped => StepContent::Stopped,
            PlayerState::Failed(failure) => StepContent::Failed(failure.clone()),
            PlayerState::Done if self.start.is_replay() => {
                StepContent::Difference((*text_line..lines.len()).map(|line| text_of(lines, line)).collect())
            }
            _ if self.start.is_replay() => StepContent::Note(challenges::REPLAYING.to_string()),
            PlayerState::Speaks(range) => StepContent::Note(prose(lines, range)),
            PlayerState::Done if has_steps => {
                let last = lines.last().is_some_and(|line| matches!(line, Line::Prose(_)));
                StepContent::End(if last || self.mode.look != Look::Lesson {
                    paragraph.clone()
                } else {
                    String::new()
                })
            }
            _ => match (unanswered, *guess) {
                (Some((question, answers)), _) => {
                    let answers = answer_lines(lines, answers.clone())
                        .map(|line| (line, text_of(lines, line)))
                        .collect();
                    StepContent::Question {
                        note: paragraph.clone(),
                        question: text_of(lines, *question),
                        answers,
                    }
                }
                (None, Some(guess)) => StepContent::Guessed {
                    question: question_of(lines, guess),
                    answer: text_of(lines, guess),
                },
                (None, None) if is_prompting || has_steps && (prompt.is_some() || !paragraph.is_empty()) => {
                    StepContent::Note(paragraph.clone())
                }
                (None, None) => StepContent::Empty,
            },
        };
        let content = if *closed && content.is_final() { StepContent::Empty } else { content };
        if verdict.is_none() && content == StepContent::Empty {
            return None;
        }
        let (lesson, challenge) = (self.lesson(), self.solution_of().and_then(|posed| posed.card));
        let built_in = lesson.map(|lesson| lesson.title).or_else(|| Some(challenge?.title));
        let custom = || Some(self.start.script.title().filter(|_| has_steps)?.to_owned());
        Some(StepView {
            title: built_in.map(|title| title.to_string()).or_else(custom),
            step: (content.is_step() && !self.start.is_replay()).then(|| self.step()),
            between_steps: has_steps
                && matches!(self.script_player.state(), PlayerState::Going | PlayerState::Broken)
                && unanswered.is_none(),
            line: *text_line,
            // The text stays while its action plays out.
            prompt: prompt
                .clone()
                .filter(|_| content.is_step() && !content.is_final())
                .map(|prompt| Prompt { action: prompt.action.filter(|_| is_prompting), ..prompt }),
            verdict: verdict.clone(),
            score: if let StepContent::End(_) = content { self.score() } else { None },
            content,
            recovers: self.mode.end == End::Recover,
            lesson,
            mistake_of: self.mistake_of().map(|end| end.lesson),
            solution: self.solution_of().map(|_| Vec::new()),
            challenge,
            ..StepView::default()
        })
    }

    /// Returns the number of lines whose actions have been applied at `here`.
    fn lines_done_at(&self, here: &Position) -> usize {
        let Some(shared) = here.actions.first_difference(&self.position.actions) else {
            return self.reached_line();
        };
        let action_lines = self.action_lines.get_or_init(|| action_lines(&self.start.script));
        action_lines.get(shared).map_or(self.reached_line(), |line| self.reached_line().min(*line))
    }

    /// Returns the actions of a challenge's solution, and whether each is among the first `done` lines.
    fn solution(&self, done: usize) -> Vec<(String, bool)> {
        let lines = self.script_player.lines();
        let goal = lines.iter().rposition(|line| matches!(line, Line::Goal { .. }));
        let first = goal.or_else(|| replay::first_own_line(lines)).unwrap_or(lines.len());
        let to_action = |(index, line): (usize, &Line)| match line {
            Line::Step { step: Step::Wait(_) | Step::Mark(_) | Step::Expect(_), .. } => None,
            Line::Step { step, .. } => Some((challenges::solution_step(step), index < done)),
            _ => None,
        };
        lines.iter().enumerate().skip(first).filter_map(to_action).collect()
    }
}

/// Runs a script, and returns the index of the line of each action.
fn action_lines(script: &Script) -> Vec<usize> {
    let mut lines = Vec::new();
    let Ok(mut world) = script.world() else { return lines };
    let mut player = ScriptPlayer::new(script);
    while player.run(1, &mut world) {
        lines.resize(world.record().actions().len(), player.line());
    }
    lines
}
