//! Collects the conditions of a question from its words and fields, and applies them to its servers.

use super::conditions::{Conditions, server_id, server_value};
use super::fields::source;
use super::grammar::{Ask, read_question};
use super::parse::{ParsedQuestion, as_text, field, parse_log};
use super::text_parser::{ServerNames, contains_any};
use raftglass_practice::{Scene, ServerInScene};
use raftglass_raft::{Index, ServerId, Term};
use raftglass_text::learn::exam_solver as messages;
use raftglass_trace::{Field, Json};

/// Returns what the words of a question ask for, if anything, and all its conditions. The error names the
/// words or the field that are not understood.
pub(super) fn read(parsed: &ParsedQuestion<'_>) -> Result<(Option<Ask>, Conditions), String> {
    let mut conditions = Conditions::default();
    let ask = read_question(&parsed.question, &parsed.names, &mut conditions)?;
    let message = field(parsed.object, &["message"]).map(Json::fields).unwrap_or_default();
    for field in parsed.object.fields().iter().filter(|field| field.value != Json::Null) {
        match (&*field.name, field.value.as_str()) {
            ("assumptions" | "message", Some(text)) => {
                if read_question(text, &parsed.names, &mut conditions)?.is_some() {
                    return Err(messages::unused_condition(text));
                }
            }
            _ => add_field(field, &parsed.names, &mut conditions)?,
        }
    }
    for argument in message.iter().filter(|field| field.value != Json::Null) {
        add_argument(argument, &parsed.names, &mut conditions)?;
    }
    Ok((ask, conditions))
}

/// Adds the condition that a field of the question states, if any.
fn add_field(field: &Field<'_>, names: &ServerNames, conditions: &mut Conditions) -> Result<(), String> {
    let (name, values) = match &*field.name {
        "leader" => ("leader", servers(&field.value, names)),
        "follower" => ("follower", servers(&field.value, names)),
        "candidate" => ("candidate", servers(&field.value, names)),
        "crashed" => ("down", servers(&field.value, names)),
        "commitIndexBefore" => ("commitIndexBefore", field.value.as_u64().map(|index| vec![index])),
        "backtracking" => match field.value.as_str() {
            Some("term") => ("byTerm", Some(vec![1])),
            Some("entry") => ("byTerm", Some(vec![0])),
            _ => ("byTerm", None),
        },
        "log" => ("log", terms(&field.value)),
        "timers" | "delay" | "delays" => ("timed", Some(Vec::new())),
        "story" => ("story", Some(Vec::new())),
        _ => return Ok(()),
    };
    conditions.add(name, values.ok_or_else(|| messages::unknown_field(&source(field)))?, &source(field));
    Ok(())
}

/// Adds the condition that a field of the question's message states.
fn add_argument(field: &Field<'_>, names: &ServerNames, conditions: &mut Conditions) -> Result<(), String> {
    const NUMBERS: [&str; 6] =
        ["term", "lastLogIndex", "lastLogTerm", "prevLogIndex", "prevLogTerm", "leaderCommit"];
    let (name, values) = match &*field.name {
        "type" | "rpc" | "kind" => {
            let name = field.value.as_str().unwrap_or_default().to_lowercase().replace([' ', '_'], "");
            let is_append = ["appendentries", "heartbeat"].contains(&&*name);
            ("append", (is_append || name == "requestvote").then(|| vec![is_append.into()]))
        }
        "from" | "candidateId" | "leaderId" => ("from", servers(&field.value, names)),
        "to" => ("to", servers(&field.value, names)),
        "entries" => ("entries", terms(&field.value)),
        other => match NUMBERS.into_iter().find(|name| *name == other) {
            Some(name) => (name, field.value.as_u64().map(|number| vec![number])),
            None => return Ok(()),
        },
    };
    conditions.add(name, values.ok_or_else(|| messages::unknown_field(&source(field)))?, &source(field));
    Ok(())
}

fn servers(value: &Json<'_>, names: &ServerNames) -> Option<Vec<u64>> {
    let text = as_text(value).filter(|text| !contains_any(text, &[" or ", "或"]))?;
    Some(names.parse_set(&text)?.iter().map(server_value).collect())
}

