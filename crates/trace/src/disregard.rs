//! Requests for votes that servers disregard while they hear from a leader: they neither vote nor move to the later term, so that a server
//! which was cut off does not disturb the cluster (§6).

use super::event::{EventKind, Reply, Request, Test};
use raftglass_raft::{Body, Message, ServerId, Term};
use std::collections::BTreeMap;

/// What a server has shown last.
#[derive(Clone, Copy)]
struct LastContact {
    term: Term,
    /// When the leader of that term has sent it something, or it has itself as the leader.
    heard: Option<u64>,
    leads: bool,
}

/// Whether this explains all refusals of followers, or of leaders, that stay in an older term: each has come sooner after a message of the
/// leader than any request that has brought a server into a later term.
pub(super) fn disregards_candidates(test: &Test, leaders: bool) -> bool {
    let mut servers: BTreeMap<ServerId, LastContact> = BTreeMap::new();
    let (mut longest, mut shortest) = (None, u64::MAX);
    for (time, happened) in in_order(test) {
        let (message, reply) = match happened {
            Happened::Stops(server) => {
                servers.entry(server).and_modify(|shown| (shown.heard, shown.leads) = (None, false));
                continue;
            }
            Happened::Sent(message) => {
                let leads = matches!(message.body, Body::AppendEntries { .. });
                let shown = LastContact { term: message.term, heard: leads.then_some(time), leads };
                if servers.get(&message.from).is_none_or(|before| before.term <= message.term) {
                    servers.insert(message.from, shown);
                }
                continue;
            }
            Happened::Answered(message, reply) => (message, reply),
        };
        let asks = matches!(message.body, Body::RequestVote { .. });
        let said = if reply.agreed { reply.term.max(message.term) } else { reply.term };
        let before = servers.get(&message.to).copied();
        if let Some(before) =
            before.filter(|before| asks && before.leads == leaders && before.term < message.term)
        {
            let since = before.heard.map(|heard| time - heard);
            match since {
                Some(since) if said < message.term => longest = longest.max(Some(since)),
                None if said < message.term => return false,
                since => shortest = shortest.min(since.unwrap_or(u64::MAX)),
            }
        }
        if !asks && said == message.term {
            servers.insert(message.to, LastContact { term: said, heard: Some(time), leads: false });
        } else if before.is_none_or(|before| before.term < said) {
            servers.insert(message.to, LastContact { term: said, heard: None, leads: false });
        }
        // Whether it hears of this is not known.
        if said > message.term {
            servers.remove(&message.from);
        }
    }
    longest.is_none_or(|longest| longest < shortest)
}

enum Happened<'a> {
    Stops(ServerId),
    Sent(&'a Message),
    Answered(&'a Message, Reply),
}

fn in_order(test: &Test) -> Vec<(u64, Happened<'_>)> {
    let mut all = Vec::new();
    for event in &test.events {
        match &event.what {
            EventKind::Start(server) | EventKind::Crash(server) => {
                all.push((event.time, Happened::Stops(*server)))
            }
            EventKind::Call(call) => {
                let Request::Message(message) = &call.request else { continue };
                all.push((call.sent, Happened::Sent(message)));
                all.extend(call.handled().map(|(end, reply)| (end, Happened::Answered(message, reply))));
            }
            _ => {}
        }
    }
    all.sort_by_key(|(time, _)| *time);
    all
}
