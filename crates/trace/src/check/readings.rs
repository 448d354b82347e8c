//! Reports a fault only if it holds in every plausible reading of a test's times and boundaries.
//!
//! Any other fault becomes the judgement's `doubt`, and the coverage names the ambiguity.

use super::replies::MAX_RUNNING_HANDLERS;
use super::{clock_steps, double_votes, is_harmful};
use crate::facts::Facts;
use crate::model::{
    Check, DependentStep, EventKind, Fault, Judgement, Outcome, Resolution, SkipReason, Test, Verdict,
};
use raftglass_input::Pause;
use raftglass_raft::{Decision, Term, VoteRefusal};
use std::mem;

/// Length of a tick, in microseconds, from which so little can be checked that the order of lines raises suspicions.
const LONG_TICK: u64 = 50_000;

impl Test {
    /// `clock_step` is where the clock may have been set back.
    pub(super) async fn judge_all_readings(
        &self,
        clock_step: Option<clock_steps::Sign>,
        pause: &mut impl Pause,
    ) -> Judgement {
        let mut judgement = self.judge_with_ticks(pause).await;
        for exponent in &self.ambiguity.resolution.other_units {
            let other = self.in_other_unit(*exponent).judge_with_ticks(pause).await;
            let holds = |event: usize, fault: &Fault| {
                // A longer unit moves no save into a handler, although it may keep that check from running.
                let stays_unsaved = *exponent > 0 && matches!(fault, Fault::NotSaved { .. });
                stays_unsaved || needs_no_clock(fault) || has_fault(&other, event)
            };
            judgement.retain_faults(self, SkipReason::TimeUnit, holds);
            if judgement.first.is_none() && other.first.is_some() {
                judgement.coverage.limit(Check::Replies, SkipReason::TimeUnit, None);
            }
        }
        if let Some((line, time)) = clock_step {
            let holds = |event: usize, fault: &Fault| {
                // Times decide which applies belong to the test, and to which process.
                let is_apply_order =
                    matches!(fault, Fault::AppliedAgain { .. } | Fault::SkippedCommand { .. });
                needs_no_clock(fault) && !is_apply_order || self.events[event].end() < time
            };
            self.add_double_votes(&mut judgement);
            judgement.coverage.limit(Check::Replies, SkipReason::ClockStep, Some(line));
            judgement.retain_faults(self, SkipReason::ClockStep, holds);
        }
        if judgement.fault().is_some_and(|(_, fault)| self.compares_clocks(fault))
            && clock_steps::may_have_several_clocks(self)
        {
            judgement.retain_faults(self, SkipReason::SeveralClocks, |_, fault| needs_no_clock(fault));
        }
        if let Some(line) = self.ambiguity.possible_start {
            judgement
                .retain_faults(self, SkipReason::PossibleStart, |event, _| self.events[event].line < line);
        }
        if self.ambiguity.has_several_counters {
            judgement.coverage.limit(Check::Replies, SkipReason::SeveralCounters, None);
        }
        if let Some(line) = self.ambiguity.inferred_start {
            judgement.coverage.limit(Check::Elections, SkipReason::InferredStart, Some(line));
        }
        judgement
    }

    /// Checks the test so that events with equal times may have any order.
    async fn judge_with_ticks(&self, pause: &mut impl Pause) -> Judgement {
        let tick = self.ambiguity.resolution.tick;
        if tick == 0 {
            return self.judge_reading(pause).await;
        }
        let test = if tick < LONG_TICK { self.in_whole_ticks() } else { Test { blur: 0, ..self.clone() } };
        let mut judgement = test.judge_reading(pause).await;
        if tick >= LONG_TICK && judgement.first.is_some() {
            // Only the order of lines supports these faults so far.
            let mut unordered = self.initial_judgement();
            if !self.has_crowded_tick() {
                unordered = self.in_whole_ticks().judge_reading(pause).await;
            }
            let holds = |event: usize, fault: &Fault| needs_no_clock(fault) || has_fault(&unordered, event);
            judgement.retain_faults(self, SkipReason::EqualTimes, holds);
        }
        self.add_double_votes(&mut judgement);
        judgement.coverage.limit(Check::Replies, SkipReason::EqualTimes, None);
        judgement
    }

    /// Returns whether a tick has too many calls to try their orders.
    fn has_crowded_tick(&self) -> bool {
        let times: Vec<u64> = self.calls().map(|(event, _)| event.time).collect();
        times
            .chunk_by(|one, next| one.abs_diff(*next) < LONG_TICK / 2)
            .any(|tick| tick.len() > MAX_RUNNING_HANDLERS)
    }

    /// Returns the test with each time at the start of its tick. A handler may last into one more tick.
    fn in_whole_ticks(&self) -> Test {
        let Resolution { tick, phase, .. } = self.ambiguity.resolution;
        let whole = |duration: u64| duration - duration % tick;
        let mut test = self.with_times(|time| whole(time.saturating_sub(phase)).saturating_add(tick));
        test.blur = 1;
        for event in &mut test.events {
            match &mut event.what {
                EventKind::Late { after, .. } => *after = whole(*after),
                EventKind::Call(call) => {
                    call.delivered_after = call.delivered_after.map(whole);
                    if let Outcome::Handled { end, .. } = &mut call.outcome {
                        *end = end.saturating_add(tick);
                    }
                }
                _ => {}
            }
        }
        test
    }

