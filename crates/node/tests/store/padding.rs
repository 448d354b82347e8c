//! Tests of the zeros that follow the last write of an open `LogFile`. The files come from the real file system, and
//! a power loss is any mixture of their sectors from before and after a write.

use super::log_file_verdicts::{SECTOR_BYTES, directory_with};
use super::os_directory::TestDir;
use raftglass_node::store::{Corruption, Directory as _, LogFile, OsDirectory, Quorum, newest_log};
use raftglass_raft::{Durable, Entry, Term, Write};
use std::fs;

const GROWTH_BYTES: usize = 64 * 1024;

/// Positions in a sector at which a write may begin or end. At 1, the last sector holds only a newline.
const ALIGNMENTS: [usize; 4] = [0, 1, 300, SECTOR_BYTES - 1];

/// An open log file, whose lines end at chosen offsets.
struct Writer {
    file: LogFile,
    dir: TestDir,
    durable: Durable,
    end: usize,
}

impl Writer {
    fn create(test: &str) -> Writer {
        let dir = TestDir::new(test);
        drop(LogFile::create(&dir.0).unwrap());
        Writer::open(dir)
    }

    fn open(dir: TestDir) -> Writer {
        let file = LogFile::open(&dir.0).unwrap();
        let end = fs::read(dir.file("log")).unwrap().iter().rposition(|byte| *byte == b'\n').unwrap() + 1;
        Writer { durable: file.recover().unwrap(), file, dir, end }
    }

    fn close(self) -> TestDir {
        self.dir
    }

    /// Opens the file as a crash has left it, with `bytes`.
    fn reopen_with(self, bytes: &[u8]) -> Writer {
        let dir = self.close();
        fs::write(dir.file("log"), bytes).unwrap();
        Writer::open(dir)
    }

    /// Writes an entry whose line ends at each of the offsets `lines`, and a last one so that the write ends at `end`.
    fn write(&mut self, lines: &[usize], end: usize) {
        let mut log = self.durable.log().clone();
        let changed_from = log.last_index().next();
        let last = changed_from.0 + lines.len() as u64;
        let state_line = format!("term 1 vote none last {last}@1 from {} #00000000\n", self.end);
        let mut offset = self.end;
        for line_end in [lines, &[end - state_line.len()]].concat() {
            let overhead = format!("{} 1  #00000000\n", log.last_index().next()).len();
            log.append(Entry::command(Term(1), vec![b'x'; line_end - offset - overhead]));
            offset = line_end;
        }
        let write = Write { term: Term(1), vote: None, log, changed_from };
        self.file.write(&write).unwrap();
        self.durable.complete(&write);
        self.end = end;
    }

    /// Returns the file as a kill would leave it.
    fn bytes(&self) -> Vec<u8> {
        fs::read(self.dir.file("log")).unwrap()
    }

    fn header(&self) -> Vec<u8> {
        self.bytes().split(|byte| *byte == b'\n').next().unwrap().into()
    }
}

/// Opens a log file, and returns its state and remaining length.
fn recover(bytes: &[u8]) -> Result<(Durable, usize), Corruption> {
    let directory = directory_with(bytes);
    let durable = LogFile::with_directory(directory.clone()).unwrap().recover()?;
    Ok((durable, directory.read("log").unwrap().len()))
}

