//! The rules of the paper, each with its common incorrect variants.

use super::Label;

/// A rule of the paper with its common incorrect variants.
#[derive(Clone, Copy, Debug)]
pub struct Rule {
    /// The name of the rule's setting in a script.
    pub setting: &'static str,
    /// The value of the rule's script setting that turns the rule off.
    pub off: &'static str,
    pub topic: Label,
    pub sentence: Label,
    /// The incorrect variants. The last one turns the rule off.
    pub wrong: &'static [WrongLine],
    /// The section of the paper that states the rule; `None` for Figure 2.
    section: Option<&'static str>,
}

/// A common incorrect variant of a rule.
#[derive(Clone, Copy, Debug)]
pub struct WrongLine {
    /// The value of the rule's script setting that selects this variant.
    pub value: &'static str,
    pub sentence: Label,
}

impl Rule {
    pub fn section(&self) -> &'static str {
        self.section.unwrap_or_else(|| t!("Figure 2"))
    }

    /// Returns the text of a choice: 0 is the paper's rule, and the incorrect variants follow.
    pub fn line(&self, choice: usize) -> Label {
        let wrong = choice.checked_sub(1).and_then(|wrong| self.wrong.get(wrong));
        wrong.map_or(self.sentence, |wrong| wrong.sentence)
    }
}

const fn rule(
    setting: &'static str,
    section: Option<&'static str>,
    topic: Label,
    sentence: Label,
    wrong: &'static [WrongLine],
) -> Rule {
    Rule { setting, off: wrong[wrong.len() - 1].value, topic, sentence, wrong, section }
}

/// All rules that can be changed, in the order of the paper.
pub const RULES: [Rule; 13] = [
    rule(
        "adopt-higher-term",
        Some("§5.1"),
        label!("Higher terms"),
        label!("A server that sees a higher term adopts it and becomes a follower."),
        &[WrongLine {
            value: "off",
            sentence: label!("A server keeps its own term until it starts an election."),
        }],
    ),
    rule(
        "ignore-old-replies",
        Some("§5.1"),
        label!("Old replies"),
        label!("A reply from an earlier term is ignored, just as such a request is rejected."),
        &[WrongLine { value: "off", sentence: label!("Each reply counts, whatever its term.") }],
    ),
    rule(
        "randomize-timeout",
        Some("§5.2"),
        label!("Election timeouts"),
        label!("Election timeouts are random, so that split votes are rare."),
        &[WrongLine { value: "off", sentence: label!("All servers have the same election timeout.") }],
    ),
    rule(
        "rearm-only-as-stated",
        None,
        label!("Election timer"),
        label!(
            "A server resets its election timer only when it hears from the current leader, grants a vote or starts an election."
        ),
        &[WrongLine {
            value: "off",
            sentence: label!("A server resets its election timer with each message that it receives."),
        }],
    ),
    rule(
        "persist-vote",
        None,
        label!("Term and vote"),
        label!("A server saves its term and vote before it replies."),
        &[WrongLine {
            value: "off",
            sentence: label!("A server replies at once, and saves its term and vote afterwards."),
        }],
    ),
    rule(
        "persist-entries",
        None,
        label!("New entries"),
        label!("A server saves entries before it acknowledges them."),
        &[WrongLine {
            value: "off",
            sentence: label!("A server acknowledges entries at once, and saves them afterwards."),
        }],
    ),
    rule(
        "up-to-date",
        Some("§5.4.1"),
        label!("Votes"),
        label!("A server votes only for a candidate whose log is at least as up-to-date as its own."),
        &[
            WrongLine {
                value: "length-only",
                sentence: label!(
                    "A server votes only for a candidate whose log is at least as long as its own."
                ),
            },
            WrongLine {
                value: "unchecked",
                sentence: label!("A server votes for the first candidate that asks in a term."),
            },
        ],
    ),
    rule(
        "check-prev-log",
        Some("§5.3"),
        label!("Consistency check"),
        label!("A follower takes entries only if its log has the entry just before them."),
        &[
            WrongLine {
                value: "except-heartbeats",
                sentence: label!(
                    "A follower takes entries only if its log has the entry just before them. It accepts each heartbeat."
                ),
            },
            WrongLine {
                value: "never",
                sentence: label!("A follower takes all entries that the leader sends."),
            },
        ],
    ),
    rule(
        "reply-false-at-once",
        None,
        label!("Refused AppendEntries"),
        label!("A follower that refuses an AppendEntries does not change its log or commitIndex."),
        &[WrongLine {
            value: "off",
            sentence: label!(
                "A follower that refuses an AppendEntries still performs the steps after the check."
            ),
        }],
    ),
    rule(
        "truncate-only-on-conflict",
        None,
        label!("Conflicting entries"),
        label!("A follower deletes entries only if they conflict with its leader's."),
        &[WrongLine {
            value: "off",
            sentence: label!("A follower deletes all entries after prevLogIndex, and appends the new ones."),
        }],
    ),
    rule(
        "commit-to-last-new-entry",
        None,
        label!("A follower's commitIndex"),
        label!("A follower commits no further than the last entry that it was just sent."),
        &[WrongLine {
            value: "off",
            sentence: label!(
                "A follower commits up to leaderCommit, or to the end of its log if that comes first."
            ),
        }],
    ),
    rule(
        "match-index-from-sent",
        Some("§5.3"),
        label!("matchIndex"),
        label!("A leader counts a follower only for entries that it has acknowledged."),
        &[WrongLine {
            value: "off",
            sentence: label!("After each successful reply, a leader sets matchIndex to nextIndex − 1."),
        }],
    ),
    rule(
        "commit-only-current-term",
        Some("§5.4.2"),
        label!("A leader's commitIndex"),
        label!("A leader commits by counting replicas only if the entry is from its own term."),
        &[WrongLine {
            value: "off",
            sentence: label!("A leader commits each entry that is stored on a majority."),
        }],
    ),
];
