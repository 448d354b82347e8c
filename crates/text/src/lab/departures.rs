//! Describes a step that departs from Figure 2, and claims no more than the evidence shows.

use crate::traces::Locator;
use crate::{Numbering, Sentence, traces};
use raftglass_lab::{Review, Severity, WrongStep};
use raftglass_trace::Fault;

pub(super) fn departure(
    review: &Review,
    step: WrongStep<'_>,
    severity: Severity,
    locator: Locator,
) -> Sentence {
    let trace = &review.trace;
    let mut fault = step.fault.clone();
    if let Fault::Answer { earlier: Some(earlier), .. } | Fault::LostLog { earlier: Some(earlier), .. } =
        &mut fault
    {
        // Nothing has confirmed that an entry was lost.
        earlier.loss.take_if(|_| severity.is_lead());
    }
    let test = &trace.tests[0];
    let Sentence { sentence, section } =
        traces::finding(trace, test, &test.events[step.event], &fault, locator);
    let server = trace.name_of(fault.server());
    let commits = |index: String| {
        t!(
            "{server} treats entry {index} as committed. This departs from Figure 2, where it would wait longer.",
            server,
            index
        )
    };
    let sentence = match fault {
        Fault::Answer { term, said, .. } if review.may_be_sticky(&fault) => t!(
            "{server} refuses a vote in term {term}, and stays in term {own}. Figure 2 adopts every higher term, unless you \
             ignore candidates on purpose while there is a leader (§6).",
            server,
            term,
            own = said.term
        ),
        _ if !severity.is_lead() => sentence,
        Fault::NotElected { term, .. } | Fault::SecondLeader { term, .. } => t!(
            "{server} receives and sends AppendEntries in term {term}. This departs from Figure 2, where only the leader sends them.",
            server,
            term
        ),
        Fault::NotCommitted { says, .. } => commits(Numbering::of(trace).index(says).to_string()),
        Fault::AppliedEarly { index, .. } => commits(index.to_string()),
        _ => t!("{sentence} This departs from Figure 2.", sentence),
    };
    Sentence::new(section, sentence)
}
