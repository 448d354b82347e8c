//! Converts log indexes to the numbering of a traced program, for display.

use raftglass_raft::Index;
use raftglass_trace::Trace;

/// The numbering in which log indexes are shown. An [`Index`] always counts from 1, as in the paper.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Numbering {
    /// Difference between an [`Index`] and the number that is shown for it.
    offset: i64,
}

impl Numbering {
    /// The numbering of the paper and the simulator, in which the first entry is 1.
    pub const PAPER: Numbering = Numbering { offset: 0 };

    /// Returns the numbering of the program that wrote `trace`.
    pub fn of(trace: &Trace) -> Numbering {
        Numbering { offset: trace.index_offset }
    }

    /// Returns the number to show for `index`. [`Index::ZERO`] may become −1, so sentences describe it in words.
    pub fn index(self, index: Index) -> i64 {
        i64::try_from(index.0).unwrap_or(i64::MAX).saturating_sub(self.offset)
    }

    /// Returns the number of the first entry of a log.
    pub(crate) fn first(self) -> i64 {
        self.index(Index(1))
    }

    /// Returns the note for logs that are drawn in the paper's numbering, if this numbering differs from it.
    pub fn note(self) -> Option<String> {
        (self != Numbering::PAPER).then(|| {
            t!(
                "These indexes count as in the paper: index 1 here is index {first} in your program.",
                first = self.first()
            )
        })
    }
}
