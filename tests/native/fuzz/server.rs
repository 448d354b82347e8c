//! Fuzzes the Raft core with arbitrary messages from members and non-members, with any terms and indices.

use super::engine::check;
use super::invariant_checker::{InvariantChecker, check_sent};
use super::message_generators::{BodySpec, Number, Overlap};
use bolero::TypeGenerator;
use raftglass::raft::*;
use raftglass::store;

const MEMBERS: u8 = 3;

#[derive(Clone, Debug, TypeGenerator)]
struct Case {
    options: OptionFlags,
    #[generator(bolero::produce::<Vec<Step>>().with().len(0..48_usize))]
    steps: Vec<Step>,
}

#[derive(Clone, Copy, Debug, TypeGenerator)]
struct OptionFlags {
    noop: bool,
    pre_vote: bool,
    check_quorum: bool,
    one_by_one: bool,
    bounded: bool,
}

#[derive(Clone, Debug, TypeGenerator)]
enum Step {
    /// A message from one of S1 to S4. S1 is the receiver itself, and S4 is not a member.
    Receive {
        #[generator(1..5_u8)]
        from: u8,
        term: Number,
        spec: BodySpec,
    },
    /// An AppendEntries from S2, as the leader of the server's term or of the next one.
    LeaderAppend(Overlap),
    /// An acknowledgement from S2 or S3, as a follower in the server's term.
    Acknowledged {
        #[generator(2..4_u8)]
        from: u8,
        index: Number,
    },
    /// The election timer fires, the server's own vote becomes durable, and S2 votes for it.
    Elected,
    Election,
    Heartbeat,
    Propose(u8),
    Read(Number),
    Transfer(#[generator(1..5_u8)] u8),
    /// Completes this many pending writes.
    Written(#[generator(1..4_u8)] u8),
    /// Restarts the server if the value is 0, which loses all pending writes and messages.
    Restart(#[generator(0..8_u8)] u8),
}

#[test]
fn a_server_keeps_what_it_has_promised() {
    check!(80_000, Case, |case| {
        let mut server = Server::new(case.options);
        for step in &case.steps {
            server.run_step(step);
        }
    });
}

struct Server {
    raft: Raft,
    disk: Durable,
    output: Output,
    checker: InvariantChecker,
    /// The highest read ID used so far.
    last_read_id: u64,
}

fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a server's number")
}

impl Server {
    fn new(flags: OptionFlags) -> Server {
        let options = Options {
            noop_on_election: flags.noop,
            pre_vote: flags.pre_vote,
            check_quorum: flags.check_quorum,
            backtracking: if flags.one_by_one { Backtracking::OneByOne } else { Backtracking::ByTerm },
            max_uncommitted_entries: if flags.bounded { 2 } else { 0 },
            max_entries_in_flight: 3,
            max_entries_per_message: 2,
            ..Options::default()
        };
        let log = [1, 1, 3].map(|term| Entry::noop(Term(term))).into_iter().collect();
        Server::start(options, Durable::recovered(Term(3), None, log))
    }

    fn start(options: Options, disk: Durable) -> Server {
        let mut output = Output::explained();
        let members = ServerSet::up_to(MEMBERS);
        let raft = Raft::start(id(1), members, options, Rules::default(), &disk, &mut output);
        let checker = InvariantChecker::new(&disk);
        Server { raft, disk, output, checker, last_read_id: 0 }
    }

    fn run_step(&mut self, step: &Step) {
        match step {
            Step::Receive { from, term, spec } => self.receive(*from, *term, spec),
            Step::LeaderAppend(overlap) => self.leader_append(overlap),
            Step::Acknowledged { from, index } => {
                self.receive(*from, Number::Near(0), &BodySpec::Matched(*index));
            }
            Step::Elected => self.elected(),
            Step::Election => self.raft.timeout(Timer::Election, &mut self.output),
            Step::Heartbeat => self.raft.timeout(Timer::Heartbeat, &mut self.output),
            Step::Propose(command) => {
                let _ = self.raft.propose([*command], &mut self.output);
            }
            Step::Read(name) => {
                self.last_read_id = self.last_read_id.max(name.resolve(self.last_read_id));
                let _ = self.raft.read(ReadId(self.last_read_id), &mut self.output);
            }
            Step::Transfer(to) => {
                let _ = self.raft.transfer_leadership(id(*to), &mut self.output);
            }
            Step::Written(count) => return self.written((*count).into()),
            Step::Restart(1..) => return,
            Step::Restart(0) => {
                let bytes = store::image(&self.disk);
                assert_eq!(store::recover(&bytes).as_ref(), Ok(&self.disk), "its disk is read again");
                return *self = Server::start(*self.raft.options(), self.disk.clone());
            }
        }
        self.checker.check(&self.raft, &mut self.output);
        self.send();
    }

    fn receive(&mut self, from: u8, term: Number, spec: &BodySpec) {
        let term = Term(term.resolve(self.raft.term().0));
        let message = Message { from: id(from), to: id(1), term, body: spec.body(&self.raft) };
        let non_member = from == 1 || from > MEMBERS;
        let old_reply = term < self.raft.term() && !message.kind().is_request();
        let is_leader = matches!(self.raft.role(), Role::Leader(_)) && term == self.raft.term();
        let second_leader = is_leader && message.kind() == Kind::AppendEntries;
        let before = (non_member || old_reply || second_leader).then(|| self.raft.clone());
        let waiting = self.output.messages.len();
        self.raft.receive(message, &mut self.output);
        if let Some(before) = before {
            assert_eq!(self.raft, before, "it is ignored");
            assert_eq!(self.output.messages.len(), waiting, "and not answered");
        }
    }

    fn leader_append(&mut self, overlap: &Overlap) {
        let newer = matches!(self.raft.role(), Role::Leader(_));
        self.receive(2, Number::Near(newer.into()), &BodySpec::Overlap(overlap.clone()));
    }

    fn elected(&mut self) {
        self.raft.timeout(Timer::Election, &mut self.output);
        self.receive(2, Number::Near(0), &BodySpec::PreVoteReply(true));
        self.checker.check(&self.raft, &mut self.output);
        self.written(usize::MAX);
        self.receive(2, Number::Near(0), &BodySpec::RequestVoteReply(true));
    }

    fn written(&mut self, max: usize) {
        for write in self.output.writes.drain(..max.min(self.output.writes.len())).collect::<Vec<_>>() {
            self.disk.complete(&write);
            self.raft.written(&self.disk, &mut self.output);
            self.checker.check(&self.raft, &mut self.output);
            self.send();
        }
    }

    /// Releases and checks the messages whose state is durable.
    fn send(&mut self) {
        self.output.release(&self.disk, |message| check_sent(&message, &self.raft, &self.disk));
    }
}
