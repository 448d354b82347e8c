//! Tests of TCP servers with handles, and of their rolling restart.

use super::id;
use super::tcp_cluster::{Cluster, create_if_missing, wait_for};
use crate::handle::List;
use raftglass_node::handle::{Error, Handle, Pending, ServerRole, StateMachine};
use raftglass_node::node::Replicated;
use raftglass_node::node::tcp::{Journal, Server, Settings};
use raftglass_test_support::elections::{Elections, NO_TIMEOUT};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

/// A list that takes 20 ms for each command until its channel is closed.
struct SlowList(List, Receiver<()>);

impl StateMachine for SlowList {
    type Answer = usize;

    fn run(&mut self, command: &[u8]) -> usize {
        let _ = self.1.recv_timeout(Duration::from_millis(20));
        self.0.run(command)
    }
}

fn spawn(cluster: &Cluster, number: u8, brake: Receiver<()>) -> Handle<SlowList> {
    let peers = (1..).map(id).zip(cluster.addresses());
    let mut settings = Settings::new(id(number), "127.0.0.1:0", peers, cluster.data(number));
    (settings.election_timeout, settings.journal) = (NO_TIMEOUT..=NO_TIMEOUT, Journal::new(|_| {}));
    create_if_missing(&settings);
    let server = Server::start(settings, Replicated::new(SlowList(List::default(), brake))).unwrap();
    cluster.proxy(number).set_target(Some(server.address()));
    server.spawn().unwrap()
}

/// Starts three servers, with S1 as their leader.
fn start(test: &str) -> (Cluster, [Handle<SlowList>; 3]) {
    let cluster = Cluster::new(test, 3);
    let servers = [1, 2, 3].map(|number| spawn(&cluster, number, channel().1));
    Elections(cluster.addresses()).elect(&[1, 2, 3], &[1]);
    (cluster, servers)
}

#[test]
fn handles_and_tcp_clients_share_one_state() {
    let (cluster, servers) = start("handles");
    let largest: Vec<u8> = (0..=255).cycle().take(250 << 10).collect();
    assert_eq!(servers[0].propose(&largest).wait(), Ok(1));
    assert!(matches!(servers[0].propose([&largest[..], b"x"].concat()).wait(), Err(Error::Rejected(_))));
    assert_eq!(cluster.client().ask("over TCP").as_deref(), Ok("2"));
    assert_eq!(servers[1].propose("x").wait(), Err(Error::NotLeader(Some(id(1)))));
    assert!(servers[1].read(|list| list.0.0.clone()).wait().unwrap() == [&largest[..], b"over TCP"]);
    let (leader, follower) = (servers[0].status(), servers[1].status());
    assert!(leader.is_leader());
    assert_eq!(
        (follower.role, follower.term, follower.leader),
        (ServerRole::Follower, leader.term, Some(id(1)))
    );
}

#[test]
fn server_that_waits_for_its_peers_can_be_stopped() {
    let server = spawn(&Cluster::new("handle-alone", 3), 1, channel().1);
    let answer = server.propose("x");
    assert_eq!((server.stop().wait(), answer.wait()), (Ok(()), Err(Error::Stopped)));
}

#[test]
fn stop_executes_the_commands_that_preceded_it() {
    let (_cluster, servers) = start("handle-stop");
    let answers: Vec<_> = (0..200).map(|_| servers[0].propose("x")).collect();
    let stopped = servers[0].stop();
    let refused = servers[0].propose("x");
    assert_eq!(stopped.wait(), Ok(()));
    assert!(answers.into_iter().map(Pending::wait).eq((1..=200).map(Ok)));
    assert!(matches!(refused.wait(), Err(Error::Stopped | Error::NotLeader(_))));
    assert_eq!(servers[1].read(|list| list.0.0.len()).wait(), Ok(200));
}

#[test]
fn rolling_restart_skips_the_server_with_a_backlog() {
    let (cluster, mut servers) = start("rolling");
    (1..10_000).for_each(|_| drop(servers[0].propose("x")));
    assert_eq!(servers[0].propose("x").wait(), Ok(10_000));
    // S2 needs 200 s to replay. It restarts before S3, so it gets the first offer.
    let (release, brake) = channel();
    for (at, brake) in [(1, brake), (2, channel().1)] {
        servers[at].read(|_| ()).wait().unwrap();
        servers[at].stop().wait().unwrap();
        servers[at] = spawn(&cluster, at as u8 + 1, brake);
        wait_for("the replay to begin", || (servers[at].status().applied.0 > 5).then_some(()));
    }
    wait_for("S3 to be ready", || servers[2].status().is_ready().then_some(()));
    wait_for("the backlog of S2", || cluster.status(2).contains(" backlog ").then_some(()));
    assert!(cluster.status(2).ends_with(" waiting to apply its backlog") && !servers[1].status().is_ready());

    servers[0].stop().wait().unwrap();
    assert_eq!(servers[2].propose("x").wait(), Ok(10_001));
    drop(release);
    wait_for("S2 to be ready", || cluster.status(2).contains(" applied 10006 log ").then_some(()));
}

/// Starts a server without its peers, so that it logs nothing.
fn start_alone(cluster: &Cluster, configure: impl FnOnce(&mut Settings)) -> Handle<List> {
    let peers = (1..).map(id).zip(cluster.addresses());
    let mut settings = Settings::new(id(1), "127.0.0.1:0", peers, cluster.data(1));
    settings.journal = Journal::new(|_| {});
    configure(&mut settings);
    create_if_missing(&settings);
    Server::start(settings, Replicated::new(List::default())).unwrap().spawn().unwrap()
}

#[test]
fn settings_limit_the_time_in_the_queue() {
    let cluster = Cluster::new("handle-queue-time", 3);
    let server = start_alone(&cluster, |settings| settings.max_queue_time = Some(Duration::from_millis(10)));
    // Without the limit, this error takes 30 seconds.
    assert_eq!(server.propose("x").wait_timeout(Duration::from_secs(25)).unwrap(), Err(Error::Unavailable));
}

#[test]
fn settings_limit_the_queue_of_a_handle() {
    let cluster = Cluster::new("handle-queue", 3);
    let server = start_alone(&cluster, |settings| settings.max_queued_bytes = Some(1000));
    let queued = server.propose([b'x'; 500]);
    assert_eq!(server.propose([b'x'; 500]).wait(), Err(Error::Overloaded));
    drop(server.kill());
    assert_eq!(queued.wait(), Err(Error::Stopped));
}
