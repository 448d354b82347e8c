//! A file system in memory that keeps only what it must when the power goes: what was flushed, and any part of
//! what was not.

use raftglass_node::store::Directory;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::ops::Range;
use std::rc::Rc;

/// A file's bytes, and how many of them are flushed. Each write makes a new file; an append goes on with one.
#[derive(Clone, Debug, Default)]
struct Inode {
    bytes: Vec<u8>,
    flushed: usize,
    /// The first bytes as the disk has them, where they were written over since.
    first: Option<Vec<u8>>,
    /// What a flush has failed to write. Linux tells that once, takes these bytes for written from then on, and goes on
    /// showing them.
    given_up: Range<usize>,
}

impl Inode {
    fn truncate(&mut self, length: usize) {
        self.bytes.truncate(length);
        self.flushed = self.flushed.min(length);
        self.given_up = self.given_up.start.min(length)..self.given_up.end.min(length);
    }

    fn flush(&mut self) {
        self.flushed = self.bytes.len();
        self.first = None;
    }

    /// What comes back when memory is gone.
    fn on_disk(&self) -> Vec<u8> {
        let mut bytes = self.bytes.clone();
        bytes[self.given_up.clone()].fill(0);
        bytes
    }
}

/// The file that a name stands for.
type Names = BTreeMap<String, usize>;

#[derive(Clone, Debug)]
enum Naming {
    Link { name: String, inode: usize },
    Rename { from: String, to: String },
    Remove { name: String },
}

impl Naming {
    fn on(&self, names: &mut Names) {
        match self {
            Naming::Link { name, inode } => {
                names.insert(name.clone(), *inode);
            }
            Naming::Rename { from, to } => {
                if let Some(inode) = names.remove(from) {
                    names.insert(to.clone(), inode);
                }
            }
            Naming::Remove { name } => {
                names.remove(name);
            }
        }
    }
}

/// What is on the platters, and what only the operating system has.
#[derive(Clone, Debug, Default)]
struct Drive {
    inodes: Vec<Inode>,
    flushed: Names,
    unflushed: Vec<Naming>,
    /// Whether it is marked as used.
    used: bool,
    /// Operations until one fails, and with what; it has happened half or not at all.
    failing: Option<(usize, ErrorKind)>,
    /// Whether the next ones succeed, as where there is room again.
    fails_once: bool,
    /// Whether a file can be read from the disk alone: Linux can, others cannot.
    forgets: bool,
    operations: usize,
}

impl Drive {
    fn names(&self) -> Names {
        let mut names = self.flushed.clone();
        self.unflushed.iter().for_each(|naming| naming.on(&mut names));
        names
    }

