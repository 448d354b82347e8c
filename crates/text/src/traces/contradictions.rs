//! Describes errors in which a server contradicts an earlier line of the trace.

use super::Locator;
use crate::Numbering;
use raftglass_raft::{Decision, EntryId, Index, ServerId, VoteRefusal};
use raftglass_trace::{Earlier, Fault, Judgement, Loss, LossKind, Test, Trace, old_vote};

/// Returns the line number and a description of the probable cause of a test's first error, if one is known.
pub fn cause(trace: &Trace, test: &Test, judgement: &Judgement, locator: Locator) -> Option<(usize, String)> {
    match old_vote(test, judgement) {
        Some(vote) => Some((test.events.get(vote.event)?.line, super::old_vote(trace, &vote))),
        None => loss(trace, judgement.fault()?.1, locator),
    }
}

/// Returns the line number and a description of the event that probably removed an entry from the log, if
/// `fault` shows such a loss.
pub fn loss(trace: &Trace, fault: &Fault, locator: Locator) -> Option<(usize, String)> {
    let (Loss { line, kind }, server) = (fault.loss()?, fault.server());
    let sentence = match kind {
        LossKind::Restart => t!(
            "{server} probably lost the entry when it restarted {place}. A server must save its log before it \
             replies, and restore it in a restart.",
            server,
            place = locator.place(line)
        ),
        LossKind::Overwrite => t!(
            "{server} probably lost the entry with its save {place}, which overwrites the state that it restarted \
             with. A server must restore its state before its first save.",
            server,
            place = locator.place(line)
        ),
        LossKind::AppendEntries => t!(
            "{server} probably deleted the entry at the AppendEntries {place}, which ends before it. A follower \
             deletes entries only if they conflict with new ones.",
            server,
            place = locator.place(line)
        ),
        LossKind::Snapshot => t!(
            "{server} probably deleted the entry at the InstallSnapshot {place}, which ends before it. A follower \
             keeps the entries that follow a snapshot of its own log.",
            server,
            place = locator.place(line)
        ),
    };
    Some((line, trace.rename(&sentence)))
}

/// Describes the rejection of an AppendEntries whose previous entry the server had in an earlier line.
pub(super) fn rejected_own_entry(
    numbering: Numbering,
    server: ServerId,
    asked_by: ServerId,
    entry: EntryId,
    earlier: &Earlier,
    locator: Locator,
) -> String {
    let rejects = t!(
        "{server} rejects {asked_by}'s AppendEntries as if it lacked the entry before the new ones (index {index}, term \
         {term}).",
        server,
        asked_by,
        index = numbering.index(entry.index),
        term = entry.term
    );
    let conclusion = match earlier.loss {
        Some(_) => t!("It has probably lost the entry since."),
        None => t!("Either it has lost the entry since, or it rejects a request that it must accept."),
    };
    [rejects.as_str(), &had_entry(earlier, locator), conclusion].join(" ")
}

/// Describes a RequestVote whose last entry, `says`, contradicts the last entry that the candidate `had`.
pub(super) fn other_last_entry(
    numbering: Numbering,
    server: ServerId,
    had: EntryId,
    says: EntryId,
    earlier: Option<&Earlier>,
    locator: Locator,
) -> String {
    let asks = if says.index == Index::ZERO {
        t!(
            "{server} asks for votes with the lastLogIndex and lastLogTerm of an empty log, but its log ended with entry \
             {had} (term {term}) before.",
            server,
            had = numbering.index(had.index),
            term = had.term
        )
    } else if had.index == Index::ZERO {
        t!(
            "{server} asks for votes with lastLogIndex {says} and lastLogTerm {says_term}, but its log was empty before.",
            server,
            says = numbering.index(says.index),
            says_term = says.term
        )
    } else {
        t!(
            "{server} asks for votes with lastLogIndex {says} and lastLogTerm {says_term}, but its log ended with entry \
             {had} (term {term}) before.",
            server,
            says = numbering.index(says.index),
            says_term = says.term,
            had = numbering.index(had.index),
            term = had.term
        )
    };
    let conclusion = match earlier.and_then(|earlier| earlier.loss) {
        Some(_) => t!("It has probably lost the entry since."),
        None => t!("Either these two fields are wrong, or its log has changed as Figure 2 does not allow."),
    };
    let sentences =
        [Some(asks), earlier.map(|earlier| had_entry(earlier, locator)), Some(conclusion.to_owned())];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// Returns the entry that `fault` contradicts, with its line, if only the server's own `prevLogIndex` shows it.
pub(super) fn only_named_entry(fault: &Fault) -> Option<(EntryId, usize)> {
    match fault {
        Fault::LostLog { had, earlier: Some(earlier), .. }
        | Fault::Answer {
            why:
                Some(
                    Decision::AcceptEntries { prev_log: had, .. }
                    | Decision::RefuseVote { because: VoteRefusal::NewerLog { mine: had, .. }, .. },
                ),
            earlier: Some(earlier),
            ..
        } if earlier.is_only_named => Some((*had, earlier.line)),
        _ => None,
    }
}

fn had_entry(earlier: &Earlier, locator: Locator) -> String {
    let line = earlier.line;
    if earlier.was_sender {
        t!("It sent this entry {place}.", place = locator.place(line))
    } else {
        t!("It accepted this entry {place}.", place = locator.place(line))
    }
}

/// Returns a sentence that names the line of the vote or request that `fault` contradicts, if there is one.
pub(super) fn earlier_line(fault: &Fault, locator: Locator) -> Option<String> {
    match fault {
        _ if only_named_entry(fault).is_some() => None,
        Fault::Answer { vote: true, earlier, .. } | Fault::SecondVote { earlier, .. } => {
            Some(t!("The earlier vote is {place}.", place = locator.place(earlier.as_ref()?.line)))
        }
        Fault::ChangedTerm { earlier_line, .. } | Fault::ChangedEntry { earlier_line, .. } => {
            Some(t!("The earlier request is {place}.", place = locator.place(*earlier_line)))
        }
        _ => None,
    }
}
