//! Describes an error in a trace together with what other lines show about it.

use super::Locator;
use super::rule_violations;
use crate::common::decisions::Sentence;
use raftglass_raft::{Decision, ServerId, Term, VoteRefusal};
use raftglass_trace::{Earlier, Event, Fault, Test, Trace};

/// Describes the `error` in `event` as [`fault`] does, with the restart that it spans or the reply behind it.
pub fn finding(trace: &Trace, test: &Test, event: &Event, error: &Fault, locator: Locator) -> Sentence {
    if let Fault::NotCommitted { server: leader, says, .. } = error
        && let Some((follower, line, last)) = test.overstated_reply(event, error)
    {
        let [last, says] = [last, *says].map(|index| crate::Numbering::of(trace).index(index));
        let sentence = t!(
            "{follower}'s reply {place} names a later index, although that request confirms its log only up to entry {last}. \
             {leader} then treats entry {says} as committed. Only the entries up to the end of a request may count as acknowledged.",
            follower,
            place = locator.place(line),
            last,
            leader,
            says
        );
        return Sentence::new("§5.3", trace.rename(&sentence));
    }
    let Sentence { mut sentence, section } = fault(trace, error, locator);
    if test.applies_as_leader(event, error) {
        sentence = [&*sentence, t!("A leader must wait until a majority has confirmed the entry.")].join(" ");
    }
    if test.compares_clocks(error) {
        sentence = [
            &*sentence,
            t!("This compares the times of two servers, so it assumes that their clocks agree."),
        ]
        .join(" ");
    }
    // A loss has a sentence of its own.
    let restart = match test.restart_before(event, error).filter(|_| error.loss().is_none()) {
        Some((server, line, true)) => {
            t!("{server} restarted {place}, with an empty disk.", server, place = locator.place(line))
        }
        Some((server, line, false)) => t!("{server} restarted {place}.", server, place = locator.place(line)),
        None => return Sentence::new(section, sentence),
    };
    Sentence::new(section, [sentence, trace.rename(&restart)].join(" "))
}

/// Describes an error in a trace: what the server did, what Figure 2 requires, and the section. Uses the
/// trace's server names.
pub fn fault(trace: &Trace, fault: &Fault, locator: Locator) -> Sentence {
    let Sentence { sentence, section } = match fault {
        Fault::Answer {
            server,
            asked_by,
            term,
            why: Some(Decision::RefuseVote { because: VoteRefusal::NewerLog { .. }, .. }),
            earlier: Some(earlier),
            ..
        } if !earlier.is_only_named => match earlier.loss {
            Some(_) => lost_log(*server, *asked_by, *term, earlier, locator),
            None => return vote_for_older_log(trace, fault, earlier, locator),
        },
        _ => return rule_violations::fault(trace, fault, locator),
    };
    Sentence::new(section, trace.rename(&sentence))
}

/// Describes a vote for a less up-to-date log, and names the line that shows the voter's last entry.
fn vote_for_older_log(
    trace: &Trace,
    fault: &Fault,
    Earlier { line, was_sender, .. }: &Earlier,
    locator: Locator,
) -> Sentence {
    let mut vote = fault.clone();
    if let Fault::Answer { earlier, .. } = &mut vote {
        *earlier = None;
    }
    let Sentence { sentence, section } = rule_violations::fault(trace, &vote, locator);
    let server = fault.server();
    let shown = match was_sender {
        true => t!(
            "{server}'s request {place} shows its last entry, unless it has deleted that entry since.",
            server,
            place = locator.place(*line)
        ),
        false => t!("{server} accepted its last entry {place}.", server, place = locator.place(*line)),
    };
    Sentence::new(section, [sentence, trace.rename(&shown)].join(" "))
}

/// Describes a vote for a less up-to-date log by a server that has restarted since it last showed its own.
fn lost_log(
    server: ServerId,
    candidate: ServerId,
    term: Term,
    earlier: &Earlier,
    locator: Locator,
) -> Sentence {
    Sentence::new(
        t!("Figure 2"),
        t!(
            "{server} votes for {candidate} in term {term} as if it lacked an entry that it had {place}. It has \
             probably lost its log in a restart. Otherwise its comparison of the logs is wrong.",
            server,
            candidate,
            term,
            place = locator.place(earlier.line)
        ),
    )
}

#[cfg(test)]
mod tests {
    use raftglass_trace::Trace;

    /// Returns the description of a vote for an empty log, by a server that accepted an entry in line 5 and then
    /// had `events`.
    fn vote_after(events: &str) -> String {
        let text = r#"{"t":1000,"event":"start","at":0}
            {"t":1000,"event":"start","at":1}
            {"t":1000,"event":"start","at":2}
            {"t":2000,"n":1,"us":9,"at":1,"rpc":"RequestVote","args":{"Term":1,"CandidateId":0,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":1,"VoteGranted":true}}
            {"t":3000,"n":2,"us":9,"at":1,"rpc":"AppendEntries","args":{"Term":1,"LeaderId":0,"PrevLogIndex":0,"PrevLogTerm":0,"Entries":[{"Term":1,"Command":7}],"LeaderCommit":0},"reply":{"Term":1,"Success":true}}
            EVENTS
            {"t":5000,"n":3,"us":9,"at":1,"rpc":"RequestVote","args":{"Term":2,"CandidateId":2,"LastLogIndex":0,"LastLogTerm":0},"reply":{"Term":2,"VoteGranted":true}}"#;
        let trace = Trace::read(text.replace("EVENTS", events).as_bytes()).expect("a trace");
        super::fault(&trace, trace.tests[0].judge().fault().expect("a fault").1, super::Locator::Line)
            .sentence
    }

    #[test]
    fn a_vote_for_an_older_log_is_a_lost_log_only_after_a_restart() {
        let sentence = vote_after("");
        assert!(sentence.ends_with("than S2's (empty). S1 accepted its last entry in line 5."), "{sentence}");
        let sentence = vote_after(
            &[r#"{"t":3900,"event":"crash","at":1}"#, r#"{"t":4000,"event":"start","at":1}"#].join("\n"),
        );
        assert!(sentence.contains("had in line 5. It has probably lost its log in a restart."), "{sentence}");
    }
}
