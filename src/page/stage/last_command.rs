//! The status line of the command field: the last command or read, and its result.

use crate::page::common::cached_view_models::CommandStatus;
use raftglass_node::kv::ParseError;
use raftglass_run::Refused;
use raftglass_sim::{Origin, World};
use raftglass_text::{self as text, CommandState};
use raftglass_view::common::command_status::{journey_status, request_status};
use raftglass_view::common::views;

/// The last client command that the user entered, and its result.
pub enum LastCommand {
    Nothing,
    /// The command was not proposed. The error is formatted when it is shown, since the language may change.
    Failed(CommandError),
    Sent(Origin),
}

pub enum CommandError {
    Parse(ParseError),
    NoLeader(String),
    Refused(String, Refused),
}

impl LastCommand {
    /// Returns the status line for the command, or `None` if there is nothing to show.
    pub fn status(&self, world: &World) -> Option<CommandStatus> {
        let (state, message) = match self {
            LastCommand::Nothing => return None,
            LastCommand::Failed(CommandError::NoLeader(_)) if views::newest_leader(world).is_some() => {
                return None;
            }
            LastCommand::Failed(CommandError::NoLeader(command)) => text::no_leader(command),
            LastCommand::Failed(CommandError::Parse(error)) => text::no_command(error),
            LastCommand::Failed(CommandError::Refused(command, Refused::Action(error))) => {
                text::not_taken(command, error)
            }
            LastCommand::Failed(CommandError::Refused(_, refused)) => {
                (CommandState::Failed, self::refusal_message(refused))
            }
            LastCommand::Sent(Origin::Proposal(id)) => {
                request_status(world, world.requests().iter().rev().find(|request| request.id == *id)?)
            }
            LastCommand::Sent(Origin::Read(id)) => {
                text::read_status(world.reads().iter().find(|read| read.id == *id)?)
            }
            LastCommand::Sent(Origin::Client(tag)) => {
                journey_status(world, world.journeys().find(|journey| journey.tag == *tag)?)
            }
        };
        Some(CommandStatus { state, message: message.into() })
    }
}

/// Returns the user-facing message for a rejected action.
pub fn refusal_message(refused: &Refused) -> String {
    match refused {
        Refused::Action(error) => text::refused(error),
        Refused::StorageFull => text::STILL_FULL.to_string(),
    }
}
