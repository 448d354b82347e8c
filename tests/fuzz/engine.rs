//! A deterministic bolero engine, which runs the fuzz targets under `cargo test`.
// Under `cfg(fuzzing)`, libFuzzer is the engine.
#![cfg_attr(fuzzing, allow(dead_code))]

use bolero::generator::bolero_generator::driver::Options;
use bolero::{Engine, Test};
use rand_pcg::Pcg64;
use rand_pcg::rand_core::Rng;
use std::fmt::Debug;
use std::str::FromStr;

/// An engine that runs `cases` cases, each generated from its number, so that every run is identical.
pub struct Numbered {
    pub target: &'static str,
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
        let cases = match env_number::<u64>("RAFTGLASS_FUZZ_CASE") {
            Some(number) => number..number + 1,
            None => 0..(self.cases as f64 * env_number("RAFTGLASS_FUZZ").unwrap_or(1.0)) as u64,
        };
        for number in cases {
            let bytes = bytes(number);
            let Err(error) = test.test(&mut bytes.as_slice()) else { continue };
            let shrunk = test.shrink(bytes, None, &options);
            let message = shrunk.map_or(error.to_string(), |failure| failure.to_string());
            let target = self.target.trim_start_matches("rest::");
            panic!("{message}\nRAFTGLASS_FUZZ_CASE={number} cargo test {target}");
        }
    }
}

fn env_number<T: FromStr>(name: &str) -> Option<T> {
    let text = std::env::var(name).ok()?;
    Some(text.parse().unwrap_or_else(|_| panic!("{name} is a number, not {text:?}")))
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
        bolero::TestTarget::new($crate::fuzz::engine::Numbered { target: module_path!(), cases: $cases })
            .with_type::<$case>()
            .for_each($target);
    }};
}

pub(crate) use check;
