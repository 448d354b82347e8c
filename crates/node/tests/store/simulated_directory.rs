//! An in-memory file system that simulates I/O errors and power loss. A power loss keeps all flushed data and
//! an arbitrary part of the rest.

use raftglass_node::store::Directory;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::ops::Range;
use std::rc::Rc;

const SECTOR_BYTES: usize = 512;

/// The step in which a padded file grows. It is small, so that many writes exceed the padding.
const GROWTH_BYTES: usize = 8 * SECTOR_BYTES;

/// A file's bytes and its flushed length. Each `write` creates a new inode, while `append` extends an
/// existing one.
#[derive(Clone, Debug, Default)]
struct Inode {
    bytes: Vec<u8>,
    flushed: usize,
    /// The length up to which zeros follow `bytes`, and that length at the last flush.
    padded: usize,
    flushed_padded: usize,
    /// The start of the file as it is on disk, if it has been overwritten since the last flush.
    old_header: Option<Vec<u8>>,
    /// The range that a flush failed to write. Linux reports that error once, then marks the pages clean and
    /// keeps serving them from the cache.
    failed_range: Range<usize>,
}

impl Inode {
    fn truncate(&mut self, length: usize) {
        self.bytes.truncate(length);
        for end in [&mut self.flushed, &mut self.padded, &mut self.flushed_padded] {
            *end = length.min(*end);
        }
        self.failed_range = self.failed_range.start.min(length)..self.failed_range.end.min(length);
    }

    fn flush(&mut self) {
        (self.flushed, self.flushed_padded) = (self.bytes.len(), self.padded);
        self.old_header = None;
    }

    /// Returns the offset at which writing stops if it is interrupted near `offset`. The end of the file can be
    /// anywhere, but padding is replaced in whole sectors.
    fn interruption(&self, offset: usize) -> usize {
        if offset < self.padded { self.flushed.max(offset - offset % SECTOR_BYTES) } else { offset }
    }

    fn with_padding(&self) -> Vec<u8> {
        let mut bytes = self.bytes.clone();
        bytes.resize(bytes.len().max(self.padded), 0);
        bytes
    }

    /// Returns the contents that remain once the page cache is lost.
    fn on_disk(&self) -> Vec<u8> {
        let mut bytes = self.bytes.clone();
        bytes[self.failed_range.clone()].fill(0);
        bytes
    }
}

/// A map from file names to inode numbers.
type Names = BTreeMap<String, usize>;

#[derive(Clone, Debug)]
enum NameChange {
    Link { name: String, inode: usize },
    Rename { from: String, to: String },
    Remove { name: String },
}

impl NameChange {
    fn apply_to(&self, names: &mut Names) {
        match self {
            NameChange::Link { name, inode } => {
                names.insert(name.clone(), *inode);
            }
            NameChange::Rename { from, to } => {
                if let Some(inode) = names.remove(from) {
                    names.insert(to.clone(), inode);
                }
            }
            NameChange::Remove { name } => {
                names.remove(name);
            }
        }
    }
}

/// The simulated file system's state, both durable and cached.
#[derive(Clone, Debug, Default)]
struct Drive {
    inodes: Vec<Inode>,
    flushed: Names,
    unflushed: Vec<NameChange>,
    /// Whether the directory is marked as used.
    used: bool,
    /// The operation count after which operations fail, and the error. A failing operation has a partial
    /// effect or none.
    failing: Option<(usize, ErrorKind)>,
    /// Whether only one operation fails, as when space becomes available again.
    fails_once: bool,
    /// Whether a file can be evicted from the page cache, which is possible only on Linux.
    can_evict_cache: bool,
    /// Whether an append leaves zeros after its bytes.
    pads: bool,
    operations: usize,
}

impl Drive {
    fn names(&self) -> Names {
        let mut names = self.flushed.clone();
        self.unflushed.iter().for_each(|change| change.apply_to(&mut names));
        names
    }

    /// Counts an operation, and returns the injected error if it is due.
    fn count_operation(&mut self) -> io::Result<()> {
        self.operations += 1;
        match self.failing {
            Some((at, kind)) if self.operations == at + 1 || self.operations > at && !self.fails_once => {
                Err(kind.into())
            }
            _ => Ok(()),
        }
    }

