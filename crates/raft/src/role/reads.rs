//! A leader's queue of pending reads.

use crate::ids::{ServerId, ServerSet};
use crate::message::ReadId;

/// Pending linearizable reads in arrival order, each with the servers that have confirmed the leader's term
/// since it arrived.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Reads(Vec<(ReadId, ServerSet)>);

impl Reads {
    /// Adds a pending read. The leader, `me`, counts as the first server to confirm its term for that read.
    pub(super) fn push(&mut self, read: ReadId, me: ServerId) {
        self.0.push((read, [me].into_iter().collect()));
    }

    pub(super) fn newest(&self) -> Option<ReadId> {
        self.0.last().map(|(read, _)| *read)
    }

    /// Returns the servers that have confirmed the term for the oldest read.
    pub(super) fn confirmations(&self) -> Option<ServerSet> {
        self.0.first().map(|(_, confirmed)| *confirmed)
    }

    /// Records that server `by` confirmed the leader's term for `read` and for all earlier reads, which
    /// arrived before the same request was sent.
    pub(super) fn confirm(&mut self, by: ServerId, read: ReadId) {
        for (_, confirmed) in self.0.iter_mut().take_while(|(waiting, _)| *waiting <= read) {
            confirmed.insert(by);
        }
    }

    /// Removes and returns the reads that a majority has confirmed. They form a prefix of the queue, because
    /// a confirmation covers all earlier reads.
    pub(super) fn take_confirmed(&mut self, majority: usize) -> Vec<(ReadId, ServerSet)> {
        let done = self.0.partition_point(|(_, confirmed)| confirmed.len() >= majority);
        self.0.drain(..done).collect()
    }

    /// Removes and returns all reads.
    pub(super) fn take(&mut self) -> impl Iterator<Item = ReadId> {
        self.0.drain(..).map(|(read, _)| read)
    }
}
