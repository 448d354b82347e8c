//! A server whose messages the caller delivers by hand, one by one.

use raftglass_raft::{Durable, Message, Options, Output, Raft, Rules, ServerId, ServerSet};

/// A Raft server whose disk writes complete immediately and whose messages the caller delivers.
pub(super) struct ManualServer {
    pub(super) raft: Raft,
    disk: Durable,
    output: Output,
}

impl ManualServer {
    pub(super) fn start(id: ServerId, members: ServerSet, disk: Durable) -> ManualServer {
        let mut output = Output::default();
        let raft = Raft::start(id, members, Options::default(), Rules::default(), &disk, &mut output);
        ManualServer { raft, disk, output }
    }

    /// Runs `call` on the Raft state, completes the resulting disk writes, and returns the messages that the
    /// server sends.
    pub(super) fn call<T>(&mut self, call: impl FnOnce(&mut Raft, &mut Output) -> T) -> Vec<Message> {
        let ManualServer { raft, disk, output } = self;
        call(raft, output);
        while !output.writes.is_empty() {
            output.complete_writes(disk);
            raft.written(disk, output);
        }
        output.timers.clear();
        output.applies.clear();
        let mut sent = Vec::new();
        output.release(disk, |message| sent.push(message));
        sent
    }
}
