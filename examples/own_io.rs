//! Three servers on a network and disks of their own: channels of bytes, and two text files each.
//!
//! Each run adds one to a counter. The files are in the temporary directory, so the value survives a restart.
//! Create them with the first run: `cargo run --example own_io -- --create`.

// This example needs threads and files, which browsers do not have.
#![cfg_attr(target_arch = "wasm32", no_main)]
#![cfg(not(target_arch = "wasm32"))]

use raftglass::handle::{Config, Handle, Inbox, Network, Persister, StateMachine, propose_to_leader};
use raftglass::node::Packet;
use raftglass::raft::{Durable, Entry, Index, Payload, ServerId, ServerSet, Term, Write};
use std::error::Error;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write as _};
use std::path::PathBuf;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::time::Duration;
use std::{env, thread};

/// A network of bounded channels. With sockets, a thread or task for each peer would drain its channel.
struct Channels {
    /// The channel to each server, S1 first.
    outgoing: Vec<SyncSender<Vec<u8>>>,
    incoming: Option<Receiver<Vec<u8>>>,
}

impl Network for Channels {
    fn connect(&mut self, inbox: Inbox) -> io::Result<()> {
        let incoming = self.incoming.take().ok_or(ErrorKind::AddrInUse)?;
        thread::Builder::new().spawn(move || {
            for bytes in incoming.iter().take_while(|_| !inbox.is_closed()) {
                match Packet::decode(&bytes) {
                    Ok(packet) => inbox.deliver(packet),
                    Err(error) => eprintln!("{}: {error}", inbox.id()),
                }
            }
        })?;
        Ok(())
    }

    fn send(&mut self, packet: Packet) {
        let mut bytes = Vec::new();
        packet.encode_into(&mut bytes);
        // Raft resends what is lost, so a full channel is no error.
        let _ = self.outgoing[packet.to().position()].try_send(bytes);
    }
}

/// A directory with two files. `owner` names the server and the members. The first line of `state` has the term and the
/// vote. Each further line is an entry: its term and, unless it is a no-op, its bytes.
///
/// Each write replaces `state`. For a long log, store only the entries from `Write::changed_from` on.
struct TextDisk {
    directory: PathBuf,
    /// Only the operator knows this. A missing file may as well mean a wrong path.
    is_first_start: bool,
}

impl TextDisk {
    /// Refuses another server's disk, with which this one could vote twice, and other members, whose majority differs.
    fn check_owner(&self, id: ServerId, members: ServerSet) -> io::Result<()> {
        let owner = format!("{id} of {:?}", Vec::from_iter(members.iter().map(ServerId::number)));
        match fs::read_to_string(self.directory.join("owner")) {
            Ok(stored) if stored == owner => Ok(()),
            Ok(stored) => Err(io::Error::other(format!(
                "{} belongs to {stored}, not to {owner}. Each server needs its own disk, and the members cannot change",
                self.directory.display()
            ))),
            Err(error) if error.kind() == ErrorKind::NotFound => self.replace_file("owner", &owner),
            Err(error) => Err(error),
        }
    }

    /// Replaces a file atomically and durably.
    fn replace_file(&self, name: &str, text: &str) -> io::Result<()> {
        let temporary = self.directory.join(format!("{name}.new"));
        let mut file = File::create(&temporary)?;
        file.write_all(text.as_bytes())?;
        file.sync_all()?;
        fs::rename(temporary, self.directory.join(name))?;
        // The rename is durable only once the directory is flushed.
        if cfg!(unix) { File::open(&self.directory)?.sync_all() } else { Ok(()) }
    }
}

impl Persister for TextDisk {
    fn load(&mut self, id: ServerId, members: ServerSet) -> io::Result<Durable> {
        let file = self.directory.join("state");
        let error = |problem| io::Error::other(format!("{} {problem}", file.display()));
        match (file.try_exists()?, self.is_first_start) {
            (true, false) => {}
            (true, true) => return Err(error("exists already. Run without --create")),
            (false, false) => return Err(error("is missing. If this is the first run, pass --create")),
            (false, true) => {
                fs::create_dir_all(&self.directory)?;
                self.replace_file("state", "0 0\n")?;
            }
        }
        self.check_owner(id, members)?;
        parse(&fs::read_to_string(&file)?).ok_or_else(|| error("is damaged"))
    }

    fn save(&mut self, write: &Write) -> io::Result<()> {
        let mut text = format!("{} {}\n", write.term, write.vote.map_or(0, ServerId::number));
        for (_, Entry { term, payload }) in write.log.iter_from(Index(1)) {
            text += &match payload {
                Payload::Noop => format!("{term}\n"),
                Payload::Command(bytes) => format!("{term} {:?}\n", &bytes[..]),
            };
        }
        self.replace_file("state", &text)
    }
}

fn parse(text: &str) -> Option<Durable> {
    let mut lines = text.lines();
    let (term, vote) = lines.next()?.split_once(' ')?;
    let log = lines.map(parse_entry).collect::<Option<_>>()?;
    Some(Durable::recovered(Term(term.parse().ok()?), ServerId::new(vote.parse().ok()?), log))
}

fn parse_entry(line: &str) -> Option<Entry> {
    let Some((term, list)) = line.split_once(" [") else {
        return Some(Entry::noop(Term(line.parse().ok()?)));
    };
    let bytes = list.strip_suffix(']')?.split_terminator(", ").map(|byte| byte.parse().ok());
    Some(Entry::command(Term(term.parse().ok()?), bytes.collect::<Option<Vec<u8>>>()?))
}

struct Counter(u64);

impl StateMachine for Counter {
    type Answer = u64;

    fn run(&mut self, _command: &[u8]) -> u64 {
        self.0 += 1;
        self.0
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    let (outgoing, incoming): (Vec<_>, Vec<_>) = (1..=3).map(|_| sync_channel(2048)).unzip();
    let is_first_start = env::args().any(|argument| argument == "--create");
    let mut servers = Vec::new();
    for (id, incoming) in (1..).zip(incoming) {
        let network = Channels { outgoing: outgoing.clone(), incoming: Some(incoming) };
        let disk =
            TextDisk { directory: env::temp_dir().join(format!("raftglass-own_io/S{id}")), is_first_start };
        let mut config = Config::new(id, 1..=3);
        // Under overload, refuse commands instead of filling the memory.
        config.max_queued_bytes = Some(16 << 20);
        // Callers give up after 2 seconds, so refuse what cannot be answered by then.
        config.max_queue_time = Some(Duration::from_secs(1));
        servers.push(Handle::start(config, network, disk, Counter(0))?);
    }
    println!("The counter is {}.", propose_to_leader(&servers, "increment")?);
    Ok(())
}
