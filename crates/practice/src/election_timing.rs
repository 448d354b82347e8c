//! Generates questions about election timing (§5.2): the leader has crashed, and election timers fire one
//! after the other. The simulator computes the result.

use super::misconception::Misconception;
use super::question::{Answer, Answers, Choice, Claim, Prompt, Question};
use super::question_name::{Level, Name};
use super::scenario::{act, expect, random_server, step, wait};
use super::scene::Scene;
use raftglass_raft::{Options, Raft, Role, ServerId, ServerSet, Term};
use raftglass_script::script::{
    self, Condition, Fact, Header, Line, Script, ServerSelector, ServerStatus, Step,
};
use raftglass_sim::{Action, Generator, Micros, Setup, Span, World};

/// Setup and result of an election after the leader's crash. Times are in milliseconds since the crash.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Timing {
    /// Leader that crashed.
    pub crashed: ServerId,
    /// Term of the election.
    pub term: Term,
    /// Servers whose election timers fire, each with its time in milliseconds. All other timers are much
    /// longer.
    pub timers: Vec<(ServerId, u64)>,
    /// One-way message delay in milliseconds for each pair of running servers, equal in both directions.
    pub delays: Vec<(ServerId, ServerId, u64)>,
    /// Votes that each server in `timers` receives in the election's term. A server that votes before its
    /// timer fires never becomes a candidate, and has none.
    pub votes: Vec<(ServerId, ServerSet)>,
    /// Winner and the time of its victory in milliseconds, or `None` for a split vote.
    pub won: Option<(ServerId, u64)>,
    /// Whether the question asks for the time of the victory rather than for the winner.
    pub asks_when: bool,
}

impl Timing {
    /// Returns all servers of the cluster, including the crashed leader.
    #[must_use]
    pub fn members(&self) -> ServerSet {
        let pairs = self.delays.iter().flat_map(|(one, other, _)| [*one, *other]);
        pairs.chain([self.crashed]).collect()
    }

    /// Returns the message delay in milliseconds if it is the same for all pairs of servers.
    #[must_use]
    pub fn delay(&self) -> Option<u64> {
        let (_, _, first) = self.delays.first()?;
        self.delays.iter().all(|(_, _, delay)| delay == first).then_some(*first)
    }

    /// Returns the one-way message delay between two servers in milliseconds, or `None` unless they are
    /// distinct and both running.
    #[must_use]
    pub fn between(&self, one: ServerId, other: ServerId) -> Option<u64> {
        let is_pair =
            |(from, to, _): &&(ServerId, ServerId, u64)| [(one, other), (other, one)].contains(&(*from, *to));
        self.delays.iter().find(is_pair).map(|(_, _, delay)| *delay)
    }

    /// Returns the times at which `candidate` receives the other servers' replies, in milliseconds since the
    /// leader's crash and in ascending order.
    fn replies(&self, candidate: ServerId) -> Vec<u64> {
        let start = self.timers.iter().find(|(server, _)| *server == candidate).map_or(0, |(_, at)| *at);
        let others = self.members().iter().filter_map(|other| self.between(candidate, other));
        let mut replies: Vec<u64> = others.map(|delay| start + 2 * delay).collect();
        replies.sort_unstable();
        replies
    }

    /// Returns the time at which a candidate wins or, in a split vote, the last reply arrives, in
    /// milliseconds since the leader's crash.
    pub(super) fn decided_at(&self) -> u64 {
        let last = self.timers.iter().filter_map(|(candidate, _)| self.replies(*candidate).last().copied());
        self.won.map(|(_, at)| at).or(last.max()).unwrap_or_default()
    }
}

/// Upper bound for an election's duration: the last timer plus one round trip.
const MAX_DURATION: Micros = Micros::from_millis(400);

