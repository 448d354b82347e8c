//! Generates questions from the trace of another Raft implementation, at points where the trace determines
//! the logs. [`raft`](raftglass_raft) servers started from those logs compute the answers.

use super::message_handling::Outcome;
use super::question::{Claim, Prompt, Question};
use super::question_name::{Level, Name, QuestionKind, Seed};
use super::scene::{Scene, ServerInScene};
use super::{committed_entries, election_winners, message_handling};
use raftglass_raft::{Body, Index, Message, ServerId, Term};
use raftglass_sim::Generator;
use raftglass_trace::{Condition, Event, EventKind, Request, ServerState, Test, Trace};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::mem;

/// A question about the cluster state at one point in a trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Traced {
    /// The generated question. It cannot be regenerated from its name without the trace.
    pub question: Question,
    /// Index of the test in the trace.
    pub test: usize,
    /// Index of the event in the test. The question shows the state just before it.
    pub event: usize,
    /// The trace's IDs for the question's servers, starting with the one shown as S1.
    pub servers: Vec<ServerId>,
}

/// The servers' states just before an event of a trace.
struct TraceSnapshot {
    test: usize,
    event: usize,
    servers: Vec<ServerId>,
    /// State of each server, in the order of `servers`.
    states: Vec<ServerState>,
}

/// Type of question to ask about the state at one point in a trace.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum QuestionForm {
    Winners,
    Lost,
    Message,
    Voters,
}

const FORMS: [QuestionForm; 4] =
    [QuestionForm::Winners, QuestionForm::Lost, QuestionForm::Message, QuestionForm::Voters];
/// Maximum number of a trace's tests to draw questions from. A trace may have thousands.
const MAX_TESTS: usize = 10;
/// Maximum number of points in a trace to consider for questions, per test and in total.
const MAX_SNAPSHOTS: usize = 120;
/// Maximum cluster size in a question about a trace, which is the largest that the page can show.
const MAX_SERVERS: usize = 9;
/// Maximum number of log columns in a question's table of servers. Indexes with the same terms on the same
/// servers share a column.
const MAX_COLUMNS: usize = 9;

impl Traced {
    /// Generates up to `questions` questions about `trace`, in trace order, no two of them alike. The
    /// result is deterministic for a given `seed`. `servers` returns a test's servers in the order in which they are numbered.
    #[must_use]
    pub fn draw(
        trace: &Trace,
        seed: Seed,
        questions: usize,
        servers: impl Fn(&Test) -> Vec<ServerId>,
    ) -> Vec<Traced> {
        let mut rng = seed.rng("trace", 0);
        let mut tests: Vec<(usize, &Test)> = trace.tests.iter().enumerate().collect();
        rng.shuffle(&mut tests);
        let tests = tests.into_iter().take(MAX_TESTS);
        let snapshots =
            tests.flat_map(|(position, test)| sample_snapshots((position, test), &servers(test), &mut rng));
        let mut snapshots: Vec<TraceSnapshot> = snapshots.collect();
        rng.shuffle(&mut snapshots);
        snapshots.truncate(MAX_SNAPSHOTS);
        let forms = FORMS.map(|form| {
            let ask = |snapshot: &TraceSnapshot| {
                let question = snapshot.question(trace.tests.get(snapshot.test)?, form, seed, &mut rng)?;
                let question = Some(question).filter(Question::has_right_and_wrong_answers)?;
                let servers = snapshot.servers.clone();
                Some(Traced { question, test: snapshot.test, event: snapshot.event, servers })
            };
            let mut selected: Vec<Traced> = snapshots.iter().filter_map(ask).collect();
            // Prefer questions to which many misconceptions apply.
            selected.sort_by_key(|traced| Reverse(traced.question.mistakes.len()));
            selected
        });
        let mut selected = select_questions(forms, questions);
        selected.sort_by_key(|traced| (traced.test, traced.event));
        // Give each question a distinct name within a series.
        (0..).zip(&mut selected).for_each(|(number, traced)| traced.question.name.seed = seed.derive(number));
        selected
    }

    /// Returns whether both questions are about the same event.
    fn is_same_event(&self, other: &Traced) -> bool {
        (self.test, self.event) == (other.test, other.event)
    }

    /// Returns whether both questions are alike, or have the same wording and answer. The states of one run
    /// often differ only in entries that do not affect the answer.
    fn is_duplicate(&self, other: &Traced) -> bool {
        let (one, other) = (&self.question, &other.question);
        let has_same_wording = match (&one.asked, &other.asked) {
            (Prompt::Elected(one), Prompt::Elected(other)) => one.candidate == other.candidate,
            (Prompt::Committed(one), Prompt::Committed(other)) => one.leader == other.leader,
            (Prompt::Message(one), Prompt::Message(other)) => one.message.to == other.message.to,
            _ => false,
        };
        one.is_like(other) || has_same_wording && one.right_claims().eq(other.right_claims())
    }

