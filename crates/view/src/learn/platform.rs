//! The storage, clock and options that tasks need. The page implements them with the browser, and tests in memory.

use super::progress::Progress;
use super::task::TaskNote;
use super::visit::Visit;
use raftglass_embed::Options;
use raftglass_node::store::Storage;
use raftglass_run::RunId;
use std::rc::Rc;
use std::sync::Arc;

/// The metadata key under which a run's task is stored.
const TASK_KEY: &str = "task";
/// The suffix that marks a stored task as closed. The task is kept for its title in the list of runs.
pub const CLOSED_SUFFIX: &str = " over";

/// The preference keys under which earlier releases stored each run's lesson, question or challenge, as
/// space-separated `RUN=TASK` pairs. They are read but never written.
const LEGACY_KEYS: [&str; 3] = ["lesson-runs", "practice-runs", "challenge-runs"];

/// The metadata of stored runs.
pub trait RunNotes {
    /// Returns a value of a run's metadata, or `None` if it or the run is not stored.
    fn note(&self, run: &RunId, key: &str) -> Option<String>;

    /// Stores a value of a run's metadata if the run is stored, and reports a failure to the user.
    fn set_note(&self, run: &RunId, key: &str, value: &str);

    fn preference(&self, name: &str) -> Option<Arc<str>>;

    /// Returns the text of the task that is stored with a run, if any.
    fn stored_task(&self, run: &RunId) -> Option<String> {
        self.note(run, TASK_KEY).or_else(|| {
            let prefix = format!("{run}=");
            let find = |key| {
                Some(self.preference(key)?.split(' ').find_map(|pair| pair.strip_prefix(&prefix))?.into())
            };
            LEGACY_KEYS.into_iter().find_map(find)
        })
    }

    /// Marks the task that is stored with a run as closed, so that opening the run does not resume it.
    fn close_task(&self, run: &RunId) {
        if let Some(task) = self.stored_task(run).filter(|task| !task.ends_with(CLOSED_SUFFIX)) {
            self.set_note(run, TASK_KEY, &format!("{task}{CLOSED_SUFFIX}"));
        }
    }

    fn save_task(&self, run: &RunId, task: &TaskNote) {
        self.set_note(run, TASK_KEY, &task.to_string());
    }

    /// Returns the task that is stored with a run, or `None` if there is none or it is closed.
    fn open_task(&self, run: &RunId) -> Option<TaskNote> {
        TaskNote::read(&self.stored_task(run).filter(|text| !text.ends_with(CLOSED_SUFFIX))?)
    }

    /// Returns the task that is stored with a run, closed or not.
    fn task_of(&self, run: &RunId) -> Option<TaskNote> {
        TaskNote::read(self.stored_task(run)?.trim_end_matches(CLOSED_SUFFIX))
    }
}

/// The environment of a page.
pub trait Platform: RunNotes {
    type Storage: Storage;

    /// Returns the storage that holds a run, or `None` if the run is not stored.
    fn storage_of(&self, run: &RunId) -> Option<Self::Storage>;

    fn progress(&self) -> Progress;

    fn update_progress(&self, change: impl FnOnce(&mut Progress));

    /// Stores a part of the progress that [`RunNotes::preference`] reads, and reports a failure to the user.
    fn set_preference(&self, name: &str, value: &str);

    /// Returns `false` in a figure, a SCORM package, or a page that was saved with a task.
    fn is_full_page(&self) -> bool;

    /// Records that the student has worked in `run`, so that a saved page resumes it.
    fn remember_attempt(&self, run: &RunId);

    /// Returns a monotonic real time in milliseconds.
    fn now_ms(&self) -> f64;

    fn options(&self) -> Options;

    fn prefers_reduced_motion(&self) -> bool;

    fn visit(&self) -> Rc<Visit>;
}
