//! Tests that a damaged gzip file is judged up to the damage, and never as correct.

use super::builder::TraceBuilder;
use flate2::Compression;
use flate2::write::GzEncoder;
use raftglass_trace::{File, GzipDamage, TestOutcome, Trace, Unreadable};
use std::io::Write;

/// Length of a gzip member's checksum and size.
const TRAILER_BYTES: usize = 8;

fn gzip(text: &str) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(text.as_bytes()).unwrap();
    encoder.finish().unwrap()
}

/// Returns the beginning of a gzip member, which has all of `text` and ends before a deflate block.
fn open_member(text: &str) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(text.as_bytes()).unwrap();
    encoder.flush().unwrap();
    encoder.get_ref().clone()
}

/// Returns files with the lines `before`, then some damage, and then the lines `after`, if anything follows.
fn damaged_files(before: &str, after: &str) -> Vec<(Vec<u8>, GzipDamage)> {
    let (first, second) = (gzip(before), gzip(after));
    let with_flipped = |from_end: usize| {
        let mut file = [&first[..], &second].concat();
        file[first.len() - from_end] ^= 1;
        file
    };
    let reserved_block_type = [0b110];
    vec![
        (open_member(before), GzipDamage::Incomplete),
        (first[..first.len() - TRAILER_BYTES].to_vec(), GzipDamage::Incomplete),
        (gzip(before.trim_end()).split_last().unwrap().1.to_vec(), GzipDamage::Incomplete),
        ([&first[..], &second[..2]].concat(), GzipDamage::Incomplete),
        ([&first[..], &second[..second.len() / 2]].concat(), GzipDamage::Incomplete),
        ([&first[..], after.as_bytes()].concat(), GzipDamage::Incomplete),
        (with_flipped(TRAILER_BYTES), GzipDamage::Corrupt),
        (with_flipped(1), GzipDamage::Corrupt),
        ([&open_member(before)[..], &reserved_block_type, &second].concat(), GzipDamage::Corrupt),
    ]
}

/// Returns the lines of a correct election, and a line with a second vote.
fn election_and_second_vote() -> (String, String) {
    let mut lines = TraceBuilder::elected("two votes");
    let election = std::mem::take(&mut lines.text);
    lines.vote(2, 1, 1, (0, 0), (1, true));
    (election, lines.text)
}

fn outcomes(trace: &Trace) -> Vec<TestOutcome> {
    trace.tests.iter().map(|test| test.outcome(&test.judge())).collect()
}

#[test]
fn a_wrong_step_after_the_damage_leaves_the_test_not_judged() {
    let (election, second_vote) = election_and_second_vote();
    for (case, (file, damage)) in damaged_files(&election, &second_vote).into_iter().enumerate() {
        let trace = Trace::read(&file).expect("a trace");
        let found = (outcomes(&trace), trace.truncated_at, trace.damage);
        assert_eq!(found, (vec![TestOutcome::NotJudged], Some(6), Some(damage)), "{case}");
    }
}

#[test]
fn a_wrong_step_before_the_damage_stays_wrong() {
    let (election, second_vote) = election_and_second_vote();
    for (case, (file, _)) in damaged_files(&(election + &second_vote), &second_vote).into_iter().enumerate() {
        let trace = Trace::read(&file).expect("a trace");
        assert_eq!((outcomes(&trace), trace.truncated_at), (vec![TestOutcome::Wrong], Some(7)), "{case}");
    }
}

#[test]
fn no_test_of_a_file_is_ok_wherever_it_is_cut() {
    let (mut silent, mut elected) = (TraceBuilder::new("no messages"), TraceBuilder::elected("elected"));
    silent.end(false);
    elected.end(false);
    let file = gzip(&(silent.text + &elected.text.replace(r#""t":1"#, r#""t":2"#)));
    assert_eq!(outcomes(&Trace::read(&file).expect("a trace")), [TestOutcome::Ok; 2]);
    for length in 3..file.len() {
        match File::read(&file[..length]) {
            Ok(File::Trace(trace)) => {
                assert!(
                    outcomes(&trace).iter().all(|outcome| *outcome == TestOutcome::NotJudged),
                    "{length}"
                );
            }
            other => assert_eq!(other, Err(Unreadable::Damaged), "{length}"),
        }
    }
}
