//! The state of a lesson, or of any script with notes and questions: answers, verdicts, and the history of its steps.

use super::lesson_card::{StepContent, StepView, Verdict};
use super::{Player, Score};
use crate::page::message::script_start::{Task, resume_point};
use crate::page::message::timeline::TimelineMsg;
use raftglass_script::script::{Line, PlayerState, ScriptPlayer, Step};
use raftglass_sim::{ReplayEnd, World};
use raftglass_text::challenges::ChallengeCard;
use raftglass_text::{lessons, scripts as words};
use raftglass_view::kit::bookmark::Bookmark;
use raftglass_view::kit::why::Card as Why;
use serde::Serialize;
use std::collections::BTreeMap;
use std::mem;
use std::ops::Range;
use std::rc::Rc;

/// The payload of the host page's `answer` event.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct Answer {
    kind: &'static str,
    /// The question's line in the script, from 1 on.
    line: usize,
    question: String,
    answer: String,
    /// The number of the chosen answer, from 1.
    choice: usize,
    correct: bool,
}

/// The questions that a script asks its reader, and the reader's answers.
#[derive(Debug, Default)]
pub struct Conversation {
    /// The open question: its line, and those of its answers. It stays if the run continues without an answer.
    unanswered: Option<(usize, Range<usize>)>,
    /// The last paragraph. A lesson shows it until the next step.
    paragraph: String,
    /// The line of the answer that was chosen, while the run has yet to judge it.
    guess: Option<usize>,
    /// The first line of the answers that the run has judged last.
    judged: Option<usize>,
    /// The verdict on the last answer. It is shown above the script's next text.
    verdict: Option<Rc<Verdict>>,
    /// Whether the card of a finished script was closed.
    closed: bool,
    /// The answer that the host page has not been sent yet.
    pub answer: Option<Answer>,
    /// By the question's line, from 1: the number of the chosen answer, and whether it is right.
    given: BTreeMap<usize, (usize, bool)>,
}

impl Conversation {
    /// An empty one that ignores the answers that the run has already judged.
    pub fn starting_at(performance: &ScriptPlayer) -> Conversation {
        let judged = performance.judged().first().map(|answer| answer.line);
        Conversation { judged, ..Conversation::default() }
    }

    /// Takes over the note or question at which the script has paused.
    pub fn follow(&mut self, performance: &ScriptPlayer) {
        let standing = performance.state();
        if *standing != PlayerState::Going {
            self.judge(performance);
        }
        match standing {
            PlayerState::Asks { question, answers } => self.unanswered = Some((*question, answers.clone())),
            PlayerState::Speaks(range) => {
                (self.unanswered, self.paragraph) = (None, prose(performance.lines(), range))
            }
            _ => {}
        }
    }

    /// Sets the verdict on a guess, once the run has shown which answers are right.
    fn judge(&mut self, performance: &ScriptPlayer) {
        let (judged, lines) = (performance.judged(), performance.lines());
        let first = judged.first().map(|answer| answer.line);
        if first.is_none() || mem::replace(&mut self.judged, first) == first {
            return;
        }
        let guess = self.guess.take();
        let chosen = judged.iter().find(|answer| Some(answer.line) == guess);
        let right = || judged.iter().filter(|answer| answer.right);
        let words: Vec<String> = right().map(|answer| text_of(lines, answer.line)).collect();
        let decision = right().find_map(|answer| answer.settled_by.as_ref());
        self.verdict = Some(Rc::new(Verdict {
            correct: chosen.map(|answer| answer.right),
            right: words.join(words::JOINED.say()),
            because: chosen.filter(|answer| !answer.right).map(lessons::why_wrong),
            why: decision.and_then(Why::of),
        }));
        if let Some(chosen) = chosen {
            self.record(lines, chosen.line, chosen.right);
        }
    }

    /// Clears the verdict when the reader continues from a note or question.
    pub fn go_on(&mut self, standing: &PlayerState) {
        if matches!(standing, PlayerState::Speaks(_) | PlayerState::Asks { .. }) {
            self.verdict = None;
        }
    }

    /// Chooses the answer on this line; `false` if it does not belong to the open question.
    fn choose(&mut self, lines: &[Line], chosen: usize) -> bool {
        let Some((_, answers)) = self.unanswered.take_if(|(_, answers)| answers.contains(&chosen)) else {
            return false;
        };
        let Some(Line::Answer { right: correct, text }) = lines.get(chosen) else {
            (self.guess, self.verdict) = (Some(chosen), None);
            return true;
        };
        let right = answers.filter_map(|line| match lines.get(line) {
            Some(Line::Answer { right: true, text }) => Some(text.as_str()),
            _ => None,
        });
        let right = if *correct { text.clone() } else { right.collect::<Vec<_>>().join(words::JOINED.say()) };
        self.verdict = Some(Rc::new(Verdict { correct: Some(*correct), right, because: None, why: None }));
        self.record(lines, chosen, *correct);
        true
    }

