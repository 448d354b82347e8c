//! Runs all checks on a test and combines their verdicts.
//!
//! # Order of the checks
//!
//! `Facts` is computed from the whole test first. A `ReplyChecker` then replays each server independently,
//! and yields upper bounds on its commit and match indexes. The leader and apply checks use those bounds.
//! Liveness is checked last, and only if nothing but `Fault::OldTerm` was found.
//!
//! # Assumptions
//!
//! `docs/reference/trace-checks.md` lists the assumptions, and `docs/dev/checker.md` the rules for facts that a trace
//! does not record. The main assumptions follow.
//!
//! All servers run the same implementation, so a deviation inferred for one is allowed for all. Membership is
//! fixed, and consists of the servers that appear in the test. A handler takes effect atomically between its
//! recorded start and end. Log Matching holds, so an entry's index and term identify the whole log up to it.
//!
//! Each check takes the times as they are. `readings` repeats the checks if the times are ambiguous, and
//! `late_lines` sorts the events first if they were written late.
//!
//! Without call numbers any line may be missing, except in a trace that records start states (etcd).
//! Client requests and timeouts are never recorded, so a leader may hold entries that it has not sent.

mod applies;
mod apply_order;
mod clock_skew;
mod clock_steps;
mod contradictions;
mod double_votes;
mod known_commit;
mod late_lines;
mod leader_logs;
mod leaders;
mod liveness;
mod lost_terms;
mod majorities;
mod majority_bound;
mod persistence;
mod readings;
pub(crate) mod replies;
mod snapshots;
pub(crate) mod test_outcome;

use crate::facts::Facts;
use crate::infer_rpcs::rpc_and_field_names::{RpcKind, rpc_kind};
use crate::infer_rpcs::rpc_kinds::is_unparsed_call;
use crate::model::{
    Call, Check, Coverage, Event, EventKind, Fault, FaultPlace, Judgement, Reply, Request, SkipReason, Test,
    Unread, Verdict,
};
use known_commit::KnownCommit;
use persistence::disks::Disks;
use persistence::{save_before_reply, saved_state};
use raftglass_input::{Pause, block_on};
use raftglass_raft::{Body, ServerId, Term};
use replies::ReplyChecker;
use std::collections::BTreeMap;
use std::mem;

impl Test {
    /// Checks each event against Figure 2.
    ///
    /// An event that something missing from the trace could explain is not a fault; such a reply is
    /// [`Verdict::Unsure`]. If a fault is found and the servers' clocks appear to differ, the test is judged
    /// again with corrected times. If [`Test::unread`] is set, only conflicting applies and, for
    /// [`Unread::Rpc`], double votes and the calls of the other RPC of Figure 2 are checked.
    #[must_use]
    pub fn judge(&self) -> Judgement {
        block_on(self.judge_in_pieces(&mut async |_, _| ()))
    }

    /// Checks each event against Figure 2, as [`Test::judge`] does, but awaits `pause` before each event of
    /// each server so that other tasks can run.
    pub async fn judge_in_pieces(&self, pause: &mut impl Pause) -> Judgement {
        let clock_step = clock_steps::first_step(self);
        if clock_step.is_none() && clock_steps::has_late_lines(self) {
            return self.judge_in_time_order(pause).await;
        }
        self.judge_all_readings(clock_step.or_else(|| clock_steps::final_step(self)), pause).await
    }

    /// Checks the test with one reading of its times.
    async fn judge_reading(&self, pause: &mut impl Pause) -> Judgement {
        if matches!(self.unread, Some(Unread::SeveralGroups | Unread::SeparateServers(..))) {
            let mut judgement = self.initial_judgement();
            Check::ALL.iter().for_each(|check| judgement.coverage.skip(*check, SkipReason::NotUnderstood));
            judgement.select_first_fault(self);
            return judgement;
        }
        if self.unread.is_some() {
            // Applies can be compared even if the RPCs are not understood.
            let mut judgement = self.initial_judgement();
            judgement.add_faults(applies::conflicting_commands(self));
            if let Some(Unread::Rpc { name, fields }) = &self.unread {
                self.judge_other_rpc(name, fields, &mut judgement, pause).await;
            }
            if matches!(self.unread, Some(Unread::Rpc { .. } | Unread::NoEntries)) {
                judgement.add_faults(double_votes::check(self));
            }
            judgement.select_first_fault(self);
            for check in Check::ALL {
                if *check == Check::Applies || *check != Check::Liveness && judgement.judged > 0 {
                    judgement.coverage.limit(*check, SkipReason::NotUnderstood, None);
                } else {
                    judgement.coverage.skip(*check, SkipReason::NotUnderstood);
                }
            }
            return judgement;
        }
        let judgement = self.judge_with_recorded_times(pause).await;
        match judgement.first.and_then(|_| clock_skew::remove_clock_skew(self)) {
            Some(test) => test.judge_with_recorded_times(pause).await,
            None => judgement,
        }
    }

