//! A question stays the same in every later release. A change here breaks links, keys of exams and what learners have noted:
//! leave the generator as it is, and write another with the next version.

use raftglass_practice::{Kind, Level, Name, Question, Seed};
use xxhash_rust::xxh64::xxh64;

/// Of everything but its words, and with the type names that the first digests were made with.
fn digest(question: &Question) -> u64 {
    let text = format!("{:?} {:?}", question.scene, question.answers).replace("ServerInScene", "Seen");
    xxh64(text.as_bytes(), 0)
}

fn asked(kind: Kind, level: Level, seed: u64) -> String {
    let question = Name { kind, level, seed: Seed::new(seed).expect("a seed") }.question();
    format!("{} {:016x}", question.name, digest(&question))
}

#[test]
fn questions_stay_the_same() {
    let seeds = [71, 48_392_017_465_512, 148_392_017_465_512];
    let all =
        Kind::ALL.iter().flat_map(|kind| Level::ALL.map(|level| seeds.map(|seed| asked(*kind, level, seed))));
    let all: Vec<String> = all.flatten().collect();
    expect_test::expect_file!["questions.txt"].assert_eq(&(all.join("\n") + "\n"));
}
