//! The list of tests in MIT's order, with the statistics of MIT's reference solution.

use super::harness::Lab;
use super::{agreement, churn, disconnection_scenarios, elections, persistence, rpc_count_scenarios};
use crate::model::failure::Figures;
use crate::model::failure::{Failure, Verdict};
use crate::model::servers::Servers;
use crate::network::cluster::Setup;
use raftglass_sim::Micros;
use std::future::Future;
use std::pin::Pin;

/// A test of the MIT Raft lab.
#[derive(Clone, Copy, Debug)]
pub struct Test {
    /// The part of the lab that the test belongs to.
    pub part: SuitePart,
    /// The test's name in MIT's lab, such as `InitialElection`.
    pub name: &'static str,
    /// Number of servers.
    pub servers: u8,
    /// Whether the network starts without message loss.
    pub reliable: bool,
    /// Whether the test restarts servers from their disks.
    pub restarts: bool,
    /// Statistics of MIT's reference solution, if the lab's web page lists them.
    pub lab: Option<Figures>,
    scenario: fn(Lab) -> Pin<Box<dyn Future<Output = Verdict>>>,
}

/// A part of the MIT Raft lab.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum SuitePart {
    /// Leader election: part 2A, called 3A since 2023.
    Elections,
    /// Log replication: part 2B, later called 3B.
    Agreement,
    /// Persistence: part 2C, later called 3C.
    Persistence,
}

impl SuitePart {
    /// All parts, in MIT's order.
    pub const ALL: [SuitePart; 3] = [SuitePart::Elections, SuitePart::Agreement, SuitePart::Persistence];

    /// Returns MIT's label for the part of the lab, such as `2A`.
    #[must_use]
    pub const fn label(self) -> &'static str {
        match self {
            SuitePart::Elections => "2A",
            SuitePart::Agreement => "2B",
            SuitePart::Persistence => "2C",
        }
    }
}

/// The result of one run of a test.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    /// `Ok` if the test passed, or else its failure.
    pub verdict: Verdict,
    /// The first warning, which does not fail the test.
    pub warning: Option<Failure>,
    /// Statistics of the run.
    pub figures: Figures,
}

impl Test {
    /// Returns the setup for a run of this test with `seed`.
    #[must_use]
    pub fn setup(&self, seed: u64) -> Setup {
        Setup { seed, servers: self.servers, reliable: self.reliable, recorded: false }
    }

    /// Runs the test. The servers must not have run before.
    #[must_use]
    pub fn run(&self, seed: u64, servers: Box<dyn Servers>) -> Report {
        self.run_in(&Lab::new(self.setup(seed), servers))
    }

    pub(crate) fn run_in(&self, lab: &Lab) -> Report {
        let scenario = (self.scenario)(lab.clone());
        let verdict = lab.run(scenario).and_then(|()| lab.verdict());
        Report { verdict, warning: lab.warning(), figures: lab.figures() }
    }
}

/// Builds the statistics of MIT's reference solution: duration, requests sent, bytes and committed entries.
/// MIT does not publish the number of delivered RPCs.
const fn lab(millis: u64, sent: u64, bytes: u64, commits: u64) -> Option<Figures> {
    Some(Figures { time: Micros::from_millis(millis), sent, rpcs: None, bytes, commits })
}

const RELIABLE: bool = true;
const UNRELIABLE: bool = false;
const RESTARTS: bool = true;
const NO_RESTARTS: bool = false;

