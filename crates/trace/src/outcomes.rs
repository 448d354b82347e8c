//! The possible states of a server after a reply: those in which Figure 2 gives that reply, also with events that the trace does
//! not show.

use super::belief::Belief;
use super::event::{Call, Reply, Request};
use super::facts::Facts;
use raftglass_raft::{Body, EntryId, Index, Message, Term};

/// The states after a call that fit the reply, each with whether it needs an event that the trace does not show.
///
/// A snapshot may stand for its log up to the entry that is `covered`.
pub(super) fn outcomes(
    facts: &Facts<'_>,
    belief: &Belief,
    call: &Call,
    covered: Index,
) -> Vec<(Belief, bool)> {
    let Some((_, said)) = call.handled() else { return Vec::new() };
    let message = match &call.request {
        Request::Message(message) if message.from != message.to => message,
        Request::Snapshot { term, last, .. } => return after_snapshot(facts, belief, *term, *last),
        _ => return vec![(belief.clone(), true)],
    };
    let is_empty = said == Reply::default();
    // A term that was never filled in says nothing. The rest of the reply is judged as if the term were right.
    let is_old = said.term == Term::ZERO || facts.is_filled_in_early(message, said);
    let current = message.term.max(belief.server.term());
    let said = if is_old { Reply { term: current, ..said } } else { said };
    // What is wrong with a request, a follower may refuse.
    if call.misplaced.is_some() && said == (Reply { term: current, agreed: false }) {
        let is_new = message.term > belief.server.term();
        return vec![(if is_new { belief.in_term(facts, current) } else { belief.clone() }, true)];
    }
    let mut outcomes = Vec::new();
    let says = |belief: &Belief| {
        belief.ask(facts, message).filter(|answer| answer.reply == said).map(|answer| answer.after)
    };
    let (server, current) = (belief.server.id(), belief.server.term());
    outcomes.extend(says(belief).map(|after| (after, false)));
    // It has begun an election meanwhile, or has heard of a newer term in a reply.
    if said.term > current {
        if facts.elections.contains(&(server, said.term)) {
            outcomes.extend(says(&belief.candidate(facts, said.term)).map(|after| (after, false)));
        }
        if said.term > message.term {
            let known = facts.elections.iter().any(|(_, term)| *term == said.term);
            outcomes.extend(says(&belief.in_term(facts, said.term)).map(|after| (after, !known)));
        }
    }
    if let Body::AppendEntries { prev_log, .. } = &message.body
        && prev_log.index > belief.server.log().last_index()
        && belief.unseen.is_some_and(|unseen| unseen >= prev_log.term)
        && let Some(log) = facts.log_up_to(*prev_log).filter(|log| log.contains(belief.server.log().last()))
    {
        outcomes.extend(says(&belief.with_log(facts, log, belief.unseen)).map(|after| (after, false)));
    }
    let cut = outcomes.iter().filter_map(|(after, _)| without_conflict(facts, after, message, said));
    outcomes.extend(cut.map(|after| (after, false)).collect::<Vec<_>>());
    let stays = message.term > current && said == Reply { term: current, agreed: false };
    if stays && matches!(message.body, Body::RequestVote { .. }) && facts.may_disregard(server, current) {
        outcomes.push((belief.clone(), false));
    }
    // Who follows a leader of this term may refuse its votes, too: the election is over.
    let is_over = belief.server.leader().is_some() && message.term == current;
    let refuses =
        matches!(message.body, Body::RequestVote { .. }) && said == Reply { term: current, agreed: false };
    if outcomes.is_empty() && is_over && refuses {
        outcomes.push((belief.clone(), false));
    }
    if outcomes.is_empty() {
        let missed = || missed(facts, belief, message, said, facts.last_gap(call)?);
        // Without a term, a refusal may have any later one for its reason. A server that is being stopped may answer without
        // having looked.
        let says_nothing = is_empty && (belief.server.term() > Term::ZERO || !facts.has_starts);
        let any = || says_nothing.then(|| belief.clone());
        let after = assumed(facts, belief, call, said, covered).or_else(missed).or_else(any);
        outcomes.extend(after.map(|after| (after, true)));
    }
    outcomes
}

