//! Texts of the tests in *Write Raft*: the buttons, the requirement of each test, and the results.

use crate::{Label, lab};
use raftglass_lab::Review;
use raftglass_trace::Unread;

pub const RUN_FIRST: Label = label!("Run the first test");
pub const RUN_AGAIN: Label = label!("Run with a new seed");
pub const RUN_ALL: Label = label!("Run all 21");
pub const RUN_PART: Label = label!("Run part");
pub const RUN_TEST: Label = label!("Run test");
pub const STOP: Label = label!("Stop the tests");
pub const ABOUT: Label = label!(
    "All servers of the cluster run your program. Run a test to watch them here. The tests are those of the Raft lab of MIT 6.5840."
);
pub const NOT_LOADED: Label =
    label!("The tests could not be loaded. Check your connection, and run them again.");
pub const NO_WORKER: Label =
    label!("This browser cannot run the tests in this frame. Open the page in its own tab.");
pub const PRINTED: Label = label!("What your program printed");
pub const OUTDATED: Label = label!("before your last edit");
pub const LOADING_RUN: Label = label!("Loading the run…");
pub const RUN_TO_WATCH: Label = label!("Run this test to watch your servers.");
pub const NOTHING_TO_WATCH: Label = label!("This run has nothing to watch.");
pub const OPENS_TAB: Label = label!("Opens in a new tab");

pub const ELECTIONS: Label = label!("Elections");
pub const AGREEMENT: Label = label!("Agreement");
pub const PERSISTENCE: Label = label!("Persistence");
pub const SAFETY: Label = label!("Safety");
/// Replaces the count of the part *Safety*, which is not one of the 21 tests.
pub const EXTRA: Label = label!("extra");

pub const ELECTIONS_FINISHED: Label = label!("Your Raft elects leaders.");
pub const AGREEMENT_FINISHED: Label = label!("Your Raft replicates a log.");
pub const PERSISTENCE_FINISHED: Label = label!("Your Raft survives crashes.");
pub const SAFETY_FINISHED: Label = label!("Your Raft violated no safety property in any test run.");

pub const NOT_RUN_YET: Label = label!("not run yet");
pub const RUNNING: Label = label!("running");
pub const PASSED: Label = label!("passed");
pub const WARNING: Label = label!("passed with a warning");
pub const NOT_JUDGED: Label = label!("not judged");
pub const SKIPPED: Label = label!("skipped");
pub const FAILED: Label = label!("failed");

/// The reason for a skipped test.
pub const NO_DISK: Label = label!("This test restarts servers, but your program answers “disk”: false.");
/// Note for a failure that depends on a duplicated message.
pub const NEEDS_DUPLICATE: Label =
    label!("This run has a message that arrives twice, which MIT's tests never do.");
/// Note for a run that exceeds the size limit of a trace.
pub const PARTLY_CHECKED: Label = label!("Only the beginning of this long run was checked against Figure 2.");

pub fn run_up_to(test: &str) -> String {
    t!("Run up to {test}", test)
}

pub fn running(done: usize, all: usize) -> String {
    t!("Running: {done} of {all} done", done, all)
}

/// Returns the note for a `safety` part that passed.
pub fn first_schedule(all: u64) -> String {
    t!("The first of {all} schedules is shown.", all)
}

pub fn running_schedule(number: u64, all: u64) -> String {
    t!("Schedule {number} of {all}", number, all)
}

/// Adds to a summary the number of tests that passed with an older text of the program.
pub fn with_outdated(text: &str, outdated: usize) -> String {
    t!("{text}, {outdated} outdated", text, outdated)
}

pub fn part_finished(part: Label) -> String {
    t!("{part}: finished!", part)
}

pub fn next_test(test: &str) -> String {
    t!("Next: {test}", test)
}

/// Returns the learner's progress for the item *Write Raft* in *Learn*.
pub fn parts_finished(done: usize, all: usize) -> String {
    t!("{done} of {all} parts finished", done, all)
}

/// Capitalizes the first letter of a text. The CLI's messages begin in lower case.
pub fn capitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}

