//! Tests of TCP servers and clients that run in the test's own process.

use super::id;
use super::tcp::Tickets;
use super::tcp_cluster::create_if_missing;
use raftglass_node::node::tcp::{
    AsyncClient, Client, Failure, Journal, LineClient, NodeEvent, Server, Settings, Wrapper,
};
use raftglass_node::node::{Leadership, Replicated, StateMachine};
use raftglass_test_support::proxy::Proxy;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::pin::pin;
use std::sync::Arc;
use std::sync::mpsc::sync_channel;
use std::task::{Context, Poll, Wake, Waker};
use std::thread::{self, Thread};
use std::time::Duration;

/// Every server can be given the full address list, including its own address.
#[test]
fn server_does_not_connect_to_itself() {
    let data = format!("{}/node-tcp-itself", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&data);
    let proxy = Proxy::start();
    let (log_sender, server_log) = sync_channel(100);
    let mut settings = Settings::new(id(1), "127.0.0.1:0", [(id(1), proxy.address.to_string())], data);
    settings.journal = Journal::new(move |line| log_sender.send(line).expect("the receiver is alive"));
    create_if_missing(&settings);
    let server = Server::start(settings, Replicated::new(Tickets::default())).expect("the server starts");
    proxy.set_target(Some(server.address()));
    thread::Builder::new().spawn(move || server.run()).expect("a thread");
    let mut client = Client::new([proxy.address.to_string()], Duration::from_secs(60));
    client.ask("t anna").expect("an answer");
    // Run long enough for a connection to itself, if there were one, to be rejected.
    (0..20).for_each(|_| _ = client.read("t").expect("an answer"));
    let lines: Vec<String> = server_log.try_iter().collect();
    assert!(lines.iter().all(|line| !line.contains("handshake with S1 at")), "{lines:?}");
}

/// Starts a single-server cluster for `machine` in a thread, and returns its address.
fn start_single_server(
    test: &str,
    machine: impl StateMachine<Answer = String> + Send + 'static,
    configure: impl Fn(&mut Settings),
) -> String {
    let data = format!("{}/node-tcp-{test}", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&data);
    let mut settings = Settings::new(id(1), "127.0.0.1:0", [], data);
    configure(&mut settings);
    create_if_missing(&settings);
    let server = Server::start(settings, Replicated::new(machine)).expect("the server starts");
    let address = server.address().to_string();
    thread::Builder::new().spawn(move || server.run()).expect("a thread");
    address
}

struct Counter(u64);

impl StateMachine for Counter {
    type Answer = String;

    fn run(&mut self, _: &[u8]) -> String {
        self.0 += 1;
        self.0.to_string()
    }
}

struct Divider;

impl StateMachine for Divider {
    type Answer = String;

    fn run(&mut self, command: &[u8]) -> String {
        let divisor: u64 =
            String::from_utf8_lossy(command).parse().expect("`check` has validated the command");
        (100 / divisor).to_string()
    }

    fn read(&self, query: &[u8]) -> Option<String> {
        Some(char::from(query[3]).to_string())
    }

    fn check(command: &[u8]) -> Result<(), String> {
        let is_number = command.iter().all(u8::is_ascii_digit);
        if is_number { Ok(()) } else { Err("this is no number".into()) }
    }
}

#[test]
fn panic_in_a_check_or_read_fails_only_that_request() {
    let address = start_single_server("panics", Divider, |_| {});
    let mut client = Client::new([address], Duration::from_secs(60));
    for _ in 0..2 {
        let refusals = [client.ask("five"), client.read("?")];
        for (refusal, reason) in refusals.into_iter().zip(["no number", "out of bounds"]) {
            let message = refusal.expect_err("the request is rejected").to_string();
            assert!(message.starts_with("refused: ") && message.contains(reason), "{message}");
        }
        assert_eq!(client.ask("5").as_deref(), Ok("20"));
        assert_eq!(client.read("what").as_deref(), Ok("t"));
    }
}

