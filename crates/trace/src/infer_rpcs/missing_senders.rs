//! Finds the sender of a handled call whose line names none. Earlier hooks wrote such a line if the network had
//! given up on the call, or if its sender had crashed.

use crate::model::{Call, EventKind, Outcome, Request, Test};
use raftglass_raft::{Message, ServerSet};
use std::collections::{BTreeMap, BTreeSet};

/// The calls that are understood except for their sender, by line number and time in microseconds. In their
/// test, they are [`Request::Other`] until the sender is found.
#[derive(Default)]
pub(crate) struct MissingSenders(pub(crate) BTreeMap<(usize, u64), Call>);

/// The calls of a test that have the same key.
#[derive(Default)]
struct Matches {
    senders: ServerSet,
    /// Number of lost replies without a handler, minus the number of handlers without a sender.
    spare: i64,
}

impl MissingSenders {
    /// Completes each call of `test` whose sender is certain: the only server that lost the reply to such a
    /// request without a recorded handler, or else the only leader of the term.
    pub(crate) fn resolve(&self, test: &mut Test) {
        if self.0.is_empty() {
            return;
        }
        let handled: BTreeSet<u64> =
            test.calls().filter_map(|(_, call)| call.handled().and(call.number)).collect();
        let mut matches: BTreeMap<Key, Matches> = BTreeMap::new();
        for (event, call) in test.calls() {
            if let Some((request, _)) = self.0.get(&(event.line, event.time)).and_then(keys) {
                matches.entry(request).or_default().spare -= 1;
            } else if let (Some((from, ..)), Some((request, leader))) = (call.parties(), keys(call)) {
                let lacks_handler = call.outcome == Outcome::ReplyLost
                    && call.number.is_some_and(|number| !handled.contains(&number));
                for key in lacks_handler.then_some(request).into_iter().chain(leader) {
                    let found = matches.entry(key).or_default();
                    found.senders.insert(from);
                    found.spare += 1;
                }
            }
        }
        let only_sender = |key| {
            let found = matches.get(&key).filter(|found| found.senders.len() == 1 && found.spare >= 0)?;
            found.senders.iter().next()
        };
        let mut resolved = Vec::new();
        for event in &mut test.events {
            if let EventKind::Call(unparsed) = &mut event.what
                && unparsed.parties().is_none()
                && let Some(mut call) = self.0.get(&(event.line, event.time)).cloned()
                && let Some((request, leader)) = keys(&call)
                && let Some(sender) = only_sender(request).or_else(|| only_sender(leader?))
                && let Request::Message(Message { from, to, .. }) | Request::Snapshot { from, to, .. } =
                    &mut call.request
                && sender != *to
            {
                *from = sender;
                **unparsed = call;
                resolved.push(event.time);
            }
        }
        // Each unparsed call has added one gap.
        resolved.sort_unstable();
        let mut resolved = resolved.into_iter().peekable();
        test.gaps.retain(|gap| {
            while resolved.next_if(|time| time < gap).is_some() {}
            resolved.next_if_eq(gap).is_none()
        });
    }
}

/// A request's term, receiver, last index and last term, and 1 if it asks for a vote.
type Key = [u64; 5];

/// Returns the key of a request and, if only a leader sends it, the key of all such requests in its term.
fn keys(call: &Call) -> Option<(Key, Option<Key>)> {
    let (_, to, term) = call.parties()?;
    let (last, is_vote) = (call.last_entry().or(call.log_position())?, call.last_entry().is_none());
    let request = [term.0, to.number().into(), last.index.0, last.term.0, is_vote.into()];
    Some((request, (!is_vote).then_some([term.0, 0, 0, 0, 0])))
}
