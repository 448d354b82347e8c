//! Prints the method and the results as Markdown.

use crate::options::Options;
use std::path::Path;

pub fn print_method(options: &Options, etcd_version: &str, file_system: &str) {
    let (rounds, millis) = (options.rounds, options.round_length.as_millis());
    println!(
        "\
Three `kv_server` processes and three processes of etcd {etcd_version} run on one machine, and share one disk.
{file_system} The results depend on the file system.

* Both services have their default settings, and flush each write on a majority before they reply. etcd does more work: it
  also keeps a database on disk, with every revision of each key. `kv_server` keeps only its log on disk.
* Each client is a tokio task that sends one write at a time to the leader, with a key and a value of 8 bytes each. It checks
  every reply. A failed write or an election during a round ends the benchmark.
* Each client of `kv_server` has its own TCP connection. etcd's clients use gRPC through tonic, and share connections, as in
  etcd's own client library. A ratio refers to the number of connections with which etcd is fastest in that row.
* All clients run on one thread, which shares the servers' cores. A gRPC call costs it more time than a line of text does.
* Each row has new clusters, which alternate for {rounds} rounds of {millis} ms. Cells show writes per second: the median, and the
  slowest to the fastest round. A ratio is the median of the rounds' ratios.
"
    );
}

pub fn print_header(options: &Options) {
    let names: Vec<String> =
        options.programs.iter().map(|program| name(program, &options.programs)).collect();
    let mut titles = vec!["clients".to_string()];
    titles.extend(names.iter().cloned());
    titles.extend(options.etcd_connections.iter().map(|connections| match connections {
        1 => "etcd, 1 connection".into(),
        _ => format!("etcd, up to {connections} connections"),
    }));
    titles.extend(names.iter().map(|name| format!("{name} ÷ etcd")));
    println!("| {} |\n|{}", titles.join(" | "), "---:|".repeat(titles.len()));
}

/// Returns the program's file name, or its path if another program has the same file name.
fn name(program: &Path, all: &[impl AsRef<Path>]) -> String {
    let namesakes = all.iter().filter(|other| other.as_ref().file_name() == program.file_name()).count();
    match program.file_name() {
        Some(name) if namesakes == 1 => format!("`{}`", name.display()),
        _ => format!("`{}`", program.display()),
    }
}

/// Prints the rates of each `kv_server` and of each setting of etcd, and the ratios to etcd's fastest setting.
pub fn print_row(clients: usize, kv_servers: &[Vec<f64>], etcd: &[Vec<f64>]) {
    let fastest = etcd.iter().max_by(|one, other| median(one).total_cmp(&median(other))).expect("a setting");
    let mut cells = vec![clients.to_string()];
    for rates in kv_servers.iter().chain(etcd) {
        let rates = sorted(rates);
        cells.push(format!("{:.0} ({:.0}–{:.0})", median(&rates), rates[0], rates[rates.len() - 1]));
    }
    for rates in kv_servers {
        let ratios: Vec<f64> = rates.iter().zip(fastest).map(|(rate, etcd_rate)| rate / etcd_rate).collect();
        cells.push(format!("{:.2}", median(&ratios)));
    }
    println!("| {} |", cells.join(" | "));
}

fn sorted(values: &[f64]) -> Vec<f64> {
    let mut values = values.to_vec();
    values.sort_by(f64::total_cmp);
    values
}

fn median(values: &[f64]) -> f64 {
    let values = sorted(values);
    values[(values.len() - 1) / 2].midpoint(values[values.len() / 2])
}
