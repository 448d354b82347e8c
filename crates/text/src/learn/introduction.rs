//! The introduction shown on a first visit: one text for each step from the first election to the second.

use crate::Label;
use raftglass_raft::{ServerId, ServerSet, Term};

/// A step of the introduction for first-time visitors, with the servers involved in it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Moment {
    /// No server has been a candidate yet.
    NoLeader,
    /// This server's election timer has expired, and its vote requests for this term are in flight.
    Election(ServerId, Term),
    /// This server has won the election with the votes of these servers.
    Leader(ServerId, ServerSet),
    /// All followers have had contact with this leader, so it can accept the introduction's command,
    /// `set x 5`.
    Ready(ServerId),
    /// This leader's AppendEntries with the client's command are in flight.
    Copies(ServerId),
    /// This leader has committed the command, which these servers have on disk. The leader crashes next.
    Committed(ServerId, ServerSet),
    /// This leader has crashed, and no new one is elected yet.
    Crashed(ServerId),
    /// This server is the new leader, and its log still has the committed command.
    Kept(ServerId),
}

impl Moment {
    pub const STEPS: usize = 8;

    /// Returns the number of this step of the first-visit introduction, from 1 to [`Moment::STEPS`].
    pub fn step(self) -> usize {
        match self {
            Moment::NoLeader => 1,
            Moment::Election(..) => 2,
            Moment::Leader(..) => 3,
            Moment::Ready(_) => 4,
            Moment::Copies(_) => 5,
            Moment::Committed(..) => 6,
            Moment::Crashed(_) => 7,
            Moment::Kept(_) => Moment::STEPS,
        }
    }

    /// Returns the narration for this step of the first-visit introduction.
    pub fn text(self) -> String {
        match self {
            Moment::NoLeader => t!(
                "Five servers, and no leader yet. The arc around each server is its timer. Which one runs out first?"
            )
            .to_string(),
            Moment::Election(server, term) => t!(
                "{server}'s timer ran out first, so it is a candidate. It starts a round of voting, term {term}, and asks the others to vote for it.",
                server,
                term
            ),
            Moment::Leader(server, _) => t!(
                "A majority voted for {server}, so {server} is the leader. Its messages, the heartbeats, restart its followers' timers.",
                server
            ),
            Moment::Ready(server) => {
                t!("A client wants to store x=5. It sends the command to the leader, {server}.", server)
            }
            Moment::Copies(server) => {
                t!("{server} adds x=5 to its log, after the empty entry (no-op) that began its term. It sends a copy to each follower.", server)
            }
            Moment::Committed(leader, _) => t!(
                "A majority has x=5 on disk, so it is committed: {leader}'s box is filled in. {leader} crashes next. Is x=5 lost?",
                leader
            ),
            Moment::Crashed(server) => {
                t!("{server} has crashed. Its heartbeats stop, and the others' timers run out.", server)
            }
            Moment::Kept(server) => t!(
                "x=5 is not lost: {server} leads now and has it. A server only votes for a candidate whose log is as up-to-date as its own, and a majority has x=5.",
                server
            ),
        }
    }

    /// Returns the label of the button that advances the first-visit introduction to its next step.
    pub fn next(self) -> Label {
        match self {
            Moment::Ready(_) => crate::stage::SEND_A_COMMAND,
            Moment::Kept(_) => label!("Try it yourself"),
            _ => NEXT,
        }
    }
}

/// Returns the status of the client's command in the first-visit introduction: not sent yet, sent to a
/// server, or stored.
pub fn client(sent_to: Option<ServerId>, answered: bool) -> String {
    match sent_to {
        None => t!("not sent yet").to_string(),
        Some(_) if answered => t!("stored").to_string(),
        Some(server) => t!("sent to {server}", server),
    }
}

pub fn progress(step: usize, all: usize) -> String {
    t!("{step} of {all}", step, all)
}

pub const PITCH: Label =
    label!("How do servers agree, even when some crash? Watch a real Raft cluster, live in this page.");
pub const INTRODUCTION: Label = label!("Introduction");
pub const NEXT: Label = label!("Next");
pub const BACK: Label = label!("Back");
/// The answer “Yes” to the introduction's question whether a committed command is lost in a crash.
pub const LOST: Label = label!("Yes");
pub const NOT_LOST: Label = label!("No");
pub const RIGHT: Label = label!("You are right.");
pub const WRONG: Label = label!("You said it is lost.");
pub const CLIENT: Label = label!("Client");
pub const SKIP: Label = label!("Skip");
pub const AGAIN: Label = label!("Show the introduction again");
