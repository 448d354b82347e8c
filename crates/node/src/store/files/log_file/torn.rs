//! What a loss of power leaves of a write, told from damage. A crash leaves a last write that lacks its end, or has zeros in
//! place of whole sectors, since a disk writes a sector wholly or not at all; etcd tells them apart in the same way.

use super::lines::{parse, parse_state};
use crate::store::line::Checksum;
use std::ops::Range;

/// The bytes that a disk writes at once.
const SECTOR: usize = 512;

/// Whether a crash has cut the write short that begins at `start`, of which the lines before `place` are whole:
///
/// ```text
/// 7 1 set x 5 #0a1b2c3d      start: a line that is whole
/// 8 1 set y 0000000000000    place: a sector that was never written
/// 000000000000000 #11223344  what is left of that line
/// ```
///
/// No other write may follow, for it would have begun only once this one was flushed.
pub(super) fn is_cut_short(bytes: &[u8], start: usize, place: usize, previous: Checksum) -> bool {
    let (write, rest) = (bytes.get(start..).unwrap_or_default(), bytes.get(place..).unwrap_or_default());
    (lacks_its_end(rest, previous) || lacks_a_sector(write, start))
        && !another_follows(rest, start + 1..bytes.len())
}

/// The last line has no end, and it is not just that byte which has changed.
fn lacks_its_end(rest: &[u8], previous: Checksum) -> bool {
    let Some((last, line)) = rest.split_last() else { return false };
    let is_whole = || str::from_utf8(line).is_ok_and(|line| parse(line, previous).is_some());
    *last != b'\n' && !is_whole()
}

fn lacks_a_sector(write: &[u8], start: usize) -> bool {
    let is_zero = |sector: &[u8]| sector.iter().all(|byte| *byte == 0);
    let (first, others) = write.split_at(write.len().min(SECTOR - start % SECTOR));
    is_zero(first) || others.chunks(SECTOR).any(is_zero)
}

/// The end of each write says where it begins. A client's command may look like one, but for the place.
fn another_follows(rest: &[u8], places: Range<usize>) -> bool {
    let lines = rest.split(|byte| matches!(byte, 0 | b'\n')).filter_map(|line| str::from_utf8(line).ok());
    let mut ends = lines.filter_map(|line| parse_state(Checksum::split(line)?.0));
    ends.any(|(_, begin)| places.contains(&begin))
}