    /// Adds the verdicts on RequestVote if the RPC `name` with these `fields` is an AppendEntries that is not
    /// understood, and vice versa. Its calls count as gaps, which may have had any effect.
    async fn judge_other_rpc(
        &self,
        name: &str,
        fields: &[String],
        judgement: &mut Judgement,
        pause: &mut impl Pause,
    ) {
        let judges_votes = match rpc_kind(name, fields.iter().map(String::as_str)) {
            // Without fields, the calls are misread instead of being gaps.
            Some(kind @ (RpcKind::Append | RpcKind::Vote)) if !fields.is_empty() => kind == RpcKind::Append,
            _ => return,
        };
        let corrected = clock_skew::remove_clock_skew(self);
        let test = corrected.as_ref().unwrap_or(self);
        let verdicts = test.run_checks(&Facts::of(test), pause).await.verdicts;
        for (event_index, (event, verdict)) in self.events.iter().zip(verdicts).enumerate() {
            let Some(Request::Message(message)) = event.call().map(|call| &call.request) else { continue };
            match verdict {
                _ if matches!(message.body, Body::RequestVote { .. }) != judges_votes => {}
                // Liveness depends on both RPCs.
                Verdict::Wrong(fault) | Verdict::Follows(fault) if fault.place() == FaultPlace::Liveness => {}
                Verdict::Follows(fault) => judgement.set_verdict(event_index, Verdict::Wrong(fault)),
                verdict => judgement.set_verdict(event_index, verdict),
            }
        }
    }

    /// Checks the test without correcting clock skew. If there is no fault other than a stale term, but calls
    /// or crashes may be missing, checks again assuming a complete trace, and stores any fault as
    /// suspected (`Judgement::doubt`).
    async fn judge_with_recorded_times(&self, pause: &mut impl Pause) -> Judgement {
        let mut facts = Facts::of(self);
        let mut judgement = self.run_checks(&facts, pause).await;
        if !judgement.verdicts.iter().any(is_harmful) && !facts.stopping_periods.is_empty() {
            facts.stopping_periods.clear();
            let strict = self.run_checks(&facts, pause).await;
            if let Some((event, fault)) = strict.fault().filter(|(_, fault)| !fault.is_harmless()) {
                judgement.doubt = Some((event, Box::new(fault.clone())));
                judgement.coverage.limit(Check::Replies, SkipReason::NoCrash, Some(self.events[event].line));
                return judgement;
            }
        }
        if !judgement.verdicts.iter().any(is_harmful) && self.may_hide_calls() {
            let strict = self.run_checks(&Facts::assuming_complete(self), pause).await;
            judgement.doubt = strict
                .fault()
                .filter(|(_, fault)| judgement.first.is_none() || !fault.is_harmless())
                .map(|(event, fault)| (event, Box::new(fault.clone())))
                .or(judgement.doubt)
                .or(strict.doubt);
        }
        judgement
    }

    /// Returns the verdicts before any check: `Unsure` for handled calls that could not be parsed (for all
    /// handled calls if the test cannot be judged), and `None` for other events.
    fn initial_judgement(&self) -> Judgement {
        let verdict = |event: &Event| match is_unparsed_call(event)
            || self.unread.is_some() && is_handled_call(event)
        {
            true => Verdict::Unsure,
            false => Verdict::None,
        };
        Judgement { verdicts: self.events.iter().map(verdict).collect(), ..Judgement::default() }
    }

    /// Returns whether a call with unknown effects may have occurred: a handled call could not be parsed, or
    /// calls have no sequence numbers in a trace that does not record start states.
    fn may_hide_calls(&self) -> bool {
        !self.has_call_numbers() && self.told.is_empty() || self.events.iter().any(is_unparsed_call)
    }

