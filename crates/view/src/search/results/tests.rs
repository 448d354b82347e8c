//! Tests that the questions students ask most often find the right answer first.

use super::*;
use raftglass_text::learn::challenges::CHALLENGES;
use raftglass_text::learn::lessons::LESSONS;
use raftglass_text::search::{palette, synonyms};
use raftglass_text::{self as text, Language};
use std::fs;

fn questions(language: Language) -> String {
    let path = format!("../../www/questions/{}.txt", language.tag());
    fs::read_to_string(&path).expect(&path)
}

/// Returns the answers, and the commands, challenges and lessons that compete with them.
fn names() -> Vec<CommandName> {
    let command =
        |name: text::Label, synonyms| CommandName { synonyms, ..CommandName::new(name.to_string()) };
    let commands = [
        command(palette::SETTINGS, synonyms::SETTINGS.as_str()),
        command(text::NEW_RUN, synonyms::NEW_RUN.as_str()),
        command(text::SHARE, synonyms::SHARE.as_str()),
        command(text::PANEL_LOGS, synonyms::LOGS.as_str()),
    ];
    let challenges = CHALLENGES.iter().map(|card| command(card.title, ""));
    commands
        .into_iter()
        .chain(challenges)
        .chain(LESSONS.iter().map(CommandName::from))
        .chain(QUESTIONS.iter().map(CommandName::from))
        .collect()
}

/// Returns an index with the questions that the page downloads in the current language.
fn index() -> Index {
    let mut index = Index::new(&names());
    index.add_questions(&questions(Language::English));
    if text::language() != Language::English {
        index.add_questions(&questions(text::language()));
    }
    index
}

fn top_hit(index: &Index, query: &str) -> String {
    let found = index.find(query);
    let number = found.by_prefix.into_iter().chain(found.by_name).chain(found.similar).next();
    number.map(|number| names().swap_remove(number).name).unwrap_or_default()
}

