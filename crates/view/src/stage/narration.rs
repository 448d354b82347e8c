//! Chooses the happening that the narration shows: the most important one, for long enough to be read.

use raftglass_raft::Decision;
use raftglass_sim::{Happening, HappeningKind, Micros, World};
pub use raftglass_sim::{Weight, weight};

/// Whether somebody who explains the run would stop here: at elections and their votes, crashes, commits, and what was
/// done from outside.
#[must_use]
pub fn is_worth_telling(what: &HappeningKind) -> bool {
    let vote = matches!(
        what,
        HappeningKind::Decided { decision: Decision::GrantVote { .. } | Decision::RefuseVote { .. }, .. }
    );
    vote || weight(what) >= Weight::News
}

/// The weightiest of some happenings, the latest of those. They come newest first; what is older than the newest by more
/// than `lately` does not count.
#[must_use]
pub fn weightiest<'a>(
    mut newest_first: impl Iterator<Item = &'a Happening>,
    lately: Micros,
) -> Option<&'a Happening> {
    let newest = newest_first.next()?;
    let others = newest_first.take_while(|other| newest.at.since(other.at) <= lately);
    Some(others.fold(newest, |one, other| if weight(&other.what) > weight(&one.what) { other } else { one }))
}

#[derive(Clone, Debug, Default)]
pub struct Narrator {
    last_number: u64,
    current: Option<Happening>,
    /// The weightiest happening since the current one, the latest of those.
    next: Option<Happening>,
    /// How long the current one has been shown, in real time.
    shown_ms: f64,
}

/// How long a sentence stays before an equally weighty one may take its place, in milliseconds.
const DWELL: f64 = 900.0;

/// After a jump in time, a weightier happening replaces the last one only if it is at most this much older: the world
/// also remembers events of long ago.
pub const LATELY: Micros = Micros::from_millis(100);

impl Narrator {
    #[must_use]
    pub fn current(&self) -> Option<&Happening> {
        self.current.as_ref()
    }

    /// Clears the narration.
    pub fn forget(&mut self) {
        (self.current, self.next) = (None, None);
    }

    /// Keeps the current sentence until something new happens.
    pub fn stay(&mut self) {
        self.next = None;
    }

    /// Real time passes, in milliseconds, and these are the happenings so far that are no routine, oldest first. While the
    /// world runs, a sentence stays for a moment unless something weightier happens; when it stands still, the last one
    /// counts.
    pub fn listen<'a>(
        &mut self,
        passed: f64,
        running: bool,
        notable: impl DoubleEndedIterator<Item = &'a Happening>,
    ) {
        self.shown_ms += passed;
        let last_number = self.last_number;
        let fresh = notable.rev().take_while(|happening| happening.number > last_number);
        let fresh = fresh.inspect(|happening| self.last_number = self.last_number.max(happening.number));
        let lately = if last_number == 0 { LATELY } else { Micros(u64::MAX) };
        let weight_of = |happening: &Happening| weight(&happening.what);
        if let Some(fresh) = weightiest(fresh, lately)
            && (!running || self.next.as_ref().is_none_or(|next| weight_of(fresh) >= weight_of(next)))
        {
            self.next = Some(fresh.clone());
        }
        let may_change = |next: &Happening| {
            let current = self.current.as_ref().map(weight_of);
            !running || self.shown_ms >= DWELL || current.is_none_or(|current| weight_of(next) > current)
        };
        if let Some(next) = self.next.take_if(|next| may_change(next)) {
            (self.current, self.shown_ms) = (Some(next), 0.0);
        }
    }
}

/// The last happenings worth telling.
#[derive(Clone, Copy, Debug)]
pub struct RecentEvents;

impl RecentEvents {
    pub const LINES: usize = 14;

    /// Newest first.
    pub fn of(world: &World) -> impl Iterator<Item = &Happening> {
        world.notable().rev().take(RecentEvents::LINES)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_raft::{Decision, Index, Matched, ServerId, ServerSet, Term};
    use raftglass_sim::HappeningKind;

    fn happening(number: u64, what: HappeningKind) -> Happening {
        Happening { number, event: number, at: Micros(number), what }
    }

    fn decided(number: u64, decision: Decision) -> Happening {
        let server = ServerId::new(1).expect("a server");
        happening(number, HappeningKind::Decided { server, decision })
    }

    fn elected(number: u64) -> Happening {
        decided(number, Decision::BecomeLeader { term: Term(1), votes: ServerSet::up_to(3) })
    }

    fn commit(number: u64) -> Happening {
        let (stored_on, term) = (ServerSet::up_to(3), Term(1));
        let matched = Matched::new(stored_on, |_| Index(1));
        let (from, to) = (Index(0), Index(1));
        decided(number, Decision::Commit { from, to, stored_on, term, current: term, matched })
    }

    fn number(narrator: &Narrator) -> Option<u64> {
        narrator.current().map(|happening| happening.number)
    }

    #[test]
    fn a_sentence_stays_until_something_weightier_or_its_time_is_over() {
        let mut narrator = Narrator::default();
        let mut happenings = vec![commit(1)];
        narrator.listen(16.0, true, happenings.iter());
        assert_eq!(number(&narrator), Some(1));
        happenings.push(commit(2));
        narrator.listen(16.0, true, happenings.iter());
        assert_eq!(number(&narrator), Some(1));
        narrator.listen(DWELL, true, happenings.iter());
        assert_eq!(number(&narrator), Some(2));
        happenings.push(elected(3));
        narrator.listen(16.0, true, happenings.iter());
        assert_eq!(number(&narrator), Some(3));
    }

    #[test]
    fn when_the_world_stands_still_the_last_counts() {
        let mut narrator = Narrator::default();
        let mut happenings = vec![elected(1)];
        narrator.listen(0.0, false, happenings.iter());
        happenings.push(commit(2));
        narrator.listen(0.0, false, happenings.iter());
        assert_eq!(number(&narrator), Some(2));
    }

    #[test]
    fn what_had_to_wait_is_told_even_when_the_world_has_forgotten_it() {
        let mut narrator = Narrator::default();
        narrator.listen(16.0, true, [elected(1)].iter());
        narrator.listen(16.0, true, [elected(1), elected(2), commit(3)].iter());
        assert_eq!(number(&narrator), Some(1));
        narrator.listen(DWELL, true, [].iter());
        assert_eq!(number(&narrator), Some(2));
    }
}
