//! Challenges: a script with goals, and what it says of a run.

use super::action::print_action;
use super::failure::Failure;
use super::hindrance::Hindrance;
use super::lines::{Line, Script};
use super::runner::{Runner, run};
use raftglass_sim::{Action, Place, Record, ReplayEnd, ReplayError, World};
use std::mem::discriminant;

/// A script with goals. The lines before the first goal lead to where somebody takes over; those after it are a solution.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Challenge {
    /// What is to be done, in words.
    pub task: String,
    /// What is to be reached, in this order.
    pub goals: Vec<Goal>,
    /// The actions that are not allowed, by the first word of their line.
    pub forbidden: Vec<&'static str>,
    /// What helps, the smallest help first.
    pub hints: Vec<String>,
    /// All of it; run as it is, it shows the solution.
    pub script: Script,
}

/// Something to be reached.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Goal {
    /// In words.
    pub text: String,
    line: Line,
}

impl Challenge {
    /// The challenge that a script is; `None` if it has no goal.
    #[must_use]
    pub fn of(script: &Script) -> Option<Challenge> {
        let mut challenge = Challenge {
            task: String::new(),
            goals: Vec::new(),
            forbidden: Vec::new(),
            hints: Vec::new(),
            script: script.clone(),
        };
        let mut task = Vec::new();
        for line in &script.lines {
            match line {
                Line::Prose(text) if challenge.goals.is_empty() => task.push(text.as_str()),
                Line::Goal { text, .. } => {
                    challenge.goals.push(Goal { text: text.clone(), line: line.clone() });
                }
                Line::Forbid(words) => challenge.forbidden.extend(words),
                Line::Hint(text) => challenge.hints.push(text.clone()),
                _ => {}
            }
        }
        challenge.task = task.join(" ");
        (!challenge.goals.is_empty()).then_some(challenge)
    }

    /// What leads to where somebody takes over, without a word.
    #[must_use]
    pub fn start(&self) -> Script {
        let before = self.script.lines.iter().take_while(|line| !matches!(line, Line::Goal { .. }));
        Script { lines: before.filter(|line| !matches!(line, Line::Prose(_))).cloned().collect() }
    }

    /// An attempt that has not begun.
    ///
    /// # Errors
    /// [`Failure`] where the challenge does not come to its own beginning.
    pub fn attempt(&self) -> Result<Attempt, Failure> {
        let start = self.start();
        let (mut world, mut runner) = (start.world()?, Runner::new(&start));
        while runner.advance(&mut world)? {}
        runner.go_on_with(&Script { lines: self.goals.iter().map(|goal| goal.line.clone()).collect() });
        // The goals are read, and not reached yet.
        runner.next(&world).ok();
        let begin = Moment { world, runner };
        Ok(Attempt {
            now: begin.clone(),
            begin,
            forbidden: self.forbidden.clone(),
            goals: self.goals.len(),
            judgement: Judgement::default(),
            hindered: None,
        })
    }

    /// What this challenge says of a run up to so many events.
    ///
    /// # Errors
    /// [`ReplayError`] for a record that no run can have made. A challenge that does not come to its own beginning judges
    /// every run as one that [begins otherwise](Judgement::begins_otherwise).
    pub fn judge(&self, record: &Record, events: u64) -> Result<Judgement, ReplayError> {
        let Ok(mut attempt) = self.attempt() else {
            return Ok(Judgement { begins_otherwise: true, ..Judgement::default() });
        };
        while !attempt.follow(record, events, u64::MAX)? {}
        Ok(attempt.judgement)
    }

    /// How many actions its own solution needs.
    ///
    /// # Errors
    /// [`Failure`] where the solution does not reach the goals.
    pub fn best_known(&self) -> Result<usize, Failure> {
        let world = run(&self.script)?;
        let judgement = self.judge(world.record(), world.events());
        Ok(judgement.map_or(0, |judgement| judgement.actions))
    }
}

/// What a challenge says of a run.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Judgement {
    /// How many goals have been reached.
    pub reached: usize,
    /// How many actions that took, or how many there were until now.
    pub actions: usize,
    /// When the last goal was reached, if it was.
    pub solved: Option<Place>,
    /// An action that is not allowed; what comes after it does not count.
    pub forbidden: Option<Action>,
    /// Whether this is a run that does not begin as the challenge does, or has not come so far.
    pub begins_otherwise: bool,
}