    /// Records the answer on this line.
    fn record(&mut self, lines: &[Line], answer: usize, correct: bool) {
        let asks = |line: &usize| matches!(lines.get(*line), Some(Line::Question(_)));
        let asked = (0..answer).rev().find(asks).unwrap_or_default();
        let (line, choice) = (asked + 1, answer - asked);
        let (question, answer) = (text_of(lines, asked), text_of(lines, answer));
        self.given.insert(line, (choice, correct));
        self.answer = Some(Answer { kind: "answer", line, question, answer, choice, correct });
    }

    /// Whether there is no question, guess or verdict to show.
    pub fn is_idle(&self) -> bool {
        self.unanswered.is_none() && self.guess.is_none() && self.verdict.is_none()
    }
}

impl Player {
    /// Chooses the answer on this line; `true` if the script was waiting for it.
    pub fn answer(&mut self, line: usize) -> bool {
        let chosen = self.conversation.choose(self.performance.lines(), line);
        let waits = chosen && matches!(self.performance.state(), PlayerState::Asks { .. });
        if waits {
            self.performance.resume();
        }
        waits
    }

    /// Repeats the reader's stored answer, while a lesson is fast-forwarded to its bookmark.
    pub fn repeat_answer(&mut self) {
        let PlayerState::Asks { question, .. } = self.performance.state() else { return };
        let answers = resume_point(&self.start).map(|(_, answers)| answers);
        let lines = self.performance.lines();
        let number = question_lines(lines).position(|line| line == question + 1);
        let choice = answers.zip(number).and_then(|(answers, number)| answers.get(number));
        if let Some(choice) = choice.filter(|choice| **choice > 0) {
            self.conversation.choose(lines, question + choice);
        }
    }

    /// For each question, the number of the chosen answer, or 0 for none.
    pub fn choices(&self) -> Vec<usize> {
        let choice = |line| self.conversation.given.get(&line).map_or(0, |(choice, _)| *choice);
        question_lines(self.performance.lines()).map(choice).collect()
    }

    /// The score, once the last question is answered or the script is done; `None` without any answer.
    pub fn marks(&self) -> Option<Score> {
        let given = &self.conversation.given;
        let has_last =
            || question_lines(self.performance.lines()).last().is_some_and(|line| given.contains_key(&line));
        if given.is_empty() || !self.is_done() && !has_last() {
            return None;
        }
        let name = match &self.start.task {
            Some(Task::OwnLesson(own)) => own.file.as_deref(),
            _ => self.lesson().map(|lesson| lesson.name),
        };
        Some(Score::of_lesson(name, &self.choices(), given.values().filter(|(_, right)| *right).count()))
    }

    pub fn bookmark(&self) -> Option<Bookmark> {
        Some(Bookmark { answers: self.choices(), ..Bookmark::at(self.lesson()?, self.step().0) })
    }

    /// The number of the current step (a paragraph or a question), and how many there are.
    pub fn step(&self) -> (usize, usize) {
        let lines = self.performance.lines();
        let begins = |place: usize| match lines.get(place) {
            Some(Line::Prose(_)) => place == 0 || !matches!(lines.get(place - 1), Some(Line::Prose(_))),
            line => matches!(line, Some(Line::Question(_))),
        };
        let steps = |lines: usize| (0..lines).filter(|place| begins(*place)).count();
        (steps(self.performance.line() + 1), steps(lines.len()))
    }

    /// Clears the card; the answers stay.
    pub fn close(&mut self) {
        let (judged, given) = (self.conversation.judged, mem::take(&mut self.conversation.given));
        self.conversation = Conversation { closed: self.is_over(), judged, given, ..Conversation::default() };
    }

    /// What the card shows now, if anything.
    pub fn step_view(&self) -> Option<StepView> {
        let Conversation { unanswered, paragraph, guess, verdict, closed, .. } = &self.conversation;
        let (lines, is_lesson) = (self.performance.lines(), self.is_lesson());
        let content = match self.performance.state() {
            _ if self.stopped => StepContent::Stopped,
            PlayerState::Speaks(range) => StepContent::Note(prose(lines, range)),
            PlayerState::Failed(failure) => StepContent::Failed(failure.clone()),
            PlayerState::Done if is_lesson => {
                let last = lines.last().is_some_and(|line| matches!(line, Line::Prose(_)));
                StepContent::End(if last { paragraph.clone() } else { String::new() })
            }
            _ => match (unanswered, *guess) {
                (Some((question, answers)), _) => {
                    let answers = answers.clone().map(|line| (line, text_of(lines, line))).collect();
                    StepContent::Question(text_of(lines, *question), answers)
                }
                (None, Some(guess)) => StepContent::Guessed(text_of(lines, guess)),
                (None, None) if is_lesson && !paragraph.is_empty() => StepContent::Note(paragraph.clone()),
                (None, None) => StepContent::Nothing,
            },
        };
        let content = if *closed && content.is_last() { StepContent::Nothing } else { content };
        if verdict.is_none() && content == StepContent::Nothing {
            return None;
        }
        let (lesson, challenge) = (self.lesson(), self.solution_of().and_then(|posed| posed.card));
        let built_in = lesson.map(|lesson| lesson.title).or_else(|| Some(challenge?.title));
        let custom = || Some(self.start.script.title().filter(|_| is_lesson)?.to_owned().into());
        Some(StepView {
            title: built_in.map(Into::into).or_else(custom),
            step: content.is_step().then(|| self.step()),
            between_steps: is_lesson && !self.waits() && unanswered.is_none(),
            verdict: verdict.clone(),
            marks: if let StepContent::End(_) = content { self.marks() } else { None },
            content,
            recovers: self.teaches(),
            lesson,
            solution: self.solution_of().map(|_| self.solution()).unwrap_or_default(),
            next_challenge: challenge.and_then(ChallengeCard::next),
            ..StepView::default()
        })
    }

