//! Reads the files that accompany a trace: a program's printed output, and the tester's HTML report.

mod html_report_times;
pub(crate) mod line_attribution;
pub(crate) mod notes;
mod server_id_column;
