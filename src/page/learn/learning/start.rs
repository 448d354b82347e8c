//! Starts the script or task of a run that has just opened, and stores it with the run.

use super::resume::resume_task;
use super::{Learning, OpenTask};
use crate::page::common::dom::url::options;
use crate::page::common::message::Msg;
use crate::page::common::message::panels::RulesMsg;
use crate::page::common::message::script_start::{ScriptStart, Task, resume_point};
use crate::page::common::opening::{self, STORAGE_FULL};
use crate::page::common::run_state::RunState;
use crate::page::learn::challenge::ChallengeTask;
use crate::page::learn::practice::question_code::QuestionCode;
use crate::page::learn::{Player, figure_task, script_origin, task_resumption};
use crate::page::timeline::Timeline;
use raftglass_embed::Panel;
use raftglass_run::share::has_narration;
use raftglass_run::{OpenResult, RunId};
use raftglass_script::script::Script;
use raftglass_sim::Micros;
use std::mem;
use std::rc::Rc;

/// The progress of a script that starts [in a new branch](ScriptStart::in_new_branch).
#[derive(Default)]
pub(super) enum BranchStart {
    /// There is no such script, or it has reached its stored position.
    #[default]
    Done,
    /// The timeline has not loaded the run's history yet.
    Waiting(Rc<ScriptStart>),
    FastForwarding,
}

impl Learning {
    /// Creates the state for a run that has just opened: resumes `source_script` (the script of a shared
    /// run), starts the `requested` script, or resumes the lesson, challenge or question that is stored with
    /// the run.
    pub fn new(
        run: &mut RunState,
        source_script: Option<Script>,
        requested: Option<Rc<ScriptStart>>,
    ) -> Learning {
        let resumed = source_script.as_ref().and_then(|script| Player::resume(script, run.session));
        let mut learning =
            Learning { offers_replay: source_script.is_some(), source_script, ..Learning::default() };
        if let Some(player) = resumed {
            run.playback.playing &= !player.is_paused();
            figure_task::set(&player.restart_options());
            learning.start(player, run);
        } else if let Some(start) = requested {
            learning.begin(&start, run);
        } else if let Some(id) = run.session.run().cloned() {
            resume_task(&id, run);
            learning.offer_replay(&id);
        }
        learning
    }

    fn begin(&mut self, start: &Rc<ScriptStart>, run: &mut RunState) {
        self.is_task_run = start.task.is_some();
        self.unsaved_start = Some((**start).clone());
        run.session.run().into_iter().for_each(|id| self.save_script(id));
        match &start.task {
            _ if start.in_new_branch => self.branch_start = BranchStart::Waiting(start.clone()),
            Some(Task::Challenge(loaded)) if *run.session.open_result() != OpenResult::New => {
                self.resume_challenge(loaded, run);
            }
            // A task pauses at its texts, and is usable without storage.
            None if run.session.persistence() == STORAGE_FULL => {
                self.play(&ScriptStart { autoplay: false, ..(**start).clone() }, run);
            }
            _ => self.play(start, run),
        }
    }

    fn play(&mut self, start: &ScriptStart, run: &mut RunState) {
        match &start.task {
            Some(Task::Rules) => {
                self.task = Some(OpenTask::Rules);
                run.on.emit(RulesMsg::Write.into());
            }
            _ => {
                if start.is_resumed && resume_point(start).is_some_and(|(step, _)| step > 1) {
                    run.brief_notice(raftglass_text::stage::disk::LESSON_RESUMED);
                }
                run.playback.playing = start.autoplay || start.at > Micros::ZERO;
                self.start(Player::begin(run.session, start), run);
            }
        }
    }

    fn start(&mut self, player: Player, run: &RunState) {
        self.script_has_text = player.has_text();
        // In a lesson, the script panel would reveal the answers.
        if player.start.shows_panel && !player.is_lesson() {
            run.on.emit(Msg::RaisePanel(Panel::Script));
        }
        self.task = match &player.start.task {
            Some(Task::Challenge(posed)) => ChallengeTask::new(posed.clone()).map(OpenTask::Challenge),
            Some(Task::Question(posed)) => QuestionCode::loaded()
                .map(|code| OpenTask::Question((code.start)(posed.clone(), run, &mut self.focus))),
            _ => None,
        };
        // A lesson that was shared at its end keeps its cluster as it is.
        self.needs_recovery = player.is_teaching() && !player.has_ended();
        self.player = Some(player);
    }

    /// Offers to play the URL's script again in its reopened run, if the script has texts for the reader.
    fn offer_replay(&mut self, run: &RunId) {
        let script = script_origin::url_script_of(run).filter(|script| has_narration(script));
        if let (Some(script), None) = (script, opening::embed_run(&options())) {
            (self.source_script, self.offers_replay) = (Some((*script).clone()), true);
        }
    }

    /// Takes the next step of starting a script in a new branch, once that is possible.
    pub fn continue_branch_start(&mut self, run: &mut RunState, timeline: &mut Timeline) {
        match mem::take(&mut self.branch_start) {
            BranchStart::Waiting(start) if timeline.past_access().travel().is_some() => {
                let start = ScriptStart { in_new_branch: false, ..(*start).clone() };
                if timeline.start_over(run) {
                    self.play(&start, run);
                    self.branch_start = BranchStart::FastForwarding;
                } else {
                    run.on.emit(start.into_request().replacing(run.session.run().cloned()).into());
                }
            }
            // The script has usually arrived where it was before the reload, and then needs no further branch.
            BranchStart::FastForwarding if !self.is_fast_forwarding() => timeline.merge_duplicate(run),
            unchanged => self.branch_start = unchanged,
        }
    }

    /// Stores the script's origin and the number of its actions with the run, unless they are up to date.
    pub(super) fn save_script(&mut self, run: &RunId) {
        if let Some(start) = self.unsaved_start.take() {
            task_resumption::save(run, &start);
            self.saved_step = None;
        }
        if let Some(count) = self.player.as_ref().and_then(Player::own_action_count)
            && mem::replace(&mut self.saved_action_count, count) != count
        {
            script_origin::save_action_count(run, count);
        }
    }
}
