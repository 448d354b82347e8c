//! Tests of the rules that are needed for progress, but not for safety.

use super::*;
use raftglass_sim::{Micros, Setup, World};

/// §5.1: a server that stays in an old term cannot vote in a newer one.
#[test]
fn without_adopting_terms_nobody_is_ever_elected() {
    let elected = |rules: Rules| {
        let mut run = Run::new(rules, 0, &[&[], &[], &[]]);
        (0..30).any(|round| {
            run.elect(round % 3 + 1, &[1, 2, 3]);
            run.leads(round % 3 + 1)
        })
    };
    assert!(elected(ON()));
    assert!(!elected(Rules { adopt_higher_term: false, ..ON() }));
}

/// Number of heartbeats in an election timeout.
const HEARTBEATS_PER_TIMEOUT: u32 = 6;

/// Figure 2, Followers: "without receiving AppendEntries RPC from current leader or granting vote to
/// candidate". S1 leads term 1 and can send but not receive, so it commits nothing. S2 is in term 2 and would
/// be the next leader. It refuses S1's heartbeats, and must not reset its timer for them.
#[test]
fn a_refused_request_does_not_reset_the_election_timer() {
    let commits = |rules: Rules| {
        let mut run = Run::new(rules, 0, &[&[], &[], &[]]);
        run.elect(1, &[2]);
        run.elect(2, &[]);
        run.rearmed(2);
        let mut quiet = 0;
        (0..1000).any(|_| {
            run.timeout(1);
            run.deliver(1, 2);
            run.deliver(1, 3);
            quiet = if run.rearmed(2) { 0 } else { quiet + 1 };
            if quiet == HEARTBEATS_PER_TIMEOUT {
                run.elect(2, &[3]);
                run.propose(2, "x");
                run.exchange(2, 3);
            }
            run.at(2).commit() == 1
        })
    };
    assert!(commits(ON()));
    assert!(!commits(Rules { rearm_only_as_stated: false, ..ON() }));
}

/// §5.2: "Raft uses randomized election timeouts to ensure that split votes are rare". Servers that all wait equally
/// long become candidates together, vote for themselves, and wait equally long again.
#[test]
fn without_randomized_timeouts_votes_are_split_for_ever() {
    let elected = |seed: u64, rules: Rules, seconds: u64| {
        let mut world = World::new(Setup { rules, ..Setup::new(seed, 5) }).expect("a setup");
        world.advance_to(Micros::from_millis(seconds * 1000));
        world.servers().any(|server| server.raft().is_some_and(|raft| raft.leader().is_some()))
    };
    for seed in 0..20 {
        assert!(elected(seed, ON(), 3), "seed {seed}");
        let off = Rules { randomize_election_timeout: false, ..ON() };
        assert!(!elected(seed, off, 60), "seed {seed}");
    }
}
