//! The open playable figure: its presses, *Show me*, and its view model.

use super::Learning;
use crate::learn::platform::Platform;
use crate::learn::playable::{self, ButtonView, Commentary, GoalView, PlayableView};
use crate::learn::player::Player;
use crate::learn::scene::Scene;
use crate::learn::script_start::{LoadedChallenge, ScriptStart, Task};
use crate::learn::task_run::{Effect, TaskRun};
use raftglass_embed::SCRIPT_END;
use raftglass_script::script::{Goal, Line, Script, ScriptPlayer, Step};
use raftglass_sim::{Place, World};
use raftglass_text::Sentence;
use raftglass_text::learn::playable as text;
use std::rc::Rc;

#[derive(Default)]
pub(super) struct FigureState {
    commentary: Commentary,
    /// The disabled button that was pressed last, and the sentence that its reason replaces.
    refused: Option<(usize, Sentence)>,
    view: Option<PlayableView>,
}

/// The reader's attempt while *Show me* plays. A figure has only one run, so the attempt is replayed afterwards.
pub(in crate::learn) struct SuspendedAttempt {
    script: Rc<Script>,
    ticks: Vec<bool>,
}

impl Learning {
    /// Returns the view model of the open playable figure, as of the last [`refresh`](Learning::refresh).
    pub fn playable(&self) -> Option<&PlayableView> {
        self.figure.view.as_ref()
    }

    /// Returns the playable figure that is open, or whose solution is.
    pub(super) fn loaded_figure(&self) -> Option<Rc<LoadedChallenge>> {
        let attempted = self.challenge().map(|view| &view.loaded);
        let loaded = attempted.or_else(|| self.player.as_ref()?.solution_of())?;
        (loaded.challenge.is_playable() && !self.is_closed).then(|| loaded.clone())
    }

    /// Returns whether a playable figure runs before its first press.
    pub(super) fn figure_autoplays(&self, platform: &impl Platform) -> bool {
        !self.options.paused && !platform.prefers_reduced_motion()
    }

    /// Replays the attempt that *Show me* has suspended. Returns `false` if there is none, or if it is a stored run.
    pub(super) fn resume_suspended_attempt(
        &mut self,
        run: &mut TaskRun<impl Platform>,
        loaded: Rc<LoadedChallenge>,
    ) -> bool {
        let is_stored = self.player.as_ref().is_some_and(|player| player.start.previous_run.is_some());
        let Some(attempt) = self.visit.suspended_attempt.take().filter(|_| !is_stored) else { return false };
        let start = ScriptStart::of_challenge(loaded, None);
        run.emit(Effect::Open(
            ScriptStart { script: attempt.script, continues_attempt: true, ..start }.into(),
        ));
        true
    }

    pub(super) fn press(&mut self, run: &mut TaskRun<impl Platform>, loaded: &LoadedChallenge, index: usize) {
        let Some(button) = loaded.challenge.buttons.get(index) else { return };
        // Even a refused press starts the cluster, which may be about to elect the missing leader.
        run.playing = true;
        run.go_to_present();
        let actions = button.actions(run.session.world()).ok().filter(|_| self.running_player().is_none());
        self.figure.refused =
            actions.is_none().then(|| (index, self.figure.commentary.sentence(run.session.world())));
        for action in actions.unwrap_or_default() {
            // The actions have passed a trial. Only a full storage can refuse one, and the page reports that.
            let _ = run.session.act(action);
        }
        run.session.ignore_past_violations();
    }

    pub(super) fn show_solution(&mut self, run: &mut TaskRun<impl Platform>, loaded: Rc<LoadedChallenge>) {
        let Some(ticks) = self.challenge().map(|view| view.reached_goals.clone()) else { return };
        run.go_to_present();
        let script = Rc::new(replay_of(run.session.world()));
        let until = playable::solution_start(&loaded.challenge, playable::first_open(&ticks));
        self.visit.suspended_attempt.replace(Some(SuspendedAttempt { script, ticks }));
        let start =
            ScriptStart::continuing(loaded.challenge.script.clone(), Task::Solution(loaded), run.id());
        run.emit(Effect::Open(ScriptStart { at: SCRIPT_END, until, ..start }.into()));
    }

