//! The reference beside the editor of *Write Raft*: Figure 2 of the paper, and the lab's protocol. Backticks
//! enclose code.

use crate::Label;

/// A part of the reference.
pub struct Section {
    pub title: Label,
    /// The sections of the paper that explain it; may be empty.
    pub paper: &'static str,
    pub intro: Option<Label>,
    /// Names in the program, each with its meaning.
    pub fields: &'static [(&'static str, Label)],
    /// Numbered rules.
    pub steps: &'static [Label],
}

/// The state, RPCs and rules of Raft.
pub static FIGURE_2: [Section; 7] = [
    Section {
        title: label!("State on disk"),
        paper: "§5.1",
        intro: Some(label!(
            "`save` these in the answer that changes them, and read them from `event.disk` at the start."
        )),
        fields: &[
            ("currentTerm", label!("The latest term that the server has seen. 0 at first.")),
            ("votedFor", label!("The candidate that got its vote in this term, or `null`.")),
            (
                "log",
                label!(
                    "The entries, each with a `term` and a `command`. The first index is 1. An empty log ends at index 0 in term 0."
                ),
            ),
        ],
        steps: &[],
    },
    Section {
        title: label!("State in memory"),
        paper: "§5.3",
        intro: Some(label!("A server starts as a follower, also after a crash.")),
        fields: &[
            ("commitIndex", label!("The highest index known to be committed. 0 at first.")),
            ("lastApplied", label!("The highest index that was applied. 0 at first.")),
            (
                "nextIndex",
                label!(
                    "On a leader, for each peer: the next index to send. After an election, the last index + 1."
                ),
            ),
            (
                "matchIndex",
                label!(
                    "On a leader, for each peer: the highest index known to be stored there. After an election, 0."
                ),
            ),
        ],
        steps: &[],
    },
    Section {
        title: label!("All servers"),
        paper: "§5.1",
        intro: None,
        fields: &[],
        steps: &[
            label!(
                "If a request or reply has a `term` above `currentTerm`, first adopt that term, clear `votedFor`, and become a follower."
            ),
            label!("Ignore a reply to a request of an earlier term."),
            label!("While `lastApplied` is below `commitIndex`, increase it and apply that entry."),
        ],
    },
    Section {
        title: label!("The RPC RequestVote"),
        paper: "§5.2, §5.4.1",
        intro: Some(label!("The reply has the receiver's `term`, and `voteGranted`.")),
        fields: &[
            ("term", label!("The candidate's term.")),
            ("candidateId", label!("The candidate's ID.")),
            ("lastLogIndex", label!("The index of the candidate's last entry.")),
            ("lastLogTerm", label!("The term of that entry.")),
        ],
        steps: &[
            label!("Refuse if `term` is below `currentTerm`."),
            label!("Refuse if `votedFor` is another server."),
            label!(
                "Refuse if your log is more up-to-date: its last term is higher, or it has the same last term and is longer."
            ),
            label!("Otherwise grant the vote, set `votedFor`, and restart the election timer."),
        ],
    },
    Section {
        title: label!("The RPC AppendEntries"),
        paper: "§5.3",
        intro: Some(label!("The reply has the receiver's `term`, and `success`.")),
        fields: &[
            ("term", label!("The leader's term.")),
            ("leaderId", label!("The leader's ID.")),
            ("prevLogIndex", label!("The index just before the new entries.")),
            ("prevLogTerm", label!("The term of that entry.")),
            ("entries", label!("The entries to store. A heartbeat may have none.")),
            ("leaderCommit", label!("The leader's `commitIndex`.")),
        ],
        steps: &[
            label!("Refuse if `term` is below `currentTerm`."),
            label!("The sender leads this term: become a follower, and restart the election timer."),
            label!(
                "Refuse if your log has no entry at `prevLogIndex` with the term `prevLogTerm`. Index 0 always matches."
            ),
            label!(
                "If a new entry has the index of one of yours but another term, delete yours and all after it. Delete nothing otherwise."
            ),
            label!("Append the entries that you do not have yet."),
            label!(
                "Raise `commitIndex` to `Math.min(leaderCommit, prevLogIndex + entries.length)`, but never lower it. Reply with success."
            ),
        ],
    },
    Section {
        title: label!("Followers and candidates"),
        paper: "§5.2",
        intro: None,
        fields: &[],
        steps: &[
            label!(
                "When the election timer fires, become a candidate: increase `currentTerm`, vote for yourself, restart the timer with a new random time, and send RequestVote to all peers."
            ),
            label!(
                "A candidate with the votes of a majority, its own included, becomes the leader. Count each server once."
            ),
        ],
    },
    Section {
        title: label!("Leaders"),
        paper: "§5.3, §5.4.2",
        intro: None,
        fields: &[],
        steps: &[
            label!(
                "Send AppendEntries to each peer at once, and again at each heartbeat. It has the entries from that peer's `nextIndex` on."
            ),
            label!("Append a client's command to your log, with `currentTerm`."),
            label!(
                "On success, raise `matchIndex` to `prevLogIndex + entries.length` of that request. `nextIndex` is one more."
            ),
            label!(
                "On a refusal, lower `nextIndex` and send again. The later tests need more than one entry per step: let the follower reply where its conflicting term begins, or where its log ends."
            ),
            label!(
                "Raise `commitIndex` to the highest index that a majority stores, yourself included, but only if that entry is of `currentTerm`."
            ),
        ],
    },
];

