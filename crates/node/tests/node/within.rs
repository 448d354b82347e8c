//! Servers over TCP within the process of their service.

use super::id;
use super::proxy::Proxy;
use super::tcp::Tickets;
use raftglass_node::node::tcp::{
    AsyncClient, Client, Failure, Journal, Lines, NodeEvent, Server, Settings, Wrapper,
};
use raftglass_node::node::{Leadership, Replicated, Service as _, StateMachine};
use raftglass_node::store::LogFile;
use raftglass_raft::{Apply, Index};
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::pin::pin;
use std::sync::Arc;
use std::sync::mpsc::sync_channel;
use std::task::{Context, Poll, Wake, Waker};
use std::thread::{self, Thread};
use std::time::Duration;

/// Who has one list for all servers may pass it on as it is.
#[test]
fn a_server_does_not_look_for_itself() {
    let data = format!("{}/node-tcp-itself", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&data);
    let port = TcpListener::bind("127.0.0.1:0").expect("a free port").local_addr().expect("an address");
    let (note, notes) = sync_channel(100);
    let mut settings = Settings::new(id(1), port.to_string(), [(id(1), port.to_string())], data);
    settings.journal = Journal::new(move |line| note.send(line).expect("somebody reads it"));
    let server = Server::start(settings, Replicated::new(Tickets::default())).expect("it starts");
    thread::Builder::new().spawn(move || server.run()).expect("a thread");
    let mut client = Client::new([port.to_string()], Duration::from_secs(60));
    client.ask("t anna").expect("an answer");
    // Keeps its link busy for long enough to be refused.
    (0..20).for_each(|_| _ = client.read("t").expect("an answer"));
    let said: Vec<String> = notes.try_iter().collect();
    assert!(said.iter().all(|line| !line.contains("handshake with S1 at")), "{said:?}");
}

/// The server of a state machine, alone in this process.
fn alone(
    test: &str,
    machine: impl StateMachine<Answer = String> + Send + 'static,
    change: impl Fn(&mut Settings),
) -> String {
    let data = format!("{}/node-tcp-{test}", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&data);
    let mut settings = Settings::new(id(1), "127.0.0.1:0", [], data);
    change(&mut settings);
    let server = Server::start(settings, Replicated::new(machine)).expect("it starts");
    let address = server.address().to_string();
    thread::Builder::new().spawn(move || server.run()).expect("a thread");
    address
}

struct Counter(u64);

impl StateMachine for Counter {
    type Answer = String;

    fn run(&mut self, command: &[u8]) -> String {
        assert_ne!(command, b"panic");
        self.0 += 1;
        self.0.to_string()
    }
}

struct Divider;

impl StateMachine for Divider {
    type Answer = String;

    fn run(&mut self, command: &[u8]) -> String {
        let by: u64 = String::from_utf8_lossy(command).parse().expect("it was checked");
        (100 / by).to_string()
    }

    fn read(&self, question: &[u8]) -> Option<String> {
        Some(char::from(question[3]).to_string())
    }

    fn check(command: &[u8]) -> Result<(), String> {
        let is_number = command.iter().all(u8::is_ascii_digit);
        if is_number { Ok(()) } else { Err("this is no number".into()) }
    }
}

#[test]
fn a_request_at_which_the_service_panics_is_refused_and_the_next_one_answered() {
    let address = alone("panics", Divider, |_| {});
    let mut client = Client::new([address], Duration::from_secs(60));
    for _ in 0..2 {
        let refusals = [client.ask("five"), client.ask("0"), client.read("?")];
        for (refusal, why) in refusals.into_iter().zip(["no number", "divide by zero", "out of bounds"]) {
            let said = refusal.expect_err("it is refused").to_string();
            assert!(said.starts_with("refused: ") && said.contains(why), "{said}");
        }
        assert_eq!(client.ask("5").as_deref(), Ok("20"));
        assert_eq!(client.read("what").as_deref(), Ok("t"));
    }
}

#[test]
fn a_client_without_a_place_is_told_how_many_there_are_and_others_take_turns() {
    let address = alone("crowd", Divider, |settings| settings.clients = 2);
    let mut clients: Vec<_> =
        (0..3).map(|_| Client::new([address.clone()], Duration::from_secs(60))).collect();
    for _ in 0..2 {
        clients.iter_mut().for_each(|client| assert_eq!(client.ask("5").as_deref(), Ok("20")));
    }
    let full = alone("full", Divider, |settings| settings.clients = 0);
    let said =
        Client::new([full], Duration::from_secs(1)).ask("5").expect_err("there is no place").to_string();
    assert!(said.contains("has reached its limit of 0 clients"), "{said}");
}

