//! Decides how the script in the page's URL opens: on a visit, after a reload, and after *Back* or *Forward*.
//!
//! A task resumes at its position. Any other stored run is reopened, unless its script has changed. In that case
//! the new run takes its place, and it is kept only if the user has answered or acted in it.

use super::attempt_key;
use super::learning::SuspendedAttempt;
use super::lesson_bookmark::Bookmark;
use super::mode::{Resume, has_single_run};
use super::own_work::has_own_work;
use super::platform::Platform;
use super::resumption::StoredTask;
use super::score::Score;
pub use super::script_origin::{file_name, is_outdated};
use super::script_origin::{has_user_actions, was_edited};
use super::script_start::{Launch, LoadedChallenge, Placement, ScriptStart, Task};
use super::task::TaskNote;
use raftglass_embed::{Options, PagePart, ScriptSource};
use raftglass_practice::student_result::name_of_file;
use raftglass_run::RunId;
use raftglass_script::script::{Challenge, Script};
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_text::learn::lessons::Lesson;
use std::cell::RefCell;
use std::rc::Rc;

/// The start of a dropped file's URL, before its name.
pub const DROPPED_PREFIX: &str = "dropped:/";

/// Returns the name of the dropped file that the page's URL names, if any.
pub fn dropped_file(options: &Options) -> Option<&str> {
    match options.script.as_ref()? {
        ScriptSource::Url(url) => url.strip_prefix(DROPPED_PREFIX),
        ScriptSource::Text(_) => None,
    }
}

/// The state that outlives a run, until the page is left.
#[derive(Default)]
pub struct Visit {
    /// The script that the URL has named last.
    pub(super) url_script: RefCell<Option<Rc<Script>>>,
    /// The options that start that script at its beginning.
    pub(super) url_start: RefCell<Option<ScriptStart>>,
    /// The last score of the open attempt that was sent to the host page.
    pub(super) reported_score: RefCell<Option<Score>>,
    pub(super) suspended_attempt: RefCell<Option<SuspendedAttempt>>,
    /// A warning about the URL's script, until its run has opened.
    pub warning: RefCell<Option<String>>,
}

impl Visit {
    /// Forgets the script of the previous URL.
    pub fn leave_url(&self) {
        self.url_script.take();
        self.url_start.take();
        self.warning.take();
    }
}

/// The script that a URL names.
pub struct UrlScript<'a> {
    pub script: Script,
    /// The URL of the script's file; empty for an inline script.
    pub url: &'a str,
}

impl UrlScript<'_> {
    /// Resumes `stored` if that is this script's task, and otherwise starts the script. A lesson starts at
    /// `position`, if there is one.
    pub fn launch(
        self,
        platform: &impl Platform,
        options: &Options,
        stored: Option<&StoredTask>,
        position: Option<TaskNote>,
    ) -> Launch {
        let visit = platform.visit();
        visit.url_script.replace(Some(Rc::new(self.script.clone())));
        let mut start = self.start(options);
        visit.url_start.replace(Some(start.clone()));
        // Without `persist`, the stored run may belong to any script that the tab has shown.
        let attempt = stored.filter(|stored| options.persist.is_some() || was_edited(platform, &stored.run));
        if let Some(attempt) = attempt
            && matches!(start.task, Some(Task::CustomLesson(_)))
            && attempt_key::has_changed(platform, attempt, &start.script)
        {
            start.has_changed_key = true;
            return if options.persist.is_some() { attempt.replay(start) } else { start.into() };
        }
        // An author who reloads an edited script sees it from its beginning. A course's students keep their place.
        let stored = stored.filter(|stored| options.persist.is_some() || !is_outdated(platform, &stored.run));
        if let Some(Task::Challenge(loaded)) = &start.task {
            return stored.and_then(|stored| stored.resume_challenge(loaded)).unwrap_or_else(|| start.into());
        }
        let stored = stored.filter(|stored| stored.is_open || start.mode(options).resume == Resume::Always);
        let resumed = stored.filter(|stored| resume_at(&mut start, &stored.note));
        if let Some(position) = position {
            resume_at(&mut start, &position);
        }
        start.replacing(resumed.map(|stored| stored.run.clone()))
    }

    fn start(self, options: &Options) -> ScriptStart {
        let UrlScript { script, url } = self;
        if let Some(challenge) = Challenge::with_optional_goals(&script) {
            return ScriptStart::of_challenge(
                Rc::new(LoadedChallenge { challenge, card: ChallengeCard::at(url) }),
                None,
            );
        }
        let at = options.at.unwrap_or_default();
        let autoplay = !options.paused;
        if let Some(lesson) = Lesson::at(url) {
            return ScriptStart {
                at,
                autoplay,
                ..ScriptStart::of_task(script, Task::Lesson(Bookmark::at(lesson, 0)), None)
            };
        }
        let start = ScriptStart::authored(Rc::new(script), name_of_file(url), at, options);
        ScriptStart { autoplay, shows_panel: options.panels.is_none(), ..start }
    }
}

