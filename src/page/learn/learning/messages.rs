//! Handles the messages of the script panel, and of the card of a lesson, challenge or exam question.

use super::{Learning, OpenTask, position};
use crate::page::common::browser::task_runs;
use crate::page::common::dom::url::{options, saved_task};
use crate::page::common::message::learn::TaskMsg;
use crate::page::common::message::open_request::{OpenRequest, RunSource, UrlChange};
use crate::page::common::message::script_start::{LoadedChallenge, ScriptStart, Task};
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::message::{Msg, Selection, exits};
use crate::page::common::opening;
use crate::page::common::run_state::RunState;
use crate::page::learn::card_focus::{self, Scroll};
use crate::page::learn::challenge::ChallengeTask;
use crate::page::learn::lesson_card::StepContent;
use crate::page::learn::practice::question_code::QuestionCode;
use crate::page::learn::task_resumption::{self, StoredTask};
use crate::page::learn::{progress_storage, saved_page_attempt, script_loading};
use crate::page::timeline::Timeline;
use raftglass_sim::Action;
use raftglass_view::learn::lesson_bookmark::Bookmark;
use raftglass_view::learn::task::TaskNote;
use std::rc::Rc;

impl Learning {
    pub fn handle_message(&mut self, run: &mut RunState, timeline: &mut Timeline, msg: &TaskMsg) {
        if matches!(msg, TaskMsg::Choose(_) | TaskMsg::Submit | TaskMsg::Hint) {
            saved_page_attempt::remember(run.session.run());
        }
        match (msg, &mut self.task) {
            (TaskMsg::Stop, _) => self.stop(run, timeline),
            (TaskMsg::Close, _) if self.is_task_run && opening::embed_run(&options()).is_none() => {
                return self.leave(run);
            }
            (TaskMsg::Close, _) => self.close(run, timeline),
            (TaskMsg::StartAgain, _) => {
                if let (Some((.., score)), Some(_)) = (self.result(), saved_task()) {
                    run.on.emit(Msg::Notice(raftglass_text::learn::lessons::previous_code(&score.code)));
                }
                return exits::figure_task().into_iter().for_each(|request| run.on.emit(request.into()));
            }
            (TaskMsg::NextLine, _) => {
                if let Some(player) = self.active_player(run) {
                    run.session.ignore_past_violations();
                    run.playback.playing = false;
                    player.next_line(run.session);
                }
            }
            (TaskMsg::OpenPreviousRun, _) => self.open_previous_run(run),
            (TaskMsg::Solution, None) => {
                // The end comes after the last step.
                if let Some(last) = self.player.as_ref().and_then(|player| player.bookmark()) {
                    let end = Bookmark { step: last.step + 1, ..last };
                    run.on.emit(script_loading::open_mistake(end, run.session.run().cloned()).into());
                }
            }
            (TaskMsg::Recover(id), _) => self.needs_recovery |= run.session.run() == Some(id),
            (TaskMsg::ChallengeFetched(loaded), _) => self.set_challenge(loaded, run),
            (msg, Some(OpenTask::Challenge(challenge))) => {
                if let (TaskMsg::Hint, Some(id)) = (msg, run.session.run()) {
                    task_resumption::count_hint(id);
                }
                if let TaskMsg::Hint = msg {
                    self.focus.request(".needed:last-child", Scroll::Element);
                }
                challenge.handle_message(run, msg);
            }
            (_, Some(OpenTask::Rules)) => {}
            (msg, Some(OpenTask::Question(question))) => {
                if let Some(code) = QuestionCode::loaded() {
                    (code.handle_message)(question, run, &mut self.focus, msg);
                }
            }
            (msg, None) => self.handle_lesson_message(run, timeline, msg),
        }
        self.recover_if_finished(run);
    }

    /// Stops the script. If it belongs to a lesson, challenge or question, the cluster continues to run from
    /// the present.
    fn stop(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        if self.is_teaching() {
            if run.session.is_past() {
                timeline.handle_message(run, &TimelineMsg::Now);
            }
            run.playback.playing = true;
        }
        // A script that has reached its end does not count as stopped.
        if let Some(player) = self.running_player() {
            player.stopped = true;
        }
    }

    /// Leaves the task for the user's own run or, from a run that the rules have found, for the rules. The
    /// task stays in the tab's history.
    fn leave(&self, run: &RunState) {
        let start = self.player.as_ref().map(|player| &player.start);
        let rules = start.filter(|start| matches!(start.task, Some(Task::RulesRun)));
        let previous = rules.and_then(|start| start.previous_run.as_ref()).map(task_resumption::open_saved);
        run.on.emit(previous.unwrap_or_else(|| OpenRequest::new(RunSource::Own)).into());
    }

    /// Closes the card in a run that goes on without it: a script's run, or the only run of an embedded page.
    fn close(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        let only_offers_replay =
            self.step.as_ref().is_some_and(|step| step.offers_replay && step.content == StepContent::Empty);
        if !only_offers_replay {
            self.stop(run, timeline);
        }
        (self.offers_replay, self.is_closed, self.task) = (false, true, None);
        if self.is_task_run {
            run.session.run().into_iter().for_each(task_runs::close_task);
            run.on.emit(Msg::Url(UrlChange::Replace(None)));
        }
        if let Some(player) = &mut self.player {
            player.close();
        }
    }

