//! Tests of the TCP clients' limits, and of their behaviour with wrong addresses and leader changes.

use super::tcp_cluster::{Cluster, TIMEOUT, wait_for};
use super::tcp_divergence::counter;
use super::tcp_in_process::block_on;
use raftglass_node::node::tcp::{AsyncClient, Client, ClusterName, LineClient, NoAnswer, Wrapper};
use raftglass_node::node::{Replicated, StateMachine};
use raftglass_test_support::proxy::Proxy;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpListener;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::sync_channel;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

const NAME: &str = "52b0c6a1f3d94e77";

/// Starts a mock server that gives fixed replies to the request for the cluster's name, and to
/// any other line. Returns its address.
fn mock_server(cluster: String, other: &'static str) -> String {
    slow_mock_server(cluster, other, Duration::ZERO)
}

/// Starts a [`mock_server`] that takes `delay` for each reply.
fn slow_mock_server(cluster: String, other: &'static str, delay: Duration) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let serve = move || {
        for stream in listener.incoming().flatten() {
            for line in BufReader::new(&stream).lines().map_while(Result::ok).skip(1) {
                let reply = if line == "\0cluster" { &*cluster } else { other };
                thread::park_timeout(delay);
                let _ = (&stream).write_all(format!("{reply}\n").as_bytes());
            }
        }
    };
    thread::Builder::new().spawn(serve).unwrap();
    address
}

#[test]
fn client_sends_no_request_to_a_server_without_a_cluster_name() {
    let nameless = mock_server("bad unknown request".into(), "done wrong");
    let named = mock_server(format!("done {NAME}"), "done ok");
    assert_eq!(LineClient::new([nameless, named]).ask("set y 1", TIMEOUT).as_deref(), Ok("ok"));
}

#[test]
fn client_uses_the_cluster_of_most_of_its_addresses() {
    let stranger = mock_server("done 00000000000000ff".into(), "done staging");
    // The redirect points to the position of the wrong address.
    let [follower, leader] =
        ["redirect S1", "done ok"].map(|reply| mock_server(format!("done {NAME}"), reply));
    let mut client = LineClient::new([stranger.clone(), follower, leader.clone()]);
    assert_eq!(client.ask("set y 1", TIMEOUT).as_deref(), Ok("ok"));
    // A mock server has one connection at a time.
    drop(client);

    let stopped = Proxy::start().address.to_string();
    let mut client = LineClient::new([stranger.clone(), stopped, leader.clone()]);
    let error = client.ask("set y 1", TIMEOUT).unwrap_err();
    assert!(
        matches!(&error, NoAnswer::Refused(text) if text.contains(&stranger) && text.contains(&leader)),
        "{error}"
    );
    assert_eq!(client.cluster(), None);
}

#[test]
fn read_without_a_reply_has_no_unknown_outcome() {
    // The client cannot parse this reply, which it treats as a lost one.
    let server = mock_server(format!("done {NAME}"), "?");
    assert_eq!(Client::new([server], Duration::from_millis(100)).read(""), Err(NoAnswer::NotDone(None)));
}

#[test]
fn client_with_a_cluster_name_skips_another_cluster_that_answers_first() {
    let [ours, theirs] = ["named-ours", "named-theirs"].map(|test| {
        let mut cluster = Cluster::new(test, 1);
        cluster.start(1, counter(0), |_| {});
        cluster.client().read("").unwrap();
        cluster
    });
    let member = std::fs::read_to_string(ours.data(1).join("member")).unwrap();
    let name = member.lines().find_map(|line| line.strip_prefix("cluster ")).unwrap();
    let name: ClusterName = format!(" {}\r\n", name.to_uppercase()).parse().unwrap();
    let servers = [theirs.addresses(), ours.addresses()].concat();
    assert_eq!(Client::new(servers, TIMEOUT).for_cluster(name).ask("add").as_deref(), Ok("1"));
    assert_eq!([&ours, &theirs].map(|cluster| cluster.client().read("").unwrap()), ["1", "0"]);
    assert!("production".parse::<ClusterName>().is_err());
}

/// A state machine that answers with as many bytes as a request says.
struct Repeat;

impl StateMachine for Repeat {
    type Answer = String;

    fn run(&mut self, command: &[u8]) -> String {
        self.read(command).unwrap()
    }

    fn read(&self, query: &[u8]) -> Option<String> {
        Some("x".repeat(str::from_utf8(query).ok()?.parse().ok()?))
    }
}

