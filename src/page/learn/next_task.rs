//! The button with which each task ends: it opens the next step of the course.

use super::card::shows_links;
use super::progress_storage;
use crate::page::common::message::learn::LearnMsg;
use crate::page::common::widgets::buttons::Button;
use raftglass_practice::{Answer, Question, QuestionFilter};
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_text::learn::course as text;
use raftglass_text::learn::lessons::{self, Lesson};
use raftglass_view::learn::course::Step;
use raftglass_view::learn::progress::Progress;
use raftglass_view::learn::score::Score;

/// A task that the learner has reached the end of.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FinishedTask {
    Introduction,
    Lesson(&'static Lesson),
    /// A challenge that was solved, or whose solution was watched.
    Challenge(&'static ChallengeCard),
    Questions(QuestionFilter),
    Rules,
}

impl FinishedTask {
    /// Returns the task as the course lists it, or `None` if it is not listed.
    fn step(self) -> Option<Step> {
        match self {
            FinishedTask::Introduction => None,
            FinishedTask::Lesson(lesson) => Some(Step::Lesson(lesson)),
            FinishedTask::Challenge(card) => Some(Step::Challenge(card)),
            FinishedTask::Questions(filter) => Step::of_questions(filter),
            FinishedTask::Rules => Some(Step::Rules),
        }
    }
}

/// Returns the primary button that opens the task after `finished`. Returns `None` if the course is complete,
/// or if the host page hides links to other tasks.
// Inlining keeps the course out of the main program, which calls this only for the introduction.
#[inline(always)]
pub fn next_button(finished: FinishedTask) -> Option<Button> {
    match finished {
        _ if !shows_links() => None,
        FinishedTask::Introduction => Some(Button::new(text::START, LearnMsg::StartCourse.into()).primary()),
        _ => progress_storage::status().after(finished.step()).map(step_button),
    }
}

/// Stores that a series of questions or the rules are finished. Lessons and challenges store their own
/// progress.
pub fn record_finished(finished: FinishedTask) {
    match finished.step() {
        Some(Step::Rules) => progress_storage::update_progress(Progress::finish_rules),
        Some(step @ Step::Questions(_)) => move_to(step),
        _ => {}
    }
}

/// Makes `step`, in which the learner has done something, the position in the course, unless it is finished.
pub fn record_work(step: Step) {
    if !progress_storage::status().is_finished(step) {
        move_to(step);
    }
}

/// Stores the answer to an exam question of a series with this `filter`.
pub fn record_answer(question: &Question, answer: &Answer, filter: QuestionFilter) {
    Step::of_questions(filter).into_iter().for_each(record_work);
    progress_storage::update_status(|status| status.learner.answer(question, answer));
}

/// Stores that a series of questions is finished, and its score if they are a chapter's.
pub fn record_series(filter: QuestionFilter, score: &Score) {
    record_finished(FinishedTask::Questions(filter));
    if let Some(Step::Questions(chapter)) = Step::of_questions(filter) {
        progress_storage::update_progress(|progress| {
            progress.record_exam_score(chapter, score.points, score.of)
        });
    }
}

/// Stores `step` as the learner's position in the course.
pub fn move_to(step: Step) {
    progress_storage::update_progress(|progress| progress.move_to(step));
}

/// Returns whether the learner has begun the course, and not finished it.
pub fn is_partway() -> bool {
    let status = progress_storage::status();
    status.progress != Progress::default() && status.next().is_some()
}

/// Returns the primary button that announces `step` as the next one and opens it.
pub fn step_button(step: Step) -> Button {
    let label = match (step, step.place()) {
        _ if step.index() == Some(0) => text::START.to_string(),
        (_, Some((chapter, 0))) => text::next_chapter(chapter.title),
        (Step::Lesson(lesson), _) => lessons::next_lesson(lesson),
        (Step::Challenge(_), _) => step.title(),
        (Step::Questions(chapter), _) => text::next_questions(chapter.questions().length()),
        _ => text::next(&step.title()),
    };
    Button::new(label, LearnMsg::ContinueWith(step).into()).primary()
}