/// As a service does that lives on, or its tests. The cluster is not without a leader for as long as an election takes.
#[test]
fn a_server_that_is_stopped_hands_over_and_starts_again_in_its_process() {
    let ways: Vec<Proxy> = (1..=3).map(|_| Proxy::new()).collect();
    let addresses: Vec<String> = ways.iter().map(|way| way.address.to_string()).collect();
    let data = format!("{}/node-tcp-stopped", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&data);
    let (leads, leaders) = sync_channel(100);
    let start = |number: u8, listen: &str| {
        let peers = (1..).map(id).zip(addresses.clone());
        let mut settings = Settings::new(id(number), listen, peers, format!("{data}/S{number}"));
        settings.journal = Journal::new(|_| {});
        let leads = leads.clone();
        settings.watch(move |seen| {
            if let NodeEvent::Leadership(Leadership { leader: Some(leader), .. }) = seen
                && leader == id(number)
            {
                leads.send(number).expect("somebody listens");
            }
        });
        let server = Server::start(settings, Replicated::new(Tickets::default())).expect("it starts");
        let (address, stopper) = (server.address(), server.stopper());
        ways[usize::from(number) - 1].lead_to(Some(address));
        let running = thread::Builder::new().spawn(move || server.run()).expect("a thread");
        (address, stopper, running)
    };
    let mut servers: Vec<_> = (1..=3).map(|number| Some(start(number, "127.0.0.1:0"))).collect();
    let mut client = Client::new(addresses.clone(), Duration::from_secs(60));
    assert_eq!(client.ask("A1 Ann").as_deref(), Ok("Ann\n1"));
    for round in 2..5 {
        let leader = leaders.recv_timeout(Duration::from_secs(60)).expect("a leader");
        let (address, stopper, running) = servers[usize::from(leader) - 1].take().expect("it runs");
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

/// As the documentation tells whoever has a log that becomes too long.
#[test]
fn a_new_log_begins_with_the_state_of_the_old_one() {
    let data = ["old", "new"].map(|log| format!("{}/node-tcp-{log}-log", env!("CARGO_TARGET_TMPDIR")));
    let serve = |data: &str, counter: Counter, questions: &dyn Fn(Client)| {
        let _ = std::fs::remove_dir_all(data);
        let settings = Settings::new(id(1), "127.0.0.1:0", [], data);
        let server = Server::start(settings, Replicated::new(counter)).expect("it starts");
        let (address, stopper) = (server.address().to_string(), server.stopper());
        let running = thread::Builder::new().spawn(move || server.run()).expect("a thread");
        questions(Client::new([address], Duration::from_secs(60)));
        stopper.stop();
        running.join().expect("no panic");
    };
    serve(&data[0], Counter(0), &|mut client| {
        ["1", "2", "3"].iter().for_each(|count| assert_eq!(client.ask("add one").as_deref(), Ok(*count)));
        client.ask("panic").expect_err("it is refused");
    });
    let durable = LogFile::open(Path::new(&data[0])).expect("it is free").recover().expect("it is whole");
    // What the documentation calls `replayed`.
    let mut counter = Replicated::new(Counter(0));
    for (index, entry) in durable.log().iter_from(Index(1)) {
        let _ = catch_unwind(AssertUnwindSafe(|| counter.apply(&Apply { index, entry: entry.clone() })));
    }
    serve(&data[1], Counter(counter.machine().0), &|mut client| {
        assert_eq!(client.ask("add one").as_deref(), Ok("4"));
    });
}

#[test]
fn a_server_says_in_time_that_its_log_becomes_too_large() {
    let (notes, journal) = sync_channel(100);
    let address = alone("large", Counter(0), |settings| {
        settings.memory = Some(10_000_000);
        let notes = notes.clone();
        settings.journal = Journal::new(move |line| _ = notes.try_send(line));
    });
    let mut client = Client::new([address.clone()], Duration::from_secs(60));
    let large = "x".repeat(10_000);
    // A busy machine may take longer than a status is waited for.
    let status = || {
        std::iter::repeat_with(|| Lines::new([address.clone()]).status())
            .find_map(Result::ok)
            .expect("it runs")
    };
    // It says more once it takes part.
    client.ask("add one").expect("an answer");
    assert!(status().ends_with(" log 0 MB"), "{}", status());
    for _ in 0..300 {
        client.ask(&large).expect("an answer");
    }
    assert!(status().ends_with(" log 6 MB"), "{}", status());
    let warnings = journal.try_iter().filter(|line| line.contains("move to a new log soon"));
    assert_eq!(warnings.count(), 1);
}

/// Stands for TLS: whoever does not know the secret understands nothing.
struct Veiled(TcpStream);

const SECRET: u8 = 0x5a;

impl Read for Veiled {
    fn read(&mut self, bytes: &mut [u8]) -> std::io::Result<usize> {
        let read = self.0.read(bytes)?;
        bytes[..read].iter_mut().for_each(|byte| *byte ^= SECRET);
        Ok(read)
    }
}

impl Write for Veiled {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.write(&bytes.iter().map(|byte| byte ^ SECRET).collect::<Vec<_>>())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        self.0.flush()
    }
}

#[test]
fn servers_and_clients_speak_through_what_is_put_around_their_connections() {
    let ways: Vec<Proxy> = (1..=3).map(|_| Proxy::new()).collect();
    let addresses: Vec<String> = ways.iter().map(|way| way.address.to_string()).collect();
    let veil = Wrapper::new(|stream| Ok(Box::new(Veiled(stream))), |stream, _| Ok(Box::new(Veiled(stream))));
    let data = format!("{}/node-tcp-veiled", env!("CARGO_TARGET_TMPDIR"));
    let _ = std::fs::remove_dir_all(&data);
    for (number, way) in (1..).zip(&ways) {
        let peers = (1..).map(id).zip(addresses.clone());
        let mut settings = Settings::new(id(number), "127.0.0.1:0", peers, format!("{data}/S{number}"));
        settings.journal = Journal::new(|_| {});
        settings.wrapper = Some(veil.clone());
        let server = Server::start(settings, Replicated::new(Counter(0))).expect("it starts");
        way.lead_to(Some(server.address()));
        thread::Builder::new().spawn(move || server.run()).expect("a thread");
    }
    let client = || Client::new(addresses.clone(), Duration::from_secs(60));
    assert_eq!(client().wrapped(veil).ask("add one").as_deref(), Ok("1"));
    let status = Lines::new(addresses.clone()).status();
    assert!(status.is_err(), "{status:?}");
}

/// As TLS reports a certificate that it does not trust: at the first read or write.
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
fn a_client_says_why_its_handshake_fails() {
    let address = alone("untrusted", Counter(0), |_| {});
    let tls = Wrapper::new(|_| Ok(Box::new(Untrusted)), |_, _| Ok(Box::new(Untrusted)));
    let mut client = Client::new([address.clone()], Duration::from_secs(1)).wrapped(tls);
    let said = client.ask("add one").expect_err("it trusts nobody").to_string();
    assert!(said.ends_with(&format!("{address}: unknown issuer")), "{said}");
}

struct Unpark(Thread);

impl Wake for Unpark {
    fn wake(self: Arc<Self>) {
        self.0.unpark();
    }
}

/// What every async runtime does.
fn block_on<F: Future>(future: F) -> F::Output {
    let (mut future, waker) = (pin!(future), Waker::from(Arc::new(Unpark(thread::current()))));
    loop {
        match future.as_mut().poll(&mut Context::from_waker(&waker)) {
            Poll::Ready(answer) => return answer,
            Poll::Pending => thread::park(),
        }
    }
}

#[test]
fn async_code_asks_for_many_commands_at_once() {
    let address = alone("async", Divider, |_| {});
    let clients = (0..3).map(|_| Client::new([address.clone()], Duration::from_secs(60)));
    let clients = AsyncClient::new(clients).expect("threads");
    let asked: Vec<_> = (1..=20).map(|by| (by, clients.ask(&by.to_string()))).collect();
    for (by, answer) in asked {
        assert_eq!(block_on(answer), Ok((100 / by).to_string()));
    }
    assert_eq!(block_on(clients.read("what")).as_deref(), Ok("t"));
    assert!(block_on(AsyncClient::new([]).expect("no thread").ask("1")).is_err());
}
