//! Finds the items of `show` lines that the log view cannot draw.

use super::figure::Concept;
use super::goal_mistakes::LineWarning;
use crate::script::syntax::lines::Line;
use crate::script::syntax::subject::{Detail, Subject};

/// Returns the warnings about a script's `show` lines, with their zero-based lines.
pub(super) fn warnings(lines: &[Line]) -> Vec<(usize, LineWarning)> {
    let mut warnings = Vec::new();
    if !Concept::hidden_in(lines).contains(&Concept::Ring) {
        return warnings;
    }
    // The items that the author has asked for since the last text or change of the cluster.
    let mut step: Vec<Subject> = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        if line.is_text() || line.changes_cluster() {
            step.clear();
        }
        let Line::Show(items) = line else { continue };
        step.extend(items);
        let has_messages = step.iter().any(|item| matches!(item, Subject::Messages(_)));
        if has_messages && step.contains(&Subject::Detail(Detail::Electable)) {
            warnings.push((index, LineWarning::SharesMargin));
            step.clear();
        }
        if items.iter().any(|item| matches!(item, Subject::Detail(Detail::Values | Detail::Client))) {
            warnings.push((index, LineWarning::NeedsRing));
        }
    }
    warnings
}
