//! The open run as a task sees it, and the task's requests to the page.

use super::platform::Platform;
use super::resumption::StoredTask;
use super::script_start::{Launch, ScriptStart, Task};
use raftglass_run::share::SharedTask;
use raftglass_run::{RunId, Session, Travel};
use raftglass_sim::{Action, Place};
use raftglass_text::Label;
use raftglass_text::learn::challenges::ChallengeCard;

/// The parts of the open run that a task reads and changes during one call.
pub struct TaskRun<'a, P: Platform> {
    pub platform: &'a P,
    pub session: &'a mut Session<P::Storage>,
    /// The run's history; `None` until it has been replayed.
    pub travel: Option<&'a mut Travel>,
    pub playing: bool,
    /// The playback speed, in millionths of real time.
    pub speed: u32,
    pub panels_open: bool,
    /// Whether the script panel is visible.
    pub shows_script: bool,
    /// The requests that the page executes after the call, in this order.
    pub effects: Vec<Effect>,
}

/// A request to the page.
pub enum Effect {
    Open(Launch),
    /// Fetches the built-in script at `path`, and plays it in place of the run.
    ContinueWith {
        path: String,
        task: Task,
        previous_run: Option<RunId>,
    },
    /// Opens a saved run with its task.
    OpenSaved(RunId),
    /// Opens the lesson or challenge of a shared run at its start, by its link.
    OpenShared(SharedTask),
    /// Continues a half-done quiz or challenge, in the tab's current history entry.
    ContinueAttempt(StoredTask),
    OpenOwnRun,
    OpenRules,
    /// Fetches and resumes the built-in task that is stored with the run, if any.
    ResumeStoredTask(RunId),
    /// Fetches a challenge, and sends it as `TaskMsg::ChallengeFetched`.
    FetchChallenge(&'static ChallengeCard),
    /// Makes this script the one that a figure's *Start again* opens.
    SetFigureScript(ScriptStart),
    /// Replaces or removes the task's parameter in the URL.
    SetUrlParameter(Option<String>),
    ShowRules,
    RaiseScriptPanel,
    ClearSelection,
    Notice(Label),
    Warning(String),
    BriefNotice(Label),
    /// Resets the views, because time has passed without being shown.
    Jump,
    /// Sends `TaskMsg::RunSlice` after the browser's pending work.
    RunSlice,
}

impl<P: Platform> TaskRun<'_, P> {
    pub(super) fn emit(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    pub(super) fn id(&self) -> Option<RunId> {
        self.session.run().cloned()
    }

    pub(super) fn remember_attempt(&self) {
        if let Some(id) = self.session.run() {
            self.platform.remember_attempt(id);
        }
    }

    /// Applies these actions, except those that the cluster refuses, such as a restart from an unreadable disk.
    pub(super) fn act_all(&mut self, actions: Vec<Action>) {
        if let Some(travel) = &mut self.travel {
            for action in actions {
                let _ = travel.act(self.session, action);
            }
        }
    }

    /// Makes one *Undo* take back all actions from number `first` on.
    pub(super) fn join_actions(&mut self, first: usize) {
        if let Some(travel) = &mut self.travel {
            travel.join_actions(self.session, first);
        }
    }

    pub(super) fn go_to_present(&mut self) {
        if let Some(travel) = &mut self.travel {
            travel.to_head(self.session);
        }
    }

    /// Returns whether the last action is the restart of all servers that reopening a run causes.
    pub(super) fn has_restarted(&self) -> bool {
        self.session.world().record().actions().last().is_some_and(|last| last.action == Action::ReloadAll)
    }

    /// Takes back the restart that reopening the run has caused, without leaving a branch.
    pub(super) fn discard_restart(&mut self) {
        if let Some(travel) = &mut self.travel {
            travel.discard_restart(self.session);
        }
    }

    /// Starts a reopened run again at time zero, in a new branch. Returns `false` if its past is not available.
    pub(super) fn start_over(&mut self) -> bool {
        self.discard_restart();
        let Some(travel) = &mut self.travel else { return false };
        travel.return_to(self.session, travel.active(), Place::default(), 0).is_some()
    }

    /// Lets the active branch take the place of an identical one, with its name and number.
    pub(super) fn merge_duplicate(&mut self) {
        if let Some(travel) = &mut self.travel
            && let Some(duplicate) = travel.duplicate_of_active(self.session)
        {
            travel.replace_with_active(self.session, duplicate);
        }
    }
}
