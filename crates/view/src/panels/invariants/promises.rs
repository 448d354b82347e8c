//! The safety properties as the page shows them: which hold, and which server and event violated one.

use raftglass_raft::{Index, ServerId, ServerSet};
use raftglass_sim::{Invariant, Violation, World};
use std::rc::Rc;

#[derive(Clone, PartialEq, Debug, Default)]
pub struct SafetyStatus {
    /// The violated properties, in the order of their first violations.
    pub broken: Rc<[ViolatedProperty]>,
    /// The violations that `broken` was made from.
    violations: Rc<[Violation]>,
}

/// A violated property: its first violation, and how many there are.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct ViolatedProperty {
    pub first: Violation,
    pub times: usize,
}

impl SafetyStatus {
    /// Reads the world's violations again; `true` if they changed.
    pub fn refresh(&mut self, world: &World) -> bool {
        let violations = world.violations();
        if *self.violations == *violations {
            return false;
        }
        let mut broken: Vec<ViolatedProperty> = Vec::new();
        for violation in violations {
            match broken.iter_mut().find(|broken| broken.first.invariant == violation.invariant) {
                Some(known) => known.times += 1,
                None => broken.push(ViolatedProperty { first: *violation, times: 1 }),
            }
        }
        *self = SafetyStatus { broken: broken.into(), violations: violations.into() };
        true
    }

    /// `None` if the property holds.
    #[must_use]
    pub fn of(&self, invariant: Invariant) -> Option<&ViolatedProperty> {
        self.broken.iter().find(|broken| broken.first.invariant == invariant)
    }
}

/// The servers and the log entry to highlight for a violation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Highlight {
    /// The server that violated the property.
    pub server: ServerId,
    /// The servers that it conflicts with.
    pub others: ServerSet,
    /// The entry in their logs; 0 for none.
    pub index: Index,
}

impl Highlight {
    /// For the gravest violation of the last event; those of Figure 3 come first.
    #[must_use]
    pub fn at(violations: &[Violation]) -> Option<Highlight> {
        let &Violation { server, others, index, .. } = Violation::gravest(violations)?;
        Some(Highlight { server, others, index })
    }

    #[must_use]
    pub fn includes(&self, server: ServerId) -> bool {
        self.server == server || self.others.contains(server)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_script::script::{Script, ScriptPlayer};

    const SCRIPT: &str = include_str!("../../../../../tests/scripts/figure_8_without_its_rule.raft");

    #[test]
    fn what_is_broken_is_told_once_with_its_first_event() {
        let script = Script::parse(SCRIPT).unwrap();
        let mut world = script.world().unwrap();
        let mut promises = SafetyStatus::default();
        assert!(!promises.refresh(&world));
        let mut performance = ScriptPlayer::new(&script);
        let mut news = 0;
        while performance.run(1, &mut world) {
            news += usize::from(promises.refresh(&world));
        }
        assert!(news >= 2, "{news}");
        assert!(!promises.refresh(&world), "nothing new");
        let own_term = promises.of(Invariant::CommitOwnTerm).expect("it is broken first");
        assert_eq!(own_term.first, world.violations()[0]);
        assert_eq!(promises.of(Invariant::ElectionSafety), None);
        let times: usize = promises.broken.iter().map(|broken| broken.times).sum();
        assert_eq!(times, world.violations().len());
    }

    #[test]
    fn the_pointer_is_at_the_gravest_of_the_last_event() {
        let script = Script::parse(SCRIPT).unwrap();
        let mut world = script.world().unwrap();
        let mut performance = ScriptPlayer::new(&script);
        while world.violations().is_empty() {
            assert!(performance.run(1, &mut world));
        }
        let highlight = Highlight::at(world.violations()).unwrap();
        let (s1, s5) = (ServerId::new(1).unwrap(), ServerId::new(5).unwrap());
        assert_eq!((highlight.server, highlight.index), (s1, Index(1)));
        assert!(highlight.includes(s1) && !highlight.includes(s5));
        assert_eq!(Highlight::at(&[]), None);
    }
}
