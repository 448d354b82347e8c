//! Heuristics that extract the timestamp and the printing server from a line of free-form program output.

use super::server_id_column::{self, Columns, MAX_SERVERS};
use crate::file_formats::json::Json;
use crate::infer_rpcs::clock::{Clock, logger_time, parse_digit_timestamp, parse_time_of_day};
use raftglass_raft::ServerId;
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// Number of leading characters of a printed line that are searched for a server's number.
const MAX_SCAN_CHARS: usize = 200;
/// Words that commonly precede a server's number.
const SERVER_WORDS: [&str; 22] = [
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
/// Words that mark a leading number as a quantity instead of a server.
const QUANTITY_WORDS: [&str; 8] = ["of", "ms", "servers", "peers", "nodes", "entries", "rpcs", "seconds"];

/// Returns the timestamp at the start of a line, in microseconds, and the line without it. A JSON log line is
/// returned whole.
pub(crate) fn split_timestamp(line: &str) -> (Option<u64>, Cow<'_, str>) {
    let line = line.trim_start();
    if let Some(time) =
        line.starts_with("{\"").then(|| Json::read(line)).flatten().and_then(|(line, _)| json_log_time(&line))
    {
        return (Some(time), line.into());
    }
    // Docker Compose prefixes the container's name.
    let container = line.split_once(" | ").filter(|(name, _)| !name.trim_end().contains(' '));
    let mut rest = container.map_or(line, |(_, rest)| rest.trim_start());
    // The time may follow a date, or other words that may name the server.
    for _ in 0..3 {
        let word = rest.split([' ', '\t']).next().unwrap_or_default();
        let after = rest.get(word.len()..).unwrap_or_default();
        if let Some(time) = parse_digit_timestamp(word).or_else(|| parse_time_of_day(word)) {
            let before = line.get(..line.len() - rest.len()).unwrap_or_default();
            let has_words = before.contains(|character: char| character.is_ascii_alphabetic());
            let message =
                if has_words { format!("{}{after}", before.trim_end()).into() } else { after.into() };
            return (Some(time), message);
        }
        rest = after.trim_start();
    }
    (None, line.into())
}

fn json_log_time(line: &Json<'_>) -> Option<u64> {
    Clock::default().parse(logger_time(line)?)
}

/// Attributes printed lines to servers, using statistics over all lines of a file.
#[derive(Default)]
pub(crate) struct LineAttributor {
    /// Distinct numbers seen after each of the `SERVER_WORDS`, such as "node". The empty word holds the
    /// numbers that start a line.
    numbers: BTreeMap<&'static str, BTreeSet<u64>>,
    /// Number of lines that start with a number.
    leading_number_lines: usize,
    /// Number of those lines whose first word then names a server. If most do, the leading number is
    /// something else, such as a term.
    leading_number_then_server: usize,
    columns: Columns,
    /// The first number of each line that has any, and the number of lines that mention just one server, and several.
    first_numbers: BTreeSet<u64>,
    lines_with_one: usize,
    lines_with_several: usize,
}

/// A number in a line that may identify a server.
struct Mention {
    /// The word before the number, such as "node"; empty if the number starts the line.
    word: &'static str,
    number: u64,
    /// Whether no other word precedes this number and its `word` in the line.
    is_first: bool,
    /// Whether the number follows `candidate=`, `leader=` or `follower=`. Such a number probably names a
    /// server other than the one that printed the line, so it is used only as a last resort.
    is_role: bool,
}

impl LineAttributor {
    /// Adds a line to the statistics.
    pub(crate) fn observe(&mut self, text: &str) {
        let mentions = mentions(text);
        if mentions.first().is_some_and(|first| first.word.is_empty()) {
            self.leading_number_lines += 1;
            self.leading_number_then_server += usize::from(mentions.get(1).is_some_and(|next| next.is_first));
        }
        if let Some(first) = mentions.first() {
            self.first_numbers.insert(first.number);
            let has_several = mentions.iter().any(|other| other.number != first.number);
            *if has_several { &mut self.lines_with_several } else { &mut self.lines_with_one } += 1;
        }
        self.columns.observe(strip_source_location(text));
        for Mention { word, number, .. } in mentions {
            let numbers = self.numbers.entry(word).or_default();
            if numbers.len() <= MAX_SERVERS {
                numbers.insert(number);
            }
        }
    }

    /// Returns the server that printed a line, or `None` if it names none. This is the bracketed number
    /// inferred to be the server's ID, or else the first plausible number, as in `node 2`. Fields such as
    /// `leader=2` are the last resort.
    pub(crate) fn server_of(&self, text: &str) -> Option<ServerId> {
        let names_servers = |mention: &&Mention| {
            let numbers = self.numbers.get(mention.word);
            let is_server =
                !mention.word.is_empty() || self.leading_number_then_server * 2 <= self.leading_number_lines;
            is_server && numbers.is_none_or(|numbers| numbers.len() <= MAX_SERVERS)
        };
        let first = || {
            let mentions = mentions(text);
            let non_role = mentions.iter().filter(|mention| !mention.is_role).find(names_servers);
            non_role.or_else(|| mentions.iter().find(names_servers)).map(|mention| mention.number)
        };
        // If every line lists the cluster, its first number does not show which server printed it.
        let lists_cluster =
            self.first_numbers.len() == 1 && self.lines_with_one == 0 && self.lines_with_several > 1;
        let json_id = || Json::read(text)?.0.get("node_id")?.as_u64();
        let first = json_id()
            .or_else(|| self.columns.server(strip_source_location(text)))
            .or_else(|| first().filter(|_| !lists_cluster))?;
        ServerId::new(u8::try_from(first).ok()?.checked_add(1)?)
    }
}

/// Returns whether a line starts with a number in brackets or before a colon, which is common in program
/// output and never occurs in Raftglass scripts.
pub(crate) fn has_numeric_prefix(text: &str) -> bool {
    let text = strip_source_location(text).trim_start();
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    server_id_column::bracketed_numbers(text).iter().any(Option::is_some)
        || text.split_once(": ").is_some_and(|(number, _)| is_number(number))
}

/// Returns whether a line starts with a possible server number, and whether it has a word such as "node"
/// followed by a number.
pub(crate) fn names_server(text: &str) -> (bool, bool) {
    let mentions = mentions(text);
    let begins = mentions.first().is_some_and(|first| first.word.is_empty());
    (begins, mentions.iter().any(|mention| !mention.word.is_empty()))
}

/// Returns the numbers in a line that may identify servers, in order.
fn mentions(text: &str) -> Vec<Mention> {
    let text = strip_source_location(text);
    let text = text.char_indices().nth(MAX_SCAN_CHARS).and_then(|(end, _)| text.get(..end)).unwrap_or(text);
    let mut mentions = Vec::new();
    let first = strip_tags(text).trim_start_matches(|character: char| " \t[({<#".contains(character));
    if let Some((number, after)) = leading_number(first) {
        let next = after
            .trim_start()
            .split(|character: char| !character.is_alphanumeric())
            .next()
            .unwrap_or_default();
        if !QUANTITY_WORDS.contains(&next.to_ascii_lowercase().as_str()) {
            mentions.push(Mention { word: "", number, is_first: true, is_role: false });
        }
    }
    let (mut rest, mut is_first) = (text, true);
    while let Some(at) = rest.find(char::is_alphabetic) {
        rest = rest.get(at..).unwrap_or_default();
        // Chinese has no spaces between words, even before a word in Latin letters.
        let is_latin = rest.starts_with(|character: char| character.is_ascii());
        let ends = |character: char| !character.is_alphabetic() || character.is_ascii() != is_latin;
        let length = rest.find(ends).unwrap_or(rest.len());
        let (word, after) = rest.split_at(length);
        rest = after;
        // Accept `S1` and `s[1]`, but not a plural or the unit of seconds.
        let separators = if word.len() > 1 { " :：=#-_[({\"" } else { "#-_[(" };
        let after_separators = after.trim_start_matches(|character: char| separators.contains(character));
        let is_near = after.len() - after_separators.len() <= 3;
        let lower = word.to_lowercase();
        // Also match suffixes, as in `RaftServer`.
        let is_server_word = |server: &&&str| {
            let may_end = !is_latin || ["server", "node", "peer", "replica"].contains(*server);
            lower == ***server || may_end && lower.ends_with(**server)
        };
        let server = SERVER_WORDS.iter().find(is_server_word);
        if let Some(((number, _), word)) = leading_number(after_separators).filter(|_| is_near).zip(server) {
            let is_role = after.starts_with('=') && ["candidate", "leader", "follower"].contains(word);
            mentions.push(Mention { word, number, is_first, is_role });
        }
        is_first = false;
    }
    mentions
}

/// Strips the `file.go:line` prefix of Go's logger.
fn strip_source_location(text: &str) -> &str {
    let source = text.trim_start().split(' ').next().filter(|word| word.contains(".go:"));
    source.and_then(|source| text.trim_start().get(source.len()..)).unwrap_or(text)
}

/// Strips leading bracketed tags without digits, such as `[INFO]`.
fn strip_tags(text: &str) -> &str {
    let mut text = text.trim_start();
    while let Some((tag, after)) = text.strip_prefix('[').and_then(|rest| rest.split_once(']'))
        && !tag.contains(|character: char| character.is_ascii_digit())
    {
        text = after.trim_start();
    }
    text
}

/// Parses a leading integer, and returns it with the remaining text. Rejects one that is part of a decimal,
/// time, date, percentage or word.
fn leading_number(text: &str) -> Option<(u64, &str)> {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let after = text.get(digits..)?;
    let mut next = after.chars();
    let ends = match next.next() {
        Some('.' | ':' | '/' | ',') => next.next().is_none_or(|character| !character.is_ascii_digit()),
        Some(character) => !character.is_ascii_alphanumeric() && character != '%',
        None => true,
    };
    Some((text.get(..digits)?.parse().ok().filter(|_| ends)?, after))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::infer_rpcs::clock::parse_rfc3339;

    /// Returns the server to which each line is attributed.
    fn attribute(lines: &[&str]) -> Vec<Option<u8>> {
        let mut attributor = LineAttributor::default();
        lines.iter().for_each(|line| attributor.observe(line));
        lines.iter().map(|line| attributor.server_of(line).map(|server| server.number() - 1)).collect()
    }

    #[test]
    fn attributes_line_to_first_named_server() {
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
                assert_eq!(attribute(&[line]), [expected], "{line}");
            }
        }
    }

    #[test]
    fn a_list_of_the_cluster_does_not_name_the_printing_server() {
        for (key, expected) in [("node_id", [Some(2), Some(3)]), ("who", [None; 2])] {
            let lines = [2, 3]
                .map(|id| format!(r#"{{"cluster":{{"node_1":"follower","node_2":"leader"}},"{key}":{id}}}"#));
            assert_eq!(attribute(&[&lines[0], &lines[1]]), expected);
        }
    }

    #[test]
    fn leading_term_is_not_a_server() {
        let lines = ["[1] S0 starts", "[1] S2 votes for 0", "[2] S1 starts", "[2] S0 has heard of server 1"];
        assert_eq!(attribute(&lines), [Some(0), Some(2), Some(1), Some(0)]);
        // Here the first number is the printing server, and the line mentions another one.
        let lines = ["[0] server 1 votes for me", "[0] leads", "[1] follows 0", "[2] follows 0"];
        assert_eq!(attribute(&lines), [Some(0), Some(0), Some(1), Some(2)]);
    }

    #[test]
    fn distinguishes_term_and_server_columns() {
        // Term and server, then server and term.
        let lines = [
            "[1][0] asks 1",
            "[1][1] votes",
            "[1][0] leads",
            "[2][2] asks server 1",
            "[2][1] votes",
            "[2][0] votes",
        ];
        assert_eq!(attribute(&lines), [0, 1, 0, 2, 1, 0].map(Some));
        let lines =
            ["[0][1] asks 1", "[1, 1] votes", "(0 1) leads", "[2][2] asks 1", "[1][2] votes", "[0][2] votes"];
        assert_eq!(attribute(&lines), [0, 1, 0, 2, 1, 0].map(Some));
    }

    #[test]
    fn ignores_words_with_too_many_values() {
        let lines: Vec<String> = (0..40).map(|term| format!("id {term} at node {}", term % 3)).collect();
        let lines: Vec<&str> = lines.iter().map(String::as_str).collect();
        assert_eq!(attribute(&lines)[38..], [Some(2), Some(0)]);
    }

    #[test]
    fn parses_timestamp_formats() {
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
            assert_eq!(split_timestamp(line), (time_of, after.into()), "{line}");
        }
        for (text, seconds) in [
            ("2026-12-18T10:17:47Z", Some(1_797_589_067)),
            ("2024-02-29 00:00:01.5+01:00", Some(1_709_161_201)),
            ("1969-12-31T00:00:00Z", None),
            ("server-0-2", None),
        ] {
            assert_eq!(parse_rfc3339(text).map(|time| time / 1_000_000), seconds, "{text}");
        }
    }
}
