//! A small Raft that speaks the lab's protocol within the process, and into which one bug can be put.

use raftglass_lab::{Lines, NoAnswer};
use raftglass_raft::ServerId;
use raftglass_trace::Json;
use std::collections::BTreeMap;

macro_rules! bugs {
    ($($name:ident,)*) => {
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Bug { $($name,)* }
        pub const BUGS: &[Bug] = &[$(Bug::$name,)*];
    };
}

bugs! {
    VoteNotSaved,
    CandidacyNotSaved,
    TermNotSaved,
    VoteForgottenAtHeartbeat,
    VoteForgottenOnStepDown,
    LeaderVotesAgain,
    VoteForOldTerm,
    LongerLogWins,
    LaterTermOrLongerLogWins,
    LengthIgnoredInVote,
    CommitIndexComparedInVote,
    OldVoteCounted,
    VotesKept,
    VoteCountedAsFollower,
    VoteCountedTwice,
    HalfElects,
    HalfCommits,
    OldTermCommitted,
    LastTermCheckedForCommit,
    OldAckCounted,
    MatchIndexKept,
    MatchIndexFromOwnLog,
    MatchIndexFromFollowersLog,
    MatchIndexAdded,
    MatchIndexFromRefusal,
    OldLeaderFollowed,
    PrevTermIgnored,
    HeartbeatUnchecked,
    AlwaysTruncates,
    TruncatesIfEntries,
    NeverTruncates,
    CommitsToEndOfLog,
    CommitsOnRefusal,
    LeaderEntryNotSaved,
    FollowerEntryNotSaved,
    OverwriteNotSaved,
    LeaderSavesAtHeartbeat,
    NoTimerAfterStepDown,
    NextIndexNotLowered,
    OneRequestInFlight,
}

/// A safe departure from Figure 2.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Extension {
    CommitsWhatAllStore,
    FollowerOfThreeCommits,
    FollowerRelays,
    VotesForLeader,
}

/// The parts of the messages and disks that the lab can read.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Readable {
    #[default]
    Everything,
    Commands,
    Nothing,
}

impl Readable {
    /// Returns the texts that are replaced in each answer, and restored in each event.
    fn replacements(self) -> &'static [(&'static str, &'static str)] {
        const ALL: &[(&str, &str)] = &[
            ("\"data\":\"c", "\"data\":\"xc"),
            ("RequestVote", "Msg1"),
            ("AppendEntries", "Msg2"),
            ("lastLog", "k1"),
            ("prevLog", "k2"),
            ("\"success\":true", "\"k3\":\"a\""),
            ("\"success\":false", "\"k3\":\"b\""),
            ("\"voteGranted\":true", "\"k4\":\"a\""),
            ("\"voteGranted\":false", "\"k4\":\"b\""),
        ];
        match self {
            Readable::Everything => &[],
            Readable::Commands => &ALL[1..],
            Readable::Nothing => ALL,
        }
    }
}

#[derive(Clone, Copy, Default)]
pub struct Style {
    pub bug: Option<Bug>,
    /// Whether a leader sends one entry at a time, and new ones only with every other heartbeat.
    pub is_slow: bool,
    pub extension: Option<Extension>,
    pub readable: Readable,
}

pub struct Rafts {
    style: Style,
    servers: BTreeMap<ServerId, Raft>,
}

impl Rafts {
    pub fn new(style: Style) -> Rafts {
        Rafts { style, servers: BTreeMap::new() }
    }
}

impl Lines for Rafts {
    fn start(&mut self, server: ServerId) -> Result<(), NoAnswer> {
        self.servers.insert(server, Raft { style: self.style, ..Raft::default() });
        Ok(())
    }

    fn ask(&mut self, server: ServerId, line: &str) -> Result<String, NoAnswer> {
        let replacements = || self.style.readable.replacements().iter();
        let line = replacements().fold(line.to_owned(), |line, (plain, coded)| line.replace(coded, plain));
        let answer = self.servers.get_mut(&server).unwrap().handle(&Json::read(&line).unwrap().0);
        Ok(replacements().fold(answer, |answer, (plain, coded)| answer.replace(plain, coded)))
    }

    fn stop(&mut self, _: ServerId) {}
}

#[derive(Clone, Copy, PartialEq, Eq, Default)]
enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

#[derive(Default)]
struct Raft {
    style: Style,
    id: usize,
    peers: Vec<usize>,
    role: Role,
    term: usize,
    /// The candidate that has this server's vote, or 0.
    vote: usize,
    /// Terms and commands, after a placeholder at index 0.
    log: Vec<(usize, String)>,
    votes: Vec<usize>,
    next: [usize; 8],
    matched: [usize; 8],
    commit: usize,
    applied: usize,
    heartbeats: usize,
    in_flight: [bool; 8],
    random: f64,
    now: usize,
    deadline: usize,
    answer: Vec<String>,
    send: Vec<String>,
    save: BTreeMap<&'static str, String>,
}

