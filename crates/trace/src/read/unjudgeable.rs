//! Detects tests that cannot be judged, because they have no reply or an essential RPC is not understood.

use crate::infer_rpcs::rpc_and_field_names::{RpcKind, rpc_kind};
use crate::infer_rpcs::rpc_kinds::is_stateless_rpc;
use crate::model::{EventKind, Request, Test, Unread};
use raftglass_raft::{Body, EntryId, Index, Message, Term};
use std::collections::BTreeMap;

/// Returns the reason why `test` cannot be checked against Figure 2, if any. `unknown` maps each RPC that
/// could not be parsed to its field names, and `ambiguous` holds the sorted names of possible pre-votes.
pub(crate) fn unjudgeable_reason(
    test: &Test,
    unknown: &BTreeMap<String, Vec<String>>,
    ambiguous: &[String],
) -> Option<Unread> {
    let (mut votes, mut appends, mut entries) = (0, 0, 0);
    let mut unparsed_calls: BTreeMap<&String, usize> = BTreeMap::new();
    let (mut is_answered, mut had_empty_log, mut names_entry) = (false, false, false);
    let has_later_term = test.messages().any(|(.., message)| message.term > Term::ZERO);
    for (_, call) in test.calls().filter(|(_, call)| call.handled().is_some()) {
        is_answered = true;
        match &call.request {
            Request::Message(Message { from, to, .. }) if from == to => {}
            // Later on, such a request is merely out of date. Without a number, it may be a call to oneself whose
            // arguments are empty, including the sender.
            Request::Message(Message { body: Body::RequestVote { .. }, term: Term(0), .. })
                if votes + appends == 0
                    && (call.number.is_some() || call.is_accepted() || !has_later_term) =>
            {
                return Some(Unread::TermZero);
            }
            Request::Message(Message { term: Term(0), .. }) => {}
            Request::Message(Message { body: Body::RequestVote { last_log }, .. }) => {
                votes += 1;
                had_empty_log |= *last_log == EntryId::default();
            }
            Request::Message(_) => {
                appends += 1;
                names_entry |= call.prev_log().is_some_and(|prev| prev.index > Index::ZERO);
                entries += usize::from(call.has_entries());
            }
            // If the receiver is unknown, the fields are not necessarily the problem.
            Request::Other { to: Some(_), name, .. } if !is_stateless_rpc(name) => {
                *unparsed_calls.entry(name).or_default() += 1;
            }
            _ => {}
        }
    }
    if !is_answered {
        return Some(Unread::NoAnswer);
    }
    let unanswered = test.calls().filter(|(_, call)| call.delivered_after.is_some());
    entries += unanswered.filter(|(_, call)| call.last_entry() != call.prev_log()).count();
    // Logs grew although no request carried entries, so the entries were not recognized.
    if had_empty_log && names_entry && entries == 0 && unparsed_calls.is_empty() && shows_entry(test) {
        return Some(Unread::NoEntries);
    }
    let fields = |name: &String| unknown.get(name).cloned().unwrap_or_default();
    // A minority of unparsed calls is tolerated, unless no parsed AppendEntries carries entries.
    let is_essential =
        |(name, unparsed): &(&String, usize)| match rpc_kind(name, fields(name).iter().map(String::as_str)) {
            _ if ambiguous.binary_search(name).is_ok() => true,
            Some(RpcKind::Vote) => votes < *unparsed,
            Some(RpcKind::Append) => appends < *unparsed || entries == 0,
            None => votes == 0 || appends == 0,
            _ => false,
        };
    // Prefer to report a Raft RPC: an unrelated one may look essential only because a Raft RPC was not
    // parsed.
    let is_unknown = |name: &String| rpc_kind(name, fields(name).iter().map(String::as_str)).is_none();
    let (name, _) =
        unparsed_calls.into_iter().filter(is_essential).min_by_key(|(name, _)| is_unknown(name))?;
    Some(Unread::Rpc { name: name.clone(), fields: fields(name) })
}

/// Returns whether anything but a rejected `prevLogIndex`, which may be off by one, shows that a log has an entry.
fn shows_entry(test: &Test) -> bool {
    let in_requests = test.messages().any(|(_, call, message)| match &message.body {
        Body::RequestVote { last_log } => last_log.index > Index::ZERO,
        Body::AppendEntries { prev_log, leader_commit, .. } => {
            *leader_commit > Index::ZERO || (prev_log.index > Index::ZERO && call.is_accepted())
        }
        _ => false,
    });
    in_requests || test.events.iter().any(|event| matches!(event.what, EventKind::Apply { .. }))
}
