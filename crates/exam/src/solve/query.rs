//! Determines the computation that a question asks for, and uses the conditions that belong to it.

use super::conditions::{Conditions, server_id, server_value};
use super::fields::source;
use super::grammar::{Ask, Claim, read_entry, read_question};
use super::parse::{ParsedQuestion, field};
use super::situation::leader;
use raftglass_practice::{QuestionKind, Scene, ServerInScene, Statement, Timing};
use raftglass_raft::{Backtracking, Body, Entry, EntryId, Index, Message, ServerId, ServerSet, Term};
use raftglass_text::learn::exam_solver as messages;
use raftglass_trace::Json;

/// The computation that a question asks for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Query {
    /// The servers in `among` that vote for `candidate`, or their number if `counts` is set.
    Voters { candidate: ServerId, among: ServerSet, counts: bool },
    /// The servers in `among` that can become the next leader.
    Winners { among: ServerSet },
    /// The size of a majority.
    Majority,
    /// The number of servers that can fail while a majority remains.
    ToleratedFailures,
    /// The commitIndex of this leader.
    CommitIndex(ServerId),
    /// The entries for which `claim` holds, or does not if `negated` is set, in the log of `owner` or else in
    /// all logs. Only the highest index if `counts` is set.
    Entries { claim: EntryClaim, negated: bool, owner: Option<ServerId>, counts: bool },
    /// The logs that can exist, in a cluster of `size` servers if given. `each` asks about each log separately.
    Possible { each: bool, size: Option<u64> },
    /// The outcome of delivering this message.
    Message(Message),
    /// The number of AppendEntries that the follower rejects, or the final nextIndex if `next_index` is set.
    Refusals { leader: ServerId, follower: ServerId, backtracking: Backtracking, next_index: bool },
    /// The winner of this election, or the time of its victory.
    Timing(Timing),
    /// The options that are true statements.
    Statements,
    /// Whether this assertion is true.
    Whether(Assertion),
}

/// A property of a log entry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum EntryClaim {
    Committed,
    Committable,
    Lost,
}

/// A statement in an option or in a yes/no question.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Assertion {
    Election { statement: Statement, negated: bool },
    Entry { claim: EntryClaim, entry: EntryId, negated: bool },
}

/// Returns the kind in the question's field `kind`. Fails if it is unknown or cannot be solved from fields.
pub(super) fn stated_kind(object: &Json<'_>) -> Result<Option<QuestionKind>, String> {
    let Some(name) = field(object, &["kind"]).and_then(Json::as_str) else { return Ok(None) };
    match QuestionKind::named(&name.trim().to_ascii_lowercase()) {
        None => Err(raftglass_text::learn::exams::no_kind(name)),
        Some(
            kind @ (QuestionKind::Elected
            | QuestionKind::Committed
            | QuestionKind::Possible
            | QuestionKind::Message
            | QuestionKind::Timing
            | QuestionKind::Statements),
        ) => Ok(Some(kind)),
        Some(kind) => Err(messages::unanswered(kind)),
    }
}

/// Combines what the words ask for with the fields `asks` and `kind`. Fails if they disagree or say nothing.
pub(super) fn resolve_ask(
    object: &Json<'_>,
    kind: Option<QuestionKind>,
    in_words: Option<Ask>,
    conditions: &Conditions,
) -> Result<Ask, String> {
    let unused = |name: &str| messages::unused_condition(&object.field(name).map(source).unwrap_or_default());
    let in_field = match field(object, &["asks"]).and_then(Json::as_str) {
        None => None,
        Some("winners") => Some(Ask::Winners),
        Some("voters") => Some(Ask::Voters),
        Some("commitIndex") => Some(Ask::CommitIndex),
        Some("committed") => Some(Ask::Committed),
        Some("committable") => Some(Ask::Committable),
        Some("lost") => Some(Ask::Lost),
        Some("refusals") => Some(Ask::Refusals),
        Some("nextIndex") => Some(Ask::NextIndex),
        Some("time") => Some(Ask::ElectionTime),
        Some(_) => return Err(unused("asks")),
    };
    if in_words.zip(in_field).is_some_and(|(one, other)| one != other) {
        return Err(unused("asks"));
    }
    let by_kind = kind.map(|kind| match kind {
        QuestionKind::Elected if conditions.has("candidate") => Ask::Voters,
        QuestionKind::Elected | QuestionKind::Timing => Ask::Winners,
        QuestionKind::Committed => Ask::Committed,
        QuestionKind::Possible => Ask::Possible,
        QuestionKind::Message if conditions.has("follower") => Ask::Refusals,
        QuestionKind::Message => Ask::Reply,
        _ => Ask::Statements,
    });
    let ask = in_words.or(in_field).or(by_kind);
    let ask = ask.ok_or_else(|| messages::no_kind_told(QuestionKind::ALL.iter().map(|kind| kind.name())))?;
    if kind.is_some_and(|kind| !ask.fits(kind)) { Err(unused("kind")) } else { Ok(ask) }
}

