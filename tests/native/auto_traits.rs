//! Checks at compile time that programs can move the documented types to other threads, and share them.

use raftglass::node::{self, Replicated, StateMachine, tcp};
use raftglass::{handle, kv, raft, sim, store, wire};

struct Machine;

impl StateMachine for Machine {
    type Answer = String;

    fn run(&mut self, _: &[u8]) -> String {
        String::new()
    }
}

const fn is_send<T: Send>() {}
const fn is_send_and_sync<T: Send + Sync>() {}

const _: () = {
    is_send_and_sync::<(handle::Handle<Machine>, handle::Config, handle::Error, handle::Status)>();
    is_send_and_sync::<(handle::FileDisk, handle::MemoryDisk, handle::LocalNetwork, handle::Inbox)>();
    is_send::<handle::Pending<String>>();
    is_send_and_sync::<(raft::Raft, raft::Output, raft::Durable, raft::Message, raft::Write)>();
    is_send_and_sync::<(node::Node<u8, Replicated<Machine>, u8>, node::Packet, node::NoAnswer)>();
    is_send_and_sync::<(tcp::Settings, tcp::Failure, tcp::Journal, tcp::Stopper, tcp::Wrapper)>();
    is_send_and_sync::<(tcp::Client, tcp::AsyncClient, tcp::LineClient)>();
    is_send::<tcp::Server<Replicated<Machine>>>();
    is_send_and_sync::<(store::LogFile, store::OpenError, store::Corruption, store::StorageError)>();
    is_send_and_sync::<(kv::KvStore, kv::Command, kv::Answer, wire::WireError)>();
    is_send_and_sync::<(sim::World, sim::Record, sim::Setup, sim::Violation, sim::chaos::Chaos)>();
};

#[cfg(feature = "json")]
const _: () = is_send_and_sync::<(tcp::Json<u8>, tcp::TypedClient<u8>, tcp::TypedError)>();
