//! The quiz of the Raft user study: questions, answers and grading rules by Diego Ongaro and John Ousterhout (2013), CC BY 4.0,
//! <https://github.com/ongardie/dissertation>. Questions are shortened where the page shows their figures, and the answers to choose
//! from are added.

use crate::{Label, Sentence};
use raftglass_practice::Study;

pub const TITLE: Label = label!("The quiz of the Raft user study");
pub const ABOUT: Label = label!("Seven questions that 45 students answered in 2013, and how they did");
pub const CREDIT: Label = label!(
    "By Diego Ongaro and John Ousterhout, 2013 (CC BY 4.0). Shortened, and the answers to choose from are added."
);
/// Attribution on the printed quiz of the Raft user study, which has no answers to choose from.
pub const PRINTED_CREDIT: Label = label!(
    "Questions and grading rules by Diego Ongaro and John Ousterhout, 2013 (CC BY 4.0, github.com/ongardie/dissertation). Shortened, without the eighth question, which is about membership changes."
);

pub const EXPLAIN: Label = label!("Explain each answer briefly.");
pub const CONDITIONS: Label = label!(
    "In the study, students had 60 minutes for eight questions, about one minute per point, and had been given a summary of Raft on one slide."
);

/// Returns the parts of question `number` (1 to 7) that apply only to a written answer, if it needs more than
/// [`EXPLAIN`].
pub fn written_task(number: usize) -> Option<&'static str> {
    match number {
        1 => Some(t!("Answer yes or no for each log. If the answer is no, explain why not.")),
        3 => Some(t!(
            "Answer yes or no for each log. If yes, describe how this could happen; if no, explain why it could not."
        )),
        6 => Some(t!("Assume no modifications to the algorithm. Explain your answer for each case.")),
        7 => Some(t!(
            "If it is possible, explain how it could happen, and why it does or does not cause problems. If it cannot happen, explain why."
        )),
        _ => None,
    }
}

/// Returns the text of question `number` (1 to 7) in the quiz of the Raft user study.
pub fn prompt(number: usize) -> &'static str {
    match number {
        1 => t!(
            "Considering each log in isolation, could it occur in a proper implementation of Raft? The numbers are the terms of its entries, from index 1 on."
        ),
        2 => t!(
            "These are the logs in a cluster of 5 servers. S1 is the leader of term 4. Which log entries may safely be applied to state machines?"
        ),
        3 => t!(
            "This is the log of S1, which has just been elected for term 7 in a cluster of 6 servers. Which of these logs could a follower have in a properly functioning Raft system?"
        ),
        4 => t!(
            "Suppose that a hardware or software error corrupts the nextIndex value stored by the leader for a particular follower. Could this compromise the safety of the system?"
        ),
        5 => t!(
            "Suppose that you implemented Raft and deployed it with all servers in the same datacenter. Now you are going to deploy it with each server in a different datacenter, spread over the world. What changes would you need to make, if any?"
        ),
        6 => t!(
            "Each follower stores 3 pieces of information on its disk: its current term, its most recent vote, and all of the log entries it has accepted. Suppose that a follower crashes, and when it restarts, (a) its most recent vote has been lost, or (b) some of the entries at the end of its log have been lost. Is it safe for the follower to rejoin the cluster?"
        ),
        _ => t!(
            "A leader may continue to operate after other servers have elected a new leader, and issue requests to followers that the new leader has not contacted yet. Is it possible for such an old leader to execute a successful AppendEntries RPC that completes the commitment of an old log entry, received before the election started? If so, does this cause problems for the Raft protocol?"
        ),
    }
}

/// Returns an answer option of question `number` (4 to 7) in the quiz of the Raft user study. `option` is
/// zero-based.
pub fn answer(number: usize, option: usize) -> &'static str {
    match (number, option) {
        (4, 0) => t!("No. The follower refuses what does not fit, and keeps what it already has."),
        (4, 1) => t!("Yes. If nextIndex is too small, the follower deletes entries that it needs."),
        (4, _) => t!("Yes. If nextIndex is too large, the follower's log gets a gap."),
        (5, 0) => t!("None"),
        (5, 1) => t!("Longer election timeouts"),
        (5, _) => t!("More frequent heartbeats"),
        (6, 0) => t!("It is safe in both cases."),
        (6, 1) => t!("It is safe only in case (a)."),
        (6, 2) => t!("It is safe only in case (b)."),
        (6, _) => t!("It is safe in neither case."),
        (_, 0) => t!("No"),
        (_, 1) => t!("Yes, and this is a problem: the new leader may not have the entry."),
        (..) => t!("Yes, but this is no problem: the new leader has the entry, too."),
    }
}