/// Builds the query for `ask`, and marks the conditions that it takes into account. The error names the
/// information that the question lacks.
pub(super) fn parse_query(
    parsed: &ParsedQuestion<'_>,
    kind: Option<QuestionKind>,
    ask: Ask,
    conditions: &Conditions,
) -> Result<Query, String> {
    let scene = &parsed.scene;
    let is_timed = kind.map_or_else(|| conditions.has("timed"), |kind| kind == QuestionKind::Timing);
    if ask == Ask::ElectionTime || ask == Ask::Winners && is_timed {
        return parse_timing(parsed, ask, conditions).map(Query::Timing);
    }
    if ask == Ask::Possible {
        conditions.mark_used("new");
        if parsed.options.iter().all(|option| option.is_yes_or_no()) {
            conditions.mark_used("log");
        }
        return Ok(Query::Possible { each: conditions.mark_used("each"), size: conditions.number("size") });
    }
    if scene.servers.is_empty() {
        return Err(messages::no_field("servers"));
    }
    let is_shown = |value: &u64| server_id(*value).is_some_and(|id| scene.server(id).is_some());
    if matches!(ask, Ask::Reply | Ask::Refusals | Ask::NextIndex) {
        // The other servers do not affect one exchange of messages.
        conditions.accept("size", |size| size.iter().all(|size| *size >= scene.servers.len() as u64));
    } else {
        conditions.accept_value("size", scene.servers.len() as u64);
        conditions.accept("down", |down| ask != Ask::ToleratedFailures && down.iter().all(is_shown));
    }
    // With a crashed server in the question, “its” could refer to that one.
    conditions.accept("its", |_| leader(scene).is_some() && !conditions.has("down"));
    let among = || {
        conditions.accept("among", |among| among.iter().all(is_shown));
        let named = match conditions.list("range") {
            Some(&[first, last]) => (first.min(last)..=first.max(last)).collect(),
            _ => conditions.peek("among"),
        };
        let ids = scene.servers.iter().map(|server| server.id);
        ids.filter(|id| named.is_empty() || named.contains(&server_value(*id))).collect()
    };
    let entries = |claim, negated| {
        let of_leader =
            || leader(scene).filter(|_| conditions.mark_used("leaderLog") || conditions.has("its"));
        let owner = conditions.server("owner").or_else(of_leader);
        Query::Entries { claim, negated, owner, counts: conditions.mark_used("count") }
    };
    Ok(match ask {
        Ask::Winners => {
            let next = scene.servers.iter().map(|server| server.term).max().unwrap_or_default().next();
            conditions.accept_value("electionTerm", next.0);
            Query::Winners { among: among() }
        }
        Ask::Voters => {
            let candidate = conditions.server("candidate").ok_or_else(|| messages::no_field("candidate"))?;
            Query::Voters { candidate, among: among(), counts: conditions.mark_used("count") }
        }
        Ask::Majority => Query::Majority,
        Ask::ToleratedFailures => Query::ToleratedFailures,
        Ask::CommitIndex => {
            let leader = leader(scene).ok_or_else(|| messages::no_field("leader"))?;
            conditions.accept_value("subject", server_value(leader));
            Query::CommitIndex(leader)
        }
        Ask::Committed => entries(EntryClaim::Committed, false),
        Ask::Committable => entries(EntryClaim::Committable, false),
        Ask::Lost => entries(EntryClaim::Lost, false),
        Ask::Safe => entries(EntryClaim::Lost, true),
        Ask::Reply => Query::Message(parse_message(scene, conditions)?),
        Ask::Refusals | Ask::NextIndex => parse_refusals(scene, ask, conditions)?,
        Ask::Whether(claim) => Query::Whether(
            parse_assertion(claim, scene, conditions, None)
                .ok_or_else(|| messages::unread_question(&parsed.question))?,
        ),
        Ask::Statements | Ask::Possible | Ask::ElectionTime => Query::Statements,
    })
}

