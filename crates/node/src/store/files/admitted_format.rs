//! The format of a TCP server's file `admitted`, which has a line such as `S3 term 5` for each server that it knows.

use raftglass_raft::Term;

/// Name of the file that records in which term each server's latest directory was admitted to the cluster.
pub(crate) const FILE_NAME: &str = "admitted";

/// Text between a server's ID and its admission term.
pub(crate) const SEPARATOR: &str = " term ";

/// Returns the server's name and its admission term.
pub(crate) fn parse_line(line: &str) -> Option<(&str, Term)> {
    let (server, term) = line.split_once(SEPARATOR)?;
    Some((server, Term(term.parse().ok()?)))
}
