//! Stores a task with its run, and resumes it from there.
//!
//! An attempt at a challenge continues in its stored run. All other tasks are replayed up to their stored
//! position: in a run that replaces the stored one or, if that has branches, in a new branch of it.

use super::attempt_key;
use super::platform::Platform;
use super::script_origin;
use super::script_start::{Launch, LoadedChallenge, Placement, ScriptStart, Task};
use super::task::TaskNote;
use crate::panels::rules::watch_start::shortly_before_failure;
use raftglass_node::store::Storage as _;
use raftglass_run::{Header, RunId, has_branches};
use raftglass_script::script::Script;
use raftglass_script::search::Breach;
use raftglass_sim::{Invariant, Micros};
use std::rc::Rc;

/// The metadata key of the run from which a solution or a run of the rules is watched.
const PREVIOUS_RUN_KEY: &str = "previous";
/// The metadata key of the script of a run that is watched from the rules, or that replays an attempt.
const SCRIPT_KEY: &str = "script";
/// The metadata key that is present if the run demonstrates the answer to an exam question.
const DEMONSTRATION_KEY: &str = "demonstration";
/// The metadata key of the number of hints that a challenge shows.
const HINTS_KEY: &str = "hints";
/// The metadata key that is `1` if the run solves its challenge.
const SOLVED_KEY: &str = "solved";

/// Stores the task or script that starts in a run.
pub(super) fn save(platform: &impl Platform, run: &RunId, start: &ScriptStart) {
    let Some(task) = &start.task else { return script_origin::save_if_in_url(platform, run, &start.script) };
    let note = match task {
        Task::Lesson(mark) | Task::Mistake(mark) => TaskNote::Lesson(mark.clone()),
        Task::CustomLesson(custom) => {
            let (step, answers) = custom.resume_at.clone().unwrap_or_default();
            TaskNote::OwnLesson(step, answers)
        }
        Task::Challenge(loaded) => TaskNote::Challenge(loaded.card),
        Task::Solution(loaded) => TaskNote::Solution(loaded.card, start.solution_step),
        // A question about a trace cannot be generated again from its name.
        Task::Question(posed) if !posed.traced.is_empty() => return,
        Task::Question(posed) => {
            if posed.is_demonstration {
                platform.set_note(run, DEMONSTRATION_KEY, "1");
            }
            TaskNote::Questions(posed.series.clone(), posed.length)
        }
        Task::Rules => TaskNote::Rules,
        Task::RulesRun => TaskNote::RulesRun,
    };
    if note == TaskNote::RulesRun || start.is_replay() {
        platform.set_note(run, SCRIPT_KEY, &start.script.to_string());
    }
    if let (Task::Solution(_) | Task::RulesRun, Some(previous_run)) = (task, &start.previous_run) {
        platform.set_note(run, PREVIOUS_RUN_KEY, &previous_run.to_string());
    }
    let custom_script = match task {
        Task::CustomLesson(_) => Some(&*start.script),
        Task::Challenge(loaded) | Task::Solution(loaded) if loaded.card.is_none() => {
            Some(&loaded.challenge.script)
        }
        _ => None,
    };
    custom_script.into_iter().for_each(|script| script_origin::save(platform, run, script));
    attempt_key::save(platform, run, &note, || start.script.answer_key().ok());
    platform.save_task(run, &note);
}

/// Returns the number of hints that the challenge in a run shows.
pub(super) fn hints_shown(platform: &impl Platform, run: &RunId) -> u8 {
    platform.note(run, HINTS_KEY).and_then(|count| count.parse().ok()).unwrap_or_default()
}

pub(super) fn count_hint(platform: &impl Platform, run: &RunId) {
    platform.set_note(run, HINTS_KEY, &hints_shown(platform, run).saturating_add(1).to_string());
}

/// Returns whether a stored run has solved its challenge. Releases up to 0.10.0 did not store that.
pub fn is_solved(platform: &impl Platform, run: &RunId) -> bool {
    platform.note(run, SOLVED_KEY).is_some_and(|value| value == "1")
}

pub(super) fn set_solved(platform: &impl Platform, run: &RunId, solved: bool) {
    if is_solved(platform, run) != solved {
        platform.set_note(run, SOLVED_KEY, if solved { "1" } else { "0" });
    }
}

/// Returns the options for watching a run that the rules panel has found. Violations of properties other than
/// `expected_violation` do not stop it.
pub fn rules_run_start(
    script: Script,
    expected_violation: Option<Invariant>,
    previous_run: Option<RunId>,
) -> ScriptStart {
    let at = shortly_before_failure(&script).unwrap_or_default();
    let start = ScriptStart::new(Rc::new(script), previous_run);
    ScriptStart { at, expected_violation, task: Some(Task::RulesRun), ..start }
}

