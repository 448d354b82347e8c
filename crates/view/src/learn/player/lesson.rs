//! The state of a lesson, or of any script with notes (text for the reader) and questions: answers and verdicts.

use super::Player;
use crate::common::why::Card as Why;
use crate::learn::host_events::Answer;
use crate::learn::lesson_bookmark::Bookmark;
use crate::learn::mode::question_lines;
use crate::learn::prompt::PromptedAction;
use crate::learn::scene::follows_note;
use crate::learn::score::Score;
use crate::learn::script_start::{Task, resume_point};
use crate::learn::step::{Prompt, Verdict};
use raftglass_node::store::Storage;
use raftglass_practice::student_result::count_correct;
use raftglass_run::Session;
use raftglass_script::script::{JudgedAnswer, Line, PlayerState, QuizQuestion, ScriptPlayer};
use raftglass_sim::World;
use raftglass_text::learn::lessons;
use raftglass_text::panels::scripts as text;
use std::collections::BTreeMap;
use std::mem;
use std::ops::Range;
use std::rc::Rc;

/// The state of a script's explanatory text and questions: the open question, the reader's answers, and the
/// latest verdict.
#[derive(Debug, Default)]
pub struct LessonState {
    /// The open question's line, and the lines of its answers. It stays open if the run continues without an
    /// answer.
    pub(super) unanswered: Option<(usize, Range<usize>)>,
    /// The last paragraph. A lesson shows it until the next step, and with a question or prompt that directly
    /// follows it.
    pub(super) paragraph: String,
    /// The line of the latest note, question or prompt.
    pub(super) text_line: usize,
    /// The latest text, if that is a prompt.
    pub(super) prompt: Option<Prompt>,
    /// The line of the chosen answer, until the run shows whether it is right.
    pub(super) guess: Option<usize>,
    /// The same line, until the guess is in `answers_given`.
    unrecorded_guess: Option<usize>,
    /// The line of the first answer to the question that was evaluated last, so that it is evaluated only
    /// once.
    judged: Option<usize>,
    /// The verdict on the last answer. It is shown above the script's next text.
    pub(super) verdict: Option<Rc<Verdict>>,
    /// Whether the card of a finished script was closed.
    pub(super) closed: bool,
    /// The latest answer, until it has been sent to the host page.
    unreported_answer: Option<Answer>,
    /// The number of each chosen answer and whether it is right, by the question's line (starting at 1).
    answers_given: BTreeMap<usize, (usize, bool)>,
}

impl LessonState {
    /// Creates an empty state that ignores the answers that the script has already evaluated.
    pub fn starting_at(script_player: &ScriptPlayer) -> LessonState {
        let judged = script_player.judged().first().map(|answer| answer.line);
        LessonState { judged, ..LessonState::default() }
    }

    /// Updates the state with the note, question or prompt at which the script has paused.
    pub fn update(&mut self, script_player: &ScriptPlayer, world: &World) {
        let (state, lines) = (script_player.state(), script_player.lines());
        if *state != PlayerState::Running {
            self.judge(script_player);
        }
        (self.text_line, self.prompt) = match state {
            PlayerState::AtNote(range) => {
                (self.unanswered, self.paragraph) = (None, prose(lines, range));
                (range.start, None)
            }
            PlayerState::AtQuestion { question, answers } => {
                self.unanswered = Some((*question, answers.clone()));
                (*question, None)
            }
            PlayerState::AtPrompt(line) => {
                let action = PromptedAction::at(lines, *line, world);
                (*line, Some(Prompt { text: text_of(lines, *line), is_action: action.is_some(), action }))
            }
            _ => return,
        };
        if !matches!(state, PlayerState::AtNote(_)) && !follows_note(lines, self.text_line) {
            self.paragraph.clear();
        }
    }

    /// Sets the verdict on a guess, once the run has shown which answers are right.
    fn judge(&mut self, script_player: &ScriptPlayer) {
        let (judged, lines) = (script_player.judged(), script_player.lines());
        let first = judged.first().map(|answer| answer.line);
        if first.is_none() || mem::replace(&mut self.judged, first) == first {
            return;
        }
        self.unanswered.take_if(|(_, answers)| first.is_some_and(|line| answers.contains(&line)));
        let guess = self.guess.take();
        self.unrecorded_guess = None;
        let chosen = judged.iter().find(|answer| Some(answer.line) == guess);
        let right = || judged.iter().filter(|answer| answer.right);
        let words: Vec<String> = right().map(|answer| text_of(lines, answer.line)).collect();
        let explain = |answer: &JudgedAnswer| {
            reason_of(lines, answer.line).unwrap_or_else(|| lessons::why_wrong(answer))
        };
        let decision = right().find_map(|answer| answer.settled_by.as_ref());
        self.verdict = Some(Rc::new(Verdict {
            question: first.map(|answer| question_of(lines, answer)).unwrap_or_default(),
            chosen: chosen.map(|answer| (text_of(lines, answer.line), answer.right)),
            right_answer: words.join(text::JOINED.as_str()),
            explanation: chosen.filter(|answer| !answer.right).map(explain),
            decision: decision.and_then(Why::of),
        }));
        if let Some(chosen) = chosen {
            self.record(lines, chosen.line, chosen.right);
        }
    }

