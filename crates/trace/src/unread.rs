//! Finds the tests of which nothing can be said, because no answer is in them or an RPC is not understood.

use super::event::{Request, Test, Unread};
use super::facts::is_beside;
use super::names::{Kind, kind};
use raftglass_raft::{Body, EntryId, Index, Message, Term};
use std::collections::BTreeMap;

/// Why nothing can be said of a test, if so; by the fields of the RPCs that are not understood.
pub(super) fn unread(test: &Test, unknown: &BTreeMap<String, Vec<String>>) -> Option<Unread> {
    let (mut votes, mut heard, mut entries) = (0, 0, 0);
    let mut others: BTreeMap<&String, usize> = BTreeMap::new();
    let (mut is_answered, mut is_new, mut grows) = (false, false, false);
    for (_, call) in test.calls().filter(|(_, call)| call.handled().is_some()) {
        is_answered = true;
        match &call.request {
            Request::Message(Message { body: Body::RequestVote { .. }, term: Term(0), .. }) => {
                return Some(Unread::TermZero);
            }
            Request::Message(Message { body: Body::RequestVote { last_log }, .. }) => {
                votes += 1;
                is_new |= *last_log == EntryId::default();
            }
            Request::Message(Message { body, .. }) => {
                heard += 1;
                grows |= matches!(body, Body::AppendEntries { prev_log, .. } if prev_log.index > Index::ZERO);
                entries +=
                    usize::from(matches!(body, Body::AppendEntries { entries, .. } if !entries.is_empty()));
            }
            // Where it is not known who was asked, the fields may be clear.
            Request::Other { to: Some(_), name, .. } if !is_beside(name) => {
                *others.entry(name).or_default() += 1;
            }
            _ => {}
        }
    }
    if !is_answered {
        return Some(Unread::NoAnswer);
    }
    // Logs were empty, and now they are not.
    if is_new && grows && entries == 0 && others.is_empty() {
        return Some(Unread::Rpc { name: "AppendEntries".to_owned(), fields: Vec::new() });
    }
    let fields = |name: &String| unknown.get(name).cloned().unwrap_or_default();
    // Few that say something else than usual can be left out, but not all that bring entries.
    let is_missing =
        |(name, unread): &(&String, usize)| match kind(name, fields(name).iter().map(String::as_str)) {
            Some(Kind::Vote) => votes < *unread,
            Some(Kind::Append) => heard < *unread || entries == 0,
            None => votes == 0 || heard == 0,
            _ => false,
        };
    // What is none of Raft's may be missed only because of another one.
    let is_unknown = |name: &String| kind(name, fields(name).iter().map(String::as_str)).is_none();
    let (name, _) = others.into_iter().filter(is_missing).min_by_key(|(name, _)| is_unknown(name))?;
    Some(Unread::Rpc { name: name.clone(), fields: fields(name) })
}
