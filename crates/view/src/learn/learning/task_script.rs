//! The whole script of the open lesson or challenge, for sharing it.

use super::{Learning, OpenTask};
use crate::learn::player::Player;
use crate::learn::script_start::LoadedChallenge;
use crate::learn::visit::dropped_file;
use raftglass_practice::student_result::name_of_file;
use raftglass_script::script::{Line, Script};

/// A lesson or challenge. Unlike the script that plays, that of a challenge includes its goals and solution.
pub struct TaskScript {
    pub script: Script,
    pub title: Option<String>,
    /// The name of a built-in task, or that of the file without its extension.
    pub name: Option<String>,
}

impl Learning {
    /// Returns the challenge that is open, or whose solution is.
    fn loaded_challenge(&self) -> Option<&LoadedChallenge> {
        match &self.task {
            Some(OpenTask::Challenge(challenge)) => Some(&challenge.view.loaded),
            _ => Some(self.player.as_ref()?.solution_of()?),
        }
    }

    /// Returns all lines of the open challenge, or else of the script that plays.
    pub fn lines(&self) -> Option<&[Line]> {
        match self.loaded_challenge() {
            Some(loaded) => Some(&loaded.challenge.script.lines),
            None => Some(self.player.as_ref()?.script_player.lines()),
        }
    }

    /// Returns the lesson or challenge that the run comes from, if any.
    pub fn task_script(&self) -> Option<TaskScript> {
        let challenge = self.loaded_challenge();
        if challenge.is_none() && self.task.is_some() {
            return None;
        }
        let script = challenge.map(|loaded| loaded.challenge.script.clone()).or_else(|| self.script());
        let script = script.filter(Script::is_for_readers)?;
        let lesson = self.player.as_ref().and_then(Player::lesson).map(|lesson| (lesson.title, lesson.name));
        let (title, name) = match lesson.or_else(|| challenge?.card.map(|card| (card.title, card.name))) {
            Some((title, name)) => (Some(title.to_string()), Some(name.to_owned())),
            None => {
                let name = dropped_file(&self.options).and_then(name_of_file).map(str::to_owned);
                (script.title().map(str::to_owned).or_else(|| name.clone()), name)
            }
        };
        Some(TaskScript { script, title, name })
    }
}
