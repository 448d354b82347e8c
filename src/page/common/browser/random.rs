//! Random numbers from the browser, for seeds and run IDs. All other randomness derives from a run's seed.

/// Returns a random seed below 2^53, which JavaScript and a link can represent exactly. Returns `None` if the
/// browser has no source of randomness.
#[must_use]
pub fn seed() -> Option<u64> {
    Some(bits()? >> (64 - 53))
}

pub(super) fn bits() -> Option<u64> {
    let mut bytes = [0; 8];
    getrandom::fill(&mut bytes).ok()?;
    Some(u64::from_le_bytes(bytes))
}

/// Returns 64 random bits, or the current time if the browser has no source of randomness.
pub(super) fn random_bits() -> u64 {
    bits().unwrap_or_else(crate::page::common::dom::clock::unix_ms)
}
