//! Sends the user's commands and reads, through a client that retries or directly to a server.

use super::OpenRun;
use crate::page::app::tools::RunEvent;
use crate::page::common::tool_response::Response;
use crate::page::stage::last_command::{CommandError, LastCommand};
use raftglass_node::kv;
use raftglass_raft::ServerId;
use raftglass_script::script;
use raftglass_sim::{Action, Origin, Outcome};
use raftglass_view::common::views;
use raftglass_view::stage::quick_actions::next_client;
use raftglass_view::stage::service::DEFAULT_KEY;
use web_sys::HtmlInputElement;

impl OpenRun {
    /// Parses a client command that the user typed, and sends it.
    pub(super) fn propose(&mut self, input: &str) {
        let text = script::command(input);
        let command = text.to_string();
        self.last_command = match text.parse::<kv::Proposal>() {
            // Text that does not start like a client command may be a script line.
            Err(error @ kv::ParseError::UnknownVerb { .. }) => match self.notify(RunEvent::Typed(input)) {
                Response::Handled => {
                    self.clear_command_field(input);
                    LastCommand::Nothing
                }
                // The line stays, so that it can be corrected.
                Response::LineFailed => LastCommand::Nothing,
                _ => LastCommand::Failed(CommandError::Parse(error)),
            },
            Err(error) => LastCommand::Failed(CommandError::Parse(error)),
            Ok(proposal) => {
                // The conditions of a task refer to proposals, and a command may have a serial number of its own.
                let is_direct =
                    self.scene().is_some() || self.task_kind().is_some() || proposal.tag.is_some();
                // A host page may be waiting for a proposal, too.
                let leader = views::newest_leader(self.world()).filter(|_| is_direct || self.is_embedded);
                match self.target.or(leader.map(|(leader, _)| leader)) {
                    Some(server) => self.send(&text, Action::Propose { server, command }),
                    None if is_direct => LastCommand::Failed(CommandError::NoLeader(command)),
                    None => self.send(&text, Action::AskAny { client: next_client(self.world()), command }),
                }
            }
        };
    }

    /// Empties the command field if it still has `line`, so that *Send a command* does not repeat that.
    fn clear_command_field(&self, line: &str) {
        if let Some(field) = self.command_field.cast::<HtmlInputElement>()
            && field.value().trim() == line
        {
            field.set_value("");
        }
    }

    /// Reads the shown key on `server`, or else on the selected target server or through a client.
    pub(super) fn read(&mut self, server: Option<ServerId>) {
        let key = self.tools_status().shown_key.unwrap_or(DEFAULT_KEY).to_owned();
        let command = format!("get {key}");
        let action = match server.or(self.target) {
            Some(server) => Action::Read { server, key },
            None => Action::AskRead { client: next_client(self.world()), key },
        };
        self.last_command = self.send(&command, action);
    }

    fn send(&mut self, command: &str, action: Action) -> LastCommand {
        if self.notify(RunEvent::BeforeActions(std::slice::from_ref(&action))) == Response::Handled {
            return LastCommand::Nothing;
        }
        match self.try_act(action) {
            Ok(Outcome::Proposed { request, .. }) => LastCommand::Sent(Origin::Proposal(request)),
            Ok(Outcome::Reading { read }) => LastCommand::Sent(Origin::Read(read)),
            Ok(Outcome::Asked { tag }) => LastCommand::Sent(Origin::Client(tag)),
            Ok(_) => LastCommand::Nothing,
            Err(refused) => LastCommand::Failed(CommandError::Refused(command.to_owned(), refused)),
        }
    }
}
