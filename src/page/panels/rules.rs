//! The rules panel: *Write Figure 2*, the search for a run that the chosen rules break, and a question to many runs.

mod question;
pub mod rules_panel;
pub mod worker;
