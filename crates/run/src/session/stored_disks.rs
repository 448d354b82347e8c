//! Makes the storage the servers' real disks: an edit there becomes an action before a server reads its disk.

use super::{Refused, Session};
use crate::mirror::Mirror;
use raftglass_node::store::Storage;
use raftglass_raft::ServerId;
use raftglass_sim::{Action, Outcome};

impl<S: Storage> Session<S> {
    /// Like [`Session::act`], but if the action restarts a server or changes a stopped server's disk, the edits
    /// that were made to that disk in storage are first recorded as actions. This applies only at the present
    /// moment of a saved run.
    ///
    /// # Errors
    /// Returns [`Refused`] if the action is rejected.
    pub fn act_on_stored_disks(&mut self, action: Action) -> Result<Outcome, Refused> {
        let reloads_running = matches!(action, Action::Reload { server } if self.is_running(server));
        self.check_keys();
        match action {
            _ if self.suspended.is_some() => {}
            Action::ReloadAll => self.world.members().iter().for_each(|server| self.record_edits(server)),
            Action::Reload { server } if self.is_running(server) => {
                let edits = self.take_edits(server);
                if !edits.is_empty() {
                    // The crash comes first, since it may complete a write that would replace the edits.
                    self.act(Action::Crash { server })?;
                    self.record(edits);
                    return self.act(Action::Restart { server });
                }
            }
            // The loss of its disk has just stopped the server.
            Action::Reload { server } if reloads_running => return self.act(Action::Restart { server }),
            Action::Restart { server }
            | Action::Repair { server }
            | Action::Wipe { server }
            | Action::SetCell { server, .. }
                if !self.is_running(server) =>
            {
                self.record_edits(server)
            }
            _ => {}
        }
        self.act(action)
    }

    /// Returns the storage that holds the disks, or `None` unless this is the present moment of a saved run.
    #[must_use]
    pub fn disk_storage(&self) -> Option<&S> {
        self.mirror.as_ref().ok().filter(|_| !self.past && self.suspended.is_none()).map(Mirror::storage)
    }

    /// Records the edits to the disks of stopped servers. Call it before anything that rewrites the stored run.
    pub(crate) fn record_edits_of_stopped_servers(&mut self) {
        self.check_keys();
        for server in self.world.members().iter() {
            if !self.is_running(server)
                && self.suspended.is_none()
                && self.mirror.as_ref().is_ok_and(Mirror::is_stored)
            {
                self.record_edits(server);
            }
        }
    }

    fn is_running(&self, server: ServerId) -> bool {
        self.world.server(server).is_some_and(|server| server.running().is_some())
    }

    pub(super) fn take_edits(&mut self, server: ServerId) -> Vec<Action> {
        match &mut self.mirror {
            Ok(mirror) if !self.past && self.permit.holds() => mirror.take_edits(server),
            _ => Vec::new(),
        }
    }

    fn record_edits(&mut self, server: ServerId) {
        let edits = self.take_edits(server);
        self.record(edits);
    }

    pub(super) fn record(&mut self, edits: Vec<Action>) {
        for edit in edits {
            // An edit fails only for a server that does not exist.
            let _ = self.act(edit);
        }
    }
}
