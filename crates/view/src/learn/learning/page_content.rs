//! Describes the open task for its link and its saved page, and for grading.

use super::{Learning, OpenTask, TaskScript};
use crate::learn::mode::{Look, has_questions};
use crate::learn::player::Player;
use crate::learn::script_start::Task;
use crate::share::grading::Assignment;
use crate::share::saved_page::PageContent;
use raftglass_practice::QuestionFilter;
use raftglass_practice::student_result::name_of_title;
use raftglass_script::script::Challenge;

/// The name of a script without one. Result codes leave it out.
const UNNAMED: &str = "lesson";

impl Learning {
    pub fn title(&self) -> Option<String> {
        let lesson =
            self.player.as_ref().and_then(|player| Some(player.mistake_of()?.lesson.title.to_string()));
        lesson.or_else(|| self.task_script()?.title)
    }

    /// Returns the open task for grading, or `None` if it gives no result codes.
    pub fn assignment(&self) -> Option<Assignment> {
        if let Some(OpenTask::Question(question)) = &self.task {
            let filter = question.filter;
            // A link or page passes a seed on only as a part of a question's full name.
            return Some(Assignment::Practice(Some(QuestionFilter {
                seed: filter.name().map(|name| name.seed),
                ..filter
            })));
        }
        let TaskScript { script, name, .. } = self.task_script()?;
        if !has_questions(&script) && Challenge::of(&script).is_none() {
            return None;
        }
        if let Some(lesson) = self.player.as_ref().and_then(Player::lesson) {
            return Some(Assignment::built_in(lesson.name, [script]));
        }
        let name = match self.player.as_ref().and_then(|player| player.start.task.as_ref()) {
            Some(Task::CustomLesson(custom)) => custom.file.as_deref(),
            _ => name.as_deref(),
        };
        Some(Assignment::of_own_script(name, script))
    }

    /// Returns the content of a page or link that opens this task at its beginning, or `None` if no task is open.
    pub fn page_content(&self) -> Option<PageContent> {
        let has_steps = |player: &Player| player.start.is_authored && player.mode.look >= Look::Steps;
        if self.is_closed || self.kind().is_none() && !self.player.as_ref().is_some_and(has_steps) {
            return None;
        }
        let task = match &self.task {
            Some(OpenTask::Challenge(challenge)) => Some(Task::Challenge(challenge.view.loaded.clone())),
            Some(OpenTask::Rules) => Some(Task::Rules),
            Some(OpenTask::Question(_)) | None => self.player.as_ref()?.start.task.clone(),
        };
        let custom_name = match (task.as_ref().and_then(Task::url_parameter), &task) {
            (Some(query), _) => return Some(PageContent::Query(query)),
            (_, Some(Task::CustomLesson(custom))) => custom.file.as_deref().map(str::to_owned),
            _ => None,
        };
        let TaskScript { script, name, .. } = self.task_script()?;
        Some(PageContent::Script {
            name: custom_name
                .or(name)
                .or_else(|| name_of_title(&script))
                .unwrap_or_else(|| UNNAMED.to_owned()),
            text: script.to_string(),
        })
    }
}
