//! Determines what a question asks, from its JSON fields or else from its wording.

use super::parse::{ParsedQuestion, field, parse_log};
use super::text_parser::{self, contains_any};
use raftglass_practice::{Kind, Statement, Timing};
use raftglass_raft::{Backtracking, Body, Entry, EntryId, Index, Message, ServerId, Term};
use raftglass_text::exam_solver as messages;
use raftglass_trace::Json;

/// The computation that a question asks for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Query {
    /// The servers that vote for `candidate`, or their number if `counts` is set.
    Voters { candidate: ServerId, counts: bool },
    /// The servers that can become the next leader.
    Winners,
    /// The commitIndex of this leader.
    CommitIndex(ServerId),
    /// The entries that are committed or cannot be lost.
    Committed,
    /// The entries that can still be committed.
    Committable,
    /// The entries that can still be lost.
    Lost,
    /// The logs that can exist.
    Possible,
    /// The outcome of delivering this message.
    Message(Message),
    /// The number of AppendEntries that the follower rejects, or the final nextIndex if `next_index` is set.
    Refusals { leader: ServerId, follower: ServerId, backtracking: Backtracking, next_index: bool },
    /// The winner of this election, or the time of its victory.
    Timing(Timing),
    /// The options that are true statements.
    Statements,
}

/// Determines a question's kind from its JSON field `kind`, or else from keywords in its text. The error
/// explains why the kind is unknown or the question cannot be solved.
pub(super) fn detect_kind(parsed: &ParsedQuestion<'_>) -> Result<Kind, String> {
    if let Some(name) = field(parsed.object, &["kind"]).and_then(Json::as_str) {
        return Kind::named(&name.trim().to_ascii_lowercase())
            .ok_or_else(|| raftglass_text::exams::no_kind(name));
    }
    let text = &parsed.question;
    if parsed.options.is_empty()
        && contains_any(
            text_parser::question_sentence(text),
            &["why", "explain", "describe", "为什么", "解释"],
        )
    {
        return Err(messages::EXPLANATION.to_string());
    }
    let are_logs = !parsed.options.is_empty()
        && parsed
            .options
            .iter()
            .all(|option| text_parser::parse_log_text(&option.text).is_some_and(|log| log.len() > 1));
    // Exclude questions such as “Is it possible that S3 leads?”.
    let asks_for_existence = contains_any(text, &["exist", "possible", "occur", "belong", "存在", "出现"])
        && (contains_any(text, &["log", "日志"]) || !contains_any(text, &["lead", "领导"]))
        || text_parser::is_yes_no_question(text)
            && contains_any(text_parser::question_sentence(text), &["happen", "arise"]);
    // “What is S2's log then?” is not an election question, even if the text mentions a leader.
    let asks_for_log = parsed.options.is_empty()
        && contains_any(text_parser::question_sentence(text), &["what", "which entries", "什么", "哪些条目"])
        && !contains_any(
            text_parser::question_sentence(text),
            &["elect", "leader", "vote", "win", "server", "当选", "领导者", "投票"],
        );
    let mentions_rpc_reply = contains_any(text, &["appendentries", "requestvote"])
        && contains_any(text, &["fail", "repl", "respon", "return", "answer", "success"]);
    let found = [
        (parsed.object.get("timers").is_some(), Kind::Timing),
        (
            parsed.object.get("message").is_some()
                || mentions_rpc_reply
                || contains_any(text, &["prevlogindex", "lastlogindex", "nextindex", "refus", "reject"]),
            Kind::Message,
        ),
        (are_logs || asks_for_existence, Kind::Possible),
        (
            contains_any(
                text,
                &["commit", "lost", "safe", "applied", "executed", "surviv", "durable", "提交", "丢失"],
            ),
            Kind::Committed,
        ),
        (contains_any(text, &["statement", "true", "说法"]), Kind::Statements),
        (
            contains_any(text, &["elect", "leader", "vote", "win", "当选", "领导者", "投票"])
                && !asks_for_log,
            Kind::Elected,
        ),
    ];
    let shows_nothing = parsed.scene.servers.is_empty()
        && !are_logs
        && ["log", "message", "timers"].iter().all(|name| parsed.object.get(name).is_none())
        && text_parser::all_numbers(text).len() < 2;
    if shows_nothing {
        return Err(messages::NO_STATE.to_string());
    }
    found
        .into_iter()
        .find(|(matches, _)| *matches)
        .map(|(_, kind)| kind)
        .ok_or_else(|| messages::no_kind_told(Kind::ALL.iter().map(|kind| kind.name())))
}

