//! Handles the messages of the task's card and of the script panel.

use super::{Learning, OpenTask};
use crate::page::context::RunState;
use crate::page::learn::challenge::ChallengeTask;
use crate::page::learn::lesson_card::StepContent;
use crate::page::learn::{orders, page_address, progress_storage};
use crate::page::message::learning::TaskMsg;
use crate::page::message::order::{Order, RunSource};
use crate::page::message::script_start::{PosedChallenge, ScriptStart};
use crate::page::message::timeline::TimelineMsg;
use crate::page::timeline::Timeline;
use raftglass_sim::Action;
use raftglass_view::learn::progress::TaskNote;
use std::rc::Rc;

impl Learning {
    pub fn react(&mut self, run: &mut RunState, timeline: &mut Timeline, msg: &TaskMsg) {
        match (msg, &mut self.task) {
            (TaskMsg::Stop, _) => self.stop(run, timeline),
            (TaskMsg::Close, _) => self.close(run, timeline),
            (TaskMsg::NextLine, _) => {
                if let Some(player) = self.active_player(run) {
                    run.session.ignore_past_violations();
                    run.playback.playing = false;
                    player.next_line(run.session);
                }
            }
            (TaskMsg::RunBefore, _) => self.open_previous_run(run),
            (TaskMsg::Recover(id), _) => self.needs_recovery |= run.session.run() == Some(id),
            (TaskMsg::Pose(posed), _) => self.set_challenge(posed, run),
            (msg, Some(OpenTask::Challenge(challenge))) => challenge.react(run, msg),
            (msg, Some(OpenTask::Question(question))) => question.react(run, &mut self.focus, msg),
            (msg, None) => self.react_in_lesson(run, timeline, msg),
        }
        self.recover(run);
    }

    /// Stops the script. A task's cluster continues to run, from the present.
    fn stop(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        if self.teaches() {
            if run.session.is_past() {
                timeline.react(run, &TimelineMsg::Now);
            }
            run.playback.playing = true;
            page_address::forget();
        }
        // A script that has reached its end does not count as stopped.
        if let Some(player) = self.running_player() {
            player.stopped = true;
        }
    }

    fn close(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        let only_offers_replay =
            self.step.as_ref().is_some_and(|step| step.offers_replay && step.content == StepContent::Nothing);
        if !only_offers_replay {
            self.stop(run, timeline);
        }
        self.offers_replay = false;
        if self.task.take().is_some() {
            run.session.run().into_iter().for_each(progress_storage::finish_task);
        }
        if let Some(player) = &mut self.player {
            player.close();
        }
    }

    /// Opens the previous run. Without one, opens the challenge whose solution is shown.
    fn open_previous_run(&self, run: &RunState) {
        let Some(player) = &self.player else { return };
        let saved = player.start.before.clone().map(|before| Order::of(RunSource::Saved(before)));
        let order =
            saved.or_else(|| Some(orders::challenge_start(player.solution_of()?.clone(), None).order()));
        order.into_iter().for_each(|order| run.on.emit(order.into()));
    }

    /// Sets the challenge whose file has arrived, after a reload or a change of language. Ignores it if the challenge was
    /// closed, or another run opened, in the meantime.
    fn set_challenge(&mut self, posed: &Rc<PosedChallenge>, run: &mut RunState) {
        let noted = run.session.run().and_then(progress_storage::open_task);
        let is_noted = matches!(noted, Some(TaskNote::Challenge(card)) if Some(card) == posed.card);
        if !is_noted && self.built_in_challenge() != posed.card {
            return;
        }
        let is_resumed = self.task.is_none();
        self.task = ChallengeTask::new(posed.clone()).map(OpenTask::Challenge);
        let last = run.session.world().record().actions().last();
        // The servers have restarted because the run was opened again, which is no part of the attempt.
        if is_resumed && last.is_some_and(|last| last.action == Action::ReloadAll) {
            run.playback.playing = false;
            run.on.emit(TimelineMsg::Undo.into());
        }
    }

    /// Handles a message of a lesson's card, after returning the run to where the script left it.
    fn react_in_lesson(&mut self, run: &mut RunState, timeline: &mut Timeline, msg: &TaskMsg) {
        if let TaskMsg::Again = msg {
            if let Some(script) = self.script() {
                let before = run.session.run().cloned();
                run.on.emit(ScriptStart::watch(Rc::new(script), before).order().into());
            }
            return;
        }
        self.return_to_script(run, timeline);
        match msg {
            TaskMsg::GoOn => self.go_on(run, timeline),
            TaskMsg::Back => {
                if let Some(player) = &mut self.player
                    && let Some(target) = player.history.back(player.step_view().as_ref())
                {
                    self.seek(run, timeline, &target);
                }
            }
            TaskMsg::Choose(line) => {
                if let Some(player) = &mut self.player {
                    self.offers_replay = false;
                    run.playback.playing |= player.answer(*line);
                }
            }
            _ => {}
        }
    }

    fn go_on(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        if self.history_forward(run, timeline) {
            return;
        }
        self.offers_replay = false;
        if let Some(player) = &mut self.player {
            run.session.ignore_past_violations();
            if !player.skip_to_next_step() {
                player.go_on();
            }
            run.playback.playing = true;
        }
    }

    /// Returns the run to where the script left it. The reader's changes are kept as a branch.
    fn return_to_script(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        let Some(player) = &mut self.player else { return };
        if let Some((branch, place, actions)) = player.diverged_at(run.session)
            && timeline.return_to(run, branch, place, actions)
        {
            player.mark_position(run.session);
            run.playback.playing = !player.waits();
        }
    }

    /// Moves the timeline to a step of the history.
    fn seek(&mut self, run: &mut RunState, timeline: &mut Timeline, target: &TimelineMsg) {
        timeline.react(run, target);
        if let Some(player) = self.player.as_mut().filter(|_| !run.session.is_past()) {
            player.history.reach_present();
        }
    }

    /// Moves forward from a revisited step; `false` if none is revisited.
    pub fn history_forward(&mut self, run: &mut RunState, timeline: &mut Timeline) -> bool {
        let Some(target) = self.player.as_mut().and_then(|player| player.history.forward()) else {
            return false;
        };
        self.seek(run, timeline, &target);
        run.playback.playing = false;
        true
    }
}
