//! Handles the messages of the script panel, and of the card of a lesson, challenge or exam question.

use super::{Learning, OpenTask, position};
use crate::learn::challenge::ChallengeTask;
use crate::learn::lesson_bookmark::Bookmark;
use crate::learn::message::TaskMsg;
use crate::learn::mode::has_single_run;
use crate::learn::platform::Platform;
use crate::learn::resumption::{self, StoredTask};
use crate::learn::script_start::{LoadedChallenge, ScriptStart, Task};
use crate::learn::step::StepContent;
use crate::learn::task::TaskNote;
use crate::learn::task_run::{Effect, TaskRun};
use raftglass_run::OpenResult;
use raftglass_run::share::SharedTask;
use raftglass_script::script::ScriptKind;
use raftglass_sim::Micros;
use std::rc::Rc;

impl Learning {
    pub fn handle_message(&mut self, run: &mut TaskRun<impl Platform>, msg: &TaskMsg) {
        if matches!(msg, TaskMsg::Choose(_) | TaskMsg::Submit | TaskMsg::Hint) {
            run.remember_attempt();
        }
        let figure = self.loaded_figure();
        match (msg, &mut self.task) {
            (TaskMsg::Resume, _) => return self.continue_at_place(run),
            (TaskMsg::Restart, _) if self.offer.is_some() => return self.discard_place(run),
            (TaskMsg::Press(index), _) if let Some(figure) = &figure => {
                return self.press(run, figure, *index);
            }
            (TaskMsg::Solution, _) if let Some(figure) = &figure => {
                return self.show_solution(run, figure.clone());
            }
            (TaskMsg::Restart, _) if let Some(figure) = &figure => {
                return run.emit(Effect::Open(ScriptStart::of_challenge(figure.clone(), None).into()));
            }
            (TaskMsg::Stop, _) => self.stop(run),
            (TaskMsg::Close, _) if self.is_task_run && !has_single_run(&self.options) => {
                return self.leave(run);
            }
            (TaskMsg::Close, _) => self.close(run),
            (TaskMsg::NextLine, _) => {
                if let Some(player) = self.active_player(run) {
                    run.session.ignore_past_violations();
                    run.playing = false;
                    player.next_line(run.session);
                }
            }
            (TaskMsg::OpenPreviousRun, _) => {
                if figure.is_some_and(|figure| self.resume_suspended_attempt(run, figure)) {
                    return;
                }
                self.open_previous_run(run);
            }
            (TaskMsg::Solution, None) => {
                // The end comes after the last step.
                if let Some(last) = self.player.as_ref().and_then(|player| player.bookmark()) {
                    let end = Bookmark { step: last.step + 1, ..last };
                    let path = end.lesson.mistake_path().unwrap_or_default();
                    run.emit(Effect::ContinueWith { path, task: Task::Mistake(end), previous_run: None });
                }
            }
            (TaskMsg::Recover(id), _) => self.needs_recovery |= run.session.run() == Some(id),
            (TaskMsg::ChallengeFetched(loaded), _) => self.set_challenge(loaded, run),
            (TaskMsg::Hint, Some(OpenTask::Challenge(challenge))) => {
                if let Some(id) = run.session.run() {
                    resumption::count_hint(run.platform, id);
                }
                challenge.view.hints_shown += 1;
            }
            (TaskMsg::Solution, Some(OpenTask::Challenge(challenge))) => challenge.show_solution(run),
            (TaskMsg::ReplayCorrectly, Some(OpenTask::Challenge(challenge))) => {
                challenge.replay_correctly(run)
            }
            (TaskMsg::Restart, Some(OpenTask::Challenge(challenge))) => challenge.restart(run),
            (TaskMsg::Restart, None) => self.restart_script(run),
            (TaskMsg::Continue, None) => self.continue_lesson(run),
            (TaskMsg::Back, None) => self.go_back(run),
            (TaskMsg::ReturnToScript, None) => self.return_to_script(run),
            (TaskMsg::Choose(line), None) => self.choose_answer(run, *line),
            // The open task has no such button.
            (TaskMsg::Hint | TaskMsg::Press(_) | TaskMsg::ReplayCorrectly, _)
            | (TaskMsg::Restart | TaskMsg::Back | TaskMsg::ReturnToScript, Some(_)) => {}
            // The page handles the card of an exam question, and *Start again*.
            (TaskMsg::Type(_) | TaskMsg::Submit | TaskMsg::Reveal(_) | TaskMsg::StartAgain, _)
            | (TaskMsg::Continue | TaskMsg::Choose(_) | TaskMsg::Solution, Some(_)) => {}
            // The refresh after each message does the work.
            (TaskMsg::RunSlice, _) => {}
        }
        self.recover_if_needed(run);
    }

