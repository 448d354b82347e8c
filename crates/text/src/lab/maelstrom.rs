//! The output of `raftglass lab --maelstrom`.

use super::shorten;
use crate::common::units::{seconds, truncated};
use crate::{Label, Sentence, traces};
use raftglass_lab::maelstrom::{MalformedReply, NodeFailure, Outcome, name};
use raftglass_lab::{Review, Severity};
use raftglass_trace::{Json, Unread};

/// Number of characters shown on each side of the error in an invalid line.
const CONTEXT_CHARS: usize = 40;

/// Progress line while the trace of a Maelstrom run is checked.
pub const CHECKING_MESSAGES: Label = label!("checking the messages against Figure 2");
/// First line of a log of standard error that has exceeded its size limit.
pub const EARLIER_LINES_DROPPED: Label = label!("earlier lines were dropped");

/// The findings of one run with the Maelstrom protocol.
#[derive(Default)]
pub struct NodeReport {
    /// The reason why the run failed, or `None` if it did not.
    pub failure: Option<String>,
    /// The first step that can break safety, and its line in the trace.
    pub unsafe_step: Option<(usize, Sentence)>,
    /// The first deviation from Figure 2 that is not known to be unsafe, and its line in the trace.
    pub slow_step: Option<(usize, Sentence)>,
    /// The warning that clients ignored a reply.
    pub ignored_reply: Option<String>,
    /// The warning that a node printed an empty line.
    pub empty_line: Option<String>,
    /// The warning that a reply to a client does not match Maelstrom's schema.
    pub malformed_reply: Option<String>,
    /// The reason why the clients' history could not be checked.
    pub history_not_judged: Option<String>,
    /// The reason why the messages between the nodes could not be checked against Figure 2.
    pub trace_not_judged: Option<String>,
}

impl NodeReport {
    /// Checks the trace of a run against Figure 2, and describes all findings. With `strict`, each finding is
    /// a failure.
    pub fn of(outcome: &Outcome, strict: bool) -> NodeReport {
        let mut report = NodeReport::of_trace(outcome);
        // A run that a node cut short is not expected to be conclusive.
        report.trace_not_judged.take_if(|_| outcome.failure.is_some());
        report.history_not_judged = outcome
            .undecided_key
            .as_ref()
            .map(|key| t!("the history of key {key} has too many possible orders to check", key));
        report.ignored_reply = outcome.ignored_reply.map(|node| {
            t!(
                "{node} sent a client a message without an integer in_reply_to, and clients ignore those",
                node = name(node)
            )
        });
        report.empty_line = outcome.empty_line.map(|node| {
            t!(
                "{node} printed an empty line, which Maelstrom rejects. Print only messages to standard output",
                node = name(node)
            )
        });
        report.malformed_reply = outcome.malformed_reply.as_ref().map(malformed_reply);
        let notes = [
            &report.empty_line,
            &report.ignored_reply,
            &report.malformed_reply,
            &report.history_not_judged,
            &report.trace_not_judged,
        ];
        let has_notes = report.slow_step.is_some() || notes.iter().any(|note| note.is_some());
        let other_failure = if report.unsafe_step.is_some() {
            Some(t!("a step between the nodes can break safety"))
        } else {
            (strict && has_notes)
                .then(|| t!("with --strict, a warning or a run that is not judged is a failure"))
        };
        report.failure = node_run(outcome).or_else(|| other_failure.map(str::to_owned));
        report
    }

    /// Returns the findings in the messages between the nodes.
    fn of_trace(outcome: &Outcome) -> NodeReport {
        let not_judged =
            |why: &str| NodeReport { trace_not_judged: Some(why.to_owned()), ..NodeReport::default() };
        let review = Review::of(&outcome.trace);
        let test =
            review.as_ref().and_then(Review::test).filter(|test| test.unread != Some(Unread::NoAnswer));
        let Some((review, test)) = review.as_ref().zip(test) else {
            return not_judged(t!(
                "no node replied to another node. A reply needs the msg_id of its request as in_reply_to"
            ));
        };
        // A reply that is paired with the wrong request makes a correct step look wrong.
        let is_clean = review.is_conclusive() && review.judgement.faults().next().is_none();
        if outcome.has_ambiguous_replies && !is_clean && test.unread.is_none() {
            return not_judged(t!(
                "the replies between the nodes cannot be matched to their requests. Give each request its own msg_id, and each reply an in_reply_to"
            ));
        }
        let findings = if outcome.has_ambiguous_replies { Vec::new() } else { review.findings() };
        let first = |is_unsafe: bool| {
            let (step, severity) =
                findings.iter().find(|(_, severity)| (*severity == Severity::Unsafe) == is_unsafe)?;
            Some((step.line, super::departures::departure(review, *step, *severity, traces::Locator::Line)))
        };
        NodeReport {
            unsafe_step: first(true),
            slow_step: first(false),
            trace_not_judged: traces::not_judged(
                &review.trace,
                test,
                &review.judgement,
                traces::Locator::Line,
            ),
            ..NodeReport::default()
        }
    }
}

/// Formats the progress of a test with the Maelstrom protocol, in seconds.
pub fn seconds_of(done: u64, all: u64) -> String {
    t!("{done} of {all} seconds", done, all)
}

/// Formats the progress of the linearizability check.
pub fn keys_checked(done: usize, all: usize) -> String {
    t!("checking the history: {done} of {all} keys", done, all)
}

/// Returns the error for an invalid number of Maelstrom nodes.
pub fn invalid_node_count(max: u8) -> String {
    t!("--nodes must be a number from 1 to {max}.", max)
}