    fn inode_of(&self, name: &str) -> io::Result<usize> {
        self.names().get(name).copied().ok_or_else(|| ErrorKind::NotFound.into())
    }
}

/// A `Directory` on a simulated drive. Clones share the drive.
#[derive(Clone, Debug, Default)]
pub struct SimulatedDirectory(Rc<RefCell<Drive>>);

impl SimulatedDirectory {
    /// Creates a directory that pads its files with zeros, as an `OsDirectory` does.
    pub fn padding() -> SimulatedDirectory {
        SimulatedDirectory(Rc::new(RefCell::new(Drive { pads: true, ..Drive::default() })))
    }

    /// Makes every operation fail after `operations` more have succeeded.
    pub fn fail_after(&self, operations: usize, kind: ErrorKind) {
        let mut drive = self.0.borrow_mut();
        drive.failing = Some((drive.operations + operations, kind));
    }

    /// Makes exactly one operation fail, after `operations` more have succeeded.
    pub fn fail_once(&self, operations: usize, kind: ErrorKind) {
        self.fail_after(operations, kind);
        self.0.borrow_mut().fails_once = true;
    }

    /// Makes `settle` evict files from the page cache from now on.
    pub fn enable_cache_eviction(&self) {
        self.0.borrow_mut().can_evict_cache = true;
    }

    /// Returns the number of mutating operations so far.
    pub fn operations(&self) -> usize {
        self.0.borrow().operations
    }

    /// Returns a copy of the directory as it is after the process is killed: unflushed changes remain
    /// visible.
    pub fn after_kill(&self) -> SimulatedDirectory {
        let mut drive = self.0.borrow().clone();
        (drive.failing, drive.fails_once) = (None, false);
        SimulatedDirectory(Rc::new(RefCell::new(drive)))
    }

    /// Returns the states in which a power loss may leave the directory. Any subset of the unflushed name
    /// changes may survive. Unflushed bytes may be lost, partly kept, kept, or zeroed entirely or in their
    /// first sectors. An overwritten header may revert. With the last bytes, new padding is lost too.
    pub fn after_power_loss(&self) -> Vec<SimulatedDirectory> {
        let drive = self.0.borrow();
        let mut states = Vec::new();
        for kept in 0..1_u32 << drive.unflushed.len() {
            let mut names = drive.flushed.clone();
            for (position, change) in drive.unflushed.iter().enumerate() {
                if kept >> position & 1 == 1 {
                    change.apply_to(&mut names);
                }
            }
            let was_overwritten = drive.inodes.iter().any(|inode| inode.old_header.is_some());
            let damages = if was_overwritten { 0..6 } else { 0..5 };
            states.extend(damages.map(|damage| apply_damage(&drive, &names, damage)));
        }
        states
    }
}

fn apply_damage(drive: &Drive, names: &Names, damage: u8) -> SimulatedDirectory {
    let mut inodes = drive.inodes.clone();
    for inode in &mut inodes {
        let (flushed, all) = (inode.flushed, inode.bytes.len());
        let half = inode.interruption(flushed + (all - flushed) / 2);
        inode.bytes = inode.on_disk();
        inode.failed_range = 0..0;
        if let Some(old_header) = inode.old_header.take().filter(|_| damage == 5) {
            inode.bytes[..old_header.len()].copy_from_slice(&old_header);
        }
        match damage {
            0 => inode.bytes.truncate(flushed),
            1 => inode.bytes.truncate(half),
            2 => inode.bytes[flushed..].fill(0),
            3 => inode.bytes[flushed..flushed.max(half - half % SECTOR_BYTES)].fill(0),
            _ => {}
        }
        if damage < 2 {
            inode.padded = inode.flushed_padded;
        }
        inode.flush();
    }
    let Drive { used, can_evict_cache, pads, .. } = *drive;
    let drive = Drive { inodes, flushed: names.clone(), used, can_evict_cache, pads, ..Drive::default() };
    SimulatedDirectory(Rc::new(RefCell::new(drive)))
}

impl Directory for SimulatedDirectory {
    type Written = usize;