    /// Returns the test as if the unit of its timestamps were 10 to the power of `exponent` times as long.
    fn in_other_unit(&self, exponent: i32) -> Test {
        let Resolution { tick, phase, .. } = self.ambiguity.resolution;
        let factor = 10_u64.pow(exponent.unsigned_abs());
        let scale = |time: u64| if exponent > 0 { time.saturating_mul(factor) } else { time / factor };
        let mut test = self.with_times(scale);
        test.ambiguity.resolution =
            Resolution { tick: scale(tick), phase: scale(phase), other_units: Vec::new() };
        test
    }

    /// Returns the test with each timestamp converted. Durations stay.
    fn with_times(&self, convert: impl Fn(u64) -> u64) -> Test {
        let mut test = self.clone();
        test.end = test.end.map(&convert);
        test.gaps = test.gaps.into_iter().map(&convert).collect();
        for event in &mut test.events {
            let recorded = event.time;
            event.time = convert(recorded);
            let EventKind::Call(call) = &mut event.what else { continue };
            if let Outcome::Handled { end, .. } = &mut call.outcome {
                *end = event.time.saturating_add(end.saturating_sub(recorded));
                call.sent = event.time.saturating_sub(recorded.saturating_sub(call.sent));
            } else {
                call.sent = convert(call.sent);
            }
        }
        test
    }

    /// Adds second votes in one term, which unreliable times can hide from the check of replies.
    fn add_double_votes(&self, judgement: &mut Judgement) {
        let mut votes = double_votes::check(self);
        votes.retain(|(_, fault)| needs_no_clock(fault));
        // Without the line of a crash, the first vote may be from a stopped process.
        if !votes.is_empty() && self.unread.is_none() && Facts::of(self).stopping_periods.is_empty() {
            judgement.add_faults(votes);
            judgement.select_first_fault(self);
        }
    }

    /// Returns whether `fault` compares the times of one server's lines with those of another's, and no call numbers
    /// show that they share a machine.
    #[must_use]
    pub fn compares_clocks(&self, fault: &Fault) -> bool {
        if !self.told.is_empty() || self.has_call_numbers() {
            return false;
        }
        match fault {
            // A request has the time of its receiver, and may be all that shows its sender's new term.
            Fault::Answer { server, term, said, right, .. } if right.term > said.term.max(*term) => {
                let is_own_term =
                    self.messages().any(|(.., sent)| sent.from == *server && sent.term == right.term);
                let replies = self.messages().filter(|(.., message)| message.to == *server);
                let terms = replies.filter_map(|(_, call, _)| Some(call.handled()?.1.term));
                is_own_term && terms.skip_while(|term| *term < right.term).all(|term| term != said.term)
            }
            Fault::UnsavedState { step, .. } => {
                matches!(
                    step,
                    DependentStep::VoteRequest | DependentStep::Commit(_) | DependentStep::Apply(_)
                )
            }
            _ => false,
        }
    }
}

fn has_fault(judgement: &Judgement, event: usize) -> bool {
    matches!(judgement.verdicts[event], Verdict::Wrong(_) | Verdict::Follows(_))
}

/// Returns whether the lines prove `fault`, whatever their times are.
fn needs_no_clock(fault: &Fault) -> bool {
    match fault {
        Fault::Answer {
            why: Some(Decision::RefuseVote { because: VoteRefusal::AlreadyVoted { .. }, .. }),
            said,
            ..
        } => said.agreed,
        // No state allows consent in another term than the request's.
        Fault::Answer { term, said, .. } => said.agreed && said.term != *term && said.term != Term::ZERO,
        Fault::OldTerm { .. }
        | Fault::SecondVote { .. }
        | Fault::SecondLeader { .. }
        | Fault::Misplaced { .. }
        | Fault::ChangedTerm { .. }
        | Fault::ChangedEntry { .. }
        | Fault::OtherCommand { .. }
        | Fault::AppliedAgain { .. }
        | Fault::SkippedCommand { .. } => true,
        _ => false,
    }
}

impl Judgement {
    /// Withdraws the faults for which `holds` is false. The first becomes the doubt, unless a harmful one remains.
    fn retain_faults(&mut self, test: &Test, reason: SkipReason, holds: impl Fn(usize, &Fault) -> bool) {
        let mut withdrawn = None;
        for (event, verdict) in self.verdicts.iter_mut().enumerate() {
            *verdict = match mem::replace(verdict, Verdict::None) {
                Verdict::Wrong(fault) | Verdict::Follows(fault) if holds(event, &fault) => {
                    Verdict::Wrong(fault)
                }
                Verdict::Wrong(fault) | Verdict::Follows(fault) => {
                    withdrawn.get_or_insert((event, fault));
                    Verdict::Unsure
                }
                other => other,
            };
        }
        if withdrawn.is_some() && !self.verdicts.iter().any(is_harmful) {
            self.doubt = withdrawn;
            self.doubt_reason = Some(reason);
            self.coverage.limit(Check::Replies, reason, None);
        } else if reason != SkipReason::TimeUnit
            && self.doubt.as_ref().is_some_and(|(event, fault)| !holds(*event, fault))
        {
            // A suspicion that needs missing calls ruled out also needs sound times.
            self.doubt_reason.get_or_insert(reason);
        }
        self.select_first_fault(test);
    }
}