/// Determines what to compute for a question of the given kind. The error names the information that the
/// question lacks.
pub(super) fn parse_query(parsed: &ParsedQuestion<'_>, kind: Kind) -> Result<Query, String> {
    let text = &parsed.question;
    let asks = field(parsed.object, &["asks"]).and_then(Json::as_str).unwrap_or_default();
    let has =
        |name: &str, words: &[&str]| if asks.is_empty() { contains_any(text, words) } else { asks == name };
    match kind {
        Kind::Elected => {
            let counts = contains_any(text, &["how many votes", "多少票", "几票"]);
            let is_voters = counts
                || has("voters", &["vote for", "whose vote", "votes for", "voting for", "grant", "投票给"]);
            let named = parsed.names.find(text).last().copied().filter(|_| is_voters);
            let candidate = parsed.server_field(&["candidate"]).or(named);
            Ok(candidate.map_or(Query::Winners, |candidate| Query::Voters { candidate, counts }))
        }
        Kind::Committed => {
            if has("commitIndex", &["commitindex", "commit index"]) {
                let leader = parsed.scene.servers.iter().find(|server| server.leads);
                return leader
                    .map(|leader| Query::CommitIndex(leader.id))
                    .ok_or_else(|| messages::no_field("leader"));
            }
            let negated = contains_any(
                text,
                &["no longer", "cannot", "can't", "can not", "never", "不会", "不能", "不可能"],
            );
            let is_lost = has("lost", &["lost", "overwrit", "erase", "replace", "disappear", "丢失", "覆盖"]);
            let later = has(
                "committable",
                &["still be committed", "future", "ever be committed", "eventually", "将来", "仍能提交"],
            );
            if asks.is_empty()
                && !later
                && !text_parser::asks_for_server_count(text)
                && text_parser::asks_for_possible_commit(text)
            {
                return Err(messages::POSSIBLE_COMMIT.to_string());
            }
            Ok(match (is_lost, later) {
                (true, _) if !negated || !asks.is_empty() => Query::Lost,
                (false, true) => Query::Committable,
                _ => Query::Committed,
            })
        }
        Kind::Possible => Ok(Query::Possible),
        Kind::Statements => Ok(Query::Statements),
        Kind::Timing => parse_timing(parsed).map(Query::Timing),
        Kind::Message
            if parsed.object.get("message").is_none()
                && has("refusals", &["nextindex", "refus", "reject", "拒绝", "how many", "how often"])
                && !contains_any(text, &["prevlogindex", "lastlogindex"]) =>
        {
            parse_refusals(parsed)
        }
        Kind::Message => parse_message(parsed).map(Query::Message),
        _ => Err(messages::unanswered(kind)),
    }
}

fn parse_refusals(parsed: &ParsedQuestion<'_>) -> Result<Query, String> {
    let text = &parsed.question;
    let leads = || parsed.scene.servers.iter().find(|server| server.leads).map(|server| server.id);
    let leader =
        parsed.server_field(&["leader"]).or_else(leads).or_else(|| parsed.names.find(text).first().copied());
    let leader = leader.ok_or_else(|| messages::no_field("leader"))?;
    let others = || parsed.scene.servers.iter().map(|server| server.id).filter(|id| *id != leader);
    let from_text = parsed.names.find(text).into_iter().find(|id| *id != leader);
    let alone = others().next().filter(|_| others().count() == 1);
    let follower = parsed
        .server_field(&["follower"])
        .or(alone)
        .or(from_text)
        .ok_or_else(|| messages::no_field("follower"))?;
    let assumed = field(parsed.object, &["assumptions"]).and_then(Json::as_str).unwrap_or_default();
    let strategy = field(parsed.object, &["backtracking"]).and_then(Json::as_str).unwrap_or(assumed);
    let by_term = contains_any(strategy, &["term", "任期"])
        || contains_any(text, &["whole term", "one term", "a term", "整个任期"]);
    let backtracking = if by_term { Backtracking::ByTerm } else { Backtracking::OneByOne };
    let counts = contains_any(text, &["how many", "how often", "refus", "reject", "fail", "多少", "几次"]);
    Ok(Query::Refusals { leader, follower, backtracking, next_index: !counts })
}