/// A run that is judged while it goes on, also when it goes on from its past in another way.
#[derive(Clone, Debug)]
pub struct Attempt {
    begin: Moment,
    now: Moment,
    forbidden: Vec<&'static str>,
    /// How many there are.
    goals: usize,
    judgement: Judgement,
    hindered: Option<(Hindrance, ReplayEnd)>,
}

#[derive(Clone, Debug)]
struct Moment {
    world: World,
    runner: Runner,
}

impl Attempt {
    /// What the challenge says of the run as far as it was followed.
    #[must_use]
    pub fn judgement(&self) -> &Judgement {
        &self.judgement
    }

    /// What keeps the run from the next goal, and the last place before that.
    #[must_use]
    pub fn hindered(&self) -> Option<&(Hindrance, ReplayEnd)> {
        self.hindered.as_ref()
    }

    /// Whether something was done, or has happened, since the beginning.
    #[must_use]
    pub fn has_begun(&self) -> bool {
        let steps = |moment: &Moment| (moment.world.events(), moment.world.record().actions().len());
        steps(&self.now) != steps(&self.begin)
    }

    /// Looks at a run up to so many events, at most at this many of them now; `true` when it has seen all.
    ///
    /// # Errors
    /// [`ReplayError`] for a record that no run can have made.
    pub fn follow(&mut self, record: &Record, events: u64, max_events: u64) -> Result<bool, ReplayError> {
        if !self.now.leads_to(record, events) {
            (self.now, self.judgement, self.hindered) = (self.begin.clone(), Judgement::default(), None);
        }
        self.judgement.begins_otherwise = !self.now.leads_to(record, events);
        self.judgement.forbidden = None;
        if self.judgement.begins_otherwise {
            return Ok(true);
        }
        for _ in 0..max_events {
            if self.judgement.solved.is_some() {
                return Ok(true);
            }
            let (here, done) = (self.now.world.events(), self.now.world.record().actions().len());
            let next = record.actions().get(done);
            let until = match next {
                Some(next) if next.after == here => {
                    if self.forbidden.iter().any(|word| is_begun_by(&next.action, word)) {
                        self.judgement.forbidden = Some(next.action.clone());
                        return Ok(true);
                    }
                    ReplayEnd::Steps { events: here, actions: done + 1 }
                }
                _ if here >= events => return Ok(true),
                _ => ReplayEnd::Steps { events: here + 1, actions: done },
            };
            record.advance_world(&mut self.now.world, until, u64::MAX)?;
            let world = &self.now.world;
            if (world.events(), world.record().actions().len()) == (here, done) {
                // Nothing happens any more.
                return Ok(true);
            }
            self.see(ReplayEnd::Steps { events: here, actions: done });
        }
        Ok(false)
    }

    /// Looks at what has come after this place.
    fn see(&mut self, last: ReplayEnd) {
        let world = &self.now.world;
        let before = self.begin.world.record().actions().len();
        self.judgement.reached = self.now.runner.reached(world);
        self.judgement.actions = world.record().actions().len() - before;
        self.judgement.solved = (self.judgement.reached == self.goals).then(|| Place::of(world));
        let hindrance = self.now.runner.hindrance(world, &self.forbidden);
        self.hindered = hindrance.map(|hindrance| match &self.hindered {
            Some((known, since)) if discriminant(known) == discriminant(&hindrance) => (hindrance, *since),
            _ => (hindrance, last),
        });
    }
}

impl Moment {
    /// Whether a run up to so many events comes past this moment.
    fn leads_to(&self, record: &Record, events: u64) -> bool {
        let own = self.world.record();
        let done = own.actions().len();
        let same = own.actions().first_difference(record.actions()).is_none_or(|first| first >= done);
        let here = Place::of(&self.world);
        let next_is_later =
            record.actions().get(done).is_none_or(|next| next.after >= here.events && next.at >= here.at);
        own.setup() == record.setup() && same && here.events <= events && next_is_later
    }
}

/// Whether the line of an action begins with this word.
fn is_begun_by(action: &Action, word: &str) -> bool {
    print_action(action).split(' ').next() == Some(word)
}
