//! Stores the reader's position in a lesson or in a challenge's solution.

use super::Learning;
use crate::learn::attempt_key;
use crate::learn::lesson_bookmark::Bookmark;
use crate::learn::mode::{Look, Resume, question_lines};
use crate::learn::platform::Platform;
use crate::learn::player::Player;
use crate::learn::player::lesson::locate_answer;
use crate::learn::script_origin;
use crate::learn::script_start::Task;
use crate::learn::task::TaskNote;
use raftglass_embed::ScriptSource;
use raftglass_run::RunId;
use raftglass_text::learn::lessons::Lesson;

impl Learning {
    /// Stores the position whenever the script pauses at another step: with the run, and in the learner's
    /// progress. Returns the position if it is new.
    pub fn save_position(&mut self, platform: &impl Platform, run: Option<&RunId>) -> Option<TaskNote> {
        match run {
            Some(run) => self.save_script(platform, run),
            // The run may be saved later, and then has no metadata.
            None => {
                self.is_start_saved = false;
                self.saved_line = None;
                self.saved_action_count = None;
            }
        }
        let player = self.player.as_ref().filter(|player| !player.is_fast_forwarding())?;
        let (step, is_over) = (player.step().0, player.is_over());
        if !player.is_paused() && !is_over || self.saved_step == Some((step, is_over)) {
            return None;
        }
        // The first position is the one at which the run has opened.
        let has_moved = self.saved_step.replace((step, is_over)).is_some();
        if has_moved
            && player.mode.look >= Look::Steps
            && player.solution_of().is_none()
            && let Some(run) = run
        {
            platform.remember_attempt(run);
        }
        // The end comes after the last step, which may be a question.
        let position = task_note(player, step + usize::from(player.is_done()), player.choices());
        if let Some((run, position)) = run.zip(position.as_ref()) {
            attempt_key::save(platform, run, position, || player.key().map(Vec::from));
            platform.save_task(run, position);
            let keeps_end_card = player.is_done() && player.mode.resume == Resume::Always;
            if is_over && !keeps_end_card {
                platform.close_task(run);
            }
        }
        if let Some(mark) = player.bookmark().filter(|_| player.is_paused()) {
            platform.update_progress(|progress| {
                if let Some(score) = player.score().filter(|_| player.is_done()) {
                    progress.record_score(mark.lesson, score.points, score.of);
                }
                match (player.is_done(), has_moved) {
                    // The end of an earlier attempt has opened, and a later one may be in progress.
                    (true, false) if progress.is_done(mark.lesson) => {}
                    (true, _) => progress.read_to_end(mark.lesson),
                    (false, true) => progress.work_on_lesson(mark),
                    (false, false) => progress.open_lesson(mark),
                }
            });
        }
        position
    }

    /// Returns the position in the URL's lesson, or `None` if that lesson is not open.
    pub fn position_in_url_lesson(&self, platform: &impl Platform) -> Option<TaskNote> {
        let player = self
            .player
            .as_ref()
            .filter(|player| !player.is_over() || player.is_done() && !self.shows_exits())?;
        let position = task_note(player, player.step().0 + usize::from(player.is_done()), player.choices())?;
        let is_in_url = match (&position, platform.options().script) {
            (TaskNote::Lesson(mark), Some(ScriptSource::Url(url))) => Lesson::at(&url) == Some(mark.lesson),
            (TaskNote::OwnLesson(..), Some(_)) => script_origin::is_in_url(platform, &player.start.script),
            _ => false,
        };
        is_in_url.then_some(position)
    }
}

/// Stores the answer on `line` as soon as it is chosen, so that a reload does not ask the question again
/// while the run plays out whether it is right.
pub(super) fn save_answer(
    platform: &impl Platform,
    player: &Player,
    line: usize,
    run: Option<&RunId>,
) -> Option<()> {
    let lines = player.script_player.lines();
    let (question, choice) = locate_answer(lines, line);
    let mut answers = player.choices();
    *answers.get_mut(question_lines(lines).position(|line| line == question + 1)?)? = choice;
    if let Some(mark) = player.bookmark() {
        platform.update_progress(|progress| {
            progress.work_on_lesson(Bookmark { answers: answers.clone(), ..mark })
        });
    }
    let run = run.filter(|run| platform.open_task(run).is_some())?;
    let note = task_note(player, player.step().0, answers)?;
    attempt_key::save(platform, run, &note, || player.key().map(Vec::from));
    platform.save_task(run, &note);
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
