//! Finds the fields that keep the calls of an RPC from being understood.

use super::roles::{FieldNames, roles};
use crate::file_formats::json::{Field, Json};
use crate::infer_rpcs::rpc_and_field_names::{RpcKind, field_meaning, name_matches};
use crate::model::{FieldForm, FieldMeaning, UnclearField};
use std::collections::BTreeMap;

/// Observations from the calls of one RPC that could not be parsed. For each field of Figure 2, by whether it
/// is in the reply and by its position, the value is the problem, or `None` if there is none.
#[derive(Default)]
pub(crate) struct FieldProblems(BTreeMap<(bool, usize), Option<UnclearField>>);

impl FieldProblems {
    /// Examines the arguments and, unless it was lost, the reply of a call. `names` are the RPC's inferred field
    /// names, and `has_sender` is whether the line names the sender outside of the arguments.
    pub(crate) fn add_call(
        &mut self,
        kind: RpcKind,
        names: Option<&FieldNames>,
        has_sender: bool,
        args: &[Field<'_>],
        reply: Option<&[Field<'_>]>,
    ) {
        let parts = [(false, roles(kind).0, Some(args)), (true, roles(kind).1, reply)];
        for (in_reply, roles, fields) in parts {
            let Some(fields) = fields else { continue };
            for (position, role) in roles.iter().enumerate() {
                let inferred = names
                    .and_then(|names| if in_reply { &names.reply } else { &names.args }.get(role).as_ref());
                let field = (fields.iter().find(|field| inferred.is_some_and(|name| *name == field.name)))
                    .or_else(|| fields.iter().find(|field| name_matches(&field.name, role.name)))
                    .or_else(|| fields.iter().find(|field| field_meaning(&field.name) == Some(role.meaning)));
                let form = role.form();
                let unclear = |name: &str, is_missing| {
                    Some(UnclearField { name: name.to_owned(), is_missing, in_reply, form })
                };
                let problem = self.0.entry((in_reply, position)).or_insert_with(|| unclear(role.name, true));
                let is_known =
                    field.is_some() || inferred.is_some() || has_sender && form == FieldForm::Server;
                match field.filter(|field| !has_form(&field.value, form, names)) {
                    Some(field) => *problem = unclear(&field.name, false),
                    // One call with the field suffices, because some serializers omit zeros.
                    None => _ = problem.take_if(|problem| problem.is_missing && is_known),
                }
            }
        }
    }

    /// Returns the unclear fields, in the order of Figure 2.
    pub(crate) fn finish(self) -> Vec<UnclearField> {
        self.0.into_values().flatten().collect()
    }
}

fn has_form(value: &Json<'_>, form: FieldForm, names: Option<&FieldNames>) -> bool {
    let is_term = |field: &Field<'_>| {
        let is_inferred = names.is_some_and(|names| names.entry_term.as_deref() == Some(&*field.name));
        let is_named =
            matches!(field_meaning(&field.name), Some(FieldMeaning::Term | FieldMeaning::EntryTerm));
        (is_inferred || is_named) && field.value.as_i64().is_some()
    };
    match (form, value) {
        (_, Json::Null) => true,
        (FieldForm::Number, _) => value.as_i64().is_some(),
        (FieldForm::Server, _) => matches!(value, Json::Number(_) | Json::Text(_)),
        (FieldForm::Boolean, _) => value.as_bool().is_some(),
        (FieldForm::Entries, Json::List(entries)) => {
            entries.iter().all(|entry| entry.fields().iter().any(is_term))
        }
        (FieldForm::Entries, _) => value.as_str() == Some("") || *value == Json::Object(Vec::new()),
    }
}
