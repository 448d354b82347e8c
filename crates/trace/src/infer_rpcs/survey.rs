//! Samples the calls of all RPCs, for inferring the meaning of their fields.

use super::call_fields::{
    args_of, flattened_fields, is_pre_vote, is_response, kind_of_args, loss_of, reply_of,
};
use super::fields::roles::FieldNames;
use super::fields::samples::{Cell, RpcSamples};
use super::line_kind::set_field;
use super::rpc_and_field_names::{RpcKind, kind_by_name};
use crate::file_formats::json::Json;
use std::collections::BTreeMap;

/// Raw field values of each RPC's calls, from which the meaning of the fields is inferred.
#[derive(Default)]
pub(crate) struct Survey {
    pub(crate) rpcs: BTreeMap<String, RpcSamples>,
    /// Whether a name or a flag marks some call as a pre-vote.
    pub(crate) has_pre_votes: bool,
}

impl Survey {
    /// Adds the call in `object` to the samples, unless it has no arguments or is a pre-vote or a reply.
    /// Samples with different values of `test` are never compared.
    pub(crate) fn add_call(&mut self, object: &Json<'_>, test: usize) {
        let Some(rpc) = object.get("rpc").and_then(Json::as_str) else { return };
        let (args, reply) = (flattened_fields(args_of(object)), flattened_fields(reply_of(object)));
        let (named, is_flagged) = (kind_by_name(rpc), is_pre_vote(&args));
        self.has_pre_votes |= is_flagged || named == Some(RpcKind::Stateless);
        if !args.is_empty() && !is_flagged && !is_response(rpc, &args) {
            let at = object.field("at").map_or(Cell::Missing, |at| Cell::of(&at.value, at.raw));
            let calls = self.rpcs.entry(rpc.to_owned()).or_default();
            let has_sender = set_field(object, "from").is_some();
            calls.lacks_sender |= !has_sender && loss_of(object).is_none();
            calls.has_sender |= has_sender && loss_of(object).is_none();
            if named.is_none()
                && let Some(kind) = kind_of_args(&args)
                && !calls.kinds.contains(&kind)
            {
                calls.kinds.push(kind);
            }
            calls.add(at, test, &args, &reply);
        }
    }
}

/// Returns whether the log starts at index 0: some call has a null or absent index, and some call has index 0
/// with a positive term.
pub(crate) fn counts_from_zero(names: &FieldNames, calls: &RpcSamples) -> bool {
    let column =
        |name: &Option<String>| calls.args.names.iter().position(|known| Some(known) == name.as_ref());
    let Some((index, term)) = column(&names.args.index).zip(column(&names.args.log_term)) else {
        return false;
    };
    let is_first = |(index, term): (Cell, Cell)| index == Cell::Number(0) && term.number() > Some(0);
    calls.args.column(index).any(|cell| cell == Cell::Missing)
        && calls.args.column(index).zip(calls.args.column(term)).any(is_first)
}
