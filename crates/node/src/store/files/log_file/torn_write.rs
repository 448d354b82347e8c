//! Distinguishes a torn write after a power loss from corruption. A disk writes each sector atomically, so a
//! torn last write either lacks its end or has whole sectors of zeros. etcd uses the same test.
//!
//! Zeros also pad the file after its last write. Those are no sign of a torn write, or they would excuse any damage
//! in it.

use super::format::{parse_row, parse_state};
use crate::store::log_line::Checksum;
use std::ops::Range;

/// Size in bytes of the unit that a disk writes atomically.
const SECTOR_BYTES: u64 = 512;

/// Returns whether `rest`, the invalid end of a log file, belongs to a write torn by a crash, rather than
/// to corruption. The write begins at byte `start`, and its lines are valid up to byte `offset`, where `rest`
/// begins. `previous` is the checksum of the last valid line.
///
/// ```text
/// 7 1 set x 5 #0a1b2c3d      start: a complete line
/// 8 1 set y 0000000000000    offset: a sector that was never written
/// 000000000000000 #11223344  the rest of that line
/// ```
///
/// No other write may follow, because it could only have begun after this one was flushed.
pub(super) fn is_torn_write(rest: &[u8], start: u64, offset: u64, previous: Checksum) -> bool {
    let data = &rest[..rest.iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1)];
    let data_end = offset + data.len() as u64;
    if data_end == start {
        // There is only padding, which no sector of a further write has replaced.
        return true;
    }
    let lacks_end = if data.len() == rest.len() {
        is_truncated(data, previous)
    } else {
        lacks_last_sectors(data, data_end, previous)
    };
    (lacks_end || has_zeroed_sector(data, start, offset)) && !has_later_write(data, start + 1..data_end)
}

/// Returns whether the zeros from byte `data_end` on stand for the last sectors of a write, as opposed to padding
/// after a corrupted one. `data` lies between the last valid line, whose checksum is `previous`, and those zeros.
fn lacks_last_sectors(data: &[u8], data_end: u64, previous: Checksum) -> bool {
    // Missing last sectors cannot invalidate a line that has its newline.
    let is_start_of_line = data.is_empty() || (!data.contains(&b'\n') && is_truncated(data, previous));
    data_end.is_multiple_of(SECTOR_BYTES) && is_start_of_line
}

/// Returns whether the last line of `rest` is incomplete, as opposed to complete with a corrupted newline.
/// `previous` is the checksum of the line before `rest`.
fn is_truncated(rest: &[u8], previous: Checksum) -> bool {
    let Some((last, line)) = rest.split_last() else { return false };
    let is_complete = || str::from_utf8(line).is_ok_and(|line| parse_row(line, previous).is_some());
    *last != b'\n' && !is_complete()
}

/// Returns whether the write that begins at byte `start` has only zeros in one of its sectors. `rest` is its part
/// from byte `offset` on, without the padding. The valid lines before that contain no zeros.
fn has_zeroed_sector(rest: &[u8], start: u64, offset: u64) -> bool {
    let is_zero = |sector: &[u8]| sector.iter().all(|byte| *byte == 0);
    let in_sector = offset % SECTOR_BYTES;
    let (first, others) = rest.split_at(rest.len().min((SECTOR_BYTES - in_sector) as usize));
    let first_has_valid_lines = offset > start && in_sector > 0;
    let is_first_zeroed = !first_has_valid_lines && !first.is_empty() && is_zero(first);
    is_first_zeroed || others.chunks(SECTOR_BYTES as usize).any(is_zero)
}

/// Returns whether `rest` contains the closing line of a write whose stated start, a byte offset in the log
/// file, is within `offsets`. That offset distinguishes it from a client's command that looks like such a
/// line.
fn has_later_write(rest: &[u8], offsets: Range<u64>) -> bool {
    let lines = rest.split(|byte| matches!(byte, 0 | b'\n')).filter_map(|line| str::from_utf8(line).ok());
    let mut ends = lines.filter_map(|line| parse_state(Checksum::split(line)?.0));
    ends.any(|(_, begin)| offsets.contains(&begin))
}
