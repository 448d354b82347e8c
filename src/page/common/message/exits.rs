//! The messages that close the host's task or open another run, which an embedded page disables with
//! `hide=exits`. Buttons and the palette omit them, and the app ignores them.

use super::imports::ImportMsg;
use super::learn::TaskMsg;
use super::panels::{QuestionMsg, RulesMsg, ScriptMsg};
use super::tools::ShareMsg;
use super::{Dialog, Msg, ToolMsg};
use crate::page::common::dom::url::shows_exits;
use raftglass_view::common::keys::Command;

/// Returns whether `msg` leads away from the open task although the host page has hidden the exits.
pub fn is_disabled(msg: &Msg) -> bool {
    is_exit(msg) && !shows_exits()
}

fn is_exit(msg: &Msg) -> bool {
    match msg {
        Msg::Dialog(Some(Dialog::NewRun | Dialog::Learn | Dialog::Share | Dialog::Embed | Dialog::Debug))
        | Msg::Key(Command::NewRun)
        | Msg::WriteRaft(true) => true,
        // A task opens runs itself, for its next question or its solution.
        Msg::Open(request) => request.options.starts_introduction,
        Msg::Import(msg) => !matches!(**msg, ImportMsg::HashChange | ImportMsg::Notice(_)),
        Msg::Tool(msg) => matches!(
            **msg,
            ToolMsg::Learn(_)
                | ToolMsg::Share(ShareMsg::Download)
                | ToolMsg::Task(TaskMsg::Close | TaskMsg::Stop)
                | ToolMsg::Script(ScriptMsg::Edit | ScriptMsg::EditRecord | ScriptMsg::Run { .. })
                | ToolMsg::Rules(RulesMsg::Watch | RulesMsg::Question(QuestionMsg::Watch(_)))
        ),
        _ => false,
    }
}
