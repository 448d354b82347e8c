//! Tracks the requests whose effect on a server is open: it did not reply, or acknowledged only a part. Such a
//! request may take effect fully, partly or not at all, at once or later.

use crate::model::{Call, Fault, Request};
use raftglass_raft::{EntryId, Term};

/// Bounds on the open requests of one server.
#[derive(Default)]
pub(crate) struct OpenRequests {
    /// Highest term of an open request.
    pub(crate) term: Term,
    /// While the log is uncertain: the highest term of an open request that can change it, and the most
    /// up-to-date entry that it may have.
    log: Option<(Term, EntryId)>,
}

impl OpenRequests {
    /// Adds an open request. `had` is the most up-to-date entry that the server may have had before.
    pub(crate) fn add(&mut self, call: &Call, had: EntryId) {
        let Some((.., term)) = call.parties() else { return };
        self.term = self.term.max(term);
        if let Some(last) = call.last_entry() {
            let (known_term, known) = self.log.unwrap_or_default();
            self.log = Some((known_term.max(term), known.max(last).max(had)));
        }
    }

    /// Ends the uncertainty about the log if the reply to `call` acknowledges all entries that it may have.
    pub(crate) fn settle(&mut self, call: &Call) {
        let Request::Message(message) = &call.request else { return };
        if call.is_accepted() && !call.is_partly_acknowledged() {
            self.log.take_if(|(term, last)| message.term >= *term && call.last_entry() >= Some(*last));
        }
    }

    pub(crate) fn is_log_uncertain(&self) -> bool {
        self.log.is_some()
    }

    /// Returns whether the effect of an open request can explain `fault`.
    pub(crate) fn may_explain(&self, fault: &Fault) -> bool {
        let may_have_voted = matches!(fault, Fault::Answer { vote: true, term, said, .. } if !said.agreed && *term <= self.term);
        may_have_voted || self.is_log_uncertain() && fault.depends_on_logs()
    }
}
