//! From a run that breaks to a small one that breaks in the same way: fewer actions by delta debugging (Zeller and
//! Hildebrandt's ddmin), then a simpler setup, then fewer actions again.

use super::trial::Trial;
use raftglass_raft::{CheckPrevLog, Options, UpToDate};
use raftglass_sim::{ClientSettings, Dials, Setup};

/// The most trials. It ends by itself much earlier.
const MOST: usize = 3000;

/// Of longer lists no pairs are tried: there are too many.
const MOST_PAIRED: usize = 40;

/// How something is made simpler about a setup.
type Simpler = fn(&mut Setup);

/// What is simpler about a setup: a usual value in place of each chosen one, and fewer servers.
const SIMPLER: [Simpler; 24] = [
    |setup| setup.rules.adopt_higher_term = true,
    |setup| setup.rules.ignore_old_replies = true,
    |setup| setup.rules.randomize_election_timeout = true,
    |setup| setup.rules.rearm_only_as_stated = true,
    |setup| setup.rules.persist_vote_before_answer = true,
    |setup| setup.rules.persist_entries_before_ack = true,
    |setup| setup.rules.up_to_date = UpToDate::LastTermThenLength,
    |setup| setup.rules.check_prev_log = CheckPrevLog::Always,
    |setup| setup.rules.reply_false_at_once = true,
    |setup| setup.rules.truncate_only_on_conflict = true,
    |setup| setup.rules.commit_to_last_new_entry = true,
    |setup| setup.rules.match_index_from_what_was_sent = true,
    |setup| setup.rules.commit_only_current_term = true,
    |setup| setup.clients = ClientSettings::default(),
    |setup| setup.servers = setup.servers.min(3),
    |setup| setup.servers -= u8::from(setup.servers > 1),
    |setup| setup.options = Options::default(),
    |setup| setup.options = Options { noop_on_election: true, ..Options::default() },
    |setup| setup.dials = Dials::default(),
    |setup| setup.dials.loss_ppm = 0,
    |setup| setup.dials.duplicate_ppm = 0,
    |setup| setup.dials.latency = Dials::default().latency,
    |setup| setup.dials.disk = Dials::default().disk,
    |setup| setup.dials.election_timeout = Dials::default().election_timeout,
];

/// The first so many of them leave the times as they are.
const BUT_TIMES: usize = 18;

/// Makes a trial smaller, one step at a time.
#[derive(Clone, Debug)]
pub struct Shrinker {
    smallest: Trial,
    simpler: &'static [Simpler],
    next: Next,
    /// Whether something has become smaller since the last time that all was tried.
    smaller: bool,
    tries: usize,
}

/// What is left out next.
#[derive(Clone, Copy, Debug)]
enum Next {
    /// So many actions, up to a place in the list.
    Actions { count: usize, end: usize },
    /// Two actions, the earlier of which stands right before a place: a fault and what mends it, for example.
    Pair { later: usize, before: usize },
    /// One of [`SIMPLER`].
    Setup(usize),
}

impl Shrinker {
    /// Begins with a trial that breaks.
    #[must_use]
    pub fn new(trial: Trial) -> Shrinker {
        let next = Shrinker::halves(&trial);
        Shrinker { smallest: trial, simpler: &SIMPLER, next, smaller: false, tries: 0 }
    }

    /// The same, but the times of messages, disks and timers stay as they are.
    #[must_use]
    pub fn keeping_times(self) -> Shrinker {
        Shrinker { simpler: SIMPLER.get(..BUT_TIMES).unwrap_or_default(), ..self }
    }

    /// The smallest trial so far.
    #[must_use]
    pub fn smallest(&self) -> &Trial {
        &self.smallest
    }

    /// Tries a smaller trial: `breaks` says what was really done in it up to where it breaks, if it does so in the same
    /// way. `false` when there is nothing left to try.
    pub fn advance(&mut self, breaks: impl FnOnce(&Trial) -> Option<Trial>) -> bool {
        self.tries += 1;
        if self.tries > MOST {
            return false;
        }
        match self.next {
            Next::Actions { count, end } => self.drop_actions(count, end, breaks),
            Next::Pair { later, before } => self.drop_pair(later, before, breaks),
            Next::Setup(place) => match self.simpler.get(place) {
                Some(simpler) => self.simplify(place, *simpler, breaks),
                None if !self.smaller => return false,
                None => {
                    self.smaller = false;
                    self.next = Shrinker::halves(&self.smallest);
                }
            },
        }
        true
    }

    fn halves(trial: &Trial) -> Next {
        let end = trial.actions.len();
        Next::Actions { count: end.div_ceil(2), end }
    }

    /// Ever smaller pieces of the list are left out, each time from its end to its beginning.
    fn drop_actions(&mut self, count: usize, end: usize, breaks: impl FnOnce(&Trial) -> Option<Trial>) {
        if end == 0 {
            let end = self.smallest.actions.len();
            let again = Next::Actions { count: count.div_ceil(2), end };
            let last = end.saturating_sub(1);
            let pairs = if end <= MOST_PAIRED { last } else { 0 };
            self.next = if count > 1 { again } else { Next::Pair { later: pairs, before: pairs } };
            return;
        }
        let start = end.saturating_sub(count);
        let mut trial = self.smallest.clone();
        trial.actions.drain(start..end);
        self.keep(breaks(&trial));
        self.next = Next::Actions { count, end: start.min(self.smallest.actions.len()) };
    }

    fn drop_pair(&mut self, later: usize, before: usize, breaks: impl FnOnce(&Trial) -> Option<Trial>) {
        if later == 0 {
            self.next = Next::Setup(0);
            return;
        }
        let Some(earlier) = before.checked_sub(1) else {
            self.next = Next::Pair { later: later - 1, before: later - 1 };
            return;
        };
        let mut trial = self.smallest.clone();
        trial.actions.remove(later);
        trial.actions.remove(earlier);
        let kept = self.smallest.actions.len();
        self.keep(breaks(&trial));
        let left = self.smallest.actions.len();
        let last = later.min(left.saturating_sub(1));
        self.next = if left < kept {
            Next::Pair { later: last, before: last }
        } else {
            Next::Pair { later, before: earlier }
        };
    }

    fn simplify(
        &mut self,
        place: usize,
        simpler: fn(&mut Setup),
        breaks: impl FnOnce(&Trial) -> Option<Trial>,
    ) {
        let mut trial = self.smallest.clone();
        simpler(&mut trial.setup);
        if trial.setup != self.smallest.setup {
            self.keep(breaks(&trial));
        }
        self.next = Next::Setup(place + 1);
    }

    fn keep(&mut self, broken: Option<Trial>) {
        if let Some(trial) = broken {
            self.smallest = trial;
            self.smaller = true;
        }
    }
}