/// Makes one attempt to generate a question about election timing. Returns `None` if the random election is
/// unsuitable.
pub(super) fn generate(name: Name, rng: &mut Generator) -> Option<Question> {
    let servers = if name.level == Level::Easy && rng.below(2) == 0 { 3 } else { 5 };
    let members = ServerSet::up_to(servers);
    let crashed = random_server(members, rng)?;
    let mut running: Vec<ServerId> = members.iter().filter(|server| *server != crashed).collect();
    // Timers are an odd number of milliseconds apart and delays are even, so that the candidates' events
    // never coincide.
    let uniform_delay = 2 * (3 + rng.below(8));
    let mut delays = Vec::new();
    for (position, one) in running.iter().enumerate() {
        for other in running.iter().skip(position + 1) {
            delays.push((
                *one,
                *other,
                if name.level == Level::Easy { uniform_delay } else { 2 * (2 + rng.below(14)) },
            ));
        }
    }
    rng.shuffle(&mut running);
    let first = 100 + 10 * rng.below(15);
    let timers: Vec<(ServerId, u64)> =
        running.iter().copied().zip([first, first + 1 + 2 * rng.below(12)]).collect();
    let asks_when = name.level == Level::Hard;
    // Chosen by the seed, not per attempt, because some outcomes are much rarer than others.
    let outcome = name.seed.variant("end", 2).filter(|_| name.level == Level::Easy);
    let outcome = outcome.unwrap_or_else(|| name.seed.rng("end", 0).below(3));
    let timing = Timing { crashed, term: Term(1), timers, delays, votes: Vec::new(), won: None, asks_when };
    let timing = timing.elect()?;
    let before = timing.lines();
    let (first, second) = (timing.timers.first()?.0, timing.timers.get(1)?.0);
    let (scene, story, prompt) = (Scene { servers: Vec::new() }, Vec::new(), Prompt::Timing(timing.clone()));
    if asks_when {
        let (winner, at) = timing.won.filter(|(winner, _)| name.seed.allows(*winner == first))?;
        let start = timing.timers.iter().find(|(server, _)| *server == winner)?.1;
        let replies = timing.replies(winner);
        let needed = members.majority() - 1;
        let wrong_answers = [
            (Misconception::ReplyTakesNoTime, start + (at - start) / 2),
            (Misconception::OwnVoteForgotten, *replies.get(needed)?),
            (Misconception::FirstVoteIsEnough, *replies.first()?),
        ];
        let mistakes = wrong_answers.map(|(misconception, at)| (misconception, Answer::Number(at))).to_vec();
        let leads = Fact::Is(ServerStatus::Leader);
        let shows = vec![
            wait(Micros::from_millis(at - 1)),
            expect(winner, Fact::Is(ServerStatus::Candidate)),
            wait(Micros::from_millis(2)),
            expect(winner, leads),
        ];
        let answers = Answers::Number { right: at, shows };
        return Question { name, scene, story, asked: prompt, answers, mistakes, before }.validated();
    }
    let winner = timing.won.map(|(winner, _)| winner);
    // With equal delays, the second candidate cannot win.
    let wanted = match outcome {
        0 => None,
        1 if name.level != Level::Easy => Some(second),
        _ => Some(first),
    };
    if winner != wanted {
        return None;
    }
    let mut claims = vec![Some(first), Some(second)];
    claims.sort_unstable();
    claims.push(None);
    let answer_for = |claim: Option<ServerId>| Answer::chosen(claims.iter().map(|other| *other == claim));
    let mistakes = vec![
        (Misconception::FirstTimeoutWins, answer_for(Some(first))),
        (Misconception::LaterCandidateWins, answer_for(Some(second))),
        (Misconception::VotesAlwaysSplit, answer_for(None)),
    ];
    let final_check = match winner {
        Some(winner) => expect(winner, Fact::Is(ServerStatus::Leader)),
        None => step(Step::Expect(Condition::Servers(ServerSelector::None, Fact::Is(ServerStatus::Leader)))),
    };
    let option = |claim: &Option<ServerId>| Choice {
        claim: claim.map_or(Claim::Nobody, Claim::Server),
        right: *claim == winner,
        shows: vec![wait(MAX_DURATION), final_check.clone()],
    };
    let answers = Answers::One(claims.iter().map(option).collect());
    Question { name, scene, story, asked: prompt, answers, mistakes, before }.validated()
}

impl Timing {
    /// Returns script lines that elect a leader, crash it, and set the link delays and timers.
    fn lines(&self) -> Vec<Line> {
        let timing = self;
        let servers = u8::try_from(self.members().len()).unwrap_or(u8::MAX);
        let shortest = timing.delays.iter().map(|(_, _, delay)| *delay).min().unwrap_or_default();
        let mut setup = Setup { options: Options::default(), ..Setup::new(1, servers) };
        setup.dials.election_timeout = Span::always(Setup::MAX_DURATION);
        setup.dials.heartbeat = Setup::MAX_DURATION;
        setup.dials.latency = Span::always(Micros::from_millis(shortest));
        setup.dials.disk = Span::always(Micros::ZERO);
        let mut lines = vec![
            Line::Setup(Header { setup, for_engine: false }),
            act(Action::Timeout { server: timing.crashed }),
            wait(Micros::from_millis(shortest.saturating_mul(5))),
            act(Action::Crash { server: timing.crashed }),
        ];
        for (one, other, delay) in &timing.delays {
            let extra = Span::always(Micros::from_millis(delay - shortest));
            if *delay > shortest {
                let slow = [(*one, *other), (*other, *one)];
                lines.extend(slow.map(|(from, to)| act(Action::SlowLink { from, to, extra })));
            }
        }
        let set = |(server, after): &(ServerId, u64)| Action::SetTimer {
            server: *server,
            after: Micros::from_millis(*after),
        };
        lines.extend(timing.timers.iter().map(|timer| act(set(timer))));
        lines
    }

    /// Simulates the election and fills in `term`, `votes` and `won`. Returns `None` if the setup is invalid
    /// or the servers do not all end in the election's term.
    #[must_use]
    pub fn elect(self) -> Option<Timing> {
        let mut timing = self;
        let mut world: World = script::run(&Script { lines: timing.lines() }).ok()?;
        let start = world.now();
        timing.term = world.servers().filter_map(|server| server.raft()).map(Raft::term).max()?.next();
        let leader = |world: &World| {
            let leads = |raft: &&Raft| matches!(raft.role(), Role::Leader(_));
            world.servers().filter_map(|server| server.raft()).find(leads).map(Raft::id)
        };
        while world.next_event_at().is_some_and(|at| at <= start.plus(MAX_DURATION)) {
            world.step();
            if let Some(winner) = leader(&world).filter(|_| timing.won.is_none()) {
                timing.won = Some((winner, world.now().since(start).0 / 1_000));
            }
        }
        let rafts = || world.servers().filter_map(|server| server.raft());
        let votes = |candidate: ServerId| -> ServerSet {
            rafts().filter(|raft| raft.voted_for() == Some(candidate)).map(Raft::id).collect()
        };
        timing.votes = timing.timers.iter().map(|(server, _)| (*server, votes(*server))).collect();
        rafts().all(|raft| raft.term() == timing.term).then_some(timing)
    }
}