    /// Runs every check once, under the assumptions in `facts`.
    async fn run_checks(&self, facts: &Facts<'_>, pause: &mut impl Pause) -> Judgement {
        let mut judgement = self.initial_judgement();
        let mut checkers: Vec<ReplyChecker<'_>> = Vec::new();
        for server in facts.members.iter() {
            let done = checkers.len();
            let mut pause = async || pause(done, facts.members.len()).await;
            checkers.push(ReplyChecker::run(facts, server, &mut pause).await);
        }
        let mut known_commit: BTreeMap<ServerId, KnownCommit> =
            checkers.iter().map(|checker| (checker.server, checker.known_commit.clone())).collect();
        let matched = checkers.iter_mut().flat_map(|checker| mem::take(&mut checker.matched)).collect();
        let mut coverage = Coverage::default();
        for (event_index, reason) in checkers.iter().flat_map(|checker| &checker.unchecked_requests) {
            coverage.limit(Check::Elections, *reason, Some(self.events[*event_index].line));
        }
        for event_index in checkers.iter().filter_map(|checker| checker.unjudged_contradiction) {
            coverage.limit(Check::Replies, SkipReason::PossibleLoss, Some(self.events[event_index].line));
        }
        for event_index in checkers.iter().filter_map(|checker| checker.excused_by_snapshot) {
            let reason =
                if facts.sends_snapshots { SkipReason::Snapshot } else { SkipReason::PossibleSnapshot };
            coverage.limit(Check::Replies, reason, Some(self.events[event_index].line));
        }
        for (event_index, verdict) in checkers.into_iter().flat_map(|checker| checker.verdicts) {
            judgement.set_verdict(event_index, verdict);
        }
        judgement.add_faults(leaders::check(facts, &matched, &mut known_commit, &mut coverage));
        judgement.add_faults(leader_logs::check(self, &mut coverage));
        if applies::are_unrecorded(facts) {
            coverage.skip(Check::Applies, SkipReason::NoApplies);
        }
        judgement.add_faults(applies::conflicting_commands(self));
        judgement.add_faults(snapshots::wrong_bytes::check(self));
        judgement.add_faults(snapshots::old_snapshots::check(self, &mut coverage));
        judgement.add_faults(snapshots::not_installed::check(facts));
        judgement.add_faults(applies::premature_applies(facts, &known_commit, &mut coverage));
        judgement.add_faults(apply_order::check(facts, &mut coverage));
        let disks = Disks::new(self);
        judgement.add_faults(lost_terms::check(facts, &disks));
        if self.events.iter().any(|event| matches!(event.what, EventKind::Save(_))) {
            judgement.add_faults(snapshots::unsaved::check(self, &disks));
        }
        if save_before_reply::persists(self, &disks) {
            judgement.add_faults(saved_state::check(facts, &disks, &mut coverage));
            judgement.add_faults(save_before_reply::check(facts, &disks, &mut coverage));
        } else {
            coverage.skip(Check::Persistence, SkipReason::NoSaves);
        }
        judgement.clear_faults_after_end(self);
        if judgement.verdicts.iter().any(is_harmful) {
            coverage.skip(Check::Liveness, SkipReason::OtherFault);
        } else {
            judgement.add_faults(liveness::check(self, &mut coverage));
        }
        judgement.select_first_fault(self);
        coverage.add_limits_of_trace(facts, &judgement.verdicts);
        judgement.coverage = coverage;
        if let Some(first) = judgement.first
            && let Some(Verdict::Wrong(fault)) = judgement.verdicts.get_mut(first)
        {
            contradictions::add_earlier_line(facts, first, fault);
        }
        judgement
    }
}

fn is_handled_call(event: &Event) -> bool {
    matches!(&event.what, EventKind::Call(call) if call.handled().is_some())
}

/// Returns whether `verdict` is `Wrong` for another reason than a stale term.
fn is_harmful(verdict: &Verdict) -> bool {
    matches!(verdict, Verdict::Wrong(fault) if !fault.is_harmless())
}

impl Judgement {
    /// Sets the verdict of an event, unless it is already `Wrong`. Any other fault replaces a stale term.
    fn set_verdict(&mut self, event_index: usize, verdict: Verdict) {
        if let Some(known) = self.verdicts.get_mut(event_index)
            && (!matches!(known, Verdict::Wrong(_)) || is_harmful(&verdict) && !is_harmful(known))
        {
            *known = verdict;
        }
    }

    /// Clears the faults at or after the end of the test, when the test harness is stopping the servers one
    /// by one. Faults in applied commands are kept.
    fn clear_faults_after_end(&mut self, test: &Test) {
        let Some(end) = test.end else { return };
        for (verdict, event) in self.verdicts.iter_mut().zip(&test.events) {
            let is_protocol_fault =
                matches!(verdict, Verdict::Wrong(fault) if fault.place() != FaultPlace::Apply);
            if event.time >= end && is_protocol_fault {
                *verdict = Verdict::None;
            }
        }
    }

    fn add_faults(&mut self, faults: impl IntoIterator<Item = (usize, Fault)>) {
        for (event_index, fault) in faults {
            self.set_verdict(event_index, Verdict::Wrong(Box::new(fault)));
        }
    }

