//! The learning state of the open run: the script that plays, its task (a lesson, challenge or exam
//! question), and the view model of the task's card.

mod figure;
mod host;
mod messages;
mod offer;
mod page_content;
mod position;
mod scene;
mod start;
mod steps;
mod task_script;

pub(super) use figure::SuspendedAttempt;
pub use offer::Offer;
pub use task_script::TaskScript;

use super::challenge::{ChallengeTask, ChallengeView};
use super::host_events::ExpectationReporter;
use super::mode::End;
use super::platform::Platform;
use super::player::Player;
use super::scene::Scene;
use super::score::Score;
use super::script_start::{PosedQuestion, ScriptStart, Task};
use super::step::StepView;
use super::task::TaskKind;
use super::task_run::{Effect, TaskRun};
use super::visit::Visit;
use figure::FigureState;
use raftglass_embed::{Options, PRACTICE, PagePart, RULES, ScriptSource};
use raftglass_node::store::Storage;
use raftglass_practice::QuestionFilter;
use raftglass_run::Session;
use raftglass_script::script::{Script, with_units};
use raftglass_text::learn::challenges::{self, ChallengeCard};
use raftglass_text::learn::lessons;
use start::BranchStart;
use std::rc::Rc;

/// The learning state of the open run: the script player, and the lesson, challenge or exam question.
#[derive(Default)]
pub struct Learning {
    pub player: Option<Player>,
    task: Option<OpenTask>,
    /// The script that produced this run, if the run came from a shared link or file, or was reopened.
    source_script: Option<Script>,
    /// Whether the card offers to play `source_script` from its beginning.
    offers_replay: bool,
    /// The line at which a reload has interrupted `source_script`, if the card offers to continue there.
    interrupted_at: Option<usize>,
    /// The last stored line of the script.
    saved_line: Option<usize>,
    step: Option<StepView>,
    offer: Option<Offer>,
    scene: Option<Scene>,
    figure: FigureState,
    /// Whether the reader has tried another action than the step asks for.
    tried_other_action: bool,
    /// The lesson's last stored position: the step, and whether the lesson has ended.
    saved_step: Option<(usize, bool)>,
    pub options: Options,
    visit: Rc<Visit>,
    /// The score of the series of exam questions, which the page keeps up to date.
    pub question_score: Option<Score>,
    expectations: ExpectationReporter,
    /// Whether the cluster is to be restored, because its task was closed with its slow timers and faults.
    needs_recovery: bool,
    /// Whether the host page has started the playback, which then does not count as the reader's playing on.
    pub is_played_by_host: bool,
    /// Whether the run was opened for a task, unlike a shared run whose script has questions.
    is_task_run: bool,
    /// Whether the task was closed, and the run goes on without it.
    is_closed: bool,
    /// Whether reopening the run of a challenge has restarted the servers. That is not part of the attempt,
    /// and is undone once the timeline has loaded the history.
    undoes_restart: bool,
    branch_start: BranchStart,
    /// The script that has started in this run.
    start: Option<ScriptStart>,
    /// Whether `start` is stored with the run.
    is_start_saved: bool,
    /// The last stored number of the script's own actions.
    saved_action_count: Option<usize>,
    /// The number of actions that have restored the cluster after the task. They are not the user's.
    recovery_actions: usize,
}

/// The state of an open task. A lesson's state is all in the [`Player`].
enum OpenTask {
    Challenge(Box<ChallengeTask>),
    Question(Rc<PosedQuestion>),
    /// *Write the rules*, whose state is in the rules panel.
    Rules,
}

