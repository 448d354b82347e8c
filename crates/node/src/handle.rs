//! Raft as a module: a server that runs in its own threads, behind a cloneable [`Handle`].
//!
//! [`Handle::start`] takes four things:
//!
//! | argument | supplied | or implement |
//! |---|---|---|
//! | the server's number and the members | [`Config`] | |
//! | a network | [`LocalNetwork`], within one process | [`Network`] |
//! | a disk | [`MemoryDisk`], [`FileDisk`] | [`Persister`] |
//! | the receiver of committed commands | [`commit_channel`] | [`StateMachine`] |
//!
#![cfg_attr(
    feature = "tcp",
    doc = "For servers in separate processes, [`tcp::Server::spawn`](crate::node::tcp::Server::spawn) returns the same handle."
)]
//! The crate's front page has a complete program, and `examples/own_io.rs` implements a network and a disk.
//!
//! This module needs threads. In a browser, drive a [`Node`](crate::node::Node) instead.

mod admission;
mod channel;
mod config;
mod disks;
pub(crate) mod driver;
mod error;
mod event_loop;
mod file_disk;
mod leader;
mod network;
mod pending;
mod queue;
pub(crate) mod release;
mod requests;
mod server;
pub(crate) mod shared;
#[cfg(test)]
mod simulation;
mod status;

#[doc(no_inline)]
pub use crate::node::StateMachine;
pub use channel::{CommitSender, Committed, commit_channel};
pub use config::Config;
pub use disks::{MemoryDisk, Persister};
pub use error::Error;
pub use file_disk::FileDisk;
pub use leader::propose_to_leader;
pub use network::{Inbox, LocalNetwork, Network};
pub use pending::Pending;
pub use status::{ServerRole, Status, Wait};

use crate::node::{TooLarge, panic_message};
use crate::runtime::panics::catch_panic;
use driver::Driver;
use pending::IS_SERVER_THREAD;
use queue::Ticket;
use shared::{Shared, Shutdown};
use std::fmt;
use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

/// Delay before a request that found no leader is tried again.
const RETRY_DELAY: Duration = Duration::from_millis(20);

/// The longest time for which a kill waits for the release of the disk, the network and the state machine.
const KILL_WAIT: Duration = Duration::from_millis(100);

/// A handle to one running server, which replicates the state machine `M`.
///
/// Clones refer to the same server, and can be used from any thread. Each request returns a [`Pending`] result,
/// which you can [`wait`](Pending::wait) for or `.await`.
///
/// Dropping the last clone [kills](Handle::kill) the server, unless a [stop](Handle::stop) has begun. It then blocks
/// until the server has released its disk and network. In async code, await `stop` or `kill` before the drop: it
/// would block the runtime, forever if your [`Persister`] needs that runtime's thread.
///
/// ```
/// # mod raftglass { pub use raftglass_node::handle; }
/// use raftglass::handle::{Error, Handle, StateMachine};
///
/// /// Handles a client's request in an async web server.
/// async fn respond(server: &Handle<impl StateMachine<Answer = String> + Send + 'static>, body: &str) -> String {
///     match server.propose(body).await {
///         Ok(answer) => answer,
///         Err(Error::NotLeader(Some(leader))) => format!("ask server {}", leader.number()),
///         Err(error) => error.to_string(),
///     }
/// }
/// ```
pub struct Handle<M: StateMachine>(Arc<Running<M>>);

/// A server's thread, which ends when this is dropped.
struct Running<M: StateMachine> {
    shared: Arc<Shared<M>>,
}