/// Who refuses entries because another one stands at prevLogIndex may delete that at once, with all that follow it: the leader does not
/// have it.
fn without_conflict(facts: &Facts<'_>, after: &Belief, message: &Message, said: Reply) -> Option<Belief> {
    let Body::AppendEntries { prev_log, .. } = &message.body else { return None };
    let conflicts = after.server.log().term_at(prev_log.index).is_some_and(|term| term != prev_log.term);
    (conflicts && !said.agreed && after.server.term() == message.term).then(|| {
        let mut log = after.log();
        log.truncate_from(prev_log.index);
        after.with_log(facts, log, after.unseen)
    })
}

/// The states after a call without a reply, because its server was stopped.
pub(super) fn unanswered(facts: &Facts<'_>, belief: &Belief, call: &Call) -> Vec<(Belief, bool)> {
    let Request::Message(message) = &call.request else { return Vec::new() };
    belief.ask(facts, message).map(|answer| (answer.after, true)).into_iter().collect()
}

/// The state after a reply that only an event outside the trace can explain.
fn assumed(facts: &Facts<'_>, belief: &Belief, call: &Call, said: Reply, covered: Index) -> Option<Belief> {
    let Request::Message(message) = &call.request else { return None };
    let current = belief.server.term();
    if said.agreed || said.term != message.term || said.term < current {
        return None;
    }
    let refused = || if said.term > current { belief.in_term(facts, said.term) } else { belief.clone() };
    match &message.body {
        Body::RequestVote { last_log } => {
            let longer = belief.with_longer_log(facts, *last_log);
            let refuses =
                |longer: Belief| longer.ask(facts, message).is_some_and(|answer| answer.reply == said);
            if longer.is_some_and(refuses) {
                return Some(refused());
            }
            // An election of its own, of which no request was seen.
            let may_have_voted = belief.unseen_vote
                || !facts.shows_elections_of(belief.server.id())
                || facts.is_overtaken(call);
            let has_not = said.term > current || belief.server.voted_for().is_none();
            (may_have_voted && has_not).then(|| Belief { unseen_vote: true, ..refused() })
        }
        // What a snapshot has replaced cannot be compared.
        Body::AppendEntries { prev_log, .. } => {
            let covered = covered.max(belief.server.commit_index());
            (facts.has_snapshots && prev_log.index <= covered).then(refused)
        }
        _ => None,
    }
}

/// The state after a reply that an AppendEntries without a line explains: it has brought or deleted the entries in question.
fn missed(facts: &Facts<'_>, belief: &Belief, message: &Message, said: Reply, gap: u64) -> Option<Belief> {
    let other_log = match &message.body {
        Body::AppendEntries { prev_log, .. } if said.agreed && facts.may_bring(*prev_log, gap) => {
            facts.log_up_to(*prev_log)?
        }
        Body::AppendEntries { prev_log, .. }
            if !said.agreed && facts.may_delete(*prev_log, said.term, gap) =>
        {
            let mut log = belief.log();
            log.truncate_from(prev_log.index);
            log
        }
        Body::RequestVote { last_log }
            if said.agreed && facts.may_delete(belief.server.log().last(), said.term, gap) =>
        {
            facts.log_up_to(*last_log)?
        }
        _ => return None,
    };
    let other = belief.with_log(facts, other_log, Some(said.term));
    other.ask(facts, message).filter(|answer| answer.reply == said).map(|answer| answer.after)
}

/// A snapshot (§7) replaces the log, at once or once the service has it, or is older than what it holds.
fn after_snapshot(facts: &Facts<'_>, belief: &Belief, term: Term, last: EntryId) -> Vec<(Belief, bool)> {
    if term < belief.server.term() {
        return vec![(belief.clone(), false)];
    }
    let same = if term > belief.server.term() { belief.in_term(facts, term) } else { belief.clone() };
    if same.server.log().contains(last) {
        return vec![(same, false)];
    }
    let replaced = facts.log_up_to(last).map(|log| same.with_log(facts, log, None));
    let replaced = replaced.map(|replaced| (Belief { lacks: None, ..replaced }, false));
    replaced.into_iter().chain([(Belief { lacks: Some(last.index), ..same }, false)]).collect()
}
