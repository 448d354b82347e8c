//! Tests that generated questions never change between releases. A change breaks links, answer keys and
//! learners' notes; add a generator with the next version instead.

use raftglass_practice::{Kind, Level, Name, Question, Seed};
use xxhash_rust::xxh64::xxh64;

/// Hashes the `Debug` output of a question's scene and answers, with the type names that the first digests
/// used.
fn digest(question: &Question) -> u64 {
    let text = format!("{:?} {:?}", question.scene, question.answers).replace("ServerInScene", "Seen");
    xxh64(text.as_bytes(), 0)
}

fn digest_line(kind: Kind, level: Level, seed: u64) -> String {
    let question = Name { kind, level, seed: Seed::new(seed).expect("a seed") }.question();
    format!("{} {:016x}", question.name, digest(&question))
}

#[test]
fn questions_stay_the_same() {
    let seeds = [71, 48_392_017_465_512, 148_392_017_465_512];
    let all = Kind::ALL
        .iter()
        .flat_map(|kind| Level::ALL.map(|level| seeds.map(|seed| digest_line(*kind, level, seed))));
    let all: Vec<String> = all.flatten().collect();
    expect_test::expect_file!["questions.txt"].assert_eq(&(all.join("\n") + "\n"));
}
