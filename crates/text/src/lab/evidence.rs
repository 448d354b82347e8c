//! Describes the history of competing commands. Each block is a heading, followed by indented items.

use super::shorten;
use super::story::command_name;
use crate::Numbering;
use crate::common::servers::server_list;
use raftglass_lab::{Harm, Milestone, MilestoneKind, Review, TurningPoint};
use raftglass_raft::{Body, Message};
use raftglass_sim::Micros;
use raftglass_trace::Request;

/// Maximum number of servers that are listed for one kind of milestone.
const MAX_MILESTONES: usize = 7;

/// Tells who got, saved, applied and lost each command, and what decided if `names_turning_point` is set. `when`
/// describes a time.
pub(super) fn history(
    harm: &Harm,
    review: Option<&Review>,
    names_turning_point: bool,
    when: &dyn Fn(Micros) -> String,
) -> Vec<String> {
    let mut lines = Vec::new();
    for (command, milestones) in &harm.commands {
        lines.push(t!("the history of “{command}”:", command = shorten(command)));
        let list = |is_kind: fn(MilestoneKind) -> bool| {
            let mut matching = milestones.iter().filter(|milestone| is_kind(milestone.kind));
            let item = |&Milestone { time, server, term, .. }: &Milestone| {
                t!("{server} ({when}, term {term})", server, when = when(time), term)
            };
            let mut items = Vec::from_iter(matching.by_ref().take(MAX_MILESTONES).map(item));
            items.extend(matching.next().map(|_| "…".to_owned()));
            (!items.is_empty()).then(|| items.join(", "))
        };
        let items = [
            list(|kind| kind == MilestoneKind::Proposed).map(|list| t!("  given to {list}", list)),
            list(|kind| kind == MilestoneKind::Received).map(|list| t!("  received by {list}", list)),
            list(|kind| kind == MilestoneKind::Saved).map(|list| t!("  saved by {list}", list)),
            list(|kind| matches!(kind, MilestoneKind::Applied(_)))
                .map(|list| t!("  applied by {list}", list)),
            list(|kind| kind == MilestoneKind::Removed)
                .map(|list| t!("  removed from the disk of {list}", list)),
        ];
        lines.extend(items.into_iter().flatten());
        lines.extend(review.and_then(|review| differing_indexes(review, command, milestones)));
    }
    lines.extend(
        harm.turning_point
            .iter()
            .filter(|_| names_turning_point)
            .map(|point| turning_point(point, &when(point.milestone.time))),
    );
    lines
}

/// Relates the index at which `command` was applied to its index in the log, which also counts no-ops. Returns
/// `None` if the command was sent at several indexes, since any of them may have been applied.
fn differing_indexes(review: &Review, command: &str, milestones: &[Milestone]) -> Option<String> {
    let applied = milestones.iter().find_map(|milestone| match milestone.kind {
        MilestoneKind::Applied(index) => Some(index),
        _ => None,
    })?;
    let requests = review.test()?.events.iter().filter_map(|event| {
        let Request::Message(Message { body: Body::AppendEntries { prev_log, entries, .. }, .. }) =
            &event.call()?.request
        else {
            return None;
        };
        Some(entries.iter().zip(1..).map(|(entry, offset)| (entry, prev_log.index.plus(offset))))
    });
    let mut copies = requests.flatten().filter(|(entry, _)| command_name(entry).as_deref() == Some(command));
    let (_, index) = copies.next()?;
    if copies.any(|(_, other)| other != index) {
        return None;
    }
    let entry = Numbering::of(&review.trace).index(index);
    (u64::try_from(entry) != Ok(applied.0))
        .then(|| t!("  applied with index {applied}, which is entry {entry} of the log", applied, entry))
}

fn turning_point(point: &TurningPoint, when: &str) -> String {
    let (server, command, holders) =
        (point.milestone.server, shorten(&point.command), server_list(point.holders));
    let holders = match point.is_saved {
        _ if point.holders.is_empty() => t!("no server has it on disk").to_owned(),
        true => t!("it is only on the disk of {holders}", holders),
        false => t!("only {holders} received it", holders),
    };
    match point.milestone.kind {
        MilestoneKind::Applied(_) => {
            t!(
                "decided at {when}: {server} applies “{command}”, but {holders}",
                when,
                server,
                command,
                holders
            )
        }
        MilestoneKind::Removed => t!(
            "decided at {when}: {server} removes “{command}” from its disk, although it was applied",
            when,
            server,
            command
        ),
        _ => t!(
            "decided at {when}: {server} becomes leader without “{command}”, which was applied. Either the commit was too early, \
             or a vote was wrong",
            when,
            server,
            command
        ),
    }
}