fn terms(value: &Json<'_>) -> Option<Vec<u64>> {
    Some(parse_log(value)?.iter().map(|term| term.0).collect())
}

/// Returns the leader with the highest term, or `None` if there is none or that term has two. A deposed leader
/// may not have stepped down yet.
pub(super) fn leader(scene: &Scene) -> Option<ServerId> {
    let leaders = || scene.servers.iter().filter(|server| server.leads);
    let newest = leaders().max_by_key(|server| server.term)?;
    (leaders().filter(|server| server.term == newest.term).count() == 1).then_some(newest.id)
}

/// Applies the conditions about the leader and about crashes to the servers, and marks those that agree with
/// the result. Whether a crash is relevant depends on the question, so `down` is not marked.
pub(super) fn apply(parsed: &mut ParsedQuestion<'_>, conditions: &Conditions) {
    let (scene, names) = (&mut parsed.scene, &parsed.names);
    // A server may be named “leader”, as in Figure 7.
    let by_name = names.lookup("leader");
    let stated = conditions.peek("leader").first().copied().and_then(server_id);
    let has_leader = scene.servers.iter().any(|server| server.leads);
    let down = conditions.peek("down");
    for server in &mut scene.servers {
        server.leads |= !has_leader && Some(server.id) == stated.or(by_name.filter(|_| server.up));
        server.up &= !down.contains(&server_value(server.id));
    }
    let leader = leader(scene);
    let crashed: Vec<ServerId> = scene.servers.iter().filter(|one| !one.up).map(|one| one.id).collect();
    if conditions.has("leaderDown") {
        let old = leader.or(by_name).or(crashed.first().copied().filter(|_| crashed.len() == 1));
        if let Some(server) = scene.servers.iter_mut().find(|server| Some(server.id) == old) {
            server.up = false;
            conditions.mark_used("leaderDown");
        }
    }
    if let Some(server) = scene.servers.iter_mut().find(|server| Some(server.id) == leader) {
        conditions.accept_value("leader", server_value(server.id));
        let term = conditions.peek("leaderTerm").first().copied().unwrap_or_default();
        server.term = server.term.max(Term(term));
        conditions.accept_value("leaderTerm", server.term.0);
        // Without a stated term, that of a new leader is unknown.
        conditions.accept("new", |_| term > 0 || server.term > server.last().term);
        let before = conditions.peek("commitIndexBefore").first().copied();
        if let Some(before) = before.filter(|before| *before <= server.last().index.0) {
            conditions.accept_value("commitIndexBefore", before);
            server.commit = Some(Index(before));
        }
    }
    conditions.mark_used("if");
    conditions.accept("running", |_| down.is_empty() && scene.servers.iter().all(|server| server.up));
    conditions.accept("noLogs", |_| scene.servers.iter().all(|server| server.log.is_empty()));
    conditions.accept("cutOff", |_| conditions.mark_used("reconnected"));
    conditions.accept_value("shown", scene.servers.len() as u64);
    conditions.accept("confirmed", |values| is_all_confirmed(scene, values));
}

/// Returns whether the servers in `values`, which ends with an index, have confirmed everything that the
/// followers share with the leader from that index on. The solver assumes that all replies have arrived.
fn is_all_confirmed(scene: &Scene, values: &[u64]) -> bool {
    let (Some(leader), Some((index, confirmed))) =
        (leader(scene).and_then(|id| scene.server(id)), values.split_last())
    else {
        return false;
    };
    let followers = || scene.servers.iter().filter(|server| server.id != leader.id);
    let shared =
        |server: &ServerInScene| leader.entries().take_while(|entry| server.has(*entry)).count() as u64;
    let holders: Vec<u64> =
        followers().filter(|server| shared(server) >= *index).map(|server| server_value(server.id)).collect();
    // Earlier entries matter only if the named servers and the leader are not a majority.
    holders.len() + 1 >= scene.majority()
        && followers().all(|server| shared(server) <= *index)
        && holders.iter().all(|holder| confirmed.contains(holder))
        && confirmed.iter().all(|server| holders.contains(server))
}
