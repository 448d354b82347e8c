//! Why a test of a trace is neither right nor wrong.

use super::fault;
use crate::{Label, Sentence};
use raftglass_trace::{Judgement, Test, Trace, Unread};

const NOTHING_JUDGED: Label =
    label!("no reply in this test can be judged: the trace does not show enough of what came before");

/// Why a test without an error cannot be called right, if so.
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
                "line {line} is wrong, unless a call before it is missing here, or calls with the same time came in another order. \
                 Number your calls and write their times in microseconds (n and t in docs/trace.md) to make sure. {sentence}",
                line,
                sentence
            ));
        }
        Some(t!(
            "line {line} is wrong, unless a call before it is missing here or was not understood. Number your calls (n in \
             docs/trace.md) to make sure. {sentence}",
            line,
            sentence
        ))
    };
    test.unread.as_ref().map(|why| unread(why, test)).or(nothing).or_else(doubt)
}

fn unread(why: &Unread, test: &Test) -> String {
    match why {
        Unread::NoAnswer if test.calls().next().is_none() && test.torn == 0 => t!(
            "the servers sent no messages in this test. The first one should be a RequestVote, after an election \
             timer has run out"
        )
        .to_owned(),
        Unread::NoAnswer => t!(
            "this test has no replies of servers, so nothing can be judged. Build the program that runs your servers \
             again, with the hook in it: in the lab since 2026, make RUN=\"-run 3B\" raft1 builds it and runs the test"
        )
        .to_owned(),
        Unread::MixedNames => t!(
            "the servers have other names in \"at\" than in their requests, so nothing can be judged. Write the same \
             name or number in both"
        )
        .to_owned(),
        Unread::TermZero => t!(
            "a server asks for votes in term 0, so nothing can be judged. In Figure 2, currentTerm begins with 0 and \
             increases before each election"
        )
        .to_owned(),
        Unread::Rpc { name, fields } if fields.is_empty() => t!(
            "the arguments and the reply of {name} are missing: \"args\" and \"reply\" in docs/trace.md",
            name
        ),
        Unread::Rpc { name, fields } => t!(
            "it is not clear which fields of {name} are those of Figure 2, so nothing can be judged. It has {fields}",
            name,
            fields = fields.join(", ")
        ),
    }
}