    /// Clears the verdict on the last answer when the reader continues from a text.
    pub fn clear_verdict(&mut self, state: &PlayerState) {
        if matches!(state, PlayerState::AtNote(_) | PlayerState::AtQuestion { .. } | PlayerState::AtPrompt(_))
        {
            self.verdict = None;
        }
    }

    /// Chooses the answer on this line. Returns `false` if it does not belong to the open question.
    fn choose(&mut self, lines: &[Line], chosen: usize) -> bool {
        let Some((_, answers)) = self.unanswered.take_if(|(_, answers)| answers.contains(&chosen)) else {
            return false;
        };
        let Some(Line::Answer { right: correct, text }) = lines.get(chosen) else {
            (self.guess, self.unrecorded_guess, self.verdict) = (Some(chosen), Some(chosen), None);
            return true;
        };
        let right = if *correct { text.clone() } else { marked_answers(lines, answers) };
        self.verdict = Some(Rc::new(Verdict {
            question: question_of(lines, chosen),
            chosen: Some((text.clone(), *correct)),
            right_answer: right,
            explanation: reason_of(lines, chosen).filter(|_| !correct),
            decision: None,
        }));
        self.record(lines, chosen, *correct);
        true
    }

    /// Shows the right answer to the open question, if the author has marked one. The run reveals the others.
    fn reveal(&mut self, lines: &[Line]) {
        let Some((question, answers)) = self.unanswered.clone() else { return };
        let (question, right_answer) = (text_of(lines, question), marked_answers(lines, answers));
        if !right_answer.is_empty() {
            let verdict = Verdict { question, chosen: None, right_answer, explanation: None, decision: None };
            (self.unanswered, self.verdict) = (None, Some(Rc::new(verdict)));
        }
    }

    fn record(&mut self, lines: &[Line], answer: usize, correct: bool) {
        let (question_line, choice) = locate_answer(lines, answer);
        let line = question_line + 1;
        let (question, answer) = (text_of(lines, question_line), text_of(lines, answer));
        // A guess is recorded twice: when it is chosen, and when the run has decided it.
        if self.answers_given.insert(line, (choice, correct)) != Some((choice, correct)) {
            self.unreported_answer = Some(Answer { kind: "answer", line, question, answer, choice, correct });
        }
    }

    /// Records a new guess at once, by playing the script ahead on a copy of the cluster. The result then does
    /// not wait for the playback, which the reader may never watch.
    pub fn record_guess(&mut self, script_player: &ScriptPlayer, world: &World) {
        if let Some(guess) = self.unrecorded_guess.take()
            && let Some(correct) = script_player.predict(guess, world)
        {
            self.record(script_player.lines(), guess, correct);
        }
    }

    pub(super) fn has_answer(&self) -> bool {
        self.guess.is_some() || !self.answers_given.is_empty()
    }

    /// Returns whether there is no question, guess or verdict to show.
    pub fn is_idle(&self) -> bool {
        self.unanswered.is_none() && self.guess.is_none() && self.verdict.is_none()
    }
}

impl Player {
    /// Chooses the answer on this line. Returns `false` if it does not belong to the open question.
    pub fn answer(&mut self, line: usize, session: &Session<impl Storage>) -> bool {
        let chosen = self.lesson_state.choose(self.script_player.lines(), line);
        let was_waiting = chosen && matches!(self.script_player.state(), PlayerState::AtQuestion { .. });
        if was_waiting {
            self.script_player.resume();
        }
        if self.is_in_sync(session) {
            self.lesson_state.record_guess(&self.script_player, session.world());
        }
        // An answer at a prompt changes that step's card.
        self.record_step();
        chosen
    }

    /// Continues after a pause. At a question, this reveals the answer, which earns no point.
    pub fn proceed_without_answer(&mut self) {
        self.proceed();
        self.lesson_state.reveal(self.script_player.lines());
    }

    /// Repeats the reader's stored answer, while a lesson is fast-forwarded to the step at which it was left.
    pub fn repeat_answer(&mut self) {
        if let Some(line) = self.stored_answer() {
            self.lesson_state.choose(self.script_player.lines(), line);
            self.script_player.resume();
        }
    }

    /// Returns the latest answer once, unless an earlier run of this attempt has reported it.
    pub fn take_new_answer(&mut self) -> Option<Answer> {
        let answer = self.lesson_state.unreported_answer.take()?;
        let is_repeated =
            self.start.continues_attempt && self.stored_choice(answer.line) == Some(answer.choice);
        (!is_repeated).then_some(answer)
    }

    /// Returns the number of the stored answer to the question on this line. Both start at 1.
    fn stored_choice(&self, question: usize) -> Option<usize> {
        let number = question_lines(self.script_player.lines()).position(|line| line == question)?;
        resume_point(&self.start)?.1.get(number).copied()
    }

