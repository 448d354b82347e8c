//! Generates a run with long logs, and prints the browser storage that the page would save for it, as a JSON
//! object.
//!
//! ```sh
//! cargo run --example saved_run -- 10000 > run.json
//! ```
//!
//! The data is real: commands are proposed to a simulated cluster, and the page's own storage code writes the
//! disks.

use raftglass::raft::{Role, ServerId};
use raftglass::run::{AlwaysPermit, Opening, RunId, Session, remember};
use raftglass::sim::{Action, Micros, Setup};
use raftglass::store::{KeyValues, Storage, StorageError};
use std::cell::RefCell;
use std::error::Error;
use std::process::ExitCode;
use std::rc::Rc;
use std::sync::Arc;

const SEED: u64 = 1;
const SERVERS: u8 = 5;
/// Number of commands proposed at a time.
const BATCH_SIZE: u64 = 20;
/// Virtual time to wait after each batch, long enough to commit it.
const BATCH_INTERVAL: Micros = Micros::from_millis(60);

fn main() -> ExitCode {
    let report_error = |error| {
        eprintln!("{error}");
        ExitCode::FAILURE
    };
    run().map_or_else(report_error, |()| ExitCode::SUCCESS)
}

fn run() -> Result<(), Box<dyn Error>> {
    let argument = std::env::args().nth(1).ok_or("missing argument: number of commands in the log")?;
    let storage = SharedStorage::default();
    let run = RunId::new("bench").ok_or("invalid run name")?;
    remember(&mut storage.clone(), &run).expect("the storage has room");
    let setup = Setup::new(SEED, SERVERS);
    let mut session = Opening::begin(storage.clone(), run, setup, Box::new(AlwaysPermit))
        .and_then(|progress| progress.finish())
        .map_err(|error| format!("{error:?}"))?;
    commit_commands(&mut session, argument.parse()?)?;
    session.save();
    let item = |key: &Arc<str>| (key.to_string(), storage.get(key).unwrap_or_default().to_string());
    println!("{:#}", serde_json::Value::from_iter(storage.keys().iter().map(item)));
    Ok(())
}

/// Commits `commands` commands on all servers.
fn commit_commands(session: &mut Session<SharedStorage>, commands: u64) -> Result<(), Box<dyn Error>> {
    let mut leader = wait_for_leader(session)?;
    for number in 1..=commands {
        let command = format!("set k{} {number}", number % 10);
        while session.act(Action::Propose { server: leader, command: command.clone() }).is_err() {
            leader = wait_for_leader(session)?;
        }
        if number % BATCH_SIZE == 0 || number == commands {
            advance(session, BATCH_INTERVAL);
        }
    }
    // Wait for a heartbeat, from which the followers learn the final commit index.
    advance(session, Micros::from_millis(90));
    advance(session, Micros::from_millis(90));
    Ok(())
}

fn wait_for_leader(session: &mut Session<SharedStorage>) -> Result<ServerId, &'static str> {
    for _ in 0..1000 {
        let is_leader = |server: &&raftglass::sim::Server| {
            server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)))
        };
        if let Some(leader) = session.world().servers().find(is_leader) {
            return Ok(leader.id());
        }
        advance(session, Micros::from_millis(10));
    }
    Err("no leader was elected within ten seconds of virtual time")
}

fn advance(session: &mut Session<SharedStorage>, time: Micros) {
    // At this speed, one millisecond of wall time is one millisecond of virtual time.
    session.advance(time.0 as f64 / 1000.0, 1_000_000);
    session.flush();
}

/// In-memory storage that remains readable while a session owns a clone of it.
#[derive(Clone, Debug, Default)]
struct SharedStorage(Rc<RefCell<KeyValues>>);

impl Storage for SharedStorage {
    fn get(&self, key: &str) -> Option<Arc<str>> {
        self.0.borrow().get(key)
    }

    fn set(&mut self, key: &str, value: &Arc<str>) -> Result<(), StorageError> {
        self.0.borrow_mut().set(key, value)
    }

    fn remove(&mut self, key: &str) -> Result<(), StorageError> {
        self.0.borrow_mut().remove(key)
    }

    fn keys(&self) -> Vec<Arc<str>> {
        self.0.borrow().keys()
    }
}
