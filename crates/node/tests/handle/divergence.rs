//! Tests that a handle's server stops if its leader contradicts a committed entry.

use super::{List, config, wait_for};
use raftglass_node::handle::{Error, FileDisk, Handle, Inbox, MemoryDisk, Network, Persister, Wait};
use raftglass_node::node::Packet;
use raftglass_raft::{Body, Entry, EntryId, Index, Message, ServerId, Term};
use std::path::Path;
use std::sync::mpsc::{Sender, channel};
use std::{fs, io};

/// A network that hands its inbox to the test, and drops all outgoing packets.
struct Scripted(Sender<Inbox>);

impl Network for Scripted {
    fn connect(&mut self, inbox: Inbox) -> io::Result<()> {
        self.0.send(inbox).map_err(io::Error::other)
    }

    fn send(&mut self, _: Packet) {}
}

fn start(disk: impl Persister) -> Result<(Handle<List>, Inbox), Error> {
    let (sender, inbox) = channel();
    let server = Handle::start(config(1, 3), Scripted(sender), disk, List::default())?;
    Ok((server, inbox.recv().unwrap()))
}

/// Returns the message with which the leader of `term` commits its own entry at index 1.
fn commit_first_entry(term: u64) -> Packet {
    let [from, to] = [2, 1].map(|number| ServerId::new(number).unwrap());
    let entries = Entry::noop(Term(term)).into();
    let body = Body::AppendEntries { prev_log: EntryId::default(), entries, leader_commit: Index(1) };
    Packet::Raft(Message { from, to, term: Term(term), body })
}

/// Has two leaders commit different entries, and returns the reason for the server's stop.
fn diverge(disk: impl Persister) -> String {
    let (server, inbox) = start(disk).unwrap();
    inbox.deliver(commit_first_entry(1));
    wait_for("the commit", || (server.status().applied == Index(1)).then_some(()));
    assert!(server.status().is_ready());
    inbox.deliver(commit_first_entry(2));
    let reason = server.stopped().wait().unwrap_err().to_string();
    assert!(!server.status().is_ready());
    assert!(reason.contains("contradicts the committed entry 1. Another server has lost data"), "{reason}");
    reason
}

#[test]
fn file_disk_refuses_a_restart_until_the_record_is_deleted() {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("handle-diverged");
    let _ = fs::remove_dir_all(&directory);
    let advice = format!("delete {}, and restart", directory.join("diverged").display());
    assert!(diverge(FileDisk::create(&directory)).contains(&advice));
    let refusal = start(FileDisk::open(&directory)).unwrap_err().to_string();
    assert!(refusal.contains("the committed entry 1") && refusal.contains(&advice), "{refusal}");

    fs::remove_file(directory.join("diverged")).unwrap();
    let (server, inbox) = start(FileDisk::open(&directory)).unwrap();
    inbox.deliver(commit_first_entry(2));
    wait_for("the other entry", || (server.status().applied == Index(1)).then_some(()));
}

#[test]
fn server_with_another_disk_only_stops() {
    let disk = MemoryDisk::new();
    assert!(diverge(disk.clone()).contains("Keep its disk"));
    let (server, _) = start(disk).unwrap();
    assert_eq!(server.status().waits_for, Some(Wait::Backlog));
}