    fn names(&self) -> io::Result<Vec<String>> {
        Ok(self.0.borrow().names().into_keys().collect())
    }

    fn read(&self, name: &str) -> io::Result<Vec<u8>> {
        let drive = self.0.borrow();
        Ok(drive.inodes[drive.inode_of(name)?].with_padding())
    }

    fn write(&mut self, name: &str, bytes: &[u8]) -> io::Result<usize> {
        let mut drive = self.0.borrow_mut();
        let result = drive.count_operation();
        let length = if result.is_ok() { bytes.len() } else { bytes.len() / 3 };
        let inode = drive.inodes.len();
        drive.inodes.push(Inode { bytes: bytes[..length].into(), ..Inode::default() });
        drive.unflushed.push(NameChange::Link { name: name.into(), inode });
        result.map(|()| inode)
    }

    fn flush(&mut self, written: usize) -> io::Result<()> {
        let mut drive = self.0.borrow_mut();
        let result = drive.count_operation();
        let inode = &mut drive.inodes[written];
        match &result {
            // `Other` simulates a kill before the flush was requested.
            Err(error) if error.kind() == ErrorKind::Other => {}
            Err(_) => {
                inode.failed_range = inode.flushed..inode.bytes.len();
                inode.flush();
            }
            Ok(()) => inode.flush(),
        }
        result
    }

    fn append(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        let written = {
            let mut drive = self.0.borrow_mut();
            let result = drive.count_operation();
            let (written, pads) = (drive.inode_of(name)?, drive.pads);
            let inode = &mut drive.inodes[written];
            let start = inode.bytes.len();
            inode.bytes.extend(bytes);
            if result.is_err() {
                inode.bytes.truncate(inode.interruption(start + bytes.len() / 3));
            } else if pads {
                inode.padded = inode.bytes.len().next_multiple_of(GROWTH_BYTES);
            }
            result.map(|()| written)?
        };
        self.flush(written)
    }

    fn cut(&mut self, name: &str, length: u64) -> io::Result<()> {
        let written = {
            let mut drive = self.0.borrow_mut();
            drive.count_operation()?;
            let inode = drive.inode_of(name)?;
            drive.inodes[inode].truncate(length as usize);
            inode
        };
        self.flush(written)
    }

    fn overwrite(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        let mut drive = self.0.borrow_mut();
        drive.count_operation()?;
        let inode = drive.inode_of(name)?;
        let inode = &mut drive.inodes[inode];
        let header = &mut inode.bytes[..bytes.len()];
        inode.old_header.get_or_insert_with(|| header.to_vec());
        header.copy_from_slice(bytes);
        Ok(())
    }

    fn settle(&mut self, name: &str) -> io::Result<()> {
        let written = self.0.borrow().inode_of(name)?;
        self.flush(written)?;
        let mut drive = self.0.borrow_mut();
        if drive.can_evict_cache {
            drive.inodes[written].bytes = drive.inodes[written].on_disk();
            drive.inodes[written].failed_range = 0..0;
        }
        Ok(())
    }

    fn rename(&mut self, from: &str, to: &str) -> io::Result<()> {
        let mut drive = self.0.borrow_mut();
        drive.count_operation()?;
        drive.inode_of(from)?;
        drive.unflushed.push(NameChange::Rename { from: from.into(), to: to.into() });
        Ok(())
    }

    fn remove(&mut self, name: &str) -> io::Result<()> {
        let mut drive = self.0.borrow_mut();
        drive.count_operation()?;
        drive.inode_of(name)?;
        drive.unflushed.push(NameChange::Remove { name: name.into() });
        Ok(())
    }

    fn flush_names(&mut self) -> io::Result<()> {
        let mut drive = self.0.borrow_mut();
        drive.count_operation()?;
        let names = drive.names();
        drive.flushed = names;
        drive.unflushed.clear();
        Ok(())
    }

    fn used(&self) -> io::Result<bool> {
        Ok(self.0.borrow().used)
    }

    fn mark_used(&mut self, used: bool) -> io::Result<()> {
        let mut drive = self.0.borrow_mut();
        drive.count_operation()?;
        drive.used = used;
        Ok(())
    }
}
