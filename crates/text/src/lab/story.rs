//! Tells a failed schedule step by step. Entries have their log index, and commands their name.

use super::shorten;
use crate::common::servers::server_list;
use crate::common::units::truncated;
use crate::traces;
use raftglass_lab::schedules::{Action, Address, Delivery, Run, StepRecord};
use raftglass_raft::{Body, Entry, Message, Payload, ServerId};
use raftglass_trace::{EventKind, Request};
use std::collections::BTreeSet;
use std::ops::Range;

/// Maximum numbers of lines that are shown up to the deciding step, and after it.
const MAX_LINES: (usize, usize) = (45, 15);
/// Maximum number of characters shown of the arguments or the reply of an unknown RPC.
const MAX_JSON_CHARS: usize = 200;

pub fn story_heading(run: &Run) -> String {
    match run.schedule.servers {
        1 => t!("on one new server:").to_owned(),
        servers => t!("on {servers} new servers, where all other messages are lost or late:", servers),
    }
}

/// Describes each step of a run in one numbered line.
pub fn story(run: &Run) -> Vec<String> {
    (0..run.records.len()).map(|index| line(run, index..index + 1)).collect()
}

/// Describes a run with repeated steps folded, and marks the record with the index `deciding`. Of a long run, the
/// lines before that step and before the end are shown, and the omissions are named.
pub(super) fn short_story(run: &Run, deciding: Option<usize>) -> Vec<String> {
    let mut groups: Vec<Range<usize>> = Vec::new();
    for index in 0..run.records.len() {
        match groups.last_mut() {
            Some(group)
                if repeats(run, index) && deciding.is_none_or(|it| it != index && it + 1 != index) =>
            {
                group.end += 1
            }
            _ => groups.push(index..index + 1),
        }
    }
    let (before, after) =
        groups.split_at(groups.partition_point(|group| deciding.is_none_or(|it| group.start <= it)));
    let mut lines = Vec::new();
    for (groups, limit) in [(before, MAX_LINES.0), (after, MAX_LINES.1)] {
        let (omitted, shown) = groups.split_at(groups.len().saturating_sub(limit));
        if let Some((first, last)) = omitted.first().zip(omitted.last()) {
            let [first, last] = [first.start, last.end - 1].map(|index| run.schedule.steps[index].number);
            lines.push(t!("(steps {first} to {last} are left out here)", first, last));
        }
        lines.extend(shown.iter().map(|group| match line(run, group.clone()) {
            line if deciding == Some(group.start) => t!("{line}  ← the deciding step", line),
            line => line,
        }));
    }
    lines
}

/// Returns whether the step at `index` is the same timer or proposal as the one before, and neither has more effect
/// than a new term.
fn repeats(run: &Run, index: usize) -> bool {
    let action = run.schedule.steps[index].action;
    matches!(action, Action::Timer(_) | Action::Command(_))
        && run.schedule.steps[index - 1].action == action
        && run.records[index - 1..=index]
            .iter()
            .all(|record| !record.became_leader && record.applied.is_empty())
}

/// Describes consecutive steps with the same action.
fn line(run: &Run, indexes: Range<usize>) -> String {
    let (steps, records) = (&run.schedule.steps[indexes.clone()], &run.records[indexes]);
    let (count, first, last) = (steps.len(), &records[0], &records[records.len() - 1]);
    let server = first.server;
    let mut sentences = vec![match (steps[0].action, &first.request) {
        (Action::Timer(_), _) if count > 1 => t!("{server}'s timer fires {count} times", server, count),
        (Action::Timer(_), _) => t!("{server}'s timer fires", server),
        (Action::Command(_), _) if count > 1 => {
            let [first, last] = [first, last].map(|record| record.command.as_deref().unwrap_or_default());
            t!("{server} gets the commands {first} to {last}", server, first, last)
        }
        (Action::Command(_), _) => gets_command(first).unwrap_or_default(),
        (Action::Connect(servers) | Action::CatchUp(servers), _) => {
            t!("{servers} run normally", servers = server_list(servers))
        }
        (Action::Restart(_), _) => t!("{server} crashes and restarts", server),
        (Action::Deliver(Address::Request { step: sent, .. }), Some(delivery)) => {
            let request = describe_request(run, delivery, server);
            match delivery.is_duplicate {
                true => t!("{request} (a duplicate, sent in step {sent})", request, sent),
                false if sent.saturating_add(1) == steps[0].number => request,
                false => t!("{request} (sent in step {sent})", request, sent),
            }
        }
        (Action::Deliver(Address::Request { step, .. } | Address::Reply(step)), _) => {
            t!("{server} gets the reply from step {step}", server, step)
        }
    }];
    match steps[0].action {
        Action::Connect(_) | Action::CatchUp(_) => sentences.extend(recovery(first)),
        _ => sentences
            .extend(effects(records.iter().rfind(|record| record.new_term.is_some()).unwrap_or(last))),
    }
    // Saves matter only to a server that restarts.
    let restarts = run.schedule.steps.iter().any(|step| step.action == Action::Restart(server));
    sentences.extend((restarts && last.saved).then(|| t!("{server} saves", server)));
    let (first, last) = (steps[0].number, steps[count - 1].number);
    let numbers = if count > 1 { format!("{first:2}–{last}") } else { format!("{first:2}") };
    format!("{numbers}. {}", sentences.join("; "))
}

