//! Actions on disks: edits, repairs and injected faults.

use super::World;
use super::actions::DigestTag;
use crate::action::ActionError;
use crate::client_history::WhyUnchecked;
use crate::notification::NotificationKind;
use crate::server::Server;
use crate::setup::{Dial, check_range};
use crate::time::{Micros, Span};
use raftglass_node::store::{self, Change};
use raftglass_raft::{Index, ServerId};

impl World {
    pub(super) fn set_cell(
        &mut self,
        id: ServerId,
        key: &str,
        value: Option<&str>,
    ) -> Result<(), ActionError> {
        let change = match value {
            Some(value) => Change::Set { key: key.into(), value: value.into() },
            None => Change::Remove { key: key.into() },
        };
        self.require_server(id)?;
        self.client_history.close(WhyUnchecked::DiskEdited);
        self.change_cells(id, &[change]);
        Ok(())
    }

    pub(super) fn wipe(&mut self, id: ServerId) -> Result<(), ActionError> {
        let changes = store::wipe(self.require_stopped(id)?.disk.cells());
        self.change_cells(id, &changes);
        Ok(())
    }

    pub(super) fn repair(&mut self, id: ServerId) -> Result<(), ActionError> {
        let cells = self.require_stopped(id)?.disk.cells();
        if store::recover(cells).is_ok() {
            return Err(ActionError::NothingToDo { server: id });
        }
        let repair = store::repair(cells).ok_or(ActionError::Irreparable { server: id })?;
        self.change_cells(id, &repair.changes);
        Ok(())
    }

    /// Changes the key-value pairs on a server's disk directly, without notifying the server.
    fn change_cells(&mut self, id: ServerId, changes: &[Change]) {
        let Some(server) = self.server_mut(id) else { return };
        let stopped = server.running().is_none();
        server.disk.edit(changes, stopped);
        if let Some(invariants) = &mut self.invariants {
            invariants.on_disk_change(id, Index::ZERO);
        }
        self.record_change(id, DigestTag::Cells, NotificationKind::DiskChanged { server: id });
        for change in changes {
            self.digest_state.input().change(change);
        }
    }

    pub(super) fn fill_disk(&mut self, id: ServerId) -> Result<(), ActionError> {
        self.modify_server(id, DigestTag::Filled, |server| server.disk.fill())?;
        self.notifications.add(NotificationKind::DiskChanged { server: id });
        self.fail_write(id);
        Ok(())
    }

    pub(super) fn free_disk(&mut self, id: ServerId) -> Result<(), ActionError> {
        self.modify_server(id, DigestTag::Freed, |server| server.disk.free())?;
        self.notifications.add(NotificationKind::DiskChanged { server: id });
        Ok(())
    }

    pub(super) fn fail_disk(&mut self, id: ServerId) -> Result<(), ActionError> {
        self.modify_server(id, DigestTag::Failing, |server| server.disk.set_failing())?;
        self.fail_write(id);
        Ok(())
    }

    /// Fails the write in progress immediately. On a paused server it fails after the server resumes.
    fn fail_write(&mut self, id: ServerId) {
        if self.server(id).is_some_and(|server| server.disk.pending().len() > 0 && !server.paused()) {
            self.complete_write(id);
        }
    }

    pub(super) fn set_lying(&mut self, id: ServerId, lies: bool) -> Result<(), ActionError> {
        let tag = if lies { DigestTag::LyingStarted } else { DigestTag::LyingStopped };
        self.modify_server(id, tag, |server| server.disk.set_lying(lies))
    }

    pub(super) fn slow_disk(&mut self, id: ServerId, extra: Span) -> Result<(), ActionError> {
        check_range(Dial::Disk, extra, Micros::ZERO).map_err(ActionError::OutOfBounds)?;
        self.modify_server(id, DigestTag::SlowDisk, |server| server.disk.set_extra_latency(extra))?;
        self.digest_state.input().span(extra);
        Ok(())
    }

    /// Applies `change` to a server and adds `tag` to the hash of the run. Fails with `NothingToDo` if
    /// `change` returns `false`.
    pub(super) fn modify_server(
        &mut self,
        id: ServerId,
        tag: DigestTag,
        change: impl FnOnce(&mut Server) -> bool,
    ) -> Result<(), ActionError> {
        if !change(self.require_server(id)?) {
            return Err(ActionError::NothingToDo { server: id });
        }
        self.digest_server_action(id, tag);
        Ok(())
    }
}
