//! A learner's status in the course: the finished steps, those to repeat, the next one, and the time left.

use super::{CHAPTERS, Chapter, Step, steps};
use crate::learn::progress::{LabPart, Progress, StepScore};
use raftglass_practice::{Answer, Learner, Question, Quiz};

/// A learner's stored progress, interpreted as a status in the course.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CourseStatus {
    pub progress: Progress,
    pub learner: Learner,
}

impl CourseStatus {
    /// Returns whether a task is finished. A chapter's quiz is finished once it has a score.
    #[must_use]
    pub fn is_finished(&self, step: Step) -> bool {
        match step {
            Step::Lesson(lesson) => self.progress.is_done(lesson),
            Step::Challenge(card) => self.progress.solved_with(card).is_some(),
            Step::Questions(chapter) => {
                self.progress.score(step).is_some() || self.was_quiz_finished(chapter)
            }
            Step::Rules => self.progress.has_written_rules(),
            Step::WriteRaft => self.progress.finished_parts() == LabPart::ALL.len(),
        }
    }

    /// Returns whether a chapter is finished: with its current steps, or with those that it had in a release.
    #[must_use]
    pub fn is_chapter_finished(&self, chapter: &'static Chapter) -> bool {
        let is_complete = |steps: Vec<Step>| !steps.is_empty() && self.count_finished(&steps) == steps.len();
        is_complete(chapter.steps()) || is_complete(chapter.released_steps())
    }

    /// Returns whether a chapter's quiz is finished by the rule of releases 0.3.0 and 0.4.0: three answers of one
    /// kind, in the course or under *Practice*.
    fn was_quiz_finished(&self, chapter: &'static Chapter) -> bool {
        let skill = chapter.questions.and_then(|kind| self.learner.skill(kind));
        skill.is_some_and(|skill| skill.last.len() >= Quiz::LENGTH)
            && !self.progress.is_kept_open(Step::Questions(chapter))
    }

    /// Records the answer to an exam question. It finishes no quiz, whatever its kind.
    pub fn answer(&mut self, question: &Question, answer: &Answer) {
        let before = self.clone();
        self.learner.answer(question, answer);
        self.keep_quizzes_open(&[&before]);
    }

    /// Merges in the status from another browser. A quiz is finished if it is in either.
    pub fn merge(&mut self, other: &CourseStatus) {
        let before = self.clone();
        self.progress.merge(&other.progress);
        self.learner.merge(&other.learner);
        self.keep_quizzes_open(&[&before, other]);
    }

    /// Marks the quizzes that are finished in none of `sources`, but would now count as finished by their answers.
    fn keep_quizzes_open(&mut self, sources: &[&CourseStatus]) {
        for step in CHAPTERS.iter().map(Step::Questions) {
            self.progress.keep_open(step, false);
            let is_open = self.is_finished(step) && !sources.iter().any(|source| source.is_finished(step));
            self.progress.keep_open(step, is_open);
        }
    }

    /// Returns the steps with mostly wrong answers, if the chapter needs another look: its core lessons and
    /// questions are finished, and most of their answers were wrong. Steps without a score do not count.
    #[must_use]
    pub fn steps_to_repeat(&self, chapter: &'static Chapter) -> Vec<Step> {
        let mut steps = chapter.steps();
        steps.retain(|step| !matches!(step, Step::Challenge(_)));
        let score = |step: &Step| self.progress.score(*step).unwrap_or_default();
        let total = steps.iter().map(score).fold(StepScore::default(), |sum, score| StepScore {
            right: sum.right + score.right,
            of: sum.of + score.of,
        });
        let needs_look = total.is_mostly_wrong() && self.count_finished(&steps) == steps.len();
        steps.retain(|step| needs_look && score(step).is_mostly_wrong());
        steps
    }

    #[must_use]
    pub fn count_finished(&self, steps: &[Step]) -> usize {
        steps.iter().filter(|step| self.is_finished(**step)).count()
    }

    /// Returns the estimated minutes that the unfinished ones of `steps` take, without *Write Raft*.
    #[must_use]
    pub fn minutes_left(&self, steps: &[Step]) -> usize {
        steps.iter().filter(|step| !self.is_finished(**step)).filter_map(|step| step.minutes()).sum()
    }

    /// Returns the task that *Continue* opens: a started optional lesson, or else the first unfinished step
    /// from the learner's position on. Returns `None` if the course is complete.
    #[must_use]
    pub fn next(&self) -> Option<Step> {
        let optional = self.progress.started_lesson().map(Step::Lesson).filter(|step| step.index().is_none());
        optional.filter(|step| !self.is_finished(*step)).or_else(|| self.after(None))
    }

    /// Returns the unfinished step that follows `task`. After an optional task, or with `None`, the search
    /// begins at the learner's position. Skipped steps come last.
    #[must_use]
    pub fn after(&self, task: Option<Step>) -> Option<Step> {
        let start = task.and_then(Step::index).or_else(|| self.progress.position()?.index()).unwrap_or(0);
        let steps = steps();
        let mut order = steps.iter().skip(start).chain(&steps).copied();
        order.find(|step| Some(*step) != task && !self.is_finished(*step))
    }
}
