//! Derives a cluster and its load from a seed, and runs them. Only integers are used, so all platforms agree.

use crate::handle::simulation::cluster::Cluster;
use crate::handle::simulation::workload::{Callers, Results, Stop, has_result, limit_queue, warm_up};
use crate::handle::simulation::{MILLISECOND, SECOND};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng as _;
use std::mem;
use std::time::Duration;

/// The time that a cheap command takes.
const CHEAP: Duration = Duration::from_micros(20);

const FIRST_JOB_MS: u32 = 1000;
const JOB_INTERVAL_MS: u32 = 6000;

/// The number of chances for an arrival in each millisecond.
const SLOTS_PER_MS: u32 = 20;

/// The shape of a load. A job is a burst of commands, which are slow unless the kind says otherwise.
#[derive(Clone, Copy, Debug)]
pub(super) enum Kind {
    /// Cheap and slow commands arrive at random, at 70 % of the capacity. There is no job.
    Steady,
    /// Jobs beside callers that each send one cheap command at a time.
    JobBesideCallers,
    /// Jobs beside cheap commands that arrive at random.
    JobBesideRate,
    /// Jobs of cheap and slow commands in random order.
    MixedJob,
    /// Jobs alone.
    UniformJob,
    /// Cheap commands arrive at random, and the flushes stall at intervals. There is no job.
    Stalls,
    /// Jobs of cheap commands of 50 kB, beside small ones that arrive at random.
    LargeCommands,
    /// Jobs that begin with cheap commands.
    CheapThenSlow,
}

impl Kind {
    pub(super) const ALL: [Kind; 8] = [
        Kind::Steady,
        Kind::JobBesideCallers,
        Kind::JobBesideRate,
        Kind::MixedJob,
        Kind::UniformJob,
        Kind::Stalls,
        Kind::LargeCommands,
        Kind::CheapThenSlow,
    ];
}

#[derive(Debug)]
struct Random(Pcg32);

impl Random {
    fn below(&mut self, bound: u32) -> u32 {
        self.0.next_u32() % bound
    }

    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u32) as usize]
    }

    /// Returns the number of arrivals in one millisecond, at an average of `rate` per second.
    fn arrivals(&mut self, rate: u32) -> usize {
        (0..SLOTS_PER_MS).filter(|_| self.below(1000 * SLOTS_PER_MS) < rate).count()
    }
}

/// The parameters of a run. Each kind uses only some of them.
#[derive(Debug)]
pub(super) struct RandomWorkload {
    kind: Kind,
    seed: u64,
    round_trip: Duration,
    flush_time: Duration,
    /// The callers' deadline, if the queue has the limits that the guide recommends for it.
    deadline: Option<Duration>,
    servers: u8,
    /// The time that a slow command takes.
    slow: Duration,
    /// The time that all slow commands of a job take.
    job_time: Duration,
    callers: usize,
    /// Cheap commands per second.
    rate: u32,
    /// In a mix, one in this many commands is slow.
    slow_one_in: u32,
    cheap_before_job: usize,
    stall_ms: u32,
    stall_interval_ms: u32,
    stop_at_ms: u32,
    random: Random,
}

impl RandomWorkload {
    pub(super) fn new(kind: Kind, seed: u64) -> RandomWorkload {
        let mut random = Random(Pcg32::new(seed, 9));
        RandomWorkload {
            kind,
            seed,
            round_trip: random.pick(&[1_u32, 1, 2, 30, 70]) * MILLISECOND,
            flush_time: random.pick(&[1_u32, 1, 5, 10]) * MILLISECOND,
            deadline: random.pick(&[None, None, Some(1), Some(2), Some(10)]).map(Duration::from_secs),
            servers: random.pick(&[3, 3, 5]),
            slow: random.pick(&[2_u32, 5, 10, 20]) * MILLISECOND,
            job_time: random.pick(&[1_u32, 2, 3]) * SECOND,
            callers: random.pick(&[4, 16, 64]),
            rate: random.pick(&[50, 500, 2000]),
            slow_one_in: random.pick(&[2, 10, 50]),
            cheap_before_job: random.pick(&[4, 16, 50, 150, 500]),
            stall_ms: random.pick(&[100, 200, 400]),
            stall_interval_ms: random.pick(&[1000, 3000]),
            stop_at_ms: FIRST_JOB_MS + 2 * JOB_INTERVAL_MS + random.below(1000),
            random,
        }
    }

