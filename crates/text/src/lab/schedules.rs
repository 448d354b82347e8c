//! The output of the lab's `safety` part, with the story of a failed schedule.

use super::shorten;
use crate::common::servers::server_list;
use crate::{Label, traces};
use raftglass_lab::schedules::{Action, Address, Delivery, InvalidLine, MAX_TRAFFIC, Run, Step, StepRecord};
use raftglass_raft::ServerId;
use raftglass_trace::EventKind;
use std::collections::BTreeSet;

/// The description of the part in the list of tests.
pub const ABOUT_SAFETY: Label =
    label!("short schedules on 2 to 5 servers, with late and duplicate messages, and crashes at bad moments");
/// Note for a failure that depends on a duplicated message.
pub const NEEDS_DUPLICATE: Label = label!(
    "this run has a message that arrives twice, which MIT's tests never do. It fails with --strict, or if safety is named"
);
/// The reason why a check of progress was cut short.
pub const PROGRESS_NOT_CHECKED: Label = label!(
    "progress was not checked to the end, because the servers need too many events. Use longer timers"
);
/// Note for schedules whose messages could not be checked.
pub const JUDGED_BY_ANSWERS: Label =
    label!("checked for harm and stalls, but not every message could be compared with Figure 2");
/// Failure of a schedule with an unsafe step.
pub const UNSAFE_SCHEDULE: Label = label!("a step can break safety");
/// The error for `--replay` without a file.
pub const NO_SCHEDULE: Label =
    label!("--replay needs a file: raftglass lab --replay lab.schedule -- PROGRAM");
/// Note for a failed schedule that is reported in full.
pub const NOT_SHRUNK: Label = label!(
    "the run is not shortened, because the program hung, exceeded a limit or did not repeat its answers"
);
/// Note for a program without a disk.
pub const NO_RESTARTS: Label = label!("no server was restarted, because the program has no disk");
/// Progress while a failed schedule is made shorter.
pub const SHRINKING: Label = label!("found a failure; looking for a shorter one");

/// Formats the number of schedules that passed, and their total number of steps.
pub fn schedules_run(schedules: u64, steps: u64) -> String {
    t!("{schedules} schedules, {steps} steps", schedules, steps = crate::common::units::grouped(steps))
}

/// Formats the number of steps of a replayed schedule.
pub fn steps_run(steps: usize) -> String {
    t!("{steps} steps", steps)
}

/// Returns the note on schedules whose messages were not understood well enough.
pub fn schedules_not_judged(schedules: u64) -> String {
    t!("schedules that could not be checked against Figure 2: {schedules}", schedules)
}

/// Returns the error for a schedule's file that is not understood.
pub fn invalid_schedule(file: &str, InvalidLine(line): InvalidLine) -> String {
    format!("{file}:{line}: {NOT_A_SCHEDULE}")
}

/// Error for an invalid line of a schedule, printed after its location.
pub const NOT_A_SCHEDULE: Label =
    label!("not a line of a schedule. --replay takes the lab.schedule of a failed safety test");

/// Returns the note for a replay in which some steps had no effect.
pub fn steps_skipped(skipped: usize, steps: usize) -> String {
    t!("{skipped} of {steps} steps were skipped, because the servers now behave differently", skipped, steps)
}

/// Returns the note for a replay that ended early, at [`MAX_TRAFFIC`].
pub fn steps_beyond_limit(skipped: usize, steps: usize) -> String {
    t!(
        "{skipped} of {steps} steps were skipped, because the run reached the limit of {limit} events and requests",
        skipped,
        steps,
        limit = crate::common::units::grouped(MAX_TRAFFIC)
    )
}

pub fn story_heading(run: &Run) -> String {
    t!("on {servers} new servers, where all other messages are lost or late:", servers = run.schedule.servers)
}

/// Describes each step of a run in one numbered line.
pub fn story(run: &Run) -> Vec<String> {
    story_ending(run, usize::MAX)
}

/// Describes the last `count` steps of a run. Each description searches the whole trace.
pub(super) fn story_ending(run: &Run, count: usize) -> Vec<String> {
    let line = |(step, record): (&Step, &StepRecord)| {
        let effects = if let Action::Connect(_) = step.action { recovery(record) } else { effects(record) };
        let sentences = [describe_step(run, step, record)].into_iter().chain(effects);
        format!("{:2}. {}", step.number, sentences.collect::<Vec<_>>().join("; "))
    };
    run.schedule
        .steps
        .iter()
        .zip(&run.records)
        .skip(run.records.len().saturating_sub(count))
        .map(line)
        .collect()
}

fn describe_step(run: &Run, step: &Step, record: &StepRecord) -> String {
    let server = record.server;
    match (step.action, &record.request) {
        (Action::Timer(_), _) => t!("{server}'s timer fires", server),
        (Action::Command(_), _) => gets_command(record).unwrap_or_default(),
        (Action::Connect(servers), _) => {
            t!("new messages and timers are on time for {servers}", servers = server_list(servers))
        }
        (Action::Restart(_), _) => t!("{server} crashes and restarts", server),
        (Action::Deliver(Address::Request { step: sent, .. }), Some(delivery)) => {
            let request = describe_request(run, delivery, server);
            match delivery.is_duplicate {
                true => t!("{request} (a duplicate, sent in step {sent})", request, sent),
                false if sent.saturating_add(1) == step.number => request,
                false => t!("{request} (sent in step {sent})", request, sent),
            }
        }
        (Action::Deliver(Address::Request { step, .. } | Address::Reply(step)), _) => {
            t!("{server} gets the reply from step {step}", server, step)
        }
    }
}

/// Describes a request with its terms, entries and reply if the trace understands it, and otherwise by its name.
fn describe_request(run: &Run, delivery: &Delivery, to: ServerId) -> String {
    let understood = run.review.as_ref().and_then(|review| {
        let is_delivery = |kind: &EventKind| {
            matches!(kind, EventKind::Call(call) if call.number == Some(delivery.call) && call.parties().is_some())
        };
        let event = review.test()?.events.iter().find(|event| is_delivery(&event.what))?;
        let (request, outcome) = traces::event(&review.trace, event);
        Some(format!("{request}: {}", outcome?))
    });
    understood.unwrap_or_else(|| {
        t!("{from} sends {to} {rpc}", from = delivery.from, to, rpc = shorten(&delivery.rpc))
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
    let applied = record
        .applied
        .last()
        .map(|last| t!("{server} applies up to index {index}", server, index = last.index));
    role.into_iter().chain(applied).collect()
}

// Names from earlier releases.
#[doc(hidden)]
pub const NO_LEADER_IN_SCHEDULES: Label = label!("no server became leader in any schedule");
