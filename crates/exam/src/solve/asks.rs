//! Finds out what a question asks: from its JSON fields, or else from its wording.

use super::read::{Task, field, read_log};
use super::words::{self, says};
use raftglass_practice::{Kind, Statement, Timing};
use raftglass_raft::{Backtracking, Body, Entry, EntryId, Index, Message, ServerId, Term};
use raftglass_text::solving as messages;
use raftglass_trace::Json;

/// What is asked of a cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Query {
    /// Who votes for this server, or how many do?
    Voters { candidate: ServerId, counts: bool },
    /// Who can become the next leader?
    Winners,
    /// What is the leader's commitIndex?
    CommitIndex(ServerId),
    /// Which entries are committed, or cannot be lost?
    Committed,
    /// Which entries can still be committed?
    Committable,
    /// Which entries can still be lost?
    Lost,
    /// Which logs can exist?
    Possible,
    /// What does this message do?
    Message(Message),
    /// How often does the follower refuse, or what is nextIndex then?
    Refusals { leader: ServerId, follower: ServerId, backtracking: Backtracking, next_index: bool },
    /// Who wins this election, and when?
    Timing(Timing),
    /// Which statements are true?
    Statements,
}

/// The kind of a question, by its name or by what it speaks of.
pub(super) fn kind(task: &Task<'_>) -> Result<Kind, String> {
    if let Some(name) = field(task.object, &["kind"]).and_then(Json::as_str) {
        return Kind::named(&name.trim().to_ascii_lowercase())
            .ok_or_else(|| raftglass_text::exams::no_kind(name));
    }
    let text = &task.question;
    if task.options.is_empty() && says(words::asked(text), &["why", "explain", "describe", "为什么", "解释"])
    {
        return Err(messages::EXPLANATION.to_string());
    }
    let are_logs = !task.options.is_empty()
        && task.options.iter().all(|option| words::log(&option.text).is_some_and(|log| log.len() > 1));
    // “Is it possible that S3 leads?” is another question.
    let asks_for_existence = says(text, &["exist", "possible", "occur", "belong", "存在", "出现"])
        && (says(text, &["log", "日志"]) || !says(text, &["lead", "领导"]))
        || words::asks_for_truth(text) && says(words::asked(text), &["happen", "arise"]);
    // “What is S2's log then?” asks for no server, whoever leads.
    let asks_for_log = task.options.is_empty()
        && says(words::asked(text), &["what", "which entries", "什么", "哪些条目"])
        && !says(words::asked(text), &["elect", "leader", "vote", "win", "server", "当选", "领导者", "投票"]);
    let speaks_of_calls = says(text, &["appendentries", "requestvote"])
        && says(text, &["fail", "repl", "respon", "return", "answer", "success"]);
    let found = [
        (task.object.get("timers").is_some(), Kind::Timing),
        (
            task.object.get("message").is_some()
                || speaks_of_calls
                || says(text, &["prevlogindex", "lastlogindex", "nextindex", "refus", "reject"]),
            Kind::Message,
        ),
        (are_logs || asks_for_existence, Kind::Possible),
        (
            says(
                text,
                &["commit", "lost", "safe", "applied", "executed", "surviv", "durable", "提交", "丢失"],
            ),
            Kind::Committed,
        ),
        (says(text, &["statement", "true", "说法"]), Kind::Statements),
        (
            says(text, &["elect", "leader", "vote", "win", "当选", "领导者", "投票"]) && !asks_for_log,
            Kind::Elected,
        ),
    ];
    let shows_nothing = task.scene.servers.is_empty()
        && !are_logs
        && ["log", "message", "timers"].iter().all(|name| task.object.get(name).is_none())
        && words::all_numbers(text).len() < 2;
    if shows_nothing {
        return Err(messages::NO_STATE.to_string());
    }
    found
        .into_iter()
        .find(|(is, _)| *is)
        .map(|(_, kind)| kind)
        .ok_or_else(|| messages::no_kind_told(Kind::ALL.iter().map(|kind| kind.name())))
}

