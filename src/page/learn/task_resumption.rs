//! Stores a task with its run, and creates the requests that resume it from there.
//!
//! An attempt at a challenge continues in its stored run. All other tasks are replayed up to their stored
//! position: in a run that replaces the stored one or, if that has branches, in a new branch of it.

use super::practice::question_code::QuestionCode;
use super::practice::question_generation;
use super::script_loading::{self, Problems, challenge_start};
use super::{progress_storage, script_origin};
use crate::page::common::browser::{self, Area, WebStorage, run_note, set_run_note};
use crate::page::common::message::open_request::{OpenRequest, RunSource, UrlChange};
use crate::page::common::message::script_start::{LoadedChallenge, ScriptStart, Task};
use raftglass_run::{RunId, has_branches};
use raftglass_script::script::Script;
use raftglass_script::search::Breach;
use raftglass_sim::Micros;
use raftglass_view::learn::task::TaskNote;
use std::rc::Rc;

/// The metadata key of the run from which a solution or a run of the rules is watched.
const PREVIOUS_RUN_KEY: &str = "previous";
/// The metadata key of the script of a run that is watched from the rules, or that replays an attempt.
const SCRIPT_KEY: &str = "script";
/// The metadata key that is present if the run demonstrates the answer to an exam question.
const DEMONSTRATION_KEY: &str = "demonstration";
/// The metadata key of the number of hints that a challenge shows.
const HINTS_KEY: &str = "hints";

/// Stores the task or script that starts in a run.
pub fn save(run: &RunId, start: &ScriptStart) {
    let Some(task) = &start.task else { return script_origin::save_if_in_url(run, &start.script) };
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
                set_run_note(run, DEMONSTRATION_KEY, "1");
            }
            TaskNote::Questions(posed.series.clone(), posed.length)
        }
        Task::Rules => TaskNote::Rules,
        Task::RulesRun => TaskNote::RulesRun,
    };
    if note == TaskNote::RulesRun || start.is_replay() {
        set_run_note(run, SCRIPT_KEY, &start.script.to_string());
    }
    if let (Task::Solution(_) | Task::RulesRun, Some(previous_run)) = (task, &start.previous_run) {
        set_run_note(run, PREVIOUS_RUN_KEY, &previous_run.to_string());
    }
    let custom_script = match task {
        Task::CustomLesson(_) => Some(&*start.script),
        Task::Challenge(loaded) | Task::Solution(loaded) if loaded.card.is_none() => {
            Some(&loaded.challenge.script)
        }
        _ => None,
    };
    custom_script.into_iter().for_each(|script| script_origin::save(run, script));
    progress_storage::save_task(run, &note);
}

/// Returns the number of hints that the challenge in a run shows.
pub fn hints_shown(run: &RunId) -> u8 {
    run_note(run, HINTS_KEY).and_then(|count| count.parse().ok()).unwrap_or_default()
}

pub fn count_hint(run: &RunId) {
    set_run_note(run, HINTS_KEY, &hints_shown(run).saturating_add(1).to_string());
}

/// Returns the request that opens a saved run, and resumes its task in a new history entry.
pub fn open_saved(run: &RunId) -> OpenRequest {
    let resumed = StoredTask::of(run).filter(|stored| stored.is_open).and_then(|stored| stored.resume(true));
    resumed.unwrap_or_else(|| OpenRequest::new(RunSource::Saved(run.clone())))
}

/// Makes a request that would replace a stored run with branches replay its task in a new branch of that run.
/// Other requests are returned unchanged.
pub fn beside_branches(mut request: OpenRequest) -> OpenRequest {
    if let (RunSource::Replace(run, setup), Some(start)) = (&request.source, &mut request.options.script) {
        let fits = |storage: WebStorage| {
            has_branches(&storage, run)
                && browser::run_header(&storage, run).is_some_and(|header| header.setup == **setup)
        };
        if [Area::Local, Area::Session].into_iter().any(|area| WebStorage::open(area).is_ok_and(fits)) {
            Rc::make_mut(start).in_new_branch = true;
            request.source = RunSource::Continue(run.clone(), setup.clone());
        }
    }
    request
}

/// A saved run with its task.
#[derive(Clone)]
pub struct StoredTask {
    pub run: RunId,
    pub note: TaskNote,
    /// `false` if the task was closed or stopped, and the run went on without it.
    pub is_open: bool,
}

