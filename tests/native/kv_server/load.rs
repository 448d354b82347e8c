//! A workload of concurrent clients, which records the history of their requests and replies.

use super::client::Client;
use super::linearizability::Operation;
use super::waiting::{now, sleep_ms, wait_for};
use raftglass::kv::{Answer, ClientId, Command};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng as _;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::{Duration, Instant};

/// Number of consecutive commands, across all clients, that use the same key.
const COMMANDS_PER_KEY: usize = 16;

/// One in this many commands writes a key that no other command writes.
const WRITE_ONCE_INTERVAL: usize = 4;

/// Timeout of one command.
const TIMEOUT: Duration = Duration::from_secs(4);

/// Timeout of client 1, short enough that it often gets no reply.
const SHORT_TIMEOUT: Duration = Duration::from_millis(100);

/// State shared by all clients of the workload.
pub struct Load {
    servers: Vec<String>,
    started_at: Instant,
    sent: AtomicUsize,
    answered: AtomicUsize,
    stopped: AtomicBool,
    history: Mutex<Vec<Operation>>,
}

impl Load {
    pub fn new(servers: Vec<String>) -> Load {
        Load {
            servers,
            started_at: now(),
            sent: AtomicUsize::new(0),
            answered: AtomicUsize::new(0),
            stopped: AtomicBool::new(false),
            history: Mutex::default(),
        }
    }

    /// Runs one client until the workload is stopped.
    pub fn run(&self, number: u64) {
        let mut client = Client::new(ClientId(number), self.servers.clone());
        let mut random = Pcg32::new(number, 3);
        while !self.stopped.load(Ordering::Relaxed) {
            let count = self.sent.fetch_add(1, Ordering::Relaxed);
            let command = command(count, random.next_u32() as usize);
            self.send(&mut client, number, command, if number == 1 { SHORT_TIMEOUT } else { TIMEOUT });
            sleep_ms(4);
        }
    }

    /// Reads every key once more.
    pub fn read_all(&self) {
        let mut client = Client::new(ClientId(1000), self.servers.clone());
        let sent = self.sent.load(Ordering::Relaxed);
        let shared_keys = (0..sent).step_by(COMMANDS_PER_KEY).map(|count| key_name(count / COMMANDS_PER_KEY));
        for key in shared_keys.chain((0..sent).step_by(WRITE_ONCE_INTERVAL).map(write_once_key)) {
            let get = Command::Get { key };
            assert!(self.send(&mut client, 1000, get, super::waiting::PATIENCE), "a healthy cluster answers");
        }
    }

    /// Sends a command and records it in the history. Returns whether there was a reply.
    fn send(&self, client: &mut Client, number: u64, command: Command, timeout: Duration) -> bool {
        let invoked = self.elapsed_micros();
        let answer = client.ask(command.clone(), timeout).ok();
        let answered = answer.map(|text| (self.elapsed_micros(), parse_answer(&command, text)));
        let done = answered.is_some();
        self.history.lock().unwrap().push(Operation { client: number, command, invoked, answered });
        self.answered.fetch_add(usize::from(done), Ordering::Relaxed);
        done
    }

    fn elapsed_micros(&self) -> u64 {
        self.started_at.elapsed().as_micros() as u64
    }

    /// Waits for `count` more replies. Up to one per client may be for a command that was sent earlier.
    pub fn wait_for_replies(&self, count: usize) {
        let goal = self.answered.load(Ordering::Relaxed) + count;
        wait_for("answers", || (self.answered.load(Ordering::Relaxed) >= goal).then_some(()));
    }

    pub fn stop(&self) {
        self.stopped.store(true, Ordering::Relaxed);
    }

    pub fn history(self) -> Vec<Operation> {
        self.history.into_inner().unwrap()
    }
}

/// Returns command number `count`. Every fourth is the only write of its key. The others use the current key,
/// or occasionally read an earlier write-once key.
fn command(count: usize, random: usize) -> Command {
    let (key, value) = (key_name(count / COMMANDS_PER_KEY), count.to_string());
    match random % 8 {
        _ if count.is_multiple_of(WRITE_ONCE_INTERVAL) => Command::Set { key: write_once_key(count), value },
        0..=2 => Command::Set { key, value },
        3 => Command::Get { key },
        4 => Command::Cas { key, old: count.saturating_sub(1 + random / 8 % 4).to_string(), new: value },
        5 => Command::Incr { key },
        6 => Command::Del { key },
        _ => Command::Get { key: write_once_key(random / 8 % (count + 1)) },
    }
}

/// Returns the name of a key that is written many times.
fn key_name(key: usize) -> String {
    format!("k{key}")
}

/// Returns the name of the latest write-once key as of command number `count`.
fn write_once_key(count: usize) -> String {
    format!("once{}", count / WRITE_ONCE_INTERVAL)
}

/// Parses the text of a reply. All values in this workload are numbers.
fn parse_answer(command: &Command, text: String) -> Answer {
    let found = text.strip_prefix("not changed: it is ");
    match text.as_str() {
        "ok" => Answer::Ok,
        "not found" => Answer::NotFound,
        number if number.parse::<i64>().is_ok() => Answer::Value(text),
        _ => Answer::Differs { found: found.unwrap_or_else(|| panic!("`{text}` for {command}")).into() },
    }
}
