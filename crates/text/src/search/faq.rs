//! The FAQ: short answers to a beginner's questions about Raft.

use crate::Label;

/// An entry of the FAQ.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Question {
    /// The heading under which the files in `www/questions/` list other wordings of the question, for the search.
    pub name: &'static str,
    /// The text of the question.
    pub asked: Label,
    /// The answer, in two or three sentences.
    pub answer: Label,
    pub section: &'static str,
    /// The name of the lesson that demonstrates the answer.
    pub lesson: &'static str,
}

pub const SHORT_ANSWERS: Label = label!("Short answers");

const fn question(
    name: &'static str,
    lesson: &'static str,
    section: &'static str,
    asked: Label,
    answer: Label,
) -> Question {
    Question { name, asked, answer, section, lesson }
}

/// All FAQ entries, grouped by topic.
pub const QUESTIONS: &[Question] = &[
    question(
        "raft",
        "first-election",
        "§1; §2",
        label!("What is Raft?"),
        label!(
            "A consensus algorithm: several servers agree on the order of commands. All of them keep the same log and execute it, so the service goes on as long as a majority is running and connected. Paxos solves the same problem; Raft was designed to be easier to understand."
        ),
    ),
    question(
        "two-phase-commit",
        "crashes",
        "§2",
        label!("How does Raft differ from two-phase commit?"),
        label!(
            "Two-phase commit makes servers with different data agree on a transaction. It needs all of them, and can block if the coordinator crashes. Raft keeps copies of the same data, needs only a majority, and replaces a crashed leader."
        ),
    ),
    question(
        "roles",
        "first-election",
        "§5.1; §5.2",
        label!("What is the difference between leader, candidate and follower?"),
        label!(
            "A follower answers requests and sends none itself. If its election timer runs out, it becomes a candidate and asks the others for votes. With a majority of votes it becomes the leader, which handles all client requests and copies its log to the followers."
        ),
    ),
    question(
        "term",
        "first-election",
        "§5.1",
        label!("What is a term?"),
        label!(
            "Raft divides time into terms with consecutive numbers. Each begins with an election and has at most one leader. Terms show what is out of date: a server that sees a higher term adopts it and becomes a follower, and it refuses requests from a lower one."
        ),
    ),
    question(
        "other-term",
        "minority-leader",
        "Figure 2; §5.1",
        label!("What does a server do with a higher or lower term?"),
        label!(
            "If a request or reply has a higher term, the server first adopts that term, clears votedFor and becomes a follower. This is how an old leader steps down. It refuses a request with a lower term, and replies with its own term."
        ),
    ),
    question(
        "start-election",
        "first-election",
        "Figure 2; §5.2",
        label!("How does an election start?"),
        label!(
            "A follower's election timer runs out, because no leader has contacted it. It becomes a candidate, increments its term, votes for itself, resets the timer and sends RequestVote to all others. If the timer runs out again, it repeats this."
        ),
    ),
    question(
        "win-election",
        "first-election",
        "§5.2; §5.4.1",
        label!("Why does a server win an election?"),
        label!(
            "A majority of all servers voted for it in one term. Each server has one vote per term, and gives it only to a candidate whose log is at least as up-to-date as its own. The list “What happened” shows who voted."
        ),
    ),
    question(
        "grant-vote",
        "forgotten-vote",
        "Figure 2; §5.2; §5.4.1",
        label!("When does a server grant its vote?"),
        label!(
            "When the candidate's term is not lower than its own, it has voted for no other server in that term, and the candidate's log is at least as up-to-date as its own. It records the vote in votedFor, which is cleared only when its term increases."
        ),
    ),
    question(
        "up-to-date",
        "election-restriction",
        "§5.4.1",
        label!("When is a log more up-to-date than another?"),
        label!(
            "If its last entry has a higher term. If the last terms are equal, the longer log is more up-to-date. A server refuses to vote for a candidate whose log is less up-to-date than its own."
        ),
    ),
    question(
        "candidate-append",
        "split-vote",
        "Figure 2; §5.2",
        label!("What does a candidate do with an AppendEntries?"),
        label!(
            "If the message's term is at least its own, another server has won. The candidate becomes a follower and handles the message; in the same term it keeps votedFor. If the term is lower, it refuses and remains a candidate."
        ),
    ),
    question(
        "split-vote",
        "split-vote",
        "§5.2",
        label!("What is a split vote?"),
        label!(
            "Several candidates share the votes of one term, and none gets a majority. The term ends without a leader. Random election timeouts let one server start the next election before the others."
        ),
    ),
    question(
        "random-timeouts",
        "timing",
        "§5.2; §5.6",
        label!("Why are election timeouts random?"),
        label!(
            "So that one timer usually runs out well before the others. With equal timeouts, several servers would become candidates together and split the votes again and again."
        ),
    ),
    question(
        "reset-timer",
        "timing",
        "Figure 2; §5.2",
        label!("When does a server reset its election timer?"),
        label!(
            "In three cases: it starts an election, it grants a vote, or it receives AppendEntries from the current leader, even if the logs do not match. A refused vote or a message of an older term does not reset it. A leader needs no election timer."
        ),
    ),
    question(
        "timeout-length",
        "timing",
        "§5.2; §5.6",
        label!("How long should the election timeout be?"),
        label!(
            "Much longer than a message and its reply take, and much shorter than the usual time between two crashes: 150 to 300 ms in the paper. A bad value can prevent elections, but never loses committed entries."
        ),
    ),
    question(
        "endless-elections",
        "timing",
        "§5.2; §5.6",
        label!("Why do elections repeat without a stable leader?"),
        label!(
            "Usually votes are split, heartbeats come too late, or no majority is connected. Choose a new random timeout for each election, much longer than the heartbeat interval. Check that a new leader sends heartbeats at once, that they reset the timer, and that a higher term clears votedFor."
        ),
    ),
    question(
        "new-leader",
        "follower-returns",
        "Figure 2; §5.3",
        label!("What does a new leader do first?"),
        label!(
            "For each follower, it sets nextIndex to its own last index + 1, and matchIndex to 0. Then it sends AppendEntries to all of them at once, so that they learn who leads and start no election."
        ),
    ),
    question(
        "two-leaders",
        "minority-leader",
        "§5.1; §5.3",
        label!("Can there be two leaders?"),
        label!(
            "Yes, but never in the same term, and without split brain: an old leader that cannot hear the others may still think it leads. Without a majority it cannot commit anything."
        ),
    ),
    question(
        "partition",
        "minority-leader",
        "§5.2; §5.3",
        label!("What happens in a network partition?"),
        label!(
            "Only a side with a majority of all servers can elect a leader and commit. The other side can do neither. Once the network is whole again, all servers follow one leader, possibly a new one, whose entries replace conflicting uncommitted ones."
        ),
    ),
    question(
        "heartbeat",
        "heartbeat",
        "§5.2",
        label!("What is a heartbeat?"),
        label!(
            "An AppendEntries message without entries. The leader sends it at regular intervals, so that its followers do not start elections. It also tells them which entries are committed."
        ),
    ),
    question(
        "messages",
        "heartbeat",
        "§5.1; §7",
        label!("Which messages does Raft use?"),
        label!(
            "Two requests and their replies. A candidate asks for votes with RequestVote. The leader sends entries with AppendEntries, which is also its heartbeat. Only snapshots need a third one, InstallSnapshot."
        ),
    ),
    question(
        "leader-crash",
        "crashed-leader",
        "§5.2; §5.4",
        label!("What happens when the leader crashes?"),
        label!(
            "When a leader dies, its heartbeats stop. The follower whose election timer runs out first asks for votes, and usually becomes the next leader. No committed entry is lost. To crash a server, click it, then Crash."
        ),
    ),
    question(
        "follower-crash",
        "follower-returns",
        "§5.3; §5.5",
        label!("What happens when a follower crashes or is slow?"),
        label!(
            "The cluster continues as long as a majority replies. The leader keeps sending AppendEntries to that server, which catches up when it returns. The same holds for a crashed candidate."
        ),
    ),
    question(
        "log",
        "one-entry",
        "§2; §5.3",
        label!("What are the log and the state machine?"),
        label!(
            "The log is a list of entries. Each has an index, a client's command, and the term in which a leader created it. The state machine, such as a key-value store, executes the committed commands in order. It is deterministic, so all servers reach the same state."
        ),
    ),
    question(
        "first-index",
        "one-entry",
        "Figure 2",
        label!("At which index does the log start?"),
        label!(
            "At 1. An empty log has last index 0 and last term 0, and prevLogIndex 0 always matches. A dummy entry of term 0 at index 0 avoids these special cases. currentTerm, commitIndex and lastApplied start at 0."
        ),
    ),
    question(
        "replication",
        "one-entry",
        "§5.3",
        label!("How does log replication work?"),
        label!(
            "The leader appends each command to its log and sends it to its followers. Once a majority has saved it, the leader commits it, executes it and replies to the client. The followers learn this from the next message."
        ),
    ),
    question(
        "commit",
        "one-entry",
        "§5.3",
        label!("When is an entry committed?"),
        label!(
            "When a leader has it on the disks of a majority, in the term that created it. This also commits the entries before it, and none can be lost then. The followers learn this from the leader's next message."
        ),
    ),
    question(
        "leader-commit",
        "one-entry",
        "Figure 2; §5.3",
        label!("How does a leader advance commitIndex?"),
        label!(
            "After a successful reply, it raises matchIndex to the request's prevLogIndex plus its number of entries, and nextIndex to one more. Then it finds the highest index that a majority has, counting itself. If that entry is from its current term, it commits up to there."
        ),
    ),
    question(
        "follower-commit",
        "commit-index",
        "Figure 2; §5.3",
        label!("How does a follower learn what is committed?"),
        label!(
            "Each AppendEntries carries the leader's commitIndex as leaderCommit. A follower that accepts the message raises its own to min(leaderCommit, index of the last new entry), and never lowers it. Entries after that one may still differ from the leader's."
        ),
    ),
    question(
        "apply",
        "one-entry",
        "§5.3",
        label!("What is the difference between committed and applied?"),
        label!(
            "A leader commits an entry of its own term, and all before it, once it is safe on the disks of a majority. Servers apply an entry after that: each executes the command as soon as it knows that the entry is committed."
        ),
    ),
    question(
        "indexes",
        "one-entry",
        "Figure 2",
        label!("What are commitIndex, lastApplied, nextIndex and matchIndex?"),
        label!(
            "commitIndex is the last entry that a server knows to be committed, lastApplied the last one that it has executed. For each follower, the leader also keeps nextIndex, the next entry to send, and matchIndex, the last entry that is known to match."
        ),
    ),
    question(
        "committed-lost",
        "shared-voter",
        "§5.4.3",
        label!("Can a committed entry be lost?"),
        label!(
            "No, as long as disks keep what they have saved. A majority has the entry, and a new leader needs the votes of a majority. So at least one voter has it, and votes only for a log that has it, too."
        ),
    ),
    question(
        "uncommitted",
        "crashed-leader",
        "§5.3; §5.4.2",
        label!("What happens to uncommitted entries?"),
        label!(
            "They may survive or disappear. A later leader that has them can commit them together with an entry of its own term; one that does not can replace them. No client was told yet that they were executed."
        ),
    ),
    question(
        "old-term-commit",
        "figure-8",
        "§5.4.2; Figure 8",
        label!("Why may a leader not commit an entry of an older term by counting copies?"),
        label!(
            "A later leader could still replace that entry, although a majority has it. So a leader counts replicas only for entries from its own term. Once such an entry is committed, so are all entries before it."
        ),
    ),
    question(
        "no-op",
        "no-op",
        "§5.4.2; §8",
        label!("What is a no-op?"),
        label!(
            "An entry that does nothing. A new leader appends one at once. When it is committed, all entries before it are committed, too, also those from older terms."
        ),
    ),
    question(
        "odd",
        "crashes",
        "§5.1",
        label!("Why an odd number of servers?"),
        label!(
            "An even number works, but the extra server does not help: a majority of 4 is 3, so four servers survive only one crash, as three servers do. Five survive two."
        ),
    ),
    question(
        "crashes",
        "crashes",
        "§5.1",
        label!("How many crashes does a cluster survive?"),
        label!(
            "It works as long as a majority of all servers is running and connected. So five servers survive two crashes, and three servers survive one."
        ),
    ),
    question(
        "quorum",
        "shared-voter",
        "§5.4.3",
        label!("What is a quorum?"),
        label!(
            "A majority of all servers, including those that are down: 3 of 5, for example. It takes a quorum to elect a leader and to commit an entry. Any two quorums have a server in common, so a new leader always has all entries committed in earlier terms."
        ),
    ),
    question(
        "log-matching",
        "follower-returns",
        "Figure 3; §5.3",
        label!("What is Log Matching?"),
        label!(
            "If two logs have an entry with the same index and term, they are identical up to that entry. To ensure this, a follower accepts new entries only if it has the entry just before them."
        ),
    ),
    question(
        "append-entries",
        "heartbeat",
        "Figure 2; §5.3",
        label!("How does a follower handle AppendEntries?"),
        label!(
            "It refuses if the term is lower than its own, or if it has no entry with prevLogTerm at prevLogIndex. Otherwise it deletes a conflicting entry and all after it, appends those that it lacks, and updates commitIndex. A heartbeat needs the same checks."
        ),
    ),
    question(
        "truncate",
        "late-message",
        "Figure 2; §5.3",
        label!("When does a server delete entries from its log?"),
        label!(
            "Only on a conflict: a new entry has the same index as one of its own, but another term. It then deletes its entry and all after it. Otherwise it keeps them, because the message may be a late one. A leader never deletes its own entries."
        ),
    ),
    question(
        "logs-differ",
        "figure-7",
        "Figure 7; §5.3",
        label!("Why can a follower's log differ from the leader's?"),
        label!(
            "A follower misses entries while it is down or cut off. It can also have extra entries, from an earlier leader that could not commit them. A server without those entries can still be elected, and may then replace them with its own."
        ),
    ),
    question(
        "repair",
        "follower-returns",
        "§5.3",
        label!("How does a leader repair a follower's log?"),
        label!(
            "With new entries it names the one before them. A follower that does not have that one refuses, and the leader tries again one entry earlier. After the point where the logs match, the leader's entries replace those that conflict with them."
        ),
    ),
    question(
        "fast-backup",
        "figure-7",
        "§5.3",
        label!("How can a leader lower nextIndex faster?"),
        label!(
            "A follower that refuses also returns the conflicting term and its first index of that term, or its last index + 1 if its log is too short. The leader moves nextIndex there. This takes one round trip per term instead of one per entry."
        ),
    ),
    question(
        "lost-message",
        "heartbeat",
        "§5.3; §5.5",
        label!("What happens when a message is lost?"),
        label!(
            "The request is sent again, or a newer one. A leader repeats its AppendEntries until the follower replies, and a candidate without enough votes starts another election. A message that arrives again does no harm."
        ),
    ),
    question(
        "old-reply",
        "old-reply",
        "Figure 2; §5.1",
        label!("What does a server do with a late reply?"),
        label!(
            "If the reply has a higher term, the server becomes a follower. Otherwise it ignores the reply if its term or role has changed since it sent the request. A leader computes matchIndex from that request, not from its current log, and never lowers it."
        ),
    ),
    question(
        "locks",
        "old-reply",
        "",
        label!("How do I avoid deadlocks and data races?"),
        label!(
            "Protect a server's state with one lock. Release it before you wait for a reply or pass a command to the service. Send requests to all servers in parallel, and check the term and role again after each reply."
        ),
    ),
    question(
        "persistent-state",
        "forgotten-vote",
        "Figure 2; §5.1",
        label!("What does a server remember after a crash?"),
        label!(
            "Everything on its disk: currentTerm, votedFor and the log. It restarts as a follower, learns again what is committed, and applies those entries again."
        ),
    ),
    question(
        "page-reload",
        "forgotten-vote",
        "Figure 2",
        label!("What does a reload of this page do, and what is in localStorage?"),
        label!(
            "In a saved run, the disks are keys in this browser's localStorage, so a reload is a power cut: all servers restart from them. Click a row's name to see its keys. Lessons resume at their step instead."
        ),
    ),
    question(
        "when-to-save",
        "saved-too-late",
        "Figure 2",
        label!("When must a server save its state?"),
        label!(
            "After each change to currentTerm, votedFor or the log, and before it sends a message that depends on the change. If it replies first and then crashes, it can vote twice in one term, or lose an entry that the leader has counted."
        ),
    ),
    question(
        "lost-disk",
        "forgotten-vote",
        "",
        label!("What happens when a disk is lost?"),
        label!(
            "Raft assumes that disks keep what they have saved. A server that restarts with an empty disk can vote twice in one term, or help elect a leader that lacks committed entries. It must join as a new server instead, by a membership change."
        ),
    ),
    question(
        "find-leader",
        "one-entry",
        "§8",
        label!("How does a client find the leader?"),
        label!(
            "It asks any server. One that is not the leader refuses, and names the leader if it knows one."
        ),
    ),
    question(
        "client-retry",
        "counted-twice",
        "§8",
        label!("What does a client do if it gets no reply?"),
        label!(
            "It sends the command again, to another server if necessary. It cannot know whether the first attempt was executed. So each command has a serial number, and the servers execute it only once."
        ),
    ),
    question(
        "follower-read",
        "old-read",
        "§5.1; §8",
        label!("Can a follower answer reads?"),
        label!(
            "Not safely on its own, so clients send their reads to the leader, too. A follower may lack the newest entries or not know yet that they are committed, so it could return an old value."
        ),
    ),
    question(
        "stale-read",
        "old-read",
        "§8",
        label!("What is a stale read?"),
        label!(
            "An old value, from a follower that lags or a leader that does not know that it was replaced. Reads are linearizable only if they see every write that finished before they began. So a leader asks a majority whether it still leads before it replies."
        ),
    ),
    question(
        "pre-vote",
        "disruptive-server",
        "",
        label!("What is a pre-vote?"),
        label!(
            "With pre-vote, a server first asks whether the others would vote for it, and starts an election only if a majority would. So a server that was cut off does not end a healthy leader's term when it returns. This is not in the paper, but in §9.6 of its author's thesis."
        ),
    ),
    question(
        "check-quorum",
        "minority-leader",
        "",
        label!("What is check-quorum?"),
        label!(
            "A leader that can send but not receive commits nothing, yet its heartbeats prevent elections. With check-quorum, it steps down if no majority replies within an election timeout (§6.2 of Ongaro's thesis). Switch it on under “New run”."
        ),
    ),
    question(
        "safety",
        "shared-voter",
        "Figure 3",
        label!("What does Raft guarantee?"),
        label!(
            "A term has at most one leader, which only appends to its log. Logs that share an entry are identical up to it. Later leaders have all committed entries, and no two servers apply different commands at one index. Progress also needs a majority and timely messages."
        ),
    ),
    question(
        "performance",
        "one-entry",
        "§5.3",
        label!("Do more servers make Raft faster?"),
        label!(
            "No, they only let it survive more crashes. Every command passes through the leader, and needs one round trip to a majority and its disks. For more throughput, systems send entries in batches, or divide their data among several clusters."
        ),
    ),
    question(
        "extensions",
        "no-op",
        "Figure 2; §5.3; §8",
        label!("Where does this Raft go beyond Figure 2?"),
        label!(
            "A new leader appends a no-op. A leader sends entries without waiting for its own disk or for earlier replies, and may apply one before saving it if a majority has it on disk. A rejection carries a hint that skips a whole term. There are also reads without a log entry (ReadIndex), leadership transfer, and optional pre-vote and check-quorum."
        ),
    ),
    question(
        "snapshots",
        "follower-returns",
        "§6; §7",
        label!("What are snapshots and membership changes?"),
        label!(
            "A snapshot replaces the old part of a log, so that it does not grow forever (log compaction). Membership changes add and remove servers, by joint consensus. Raftglass leaves both out."
        ),
    ),
    question(
        "byzantine",
        "heartbeat",
        "§2",
        label!("Does Raft tolerate malicious servers?"),
        label!(
            "No. It survives crashes and messages that are lost, delayed, repeated or reordered, but it relies on every server to follow the rules. Servers that lie (Byzantine faults) need other algorithms."
        ),
    ),
    question(
        "debug",
        "late-message",
        "Figure 2",
        label!("How can I check my own Raft?"),
        label!(
            "Record the messages of your servers and drop the file on this page. It shows the first step that breaks Figure 2. The folder raftglass/hook does this for the lab of MIT 6.5840, and docs/tutorials/debug-your-raft.md has the commands."
        ),
    ),
    question(
        "legend",
        "one-entry",
        "Figure 2",
        label!("What do the arcs and boxes mean?"),
        label!(
            "The arc around a server is its election timer. A box is an entry of a log. Its outline is dashed while the entry is only in memory, and solid once it is on disk. The box stays pale until the server knows that the entry is committed."
        ),
    ),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::lessons::Lesson;

    #[test]
    fn every_answer_links_to_a_lesson() {
        for question in QUESTIONS {
            assert!(Lesson::named(question.lesson).is_some(), "{}", question.lesson);
        }
    }
}