    /// Returns the results before the leader's stop, and those of the stop.
    pub(super) fn run(&mut self) -> (Results, Stop) {
        let (mut cluster, leader) = self.start();
        let first = cluster.history.len();
        let mut callers = Callers::new(self.callers);
        for elapsed_ms in 0..self.stop_at_ms {
            self.propose_traffic(&mut cluster, leader, &mut callers, elapsed_ms);
            if elapsed_ms % JOB_INTERVAL_MS == FIRST_JOB_MS {
                self.propose_job(&mut cluster, leader);
            }
            cluster.flush_time = self.flush_time + self.rest_of_stall(elapsed_ms);
            cluster.run(MILLISECOND);
        }
        cluster.flush_time = self.flush_time;
        let ended = cluster.history[first..].iter().filter(|operation| has_result(operation));
        let results = Results::of(ended, self.deadline.unwrap_or(Duration::MAX));
        (results, Stop::run(&mut cluster, leader))
    }

    fn start(&self) -> (Cluster, usize) {
        let mut cluster = Cluster::new(self.seed, self.servers);
        cluster.links.latency = self.round_trip / 2;
        cluster.flush_time = self.flush_time;
        if let Some(deadline) = self.deadline {
            limit_queue(&mut cluster, deadline);
        }
        let leader = warm_up(&mut cluster);
        (cluster, leader)
    }

    /// Proposes the commands of one millisecond, other than a job.
    fn propose_traffic(&mut self, cluster: &mut Cluster, leader: usize, callers: &mut Callers, now_ms: u32) {
        match self.kind {
            Kind::Steady => {
                let average = self.slow / self.slow_one_in + CHEAP;
                let count = self.random.arrivals(700_000 / average.as_micros() as u32);
                self.propose_mix(cluster, leader, count);
            }
            Kind::JobBesideCallers => {
                // A caller pauses for up to 4 ms after each result.
                if now_ms.is_multiple_of(4) {
                    callers.propose(cluster, leader, CHEAP);
                }
            }
            Kind::JobBesideRate | Kind::Stalls | Kind::LargeCommands => {
                cluster.propose_timed(leader, self.random.arrivals(self.rate), CHEAP);
            }
            Kind::MixedJob | Kind::UniformJob | Kind::CheapThenSlow => {}
        }
    }

    fn propose_job(&mut self, cluster: &mut Cluster, leader: usize) {
        let count = (self.job_time.as_millis() / self.slow.as_millis()) as usize;
        match self.kind {
            Kind::Steady | Kind::Stalls => {}
            Kind::JobBesideCallers | Kind::JobBesideRate | Kind::UniformJob => {
                cluster.propose_timed(leader, count, self.slow);
            }
            Kind::MixedJob => self.propose_mix(cluster, leader, count * self.slow_one_in as usize),
            Kind::LargeCommands => {
                let usual_bytes = mem::replace(&mut cluster.command_bytes, 50_000);
                cluster.propose_timed(leader, count.min(300), CHEAP);
                cluster.command_bytes = usual_bytes;
            }
            Kind::CheapThenSlow => {
                cluster.propose_timed(leader, self.cheap_before_job, CHEAP);
                cluster.propose_timed(leader, count, self.slow);
            }
        }
    }

    fn propose_mix(&mut self, cluster: &mut Cluster, leader: usize, count: usize) {
        for _ in 0..count {
            let is_slow = self.random.below(self.slow_one_in) == 0;
            cluster.propose_timed(leader, 1, if is_slow { self.slow } else { CHEAP });
        }
    }

    /// Returns the time by which a stall delays a flush that begins at `now_ms`.
    fn rest_of_stall(&self, now_ms: u32) -> Duration {
        match self.kind {
            Kind::Stalls => self.stall_ms.saturating_sub(now_ms % self.stall_interval_ms) * MILLISECOND,
            _ => Duration::ZERO,
        }
    }
}