/// Makes a lesson start at `position`. Returns `false` if that belongs to another task.
fn resume_at(start: &mut ScriptStart, position: &TaskNote) -> bool {
    match (&mut start.task, position) {
        (Some(Task::Lesson(first)), TaskNote::Lesson(mark)) if first.lesson == mark.lesson => {
            first.clone_from(mark)
        }
        (Some(Task::CustomLesson(custom)), TaskNote::OwnLesson(step, answers)) => {
            custom.resume_at = Some((*step, answers.clone()));
        }
        _ => return false,
    }
    start.is_resumed = true;
    true
}

/// The fate of the page's stored run if the URL's script does not resume in it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoredRun {
    /// It opens instead of the script.
    Reopen,
    /// The script starts in a new run. On a page with a single run, that replaces the stored one.
    Leave,
    /// The script starts in a new run. The stored one has the user's answers or actions, and is kept.
    Keep,
    /// The script has changed, and the run is deleted unless it has branches.
    Discard,
}

impl Launch {
    /// Decides about the page's stored `run`. Returns `None` if the task resumes in it. `owns_url` is `false` in an
    /// iframe or a saved page.
    pub fn fate_of(
        &self,
        platform: &impl Platform,
        run: &RunId,
        options: &Options,
        owns_url: bool,
    ) -> Option<StoredRun> {
        // An attempt at a challenge that was closed starts again, where any other task is replayed.
        let restarts_challenge = matches!(self.run, Placement::Replace(_))
            && matches!(platform.task_of(run), Some(TaskNote::Challenge(_)));
        if restarts_challenge && has_own_work(platform, run) {
            return Some(StoredRun::Keep);
        }
        if self.run != Placement::New {
            return None;
        }
        let resume = self.start.mode(options).resume;
        let open_task = platform.open_task(run);
        if has_single_run(options) {
            if resume == Resume::Cluster && platform.task_of(run).is_none() && is_outdated(platform, run) {
                return Some(if has_user_actions(platform, run) {
                    StoredRun::Keep
                } else {
                    StoredRun::Leave
                });
            }
            // An iframe's URL does not change when the user goes on to another task, which then resumes by itself.
            if !owns_url && open_task.is_some() && !options.hide.has(PagePart::Exits) {
                return Some(StoredRun::Reopen);
            }
            if resume == Resume::Always && platform.task_of(run).is_some() && has_own_work(platform, run) {
                return Some(StoredRun::Keep);
            }
        } else if was_edited(platform, run) {
            // Any reload replays a lesson, and keeps only the actions in its branches.
            let is_replayed = matches!(open_task, Some(TaskNote::OwnLesson(..)));
            let has_answers = platform.task_of(run).is_some_and(|task| task.answers() > 0);
            let is_kept = has_answers || !is_replayed && has_user_actions(platform, run);
            return Some(if is_kept { StoredRun::Keep } else { StoredRun::Discard });
        }
        // The tab may also show a run of another script, which the user has opened from the list.
        Some(if resume == Resume::Always { StoredRun::Leave } else { StoredRun::Reopen })
    }
}
