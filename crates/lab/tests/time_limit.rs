//! Tests that the limit of real time fails no program that keeps answering.

use raftglass_lab::schedules::{Recorded, Search, explore};
use raftglass_lab::{ALL, Assessment, Gap, Lines, NoAnswer, Policy, Programs, Status};
use raftglass_raft::ServerId;

/// Programs that set a timer, until the time is up after this many answers.
struct Slow(u32);

impl Lines for Slow {
    fn start(&mut self, _: ServerId) -> Result<(), NoAnswer> {
        Ok(())
    }

    fn ask(&mut self, _: ServerId, _: &str) -> Result<String, NoAnswer> {
        self.0 = self.0.checked_sub(1).ok_or(NoAnswer::Patience(300))?;
        Ok(r#"{"timer":10}"#.to_owned())
    }

    fn stop(&mut self, _: ServerId) {}
}

fn assert_not_judged(assessment: &Assessment<'_>) {
    assert_eq!((assessment.failure, assessment.gap), (None, Some(Gap::TimeLimit(300))));
    for strict in [false, true] {
        assert_eq!(assessment.status(Policy { strict }), Status::NotJudged);
    }
}

#[test]
fn a_scenario_at_the_limit_is_not_judged() {
    assert_not_judged(&ALL[0].run_and_judge(1, Box::new(Programs::new(Slow(20), 1, 3))).assess(false));
}

#[test]
fn a_schedule_at_the_limit_is_not_judged() {
    let run = explore(1, 0, true, &mut |seed, servers| Box::new(Programs::new(Slow(20), seed, servers)));
    let mut search = Search::default();
    search.add(0, Recorded { run, has_encoded_commands: false, recording: () });
    assert_not_judged(&search.assess());
}