#[test]
fn clients_share_limited_slots_and_rejections_state_the_limit() {
    let address = start_single_server("crowd", Divider, |settings| settings.clients = 2);
    let mut clients: Vec<_> =
        (0..3).map(|_| Client::new([address.clone()], Duration::from_secs(60))).collect();
    for _ in 0..2 {
        clients.iter_mut().for_each(|client| assert_eq!(client.ask("5").as_deref(), Ok("20")));
    }
    let full = start_single_server("full", Divider, |settings| settings.clients = 0);
    let message =
        Client::new([full], Duration::from_secs(1)).ask("5").expect_err("the server is full").to_string();
    assert!(message.contains("has reached its limit of 0 clients"), "{message}");
}

/// A long-running process, or its tests, can restart a server. The leadership transfer avoids waiting for an
/// election timeout.
#[test]
fn stopped_leader_transfers_leadership_and_restarts_in_process() {
    let proxies: Vec<Proxy> = (1..=3).map(|_| Proxy::start()).collect();
    let addresses: Vec<String> = proxies.iter().map(|proxy| proxy.address.to_string()).collect();
    let data = format!("{}/node-tcp-stopped", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&data);
    let (leader_sender, leaders) = sync_channel(100);
    let start = |number: u8, listen: &str| {
        let peers = (1..).map(id).zip(addresses.clone());
        let mut settings = Settings::new(id(number), listen, peers, format!("{data}/S{number}"));
        settings.journal = Journal::new(|_| {});
        let leader_sender = leader_sender.clone();
        settings.watch(move |event| {
            if let NodeEvent::Leadership(Leadership { leader: Some(leader), .. }) = event
                && leader == id(number)
            {
                leader_sender.send(number).expect("the receiver is alive");
            }
        });
        create_if_missing(&settings);
        let server = Server::start(settings, Replicated::new(Tickets::default())).expect("the server starts");
        let (address, stopper) = (server.address(), server.stopper());
        proxies[usize::from(number) - 1].set_target(Some(address));
        let running = thread::Builder::new().spawn(move || server.run()).expect("a thread");
        (address, stopper, running)
    };
    let mut servers: Vec<_> = (1..=3).map(|number| Some(start(number, "127.0.0.1:0"))).collect();
    let mut client = Client::new(addresses.clone(), Duration::from_secs(60));
    assert_eq!(client.ask("A1 Ann").as_deref(), Ok("Ann\n1"));
    for round in 2..5 {
        let leader = leaders.recv_timeout(Duration::from_secs(60)).expect("a leader");
        let (address, stopper, running) =
            servers[usize::from(leader) - 1].take().expect("the server is running");
        stopper.stop();
        assert!(matches!(running.join().expect("no panic"), Failure::Stopped));
        assert_eq!(client.ask("A1 Ann").as_deref(), Ok(&*format!("Ann\n{round}")));
        servers[usize::from(leader) - 1] = Some(start(leader, &address.to_string()));
    }
    for (_, stopper, running) in servers.into_iter().flatten() {
        stopper.stop();
        running.join().expect("no panic");
    }
}

#[test]
fn warns_once_when_the_log_outgrows_memory() {
    let (log_sender, server_log) = sync_channel(100);
    let address = start_single_server("large", Counter(0), |settings| {
        settings.memory = Some(6_000_000);
        let log_sender = log_sender.clone();
        settings.journal = Journal::new(move |line| _ = log_sender.try_send(line));
    });
    let mut client = Client::new([address.clone()], Duration::from_secs(60));
    let large = "x".repeat(10_000);
    // Retry, because a status request may time out on a busy machine.
    let status = || {
        std::iter::repeat_with(|| LineClient::new([address.clone()]).status())
            .find_map(Result::ok)
            .expect("the server is running")
    };
    // The status includes the log's size only after admission.
    client.ask("add one").expect("an answer");
    assert!(status().contains(" log 0 MB "), "{}", status());
    for _ in 0..300 {
        client.ask(&large).expect("an answer");
    }
    assert!(status().contains(" log 3 MB "), "{}", status());
    let warnings = server_log.try_iter().filter(|line| line.contains("move to a new log soon"));
    assert_eq!(warnings.count(), 1);
}

/// A stand-in for TLS that XORs every byte with a key.
struct XorStream(TcpStream);