impl<M: StateMachine<Answer: Send> + Send + 'static> Handle<M> {
    /// Recovers a server from `disk`, connects it to `network`, and runs it in new threads.
    ///
    /// `machine` must be in its initial state, because every start replays the log. To restart a server, stop it
    /// and call this again with the same disk. Never give it an empty disk or an older copy: it would forget
    /// votes and commands that it has acknowledged. A server whose disk is lost must stay stopped.
    ///
    /// # Errors
    /// Returns [`Error::Failed`] if `config` is invalid, the disk cannot be loaded, or the network cannot be
    /// connected. The supplied disks refuse another server or other members.
    pub fn start(
        config: Config,
        network: impl Network,
        disk: impl Persister,
        machine: M,
    ) -> Result<Handle<M>, Error> {
        event_loop::start(&config, network, disk, machine)
            .map_err(|error| Error::Failed(format!("cannot start server {}: {error}", config.id)))
    }

    /// Runs an event loop in a new thread. `run` must release the disk and the network before it returns.
    pub(crate) fn spawn(
        shared: Shared<M>,
        run: impl FnOnce(&mut Driver<M>) -> Result<(), String> + Send + 'static,
    ) -> io::Result<Handle<M>> {
        let id = shared.lock().status.id;
        let shared = Arc::new(shared);
        let mut driver = Driver::new(shared.clone());
        thread::Builder::new().name(format!("raft {id}")).spawn(move || {
            IS_SERVER_THREAD.set(true);
            let result = catch_unwind(AssertUnwindSafe(|| run(&mut driver)))
                .unwrap_or_else(|panic| Err(format!("stopped after a panic: {}", panic_message(&*panic))));
            driver.finish(&result);
        })?;
        Ok(Handle(Arc::new(Running { shared })))
    }

    /// Proposes a command, given as bytes or a string. The result is the state machine's answer, once a majority
    /// has stored the command and this server has executed it.
    ///
    /// Each call executes its command at most once, and commands are executed in the order of the calls. Its size is
    /// limited by [`Config::max_command_bytes`], or to 250 KiB on a TCP server.
    ///
    /// A command waits in a queue while no leader is known, while 1,024 others are uncommitted, or while the server
    /// has work for about an election timeout. It does not time out while that queue moves, so under overload the
    /// queue and the latency grow without bound unless you set [`Config::max_queue_time`].
    ///
    /// # Errors
    /// Only the leader accepts commands; a follower returns [`Error::NotLeader`]. Within one process,
    /// [`propose_to_leader`] finds the leader for you.
    ///
    /// If the leader crashes, loses its majority or runs out of time in a [`stop`](Handle::stop), commands in flight end
    /// with [`Error::OutcomeUnknown`], and may still be executed. After any other error, a command never is.
    pub fn propose(&self, command: impl AsRef<[u8]>) -> Pending<M::Answer> {
        let (_, pending) = self.submit(command.as_ref());
        pending
    }

    /// Checks and queues a command. It has no ticket if it was refused.
    fn submit(&self, command: &[u8]) -> (Option<Ticket>, Pending<M::Answer>) {
        let (promise, pending) = Pending::new();
        let bytes = command.len();
        let most = self.shared().config.max_command_bytes;
        let checked =
            if bytes > most { Err(TooLarge { bytes, most }.to_string()) } else { M::check(command) };
        if let Err(reason) = checked {
            promise.send(Err(Error::Rejected(reason)));
            return (None, pending);
        }
        (self.shared().submit_command(command.into(), promise), pending)
    }

    /// Calls `read` with this server's state machine, once that reflects every command that was answered before
    /// this call, by any server. Such a read is *linearizable*. It works on followers too, and needs no log entry.
    ///
    /// `read` runs in the server's thread, so it must be quick, and must not wait for a [`Pending`].
    ///
    /// # Errors
    /// Returns [`Error::Unavailable`] without a majority, and [`Error::Rejected`] if `read` panics.
    pub fn read<T: Send + 'static>(&self, read: impl FnOnce(&M) -> T + Send + 'static) -> Pending<T> {
        let (reply, pending) = Pending::new();
        let answer =
            |machine: &M| catch_panic(|| read(machine)).map_err(|panic| Error::Rejected(panic.to_string()));
        self.shared().submit_read(Box::new(|machine| reply.send(machine.and_then(answer))));
        pending
    }
}

impl<M: StateMachine> Handle<M> {
    fn shared(&self) -> &Shared<M> {
        &self.0.shared
    }

    /// Returns the server's term, role and leader, and whether it [is ready](Status::is_ready). They may change at any
    /// moment.
    #[must_use]
    pub fn status(&self) -> Status {
        self.shared().lock().status
    }

