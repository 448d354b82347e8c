//! The sentences that claim something about a run, each with its check. A sentence about what *can* happen is
//! checked against the initial logs if no run shows it.

use super::recording::Run;
use raftglass_raft::{EntryId, Index, ServerId, ServerSet, Term};
use raftglass_sim::Invariant;
use raftglass_text::invariant_name;
use raftglass_text::panels::safety::promise;

/// The texts in a template's placeholders. Each method parses the one at a position.
pub struct Values<'a>(pub Vec<&'a str>);

fn server_id(number: usize) -> ServerId {
    ServerId::new(number as u8).expect("a server")
}

impl Values<'_> {
    fn numbers(&self, at: usize) -> Vec<usize> {
        self.0[at].split(|c: char| !c.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
    }

    fn number(&self, at: usize) -> usize {
        self.numbers(at)[0]
    }

    fn ms(&self, at: usize) -> u64 {
        self.number(at) as u64
    }

    fn term(&self, at: usize) -> Term {
        Term(self.number(at) as u64)
    }

    fn index(&self, at: usize) -> Index {
        Index(self.number(at) as u64)
    }

    /// Parses an index, and the term in the next placeholder.
    fn entry(&self, at: usize) -> EntryId {
        EntryId { index: self.index(at), term: self.term(at + 1) }
    }

    fn log(&self, at: usize) -> Vec<Term> {
        self.numbers(at).into_iter().map(|term| Term(term as u64)).collect()
    }

    fn server(&self, at: usize) -> ServerId {
        server_id(self.number(at))
    }

    fn servers(&self, at: usize) -> ServerSet {
        self.numbers(at).into_iter().map(server_id).collect()
    }

    /// Returns whether a list such as `S1: 3, S2: 1` has the `actual` count of each server.
    fn has_counts(&self, at: usize, actual: impl Fn(ServerId) -> Option<usize>) -> bool {
        self.numbers(at).chunks(2).all(|pair| actual(server_id(pair[0])) == Some(pair[1]))
    }
}

