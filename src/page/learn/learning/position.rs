//! Stores the reader's position in a lesson or in a challenge's solution.

use super::Learning;
use crate::page::common::browser::{self, task_runs};
use crate::page::common::dom::url::{self, shows_exits};
use crate::page::common::message::script_start::Task;
use crate::page::learn::lesson::{locate_answer, question_lines};
use crate::page::learn::{Player, progress_storage, reload_position, saved_page_attempt, script_origin};
use raftglass_embed::ScriptSource;
use raftglass_run::RunId;
use raftglass_text::learn::lessons::Lesson;
use raftglass_view::learn::lesson_bookmark::Bookmark;
use raftglass_view::learn::task::TaskNote;

impl Learning {
    /// Stores the position whenever the script pauses at another step: with the run, and in the learner's
    /// progress. Returns the position if it is new.
    pub fn save_position(&mut self, run: Option<&RunId>) -> Option<TaskNote> {
        run.into_iter().for_each(|run| self.save_script(run));
        let player = self.player.as_ref().filter(|player| !player.is_fast_forwarding())?;
        let (step, is_over) = (player.step().0, player.is_over());
        if !player.is_paused() && !is_over || self.saved_step == Some((step, is_over)) {
            return None;
        }
        if self.saved_step.replace((step, is_over)).is_some()
            && player.is_lesson()
            && player.solution_of().is_none()
        {
            saved_page_attempt::remember(run);
        }
        // The end comes after the last step, which may be a question.
        let position = task_note(player, step + usize::from(player.is_done()), player.choices());
        if let Some((run, position)) = run.zip(position.as_ref()) {
            progress_storage::save_task(run, position);
            let keeps_end_card = player.is_done() && (player.is_teaching() || !shows_exits());
            if is_over && !keeps_end_card {
                task_runs::close_task(run);
            }
        }
        if let Some(mark) = player.bookmark().filter(|_| player.is_paused()) {
            progress_storage::update_progress(|progress| {
                if let Some(score) = player.score().filter(|_| player.is_done()) {
                    progress.record_score(mark.lesson, score.points, score.of);
                }
                progress.read_to(mark, player.is_done());
            });
        }
        position
    }

    /// Reloads the page at the current step of the URL's lesson. Returns `None` if that lesson is not open.
    pub fn reload_at_position(&self) -> Option<()> {
        let player =
            self.player.as_ref().filter(|player| !player.is_over() || player.is_done() && !shows_exits())?;
        let position = task_note(player, player.step().0 + usize::from(player.is_done()), player.choices())?;
        let is_in_url = match (&position, url::options().script) {
            (TaskNote::Lesson(mark), Some(ScriptSource::Url(url))) => Lesson::at(&url) == Some(mark.lesson),
            (TaskNote::OwnLesson(..), Some(_)) => script_origin::is_in_url(&player.start.script),
            _ => false,
        };
        if !is_in_url {
            return None;
        }
        reload_position::save(&position)?;
        browser::reload(None);
        Some(())
    }
}

/// Stores the answer on `line` as soon as it is chosen, so that a reload does not ask the question again
/// while the run plays out whether it is right.
pub(super) fn save_answer(player: &Player, line: usize, run: &RunId) -> Option<()> {
    let lines = player.script_player.lines();
    let (question, choice) = locate_answer(lines, line);
    let mut answers = player.choices();
    *answers.get_mut(question_lines(lines).position(|line| line == question + 1)?)? = choice;
    progress_storage::open_task(run)?;
    progress_storage::save_task(run, &task_note(player, player.step().0, answers)?);
    Some(())
}

/// Returns the note that resumes the player's task at `step`, or `None` if the task has no steps.
fn task_note(player: &Player, step: usize, answers: Vec<usize>) -> Option<TaskNote> {
    match player.start.task.as_ref()? {
        Task::Lesson(mark) => Some(TaskNote::Lesson(Bookmark { lesson: mark.lesson, step, answers })),
        Task::Mistake(end) => Some(TaskNote::Lesson(end.clone())),
        Task::CustomLesson(_) => Some(TaskNote::OwnLesson(step, answers)),
        Task::Solution(loaded) => Some(TaskNote::Solution(loaded.card, step)),
        Task::Challenge(_) | Task::Question(_) | Task::Rules | Task::RulesRun => None,
    }
}