    /// Returns whether the simulator reproduces the question's state and answer. Questions about a message
    /// have no simulator run and always pass.
    fn is_reproducible(&self) -> bool {
        self.question.name.kind == QuestionKind::Message || self.question.is_reproducible()
    }
}

/// Selects up to `questions` questions by taking the best remaining one from each list in `forms` (one list
/// per type of question) in turn. The other lists, and finally further questions about the same events, make
/// up for lists that are too short.
fn select_questions(forms: [Vec<Traced>; FORMS.len()], questions: usize) -> Vec<Traced> {
    let mut forms = forms.map(|form| (form.into_iter().peekable(), 0));
    let (mut selected, mut deferred): (Vec<Traced>, Vec<Traced>) = (Vec::new(), Vec::new());
    let half = questions.div_ceil(2);
    for (min_mistakes, max_per_form) in [(2, half), (1, half), (0, half), (0, questions)] {
        let mut found = true;
        while mem::take(&mut found) {
            for (form, taken) in forms.iter_mut().filter(|(_, taken)| *taken < max_per_form) {
                let is_good = |next: &Traced| next.question.mistakes.len() >= min_mistakes;
                while selected.len() < questions
                    && let Some(next) = form.next_if(is_good)
                {
                    if selected.iter().any(|other| next.is_duplicate(other)) || !next.is_reproducible() {
                        continue;
                    }
                    if selected.iter().any(|other| next.is_same_event(other)) {
                        deferred.push(next);
                        continue;
                    }
                    selected.push(next);
                    *taken += 1;
                    found = true;
                    break;
                }
            }
        }
    }
    for next in deferred {
        if selected.len() < questions && !selected.iter().any(|other| next.is_duplicate(other)) {
            selected.push(next);
        }
    }
    selected
}

/// Returns the servers' states at a random sample of a test's crashes and notable requests. Only events
/// before the first violation of Raft's rules are sampled. `position` is the test's index in the trace.
fn sample_snapshots(
    (position, test): (usize, &Test),
    servers: &[ServerId],
    rng: &mut Generator,
) -> Vec<TraceSnapshot> {
    if !(3..=MAX_SERVERS).contains(&servers.len()) || test.unread.is_some() {
        return Vec::new();
    }
    let first_fault = test.judge().faults().map(|(event, _)| event).min();
    let ends_sampling = |event: &Event| {
        let installs = event.call().is_some_and(|call| matches!(call.request, Request::Snapshot { .. }));
        installs || test.end.is_some_and(|end| end <= event.time)
    };
    let until = test.events.iter().position(ends_sampling).unwrap_or(test.events.len());
    let until = first_fault.unwrap_or(until).min(until);
    let first = test.events.iter().position(|event| event.call().is_some()).unwrap_or(until);
    let mut seen_appends = BTreeSet::new();
    let before = test.events.iter().enumerate().take(until).skip(first);
    let interesting = before.filter(|(_, event)| is_interesting(event, &mut seen_appends));
    let mut events: Vec<usize> = interesting.map(|(position, _)| position).collect();
    rng.shuffle(&mut events);
    events.truncate(MAX_SNAPSHOTS);
    let states = test.states_before(events.iter().copied());
    let snapshot = |(event, states): (usize, Vec<ServerState>)| {
        let state = |server: &ServerId| states.iter().find(|state| state.server == *server).cloned();
        let states = servers.iter().map(state).collect::<Option<Vec<_>>>()?;
        Some(TraceSnapshot { test: position, event, servers: servers.to_vec(), states })
    };
    events.into_iter().zip(states).filter_map(snapshot).collect()
}

/// Returns whether an event is a crash, a RequestVote, or an AppendEntries that has entries, is rejected, or
/// is the first of its term to its receiver.
fn is_interesting(event: &Event, seen_appends: &mut BTreeSet<(ServerId, ServerId, Term)>) -> bool {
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
            seen_appends.insert((*from, *to, *term)) || !entries.is_empty() || !reply.agreed
        }
        _ => false,
    }
}

fn is_known(state: &ServerState) -> bool {
    state.condition != Condition::Unknown && !state.may_have_more
}

