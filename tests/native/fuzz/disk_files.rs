//! Fuzzes the recovery of a disk stored as files: it must return exactly what was written, or an error that
//! names the damaged cell.

use super::engine::check;
use super::mutation::Mutations;
use bolero::TypeGenerator;
use raftglass::raft::{Durable, Entry, Term};
use raftglass::store::{self, Directory, LogFile};
use std::collections::BTreeMap;
use std::io::{Error, ErrorKind, Result};

/// An in-memory directory.
#[derive(Clone, Default)]
struct Files(BTreeMap<String, Vec<u8>>);

impl Directory for Files {
    type Written = ();

    fn names(&self) -> Result<Vec<String>> {
        Ok(self.0.keys().cloned().collect())
    }

    fn read(&self, name: &str) -> Result<Vec<u8>> {
        self.0.get(name).cloned().ok_or_else(|| Error::from(ErrorKind::NotFound))
    }

    fn write(&mut self, name: &str, bytes: &[u8]) -> Result<()> {
        self.0.insert(name.into(), bytes.into());
        Ok(())
    }

    fn flush(&mut self, (): ()) -> Result<()> {
        Ok(())
    }

    fn rename(&mut self, from: &str, to: &str) -> Result<()> {
        let bytes = self.read(from)?;
        self.0.insert(to.into(), bytes);
        self.remove(from)
    }

    fn remove(&mut self, name: &str) -> Result<()> {
        self.0.remove(name);
        Ok(())
    }

    fn flush_names(&mut self) -> Result<()> {
        Ok(())
    }

    fn append(&mut self, name: &str, bytes: &[u8]) -> Result<()> {
        self.write(name, &[&self.read(name)?, bytes].concat())
    }

    fn cut(&mut self, name: &str, length: u64) -> Result<()> {
        let mut bytes = self.read(name)?;
        bytes.truncate(length as usize);
        self.write(name, &bytes)
    }

    fn overwrite(&mut self, name: &str, bytes: &[u8]) -> Result<()> {
        self.write(name, &[bytes, self.read(name)?.get(bytes.len()..).unwrap_or_default()].concat())
    }

    fn settle(&mut self, _: &str) -> Result<()> {
        Ok(())
    }

    /// The first release did not mark its directories.
    fn used(&self) -> Result<bool> {
        Ok(false)
    }

    fn mark_used(&mut self, _: bool) -> Result<()> {
        Ok(())
    }
}

/// A corruption of one file, which is selected by its index modulo the number of files.
#[derive(Clone, Debug, TypeGenerator)]
struct Corruption {
    file: u8,
    kind: CorruptionKind,
}

#[derive(Clone, Debug, TypeGenerator)]
enum CorruptionKind {
    Bytes(Mutations),
    /// Renames the file, possibly over another one.
    Name(Mutations),
    Copied {
        name: Mutations,
    },
    Removed,
}

#[derive(Clone, Debug, TypeGenerator)]
struct Corruptions(#[generator(bolero::produce::<Vec<Corruption>>().with().len(0..4_usize))] Vec<Corruption>);

#[test]
fn damaged_files_are_read_as_they_were_or_refused() {
    let log =
        (0..200).map(|number| Entry::command(Term(number / 50 + 1), format!("set x {number}").as_bytes()));
    let disk = Durable::recovered(Term(9), None, log.collect());
    let mut intact = Files::default();
    for (key, text) in store::image(&disk).iter() {
        intact.0.insert(key.replace('/', "-"), text.as_bytes().into());
    }
    check!(3_000, Corruptions, |Corruptions(corruptions)| {
        let mut files = intact.clone();
        for corruption in corruptions {
            let names: Vec<String> = files.0.keys().cloned().collect();
            let Some(name) = names.get(usize::from(corruption.file) % names.len().max(1)) else { continue };
            let bytes = files.0[name].clone();
            match &corruption.kind {
                CorruptionKind::Bytes(mutations) => {
                    drop(files.0.insert(name.clone(), mutations.to_bytes(bytes)))
                }
                CorruptionKind::Name(mutations) => {
                    files.0.remove(name);
                    files.0.insert(mutations.to_text(name), bytes);
                }
                CorruptionKind::Copied { name: mutations } => {
                    drop(files.0.insert(mutations.to_text(name), bytes))
                }
                CorruptionKind::Removed => drop(files.0.remove(name)),
            }
        }
        let names: Vec<String> = files.0.keys().map(|name| name.replace('-', "/")).collect();
        let file = LogFile::with_directory(files).expect("these files can be read");
        match file.recover() {
            // No file has the name of a cell any more. Detecting the other files is the host's job.
            Ok(found) if file.is_new() => assert_eq!(found, Durable::default()),
            Ok(found) => assert_eq!(found, disk),
            Err(error) => {
                let known =
                    names.contains(&error.cell.to_string()) || error.found == store::FoundContent::Nothing;
                assert!(known, "{error} names a cell");
            }
        }
    });
}
