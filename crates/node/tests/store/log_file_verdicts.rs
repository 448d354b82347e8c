//! Tests that a torn or damaged log file gets the verdict that it got in version 0.8.0, however it is read. Only
//! zeros at the end of a file are judged more strictly.

use super::simulated_directory::SimulatedDirectory;
use raftglass_node::store::{Corruption, Directory, LogFile, OpenError};
use raftglass_raft::{Durable, Entry, Index, Log, Term, Write};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;
use std::io::{self, BufRead, BufReader, Cursor, ErrorKind, Read};
use xxhash_rust::xxh64::Xxh64;

pub const SECTOR_BYTES: usize = 512;

/// A directory whose streams deliver a few bytes at a time.
struct Streaming {
    inner: SimulatedDirectory,
    /// The offset at which a stream fails, if any.
    fails_at: Option<usize>,
}

struct FailingRead;

impl Read for FailingRead {
    fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
        Err(ErrorKind::Other.into())
    }
}

impl Directory for Streaming {
    type Written = usize;

    fn read_as_stream(&self, name: &str) -> io::Result<Box<dyn BufRead + '_>> {
        let file = Cursor::new(self.inner.read(name)?);
        Ok(match self.fails_at {
            Some(offset) => Box::new(BufReader::new(file.take(offset as u64).chain(FailingRead))),
            None => Box::new(BufReader::with_capacity(7, file)),
        })
    }

    fn names(&self) -> io::Result<Vec<String>> {
        self.inner.names()
    }

    fn read(&self, name: &str) -> io::Result<Vec<u8>> {
        self.inner.read(name)
    }

    fn write(&mut self, name: &str, bytes: &[u8]) -> io::Result<usize> {
        self.inner.write(name, bytes)
    }

    fn flush(&mut self, written: usize) -> io::Result<()> {
        self.inner.flush(written)
    }

    fn rename(&mut self, from: &str, to: &str) -> io::Result<()> {
        self.inner.rename(from, to)
    }

    fn remove(&mut self, name: &str) -> io::Result<()> {
        self.inner.remove(name)
    }

    fn flush_names(&mut self) -> io::Result<()> {
        self.inner.flush_names()
    }

    fn cut(&mut self, name: &str, length: u64) -> io::Result<()> {
        self.inner.cut(name, length)
    }

    fn append(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        self.inner.append(name, bytes)
    }

    fn overwrite(&mut self, name: &str, bytes: &[u8]) -> io::Result<()> {
        self.inner.overwrite(name, bytes)
    }

    fn settle(&mut self, name: &str) -> io::Result<()> {
        self.inner.settle(name)
    }

    fn used(&self) -> io::Result<bool> {
        self.inner.used()
    }

    fn mark_used(&mut self, used: bool) -> io::Result<()> {
        self.inner.mark_used(used)
    }
}

fn below(random: &mut Pcg32, limit: usize) -> usize {
    random.next_u32() as usize % limit
}

/// Returns a log file of four writes, whose header covers the first `flushed_writes`.
fn log_file(random: &mut Pcg32, flushed_writes: usize) -> Vec<u8> {
    let directory = SimulatedDirectory::default();
    let mut file = LogFile::with_directory(directory.clone()).unwrap();
    let (mut log, mut versions) = (Log::default(), Vec::<Vec<u8>>::new());
    for term in (1..=4).map(Term) {
        let changed_from = log.last_index().next();
        // End the first line at a sector boundary, or next to one.
        let overhead = format!("{changed_from} {term}  #00000000\n").len();
        let padding = SECTOR_BYTES - (versions.last().map_or(0, Vec::len) + overhead) % SECTOR_BYTES;
        log.append(Entry::command(term, vec![b'x'; padding + below(random, 3) - 1]));
        for _ in 0..below(random, 3) {
            let binary: Vec<u8> = (0..below(random, 300)).map(|_| random.next_u32() as u8).collect();
            log.append(Entry::command(term, binary));
        }
        file.write(&Write { term, vote: None, log: log.clone(), changed_from }).unwrap();
        versions.push(directory.read("log").unwrap());
    }
    let header = versions[flushed_writes - 1].split(|byte| *byte == b'\n').next().unwrap();
    [header, &versions[3][header.len()..]].concat()
}

