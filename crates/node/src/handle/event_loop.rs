//! Runs a server in its own threads, on a [`Network`] and a [`Persister`].

use super::driver::Driver;
use super::release::await_release;
use super::server::{Event, Server};
use super::shared::Shared;
use super::{Config, Handle, Inbox, Network, Persister, StateMachine, Status};
use crate::node::{Divergence, Packet, Transport, takeover};
use crate::runtime::disk_thread::DiskThread;
use crate::runtime::host::{Host, HostDisk};
use crate::runtime::open_directory::OpenDirectory;
use crate::runtime::panics::catch_panic;
use crate::runtime::time::now;
use crate::runtime::{MAX_EVENTS_PER_TURN, divergence_file};
use crate::store::StorageError;
use raftglass_raft::Write;
use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};

/// Capacity of the event queue. Packets beyond it are dropped.
const EVENT_QUEUE_CAPACITY: usize = 8192;

/// Implements [`Handle::start`].
pub(super) fn start<M: StateMachine<Answer: Send> + Send + 'static>(
    config: &Config,
    mut network: impl Network,
    mut disk: impl Persister,
    machine: M,
) -> io::Result<Handle<M>> {
    let (id, members) = config.validate().map_err(io::Error::other)?;
    await_release(id);
    disk.announce_max_command_bytes(config.max_command_bytes);
    let durable = disk.load(id, members)?;
    // A handle registers before its first command, so such a log is from another kind of server.
    if !takeover::has_registration(durable.log()) {
        takeover::check_sessions(durable.log(), |_, _| true).map_err(io::Error::other)?;
    }
    let (sender, events) = sync_channel(EVENT_QUEUE_CAPACITY);
    let inbox_sender = Arc::new(sender.clone());
    network.connect(Inbox {
        id,
        members,
        recovered_term: durable.term(),
        events: Arc::downgrade(&inbox_sender),
    })?;

    let directory = disk.data_directory().map(|path| (path.into(), OpenDirectory::new(path)));
    let host = Host {
        transport: NetworkTransport(network),
        disk: start_disk(disk, sender.clone())?,
        election_timeout: config.election_timeout.clone(),
        heartbeat: config.heartbeat,
    };

    // If the queue is full, the event loop is awake.
    let wake = move || _ = sender.try_send(Event::Wake);
    let shared = Shared::new(Status::recovered(id, &durable), config.clone(), now, wake);
    let server = Server::start(config, id, members, durable, host, machine);
    let event_loop = EventLoop { events, _inbox_sender: inbox_sender, server, directory };
    Handle::spawn(shared, |driver| event_loop.run(driver))
}

/// Starts the thread of a disk that may block. The thread reports each completed write to `events`.
fn start_disk(mut disk: impl Persister, events: SyncSender<Event>) -> io::Result<HostDisk> {
    let may_block = disk.may_block();
    let save = move |write: &Write| match catch_panic(|| disk.save(write)) {
        Ok(result) => Ok(result?),
        Err(panic) => Err(StorageError::Failed(panic.to_string())),
    };
    if !may_block {
        return Ok(HostDisk::Direct(Box::new(save)));
    }
    let report = move |result| _ = events.send(Event::Written(result));
    Ok(HostDisk::Thread(DiskThread::start(save, report)?))
}

struct EventLoop<N, M: StateMachine> {
    // These two are dropped first, so that the threads of the disk and the network can end.
    events: Receiver<Event>,
    _inbox_sender: Arc<SyncSender<Event>>,
    server: Server<Host<NetworkTransport<N>>, M>,
    /// The directory of a `FileDisk`, with its path for messages.
    directory: Option<(PathBuf, OpenDirectory)>,
}

impl<N: Network, M: StateMachine> EventLoop<N, M> {
    fn run(mut self, driver: &mut Driver<M>) -> Result<(), String> {
        let mut result = self.serve(driver);
        // The record comes first, because the program may exit as soon as it learns of the stop.
        if let Some(divergence) = self.server.node.divergence() {
            result = Err(self.record(divergence));
        }
        driver.close(&result);
        result
    }

    /// Records a divergence if the disk is a directory, and returns the message for the operator.
    fn record(&self, divergence: Divergence) -> String {
        let Some((path, directory)) = &self.directory else {
            return format!(
                "this server has diverged: {divergence}. Keep its disk, which may hold the only copy of those commands. A restart \
                 gives them up"
            );
        };
        divergence_file::message(path, &divergence_file::record(directory, divergence))
    }

    fn serve(&mut self, driver: &mut Driver<M>) -> Result<(), String> {
        while self.server.turn(driver)?.is_continue() {
            let first = self.events.recv_timeout(self.server.sleep_duration(driver));
            let events = first.into_iter().chain(self.events.try_iter());
            self.server.receive(events.take(MAX_EVENTS_PER_TURN))?;
        }
        Ok(())
    }
}

struct NetworkTransport<N>(N);

impl<N: Network> Transport for NetworkTransport<N> {
    fn send(&mut self, packet: Packet) {
        self.0.send(packet);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::handle::MemoryDisk;
    use raftglass_raft::{Durable, ServerId, ServerSet};

    struct Wrapper(MemoryDisk);

    impl Persister for Wrapper {
        fn load(&mut self, id: ServerId, members: ServerSet) -> io::Result<Durable> {
            self.0.load(id, members)
        }

        fn save(&mut self, write: &Write) -> io::Result<()> {
            self.0.save(write)
        }
    }

    #[test]
    fn only_a_memory_disk_has_no_thread() {
        let (events, _receiver) = sync_channel(1);
        assert!(matches!(start_disk(MemoryDisk::new(), events.clone()), Ok(HostDisk::Direct(_))));
        assert!(matches!(start_disk(Wrapper(MemoryDisk::new()), events), Ok(HostDisk::Thread(_))));
    }
}