    /// Opens the previous run. Without one, opens the challenge whose solution is shown, or the lesson whose mistake is.
    fn open_previous_run(&self, run: &RunState) {
        let Some(player) = &self.player else { return };
        if let Some(end) = player.mistake_of() {
            let lesson = script_loading::open_lesson(end.clone(), None, run.session.run().cloned());
            return run.on.emit(lesson.with_url(UrlChange::Keep).into());
        }
        let previous_run = player.start.previous_run.as_ref();
        let request =
            match player.solution_of() {
                Some(loaded) => {
                    let attempt = previous_run.and_then(StoredTask::of);
                    let resumed = attempt.and_then(|attempt| attempt.resume_challenge(loaded));
                    Some(resumed.unwrap_or_else(|| {
                        script_loading::challenge_start(loaded.clone(), None).into_request()
                    }))
                }
                None => {
                    // Without storage, the rules have no saved run.
                    let rules =
                        || matches!(player.start.task, Some(Task::RulesRun)).then(script_loading::open_rules);
                    previous_run.map(task_resumption::open_saved).or_else(rules)
                }
            };
        request.into_iter().for_each(|request| run.on.emit(request.into()));
    }

    /// Sets the challenge whose file was fetched after its run was opened or the language has changed. Does
    /// nothing if the challenge was closed, or another run opened, in the meantime.
    fn set_challenge(&mut self, loaded: &Rc<LoadedChallenge>, run: &mut RunState) {
        let stored_task = run.session.run().and_then(progress_storage::open_task);
        if self.task.is_none() && stored_task == Some(TaskNote::Challenge(loaded.card)) {
            self.resume_challenge(loaded, run);
            if let UrlChange::Push(parameter) = Task::Challenge(loaded.clone()).url() {
                run.on.emit(Msg::Url(UrlChange::Replace(parameter)));
            }
        } else if self.built_in_challenge() == loaded.card {
            self.show_challenge(loaded, run);
        }
    }

    /// Continues the attempt at a challenge in a run that was opened again.
    pub(super) fn resume_challenge(&mut self, loaded: &Rc<LoadedChallenge>, run: &mut RunState) {
        self.show_challenge(loaded, run);
        let last = run.session.world().record().actions().last();
        self.undoes_restart = last.is_some_and(|last| last.action == Action::ReloadAll);
        (self.is_task_run, run.playback.playing) = (true, false);
    }

    fn show_challenge(&mut self, loaded: &Rc<LoadedChallenge>, run: &RunState) {
        self.task = ChallengeTask::new(loaded.clone()).map(|mut challenge| {
            for _ in 0..run.session.run().map_or(0, task_resumption::hints_shown) {
                challenge.handle_message(run, &TaskMsg::Hint);
            }
            OpenTask::Challenge(challenge)
        });
    }

    /// Handles a message of a lesson's card, after returning the run to where the script left it.
    fn handle_lesson_message(&mut self, run: &mut RunState, timeline: &mut Timeline, msg: &TaskMsg) {
        if let TaskMsg::Restart = msg {
            if let Some(script) = self.script() {
                let previous_run = run.session.run().cloned();
                run.on.emit(ScriptStart::new(Rc::new(script), previous_run).into_request().into());
            }
            return;
        }
        self.return_to_script(run, timeline);
        self.tried_other_action = false;
        card_focus::reset_scroll();
        if !*run.panels_open && self.scene.is_some() {
            // The next step's text needs the room of the selection's card.
            *run.selection = Selection::Nothing;
        }
        match msg {
            TaskMsg::Continue => self.continue_lesson(run, timeline),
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
                    if player.answer(*line, run.session) {
                        run.playback.playing = true;
                        run.session.run().and_then(|id| position::save_answer(player, *line, id));
                    }
                }
            }
            _ => {}
        }
    }

    fn continue_lesson(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        if self.history_forward(run, timeline) {
            return;
        }
        self.offers_replay = false;
        if let Some(player) = &mut self.player {
            run.session.ignore_past_violations();
            if !player.skip_to_next_step() {
                player.proceed_without_answer();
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
            run.playback.playing = !player.is_paused();
        }
    }

    /// Moves the timeline to a lesson step that was shown before. `target` is the message that seeks to it.
    fn seek(&mut self, run: &mut RunState, timeline: &mut Timeline, target: &TimelineMsg) {
        timeline.handle_message(run, target);
        if let Some(player) = self.player.as_mut().filter(|_| !run.session.is_past()) {
            player.history.reach_present();
        }
    }

    /// Moves to the next lesson step after the reader has gone back. Returns `false` if no earlier step is
    /// being revisited.
    pub fn history_forward(&mut self, run: &mut RunState, timeline: &mut Timeline) -> bool {
        let Some(target) = self.player.as_mut().and_then(|player| player.history.forward()) else {
            return false;
        };
        self.seek(run, timeline, &target);
        run.playback.playing = false;
        true
    }
}