fn damage(bytes: &mut Vec<u8>, random: &mut Pcg32) {
    if bytes.is_empty() {
        return;
    }
    let offset = below(random, bytes.len());
    let line_start = bytes[..offset].iter().rposition(|byte| *byte == b'\n').map_or(0, |end| end + 1);
    let sector_start = offset - offset % SECTOR_BYTES;
    let sector_end = |offset: usize| (offset + 1).next_multiple_of(SECTOR_BYTES).min(bytes.len());
    let (sector, line_head) = (sector_start..sector_end(offset), line_start..sector_end(line_start));
    match below(random, 9) {
        0 => bytes.truncate(offset),
        1 => bytes.truncate(line_start),
        2 => bytes[sector].fill(0),
        3 => bytes[line_head].fill(0),
        4 => bytes[line_start..].fill(0),
        5 => bytes[offset] = [0, b'\n', b'\\', 0xff][below(random, 4)],
        6 => bytes[line_start.saturating_sub(1)] ^= 1,
        7 => drop(bytes.drain(line_start..=offset)),
        _ => bytes.resize(bytes.len() + below(random, 2 * SECTOR_BYTES), 0),
    }
}

pub fn directory_with(log: &[u8]) -> SimulatedDirectory {
    let mut directory = SimulatedDirectory::default();
    let written = directory.write("log", log).unwrap();
    directory.flush(written).unwrap();
    directory
}

/// Opens a log file through the default of `read_as_stream` and through a real stream, which must agree. Returns the
/// result, and the length to which the file was truncated.
fn verdict(bytes: &[u8]) -> (Result<Durable, Corruption>, usize) {
    let (whole, inner) = (directory_with(bytes), directory_with(bytes));
    let result = LogFile::with_directory(whole.clone()).unwrap().recover();
    let streaming = Streaming { inner: inner.clone(), fails_at: None };
    assert_eq!(LogFile::with_directory(streaming).unwrap().recover(), result);
    let length = whole.read("log").unwrap().len();
    assert_eq!(inner.read("log").unwrap().len(), length);
    (result, length)
}

/// Returns the numbers of accepted and of rejected files, and a digest of all verdicts.
fn summarize(files: impl Iterator<Item = Vec<u8>>) -> (u32, u32, u64) {
    let (mut accepted, mut rejected, mut digest) = (0, 0, Xxh64::new(0));
    for bytes in files {
        let (result, length) = verdict(&bytes);
        digest.update(format!("{length} ").as_bytes());
        match result {
            Ok(durable) => {
                accepted += 1;
                let commands: usize =
                    durable.log().iter_from(Index(1)).map(|(_, entry)| entry.command_bytes()).sum();
                digest.update(format!("{} {} {commands}", durable.term(), durable.log().last()).as_bytes());
            }
            Err(corruption) => {
                rejected += 1;
                digest.update(format!("{corruption:?}").as_bytes());
            }
        }
    }
    (accepted, rejected, digest.digest())
}

/// The expected values come from the parser of 0.8.0, which read the whole file at once.
#[test]
fn verdicts_on_truncated_files_are_unchanged() {
    let bytes = log_file(&mut Pcg32::new(1, 1), 2);
    assert_eq!(
        summarize((0..=bytes.len()).map(|length| bytes[..length].to_vec())),
        (2472, 1672, 8_210_694_998_341_850_612)
    );
}

/// The expected values for files that do not end with a zero come from the parser of 0.8.0. That accepted 1,267 of the
/// others, because it took any zeros at the end for a torn write.
#[test]
fn verdicts_on_damaged_files_are_unchanged() {
    let mut random = Pcg32::new(2, 1);
    let files = (0..10_000).map(|number| {
        let mut bytes = log_file(&mut random, 1 + number % 4);
        for _ in 0..=below(&mut random, 2) {
            damage(&mut bytes, &mut random);
        }
        bytes
    });
    let (padded, others): (Vec<_>, Vec<_>) = files.partition(|bytes| bytes.ends_with(&[0]));
    assert_eq!(summarize(others.into_iter()), (704, 6144, 70_527_992_646_160_119));
    assert_eq!(summarize(padded.into_iter()), (981, 2171, 6_487_157_895_771_656_157));
}

/// Taking the error for the end of the file would truncate acknowledged writes.
#[test]
fn a_read_error_is_reported_and_truncates_nothing() {
    let mut bytes = log_file(&mut Pcg32::new(1, 1), 4);
    // A torn write, so that errors also occur after the last valid line.
    bytes.extend([&[0; 2 * SECTOR_BYTES][..], b"\nrest"].concat());
    for offset in 0..=bytes.len() {
        let inner = directory_with(&bytes);
        let opened = LogFile::with_directory(Streaming { inner: inner.clone(), fails_at: Some(offset) });
        assert!(
            matches!(opened, Err(OpenError::Failed { file, .. }) if file.ends_with("log")),
            "byte {offset}"
        );
        assert_eq!(inner.read("log").unwrap(), bytes);
    }
}
