//! Simplified Chinese: the translation of each sentence, in files that are named like the English ones.
//!
//! The words are those of the Chinese translations of the paper and of textbooks: 领导者 for leader, 跟随者 for follower,
//! 候选人 for candidate, 任期 for term. What the paper names stays as it is: messages and fields of Figure 2, servers,
//! commands. Between Chinese and Latin letters or digits stands a space.

super::catalogue::catalogue! {
    Chinese:
    actions answers challenges cli clients debugging decisions diagram disks embedding entries errors events exams finding first_minute happenings inspector keys lab labels legend lessons marking messages misconceptions network
    palette palette_synonyms panels picture practice practising problems promises questions reasons rules scripts servers share solving spoken study timeline traces violations why write_raft wrong_answers;
    // Names, and what is built of names alone.
    same:
    "Raftglass"
    "set x 5"
    "iframe"
    "<raft-glass>"
    "—"
    "‹"
    "›"
    "T{term}"
    "RequestVote"
    "AppendEntries"
    "currentTerm"
    "votedFor"
    "commitIndex"
    "lastApplied"
    "nextIndex"
    "matchIndex"
}
