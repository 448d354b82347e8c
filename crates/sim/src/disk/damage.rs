//! Locates the damage on a disk that cannot be decoded.

use raftglass_node::store::{self, Corruption, KeyValues, STATE, Storage};
use raftglass_raft::{Durable, Index};

/// The parts of a disk's last intact state that its key-value pairs no longer hold.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Damage {
    /// Whether the whole disk is gone.
    pub is_missing: bool,
    /// Whether the line of the term has changed.
    pub term: bool,
    /// Whether the line of the vote has changed.
    pub vote: bool,
    /// The indexes of the entries whose lines have changed.
    pub entries: Vec<Index>,
    /// Whether [`Action::Repair`](crate::Action::Repair) would succeed.
    pub is_repairable: bool,
    /// The error that a restart would report.
    pub error: Option<Corruption>,
}

impl Damage {
    pub(super) fn find(cells: &KeyValues, intact: &Durable) -> Damage {
        let state = cells.get(STATE).unwrap_or_default();
        let mut damage = Damage {
            is_missing: state.is_empty() && cells.len() == 1,
            is_repairable: store::repair(cells).is_some(),
            error: store::recover(cells).err(),
            ..Damage::default()
        };
        for (key, expected) in store::image(intact).iter() {
            let found = cells.get(key).unwrap_or_default();
            // After an interrupted write, the entries of a block may be in `state`.
            let is_stored = |line| found.split('\n').chain(state.split('\n')).any(|stored| stored == line);
            for line in expected.split('\n').filter(|line| found != *expected && !is_stored(*line)) {
                match line.split(' ').next().unwrap_or_default() {
                    "term" => damage.term = true,
                    "vote" => damage.vote = true,
                    index => damage.entries.extend(index.parse().map(Index)),
                }
            }
        }
        damage
    }
}
