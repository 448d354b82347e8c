//! Part 2B: scenarios that limit the number of RPCs and bytes.

use super::agreement::expect_index_in;
use super::harness::{ELECTION_TIMEOUT, Lab};
use crate::model::failure::{Counted, Failure, Verdict};
use raftglass_raft::ServerId;

/// Test scenario: checks by byte count that each command is sent to each follower only once.
pub(super) async fn rpc_bytes(lab: Lab) -> Verdict {
    lab.one("99", 3, false).await?;
    let (before, mut sent) = (lab.bytes(), 0);
    for index in 2..12 {
        let command: String = (0..5000).map(|_| char::from(b'a' + lab.random(26) as u8)).collect();
        let got = lab.one(&command, 3, false).await?;
        expect_index_in(got, index, index)?;
        sent += command.len() as u64;
    }
    let got = lab.bytes() - before;
    expect_at_most(Counted::Bytes, got, 3 * sent + 50_000)
}

/// Test scenario: checks that the number of RPCs stays within limits for the first election, for committing
/// ten commands, and for one idle second.
pub(super) async fn count(lab: Lab) -> Verdict {
    lab.check_one_leader().await?;
    let election_rpcs = lab.rpcs();
    if election_rpcs < 1 {
        return Err(Failure::NoRequests);
    }
    expect_at_most(Counted::FirstElection, election_rpcs, 30)?;
    agree_within_one_term(&lab).await?;
    let before = lab.rpcs();
    lab.sleep(ELECTION_TIMEOUT).await?;
    expect_at_most(Counted::IdleSecond, lab.rpcs() - before, 3 * 20)
}

async fn agree_within_one_term(lab: &Lab) -> Verdict {
    for attempt in 0..5 {
        if attempt > 0 {
            lab.sleep(3000).await?;
        }
        let leader = lab.check_one_leader().await?;
        let before = lab.rpcs();
        if agree(lab, leader).await? {
            return expect_at_most(Counted::TenCommands, lab.rpcs() - before, (10 + 1 + 3) * 3);
        }
    }
    Err(Failure::TermChangesTooOften)
}

/// Proposes twelve commands in a row to `leader`, and waits until ten of them are applied. Returns `false` if
/// the leader or the term changed in between.
async fn agree(lab: &Lab, leader: ServerId) -> Verdict<bool> {
    let Some(first) = lab.propose(leader, "1") else { return Ok(false) };
    let commands: Vec<String> = (0..11).map(|_| lab.command()).collect();
    let indexes = first.index.0 + 1..;
    for (command, index) in commands.iter().zip(indexes.clone()) {
        match lab.propose(leader, command).filter(|entry| entry.term == first.term) {
            None => return Ok(false),
            Some(entry) => expect_index_in(entry.index.0, index, index)?,
        }
    }
    for (command, index) in commands.iter().zip(indexes).take(10) {
        if !lab.wait(index, 3, Some(first.term)).await? {
            return Ok(false);
        }
        if !lab.is_at(index, command) {
            return Err(Failure::NotAt { index, command: command.clone() });
        }
    }
    Ok(lab.all_in(first.term))
}

fn expect_at_most(what: Counted, got: u64, limit: u64) -> Verdict {
    if got <= limit { Ok(()) } else { Err(Failure::TooMuch { what, got, limit }) }
}
