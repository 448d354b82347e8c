//! Turns a seed into a trace: chooses a style, runs the groups, and damages the hook's output.

use super::cluster::{Cluster, DURATION};
use super::hook::{Hook, Line, Record};
use super::random::Random;
use super::style::Style;
use std::collections::BTreeSet;

/// ID of the run whose servers have outlived their tester.
pub const EARLIER_RUN: &str = "earlier-run";

/// Test names, which are chosen independently of what the servers do.
const NAMES: [&str; 5] = [
    "Test (3B): basic agreement",
    "Test (3D): snapshots basic",
    "Test (3D): crash and restart all servers",
    "Test (5A): a group joins",
    "",
];

#[derive(Clone, Copy, Debug)]
pub struct Scenario {
    pub style: Style,
    pub groups: usize,
    /// Whether the hook records runs, groups and snapshots.
    pub is_current_hook: bool,
    /// Whether it also records instances and hashes.
    pub has_details: bool,
    /// Whether the beginning of the trace is missing.
    pub starts_late: bool,
    pub loss: Loss,
    /// Whether the tester's lines can vanish, too. Otherwise a lost one leaves its beginning, as the checks of
    /// saves and of the order of applies assume.
    pub loses_tester_lines: bool,
    /// Whether servers of an earlier run still write to the file.
    pub has_earlier_run: bool,
    /// Whether no line shows a start, a save, an apply or a group, as in the earlier hook's traces of a service.
    pub is_service: bool,
}

impl Scenario {
    /// Returns whether the trace has everything that the checks need.
    pub fn records_everything(&self) -> bool {
        let Style { persists, snapshot_every, encoding, .. } = self.style;
        let is_intact = self.is_current_hook && !self.starts_late && self.loss == Loss::None;
        is_intact && persists && snapshot_every.is_none() && encoding.is_common()
    }
}

/// The lines that are lost from within a trace.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Loss {
    None,
    /// Each line, with this probability in percent.
    Scattered(u64),
    /// This many consecutive lines.
    Burst(usize),
}

/// A generated trace.
pub struct Sample {
    pub scenario: Scenario,
    pub text: String,
    /// The cases that occurred in the servers.
    pub covered: BTreeSet<&'static str>,
}

impl Sample {
    pub fn new(seed: u64) -> Sample {
        let random = &mut Random::new(seed);
        let is_current_hook = random.percent(60);
        let mut scenario = Scenario {
            style: Style::random(random),
            groups: random.pick(&[1, 1, 1, 1, 2, 3]),
            is_current_hook,
            has_details: is_current_hook && random.percent(60),
            starts_late: random.percent(30),
            loss: random.pick(&[
                Loss::None,
                Loss::None,
                Loss::None,
                Loss::Scattered(3),
                Loss::Scattered(20),
                Loss::Burst(60),
            ]),
            loses_tester_lines: random.percent(40),
            has_earlier_run: is_current_hook && random.percent(25),
            is_service: !is_current_hook && random.percent(40),
        };
        if scenario.is_service {
            scenario.groups = random.pick(&[1, 2, 4]);
            // Only the first elections show unnamed groups, so the trace must have them.
            if scenario.groups > 1 {
                (scenario.starts_late, scenario.loss) = (false, Loss::None);
            }
        }
        let (lines, covered) = run_test(&scenario, random);
        let hook = Hook {
            style: scenario.style,
            run: is_current_hook.then_some("current-run"),
            has_groups: scenario.groups > 1 && !scenario.is_service,
            has_details: scenario.has_details,
            has_service: scenario.has_details && random.percent(30),
        };
        let is_of_raft_tester = |line: &Line| {
            matches!(
                line.record,
                Record::Start(..) | Record::Save { .. } | Record::EmptySave(_) | Record::Apply { .. }
            )
        };
        let mut lines = hook.write(&lines, |line| !(scenario.is_service && is_of_raft_tester(line)));
        if scenario.has_earlier_run {
            lines.extend(earlier_run(random));
            lines.sort_by_key(|(written, _)| *written);
        }
        let mut lines: Vec<String> = lines.into_iter().map(|(_, text)| text + "\n").collect();
        if scenario.starts_late {
            let max = random.pick(&[20, lines.len()]).min(lines.len() / 2);
            lines.drain(..=random.index(max));
        }
        Sample { scenario, text: lose_lines(&lines, &scenario, random), covered }
    }
}

/// Returns the complete trace of a Raft in a random style, whose leaders apply each entry as soon as they append it.
pub fn trace_with_lone_applies(seed: u64) -> String {
    let random = &mut Random::new(seed);
    // A snapshot or a delay would excuse these applies, and an index from 0 would pass for that of the previous entry.
    let style = Style {
        applies_alone: true,
        snapshot_every: None,
        applies_late: false,
        from_zero: false,
        ..Style::random(random)
    };
    let hook = Hook { style, run: Some("run"), has_groups: false, has_details: true, has_service: false };
    let lines = hook.write(&Cluster::run(0, style, random.fork()).lines, |_| true);
    lines.into_iter().map(|(_, text)| text + "\n").collect()
}

/// Runs all groups. Returns their lines in the order of writing, and the cases that occurred.
fn run_test(scenario: &Scenario, random: &mut Random) -> (Vec<Line>, BTreeSet<&'static str>) {
    let (mut lines, mut covered) = (Vec::new(), BTreeSet::new());
    for group in 0..scenario.groups {
        let cluster = Cluster::run(group, scenario.style, random.fork());
        lines.extend(cluster.lines);
        covered.extend(cluster.covered);
    }
    let line = |written, record| Line { written, group: 0, instance: None, is_replaced: false, record };
    lines.push(line(0, Record::Test(random.pick(&NAMES))));
    lines.push(line(DURATION, Record::End { failed: random.percent(20) }));
    lines.sort_by_key(|line| line.written);
    (lines, covered)
}

/// Returns the lines of another Raft's servers, which began earlier and have outlived their tester.
fn earlier_run(random: &mut Random) -> Vec<(u64, String)> {
    let style = Style { persists: true, ..Style::random(random) };
    let lines = Cluster::run(0, style, random.fork()).lines;
    let is_written = |line: &Line| {
        line.written > DURATION / 3 && matches!(line.record, Record::Save { .. } | Record::Handled { .. })
    };
    Hook { style, run: Some(EARLIER_RUN), has_groups: false, has_details: false, has_service: false }
        .write(&lines, is_written)
}

/// Returns the text that remains of `lines`.
fn lose_lines(lines: &[String], scenario: &Scenario, random: &mut Random) -> String {
    let start = random.index(lines.len());
    let is_lost = |position: usize| match scenario.loss {
        Loss::None => false,
        Loss::Scattered(percent) => random.percent(percent),
        Loss::Burst(length) => (start..start + length.min(lines.len() / 2)).contains(&position),
    };
    let remains = |(line, is_lost): (&String, bool)| match is_lost {
        false => line.clone(),
        true if line.contains(r#""event":"#) && !scenario.loses_tester_lines => format!("{}\n", &line[..32]),
        true => String::new(),
    };
    lines.iter().zip((0..).map(is_lost)).map(remains).collect()
}
