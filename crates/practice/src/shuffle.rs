//! Random order for the options of a question.

use raftglass_sim::Generator;

/// Puts options into any order.
pub(super) fn shuffle<T>(all: &mut [T], rng: &mut Generator) {
    for place in (1..all.len()).rev() {
        all.swap(place, rng.below(place as u64 + 1) as usize);
    }
}
