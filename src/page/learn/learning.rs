//! The learning state of the open run: the script that plays, its task (a lesson, challenge or exam
//! question), and the task's card.

mod messages;
mod page_content;
mod position;
mod resume;
mod scene;
mod start;
mod steps;
mod task_script;

pub use task_script::TaskScript;

use super::card_focus::CardFocus;
use super::challenge::{ChallengeTask, ChallengeView};
use super::lesson_card::StepView;
use super::practice::question::{QuestionTask, QuestionView};
use super::practice::question_code::QuestionCode;
use super::{Player, Score, card, script_loading};
use crate::page::common::browser::PageSession;
use crate::page::common::message::Msg;
use crate::page::common::message::script_start::ScriptStart;
use crate::page::common::message::timeline::TimelineMsg;
use crate::page::common::run_state::RunState;
use crate::page::common::widgets::memoized_component::{Part, part};
use crate::page::timeline::Timeline;
use raftglass_embed::{PRACTICE, RULES, ScriptSource};
use raftglass_practice::QuestionFilter;
use raftglass_run::travel::Travel;
use raftglass_script::script::Script;
use raftglass_text::learn::challenges::{self, ChallengeCard};
use raftglass_text::learn::{lessons, practice_ui};
use raftglass_text::panels::scripts;
use raftglass_view::learn::scene::Scene;
use raftglass_view::learn::task::TaskKind;
use resume::reload_challenge;
use start::BranchStart;
use std::borrow::Cow;
use yew::{Callback, Html};

/// The learning state of the open run: the script player, and the lesson, challenge or exam question.
#[derive(Default)]
pub struct Learning {
    pub player: Option<Player>,
    task: Option<OpenTask>,
    /// The script that produced this run, if the run came from a shared link or file, or was reopened.
    source_script: Option<Script>,
    /// Whether the card offers to play `source_script` from its beginning.
    offers_replay: bool,
    step: Option<StepView>,
    scene: Option<Scene>,
    /// Whether the reader has tried another action than the step asks for.
    tried_other_action: bool,
    /// Whether the script that is played has notes or questions.
    script_has_text: bool,
    /// The lesson's last stored position: the step, and whether the lesson has ended.
    saved_step: Option<(usize, bool)>,
    focus: CardFocus,
    /// Whether a lesson, challenge or question has changed the cluster (slow timers, crashes), so that it has
    /// to be restored afterwards.
    needs_recovery: bool,
    /// Whether the run was opened for a task, unlike a shared run whose script has questions.
    is_task_run: bool,
    /// Whether the task was closed, and the run goes on without it.
    is_closed: bool,
    /// Whether reopening the run of a challenge has restarted the servers. That is not part of the attempt,
    /// and is undone once the timeline has loaded the history.
    undoes_restart: bool,
    branch_start: BranchStart,
    /// The script that started while its run could not be stored, until it is stored with the run.
    unsaved_start: Option<ScriptStart>,
    /// The last stored number of the script's own actions.
    saved_action_count: usize,
}

/// The state of an open task. A lesson's state is all in the [`Player`].
enum OpenTask {
    Challenge(Box<ChallengeTask>),
    Question(QuestionTask),
    /// *Write the rules*, whose state is in the rules panel.
    Rules,
}

impl Learning {
    /// Returns the kind of the open task, or `None` if there is none or its card was closed.
    pub fn kind(&self) -> Option<TaskKind> {
        match &self.task {
            Some(OpenTask::Challenge(_)) => Some(TaskKind::Challenge),
            Some(OpenTask::Question(question)) => Some(question.view.posed.kind()),
            Some(OpenTask::Rules) => Some(TaskKind::Rules),
            None => self.player.as_ref().filter(|_| !self.is_closed)?.start.task.as_ref()?.kind(),
        }
    }

    /// Returns the script that produced the run, if any.
    pub fn script(&self) -> Option<Script> {
        self.player.as_ref().map(Player::script).or_else(|| self.source_script.clone())
    }

