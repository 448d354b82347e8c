//! Questions about the run of another Raft, at moments at which its trace shows all logs. Servers of [`raft`](raftglass_raft) that
//! start with these logs give the answers.

use super::message::Outcome;
use super::name::{Kind, Level, Name, Seed};
use super::question::{Claim, Question};
use super::scene::{Scene, ServerInScene};
use super::shuffle::shuffle;
use super::{committed, elected, message};
use raftglass_raft::{Body, Index, Message, ServerId, Term};
use raftglass_sim::Generator;
use raftglass_trace::{Condition, Event, EventKind, Request, ServerState, Test, Trace};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::mem;

/// A question about a moment of a trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Traced {
    /// The question. Its name does not lead to it again: that takes the trace.
    pub question: Question,
    /// The test, by its place in the trace.
    pub test: usize,
    /// The servers are as they were just before this event of the test.
    pub event: usize,
    /// The trace's servers, in the order in which the question has them: its S1 is the first.
    pub servers: Vec<ServerId>,
}

/// What the servers were just before an event.
struct Moment {
    test: usize,
    event: usize,
    servers: Vec<ServerId>,
    /// In the same order.
    states: Vec<ServerState>,
}

/// In which way it is asked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum QuestionForm {
    Winners,
    Lost,
    Message,
    Voters,
}

const WAYS: [QuestionForm; 4] =
    [QuestionForm::Winners, QuestionForm::Lost, QuestionForm::Message, QuestionForm::Voters];
/// So many tests are looked into, and so many moments of each: a trace may have thousands.
const MOST_TESTS: usize = 10;
const MOST_MOMENTS: usize = 120;
/// The most servers that a cluster of the page has.
const MOST_SERVERS: usize = 9;
/// A table has room for so many columns; entries that are on the same servers and of the same terms share one.
const MOST_COLUMNS: usize = 9;

impl Traced {
    /// Questions about a trace, in the order of its lines: so many, or fewer if it has no more moments that are worth one. The same
    /// seed gives the same. The servers of each test come in the order in which `servers` has them.
    #[must_use]
    pub fn draw(
        trace: &Trace,
        seed: Seed,
        questions: usize,
        servers: impl Fn(&Test) -> Vec<ServerId>,
    ) -> Vec<Traced> {
        let mut rng = seed.chance("trace", 0);
        let mut tests: Vec<(usize, &Test)> = trace.tests.iter().enumerate().collect();
        shuffle(&mut tests, &mut rng);
        let tests = tests.into_iter().take(MOST_TESTS);
        let moments = tests.flat_map(|(place, test)| moments((place, test), &servers(test), &mut rng));
        let mut moments: Vec<Moment> = moments.collect();
        shuffle(&mut moments, &mut rng);
        moments.truncate(MOST_MOMENTS);
        let ways = WAYS.map(|way| {
            let ask = |moment: &Moment| {
                let question = moment.ask(trace.tests.get(moment.test)?, way, seed, &mut rng)?;
                // Whoever ticks everything has not answered.
                question.options().iter().find(|option| !option.right)?;
                let servers = moment.servers.clone();
                Some(Traced { question, test: moment.test, event: moment.event, servers })
            };
            let mut asked: Vec<Traced> = moments.iter().filter_map(ask).collect();
            // Best where most people err.
            asked.sort_by_key(|traced| Reverse(traced.question.mistakes.len()));
            asked
        });
        let mut asked = chosen(ways, questions);
        asked.sort_by_key(|traced| (traced.test, traced.event));
        // Each has a name of its own in a series.
        (0..).zip(&mut asked).for_each(|(number, traced)| traced.question.name.seed = seed.derive(number));
        asked
    }

    /// Whether two are about the same moment.
    fn is_beside(&self, other: &Traced) -> bool {
        (self.test, self.event) == (other.test, other.event)
    }

    /// Whether two ask the same of equal logs.
    fn is_like(&self, other: &Traced) -> bool {
        let logs = |question: &Question| -> Vec<Vec<Term>> {
            question.scene.servers.iter().map(|server| server.log.clone()).collect()
        };
        let (one, other) = (&self.question, &other.question);
        let is_message = one.name.kind == Kind::Message;
        one.name == other.name
            && if is_message { one.answers == other.answers } else { logs(one) == logs(other) }
    }

