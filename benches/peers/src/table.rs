//! Prints the results as Markdown tables.

use crate::measure::{Counts, Library, Measurement};

/// Median of a sample, with a lower and an upper bound.
pub struct Spread {
    pub low: f64,
    pub median: f64,
    pub high: f64,
}

impl Spread {
    /// Returns the minimum, median and maximum.
    pub fn min_max(mut values: Vec<f64>) -> Spread {
        values.sort_by(f64::total_cmp);
        Spread { low: values[0], median: values[values.len() / 2], high: values[values.len() - 1] }
    }

    /// Returns the first quartile, median and third quartile.
    pub fn quartiles(mut values: Vec<f64>) -> Spread {
        values.sort_by(f64::total_cmp);
        let at = |quartile: usize| values[(values.len() - 1) * quartile / 4];
        Spread { low: at(1), median: at(2), high: at(3) }
    }
}

pub fn print_header(titles: &[&str]) {
    println!("| {} |", titles.join(" | "));
    println!("|{}", "---:|".repeat(titles.len()));
}

pub fn print_row(cells: &[String]) {
    println!("| {} |", cells.join(" | "));
}

/// Prints the commits per second of each library, and the speedup of Raftglass.
pub fn print_speed(measurements: &[Measurement]) {
    println!("\nThousand commits per second: median (slowest to fastest round).\n");
    let names = Library::ALL.map(Library::name);
    let times = [format!("× {}", names[1]), format!("× {}", names[2])];
    print_header(&["servers", "batch", "bytes", names[0], names[1], names[2], &times[0], &times[1]]);
    for measurement in measurements {
        let rates = [0, 1, 2].map(|library| {
            let Spread { low, median, high } =
                Spread::min_max(measurement.rounds.iter().map(|nanos| 1e6 / nanos[library]).collect());
            format!("{median:.0} ({low:.0}–{high:.0})")
        });
        let times = [1, 2].map(|other| format!("{:.1}", speedup(measurement, other)));
        print_row(&[case_cells(measurement).to_vec(), rates.to_vec(), times.to_vec()].concat());
    }
}

/// Reports on standard error the cases in which Raftglass misses its goal of being faster than both other
/// libraries.
pub fn print_shortfalls(measurements: &[Measurement]) {
    let behind = measurements
        .iter()
        .flat_map(|measurement| [1, 2].map(|other| (measurement, other, speedup(measurement, other))));
    let missed: Vec<String> = behind
        .filter(|(_, _, speedup)| *speedup <= 1.0)
        .map(|(measurement, other, speedup)| {
            let ([servers, batch, bytes], name) = (case_cells(measurement), Library::ALL[other].name());
            format!("{servers} servers, batch {batch}, {bytes} bytes: {speedup:.1} × {name}")
        })
        .collect();
    if missed.is_empty() {
        eprintln!("Raftglass is ahead of both in every row.")
    } else {
        eprintln!("Raftglass is not ahead here:\n{}", missed.join("\n"))
    }
}

/// Prints the messages, syncs and allocations per commit.
pub fn print_costs(measurements: &[Measurement]) {
    let names = Library::ALL.map(Library::name).join(", ");
    println!("\nCost per commit, summed over three servers. Each cell lists {names}.\n");
    print_header(&["servers", "batch", "bytes", "messages", "syncs", "allocations", "allocated bytes"]);
    for measurement in measurements.iter().filter(|measurement| measurement.case.servers == 3) {
        let per_library = |show: fn(&Counts) -> String| measurement.counts.each_ref().map(show).join(", ");
        let cells = [
            per_library(|counts| format!("{:.2}", counts.messages)),
            per_library(|counts| format!("{:.2}", counts.syncs)),
            per_library(|counts| format!("{:.1}", counts.allocations)),
            per_library(|counts| format!("{:.0}", counts.bytes)),
        ];
        print_row(&[case_cells(measurement).to_vec(), cells.to_vec()].concat());
    }
}

fn case_cells(measurement: &Measurement) -> [String; 3] {
    [measurement.case.servers, measurement.case.batch, measurement.case.command_bytes]
        .map(|number| number.to_string())
}

/// Returns the speedup of Raftglass over library `other`: the median of the ratios within each round.
fn speedup(measurement: &Measurement, other: usize) -> f64 {
    Spread::min_max(measurement.rounds.iter().map(|nanos| nanos[other] / nanos[0]).collect()).median
}