/// Formats the seed and the result of a test with the Maelstrom protocol.
pub fn node_result(seed: u64, outcome: &Outcome, report: &NodeReport) -> String {
    let result = report.failure.clone().or_else(|| report.history_not_judged.clone());
    t!("seed {seed}: {result}", seed, result = result.unwrap_or_else(|| answered(outcome.answered.0)))
}

/// Returns the success message of a test with the Maelstrom protocol, in which `commands` commands were
/// answered.
pub fn answered(commands: usize) -> String {
    t!("{commands} commands were answered, and the history is linearizable", commands)
}

/// Formats the numbers of commands with an answer, an error and no reply.
pub fn command_counts(outcome: &Outcome) -> String {
    t!(
        "commands: {answered} answered, {errors} with an error, {unanswered} without a reply",
        answered = outcome.answered.0,
        errors = outcome.errors,
        unanswered = outcome.unanswered
    )
}

/// Returns the line that names the file with the nodes' standard error.
pub fn node_log(file: &str) -> String {
    t!("standard error of all nodes: {file}", file)
}

/// Explains the failure of a node, or the failure that the clients saw, if any. [`NodeReport`] has all
/// findings, including the checks that gave no result.
pub fn node_run(outcome: &Outcome) -> Option<String> {
    let key = outcome.evidence.as_ref().and_then(|evidence| Some(evidence.operations.first()?.command.key()));
    let why = outcome.failure.as_ref().map(node_failure);
    let why = why.or_else(|| key.map(|key| t!("the answers for key {key} are not linearizable: no order of the commands explains the last answer", key)));
    why.or_else(|| match outcome.answered {
        (0, _) => Some(t!("no command was answered").to_owned()),
        (_, 0) => Some(t!("no command was answered in the 10 seconds after the last fault").to_owned()),
        _ => outcome.never_succeeded.map(|kind| t!("no {kind} succeeded", kind)),
    })
}

fn node_failure(failure: &NodeFailure) -> String {
    let node = name(failure.node());
    match failure {
        NodeFailure::NotThere(_) => t!("{node} did not answer init within 15 seconds", node),
        NodeFailure::NoMessage(_, line) if matches!(Json::read(line), Some((Json::Object(_), _))) => t!(
            "{node} printed “{line}”, but a message needs the strings src and dest, and a body",
            node,
            line = truncated(line, 2 * CONTEXT_CHARS)
        ),
        NodeFailure::NoMessage(_, line) => t!(
            "{node} printed “{line}”, which is not a message. Print debug output to standard error",
            node,
            line = around_error(line)
        ),
        NodeFailure::Ended(_) => t!("the program of {node} ended", node),
        NodeFailure::UnknownDestination(_, destination) => t!(
            "{node} sent a message to “{destination}”, which is neither a node nor a client. The lab has none of Maelstrom's services",
            node,
            destination = shorten(destination)
        ),
        NodeFailure::WrongReplyType(_, request, kind) => {
            t!(
                "{node} answered {request} with the type {kind}, not {request}_ok",
                node,
                request,
                kind = shorten(kind)
            )
        }
        NodeFailure::WrongValueType(_, value) => {
            t!(
                "{node} answered a read with {value}, but clients write only integers",
                node,
                value = shorten(value)
            )
        }
        NodeFailure::UnknownSource(_, source) => t!(
            "{node} sent a message with the src “{source}”, which is neither a node nor a client. Use the node_id from init",
            node,
            source = shorten(source)
        ),
        NodeFailure::InvalidField(_, field) => t!(
            "{node} sent a message with {field}, but Maelstrom allows only src, dest, body and an integer id",
            node,
            field = shorten(field)
        ),
        NodeFailure::LineTooLong(_, megabytes) => {
            t!("{node} printed a line of more than {megabytes} MiB", node, megabytes)
        }
        NodeFailure::Memory(_, megabytes) => {
            t!("{server} used more than {megabytes} MiB of memory", server = node, megabytes)
        }
    }
}

fn malformed_reply(MalformedReply { node, request, field }: &MalformedReply) -> String {
    let node = name(*node);
    match field {
        Some(field) => t!(
            "{node} sent a {request}_ok with {field}, which Maelstrom does not count as a success. Remove that field",
            node,
            request,
            field = shorten(field)
        ),
        None => t!(
            "{node} sent a read_ok without a value, which Maelstrom rejects. For a missing key, send error 20",
            node
        ),
    }
}

/// Returns the part of a line in which it stops being valid JSON.
fn around_error(line: &str) -> String {
    let offset = Json::error_offset(line);
    let skipped =
        line.char_indices().take_while(|(at, _)| *at < offset).count().saturating_sub(CONTEXT_CHARS);
    let rest: String = line.chars().skip(skipped).collect();
    format!("{}{}", if skipped > 0 { "…" } else { "" }, truncated(&rest, 2 * CONTEXT_CHARS))
}

/// Formats the last ten answered commands on the key whose history is not linearizable, one per line. Empty
/// if there is no such key.
pub fn evidence(outcome: &Outcome) -> Vec<String> {
    const MAX_LINES: usize = 10;
    let Some(evidence) = &outcome.evidence else { return Vec::new() };
    let answers =
        evidence.operations.iter().filter_map(|operation| Some((operation.answered.as_ref()?, operation)));
    let mut answers: Vec<_> = answers.collect();
    answers.sort_by_key(|((at, _), _)| *at);
    let lines =
        answers.iter().skip(answers.len().saturating_sub(MAX_LINES)).map(|((at, answer), operation)| {
            let (from, client, command) = (seconds(operation.invoked), operation.client, &operation.command);
            format!("{from} – {}  c{client}: {command} → {answer}", seconds(*at))
        });
    let refused = outcome.refused_write.as_ref().map(|(write, code)| {
        t!("“{command}” got error {code}, which means that it had no effect", command = write.command, code)
    });
    lines.chain(refused).collect()
}