    /// Completes with the server's status once its term, role or leader differs from that in `seen`, at once if it
    /// does already. Pass each result to the next call. A slow caller skips changes, but never misses the latest.
    ///
    /// A new leader may not have executed the commands that its predecessor has answered. So begin a leader's
    /// duties with a [`read`](Handle::read), which waits for them:
    ///
    /// ```
    /// # mod raftglass { pub use raftglass_node::handle; }
    /// # use raftglass::handle::{CommitSender, Config, Handle, LocalNetwork, MemoryDisk, commit_channel};
    /// # let (machine, _) = commit_channel();
    /// # let server = Handle::start(Config::new(1, [1]), LocalNetwork::new(), MemoryDisk::new(), machine)?;
    /// let mut status = server.status();
    /// while !status.is_leader() {
    ///     status = server.changed(status).wait()?;
    /// }
    /// let last_index = server.read(CommitSender::last_index).wait()?;
    /// // A read also succeeds on a follower.
    /// let latest = server.status();
    /// if latest.is_leader() && latest.term == status.term {
    ///     println!("apply the channel's commands up to {last_index}, then lead until the next change");
    /// }
    /// # Ok::<(), raftglass::handle::Error>(())
    /// ```
    ///
    /// # Errors
    /// The last change is to [`ServerRole::Stopped`]. Waiting for another returns [`Error::Stopped`], or
    /// [`Error::Failed`] if the server stopped by itself. Before a restart, also wait for
    /// [`stopped`](Handle::stopped).
    pub fn changed(&self, seen: Status) -> Pending<Status> {
        self.shared().changed(seen)
    }

    /// Stops the server. It takes at most the longest election timeout to answer the requests in progress and, as a
    /// leader, to hand over to a server that is ready to serve. Queued commands are still executed as far as the
    /// leader expects to answer them within half of that time. The others are not, nor is any that is proposed after
    /// this call. The result is that of [`stopped`](Handle::stopped).
    ///
    /// **A stop can leave outcomes unknown.** Like the deadline behind [`Config::max_queue_time`], its estimate holds
    /// for commands of similar cost. If slow commands follow cheap ones, or the majority is lost, logged commands may
    /// end with [`Error::OutcomeUnknown`], and the handover may fail. So propose slow commands a few at a time, and
    /// wait for their answers before a stop. The error's documentation shows how to retry safely.
    pub fn stop(&self) -> Pending<()> {
        self.shared().shut_down(Shutdown::Graceful)
    }

    /// Stops the server at once, as a crash would. When this returns, its status is [`ServerRole::Stopped`] and its
    /// requests have ended, even if its disk or state machine hangs.
    ///
    /// After it has ended the requests, this blocks for up to 100 ms while the server releases its disk, network and
    /// state machine. Only the result, which is that of [`stopped`](Handle::stopped), guarantees their release.
    pub fn kill(&self) -> Pending<()> {
        let released = self.shared().shut_down(Shutdown::Immediate);
        if !IS_SERVER_THREAD.get() {
            let _ = released.wait_timeout(KILL_WAIT);
        }
        self.stopped()
    }

    /// Completes once the server has stopped, and has released its disk, network and state machine. Wait for this
    /// before you reopen a database or a socket that they held: the status `Stopped` may come earlier.
    ///
    /// # Errors
    /// Returns [`Error::Failed`] if the server stopped by itself, for example because its disk failed, or because it
    /// has [diverged](crate::node::Divergence).
    pub fn stopped(&self) -> Pending<()> {
        self.shared().stopped()
    }
}

impl<M: StateMachine> Drop for Running<M> {
    fn drop(&mut self) {
        let is_stopping = self.shared.lock().is_stopping();
        let stopped =
            if is_stopping { self.shared.stopped() } else { self.shared.shut_down(Shutdown::Immediate) };
        // A read's closure may own the last handle.
        if !IS_SERVER_THREAD.get() {
            let _ = stopped.wait();
        }
    }
}

impl<M: StateMachine> Clone for Handle<M> {
    fn clone(&self) -> Handle<M> {
        Handle(self.0.clone())
    }
}

impl<M: StateMachine> fmt::Debug for Handle<M> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Handle").field(&self.status()).finish()
    }
}
