//! Refusals whose reply has an older term than the request: either the server stays in its old term, or it fills in the reply before
//! it moves to the new one. What it shows next tells which.

use super::event::{EventKind, Reply, Request, Test};
use raftglass_raft::{Body, Message, ServerId, Term};
use std::collections::BTreeMap;

/// What a server shows of its term after such a refusal.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Sign {
    /// It was stopped or started.
    Stops,
    /// It asks for votes in this term.
    Stands(Term),
    /// It answers a request of this term with that one.
    Answers(Term, Term),
}

/// Whether a program moves to the new term all the same when it refuses a request for votes, or entries, with an old one. All
/// servers run the same program, so one sign is enough, unless another one speaks against it.
pub(super) fn moves_later(test: &Test, votes: bool) -> bool {
    let mut refusals: Vec<(ServerId, u64, Term, Term)> = Vec::new();
    let mut signs: BTreeMap<ServerId, Vec<(u64, Sign)>> = BTreeMap::new();
    for event in &test.events {
        let (server, time, sign) = match &event.what {
            EventKind::Start(server) | EventKind::Crash(server) => (*server, event.time, Sign::Stops),
            EventKind::Call(call) => {
                let Request::Message(Message { from, to, term, body }) = &call.request else { continue };
                let is_vote = matches!(body, Body::RequestVote { .. });
                if let Some((end, Reply { term: said, agreed })) = call.handled() {
                    // A term that was not filled in says nothing.
                    if said > Term::ZERO {
                        signs.entry(*to).or_default().push((event.time, Sign::Answers(*term, said)));
                    }
                    if is_vote == votes && !agreed && (Term(1)..*term).contains(&said) {
                        refusals.push((*to, end, *term, said));
                    }
                }
                if !is_vote {
                    continue;
                }
                (*from, call.sent, Sign::Stands(*term))
            }
            _ => continue,
        };
        signs.entry(server).or_default().push((time, sign));
    }
    signs.values_mut().for_each(|signs| signs.sort_unstable());
    let moved = refusals.into_iter().filter_map(|(server, end, term, said)| {
        let signs = signs.get(&server)?;
        let after = signs.get(signs.partition_point(|(time, _)| *time < end)..)?;
        after.iter().find_map(|(_, sign)| has_moved(*sign, term, said))?
    });
    let moved: Vec<bool> = moved.collect();
    !moved.is_empty() && moved.iter().all(|moved| *moved)
}

/// Whether a server that has answered a request of this term with an older one was in the new term afterwards; `Some(None)` where
/// that will never be known, `None` where the next sign may tell.
fn has_moved(sign: Sign, term: Term, said: Term) -> Option<Option<bool>> {
    match sign {
        Sign::Stops => Some(None),
        // It may have sent this before.
        Sign::Stands(stands) if stands <= said => None,
        Sign::Stands(stands) if stands <= term => Some(Some(false)),
        Sign::Stands(stands) => Some((stands == term.next()).then_some(true)),
        Sign::Answers(_, now) if now < term => Some(Some(false)),
        // It may only now have moved.
        Sign::Answers(asked, now) => Some((now == term && asked != now).then_some(true)),
    }
}