    /// Stops the script. If it belongs to a lesson, challenge or question, the cluster continues to run from
    /// the present.
    fn stop(&mut self, run: &mut TaskRun<impl Platform>) {
        if self.recovers() {
            run.go_to_present();
            run.playing = true;
            // The detour from the last step has ended the script's faults, and any others are the reader's.
            self.needs_recovery =
                !self.player.as_ref().is_some_and(|player| player.is_done() && player.is_on_detour());
        }
        // A script that has reached its end does not count as stopped.
        if let Some(player) = self.running_player() {
            player.stopped = true;
            player.history.end_revisit();
        }
    }

    /// Leaves the task for the user's own run or, from a run that the rules have found, for the rules. The
    /// task stays in the tab's history.
    fn leave(&self, run: &mut TaskRun<impl Platform>) {
        let start = self.player.as_ref().map(|player| &player.start);
        let rules = start.filter(|start| matches!(start.task, Some(Task::RulesRun)));
        let previous = rules.and_then(|start| start.previous_run.clone());
        run.emit(previous.map_or(Effect::OpenOwnRun, Effect::OpenSaved));
    }

    /// Closes the card in a run that goes on without it: a script's run, or the only run of an embedded page.
    fn close(&mut self, run: &mut TaskRun<impl Platform>) {
        let only_offers_replay =
            self.step.as_ref().is_some_and(|step| step.offers_replay && step.content == StepContent::Empty);
        if !only_offers_replay {
            self.stop(run);
        }
        (self.offers_replay, self.is_closed, self.task) = (false, true, None);
        if self.is_task_run {
            if let Some(id) = run.session.run() {
                run.platform.close_task(id);
            }
            run.emit(Effect::SetUrlParameter(None));
        }
        if let Some(player) = &mut self.player {
            player.close();
        }
    }

    /// Opens the previous run. Without one, opens the challenge whose solution is shown, or the lesson whose mistake is.
    fn open_previous_run(&self, run: &mut TaskRun<impl Platform>) {
        let Some(player) = &self.player else { return };
        let effect = match (&player.start.task, &player.start.previous_run) {
            (Some(Task::Mistake(end)), _) => Effect::ContinueWith {
                path: end.lesson.path(),
                task: Task::Lesson(end.clone()),
                previous_run: None,
            },
            (Some(Task::Solution(loaded)), previous_run) => {
                let attempt = previous_run.as_ref().and_then(|id| StoredTask::of(run.platform, id));
                let resumed = attempt.and_then(|attempt| attempt.resume_challenge(loaded));
                Effect::Open(
                    resumed.unwrap_or_else(|| ScriptStart::of_challenge(loaded.clone(), None).into()),
                )
            }
            (_, Some(previous_run)) => Effect::OpenSaved(previous_run.clone()),
            // Without storage, the rules have no saved run.
            (Some(Task::RulesRun), None) => Effect::OpenRules,
            _ => return,
        };
        run.emit(effect);
    }

    /// Sets the challenge whose file was fetched after its run was opened or the language has changed. Does
    /// nothing if the challenge was closed, or another run opened, in the meantime.
    fn set_challenge(&mut self, loaded: &Rc<LoadedChallenge>, run: &mut TaskRun<impl Platform>) {
        let stored_task = run.session.run().and_then(|id| run.platform.open_task(id));
        if self.task.is_none() && stored_task == Some(TaskNote::Challenge(loaded.card)) {
            self.resume_challenge(loaded, run);
            run.emit(Effect::SetUrlParameter(Task::Challenge(loaded.clone()).url_parameter()));
        } else if self.built_in_challenge() == loaded.card {
            self.show_challenge(loaded, run);
        }
    }

