//! Decides whether a reply with an outdated term ([`Fault::OldTerm`]) may be the reason why a test did not pass.
//!
//! Many Rafts drop a reply whose term is not their own. Such a reply is ruled out only if it was lost, if its
//! receiver made the same progress anyway, or if a reply of the same kind provably had its effect.

use super::{repeated_rejections, unused_majorities};
use crate::model::{Call, Fault, Hint, Judgement, Request, Test, Verdict};
use raftglass_raft::{Body, Message, ServerId, Term};
use std::collections::BTreeMap;

/// The longest time for which the lab's tester waits for progress, in microseconds.
const TESTER_TIMEOUT: u64 = 10_000_000;

/// The information that a caller misses if it drops a reply.
#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Vote,
    Acceptance,
    Rejection,
    /// The replying server has a later term, which the reply does not show.
    LaterTerm,
}

/// The replies of one server to one caller in one term.
#[derive(Default)]
struct Link {
    /// Event index of the latest outdated reply of each `Kind` whose effect has not been seen.
    pending: [Option<usize>; 4],
    /// Whether a reply of each `Kind` had the right term, and so may explain an effect.
    has_correct: [bool; 4],
}

impl Test {
    /// Returns whether `fault` [causes no other faults](Fault::is_harmless), and cannot be the reason why this
    /// test did not pass. Takes time linear in the test.
    #[must_use]
    pub fn is_harmless(&self, judgement: &Judgement, fault: &Fault) -> bool {
        fault.is_harmless() && self.suspect_reply(judgement).is_none()
    }

    /// Returns the event index of a reply with an outdated term that its receiver may have ignored, if the test
    /// failed or is unfinished.
    #[must_use]
    pub fn suspect_reply(&self, judgement: &Judgement) -> Option<usize> {
        let did_not_pass = self.failed == Some(true) || self.unfinished;
        judgement.faults().find(|(_, fault)| did_not_pass && fault.is_harmless())?;
        match stalls(self, judgement).iter().flatten().find_map(Hint::stale_line) {
            Some(line) => self.events.iter().position(|event| event.line == line),
            None => follow_replies(self, judgement).0,
        }
    }
}

/// Returns [`Hint::KeepsRejecting`] and [`Hint::DoesNotLead`], if they apply. Neither blames an outdated term if
/// such replies had their effect elsewhere in the test.
pub(crate) fn stalls(test: &Test, judgement: &Judgement) -> [Option<Hint>; 2] {
    let mut stalls = [repeated_rejections::find(test), unused_majorities::find(test)];
    for (stall, kind) in stalls.iter_mut().zip([Kind::Rejection, Kind::Vote]) {
        if let Some(Hint::KeepsRejecting { stale_line, .. } | Hint::DoesNotLead { stale_line, .. }) = stall {
            stale_line.take_if(|_| follow_replies(test, judgement).1[kind as usize]);
        }
    }
    stalls
}

/// Returns the event index of the last outdated reply that is not ruled out, and whether an outdated reply of each
/// `Kind` provably had its effect.
fn follow_replies(test: &Test, judgement: &Judgement) -> (Option<usize>, [bool; 4]) {
    let (end, heard, members) = (test.last_time(), test.replies_heard(), test.members());
    let mut links: BTreeMap<(ServerId, ServerId, Term), Link> = BTreeMap::new();
    let mut terms: BTreeMap<ServerId, Term> = BTreeMap::new();
    // All servers run the same code, so one effect counts for all replies of its kind.
    let mut has_effect = [false; 4];
    for (position, (event, verdict)) in test.events.iter().zip(&judgement.verdicts).enumerate() {
        let Some(call) = event.call().filter(|call| call.sent <= end) else { continue };
        let Some((from, to, term)) = call.parties() else { continue };
        let is_vote = call.last_entry().is_none();
        if !is_vote {
            let (mut correct, mut stale) = (1, 0);
            for voter in members.iter().filter(|voter| *voter != from) {
                let Some(link) = links.get_mut(&(from, voter, term)) else { continue };
                correct += usize::from(link.has_correct[Kind::Vote as usize]);
                stale += usize::from(link.pending[Kind::Vote as usize].take().is_some());
            }
            has_effect[Kind::Vote as usize] |= (correct..correct + stale).contains(&(members.len() / 2));
        }
        let link = links.entry((from, to, term)).or_default();
        for kind in [Kind::Acceptance, Kind::Rejection].into_iter().filter(|_| !is_vote) {
            let earlier = link.pending[kind as usize].and_then(|event| test.events[event].call());
            if let Some(earlier) = earlier.filter(|earlier| moves_on(earlier, kind, call)) {
                link.pending[kind as usize] = None;
                let is_change = call.prev_log().is_some() && call.prev_log() != earlier.prev_log();
                // A late acceptance can also lower nextIndex.
                let has_other_reason =
                    link.has_correct[kind as usize] || link.has_correct[Kind::Acceptance as usize];
                has_effect[kind as usize] |= is_change && !has_other_reason;
            }
        }
        let mut raise_term =
            |server| *terms.entry(server).and_modify(|known| *known = term.max(*known)).or_insert(term);
        raise_term(from);
        let Some((_, reply)) = call.handled() else { continue };
        let is_behind = raise_term(to) > term;
        let kind = match (is_vote, reply.agreed) {
            _ if heard.get(&position).is_none_or(|arrival| *arrival > end) => continue,
            (_, false) if is_behind => Kind::LaterTerm,
            // A refused vote needs no action.
            (true, false) => continue,
            (true, true) => Kind::Vote,
            // Nor does the acceptance of entries that are already committed, if none of them is sent again.
            (false, true) if reply.term < term && is_past(call, call) => continue,
            (false, true) => Kind::Acceptance,
            (false, false) => Kind::Rejection,
        } as usize;
        if reply.term >= term {
            (link.pending[kind], link.has_correct[kind]) = (None, true);
        } else if matches!(verdict, Verdict::Wrong(fault) | Verdict::Follows(fault) if fault.is_harmless()) {
            link.pending[kind] = Some(position);
        }
    }
    let last_led = unused_majorities::last_leader_term(test);
    let suspects = links.iter().flat_map(|((.., term), link)| {
        let pending = link.pending.into_iter().zip(has_effect).filter(|(_, has_effect)| !has_effect);
        pending.filter_map(|(event, _)| event).filter(move |event| {
            *term >= last_led || end.saturating_sub(test.events[*event].time) <= TESTER_TIMEOUT
        })
    });
    (suspects.max(), has_effect)
}

/// Returns whether a leader's request `next` is one that it would send after a reply of this kind to `earlier`.
fn moves_on(earlier: &Call, kind: Kind, next: &Call) -> bool {
    let index = |call: &Call| call.prev_log().map(|prev| prev.index);
    earlier.handled().is_some_and(|(end, _)| end <= next.sent)
        && if kind == Kind::Rejection { index(next) < index(earlier) } else { is_past(earlier, next) }
}

/// Returns whether `next` follows and commits all entries of `earlier`. A leader may advance nextIndex without a
/// reply, but not its commit index.
fn is_past(earlier: &Call, next: &Call) -> bool {
    let Request::Message(Message { body: Body::AppendEntries { prev_log, leader_commit, .. }, .. }) =
        &next.request
    else {
        return false;
    };
    earlier.last_entry().is_some_and(|last| prev_log.index.min(*leader_commit) >= last.index)
}
