//! What counts as broken.

use crate::script::{Condition, Line, Script, Step};
use raftglass_raft::{Raft, Role, ServerId, ServerSet, Term};
use raftglass_sim::{Dials, Invariant, Micros, Server, Span, World};

/// What a run breaks.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Breach {
    /// One of the properties of Figure 3.
    Violated(Invariant),
    /// Nobody has led for [`Breach::PATIENCE`], though a majority was well all the time.
    NoLeader,
}

/// Figure 3: "Raft guarantees that each of these properties is true at all times." What else may be broken leads to
/// one of these, or only says that the rule is off.
const FIGURE_3: [Invariant; 5] = [
    Invariant::ElectionSafety,
    Invariant::LeaderAppendOnly,
    Invariant::LogMatching,
    Invariant::LeaderCompleteness,
    Invariant::StateMachineSafety,
];

impl Breach {
    /// How long a majority that is well may be without a leader: some twenty elections, each of which is won more often
    /// than not (§9.3).
    pub const PATIENCE: Micros = Micros::from_millis(5000);

    /// What the script of a run that was found expects to be broken.
    #[must_use]
    pub fn expected_by(script: &Script) -> Breach {
        let violated = script.lines.iter().rev().find_map(|line| match line {
            Line::Step { step: Step::Expect(Condition::Violated(invariant, _)), .. } => Some(*invariant),
            _ => None,
        });
        violated.map_or(Breach::NoLeader, Breach::Violated)
    }

    /// What is broken in a world of what is safe at all times.
    pub(super) fn of(world: &World) -> Option<Breach> {
        let violations = world.violations().iter();
        let mut broken = violations.map(|violation| violation.invariant);
        broken.find(|invariant| FIGURE_3.contains(invariant)).map(Breach::Violated)
    }
}

/// Whether a leader has to come soon: there is none, a majority is well, and the times are as §5.6 asks for.
pub(super) fn leader_is_due(world: &World) -> bool {
    !leads(world) && in_time(world.dials()) && majority_is_well(world)
}

/// The newest term in which a server leads, if most have not left it behind.
pub(super) fn led_term(world: &World) -> Option<Term> {
    let running = || world.servers().filter_map(Server::raft);
    let leaders = running().filter(|raft| matches!(raft.role(), Role::Leader(_)));
    let term = leaders.map(Raft::term).max()?;
    let ahead = running().filter(|raft| raft.term() > term).count();
    (ahead < world.members().majority()).then_some(term)
}

/// Whether there is such a term.
pub(super) fn leads(world: &World) -> bool {
    led_term(world).is_some()
}

/// broadcastTime ≪ electionTimeout (§5.6), timeouts that differ (§5.2), and few messages that are lost.
fn in_time(dials: &Dials) -> bool {
    let broadcast = 2 * (dials.latency.max.0 + dials.disk.max.0);
    let Span { min, max } = dials.election_timeout;
    2 * broadcast <= min.0 && broadcast <= max.since(min).0 && dials.loss_ppm <= 100_000
}

/// Whether more than half of the servers run, at their pace, and reach each other.
fn majority_is_well(world: &World) -> bool {
    let well: Vec<ServerId> = world.servers().filter(|server| is_well(server)).map(Server::id).collect();
    let needed = world.members().majority();
    // Nine servers at most, so at most 512 groups.
    let groups = (0u32..1 << well.len()).filter(|group| group.count_ones() as usize >= needed);
    let mut groups = groups.map(|group| {
        let chosen = well.iter().enumerate().filter(|(place, _)| group >> place & 1 == 1);
        chosen.map(|(_, server)| *server).collect::<ServerSet>()
    });
    groups.any(|group| group.iter().all(|from| group.iter().all(|to| reaches(world, from, to))))
}

fn is_well(server: &Server) -> bool {
    let disk = server.disk();
    server.raft().is_some()
        && !server.paused()
        && server.frozen().is_none()
        && !disk.full()
        && !disk.failing()
        && disk.extra_latency() == Span::NONE
}

fn reaches(world: &World, from: ServerId, to: ServerId) -> bool {
    let cut_off = world.disconnected();
    !cut_off.contains(from)
        && !cut_off.contains(to)
        && !world.cut(from, to)
        && world.extra_latency(from, to) == Span::NONE
}
