//! Hints at mistakes that a trace suggests, although none of its steps is wrong.

use super::hangs;
use crate::common::servers::server_list;
use crate::common::units::grouped;
use crate::{Label, Numbering};
use raftglass_trace::{Hint, Judgement, Test, TestOutcome, Trace};

pub const OTHER_REASONS: Label = label!(
    "No message shows why this test failed. Look for a deadlock, a data race (go test -race) or an election timeout that is too \
     long."
);

/// Describes the hints for a test. A failed test without any gets [`OTHER_REASONS`], unless a reply may
/// explain it.
pub fn hints(trace: &Trace, test: &Test, judgement: &Judgement) -> Vec<String> {
    let hints = test.hints(judgement);
    let is_unexplained =
        test.outcome(judgement) == TestOutcome::Failed && hints.is_empty() && test.hangs.is_empty();
    if is_unexplained && !test.is_inconclusive(judgement) && test.suspect_reply(judgement).is_none() {
        return vec![OTHER_REASONS.to_string()];
    }
    let describe = |found: &Hint| match (hint(trace, found), found.stale_line()) {
        (hint, Some(line)) => t!(
            "{hint} The likely reason is that replies with an outdated term, as in line {line}, are ignored.",
            hint,
            line
        ),
        (hint, None) => hint,
    };
    hints.iter().map(describe).collect()
}

/// Returns the [`hints`] for a test as one paragraph, or `None` if there are none.
pub fn why_failed(trace: &Trace, test: &Test, judgement: &Judgement) -> Option<String> {
    Some(hints(trace, test, judgement).join(" ")).filter(|hints| !hints.is_empty())
}

fn hint(trace: &Trace, hint: &Hint) -> String {
    match *hint {
        Hint::Silent => t!(
            "The servers stopped sending messages after they started. Look for a lock that is never released, for example by Start, and check the election timer."
        )
        .to_owned(),
        Hint::NoEntries => t!("No leader sent an entry. Check that Start appends the command.").to_owned(),
        Hint::NeverApplied { index, servers } => trace.rename(&t!(
            "Entry {index} is committed, as known to {servers}, but no server applies it. Check that committed \
             entries are sent on applyCh.",
            index = Numbering::of(trace).index(index),
            servers = server_list(servers)
        )),
        Hint::TimerNotReset { elections, within } => t!(
            "Followers started {elections} elections within {millis} ms after they accepted an AppendEntries. Check that \
             AppendEntries resets the election timer.",
            elections,
            millis = within.div_ceil(1_000)
        ),
        Hint::NoPause { leader, requests } => t!(
            "{leader} repeated an AppendEntries {requests} times without a pause. Check that the leader waits for a new \
             command or the next heartbeat before it sends again.",
            leader = trace.name_of(leader),
            requests = grouped(requests as u64)
        ),
        Hint::KeepsRejecting { leader, follower, index, rejections, lines: (first, last), .. } => t!(
            "{follower} rejected prevLogIndex {index} from {leader} {rejections} times in a row, from line \
             {first} to line {last}, and never caught up. Check that a rejection lowers nextIndex.",
            follower = trace.name_of(follower),
            index = Numbering::of(trace).index(index),
            leader = trace.name_of(leader),
            rejections = grouped(rejections as u64),
            first,
            last
        ),
        Hint::DoesNotLead { candidate, term, line, silence, .. } => t!(
            "{candidate} won a majority in term {term} with the vote in line {line}, but sent no AppendEntries in \
             the next {millis} ms. Check that a candidate becomes leader as soon as it has a majority, without \
             waiting for the other replies.",
            candidate = trace.name_of(candidate),
            term,
            line,
            millis = grouped(silence / 1_000)
        ),
        Hint::Paced(pace) => hangs::pace(trace, &pace),
    }
}
