//! Random order for the options of a question.

use raftglass_sim::Generator;

/// Shuffles `items` in place (Fisher–Yates).
pub(super) fn shuffle<T>(items: &mut [T], rng: &mut Generator) {
    for position in (1..items.len()).rev() {
        items.swap(position, rng.below(position as u64 + 1) as usize);
    }
}