pub(super) fn header(platform: &impl Platform, run: &RunId) -> Option<Header> {
    Header::parse(&platform.storage_of(run)?.get(&run.header_key())?).ok()
}

impl Launch {
    /// Makes a task that would replace a stored run with branches start in a new branch of that run instead.
    pub fn beside_branches(mut self, platform: &impl Platform) -> Launch {
        if let Placement::Replace(run) = &self.run
            && platform.storage_of(run).is_some_and(|storage| has_branches(&storage, run))
            && header(platform, run).is_some_and(|header| header.setup == self.start.script.setup())
        {
            self.start.in_new_branch = true;
            self.run = Placement::Continue(run.clone());
        }
        self
    }
}

/// A saved run with its task.
#[derive(Clone)]
pub struct StoredTask {
    pub run: RunId,
    pub note: TaskNote,
    /// `false` if the task was closed or stopped, and the run went on without it.
    pub is_open: bool,
    /// Whether the run demonstrates the answer to an exam question.
    pub is_demonstration: bool,
    /// The script of a run that is watched from the rules, or that replays an attempt.
    script: Option<String>,
    previous_run: Option<RunId>,
}

impl StoredTask {
    pub fn of(platform: &impl Platform, run: &RunId) -> Option<StoredTask> {
        platform.storage_of(run)?;
        Some(StoredTask {
            run: run.clone(),
            note: platform.task_of(run)?,
            is_open: platform.open_task(run).is_some(),
            is_demonstration: platform.note(run, DEMONSTRATION_KEY).is_some(),
            script: platform.note(run, SCRIPT_KEY),
            previous_run: platform.note(run, PREVIOUS_RUN_KEY).and_then(|name| RunId::new(&name)),
        })
    }

    fn script(&self) -> Option<Script> {
        Script::parse(self.script.as_ref()?).ok()
    }

    /// Starts a script in place of the stored run.
    pub fn replay(&self, start: ScriptStart) -> Launch {
        start.replacing(Some(self.run.clone()))
    }

    /// Resumes an attempt at a challenge or its solution. Returns `None` if the stored task is another one.
    pub fn resume_challenge(&self, loaded: &Rc<LoadedChallenge>) -> Option<Launch> {
        match self.note {
            TaskNote::Challenge(card) if card == loaded.card => {
                let start = ScriptStart::of_challenge(loaded.clone(), None);
                // An attempt that was closed went on as an ordinary run.
                if !self.is_open {
                    return Some(self.replay(start));
                }
                let start = ScriptStart { continues_attempt: true, ..start };
                Some(Launch { start, run: Placement::Continue(self.run.clone()) })
            }
            // A playable figure returns to the reader's attempt, unless *Show me* has replaced that run.
            TaskNote::Solution(..) if loaded.challenge.is_playable() => {
                let start = ScriptStart::of_challenge(loaded.clone(), None);
                Some(match self.previous_run.clone().filter(|attempt| *attempt != self.run) {
                    Some(attempt) => Launch { start, run: Placement::Continue(attempt) },
                    None => self.replay(start),
                })
            }
            TaskNote::Solution(card, solution_step) if card == loaded.card => {
                let (script, solution_step) = match self.script() {
                    // A replay has only one step, its end.
                    Some(replay) => (replay, 1),
                    None => (loaded.challenge.script.clone(), solution_step),
                };
                let start =
                    ScriptStart::of_task(script, Task::Solution(loaded.clone()), self.previous_run.clone());
                Some(self.replay(ScriptStart { solution_step, ..start }))
            }
            _ => None,
        }
    }

    /// Resumes *Write the rules*, which begins with `rules`, or a run that is watched from there. Returns `None` if
    /// the stored task is another one.
    pub fn resume_rules(&self, platform: &impl Platform, rules: ScriptStart) -> Option<Launch> {
        match self.note {
            TaskNote::Rules => Some(self.replay(rules)),
            TaskNote::RulesRun => {
                let script = self.script()?;
                let violation = match Breach::expected_by(&script) {
                    Breach::Violated(invariant) => Some(invariant),
                    Breach::NoLeader => None,
                };
                let at = header(platform, &self.run).map_or(Micros::ZERO, |header| header.place.at);
                let start = rules_run_start(script, violation, self.previous_run.clone());
                // A run from the exercise has a card instead of the script panel, which names its wrong lines.
                let previous_task = self.previous_run.as_ref().and_then(|run| platform.task_of(run));
                let shows_panel = !matches!(previous_task, Some(TaskNote::Rules));
                Some(self.replay(ScriptStart { at, autoplay: at == Micros::ZERO, shows_panel, ..start }))
            }
            _ => None,
        }
    }
}