    /// Counts an operation, which may be the one that fails. After it none succeeds.
    fn operate(&mut self) -> io::Result<()> {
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

/// A directory on such a drive; a clone is the same one.
#[derive(Clone, Debug, Default)]
pub struct Powered(Rc<RefCell<Drive>>);

impl Powered {
    /// After this many more operations none succeeds.
    pub fn fail_after(&self, operations: usize, kind: ErrorKind) {
        let mut drive = self.0.borrow_mut();
        drive.failing = Some((drive.operations + operations, kind));
    }

    /// Of the next operations this one fails, and no other.
    pub fn fail_once(&self, operations: usize, kind: ErrorKind) {
        self.fail_after(operations, kind);
        self.0.borrow_mut().fails_once = true;
    }

    /// A file can be read from the disk alone from now on.
    pub fn forgets(&self) {
        self.0.borrow_mut().forgets = true;
    }

    /// How many operations there were that change something.
    pub fn operations(&self) -> usize {
        self.0.borrow().operations
    }

    /// The process has ended, the operating system goes on: all that was done is there.
    pub fn killed(&self) -> Powered {
        let mut drive = self.0.borrow().clone();
        (drive.failing, drive.fails_once) = (None, false);
        Powered(Rc::new(RefCell::new(drive)))
    }

    /// The power has gone: everything that may be left. Of unflushed names any may be there, in any combination; of
    /// unflushed bytes nothing, a part, all, or zeros in place of all or of the first sectors; and all behind a first line
    /// as it was before it was written over.
    pub fn unplugged(&self) -> Vec<Powered> {
        let drive = self.0.borrow();
        let mut left = Vec::new();
        for kept in 0..1_u32 << drive.unflushed.len() {
            let mut names = drive.flushed.clone();
            for (place, naming) in drive.unflushed.iter().enumerate() {
                if kept >> place & 1 == 1 {
                    naming.on(&mut names);
                }
            }
            let was_overwritten = drive.inodes.iter().any(|inode| inode.first.is_some());
            let damages = if was_overwritten { 0..6 } else { 0..5 };
            left.extend(damages.map(|damage| rebuilt(&drive, &names, damage)));
        }
        left
    }
}

fn rebuilt(drive: &Drive, names: &Names, damage: u8) -> Powered {
    let mut inodes = drive.inodes.clone();
    for inode in &mut inodes {
        let (flushed, all) = (inode.flushed, inode.bytes.len());
        let half = flushed + (all - flushed) / 2;
        inode.bytes = inode.on_disk();
        inode.given_up = 0..0;
        if let Some(first) = inode.first.take().filter(|_| damage == 5) {
            inode.bytes[..first.len()].copy_from_slice(&first);
        }
        match damage {
            0 => inode.bytes.truncate(flushed),
            1 => inode.bytes.truncate(half),
            2 => inode.bytes[flushed..].fill(0),
            3 => inode.bytes[flushed..flushed.max(half / 512 * 512)].fill(0),
            _ => {}
        }
        inode.flushed = inode.bytes.len();
    }
    let (used, forgets) = (drive.used, drive.forgets);
    let drive = Drive { inodes, flushed: names.clone(), used, forgets, ..Drive::default() };
    Powered(Rc::new(RefCell::new(drive)))
}

impl Directory for Powered {
    type Written = usize;

    fn names(&self) -> io::Result<Vec<String>> {
        Ok(self.0.borrow().names().into_keys().collect())
    }

    fn read(&self, name: &str) -> io::Result<Vec<u8>> {
        let drive = self.0.borrow();
        Ok(drive.inodes[drive.inode_of(name)?].bytes.clone())
    }

    fn write(&mut self, name: &str, bytes: &[u8]) -> io::Result<usize> {
        let mut drive = self.0.borrow_mut();
        let done = drive.operate();
        let length = if done.is_ok() { bytes.len() } else { bytes.len() / 3 };
        let inode = drive.inodes.len();
        drive.inodes.push(Inode { bytes: bytes[..length].into(), ..Inode::default() });
        drive.unflushed.push(Naming::Link { name: name.into(), inode });
        done.map(|()| inode)
    }

    fn flush(&mut self, written: usize) -> io::Result<()> {
        let mut drive = self.0.borrow_mut();
        let done = drive.operate();
        let inode = &mut drive.inodes[written];
        match &done {
            // The process ends here: nobody has asked for a flush.
            Err(error) if error.kind() == ErrorKind::Other => {}
            Err(_) => {
                inode.given_up = inode.flushed..inode.bytes.len();
                inode.flush();
            }
            Ok(()) => inode.flush(),
        }
        done
    }

    fn append(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        let written = {
            let mut drive = self.0.borrow_mut();
            let done = drive.operate();
            let length = if done.is_ok() { bytes.len() } else { bytes.len() / 3 };
            let inode = drive.inode_of(name)?;
            drive.inodes[inode].bytes.extend(&bytes[..length]);
            done.map(|()| inode)?
        };
        self.flush(written)
    }

    fn cut(&mut self, name: &str, length: u64) -> io::Result<()> {
        let written = {
            let mut drive = self.0.borrow_mut();
            drive.operate()?;
            let inode = drive.inode_of(name)?;
            drive.inodes[inode].truncate(length as usize);
            inode
        };
        self.flush(written)
    }

    fn overwrite(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        let mut drive = self.0.borrow_mut();
        drive.operate()?;
        let inode = drive.inode_of(name)?;
        let inode = &mut drive.inodes[inode];
        let place = &mut inode.bytes[..bytes.len()];
        inode.first.get_or_insert_with(|| place.to_vec());
        place.copy_from_slice(bytes);
        Ok(())
    }

    fn settle(&mut self, name: &str) -> io::Result<()> {
        let written = self.0.borrow().inode_of(name)?;
        self.flush(written)?;
        let mut drive = self.0.borrow_mut();
        if drive.forgets {
            drive.inodes[written].bytes = drive.inodes[written].on_disk();
            drive.inodes[written].given_up = 0..0;
        }
        Ok(())
    }

    fn rename(&mut self, from: &str, to: &str) -> io::Result<()> {
        let mut drive = self.0.borrow_mut();
        drive.operate()?;
        drive.inode_of(from)?;
        drive.unflushed.push(Naming::Rename { from: from.into(), to: to.into() });
        Ok(())
    }

    fn remove(&mut self, name: &str) -> io::Result<()> {
        let mut drive = self.0.borrow_mut();
        drive.operate()?;
        drive.inode_of(name)?;
        drive.unflushed.push(Naming::Remove { name: name.into() });
        Ok(())
    }

    fn flush_names(&mut self) -> io::Result<()> {
        let mut drive = self.0.borrow_mut();
        drive.operate()?;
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
        drive.operate()?;
        drive.used = used;
        Ok(())
    }
}
