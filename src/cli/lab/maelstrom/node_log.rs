//! Collects the standard error of all Maelstrom nodes.

use raftglass_lab::maelstrom::name;
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_text::{lab as text, seconds};
use std::collections::VecDeque;

/// Maximum memory for the lines of one run, in bytes. The oldest lines are dropped first.
const MAX_BYTES: usize = 64 << 20;

/// The lines that the nodes wrote to standard error, in order of arrival.
#[derive(Default)]
pub(super) struct NodeLog {
    lines: VecDeque<Line>,
    bytes: usize,
    is_truncated: bool,
}

struct Line {
    time: Micros,
    node: ServerId,
    text: String,
}

impl NodeLog {
    pub(super) fn push(&mut self, time: Micros, node: ServerId, text: String) {
        self.bytes += size_of::<Line>() + text.len();
        self.lines.push_back(Line { time, node, text });
        while self.bytes > MAX_BYTES
            && let Some(oldest) = self.lines.pop_front()
        {
            self.bytes -= size_of::<Line>() + oldest.text.len();
            self.is_truncated = true;
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    /// Returns all lines, each with its time and node.
    pub(super) fn text(&self) -> String {
        let note = self.is_truncated.then(|| format!("({})\n", text::EARLIER_LINES_DROPPED));
        let format = |line: &Line| format!("{} {}: {}\n", seconds(line.time.0), name(line.node), line.text);
        note.into_iter().chain(self.lines.iter().map(format)).collect()
    }

    /// Returns the lines of one node, as it wrote them.
    pub(super) fn text_of(&self, node: ServerId) -> String {
        self.lines.iter().filter(|line| line.node == node).flat_map(|line| [&line.text, "\n"]).collect()
    }
}
