//! All tests, in the lab's order, with what the lab's own solution has used.

use super::cluster::Setup;
use super::harness::Lab;
use super::servers::Servers;
use super::trace;
use super::verdict::Figures;
use super::verdict::{Failure, Verdict};
use super::{agreement, churn, elections, failures, limits, persistence};
use raftglass_sim::Micros;
use std::future::Future;
use std::pin::Pin;

/// A test of the lab.
#[derive(Clone, Copy, Debug)]
pub struct Test {
    /// The part of the lab that it belongs to.
    pub part: Part,
    /// What the lab calls it.
    pub name: &'static str,
    /// How many servers it has.
    pub servers: u8,
    /// Whether its network begins without losses.
    pub reliable: bool,
    /// Whether servers have to come back from their disks.
    pub restarts: bool,
    /// What the lab's page prints for its own solution, where it does.
    pub lab: Option<Figures>,
    scenario: fn(Lab) -> Pin<Box<dyn Future<Output = Verdict>>>,
}

/// A part of the lab.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Part {
    /// 2A, since 2023 3A.
    Elections,
    /// 2B, 3B.
    Agreement,
    /// 2C, 3C.
    Persistence,
}

impl Part {
    /// All of them, in the lab's order.
    pub const ALL: [Part; 3] = [Part::Elections, Part::Agreement, Part::Persistence];

    /// What the lab calls it.
    #[must_use]
    pub const fn label(self) -> &'static str {
        match self {
            Part::Elections => "2A",
            Part::Agreement => "2B",
            Part::Persistence => "2C",
        }
    }
}

/// What has come of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    /// Whether the test has passed.
    pub verdict: Verdict,
    /// Something that is worth a look, but no failure.
    pub warning: Option<Failure>,
    /// What it has taken.
    pub figures: Figures,
}

impl Test {
    /// Everything but the seed that a run of this test is made from.
    #[must_use]
    pub fn setup(&self, seed: u64) -> Setup {
        Setup { seed, servers: self.servers, reliable: self.reliable, recorded: false }
    }

    /// Runs the test with servers that have never run before.
    #[must_use]
    pub fn run(&self, seed: u64, servers: Box<dyn Servers>) -> Report {
        self.run_in(&Lab::new(self.setup(seed), servers))
    }

    /// The same with servers whose messages are JSON. If it fails, there is a trace of the run in the form of
    /// `docs/trace.md`. A run that passes has one only `if_passed` is set.
    #[must_use]
    pub fn run_with_trace(
        &self,
        seed: u64,
        servers: Box<dyn Servers>,
        if_passed: bool,
    ) -> (Report, Option<String>) {
        let lab = Lab::new(Setup { recorded: true, ..self.setup(seed) }, servers);
        let report = self.run_in(&lab);
        let failed = report.verdict.is_err();
        let record = lab.finish().filter(|_| failed || if_passed);
        (report, record.map(|record| trace::written(&record, self.name, failed)))
    }

    fn run_in(&self, lab: &Lab) -> Report {
        let scenario = (self.scenario)(lab.clone());
        let verdict = lab.run(scenario).and_then(|()| lab.verdict());
        Report { verdict, warning: lab.warning(), figures: lab.figures() }
    }
}

/// The lab's own figures, the time in milliseconds. It does not print how many RPCs came through.
const fn lab(millis: u64, sent: u64, bytes: u64, commits: u64) -> Option<Figures> {
    Some(Figures { time: Micros::from_millis(millis), sent, rpcs: None, bytes, commits })
}

const RELIABLE: bool = true;
const UNRELIABLE: bool = false;
const RESTARTS: bool = true;
const RUNS_ON: bool = false;

macro_rules! suite {
    ($($part:ident $name:ident, $module:ident::$scenario:ident, $servers:literal, $reliable:ident, $restarts:ident, $lab:expr;)*) => {
        /// All tests, in the lab's order.
        pub const ALL: &[Test] = &[$(Test {
            part: Part::$part,
            name: stringify!($name),
            servers: $servers,
            reliable: $reliable,
            restarts: $restarts,
            scenario: |lab| Box::pin($module::$scenario(lab)),
            lab: $lab,
        }),*];
    };
}

suite! {
    Elections InitialElection, elections::initial_election, 3, RELIABLE, RUNS_ON, lab(4_000, 32, 9_170, 0);
    Elections ReElection, elections::re_election, 3, RELIABLE, RUNS_ON, lab(6_100, 70, 13_895, 0);
    Elections ManyElections, elections::many_elections, 7, RELIABLE, RUNS_ON, None;
    Agreement BasicAgree, agreement::basic_agree, 3, RELIABLE, RUNS_ON, lab(900, 16, 4_572, 3);
    Agreement RPCBytes, limits::rpc_bytes, 3, RELIABLE, RUNS_ON, lab(1_700, 48, 114_536, 11);
    Agreement FollowerFailure, failures::follower_failure, 3, RELIABLE, RUNS_ON, None;
    Agreement LeaderFailure, failures::leader_failure, 3, RELIABLE, RUNS_ON, None;
    Agreement FailAgree, agreement::fail_agree, 3, RELIABLE, RUNS_ON, lab(3_600, 78, 22_131, 7);
    Agreement FailNoAgree, agreement::fail_no_agree, 5, RELIABLE, RUNS_ON, lab(3_800, 172, 40_935, 3);
    Agreement ConcurrentStarts, agreement::concurrent_starts, 3, RELIABLE, RUNS_ON, lab(1_100, 24, 7_379, 6);
    Agreement Rejoin, failures::rejoin, 3, RELIABLE, RUNS_ON, lab(5_100, 152, 37_021, 4);
    Agreement Backup, failures::backup, 5, RELIABLE, RUNS_ON, lab(17_200, 2_080, 1_587_388, 102);
    Agreement Count, limits::count, 3, RELIABLE, RUNS_ON, lab(2_200, 60, 20_119, 12);
    Persistence Persist1, persistence::persist1, 3, RELIABLE, RESTARTS, lab(5_000, 86, 22_849, 6);
    Persistence Persist2, persistence::persist2, 5, RELIABLE, RESTARTS, lab(17_600, 952, 218_854, 16);
    Persistence Persist3, persistence::persist3, 3, RELIABLE, RESTARTS, lab(2_000, 34, 8_937, 4);
    Persistence Figure8, persistence::figure_8, 5, RELIABLE, RESTARTS, lab(31_200, 580, 130_675, 32);
    Persistence UnreliableAgree, churn::unreliable_agree, 5, UNRELIABLE, RUNS_ON, lab(1_700, 1_044, 366_392, 246);
    Persistence Figure8Unreliable, churn::figure_8_unreliable, 5, UNRELIABLE, RUNS_ON, lab(33_600, 10_700, 33_695_245, 308);
    Persistence ReliableChurn, churn::reliable_churn, 5, RELIABLE, RESTARTS, lab(16_100, 8_864, 44_771_259, 1_544);
    Persistence UnreliableChurn, churn::unreliable_churn, 5, UNRELIABLE, RESTARTS, lab(16_500, 4_220, 6_414_632, 906);
}
