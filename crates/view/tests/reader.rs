//! A seeded random reader, who opens every kind of task by every route and does what nobody has rehearsed.
//!
//! The reader presses buttons, reloads, and damages the stored keys. `checks` has the checks that follow each move, and
//! `tab` stands in for the browser. `RAFTGLASS_READER_SEEDS=10000` runs more readers.

mod article;
mod article_goals;
mod cases;
mod changed_key;
mod checks;
mod claims;
mod detours;
mod endings;
mod generated;
mod going_back;
mod last_step;
mod moves;
mod places;
mod playable;
mod rest;
mod storage;
mod tab;
mod truth;
mod typing;
mod ways_in;
mod witness;

use cases::Case;
use checks::{Reader, Verdict};
use moves::Move;
use raftglass_test_support::seeds;
use rand_pcg::Pcg64;
use rand_pcg::rand_core::{Rng as _, SeedableRng as _};

/// The default number of readers, who take about 20 seconds.
const SEEDS: u64 = 1_000;
/// The default number of readers who experiment with the storage.
const STORAGE_SEEDS: u64 = 300;
/// The default number of readers of playable figures.
const FIGURE_SEEDS: u64 = 150;
/// The default number of generated figures.
const GENERATED_SEEDS: u64 = 64;
const MAX_MOVES: usize = 40;

fn read(case: &Case, moves: &[Move]) -> Verdict {
    let mut reader = Reader::new(case);
    for next in moves {
        reader.make(*next)?;
    }
    reader.finish()
}

/// Removes moves for as long as the same check fails.
fn shrink(
    read: fn(&Case, &[Move]) -> Verdict,
    case: &Case,
    mut moves: Vec<Move>,
    failure: &'static str,
) -> Vec<Move> {
    let without = |moves: &[Move], index: usize| [&moves[..index], &moves[index + 1..]].concat();
    while let Some(index) =
        (0..moves.len()).rfind(|index| read(case, &without(&moves, *index)) == Err(failure))
    {
        moves.remove(index);
    }
    moves
}

fn generate(seed: u64) -> (Case, Vec<Move>) {
    let mut rng = Pcg64::seed_from_u64(seed);
    let mut below = |end: usize| rng.next_u32() as usize % end;
    let case = Case::random(&mut below);
    let moves = (0..=below(MAX_MOVES)).map(|_| Move::random(&mut below)).collect();
    (case, moves)
}

#[test]
fn no_reader_breaks_a_task() {
    seeds::for_each(0..seeds::env_number("RAFTGLASS_READER_SEEDS").unwrap_or(SEEDS), |seed| {
        let (case, moves) = generate(seed);
        if let Err(failure) = read(&case, &moves) {
            panic!("{failure}\n  {case:?}\n  {:?}", shrink(read, &case, moves, failure));
        }
    });
}

#[test]
fn no_reader_breaks_a_playable_figure() {
    seeds::for_each(0..seeds::env_number("RAFTGLASS_READER_SEEDS").unwrap_or(FIGURE_SEEDS), |seed| {
        let mut rng = Pcg64::seed_from_u64(seed);
        let mut below = |end: usize| rng.next_u32() as usize % end;
        let case = Case::playable(&mut below);
        let has_panels = case.query.contains("panels");
        let moves: Vec<Move> =
            (0..=below(MAX_MOVES)).map(|_| Move::in_figure(&mut below, has_panels)).collect();
        if let Err(failure) = read(&case, &moves) {
            panic!("{failure}\n  {case:?}\n  {:?}", shrink(read, &case, moves, failure));
        }
    });
}

#[test]
fn generated_figures_tell_the_truth() {
    seeds::for_each(0..seeds::env_number("RAFTGLASS_READER_SEEDS").unwrap_or(GENERATED_SEEDS), |seed| {
        let mut rng = Pcg64::seed_from_u64(seed);
        let mut below = |end: usize| rng.next_u32() as usize % end;
        let case = Case::generated(seed);
        let moves: Vec<Move> = (0..MAX_MOVES).map(|_| Move::press_or_wait(&mut below)).collect();
        if let Err(failure) = read(&case, &moves) {
            panic!("{failure}\n  {:?}\n{}", shrink(read, &case, moves, failure), generated::figure(seed));
        }
    });
}

#[test]
fn no_experiment_with_the_storage_leaves_a_dead_end() {
    seeds::for_each(0..seeds::env_number("RAFTGLASS_READER_SEEDS").unwrap_or(STORAGE_SEEDS), |seed| {
        let mut rng = Pcg64::seed_from_u64(seed);
        let mut below = |end: usize| rng.next_u32() as usize % end;
        let case = if seed % 2 == 0 { Case::free() } else { Case::random(&mut below) };
        let moves: Vec<Move> =
            (0..=below(MAX_MOVES)).map(|_| Move::random_with_storage(&mut below)).collect();
        if let Err(failure) = storage::experiment(&case, &moves) {
            panic!("{failure}\n  {case:?}\n  {:?}", shrink(storage::experiment, &case, moves, failure));
        }
    });
}
