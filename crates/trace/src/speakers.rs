//! Who speaks in a line that a program prints, and when: there are as many forms as programs.

use super::clock::Clock;
use super::clock::{clock, digits, time_of_logger};
use super::columns::MOST_SERVERS;
use super::columns::{self, Columns};
use super::json::Json;
use raftglass_raft::ServerId;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// So many characters at the beginning of a line tell who speaks.
const LOOKED_AT: usize = 200;
/// What programs call a server, before its number.
const SERVERS: [&str; 22] = [
    "server",
    "svr",
    "srv",
    "node",
    "nodeid",
    "peer",
    "machine",
    "raft",
    "replica",
    "member",
    "candidate",
    "leader",
    "follower",
    "me",
    "id",
    "rf",
    "s",
    "n",
    "r",
    "节点",
    "服务器",
    "机器",
];
/// What a line counts that begins with a number and names no server.
const COUNTED: [&str; 8] = ["of", "ms", "servers", "peers", "nodes", "entries", "rpcs", "seconds"];

/// The time with which a line begins, in microseconds, and the line without it.
pub(super) fn time(line: &str) -> (Option<u64>, Cow<'_, str>) {
    let line = line.trim_start();
    if let Some(time) =
        line.starts_with("{\"").then(|| Json::read(line)).flatten().and_then(|(line, _)| logged(&line))
    {
        return (Some(time), line.into());
    }
    // Docker Compose writes the name of the container first.
    let container = line.split_once(" | ").filter(|(name, _)| !name.trim_end().contains(' '));
    let mut rest = container.map_or(line, |(_, rest)| rest.trim_start());
    // A date may stand before the time, or words of the program, which may name the server.
    for _ in 0..3 {
        let word = rest.split([' ', '\t']).next().unwrap_or_default();
        let after = rest.get(word.len()..).unwrap_or_default();
        if let Some(time) = digits(word).or_else(|| clock(word)) {
            let before = line.get(..line.len() - rest.len()).unwrap_or_default();
            let says = before.contains(|letter: char| letter.is_ascii_alphabetic());
            let said = if says { format!("{}{after}", before.trim_end()).into() } else { after.into() };
            return (Some(time), said);
        }
        rest = after.trim_start();
    }
    (None, line.into())
}

fn logged(line: &Json<'_>) -> Option<u64> {
    Clock::default().read(time_of_logger(line)?)
}

/// How a program names its servers, as all of its lines show.
#[derive(Default)]
pub(super) struct Speakers {
    /// The numbers that follow each word, and those with which lines begin, as after no word.
    numbers: BTreeMap<&'static str, BTreeSet<u64>>,
    /// How many lines begin with a number.
    begin: usize,
    /// In how many of them the first word after it names a server: then the number is a term, say.
    name_another: usize,
    columns: Columns,
}

/// A number in a line that may be a server's.
struct Mention {
    /// The word before it; empty for a number with which the line begins.
    word: &'static str,
    number: u64,
    /// No other word stands before this one.
    is_first: bool,
    /// It is a field that says what a server is for the one that speaks: `candidate=2`.
    is_role: bool,
}

impl Speakers {
    /// Takes one more line into account.
    pub(super) fn learn(&mut self, text: &str) {
        let mentions = mentions(text);
        if mentions.first().is_some_and(|first| first.word.is_empty()) {
            self.begin += 1;
            self.name_another += usize::from(mentions.get(1).is_some_and(|next| next.is_first));
        }
        self.columns.learn(after_source(text));
        for Mention { word, number, .. } in mentions {
            let numbers = self.numbers.entry(word).or_default();
            if numbers.len() <= MOST_SERVERS {
                numbers.insert(number);
            }
        }
    }

    /// The server that speaks in a line, which is the first that is named.
    pub(super) fn speaker(&self, text: &str) -> Option<ServerId> {
        let names_servers = |mention: &&Mention| {
            let numbers = self.numbers.get(mention.word);
            let is_server = !mention.word.is_empty() || self.name_another * 2 <= self.begin;
            is_server && numbers.is_none_or(|numbers| numbers.len() <= MOST_SERVERS)
        };
        let first = || {
            let mentions = mentions(text);
            let of_itself = mentions.iter().filter(|mention| !mention.is_role).find(names_servers);
            of_itself.or_else(|| mentions.iter().find(names_servers)).map(|mention| mention.number)
        };
        let first = self.columns.server(after_source(text)).or_else(first)?;
        ServerId::new(u8::try_from(first).ok()?.checked_add(1)?)
    }
}

/// Whether a line begins as those of many programs do and of no script: with a number in brackets or before a colon.
pub(super) fn is_marked(text: &str) -> bool {
    let text = after_source(text).trim_start();
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    columns::numbers(text).iter().any(Option::is_some)
        || text.split_once(": ").is_some_and(|(number, _)| is_number(number))
}

