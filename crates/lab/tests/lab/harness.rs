//! Tests that the harness behaves like MIT's: it counts the same RPCs, drops the same replies, and fails a
//! faulty server.

use super::node_servers::NodeServers;
use super::seeds::{find_test, run, run_with, seeds};
use super::timeouts_and_disk_models::{Disk, Options};
use raftglass_lab::{ALL, Lab, Setup, Verdict};
use raftglass_raft::{self as raft, ServerId, Term};
use raftglass_sim::{Micros, Span};

/// Creates a run with seed 1 on a reliable network.
fn lab(servers: u8, options: Options) -> Lab {
    let setup = Setup { seed: 1, servers, reliable: true, recorded: false };
    Lab::new(setup, Box::new(NodeServers::new(setup, options)))
}

/// A request to a disconnected or stopped server counts as bytes, but not as an RPC.
#[test]
fn only_delivered_requests_count_as_rpcs() {
    let lab = lab(3, Options::new(Disk::Instant));
    let task_lab = lab.clone();
    let scenario = async move {
        let leader = task_lab.check_one_leader().await?;
        let [first, second] = [1, 2].map(|offset| task_lab.after(leader, offset));
        task_lab.disconnect(first);
        task_lab.crash(second);
        let (rpcs, bytes) = (task_lab.rpcs(), task_lab.bytes());
        task_lab.sleep(1000).await?;
        assert_eq!(task_lab.rpcs(), rpcs);
        assert!(task_lab.bytes() > bytes, "the leader keeps sending requests");
        Ok(())
    };
    assert_eq!(lab.run(scenario), Ok(()));
}

/// A vote takes 5 ms to become durable. If the voter is disconnected in that time, its reply is lost although
/// the request was delivered.
#[test]
fn reply_is_lost_if_callee_is_disconnected() {
    assert_eq!(leads_after_the_vote(false), Ok(true));
    assert_eq!(leads_after_the_vote(true), Ok(false));
}

fn leads_after_the_vote(cut: bool) -> Verdict<bool> {
    let disk = Span::always(Micros::from_millis(5));
    let lab = lab(2, Options { disk, ..Options::new(Disk::Slow) });
    let task_lab = lab.clone();
    let scenario = async move {
        while task_lab.servers().iter().all(|server| task_lab.term(*server) == Term(0)) {
            task_lab.sleep(1).await?;
        }
        let in_term_1 = |server: &ServerId| task_lab.term(*server) == Term(1);
        let candidate =
            task_lab.servers().into_iter().find(in_term_1).expect("a server has started an election");
        task_lab.sleep(7).await?;
        let voter = task_lab.after(candidate, 1);
        assert_eq!(task_lab.term(voter), Term(1), "the vote request was delivered");
        if cut {
            task_lab.disconnect(voter);
        }
        task_lab.sleep(20).await?;
        task_lab.connect(voter);
        Ok(task_lab.term(candidate) == Term(1) && task_lab.leads(candidate))
    };
    lab.run(scenario)
}

/// With slow disks, servers that acknowledge entries before they are durable lose committed entries. (A
/// double vote needs schedules that the lab does not produce; see `crates/raft/tests/raft/schedules.rs`.)
#[test]
fn detects_acknowledgements_before_durability() {
    let test = find_test("ReliableChurn");
    let fails = |lying_disks| {
        let options = Options { lying_disks, ..Options::new(Disk::Slow) };
        (1..=100).any(|seed| run_with(test, seed, options).verdict.is_err())
    };
    assert!(fails(true));
    assert!(!fails(false));
}

/// Pre-vote and check-quorum do not affect the tests: disconnected leaders receive their commands before they
/// step down, and a restarted server has had no contact with a leader yet.
#[test]
fn the_suite_passes_with_pre_vote_and_check_quorum() {
    let raft = raft::Options { pre_vote: true, check_quorum: true, ..raft::Options::default() };
    for test in ALL {
        for (seed, disk) in seeds().into_iter().step_by(5).flat_map(|seed| Disk::ALL.map(|disk| (seed, disk)))
        {
            let report = run_with(test, seed, Options { raft, ..Options::new(disk) });
            assert_eq!(report.verdict, Ok(()), "{}, seed {seed}, {disk:?} disk", test.name);
        }
    }
}

#[test]
fn same_seed_reproduces_the_run() {
    let figures = |seed| run(find_test("UnreliableChurn"), seed, Disk::Slow).figures;
    assert_eq!(figures(7), figures(7));
    assert_ne!(figures(7), figures(8));
}
