//! Prints the table that compares this project's run statistics with MIT's.

use super::seeds::{run, seeds};
use super::timeouts_and_disk_models::{Disk, ELECTION_TIMEOUT, HEARTBEAT};
use raftglass_lab::{ALL, Figures, Test};
use raftglass_sim::Micros;
use std::time::Instant;

/// Returns the median of each statistic.
fn median(runs: &[Figures]) -> Figures {
    let middle = |figure: fn(&Figures) -> u64| {
        let mut all: Vec<u64> = runs.iter().map(figure).collect();
        all.sort_unstable();
        all.get(all.len() / 2).copied().unwrap_or_default()
    };
    Figures {
        time: Micros(middle(|run| run.time.0)),
        sent: middle(|run| run.sent),
        rpcs: Some(middle(|run| run.rpcs.unwrap_or_default())),
        bytes: middle(|run| run.bytes),
        commits: middle(|run| run.commits),
    }
}

fn cells(figures: &Figures) -> [String; 5] {
    let Figures { time, sent, rpcs, bytes, commits } = figures;
    let rpcs = rpcs.map_or("–".into(), |rpcs| rpcs.to_string());
    let [sent, bytes, commits] = [sent, bytes, commits].map(|figure| figure.to_string());
    [format!("{:.1}", time.0 as f64 / 1e6), sent, rpcs, bytes, commits]
}

/// The suite and its documentation name the same tests.
#[test]
fn docs_list_every_test() {
    let docs = include_str!("../../../../docs/reference/lab-tests.md");
    let rows =
        docs.lines().filter_map(|line| line.strip_prefix("| 3")?.strip_suffix(" |")?.split_once(" | "));
    let listed: Vec<String> =
        rows.flat_map(|(part, tests)| tests.split(", ").map(move |test| format!("2{part} {test}"))).collect();
    let expected: Vec<String> =
        ALL.iter().map(|test| format!("{} ({})", title(test), test.servers)).collect();
    assert_eq!(listed, expected);
}

/// Prints the figures of each test beside those of MIT's solution.
#[test]
#[ignore = "prints a table, and tests nothing that the suite does not"]
fn table() {
    println!(
        "Election timeout {} ms to {} ms, heartbeat {} ms, {} seeds.\n",
        ELECTION_TIMEOUT.min.0 / 1000,
        ELECTION_TIMEOUT.max.0 / 1000,
        HEARTBEAT.0 / 1000,
        seeds().len()
    );
    println!("| test | servers | seconds | requests sent | RPCs | bytes | commits |");
    println!("|---|--:|--:|--:|--:|--:|--:|");
    for test in ALL {
        println!("{}", row(test));
    }
    println!("\nThe whole suite, one seed each on both kinds of disk, in real time: {} ms.", time_suite());
}

/// Returns the test's part and name, such as `2A ReElection`.
fn title(test: &Test) -> String {
    format!("{} {}", test.part.label(), test.name)
}

/// Formats a table row. Each cell reads `instant disks / slow disks (MIT's value)`.
fn row(test: &Test) -> String {
    let [instant, slow] = Disk::ALL.map(|disk| {
        let runs: Vec<Figures> = seeds().into_iter().map(|seed| run(test, seed, disk).figures).collect();
        cells(&median(&runs))
    });
    let lab = test.lab.map(|lab| cells(&lab));
    let cells: Vec<String> = (0..instant.len())
        .map(|column| {
            let lab = lab.as_ref().map_or("–", |cells| &cells[column]);
            format!("{} / {} ({lab})", instant[column], slow[column])
        })
        .collect();
    format!("| {} | {} | {} |", title(test), test.servers, cells.join(" | "))
}

/// Runs the whole suite once on each kind of disk, and returns the wall-clock time in milliseconds.
#[expect(clippy::disallowed_methods, reason = "real time is what is measured")]
fn time_suite() -> u128 {
    let begin = Instant::now();
    for test in ALL {
        for disk in Disk::ALL {
            assert_eq!(run(test, 1, disk).verdict, Ok(()), "{}", test.name);
        }
    }
    begin.elapsed().as_millis()
}
