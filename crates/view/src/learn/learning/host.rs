//! The task's part of the embedding API: its events, and `reset`.

use super::{Learning, OpenTask};
use crate::learn::host_events::{HostEvent, ResultEvent};
use crate::learn::script_start::ScriptStart;
use std::borrow::Cow;

impl Learning {
    /// Returns the task's result, or `None` until there is a score.
    pub fn result(&self) -> Option<ResultEvent> {
        let (kind, name, marks) = match &self.task {
            Some(OpenTask::Challenge(challenge)) => {
                let name = challenge.view.loaded.card.map(|card| card.name.into());
                ("challenge", name, challenge.view.score.clone()?)
            }
            Some(OpenTask::Question(question)) => {
                let name = Some(question.filter.to_string()).filter(|name| !name.is_empty());
                ("practice", name.map(Cow::Owned), self.question_score.clone()?)
            }
            Some(OpenTask::Rules) | None => {
                let player = self.player.as_ref()?;
                ("lesson", player.lesson().map(|lesson| lesson.name.into()), player.score()?)
            }
        };
        Some(ResultEvent { kind, name, marks })
    }

    /// Emits the events that are new since the last call.
    pub fn report_to_host(&mut self, emit: &mut dyn FnMut(HostEvent)) {
        if let Some(player) = &mut self.player {
            self.expectations.report(&player.script_player, emit);
            if let Some(answer) = player.take_new_answer() {
                emit(HostEvent::Answer(answer));
            }
        }
        if let Some(result) = self.result()
            && self.visit.reported_score.replace(Some(result.marks.clone())).as_ref() != Some(&result.marks)
        {
            emit(HostEvent::Result(result));
        }
    }

    /// Returns the script that the host's `reset()` starts, or `None` for an empty cluster.
    pub fn reset_start(&self) -> Option<ScriptStart> {
        if let Some(loaded) = self.loaded_figure() {
            return Some(ScriptStart::of_challenge(loaded, None));
        }
        match &self.player {
            Some(player) => Some(player.start.restarted()),
            // The run was reopened without its script.
            None => self.visit.url_start.borrow().as_ref().map(ScriptStart::restarted),
        }
    }
}