    /// Whether the simulator comes to its state and answer. Of a message from another Raft, no run shows the answer.
    fn is_reached(&self) -> bool {
        self.question.name.kind == Kind::Message || self.question.is_reached()
    }
}

/// So many questions: the best of each way in turn, and where they are few, more of the others.
fn chosen(ways: [Vec<Traced>; WAYS.len()], questions: usize) -> Vec<Traced> {
    let mut ways = ways.map(|way| (way.into_iter().peekable(), 0));
    let (mut asked, mut similar): (Vec<Traced>, Vec<Traced>) = (Vec::new(), Vec::new());
    let half = questions.div_ceil(2);
    for (mistakes, most) in [(2, half), (1, half), (0, half), (0, questions)] {
        let mut found = true;
        while mem::take(&mut found) {
            for (way, taken) in ways.iter_mut().filter(|(_, taken)| *taken < most) {
                let is_good = |next: &Traced| next.question.mistakes.len() >= mistakes;
                while asked.len() < questions
                    && let Some(next) = way.next_if(is_good)
                {
                    if !next.is_reached() {
                        continue;
                    }
                    if asked.iter().any(|other| next.is_beside(other) || next.is_like(other)) {
                        similar.push(next);
                        continue;
                    }
                    asked.push(next);
                    *taken += 1;
                    found = true;
                    break;
                }
            }
        }
    }
    let missing = questions - asked.len();
    asked.extend(similar.into_iter().take(missing));
    asked
}

/// The moments of a test that are worth a look, up to its first error: what comes after one is no Raft any more.
fn moments((place, test): (usize, &Test), servers: &[ServerId], rng: &mut Generator) -> Vec<Moment> {
    if !(3..=MOST_SERVERS).contains(&servers.len()) || test.unread.is_some() {
        return Vec::new();
    }
    let wrong = test.judge().faults().map(|(event, _)| event).min();
    let is_over = |event: &Event| {
        let installs = event.call().is_some_and(|call| matches!(call.request, Request::Snapshot { .. }));
        installs || test.end.is_some_and(|end| end <= event.time)
    };
    let until = test.events.iter().position(is_over).unwrap_or(test.events.len());
    let until = wrong.unwrap_or(until).min(until);
    let first = test.events.iter().position(|event| event.call().is_some()).unwrap_or(until);
    let mut led = BTreeSet::new();
    let before = test.events.iter().enumerate().take(until).skip(first);
    let telling = before.filter(|(_, event)| is_interesting(event, &mut led));
    let mut events: Vec<usize> = telling.map(|(place, _)| place).collect();
    shuffle(&mut events, rng);
    events.truncate(MOST_MOMENTS);
    let states = test.states_before(events.iter().copied());
    let moment = |(event, states): (usize, Vec<ServerState>)| {
        let state = |server: &ServerId| states.iter().find(|state| state.server == *server).cloned();
        let states = servers.iter().map(state).collect::<Option<Vec<_>>>()?;
        Some(Moment { test: place, event, servers: servers.to_vec(), states })
    };
    events.into_iter().zip(states).filter_map(moment).collect()
}

/// Whether somebody asks for a vote, sends entries or the first heartbeat of a term, refuses them, or is stopped.
fn is_interesting(event: &Event, led: &mut BTreeSet<(ServerId, ServerId, Term)>) -> bool {
    let (call, reply) = match &event.what {
        EventKind::Crash(_) => return true,
        EventKind::Call(call) => match call.handled() {
            Some((_, reply)) => (call, reply),
            None => return false,
        },
        _ => return false,
    };
    match &call.request {
        Request::Message(Message { body: Body::RequestVote { .. }, .. }) => true,
        Request::Message(Message { from, to, term, body: Body::AppendEntries { entries, .. } }) => {
            led.insert((*from, *to, *term)) || !entries.is_empty() || !reply.agreed
        }
        _ => false,
    }
}

fn is_known(state: &ServerState) -> bool {
    state.condition != Condition::Unknown && !state.may_have_more
}

impl Moment {
    /// What the question calls a server.
    fn name(&self, server: ServerId) -> Option<ServerId> {
        let place = self.servers.iter().position(|other| *other == server)?;
        ServerId::new(u8::try_from(place + 1).ok()?)
    }