/// Turns a message of the CLI into a sentence, with a capital letter and one full stop. A reference in
/// parentheses may follow the full stop.
pub fn sentence(message: &str) -> String {
    let text = capitalized(message);
    let before_reference = text.strip_suffix(')').and_then(|rest| rest.rsplit_once(" ("));
    let body = before_reference.map_or(text.as_str(), |(body, _)| body);
    if body.ends_with(['.', '?', ':', '。', '？', '：']) { text } else { t!("{text}.", text) }
}

/// Explains why a run was not judged, if the usual explanation speaks of the trace's file or format. Returns
/// `None` otherwise.
pub fn not_judged(review: &Review) -> Option<String> {
    let test = review.test().filter(|_| !review.is_conclusive())?;
    let reason = match &test.unread {
        Some(Unread::NoAnswer | Unread::TermZero) => return None,
        Some(Unread::Rpc { fields, .. }) if !fields.is_empty() => return None,
        Some(Unread::MixedNames) => t!("candidateId and leaderId must be the id of the sender"),
        _ if test.calls().next().is_none() => lab::NO_MESSAGES.as_str(),
        _ => t!("the messages need the names and fields of Figure 2"),
    };
    Some(reason.to_owned())
}

/// Returns one sentence on what a Raft needs for the test with this name, and the name of the lesson that
/// teaches it.
pub fn requirement(test: &str) -> Option<(&'static str, &'static str)> {
    Some(match test {
        "InitialElection" => (
            t!(
                "Ask for votes when the timer runs out, lead with a majority, and stay leader with heartbeats."
            ),
            "first-election",
        ),
        "ReElection" => (
            t!("Elect a new leader when heartbeats stop, and step down on seeing a higher term."),
            "disruptive-server",
        ),
        "ManyElections" => {
            (t!("Vote only once in a term, and end split votes with a new random timeout."), "split-vote")
        }
        "BasicAgree" => (
            t!(
                "Send each command to the followers, commit it with a majority, and apply it on every server."
            ),
            "one-entry",
        ),
        "RPCBytes" => (
            t!("Keep a nextIndex for each follower, and send only the entries that it lacks."),
            "follower-returns",
        ),
        "FollowerFailure" => {
            (t!("Commit while a majority stores the entry, and never with fewer."), "crashes")
        }
        "LeaderFailure" => {
            (t!("Let a new leader continue the log, while the old one commits nothing."), "minority-leader")
        }
        "FailAgree" => (
            t!("Refuse to vote for an older log, and lower nextIndex until a follower accepts."),
            "election-restriction",
        ),
        "FailNoAgree" => (t!("Commit nothing without a majority, and continue when it is back."), "crashes"),
        "ConcurrentStarts" => {
            (t!("Give each command its own index, even if earlier ones are not committed yet."), "one-entry")
        }
        "Rejoin" => (
            t!("Check prevLogIndex and prevLogTerm, and replace entries that conflict with the leader's."),
            "minority-leader",
        ),
        "Backup" => {
            (t!("After a rejection, move nextIndex back by a whole term instead of one entry."), "figure-7")
        }
        "Count" => (t!("Send at most ten heartbeats a second, and no request without a reason."), "timing"),
        "Persist1" => (
            t!("Save the term, the vote and the log when they change, and read them at the start."),
            "forgotten-vote",
        ),
        "Persist2" => (
            t!("Save entries before replying, so that one restarted server can pass them on."),
            "saved-too-late",
        ),
        "Persist3" => {
            (t!("After a restart, compare the saved log with the candidate's before voting."), "shared-voter")
        }
        "Figure8" => {
            (t!("Commit by counting replicas only if the entry is from the current term."), "figure-8")
        }
        "UnreliableAgree" => {
            (t!("Send lost entries again, and never cut the log because of a late request."), "late-message")
        }
        "Figure8Unreliable" => {
            (t!("Ignore replies from older terms, and compute matchIndex from the request."), "old-reply")
        }
        "ReliableChurn" => {
            (t!("Keep every committed command while servers crash and restart."), "crashed-leader")
        }
        "UnreliableChurn" => (
            t!("Despite crashes and lost messages, commit only entries that match the leader's."),
            "commit-index",
        ),
        "safety" => (
            t!("Follow every rule of Figure 2, even if messages come late or twice and servers crash."),
            "figure-8",
        ),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sentence_has_one_full_stop() {
        assert_eq!(["no leader", "No leader.", "why?"].map(sentence), ["No leader.", "No leader.", "Why?"]);
    }
}
