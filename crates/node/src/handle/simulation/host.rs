//! The clock, network and state machine of a simulated server.

use crate::handle::{Config, StateMachine};
use crate::node::{Clock, Disk, Packet, Transport, Written};
use crate::store::StorageError;
use raftglass_raft::{Timer, Write};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng as _;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::time::Duration;

thread_local! {
    /// The time of the server whose turn it is.
    static NOW: Cell<Duration> = const { Cell::new(Duration::ZERO) };
    /// The time that a command takes.
    pub(super) static RUN_TIME: Cell<Duration> = const { Cell::new(Duration::ZERO) };
}

pub(super) fn now() -> Duration {
    NOW.get()
}

pub(super) fn set_now(time: Duration) {
    NOW.set(time);
}

/// Returns a random duration from zero to `max`.
fn up_to(max: Duration, random: &mut Pcg32) -> Duration {
    Duration::from_micros(random.next_u64() % (max.as_micros() as u64 + 1))
}

/// The byte after the number of a command that does not take `RUN_TIME`. Its own time follows, in microseconds.
const HAS_RUN_TIME: u8 = b't';

/// Returns a command of `bytes` for a [`Recorder`]. Without a `run_time`, it takes `RUN_TIME`.
pub(super) fn command(number: u64, bytes: usize, run_time: Option<Duration>) -> Vec<u8> {
    let mut command = vec![b'x'; bytes];
    command[..8].copy_from_slice(&number.to_le_bytes());
    if let Some(time) = run_time {
        command[8] = HAS_RUN_TIME;
        command[9..13].copy_from_slice(&(time.as_micros() as u32).to_le_bytes());
    }
    command
}

/// Records the number at the start of each command, and answers with the count of commands.
#[derive(Default)]
pub(super) struct Recorder {
    pub(super) values: Vec<u64>,
}

impl StateMachine for Recorder {
    type Answer = usize;

    fn run(&mut self, command: &[u8]) -> usize {
        let (number, rest) = command.split_first_chunk().unwrap();
        let run_time = match rest {
            [HAS_RUN_TIME, time @ ..] => {
                Duration::from_micros(u32::from_le_bytes(*time.first_chunk().unwrap()).into())
            }
            _ => RUN_TIME.get(),
        };
        set_now(now() + run_time);
        self.values.push(u64::from_le_bytes(*number));
        self.values.len()
    }
}

/// Collects a node's packets and writes for the cluster.
pub(super) struct VirtualHost {
    pub(super) sent: Vec<(Duration, Packet)>,
    pub(super) writes: Vec<Write>,
    config: Config,
    random: Pcg32,
}

impl VirtualHost {
    pub(super) fn new(config: &Config, random: Pcg32) -> VirtualHost {
        VirtualHost { sent: Vec::new(), writes: Vec::new(), config: config.clone(), random }
    }
}

impl Transport for VirtualHost {
    fn send(&mut self, packet: Packet) {
        self.sent.push((now(), packet));
    }
}

impl Disk for VirtualHost {
    fn write(&mut self, write: &Write) -> Result<Written, StorageError> {
        self.writes.push(write.clone());
        Ok(Written::Later)
    }
}

impl Clock for VirtualHost {
    fn now(&mut self) -> Duration {
        now()
    }

    fn random(&mut self) -> u64 {
        self.random.next_u64()
    }

    fn timeout(&mut self, timer: Timer) -> Duration {
        let (shortest, longest) = self.config.election_timeout.clone().into_inner();
        match timer {
            Timer::Heartbeat => self.config.heartbeat,
            Timer::Election => shortest + up_to(longest - shortest, &mut self.random),
        }
    }

    fn shortest_election_timeout(&mut self) -> Duration {
        *self.config.election_timeout.start()
    }
}

/// One link of 100 Mbit/s for each direction between two servers. Like UDP, it loses packets that are too large.
pub(super) struct Links {
    pub(super) latency: Duration,
    /// The largest random addition to the latency, which reorders packets.
    pub(super) jitter: Duration,
    pub(super) loss_per_thousand: u32,
    /// The position of a server that is cut off.
    pub(super) isolated: Option<usize>,
    pub(super) bytes_sent: usize,
    random: Pcg32,
    /// The time at which each link has sent all its packets.
    idle_at: BTreeMap<(usize, usize), Duration>,
    /// Packets by their time of arrival, and then in the order in which they were sent.
    in_flight: BTreeMap<(Duration, u64), Packet>,
    pub(super) packets_sent: u64,
}

impl Links {
    const TIME_PER_BYTE: Duration = Duration::from_nanos(80);
    const MAX_PACKET_BYTES: usize = 65_507;

    pub(super) fn new(seed: u64) -> Links {
        Links {
            latency: Duration::from_micros(500),
            jitter: Duration::ZERO,
            loss_per_thousand: 0,
            isolated: None,
            bytes_sent: 0,
            random: Pcg32::new(seed, 2),
            idle_at: BTreeMap::new(),
            in_flight: BTreeMap::new(),
            packets_sent: 0,
        }
    }

    pub(super) fn heal(&mut self) {
        self.jitter = Duration::ZERO;
        self.loss_per_thousand = 0;
        self.isolated = None;
    }

    pub(super) fn send(&mut self, time: Duration, packet: Packet) {
        let from = packet.from().position();
        let to = packet.to().position();
        if self.isolated == Some(from) || self.isolated == Some(to) {
            return;
        }
        let mut bytes = Vec::new();
        packet.encode_into(&mut bytes);
        if bytes.len() > Links::MAX_PACKET_BYTES {
            return;
        }
        self.bytes_sent += bytes.len();
        self.packets_sent += 1;
        let idle_at = self.idle_at.entry((from, to)).or_default();
        *idle_at = time.max(*idle_at) + Links::TIME_PER_BYTE * bytes.len() as u32;
        if self.random.next_u32() % 1000 >= self.loss_per_thousand {
            let arrival = *idle_at + self.latency + up_to(self.jitter, &mut self.random);
            self.in_flight.insert((arrival, self.packets_sent), packet);
        }
    }

    pub(super) fn next_arrival(&self) -> Option<Duration> {
        self.in_flight.first_key_value().map(|((arrival, _), _)| *arrival)
    }

    pub(super) fn pop_arrived(&mut self, now: Duration) -> Option<Packet> {
        if self.next_arrival()? > now {
            return None;
        }
        self.in_flight.pop_first().map(|(_, packet)| packet)
    }
}
