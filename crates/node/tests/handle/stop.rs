//! Tests that a server stops, and that its callers move on, while its disk, state machine or network hangs.

use super::{List, config, contents, single};
use crate::node::tcp_cluster::wait_for;
use raftglass_node::handle::{
    Config, Error, Handle, Inbox, LocalNetwork, MemoryDisk, Network, Pending, Persister, ServerRole,
    propose_to_leader,
};
use raftglass_node::node::Packet;
use raftglass_raft::{Durable, ServerId, ServerSet, Write};
use std::io;
use std::sync::atomic::AtomicU8;
use std::sync::atomic::Ordering::SeqCst;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

/// Blocks a thread until the test drops the other end.
struct Gate {
    entered: Sender<()>,
    released: Receiver<()>,
}

struct GateControl {
    entered: Receiver<()>,
    _release: Sender<()>,
}

fn gate() -> (Gate, GateControl) {
    let (entered_sender, entered) = channel();
    let (release, released) = channel();
    (Gate { entered: entered_sender, released }, GateControl { entered, _release: release })
}

impl Gate {
    fn block(&self) {
        let _ = self.entered.send(());
        let _ = self.released.recv();
    }
}

/// Hangs at the first command, which follows the no-op and the registration.
struct HangingDisk(MemoryDisk, Gate);

impl Persister for HangingDisk {
    fn load(&mut self, id: ServerId, members: ServerSet) -> io::Result<Durable> {
        self.0.load(id, members)
    }

    fn save(&mut self, write: &Write) -> io::Result<()> {
        if write.log.last_index().0 >= 3 {
            self.1.block();
        }
        self.0.save(write)
    }
}

/// Returns the result of a request that must have completed already.
#[track_caller]
fn completed<T>(pending: Pending<T>) -> Result<T, Error> {
    pending.wait_timeout(Duration::ZERO).expect("the request has ended")
}

fn unknown() -> Result<usize, Error> {
    Err(Error::OutcomeUnknown("the server stopped".into()))
}

#[test]
fn kill_ends_requests_while_the_disk_hangs() {
    let (gate, control) = gate();
    let disk = MemoryDisk::new();
    let server = single(HangingDisk(disk.clone(), gate));
    // Dropped before the server if an assertion fails.
    let control = control;
    let logged = server.propose("x");
    control.entered.recv().unwrap();

    let killed = server.kill();
    assert_eq!(server.status().role, ServerRole::Stopped);
    assert_eq!(completed(logged), unknown());
    assert_eq!(completed(server.propose("y")), Err(Error::Stopped));
    assert_eq!(propose_to_leader(std::slice::from_ref(&server), "y"), Err(Error::Stopped));
    let killed = killed.wait_timeout(Duration::ZERO).expect_err("the disk is still in use");

    drop(control);
    assert_eq!(killed.wait_timeout(Duration::MAX).unwrap(), Ok(()));
    assert_eq!(single(disk).propose("z").wait(), Ok(2));
}

#[test]
fn stop_ends_requests_while_the_disk_hangs() {
    let (gate, control) = gate();
    let server = single(HangingDisk(MemoryDisk::new(), gate));
    let control = control;
    let logged = server.propose("x");
    control.entered.recv().unwrap();

    let stopped = server.stop();
    assert_eq!(logged.wait(), unknown());
    assert_eq!(server.status().role, ServerRole::Stopped);
    let stopped = stopped.wait_timeout(Duration::ZERO).expect_err("the disk is still in use");
    drop(control);
    assert_eq!(stopped.wait(), Ok(()));
}

/// Blocks a server's thread until the result is dropped.
fn block_thread(server: &Handle<List>) -> GateControl {
    let (gate, control) = gate();
    drop(server.read(move |_| gate.block()));
    control.entered.recv().unwrap();
    control
}

#[test]
fn kill_ends_requests_while_the_thread_hangs() {
    let disk = MemoryDisk::new();
    let server = single(disk.clone());
    let control = block_thread(&server);
    let command = server.propose("x");
    let read = server.read(|_| ());
    drop(server.kill());
    assert_eq!(server.status().role, ServerRole::Stopped);
    assert_eq!(completed(command), Err(Error::Stopped));
    assert_eq!(completed(read), Err(Error::Stopped));

    drop(control);
    server.stopped().wait().unwrap();
    assert_eq!(single(disk).propose("y").wait(), Ok(1));
}