/// The events and answers, as in `docs/reference/lab-protocol.md`.
pub static PROTOCOL: [Section; 3] = [
    Section {
        title: label!("Events that a server gets"),
        paper: "",
        intro: Some(label!(
            "Each event calls the method of its name. It has the `time` in milliseconds, and a new `random` number from 0 to 1. Use these instead of `Date` and `Math.random`."
        )),
        fields: &[
            (
                "start",
                label!(
                    "The server starts, also after a crash. `id` is its number, `peers` are the others, and `disk` has what it has saved: `{}` at first."
                ),
            ),
            ("timer", label!("The time that the server asked for is over.")),
            (
                "request",
                label!("The server `from` has sent the RPC named `rpc`, with `args`. Answer with a `reply`."),
            ),
            (
                "reply",
                label!(
                    "The server `from` has sent `reply` to your `rpc` with `args`. Replies may be late, in any order, or lost."
                ),
            ),
            (
                "command",
                label!(
                    "A client wants `command` in the log. Only a leader gets this. Answer with its `index`."
                ),
            ),
        ],
        steps: &[],
    },
    Section {
        title: label!("Answers that it returns"),
        paper: "",
        intro: Some(label!(
            "Each method returns an object with any of these fields. What you leave out stays as it is, so `{}` does nothing."
        )),
        fields: &[
            (
                "send",
                label!(
                    "Sends RPCs: `[{ to: 2, rpc: \"RequestVote\", args: { term: 1 } }]`. Name them and their fields as in Figure 2."
                ),
            ),
            ("reply", label!("Replies to a request: `{ term: 1, voteGranted: true }`.")),
            ("timer", label!("Sets the only timer to so many milliseconds. `null` stops it.")),
            ("term", label!("The current term. Answer with it whenever it changes.")),
            ("leader", label!("`true` when the server becomes the leader, `false` when it steps down.")),
            ("index", label!("Where the leader has put a command in its log.")),
            (
                "apply",
                label!(
                    "Applies committed entries, in order: `[{ index: 1, command: \"x\" }]`. After a crash, begin at 1 again."
                ),
            ),
            (
                "save",
                label!(
                    "Writes values to the disk before anything is sent: `{ currentTerm: 1, log: [] }`. Other names keep their values, and `null` removes one."
                ),
            ),
        ],
        steps: &[],
    },
    Section {
        title: label!("Your first election"),
        paper: "",
        intro: Some(label!(
            "The tests want a new leader within 5 seconds, at most ten heartbeats a second, and no no-op entries."
        )),
        fields: &[],
        steps: &[
            label!("`start`: set a `timer` with a random time. 250 to 500 ms suits the tests."),
            label!(
                "`timer`: increase the term, vote for yourself, and `send` a RequestVote to each peer. Set the timer again."
            ),
            label!("`request`: compare the terms and logs as Figure 2 says, and `reply`."),
            label!(
                "`reply`: count the votes. With a majority, answer `leader: true`, send each peer an AppendEntries, and set the timer to 100 ms. From then on, `timer` means the next heartbeat."
            ),
            label!("A leader that steps down sets an election timer again."),
        ],
    },
];
