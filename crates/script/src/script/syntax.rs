//! The types of a script, and how each is parsed and printed.

pub(super) mod action;
pub(super) mod button;
pub(super) mod comparison;
pub(super) mod condition;
pub(super) mod condition_syntax;
pub(super) mod entries;
pub(super) mod keyword;
pub(super) mod line_error;
pub(super) mod lines;
pub(super) mod message;
pub(super) mod parser_expectations;
pub(super) mod quote;
pub(super) mod reader;
pub(super) mod record_format;
pub(super) mod setting_value;
pub(super) mod setup;
pub(super) mod step;
pub(super) mod subject;
