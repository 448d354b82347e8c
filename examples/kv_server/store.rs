//! The key-value service: applies committed commands, and parses the text requests of clients.

use crate::client::{LOOKUP_PREFIX, VALUE_PREFIX};
use raftglass::kv::{Answer, Command, KvStore, Proposal};
use raftglass::node::Service;
use raftglass::node::tcp::{ClientRequest, TextService};
use raftglass::raft::Apply;

/// The key-value service.
#[derive(Default)]
pub struct Store {
    kv: KvStore,
    /// Set if an entry could not be applied, which is fatal for the server.
    failure: Option<String>,
}

impl Service for Store {
    type Answer = Option<Answer>;

    fn apply(&mut self, apply: &Apply) -> Option<Answer> {
        self.failure = Some(match self.kv.apply(apply) {
            // Commands are parsed before they are proposed, so another version has logged and executed this one.
            Ok(Some(Answer::Invalid(error))) => {
                format!("cannot apply entry {}, which another version has logged: {error}", apply.index)
            }
            Ok(answer) => return answer,
            Err(out_of_order) => out_of_order.to_string(),
        });
        None
    }
}

impl TextService for Store {
    /// Parses a request line. `get` is a read, which costs one round of messages. Any other command becomes a
    /// log entry.
    fn parse_request(line: &str) -> Result<ClientRequest, String> {
        let lookup = line.strip_prefix(LOOKUP_PREFIX);
        let proposal: Proposal = lookup.unwrap_or(line).parse().map_err(|error| format!("{error}"))?;
        match proposal.command {
            Command::Get { .. } => Ok(ClientRequest::Read),
            _ if lookup.is_some() => Err("expected `lookup get KEY`".into()),
            _ => Ok(ClientRequest::Command(proposal.to_string().into_bytes())),
        }
    }

    fn format_reply(answer: Option<Answer>) -> Option<String> {
        answer.map(|answer| answer.to_string())
    }

    fn read(&self, line: &str) -> String {
        let (prefix, line) = line.strip_prefix(LOOKUP_PREFIX).map_or(("", line), |get| (VALUE_PREFIX, get));
        let proposal = line.parse::<Proposal>();
        match proposal.ok().and_then(|proposal| self.kv.get(proposal.command.key())) {
            Some(value) => format!("{prefix}{}", Answer::Value(value.into())),
            None => Answer::NotFound.to_string(),
        }
    }

    fn status(&self) -> String {
        summary(&self.kv)
    }

    fn failure(&self) -> Option<String> {
        self.failure.clone()
    }
}

/// Returns the number of pairs and a checksum, such as `pairs 9 state 1f0e…`. Equal data has equal checksums.
pub fn summary(kv: &KvStore) -> String {
    format!("pairs {} state {:016x}", kv.pairs().len(), kv.checksum())
}
