//! Fixtures for the diagram's tests: simulated runs with their charts.

mod chart_builder;
mod chart_cache;
mod drawing;
mod figure;
mod overview;
#[cfg(not(target_arch = "wasm32"))]
mod truth;
mod viewport;

use super::{Arrow, Chart, ChartBuilder, Mark, MarkKind};
use crate::common::views;
use raftglass_raft::ServerId;
use raftglass_sim::{Action, BranchId, History, Journal, Micros, Setup, Source, World};

fn server(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

/// A run whose chart is updated after each step.
struct Run {
    world: World,
    builder: ChartBuilder,
    journal: Journal,
    history: History,
}

impl Run {
    fn new(setup: Setup) -> Run {
        let world = World::new(setup).expect("a world");
        let (builder, history) = (ChartBuilder::new(&world), History::new(&world));
        let mut run = Run { builder, journal: Journal::default(), history, world };
        run.catch_up();
        run
    }

    fn source(&self) -> Source<'_> {
        Source { history: Some(&self.history), branch: BranchId(1), head: &self.world }
    }

    fn catch_up(&mut self) {
        let Run { world, builder, journal, history } = self;
        journal.follow(Source { history: Some(history), branch: BranchId(1), head: world });
        builder.catch_up(journal, world, world.now());
        assert_eq!(builder.last_number(), journal.last(), "the builder keeps up with the journal");
    }

    fn advance(&mut self, millis: u64) {
        let end = self.world.now().plus(Micros::from_millis(millis));
        while self.world.next_event_at().is_some_and(|at| at <= end) {
            self.world.step();
            self.history.note(&self.world);
            self.catch_up();
        }
        self.world.advance_to(end);
        self.catch_up();
    }

    fn act(&mut self, action: Action) {
        self.world.act(action).expect("the action is valid");
        self.catch_up();
    }

    /// Advances the run until there is a leader, and returns it.
    fn leader(&mut self) -> ServerId {
        for _ in 0..500 {
            if let Some((leader, _)) = views::newest_leader(&self.world) {
                return leader;
            }
            self.advance(10);
        }
        panic!("no leader was elected");
    }

    fn crash_leader(&mut self) {
        let server = self.leader();
        self.act(Action::Crash { server });
    }

    fn restart_crashed(&mut self) {
        let stopped = self.world.servers().find(|server| server.running().is_none());
        self.act(Action::Restart { server: stopped.expect("one has crashed").id() });
    }

    fn propose(&mut self, command: &str) {
        let server = self.leader();
        self.act(Action::Propose { server, command: command.to_owned() });
    }

    fn chart(&self) -> &Chart {
        self.builder.chart()
    }

    fn arrows(&self) -> Vec<Arrow> {
        arrows(self.chart())
    }

    fn marks(&self, kind: MarkKind) -> Vec<Mark> {
        let all = self.chart().marks(Micros::ZERO, self.world.now());
        all.filter(|mark| mark.sign == kind).cloned().collect()
    }
}

fn arrows(chart: &Chart) -> Vec<Arrow> {
    chart.arrows(Micros::ZERO, Micros(u64::MAX)).copied().collect()
}

/// Returns a run of seven seconds with message loss, duplicates, a crash, a partition and writes.
fn run_with_faults(seed: u64) -> Run {
    let mut setup = Setup::new(seed, 5);
    (setup.dials.loss_ppm, setup.dials.duplicate_ppm) = (50_000, 50_000);
    let mut run = Run::new(setup);
    for round in 0..10 {
        run.propose(&format!("set x {round}"));
        run.advance(200);
        match round {
            2 => run.crash_leader(),
            4 => run.restart_crashed(),
            6 => {
                let groups = vec![[1, 2].map(server).into_iter().collect()];
                run.act(Action::Partition { groups });
            }
            8 => run.act(Action::HealAll),
            _ => {}
        }
        run.advance(500);
    }
    run
}
