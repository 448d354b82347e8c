//! The level of the tools that the run needs, and the messages that wait for it.

use super::OpenRun;
use crate::page::app::lazy::{self, Level, Loaded};
use crate::page::common::browser::PageSession;
use crate::page::common::browser::task_runs::Browser;
use crate::page::common::message::learn::LearnMsg;
use crate::page::common::message::{LessonsMsg, Msg, StageMsg, ToolMsg};
use raftglass_node::kv;
use raftglass_script::script;
use raftglass_sim::Setup;
use raftglass_view::common::keys::Command;
use raftglass_view::learn::platform::RunNotes as _;
use raftglass_view::learn::script_start::ScriptStart;
use std::mem;
use std::rc::Rc;

/// Returns whether a task is stored with the run, or whether it has the long timeouts of an abandoned one.
pub(super) fn may_have_task(session: &PageSession) -> bool {
    session.run().and_then(|run| Browser.stored_task(run)).is_some()
        || session.world().dials().election_timeout.min >= Setup::MAX_DURATION
}

impl OpenRun {
    pub fn needed_level(&self) -> Level {
        let of_screen = if self.shows_panels() || self.tools_status().needs_panels {
            Level::Panels
        } else if self.may_have_task {
            Level::Lessons
        } else {
            Level::Stage
        };
        self.deferred.iter().map(|msg| self.level_of_message(msg)).fold(of_screen, Level::max)
    }

    /// Returns whether a message is for tools that are not loaded.
    pub fn must_defer(&self, msg: &Msg) -> bool {
        self.level_of_message(msg) > self.level
    }

    pub fn has_deferred(&self) -> bool {
        !self.deferred.is_empty()
    }

    fn level_of_message(&self, msg: &Msg) -> Level {
        match msg {
            Msg::Tool(msg) => match **msg {
                // The host page's calls have their own queue, and a drag is over when the tools arrive.
                ToolMsg::Lessons(LessonsMsg::Host(_)) | ToolMsg::Stage(StageMsg::Gesture(_)) => {
                    Level::Nothing
                }
                // The lessons handle it, but the question that it opens needs the panels' code and styles.
                ToolMsg::Lessons(LessonsMsg::Learn(LearnMsg::Practise(_))) => Level::Panels,
                ToolMsg::Stage(_) => Level::Stage,
                ToolMsg::Lessons(_) => Level::Lessons,
                ToolMsg::Panels(_) => Level::Panels,
            },
            Msg::Key(Command::Present | Command::TimeOut | Command::CrashOrRestart | Command::Reload)
            | Msg::Key(Command::Drop | Command::Hold | Command::Duplicate) => Level::Stage,
            Msg::Key(Command::Undo | Command::Redo | Command::Back | Command::PreviousEvent)
            | Msg::Key(Command::PreviousMark | Command::NextMark) => Level::Stage,
            Msg::StepToNarration | Msg::Key(Command::Step) => Level::Stage,
            Msg::Key(Command::PreviousDecision | Command::NextDecision) => Level::Panels,
            // While no tools can be loaded, a typing error is still reported.
            Msg::Propose(input) if self.tools.is_some() && may_be_script_line(input) => Level::Panels,
            _ => Level::Nothing,
        }
    }

    /// Adds the tools that have been loaded since the last call, starts the `requested` script, and repeats the
    /// messages that have waited.
    pub fn extend_tools(&mut self, requested: Option<Rc<ScriptStart>>) {
        let Loaded { level, stage: Some(stage), lessons, panels, .. } = lazy::loaded() else { return };
        let before = mem::replace(&mut self.level, level);
        if before == level {
            return;
        }
        let (tools, source_script) = (self.tools.take(), self.source_script.take_if(|_| lessons.is_some()));
        self.tools = self.with_context(|context, _| {
            let mut tools = tools.unwrap_or_else(|| (stage.create_tools)(context));
            if let Some(lessons) = lessons.filter(|_| before < Level::Lessons) {
                tools = (lessons.extend)(tools, context, source_script, requested)?;
            }
            match panels {
                Some(panels) => (panels.extend)(tools, context),
                None => Some(tools),
            }
        });
        self.narration.get_or_insert_with(stage.create_narration);
        self.docks_changed = true;
        self.refresh_now();
        self.deferred.drain(..).for_each(|msg| self.on.emit(msg));
    }
}

fn may_be_script_line(input: &str) -> bool {
    matches!(script::command(input).parse::<kv::Proposal>(), Err(kv::ParseError::UnknownVerb { .. }))
}
