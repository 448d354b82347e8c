//! The status of each safety property, and the servers and log entry to highlight for a violation.

use raftglass_raft::{Index, ServerId, ServerSet};
use raftglass_sim::{Invariant, Violation, World};
use std::rc::Rc;

/// A summary of a run's violations, grouped by safety property.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct SafetyStatus {
    /// The violated properties: that of the violation at which the run stops, and then the others in the order of their
    /// first violations.
    pub broken: Rc<[ViolatedProperty]>,
    /// The violations from which `broken` was computed.
    violations: Rc<[Violation]>,
}

/// A violated property, with its first violation and the number of violations.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct ViolatedProperty {
    pub first: Violation,
    pub times: usize,
}

impl SafetyStatus {
    /// Updates the summary from the cluster's violations, and returns whether they changed.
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
        let gravest = Violation::gravest(violations).map(|violation| violation.invariant);
        if let Some(position) = broken.iter().position(|broken| Some(broken.first.invariant) == gravest) {
            broken[..=position].rotate_right(1);
        }
        *self = SafetyStatus { broken: broken.into(), violations: violations.into() };
        true
    }

    /// Returns the violations of a property, or `None` if it holds.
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
    /// The other servers involved in the violation.
    pub others: ServerSet,
    /// Index of the log entry involved; 0 for none.
    pub index: Index,
}

impl Highlight {
    /// Returns the highlight for the most serious violation of the last event, or `None` if there is no
    /// violation. The properties of Figure 3 rank first.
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

    const SCRIPT: &str = include_str!("../../../../tests/fixtures/scripts/figure_8_without_its_rule.raft");

    #[test]
    fn lists_each_violated_property_once_with_its_first_violation() {
        let script = Script::parse(SCRIPT).unwrap();
        let mut world = script.world().unwrap();
        let mut status = SafetyStatus::default();
        assert!(!status.refresh(&world));
        let mut player = ScriptPlayer::new(&script);
        let mut changes = 0;
        while player.run(1, &mut world) {
            changes += usize::from(status.refresh(&world));
        }
        assert!(changes >= 2, "{changes}");
        assert!(!status.refresh(&world), "nothing new");
        let own_term = status.of(Invariant::CommitOwnTerm).expect("the first violated property");
        assert_eq!(own_term.first, world.violations()[0]);
        assert_eq!(status.of(Invariant::ElectionSafety), None);
        let times: usize = status.broken.iter().map(|broken| broken.times).sum();
        assert_eq!(times, world.violations().len());
    }

    #[test]
    fn violation_that_stops_the_run_is_listed_first() {
        let script = Script::parse(SCRIPT).unwrap();
        let mut world = script.world().unwrap();
        let mut status = SafetyStatus::default();
        let mut player = ScriptPlayer::new(&script);
        while player.run(1, &mut world) {
            status.refresh(&world);
            let stopped_by = Violation::gravest(world.violations()).map(|violation| violation.invariant);
            assert_eq!(status.broken.first().map(|broken| broken.first.invariant), stopped_by);
        }
        assert_ne!(status.broken[0].first, world.violations()[0]);
    }

    #[test]
    fn highlights_most_serious_violation_of_last_event() {
        let script = Script::parse(SCRIPT).unwrap();
        let mut world = script.world().unwrap();
        let mut player = ScriptPlayer::new(&script);
        while world.violations().is_empty() {
            assert!(player.run(1, &mut world));
        }
        let highlight = Highlight::at(world.violations()).unwrap();
        let (s1, s5) = (ServerId::new(1).unwrap(), ServerId::new(5).unwrap());
        assert_eq!((highlight.server, highlight.index), (s1, Index(1)));
        assert!(highlight.includes(s1) && !highlight.includes(s5));
        assert_eq!(Highlight::at(&[]), None);
    }
}
