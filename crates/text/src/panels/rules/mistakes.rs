//! The consequence of each incorrect variant of a rule, and the lesson about it.

use super::Label;

/// The explanation of an incorrect variant of a rule.
#[derive(Clone, Copy, Debug)]
pub struct Mistake {
    /// The script setting that selects the variant.
    setting: &'static str,
    /// The name of the lesson that teaches the rule.
    pub lesson: &'static str,
    /// The failure that the variant allows.
    pub reason: Label,
}

impl Mistake {
    /// Returns the explanation of the variant that a setting such as `up-to-date=length-only` selects.
    pub fn of(setting: &str) -> Option<&'static Mistake> {
        MISTAKES.iter().find(|mistake| mistake.setting == setting)
    }
}

static MISTAKES: [Mistake; 15] = [
    Mistake {
        setting: "adopt-higher-term=off",
        lesson: "first-election",
        reason: label!(
            "A voter that stays in its old term replies with that term, and such a vote does not count in a newer one. So elections can keep failing."
        ),
    },
    Mistake {
        setting: "ignore-old-replies=off",
        lesson: "old-reply",
        reason: label!(
            "A delayed vote from an earlier election counts, so a term can get two leaders. An old acknowledgement can commit an entry that no majority has."
        ),
    },
    Mistake {
        setting: "randomize-timeout=off",
        lesson: "split-vote",
        reason: label!(
            "Timers that start together also run out together. Each server then votes for itself, and the vote can be split again and again."
        ),
    },
    Mistake {
        setting: "rearm-only-as-stated=off",
        lesson: "heartbeat",
        reason: label!(
            "Messages from an outdated leader, or from a candidate that cannot win, reset the timers too. So the servers that could win may never start an election."
        ),
    },
    Mistake {
        setting: "persist-vote=off",
        lesson: "forgotten-vote",
        reason: label!(
            "A server that crashes before it saves forgets its vote, and can vote again in the same term. That term can then have two leaders."
        ),
    },
    Mistake {
        setting: "persist-entries=off",
        lesson: "saved-too-late",
        reason: label!(
            "The leader counts a copy that is only in memory. If that server crashes before it saves, a committed entry can be lost."
        ),
    },
    Mistake {
        setting: "up-to-date=length-only",
        lesson: "election-restriction",
        reason: label!(
            "A long log from an old term can lack an entry that a later term has committed. Its server can still win, and overwrite that entry."
        ),
    },
    Mistake {
        setting: "up-to-date=unchecked",
        lesson: "election-restriction",
        reason: label!("A candidate that lacks a committed entry can win, and overwrite that entry."),
    },
    Mistake {
        setting: "check-prev-log=except-heartbeats",
        lesson: "heartbeat",
        reason: label!(
            "Accepting a heartbeat promises that the logs match up to prevLogIndex. Without the check, the leader can count a follower for entries that it does not have."
        ),
    },
    Mistake {
        setting: "check-prev-log=never",
        lesson: "follower-returns",
        reason: label!(
            "New entries can follow a missing or different entry. The logs then differ, and servers can apply different commands at one index."
        ),
    },
    Mistake {
        setting: "reply-false-at-once=off",
        lesson: "follower-returns",
        reason: label!(
            "The failed check shows that the logs do not match. A follower that continues can append entries in the wrong place, or commit entries that the leader does not have."
        ),
    },
    Mistake {
        setting: "truncate-only-on-conflict=off",
        lesson: "late-message",
        reason: label!(
            "A delayed AppendEntries then deletes newer entries that the follower has acknowledged. The leader may already have committed them."
        ),
    },
    Mistake {
        setting: "commit-to-last-new-entry=off",
        lesson: "commit-index",
        reason: label!(
            "After the last entry that was checked, the follower's log may hold entries that the leader does not have. The follower can commit and apply those."
        ),
    },
    Mistake {
        setting: "match-index-from-sent=off",
        lesson: "heartbeat",
        reason: label!(
            "nextIndex may have moved on since the request was sent. The leader then counts entries that the follower may not have, and can commit them without a majority."
        ),
    },
    Mistake {
        setting: "commit-only-current-term=off",
        lesson: "figure-8",
        reason: label!(
            "An entry from an earlier term can be on a majority and still be overwritten. A server whose last entry has a later term can win without it."
        ),
    },
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::lessons::Lesson;
    use crate::panels::rules::RULES;

    #[test]
    fn every_wrong_line_has_a_short_reason_and_a_lesson() {
        for rule in RULES {
            for wrong in rule.wrong {
                let setting = format!("{}={}", rule.setting, wrong.value);
                let mistake = Mistake::of(&setting).expect(&setting);
                assert!(matches!(mistake.reason.matches('.').count(), 1 | 2), "{setting}");
                assert!(Lesson::named(mistake.lesson).is_some(), "{setting}");
            }
        }
    }
}