fn parse_refusals(scene: &Scene, ask: Ask, conditions: &Conditions) -> Result<Query, String> {
    let running = |id: ServerId| scene.server(id).filter(|server| server.up);
    let leader = leader(scene).and_then(running).ok_or_else(|| messages::no_field("leader"))?;
    let others = || scene.servers.iter().map(|server| server.id).filter(|id| *id != leader.id);
    let follower =
        conditions.server("follower").or_else(|| others().next().filter(|_| others().count() == 1));
    let follower = follower.filter(|id| *id != leader.id && running(*id).is_some());
    let follower = follower.ok_or_else(|| messages::no_field("follower"))?;
    conditions.mark_used("new");
    conditions.accept_value("nextIndex", leader.last().index.next().0);
    let by_term = conditions.number("byTerm") == Some(1);
    let backtracking = if by_term { Backtracking::ByTerm } else { Backtracking::OneByOne };
    Ok(Query::Refusals { leader: leader.id, follower, backtracking, next_index: ask == Ask::NextIndex })
}

/// Parses the election timers and message delays of a timing question, in milliseconds. The JSON field
/// `delay` is the default for pairs of servers that `delays` omits. The error names a missing field.
fn parse_timing(parsed: &ParsedQuestion<'_>, ask: Ask, conditions: &Conditions) -> Result<Timing, String> {
    let server = |name: &str| parsed.names.lookup(name);
    let timers = field(parsed.object, &["timers"]).map(Json::fields).unwrap_or_default();
    let timers = timers.iter().filter_map(|field| Some((server(&field.name)?, field.value.as_u64()?)));
    let timers: Vec<(ServerId, u64)> = timers.collect();
    let shown = &parsed.scene.servers;
    let crashed = conditions.server("down").or_else(|| shown.iter().find(|one| !one.up).map(|one| one.id));
    let crashed = crashed.ok_or_else(|| messages::no_field("crashed"))?;
    let others: Vec<&ServerInScene> = shown.iter().filter(|server| server.id != crashed).collect();
    let is_like_first = |one: &&ServerInScene| {
        others.first().is_some_and(|first| one.up && one.log == first.log && one.term == first.term)
    };
    if !others.iter().all(is_like_first) {
        return Err(messages::UNEQUAL_SERVERS.to_string());
    }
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
            let known = listed
                .iter()
                .filter(|(from, to, _)| [(*one, *other), (*other, *one)].contains(&(*from, *to)));
            let mut known = known.map(|(_, _, delay)| *delay);
            let delay = known.next().or(default_delay).ok_or_else(|| messages::no_field("delays"))?;
            if known.any(|again| again != delay) {
                return Err(messages::unknown_field(
                    &parsed.object.field("delays").map(source).unwrap_or_default(),
                ));
            }
            delays.push((*one, *other, delay));
        }
    }
    if timers.is_empty() {
        return Err(messages::no_field("timers"));
    }
    conditions.mark_used("timed");
    conditions.mark_used("leaderDown");
    conditions.accept_value("leader", server_value(crashed));
    conditions.accept_value("size", parsed.names.all().count() as u64);
    conditions
        .accept("timer", |stated| timers.iter().any(|(id, after)| stated == [server_value(*id), *after]));
    conditions.accept("everyDelay", |stated| delays.iter().all(|(_, _, delay)| stated == [*delay]));
    conditions.accept("electionTerm", |term| others.first().is_none_or(|one| term == [one.term.next().0]));
    let asks_when = ask == Ask::ElectionTime;
    Ok(Timing { crashed, term: Term(0), timers, delays, votes: Vec::new(), won: None, asks_when })
}