/// Checks every file that a power loss can leave during a write across four sectors, the first of which begins at
/// `first_sector`. `prepare` runs before that write. Returns the file's lengths before and after it.
fn check_power_losses(test: &str, first_sector: usize, prepare: fn(Writer) -> Writer) -> Vec<(usize, usize)> {
    let sector = |number: usize| first_sector + number * SECTOR_BYTES;
    let check_alignment = |alignment: usize| {
        let mut writer = Writer::create(test);
        let lagging_header = writer.header();
        writer.write(&[], sector(0) + alignment);
        let mut writer = prepare(writer);
        let (header, before, old) = (writer.header(), writer.bytes(), (writer.durable.clone(), writer.end));
        // One line ends with its sector, and one within it.
        writer.write(
            &[sector(2), sector(2) + 100],
            sector(3) + if alignment == 0 { SECTOR_BYTES } else { alignment },
        );
        let (after, new) = (writer.bytes(), (writer.durable.clone(), writer.end));

        let mut lengths = vec![before.len(), after.len(), new.1 - 1, new.1];
        lengths.extend((1..=4).map(sector));
        lengths.retain(|length| *length >= before.len());
        lengths.sort_unstable();
        lengths.dedup();
        for lost_sectors in 0..1 << 4 {
            let mut bytes = after.clone();
            for number in (0..4).filter(|number| lost_sectors >> number & 1 == 1) {
                bytes[sector(number).max(old.1)..sector(number + 1)].fill(0);
            }
            let with_lag = lengths.iter().map(|length| (&lagging_header, *length));
            for (header, length) in with_lag.chain([(&header, after.len())]) {
                bytes[..header.len()].copy_from_slice(header);
                let expected = if lost_sectors == 0 && length >= new.1 { &new } else { &old };
                let found = recover(&bytes[..length]);
                assert!(
                    found.as_ref() == Ok(expected),
                    "alignment {alignment}, lost sectors {lost_sectors:04b}, {length} bytes: {:?}",
                    found.map(|(_, length)| length)
                );
            }
        }
        (before.len(), after.len())
    };
    let mut lengths = ALIGNMENTS.map(check_alignment).to_vec();
    lengths.dedup();
    lengths
}

#[test]
fn any_sectors_of_a_write_into_the_padding_may_be_lost() {
    let lengths = check_power_losses("into-padding", SECTOR_BYTES, |writer| writer);
    assert_eq!(lengths, [(GROWTH_BYTES, GROWTH_BYTES)]);
}

#[test]
fn any_sectors_of_a_write_beyond_the_padding_may_be_lost() {
    let lengths = check_power_losses("beyond-padding", GROWTH_BYTES - 2 * SECTOR_BYTES, |writer| writer);
    assert_eq!(lengths, [(GROWTH_BYTES, 2 * GROWTH_BYTES)]);
}

#[test]
fn any_sectors_of_the_first_write_after_a_start_may_be_lost() {
    let lengths = check_power_losses("no-padding", SECTOR_BYTES, |writer| Writer::open(writer.close()));
    assert_eq!(lengths, ALIGNMENTS.map(|alignment| (SECTOR_BYTES + alignment, GROWTH_BYTES)));
}

#[test]
fn a_start_after_a_kill_reuses_the_padding() {
    let restart = |writer: Writer| {
        let killed = writer.bytes();
        writer.reopen_with(&killed)
    };
    assert_eq!(check_power_losses("reused", SECTOR_BYTES, restart), [(GROWTH_BYTES, GROWTH_BYTES)]);

    let mut writer = Writer::create("reused");
    writer.write(&[], 700);
    assert_eq!(fs::read(restart(writer).close().file("log")).unwrap().len(), 700);
}

/// The write may have been acknowledged, although a power loss has kept the header from recording it.
#[test]
fn padding_does_not_excuse_damage_in_the_last_write() {
    for alignment in ALIGNMENTS {
        let (start, end) = (SECTOR_BYTES - 100, 2 * SECTOR_BYTES + alignment);
        let mut writer = Writer::create("damage");
        writer.write(&[], start);
        let header = writer.header();
        writer.write(&[start + 50], end);
        // Less padding is faster to read.
        let mut intact = writer.bytes()[..5 * SECTOR_BYTES].to_vec();
        intact[..header.len()].copy_from_slice(&header);
        assert_eq!(recover(&intact), Ok((writer.durable.clone(), end)));

        for offset in start..end {
            let is_refused = |damage: &dyn Fn(&mut [u8])| {
                let mut bytes = intact.clone();
                damage(&mut bytes[offset..]);
                recover(&bytes).is_err()
            };
            assert!(is_refused(&|rest| rest[0] ^= 1), "byte {offset} of {end}");
            // Only zeros in the write's whole part of a sector look like a power loss.
            let begins_part = offset == start || offset % SECTOR_BYTES == 0;
            assert_eq!(is_refused(&|rest| rest.fill(0)), !begins_part, "from byte {offset} of {end}");
            let fills_part = begins_part && offset + 1 == end;
            assert_eq!(is_refused(&|rest| rest[0] = 0), !fills_part, "byte {offset} of {end}");
        }
    }
}

