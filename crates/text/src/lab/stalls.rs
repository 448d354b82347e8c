//! Describes a connected majority that makes no progress.

use super::shorten;
use crate::common::servers::server_list;
use crate::common::units::{seconds, truncated};
use raftglass_lab::schedules::{Stall, Straggler, Wait};

/// Maximum number of characters shown of a request or a reply.
const MAX_JSON_CHARS: usize = 240;

/// Describes a stall as the failure of a test.
pub(super) fn stall(stall: &Stall) -> String {
    let (waiting, time) = (server_list(stall.waiting), seconds(stall.duration.0));
    match stall.leader {
        _ if stall.is_storm => {
            t!("a connected majority sent thousands of requests in one second, without progress").to_owned()
        }
        None => t!("a connected majority elected no leader in {time}", time),
        Some(_) => {
            t!("a majority was connected for {time}, but {waiting} applied no new command", time, waiting)
        }
    }
}

/// Describes a follower that learns of a commit only from a new command.
pub(super) fn straggler(Straggler { server, leader, duration, .. }: Straggler) -> String {
    t!(
        "without a new command, {server} did not apply in {time} what its leader {leader} had applied",
        server,
        time = seconds(duration.0),
        leader
    )
}

/// Describes an observation about a stall.
pub(super) fn wait(wait: &Wait) -> Option<String> {
    Some(match wait {
        Wait::NoTimer(server) => {
            t!("{server} has no timer running. A timer runs out only once, and null stops it.", server)
        }
        Wait::LeaderChanges(count) => t!("{count} leaders followed each other", count),
        Wait::NeverSent(from, to, command) => {
            t!("{from} never sends {to} the command {command}", from, to, command)
        }
        Wait::Silent(from, term, to) => {
            t!("{from} is in term {term}, and sends {to} no more requests", from, term, to)
        }
        Wait::Repeated { from, to, rpc, args, reply } => t!(
            "{from} keeps sending {to} {rpc}. The last one: {args}; its reply: {reply}",
            from,
            to,
            rpc = shorten(rpc),
            args = truncated(args, MAX_JSON_CHARS),
            reply = truncated(reply.as_deref().unwrap_or("null"), MAX_JSON_CHARS)
        ),
        _ => return None,
    })
}
