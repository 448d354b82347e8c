//! Tests of the extensions beyond the paper, message by message.

mod check_quorum;
mod pre_vote;
mod random_faults;
mod reads;
mod transfer;
mod uncommitted_limit;

use super::harness::*;
use super::scripted_cluster::Run;
use raftglass_raft::*;

#[test]
fn service_options_enable_the_availability_extensions() {
    let Options { noop_on_election, pre_vote, check_quorum, max_uncommitted_entries, .. } =
        Options::for_service();
    assert_eq!((noop_on_election, pre_vote, check_quorum, max_uncommitted_entries), (true, true, true, 1024));
}

/// Starts servers in term 1 with these logs and options.
fn run(options: Options, logs: &[&[u64]]) -> Run {
    Run::with(options, Rules::default(), 1, logs)
}

/// Elects this server in term 2 and lets it contact all followers.
fn lead(run: &mut Run, number: u8) {
    run.timeout(number);
    for _ in 0..3 {
        for other in (1..=3).filter(|other| *other != number) {
            run.exchange(number, other);
        }
    }
    assert!(run.leads(number));
}

/// Returns the kinds of the messages in flight from `from` to `to`.
fn kinds(run: &Run, from: u8, to: u8) -> Vec<Kind> {
    let between = |message: &&Message| message.from == s(from) && message.to == s(to);
    run.in_flight.iter().filter(between).map(Message::kind).collect()
}