/// Parses the election timers and message delays of a timing question, in milliseconds. The JSON field
/// `delay` is the default for pairs of servers that `delays` omits. The error names a missing field.
fn parse_timing(parsed: &ParsedQuestion<'_>) -> Result<Timing, String> {
    let server = |name: &str| parsed.names.parse_set(name).and_then(|servers| servers.iter().next());
    let timers = field(parsed.object, &["timers"]).map(Json::fields).unwrap_or_default();
    let timers = timers.iter().filter_map(|field| Some((server(&field.name)?, field.value.as_u64()?)));
    let timers: Vec<(ServerId, u64)> = timers.collect();
    let crashed = parsed
        .server_field(&["crashed"])
        .or_else(|| parsed.scene.servers.iter().find(|server| !server.up).map(|server| server.id));
    let crashed = crashed.ok_or_else(|| messages::no_field("crashed"))?;
    let default_delay = field(parsed.object, &["delay"]).and_then(Json::as_u64);
    let listed = field(parsed.object, &["delays"]).map(Json::items).unwrap_or_default();
    let listed = listed.iter().filter_map(|delay| match delay.items() {
        [one, other, delay] => Some((server(one.as_str()?)?, server(other.as_str()?)?, delay.as_u64()?)),
        _ => None,
    });
    let listed: Vec<(ServerId, ServerId, u64)> = listed.collect();
    let running: Vec<ServerId> = parsed.names.all().filter(|server| *server != crashed).collect();
    let mut delays = Vec::new();
    for (position, one) in running.iter().enumerate() {
        for other in running.iter().skip(position + 1) {
            let known =
                listed.iter().find(|(from, to, _)| [(*one, *other), (*other, *one)].contains(&(*from, *to)));
            let delay = known
                .map(|(_, _, delay)| *delay)
                .or(default_delay)
                .ok_or_else(|| messages::no_field("delays"))?;
            delays.push((*one, *other, delay));
        }
    }
    if timers.is_empty() {
        return Err(messages::no_field("timers"));
    }
    let asks_who = contains_any(&parsed.question, &["who", "which server", "谁", "哪台"]);
    let asks_when = !asks_who && contains_any(&parsed.question, &["how many", "when", "多少"]);
    Ok(Timing { crashed, term: Term(0), timers, delays, votes: Vec::new(), won: None, asks_when })
}