macro_rules! suite {
    ($($part:ident $name:ident, $module:ident::$scenario:ident, $servers:literal, $reliable:ident, $restarts:ident, $lab:expr;)*) => {
        /// All tests of the MIT Raft lab, in MIT's order.
        pub const ALL: &[Test] = &[$(Test {
            part: SuitePart::$part,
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
    Elections InitialElection, elections::initial_election, 3, RELIABLE, NO_RESTARTS, lab(4_000, 32, 9_170, 0);
    Elections ReElection, elections::re_election, 3, RELIABLE, NO_RESTARTS, lab(6_100, 70, 13_895, 0);
    Elections ManyElections, elections::many_elections, 7, RELIABLE, NO_RESTARTS, None;
    Agreement BasicAgree, agreement::basic_agree, 3, RELIABLE, NO_RESTARTS, lab(900, 16, 4_572, 3);
    Agreement RPCBytes, rpc_count_scenarios::rpc_bytes, 3, RELIABLE, NO_RESTARTS, lab(1_700, 48, 114_536, 11);
    Agreement FollowerFailure, disconnection_scenarios::follower_failure, 3, RELIABLE, NO_RESTARTS, None;
    Agreement LeaderFailure, disconnection_scenarios::leader_failure, 3, RELIABLE, NO_RESTARTS, None;
    Agreement FailAgree, agreement::fail_agree, 3, RELIABLE, NO_RESTARTS, lab(3_600, 78, 22_131, 7);
    Agreement FailNoAgree, agreement::fail_no_agree, 5, RELIABLE, NO_RESTARTS, lab(3_800, 172, 40_935, 3);
    Agreement ConcurrentStarts, agreement::concurrent_starts, 3, RELIABLE, NO_RESTARTS, lab(1_100, 24, 7_379, 6);
    Agreement Rejoin, disconnection_scenarios::rejoin, 3, RELIABLE, NO_RESTARTS, lab(5_100, 152, 37_021, 4);
    Agreement Backup, disconnection_scenarios::backup, 5, RELIABLE, NO_RESTARTS, lab(17_200, 2_080, 1_587_388, 102);
    Agreement Count, rpc_count_scenarios::count, 3, RELIABLE, NO_RESTARTS, lab(2_200, 60, 20_119, 12);
    Persistence Persist1, persistence::persist1, 3, RELIABLE, RESTARTS, lab(5_000, 86, 22_849, 6);
    Persistence Persist2, persistence::persist2, 5, RELIABLE, RESTARTS, lab(17_600, 952, 218_854, 16);
    Persistence Persist3, persistence::persist3, 3, RELIABLE, RESTARTS, lab(2_000, 34, 8_937, 4);
    Persistence Figure8, persistence::figure_8, 5, RELIABLE, RESTARTS, lab(31_200, 580, 130_675, 32);
    Persistence UnreliableAgree, churn::unreliable_agree, 5, UNRELIABLE, NO_RESTARTS, lab(1_700, 1_044, 366_392, 246);
    Persistence Figure8Unreliable, churn::figure_8_unreliable, 5, UNRELIABLE, NO_RESTARTS, lab(33_600, 10_700, 33_695_245, 308);
    Persistence ReliableChurn, churn::reliable_churn, 5, RELIABLE, RESTARTS, lab(16_100, 8_864, 44_771_259, 1_544);
    Persistence UnreliableChurn, churn::unreliable_churn, 5, UNRELIABLE, RESTARTS, lab(16_500, 4_220, 6_414_632, 906);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::failure::Counted;
    use crate::model::program_failure::NoAnswer;
    use crate::programs::{Lines, Programs};
    use raftglass_raft::ServerId;

    /// Programs that send a new request as soon as they receive a reply.
    struct BusyLoop;

    impl Lines for BusyLoop {
        fn start(&mut self, _: ServerId) -> Result<(), NoAnswer> {
            Ok(())
        }

        fn ask(&mut self, server: ServerId, line: &str) -> Result<String, NoAnswer> {
            let other = if server.number() == 2 { 3 } else { 2 };
            Ok(match line.split('"').nth(3) {
                Some("start") => r#"{"timer":1}"#.to_owned(),
                Some("request") => r#"{"reply":{}}"#.to_owned(),
                _ => format!(r#"{{"send":[{{"to":{other},"rpc":"Hello","args":{{}}}}]}}"#),
            })
        }

        fn stop(&mut self, _: ServerId) {}
    }

    #[test]
    fn busy_looping_servers_hit_the_request_limit() {
        let report = ALL[0].run(1, Box::new(Programs::new(BusyLoop, 1, 3)));
        assert!(
            matches!(report.verdict, Err(Failure::TooMuch { what: Counted::Requests, got: ..10_000, .. })),
            "{report:?}"
        );
    }
}
