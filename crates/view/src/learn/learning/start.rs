//! Starts the script or task of a run that has just opened, and stores it with the run.

use super::{Learning, Offer, OpenTask};
use crate::learn::challenge::ChallengeTask;
use crate::learn::mode::{Look, Resume, has_single_run};
use crate::learn::platform::Platform;
use crate::learn::player::Player;
use crate::learn::script_start::{CustomLesson, ScriptStart, Task, resume_point};
use crate::learn::task_run::{Effect, TaskRun};
use crate::learn::{resumption, script_origin};
use raftglass_node::store::StorageError;
use raftglass_run::{MemoryOnlyReason, OpenResult, Persistence, RunId};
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
        run: &mut TaskRun<impl Platform>,
        source_script: Option<Script>,
        requested: Option<Rc<ScriptStart>>,
    ) -> Learning {
        let options = run.platform.options();
        let resumed = source_script.as_ref().and_then(|script| Player::resume(script, run.session, &options));
        let mut learning = Learning {
            offers_replay: source_script.is_some(),
            source_script,
            options,
            visit: run.platform.visit(),
            ..Learning::default()
        };
        if !requested.as_ref().is_some_and(|start| start.continues_attempt) {
            learning.visit.reported_score.take();
        }
        if let Some(warning) = learning.visit.warning.take() {
            run.emit(Effect::Warning(warning));
        }
        if let Some(player) = resumed {
            run.playing &= !player.is_paused();
            run.emit(Effect::SetFigureScript(player.start.restarted()));
            learning.start(player, run);
        } else if let Some(start) = requested {
            learning.begin(&start, run);
        } else if let Some(id) = run.session.run().cloned() {
            learning.offer_replay(run.platform, &id);
            run.emit(Effect::ResumeStoredTask(id));
        }
        learning
    }

    /// Returns the lesson that plays in a shared run, if any.
    pub fn shared_lesson(&self) -> Option<&ScriptStart> {
        let start = &self.player.as_ref().filter(|_| self.start.is_none() && !self.is_closed)?.start;
        start.task.is_some().then_some(start)
    }

    /// Makes the [shared lesson](Learning::shared_lesson) the task of the run, which has just been saved.
    pub fn adopt_shared_lesson(&mut self, platform: &impl Platform, run: Option<&RunId>) {
        let (Some(player), Some(start)) = (&self.player, self.shared_lesson()) else { return };
        let resume_at = Some((player.step().0, player.choices()));
        let task = Some(Task::CustomLesson(CustomLesson { file: None, resume_at }));
        self.start = Some(ScriptStart { task, ..start.clone() });
        self.is_task_run = true;
        self.save_position(platform, run);
    }

    fn begin(&mut self, start: &Rc<ScriptStart>, run: &mut TaskRun<impl Platform>) {
        self.is_task_run = start.task.is_some();
        self.start = Some((**start).clone());
        self.is_start_saved = false;
        run.session.run().into_iter().for_each(|id| self.save_script(run.platform, id));
        self.offer = Offer::at_start(run, start);
        match &start.task {
            _ if start.in_new_branch => self.branch_start = BranchStart::Waiting(start.clone()),
            Some(Task::Challenge(loaded)) if *run.session.open_result() != OpenResult::New => {
                self.resume_challenge(loaded, run);
            }
            // A task pauses at its texts, and is usable without storage.
            None if run.session.persistence()
                == Persistence::Memory(MemoryOnlyReason::Refused(StorageError::Full)) =>
            {
                self.play(&ScriptStart { autoplay: false, ..(**start).clone() }, run);
            }
            _ => self.play(start, run),
        }
    }

    fn play(&mut self, start: &ScriptStart, run: &mut TaskRun<impl Platform>) {
        match &start.task {
            Some(Task::Rules) => {
                self.task = Some(OpenTask::Rules);
                run.emit(Effect::ShowRules);
            }
            Some(Task::Challenge(loaded)) if loaded.challenge.is_playable() => {
                let start = ScriptStart { autoplay: self.figure_autoplays(run.platform), ..start.clone() };
                run.playing = true;
                self.start(Player::begin(run.session, &start, &self.options), run);
            }
            _ => {
                if start.is_resumed && resume_point(start).is_some_and(|(step, _)| step > 1) {
                    run.emit(Effect::BriefNotice(raftglass_text::stage::disk::LESSON_RESUMED));
                }
                if start.has_changed_key {
                    run.emit(Effect::Notice(raftglass_text::learn::lessons::QUESTIONS_CHANGED));
                }
                run.playing = start.autoplay || start.at > Micros::ZERO;
                self.start(Player::begin(run.session, start, &self.options), run);
            }
        }
    }

    fn start(&mut self, player: Player, run: &mut TaskRun<impl Platform>) {
        // In a lesson, the script panel would reveal the answers.
        if player.start.shows_panel && player.mode.look != Look::Lesson {
            run.emit(Effect::RaiseScriptPanel);
        }
        self.task = match &player.start.task {
            Some(Task::Challenge(posed)) => ChallengeTask::new(posed.clone()).map(OpenTask::Challenge),
            Some(Task::Question(posed)) => Some(OpenTask::Question(posed.clone())),
            _ => None,
        };
        self.player = Some(player);
    }

    /// Offers to play the URL's script again in its reopened run, if the script was interrupted or has texts for the
    /// reader.
    fn offer_replay(&mut self, platform: &impl Platform, run: &RunId) {
        let Some(script) = script_origin::url_script_of(platform, run) else { return };
        self.interrupted_at = script_origin::line(platform, run).filter(|line| *line < script.lines.len());
        // A figure that starts later shows only its cluster, and so does one whose task has ended.
        let shows_texts =
            !has_single_run(&self.options) || self.options.at.is_none() && platform.task_of(run).is_none();
        self.offers_replay = self.interrupted_at.is_some() || script.has_text() && shows_texts;
        if self.offers_replay {
            self.source_script = Some((*script).clone());
        }
    }

    /// Plays the interrupted script again up to its line, in a new branch. Returns `false` if there is none.
    pub(super) fn continue_interrupted(&mut self) -> bool {
        let start = self.visit.url_start.borrow().clone();
        let Some((start, line)) = start.zip(self.interrupted_at.take()) else { return false };
        self.offers_replay = false;
        self.branch_start =
            BranchStart::Waiting(Rc::new(ScriptStart { resume_line: Some(line), autoplay: true, ..start }));
        true
    }

    /// Takes the next step of starting a script in a new branch, once that is possible.
    pub fn continue_branch_start(&mut self, run: &mut TaskRun<impl Platform>) {
        match mem::take(&mut self.branch_start) {
            BranchStart::Waiting(start) if run.travel.is_some() => {
                let start = ScriptStart { in_new_branch: false, ..(*start).clone() };
                if run.start_over() {
                    self.play(&start, run);
                    self.branch_start = BranchStart::FastForwarding;
                } else {
                    run.emit(Effect::Open(start.replacing(run.id())));
                }
            }
            // The script has usually arrived where it was before the reload, and then needs no further branch.
            BranchStart::FastForwarding if !self.is_fast_forwarding() => run.merge_duplicate(),
            unchanged => self.branch_start = unchanged,
        }
    }

    /// Stores the script's origin and its progress with the run, unless they are up to date.
    pub(super) fn save_script(&mut self, platform: &impl Platform, run: &RunId) {
        if let Some(start) = &self.start
            && !mem::replace(&mut self.is_start_saved, true)
        {
            resumption::save(platform, run, start);
            self.saved_step = None;
            if self.is_closed {
                platform.close_task(run);
            }
        }
        let scripted = self.player.as_ref().and_then(Player::own_action_count);
        if let Some(count) = scripted.map(|count| count + self.recovery_actions)
            && self.saved_action_count.replace(count) != Some(count)
        {
            script_origin::save_action_count(platform, run, count);
        }
        if let Some(player) = &self.player
            && player.mode.resume == Resume::Cluster
            && has_single_run(&self.options)
        {
            let line = player.reached_line();
            if self.saved_line.replace(line) != Some(line) {
                script_origin::save_line(platform, run, line);
            }
        }
    }
}