/// Describes a request with its terms, entries and reply if the trace understands it, and otherwise by its JSON.
fn describe_request(run: &Run, delivery: &Delivery, to: ServerId) -> String {
    let understood = run.review.as_ref().and_then(|review| {
        let is_delivery = |kind: &EventKind| {
            matches!(kind, EventKind::Call(call) if call.number == Some(delivery.call) && call.parties().is_some())
        };
        let event = review.test()?.events.iter().find(|event| is_delivery(&event.what))?;
        let (request, outcome) = traces::event(&review.trace, event);
        Some(match commands(&event.call()?.request) {
            Some(commands) => format!("{request} ({commands}): {}", outcome?),
            None => format!("{request}: {}", outcome?),
        })
    });
    understood.unwrap_or_else(|| {
        let request = t!("{from} sends {to} {rpc}", from = delivery.from, to, rpc = shorten(&delivery.rpc));
        let [args, reply] = [&delivery.args, delivery.reply.as_deref().unwrap_or("null")]
            .map(|json| truncated(json, MAX_JSON_CHARS));
        format!("{request} {args} → {reply}")
    })
}

/// Names the first and the last command of an AppendEntries.
fn commands(request: &Request) -> Option<String> {
    let Request::Message(Message { body: Body::AppendEntries { entries, .. }, .. }) = request else {
        return None;
    };
    range_of(entries.iter().filter_map(command_name))
}

/// Returns the command of an entry in a trace, without the quotes of its JSON.
pub(super) fn command_name(entry: &Entry) -> Option<String> {
    let Payload::Command(command) = &entry.payload else { return None };
    Some(traces::short_command(command).trim_matches('"').to_owned()).filter(|name| !name.is_empty())
}

/// Lists up to two `names`, or the first and the last of more.
fn range_of(mut names: impl DoubleEndedIterator<Item = String>) -> Option<String> {
    let first = names.next()?;
    Some(match (names.next_back(), names.next()) {
        (None, _) => first,
        (Some(last), None) => format!("{first}, {last}"),
        (Some(last), Some(_)) => format!("{first} … {last}"),
    })
}

fn gets_command(record: &StepRecord) -> Option<String> {
    Some(t!(
        "{server} gets the command {command}",
        server = record.server,
        command = record.command.as_ref()?
    ))
}

/// Describes what connected servers do: the last election and command, and each server's last apply.
fn recovery(record: &StepRecord) -> Vec<String> {
    let mut kinds = BTreeSet::new();
    let is_last_of_kind = |part: &&StepRecord| {
        kinds.insert((part.became_leader, part.command.is_some(), part.applied.first().map(|_| part.server)))
    };
    let parts: Vec<&StepRecord> = record.parts.iter().rev().filter(is_last_of_kind).collect();
    parts.into_iter().rev().flat_map(|part| gets_command(part).into_iter().chain(effects(part))).collect()
}

fn effects(record: &StepRecord) -> Vec<String> {
    let server = record.server;
    let role = match (record.became_leader, record.new_term) {
        (true, _) => Some(t!("{server} becomes leader", server)),
        // A request's own description has the term.
        (false, Some(term)) if record.request.is_none() => {
            Some(t!("{server} moves to term {term}", server, term))
        }
        (false, _) => None,
    };
    let applied =
        range_of(record.applied.iter().filter_map(|it| it.command.as_ref().map(traces::short_command)));
    role.into_iter()
        .chain(applied.map(|commands| t!("{server} applies {commands}", server, commands)))
        .collect()
}