type Claim = (&'static str, fn(&Run, &Values) -> bool);

pub const CLAIMS: &[&[Claim]] = &[TIMING, VOTES, COMMITS, LOGS, MESSAGES, STORIES, APPLICATIONS, SAFETY];

const TIMING: &[Claim] = &[
    ("The votes are #.", |run, v| v.has_counts(0, |id| Some(run.votes(id)?.len()))),
    ("# gets # of # votes, and needs #.", |run, v| {
        run.votes(v.server(0)).is_some_and(|votes| votes.len() == v.number(1) && !run.is_majority(votes))
    }),
    ("# is the only candidate.", |run, v| run.candidates() == v.servers(0)),
    ("Candidates vote for themselves, *.", |run, _| run.candidates().len() > 1),
    (
        "#'s request reaches # after # ms. # votes and resets its timer, so it never starts an election.",
        |run, v| {
            run.vote_time(v.server(1), v.server(0)) == Some(v.ms(2))
                && !run.candidates().contains(v.server(3))
        },
    ),
    ("# asks for votes after # ms. The reply that completes * arrives # ms later, after # ms.", |run, v| {
        run.vote_time(v.server(0), v.server(0)) == Some(v.ms(1))
            && run.first(v.server(0), |server| server.leads).is_some_and(|frame| frame.ms == v.ms(4))
            && v.ms(1) + v.ms(3) == v.ms(4)
    }),
    ("Nobody gets # of # votes.", |run, _| run.elected().is_empty()),
    ("One server gets a majority.", |run, _| run.elected().len() == 1),
    ("Others may have voted before its request arrived.", |run, _| run.candidates().len() > 1),
];

fn gets_vote(run: &Run, candidate: ServerId, voter: ServerId) -> Option<bool> {
    Some(run.votes(candidate)?.contains(voter))
}

fn keeps_vote(run: &Run, _: &Values) -> bool {
    let (before, after) = run.receiver();
    before.vote.is_some() && (before.term, before.vote) == (run.message().term, after.vote)
}

fn others_refuse(run: &Run, v: &Values) -> bool {
    let votes = run.possible_votes(v.server(0));
    votes.len() == v.number(1)
        && run.start().select(|other| other.up && !votes.contains(other.id)) == v.servers(3)
}

const VOTES: &[Claim] = &[
    ("# votes for itself.", |run, v| gets_vote(run, v.server(0), v.server(0)) == Some(true)),
    ("# votes for #: it is the first to ask in term #.", |run, v| {
        gets_vote(run, v.server(1), v.server(0)) == Some(true)
            && (run.receiver().0.term < v.term(2) || run.receiver().0.vote.is_none())
    }),
    ("You let it vote a second time.", keeps_vote),
    ("You cleared its vote.", keeps_vote),
    ("# votes for #: *.", |run, v| gets_vote(run, v.server(1), v.server(0)) == Some(true)),
    ("# does not vote for #: its own log *.", |run, v| {
        gets_vote(run, v.server(1), v.server(0)) == Some(false)
            && !run.possible_votes(v.server(1)).contains(v.server(0))
    }),
    ("# does not vote for #: it has already voted *.", |run, v| {
        run.receiver().0.vote.is_some() && gets_vote(run, v.server(1), v.server(0)) == Some(false)
    }),
    ("The votes that each can get are #.", |run, v| v.has_counts(0, |id| Some(run.possible_votes(id).len()))),
    ("To win, a server needs # of #.", |run, v| run.world.members().majority() == v.number(0)),
    ("# can get the votes of #: *, a majority.", |run, v| {
        run.votes(v.server(0)) == Some(v.servers(1)) && run.end().server(v.server(0)).leads
    }),
    ("# can get # of *. # has a more up-to-date log and refuses.", others_refuse),
    ("# can get # of *. # have more up-to-date logs and refuse.", others_refuse),
    ("# can get # of # votes, and needs #.", |run, v| run.possible_votes(v.server(0)).len() == v.number(1)),
    ("Without #, # can get # of # votes, and needs #.", |run, v| {
        !run.end().server(v.server(0)).up
            && run.votes(v.server(1)).is_some_and(|votes| votes.len() == v.number(2))
    }),
    ("You counted a majority of the running servers.", |run, _| {
        run.start().servers.iter().any(|server| !server.up)
    }),
    ("You compared only the lengths of the logs.", |run, _| {
        // The lengths mislead only if the last terms differ.
        run.start().servers.windows(2).any(|pair| pair[0].last().term != pair[1].last().term)
    }),
    ("You let the leader stay. It steps down *.", |run, _| {
        run.first(run.start().leader().id, |server| server.up && !server.leads).is_some()
    }),
];

/// Returns the index of the last entry of the initial leader's term that a majority has.
fn last_own_on_majority(run: &Run) -> Option<Index> {
    let leader = run.start().leader();
    let counts = |entry: &EntryId| entry.term == leader.term && run.is_majority(run.start().holders(*entry));
    leader.entries().rfind(counts).map(|entry| entry.index)
}

const COMMITS: &[Claim] = &[
    ("# have entry #, a majority, but it is from term #. # commits by counting *, #.", |run, v| {
        run.start().holders(v.entry(1)) == v.servers(0)
            && run.is_majority(v.servers(0))
            && v.term(2) < run.start().leader().term
    }),
    ("So its commitIndex is still #.", |run, v| run.start().leader().commit == Some(v.index(0))),
    ("# have entry #, which is *, and it is from #'s own term. This commits it *.", |run, v| {
        run.start().holders(run.leader_entry(v.number(1))) == v.servers(0)
            && run.start().server(v.server(3)).commit == Some(v.index(1))
    }),
    ("Entry # is on only # of #.", |run, v| {
        run.start().holders(run.leader_entry(v.number(0))).len() == v.number(1)
    }),
    ("#'s commitIndex was already # when it was elected, so entry # is committed.", |run, v| {
        run.start().server(v.server(0)).commit >= Some(v.index(1))
            && v.index(2) <= v.index(1)
            && run.world.committed(run.leader_entry(v.number(2))).is_some()
    }),
    ("#'s commitIndex is still #: no entry from its own term is on a majority.", |run, v| {
        run.start().server(v.server(0)).commit == Some(v.index(1)) && last_own_on_majority(run).is_none()
    }),
    ("#'s commitIndex is #: this is the last entry from its own term that is on a majority.", |run, v| {
        [run.start().server(v.server(0)).commit, last_own_on_majority(run)] == [Some(v.index(1)); 2]
    }),
    (
        "# does not have entry # and can still win *. Its own entries *. The entries before it are committed, *.",
        |run, v| {
            let (lost, safe) = (run.leader_entry(v.number(1)), run.leader_entry(v.number(1) - 1));
            run.wins_without(v.server(0), lost)
                && run.end().holders(lost).is_empty()
                && run.world.committed(safe).is_some()
                && run.nobody_can_win_without(safe)
        },
    ),
    ("# does not have entry # of term # and can still win an election.", |run, v| {
        run.wins_without(v.server(0), v.entry(1))
    }),
    ("# does not have entry # of term #, and can get only # of # votes.", |run, v| {
        !run.start().server(v.server(0)).has(v.entry(1))
            && run.votes(v.server(0)).is_some_and(|votes| votes.len() == v.number(3))
    }),
    ("No server without entry # of term # can win an election.", |run, v| {
        run.nobody_can_win_without(v.entry(0))
    }),
    ("All servers have entry # of term #, and so has every later leader.", |run, v| {
        run.frames.iter().all(|frame| frame.holders(v.entry(0)) == run.world.members())
    }),
    (
        "# is elected without command # of term #, and its own entry replaces it. So that was not committed.",
        |run, v| {
            let entry = run.entry_of(v.0[1]);
            run.wins_without(v.server(0), entry)
                && run.end().holders(entry).is_empty()
                && run.commit_frame(entry).is_none()
        },
    ),
    ("# appends an entry of its own term. A majority stores it, and this commits *.", |run, v| {
        let entry = run.end().server(v.server(0)).last();
        run.start().holders(entry).is_empty() && run.commit_frame(entry).is_some()
    }),
];

fn common_length(one: &[Term], other: &[Term]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// Returns whether a longer log shares exactly `length` entries with that of `id`.
fn diverges_after(run: &Run, id: ServerId, length: usize) -> bool {
    let log = &run.end().server(id).log;
    run.end().servers.iter().any(|other| other.log.len() > length && common_length(&other.log, log) == length)
}

const LOGS: &[Claim] = &[
    ("In this run, # has the log #.", |run, v| run.end().server(v.server(0)).log == v.log(1)),
    ("In #, entry # is from term #, after one from term #.", |_, v| {
        v.log(0)[v.number(1) - 2..].starts_with(&[v.term(3), v.term(2)])
    }),
    ("In #, entry # is the same as #'s, and entry # is not.", |run, v| {
        let is_same = |index: usize| v.log(0)[index - 1] == run.start().server(v.server(2)).log[index - 1];
        is_same(v.number(1)) && !is_same(v.number(3))
    }),
    ("Its terms never decrease.", |run, _| run.end().servers[0].log.is_sorted()),
    ("It is the beginning of #'s log. The rest has not arrived yet.", |run, v| {
        let log = &run.end().server(v.server(0)).log;
        run.end().servers.iter().any(|other| other.log != *log && log.starts_with(&other.log))
    }),
    ("It differs from #'s log from the first entry on.", |run, v| diverges_after(run, v.server(0), 0)),
    ("Up to index #, it is the same as #'s log. After that they may differ, *.", |run, v| {
        diverges_after(run, v.server(1), v.number(0))
    }),
];

fn adopts_term(run: &Run, v: &Values) -> bool {
    run.receiver().0.term < v.term(1) && run.end().server(v.server(0)).term == v.term(1)
}

fn deletes_entries(run: &Run, _: &Values) -> bool {
    !run.receiver().1.log.starts_with(&run.receiver().0.log)
}

const MESSAGES: &[Claim] = &[
    ("The message is from term #, and # is already in term #.", |run, v| {
        (run.message().term, run.receiver().0.term) == (v.term(0), v.term(2)) && run.keeps_log()
    }),
    ("You accepted a message from an older term.", |run, _| run.message().term < run.receiver().0.term),
    ("# first moves to term #, in which it has not voted yet.", adopts_term),
    ("# adopts term # from the message, whether it votes or not.", adopts_term),
    ("You left it in its old term.", |run, _| run.receiver().0.term < run.receiver().1.term),
    ("You kept its vote from an older term.", |run, _| {
        run.receiver().0.vote.is_some() && run.receiver().0.term < run.receiver().1.term
    }),
    ("In term #, #'s votedFor is *.", |run, v| {
        (run.receiver().1.term, run.receiver().1.vote) == (v.term(0), v.servers(2).iter().next())
    }),
    ("# has no entry with index # and term #, so it refuses and keeps its log as it is.", |run, v| {
        !run.receiver().0.has(v.entry(1)) && run.keeps_log()
    }),
    ("# refuses, and keeps its log as it is: #.", |run, v| {
        run.keeps_log() && run.receiver().1.log == v.log(1)
    }),
    ("You deleted entries although the message is refused.", |run, _| !run.receiver().0.has(run.append().0)),
    ("#'s entry # conflicts with the new one, so # deletes it *.", |run, v| {
        let (before, after) = run.receiver();
        before.log.len() >= v.number(1) && common_length(&before.log, &after.log) + 1 == v.number(1)
    }),
    ("You kept entries that conflict with the leader's.", deletes_entries),
    ("You refused because of the conflict.", deletes_entries),
    ("# has these entries already. Nothing conflicts, so it deletes nothing.", |run, _| {
        !run.append().1.is_empty() && run.keeps_log()
    }),
    ("The message has no entries. Nothing conflicts, so # deletes nothing.", |run, _| {
        run.append().1.is_empty() && run.keeps_log()
    }),
    ("The logs agree up to index #, so # appends the new entries.", |run, _| {
        !run.keeps_log() && run.receiver().1.log.starts_with(&run.receiver().0.log)
    }),
    ("commitIndex only rises, to leaderCommit (#) at most, * that the message confirms (#).", |run, v| {
        let ((before, after), (previous, entries, commit)) = (run.receiver(), run.append());
        (commit, previous.index.plus(entries.len())) == (v.index(0), v.index(2))
            && after.commit == before.commit.max(Some(commit.min(v.index(2))))
    }),
    ("The logs of # and # agree up to index #, so the first * has a prevLogIndex of # at most.", |run, v| {
        let log = |at| &run.start().server(v.server(at)).log;
        common_length(log(0), log(1)) == v.number(2)
            && run.probes().last().is_some_and(|last| *last <= v.number(4))
    }),
    ("The first prevLogIndex is #, and each refusal lowers it by one.", |run, v| {
        run.probes().iter().enumerate().all(|(refusals, index)| index + refusals == v.number(0))
    }),
    ("The first prevLogIndex is #, and each refusal skips *.", |run, v| run.probes()[0] == v.number(0)),
    ("This leader skips several entries at once.", |run, _| {
        run.probes().windows(2).any(|pair| pair[0] > pair[1] + 1)
    }),
    ("This leader lowers nextIndex by one.", |run, _| {
        run.probes().windows(2).all(|pair| pair[0] == pair[1] + 1)
    }),
];

/// Returns the servers that vote for `candidate` in `term`.
fn votes_in(run: &Run, candidate: ServerId, term: Term) -> ServerSet {
    let votes =
        |id: &ServerId| run.first(*id, |voter| (voter.term, voter.vote) == (term, Some(candidate))).is_some();
    run.world.members().iter().filter(votes).collect()
}

fn all_reach(run: &Run, term: Term) -> bool {
    run.frames.iter().any(|frame| frame.servers.iter().all(|server| server.term == term && !server.leads))
}

const STORIES: &[Claim] = &[
    ("Lost: #. A later leader did not have these entries.", |run, v| {
        let mut lost = v.0[0].split(", ").map(|command| run.entry_of(command));
        lost.all(|entry| {
            run.end().holders(entry).is_empty() && run.wins_without(run.end().leader().id, entry)
        })
    }),
    ("# was committed when # had it: # of #.", |run, v| {
        let entry = run.entry_of(v.0[0]);
        run.commit_frame(entry).is_some_and(|frame| frame.holders(entry) == v.servers(1))
    }),
    (
        "# was never committed: at most # of # servers had it (#). The last leader, #, does not have it.",
        |run, v| {
            let entry = run.entry_of(v.0[0]);
            let holders = run.frames.iter().map(|frame| frame.holders(entry)).max_by_key(|on| on.len());
            run.commit_frame(entry).is_none()
                && holders == Some(v.servers(3))
                && run.end().leader().id == v.server(4)
                && !run.end().leader().has(entry)
        },
    ),
    ("All servers adopt term #, and # steps down. Most of them refuse # their votes, *.", |run, v| {
        let votes = votes_in(run, v.server(2), v.term(0));
        all_reach(run, v.term(0))
            && run.start().server(v.server(1)).leads
            && votes == run.possible_votes(v.server(2))
            && !run.is_majority(votes)
    }),
    (
        "All servers adopt term #, and # steps down. Only a minority has * than #, so # wins this term.",
        |run, v| {
            all_reach(run, v.term(0))
                && run.start().server(v.server(1)).leads
                && run.is_majority(run.possible_votes(v.server(3)))
                && run.elected() == [(v.server(4), v.term(0))]
        },
    ),
    ("So the next leader needs a higher term.", |run, _| run.elected()[0].1 > run.messages[0].term),
    ("All servers are in term # by then. Nobody can win an older one.", |run, v| all_reach(run, v.term(0))),
    ("In term #, # gets only # of # votes.", |run, v| {
        votes_in(run, v.server(1), v.term(0)).len() == v.number(2)
    }),
];

fn is_applied_again(run: &Run, _: &Values) -> bool {
    run.world.members().iter().any(|id| run.applications(id) > 1)
}

/// Returns whether the last leader has the first entry of a retried command, and whether each entry is committed.
fn retry_outcome(run: &Run) -> (bool, [bool; 2]) {
    let entries: [EntryId; 2] = run.counted_entries().try_into().expect("two entries");
    (
        !run.wins_without(run.end().leader().id, entries[0]),
        entries.map(|entry| run.commit_frame(entry).is_some()),
    )
}

const APPLICATIONS: &[Claim] = &[
    ("Command # is never committed, so no server applies it.", |run, v| {
        run.commit_frame(run.entry_of(v.0[0])).is_none()
    }),
    ("The new leader already has command #, and both entries are committed.", |run, _| {
        retry_outcome(run) == (true, [true, true])
    }),
    ("The new leader lacks the first entry with command #, so only the second is committed.", |run, _| {
        retry_outcome(run) == (false, [false, true])
    }),
    ("How often each server applies it: #.", |run, v| v.has_counts(0, |id| Some(run.applications(id)))),
    ("lastApplied is lost in a crash: *.", is_applied_again),
    (
        "A server that restarts begins with an empty state machine and applies its log again.",
        is_applied_again,
    ),
    ("Some do not apply it, or apply it more than once.", |run, _| {
        run.world.members().iter().any(|id| run.applications(id) != 1)
    }),
    ("Not applied by #: cut off from the leader that committed it.", |run, v| {
        let entry = run.counted_entries()[0];
        let leader = run.commit_frame(entry).and_then(|frame| frame.committers(entry).iter().next());
        v.servers(0)
            .iter()
            .all(|id| run.applications(id) == 0 && leader.is_some_and(|leader| run.world.cut(leader, id)))
    }),
    ("Not applied by #: no message says yet that it is committed.", |run, v| {
        let entry = run.counted_entries()[0];
        v.servers(0).iter().all(|id| run.applications(id) == 0 && run.end().server(id).has(entry))
    }),
    ("Not applied by #: the entry is missing there.", |run, v| {
        let entry = run.counted_entries()[0];
        v.servers(0).iter().all(|id| !run.end().server(id).has(entry))
    }),
];

const SAFETY: &[Claim] = &[
    ("Violated: *. *.", |run, v| {
        let mut reported = run.world.violations().iter().map(raftglass_text::violation);
        run.violated().first().is_some_and(|first| invariant_name(*first) == v.0[0])
            && reported.any(|report| report.sentence.contains(v.0[1]))
    }),
    ("Before that, this is not violated: *.", |run, v| {
        run.violated().first().is_some_and(|first| !promise(*first).0.starts_with(v.0[0]))
    }),
    ("This is not violated: *.", |run, _| run.violated().is_empty()),
    ("This could violate a property, but in this story it does not: *.", |run, _| run.violated().is_empty()),
    ("This only changes how long things take. *.", |run, _| run.world.violations().is_empty()),
    ("Another property is violated first, or none is.", |run, _| {
        run.violated().first() != Some(&Invariant::StateMachineSafety)
    }),
    ("In this story each term has one leader at most.", |run, _| {
        run.elected().is_sorted_by(|one, next| one.1 < next.1)
    }),
];
