//! Offers to continue a half-done task that a link has opened at its beginning. The computer may be shared, so no
//! stored answer is shown before the reader has chosen.

use super::Learning;
use crate::learn::course::Step;
use crate::learn::half_done::{self, HalfDone};
use crate::learn::own_work::has_own_work;
use crate::learn::platform::Platform;
use crate::learn::player::Player;
use crate::learn::script_start::{ScriptStart, Task};
use crate::learn::task_run::{Effect, TaskRun};

/// The view model of the card that offers to continue a task, or to start it again.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Offer {
    pub task: Step,
    /// The step at which a lesson continues.
    pub step: Option<usize>,
}

impl Offer {
    /// Returns the offer for a task that starts in `run`, if that is at its beginning and the task is half done.
    pub(super) fn at_start(run: &TaskRun<impl Platform>, start: &ScriptStart) -> Option<Offer> {
        let platform = run.platform;
        if !half_done::is_continued(platform) || platform.options().at.is_some() {
            return None;
        }
        let has_work = || run.session.run().is_some_and(|id| has_own_work(platform, id));
        let task = match start.task.as_ref()? {
            Task::Lesson(mark) if !mark.is_started() => Step::Lesson(mark.lesson),
            Task::Challenge(loaded) if !has_work() => Step::Challenge(loaded.card?),
            Task::Question(posed) if posed.series.answered() == 0 => Step::of_questions(posed.filter)?,
            _ => return None,
        };
        let step = match HalfDone::of(platform, &platform.progress(), task)? {
            HalfDone::Lesson(mark) => Some(mark.step),
            HalfDone::Attempt(attempt) if Some(&attempt.run) == run.session.run() => return None,
            HalfDone::Attempt(_) => None,
        };
        Some(Offer { task, step })
    }
}

impl Learning {
    /// Returns the offer that is shown in place of the task's card, if any.
    pub fn offer(&self) -> Option<Offer> {
        self.offer
    }

    /// Withdraws the offer once the reader has begun the new attempt, or presents it.
    pub(super) fn refresh_offer(&mut self, platform: &impl Platform) {
        if self.offer.is_none() {
            return;
        }
        let has_read_on =
            self.player.as_ref().and_then(Player::bookmark).is_some_and(|mark| mark.is_started());
        let has_acted = self.challenge().is_some_and(|challenge| challenge.judgement.actions > 0);
        if has_read_on || has_acted || !half_done::is_continued(platform) {
            self.offer = None;
        }
    }

    /// Handles the offer's *Start again*. The task is at its beginning already.
    pub(super) fn discard_place(&mut self, run: &TaskRun<impl Platform>) {
        if let Some(offer) = self.offer.take() {
            half_done::discard(run.platform, offer.task);
        }
    }

    /// Handles the offer's *Continue*.
    pub(super) fn continue_at_place(&mut self, run: &mut TaskRun<impl Platform>) {
        let Some(Offer { task, .. }) = self.offer else { return };
        match HalfDone::of(run.platform, &run.platform.progress(), task) {
            Some(HalfDone::Lesson(mark)) => {
                let path = mark.lesson.path();
                run.emit(Effect::ContinueWith { path, task: Task::Lesson(mark), previous_run: None });
            }
            Some(HalfDone::Attempt(attempt)) => run.emit(Effect::ContinueAttempt(attempt)),
            // Another tab has finished the task.
            None => self.offer = None,
        }
    }
}
