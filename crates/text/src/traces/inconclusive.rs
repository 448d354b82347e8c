//! Explains why the check of a test in a trace is inconclusive.

use super::Locator;
use super::{finding, too_many_servers};
use crate::common::servers::server_list;
use crate::{Label, Sentence};
use raftglass_trace::{
    FieldForm, Judgement, LineProblem, SkipReason, Test, Trace, UnclearField, Unread, UnreadableLine,
    ValueForm,
};

const NOTHING_JUDGED: Label =
    label!("no reply in this test can be judged: the trace lacks the earlier events");
const PAPER_NAMES: &str = "RequestVote(term, lastLogIndex, lastLogTerm) → (term, voteGranted); \
    AppendEntries(term, prevLogIndex, prevLogTerm, entries, leaderCommit) → (term, success)";
const TRUNCATED: Label =
    label!("the test continues beyond the limit of the trace; its events up to there were judged");
const DAMAGED: Label =
    label!("the gzip file is damaged or cut off, and was read only in part. Check an intact copy");

/// Explains why a test without a definite error cannot be judged correct. Returns `None` if the result is
/// conclusive.
pub fn not_judged(trace: &Trace, test: &Test, judgement: &Judgement, locator: Locator) -> Option<String> {
    if !test.is_inconclusive(judgement) {
        return None;
    }
    if test.is_in_damaged_file {
        return Some(DAMAGED.to_string());
    }
    if test.has_too_many_servers {
        return Some(too_many_servers());
    }
    // The other reasons may follow from that line.
    if let Some(line) = test.unreadable_line {
        return Some(unreadable_line(line));
    }
    let nothing = (judgement.judged == 0).then(|| NOTHING_JUDGED.to_string());
    let doubt = || {
        let (event, doubt) = judgement.doubt.as_ref()?;
        let event = test.events.get(*event)?;
        let Sentence { sentence, .. } = finding(trace, test, event, doubt, locator);
        let reason = reason_for_doubt(test, judgement, event.line);
        Some(t!("{reason} Suspected, but not proven: {sentence}", reason, sentence))
    };
    let guessed = || {
        let (event, doubt) = judgement.doubt.as_ref()?;
        let line = test.events.get(*event)?.line;
        let mut sentences =
            vec![t!("line {line} cannot be judged, because the meaning of a field was guessed.", line)];
        sentences.extend(test.guesses_behind(doubt).map(|field| {
            t!(
                "If “{name}” is Figure 2's “{wanted}”, rename it; otherwise add “{wanted}”.",
                name = &*field.name,
                wanted = field.paper_name
            )
        }));
        (sentences.len() > 1).then(|| sentences.join(" "))
    };
    let inferred = || test.ambiguity.inferred_start.map(inferred_start);
    let truncated = || test.truncated.then(|| TRUNCATED.to_string());
    let unread = test.unread.as_ref().map(|why| unreadable_reason(trace, test, judgement, why));
    unread.or_else(guessed).or(nothing).or_else(doubt).or_else(inferred).or_else(truncated)
}

/// Explains why a trace line cannot be read, and how to fix it.
pub(super) fn unreadable_line(UnreadableLine { line, problem }: UnreadableLine) -> String {
    match problem {
        LineProblem::Syntax => t!(
            "line {line} is not valid JSON, which needs double quotes, and true, false and null in lower case. Write \
             the trace with a JSON library",
            line
        ),
        LineProblem::Time => {
            t!(
                "line {line} has an invalid time. Write t as a Unix time in microseconds, or as an ISO date",
                line
            )
        }
        LineProblem::MissingField(name, form) => {
            t!("line {line} needs a field “{name}”: {form}", line, name, form = describe_form(form))
        }
        LineProblem::InvalidField(name, form) => {
            t!("the field “{name}” in line {line} must be {form}", name, line, form = describe_form(form))
        }
        LineProblem::CutOff => {
            t!("line {line} ends before its JSON object does. Write the trace with a JSON library", line)
        }
    }
}

fn inferred_start(line: usize) -> String {
    t!(
        "from line {line}, the servers have none of their earlier state: either a new test begins, or they have lost it. \
         To be sure, write test and end lines",
        line
    )
}

/// Explains why the suspected fault in `line` is not proven, and how to settle that.
fn reason_for_doubt(test: &Test, judgement: &Judgement, line: usize) -> String {
    if let Some(ambiguity) = judgement.doubt_reason.and_then(|reason| ambiguity(reason, line)) {
        return ambiguity;
    }
    let is_limited_by = |reason| judgement.coverage.unchecked().iter().any(|item| item.reason == reason);
    if is_limited_by(SkipReason::NoCrash) {
        return t!(
            "line {line} is wrong, unless the server had already been stopped in its last second of replies before it \
             restarted. To be sure, write a crash line when it stops.",
            line
        );
    }
    let missing = t!("line {line} is wrong, unless an earlier call is missing or could not be parsed.", line);
    let advice = if is_limited_by(SkipReason::SeveralCounters) {
        t!(
            "The call numbers cannot rule that out, because they do not come from one counter for all servers."
        )
    } else if test.calls().all(|(_, call)| call.number.is_none()) {
        t!(
            "To be sure, number the calls, if all servers can share one counter (n in docs/reference/trace-format.md)."
        )
    } else {
        return missing;
    };
    [&missing, advice].join(" ")
}

