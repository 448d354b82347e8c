//! One `Node` in a WebAssembly instance, as in a browser tab. `reload.test.mjs` drives three of them.

use raftglass::node::{Clock, Disk, ManualHost, Node, Packet, Reply, Service, Transport, Written};
use raftglass::raft::{
    Apply, Durable, Entry, Index, Options, Payload, ServerId, ServerSet, Term, Timer, Write,
};
use raftglass::store::StorageError;
use std::time::Duration;

/// Memory through which the test passes packets and disks.
type Buffer = [u8; 4096];

/// A host with its own random number, or else the default one.
struct Host(ManualHost<Durable>, Option<u64>);

impl Transport for Host {
    fn send(&mut self, packet: Packet) {
        self.0.sent.push(packet);
    }
}

impl Disk for Host {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.0.disk.write(write)
    }
}

impl Clock for Host {
    fn now(&mut self) -> Duration {
        self.0.now
    }

    fn random(&mut self) -> u64 {
        self.1.unwrap_or_else(|| self.0.random())
    }

    fn timeout(&mut self, timer: Timer) -> Duration {
        self.0.timeout(timer)
    }
}

struct Counter(i32);

impl Service for Counter {
    type Answer = i32;

    fn apply(&mut self, apply: &Apply) -> i32 {
        self.0 += i32::from(apply.entry.payload != Payload::Noop);
        self.0
    }
}

type Server = Node<Host, Counter, ()>;

fn copy(bytes: &[u8], buffer: &mut Buffer) -> usize {
    buffer[..bytes.len()].copy_from_slice(bytes);
    bytes.len()
}

#[unsafe(no_mangle)]
extern "C" fn allocate() -> Box<Buffer> {
    Box::new([0; 4096])
}

/// Starts a server from a disk as `save` writes it. `random` is the host's own random number, or 0 for none.
#[unsafe(no_mangle)]
extern "C" fn start_server(number: u8, random: u32, disk: &Buffer, length: usize) -> Option<Box<Server>> {
    let entry = |pair: &[u8]| match pair[1] {
        0 => Entry::noop(Term(pair[0].into())),
        _ => Entry::command(Term(pair[0].into()), *b"x"),
    };
    let log = disk[2..length].chunks(2).map(entry).collect();
    let durable = Durable::recovered(Term(disk[0].into()), ServerId::new(disk[1]), log);
    let host = ManualHost::new(durable.clone(), Duration::from_millis(300) * number.into());
    let host = Host(host, (random > 0).then_some(random.into()));
    let (id, members) = (ServerId::new(number)?, ServerSet::up_to(3));
    Some(Box::new(Node::start(id, members, Options::for_service(), durable, host, Counter(0))))
}

#[unsafe(no_mangle)]
extern "C" fn set_start_id(server: &mut Server, id: u32) {
    server.set_start_id(id.into());
}

/// Writes the term, the vote, and each entry's term and size to `buffer`. Returns the length.
#[unsafe(no_mangle)]
extern "C" fn save(server: &mut Server, buffer: &mut Buffer) -> usize {
    let disk = &server.host().0.disk;
    let mut bytes = vec![disk.term().0 as u8, disk.vote().map_or(0, ServerId::number)];
    bytes.extend(
        disk.log()
            .iter_from(Index(1))
            .flat_map(|(_, entry)| [entry.term.0 as u8, entry.command_bytes() as u8]),
    );
    copy(&bytes, buffer)
}

#[unsafe(no_mangle)]
extern "C" fn receive(server: &mut Server, packet: &Buffer, length: usize) {
    server.receive(Packet::decode(&packet[..length]).expect("a packet"));
}

#[unsafe(no_mangle)]
extern "C" fn increment(server: &mut Server) {
    server.propose(*b"x", ());
}

#[unsafe(no_mangle)]
extern "C" fn query(server: &mut Server) {
    server.read(());
}

/// Advances by one millisecond. Returns the count for an answer, minus the leader's number for a redirect, or 0.
#[unsafe(no_mangle)]
extern "C" fn turn(server: &mut Server) -> i32 {
    server.host().0.now += Duration::from_millis(1);
    match server.turn().expect("the disk works").pop() {
        Some(((), Reply::Done(_) | Reply::Read)) => server.service().0,
        Some(((), Reply::Redirect(Some(leader)))) => -i32::from(leader.number()),
        _ => 0,
    }
}

/// Writes the receiver's number and the next outgoing packet to `buffer`. Returns the length, or 0 for none.
#[unsafe(no_mangle)]
extern "C" fn next_packet(server: &mut Server, buffer: &mut Buffer) -> usize {
    let sent = &mut server.host().0.sent;
    let Some(packet) = (!sent.is_empty()).then(|| sent.remove(0)) else { return 0 };
    let mut bytes = vec![packet.to().number()];
    packet.encode_into(&mut bytes);
    copy(&bytes, buffer)
}
