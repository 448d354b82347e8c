//! The status line below the command line: the last command and its result.

use crate::page::command_line::CommandStatus;
use raftglass_node::kv::ParseError;
use raftglass_run::Refused;
use raftglass_sim::{RequestId, World};
use raftglass_text::{self as text, CommandState};

pub enum LastCommand {
    Nothing,
    /// Its sentence is made when it is shown: the language may have changed by then.
    Not(CommandError),
    Request(RequestId),
}

pub enum CommandError {
    NoCommand(ParseError),
    NoLeader(String),
    Refused(String, Refused),
}

impl LastCommand {
    pub fn answer(&self, world: &World) -> Option<CommandStatus> {
        let (standing, sentence) = match self {
            LastCommand::Nothing => return None,
            LastCommand::Not(CommandError::NoLeader(command)) => text::no_leader(command),
            LastCommand::Not(CommandError::NoCommand(error)) => text::no_command(error),
            LastCommand::Not(CommandError::Refused(command, Refused::Action(error))) => {
                text::not_taken(command, error)
            }
            LastCommand::Not(CommandError::Refused(_, refused)) => {
                (CommandState::Failed, self::refused(refused))
            }
            LastCommand::Request(id) => {
                text::request(world.requests().iter().rev().find(|request| request.id == *id)?)
            }
        };
        Some(CommandStatus { standing, sentence: sentence.into() })
    }
}

pub fn refused(refused: &Refused) -> String {
    match refused {
        Refused::Action(error) => text::refused(error),
        Refused::StorageFull => text::STILL_FULL.to_string(),
    }
}