/// Explains the correct answer to question `number` (4 to 7) in the quiz of the Raft user study.
pub fn reason(number: usize) -> Sentence {
    let (section, reason) = match number {
        4 => (
            "§5.3",
            t!(
                "If nextIndex is too small, the follower receives entries that it already has, and its log stays as it is. If nextIndex is too large, the follower refuses, and the leader lowers it."
            ),
        ),
        5 => (
            "§5.6",
            t!(
                "If a vote takes 300 ms or more to arrive, for example, and election timeouts are 150 to 300 ms, each candidate starts a new election before it has its votes. With longer election timeouts, one wins and stays the leader. Safety does not depend on timing."
            ),
        ),
        6 => (
            "§5.2, §5.4",
            t!(
                "(a) The follower can vote twice in one term, which then has two leaders. (b) A committed entry can be left on a minority. Then a server without it can win an election, and another entry replaces it."
            ),
        ),
        _ => (
            "§5.4.1",
            t!(
                "A follower that has not heard of the new term still accepts entries from the old leader, and its copy can complete the majority. One server of this majority has voted for the new leader, and it votes only for a server that has the entry, too."
            ),
        ),
    };
    Sentence::new(section, reason.to_owned())
}

/// Returns the authors' grading rules for question `number` (1 to 7) in the quiz of the Raft user study.
pub fn marking(number: usize) -> &'static str {
    match number {
        1 => t!(
            "One point per log. If the answer is yes, “yes” earns 1 point. If the answer is no, “no” earns half of the point, and a correct explanation the other half."
        ),
        2 => t!(
            "3 points for “entries 1 and 2”. 3 points for the explanation: 1 for saying that an entry must be stored on a majority, 2 for saying that S2 may be elected leader, which threatens the entries after index 2. “Entries 1 to 5, because they are stored on a majority” gets 1 point in all, “entries 1 to 6” gets none. “1 and 2, because entries from term 2 cannot be committed until an entry from the leader's term is on a majority” gets 4.5 points."
        ),
        3 => t!(
            "Two points per log: 1 for yes or no, 1 for a correct explanation. No points for the explanation if yes or no is wrong."
        ),
        4 => t!(
            "1 point for “no”, 2 for explaining what happens if nextIndex is too small, 2 for explaining what happens if it is too large. 1 point less for saying that the follower would truncate its log when nextIndex is too small."
        ),
        5 => t!(
            "Full credit for increasing the election timeout, with higher latency or some sort of livelock as the reason. Up to 3.5 points for “increasing timeouts” without mentioning elections. Fewer points for other changes that are called necessary."
        ),
        6 => t!(
            "5 points for each case: 1 for “no”, 4 for a correct explanation. For full credit in case (a), the answer must include that a term could have several leaders, not only that a follower could vote twice."
        ),
        _ => t!(
            "4 points for showing that this is possible: 1 for “yes”, 3 for saying that the old leader's AppendEntries reached one of the new leader's voters before that server voted. 6 points for arguing that it is no problem: 1 for saying so, 5 for saying that this voter has the entry, so the new leader must have it, too. No points for saying that this cannot happen."
        ),
    }
}

/// Summarizes the scores of the Raft user study's participants in one question.
pub fn results(study: &Study) -> String {
    t!(
        "{students} students, 2013: {mean} of {points} points on average, {full} with full marks.",
        students = Study::STUDENTS,
        mean = format!("{:.1}", study.mean),
        points = study.points,
        full = study.full
    )
}

/// Column headers of the table that compares a learner's result with that of the study's participants.
pub const RESULT_COLUMNS: [Label; 3] =
    [crate::panels::rules::QUESTION, label!("You"), label!("Students with full marks")];

/// Returns the topic of question `number` (1 to 7), in a few words.
pub fn topic(number: usize) -> &'static str {
    match number {
        1 => t!("Possible logs"),
        2 => t!("Entries safe to apply"),
        3 => t!("A follower's log"),
        4 => t!("A corrupted nextIndex"),
        5 => t!("Distant servers"),
        6 => t!("Lost state"),
        _ => t!("An old leader"),
    }
}

/// Formats a number of the study's participants, such as `27 of 45`.
pub fn of_students(count: u32) -> String {
    crate::learn::introduction::progress(count as usize, Study::STUDENTS as usize)
}

/// Appended to the results of the Raft user study if the learner, too, named the entries that are safe to
/// apply.
pub const SO_DID_YOU: Label = label!("So did you.");

/// Summarizes the results of the Raft user study's participants, for comparison with a learner's.
pub fn study_results() -> String {
    t!(
        "In 2013, {students} students answered these questions in writing, after a lecture of one hour. {named} of them named the entries that are safe to apply (question 2).",
        students = Study::STUDENTS,
        named = Study::NAMED_ENTRIES
    )
}