fn assert_top_hits(cases: &[(&str, &[&str])]) {
    let index = index();
    let mut wrong = Vec::new();
    for (answer, questions) in cases {
        for question in *questions {
            let found = top_hit(&index, question);
            if !found.contains(answer) {
                wrong.push(format!("“{question}” leads to “{found}”, not to “{answer}”"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn finds_answer_despite_stop_words_endings_and_order() {
    assert_top_hits(&[
        ("What is Raft?", &["what is raft", "raft vs paxos", "consensus algorithm"]),
        (
            "difference between leader, candidate and follower",
            &[
                "difference between leader, candidate and follower",
                "difference leader candidate follower",
                "roles of servers",
            ],
        ),
        ("What is a term?", &["what is a term", "why do we need terms", "terms"]),
        (
            "win an election",
            &["how is a leader elected", "leader election", "how does a server become leader"],
        ),
        ("up-to-date", &["which log is more up to date", "what does up-to-date mean"]),
        ("split vote", &["split vote", "what happens if votes are split"]),
        ("timeouts random", &["why random timeouts", "why are election timeouts randomized"]),
        ("election timeout be", &["how long should an election timeout be", "timeout in ms"]),
        ("two leaders", &["split brain", "can two leaders exist", "two leaders at the same time"]),
        (
            "network partition",
            &["network partition", "what happens when the network is partitioned", "cap theorem"],
        ),
        ("heartbeat?", &["heartbeat", "why does the leader send heartbeats"]),
        ("Which messages", &["which rpcs are there", "appendentries"]),
        ("leader crashes?", &["what happens if the leader dies", "leader crash", "leader failure"]),
        ("log replication work", &["log replication", "how are logs replicated"]),
        (
            "When is an entry committed",
            &["when is an entry committed", "when does the leader commit an entry"],
        ),
        ("committed entry be lost", &["can committed entries be lost", "can data be lost"]),
        ("committed and applied", &["committed vs applied", "difference between commit and apply"]),
        (
            "odd number",
            &[
                "why an odd number of servers",
                "why odd number of servers",
                "odd",
                "servers odd or even",
                "why not 4 servers",
            ],
        ),
        ("How many crashes", &["how many servers can fail", "how many failures are tolerated"]),
        ("quorum", &["quorum", "what is a majority"]),
        ("Log Matching", &["log matching property", "prevLogIndex"]),
        ("repair a follower", &["inconsistent logs", "follower misses entries"]),
        ("message is lost", &["lost messages", "what if a packet is lost"]),
        (
            "uncommitted entries",
            &[
                "what happens to uncommitted entries",
                "uncommitted entry",
                "what if leader crashes before commit",
                "entries that are not committed",
            ],
        ),
        (
            "older term by counting copies",
            &["commit entries from previous terms", "why not commit old terms"],
        ),
        ("no-op", &["no-op", "noop"]),
        ("commitIndex", &["commitIndex and lastApplied", "nextIndex vs matchIndex"]),
        ("remember after a crash", &["what must be persisted", "persistent state"]),
        ("find the leader", &["how does the client find the leader", "redirect client"]),
        ("gets no reply", &["command executed twice", "exactly once", "client retries"]),
        (
            "answer reads",
            &["can a follower answer reads", "read from a follower", "can followers serve reads"],
        ),
        ("stale read", &["stale reads", "linearizability"]),
        ("pre-vote", &["pre-vote", "prevote"]),
        ("snapshots", &["log compaction", "membership change", "snapshot"]),
        ("malicious", &["byzantine faults", "malicious server"]),
        ("own Raft", &["debug", "my own raft", "trace", "6.5840", "debug my raft", "6.824 lab"]),
    ]);
}

#[test]
fn finds_answer_to_a_question_in_other_words() {
    assert_top_hits(&[
        ("quorum", &["is a majority counted among live servers or all servers"]),
        ("message is lost", &["what if AppendEntries arrive out of order", "what if an RPC is delayed"]),
        ("How many crashes", &["what happens if more than half of the servers die"]),
        ("win an election", &["does a candidate wait for all votes or only a majority"]),
        ("What is a term?", &["when is currentTerm incremented"]),
        ("higher or lower term", &["when does a master step down"]),
        ("grant its vote", &["why does a server refuse to vote", "when is votedFor reset", "votedFor"]),
        ("Log Matching", &["difference between lastLogIndex and prevLogIndex"]),
        ("snapshots", &["how does a new node join the cluster"]),
        ("Can a committed entry be lost", &["can acknowledged writes be lost after failover"]),
    ]);
}

#[test]
fn finds_answers_about_extensions() {
    assert_top_hits(&[
        ("check-quorum", &["check quorum", "check-quorum", "CheckQuorum", "leader can send but not receive"]),
        ("What is a pre-vote?", &["pre-vote", "prevote"]),
        ("What is a quorum?", &["quorum"]),
        ("beyond Figure 2", &["beyond figure 2", "optimizations", "leader applies before saving"]),
    ]);
}

#[test]
fn finds_answer_despite_spelling() {
    assert_top_hits(&[
        ("commitIndex", &["next_index", "the match index"]),
        ("stale read", &["linearisable"]),
        ("heartbeat?", &["what is a hearbeat", "heart beats"]),
        ("malicious", &["byzantyne"]),
        ("election timeout be", &["a good electionTimeout"]),
    ]);
}

#[test]
fn finds_answer_to_chinese_question() {
    text::set_language(Language::Chinese.catalogue());
    assert_top_hits(&[
        ("奇数", &["为什么服务器是奇数个", "奇数", "为什么要奇数台服务器"]),
        ("两个领导者", &["脑裂", "会出现脑裂吗", "能有两个领导者吗"]),
        ("有什么区别", &["领导者 候选人 跟随者", "领导者和跟随者的区别"]),
        ("任期", &["任期是什么", "为什么需要任期"]),
        ("随机", &["选举超时为什么要随机", "随机超时"]),
        ("心跳", &["心跳", "心跳的作用"]),
        ("领导者崩溃", &["领导者崩溃了怎么办", "领导者宕机"]),
        ("日志复制", &["日志复制", "日志是怎么复制的"]),
        ("未提交的条目", &["未提交的条目会怎么样", "没有提交的条目"]),
        ("会丢失吗", &["已提交的条目会丢失吗", "会不会丢数据"]),
        ("读请求", &["跟随者可以处理读请求吗", "从跟随者读"]),
        ("法定人数", &["多数派是什么", "quorum"]),
        ("CheckQuorum", &["check quorum", "领导者能发送但不能接收"]),
        ("多少台服务器崩溃", &["能容忍几台服务器宕机", "容错"]),
        ("还记得什么", &["哪些状态需要持久化", "持久化"]),
        ("网络分区", &["网络分区", "网络分区时会怎样"]),
        ("选票瓜分", &["选票瓜分", "平票"]),
        ("快照", &["日志压缩", "成员变更"]),
        ("自己写的 Raft", &["调试", "怎么调试自己的raft", "6.5840"]),
    ]);
}

#[test]
fn finds_answers_about_the_lab() {
    assert_top_hits(&[
        ("reset its election timer", &["when exactly do i reset the election timer"]),
        ("candidate do with", &["candidate gets appendentries while waiting for votes what does it do"]),
        ("without a stable leader", &["my terms keep going up and no leader gets elected"]),
    ]);
}

#[test]
fn names_of_commands_and_lessons_precede_answers() {
    assert_top_hits(&[
        ("New run", &["reset"]),
        ("Share", &["save", "how do i share"]),
        ("Lesson: Figure 8", &["figure 8"]),
    ]);
}

#[test]
fn each_language_has_questions_for_each_answer() {
    for language in Language::ALL {
        let file = questions(language);
        let names: Vec<&str> = sections(&file).map(|(name, _)| name).collect();
        assert_eq!(names, QUESTIONS.iter().map(|question| question.name).collect::<Vec<_>>());
        for (name, lines) in sections(&file) {
            assert!(lines.trim().lines().count() >= 4, "{name}");
        }
    }
}

#[test]
fn finds_answer_by_its_own_words_without_questions() {
    assert_eq!(top_hit(&Index::new(&names()), "split brain"), "Can there be two leaders?");
}

#[test]
fn partial_match_is_weak() {
    let index = index();
    for (query, is_weak) in [("what is a vector clock", true), ("do clocks have to be synchronized", false)] {
        let found = index.find(query);
        assert_eq!((found.similar.is_empty(), found.is_weak), (false, is_weak), "{query}");
    }
}

#[test]
fn unrelated_query_finds_nothing() {
    let index = index();
    for query in
        ["bananas", "what is the weather in paris", "who hacked my grandma's kitchen radio", "?", "香蕉"]
    {
        assert_eq!(top_hit(&index, query), "", "{query}");
    }
}
