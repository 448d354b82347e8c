//! Infers the traced implementation's conventions: its names for RPCs and fields, its indexes and its clock.

pub(crate) mod call_fields;
pub(crate) mod clock;
pub(crate) mod fields;
pub(crate) mod index_base;
pub(crate) mod line_kind;
pub(crate) mod missing_senders;
pub(crate) mod reply_indexes;
pub(crate) mod rpc_and_field_names;
pub(crate) mod rpc_kinds;
pub(crate) mod survey;
pub(crate) mod time_units;
