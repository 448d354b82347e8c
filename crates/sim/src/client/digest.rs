//! Hashing of client state and client messages into digests.

use super::{ClientMessage, ClientMessageBody, Clients, PendingRead, PendingReply};
use crate::digest::DigestInput;
use raftglass_node::kv::RequestTag;

impl Clients {
    /// Appends all clients, their messages and their pending replies to the hash input. Appends nothing if
    /// there are no clients.
    pub(crate) fn write_digest(&self, input: &mut DigestInput) {
        for client in &self.all {
            input.tag(32).number(client.id.0).number(client.serial).server(client.contact);
            input
                .number(client.generator.fingerprint())
                .time(client.timer.map(|key| key.at).unwrap_or_default());
            if let Some(call) = &client.call {
                input.tag(33).bytes(call.command.as_bytes()).time(call.since);
                input.number(u64::from(call.attempt)).number(u64::from(call.redirects));
                if call.rotates {
                    input.tag(if call.read_key.is_some() { 36 } else { 38 }).server(call.first_contact);
                }
            }
        }
        for message in &self.messages {
            input.tag(34).client_message(message);
        }
        for PendingReply { server, entry, tag, attempt } in &self.pending_replies {
            input.tag(35).server(*server).entry(*entry).request_tag(*tag).number(u64::from(*attempt));
        }
        for PendingRead { read, server, tag, attempt, .. } in &self.pending_reads {
            input.tag(37).number(read.0).server(*server).request_tag(*tag).number(u64::from(*attempt));
        }
    }
}

impl DigestInput {
    pub(crate) fn request_tag(&mut self, tag: RequestTag) -> &mut DigestInput {
        self.number(tag.client.0).number(tag.serial)
    }

    pub(crate) fn client_message(&mut self, message: &ClientMessage) -> &mut DigestInput {
        let ClientMessage { id, tag, server, says, arrives, lost, attempt, .. } = message;
        self.number(id.0).request_tag(*tag).server(*server).time(*arrives).tag(u8::from(*lost));
        self.number(u64::from(*attempt));
        match says {
            ClientMessageBody::Ask { command } if message.read_key.is_some() => {
                self.tag(3).bytes(command.as_bytes())
            }
            ClientMessageBody::Ask { command } => self.tag(0).bytes(command.as_bytes()),
            ClientMessageBody::NotLeader { leader } => self.tag(1).vote(*leader),
            ClientMessageBody::Answer(answer) => self.tag(2).bytes(answer.to_string().as_bytes()),
        }
    }
}
