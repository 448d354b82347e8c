//! Part 2C: scenarios for persistence across crashes.

use super::harness::{ELECTION_TIMEOUT, Lab};
use crate::model::failure::Verdict;

pub(super) async fn persist1(lab: Lab) -> Verdict {
    lab.one("11", 3, true).await?;
    for server in lab.servers() {
        lab.start(server);
    }
    lab.connect_all(&lab.servers());
    lab.one("12", 3, true).await?;
    lab.restart(lab.check_one_leader().await?);
    lab.one("13", 3, true).await?;
    let leader2 = lab.check_one_leader().await?;
    lab.crash(leader2);
    lab.one("14", 2, true).await?;
    lab.restart(leader2);
    // The restarted server must catch up before the next one crashes.
    lab.wait(4, 3, None).await?;
    let follower = lab.after(lab.check_one_leader().await?, 1);
    lab.crash(follower);
    lab.one("15", 2, true).await?;
    lab.restart(follower);
    lab.one("16", 3, true).await?;
    Ok(())
}

pub(super) async fn persist2(lab: Lab) -> Verdict {
    for round in 0..5 {
        let command = |number: u64| (11 + 3 * round + number).to_string();
        lab.one(&command(0), 5, true).await?;
        let leader = lab.check_one_leader().await?;
        let [s1, s2, s3, s4] = [1, 2, 3, 4].map(|offset| lab.after(leader, offset));
        [s1, s2].into_iter().for_each(|server| lab.crash(server));
        lab.one(&command(1), 3, true).await?;
        [leader, s3, s4].into_iter().for_each(|server| lab.crash(server));
        lab.restart(s1);
        lab.restart(s2);
        lab.sleep(ELECTION_TIMEOUT).await?;
        lab.restart(s3);
        lab.one(&command(2), 3, true).await?;
        lab.restart(s4);
        lab.restart(leader);
    }
    lab.one("1000", 5, true).await?;
    Ok(())
}

pub(super) async fn persist3(lab: Lab) -> Verdict {
    lab.one("101", 3, true).await?;
    let leader = lab.check_one_leader().await?;
    let [s1, s2] = [1, 2].map(|offset| lab.after(leader, offset));
    lab.disconnect(s2);
    lab.one("102", 2, true).await?;
    lab.crash(leader);
    lab.crash(s1);
    lab.connect(s2);
    lab.restart(leader);
    lab.one("103", 2, true).await?;
    lab.restart(s1);
    lab.one("104", 3, true).await?;
    Ok(())
}

/// Test scenario: crashes leaders repeatedly, some before they commit or even send their new entries, so that
/// entries of earlier terms reappear as in the Raft paper's Figure 8.
pub(super) async fn figure_8(lab: Lab) -> Verdict {
    lab.one(&lab.command(), 1, true).await?;
    let mut up = 5;
    for _ in 0..1000 {
        let accepted = lab.propose_everywhere(|| lab.command());
        random_pause(&lab).await?;
        if let Some((leader, _)) = accepted.last() {
            lab.crash(*leader);
            up -= 1;
        }
        let server = if up < 3 { Some(lab.random_server()) } else { None };
        if let Some(server) = server.filter(|server| !lab.is_running(*server)) {
            lab.restart(server);
            up += 1;
        }
    }
    for server in lab.servers() {
        if !lab.is_running(server) {
            lab.restart(server);
        }
    }
    lab.one(&lab.command(), 5, true).await?;
    Ok(())
}

/// Sleeps for a random time: usually too short for a commit, occasionally long enough for an election.
pub(super) async fn random_pause(lab: &Lab) -> Verdict {
    let long = lab.random(1000) < 100;
    let millis = lab.random(if long { ELECTION_TIMEOUT / 2 } else { 13 });
    lab.sleep(millis).await
}