    /// Returns the open task or the run's script for the HTML that embeds the page: a built-in one as a URL, any
    /// other as text. Returns `None` if there is neither.
    pub fn script_source(&self) -> Option<ScriptSource> {
        let player = self.player.as_ref();
        let challenge = match &self.task {
            Some(OpenTask::Challenge(challenge)) => Some(&challenge.view.loaded),
            // A question about a trace cannot be generated again from its name.
            Some(OpenTask::Question(question)) if question.view.posed.traced.is_empty() => {
                let name = QuestionFilter::from(question.view.posed.question.name);
                return Some(ScriptSource::Url(format!("{PRACTICE}{name}")));
            }
            Some(OpenTask::Question(_)) => return None,
            Some(OpenTask::Rules) => return Some(ScriptSource::Url(RULES.to_owned())),
            None => player.and_then(Player::solution_of),
        };
        Some(match (challenge, player.and_then(Player::lesson)) {
            (Some(loaded), _) => match loaded.card {
                Some(card) => ScriptSource::Url(challenges::address_of(card.name)),
                None => ScriptSource::Text(loaded.challenge.script.to_string()),
            },
            (None, Some(lesson)) => ScriptSource::Url(lessons::address_of(lesson.name)),
            (None, None) => ScriptSource::Text(self.script()?.to_string()),
        })
    }

    /// Returns the result for the host page: the kind (`lesson`, `challenge` or `practice`), the name if
    /// known, and the score. Returns `None` until there is a score.
    pub fn result(&self) -> Option<(&'static str, Option<Cow<'static, str>>, Score)> {
        Some(match &self.task {
            Some(OpenTask::Challenge(challenge)) => {
                let name = challenge.view.loaded.card.map(|card| card.name.into());
                ("challenge", name, challenge.view.score.clone()?)
            }
            Some(OpenTask::Question(question)) => {
                let name = Some(question.view.posed.filter.to_string()).filter(|name| !name.is_empty());
                ("practice", name.map(Cow::Owned), question.view.score.clone()?)
            }
            Some(OpenTask::Rules) | None => {
                let player = self.player.as_ref()?;
                ("lesson", player.lesson().map(|lesson| lesson.name.into()), player.score()?)
            }
        })
    }

    /// Returns whether the script is still fast-forwarding to its start position.
    pub fn is_fast_forwarding(&self) -> bool {
        matches!(self.branch_start, BranchStart::Waiting(_))
            || self.player.as_ref().is_some_and(Player::is_fast_forwarding)
    }

