//! Extracts the arguments and the reply of a call as flat lists of fields.

use super::index_base::number;
use super::line_kind::is_unset;
use super::rpc_and_field_names::{
    RpcKind, is_pre_vote_flag, is_response_rpc, kind_by_args, mentions, name_matches,
};
use crate::file_formats::json::{Field, Json, items};
use raftglass_raft::Term;
use std::borrow::Cow;

/// Returns the arguments of a call.
pub(crate) fn args_of<'o, 'a>(call: &'o Json<'a>) -> Option<&'o Json<'a>> {
    ["args", "request", "req"].iter().find_map(|name| call.get(name))
}

/// Returns the reply of a call.
pub(crate) fn reply_of<'o, 'a>(call: &'o Json<'a>) -> Option<&'o Json<'a>> {
    ["reply", "response", "resp"].iter().find_map(|name| call.get(name))
}

/// Returns the field `lost` of a call, unless its value means that nothing was lost.
pub(crate) fn loss_of<'o, 'a>(call: &'o Json<'a>) -> Option<&'o Json<'a>> {
    call.get("lost").filter(|lost| !is_unset(lost) && **lost != Json::Bool(false))
}

pub(crate) fn kind_of_args(args: &[Field<'_>]) -> Option<RpcKind> {
    kind_by_args(&args.iter().map(|field| &*field.name).collect::<Vec<_>>())
}

/// Returns whether the arguments have a pre-vote flag that is set. Some implementations use one RPC for votes
/// and pre-votes.
pub(crate) fn is_pre_vote(args: &[Field<'_>]) -> bool {
    args.iter().any(|field| field.value.as_bool() == Some(true) && is_pre_vote_flag(&field.name))
}

/// Returns whether the arguments have a pre-vote flag that is neither set nor unset.
pub(crate) fn may_be_pre_vote(args: &[Field<'_>]) -> bool {
    args.iter().any(|field| field.value.as_bool().is_none() && is_pre_vote_flag(&field.name))
}

/// Returns a message's term: 0 if it is omitted, and `None` if it is invalid or may be nested in one of `fields`.
pub(crate) fn message_term(term: Option<&Field<'_>>, fields: &[Field<'_>]) -> Option<Term> {
    let may_be_nested = term.is_none() && fields.iter().any(|field| !field.value.fields().is_empty());
    number(term).filter(|_| !may_be_nested)?.try_into().ok().map(Term)
}

/// Returns whether a request is the reply to an earlier one. A handler with such a name has the arguments of
/// Figure 2.
pub(crate) fn is_response(rpc: &str, args: &[Field<'_>]) -> bool {
    is_response_rpc(rpc)
        && (args.iter().any(|field| mentions(&field.name, &["success", "grant"]))
            || !args.iter().any(|field| mentions(&field.name, &["prev", "candidate", "included"])))
}

/// Returns the fields of an object, flattened by one level: `Index` inside `LastLog` also appears as
/// `LastLogIndex`. Entries written as tuples or inside wrappers become plain objects.
pub(crate) fn flattened_fields<'f, 'a>(object: Option<&'f Json<'a>>) -> Cow<'f, [Field<'a>]> {
    let own = object.map(Json::fields).unwrap_or_default();
    let has_tuples = |field: &Field<'_>| matches!(field.value.items().first(), Some(Json::List(_)));
    let has_wrappers = |field: &Field<'_>| field.value.items().first().and_then(unwrap_entry).is_some();
    if own.iter().all(|field| field.value.fields().is_empty() && !has_tuples(field) && !has_wrappers(field)) {
        return Cow::Borrowed(own);
    }
    let mut fields = Vec::new();
    for field in own {
        if has_tuples(field) {
            let items = items(field.raw).into_iter().map(|(item, raw)| match item {
                Json::List(_) => Json::Object(tuple(raw)),
                item => item,
            });
            fields.push(Field { value: Json::List(items.collect()), ..field.clone() });
            continue;
        }
        if has_wrappers(field) {
            let items = field.value.items().iter().map(|item| unwrap_entry(item).unwrap_or(item).clone());
            fields.push(Field { value: Json::List(items.collect()), ..field.clone() });
            continue;
        }
        if name_matches(&field.name, "entries")
            && let Some(entries) = zipped_entries(&field.value)
        {
            fields.push(Field { value: Json::List(entries), ..field.clone() });
            continue;
        }
        let mut inner = field.value.fields().iter();
        // Some implementations nest the list in an object, together with the index of its first entry.
        if name_matches(&field.name, "entries")
            && let Some(list) = inner.find(|inner| matches!(inner.value, Json::List(_)))
        {
            fields.push(Field { name: field.name.clone(), ..list.clone() });
            continue;
        }
        fields.push(field.clone());
        for inner in field.value.fields() {
            fields.push(Field { name: format!("{}{}", field.name, inner.name).into(), ..inner.clone() });
        }
    }
    Cow::Owned(fields)
}

/// Returns the entries in an object that holds a list of terms and a list of commands of the same length.
fn zipped_entries<'a>(lists: &Json<'a>) -> Option<Vec<Json<'a>>> {
    let is_terms = |field: &Field<'_>| field.name.to_ascii_lowercase().ends_with("terms");
    let (terms, commands) = match lists.fields() {
        [terms, commands] | [commands, terms] if is_terms(terms) && !is_terms(commands) => (terms, commands),
        _ => return None,
    };
    let column = |list: &Field<'a>, name: &'static str| {
        let field = |(value, raw)| Field { name: name.into(), value, raw };
        matches!(list.value, Json::List(_) | Json::Null)
            .then(|| items(list.raw).into_iter().map(field).collect::<Vec<_>>())
    };
    let (terms, commands) = (column(terms, "term")?, column(commands, "command")?);
    let entry = |(term, command)| Json::Object(vec![term, command]);
    (terms.len() == commands.len()).then(|| terms.into_iter().zip(commands).map(entry).collect())
}

/// Returns the entry inside a wrapper that only adds its type name, as some serializers write it. An object
/// with a numeric field is the entry itself, whatever its command contains.
fn unwrap_entry<'f, 'a>(wrapper: &'f Json<'a>) -> Option<&'f Json<'a>> {
    let values = || wrapper.fields().iter().map(|field| &field.value);
    let entry =
        values().find(|value| value.fields().iter().any(|field| name_matches(&field.name, "term")))?;
    values().all(|value| value.as_i64().is_none()).then_some(entry)
}

/// Parses a JSON array as a struct whose field names are the positions, from 0.
fn tuple(raw: &str) -> Vec<Field<'_>> {
    let fields = items(raw).into_iter().zip(0..);
    fields.map(|((value, raw), position)| Field { name: position.to_string().into(), value, raw }).collect()
}
