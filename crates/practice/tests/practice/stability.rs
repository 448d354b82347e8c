//! Tests that generated questions never change between releases. A change breaks links, answer keys and
//! learners' notes; add a generator with the next version instead.

use raftglass_exam::Exam;
use raftglass_practice::{Level, Name, Question, QuestionKind, Seed};
use xxhash_rust::xxh64::xxh64;

/// Hashes the `Debug` output of a question's scene and answers, with the types that the first digests
/// used.
fn digest(question: &Question) -> u64 {
    let text = format!("{:?} {:?}", question.scene, question.answers).replace("ServerInScene", "Seen");
    // These two fields were those of `MessageName`, and are now those of its `Pattern`.
    let unset = ", term: None, prev: None";
    let text = text.replace(unset, "").replace(" }, nth: ", &format!(" }}{unset}, nth: "));
    xxh64(text.replace(", is_bare: false", "").as_bytes(), 0)
}

fn digest_line(kind: QuestionKind, level: Level, seed: u64) -> String {
    let question = Name { kind, level, seed: Seed::new(seed).expect("a seed") }.question();
    format!("{} {:016x}", question.name, digest(&question))
}

#[test]
fn questions_stay_the_same() {
    let seeds = [71, 48_392_017_465_512, 148_392_017_465_512, 248_392_017_465_512];
    let all = QuestionKind::ALL
        .iter()
        .flat_map(|kind| Level::ALL.map(|level| seeds.map(|seed| digest_line(*kind, level, seed))));
    let all: Vec<String> = all.flatten().collect();
    expect_test::expect_file!["questions.txt"].assert_eq(&(all.join("\n") + "\n"));
}

/// Returns one digest for each kind and level, which also covers the stories and the wrong answers.
fn variant_digests(seeds: impl Iterator<Item = u64> + Clone) -> String {
    let line = |kind: QuestionKind, level: Level| {
        let describe = |seed| {
            let question = Name { kind, level, seed: Seed::new(seed).expect("a seed") }.question();
            format!("{} {:?} {:?}", digest(&question), question.story, question.mistakes)
        };
        let all: String = seeds.clone().map(describe).collect();
        format!("{}-{} {:016x}\n", kind.name(), level.number(), xxh64(all.as_bytes(), 0))
    };
    QuestionKind::ALL.iter().flat_map(|kind| Level::ALL.map(|level| line(*kind, level))).collect()
}

/// Release 0.4.0 has versions 1 and 2. These seeds reach the variants of each kind and level.
#[test]
fn released_questions_stay_the_same() {
    let digests = variant_digests((0..4).chain(100_000_000_000_000..100_000_000_000_008));
    expect_test::expect_file!["released_questions.txt"].assert_eq(&digests);
}

/// Release 0.5.0 adds version 3.
#[test]
fn released_questions_of_version_3_stay_the_same() {
    let digests = variant_digests(200_000_000_000_000..200_000_000_000_008);
    expect_test::expect_file!["released_questions_3.txt"].assert_eq(&digests);
}

/// A key states its seed, with which `raftglass exam --seed` prints it again.
#[test]
fn exams_stay_the_same() {
    let mut all = String::new();
    for seed in [7, 148_392_017_465_512, 248_392_017_465_512] {
        let exam = Exam { versions: 2, ..Exam::new(Seed::new(seed).expect("a seed")) };
        for question in exam.select().versions.concat() {
            all += &format!("{seed}: {} {:016x}\n", question.name, digest(&question));
        }
    }
    expect_test::expect_file!["exams.txt"].assert_eq(&all);
}