/// Names the ambiguity on which a fault in `line` depends, and says how to settle it.
fn ambiguity(reason: SkipReason, line: usize) -> Option<String> {
    Some(match reason {
        SkipReason::TimeUnit => t!(
            "line {line} is wrong, unless the times have another unit than assumed. To be sure, write Unix times or dates in t.",
            line
        ),
        SkipReason::EqualTimes => t!(
            "line {line} is wrong, unless events with the same time happened in another order. To be sure, write t in microseconds.",
            line
        ),
        SkipReason::ClockStep => t!(
            "line {line} cannot be judged, because the times run backwards: a clock was set back, or the processes count from \
             different origins. To be sure, use a monotonic clock with one origin for all processes.",
            line
        ),
        SkipReason::SeveralClocks => t!(
            "line {line} is wrong, unless the servers' clocks differ. To be sure, let them write to one file on one machine.",
            line
        ),
        SkipReason::PossibleStart => t!(
            "line {line} is wrong, unless the restarted servers belong to another, smaller run. To be sure, write test and end lines.",
            line
        ),
        _ => return None,
    })
}

/// Explains why the calls of the RPC `name`, which has these `fields`, are not understood.
fn unclear_rpc(trace: &Trace, name: &str, fields: &[String], judged: usize) -> String {
    let unclear = trace.unclear.get(name).map_or(&[][..], Vec::as_slice);
    let mut sentences = vec![match unclear {
        [] => t!(
            "cannot match the fields of {name} to those of Figure 2. Fields found: {fields}.",
            name,
            fields = fields.join(", ")
        ),
        _ => t!("{name} cannot be judged.", name),
    }];
    if unclear.is_empty() {
        sentences.push(t!("Rename the RPC and its fields as in {rpcs}.", rpcs = PAPER_NAMES));
    }
    sentences.extend(unclear.iter().map(unclear_field));
    sentences.extend((judged > 0).then(|| t!("Replies to other RPCs that were judged: {judged}.", judged)));
    sentences.join(" ")
}

fn describe_form(form: ValueForm) -> &'static str {
    match form {
        ValueForm::Number => t!("an integer"),
        ValueForm::Server => t!("the number or name of a server"),
        ValueForm::Text => t!("a string"),
        ValueForm::Time => t!("a Unix time in microseconds, or an ISO date"),
        ValueForm::Duration => t!("a number of microseconds"),
        ValueForm::Message => t!("an object with the fields of the message"),
        ValueForm::Location => t!("an object with a source location in “at”"),
        ValueForm::Any => t!("any JSON value"),
    }
}

fn unclear_field(field: &UnclearField) -> String {
    let form = match field.form {
        FieldForm::Number => t!("an integer"),
        FieldForm::Server => t!("the number or name of a server"),
        FieldForm::Boolean => t!("true or false"),
        FieldForm::Entries => t!("a list of entries, each with a term and a command"),
    };
    let name = &field.name;
    match (field.is_missing, field.in_reply) {
        (true, true) => t!("Its reply needs a field “{name}”: {form}.", name, form),
        (true, false) => t!("Its request needs a field “{name}”: {form}.", name, form),
        (false, true) => t!("The field “{name}” of its reply must be {form}.", name, form),
        (false, false) => t!("The field “{name}” of its request must be {form}.", name, form),
    }
}

fn unreadable_reason(trace: &Trace, test: &Test, judgement: &Judgement, why: &Unread) -> String {
    match why {
        Unread::NoAnswer if test.calls().next().is_none() && test.torn == 0 => t!(
            "the servers sent no messages in this test. The first one should be a RequestVote, after an election \
             timer has run out"
        )
        .to_owned(),
        Unread::NoAnswer if test.has_starts() => t!("the servers started, but none of them replied to a request, so nothing can be judged").to_owned(),
        Unread::NoAnswer => t!(
            "this test has no server replies, so nothing can be judged. Rebuild your server program with the hook: in \
             the lab since 2026, make RUN=\"-run 3B\" raft1 builds it and runs the test"
        )
        .to_owned(),
        Unread::NoEntries => t!(
            "prevLogIndex grows, but no AppendEntries has any entries. Record them as a list in \"entries\". If the logs \
             are empty, prevLogIndex must be 0"
        )
        .to_owned(),
        Unread::MixedNames => t!(
            "the server names in \"at\" differ from those in the requests, so nothing can be judged. Use the same name \
             or number in both"
        )
        .to_owned(),
        Unread::SeveralGroups => t!(
            "the trace appears to have several groups, but its lines do not name their group. Record it again with the \
             current hook, or see \"group\" in docs/reference/trace-format.md"
        )
        .to_owned(),
        Unread::SeparateServers(some, others) => trace.rename(&t!(
            "{some} never exchange a call with {others}, so they may be separate clusters. Record each cluster in its own \
             file, or name each line's cluster in \"group\", even if there is only one",
            some = server_list(*some),
            others = server_list(*others)
        )),
        Unread::TermZero => t!(
            "a server asks for votes in term 0, so nothing can be judged. In Figure 2, currentTerm starts at 0 and is \
             incremented before each election"
        )
        .to_owned(),
        Unread::Rpc { name, fields } if fields.is_empty() => t!(
            "the arguments and reply of {name} are missing: see \"args\" and \"reply\" in docs/reference/trace-format.md",
            name
        ),
        Unread::Rpc { name, .. } if trace.ambiguous.binary_search(name).is_ok() => t!(
            "{name} has the fields of RequestVote, but may be a pre-vote. Name the real vote RequestVote, and a \
             pre-vote PreVote",
            name
        ),
        Unread::Rpc { name, fields } => unclear_rpc(trace, name, fields, judgement.judged),
    }
}
