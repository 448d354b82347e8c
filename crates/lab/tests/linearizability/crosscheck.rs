//! Compares the checker with stateright's on small random histories, valid and invalid.
//!
//! Stateright does not prune, so each unanswered command makes it about five times slower: six on one key
//! take 0.6 s.

use super::register::apply;
use super::{Operation, check};
use raftglass_node::kv::{Answer, Command, KvStore};
use raftglass_raft::{Apply, Entry, Index, Term};
use raftglass_sim::Generator;
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, SequentialSpec};

/// The sequential specification of one key, for stateright.
#[derive(Clone)]
struct OneKey(Option<String>);

impl SequentialSpec for OneKey {
    type Op = Command;
    type Ret = Answer;

    fn invoke(&mut self, command: &Command) -> Answer {
        let (answer, value) = apply(&self.0, command);
        self.0 = value;
        answer
    }
}

/// Returns whether stateright finds one key's history linearizable. Each operation is its own thread, so that
/// an unanswered one stays in flight.
fn stateright_finds_an_order(history: &[Operation]) -> bool {
    let invocations =
        history.iter().enumerate().map(|(thread, operation)| (operation.invoked, false, thread));
    let answered = history
        .iter()
        .enumerate()
        .filter_map(|(thread, operation)| operation.answered.as_ref().map(|(at, _)| (*at, true, thread)));
    let mut events: Vec<(u64, bool, usize)> = invocations.chain(answered).collect();
    events.sort_unstable();
    let mut tester = LinearizabilityTester::new(OneKey(None));
    for (_, is_answer, thread) in events {
        let Operation { command, answered, .. } = &history[thread];
        match answered {
            Some((_, answer)) if is_answer => tester.on_return(thread, answer.clone()).unwrap(),
            _ => tester.on_invoke(thread, command.clone()).unwrap(),
        };
    }
    tester.is_consistent()
}

fn random_command(rng: &mut Generator) -> Command {
    let value = rng.below(3);
    let text = match rng.below(5) {
        0 => format!("set x {value}"),
        1 | 2 => "get x".to_owned(),
        3 => "incr x".to_owned(),
        _ if value == 0 => "del x".to_owned(),
        _ => format!("cas x {value} {}", value + 1),
    };
    text.parse().unwrap()
}

/// Generates a linearizable history of up to nine commands, then drops some responses and occasionally
/// changes one.
fn random_history(rng: &mut Generator) -> Vec<Operation> {
    let mut history: Vec<(u64, Operation)> = Vec::new();
    for client in 0..1 + rng.below(9) {
        let (invoked, before, after) = (rng.below(30), rng.below(8), rng.below(8));
        let operation = Operation {
            client,
            command: random_command(rng),
            invoked,
            answered: Some((invoked + before + after, Answer::Ok)),
        };
        history.push((invoked + before, operation));
    }
    history.sort_by_key(|(done_at, _)| *done_at);
    let mut store = OneKey(None);
    for (_, operation) in &mut history {
        let answer = store.invoke(&operation.command);
        operation.answered = operation.answered.take().map(|(at, _)| (at, answer));
    }
    let mut history: Vec<Operation> = history.into_iter().map(|(_, operation)| operation).collect();
    for operation in &mut history {
        match rng.below(10) {
            0 | 1 => operation.answered = None,
            2 => {
                let changed = OneKey(Some(rng.below(4).to_string())).invoke(&operation.command);
                operation.answered = operation.answered.take().map(|(at, _)| (at, changed));
            }
            _ => {}
        }
    }
    history
}

#[test]
fn agrees_with_stateright_on_random_histories() {
    let mut rng = Generator::new(1, b"histories", 0);
    let mut wrong = 0;
    for _ in 0..3000 {
        let history = random_history(&mut rng);
        let verdict = check(&history);
        assert_eq!(verdict.is_ok(), stateright_finds_an_order(&history), "{history:#?}");
        if let Err(evidence) = verdict {
            wrong += 1;
            assert!(!stateright_finds_an_order(&evidence.operations), "{evidence}");
        }
    }
    assert!((300..2700).contains(&wrong), "{wrong} of 3000 are wrong");
}

/// The checker's own model of a key must behave like the key-value service.
#[test]
fn register_model_matches_the_service() {
    let mut rng = Generator::new(2, b"commands", 0);
    let (mut store, mut model) = (KvStore::default(), OneKey(None));
    let values = ["set x a", "set x 9223372036854775807", "cas x a b"];
    for index in 1..3000u64 {
        let command = match rng.below(20) {
            number @ 0..3 => values[usize::try_from(number).unwrap()].parse().unwrap(),
            _ => random_command(&mut rng),
        };
        let entry = Entry::command(Term(1), command.to_string().as_bytes());
        let answer = store.apply(&Apply { index: Index(index), entry }).unwrap();
        assert_eq!(answer, Some(model.invoke(&command)), "{command}");
        assert_eq!(store.get("x"), model.0.as_deref(), "{command}");
    }
}
