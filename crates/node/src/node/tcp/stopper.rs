//! Stopping a server within its process.

use super::event::Event;
use std::sync::mpsc::SyncSender;

/// Stops a [`Server`](super::Server) that runs. It can be cloned and sent to other threads.
#[derive(Clone, Debug)]
pub struct Stopper(pub(super) SyncSender<Event>);

impl Stopper {
    /// Has the server end. A leader hands over first, so that the cluster goes on without it, which takes an election timeout at most.
    /// [`Server::run`](super::Server::run) returns [`Failure::Stopped`](super::Failure::Stopped) once directory and address are free.
    pub fn stop(&self) {
        // One that has ended already hears nothing.
        let _ = self.0.send(Event::Stop);
    }
}