/// Builds the RequestVote or AppendEntries that a question is about. The error names a missing argument.
fn parse_message(scene: &Scene, conditions: &Conditions) -> Result<Message, String> {
    let required = |name: &str| conditions.number(name).ok_or_else(|| messages::no_argument(name));
    let entry = |index, term| -> Result<EntryId, String> {
        Ok(EntryId { index: Index(required(index)?), term: Term(required(term)?) })
    };
    let only = scene.servers.first().filter(|_| scene.servers.len() == 1).map(|server| server.id);
    let to = conditions.server("to").or(only).filter(|to| scene.server(*to).is_some_and(|server| server.up));
    let to = to.ok_or_else(|| messages::no_argument("to"))?;
    let term = Term(required("term")?);
    let body = if conditions.number("append").ok_or_else(|| messages::no_argument("type"))? == 1 {
        let prev_log = entry("prevLogIndex", "prevLogTerm")?;
        let terms = conditions.list("entries").unwrap_or_default();
        conditions.accept("noEntries", |_| terms.is_empty());
        let entries = terms.iter().map(|term| Entry::command(Term(*term), *b"x")).collect();
        Body::AppendEntries { prev_log, entries, leader_commit: Index(required("leaderCommit")?) }
    } else {
        Body::RequestVote { last_log: entry("lastLogIndex", "lastLogTerm")? }
    };
    // The receiver cannot tell a late message from any other.
    conditions.mark_used("late");
    // The sender matters only for votes. An unnamed sender gets an ID that no server in the question has.
    let from = conditions.server("from").or_else(|| ServerId::new(ServerId::MAX)).filter(|from| *from != to);
    Ok(Message { from: from.ok_or_else(|| messages::no_argument("from"))?, to, term, body })
}

/// Parses an option that is a statement. Returns `None` unless all of it is understood.
pub(super) fn parse_statement(text: &str, parsed: &ParsedQuestion<'_>) -> Option<Assertion> {
    let mut conditions = Conditions::default();
    let Ask::Whether(claim) = read_question(text, &parsed.names, &mut conditions).ok()?? else { return None };
    // Without “if”, a second clause would be a claim of its own.
    let is_conditional = conditions.mark_used("if");
    let without = (is_conditional && claim == Claim::Wins).then(|| conditions.server("down")).flatten();
    let assertion = parse_assertion(claim, &parsed.scene, &conditions, without)?;
    conditions.all_used().is_ok().then_some(assertion)
}

/// Builds the assertion of `claim`, in which the server `without` has crashed. Returns `None` if it names a
/// server or an entry that is not shown.
fn parse_assertion(
    claim: Claim,
    scene: &Scene,
    conditions: &Conditions,
    without: Option<ServerId>,
) -> Option<Assertion> {
    let negated = conditions.mark_used("not");
    let shown = |name: &str| conditions.server(name).filter(|id| scene.server(*id).is_some());
    let about_entry =
        |claim| Some(Assertion::Entry { claim, entry: find_entry(scene, conditions)?, negated });
    let statement = match claim {
        Claim::Votes => Statement::Votes { voter: shown("subject")?, candidate: shown("candidate")? },
        Claim::Wins => {
            let server = shown("subject").filter(|_| without.is_none_or(|id| scene.server(id).is_some()))?;
            conditions.accept_value("candidate", server_value(server));
            Statement::Wins { server, without }
        }
        Claim::Committed => return about_entry(EntryClaim::Committed),
        Claim::Committable => return about_entry(EntryClaim::Committable),
        Claim::Lost => return about_entry(EntryClaim::Lost),
    };
    Some(Assertion::Election { statement, negated })
}

/// Parses an option that names an entry. Returns `None` unless all of it is understood.
pub(super) fn parse_entry(text: &str, parsed: &ParsedQuestion<'_>) -> Option<EntryId> {
    // Without brackets, “1, 2” could be two entries.
    let conditions =
        read_entry(text, &parsed.names).filter(|read| !read.has("pair") || text.contains(['(', '[']))?;
    find_entry(&parsed.scene, &conditions).filter(|_| conditions.all_used().is_ok())
}

/// Returns the entry that `conditions` name. An index alone refers to the leader's entry if it has one.
/// Returns `None` if no server has the entry or the reference is ambiguous.
fn find_entry(scene: &Scene, conditions: &Conditions) -> Option<EntryId> {
    let (index, term, pair) =
        (conditions.number("index")?, conditions.number("entryTerm"), conditions.number("pair"));
    let is_named = |entry: &EntryId| match pair {
        // Index and term, in either order.
        Some(other) => [(index, other), (other, index)].contains(&(entry.index.0, entry.term.0)),
        None => entry.index.0 == index && term.is_none_or(|term| entry.term.0 == term),
    };
    let has_it =
        |id: &ServerId| scene.server(*id).is_some_and(|one| one.entries().any(|entry| is_named(&entry)));
    let owner =
        conditions.server("owner").or_else(|| leader(scene).filter(|id| pair.is_none() && has_it(id)));
    let logs = scene.servers.iter().filter(|server| owner.is_none_or(|owner| owner == server.id));
    let mut entries = logs.flat_map(ServerInScene::entries).filter(is_named);
    let first = entries.next()?;
    entries.all(|entry| entry == first).then_some(first)
}
