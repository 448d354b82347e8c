//! Hints on the cause of a failed lab test.

use crate::common::servers::server_list;
use crate::common::units::{seconds, truncated};
use raftglass_lab::{Hint, RequestKind};

/// Length to which a command is shortened.
const MAX_COMMAND_CHARS: usize = 60;

/// Describes an observation that may explain a failure or a warning.
pub fn describe_hint(hint: &Hint) -> String {
    match *hint {
        Hint::NeverLeader(Some(server)) => {
            t!("{server} received the votes of a majority, but never answered “leader”: true", server)
        }
        Hint::NeverLeader(None) => t!("no server ever answered “leader”: true").to_owned(),
        Hint::UnusedMajority(server, term, time) => t!(
            "{server} had a majority in term {term} at {time}, including its own vote, but did not become leader",
            server,
            term,
            time = seconds(time.0)
        ),
        Hint::NeverTerm => {
            t!("no answer had a “term” above 0: answer with “term” whenever it changes").to_owned()
        }
        Hint::KeptLeader(server, term) => {
            t!(
                "{server} was leader, and moved to term {term} without answering “leader”: false",
                server,
                term
            )
        }
        Hint::NoTimer(server, since) | Hint::RefusedWithoutTimer(server, since) => t!(
            "{server} has had no timer running since {time}. A timer runs out only once, and null stops it.",
            server,
            time = seconds(since.0)
        ),
        Hint::LongTimer(server, delay) => t!(
            "{server} set its timer to {delay}: “timer” is a delay in milliseconds",
            server,
            delay = seconds(delay.0)
        ),
        Hint::ShortTimer(server, wait) => t!(
            "{server} started an election after only {millis} ms: “timer” is in milliseconds, not seconds",
            server,
            millis = wait.0.div_ceil(1000)
        ),
        Hint::WrongCommand { server, index, ref applied, ref expected } => t!(
            "{server} applied “{applied}” at index {index}; expected “{expected}”, exactly as in the “command” event",
            server,
            applied = truncated(applied, MAX_COMMAND_CHARS),
            index,
            expected = truncated(expected, MAX_COMMAND_CHARS)
        ),
        Hint::NeverSent { leader, index, ref command } => t!(
            "{leader} gave “{command}” index {index}, but never sent that entry. An AppendEntries needs the entries from prevLogIndex + 1 on",
            leader,
            command = truncated(command, MAX_COMMAND_CHARS),
            index
        ),
        Hint::TimerNotReset { server, leader, received, election } => t!(
            "{server} answered an AppendEntries of its leader {leader} at {received} without “timer”, and started an election at {election}",
            server,
            leader,
            received = seconds(received.0),
            election = seconds(election.0)
        ),
        Hint::NotApplied { applied, .. } if applied.is_empty() => {
            t!("no server has the entry in “apply”").to_owned()
        }
        Hint::NotApplied { applied, missing } if missing.is_empty() => {
            t!(
                "the entry was applied by {applied}, but too late or at another index than “index”",
                applied = server_list(applied)
            )
        }
        Hint::NotApplied { applied, missing } => t!(
            "the entry was applied by {applied}, but not by {missing}",
            applied = server_list(applied),
            missing = server_list(missing)
        ),
        Hint::NotCommitted(leader, index) => t!(
            "a majority has acknowledged entry {index}, which is from {leader}'s current term, but {leader}'s leaderCommit stays below it",
            index,
            leader
        ),
        Hint::Noop => t!("leave no-ops out of “apply”, and count only commands in “index”").to_owned(),
        Hint::RepliesAsRequests => {
            t!("give the answer to a request as “reply”: each message in “send” counts as a request")
                .to_owned()
        }
        Hint::LogNotSaved => {
            t!("entries are acknowledged without “save”. The persistence tests will require it").to_owned()
        }
        Hint::VoteKept(server, term) => t!(
            "{server} refuses a vote that it must grant. It last voted in term {term}, and a higher term must clear votedFor.",
            server,
            term
        ),
        Hint::TermNotAdopted(server, term) => t!(
            "{server} accepts a request of term {term}, but stays in its own term. It must first adopt every higher term.",
            server,
            term
        ),
        Hint::SlowBackup(leader, follower, steps) => t!(
            "{leader} lowered nextIndex for {follower} by only one entry {steps} times. Figure 2 allows that, but it is too slow \
             for MIT's limits: skip a whole term per rejection",
            leader,
            follower,
            steps
        ),
        Hint::Excess(kind, count) => excess(kind, count),
    }
}

fn excess(kind: RequestKind, count: u64) -> String {
    match kind {
        RequestKind::Vote => {
            t!("{count} of the requests ask for votes: use longer, random election timeouts", count)
        }
        RequestKind::Heartbeat => {
            t!("{count} of the requests have no entries: send at most ten heartbeats a second", count)
        }
        RequestKind::Repetition => t!(
            "{count} of the requests only repeat entries. Requests can overtake each other: resend entries once, not after each rejection",
            count
        ),
        RequestKind::Other => {
            t!("{count} of the requests are not recognized as RequestVote or AppendEntries", count)
        }
    }
}
