//! The command line.

use anyhow::{Context as _, Result, bail, ensure};
use std::num::NonZero;
use std::path::PathBuf;
use std::time::Duration;

const USAGE: &str = "usage: service FOLDER KV_SERVER... [--rounds N] [--millis N] [--clients N,...] [--etcd-connections N,...]";

pub struct Options {
    /// Parent of the clusters' temporary folders.
    pub folder: PathBuf,
    /// The builds of `kv_server` to compare.
    pub programs: Vec<PathBuf>,
    pub rounds: usize,
    pub round_length: Duration,
    /// Number of clients in each row.
    pub clients: Vec<usize>,
    /// Maximum number of connections that the clients share, in each of etcd's columns.
    pub etcd_connections: Vec<usize>,
}

impl Options {
    pub fn parse(mut arguments: impl Iterator<Item = String>) -> Result<Options> {
        let mut options = Options {
            folder: arguments.next().filter(|folder| !folder.starts_with('-')).context(USAGE)?.into(),
            programs: Vec::new(),
            rounds: 9,
            round_length: Duration::from_secs(1),
            clients: vec![1, 16, 64, 256],
            // etcd's own client library uses one. A few can be faster, but one for each of 256 clients is slower.
            etcd_connections: vec![1, 4],
        };
        while let Some(argument) = arguments.next() {
            if !argument.starts_with('-') {
                options.programs.push(argument.into());
                continue;
            }
            let value = arguments.next().context(USAGE)?;
            match argument.as_str() {
                "--rounds" => options.rounds = number(&value)?,
                "--millis" => options.round_length = Duration::from_millis(number(&value)? as u64),
                "--clients" => options.clients = numbers(&value)?,
                "--etcd-connections" => options.etcd_connections = numbers(&value)?,
                _ => bail!("unknown option `{argument}`\n{USAGE}"),
            }
        }
        ensure!(!options.programs.is_empty(), USAGE);
        Ok(options)
    }
}

fn number(text: &str) -> Result<usize> {
    text.parse().ok().map(NonZero::get).with_context(|| format!("expected a positive number, not `{text}`"))
}

fn numbers(list: &str) -> Result<Vec<usize>> {
    list.split(',').map(number).collect()
}