/// Whether a line begins with what may be a server's number, and whether it names one.
pub(super) fn names_server(text: &str) -> (bool, bool) {
    let mentions = mentions(text);
    let begins = mentions.first().is_some_and(|first| first.word.is_empty());
    (begins, mentions.iter().any(|mention| !mention.word.is_empty()))
}

/// All numbers in a line that may be servers, in order.
fn mentions(text: &str) -> Vec<Mention> {
    let text = after_source(text);
    let text = text.char_indices().nth(LOOKED_AT).and_then(|(end, _)| text.get(..end)).unwrap_or(text);
    let mut mentions = Vec::new();
    let first = after_tags(text).trim_start_matches(|letter: char| " \t[({<#".contains(letter));
    if let Some((number, after)) = number(first) {
        let next =
            after.trim_start().split(|letter: char| !letter.is_alphanumeric()).next().unwrap_or_default();
        if !COUNTED.contains(&next.to_ascii_lowercase().as_str()) {
            mentions.push(Mention { word: "", number, is_first: true, is_role: false });
        }
    }
    let (mut rest, mut is_first) = (text, true);
    while let Some(at) = rest.find(char::is_alphabetic) {
        rest = rest.get(at..).unwrap_or_default();
        // Chinese is written without spaces, also before a word in Latin letters.
        let is_latin = rest.starts_with(|letter: char| letter.is_ascii());
        let ends = |letter: char| !letter.is_alphabetic() || letter.is_ascii() != is_latin;
        let length = rest.find(ends).unwrap_or(rest.len());
        let (word, after) = rest.split_at(length);
        rest = after;
        // `S1` and `s[1]`, but no plural and no seconds.
        let signs = if word.len() > 1 { " :：=#-_[({\"" } else { "#-_[(" };
        let apart = after.trim_start_matches(|letter: char| signs.contains(letter));
        let is_near = after.len() - apart.len() <= 3;
        let lower = word.to_lowercase();
        // `RaftServer` is one, too.
        let is_called = |server: &&&str| {
            let may_end = !is_latin || ["server", "node", "peer", "replica"].contains(*server);
            lower == ***server || may_end && lower.ends_with(**server)
        };
        let server = SERVERS.iter().find(is_called);
        if let Some(((number, _), word)) = number(apart).filter(|_| is_near).zip(server) {
            let is_role = after.starts_with('=') && ["candidate", "leader", "follower"].contains(word);
            mentions.push(Mention { word, number, is_first, is_role });
        }
        is_first = false;
    }
    mentions
}

/// Without the file and the line with which Go's logger begins.
fn after_source(text: &str) -> &str {
    let source = text.trim_start().split(' ').next().filter(|word| word.contains(".go:"));
    source.and_then(|source| text.trim_start().get(source.len()..)).unwrap_or(text)
}

/// Without words in brackets, such as `[INFO]`.
fn after_tags(text: &str) -> &str {
    let mut text = text.trim_start();
    while let Some((tag, after)) = text.strip_prefix('[').and_then(|rest| rest.split_once(']'))
        && !tag.contains(|letter: char| letter.is_ascii_digit())
    {
        text = after.trim_start();
    }
    text
}

