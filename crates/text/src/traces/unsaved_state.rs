//! Describes a step that depends on state that the server has not saved.

use super::Locator;
use crate::Numbering;
use raftglass_raft::{ServerId, Term};
use raftglass_trace::DependentStep;

/// Describes the step, and the state that is missing.
pub(super) fn step(numbering: Numbering, server: ServerId, term: Term, step: DependentStep) -> String {
    match step {
        DependentStep::Reply(asked_by) => {
            t!(
                "{server} replies to {asked_by} while in term {term}, but has not saved that term.",
                server,
                asked_by,
                term
            )
        }
        DependentStep::Vote(asked_by) => {
            t!(
                "{server} votes for {asked_by} in term {term}, but has not saved that vote.",
                server,
                asked_by,
                term
            )
        }
        DependentStep::VoteRequest => t!(
            "{server} asks for votes in term {term}, but has not saved that term with its own vote.",
            server,
            term
        ),
        DependentStep::Accept(index) => t!(
            "{server} accepts entry {index}, but its saved log lacks that entry.",
            server,
            index = numbering.index(index)
        ),
        DependentStep::Apply(index) => {
            t!(
                "{server} applies index {index}, but has not saved that entry, and neither has a majority.",
                server,
                index
            )
        }
        DependentStep::Commit(index) => t!(
            "{server} tells its followers that entry {index} is committed, but has not saved it, and neither has a majority.",
            server,
            index = numbering.index(index)
        ),
    }
}

/// Points to the server's last save or start, in `line`.
pub(super) fn last_save(line: usize, is_in_handler: bool, locator: Locator) -> String {
    if is_in_handler {
        t!(
            "It saved during this request, {place}, but without the change. Check that it makes the change, and saves after it.",
            place = locator.place(line)
        )
    } else if let Some(moment) = locator.time_of(line) {
        t!(
            "Its saved state is still the one that it had at {moment}. Check that it saves after every change.",
            moment
        )
    } else {
        t!("Its saved state is still that of line {line}. Check that it saves after every change.", line)
    }
}