    fn built_in_challenge(&self) -> Option<&'static ChallengeCard> {
        match &self.task {
            Some(OpenTask::Challenge(challenge)) => challenge.view.loaded.card,
            _ => None,
        }
    }

    /// Returns whether a challenge is open.
    pub fn has_challenge(&self) -> bool {
        matches!(self.task, Some(OpenTask::Challenge(_)))
    }

    /// Returns the player unless its script has ended or was stopped.
    pub fn running_player(&mut self) -> Option<&mut Player> {
        self.player.as_mut().filter(|player| !player.is_over())
    }

    /// Returns whether the script is paused for the reader, and the reader has not changed the run.
    pub fn awaits_reader(&mut self, session: &PageSession) -> bool {
        self.running_player()
            .is_some_and(|player| player.is_paused() && player.diverged_at(session).is_none())
    }

    /// Returns the player if the run is at the position where the script left it. Otherwise stops the script,
    /// unless the reader can return to that position.
    fn active_player(&mut self, run: &RunState) -> Option<&mut Player> {
        let player = self.running_player()?;
        player.detect_reader_actions(run.session);
        if player.is_in_sync(run.session) {
            return Some(player);
        }
        if player.diverged_at(run.session).is_none() {
            player.stopped = true;
        }
        None
    }

    /// Plays the script for one frame. Returns `false` if no script is running.
    pub fn advance(&mut self, run: &mut RunState, elapsed_ms: f64) -> bool {
        let played = self.active_player(run).map(|player| player.advance(run, elapsed_ms)).is_some();
        self.recover_if_finished(run);
        played
    }

    /// Steps to the script's next event, action or line. Returns `false` if no script is running.
    pub fn step(&mut self, run: &mut RunState) -> bool {
        let played = self.active_player(run).map(|player| player.step_once(run.session)).is_some();
        self.recover_if_finished(run);
        played
    }

    /// Updates the card's view model.
    pub fn refresh(&mut self, run: &mut RunState, timeline: &Timeline) {
        if timeline.past_access().travel().is_some() && std::mem::take(&mut self.undoes_restart) {
            run.on.emit(TimelineMsg::DiscardRestart.into());
        }
        let step = self.player.as_mut().and_then(|player| {
            player.refresh(run.session, timeline.past_access().travel().map(Travel::active));
            let step = player.history.view(player.step_view())?;
            self.tried_other_action &= !run.playback.playing;
            let diverged = player.diverged_at(run.session).is_some();
            Some(StepView { diverged, tried_other_action: self.tried_other_action, ..step })
        });
        self.step = match step {
            None if !self.offers_replay => None,
            step => Some(StepView { offers_replay: self.offers_replay, ..step.unwrap_or_default() }),
        };
        let fast_forwarding = self.is_fast_forwarding();
        match &mut self.task {
            Some(OpenTask::Challenge(challenge)) if !fast_forwarding => challenge.refresh(run),
            Some(OpenTask::Question(question)) => {
                question.refresh(
                    self.player.as_ref().map(|player| &player.script_player),
                    run.session.has_new_violations(),
                );
            }
            _ => {}
        }
        self.scene = self.build_scene(run.session.world());
        *run.forbidden = self.scene.as_ref().and_then(|scene| scene.forbidden.clone()).unwrap_or_default();
    }

    pub fn has_card(&self) -> bool {
        matches!(self.task, Some(OpenTask::Challenge(_) | OpenTask::Question(_))) || self.step.is_some()
    }

    /// Returns whether a task or a script has a text for the reader, now or at a later step.
    pub fn has_text(&self) -> bool {
        let is_running = self.player.as_ref().is_some_and(|player| !player.is_over());
        self.kind().is_some() || self.has_card() || is_running && self.script_has_text
    }

    /// Moves the keyboard focus after the card is rendered.
    pub fn apply_focus(&mut self) {
        if self.has_card() {
            self.focus.apply();
        }
    }

    /// Reloads the lesson or challenge after the language has changed.
    pub fn retranslate(&mut self, run: &RunState) {
        if let Some(card) = self.built_in_challenge() {
            reload_challenge(card, run.on);
        }
        // The file in the other language has the same steps.
        if let Some(player) = self.running_player()
            && let Some(mark) = player.bookmark()
        {
            let request = script_loading::open_lesson(
                mark,
                player.start.previous_run.clone(),
                run.session.run().cloned(),
            );
            run.on.emit(request.into());
        }
    }

    /// Returns whether the run belongs to a lesson, challenge or exam question, rather than to the user's own
    /// script.
    fn is_teaching(&self) -> bool {
        self.task.is_some() || self.player.as_ref().is_some_and(Player::is_teaching)
    }

    /// Restores the cluster to normal operation once the lesson, challenge or question is over.
    fn recover_if_finished(&mut self, run: &mut RunState) {
        // The last text of a solution or mistake describes its faults, so they stay until the run continues.
        let ended = |player: &Player| {
            player.has_ended()
                && !player.is_fast_forwarding()
                && (player.solution_of().is_none() && player.mistake_of().is_none() || run.playback.playing)
        };
        let finished = self.task.is_none() && self.player.as_ref().is_none_or(ended);
        if self.is_teaching() && !finished {
            self.needs_recovery = true;
        } else if !run.session.is_past() && std::mem::take(&mut self.needs_recovery) {
            for action in run.session.world().recovery() {
                // Ignore failures: a server with an unreadable disk cannot restart.
                let _ = run.session.act(action);
            }
        }
    }

    pub fn card(&self, on: &Callback<Msg>) -> Html {
        let view = match &self.task {
            Some(OpenTask::Challenge(challenge)) => TaskView::Challenge(challenge.view.clone()),
            // Only a demonstration waits for its cluster.
            Some(OpenTask::Question(question))
                if !question.view.posed.is_demonstration || !self.is_fast_forwarding() =>
            {
                TaskView::Question(question.view.clone())
            }
            _ if self.player.is_none() && self.step.is_none() => return Html::default(),
            _ => TaskView::Lesson(self.step.clone()),
        };
        part(TaskCard { view, on: on.clone() })
    }
}

#[derive(PartialEq)]
struct TaskCard {
    view: TaskView,
    on: Callback<Msg>,
}

#[derive(PartialEq)]
enum TaskView {
    /// A lesson's step. `None` renders an empty live region, which has to exist before the first text for
    /// screen readers to announce it.
    Lesson(Option<StepView>),
    Challenge(ChallengeView),
    Question(QuestionView),
}

impl Part for TaskCard {
    fn view(&self) -> Html {
        let on = &self.on;
        let (name, live, card) = match &self.view {
            TaskView::Lesson(step) => (scripts::LESSON, true, step.as_ref().map(|step| step.card(on))),
            TaskView::Challenge(view) => (challenges::TITLE, true, Some(view.card(on))),
            // No live region is needed, because the focus moves to the new content.
            TaskView::Question(view) => {
                (practice_ui::TITLE, false, QuestionCode::loaded().map(|code| (code.card)(view, on)))
            }
        };
        card::region(name, live, card, on)
    }
}
