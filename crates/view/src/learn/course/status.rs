//! A learner's status in the course: the finished steps, those to repeat, the next one, and the time left.

use super::{CHAPTERS, Chapter, QUESTION_COUNT, Step, steps};
use crate::learn::progress::{LabPart, Progress, StepScore};
use raftglass_practice::{Answer, Learner, Question};

/// A learner's stored progress, interpreted as a status in the course.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CourseStatus {
    pub progress: Progress,
    pub learner: Learner,
}

impl CourseStatus {
    /// Returns whether a task is finished. A chapter's questions are finished once enough questions of their
    /// kind have been answered, correctly or not, in the course or under *Practice*.
    #[must_use]
    pub fn is_finished(&self, step: Step) -> bool {
        match step {
            Step::Lesson(lesson) => self.progress.is_done(lesson),
            Step::Challenge(card) => self.progress.solved_with(card).is_some(),
            Step::Questions(chapter) => {
                let skill = chapter.questions.and_then(|kind| self.learner.skill(kind));
                skill.is_some_and(|skill| skill.last.len() >= QUESTION_COUNT)
            }
            Step::Rules => self.progress.has_written_rules(),
            Step::WriteRaft => self.progress.finished_parts() == LabPart::ALL.len(),
        }
    }

    /// Records the answer to an exam question. If it finishes a chapter's questions, even under *Practice*,
    /// the answers of its kind become their score.
    pub fn answer(&mut self, question: &Question, answer: &Answer) {
        self.learner.answer(question, answer);
        if let Some(chapter) = CHAPTERS.iter().find(|chapter| chapter.questions == Some(question.name.kind))
            && let Some(skill) = self.learner.skill(question.name.kind)
            && skill.last.len() == QUESTION_COUNT
        {
            self.progress.record_exam_score(chapter, skill.right(), QUESTION_COUNT);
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
        // Earlier releases stored no position.
        let position = self.progress.position().or_else(|| self.progress.started_lesson().map(Step::Lesson));
        let start = task.and_then(Step::index).or_else(|| position?.index()).unwrap_or(0);
        let steps = steps();
        let mut order = steps.iter().skip(start).chain(&steps).copied();
        order.find(|step| Some(*step) != task && !self.is_finished(*step))
    }
}
