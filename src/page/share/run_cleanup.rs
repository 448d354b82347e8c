//! Deletes the saved runs that hold nothing of the user's.

use crate::page::common::browser::task_runs::Browser;
use crate::page::common::browser::{self, WebStorage, run_header};
use raftglass_run::{Header, RunId, StoredRun, has_branches, run_names, stored_runs_where};
use raftglass_view::learn::own_work::has_own_work;
use raftglass_view::learn::platform::RunNotes as _;
use raftglass_view::learn::task::TaskNote;
use wasm_bindgen_futures::spawn_local;

/// Maximum number of task runs without the user's work that are kept besides the open run, for *Back*.
const MAX_TASK_RUNS: usize = 20;
/// Maximum total size of those runs, in characters: 5 % of the storage that browsers grant.
const MAX_TASK_CHARACTERS: usize = 250_000;

/// Returns whether a run without branches can be deleted without asking: an unanswered exam question of an earlier
/// release, or, if `untouched` is set, a cluster without any actions. A run without a last-used time is kept: it was
/// stored by an earlier version, or is a shared run that the user has saved.
pub(super) fn is_disposable(run: &RunId, header: Option<&Header>, untouched: bool) -> bool {
    let is_untouched =
        |header: &Header| header.actions == 0 && header.incarnations.iter().all(|starts| *starts == 1);
    let untouched =
        || untouched && run.is_generated() && !run.is_of_script() && header.is_some_and(is_untouched);
    let is_question =
        || matches!(Browser.open_task(run), Some(TaskNote::Questions(series, _)) if series.answered() == 0);
    !run.is_of_task() && browser::last_used(run).is_some() && (is_question() || untouched())
}

/// Returns those of the task runs `unused` that exceed the limits, which keep the most recently used ones.
fn surplus_task_runs(storage: &WebStorage, unused: &[RunId], open: &RunId) -> Vec<RunId> {
    let runs = stored_runs_where(storage, &|run| unused.contains(run));
    let (mut kept, mut characters) = (0, 0);
    let used = |run: &StoredRun| browser::last_used(&run.id).unwrap_or_default();
    let mut runs: Vec<(f64, StoredRun)> = runs.into_iter().map(|run| (used(&run), run)).collect();
    let mut surplus = Vec::new();
    while let Some(newest) = (0..runs.len()).max_by(|one, other| runs[*one].0.total_cmp(&runs[*other].0)) {
        let (_, run) = runs.swap_remove(newest);
        // The open task may return to the one before it, such as a solution to the attempt.
        let is_needed = kept == 0 && open.is_of_task();
        if is_needed || kept < MAX_TASK_RUNS && characters + run.characters <= MAX_TASK_CHARACTERS {
            (kept, characters) = (kept + 1, characters + run.characters);
        } else {
            surplus.push(run.id);
        }
    }
    surplus
}

/// Deletes the oldest task runs without the user's work, and the other runs without any actions, unless they are
/// open or have branches.
pub fn delete_disposable(open: &RunId) {
    let Ok(storage) = WebStorage::local() else { return };
    // The end of a script links back to the previous run, so keep untouched runs then.
    let untouched = !open.is_of_script();
    let (mut unused, mut disposable) = (Vec::new(), Vec::new());
    for run in run_names(&storage) {
        if run == *open || has_branches(&storage, &run) {
            continue;
        }
        if run.is_of_task() {
            if !has_own_work(&Browser, &run) {
                unused.push(run);
            }
        } else if is_disposable(&run, run_header(&storage, &run).as_ref(), untouched) {
            disposable.push(run);
        }
    }
    if !unused.is_empty() {
        disposable.append(&mut surplus_task_runs(&storage, &unused, open));
    }
    for run in disposable {
        spawn_local(browser::discard_run(run));
    }
}