    /// Updates the figure's view model, and returns its picture. Returns `None` unless a playable figure is open.
    pub(super) fn refresh_figure(&mut self, world: &World, is_playing: bool) -> Option<Scene> {
        self.figure.view = None;
        let loaded = self.loaded_figure()?;
        let challenge = &loaded.challenge;
        if self.is_fast_forwarding() {
            self.figure.commentary = Commentary::default();
        } else {
            self.figure.commentary.update(world, &challenge.hidden);
        }
        let buttons = self.button_views(&loaded, world);
        let sentence = self.figure_sentence(&loaded, &buttons, world);
        let attempt = self.challenge();
        let solution = self.solution_player().map(|player| &player.script_player);
        let shown_ticks = solution.map(ScriptPlayer::ticks);
        let suspended = || Some(self.visit.suspended_attempt.borrow().as_ref()?.ticks.clone());
        let ticks = attempt.map(|view| view.reached_goals.clone()).or_else(suspended).unwrap_or_default();
        let goal_view = |(index, goal): (usize, &Goal)| GoalView {
            text: goal.text.clone(),
            is_reached: ticks.get(index) == Some(&true),
            is_shown: shown_ticks.as_ref().is_some_and(|shown| shown.get(index) == Some(&true)),
        };
        let mut scene = Scene {
            title: challenge.script.title().map(str::to_owned),
            reason: self.figure.commentary.reason(world),
            ..Scene::of_challenge(challenge, playable::first_open(shown_ticks.as_ref().unwrap_or(&ticks)))
        };
        scene.service.clients = self.figure.commentary.clients();
        self.figure.view = Some(PlayableView {
            sentence,
            buttons,
            goals: challenge.goals.iter().enumerate().map(goal_view).collect(),
            is_any_order: challenge.is_any_order(),
            reached: ticks.iter().filter(|is_reached| **is_reached).count(),
            shown: solution.map(ScriptPlayer::goals_reached),
            hints: attempt.map(|view| view.hints().to_vec()).unwrap_or_default(),
            hint_count: challenge.hints.len(),
            is_dead_end: attempt
                .and_then(|view| view.blocker.as_ref())
                .is_some_and(|(blocker, _)| blocker.is_final()),
            is_down: playable::is_down(challenge, world),
            score: attempt.and_then(|view| view.score.clone()),
            description: playable::description(world, &scene),
            is_playing,
        });
        Some(scene)
    }

    fn is_untouched(&self) -> bool {
        self.challenge().is_some_and(|view| view.judgement.actions == 0)
    }

    fn solution_player(&self) -> Option<&Player> {
        self.player.as_ref().filter(|player| player.solution_of().is_some())
    }

    fn button_views(&self, loaded: &LoadedChallenge, world: &World) -> Vec<ButtonView> {
        let solution = self.solution_player().filter(|player| !player.is_over());
        let mut views = Vec::new();
        for button in &loaded.challenge.buttons {
            let mut view = ButtonView::of(button, world);
            if let Some(player) = solution {
                view.refusal = Some(text::SOLUTION_PLAYS.to_string());
                view.is_acting = player.pressed_button() == Some(button.name());
            }
            view.is_primary = views.is_empty() && view.refusal.is_none() && self.is_untouched();
            views.push(view);
        }
        views
    }

    fn figure_sentence(
        &mut self,
        loaded: &LoadedChallenge,
        buttons: &[ButtonView],
        world: &World,
    ) -> Sentence {
        let plain = |text: &str| Sentence { sentence: text.to_owned(), section: "" };
        if self.is_fast_forwarding() {
            return plain("");
        }
        let sentence = self.figure.commentary.sentence(world);
        let refused = self.figure.refused.as_ref().filter(|(_, replaced)| *replaced == sentence);
        if let Some(reason) = refused.and_then(|(index, _)| buttons.get(*index)?.refusal.as_ref()) {
            return plain(reason);
        }
        self.figure.refused = None;
        if self.is_untouched() && !loaded.challenge.task.is_empty() {
            plain(&loaded.challenge.task)
        } else {
            sentence
        }
    }
}

/// Returns a script that leads to this state of the cluster.
fn replay_of(world: &World) -> Script {
    let mut script = Script::of(world.record());
    script.lines.push(Line::Step { place: Some(Place::of(world)), step: Step::Mark("end".to_owned()) });
    script
}
