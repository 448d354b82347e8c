//! The search for a run that breaks: seeds are run with faults that Raft promises to survive, until one of them breaks
//! what Raft promises. That run is then made as short as it can be.
//!
//! With a [rule](raftglass_raft::Rules) off this shows what the rule is for; with all of them on it finds nothing. The same
//! setup and first seed find the same run, natively and in a browser.
//!
//! ```
//! # mod raftglass { pub use raftglass_raft as raft; pub use raftglass_script::script; pub use raftglass_script::search; pub use raftglass_sim as sim; }
//! use raftglass::search::Search;
//! use raftglass::raft::Rules;
//! use raftglass::sim::Setup;
//!
//! let mut setup = Setup::new(1, 3);
//! setup.rules = Rules { persist_vote_before_answer: false, ..Rules::default() };
//! let mut search = Search::new(setup)?;
//! let found = loop {
//!     // One run at a time: whoever searches can tell how far it is, and stop.
//!     if let Some(found) = search.advance() {
//!         break found;
//!     }
//! };
//! println!("{:?} after {} runs", found.breach, search.runs());
//! println!("{}", raftglass::script::print(&found.record));
//! # Ok::<(), raftglass::sim::SetupError>(())
//! ```
//!
//! | to read | look into |
//! |---|---|
//! | what a seed chooses, and what counts as broken | `trouble.rs`, `breach.rs` |
//! | a question to many runs | `survey.rs` |
//! | a search that somebody does for somebody else | `order.rs` |
//! | a run that is tried, and ever smaller ones that break in the same way | `trial.rs`, `shrink.rs` |

mod breach;
mod order;
mod shrink;
mod survey;
mod trial;
mod trouble;

pub use breach::Breach;
pub use order::{Goal, Order, SearchProgress, Work};
pub use shrink::Shrinker;
pub use survey::{Answer, Question, Sample, csv};
pub use trial::Trial;

// Names from earlier releases.
#[doc(hidden)]
pub use self::{BrokenRun as Found, SearchProgress as News};

use crate::script::{Condition, Line, Script, Step, USUAL_WAIT, Wait};
use raftglass_sim::{Place, Record, Setup, SetupError};

/// A search in progress.
#[derive(Clone, Debug)]
pub struct Search {
    setup: Setup,
    /// The next seed, and how far it is to the one after it.
    next: u64,
    stride: u64,
    runs: u64,
    shrinking: Option<(Breach, Shrinker)>,
    /// The shortest run so far, and how much of what may be shortened was.
    shortest: Option<BrokenRun>,
    found: u64,
    /// After how many seeds nobody looks for a shorter run any more.
    enough: u64,
}

/// A run that breaks, as short as the search could make it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BrokenRun {
    /// What it breaks.
    pub breach: Breach,
    /// The run.
    pub record: Record,
    /// Where it breaks.
    pub end: Place,
}

impl BrokenRun {
    /// How long it takes to read: few actions are better than an early end.
    #[must_use]
    pub fn length(&self) -> (usize, Place) {
        (self.record.actions().len(), self.end)
    }

    /// The run as a script, which expects what breaks.
    #[must_use]
    pub fn script(&self) -> Script {
        let mut script = Script::of(&self.record);
        let steps = match self.breach {
            Breach::Violated(invariant) => {
                let condition = Condition::Violated(invariant, None);
                let until = Wait::Until { condition: condition.clone(), within: USUAL_WAIT };
                [Step::Wait(until), Step::Expect(condition)]
            }
            Breach::NoLeader => {
                [Step::Wait(Wait::Time(Breach::PATIENCE)), Step::Expect(Condition::Leader(false))]
            }
        };
        script.lines.extend(steps.map(|step| Line::Step { place: None, step }));
        script
    }
}

impl Search {
    /// How many runs are enough to find something for every rule: some seconds' worth.
    pub const USUAL: u64 = 20_000;

    /// So many runs are shortened at most: one of them is short.
    const MOST_FOUND: u64 = 16;

    /// The same of runs without a leader: it takes longer to see that nobody comes.
    const MOST_LEADERLESS: u64 = 3;

    /// So many seeds are searched for a shorter run, however soon the first one was found.
    const MORE: u64 = 100;

    /// Begins a search among the runs of clusters like this one, from its seed on.
    ///
    /// # Errors
    /// [`SetupError`] when no world can be made from the setup.
    pub fn new(setup: Setup) -> Result<Search, SetupError> {
        setup.check()?;
        let next = setup.seed;
        Ok(Search {
            setup,
            next,
            stride: 1,
            runs: 0,
            shrinking: None,
            shortest: None,
            found: 0,
            enough: u64::MAX,
        })
    }

    /// The share of one of several searches that go on side by side: this one takes every `of`th seed, from the
    /// `number`th on, which is 0 for the first.
    #[must_use]
    pub fn share(mut self, number: u64, of: u64) -> Search {
        self.next = wrapped(self.setup.seed.saturating_add(number));
        self.stride = of.max(1);
        self
    }

    /// How many seeds have been run.
    #[must_use]
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// Whether a run that breaks was found. The search then goes on for a while, to find a shorter one.
    #[must_use]
    pub fn has_found(&self) -> bool {
        self.shortest.is_some() || self.shrinking.is_some()
    }

    /// Tries one run, which takes milliseconds: the next seed, or a shorter form of the run that was found. Gives the
    /// shortest run that breaks once the search is over.
    pub fn advance(&mut self) -> Option<BrokenRun> {
        if let Some((breach, mut shrinker)) = self.shrinking.take() {
            if shrinker.advance(|trial| trial.breaks_like(breach)) {
                self.shrinking = Some((breach, shrinker));
            } else {
                self.keep(found(breach, shrinker.smallest()));
            }
            return None;
        }
        if self.runs >= self.enough || self.found >= Search::MOST_FOUND {
            return self.shortest.clone();
        }
        self.try_seed();
        None
    }

    fn try_seed(&mut self) {
        let setup = Setup { seed: self.next, ..self.setup.clone() };
        self.next = wrapped(self.next.saturating_add(self.stride));
        self.runs += 1;
        self.shrinking =
            trouble::run(setup).map(|(breach, trial)| (breach, Shrinker::new(trial).keeping_times()));
    }

    fn keep(&mut self, found: BrokenRun) {
        let leaderless = found.breach == Breach::NoLeader;
        self.found += if leaderless { Search::MOST_FOUND.div_ceil(Search::MOST_LEADERLESS) } else { 1 };
        // Nothing is shorter than a run in which nothing is done.
        let is_shortest = found.record.actions().is_empty();
        self.enough = if is_shortest { 0 } else { self.enough.min(2 * self.runs + Search::MORE) };
        if self.shortest.as_ref().is_none_or(|shortest| found.length() < shortest.length()) {
            self.shortest = Some(found);
        }
    }
}

/// Behind the last seed comes the first.
fn wrapped(seed: u64) -> u64 {
    seed % Setup::SEED_LIMIT
}

/// The run of a trial that was shortened, up to where it breaks.
fn found(breach: Breach, smallest: &Trial) -> BrokenRun {
    let record = Record::new(smallest.setup.clone(), smallest.actions.clone());
    let world = smallest.world(|_| true).map(|mut world| {
        if breach == Breach::NoLeader {
            world.advance_to(world.now().plus(Breach::PATIENCE));
        }
        world
    });
    BrokenRun { breach, record, end: world.as_ref().map(Place::of).unwrap_or_default() }
}
