//! The picture of the open lesson or challenge, and the action that waits for the reader in it.

use super::{Learning, OpenTask};
use crate::learn::message::TaskMsg;
use crate::learn::mode::Look;
use crate::learn::platform::Platform;
use crate::learn::player::Player;
use crate::learn::prompt::{PromptedAction, Target};
use crate::learn::scene::{Phase, Scene};
use crate::learn::task_run::{Effect, TaskRun};
use raftglass_sim::{Action, World};

impl Learning {
    /// Returns the picture of the open lesson or challenge.
    pub fn scene(&self) -> Option<&Scene> {
        self.scene.as_ref()
    }

    /// Returns the action that the shown step hands to the reader.
    pub fn prompted(&self) -> Option<&PromptedAction> {
        self.step.as_ref().filter(|step| !step.diverged && !step.is_earlier)?.prompt.as_ref()?.action.as_ref()
    }

    pub(super) fn build_scene(&self, world: &World) -> Option<Scene> {
        if let Some(OpenTask::Challenge(challenge)) = &self.task {
            return Some(Scene { title: challenge.view.title(), ..challenge.view.scene() });
        }
        let is_open = self.task.is_none() && !self.is_closed;
        let is_shown = |player: &&Player| {
            player.mode.look >= Look::Prompts || player.mode.look >= Look::Notes && self.has_text()
        };
        let player = self.player.as_ref().filter(|_| is_open).filter(is_shown)?;
        let lines = player.script_player.lines();
        let mut scene = match &self.step {
            // The only `show` line of a replay is for its end.
            _ if player.start.is_replay() && !player.is_done() => {
                Scene::after(&player.solution_of()?.challenge.script.lines, 0)
            }
            Some(step) if !step.between_steps && !step.diverged && !step.is_earlier => {
                Scene::at(lines, step.line, step.text(), world)
            }
            step => Scene::after(lines, step.as_ref().map_or(0, |step| step.line)),
        };
        if let Some(PromptedAction { target: Target::Message(message), .. }) = self.prompted() {
            scene.messages = vec![*message];
        }
        scene.title = self.step.as_ref().and_then(|step| step.title.as_deref()).map(str::to_owned);
        scene.phase = match &self.step {
            Some(step) if step.diverged => Phase::Detour,
            Some(step) if step.between_steps => Phase::Transition(player.paused_after),
            Some(step) if !step.content.is_final() => Phase::Step,
            _ => Phase::Free,
        };
        Some(scene)
    }

    /// Prepares for the reader's actions. Returns `true` if the lesson has handled them, so that they must not be
    /// applied.
    pub fn intercept(&mut self, run: &mut TaskRun<impl Platform>, actions: &[Action]) -> bool {
        if self.playable().is_some() && self.running_player().is_some() {
            run.emit(Effect::BriefNotice(raftglass_text::learn::playable::SOLUTION_PLAYS));
            return true;
        }
        if self.answer_prompt(run, actions) {
            return true;
        }
        if let Some(player) = &mut self.player
            && !self.options.paused
        {
            player.before_reader_acts(run, actions);
        }
        false
    }

    /// Handles the reader's actions while the lesson asks for one. The right one continues the script, which then
    /// performs it. Any other gets a reply, or is an experiment if the panels are open. Returns `true` if the actions
    /// must not be applied.
    fn answer_prompt(&mut self, run: &mut TaskRun<impl Platform>, actions: &[Action]) -> bool {
        let is_at_step = !run.session.is_past() || self.step.as_ref().is_some_and(|step| step.revisited);
        let Some(prompted) = self.prompted().filter(|_| is_at_step) else { return false };
        if actions.iter().any(|action| prompted.is_done_by(action, run.session.world().members())) {
            self.handle_message(run, &TaskMsg::Continue);
        } else if run.panels_open {
            return false;
        } else {
            self.tried_other_action = true;
            run.emit(Effect::ClearSelection);
        }
        true
    }
}
