//! Error messages for a corrupted disk.

use super::servers::entry_id;
use raftglass_node::store::{Corruption, Expected, FoundContent};

/// Describes corrupted data on a server's disk: the storage key, the line, what was found and what was
/// expected.
pub fn corruption(corruption: &Corruption) -> String {
    let Corruption { cell, line, found, expected } = corruption;
    let location =
        line.map_or_else(|| t!("key “{cell}”", cell), |line| t!("key “{cell}”, line {line}", cell, line));
    t!(
        "{place}: found {found}, expected {expected}",
        place = location,
        found = found_content(found),
        expected = expected_content(expected)
    )
}

fn found_content(found: &FoundContent) -> String {
    match found {
        FoundContent::Nothing => t!("nothing").to_string(),
        FoundContent::Text(text) => format!("“{text}”"),
        FoundContent::Sum(sum) => t!("the checksum {sum}, which does not match the text before it", sum),
        FoundContent::Version(version) => t!("a disk of version {version}", version),
        FoundContent::Last(last) => t!("{last} as the last entry", last = entry_id(*last)),
    }
}

fn expected_content(expected: &Expected) -> String {
    match expected {
        Expected::State => t!("the key that holds term and vote").to_string(),
        Expected::Cell => t!("“state”, or the next block of the log").to_string(),
        Expected::Block(start) => t!("the block of entries that starts at index {start}", start),
        Expected::Version(version) => t!("“raftglass disk {version}”", version),
        Expected::Term => t!("“term” and a number").to_string(),
        Expected::Vote => t!("“vote” and a server, or “none”").to_string(),
        Expected::Last => t!("“last”, an index and term, and a checksum").to_string(),
        Expected::Tail(most) => t!("“tail” and the first index of a block, at most {most}", most),
        Expected::Check => t!("“check” and a checksum").to_string(),
        Expected::Entry { index, from, to } => {
            t!("the entry at index {index}, from a term between {from} and {to}", index, from, to)
        }
        Expected::Sum(sum) => t!("the checksum {sum}", sum),
        Expected::LastEntry(last) => t!("{last} as the last entry", last = entry_id(*last)),
        Expected::Nothing => t!("nothing more").to_string(),
    }
}
