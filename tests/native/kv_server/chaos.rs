//! Kills, suspends and partitions five servers under load, and checks that the history is linearizable.

use super::cluster::Cluster;
use super::linearizability::{Operation, check};
use super::load::Load;
use raftglass::kv::{Answer, Command};
use raftglass::trace::Trace;
use std::collections::BTreeMap;
use std::fs;
use std::thread;

const CLIENTS: u64 = 5;

/// Number of replies that count as evidence of progress.
const PROGRESS_REPLIES: usize = 40;

#[test]
fn crashes_and_partitions_lose_no_acknowledged_write() {
    let mut cluster = Cluster::start_with_elections("trouble", 5);
    let load = Load::new(cluster.addresses());
    thread::scope(|scope| {
        (1..=CLIENTS).for_each(|client| {
            drop(scope.spawn({
                let load = &load;
                move || load.run(client)
            }))
        });
        let _stop = StopOnDrop(&load);
        load.wait_for_replies(PROGRESS_REPLIES);
        for _ in 0..6 {
            kill_the_leader(&mut cluster, &load);
        }
        cut_a_link(&cluster, &load);
        isolate_the_leader(&cluster, &load);
        suspend_the_leader(&cluster, &load);
        kill_all(&mut cluster, &load);
    });
    cluster.converged();
    load.read_all();
    let history = load.history();
    assert_acknowledged_writes_persist(&history);
    check(&history).unwrap_or_else(|evidence| panic!("{evidence}"));
    let trace = Trace::read(&fs::read(cluster.trace()).unwrap()).unwrap();
    for test in &trace.tests {
        let judgement = test.judge();
        assert!(test.events.len() > PROGRESS_REPLIES, "{} events", test.events.len());
        assert!(judgement.first.is_none(), "the paper forbids {:?}", judgement.fault());
        println!("{} events, {} of them unsure", test.events.len(), judgement.unsure);
    }
    let answered = history.iter().filter(|operation| operation.answered.is_some()).count();
    println!("{answered} of {} commands were answered", history.len());
}

/// Stops the workload when dropped, so that the client threads can be joined even after a panic.
struct StopOnDrop<'a>(&'a Load);

impl Drop for StopOnDrop<'_> {
    fn drop(&mut self) {
        self.0.stop();
    }
}

fn kill_the_leader(cluster: &mut Cluster, load: &Load) {
    let leader = cluster.leader();
    cluster.kill(leader);
    load.wait_for_replies(PROGRESS_REPLIES);
    cluster.restart(leader);
}

/// Cuts the link between the leader and a follower in both directions, then in each direction separately.
fn cut_a_link(cluster: &Cluster, load: &Load) {
    let leader = cluster.leader();
    let follower = leader % 5 + 1;
    let (to_follower, to_leader) = (cluster.link(leader, follower), cluster.link(follower, leader));
    to_follower.pause();
    to_leader.pause();
    load.wait_for_replies(PROGRESS_REPLIES);
    to_follower.resume();
    load.wait_for_replies(PROGRESS_REPLIES);
    to_leader.resume();
    to_follower.pause();
    load.wait_for_replies(PROGRESS_REPLIES);
    to_follower.resume();
}

/// Partitions the leader from its peers. Clients still reach it, but it must acknowledge none of their
/// commands.
fn isolate_the_leader(cluster: &Cluster, load: &Load) {
    let leader = cluster.leader();
    cluster.links_of(leader).for_each(|link| link.pause());
    load.wait_for_replies(2 * PROGRESS_REPLIES);
    cluster.links_of(leader).for_each(|link| link.resume());
    load.wait_for_replies(PROGRESS_REPLIES);
}

/// Suspends the leader. When it resumes, it has not yet learned of its successor, and must not reply as the
/// leader.
fn suspend_the_leader(cluster: &Cluster, load: &Load) {
    let leader = cluster.leader();
    cluster.signal(leader, "STOP");
    load.wait_for_replies(PROGRESS_REPLIES);
    cluster.signal(leader, "CONT");
    load.wait_for_replies(PROGRESS_REPLIES);
}

fn kill_all(cluster: &mut Cluster, load: &Load) {
    cluster.servers().for_each(|server| cluster.kill(server));
    cluster.servers().for_each(|server| cluster.restart(server));
    load.wait_for_replies(PROGRESS_REPLIES);
}

/// Asserts, independently of the linearizability checker, that each key with a single acknowledged `set` ends
/// with that value.
fn assert_acknowledged_writes_persist(history: &[Operation]) {
    let mut keys: BTreeMap<&str, Vec<&Operation>> = BTreeMap::new();
    for operation in history {
        keys.entry(operation.command.key()).or_default().push(operation);
    }
    let mut seen = 0;
    for (key, operations) in keys {
        let writes: Vec<_> =
            operations.iter().filter(|operation| !matches!(operation.command, Command::Get { .. })).collect();
        let [write] = writes[..] else { continue };
        if let (Command::Set { value, .. }, Some(_)) = (&write.command, &write.answered) {
            let last = operations.iter().rev().find_map(|operation| operation.answered.clone());
            assert_eq!(last.map(|(_, answer)| answer), Some(Answer::Value(value.clone())), "{key}");
            seen += 1;
        }
    }
    assert!(seen > 50, "only {seen} such keys");
}