impl Learning {
    /// Returns the kind of the open task, or `None` if there is none or its card was closed.
    pub fn kind(&self) -> Option<TaskKind> {
        match &self.task {
            Some(OpenTask::Challenge(_)) => Some(TaskKind::Challenge),
            Some(OpenTask::Question(question)) => Some(question.kind()),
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
        let as_text = |script: &Script| ScriptSource::Text(with_units(&script.to_string()));
        let player = self.player.as_ref();
        let challenge = match &self.task {
            Some(OpenTask::Challenge(challenge)) => Some(&challenge.view.loaded),
            // A question about a trace cannot be generated again from its name.
            Some(OpenTask::Question(question)) if question.traced.is_empty() => {
                let name = QuestionFilter::from(question.question.name);
                return Some(ScriptSource::Url(format!("{PRACTICE}{name}")));
            }
            Some(OpenTask::Question(_)) => return None,
            Some(OpenTask::Rules) => return Some(ScriptSource::Url(RULES.to_owned())),
            None => player.and_then(Player::solution_of),
        };
        Some(match (challenge, player.and_then(Player::lesson)) {
            (Some(loaded), _) => match loaded.card {
                Some(card) => ScriptSource::Url(challenges::address_of(card.name)),
                None => as_text(&loaded.challenge.script),
            },
            (None, Some(lesson)) => ScriptSource::Url(lessons::address_of(lesson.name)),
            (None, None) => as_text(&self.script()?),
        })
    }

    /// Returns whether the script is still fast-forwarding to its start position.
    pub fn is_fast_forwarding(&self) -> bool {
        matches!(self.branch_start, BranchStart::Waiting(_))
            || self.player.as_ref().is_some_and(Player::is_fast_forwarding)
    }

    fn built_in_challenge(&self) -> Option<&'static ChallengeCard> {
        self.challenge()?.loaded.card
    }

    pub fn challenge(&self) -> Option<&ChallengeView> {
        match &self.task {
            Some(OpenTask::Challenge(challenge)) => Some(&challenge.view),
            _ => None,
        }
    }

    pub fn question(&self) -> Option<&Rc<PosedQuestion>> {
        match &self.task {
            Some(OpenTask::Question(question)) => Some(question),
            _ => None,
        }
    }

    /// Returns the step on the card, as of the last [`refresh`](Learning::refresh).
    pub fn shown_step(&self) -> Option<&StepView> {
        self.step.as_ref()
    }

    fn shows_exits(&self) -> bool {
        !self.options.hide.has(PagePart::Exits)
    }

    /// Returns the player unless its script has ended or was stopped.
    pub fn running_player(&mut self) -> Option<&mut Player> {
        self.player.as_mut().filter(|player| !player.is_over())
    }

    /// Returns whether a replay of the past stops at the script's position.
    pub fn stops_replay(&self) -> bool {
        self.player.as_ref().is_some_and(|player| !player.is_over()) || self.waits_at_last_step()
    }

    fn waits_at_last_step(&self) -> bool {
        !self.is_played_by_host && self.player.as_ref().is_some_and(Player::holds_last_step)
    }

    /// Returns whether the script is paused for the reader, and the reader has not changed the run.
    pub fn awaits_reader(&self, session: &Session<impl Storage>) -> bool {
        let is_waiting =
            |player: &Player| player.is_paused() && (session.is_past() || player.is_in_sync(session));
        self.stops_replay() && self.player.as_ref().is_some_and(is_waiting)
    }

    /// Leaves the last step if the script waits there. Returns `true` if it still does, because the run's history is
    /// not loaded yet.
    fn play_on(&mut self, run: &mut TaskRun<impl Platform>) -> bool {
        if self.waits_at_last_step()
            && let Some(player) = &mut self.player
        {
            player.play_on(run);
        }
        self.waits_at_last_step()
    }

    /// Returns the player if its script can continue from the displayed moment.
    fn active_player(&mut self, run: &mut TaskRun<impl Platform>) -> Option<&mut Player> {
        let player = self.running_player()?;
        player.follow(run);
        // These actions have started no detour, because they were typed as script lines or the page is `paused`.
        if !player.is_on_detour() && player.has_actions_at_step(run.session) {
            player.return_with_actions(run);
        }
        if player.has_diverged() || !player.is_in_sync(run.session) {
            return None;
        }
        player.history.end_revisit();
        Some(player)
    }

    /// Plays the script for one frame. Returns `false` if no script is running.
    pub fn advance(&mut self, run: &mut TaskRun<impl Platform>, elapsed_ms: f64) -> bool {
        let has_gone_back = |player: &Player| player.history.has_gone_back() && !player.has_diverged();
        if self.player.as_ref().is_some_and(has_gone_back) && self.history_forward(run) {
            return true;
        }
        // A figure has no card that offers the way back to its solution.
        if self.loaded_figure().is_some()
            && let Some(player) = self.running_player().filter(|player| player.has_diverged())
        {
            player.return_to_script(run);
        }
        // The past is replayed as recorded.
        if run.session.is_past() {
            return false;
        }
        self.recover_if_needed(run);
        self.play_on(run) || self.active_player(run).map(|player| player.advance(run, elapsed_ms)).is_some()
    }

