//! Tests that the table of limits matches the public constants.

use raftglass_embed::{MAX_SEEK_TIME, MAX_TEXT_BYTES};
use raftglass_run::program::MAX_PROGRAM_BYTES;
use raftglass_run::share::{MAX_ACTIONS, MAX_BRANCHES, MAX_EVENTS, MAX_FILE_BYTES, MAX_LINK_BYTES};
use raftglass_sim::{Action, ClientSettings, HistoryVerdict, Setup, World};
use raftglass_trace::{MAX_TRACE_BYTES, MAX_TRACE_LINES};

/// Returns the numbers in the limit column of the row that starts with `input`.
fn stated(input: &str) -> Vec<usize> {
    let mut rows =
        include_str!("../../../docs/reference/limits.md").lines().filter_map(|line| line.strip_prefix("| "));
    let row = rows.find(|row| row.starts_with(input)).unwrap_or_else(|| panic!("no row for {input}"));
    let limit = row.split('|').nth(1).expect("a limit").replace(',', "");
    limit.split(' ').filter_map(|word| word.parse().ok()).collect()
}

#[test]
fn table_matches_the_constants() {
    let (file_mb, cli_mb) = (MAX_FILE_BYTES >> 20, raftglass::cli::MAX_SCRIPT_BYTES >> 20);
    for (input, limits) in [
        ("[Script]", vec![cli_mb, MAX_TRACE_LINES]),
        ("Events of a script that is opened", vec![MAX_EVENTS as usize]),
        ("Size of a run", vec![(World::MAX_BYTES >> 20) as usize]),
        ("Simulated cluster", vec![Setup::MAX_SERVERS.into(), ClientSettings::MAX_CLIENTS.into()]),
        ("Simulated command", vec![Action::MAX_COMMAND_BYTES]),
        ("Requests in", vec![HistoryVerdict::MAX_REQUESTS]),
        ("Link", vec![MAX_LINK_BYTES, file_mb]),
        ("Run file", vec![file_mb]),
        ("Branches", vec![MAX_BRANCHES]),
        ("Events and actions", vec![MAX_EVENTS as usize, MAX_ACTIONS]),
        ("[URL parameter]", vec![MAX_SEEK_TIME.0 as usize / 1_000]),
        ("String in", vec![MAX_TEXT_BYTES]),
        ("Program", vec![MAX_PROGRAM_BYTES]),
        ("[Trace]", vec![MAX_TRACE_BYTES >> 20, MAX_TRACE_LINES]),
        ("List of results", vec![cli_mb]),
        ("Schedule", vec![cli_mb]),
    ] {
        assert_eq!(stated(input), limits, "{input}");
    }
}
