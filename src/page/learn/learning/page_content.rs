//! Describes the open task for *Save as a web page*.

use super::{Learning, OpenTask, TaskScript};
use crate::page::common::dom::single_file::PageContent;
use crate::page::common::message::open_request::UrlChange;
use crate::page::common::message::script_start::Task;

/// The name of a script without one. Result codes leave it out.
const UNNAMED: &str = "lesson";

impl Learning {
    /// Returns the content of a page that opens this task at its beginning, or `None` if no task is open.
    pub fn page_content(&self) -> Option<PageContent> {
        self.kind().filter(|_| self.is_task_run)?;
        let task = match &self.task {
            Some(OpenTask::Challenge(challenge)) => Task::Challenge(challenge.view.loaded.clone()),
            Some(OpenTask::Rules) => Task::Rules,
            Some(OpenTask::Question(_)) | None => self.player.as_ref()?.start.task.clone()?,
        };
        let custom_name = match (task.url(), &task) {
            (UrlChange::Push(Some(query)), _) => return Some(PageContent::Query(query)),
            (_, Task::CustomLesson(custom)) => custom.file.as_deref().map(str::to_owned),
            _ => None,
        };
        let TaskScript { script, name, .. } = self.task_script()?;
        Some(PageContent::Script {
            name: custom_name.or(name).unwrap_or_else(|| UNNAMED.to_owned()),
            text: script.to_string(),
        })
    }
}