    /// The actions of a challenge's solution, and whether each is done.
    fn solution(&self) -> Vec<(String, bool)> {
        let lines = self.performance.lines();
        let Some(goal) = lines.iter().rposition(|line| matches!(line, Line::Goal { .. })) else {
            return Vec::new();
        };
        let done = if self.performance.is_over() { lines.len() } else { self.performance.line() };
        let acts = |(place, line): (usize, &Line)| match line {
            Line::Step { step: Step::Wait(_) | Step::Mark(_) | Step::Expect(_), .. } => None,
            Line::Step { step, .. } => Some((step.to_string(), place < done)),
            _ => None,
        };
        lines.iter().enumerate().skip(goal).filter_map(acts).collect()
    }
}

/// The steps shown so far, for the card's *Back* button, which also moves the timeline back.
#[derive(Default)]
pub struct StepHistory {
    /// Each with its position in the run.
    steps: Vec<(StepView, ReplayEnd)>,
    /// The index of the revisited step; `None` while the script's current step is shown.
    shown: Option<usize>,
}

impl StepHistory {
    pub fn record(&mut self, view: Option<StepView>, world: &World) {
        let is_kept = |view: &StepView| {
            !view.between_steps && (view.content.is_step() || matches!(view.content, StepContent::End(_)))
        };
        let Some(view) = view.filter(is_kept) else { return };
        let end = ReplayEnd::Steps { events: world.events(), actions: world.record().actions().len() };
        self.steps.pop_if(|(last, _)| last.content == view.content);
        self.steps.push((view, end));
    }

    /// The revisited step, or else the `live` one.
    pub fn view(&self, live: Option<StepView>) -> Option<StepView> {
        let has_previous = self.index(live.as_ref()) > 0;
        let view = self.revisited().map(|(view, _)| view.clone()).or(live)?;
        Some(StepView { has_previous, revisited: self.shown.is_some(), ..view })
    }

    fn revisited(&self) -> Option<&(StepView, ReplayEnd)> {
        self.steps.get(self.shown?)
    }

    /// The index of the shown step; between two steps, that of the next.
    fn index(&self, live: Option<&StepView>) -> usize {
        let last = self.steps.last().zip(live);
        let is_last =
            last.is_some_and(|((last, _), live)| !live.between_steps && live.content == last.content);
        self.shown.unwrap_or(self.steps.len() - usize::from(is_last))
    }

    /// Shows the previous step, and says where to seek; `None` at the first step.
    pub fn back(&mut self, live: Option<&StepView>) -> Option<TimelineMsg> {
        self.shown = Some(self.index(live).checked_sub(1)?);
        Some(self.seek_target())
    }

    /// Shows the next step, and says where to seek; `None` unless a step is revisited.
    pub fn forward(&mut self) -> Option<TimelineMsg> {
        self.shown = Some(self.shown? + 1);
        self.reach_present();
        Some(self.seek_target())
    }

    /// The last recorded step is the script's current one, so it does not count as revisited.
    pub fn reach_present(&mut self) {
        self.shown = self.shown.filter(|shown| shown + 1 < self.steps.len());
    }

    fn seek_target(&self) -> TimelineMsg {
        self.revisited().map_or(TimelineMsg::Now, |(_, end)| TimelineMsg::Place(*end))
    }
}

/// The lines of the questions that have answers, from 1 on.
pub fn question_lines(lines: &[Line]) -> impl Iterator<Item = usize> {
    let answers = |line: &Line| matches!(line, Line::Answer { .. } | Line::Guess { .. });
    let asks = move |pair: &[Line]| matches!(&pair[0], Line::Question(_)) && answers(&pair[1]);
    lines.windows(2).enumerate().filter(move |(_, pair)| asks(pair)).map(|(line, _)| line + 1)
}

fn text_of(lines: &[Line], line: usize) -> String {
    match lines.get(line) {
        Some(
            Line::Prose(text) | Line::Question(text) | Line::Answer { text, .. } | Line::Guess { text, .. },
        ) => text.clone(),
        _ => String::new(),
    }
}

fn prose(lines: &[Line], range: &Range<usize>) -> String {
    range.clone().map(|line| text_of(lines, line)).collect::<Vec<_>>().join(" ")
}