    /// Whether the trace shows the logs of all servers, and a table has room for them.
    fn is_whole(&self) -> bool {
        let longest = self.states.iter().map(|state| state.log.last_index()).max().unwrap_or_default();
        let column = |index| self.states.iter().map(|state| state.log.term_at(Index(index))).collect();
        let columns: BTreeSet<Vec<Option<Term>>> = (1..=longest.0).map(column).collect();
        self.states.iter().all(is_known) && columns.len() <= MOST_COLUMNS
    }

    /// The servers with their logs. None leads, as after a restart.
    fn scene(&self) -> Option<Scene> {
        let seen = |state: &ServerState| {
            Some(ServerInScene {
                id: self.name(state.server)?,
                up: state.condition != Condition::Stopped,
                leads: false,
                term: state.term,
                vote: state.vote.and_then(|vote| self.name(vote)),
                log: state.log.iter_from(Index(1)).map(|(_, entry)| entry.term).collect(),
                commit: None,
            })
        };
        Some(Scene { servers: self.states.iter().map(seen).collect::<Option<_>>()? })
    }

    /// A question; `None` where this way does not fit.
    fn ask(&self, test: &Test, way: QuestionForm, seed: Seed, rng: &mut Generator) -> Option<Question> {
        let event = test.events.get(self.event)?;
        let message = event.call().and_then(|call| match &call.request {
            Request::Message(message) => Some((call, message)),
            _ => None,
        });
        if way == QuestionForm::Message {
            let (call, message) = message?;
            return self.ask_about(message, call.handled()?.1.agreed, seed, rng);
        }
        if !self.is_whole() {
            return None;
        }
        let mut scene = self.scene()?;
        let name = |kind, level| Name { kind, level, seed };
        if way == QuestionForm::Winners {
            let crashed = if let EventKind::Crash(server) = event.what { self.name(server) } else { None };
            scene.servers.iter_mut().for_each(|server| server.up &= Some(server.id) != crashed);
            let level = if scene.running().count() < self.states.len() { Level::Hard } else { Level::Medium };
            return elected::winners(name(Kind::Elected, level), scene, true);
        }
        scene.servers.iter_mut().for_each(|server| server.up = true);
        if way == QuestionForm::Lost {
            let leads = |state: &&ServerState| (state.condition == Condition::Leader, state.term);
            let leader = self.name(self.states.iter().max_by_key(leads)?.server)?;
            let committed = self.states.iter().map(|state| state.commit_index).max()?;
            return committed::observed(name(Kind::Committed, Level::Hard), scene, leader, committed);
        }
        let (_, Message { from, body: Body::RequestVote { .. }, .. }) = message? else { return None };
        elected::voters(name(Kind::Elected, Level::Easy), scene, self.name(*from)?, true)
    }

    /// What does the receiver of this message do? `None` if the trace does not tell enough of it to explain what it did.
    fn ask_about(
        &self,
        message: &Message,
        agreed: bool,
        seed: Seed,
        rng: &mut Generator,
    ) -> Option<Question> {
        /// Options with longer logs are no pleasure to read.
        const LONGEST: u64 = 9;
        let state = self.states.iter().find(|state| state.server == message.to && is_known(state))?;
        let level = match &message.body {
            Body::RequestVote { .. } if state.vote.is_some() || state.term == Term::ZERO => Level::Easy,
            Body::AppendEntries { prev_log, entries, .. }
                if state.log.last_index().max(prev_log.index.plus(entries.len())).0 <= LONGEST =>
            {
                Level::Medium
            }
            _ => return None,
        };
        let (from, to) = (self.name(message.from)?, self.name(message.to)?);
        let mut scene = self.scene()?;
        let server = scene.servers.iter_mut().find(|server| server.id == to)?;
        (server.commit, server.leads) = (Some(state.commit_index), state.condition == Condition::Leader);
        let message = Message { from, to, ..message.clone() };
        let question = message::observed(Name { kind: Kind::Message, level, seed }, scene, &message, rng)?;
        let is_same = question.options().iter().any(|option| {
            option.right
                && match &option.claim {
                    Claim::Outcome(Outcome::Votes { grants, .. }) => *grants == agreed,
                    Claim::Outcome(Outcome::Appends { accepts, .. }) => *accepts == agreed,
                    _ => false,
                }
        });
        is_same.then_some(question)
    }
}
