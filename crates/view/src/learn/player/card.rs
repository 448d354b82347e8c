//! Builds the view model of the player's card.

use super::Player;
use super::detour::Relation;
use super::lesson::{LessonState, answer_lines, prose, question_of, text_of};
use crate::learn::mode::{End, Look};
use crate::learn::replay;
use crate::learn::step::{Prompt, StepContent, StepView};
use crate::timeline::Position;
use raftglass_script::script::{Line, PlayerState, Script, ScriptPlayer, Step};
use raftglass_sim::World;
use raftglass_text::learn::challenges;

impl Player {
    /// Returns the step that belongs to the displayed `world`, or `None` if there is nothing to show.
    pub fn shown_step(&self, world: &World) -> Option<StepView> {
        let step = self.history.revisited_view().or_else(|| self.step_view());
        let step = step.map(|step| StepView { has_previous: self.has_previous_step(), ..step });
        let mut step = step.or_else(|| self.offers_return().then(StepView::default))?;
        let here = Position::of(world);
        let is_displayed = match self.history.revisited_position() {
            Some(position) => *position == here,
            None => self.relation != Relation::Behind && !step.between_steps,
        };
        if step.solution.is_some() {
            step.solution = Some(self.solution(self.lines_done_at(&here)));
        }
        if let StepContent::Question { answers, .. } = &step.content {
            step.chosen = answers.iter().map(|(line, _)| *line).find(|line| self.has_chosen(*line));
        }
        step.diverged = self.has_diverged();
        step.plays_on = self.is_on_detour() && self.played_on_from().is_some();
        // These texts describe no single moment.
        let is_timeless =
            matches!(step.content, StepContent::Empty | StepContent::Guessed { .. } | StepContent::Stopped)
                || self.start.is_replay() && !self.is_done();
        step.is_earlier = !is_timeless && (step.diverged || !is_displayed);
        Some(step)
    }

    /// Returns the view model of the current step, or `None` if there is nothing to show.
    pub fn step_view(&self) -> Option<StepView> {
        let state = &self.lesson_state;
        let mut content = self.content();
        if state.closed && content.is_final() {
            content = StepContent::Empty;
        }
        // The verdict on the last answer needs a card even without a text.
        if content == StepContent::Empty && state.verdict.is_none() {
            return None;
        }
        let is_numbered = content.is_step() && !self.start.is_replay();
        let is_end = matches!(content, StepContent::End(_));
        Some(StepView {
            title: self.card_title(),
            step: if is_numbered { Some(self.step()) } else { None },
            between_steps: self.is_between_steps(),
            line: state.text_line,
            prompt: self.prompt_beside(&content),
            verdict: state.verdict.clone(),
            score: if is_end { self.score() } else { None },
            content,
            recovers: self.mode.end == End::HeldThenRecovered
                && self.solution_of().is_none()
                && self.mistake_of().is_none()
                && !self.script_player.lines().iter().any(Line::shows_diagram),
            lesson: self.lesson(),
            mistake_of: self.mistake_of().map(|end| end.lesson),
            // `shown_step` adds the lines, since they depend on the displayed moment.
            solution: self.solution_of().map(|_| Vec::new()),
            challenge: self.solution_of().and_then(|posed| posed.card),
            ..StepView::default()
        })
    }

    /// Returns the card's text for the state that the script is in.
    fn content(&self) -> StepContent {
        if self.stopped {
            return StepContent::Stopped;
        }
        let lines = self.script_player.lines();
        match self.script_player.state() {
            PlayerState::Failed(failure) => StepContent::Failed(failure.clone()),
            // The replay of an attempt has no steps. Its only texts are those at its end.
            PlayerState::Done if self.start.is_replay() => {
                let last_texts = self.lesson_state.text_line..lines.len();
                StepContent::Difference(last_texts.map(|line| text_of(lines, line)).collect())
            }
            _ if self.start.is_replay() => StepContent::Note(challenges::REPLAYING.to_string()),
            PlayerState::AtNote(range) => StepContent::Note(prose(lines, range)),
            PlayerState::Done if self.keeps_card() => StepContent::End(self.summary()),
            _ => self.lasting_content(),
        }
    }

    /// Returns the text that stays on the card while the script waits for the reader, or plays on.
    fn lasting_content(&self) -> StepContent {
        let LessonState { unanswered, guess, paragraph, prompt, .. } = &self.lesson_state;
        let lines = self.script_player.lines();
        if let Some((question, answers)) = unanswered {
            return StepContent::Question {
                note: paragraph.clone(),
                question: text_of(lines, *question),
                answers: answer_lines(lines, answers.clone())
                    .map(|line| (line, text_of(lines, line)))
                    .collect(),
            };
        }
        if let Some(guess) = *guess {
            return StepContent::Guessed {
                question: question_of(lines, guess),
                answer: text_of(lines, guess),
            };
        }
        // A card that stays shows its latest text until the next one.
        let keeps_text = self.keeps_card() && (prompt.is_some() || !paragraph.is_empty());
        if self.is_prompting() || keeps_text {
            StepContent::Note(paragraph.clone())
        } else {
            StepContent::Empty
        }
    }

    /// Returns the text at the end: the last paragraph. A lesson does not repeat one that other lines have followed.
    fn summary(&self) -> String {
        let ends_with_prose = matches!(self.script_player.lines().last(), Some(Line::Prose(_)));
        if self.mode.look == Look::Lesson && !ends_with_prose {
            return String::new();
        }
        self.lesson_state.paragraph.clone()
    }

    fn card_title(&self) -> Option<String> {
        if let Some(lesson) = self.lesson() {
            return Some(lesson.title.to_string());
        }
        if let Some(challenge) = self.solution_of().and_then(|posed| posed.card) {
            return Some(challenge.title.to_string());
        }
        if self.keeps_card() { self.start.script.title().map(str::to_owned) } else { None }
    }

    /// Returns the prompt to show with `content`. Its text stays while its action plays out, but its button does not.
    fn prompt_beside(&self, content: &StepContent) -> Option<Prompt> {
        if !content.is_step() || content.is_final() {
            return None;
        }
        let mut prompt = self.lesson_state.prompt.clone()?;
        if !self.is_prompting() {
            prompt.action = None;
        }
        Some(prompt)
    }

    /// Returns whether the script plays towards its next text. An open question holds its step meanwhile.
    fn is_between_steps(&self) -> bool {
        let is_playing =
            matches!(self.script_player.state(), PlayerState::Running | PlayerState::AtViolation);
        self.keeps_card() && is_playing && self.lesson_state.unanswered.is_none()
    }

    /// Returns whether the card stays from the first step to the end, rather than only while the script waits.
    fn keeps_card(&self) -> bool {
        self.mode.look >= Look::Steps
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