    /// Withdraws the faults that depend on a guessed field. The first becomes `doubt`, unless a harmful fault
    /// remains.
    fn withdraw_guesses(&mut self, test: &Test) {
        for (event_index, verdict) in self.verdicts.iter_mut().enumerate() {
            if matches!(verdict, Verdict::Wrong(fault) if test.guesses_behind(fault).next().is_some())
                && let Verdict::Wrong(fault) = mem::replace(verdict, Verdict::Unsure)
            {
                self.doubt.get_or_insert((event_index, fault));
            }
        }
        self.doubt.take_if(|_| self.verdicts.iter().any(is_harmful));
    }

    /// Selects the faults to report (`first` and `old_term`), marks all other faults as possible consequences
    /// (`Verdict::Follows`), and updates the counts.
    ///
    /// A later fault may be a consequence of the first one. `Fault::OldTerm` is assumed to have no
    /// consequences, so it becomes `first` only if there is no other fault.
    fn select_first_fault(&mut self, test: &Test) {
        self.withdraw_guesses(test);
        let first = |old_term: bool| {
            let is_match = |verdict: &Verdict| matches!(verdict, Verdict::Wrong(fault) if fault.is_harmless() == old_term);
            self.verdicts.iter().position(is_match)
        };
        let (other, old_term) = (first(false), first(true));
        // After an empty reply, another reply without a term is the same mistake.
        let fault = |event_index: Option<usize>| self.fault_at(event_index?).map(|(_, fault)| fault);
        let is_repeated = matches!(
            (fault(other), fault(old_term)),
            (Some(Fault::Answer { said, .. }), Some(Fault::OldTerm { said: Term::ZERO, .. }))
                if *said == Reply::default() && other < old_term
        );
        (self.first, self.old_term) =
            (other.or(old_term), old_term.filter(|_| other.is_some() && !is_repeated));
        for (event_index, verdict) in self.verdicts.iter_mut().enumerate() {
            if ![self.first, self.old_term].contains(&Some(event_index)) {
                *verdict = match mem::replace(verdict, Verdict::None) {
                    Verdict::Wrong(fault) => Verdict::Follows(fault),
                    other => other,
                };
            }
        }
        self.unsure = self.verdicts.iter().filter(|verdict| **verdict == Verdict::Unsure).count();
        let is_judged = |(event, verdict): &(&Event, &Verdict)| {
            is_handled_call(event) && !matches!(verdict, Verdict::None | Verdict::Unsure)
        };
        self.judged = test.events.iter().zip(&self.verdicts).filter(is_judged).count();
    }
}

impl Coverage {
    /// Records the limits that no single check finds: lines that were not read, and replies without a verdict.
    fn add_limits_of_trace(&mut self, facts: &Facts<'_>, verdicts: &[Verdict]) {
        let test = facts.test;
        let mut limit_replies = |reason, line: Option<usize>| {
            if line.is_some() {
                self.limit(Check::Replies, reason, line);
            }
        };
        let first_call = |is_match: &dyn Fn(&Call) -> bool| {
            let during_test = |call: &Call| test.end.is_none_or(|end| call.sent < end);
            test.calls().find(|(_, call)| is_match(call) && during_test(call)).map(|(event, _)| event.line)
        };
        let unsure = verdicts.iter().position(|verdict| *verdict == Verdict::Unsure);
        limit_replies(SkipReason::UncertainState, unsure.map(|event_index| test.events[event_index].line));
        limit_replies(SkipReason::TornLine, test.torn_lines.first().copied());
        let answers_snapshot =
            |call: &Call| matches!(call.request, Request::Snapshot { .. }) && call.handled().is_some();
        limit_replies(SkipReason::Snapshot, first_call(&answers_snapshot));
        // Other gaps are torn lines or calls that are not understood.
        if facts.is_numbered && (test.missing > 0 || facts.first_unparsed.is_none()) {
            let gap = test.gaps.first();
            limit_replies(SkipReason::MissingCall, gap.and_then(|gap| first_call(&|call| call.sent >= *gap)));
        }
        if !test.guessed.is_empty() {
            self.limit(Check::Replies, SkipReason::GuessedField, None);
        }
        for check in Check::ALL.iter().filter(|_| test.truncated) {
            self.limit(*check, SkipReason::Truncated, test.events.last().map(|event| event.line + 1));
        }
        for check in Check::ALL.iter().filter(|_| test.has_too_many_servers) {
            self.limit(*check, SkipReason::TooManyServers, None);
        }
    }
}
