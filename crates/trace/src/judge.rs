//! Judges a test: answers, requests, applies, and time that passes without a leader.

use super::answers::Witness;
use super::event::{Event, EventKind, Test, Unread};
use super::facts::{Facts, is_unclear};
use super::pieces::{Pause, at_once};
use super::requests::Learned;
use super::verdict::{Fault, FaultPlace, Judgement, Verdict};
use super::{applies, liveness, machines, own_log, requests, saves, votes};
use raftglass_raft::ServerId;
use std::collections::BTreeMap;
use std::mem;

impl Test {
    /// Says of each event whether Figure 2 would have brought it about.
    ///
    /// Nothing is called wrong that something can explain which the trace does not show: that is [`Verdict::Unsure`].
    #[must_use]
    pub fn judge(&self) -> Judgement {
        at_once(self.judge_in_pieces(&mut async |_, _| ()))
    }

    /// The same, in pieces: one for each event of each server.
    pub async fn judge_in_pieces(&self, pause: &mut impl Pause) -> Judgement {
        if self.unread.is_some() {
            // What services are given is as clear as ever.
            let mut judgement = self.unjudged();
            judgement.blame(applies::other_commands(self));
            if matches!(self.unread, Some(Unread::Rpc { .. })) {
                judgement.blame(votes::second(self));
            }
            judgement.find_first(self);
            return judgement;
        }
        let judgement = self.judge_as_timed(pause).await;
        match judgement.first.and_then(|_| machines::by_one_clock(self)) {
            Some(test) => test.judge_as_timed(pause).await,
            None => judgement,
        }
    }

    async fn judge_as_timed(&self, pause: &mut impl Pause) -> Judgement {
        let mut judgement = self.judge_by(&Facts::of(self), pause).await;
        if judgement.first.is_none() && (self.may_hide_calls() || self.blur > 0) {
            let strict = self.judge_by(&Facts::as_if_whole(self), pause).await;
            judgement.doubt = strict.fault().map(|(event, fault)| (event, Box::new(fault.clone())));
        }
        judgement
    }

    /// Before anything is judged: what is not understood cannot be.
    fn unjudged(&self) -> Judgement {
        let verdict = |event: &Event| match is_unclear(event) || self.unread.is_some() && is_answer(event) {
            true => Verdict::Unsure,
            false => Verdict::None,
        };
        Judgement { verdicts: self.events.iter().map(verdict).collect(), ..Judgement::default() }
    }

    /// Whether a call may have come of which nothing is known: calls have no numbers, or one is not understood.
    fn may_hide_calls(&self) -> bool {
        let is_numbered = self.calls().any(|(_, call)| call.number.is_some());
        !is_numbered && self.told.is_empty() || self.events.iter().any(is_unclear)
    }

    async fn judge_by(&self, facts: &Facts<'_>, pause: &mut impl Pause) -> Judgement {
        let mut judgement = self.unjudged();
        let mut witnesses: Vec<Witness<'_>> = Vec::new();
        for server in facts.members.iter() {
            let done = witnesses.len();
            let mut pause = async || pause(done, facts.members.len()).await;
            witnesses.push(Witness::follow(facts, server, &mut pause).await);
        }
        let mut learned: BTreeMap<ServerId, Learned> =
            witnesses.iter().map(|witness| (witness.server, witness.learned.clone())).collect();
        let matched = witnesses.iter_mut().flat_map(|witness| mem::take(&mut witness.matched)).collect();
        for (number, verdict) in witnesses.into_iter().flat_map(|witness| witness.verdicts) {
            judgement.add(number, verdict);
        }
        judgement.blame(requests::judge(facts, &matched, &mut learned));
        judgement.blame(own_log::judge(self));
        judgement.blame(applies::other_commands(self));
        // Where lines are missing or entries are in snapshots, more may be committed than is known.
        if facts.whole_until == u64::MAX && facts.is_numbered && !facts.has_snapshots {
            judgement.blame(applies::early(self, &learned));
        }
        judgement.blame(saves::judge(facts));
        judgement.leave_out_after_end(self);
        judgement.find_first(self);
        if judgement.fault().is_none_or(|(_, fault)| is_old_term(fault)) {
            judgement.blame(liveness::judge(self));
            judgement.find_first(self);
        }
        judgement
    }
}

fn is_answer(event: &Event) -> bool {
    matches!(&event.what, EventKind::Call(call) if call.handled().is_some())
}

fn is_old_term(fault: &Fault) -> bool {
    matches!(fault, Fault::OldTerm { .. })
}

impl Judgement {
    /// What is wrong stays wrong, whatever else is said of the event.
    fn add(&mut self, number: usize, verdict: Verdict) {
        if let Some(known) = self.verdicts.get_mut(number)
            && !matches!(known, Verdict::Wrong(_))
        {
            *known = verdict;
        }
    }

    /// The tester stops the servers one by one. What they do then belongs to no test, whatever services are given.
    fn leave_out_after_end(&mut self, test: &Test) {
        let Some(end) = test.end else { return };
        for (verdict, event) in self.verdicts.iter_mut().zip(&test.events) {
            let is_of_servers =
                matches!(verdict, Verdict::Wrong(fault) if fault.shown() != FaultPlace::Apply);
            if event.time >= end && is_of_servers {
                *verdict = Verdict::None;
            }
        }
    }

    fn blame(&mut self, faults: impl IntoIterator<Item = (usize, Fault)>) {
        for (number, fault) in faults {
            self.add(number, Verdict::Wrong(Box::new(fault)));
        }
    }

    /// What comes after the first wrong event may be so because of it. A reply without a term is wrong, and brings about nothing.
    fn find_first(&mut self, test: &Test) {
        let first = |old_term: bool| {
            let is_it = |verdict: &Verdict| matches!(verdict, Verdict::Wrong(fault) if is_old_term(fault) == old_term);
            self.verdicts.iter().position(is_it)
        };
        let (other, old_term) = (first(false), first(true));
        (self.first, self.old_term) = (other.or(old_term), old_term.filter(|_| other.is_some()));
        for (number, verdict) in self.verdicts.iter_mut().enumerate() {
            if ![self.first, self.old_term].contains(&Some(number)) {
                *verdict = match mem::replace(verdict, Verdict::None) {
                    Verdict::Wrong(fault) => Verdict::Follows(fault),
                    other => other,
                };
            }
        }
        self.unsure = self.verdicts.iter().filter(|verdict| **verdict == Verdict::Unsure).count();
        let is_judged = |(event, verdict): &(&Event, &Verdict)| {
            is_answer(event) && !matches!(verdict, Verdict::None | Verdict::Unsure)
        };
        self.judged = test.events.iter().zip(&self.verdicts).filter(is_judged).count();
    }
}
