//! The messages that close the host's task or open another run. They are disabled in a figure or saved page with a task, and
//! by `hide=exits`. Buttons and the palette omit them, and the app ignores them.

use super::imports::ImportMsg;
use super::learn::TaskMsg;
use super::open_request::OpenRequest;
use super::panels::{QuestionMsg, RulesMsg, ScriptMsg};
use super::tools::ShareMsg;
use super::{Dialog, LessonsMsg, Msg, PanelsMsg, ToolMsg};
use crate::page::common::dom::url::{options, saved_task, shows_exits};
use raftglass_embed::{RULES, ScriptSource};
use raftglass_view::common::keys::Command;
use std::cell::{Cell, RefCell};

thread_local! {
    /// The request that starts the task of a figure again; `None` unless the host page has set a task.
    static FIGURE_TASK: RefCell<Option<OpenRequest>> = const { RefCell::new(None) };
    /// Whether `FIGURE_TASK` is set. Reading that would add its code to the first download.
    static HAS_FIGURE_TASK: Cell<bool> = const { Cell::new(false) };
}

/// Sets or removes the task of a figure or saved page. `restart` opens it at its start. Does nothing in the full page.
pub fn set_figure_task(restart: Option<OpenRequest>) {
    let restart = restart.filter(|_| options().embed || saved_task().is_some());
    HAS_FIGURE_TASK.set(restart.is_some());
    FIGURE_TASK.set(restart);
}

/// Returns the request that opens the figure's task at its start.
pub fn figure_task() -> Option<OpenRequest> {
    FIGURE_TASK.with_borrow(Option::clone)
}

/// Returns whether the user may close the open task or open another run.
pub fn can_leave() -> bool {
    !HAS_FIGURE_TASK.get() && shows_exits()
}

/// Returns whether files can be dropped, pasted and picked. A saved page takes them for grading.
pub fn accepts_files() -> bool {
    can_leave() || saved_task().is_some() && shows_exits()
}

/// Returns whether cards offer *Start again*. A host page that hides the exits, such as a SCORM package,
/// decides that itself. The rules have no start: their choices are stored apart from the run.
pub fn can_start_again() -> bool {
    HAS_FIGURE_TASK.get() && shows_exits() && !has_rules()
}

fn has_rules() -> bool {
    matches!(options().script, Some(ScriptSource::Url(url)) if url == RULES)
}

/// Returns whether `msg` leads away from a task that the user may not leave.
pub fn is_disabled(msg: &Msg) -> bool {
    match msg {
        // These keep the task, so only `hide=exits` disables them.
        Msg::Dialog(Some(Dialog::Share | Dialog::Embed)) => !shows_exits(),
        Msg::Dialog(Some(Dialog::NewRun | Dialog::Learn | Dialog::Debug))
        | Msg::Key(Command::NewRun)
        | Msg::WriteRaft(true) => !can_leave(),
        // A task opens runs itself, for its next question or its solution.
        Msg::Open(request) => request.options.starts_introduction && !can_leave(),
        Msg::Import(msg) => {
            !matches!(**msg, ImportMsg::HashChange | ImportMsg::Notice(_)) && !accepts_files()
        }
        Msg::Tool(msg) => match &**msg {
            ToolMsg::Stage(_) => false,
            ToolMsg::Lessons(msg) => {
                matches!(msg, LessonsMsg::Learn(_) | LessonsMsg::Task(TaskMsg::Close | TaskMsg::Stop))
                    && !can_leave()
            }
            ToolMsg::Panels(msg) => match msg {
                PanelsMsg::Share(ShareMsg::Download) => !shows_exits(),
                // Watching a run is a part of *Write the rules*, but leaves any other task.
                PanelsMsg::Rules(RulesMsg::Watch | RulesMsg::Question(QuestionMsg::Watch(_))) => {
                    !(can_leave() || shows_exits() && has_rules())
                }
                PanelsMsg::Exam(_)
                | PanelsMsg::Script(ScriptMsg::Edit | ScriptMsg::EditRecord | ScriptMsg::Run { .. }) => {
                    !can_leave()
                }
                _ => false,
            },
        },
        _ => false,
    }
}
