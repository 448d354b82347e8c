//! Part 2A: scenarios for leader election.

use super::harness::{ELECTION_TIMEOUT, Lab};
use crate::model::failure::{Failure, Verdict};
use raftglass_raft::Term;

pub(super) async fn initial_election(lab: Lab) -> Verdict {
    lab.check_one_leader().await?;
    lab.sleep(50).await?;
    let before = lab.check_terms()?;
    if before < Term(1) {
        return Err(Failure::TermZero);
    }
    lab.sleep(2 * ELECTION_TIMEOUT).await?;
    let after = lab.check_terms()?;
    // MIT's test only warns about this.
    if before != after {
        lab.warn(Failure::TermChanged(before, after));
    }
    lab.check_one_leader().await?;
    Ok(())
}

pub(super) async fn re_election(lab: Lab) -> Verdict {
    let leader1 = lab.check_one_leader().await?;
    lab.disconnect(leader1);
    lab.check_one_leader().await?;
    // An old leader that rejoins must not disturb the new one.
    lab.connect(leader1);
    let leader2 = lab.check_one_leader().await?;
    // Without a majority there is no leader.
    let next = lab.after(leader2, 1);
    lab.disconnect_all(&[leader2, next]);
    lab.sleep(2 * ELECTION_TIMEOUT).await?;
    lab.check_no_leader()?;
    lab.connect(next);
    lab.check_one_leader().await?;
    lab.connect(leader2);
    lab.check_one_leader().await?;
    Ok(())
}

pub(super) async fn many_elections(lab: Lab) -> Verdict {
    lab.check_one_leader().await?;
    for _ in 1..10 {
        // The same server may be chosen more than once.
        let chosen = [0; 3].map(|_| lab.random_server());
        lab.disconnect_all(&chosen);
        lab.check_one_leader().await?;
        lab.connect_all(&chosen);
    }
    lab.check_one_leader().await?;
    Ok(())
}