#[test]
fn server_can_restart_as_soon_as_its_status_is_stopped() {
    let disk = MemoryDisk::new();
    let network = LocalNetwork::new();
    let mut killed = Vec::new();
    for _ in 0..50 {
        let server =
            Handle::start(Config::new(9, [9]), network.clone(), disk.clone(), List::default()).unwrap();
        drop(server.kill());
        assert_eq!(server.status().role, ServerRole::Stopped);
        killed.push(server);
    }
}

#[test]
#[expect(clippy::disallowed_methods, reason = "on a busy machine, the wait may run out")]
fn kill_waits_briefly_for_the_release() {
    for _ in 0..20 {
        let server = single(MemoryDisk::new());
        let start = Instant::now();
        let is_released = server.kill().wait_timeout(Duration::ZERO).is_ok();
        assert!(is_released || start.elapsed() >= Duration::from_millis(100));
    }
}

#[derive(Clone, Default)]
struct WatchedNetwork {
    network: LocalNetwork,
    /// The number of a server that is cut off, or 0.
    isolated: Arc<AtomicU8>,
    /// Blocks the sender of the next packet with the command `y`, after its delivery.
    on_command: Arc<Mutex<Option<Gate>>>,
    /// The number of that sender.
    hung: Arc<AtomicU8>,
}

impl Network for WatchedNetwork {
    fn connect(&mut self, inbox: Inbox) -> io::Result<()> {
        self.network.connect(inbox)
    }

    fn send(&mut self, packet: Packet) {
        let mut bytes = Vec::new();
        packet.encode_into(&mut bytes);
        let gate = self.on_command.lock().unwrap().take_if(|_| bytes.windows(2).any(|pair| pair == b" y"));
        let sender = packet.from().number();
        if ![sender, packet.to().number()].contains(&self.isolated.load(SeqCst)) {
            self.network.send(packet);
        }
        if let Some(gate) = gate {
            self.hung.store(sender, SeqCst);
            gate.block();
        }
    }
}

/// Starts three servers, and returns them with the position of their leader.
fn start(network: &WatchedNetwork) -> (Vec<Handle<List>>, usize) {
    let start =
        |id| Handle::start(config(id, 3), network.clone(), MemoryDisk::new(), List::default()).unwrap();
    let servers: Vec<_> = (1..=3).map(start).collect();
    let leader = wait_for("a leader", || servers.iter().position(|server| server.status().is_leader()));
    (servers, leader)
}

#[test]
fn drop_does_not_kill_a_server_that_is_stopping() {
    let other = single(MemoryDisk::new());
    let server = single(MemoryDisk::new());
    let control = block_thread(&server);
    let change = server.changed(server.status());
    let stopped = server.stop();
    // A drop in a server's thread does not wait.
    other.read(move |_| drop(server)).wait().unwrap();
    assert!(change.wait_timeout(Duration::ZERO).is_err(), "a kill would have changed the role");
    drop(control);
    assert_eq!(stopped.wait(), Ok(()));
}

#[test]
fn command_moves_on_from_a_leader_that_has_not_logged_it() {
    let network = WatchedNetwork::default();
    let (servers, leader) = start(&network);
    // Without a majority, this leader cannot open its session.
    network.isolated.store(leader as u8 + 1, SeqCst);
    assert_eq!(propose_to_leader(&servers, "x"), Ok(1));
    network.isolated.store(0, SeqCst);
    assert_eq!(servers[leader].read(|list| list.0.len()).wait(), Ok(1));
}

#[test]
fn command_moves_on_from_a_leader_that_hangs() {
    let (servers, leader) = start(&WatchedNetwork::default());
    assert_eq!(propose_to_leader(&servers, "x"), Ok(1));
    let control = block_thread(&servers[leader]);
    assert_eq!(propose_to_leader(&servers, "y"), Ok(2));
    drop(control);
    assert_eq!(propose_to_leader(&servers, "z"), Ok(3));
}

#[test]
fn command_stays_at_a_leader_that_has_logged_it() {
    let (gate, control) = gate();
    let network = WatchedNetwork::default();
    let (servers, _) = start(&network);
    assert_eq!(propose_to_leader(&servers, "x"), Ok(1));
    // The next command reaches a follower, but its leader then hangs.
    *network.on_command.lock().unwrap() = Some(gate);
    thread::scope(|scope| {
        let result = scope.spawn(|| propose_to_leader(&servers, "y"));
        control.entered.recv().unwrap();
        let hung = usize::from(network.hung.load(SeqCst)) - 1;
        let mut others = servers.clone();
        others.remove(hung);
        propose_to_leader(&others, "z").unwrap();
        drop(control);
        result.join().unwrap().unwrap();
    });
    let mut executed = contents(&servers[0]);
    executed.sort();
    assert_eq!(executed, [b"x", b"y", b"z"]);
}
