//! Decides which RPC of the paper each RPC of a trace is, from its name, its fields and the other RPCs.

use super::fields::infer_field_names;
use super::fields::roles::FieldNames;
use super::fields::samples::{Cell, RpcSamples};
use super::rpc_and_field_names::{
    RpcKind, field_meaning, is_response_rpc, kind_by_args, kind_by_keyword, kind_by_name, mentions,
    name_matches, rpc_kind,
};
use crate::model::{Call, Event, EventKind, FieldMeaning, Request};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The interpretation of all calls with one RPC name.
#[derive(Clone)]
pub(crate) enum Rpc {
    /// One RPC of the paper, with these field names.
    Known(Rc<FieldNames>),
    /// Several RPCs of the paper. Only calls with the paper's field names are understood.
    Mixed,
    /// A RequestVote or a pre-vote.
    Ambiguous,
}

/// Interprets the sampled `rpcs`, and omits those whose fields cannot be mapped to the paper's.
/// `has_pre_votes` is whether a name or a flag marks some calls as pre-votes.
pub(crate) fn identify(
    rpcs: &mut BTreeMap<String, RpcSamples>,
    has_pre_votes: bool,
) -> BTreeMap<String, Rpc> {
    let mut identified = BTreeMap::new();
    let (mut votes, mut led_terms) = (Vec::new(), BTreeSet::new());
    for (name, calls) in rpcs {
        let named = kind_by_name(name);
        let args: Vec<&str> = calls.args.names.iter().map(String::as_str).collect();
        let by_args = kind_by_args(&args);
        let by_keyword =
            calls.args.names.iter().chain(&calls.replies.names).find_map(|name| kind_by_keyword(name));
        if calls.kinds.len() > 1 {
            identified.insert(name.clone(), Rpc::Mixed);
            votes.extend(calls.kinds.contains(&RpcKind::Vote).then_some((name, &*calls, true)));
            continue;
        }
        let Some(kind) = named.or(by_args).or(by_keyword) else { continue };
        let mut names = infer_field_names(kind, calls);
        if names.is_none() && calls.has_sender && std::mem::take(&mut calls.lacks_sender) {
            // The lines that name their sender may identify the senders of the others.
            names = infer_field_names(kind, calls);
        }
        let has_log = names.as_ref().is_some_and(|names| names.args.index.is_some());
        let is_named = named.or(by_keyword) == Some(kind);
        match kind {
            RpcKind::Vote if has_log || by_args == Some(kind) => votes.push((name, &*calls, is_named)),
            RpcKind::Append => led_terms.extend(terms(calls)),
            _ => {}
        }
        let Some(names) = names else { continue };
        if is_named || !may_select_kind(calls, &names) {
            identified.insert(name.clone(), Rpc::Known(Rc::new(names)));
        } else if kind == RpcKind::Vote {
            identified.insert(name.clone(), Rpc::Ambiguous);
        }
    }
    for (name, calls, is_named) in &votes {
        let is_vote = match votes.len() {
            // A trace without an elected leader may consist of pre-votes alone.
            1 => *is_named || has_pre_votes || terms(calls).any(|term| led_terms.contains(&term)),
            _ => name.rsplit(['.', '/']).next().is_some_and(|name| name_matches(name, "requestvote")),
        };
        if !is_vote {
            identified.insert((*name).clone(), Rpc::Ambiguous);
        }
    }
    identified
}

/// Returns the term of each request.
fn terms(calls: &RpcSamples) -> impl Iterator<Item = Cell> {
    let column = calls.args.names.iter().position(|name| field_meaning(name) == Some(FieldMeaning::Term));
    column.into_iter().flat_map(|column| calls.args.column(column))
}

/// Returns whether an additional argument varies and may select the kind of call, as an unfamiliar pre-vote flag
/// would.
fn may_select_kind(calls: &RpcSamples, names: &FieldNames) -> bool {
    calls.args.names.iter().take(calls.args.columns()).enumerate().any(|(column, name)| {
        let may_be_flag = names.kind == Some(RpcKind::Vote) && field_meaning(name).is_none();
        (may_be_flag || mentions(name, &["type", "kind"]))
            && !name_matches(name, "to")
            && !names.args.values().any(|known| known.starts_with(name))
            && !calls.args.is_constant(column)
    })
}

/// Returns whether the RPC of this name is assumed to leave the state of Figure 2 unchanged, as a pre-vote
/// does.
pub(crate) fn is_stateless_rpc(name: &str) -> bool {
    rpc_kind(name, [].into_iter()) == Some(RpcKind::Stateless)
}

/// Returns whether `call` is not in Figure 2, and so may acknowledge an earlier request.
pub(crate) fn may_acknowledge(call: &Call) -> bool {
    matches!(&call.request, Request::Other { name, .. } if !is_stateless_rpc(name))
}

/// Returns whether `event` is a delivered call that could not be parsed and may have changed the receiver's
/// Raft state (Figure 2).
pub(crate) fn is_unparsed_call(event: &Event) -> bool {
    let EventKind::Call(call) = &event.what else { return false };
    let Request::Other { name, .. } = &call.request else { return false };
    !is_stateless_rpc(name)
        && (call.handled().is_some() || call.delivered_after.is_some() && !is_response_rpc(name))
}
