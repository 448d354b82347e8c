//! The ways in which correct implementations lay out their saved state.

use super::log::EntryId;
use super::random::Random;
use super::server::Disk;

#[derive(Clone, Copy, PartialEq, Debug)]
enum Vote {
    /// The candidate's number, or -1.
    Number,
    /// The candidate's number plus 1, or 0.
    FromOne,
    /// Only whether the server has voted in its term.
    Flag,
}

/// The elements that a saved list has after the log's last entry.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Spare {
    None,
    /// Empty ones, up to a multiple of this length.
    Preallocated(usize),
    /// Deleted entries. Another number is the log's length.
    Overwritten,
}

#[derive(Clone, Copy, Debug)]
pub struct Encoding {
    pub spare: Spare,
    is_readable: bool,
    vote: Vote,
    has_dummy: bool,
    /// Number of further values, which resemble a term, a vote or a log.
    extras: usize,
    /// Number of places by which the values are rotated.
    rotation: usize,
}

impl Encoding {
    pub fn random(random: &mut Random) -> Encoding {
        let spare = random.pick(&[
            Spare::Preallocated(4),
            Spare::Preallocated(1024),
            Spare::Overwritten,
            Spare::Overwritten,
        ]);
        Encoding {
            spare: if random.percent(35) { spare } else { Spare::None },
            is_readable: random.percent(90),
            vote: random.pick(&[Vote::Number, Vote::Number, Vote::Number, Vote::FromOne, Vote::Flag]),
            has_dummy: random.percent(60),
            extras: random.index(6),
            rotation: random.index(4),
        }
    }

    pub fn is_common(self) -> bool {
        self.is_readable && self.vote != Vote::Flag && self.spare == Spare::None
    }

    /// Returns the field `state` for the disk of server `id`.
    pub fn state(self, id: usize, disk: &Disk) -> String {
        if *disk == Disk::default() {
            return "[]".to_owned();
        } else if !self.is_readable {
            return "null".to_owned();
        }
        let vote = disk.vote.map_or(-1, |vote| vote as i64);
        let vote = match self.vote {
            Vote::Number => vote,
            Vote::FromOne => vote + 1,
            Vote::Flag => i64::from(vote >= 0),
        };
        let (snapshot, last) = (disk.log.snapshot, disk.log.last());
        let log = match disk.log.id_at(snapshot.index + usize::from(!self.has_dummy)) {
            Some(first) => {
                let used = last.index + 1 - first.index;
                let (len, last) = match (self.spare, disk.log.deleted) {
                    (Spare::Preallocated(step), _) if used % step != 0 => {
                        (used.next_multiple_of(step), EntryId::default())
                    }
                    (Spare::Overwritten, deleted) if deleted.index > last.index => {
                        (deleted.index + 1 - first.index, deleted)
                    }
                    _ => (used, last),
                };
                format!(
                    r#"{{"len":{len},"first":{:?},"last":{:?}}}"#,
                    [first.index as u64, first.term],
                    [last.index as u64, last.term]
                )
            }
            None => r#"{"len":0}"#.to_owned(),
        };
        let numbers = [snapshot.index, last.term as usize, id, last.index].map(|number| number.to_string());
        let extras = numbers.into_iter().chain([r#"{"len":3,"first":[1],"last":[1]}"#.to_owned()]);
        let mut values = vec![disk.term.to_string(), vote.to_string(), log];
        values.extend(extras.take(self.extras));
        values.extend((self.spare == Spare::Overwritten).then(|| last.index.to_string()));
        values.rotate_left(self.rotation);
        format!("[{}]", values.join(","))
    }
}