const XOR_KEY: u8 = 0x5a;

impl Read for XorStream {
    fn read(&mut self, bytes: &mut [u8]) -> std::io::Result<usize> {
        let read = self.0.read(bytes)?;
        bytes[..read].iter_mut().for_each(|byte| *byte ^= XOR_KEY);
        Ok(read)
    }
}

impl Write for XorStream {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.write(&bytes.iter().map(|byte| byte ^ XOR_KEY).collect::<Vec<_>>())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        self.0.flush()
    }
}

#[test]
fn wrapper_applies_to_peer_and_client_connections() {
    let proxies: Vec<Proxy> = (1..=3).map(|_| Proxy::start()).collect();
    let addresses: Vec<String> = proxies.iter().map(|proxy| proxy.address.to_string()).collect();
    let wrapper =
        Wrapper::new(|stream| Ok(Box::new(XorStream(stream))), |stream, _| Ok(Box::new(XorStream(stream))));
    let data = format!("{}/node-tcp-veiled", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&data);
    for (number, proxy) in (1..).zip(&proxies) {
        let peers = (1..).map(id).zip(addresses.clone());
        let mut settings = Settings::new(id(number), "127.0.0.1:0", peers, format!("{data}/S{number}"));
        settings.journal = Journal::new(|_| {});
        settings.wrapper = Some(wrapper.clone());
        create_if_missing(&settings);
        let server = Server::start(settings, Replicated::new(Counter(0))).expect("the server starts");
        proxy.set_target(Some(server.address()));
        thread::Builder::new().spawn(move || server.run()).expect("a thread");
    }
    let client = || Client::new(addresses.clone(), Duration::from_secs(60));
    assert_eq!(client().wrapped(wrapper).ask("add one").as_deref(), Ok("1"));
    let status = LineClient::new(addresses.clone()).status();
    assert!(status.is_err(), "{status:?}");
}

/// A stream that fails on the first read or write, as TLS does for an untrusted certificate.
struct Untrusted;

impl Read for Untrusted {
    fn read(&mut self, _: &mut [u8]) -> std::io::Result<usize> {
        Err(std::io::Error::new(std::io::ErrorKind::InvalidData, "unknown issuer"))
    }
}

impl Write for Untrusted {
    fn write(&mut self, _: &[u8]) -> std::io::Result<usize> {
        self.read(&mut [])
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

#[test]
fn client_reports_the_handshake_error() {
    let address = start_single_server("untrusted", Counter(0), |_| {});
    let tls = Wrapper::new(|_| Ok(Box::new(Untrusted)), |_, _| Ok(Box::new(Untrusted)));
    let mut client = Client::new([address.clone()], Duration::from_secs(1)).wrapped(tls);
    let message = client.ask("add one").expect_err("the handshake fails").to_string();
    assert!(message.ends_with(&format!("{address}: unknown issuer")), "{message}");
}

struct Unpark(Thread);

impl Wake for Unpark {
    fn wake(self: Arc<Self>) {
        self.0.unpark();
    }
}

/// A minimal executor that runs a future to completion.
pub fn block_on<F: Future>(future: F) -> F::Output {
    let (mut future, waker) = (pin!(future), Waker::from(Arc::new(Unpark(thread::current()))));
    loop {
        match future.as_mut().poll(&mut Context::from_waker(&waker)) {
            Poll::Ready(answer) => return answer,
            Poll::Pending => thread::park(),
        }
    }
}

#[test]
fn async_client_handles_concurrent_requests() {
    let address = start_single_server("async", Divider, |_| {});
    let clients = (0..3).map(|_| Client::new([address.clone()], Duration::from_secs(60)));
    let clients = AsyncClient::new(clients).expect("threads");
    let pending: Vec<_> = (1..=20).map(|divisor| (divisor, clients.ask(&divisor.to_string()))).collect();
    for (divisor, answer) in pending {
        assert_eq!(block_on(answer), Ok((100 / divisor).to_string()));
    }
    assert_eq!(block_on(clients.read("what")).as_deref(), Ok("t"));
    assert!(block_on(AsyncClient::new([]).expect("an empty pool spawns no thread").ask("1")).is_err());
}