    /// Returns the line of the stored answer to the question at which the script waits.
    fn stored_answer(&self) -> Option<usize> {
        let PlayerState::AtQuestion { question, answers } = self.script_player.state() else { return None };
        let lines = self.script_player.lines();
        let choice = self.stored_choice(question + 1)?;
        answer_lines(lines, answers.clone()).nth(choice.checked_sub(1)?)
    }

    /// Returns the number of the chosen answer for each question, starting at 1, or 0 if it is unanswered.
    pub fn choices(&self) -> Vec<usize> {
        let choice = |line| self.lesson_state.answers_given.get(&line).map_or(0, |(choice, _)| *choice);
        question_lines(self.script_player.lines()).map(choice).collect()
    }

    /// Returns whether the reader has chosen the answer on this line.
    pub(super) fn has_chosen(&self, line: usize) -> bool {
        let (question, choice) = locate_answer(self.script_player.lines(), line);
        self.lesson_state.answers_given.get(&(question + 1)).is_some_and(|(given, _)| *given == choice)
    }

    /// Returns the score once the last question is answered or the script is done. Returns `None` if no
    /// question was answered.
    pub fn score(&self) -> Option<Score> {
        let answers_given = &self.lesson_state.answers_given;
        let has_last = || {
            question_lines(self.script_player.lines())
                .last()
                .is_some_and(|line| answers_given.contains_key(&line))
        };
        if answers_given.is_empty() || !self.is_done() && !has_last() {
            return None;
        }
        let name = match &self.start.task {
            Some(Task::CustomLesson(own)) => own.file.as_deref(),
            _ => self.lesson().map(|lesson| lesson.name),
        };
        let choices = self.choices();
        let points = match self.key() {
            Some(key) if self.has_host_actions => count_correct(key, &choices),
            _ => answers_given.values().filter(|(_, right)| *right).count(),
        };
        Some(Score::of_lesson(name, &choices, self.key(), points))
    }

    /// Returns the correct answers of the untouched script, or `None` if it fails before they are evaluated.
    pub fn key(&self) -> Option<&[QuizQuestion]> {
        self.key.get_or_init(|| self.start.script.answer_key().ok()).as_deref()
    }

    pub fn bookmark(&self) -> Option<Bookmark> {
        Some(Bookmark { answers: self.choices(), ..Bookmark::at(self.lesson()?, self.step().0) })
    }

    /// Returns the number of the current step (a paragraph or a question) and the total number of steps.
    pub fn step(&self) -> (usize, usize) {
        let lines = self.script_player.lines();
        let starts_step = |index: usize| match lines.get(index) {
            Some(Line::Prose(_)) => index == 0 || !matches!(lines.get(index - 1), Some(Line::Prose(_))),
            line => matches!(line, Some(Line::Question(_))),
        };
        let steps = |lines: usize| (0..lines).filter(|index| starts_step(*index)).count();
        (steps(self.script_player.line() + 1), steps(lines.len()))
    }

    /// Clears the card, but keeps the answers.
    pub fn close(&mut self) {
        self.history.end_revisit();
        let (judged, answers_given) =
            (self.lesson_state.judged, mem::take(&mut self.lesson_state.answers_given));
        self.lesson_state =
            LessonState { closed: self.is_over(), judged, answers_given, ..LessonState::default() };
    }
}

/// Returns the lines in `range` that are answers, and not their reasons.
pub(super) fn answer_lines(lines: &[Line], range: Range<usize>) -> impl Iterator<Item = usize> {
    range.filter(|line| lines.get(*line).is_some_and(Line::is_answer))
}

/// Returns the line of an answer's question, and the answer's number, starting at 1.
pub fn locate_answer(lines: &[Line], answer: usize) -> (usize, usize) {
    let is_question = |line: &usize| matches!(lines.get(*line), Some(Line::Question(_)));
    let question = (0..answer).rev().find(is_question).unwrap_or_default();
    (question, answer_lines(lines, question..answer + 1).count())
}

/// Returns the text of the answers in `range` that the author has marked as right.
fn marked_answers(lines: &[Line], range: Range<usize>) -> String {
    let right = range.filter_map(|line| match lines.get(line) {
        Some(Line::Answer { right: true, text }) => Some(text.as_str()),
        _ => None,
    });
    right.collect::<Vec<_>>().join(text::JOINED.as_str())
}

pub(super) fn question_of(lines: &[Line], answer: usize) -> String {
    text_of(lines, locate_answer(lines, answer).0)
}

/// Returns the author's feedback on the answer on this line.
fn reason_of(lines: &[Line], answer: usize) -> Option<String> {
    match lines.get(answer + 1)? {
        Line::Reason(text) => Some(text.clone()),
        _ => None,
    }
}

pub(super) fn text_of(lines: &[Line], line: usize) -> String {
    match lines.get(line) {
        Some(
            Line::Prose(text)
            | Line::Prompt(text)
            | Line::Question(text)
            | Line::Answer { text, .. }
            | Line::Guess { text, .. },
        ) => text.clone(),
        _ => String::new(),
    }
}

pub(in crate::learn) fn prose(lines: &[Line], range: &Range<usize>) -> String {
    range.clone().map(|line| text_of(lines, line)).collect::<Vec<_>>().join(" ")
}
