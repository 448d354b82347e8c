//! The rules panel: *Write Figure 2*, the search for a run that fails under the chosen rules, and questions
//! evaluated over many runs.

mod question;
pub mod rules_panel;
pub mod worker;