impl StoredTask {
    pub fn of(run: &RunId) -> Option<StoredTask> {
        let note = progress_storage::task_of(run).filter(|_| browser::is_stored(run))?;
        Some(StoredTask { run: run.clone(), note, is_open: progress_storage::open_task(run).is_some() })
    }

    pub fn is_demonstration(&self) -> bool {
        run_note(&self.run, DEMONSTRATION_KEY).is_some()
    }

    fn script(&self) -> Option<Script> {
        Script::parse(&run_note(&self.run, SCRIPT_KEY)?).ok()
    }

    fn previous_run(&self) -> Option<RunId> {
        RunId::new(&run_note(&self.run, PREVIOUS_RUN_KEY)?)
    }

    /// Returns the request that resumes the task, in a new history entry if `push` is set. Returns `None` for
    /// a custom task, whose script only its URL names.
    pub fn resume(self, push: bool) -> Option<OpenRequest> {
        if let TaskNote::OwnLesson(..) | TaskNote::Challenge(None) | TaskNote::Solution(None, _) = self.note {
            return None;
        }
        Some(script_loading::request_after_fetch(Box::new(move || {
            let stored = self.clone();
            Box::pin(async move {
                let request = beside_branches(stored.load().await?.ok_or_else(Vec::new)?);
                let task = request.options.script.as_ref().and_then(|start| start.task.as_ref());
                let url = task.map_or(UrlChange::Keep, Task::url);
                let request = request.with_url(url);
                Ok(if push { request } else { request.in_current_entry() })
            })
        })))
    }

    async fn load(&self) -> Result<Option<OpenRequest>, Problems> {
        Ok(match &self.note {
            TaskNote::Lesson(mark) => Some(self.replay(ScriptStart {
                is_resumed: true,
                ..script_loading::fetch_lesson(mark.clone(), None).await?
            })),
            TaskNote::Challenge(Some(card)) | TaskNote::Solution(Some(card), _) => {
                self.resume_challenge(&script_loading::fetch_challenge(card).await?)
            }
            TaskNote::Questions(..) => {
                question_generation::resume(QuestionCode::load().await?, self, None).await
            }
            _ => self.resume_rules(),
        })
    }

    fn replay(&self, start: ScriptStart) -> OpenRequest {
        start.into_request().replacing(Some(self.run.clone()))
    }

    /// Returns the request that resumes an attempt at a challenge or its solution, or `None` if the stored
    /// task is another one.
    pub fn resume_challenge(&self, loaded: &Rc<LoadedChallenge>) -> Option<OpenRequest> {
        match self.note {
            TaskNote::Challenge(card) if card == loaded.card => {
                let mut request = challenge_start(loaded.clone(), None).into_request();
                // An attempt that was closed went on as an ordinary run.
                if let (RunSource::New(setup), true) = (&request.source, self.is_open) {
                    request.source = RunSource::Continue(self.run.clone(), setup.clone());
                    return Some(request);
                }
                Some(request.replacing(Some(self.run.clone())))
            }
            TaskNote::Solution(card, solution_step) if card == loaded.card => {
                let (script, solution_step) = match self.script() {
                    // A replay has only one step, its end.
                    Some(replay) => (replay, 1),
                    None => (loaded.challenge.script.clone(), solution_step),
                };
                let start = script_loading::solution_start(loaded.clone(), script, self.previous_run());
                Some(self.replay(ScriptStart { solution_step, ..start }))
            }
            _ => None,
        }
    }

    /// Returns the request that resumes *Write the rules* or a run that is watched from there, or `None` if
    /// the stored task is another one.
    pub fn resume_rules(&self) -> Option<OpenRequest> {
        match self.note {
            TaskNote::Rules => Some(self.replay(script_loading::rules_start())),
            TaskNote::RulesRun => {
                let script = self.script()?;
                let violation = match Breach::expected_by(&script) {
                    Breach::Violated(invariant) => Some(invariant),
                    Breach::NoLeader => None,
                };
                let at = browser::run_header(&WebStorage::local().ok()?, &self.run)
                    .map_or(Micros::ZERO, |header| header.place.at);
                let start = script_loading::rules_run_start(script, violation, self.previous_run());
                // A run from the exercise has a card instead of the script panel, which names its wrong lines.
                let previous_task = start.previous_run.as_ref().and_then(progress_storage::task_of);
                let shows_panel = !matches!(previous_task, Some(TaskNote::Rules));
                Some(self.replay(ScriptStart { at, autoplay: at == Micros::ZERO, shows_panel, ..start }))
            }
            _ => None,
        }
    }
}
