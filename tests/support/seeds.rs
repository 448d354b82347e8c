//! Seed selection for the randomized tests.
//!
//! Seeds are fixed by default. `RAFTGLASS_SEED_OFFSET=1000000` is added to all of them, which gives the
//! nightly round new ones, and `RAFTGLASS_SEED=7` selects a single one. `seeds.txt` lists seeds that once
//! failed.

use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::str::FromStr;
use std::{env, thread};

/// Number of failed seeds after which a test stops.
const MAX_FAILURES: usize = 3;

/// Returns the number in an environment variable, or `None` if the variable is not set.
pub fn env_number<T: FromStr>(name: &str) -> Option<T> {
    let text = env::var(name).ok()?;
    Some(text.parse().unwrap_or_else(|_| panic!("{name} must be a number, not `{text}`")))
}

/// Returns the number of seeds in `RAFTGLASS_SEEDS`, or else `default`.
pub fn count(default: u64) -> u64 {
    env_number("RAFTGLASS_SEEDS").unwrap_or(default)
}

/// Returns whether the current test runs only a sample of its seeds. `./dev` names such tests in
/// `RAFTGLASS_SAMPLE`, from `tests/native/slow.txt`.
pub fn is_sample() -> bool {
    let thread = thread::current();
    env::var("RAFTGLASS_SAMPLE").is_ok_and(|tests| tests.lines().any(|test| Some(test) == thread.name()))
}

/// Returns the first tenth of `seeds` if the test [is a sample](is_sample), and otherwise all of them.
pub fn sample(seeds: Range<u64>) -> Range<u64> {
    if !is_sample() {
        return seeds;
    }
    let count = (seeds.end - seeds.start).div_ceil(10);
    seeds.start..seeds.start + count
}

/// Returns whether tests run their usual seeds. Thresholds for totals over all seeds hold only for those.
pub fn are_fixed() -> bool {
    !is_sample() && ["RAFTGLASS_SEED", "RAFTGLASS_SEED_OFFSET"].iter().all(|name| env::var_os(name).is_none())
}

/// Returns the single seed in `RAFTGLASS_SEED`, or else `usual` shifted by `RAFTGLASS_SEED_OFFSET`.
pub fn range(usual: Range<u64>) -> Range<u64> {
    let offset: u64 = env_number("RAFTGLASS_SEED_OFFSET").unwrap_or(0);
    env_number("RAFTGLASS_SEED").map_or(usual.start + offset..usual.end + offset, |seed| seed..seed + 1)
}

/// Calls `check` with the current test's seeds in `seeds.txt`, and then with [`range(usual)`](range).
///
/// # Panics
/// Panics if a call does, with each failed seed and the command that repeats it.
pub fn for_each(usual: Range<u64>, mut check: impl FnMut(u64)) {
    let thread = thread::current();
    let test = thread.name().expect("the test harness names each thread after its test");
    let listed = listed(test).filter(|_| env::var_os("RAFTGLASS_SEED").is_none());
    let failures: Vec<String> = listed
        .chain(range(sample(usual)))
        .filter(|seed| catch_unwind(AssertUnwindSafe(|| check(*seed))).is_err())
        .take(MAX_FAILURES)
        .map(|seed| {
            format!(
                "seed {seed} failed\n  \
                 to repeat it: RAFTGLASS_SEED={seed} cargo test --tests -- --exact {test}\n  \
                 to keep it, add to tests/support/seeds.txt: {test} {seed}"
            )
        })
        .collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Returns the seeds that `seeds.txt` lists for a test.
fn listed(test: &str) -> impl Iterator<Item = u64> {
    let lines = include_str!("seeds.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    lines.filter_map(move |line| {
        let case = line.split_once(' ').and_then(|(name, seed)| Some((name, seed.trim().parse().ok()?)));
        let (name, seed) =
            case.unwrap_or_else(|| panic!("tests/support/seeds.txt: `{line}` is not `TEST SEED`"));
        (name == test).then_some(seed)
    })
}