/// What is asked. Where something is missing, the error names it.
pub(super) fn asks(task: &Task<'_>, kind: Kind) -> Result<Query, String> {
    let text = &task.question;
    let asks = field(task.object, &["asks"]).and_then(Json::as_str).unwrap_or_default();
    let has = |name: &str, words: &[&str]| if asks.is_empty() { says(text, words) } else { asks == name };
    match kind {
        Kind::Elected => {
            let counts = says(text, &["how many votes", "多少票", "几票"]);
            let is_voters = counts
                || has("voters", &["vote for", "whose vote", "votes for", "voting for", "grant", "投票给"]);
            let named = task.names.find(text).last().copied().filter(|_| is_voters);
            let candidate = task.named(&["candidate"]).or(named);
            Ok(candidate.map_or(Query::Winners, |candidate| Query::Voters { candidate, counts }))
        }
        Kind::Committed => {
            if has("commitIndex", &["commitindex", "commit index"]) {
                let leader = task.scene.servers.iter().find(|server| server.leads);
                return leader
                    .map(|leader| Query::CommitIndex(leader.id))
                    .ok_or_else(|| messages::no_field("leader"));
            }
            let keeps =
                says(text, &["no longer", "cannot", "can't", "can not", "never", "不会", "不能", "不可能"]);
            let is_lost = has("lost", &["lost", "overwrit", "erase", "replace", "disappear", "丢失", "覆盖"]);
            let later = has(
                "committable",
                &["still be committed", "future", "ever be committed", "eventually", "将来", "仍能提交"],
            );
            if asks.is_empty()
                && !later
                && !words::counts_servers(text)
                && words::asks_for_possible_commit(text)
            {
                return Err(messages::POSSIBLE_COMMIT.to_string());
            }
            Ok(match (is_lost, later) {
                (true, _) if !keeps || !asks.is_empty() => Query::Lost,
                (false, true) => Query::Committable,
                _ => Query::Committed,
            })
        }
        Kind::Possible => Ok(Query::Possible),
        Kind::Statements => Ok(Query::Statements),
        Kind::Timing => timing(task).map(Query::Timing),
        Kind::Message
            if task.object.get("message").is_none()
                && has("refusals", &["nextindex", "refus", "reject", "拒绝", "how many", "how often"])
                && !says(text, &["prevlogindex", "lastlogindex"]) =>
        {
            refusals(task)
        }
        Kind::Message => message(task).map(Query::Message),
        _ => Err(messages::unanswered(kind)),
    }
}

fn refusals(task: &Task<'_>) -> Result<Query, String> {
    let text = &task.question;
    let leads = || task.scene.servers.iter().find(|server| server.leads).map(|server| server.id);
    let leader = task.named(&["leader"]).or_else(leads).or_else(|| task.names.find(text).first().copied());
    let leader = leader.ok_or_else(|| messages::no_field("leader"))?;
    let others = || task.scene.servers.iter().map(|server| server.id).filter(|id| *id != leader);
    let told = task.names.find(text).into_iter().find(|id| *id != leader);
    let alone = others().next().filter(|_| others().count() == 1);
    let follower =
        task.named(&["follower"]).or(alone).or(told).ok_or_else(|| messages::no_field("follower"))?;
    let assumed = field(task.object, &["assumptions"]).and_then(Json::as_str).unwrap_or_default();
    let way = field(task.object, &["backtracking"]).and_then(Json::as_str).unwrap_or(assumed);
    let by_term =
        says(way, &["term", "任期"]) || says(text, &["whole term", "one term", "a term", "整个任期"]);
    let backtracking = if by_term { Backtracking::ByTerm } else { Backtracking::OneByOne };
    let counts = says(text, &["how many", "how often", "refus", "reject", "fail", "多少", "几次"]);
    Ok(Query::Refusals { leader, follower, backtracking, next_index: !counts })
}

/// Timers and delays, from their fields. A delay may go for all messages.
fn timing(task: &Task<'_>) -> Result<Timing, String> {
    let server = |name: &str| task.names.only(name).and_then(|servers| servers.iter().next());
    let timers = field(task.object, &["timers"]).map(Json::fields).unwrap_or_default();
    let timers = timers.iter().filter_map(|field| Some((server(&field.name)?, field.value.as_u64()?)));
    let timers: Vec<(ServerId, u64)> = timers.collect();
    let crashed = task
        .named(&["crashed"])
        .or_else(|| task.scene.servers.iter().find(|server| !server.up).map(|server| server.id));
    let crashed = crashed.ok_or_else(|| messages::no_field("crashed"))?;
    let every = field(task.object, &["delay"]).and_then(Json::as_u64);
    let listed = field(task.object, &["delays"]).map(Json::items).unwrap_or_default();
    let listed = listed.iter().filter_map(|delay| match delay.items() {
        [one, other, delay] => Some((server(one.as_str()?)?, server(other.as_str()?)?, delay.as_u64()?)),
        _ => None,
    });
    let listed: Vec<(ServerId, ServerId, u64)> = listed.collect();
    let running: Vec<ServerId> = task.names.all().filter(|server| *server != crashed).collect();
    let mut delays = Vec::new();
    for (place, one) in running.iter().enumerate() {
        for other in running.iter().skip(place + 1) {
            let known =
                listed.iter().find(|(from, to, _)| [(*one, *other), (*other, *one)].contains(&(*from, *to)));
            let delay =
                known.map(|(_, _, delay)| *delay).or(every).ok_or_else(|| messages::no_field("delays"))?;
            delays.push((*one, *other, delay));
        }
    }
    if timers.is_empty() {
        return Err(messages::no_field("timers"));
    }
    let asks_who = says(&task.question, &["who", "which server", "谁", "哪台"]);
    let asks_when = !asks_who && says(&task.question, &["how many", "when", "多少"]);
    Ok(Timing { crashed, term: Term(0), timers, delays, votes: Vec::new(), won: None, asks_when })
}

