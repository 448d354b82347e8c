//! The words of a reason: its result and comparison for the slot below the logs, and its sentence.

use super::signs::Tone;
use super::{Check, Operands, Pending, Probe, Purpose, Reason, Unsaved};
use crate::common::why::{comparison_sign, term_decides};
use raftglass_raft::ServerSet;
use raftglass_text::Sentence;
use raftglass_text::stage::{reason as text, reason_words as words};

/// The contents of the slot below the logs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReasonWords {
    pub(super) tone: Tone,
    /// A dot for each server that a count needs, `true` for each that it has; empty without a count.
    pub dots: Vec<bool>,
    /// The result, which is a complete statement without the detail.
    pub title: String,
    /// The values that lead to the result.
    pub detail: String,
}

impl ReasonWords {
    pub(in crate::stage) fn failure([title, detail]: [String; 2]) -> ReasonWords {
        ReasonWords { tone: Tone::No, dots: Vec::new(), title, detail }
    }

    /// Returns the CSS classes that set the colour.
    #[must_use]
    pub fn class(&self) -> &'static str {
        self.tone.class()
    }
}

impl Reason {
    /// Returns the sentence that tells this reason, or `None` if that of the decision already does.
    #[must_use]
    pub fn sentence(&self) -> Option<Sentence> {
        let (server, is_skipped) = (self.server, self.check == Check::Skipped);
        Some(match self.operands {
            Operands::LastEntries { candidate, mine, theirs } if theirs < mine && !is_skipped => {
                text::refuses_vote(server, candidate, theirs, term_decides(theirs, mine))
            }
            Operands::Mismatch { leader, ref probes, .. } => match *probes.last()? {
                Probe { theirs, .. } if is_skipped => text::skips_consistency_check(leader, server, theirs),
                Probe { theirs, mine } => text::steps_back(leader, server, theirs.index, mine.is_some()),
            },
            Operands::Match { deleted: Some(deleted), .. } if is_skipped => {
                text::deletes_without_conflict(server, deleted.span.0, deleted.span.1)
            }
            Operands::Match { leader, agreed, deleted, appended } => {
                text::repaired((leader, server), agreed.index, deleted.is_some(), appended)
            }
            Operands::Unmatched((from, to)) => text::commits_unmatched(server, from, to),
            Operands::Terms { own, sender, theirs, .. } if is_skipped => {
                text::ignores_term(server, own, sender, theirs)
            }
            Operands::Terms { own, sender, theirs, was_leader: true } => {
                text::steps_down(server, own, sender, theirs)
            }
            Operands::Unsaved(Unsaved::Entries(span)) => text::unsaved(server, Some(span), !is_skipped),
            Operands::Unsaved(_) => text::unsaved(server, None, !is_skipped),
            Operands::Replies { purpose: Purpose::PendingRead, .. } => text::read_waits(server),
            _ => return None,
        })
    }

    /// Returns the result that Raft gives the comparison, and the comparison.
    #[must_use]
    pub fn words(&self, members: ServerSet) -> ReasonWords {
        let (dots, missing) = match self.operands {
            Operands::Tally { counted, .. } | Operands::Replies { counted, .. } => {
                let missing = members.majority().saturating_sub(counted.len());
                ((0..counted.len() + missing).map(|dot| dot < counted.len()).collect(), missing)
            }
            _ => (Vec::new(), 0),
        };
        let (tone, [title, detail]) = self.result(missing);
        let (tone, title) = match self.check {
            Check::Made => (tone, title),
            Check::Skipped => (Tone::Warning, words::rule_is_off(&title)),
            Check::Violated => (Tone::Warning, words::required(&title)),
        };
        ReasonWords { tone, dots, title, detail }
    }

    /// Returns the title and the detail. `missing` is the number of servers that a count lacks.
    fn result(&self, missing: usize) -> (Tone, [String; 2]) {
        let (server, is_skipped) = (self.server, self.check == Check::Skipped);
        match self.operands {
            Operands::LastEntries { candidate, mine, theirs } => (
                if theirs < mine { Tone::No } else { Tone::Yes },
                words::vote((candidate, theirs), comparison_sign(theirs, mine), (server, mine)),
            ),
            Operands::GivenVote { voted_for, term, .. } => {
                (Tone::No, words::second_vote(server, voted_for, term))
            }
            Operands::Mismatch { leader, ref probes, next } => {
                let told =
                    |probe: &Probe| words::mismatch((leader, probe.theirs), (server, probe.mine), next);
                (Tone::No, probes.last().map(told).unwrap_or_default())
            }
            Operands::Match { deleted: Some(deleted), .. } if is_skipped => {
                (Tone::Yes, words::no_conflict(server, deleted.span))
            }
            Operands::Match { agreed, deleted, appended, .. } => (
                Tone::Yes,
                words::matched(server, agreed.index, deleted.map(|deleted| deleted.span), appended),
            ),
            Operands::Unmatched(span) => (Tone::No, words::unmatched(server, span)),
            Operands::Tally { entry, current, .. } if entry.term != current => {
                (Tone::No, words::old_term(entry, current))
            }
            Operands::Tally { entry, .. } if is_skipped => (Tone::No, words::miscounted(server, entry.index)),
            Operands::Tally { entry, counted, pending, has_rival, .. } => {
                let Pending { saving, replying, unreachable } = pending.unwrap_or_default();
                let title = match pending {
                    None if has_rival => words::own_entry_committed(server, entry.index),
                    _ => words::tally(entry.index, pending.map(|_| missing)),
                };
                let detail = words::copies(server, counted, saving, replying, unreachable);
                (if pending.is_some() { Tone::Open } else { Tone::Yes }, [title, detail])
            }
            Operands::Terms { own, sender, theirs, was_leader } => (
                if own < theirs && !was_leader { Tone::Plain } else { Tone::No },
                words::terms((server, own), comparison_sign(own, theirs), (sender, theirs), was_leader),
            ),
            Operands::Unsaved(state) => {
                let detail = match state {
                    Unsaved::Entries(span) => words::unsaved_entries(span),
                    Unsaved::Vote => words::UNSAVED_VOTE.to_string(),
                    Unsaved::Term => words::UNSAVED_TERM.to_string(),
                };
                (Tone::Open, [words::waits_for_disk(server), detail])
            }
            Operands::Restart { term, vote, last } => {
                (Tone::Yes, [words::restarted(server), text::persistent(term, vote, last.index)])
            }
            Operands::Replies { purpose, counted } => match purpose {
                Purpose::PendingRead => (Tone::Open, words::read(server, counted, Some(missing))),
                Purpose::ServedRead => (Tone::Yes, words::read(server, counted, None)),
                Purpose::Leadership => (Tone::No, words::lost_majority(server, counted)),
                Purpose::Election => (Tone::No, words::not_elected(server, counted)),
            },
        }
    }
}
