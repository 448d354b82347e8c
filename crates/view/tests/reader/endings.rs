//! Checks of each finished task: its score, its steps and its cluster.

use super::cases::{Case, Route};
use super::checks::Reader;
use super::moves::Move;
use crate::oracle;
use raftglass_text::learn::challenges::CHALLENGES;
use raftglass_text::learn::lessons::LESSONS;

fn finished(path: &str) -> Reader {
    let mut reader = Reader::new(&Case { file: format!("www/{path}"), route: Route::BuiltIn, query: "" });
    reader.make(Move::Finish(0)).unwrap();
    reader
}

#[test]
fn the_score_stays_while_the_past_is_shown() {
    let mut reader = finished(&CHALLENGES[0].path());
    let score = |reader: &Reader| reader.tab.learning.challenge().unwrap().score.clone();
    let earned = score(&reader);
    assert!(earned.is_some());
    reader.make(Move::Seek(10)).unwrap();
    assert_eq!(score(&reader), earned);
}

#[test]
fn next_retraces_the_steps_of_back() {
    for lesson in LESSONS {
        let mut reader = finished(&lesson.path());
        let content = |reader: &Reader| reader.tab.learning.shown_step().unwrap().content.clone();
        let mut left = Vec::new();
        for _ in 0..3 {
            left.push(content(&reader));
            reader.make(Move::Back).unwrap();
        }
        while let Some(expected) = left.pop() {
            reader.make(Move::Next).unwrap();
            assert_eq!(content(&reader), expected, "{}", lesson.name);
        }
    }
}

#[test]
fn the_cluster_works_again_after_a_lesson() {
    for lesson in LESSONS {
        let mut reader = finished(&lesson.path());
        reader.tab.playing = true;
        reader.tab.play(2);
        let world = reader.tab.world();
        assert_eq!(oracle::running(world).count(), world.members().len(), "{}", lesson.name);
        assert!(oracle::can_commit(world), "{}", lesson.name);
    }
}