/// A whole number with which a text begins, and what comes after it.
fn number(text: &str) -> Option<(u64, &str)> {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let after = text.get(digits..)?;
    let mut next = after.chars();
    let ends = match next.next() {
        Some('.' | ':' | '/' | ',') => next.next().is_none_or(|letter| !letter.is_ascii_digit()),
        Some(letter) => !letter.is_ascii_alphanumeric() && letter != '%',
        None => true,
    };
    Some((text.get(..digits)?.parse().ok().filter(|_| ends)?, after))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clock::date_and_time;

    /// Who speaks in the lines of a file.
    fn speakers(lines: &[&str]) -> Vec<Option<u8>> {
        let mut speakers = Speakers::default();
        lines.iter().for_each(|line| speakers.learn(line));
        lines.iter().map(|line| speakers.speaker(line).map(|server| server.number() - 1)).collect()
    }

    #[test]
    fn the_first_server_that_is_named_speaks() {
        for (lines, expected) in [
            (
                &[
                    "Server0 becomes leader",
                    "Node 0 votes",
                    "[raft-0] term 3",
                    "Machine 0: lock",
                    "peer 0 votes for 1",
                    "commit index: 24 for node 0",
                    "[S0] -> S1",
                    "[S0][term-3][Follower] starts",
                    "S0(0) lock",
                    "s[0] applies 12",
                    " S#0 votes",
                    "T3 S0 -> S1: vote",
                    "{Server 0, Leader, Term 1} x",
                    "node[0->Leader->3] sends to 2",
                    "[sending to 1 of them][Leader 0][Term 3]",
                    "raft.go:771: 0: Start: 101",
                    "0 <- 2: receive",
                    "[0] became leader",
                    "[0 3] to leader",
                    "[INFO] 0 becomes leader",
                    "rf={me=0, x}",
                    "Candidate: 0 asks server 1",
                    "服务器 0 成为领导者",
                    "给节点0投票",
                    "[T1][0] becomes leader",
                    "[Follower][0] (1) votes",
                    "raft.roles.FollowerRole - RaftServer{0-partition-1} - Received VoteRequest{candidate=2}",
                    "level=info msg=\"granted vote\" candidate=1 id=0 term=2",
                ][..],
                Some(0),
            ),
            (
                &[
                    "term 3",
                    "  ... Passed --   4.0  3   32    9170    0",
                    "3 servers are up",
                    "took 12 ms",
                    "--- FAIL: TestX (5.00s)",
                ],
                None,
            ),
        ] {
            for line in lines {
                assert_eq!(speakers(&[line]), [expected], "{line}");
            }
        }
    }

    #[test]
    fn a_term_before_the_server_is_no_server() {
        let lines = ["[1] S0 starts", "[1] S2 votes for 0", "[2] S1 starts", "[2] S0 has heard of server 1"];
        assert_eq!(speakers(&lines), [Some(0), Some(2), Some(1), Some(0)]);
        // Here the first number names who speaks about another one.
        let lines = ["[0] server 1 votes for me", "[0] leads", "[1] follows 0", "[2] follows 0"];
        assert_eq!(speakers(&lines), [Some(0), Some(0), Some(1), Some(2)]);
    }

    #[test]
    fn bare_numbers_are_told_apart_by_what_they_do() {
        // Term and server, then server and term.
        let lines = [
            "[1][0] asks 1",
            "[1][1] votes",
            "[1][0] leads",
            "[2][2] asks server 1",
            "[2][1] votes",
            "[2][0] votes",
        ];
        assert_eq!(speakers(&lines), [0, 1, 0, 2, 1, 0].map(Some));
        let lines =
            ["[0][1] asks 1", "[1, 1] votes", "(0 1) leads", "[2][2] asks 1", "[1][2] votes", "[0][2] votes"];
        assert_eq!(speakers(&lines), [0, 1, 0, 2, 1, 0].map(Some));
    }

    #[test]
    fn what_counts_far_names_no_servers() {
        let lines: Vec<String> = (0..40).map(|term| format!("id {term} at node {}", term % 3)).collect();
        let lines: Vec<&str> = lines.iter().map(String::as_str).collect();
        assert_eq!(speakers(&lines)[38..], [Some(2), Some(0)]);
    }

    #[test]
    fn times_have_many_forms() {
        let at = ((14 * 60 + 47) * 60) * 1_000_000;
        for (line, time_of, after) in [
            ("2023/06/05 14:47:00 1 becomes leader", Some(at), " 1 becomes leader"),
            ("2023/06/05 14:47:00.250000 x", Some(at + 250_000), " x"),
            ("2023-06-05T14:47:00.5Z x", Some(at + 500_000), " x"),
            ("Raft14:47:00.5 raft.go:771: 1: x", Some(at + 500_000), " raft.go:771: 1: x"),
            ("14:47:00.000250 raft-id: 1", Some(at + 250), " raft-id: 1"),
            ("00000173 RAFT", Some(17_300), " RAFT"),
            ("0000017300 ELEC N1", Some(17_300), " ELEC N1"),
            ("1767348660123 S1", Some(1_767_348_660_123_000), " S1"),
            ("R1 ELECT 14:47:00.5 raft.go:114: -> R-0", Some(at + 500_000), "R1 ELECT raft.go:114: -> R-0"),
            ("node1-1  | 14:47:00.5 x", Some(at + 500_000), "node1-1  | x"),
            ("Test (3A): x", None, "Test (3A): x"),
            (
                r#"{"ts":1797589067.5,"msg":"server 1"}"#,
                Some(1_797_589_067_500_000),
                r#"{"ts":1797589067.5,"msg":"server 1"}"#,
            ),
        ] {
            assert_eq!(time(line), (time_of, after.into()), "{line}");
        }
        for (text, seconds) in [
            ("2026-12-18T10:17:47Z", Some(1_797_589_067)),
            ("2024-02-29 00:00:01.5+01:00", Some(1_709_164_801)),
            ("1969-12-31T00:00:00Z", None),
            ("server-0-2", None),
        ] {
            assert_eq!(date_and_time(text).map(|time| time / 1_000_000), seconds, "{text}");
        }
    }
}
