//! That the harness is the lab's: its faults are as frequent and as long, it counts what the lab counts, and a wrong
//! server does not pass.

use super::core::Core;
use super::seeds::{named, run, run_with};
use super::setup::{Disk, Options};
use raftglass_lab::{ALL, Lab, Setup, Verdict};
use raftglass_raft::{self as raft, ServerId, Term};
use raftglass_sim::{Micros, Span};

/// A run of its own, with these servers.
fn lab(servers: u8, options: Options) -> Lab {
    let setup = Setup { seed: 1, servers, reliable: true, recorded: false };
    Lab::new(setup, Box::new(Core::new(setup, options)))
}

/// A request to a server that is cut off or stopped costs bytes, but is no RPC.
#[test]
fn only_what_is_handed_to_a_server_counts_as_an_rpc() {
    let lab = lab(3, Options::new(Disk::Instant));
    let here = lab.clone();
    let scenario = async move {
        let leader = here.check_one_leader().await?;
        let [first, second] = [1, 2].map(|places| here.after(leader, places));
        here.disconnect(first);
        here.crash(second);
        let (rpcs, bytes) = (here.rpcs(), here.bytes());
        here.sleep(1000).await?;
        assert_eq!(here.rpcs(), rpcs);
        assert!(here.bytes() > bytes, "the leader goes on asking");
        Ok(())
    };
    assert_eq!(lab.run(scenario), Ok(()));
}

/// A vote takes 5 ms to the voter's disk. When the voter is cut off at that moment its reply is lost, even though the
/// request came through.
#[test]
fn a_reply_shares_the_fate_of_its_request() {
    assert_eq!(leads_after_the_vote(false), Ok(true));
    assert_eq!(leads_after_the_vote(true), Ok(false));
}

fn leads_after_the_vote(cut: bool) -> Verdict<bool> {
    let disk = Span::always(Micros::from_millis(5));
    let lab = lab(2, Options { disk, ..Options::new(Disk::Slow) });
    let here = lab.clone();
    let scenario = async move {
        while here.servers().iter().all(|server| here.term(*server) == Term(0)) {
            here.sleep(1).await?;
        }
        let begun = |server: &ServerId| here.term(*server) == Term(1);
        let candidate = here.servers().into_iter().find(begun).expect("one has begun an election");
        here.sleep(7).await?;
        let voter = here.after(candidate, 1);
        assert_eq!(here.term(voter), Term(1), "the request has come through");
        if cut {
            here.disconnect(voter);
        }
        here.sleep(20).await?;
        here.connect(voter);
        Ok(here.term(candidate) == Term(1) && here.leads(candidate))
    };
    lab.run(scenario)
}

/// Where writes take time, servers that acknowledge entries before they are durable lose what was committed. (That a
/// vote can be given twice takes schedules that the lab does not have: `crates/raft/tests/raft/schedules.rs` has them.)
#[test]
fn servers_that_forget_what_they_acknowledged_are_found_out() {
    let test = named("ReliableChurn");
    let fails = |lying_disks| {
        let options = Options { lying_disks, ..Options::new(Disk::Slow) };
        (1..=100).any(|seed| run_with(test, seed, options).verdict.is_err())
    };
    assert!(fails(true));
    assert!(!fails(false));
}

/// Pre-vote with check-quorum changes nothing that the lab asks for: leaders that are cut off get their commands before
/// they notice, and a server that was made anew has heard from no leader yet.
#[test]
fn the_suite_passes_with_pre_vote_and_check_quorum() {
    let raft = raft::Options { pre_vote: true, check_quorum: true, ..raft::Options::default() };
    for test in ALL {
        for (seed, disk) in (1..=20).flat_map(|seed| Disk::ALL.map(|disk| (seed, disk))) {
            let report = run_with(test, seed, Options { raft, ..Options::new(disk) });
            assert_eq!(report.verdict, Ok(()), "{}, seed {seed}, {disk:?} disk", test.name);
        }
    }
}

/// The same setup gives the same run.
#[test]
fn a_seed_repeats_its_run() {
    let figures = |seed| run(named("UnreliableChurn"), seed, Disk::Slow).figures;
    assert_eq!(figures(7), figures(7));
    assert_ne!(figures(7), figures(8));
}