fn number(object: &Json<'_>, name: &str) -> usize {
    object.get(name).and_then(Json::as_u64).unwrap_or(0) as usize
}

fn parse_entries(list: Option<&Json<'_>>) -> Vec<(usize, String)> {
    let entry =
        |entry: &Json<'_>| (number(entry, "term"), entry.get("data").unwrap().as_str().unwrap().to_owned());
    list.map(Json::items).unwrap_or_default().iter().map(entry).collect()
}

fn format_entries(entries: &[(usize, String)]) -> String {
    let entries = entries.iter().map(|(term, command)| format!(r#"{{"term":{term},"data":"{command}"}}"#));
    format!("[{}]", entries.collect::<Vec<_>>().join(","))
}

impl Raft {
    fn has(&self, bug: Bug) -> bool {
        self.style.bug == Some(bug)
    }

    fn does(&self, extension: Extension) -> bool {
        self.style.extension == Some(extension)
    }

    fn handle(&mut self, event: &Json<'_>) -> String {
        self.now = number(event, "time");
        let Some(Json::Number(random)) = event.get("random") else { panic!("no random number") };
        self.random = random.parse().unwrap();
        let is_vote = event.get("rpc").and_then(Json::as_str) == Some("RequestVote");
        let (from, args) = (number(event, "from"), event.get("args").unwrap_or(&Json::Null));
        match event.get("event").and_then(Json::as_str).unwrap() {
            "start" => self.start(event),
            "timer" => self.timer(),
            "command" => self.command(event.get("command").unwrap().as_str().unwrap()),
            "request" if is_vote => self.request_vote(from, args),
            "request" => self.append_entries(args),
            _ => self.reply(from, is_vote, args, event.get("reply").unwrap()),
        }
        let applied = (self.applied + 1..=self.commit.min(self.last()))
            .map(|index| format!(r#"{{"index":{index},"command":"{}"}}"#, self.log[index].1));
        let applied: Vec<String> = applied.collect();
        self.applied += applied.len();
        let save =
            std::mem::take(&mut self.save).into_iter().map(|(name, value)| format!(r#""{name}":{value}"#));
        let mut fields = std::mem::take(&mut self.answer);
        fields.push(format!(
            r#""save":{{{}}},"apply":[{}]"#,
            save.collect::<Vec<_>>().join(","),
            applied.join(",")
        ));
        fields.push(format!(r#""send":[{}]"#, std::mem::take(&mut self.send).join(",")));
        format!(r#"{{"term":{},"leader":{},{}}}"#, self.term, self.role == Role::Leader, fields.join(","))
    }

    fn last(&self) -> usize {
        self.log.len() - 1
    }

    fn set_timer(&mut self) {
        let millis = if self.role == Role::Leader { 100 } else { 250 + (250.0 * self.random) as usize };
        self.deadline = self.now + millis;
        self.answer.retain(|field| !field.starts_with("\"timer"));
        self.answer.push(format!(r#""timer":{millis}"#));
    }

    fn save_vote(&mut self) {
        if !self.has(Bug::TermNotSaved) {
            self.save.insert("term", self.term.to_string());
        }
        self.save.insert("vote", if self.has(Bug::VoteNotSaved) { 0 } else { self.vote }.to_string());
    }

    fn save_log(&mut self) {
        self.save.insert("log", format_entries(&self.log[1..]));
    }

    fn start(&mut self, event: &Json<'_>) {
        let disk = event.get("disk").unwrap();
        self.id = number(event, "id");
        self.peers =
            event.get("peers").unwrap().items().iter().map(|id| id.as_u64().unwrap() as usize).collect();
        (self.term, self.vote) = (number(disk, "term"), number(disk, "vote"));
        self.log = [vec![(0, String::new())], parse_entries(disk.get("log"))].concat();
        self.set_timer();
    }

    fn observe(&mut self, term: usize) {
        if term > self.term {
            (self.term, self.vote, self.role) = (term, 0, Role::Follower);
            self.save_vote();
            if self.has(Bug::NoTimerAfterStepDown) {
                self.answer.push(r#""timer":null"#.to_owned());
            } else {
                self.set_timer();
            }
        }
    }

    fn timer(&mut self) {
        assert!(self.now >= self.deadline, "the timer fired early");
        self.set_timer();
        if self.role == Role::Leader {
            self.heartbeats += 1;
            if self.has(Bug::LeaderSavesAtHeartbeat) {
                self.save_log();
            }
            return self.broadcast();
        }
        (self.term, self.vote, self.role) = (self.term + 1, self.id, Role::Candidate);
        if !self.has(Bug::CandidacyNotSaved) {
            self.save_vote();
        }
        if !self.has(Bug::VotesKept) || self.votes.is_empty() {
            self.votes = vec![self.id];
        }
        let (term, id, index, last_term) = (self.term, self.id, self.last(), self.log[self.last()].0);
        let args = format!(
            r#"{{"term":{term},"candidateId":{id},"lastLogIndex":{index},"lastLogTerm":{last_term}}}"#
        );
        self.send = self
            .peers
            .iter()
            .map(|to| format!(r#"{{"to":{to},"rpc":"RequestVote","args":{args}}}"#))
            .collect();
    }

    fn command(&mut self, command: &str) {
        self.log.push((self.term, command.to_owned()));
        if !self.has(Bug::LeaderEntryNotSaved) && !self.has(Bug::LeaderSavesAtHeartbeat) {
            self.save_log();
        }
        self.answer.push(format!(r#""index":{}"#, self.last()));
        if !self.style.is_slow {
            self.broadcast();
        }
    }

    fn broadcast(&mut self) {
        self.peers.clone().into_iter().for_each(|peer| self.replicate(peer));
    }

    fn replicate(&mut self, to: usize) {
        let prev = (self.next[to] - 1).min(self.last());
        let end = if self.style.is_slow {
            self.log.len().min(prev + 1 + self.heartbeats % 2)
        } else {
            self.log.len()
        };
        let end = if self.has(Bug::OneRequestInFlight) && self.in_flight[to] { prev + 1 } else { end };
        self.in_flight[to] |= end > prev + 1;
        self.send_entries(to, self.id, prev, end);
    }

    fn send_entries(&mut self, to: usize, leader: usize, prev: usize, end: usize) {
        let (term, id, commit, prev_term) = (self.term, leader, self.commit, self.log[prev].0);
        let entries = format_entries(&self.log[prev + 1..end]);
        self.send.push(format!(
            r#"{{"to":{to},"rpc":"AppendEntries","args":{{"term":{term},"leaderId":{id},"prevLogIndex":{prev},"prevLogTerm":{prev_term},"entries":{entries},"leaderCommit":{commit}}}}}"#
        ));
    }

    fn request_vote(&mut self, from: usize, args: &Json<'_>) {
        let term = number(args, "term");
        self.observe(term);
        let theirs = (number(args, "lastLogTerm"), number(args, "lastLogIndex"));
        let own = (self.log[self.last()].0, self.last());
        let is_up_to_date = match self.style.bug {
            Some(Bug::LongerLogWins) => theirs.1 >= own.1,
            Some(Bug::LaterTermOrLongerLogWins) => theirs.0 > own.0 || theirs.1 >= own.1,
            Some(Bug::LengthIgnoredInVote) => theirs.0 >= own.0,
            Some(Bug::CommitIndexComparedInVote) => theirs >= (self.log[self.commit].0, self.commit),
            _ => theirs >= own,
        };
        let is_current = term == self.term || self.has(Bug::VoteForOldTerm);
        let granted = is_current && [0, from].contains(&self.vote) && is_up_to_date;
        if granted {
            self.vote = from;
            self.save_vote();
            self.set_timer();
        }
        self.answer.push(format!(r#""reply":{{"term":{},"voteGranted":{granted}}}"#, self.term));
    }

    fn append_entries(&mut self, args: &Json<'_>) {
        let (term, prev, entries) =
            (number(args, "term"), number(args, "prevLogIndex"), parse_entries(args.get("entries")));
        self.observe(term);
        let mut success = term == self.term || self.has(Bug::OldLeaderFollowed) && self.role != Role::Leader;
        if success {
            if self.has(Bug::VoteForgottenAtHeartbeat)
                || self.has(Bug::VoteForgottenOnStepDown) && self.role == Role::Candidate
            {
                self.vote = 0;
            }
            self.role = Role::Follower;
            self.set_timer();
            let is_unchecked =
                self.has(Bug::PrevTermIgnored) || self.has(Bug::HeartbeatUnchecked) && entries.is_empty();
            success = self
                .log
                .get(prev)
                .is_some_and(|entry| is_unchecked || entry.0 == number(args, "prevLogTerm"));
            if success {
                self.store(prev, &entries);
                self.extend(number(args, "leaderId"), prev, prev + entries.len());
            }
            if success || self.has(Bug::CommitsOnRefusal) {
                let end = if self.has(Bug::CommitsToEndOfLog) { self.last() } else { prev + entries.len() };
                self.commit = self.commit.max(number(args, "leaderCommit").min(end).min(self.last()));
            }
        }
        self.answer.push(format!(
            r#""reply":{{"term":{},"success":{success},"length":{}}}"#,
            self.term,
            self.last()
        ));
    }

    /// Takes an extension's steps after accepting the entries after `prev`, up to `last`.
    fn extend(&mut self, leader: usize, prev: usize, last: usize) {
        if self.does(Extension::VotesForLeader) && self.vote != leader {
            self.vote = leader;
            self.save_vote();
        }
        if self.does(Extension::FollowerOfThreeCommits)
            && self.peers.len() == 2
            && self.log[last].0 == self.term
        {
            self.commit = self.commit.max(last);
        }
        let next = self.peers.iter().find(|peer| **peer > self.id && **peer != leader);
        if let Some(next) = next.filter(|_| self.does(Extension::FollowerRelays) && last > prev) {
            self.send_entries(*next, leader, prev, last + 1);
        }
    }

    fn store(&mut self, prev: usize, entries: &[(usize, String)]) {
        let before = self.log.clone();
        if self.has(Bug::AlwaysTruncates) || self.has(Bug::TruncatesIfEntries) && !entries.is_empty() {
            self.log.truncate(prev + 1);
        }
        for (entry, index) in entries.iter().zip(prev + 1..) {
            match self.log.get(index) {
                Some(own) if own.0 == entry.0 => {}
                Some(_) if self.has(Bug::NeverTruncates) => self.log[index] = entry.clone(),
                _ => {
                    self.log.truncate(index);
                    self.log.push(entry.clone());
                }
            }
        }
        let is_skipped = self.has(Bug::FollowerEntryNotSaved)
            || self.has(Bug::OverwriteNotSaved) && self.log.len() <= before.len();
        if self.log != before && !is_skipped {
            self.save_log();
        } else if self.log != before {
            // The trace shows a save, so that only a restart reveals the bug.
            self.save_vote();
        }
    }

    fn reply(&mut self, from: usize, is_vote: bool, args: &Json<'_>, reply: &Json<'_>) {
        self.observe(number(reply, "term"));
        let agreed =
            reply.get(if is_vote { "voteGranted" } else { "success" }).and_then(Json::as_bool).unwrap();
        let is_current = number(args, "term") == self.term;
        let counts_vote = match self.role {
            Role::Candidate => is_current || self.has(Bug::OldVoteCounted),
            Role::Follower => self.has(Bug::VoteCountedAsFollower),
            Role::Leader => false,
        };
        if is_vote && agreed && counts_vote {
            self.count_vote(from);
        } else if !is_vote && self.role == Role::Leader && (is_current || self.has(Bug::OldAckCounted)) {
            self.count_copy(from, agreed, args, reply);
        }
    }

    fn count_vote(&mut self, from: usize) {
        if !self.votes.contains(&from) || self.has(Bug::VoteCountedTwice) {
            self.votes.push(from);
        }
        if 2 * self.votes.len() + usize::from(self.has(Bug::HalfElects)) > self.peers.len() + 1 {
            (self.role, self.next) = (Role::Leader, [self.log.len(); 8]);
            self.votes.clear();
            self.in_flight = [false; 8];
            if !self.has(Bug::MatchIndexKept) {
                self.matched = [0; 8];
            }
            if self.has(Bug::LeaderVotesAgain) {
                self.vote = 0;
            }
            self.set_timer();
            self.broadcast();
        }
    }

    fn count_copy(&mut self, from: usize, agreed: bool, args: &Json<'_>, reply: &Json<'_>) {
        let (prev, entries) = (number(args, "prevLogIndex"), args.get("entries").unwrap().items().len());
        self.in_flight[from] &= entries == 0;
        if !agreed && self.has(Bug::NextIndexNotLowered) {
            return;
        }
        let matched = match self.style.bug {
            Some(Bug::MatchIndexFromRefusal) if !agreed => number(reply, "length"),
            _ if !agreed => 0,
            Some(Bug::MatchIndexFromOwnLog) => self.last(),
            Some(Bug::MatchIndexFromFollowersLog) => number(reply, "length"),
            Some(Bug::MatchIndexAdded) => self.matched[from].max(prev) + entries,
            _ => prev + entries,
        };
        self.matched[from] = self.matched[from].max(matched).min(self.last());
        self.next[from] =
            if agreed { self.matched[from] + 1 } else { prev.min(number(reply, "length") + 1).max(1) };
        if !agreed {
            self.replicate(from);
        }
        for index in self.commit + 1..=self.last() {
            let copies = 1 + self.peers.iter().filter(|peer| self.matched[**peer] >= index).count();
            let checked = if self.has(Bug::LastTermCheckedForCommit) { self.last() } else { index };
            let is_own = self.log[checked].0 == self.term
                || self.has(Bug::OldTermCommitted)
                || self.does(Extension::CommitsWhatAllStore) && copies > self.peers.len();
            if is_own && 2 * copies + usize::from(self.has(Bug::HalfCommits)) > self.peers.len() + 1 {
                self.commit = index;
            }
        }
    }
}