#[test]
fn zeros_in_place_of_a_flushed_write_are_not_padding() {
    let mut writer = Writer::create("flushed-zeros");
    writer.write(&[], SECTOR_BYTES);
    writer.write(&[], 3 * SECTOR_BYTES);
    for from in [2 * SECTOR_BYTES, SECTOR_BYTES] {
        let mut bytes = writer.bytes();
        bytes[from..].fill(0);
        assert!(recover(&bytes).unwrap_err().to_string().contains("flushed data is missing"));
    }
}

#[test]
fn a_shorter_write_leaves_nothing_of_a_torn_one() {
    // Either the first sector is lost, or all that follow a complete line.
    for lost in [SECTOR_BYTES..2 * SECTOR_BYTES, 4 * SECTOR_BYTES..2 * GROWTH_BYTES] {
        let mut writer = Writer::create("stale");
        writer.write(&[], SECTOR_BYTES);
        let header = writer.header();
        writer.write(&[4 * SECTOR_BYTES], 2 * GROWTH_BYTES - 1);
        let mut torn = writer.bytes();
        torn[..header.len()].copy_from_slice(&header);
        torn[lost].fill(0);

        let mut writer = writer.reopen_with(&torn);
        writer.write(&[], 3 * SECTOR_BYTES);
        assert!(writer.bytes()[writer.end..].iter().all(|byte| *byte == 0));
        assert_eq!(recover(&writer.bytes()), Ok((writer.durable.clone(), writer.end)));
    }
}

#[test]
fn the_file_grows_in_steps_and_opens_whole_after_a_kill() {
    let (mut writer, killed) = (Writer::create("steps"), TestDir::new("killed"));
    fs::create_dir(&killed.0).unwrap();
    fs::write(killed.file("member"), "S1 of S1\n").unwrap();
    let step = GROWTH_BYTES;
    for (end, steps) in [(200, 1), (512, 1), (step, 1), (step + 100, 2), (2 * step - 1, 2), (4 * step + 1, 5)]
    {
        writer.write(&[], end);
        let bytes = writer.bytes();
        assert_eq!(bytes.len(), steps * step);
        assert_eq!(recover(&bytes), Ok((writer.durable.clone(), end)));

        fs::write(killed.file("log"), &bytes).unwrap();
        assert_eq!(newest_log(&[&killed.0], Quorum::Majority).unwrap().log, *writer.durable.log());
        assert!(fs::read(killed.file("log")).unwrap() == bytes, "nothing is changed");
    }
}

#[test]
fn closing_removes_only_the_padding() {
    let mut writer = Writer::create("closing");
    writer.write(&[], 700);
    let padded = writer.bytes();
    let dir = writer.close();
    assert_eq!(fs::read(dir.file("log")).unwrap(), padded[..700]);

    let mut writer = Writer::open(dir);
    writer.write(&[], 900);
    fs::write(writer.dir.file("log"), [b'x'; 1000]).unwrap();
    assert_eq!(fs::read(writer.close().file("log")).unwrap(), [b'x'; 1000]);
}

#[test]
fn other_operations_on_a_padded_file_apply_to_its_contents() {
    let dir = TestDir::new("operations");
    let mut directory = OsDirectory::create(&dir.0).unwrap();
    directory.write("log", b"a").unwrap();
    directory.append_padded("log", 1, b"b").unwrap();
    directory.append("log", b"c").unwrap();
    assert_eq!(directory.read("log").unwrap(), b"abc");

    directory.append_padded("log", 3, b"d").unwrap();
    directory.cut("log", 2).unwrap();
    directory.append_padded("log", 2, b"e").unwrap();
    assert_eq!(directory.read("log").unwrap().len(), GROWTH_BYTES);
    directory.rename("log", "other").unwrap();
    assert_eq!(directory.read("other").unwrap(), b"abe");
}
