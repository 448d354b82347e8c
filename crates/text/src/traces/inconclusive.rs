//! Explains why the check of a test in a trace is inconclusive.

use super::fault;
use crate::{Label, Sentence};
use raftglass_trace::{Judgement, Test, Trace, Unread};

const NOTHING_JUDGED: Label =
    label!("no reply in this test can be judged: the trace lacks the earlier events");

/// Explains why a test without a definite error cannot be judged correct. Returns `None` if the result is
/// conclusive.
pub fn not_judged(trace: &Trace, test: &Test, judgement: &Judgement) -> Option<String> {
    if judgement.first.is_some() {
        return None;
    }
    let nothing = (judgement.judged == 0).then(|| NOTHING_JUDGED.to_string());
    let doubt = || {
        let (event, doubt) = judgement.doubt.as_ref()?;
        let (line, Sentence { sentence, .. }) = (test.events.get(*event)?.line, fault(trace, doubt));
        if test.blur > 0 {
            return Some(t!(
                "line {line} is wrong, unless an earlier call is missing, or calls with the same timestamp were reordered. To be \
                 sure, number your calls and record times in microseconds (n and t in docs/trace.md). {sentence}",
                line,
                sentence
            ));
        }
        Some(t!(
            "line {line} is wrong, unless an earlier call is missing or could not be parsed. To be sure, number your calls \
             (n in docs/trace.md). {sentence}",
            line,
            sentence
        ))
    };
    test.unread.as_ref().map(|why| unreadable_reason(why, test)).or(nothing).or_else(doubt)
}

fn unreadable_reason(why: &Unread, test: &Test) -> String {
    match why {
        Unread::NoAnswer if test.calls().next().is_none() && test.torn == 0 => t!(
            "the servers sent no messages in this test. The first one should be a RequestVote, after an election \
             timer has run out"
        )
        .to_owned(),
        Unread::NoAnswer => t!(
            "this test has no server replies, so nothing can be judged. Rebuild your server program with the hook: in \
             the lab since 2026, make RUN=\"-run 3B\" raft1 builds it and runs the test"
        )
        .to_owned(),
        Unread::MixedNames => t!(
            "the server names in \"at\" differ from those in the requests, so nothing can be judged. Use the same name \
             or number in both"
        )
        .to_owned(),
        Unread::TermZero => t!(
            "a server asks for votes in term 0, so nothing can be judged. In Figure 2, currentTerm starts at 0 and is \
             incremented before each election"
        )
        .to_owned(),
        Unread::Rpc { name, fields } if fields.is_empty() => t!(
            "the arguments and reply of {name} are missing: see \"args\" and \"reply\" in docs/trace.md",
            name
        ),
        Unread::Rpc { name, fields } => t!(
            "cannot match the fields of {name} to those of Figure 2, so nothing can be judged. Fields found: {fields}",
            name,
            fields = fields.join(", ")
        ),
    }
}
