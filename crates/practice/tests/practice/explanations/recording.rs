//! Records the run that demonstrates an answer, and answers queries about its events.

use raftglass_practice::{Answer, IncomingMessage, Prompt, Question, QuestionKind, ServerInScene};
use raftglass_raft::{Body, Entry, EntryId, Index, Message, Raft, Role, ServerId, ServerSet, Term};
use raftglass_script::script::{self, Runner, Script};
use raftglass_sim::{Invariant, Micros, Server, World};

/// The servers' states after an event.
pub struct Frame {
    /// Milliseconds since the question's initial state.
    pub ms: u64,
    pub servers: Vec<ServerInScene>,
}

impl Frame {
    pub fn server(&self, id: ServerId) -> &ServerInScene {
        &self.servers[id.position()]
    }

    pub fn select(&self, is_selected: impl Fn(&ServerInScene) -> bool) -> ServerSet {
        self.servers.iter().filter(|server| is_selected(server)).map(|server| server.id).collect()
    }

    pub fn holders(&self, entry: EntryId) -> ServerSet {
        self.select(|server| server.has(entry))
    }

    /// Returns the servers that know that `entry` is committed. They have also applied it.
    pub fn committers(&self, entry: EntryId) -> ServerSet {
        self.select(|server| server.has(entry) && server.commit >= Some(entry.index))
    }

    pub fn leader(&self) -> &ServerInScene {
        self.servers.iter().filter(|server| server.leads).max_by_key(|server| server.term).expect("a leader")
    }
}

/// Returns a server's state in memory, or on disk if it is down.
fn state(server: &Server) -> ServerInScene {
    let (raft, disk) = (server.raft(), server.disk().durable());
    let (term, vote, log) = raft
        .map_or((disk.term(), disk.vote(), disk.log()), |raft| (raft.term(), raft.voted_for(), raft.log()));
    let log = log.iter_from(Index(1)).map(|(_, entry)| entry.term).collect();
    let leads = matches!(raft.map(Raft::role), Some(Role::Leader(_)));
    ServerInScene {
        id: server.id(),
        up: raft.is_some(),
        leads,
        term,
        vote,
        log,
        commit: raft.map(Raft::commit_index),
    }
}

/// A run from the question's initial state on.
pub struct Run<'a> {
    pub question: &'a Question,
    pub frames: Vec<Frame>,
    /// The distinct messages, in the order in which they were sent.
    pub messages: Vec<Message>,
    /// The cluster at the end.
    pub world: World,
    commands: Vec<(String, EntryId)>,
}

