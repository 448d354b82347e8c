//! Part 2C: scenarios with an unreliable network, and with servers that crash and restart under client load.

use super::harness::{ELECTION_TIMEOUT, Lab};
use super::persistence::random_pause;
use crate::model::failure::{Failure, Verdict};
use raftglass_raft::ServerId;
use std::cell::Cell;
use std::rc::Rc;

pub(super) async fn unreliable_agree(lab: Lab) -> Verdict {
    let mut clients = Vec::new();
    for round in 1..50 {
        for client in 0..4 {
            let task_lab = lab.clone();
            clients.push(
                lab.spawn(async move { task_lab.one(&(100 * round + client).to_string(), 1, true).await }),
            );
        }
        lab.one(&round.to_string(), 1, true).await?;
    }
    lab.set_unreliable(false);
    for client in clients {
        client.join().await?;
    }
    let last = lab.one("100", 5, true).await?;
    if last < 246 { Err(Failure::TooFewEntries { last, commands: 246 }) } else { Ok(()) }
}

/// Test scenario for Figure 8 of the Raft paper on an unreliable network: disconnects leaders repeatedly,
/// then checks that all servers still agree. From round 200 of 1000, replies are also delayed and reordered.
pub(super) async fn figure_8_unreliable(lab: Lab) -> Verdict {
    lab.one(&lab.command(), 1, true).await?;
    let mut up = 5;
    for round in 0..1000 {
        if round == 200 {
            lab.set_long_reordering(true);
        }
        let mut leaders = lab.propose_everywhere(|| lab.command());
        leaders.retain(|(leader, _)| lab.is_connected(*leader));
        random_pause(&lab).await?;
        if let Some((leader, _)) = leaders.last().filter(|_| lab.random(1000) < ELECTION_TIMEOUT / 2) {
            lab.disconnect(*leader);
            up -= 1;
        }
        let server = if up < 3 { Some(lab.random_server()) } else { None };
        if let Some(server) = server.filter(|server| !lab.is_connected(*server)) {
            lab.connect(server);
            up += 1;
        }
    }
    lab.connect_all(&lab.servers());
    lab.one(&lab.command(), 5, true).await?;
    Ok(())
}

pub(super) async fn reliable_churn(lab: Lab) -> Verdict {
    churn(lab, false).await
}

pub(super) async fn unreliable_churn(lab: Lab) -> Verdict {
    churn(lab, true).await
}

/// Disconnects, crashes and restarts servers while three clients propose commands. Every command that a
/// client saw committed must survive.
async fn churn(lab: Lab, unreliable: bool) -> Verdict {
    lab.set_unreliable(unreliable);
    let stop = Rc::new(Cell::new(false));
    let clients = [0, 1, 2].map(|number| lab.spawn(run_client(lab.clone(), number, Rc::clone(&stop))));
    for _ in 0..20 {
        inject_faults(&lab);
        lab.sleep(ELECTION_TIMEOUT * 7 / 10).await?;
    }
    lab.sleep(ELECTION_TIMEOUT).await?;
    lab.set_unreliable(false);
    for server in lab.servers() {
        start_if_down(&lab, server);
        lab.connect(server);
    }
    stop.set(true);
    let mut seen = Vec::new();
    for client in clients {
        seen.extend(client.join().await?);
    }
    lab.sleep(ELECTION_TIMEOUT).await?;
    let last = lab.one(&lab.command(), 5, true).await?;
    for index in 1..=last {
        lab.wait(index, 5, None).await?;
    }
    let lost = seen.iter().find(|(index, command)| *index > last || !lab.is_at(*index, command));
    lost.map_or(Ok(()), |(index, command)| Err(Failure::Lost { index: *index, command: command.clone() }))
}

fn inject_faults(lab: &Lab) {
    if lab.random(1000) < 200 {
        lab.disconnect(lab.random_server());
    }
    if lab.random(1000) < 500 {
        let server = lab.random_server();
        start_if_down(lab, server);
        lab.connect(server);
    }
    if lab.random(1000) < 200 {
        let server = lab.random_server();
        if lab.is_running(server) {
            lab.crash(server);
        }
    }
}

fn start_if_down(lab: &Lab, server: ServerId) {
    if !lab.is_running(server) {
        lab.start(server);
    }
}

/// Proposes commands until `stop` is set, and returns the log index and text of those that were seen
/// committed. The client's `number` staggers its retry delay.
async fn run_client(lab: Lab, number: u64, stop: Rc<Cell<bool>>) -> Verdict<Vec<(u64, String)>> {
    let mut seen = Vec::new();
    while !stop.get() {
        let command = lab.command();
        match lab.propose_everywhere(|| command.clone()).last() {
            None => lab.sleep(79 + 17 * number).await?,
            // The command may or may not be committed.
            Some((_, entry)) => {
                if await_commit(&lab, entry.index.0).await? && lab.is_at(entry.index.0, &command) {
                    seen.push((entry.index.0, command));
                }
            }
        }
    }
    Ok(seen)
}

/// Polls with backoff for 380 ms of virtual time, and returns whether any server was seen to apply the log
/// index `index`.
async fn await_commit(lab: &Lab, index: u64) -> Verdict<bool> {
    for pause in [10, 20, 50, 100, 200] {
        if lab.committed(index) > 0 {
            return Ok(true);
        }
        lab.sleep(pause).await?;
    }
    Ok(false)
}