    /// Continues the attempt at a challenge in a run that was opened again.
    pub(super) fn resume_challenge(
        &mut self,
        loaded: &Rc<LoadedChallenge>,
        run: &mut TaskRun<impl Platform>,
    ) {
        self.show_challenge(loaded, run);
        self.undoes_restart = run.has_restarted();
        self.is_task_run = true;
        run.playing = loaded.challenge.is_playable() && self.figure_autoplays(run.platform);
    }

    fn show_challenge(&mut self, loaded: &Rc<LoadedChallenge>, run: &mut TaskRun<impl Platform>) {
        self.task = ChallengeTask::new(loaded.clone()).map(|mut challenge| {
            challenge.view.hints_shown =
                run.session.run().map_or(0, |id| resumption::hints_shown(run.platform, id).into());
            OpenTask::Challenge(challenge)
        });
    }

    /// Plays the run's script from its beginning.
    fn restart_script(&self, run: &mut TaskRun<impl Platform>) {
        let Some(script) = self.script() else { return };
        let is_shared = matches!(run.session.open_result(), OpenResult::Shared(_));
        let is_task = !matches!(script.kind(), ScriptKind::Figure | ScriptKind::PlainRun);
        let is_single_run = has_single_run(&self.options);
        if is_shared && is_task && !is_single_run {
            return run.emit(Effect::OpenShared(SharedTask::unnamed(&script)));
        }
        let start = if self.source_script.is_some() && is_single_run {
            ScriptStart::authored(Rc::new(script), None, Micros::ZERO, &self.options)
        } else {
            ScriptStart::new(Rc::new(script), run.id())
        };
        run.emit(Effect::Open(start.into()));
    }

    /// Removes what belongs to the step that the reader leaves.
    fn leave_step(&mut self, run: &mut TaskRun<impl Platform>) {
        self.tried_other_action = false;
        if !run.panels_open && self.scene.is_some() {
            // The next step's text needs the room of the selection's card.
            run.emit(Effect::ClearSelection);
        }
    }

    fn continue_lesson(&mut self, run: &mut TaskRun<impl Platform>) {
        self.leave_step(run);
        if self.continue_interrupted() || self.history_forward(run) {
            return;
        }
        let Some(player) = &mut self.player else { return };
        player.follow(run);
        self.offers_replay = false;
        let has_diverged = player.has_diverged();
        player.return_with_actions(run);
        run.session.ignore_past_violations();
        // After a detour between two steps, the reader still gets to see the rest of the way.
        if has_diverged || !player.skip_to_next_step() {
            player.proceed_without_answer();
        }
        run.playing = true;
    }

    fn go_back(&mut self, run: &mut TaskRun<impl Platform>) {
        self.leave_step(run);
        let Some(player) = &mut self.player else { return };
        player.follow(run);
        player.history.back(player.pause());
        player.return_to_step(run);
    }

    fn return_to_script(&mut self, run: &mut TaskRun<impl Platform>) {
        self.leave_step(run);
        let Some(player) = &mut self.player else { return };
        player.follow(run);
        player.return_to_step(run);
    }

    fn choose_answer(&mut self, run: &mut TaskRun<impl Platform>, line: usize) {
        self.leave_step(run);
        let Some(player) = &mut self.player else { return };
        player.follow(run);
        self.offers_replay = false;
        player.return_with_actions(run);
        if player.answer(line, run.session) {
            run.playing = !player.is_paused();
            position::save_answer(run.platform, player, line, run.session.run());
        }
    }

    /// Moves to the next lesson step after the reader has gone back. Returns `false` if no earlier step is
    /// being revisited.
    pub(super) fn history_forward(&mut self, run: &mut TaskRun<impl Platform>) -> bool {
        let Some(player) = &mut self.player else { return false };
        let is_revisiting = player.history.forward(player.pause());
        if is_revisiting {
            player.return_to_step(run);
        }
        is_revisiting
    }
}
