//! A handle that stops a server without ending its process.

use super::event::Event;
use std::sync::mpsc::SyncSender;

/// A handle that stops a running [`Server`](super::Server). It can be cloned and sent to other threads.
#[derive(Clone, Debug)]
pub struct Stopper(pub(super) SyncSender<Event>);

impl Stopper {
    /// Requests that the server stop. A leader first hands over to a server that is ready to
    /// serve, which takes at most one election timeout. [`Server::run`](super::Server::run) returns
    /// [`Failure::Stopped`](super::Failure::Stopped) once the data directory and the address are released.
    pub fn stop(&self) {
        // Sending fails only if the server has already stopped.
        let _ = self.0.send(Event::Stop);
    }
}
