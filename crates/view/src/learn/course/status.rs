//! A learner's status in the course: the finished steps, those to repeat, the next one, and the time left.

use super::{Chapter, Step, steps};
use crate::learn::progress::{LabPart, Progress, StepScore};
use raftglass_practice::Learner;
use std::fmt;

/// A learner's stored progress, interpreted as a status in the course.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CourseStatus {
    pub progress: Progress,
    pub learner: Learner,
}

impl fmt::Display for CourseStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.progress, self.learner)
    }
}

impl CourseStatus {
    /// Parses the space-separated words of `Display`. Unknown words are skipped.
    #[must_use]
    pub fn read(words: &str) -> CourseStatus {
        CourseStatus { progress: Progress::read(words), learner: Learner::read(words) }
    }

    /// Returns whether a task is finished.
    #[must_use]
    pub fn is_finished(&self, step: Step) -> bool {
        match step {
            Step::Lesson(lesson) => self.progress.is_done(lesson),
            Step::Challenge(card) => self.progress.solved_with(card).is_some(),
            Step::Questions(_) => self.progress.is_quiz_finished(step),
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

    /// Merges in the status from another browser.
    pub fn merge(&mut self, other: &CourseStatus) {
        self.progress.merge(&other.progress);
        self.learner.merge(&other.learner);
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