    /// Steps to the script's next event, action or line. Returns `false` if no script is running.
    pub fn step(&mut self, run: &mut TaskRun<impl Platform>) -> bool {
        self.recover_if_needed(run);
        self.play_on(run) || self.active_player(run).map(|player| player.step_once(run.session)).is_some()
    }

    /// Updates the card's view model.
    pub fn refresh(&mut self, run: &mut TaskRun<impl Platform>) {
        if run.travel.is_some() && std::mem::take(&mut self.undoes_restart) {
            run.discard_restart();
        }
        self.is_played_by_host &= run.playing;
        let step = self.player.as_mut().and_then(|player| {
            player.follow(run);
            self.tried_other_action &= !run.playing;
            Some(StepView {
                tried_other_action: self.tried_other_action,
                ..player.shown_step(run.session.world())?
            })
        });
        self.step = match step {
            _ if self.loaded_figure().is_some() => None,
            None if !self.offers_replay => None,
            step => Some(StepView {
                offers_replay: self.offers_replay,
                is_interrupted: self.interrupted_at.is_some(),
                ..step.unwrap_or_default()
            }),
        };
        if !self.is_fast_forwarding()
            && let Some(OpenTask::Challenge(challenge)) = &mut self.task
        {
            challenge.refresh(run);
        }
        self.refresh_offer(run.platform);
        let world = run.session.world();
        self.scene = self.refresh_figure(world, run.playing).or_else(|| self.build_scene(world));
    }

    pub fn has_card(&self) -> bool {
        matches!(self.task, Some(OpenTask::Challenge(_) | OpenTask::Question(_)))
            || self.step.is_some()
            || self.offer.is_some()
    }

    /// Returns whether a task or a script has a text for the reader, now or at a later step.
    pub fn has_text(&self) -> bool {
        let has_later_text =
            self.player.as_ref().is_some_and(|player| !player.is_over() && player.mode.has_text);
        self.kind().is_some() || self.has_card() || has_later_text
    }

    /// Returns whether the task decides the pace. Otherwise the narration does.
    pub fn sets_pace(&self) -> bool {
        let only_offers_replay = self.offers_replay && self.player.is_none();
        let plays_on = self.step.as_ref().is_some_and(|step| step.plays_on);
        self.has_text() && !only_offers_replay && (plays_on || !self.is_on_detour())
    }

    fn is_on_detour(&self) -> bool {
        self.player.as_ref().is_some_and(Player::is_on_detour)
    }

    /// Returns whether changes to timers are not the reader's, and are left out of the narration.
    pub fn is_staged(&self) -> bool {
        self.kind().is_some_and(TaskKind::is_staged) || self.is_on_detour()
    }

    /// Reloads the lesson or challenge after the language has changed.
    pub fn retranslate(&mut self, run: &mut TaskRun<impl Platform>) {
        if let Some(card) = self.built_in_challenge() {
            run.emit(Effect::FetchChallenge(card));
        }
        // The file in the other language has the same steps.
        if let Some(player) = self.running_player()
            && let Some(mark) = player.bookmark()
        {
            let previous_run = player.start.previous_run.clone();
            run.emit(Effect::ContinueWith {
                path: mark.lesson.path(),
                task: Task::Lesson(mark),
                previous_run,
            });
        }
    }

    /// Returns whether the cluster is restored to normal operation after the task.
    fn recovers(&self) -> bool {
        self.task.is_some()
            || self.player.as_ref().is_some_and(|player| player.mode.end == End::HeldThenRecovered)
    }

    /// Restores the cluster to normal operation if its lesson, challenge or question was closed.
    fn recover_if_needed(&mut self, run: &mut TaskRun<impl Platform>) {
        if self.task.is_none() && !run.session.is_past() && std::mem::take(&mut self.needs_recovery) {
            for action in run.session.world().recovery() {
                // Ignore failures: a server with an unreadable disk cannot restart.
                self.recovery_actions += usize::from(run.session.act(action).is_ok());
            }
        }
    }
}
