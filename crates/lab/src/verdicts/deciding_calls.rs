//! Selects the calls that a report quotes, by their lines in the trace.

use super::review::Review;
use raftglass_raft::{Body, Message, ServerId};
use raftglass_trace::Request;
use std::collections::BTreeMap;

/// Number of rejections at one index from which a leader counts as stuck.
const MIN_REJECTIONS: usize = 10;

impl Review {
    /// Returns the line of the call whose request or reply `server` received last, up to `time`. The ID and the time
    /// are those of the trace.
    #[must_use]
    pub fn last_received(&self, server: ServerId, time: u64) -> Option<usize> {
        let (test, heard) = (self.test()?, self.test()?.replies_heard());
        let arrivals = test.events.iter().enumerate().filter_map(|(index, event)| {
            let (from, to, _) = event.call().filter(|call| call.handled().is_some())?.parties()?;
            let arrival =
                if to == server { event.time } else { *heard.get(&index).filter(|_| from == server)? };
            (arrival <= time).then_some((arrival, event.line))
        });
        arrivals.max().map(|(_, line)| line)
    }

    /// Finds a follower that keeps rejecting the last leader at one index. Returns the lines of its last acceptance
    /// in that term, if any, and of its last rejection.
    #[must_use]
    pub fn repeated_rejection(&self) -> Option<(Option<usize>, usize)> {
        let mut followers = BTreeMap::<_, (Option<usize>, Vec<_>)>::new();
        for (event, call) in self.test()?.calls() {
            if let Request::Message(Message { to, term, body: Body::AppendEntries { prev_log, .. }, .. }) =
                call.request
                && let Some((_, reply)) = call.handled()
            {
                let (accepted, rejected) = followers.entry((term, to)).or_default();
                rejected.retain(|(earlier, _)| *earlier == prev_log && !reply.agreed);
                rejected.truncate(MIN_REJECTIONS);
                if reply.agreed {
                    *accepted = Some(event.line)
                } else {
                    rejected.push((prev_log, event.line))
                }
            }
        }
        let (last_term, _) = *followers.keys().next_back()?;
        let (_, (accepted, rejected)) = followers
            .into_iter()
            .find(|((term, _), (_, rejected))| *term == last_term && rejected.len() > MIN_REJECTIONS)?;
        Some((accepted, rejected.last()?.1))
    }
}
