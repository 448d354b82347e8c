//! A run that was shared: in memory, until somebody keeps it.

use super::{Alone, OpenResult, Permit, Session, WhyMemory};
use crate::mirror::Mirror;
use crate::record::RecordBlocks;
use crate::share::{Reopened, View};
use crate::stored::RunId;
use raftglass_node::store::{Change, Storage, StorageError};
use raftglass_script::script::Script;
use raftglass_sim::{DiskChange, Place, World};

/// What came with a run that was shared, beside the branch that goes on.
#[derive(Debug)]
pub struct Arrival {
    /// The name of the branch that goes on; empty for none.
    pub name: String,
    /// How it was looked at.
    pub view: View,
    /// The place that was shown; `None` for the end.
    pub shown: Option<Place>,
    /// The other branches: their names and how far they had come.
    pub others: Vec<(String, World)>,
    /// The script that has made the run, if that is known and says something to readers.
    pub script: Option<Script>,
}

impl<S: Storage> Session<S> {
    /// A run that was shared, as far as its active branch had come; in memory. `None` if it has no branch, which none
    /// that was read has.
    #[must_use]
    pub fn shared(reopened: Reopened) -> Option<Session<S>> {
        let Reopened { branches, shown, view } = reopened;
        let mut branches = branches.into_iter();
        let active = branches.next()?;
        let how = OpenResult::Shared(active.agreement);
        let mut session = Session::new(active.world, how, Err(WhyMemory::Shared), Box::new(Alone));
        let others = branches.map(|branch| (branch.name, branch.world)).collect();
        session.arrival = Some(Box::new(Arrival { name: active.name, view, shown, others, script: None }));
        Some(session)
    }

    /// The script that has made a run that was shared has come along.
    pub fn arrive_with(&mut self, script: Option<Script>) {
        if let Some(arrival) = &mut self.arrival {
            arrival.script = script;
        }
    }

    /// What came with a run that was shared; nothing the second time.
    pub fn take_arrival(&mut self) -> Option<Box<Arrival>> {
        self.arrival.take()
    }

    /// Whether the run can be kept: it lives in memory because it was shared.
    #[must_use]
    pub fn can_be_kept(&self) -> bool {
        matches!(self.mirror, Err(WhyMemory::Shared))
    }

    /// Keeps a run that [can be kept](Session::can_be_kept): from now on it is mirrored in `storage` under a name that
    /// nothing there has. Any other stays as it is, and one whose past is looked at. If the storage refuses it, nothing of it stays
    /// there, it can be kept later, and why is returned.
    pub fn keep(&mut self, storage: S, run: RunId, permit: Box<dyn Permit>) -> Option<StorageError> {
        if self.past || !self.can_be_kept() {
            return None;
        }
        let unwritten = whole_disks(&self.world);
        self.mirror = Ok(Mirror::new(storage, run, RecordBlocks::default(), unwritten));
        self.permit = permit;
        self.world.watch_disks(true);
        self.save();
        let Err(WhyMemory::Refused(why)) = &self.mirror else { return None };
        let why = why.clone();
        (self.mirror, self.permit) = (Err(WhyMemory::Shared), Box::new(Alone));
        Some(why)
    }
}

/// All that stands on a world's disks, as if it had just been written.
pub(crate) fn whole_disks(world: &World) -> Vec<DiskChange> {
    let cells = world.servers().flat_map(|server| {
        let cells = server.disk().cells().iter();
        cells.map(|(key, value)| DiskChange {
            server: server.id(),
            change: Change::Set { key: key.into(), value: value.clone() },
        })
    });
    cells.collect()
}
