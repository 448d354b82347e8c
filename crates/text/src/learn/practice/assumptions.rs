//! The assumptions of an exam question.

use super::formatting::{cluster_size, sentences};
use crate::common::servers::server_list;
use raftglass_practice::{
    AfterStory, Change, Committed, Elected, EvaluatedStatement, IncomingMessage, Prompt, Question,
    QuestionKind, Refusals, Scene, Timing,
};
use raftglass_raft::{Backtracking, ServerId, ServerSet};

/// Returns the assumptions of an exam question: which servers are running, which messages are in flight, what
/// may happen next, and how to read the logs.
pub fn assumed(question: &Question) -> String {
    if question.name.kind == QuestionKind::Study {
        return super::user_study_quiz::CREDIT.to_string();
    }
    let appends_noop = matches!(question.asked, Prompt::Changed(Change::StartWithNoop, _));
    let noop_matters = matches!(
        question.asked,
        Prompt::Committed(_)
            | Prompt::Story(AfterStory::Logs)
            | Prompt::Changed(..)
            | Prompt::Forgotten(..)
            | Prompt::Applied(_)
            | Prompt::Statements(_)
    );
    let noop = (noop_matters && !appends_noop)
        .then(|| t!("A new leader appends nothing by itself (no no-op).").to_owned());
    if question.is_vote_without_logs() {
        return sentences([situation(question), t!("All logs are empty.").to_owned()]);
    }
    let logs = !question.scene.servers.is_empty() || matches!(question.asked, Prompt::Possible(_));
    let logs = logs.then(|| t!("Each number in a log is the term of an entry, from index 1 on.").to_owned());
    sentences([situation(question)].into_iter().chain(noop).chain(logs))
}

fn situation(question: &Question) -> String {
    let down = question.scene.servers.iter().filter(|server| !server.up);
    let down: ServerSet = down.map(|server| server.id).collect();
    match &question.asked {
        Prompt::Study => String::new(),
        Prompt::Elected(Elected { candidate: Some(_), .. }) => {
            t!("All servers are running and can reach each other.").to_owned()
        }
        Prompt::Elected(_) => {
            let rest = t!("A server may start as many elections as it needs.");
            let first = match down.len() {
                0 => t!("All servers have just restarted and can reach each other.").to_owned(),
                1 => t!(
                    "{server} is down and stays down. The others have just restarted and can reach each other.",
                    server = server_list(down)
                ),
                _ => t!(
                    "{servers} are down and stay down. The others have just restarted and can reach each other.",
                    servers = server_list(down)
                ),
            };
            sentences([first, rest.to_owned()])
        }
        Prompt::Committed(Committed { leader, known: Some(_), .. }) => {
            all_replies_received(&question.scene, *leader)
        }
        Prompt::Committed(_) => {
            t!("Servers may crash, restart and start elections at any time. Disks keep what was written.")
                .to_owned()
        }
        Prompt::Possible(_) => {
            t!("The log may come from any run of a cluster of any size, with any faults that Raft survives.")
                .to_owned()
        }
        Prompt::Message(IncomingMessage { message, .. }) => {
            t!("{server} is in the state shown when the message arrives.", server = message.to)
        }
        Prompt::Story(AfterStory::NextLeader { .. }) => {
            t!("All servers are running. A server may start as many elections as it needs.").to_owned()
        }
        Prompt::Story(AfterStory::Logs) | Prompt::Forgotten(..) => {
            sentences([server_count(question), story_assumptions().to_owned()])
        }
        Prompt::Changed(change, _) => sentences([
            changed_rule(*change).to_owned(),
            server_count(question),
            story_assumptions().to_owned(),
        ]),
        Prompt::Applied(_) => {
            let repeats = match question.retry() {
                Some(_) => t!("Replies to clients can be lost, and commands have no serial numbers."),
                None => t!("There are no snapshots."),
            };
            let rest = [story_assumptions(), repeats].map(str::to_owned);
            sentences([server_count(question)].into_iter().chain(rest))
        }
        Prompt::Timing(timing) => sentences([server_count(question), timers_and_delays(timing)]),
        Prompt::Statements(statements) => {
            let known = statements.iter().find_map(EvaluatedStatement::commit_at_election);
            let leader = question.scene.servers.iter().find(|server| server.leads);
            let all = [
                Some(t!("All servers are running and can reach each other.").to_owned()),
                known.map(|(leader, known)| {
                    t!(
                        "{leader} is the leader. When it was elected, its commitIndex was {known}.",
                        leader,
                        known
                    )
                }),
                leader.map(|leader| all_replies_received(&question.scene, leader.id)),
                // Otherwise a server that is behind could catch up, and then win.
                leader.map(|_| t!("Until the next election, no more entries are replicated.").to_owned()),
                Some(t!("A server may start as many elections as it needs.").to_owned()),
            ];
            sentences(all.into_iter().flatten())
        }
        Prompt::Refusals(Refusals { leader, backtracking, .. }) => match backtracking {
            Backtracking::OneByOne => t!(
                "All messages arrive. After each refusal, {leader} lowers nextIndex by one and tries again.",
                leader
            ),
            Backtracking::ByTerm => t!(
                "All messages arrive. A refusal names the term of the conflicting entry and the first index with that term, or the end of the log if it is too short. {leader} skips this part at once (end of §5.3).",
                leader
            ),
        },
    }
}

