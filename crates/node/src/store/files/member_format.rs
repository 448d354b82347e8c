//! The parts of a directory's `member` file that more than the TCP server reads. A `FileDisk` writes only its first
//! line, such as `S2 of S1 S2 S3`.

/// Name of the file that records the server and cluster to which a data directory belongs.
pub(crate) const FILE_NAME: &str = "member";

/// Prefix of the line with the cluster's name. The line is absent until the cluster has had a leader.
pub(crate) const CLUSTER_PREFIX: &str = "cluster ";

/// Prefix of the line with the generation of the state with which the log began.
pub(crate) const GENERATION_PREFIX: &str = "generation ";

/// The line that marks a server which its peers have not yet allowed to join.
pub(crate) const NEW_LINE: &str = "new";

/// Prefix of the line that keeps a server with a replaced disk from voting. See
/// [`Node::abstain`](crate::node::Node::abstain).
pub(crate) const ABSTAIN_PREFIX: &str = "no votes before term ";

/// Returns the lines of the file, which an operator may have restored with an editor.
pub(crate) fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.trim_start_matches('\u{feff}').trim().lines().map(str::trim)
}
