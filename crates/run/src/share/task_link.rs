//! Links to a custom lesson, figure or challenge, without any progress in it.
//!
//! Such a link holds a run that has not begun, the directive `//: task NAME`, and the attached script.

use super::attached_script::{attach, script_in_text};
use super::directives::DIRECTIVE_PREFIX;
use super::link::{pack, unpack};
use super::link_repair::after_run_prefix;
use super::serialize::to_plain_link_text;
use super::shared_run::SharedRun;
use raftglass_script::script::Script;
use raftglass_sim::Record;

const TASK_KEYWORD: &str = "task ";

/// A custom lesson, figure or challenge in a link.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SharedTask {
    /// The name of the script's file without its extension, which is part of a result code.
    pub name: String,
    /// All lines, with the answers and any solution.
    pub script: Script,
}

impl SharedTask {
    /// Creates a task with the name that result codes treat as none.
    #[must_use]
    pub fn unnamed(script: &Script) -> SharedTask {
        SharedTask { name: "lesson".to_owned(), script: script.clone() }
    }

    /// Returns the name with the extension of a script.
    #[must_use]
    pub fn file_name(&self) -> String {
        format!("{}.raft", self.name)
    }

    /// Encodes the task as a URL fragment, without the leading `#`.
    #[must_use]
    pub fn to_fragment(&self) -> String {
        let run = to_plain_link_text(&SharedRun::of(Record::new(self.script.setup(), Vec::new())));
        let name = self.name.replace(char::is_control, " ");
        let mut text = format!("{run}{DIRECTIVE_PREFIX}{TASK_KEYWORD}{name}\n");
        attach(&mut text, &self.script.to_string());
        pack(&text)
    }

    /// Decodes the task in a URL or a fragment. Returns `None` for a link to a run, and for an invalid link.
    #[must_use]
    pub fn from_fragment(fragment: &str) -> Option<SharedTask> {
        let text = unpack(&after_run_prefix(fragment)?).ok()?;
        let name =
            text.lines().find_map(|line| line.strip_prefix(DIRECTIVE_PREFIX)?.strip_prefix(TASK_KEYWORD))?;
        Some(SharedTask { name: name.to_owned(), script: script_in_text(&text)? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::share::{from_fragment, to_fragment_with};

    fn task(name: &str, text: &str) -> SharedTask {
        SharedTask { name: name.to_owned(), script: Script::parse(text).expect("a script") }
    }

    #[test]
    fn a_task_round_trips_with_its_name() {
        let long = format!("> {}", "Longer than a run's script may be. ".repeat(4_000));
        for text in
            ["// 第 3 周\nraftglass servers=3\nelect S1\n\n? Who?\n+ S1", "hide ring", long.trim_end()]
        {
            let task = task("第 3 周 (2)", text);
            let link = format!("https://example.org/#{}.", task.to_fragment());
            assert_eq!(SharedTask::from_fragment(&link).as_ref(), Some(&task));
            assert_eq!(from_fragment(&link).expect("a link").expect("a run").actions(), 0);
        }
    }

    #[test]
    fn a_link_to_a_run_is_no_task() {
        let script = task("", "//: task a\n> Look.").script;
        let link = to_fragment_with(&SharedRun::of(Record::new(script.setup(), Vec::new())), Some(&script));
        assert_eq!(SharedTask::from_fragment(&link), None);
    }
}