/// Parses the RequestVote or AppendEntries that a question is about, from its JSON field `message` or from
/// the arguments in its text. The error names a missing argument.
fn parse_message(parsed: &ParsedQuestion<'_>) -> Result<Message, String> {
    let object = parsed.object.get("message");
    let text = match object {
        Some(Json::Text(text)) => text.as_ref(),
        _ => parsed.question.as_str(),
    };
    let number = |names: &[&str]| {
        let stated = object.and_then(|message| field(message, names)).and_then(Json::as_u64);
        let lower: Vec<String> = names.iter().map(|name| name.to_lowercase()).collect();
        stated.or_else(|| {
            text_parser::number_after(text, &lower.iter().map(String::as_str).collect::<Vec<_>>())
        })
    };
    let required = |names: &[&str]| {
        number(names).ok_or_else(|| messages::no_argument(names.first().copied().unwrap_or_default()))
    };
    let server = |name: &str| {
        let stated = object.and_then(|message| message.get(name)).and_then(Json::as_str);
        stated.and_then(|stated| parsed.names.parse_set(stated)).and_then(|servers| servers.iter().next())
    };
    let only =
        parsed.scene.servers.first().filter(|_| parsed.scene.servers.len() == 1).map(|server| server.id);
    let to = server("to").or(only).or_else(|| parsed.names.find(text).first().copied());
    let to = to.ok_or_else(|| messages::no_argument("to"))?;
    let term = Term(required(&["term"])?);
    let kind = object
        .and_then(|message| field(message, &["type", "rpc", "kind"]))
        .and_then(Json::as_str)
        .unwrap_or(text);
    let body = if contains_any(kind, &["requestvote", "request vote"]) {
        let last = (required(&["lastLogIndex"])?, required(&["lastLogTerm"])?);
        Body::RequestVote { last_log: EntryId { index: Index(last.0), term: Term(last.1) } }
    } else if contains_any(kind, &["appendentries", "append entries", "heartbeat"]) {
        let prev_log =
            EntryId { index: Index(required(&["prevLogIndex"])?), term: Term(required(&["prevLogTerm"])?) };
        let listed = object.and_then(|message| message.get("entries")).and_then(parse_log);
        let from_text = || text_parser::numbers_after(text, &["entries", "各条目的任期"]);
        let terms = listed.or_else(|| Some(from_text()?.into_iter().map(Term).collect())).unwrap_or_default();
        let entries = terms.into_iter().map(|term| Entry::command(term, *b"x")).collect();
        Body::AppendEntries { prev_log, entries, leader_commit: Index(required(&["leaderCommit"])?) }
    } else {
        return Err(messages::no_argument("type"));
    };
    // The sender matters only for votes. An unnamed sender gets an ID that no server in the question has.
    let named = parsed.other_server_in(text, to);
    let id = text_parser::number_after(text, &["candidateid", "leaderid"]).map(|id| id.to_string());
    let id = id.and_then(|id| parsed.names.parse_set(&id)).and_then(|servers| servers.iter().next());
    let from =
        server("from").or(id).or(named).or_else(|| ServerId::new(ServerId::MAX)).filter(|from| *from != to);
    Ok(Message { from: from.ok_or_else(|| messages::no_argument("from"))?, to, term, body })
}

/// Parses a statement about a vote, an entry or an election from free text, and returns it with whether it is
/// negated. Returns `None` if the text is not recognized.
pub(super) fn parse_statement(text: &str, parsed: &ParsedQuestion<'_>) -> Option<(Statement, bool)> {
    const NEGATIONS: [&str; 9] =
        ["not ", "cannot", "can't", "no longer", "never", "n't ", "不会", "不能", "不可能"];
    let negated = contains_any(text, &NEGATIONS);
    let lower = text.to_lowercase();
    if let Some(at) = ["vote for", "votes for", "vote to", "votes to", "投票给"]
        .iter()
        .find_map(|word| Some(lower.find(word)? + word.len()))
    {
        let rest = text.get(at..)?.trim_start();
        let first = rest.split(|letter: char| !letter.is_ascii_alphanumeric()).next().unwrap_or_default();
        let servers = parsed.names.find(text);
        // “S3 votes for S5”, or “If S5 starts an election, S3 votes for it”.
        let candidate = parsed.names.find(first).first().copied().or(servers.first().copied())?;
        let voter = servers.into_iter().find(|server| *server != candidate)?;
        return Some((Statement::Votes { voter, candidate }, negated));
    }
    if contains_any(text, &["lost", "overwrit", "erase", "丢失", "覆盖"]) {
        return Some((Statement::Lost(text_parser::parse_entry(text, &parsed.scene)?), negated));
    }
    if contains_any(text, &["surviv", "durable"]) {
        return Some((Statement::Lost(text_parser::parse_entry(text, &parsed.scene)?), !negated));
    }
    if contains_any(text, &["commit", "safe", "execut", "applied", "提交"]) {
        return Some((Statement::Committed(text_parser::parse_entry(text, &parsed.scene)?), negated));
    }
    if contains_any(text, &["lead", "elect", "win", "当选"]) {
        let at = ["if ", "without ", "after ", "如果"].iter().find_map(|word| lower.find(word));
        let condition = at
            .and_then(|at| text.get(at..))
            .map(|text| text.split([',', '，', '.', '?']).next().unwrap_or(text));
        let without = condition.and_then(|text| parsed.names.find(text).first().copied());
        let server = parsed.names.find(text).into_iter().find(|server| Some(*server) != without)?;
        return Some((Statement::Wins { server, without }, negated));
    }
    None
}
