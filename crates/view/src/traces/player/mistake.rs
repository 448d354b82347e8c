//! Locates the first fault of a test: its position, server and log entry, and the handler that caused it.

use super::cues::CueKind;
use super::trigger::Trigger;
use super::{Playback, Position};
use crate::common::views::RoleView;
use crate::stage::reason::{Operands, Reason};
use raftglass_raft::{Decision, Index, ServerId, Term, VoteRefusal};
use raftglass_trace::{DependentStep, EventKind, Fault, Judgement, LossKind, Test};

/// The place of a test's first fault in its playback.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    pub position: Position,
    /// The position with the evidence: `position`, or the one before it if the step changes the evidence.
    pub shown_at: Position,
    pub server: ServerId,
    /// The log cells that the fault concerns.
    pub cells: Vec<(ServerId, Index)>,
    /// The comparison that Figure 2 requires, if the trace has its operands.
    pub reason: Option<Reason>,
    /// The name of the event whose handler took the wrong step. `None` if the step may only reveal the mistake
    /// of another handler.
    pub handler: Option<&'static str>,
}

impl Mistake {
    /// Creates the mistake for a fault that the checker has found at `position`.
    pub(super) fn observed(fault: &Fault, position: Position) -> Mistake {
        Mistake {
            position,
            shown_at: position - 1,
            server: fault.server(),
            cells: cells(fault),
            reason: Reason::of_fault(fault),
            handler: None,
        }
    }
}

impl Playback {
    /// Creates a playback for the author of a lab program. The checker finds a fault in a message, which may be
    /// sent long after the wrong decision. This playback stops at the first answer that shows the decision.
    #[must_use]
    pub fn of_program(test: &Test, judgement: &Judgement) -> Playback {
        let mut playback = Playback { is_of_program: true, ..Playback::new(test, judgement) };
        if let Some(((event, fault), observed)) = judgement.fault().zip(playback.mistake.take()) {
            let earlier = match *fault {
                Fault::NotCommitted { server, known, .. } => playback.first_apply_after(test, server, known),
                Fault::NotElected { server, term, .. } => playback.start_of_leadership(server, term),
                _ => None,
            };
            let deletion =
                fault.loss().filter(|loss| loss.kind == LossKind::AppendEntries).and_then(|loss| {
                    playback.event_positions[test.events.iter().position(|event| event.line == loss.line)?]
                });
            let earlier = earlier.or(deletion);
            let position = earlier.map_or(observed.position, |earlier| earlier.min(observed.position));
            let shown_at = position - u64::from(deletion.is_some() || matches!(fault, Fault::Answer { .. }));
            let handler = playback.trigger_at(test, position).and_then(|at| handler(test, event, fault, at));
            let handler = deletion.map(|_| "request").or(handler);
            let reason = observed.reason.filter(|_| deletion.is_none());
            playback.mistake = Some(Mistake { position, shown_at, handler, reason, ..observed });
        }
        playback
    }

    /// Returns the name of the event whose handler is at fault, by the lab's report or else by the mistake.
    #[must_use]
    pub fn faulty_handler(&self, test: &Test) -> Option<&'static str> {
        let reported = test.report.as_ref().and_then(|report| report.handler.as_deref());
        let known = ["start", "timer", "request", "reply", "command"]
            .into_iter()
            .find(|name| Some(*name) == reported);
        known.or(self.mistake.as_ref().and_then(|mistake| mistake.handler))
    }

    /// Returns the mistake of a program if `position` is its step or just before it. In other traces, applied
    /// indexes need not be log indexes, so nothing is marked.
    #[must_use]
    pub fn mistake_at(&self, position: Position) -> Option<&Mistake> {
        self.mistake
            .as_ref()
            .filter(|mistake| self.is_of_program && [position, position + 1].contains(&mistake.position))
    }

    /// Returns the reason why the first wrong step is wrong, if `position` is that step or just before it.
    #[must_use]
    pub fn reason_at(&self, position: Position) -> Option<&Reason> {
        let Mistake { position: wrong, reason, .. } = self.mistake.as_ref()?;
        let reason = reason.as_ref()?;
        // Wrongly accepted entries replace those that were compared.
        let changes_operands = matches!(reason.operands, Operands::Mismatch { .. });
        (*wrong == position + 1 || *wrong == position && !changes_operands).then_some(reason)
    }

    /// Returns the position at which `server` first applies an entry after the index `known`.
    fn first_apply_after(&self, test: &Test, server: ServerId, known: Index) -> Option<Position> {
        let event = test.events.iter().position(
            |event| matches!(event.what, EventKind::Apply { server: at, index, .. } if at == server && index > known.0),
        )?;
        self.event_positions[event]
    }

    /// Returns the position at which `server` first reports that it leads `term`.
    fn start_of_leadership(&self, server: ServerId, term: Term) -> Option<Position> {
        let member = self.members.iter().position(|member| *member == server)?;
        self.step_positions.iter().copied().find(|position| {
            let view = self.histories.at(member, *position).view;
            view.standing == RoleView::Leader && view.term == term
        })
    }

    fn trigger_at(&self, test: &Test, position: Position) -> Option<Trigger> {
        let (before, _) = self.split_cues(position);
        before.iter().rev().take_while(|cue| cue.position == position).find_map(|cue| match cue.kind {
            CueKind::Step(step) => Some(Trigger::of(&test.steps[step])),
            _ => None,
        })
    }
}

