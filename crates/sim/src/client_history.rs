//! The requests of a simulated cluster's clients and their answers, in the order in which they occurred.
//!
//! The history only observes: it affects neither the simulation nor its digests.

mod check;

pub use check::{Exchange, HistoryVerdict, Reply, WhyUnchecked, WrongAnswer};

use super::block_list::BlockList;
use super::request::RequestId;
use super::time::Micros;
use check::Findings;
use raftglass_node::kv::{Answer, RequestTag};
use raftglass_raft::{EntryId, ReadId, ServerId};
use std::mem;
use std::sync::{Arc, OnceLock};

/// Identifies a request by the action that sent it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Origin {
    /// [`Action::Propose`](crate::Action::Propose).
    Proposal(RequestId),
    /// [`Action::Read`](crate::Action::Read).
    Read(ReadId),
    /// A client that retries: [`Action::Ask`](crate::Action::Ask), [`Action::AskAny`](crate::Action::AskAny),
    /// [`Action::AskRead`](crate::Action::AskRead) or the generated workload.
    Client(RequestTag),
}

/// A step of a request, as its client sees it.
#[derive(Clone, Debug)]
pub(super) struct Event {
    pub(super) origin: Origin,
    pub(super) at: Micros,
    /// The server that gets the request first, or that answers it.
    pub(super) server: ServerId,
    /// The request's log entry, if it has one and that is known.
    pub(super) entry: Option<EntryId>,
    pub(super) kind: EventKind,
}

#[derive(Clone, Debug)]
pub(super) enum EventKind {
    Sent {
        command: String,
    },
    Answered(Answer),
    /// The client has learned that its proposal will never be applied.
    Lost,
}

/// The history of all clients, with the results of its check.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientHistory {
    events: BlockList<Event>,
    requests: usize,
    /// The reason why later events are not recorded, if they are not.
    closed: Option<WhyUnchecked>,
    /// The findings up to the latest answer. They are computed on demand, and shared by clones.
    findings: Arc<OnceLock<Findings>>,
    /// The latest findings that were computed before that answer, from which the next check continues.
    earlier_findings: Arc<OnceLock<Findings>>,
}

impl ClientHistory {
    pub(super) fn record(&mut self, event: Event) {
        match event.kind {
            _ if self.closed.is_some() => return,
            EventKind::Sent { .. } if self.requests == HistoryVerdict::MAX_REQUESTS => {
                return self.close(WhyUnchecked::TooManyRequests);
            }
            EventKind::Sent { .. } => self.requests += 1,
            // The proposal may have explained an earlier answer, so all are checked again.
            EventKind::Lost => (self.findings, self.earlier_findings) = Default::default(),
            EventKind::Answered(_) => {
                let findings = mem::take(&mut self.findings);
                if findings.get().is_some() {
                    self.earlier_findings = findings;
                }
            }
        }
        self.events.push(event);
    }

    /// Stops recording. The answers so far are still checked.
    pub(super) fn close(&mut self, why: WhyUnchecked) {
        self.closed.get_or_insert(why);
    }

    pub(super) fn verdict(&self) -> HistoryVerdict<'_> {
        let findings = self.findings.get_or_init(|| {
            let events = (0..self.events.len()).filter_map(|number| self.events.get(number));
            self.earlier_findings.get().cloned().unwrap_or_default().continued(events)
        });
        HistoryVerdict { wrong: &findings.wrong, unchecked: findings.unchecked.or(self.closed) }
    }
}
