//! A deterministic bolero engine, which runs the fuzz targets under `cargo test`.
// Under `cfg(fuzzing)`, libFuzzer is the engine.
#![cfg_attr(fuzzing, allow(dead_code))]

use bolero::generator::bolero_generator::driver::Options;
use bolero::{Engine, Test};
use raftglass_test_support::seeds;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::Rng;
use std::fmt::Debug;

/// An engine that runs `cases` cases, each generated from its number as the seed.
pub struct Numbered {
    pub cases: u64,
}

/// Maximum number of random bytes from which a case is generated.
const MAX_CASE_BYTES: u64 = 1024;

impl<T: Test> Engine<T> for Numbered
where
    T::Value: Debug,
{
    type Output = ();

    fn run(self, mut test: T, options: Options) {
        let cases = (self.cases as f64 * seeds::env_number("RAFTGLASS_FUZZ").unwrap_or(1.0)) as u64;
        seeds::for_each(0..cases, |number| {
            let bytes = bytes(number);
            let Err(error) = test.test(&mut bytes.as_slice()) else { return };
            let shrunk = test.shrink(bytes, None, &options);
            panic!("{}", shrunk.map_or(error.to_string(), |failure| failure.to_string()));
        });
    }
}

fn bytes(number: u64) -> Vec<u8> {
    let mut random = Pcg64::new(u128::from(number), 7);
    let mut bytes = vec![0; (random.next_u64() % MAX_CASE_BYTES) as usize];
    random.fill_bytes(&mut bytes);
    bytes
}

/// Runs a target on cases of a type: numbered cases under `cargo test`, or the fuzzer's inputs under
/// `cfg(fuzzing)`.
macro_rules! check {
    ($cases:literal, $case:ty, $target:expr) => {{
        #[cfg(fuzzing)]
        bolero::check!().with_type::<$case>().for_each($target);
        #[cfg(not(fuzzing))]
        bolero::TestTarget::new($crate::fuzz::engine::Numbered { cases: $cases })
            .with_type::<$case>()
            .for_each($target);
    }};
}

pub(crate) use check;