/// States that no message is in flight, and explains why some logs are behind the leader's.
fn all_replies_received(scene: &Scene, leader: ServerId) -> String {
    let behind = scene.server(leader).map(|seen| scene.behind(seen)).filter(|behind| !behind.is_empty());
    let cut_off = behind.map(|servers| {
        t!(
            "{leader} could not reach {servers} for a while. Now it can.",
            leader,
            servers = server_list(servers)
        )
    });
    let replies = t!("No message is in flight: {leader} has received all replies.", leader);
    sentences(cut_off.into_iter().chain([replies]))
}

/// States the number of servers in an exam question. Empty if the question does not specify it.
fn server_count(question: &Question) -> String {
    cluster_size(question).map_or_else(String::new, |servers| t!("There are {servers} servers.", servers))
}

fn story_assumptions() -> &'static str {
    t!(
        "All logs are empty at first. Leaders send heartbeats all the time, and before each next step everything arrives that can."
    )
}

fn changed_rule(change: Change) -> &'static str {
    match change {
        Change::VoteForAnyLog => {
            t!("A rule is changed: servers vote for the first candidate of a term, whatever its log.")
        }
        Change::VoteForLongerLog => t!(
            "A rule is changed: servers vote for a candidate whose log is at least as long as their own, whatever its terms."
        ),
        Change::TakeAnyEntries => {
            t!(
                "A rule is changed: followers check only that they have an entry at prevLogIndex, not its term."
            )
        }
        Change::CountOldEntries => {
            t!("A rule is changed: a leader also commits entries from older terms once a majority has them.")
        }
        Change::StepBackSlowly => {
            t!("After a refusal, a leader lowers nextIndex by one entry (Figure 2), not by a whole term.")
        }
        Change::KeepVoteInMemory => t!("A rule is changed: servers keep votedFor only in memory."),
        Change::StartWithNoop => t!("A rule is added: a new leader appends a no-op at once."),
    }
}

fn timers_and_delays(timing: &Timing) -> String {
    let crashed = t!(
        "The leader, {crashed}, has just crashed. All logs are equal, disks take no time, and no other election timer is near its end.",
        crashed = timing.crashed
    );
    let messages = match timing.delay() {
        Some(delay) => t!("Every message takes {delay} ms.", delay),
        None => t!("The table shows how many milliseconds a message takes between two servers.").to_owned(),
    };
    let timers = timing.timers.iter().map(|(server, after)| {
        t!(
            "{server}'s election timer is set to run out after {after} ms, unless something resets it.",
            server,
            after
        )
    });
    sentences([crashed].into_iter().chain(timers).chain([messages]))
}