/// The message, from an object or from its arguments in the text.
fn message(task: &Task<'_>) -> Result<Message, String> {
    let object = task.object.get("message");
    let text = match object {
        Some(Json::Text(text)) => text.as_ref(),
        _ => task.question.as_str(),
    };
    let number = |names: &[&str]| {
        let stated = object.and_then(|message| field(message, names)).and_then(Json::as_u64);
        let lower: Vec<String> = names.iter().map(|name| name.to_lowercase()).collect();
        stated.or_else(|| words::after(text, &lower.iter().map(String::as_str).collect::<Vec<_>>()))
    };
    let needed = |names: &[&str]| {
        number(names).ok_or_else(|| messages::no_argument(names.first().copied().unwrap_or_default()))
    };
    let server = |name: &str| {
        let stated = object.and_then(|message| message.get(name)).and_then(Json::as_str);
        stated.and_then(|stated| task.names.only(stated)).and_then(|servers| servers.iter().next())
    };
    let only = task.scene.servers.first().filter(|_| task.scene.servers.len() == 1).map(|server| server.id);
    let to = server("to").or(only).or_else(|| task.names.find(text).first().copied());
    let to = to.ok_or_else(|| messages::no_argument("to"))?;
    let term = Term(needed(&["term"])?);
    let kind = object
        .and_then(|message| field(message, &["type", "rpc", "kind"]))
        .and_then(Json::as_str)
        .unwrap_or(text);
    let body = if says(kind, &["requestvote", "request vote"]) {
        let last = (needed(&["lastLogIndex"])?, needed(&["lastLogTerm"])?);
        Body::RequestVote { last_log: EntryId { index: Index(last.0), term: Term(last.1) } }
    } else if says(kind, &["appendentries", "append entries", "heartbeat"]) {
        let prev_log =
            EntryId { index: Index(needed(&["prevLogIndex"])?), term: Term(needed(&["prevLogTerm"])?) };
        let listed = object.and_then(|message| message.get("entries")).and_then(read_log);
        let told = || words::numbers_after(text, &["entries", "各条目的任期"]);
        let terms = listed.or_else(|| Some(told()?.into_iter().map(Term).collect())).unwrap_or_default();
        let entries = terms.into_iter().map(|term| Entry::command(term, *b"x")).collect();
        Body::AppendEntries { prev_log, entries, leader_commit: Index(needed(&["leaderCommit"])?) }
    } else {
        return Err(messages::no_argument("type"));
    };
    // Who sent it matters for votes alone. One that the question does not show is not among its servers.
    let named = task.named_in(text, to);
    let id = words::after(text, &["candidateid", "leaderid"]).map(|id| id.to_string());
    let id = id.and_then(|id| task.names.only(&id)).and_then(|servers| servers.iter().next());
    let from =
        server("from").or(id).or(named).or_else(|| ServerId::new(ServerId::MAX)).filter(|from| *from != to);
    Ok(Message { from: from.ok_or_else(|| messages::no_argument("from"))?, to, term, body })
}

/// A statement in somebody's words, and whether it is turned around by a “not”.
pub(super) fn statement(text: &str, task: &Task<'_>) -> Option<(Statement, bool)> {
    const NOT: [&str; 9] =
        ["not ", "cannot", "can't", "no longer", "never", "n't ", "不会", "不能", "不可能"];
    let not = says(text, &NOT);
    let lower = text.to_lowercase();
    if let Some(at) = ["vote for", "votes for", "vote to", "votes to", "投票给"]
        .iter()
        .find_map(|word| Some(lower.find(word)? + word.len()))
    {
        let behind = text.get(at..)?.trim_start();
        let first = behind.split(|letter: char| !letter.is_ascii_alphanumeric()).next().unwrap_or_default();
        let servers = task.names.find(text);
        // “S3 votes for S5”, or “If S5 starts an election, S3 votes for it”.
        let candidate = task.names.find(first).first().copied().or(servers.first().copied())?;
        let voter = servers.into_iter().find(|server| *server != candidate)?;
        return Some((Statement::Votes { voter, candidate }, not));
    }
    if says(text, &["lost", "overwrit", "erase", "丢失", "覆盖"]) {
        return Some((Statement::Lost(words::entry(text, &task.scene)?), not));
    }
    if says(text, &["surviv", "durable"]) {
        return Some((Statement::Lost(words::entry(text, &task.scene)?), !not));
    }
    if says(text, &["commit", "safe", "execut", "applied", "提交"]) {
        return Some((Statement::Committed(words::entry(text, &task.scene)?), not));
    }
    if says(text, &["lead", "elect", "win", "当选"]) {
        let at = ["if ", "without ", "after ", "如果"].iter().find_map(|word| lower.find(word));
        let condition = at
            .and_then(|at| text.get(at..))
            .map(|text| text.split([',', '，', '.', '?']).next().unwrap_or(text));
        let without = condition.and_then(|text| task.names.find(text).first().copied());
        let server = task.names.find(text).into_iter().find(|server| Some(*server) != without)?;
        return Some((Statement::Wins { server, without }, not));
    }
    None
}