#[test]
fn reply_above_the_limit_is_reported_as_too_long() {
    let mut cluster = Cluster::new("long-reply", 1);
    cluster.start(1, Replicated::new(Repeat), |_| {});
    let mut client = cluster.client();
    let longest = (16 << 20) - "done done \n".len();
    assert_eq!(client.read(&longest.to_string()).map(|reply| reply.len()), Ok(longest));
    let too_long = "reply too long: 16777217 bytes (limit 16777216)";
    assert_eq!(client.read(&(longest + 1).to_string()), Err(NoAnswer::Refused(too_long.into())));
    assert_eq!(client.ask(&(longest + 1).to_string()), Err(NoAnswer::Maybe));
    let error = client.last_error().unwrap();
    assert!(error.contains("it was executed") && error.ends_with(too_long), "{error}");
}

#[test]
fn async_batch_of_any_size_completes() {
    let server = mock_server(format!("done {NAME}"), "done done ok");
    // The worker blocks in its first connection until the whole batch is queued.
    let gate = Arc::new(Mutex::new(()));
    let (closed, worker_gate) = (gate.lock().unwrap(), gate.clone());
    let connect = move |stream, _: &str| {
        drop(worker_gate.lock());
        Ok(Box::new(stream) as _)
    };
    let wrapper = Wrapper::new(|stream| Ok(Box::new(stream)), connect);
    let pool = AsyncClient::new([Client::new([server], TIMEOUT).wrapped(wrapper)]).unwrap();
    let batch: Vec<_> = (0..17_000).map(|_| pool.read("")).collect();
    drop(closed);
    assert_eq!(batch.into_iter().map(block_on).find(|answer| answer.as_deref() != Ok("ok")), None);
}

#[test]
fn async_request_outlasts_its_timeout_in_the_queue_while_the_cluster_answers() {
    let timeout = Duration::from_secs(2);
    for (reply, expected) in
        [("done done ok", Ok("ok".into())), ("bad no", Err(NoAnswer::Refused("no".into())))]
    {
        let server = slow_mock_server(format!("done {NAME}"), reply, timeout / 20);
        let pool = AsyncClient::new([Client::new([server], timeout)]).unwrap();
        let batch: Vec<_> = (0..24).map(|_| pool.read("")).collect();
        assert_eq!(batch.into_iter().map(block_on).collect::<Vec<_>>(), vec![expected; 24]);
    }
}

#[test]
fn async_request_expires_in_the_queue_while_the_cluster_does_not_answer() {
    // The worker blocks in its first connection until the test releases it.
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let ((release, released), connections) = (sync_channel::<()>(0), Arc::new(AtomicUsize::new(0)));
    let (released, count) = (Mutex::new(released), connections.clone());
    let connect = move |_, _: &str| {
        count.fetch_add(1, Ordering::SeqCst);
        let _ = released.lock().unwrap().recv();
        Err(std::io::Error::new(std::io::ErrorKind::InvalidData, "unknown certificate"))
    };
    let wrapper = Wrapper::new(|stream| Ok(Box::new(stream)), connect);
    let timeout = Duration::from_millis(500);
    let client = Client::new([listener.local_addr().unwrap().to_string()], timeout).wrapped(wrapper);
    let pool = AsyncClient::new([client]).unwrap();
    let mut first = Vec::new();
    // Repeat the request, because it may expire before the worker runs on a busy machine.
    wait_for("the first connection", || {
        first.push(pool.ask("first"));
        (connections.load(Ordering::SeqCst) > 0).then_some(())
    });
    let queued = pool.ask("queued");
    let expiry = raftglass_node::node::tcp::now() + timeout;
    wait_for("the timeout", || (raftglass_node::node::tcp::now() > expiry).then_some(()));
    drop(release);
    let error = block_on(queued).unwrap_err().to_string();
    assert!(error.ends_with("unknown certificate"), "the error names the cause: {error}");
    assert_eq!(connections.load(Ordering::SeqCst), 1, "an expired request is not sent");
}

#[test]
fn stopping_leader_hands_over_to_a_server_that_is_running() {
    let mut cluster = Cluster::new("hand-over", 5);
    (1..=5).for_each(|number| _ = cluster.start(number, counter(0), |_| {}));
    cluster.elect(&[1]);
    // Every server has all entries, so all are equally up to date.
    (1..=5).for_each(|number| _ = cluster.client_of(number).read("").unwrap());
    cluster.wait_until_all_have_met();
    cluster.stop(5);
    // Each read is confirmed by a new round of replies, which S5 no longer takes part in.
    (0..3).for_each(|_| _ = cluster.client_of(1).read("").unwrap());
    // No server times out, so another one can become leader only through a transfer.
    cluster.hand_over(1);
    assert_ne!(cluster.leader(), 5);
}
