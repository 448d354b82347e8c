//! Computes the running digests of runs with random faults. `tests/wasm/digest` checks that native and wasm32
//! builds agree.
//!
//! Natively, `digest FILE SEEDS SECONDS` writes for each run its seed, the number of pairs, and the pairs. A
//! pair is an event count and a digest. There is one for each event and action, and one for the final state.
//! All numbers are little-endian `u64`s. On wasm32, the module exports the functions `run` and `pairs`
//! instead.

use raftglass::sim::chaos::{self, Chaos};
use raftglass::sim::{ClientSettings, Micros, Setup, World};

/// Simulates the run for `seed` and returns its pairs of event count and digest.
fn digests(seed: u64, seconds: u64) -> Vec<[u64; 2]> {
    let mut pairs = Vec::new();
    let clients = ClientSettings { count: (seed % 4) as u8, ..ClientSettings::default() };
    let Ok(mut world) = World::new(Setup { clients, ..chaos::setup(seed) }) else { return pairs };
    Chaos::new(seed).run(&mut world, Micros::from_millis(seconds * 1000), |world| {
        pairs.push([world.events(), world.running_digest().0]);
    });
    pairs.push([world.events(), world.digest().0]);
    pairs
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> Result<(), Box<dyn std::error::Error>> {
    use std::io::Write;

    let mut arguments = std::env::args().skip(1);
    let usage = "digest FILE SEEDS SECONDS";
    let path = arguments.next().ok_or(usage)?;
    let seeds: u64 = arguments.next().ok_or(usage)?.parse()?;
    let seconds: u64 = arguments.next().ok_or(usage)?.parse()?;
    let mut file = std::io::BufWriter::new(std::fs::File::create(path)?);
    for seed in 1..=seeds {
        let pairs = digests(seed, seconds);
        for number in [seed, pairs.len() as u64].into_iter().chain(pairs.into_iter().flatten()) {
            file.write_all(&number.to_le_bytes())?;
        }
    }
    Ok(file.flush()?)
}

#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(target_arch = "wasm32")]
mod exports {
    use std::cell::RefCell;

    thread_local! {
        static PAIRS: RefCell<Vec<[u64; 2]>> = const { RefCell::new(Vec::new()) };
    }

    /// Simulates a run, stores its pairs, and returns their number.
    #[unsafe(no_mangle)]
    pub extern "C" fn run(seed: u32, seconds: u32) -> u32 {
        let pairs = super::digests(u64::from(seed), u64::from(seconds));
        let count = u32::try_from(pairs.len()).unwrap_or(u32::MAX);
        PAIRS.with_borrow_mut(|stored| *stored = pairs);
        count
    }

    /// Returns a pointer to the pairs of the last run. It is valid until the next call of `run`.
    #[unsafe(no_mangle)]
    pub extern "C" fn pairs() -> *const [u64; 2] {
        PAIRS.with_borrow(|stored| stored.as_ptr())
    }
}