impl<'a> Run<'a> {
    pub fn record(question: &'a Question, answer: &Answer) -> Run<'a> {
        let start = script::run(&Script { lines: question.before.clone() }).expect("a valid script");
        let script = question.watch(answer);
        let (world, mut runner) = (script.world().expect("a setup line"), Runner::new(&script));
        let mut run = Run { question, frames: Vec::new(), messages: Vec::new(), world, commands: Vec::new() };
        run.observe(&start);
        while runner.advance(&mut run.world).expect("a valid script") {
            run.observe(&start);
        }
        // The votes of an election include those of servers that the request reaches after the victory.
        let end = start.now().plus(Micros::from_millis(400));
        while question.name.kind == QuestionKind::Timing
            && run.world.next_event_at().is_some_and(|at| at < end)
        {
            run.world.step();
            run.observe(&start);
        }
        run
    }

    fn observe(&mut self, start: &World) {
        if self.world.version() < start.version() {
            return;
        }
        for flight in self.world.in_flight() {
            if !self.messages.contains(&flight.message) {
                self.messages.push(flight.message.clone());
            }
        }
        let servers: Vec<ServerInScene> = self.world.servers().map(state).collect();
        if self.frames.last().is_some_and(|last| last.servers == servers) {
            return;
        }
        self.frames.push(Frame { ms: self.world.now().since(start.now()).0 / 1_000, servers });
        let logs =
            self.world.servers().filter_map(Server::raft).flat_map(|raft| raft.log().iter_from(Index(1)));
        for (index, entry) in logs {
            let id = EntryId { index, term: entry.term };
            if self.commands.iter().all(|(_, known)| *known != id) {
                self.commands.extend(script::LogEntry::of(entry).command.map(|command| (command, id)));
            }
        }
    }

    pub fn start(&self) -> &Frame {
        &self.frames[0]
    }

    pub fn end(&self) -> &Frame {
        &self.frames[self.frames.len() - 1]
    }

    pub fn is_majority(&self, servers: ServerSet) -> bool {
        servers.len() >= self.world.members().majority()
    }

    /// Returns the first frame in which a server's state satisfies `condition`.
    pub fn first(&self, id: ServerId, condition: impl Fn(&ServerInScene) -> bool) -> Option<&Frame> {
        self.frames.iter().find(|frame| condition(frame.server(id)))
    }

    /// Returns the time at which `voter` votes for `candidate`.
    pub fn vote_time(&self, voter: ServerId, candidate: ServerId) -> Option<u64> {
        self.first(voter, |voter| voter.vote == Some(candidate)).map(|frame| frame.ms)
    }

    /// Returns the servers that request votes.
    pub fn candidates(&self) -> ServerSet {
        let requests =
            self.messages.iter().filter(|message| matches!(message.body, Body::RequestVote { .. }));
        requests.map(|message| message.from).collect()
    }

    /// Returns the votes that a server has at the end, or `None` if it requests none.
    pub fn votes(&self, candidate: ServerId) -> Option<ServerSet> {
        let votes = self.end().select(|voter| voter.up && voter.vote == Some(candidate));
        self.candidates().contains(candidate).then_some(votes)
    }

    /// Returns the running servers whose initial logs let them vote for `candidate`.
    pub fn possible_votes(&self, candidate: ServerId) -> ServerSet {
        self.start().select(|voter| voter.up && voter.last() <= self.start().server(candidate).last())
    }

    /// Returns each server that wins an election, with its term, in order.
    pub fn elected(&self) -> Vec<(ServerId, Term)> {
        let changes = self.frames.windows(2).flat_map(|pair| pair[0].servers.iter().zip(&pair[1].servers));
        changes.filter(|(old, new)| new.leads && !old.leads).map(|(_, new)| (new.id, new.term)).collect()
    }

    pub fn wins_without(&self, id: ServerId, entry: EntryId) -> bool {
        self.first(id, |server| server.leads && server.term > entry.term && !server.has(entry)).is_some()
    }

    pub fn nobody_can_win_without(&self, entry: EntryId) -> bool {
        self.start()
            .select(|server| !server.has(entry) && self.is_majority(self.possible_votes(server.id)))
            .is_empty()
    }

    pub fn entry_of(&self, command: &str) -> EntryId {
        self.commands.iter().find(|(known, _)| known == command).expect("an appended command").1
    }

    /// Returns the entry at `index` in the initial leader's log.
    pub fn leader_entry(&self, index: usize) -> EntryId {
        self.start().leader().entries().nth(index - 1).expect("an entry")
    }

    pub fn commit_frame(&self, entry: EntryId) -> Option<&Frame> {
        self.frames.iter().find(|frame| !frame.committers(entry).is_empty())
    }

    /// Returns the entries whose applications the question counts, oldest first.
    pub fn counted_entries(&self) -> Vec<EntryId> {
        let Prompt::Applied(applied) = &self.question.asked else { panic!("no command is counted") };
        self.commands
            .iter()
            .filter(|(command, _)| *command == applied.command)
            .map(|(_, entry)| *entry)
            .collect()
    }

    pub fn applications(&self, id: ServerId) -> usize {
        let count = |entry| {
            let has_applied = |frame: &Frame| frame.committers(entry).contains(id);
            self.frames.windows(2).filter(|pair| !has_applied(&pair[0]) && has_applied(&pair[1])).count()
        };
        self.counted_entries().into_iter().map(count).sum()
    }

    /// Returns the message that the question is about.
    pub fn message(&self) -> &Message {
        let Prompt::Message(IncomingMessage { message, .. }) = &self.question.asked else {
            panic!("no message")
        };
        assert!(self.messages.contains(message), "{}: the message is never sent", self.question.name);
        message
    }

    /// Returns the previous entry, the entries and the leaderCommit of the question's AppendEntries.
    pub fn append(&self) -> (EntryId, &[Entry], Index) {
        let Body::AppendEntries { prev_log, entries, leader_commit } = &self.message().body else {
            panic!("no AppendEntries")
        };
        (*prev_log, entries, *leader_commit)
    }

    /// Returns the receiver of the question's message, before and after the delivery.
    pub fn receiver(&self) -> (&ServerInScene, &ServerInScene) {
        (self.start().server(self.message().to), self.end().server(self.message().to))
    }

    pub fn keeps_log(&self) -> bool {
        self.receiver().0.log == self.receiver().1.log
    }

    /// Returns the prevLogIndex of each AppendEntries to the follower whose refusals the question counts.
    pub fn probes(&self) -> Vec<usize> {
        let Prompt::Refusals(refusals) = &self.question.asked else { panic!("no refusals are counted") };
        let index = |message: &Message| match message.body {
            Body::AppendEntries { prev_log, .. } if message.to == refusals.follower => {
                Some(prev_log.index.0 as usize)
            }
            _ => None,
        };
        self.messages.iter().filter_map(index).collect()
    }

    /// Returns the properties of Figure 3 that are violated, in order.
    pub fn violated(&self) -> Vec<Invariant> {
        use Invariant::*;
        let figure_3 =
            [ElectionSafety, LeaderAppendOnly, LogMatching, LeaderCompleteness, StateMachineSafety];
        let all = self.world.violations().iter().map(|violation| violation.invariant);
        all.filter(|invariant| figure_3.contains(invariant)).collect()
    }
}