impl TraceSnapshot {
    /// Maps a server's ID in the trace to its ID in the question.
    fn question_id(&self, server: ServerId) -> Option<ServerId> {
        let position = self.servers.iter().position(|other| *other == server)?;
        ServerId::new(u8::try_from(position + 1).ok()?)
    }

    /// Returns whether the trace determines all logs and they fit into a table.
    fn has_complete_logs(&self) -> bool {
        let longest = self.states.iter().map(|state| state.log.last_index()).max().unwrap_or_default();
        let column = |index| self.states.iter().map(|state| state.log.term_at(Index(index))).collect();
        let columns: BTreeSet<Vec<Option<Term>>> = (1..=longest.0).map(column).collect();
        self.states.iter().all(is_known) && columns.len() <= MAX_COLUMNS
    }

    /// Returns the servers' states as a question shows them: numbered from S1 and without a leader, as after
    /// a restart.
    fn scene(&self) -> Option<Scene> {
        let to_server = |state: &ServerState| {
            Some(ServerInScene {
                id: self.question_id(state.server)?,
                up: state.condition != Condition::Stopped,
                leads: false,
                term: state.term,
                vote: state.vote.and_then(|vote| self.question_id(vote)),
                log: state.log.iter_from(Index(1)).map(|(_, entry)| entry.term).collect(),
                commit: None,
            })
        };
        Some(Scene { servers: self.states.iter().map(to_server).collect::<Option<_>>()? })
    }

    /// Builds a question of type `form` about this point in the trace, or returns `None` if that type does
    /// not suit it.
    fn question(&self, test: &Test, form: QuestionForm, seed: Seed, rng: &mut Generator) -> Option<Question> {
        let event = test.events.get(self.event)?;
        let message = event.call().and_then(|call| match &call.request {
            Request::Message(message) => Some((call, message)),
            _ => None,
        });
        if form == QuestionForm::Message {
            let (call, message) = message?;
            return self.message_question(message, call.handled()?.1.agreed, seed, rng);
        }
        if !self.has_complete_logs() {
            return None;
        }
        let mut scene = self.scene()?;
        let name = |kind, level| Name { kind, level, seed };
        if form == QuestionForm::Winners {
            let crashed =
                if let EventKind::Crash(server) = event.what { self.question_id(server) } else { None };
            scene.servers.iter_mut().for_each(|server| server.up &= Some(server.id) != crashed);
            let level = if scene.running().count() < self.states.len() { Level::Hard } else { Level::Medium };
            return election_winners::winners_question(name(QuestionKind::Elected, level), scene, true);
        }
        scene.servers.iter_mut().for_each(|server| server.up = true);
        if form == QuestionForm::Lost {
            let leads = |state: &&ServerState| (state.condition == Condition::Leader, state.term);
            let leader = self.question_id(self.states.iter().max_by_key(leads)?.server)?;
            let committed = self.states.iter().map(|state| state.commit_index).max()?;
            return committed_entries::from_trace(
                name(QuestionKind::Committed, Level::Hard),
                scene,
                leader,
                committed,
            );
        }
        let (_, Message { from, body: Body::RequestVote { .. }, .. }) = message? else { return None };
        election_winners::voters_question(
            name(QuestionKind::Elected, Level::Easy),
            scene,
            self.question_id(*from)?,
            true,
        )
    }

    /// Builds a question about how the receiver handles `message`. `agreed` is whether the traced reply
    /// granted the vote or accepted the entries. Returns `None` if the trace does not determine enough state
    /// to explain that reply.
    fn message_question(
        &self,
        message: &Message,
        agreed: bool,
        seed: Seed,
        rng: &mut Generator,
    ) -> Option<Question> {
        /// Maximum log length, to keep the options readable.
        const MAX_LOG_LEN: u64 = 9;
        let state = self.states.iter().find(|state| state.server == message.to && is_known(state))?;
        let level = match &message.body {
            Body::RequestVote { .. } if state.vote.is_some() || state.term == Term::ZERO => Level::Easy,
            Body::AppendEntries { prev_log, entries, .. }
                if state.log.last_index().max(prev_log.index.plus(entries.len())).0 <= MAX_LOG_LEN =>
            {
                Level::Medium
            }
            _ => return None,
        };
        let (from, to) = (self.question_id(message.from)?, self.question_id(message.to)?);
        let mut scene = self.scene()?;
        let server = scene.servers.iter_mut().find(|server| server.id == to)?;
        (server.commit, server.leads) = (Some(state.commit_index), state.condition == Condition::Leader);
        let message = Message { from, to, ..message.clone() };
        let question = message_handling::from_trace(
            Name { kind: QuestionKind::Message, level, seed },
            scene,
            &message,
            rng,
        )?;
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
