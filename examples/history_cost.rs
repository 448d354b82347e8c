//! Measures the memory use and seek time of a run's history, for five servers with two requests per second.
//!
//! `./dev bench history` runs it natively and in Chromium. Natively, `history_cost SECONDS…` prints one line
//! for each run length: the fields of `Costs`, then the milliseconds of each seek and of each backward step.
//! On wasm32, the module exports one function per operation, and the host measures the time.

use raftglass::raft::{Role, ServerId};
use raftglass::run::travel::{HistoryRebuild, Stride};
use raftglass::run::{MemoryOnlyReason, Session, Travel};
use raftglass::sim::{Action, Micros, Place, Record, ReplayEnd, Server, Setup, World};
use raftglass::store::KeyValues;
use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::RefCell;
use std::sync::atomic::{AtomicUsize, Ordering};

/// Wrapper around the system allocator that tracks the number of bytes in use.
struct CountingAllocator;

static IN_USE: AtomicUsize = AtomicUsize::new(0);

// SAFETY: every call is forwarded unchanged to the system allocator.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        IN_USE.fetch_add(layout.size(), Ordering::Relaxed);
        // SAFETY: the caller upholds the contract of `GlobalAlloc::alloc`.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, ptr: *mut u8, layout: Layout) {
        IN_USE.fetch_sub(layout.size(), Ordering::Relaxed);
        // SAFETY: the caller upholds the contract of `GlobalAlloc::dealloc`.
        unsafe { System.dealloc(ptr, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: CountingAllocator = CountingAllocator;

fn in_use() -> usize {
    IN_USE.load(Ordering::Relaxed)
}

/// Number of requests per second of virtual time.
const REQUESTS_PER_SECOND: u64 = 2;

/// The measured run and its history. The session is not saved, because browser storage does not count as the
/// program's memory.
struct Benchmark {
    session: Session<KeyValues>,
    travel: Travel,
    /// Number of random seeks so far, from which the seek target is derived.
    seek_count: u64,
}

/// Size and memory use of a run.
#[derive(Clone, Copy, Default)]
struct Costs {
    actions: usize,
    entries: u64,
    events: u64,
    /// Number of snapshots of the cluster that the history keeps.
    keyframes: usize,
    /// Total bytes in use.
    bytes: usize,
    /// Bytes used by a simulated cluster in the same state, with its record (list of actions) but without a
    /// history.
    world: usize,
    /// Bytes used by the record (list of actions) alone.
    record: usize,
    /// Length of the record as text, in bytes.
    text: usize,
}

impl Benchmark {
    fn new() -> Option<Benchmark> {
        let mut session = Session::in_memory(Setup::new(1, 5), MemoryOnlyReason::Asked).ok()?;
        session.pass(Micros::from_millis(2_000));
        let travel = HistoryRebuild::begin(&session).ok()?.finish(&mut session).ok()?;
        Some(Benchmark { session, travel, seek_count: 0 })
    }

    /// Proposes commands until the virtual time reaches `seconds`. Returns `None` on a failure or an
    /// invariant violation.
    fn run_until(&mut self, seconds: u64) -> Option<()> {
        let end = Micros::from_millis(seconds * 1000);
        while self.session.now() < end {
            let server = leader(self.session.world())?;
            let command = format!("set k{} {}", self.session.now().0 % 16, self.session.now().0);
            self.travel.act(&mut self.session, Action::Propose { server, command }).ok()?;
            self.travel.pass(&mut self.session, Micros(1_000_000 / REQUESTS_PER_SECOND));
        }
        self.session.world().violations().is_empty().then_some(())
    }

    /// Seeks to the next pseudo-random position.
    fn seek_next(&mut self) -> Option<()> {
        self.seek_count += 1;
        self.repeat_seek()
    }

    /// Seeks to the current target. Repeating the seek costs the same each time.
    fn repeat_seek(&mut self) -> Option<()> {
        // Fibonacci hashing spreads the targets over the whole run, alternating forward and backward.
        let fraction = self.seek_count.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 33;
        let head = self.travel.history().branch(self.travel.active())?.head();
        let events = (head.events() * fraction) >> 31;
        let until = ReplayEnd::Steps { events, actions: usize::MAX };
        self.travel.seek(&mut self.session, self.travel.active(), until).then_some(())
    }

    fn step_back(&mut self) -> Option<()> {
        self.travel.back(&mut self.session, Stride::Event).then_some(())
    }

    fn step_forward(&mut self) -> Option<()> {
        self.travel.forward(&mut self.session, Stride::Event);
        Some(())
    }

    fn seek_to_head(&mut self) -> Option<()> {
        self.travel.to_head(&mut self.session);
        Some(())
    }

    fn costs(&mut self, before: usize) -> Option<Costs> {
        self.travel.to_head(&mut self.session);
        let (world, history) = (self.session.world(), self.travel.history());
        let (bytes, record) = (in_use() - before, world.record().clone());
        let text = self.session.record_text().read()?.len();
        let baseline = in_use();
        let copy = Record::new(record.setup().clone(), record.actions().iter().cloned().collect());
        let record_bytes = in_use() - baseline;
        let baseline = in_use();
        let replayed = copy.replay(Place::of(world)).ok()?;
        let world_bytes = in_use() - baseline + record_bytes;
        (replayed.digest() == world.digest()).then_some(Costs {
            actions: record.actions().len(),
            entries: world.server(leader(world)?)?.raft()?.log().last_index().0,
            events: world.events(),
            keyframes: history.branch(history.active())?.keyframes(),
            bytes,
            world: world_bytes,
            record: record_bytes,
            text,
        })
    }
}

fn leader(world: &World) -> Option<ServerId> {
    let leads = |server: &Server| server.raft().is_some_and(|raft| matches!(raft.role(), Role::Leader(_)));
    world.servers().find(|server| leads(server)).map(Server::id)
}

impl Costs {
    fn numbers(self) -> [u64; 8] {
        let Costs { actions, entries, events, keyframes, bytes, world, record, text } = self;
        let [actions, keyframes, bytes, world, record, text] =
            [actions, keyframes, bytes, world, record, text].map(|number| number as u64);
        [actions, entries, events, keyframes, bytes, world, record, text]
    }
}

thread_local! {
    static BENCHMARK: RefCell<Option<Benchmark>> = const { RefCell::new(None) };
    static COSTS: RefCell<[u64; 8]> = const { RefCell::new([0; 8]) };
}

/// Calls `f` with the global run, which is created on first use.
fn with_benchmark<T>(f: impl FnOnce(&mut Benchmark) -> Option<T>) -> Option<T> {
    BENCHMARK.with_borrow_mut(|benchmark| {
        if benchmark.is_none() {
            *benchmark = Benchmark::new();
        }
        f(benchmark.as_mut()?)
    })
}

#[cfg(not(target_arch = "wasm32"))]
#[expect(clippy::disallowed_methods, reason = "real time is what is measured")]
fn main() -> Result<(), Box<dyn std::error::Error>> {
    const SAMPLES: usize = 100;
    let timed = |f: fn(&mut Benchmark) -> Option<()>| {
        let start = std::time::Instant::now();
        with_benchmark(f).map(|()| start.elapsed().as_secs_f64() * 1000.0)
    };
    // Take the fastest of three attempts, to reduce noise from other processes.
    let seek = |_| {
        Some(
            timed(Benchmark::seek_next)?
                .min(timed(Benchmark::repeat_seek)?)
                .min(timed(Benchmark::repeat_seek)?),
        )
    };
    let forward = || with_benchmark(Benchmark::step_forward);
    let back = |_| {
        let mut fastest = timed(Benchmark::step_back)?;
        for _ in 0..2 {
            forward()?;
            fastest = fastest.min(timed(Benchmark::step_back)?);
        }
        Some(fastest)
    };
    let before = in_use();
    for seconds in std::env::args().skip(1) {
        let seconds: u64 = seconds.parse()?;
        let failed = "the run failed";
        with_benchmark(|benchmark| benchmark.run_until(seconds)).ok_or(failed)?;
        let costs = with_benchmark(|benchmark| benchmark.costs(before)).ok_or(failed)?;
        let seeks: Option<Vec<f64>> = (0..SAMPLES).map(seek).collect();
        let backs: Option<Vec<f64>> = (0..SAMPLES).map(back).collect();
        with_benchmark(Benchmark::seek_to_head);
        let numbers = costs.numbers();
        println!("{numbers:?} {:?} {:?}", seeks.ok_or(failed)?, backs.ok_or(failed)?);
    }
    Ok(())
}

#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(target_arch = "wasm32")]
mod exports {
    use super::*;

    /// Calls `Benchmark::run_until`. Returns 0 on failure.
    #[unsafe(no_mangle)]
    pub extern "C" fn live(seconds: u32) -> u32 {
        u32::from(with_benchmark(|benchmark| benchmark.run_until(u64::from(seconds))).is_some())
    }

    /// Calls `Benchmark::seek_next`. Returns 0 on failure.
    #[unsafe(no_mangle)]
    pub extern "C" fn seek() -> u32 {
        u32::from(with_benchmark(Benchmark::seek_next).is_some())
    }

    /// Calls `Benchmark::repeat_seek`. Returns 0 on failure.
    #[unsafe(no_mangle)]
    pub extern "C" fn again() -> u32 {
        u32::from(with_benchmark(Benchmark::repeat_seek).is_some())
    }

    /// Steps forward by one event.
    #[unsafe(no_mangle)]
    pub extern "C" fn forth() {
        with_benchmark(Benchmark::step_forward);
    }

    /// Steps back by one event. Returns 0 on failure.
    #[unsafe(no_mangle)]
    pub extern "C" fn back() -> u32 {
        u32::from(with_benchmark(Benchmark::step_back).is_some())
    }

    /// Seeks to the end of the run.
    #[unsafe(no_mangle)]
    pub extern "C" fn head() {
        with_benchmark(Benchmark::seek_to_head);
    }

    /// Measures the costs, which `cost` then returns. Returns 0 on failure.
    #[unsafe(no_mangle)]
    pub extern "C" fn count() -> u32 {
        let costs = with_benchmark(|benchmark| benchmark.costs(0));
        COSTS.set(costs.unwrap_or_default().numbers());
        u32::from(costs.is_some())
    }

    /// Returns the field of `Costs` with the given position, or 0 if there is none.
    #[unsafe(no_mangle)]
    pub extern "C" fn cost(number: usize) -> f64 {
        COSTS.with_borrow(|costs| costs.get(number).map_or(0.0, |cost| *cost as f64))
    }
}
