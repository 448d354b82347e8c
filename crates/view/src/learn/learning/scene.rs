//! The picture of the open lesson or challenge, and the action that waits for the reader in it.

use super::{Learning, OpenTask};
use crate::learn::message::TaskMsg;
use crate::learn::mode::Look;
use crate::learn::platform::Platform;
use crate::learn::player::Player;
use crate::learn::prompt::{PromptedAction, Target};
use crate::learn::scene::{Phase, Scene};
use crate::learn::step::StepContent;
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

    /// Builds the picture of the open challenge or script. Returns `None` if the plain simulator is shown.
    pub(super) fn build_scene(&self, world: &World) -> Option<Scene> {
        if let Some(OpenTask::Challenge(challenge)) = &self.task {
            return Some(Scene { title: challenge.view.title(), ..challenge.view.scene() });
        }
        let player = self.player_with_picture()?;
        let mut scene = self.scene_of_script(player, world)?;
        // If the reader is asked to act on a message, no other one is highlighted.
        if let Some(PromptedAction { target: Target::Message(message), .. }) = self.prompted() {
            scene.messages = vec![*message];
        }
        scene.title = self.step.as_ref().and_then(|step| step.title.clone());
        scene.phase = match &self.step {
            Some(step) if step.diverged && !step.plays_on => Phase::Detour,
            Some(step) if step.between_steps => Phase::Transition(player.paused_after),
            Some(step) if !step.content.is_final() => Phase::Step,
            _ => Phase::Free,
        };
        Some(scene)
    }

    /// Returns the script's player, if its [`Look`] has the picture of a lesson at this moment.
    fn player_with_picture(&self) -> Option<&Player> {
        if self.task.is_some() || self.is_closed {
            return None;
        }
        let player = self.player.as_ref()?;
        let has_picture = match player.mode.look {
            Look::Simulator => false,
            Look::Notes => self.has_text(),
            Look::Prompts | Look::Steps | Look::Lesson => true,
        };
        has_picture.then_some(player)
    }

    /// Returns the parts and highlights that the script's `show` lines choose for the shown step.
    fn scene_of_script(&self, player: &Player, world: &World) -> Option<Scene> {
        // The only `show` line of a replay is for its end. Until then, it has the picture of its challenge's script.
        if player.start.is_replay() && !player.is_done() {
            return Some(Scene::after(&player.solution_of()?.challenge.script.lines, 0));
        }
        let lines = player.script_player.lines();
        let Some(step) = &self.step else { return Some(Scene::after(lines, 0)) };
        // Highlights are true only at the moment that their text describes.
        let shows_other_moment = step.between_steps || step.diverged || step.is_earlier;
        if shows_other_moment {
            return Some(Scene::after(lines, step.line));
        }
        if matches!(step.content, StepContent::End(_)) && player.has_left(world) {
            return Some(Scene::at_last_step(lines, world));
        }
        Some(Scene::at(lines, step.line, step.text(), world))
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
