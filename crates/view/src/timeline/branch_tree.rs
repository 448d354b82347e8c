//! Lays out branches: as a tree for the dialog, and as lanes below the timeline strip.

use crate::common::sorting::sort_by_numbers;
use raftglass_sim::{BranchId, Micros};

/// A branch and its parent, as input for [`tree`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BranchNode {
    pub id: BranchId,
    /// The branch from which this one forked. `None` if it begins with the run, or if its parent was deleted.
    pub parent: Option<BranchId>,
}

/// A line of the indented list of branches.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TreeLine {
    pub id: BranchId,
    /// Number of ancestors of the branch.
    pub depth: usize,
}

/// Returns the branches as an indented list, with each below its parent and siblings in the given order.
#[must_use]
pub fn tree(nodes: &[BranchNode]) -> Vec<TreeLine> {
    let known = |id: BranchId| nodes.iter().any(|node| node.id == id);
    let mut lines = Vec::with_capacity(nodes.len());
    // A stack: the next line is last.
    let roots = nodes.iter().rev().filter(|node| !node.parent.is_some_and(known));
    let mut stack: Vec<TreeLine> = roots.map(|root| TreeLine { id: root.id, depth: 0 }).collect();
    while let Some(line) = stack.pop() {
        lines.push(line);
        let children = nodes.iter().rev().filter(|node| node.parent == Some(line.id));
        stack.extend(children.map(|child| TreeLine { id: child.id, depth: line.depth + 1 }));
    }
    lines
}

/// The part of an inactive branch after its fork, drawn as a line below the timeline's slider.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Lane {
    pub id: BranchId,
    /// Virtual time at which the branch diverges from the active one.
    pub from: Micros,
    pub to: Micros,
    /// Row of the line, counted from 0 next to the timeline's slider.
    pub row: usize,
}

/// Assigns branches to as few rows as possible, at most `rows`; those that do not fit share the last row.
/// Each branch is given with the time at which it diverges from the active branch, and its end time.
#[must_use]
pub fn lanes(others: impl IntoIterator<Item = (BranchId, Micros, Micros)>, rows: usize) -> Vec<Lane> {
    let mut ends: Vec<Micros> = Vec::new();
    let mut sorted: Vec<(BranchId, Micros, Micros)> = others.into_iter().collect();
    sort_by_numbers(&mut sorted, |(id, from, _)| (from.0, id.0.into()));
    let assign_row = |(id, from, to): (BranchId, Micros, Micros)| {
        let free = ends.iter().position(|end| *end < from);
        let row = free.unwrap_or(ends.len()).min(rows.saturating_sub(1));
        match ends.get_mut(row) {
            Some(end) => *end = to.max(*end),
            None => ends.push(to),
        }
        Lane { id, from, to, row }
    };
    sorted.into_iter().map(assign_row).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(id: u32, parent: Option<u32>) -> BranchNode {
        BranchNode { id: BranchId(id), parent: parent.map(BranchId) }
    }

    #[test]
    fn each_branch_is_listed_below_its_parent() {
        let nodes = [node(1, None), node(2, Some(1)), node(3, Some(1)), node(4, Some(2)), node(5, Some(2))];
        let lines: Vec<_> = tree(&nodes).iter().map(|line| (line.id.0, line.depth)).collect();
        assert_eq!(lines, [(1, 0), (2, 1), (4, 2), (5, 2), (3, 1)]);
    }

    #[test]
    fn branch_with_deleted_parent_becomes_a_root() {
        let nodes = [node(1, None), node(4, Some(2)), node(5, Some(4))];
        let lines: Vec<_> = tree(&nodes).iter().map(|line| (line.id.0, line.depth)).collect();
        assert_eq!(lines, [(1, 0), (4, 0), (5, 1)]);
    }

    #[test]
    fn overlapping_branches_get_separate_rows() {
        let branch = |id: u32, from: u64, to: u64| (BranchId(id), Micros(from), Micros(to));
        let drawn = lanes([branch(1, 10, 50), branch(2, 20, 30), branch(3, 40, 60), branch(4, 60, 70)], 3);
        let rows: Vec<_> = drawn.iter().map(|lane| (lane.id.0, lane.row)).collect();
        assert_eq!(rows, [(1, 0), (2, 1), (3, 1), (4, 0)]);
        let overlapping = lanes((1..10).map(|id| branch(id, 5, 9)), 3);
        assert_eq!(overlapping.iter().map(|lane| lane.row).max(), Some(2));
    }
}