/// Returns the name of the handler for `trigger`, if Figure 2 takes the violated decision on such an event. Any
/// other handler may only report a state that was already wrong, as a heartbeat does.
fn handler(test: &Test, event: usize, fault: &Fault, trigger: Trigger) -> Option<&'static str> {
    match (fault, trigger) {
        (Fault::Answer { server, term, said, right, why, .. }, Trigger::Request(_)) => {
            // A correct handler refuses if an earlier one has left a wrong vote or log.
            let prefers_longer_log = matches!(
                why,
                Some(Decision::GrantVote { mine, theirs, .. }) if theirs.term > mine.term && theirs.index < mine.index
            );
            let is_own_decision =
                said.term < *term || said.term == right.term && (said.agreed || prefers_longer_log);
            // A candidate records its own vote in `timer`.
            let voted_for_itself = matches!(
                why,
                Some(Decision::RefuseVote { because: VoteRefusal::AlreadyVoted { voted_for, .. }, .. })
                    if voted_for == server
            );
            let may_have_lost_state =
                voted_for_itself || fault.loss().is_some() || has_crashed(test, *server, event);
            (is_own_decision && !may_have_lost_state).then_some("request")
        }
        (
            Fault::OldTerm { .. } | Fault::NotSaved { .. } | Fault::AppliedEarly { .. },
            Trigger::Request(_),
        ) => Some("request"),
        (
            Fault::NotElected { .. } | Fault::NotCommitted { .. } | Fault::AppliedEarly { .. },
            Trigger::Reply(_),
        ) => Some("reply"),
        _ => None,
    }
}

/// Returns whether `server` has crashed before the event with this index.
pub(in crate::traces) fn has_crashed(test: &Test, server: ServerId, event: usize) -> bool {
    test.events[..event].iter().any(|event| matches!(event.what, EventKind::Crash(at) if at == server))
}

fn cells(fault: &Fault) -> Vec<(ServerId, Index)> {
    let server = fault.server();
    let mut cells = match *fault {
        Fault::Answer { asked_by, why: Some(why), said, right, .. } if said.term == right.term => match why {
            Decision::RefuseVote { because: VoteRefusal::NewerLog { mine, theirs }, .. }
            | Decision::GrantVote { mine, theirs, .. } => {
                vec![(server, mine.index), (asked_by, theirs.index)]
            }
            Decision::AcceptEntries { prev_log, .. } | Decision::RefuseEntries { prev_log, .. } => {
                vec![(server, prev_log.index), (asked_by, prev_log.index)]
            }
            _ => Vec::new(),
        },
        Fault::NotSaved { entry: Some(entry), .. }
        | Fault::ChangedEntry { entry, .. }
        | Fault::LostLog { had: entry, .. }
        | Fault::WrongLastEntry { had: entry, .. } => vec![(server, entry.index)],
        Fault::NotCommitted { says: index, .. } | Fault::ChangedTerm { index, .. } => vec![(server, index)],
        Fault::UnsavedState { step: DependentStep::Accept(index) | DependentStep::Commit(index), .. } => {
            vec![(server, index)]
        }
        Fault::AppliedEarly { index, .. }
        | Fault::UnsavedState { step: DependentStep::Apply(index), .. }
        | Fault::AppliedAgain { index, .. }
        | Fault::SkippedCommand { skipped: index, .. } => vec![(server, Index(index))],
        Fault::OtherCommand { index, other, .. } => vec![(server, Index(index)), (other, Index(index))],
        _ => Vec::new(),
    };
    cells.retain(|(_, index)| *index > Index::ZERO);
    cells
}
