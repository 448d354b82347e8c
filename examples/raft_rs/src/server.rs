//! Converts each event into a call of raft-rs, and the resulting `Ready` into an answer.

use crate::Result;
use crate::protocol::{Answer, Applied, Disk, Event, Request};
use raft::eraftpb::{Entry, Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, GetEntriesContext, RawNode, StateRole};

const TICK_MILLISECONDS: u64 = 20;
const ELECTION_TICKS: usize = 15;

/// Returns a configuration with a heartbeat every 100 ms, and election timeouts of 300 to 600 ms.
pub fn default_config() -> Config {
    Config {
        heartbeat_tick: 5,
        election_tick: ELECTION_TICKS,
        max_size_per_msg: 1 << 20,
        ..Config::default()
    }
}

pub struct Server {
    node: RawNode<MemStorage>,
    /// Number of commands that this process has applied.
    applied: usize,
}

impl Server {
    pub fn restore(config: &Config, peers: &[u64], disk: &Disk) -> Result<Server> {
        let voters = [peers, &[config.id]].concat();
        let storage = MemStorage::new_with_conf_state((voters, []));
        let entries: Vec<Entry> = disk.entries.iter().flatten().map(Into::into).collect();
        storage.wl().append(&entries)?;
        if let Some(state) = &disk.hard_state {
            storage.wl().set_hardstate(state.into());
        }
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        Ok(Server { node: RawNode::new(config, storage, &logger)?, applied: 0 })
    }

    pub fn handle(&mut self, event: Event, random: f64) -> Result<Answer> {
        let mut answer = Answer::default();
        match event {
            Event::Start { .. } => answer.timer = Some(TICK_MILLISECONDS),
            Event::Timer => {
                self.tick(random);
                answer.timer = Some(TICK_MILLISECONDS);
            }
            Event::Request { args } => {
                // raft-rs ignores some requests, such as those of an earlier term.
                answer.reply = Some(None);
                self.node.step(Message::from(&args))?;
            }
            Event::Reply { reply } => self.node.step(Message::from(&reply))?,
            Event::Command { command } => {
                self.node.propose(vec![], command.into_bytes())?;
                answer.index = Some(commands(&self.log()?).count());
            }
        }
        while self.node.has_ready() {
            self.handle_ready(&mut answer)?;
        }
        answer.term = self.node.raft.term;
        answer.leader = self.node.raft.state == StateRole::Leader;
        Ok(answer)
    }

    fn tick(&mut self, random: f64) {
        // raft-rs draws its timeouts from an unseeded generator. Replace each one, so that runs are reproducible.
        if self.node.raft.election_elapsed == 0 {
            let jitter = (random * ELECTION_TICKS as f64) as usize % ELECTION_TICKS;
            self.node.raft.set_randomized_election_timeout(ELECTION_TICKS + jitter);
        }
        self.node.tick();
    }

    /// Adds one `Ready` to the answer. The lab writes `save` to disk before it sends any message of the answer.
    fn handle_ready(&mut self, answer: &mut Answer) -> Result<()> {
        let mut ready = self.node.ready();
        send(ready.messages(), answer);
        self.apply(&ready.take_committed_entries(), answer)?;
        if !ready.entries().is_empty() {
            self.node.store().wl().append(ready.entries())?;
            answer.save.get_or_insert_default().entries = Some(self.log()?.iter().map(Into::into).collect());
        }
        if let Some(state) = ready.hs() {
            self.node.store().wl().set_hardstate(state.clone());
            answer.save.get_or_insert_default().hard_state = Some(state.into());
        }
        send(ready.persisted_messages(), answer);
        // The commit index of a `LightReady` does not have to be saved.
        let light = self.node.advance(ready);
        send(light.messages(), answer);
        self.apply(light.committed_entries(), answer)?;
        self.node.advance_apply();
        Ok(())
    }

    fn apply(&mut self, entries: &[Entry], answer: &mut Answer) -> Result<()> {
        for entry in commands(entries) {
            self.applied += 1;
            answer
                .apply
                .push(Applied { index: self.applied, command: String::from_utf8(entry.data.to_vec())? });
        }
        Ok(())
    }

    fn log(&self) -> raft::Result<Vec<Entry>> {
        self.node.raft.raft_log.entries(1, None, GetEntriesContext::empty(false))
    }
}

/// Skips the no-op entry that each new leader appends.
fn commands(entries: &[Entry]) -> impl Iterator<Item = &Entry> {
    entries.iter().filter(|entry| !entry.data.is_empty())
}

/// Puts the response to the current request in `reply`, and all other messages in `send`.
fn send(messages: &[Message], answer: &mut Answer) {
    for message in messages {
        match message.msg_type {
            MessageType::MsgAppendResponse
            | MessageType::MsgHeartbeatResponse
            | MessageType::MsgRequestVoteResponse
            | MessageType::MsgRequestPreVoteResponse => answer.reply = Some(Some(message.into())),
            rpc => answer.send.push(Request { to: message.to, rpc, args: message.into() }),
        }
    }
}
