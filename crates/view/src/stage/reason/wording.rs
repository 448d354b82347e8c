//! The words of a reason: the label that states the comparison and its result, and the sentence.

use super::label::{Label, Tone};
use super::{Check, Operands, Probe, Purpose, Reason, Unsaved};
use crate::common::server_names::Names;
use crate::common::why::{comparison_sign, term_decides};
use raftglass_raft::{EntryId, Index, ServerSet};
use raftglass_text::Sentence;
use raftglass_text::stage::reason as text;
use std::cmp::Ordering;
use std::fmt::Display;

type Line = (Tone, String);

fn plain(words: impl Display) -> Line {
    (Tone::Plain, words.to_string())
}

fn yes(words: impl Display) -> Line {
    (Tone::Yes, format!("✓ {words}"))
}

fn no(words: impl Display) -> Line {
    (Tone::No, format!("✕ {words}"))
}

/// Returns a line about something that is lost or lacking. With a cross, it would read as its opposite.
fn loss(words: impl Display) -> Line {
    (Tone::No, words.to_string())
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

    /// Returns the comparison, and the result that Raft gives it.
    pub(super) fn label(&self, members: ServerSet, names: &Names) -> Label {
        let mut lines = self.lines(members);
        match self.check {
            Check::Made => {}
            Check::Skipped => lines.push((Tone::Warning, text::SKIPPED.to_string())),
            Check::Violated => {
                let result = lines.iter().position(|(tone, _)| matches!(tone, Tone::Yes | Tone::No));
                lines.insert(result.unwrap_or_default(), (Tone::Warning, text::REQUIRED.to_string()));
            }
        }
        Label(lines.into_iter().map(|(tone, line)| (tone, names.substitute(line))).collect())
    }

    fn lines(&self, members: ServerSet) -> Vec<Line> {
        let is_skipped = self.check == Check::Skipped;
        let dots = |count: usize| "●".repeat(count) + &"○".repeat(members.majority().saturating_sub(count));
        let count = |counted: ServerSet| {
            format!("{} {}", dots(counted.len()), text::count(counted.len(), members.len()))
        };
        let needs = |counted: ServerSet| {
            (
                Tone::Open,
                format!("{} {}", dots(counted.len()), text::needs(counted.len(), members.majority())),
            )
        };
        match self.operands {
            Operands::LastEntries { mine, theirs, .. } => last_entries(theirs, mine),
            Operands::GivenVote { voted_for, term, .. } => {
                vec![plain(text::vote_given(voted_for, term)), no(text::NO_SECOND_VOTE)]
            }
            Operands::Mismatch { ref probes, .. } => {
                probes.last().map(failed_check).into_iter().chain([no(text::STEP_BACK)]).collect()
            }
            Operands::Match { deleted: Some(deleted), .. } if is_skipped => {
                vec![plain(format!("{0} = {0}", text::term(deleted.term))), yes(text::KEEP)]
            }
            Operands::Match { agreed, deleted, .. } => {
                let (check, result) = match agreed.index {
                    Index::ZERO => (plain(text::AT_START), text::COPY_ALL),
                    index => (plain(text::agree_up_to(index)), text::COPY_REST),
                };
                let result = yes(if self.check == Check::Violated { text::ACCEPT } else { result });
                [Some(check), deleted.map(|_| loss(text::DELETE_CONFLICTS)), Some(result)]
                    .into_iter()
                    .flatten()
                    .collect()
            }
            Operands::Unmatched(_) => vec![plain(text::NOT_COMPARED), no(text::NOT_COMMITTED)],
            Operands::Tally { entry, current, counted, .. } if entry.term != current => vec![
                plain(text::majority_but(&count(counted))),
                plain(text::not_own_term(entry.term, current)),
                no(text::NOT_COMMITTED),
                loss(text::needs_own_term(current)),
            ],
            Operands::Tally { counted, .. } if is_skipped => {
                vec![plain(count(counted)), no(text::NEVER_HAD_IT)]
            }
            Operands::Tally { counted, pending: Some(_), .. } => vec![needs(counted)],
            Operands::Tally { counted, .. } => {
                vec![(Tone::Yes, format!("{}: {}", count(counted), text::COMMITTED))]
            }
            Operands::Terms { own, sender, theirs, was_leader } => vec![
                plain(text::terms(own, comparison_sign(own, theirs), sender, theirs)),
                match own < theirs {
                    true if was_leader => loss(text::STEPS_DOWN),
                    true => plain(text::ADOPTS),
                    false => no(text::REJECTS),
                },
            ],
            Operands::Unsaved(state) => vec![
                plain(match state {
                    Unsaved::Entries(_) => text::NOT_SAVED,
                    Unsaved::Vote => text::VOTE_NOT_SAVED,
                    Unsaved::Term => text::TERM_NOT_SAVED,
                }),
                if self.check == Check::Made {
                    (Tone::Open, text::WAITS_FOR_DISK.to_string())
                } else {
                    loss(text::SAVE_FIRST)
                },
            ],
            Operands::Restart { term, vote, last } => vec![
                yes(text::FROM_DISK),
                plain(text::persistent(term, vote, last.index)),
                loss(text::FROM_NOTHING),
                plain(text::VOLATILE),
            ],
            Operands::Replies { purpose, counted } => match purpose {
                Purpose::PendingRead if counted.len() < members.majority() => {
                    vec![plain(text::STILL_LEADER), needs(counted)]
                }
                Purpose::PendingRead => {
                    vec![plain(count(counted)), (Tone::Open, text::AWAITS_OWN_COMMIT.to_string())]
                }
                Purpose::ServedRead => {
                    vec![
                        plain(text::STILL_LEADER),
                        (Tone::Yes, format!("{}: {}", count(counted), text::ANSWER)),
                    ]
                }
                Purpose::Leadership => vec![plain(text::HEARD_FROM), needs(counted), loss(text::STEPS_DOWN)],
                Purpose::Election => vec![plain(text::VOTES), needs(counted), no(text::NOT_ELECTED)],
            },
        }
    }
}

/// Compares a candidate's last entry with a voter's (§5.4.1).
fn last_entries(theirs: EntryId, mine: EntryId) -> Vec<Line> {
    let term = |entry: EntryId| {
        if entry.index == Index::ZERO { text::EMPTY.to_string() } else { text::term(entry.term) }
    };
    if term_decides(theirs, mine) {
        return vec![
            plain(text::LAST_ENTRIES),
            plain(format!("{} {} {}", term(theirs), comparison_sign(theirs.term, mine.term), term(mine))),
            if theirs < mine { no(text::OLDER_TERM) } else { yes(text::NEWER_TERM) },
        ];
    }
    let result = match theirs.index.cmp(&mine.index) {
        Ordering::Less => no(text::SHORTER),
        Ordering::Equal if mine.index == Index::ZERO => {
            return vec![plain(text::BOTH_EMPTY), yes(text::SAME_LOG)];
        }
        Ordering::Equal => yes(text::SAME_LOG),
        Ordering::Greater => yes(text::LONGER),
    };
    let lengths = text::lengths(theirs.index, comparison_sign(theirs.index, mine.index), mine.index);
    vec![plain(text::SAME_TERM), plain(lengths), result]
}

fn failed_check(probe: &Probe) -> Line {
    plain(match probe.mine {
        Some(mine) => format!("{} ≠ {}", text::term(probe.theirs.term), text::term(mine)),
        None => text::no_entry(probe.theirs.index),
    })
}
