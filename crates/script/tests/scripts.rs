//! Tests of whole scripts: syntax, documented examples and execution.

mod answered;
mod bare_terms;
mod buttons;
mod doc_examples;
mod execution;
mod keyword_case;
mod lesson_lines;
mod review;
mod roles;
mod syntax;

use raftglass_script::script::Script;

fn parse(text: &str) -> Script {
    Script::parse(text).unwrap_or_else(|errors| panic!("{errors:?}"))
}
