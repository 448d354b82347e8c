//! Programs for Maelstrom: each node is a process, and time is real.

use super::Order;
use super::printed::Printed;
use super::report::{TRACE, judged, steps};
use super::watch::{Watched, watch};
use crate::cli::host::Host;
use crate::cli::messages::plain;
use crate::cli::outcome::Outcome;
use raftglass_lab::maelstrom::{END, Maelstrom, NodeFailure, Outcome as Found};
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_text::cli::{NO_PAGE, not_written};
use raftglass_text::lab as words;
use raftglass_trace::quoted;
use std::ffi::OsString;
use std::io::{self, BufRead as _, BufReader, Write as _};
use std::process::ChildStdin;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread;
use std::time::{Duration, Instant};

/// As many as in the examples of Maelstrom.
const NODES: u8 = 3;
/// How long nothing is looked at.
const PAUSE: Duration = Duration::from_millis(20);

/// A node, and lines on their way to it.
struct Node {
    watched: Arc<Watched>,
    lines: Sender<String>,
    printed: Printed,
}

/// A line of a node, or that there are no more.
type NodeLine = (ServerId, Option<String>);

/// Runs the program with each seed, until a run fails.
pub(super) fn run(order: &Order, host: &mut dyn Host) -> Outcome {
    let (first, runs) = order.seeds;
    let program: Vec<OsString> = order.program.iter().map(OsString::from).collect();
    for seed in (0..runs).map(|run| first.wrapping_add(run)) {
        match one(&program, seed, host) {
            Ok((found, printed)) => {
                let is_right = tell(order, seed, &found, &printed, host);
                if !is_right {
                    return show(order, &found.trace, host);
                }
            }
            Err(error) => {
                host.complain(&plain(&words::not_started(&error.to_string())));
                return Outcome::Mistaken;
            }
        }
    }
    Outcome::Passed
}

fn show(order: &Order, trace: &str, host: &mut dyn Host) -> Outcome {
    if let Err(why) = host.write(TRACE, trace.as_bytes()) {
        host.complain(&not_written(TRACE, &why));
    }
    if !order.open {
        return Outcome::Failed;
    }
    host.show(TRACE, trace.as_bytes().to_vec(), false).unwrap_or_else(|| {
        host.complain(&NO_PAGE);
        Outcome::Mistaken
    })
}

/// One run, and what a node that has failed has printed last.
#[expect(clippy::disallowed_methods, reason = "these programs read the clock themselves")]
fn one(program: &[OsString], seed: u64, host: &mut dyn Host) -> io::Result<(Found, String)> {
    let (say, heard) = mpsc::channel();
    let all: Vec<ServerId> = (1..=NODES).filter_map(ServerId::new).collect();
    let nodes =
        all.iter().map(|id| Node::start(program, *id, say.clone())).collect::<io::Result<Vec<Node>>>()?;
    let (mut run, begin) = (Maelstrom::new(seed, NODES), Instant::now());
    let now = || Micros(begin.elapsed().as_micros() as u64);
    while !run.is_over(now()) {
        for (node, line) in run.due(now()) {
            if let Some(node) = nodes.get(node.position()) {
                // One that has ended says so itself.
                let _ = node.lines.send(line);
            }
        }
        let until_next = run.next().map_or(PAUSE, |next| Duration::from_micros(next.since(now()).0));
        listen(&heard, until_next.min(PAUSE), |(node, line)| match line {
            Some(line) => run.handle_output(now(), node, &line),
            None => run.ended(node),
        });
        host.progress(&words::seconds_of(now().0 / 1_000_000, END.0 / 1_000_000));
    }
    host.progress("");
    let found = run.finish(now());
    let node = found.failure.as_ref().and_then(|failure| nodes.get(failure.node().position()));
    Ok((found, node.map(|node| node.printed.last()).unwrap_or_default()))
}

/// Takes in all that is there, or the first that comes within this time.
fn listen(heard: &Receiver<NodeLine>, patience: Duration, mut hear: impl FnMut(NodeLine)) {
    if let Ok(first) = heard.recv_timeout(patience) {
        hear(first);
        heard.try_iter().for_each(hear);
    }
}

impl Node {
    #[expect(clippy::disallowed_methods, reason = "a node speaks when it wants to, and may not listen")]
    fn start(program: &[OsString], id: ServerId, say: Sender<NodeLine>) -> io::Result<Node> {
        let (watched, input, output, errors) = watch(program)?;
        let (lines, given) = mpsc::channel();
        thread::spawn(move || write(input, &given));
        thread::spawn(move || {
            let lines = BufReader::new(output).split(b'\n').map_while(Result::ok);
            let lines = lines.map(|line| Some(String::from_utf8_lossy(&line).into_owned()));
            // Nobody hears the last ones of a run.
            lines.chain([None]).try_for_each(|line| say.send((id, line))).ok()
        });
        Ok(Node { watched, lines, printed: Printed::of(errors) })
    }
}

/// Writes lines until there are no more, or nobody reads them.
fn write(mut input: ChildStdin, lines: &Receiver<String>) {
    let _ = lines.iter().try_for_each(|line| input.write_all(format!("{line}\n").as_bytes()));
}

impl Drop for Node {
    fn drop(&mut self) {
        self.watched.kill();
    }
}

/// Says what has come of a run; whether it is right.
fn tell(order: &Order, seed: u64, found: &Found, printed: &str, host: &mut dyn Host) -> bool {
    let failure = words::node_run(found);
    let judged = failure.as_ref().and_then(|_| judged(&found.trace));
    let steps = if failure.is_some() {
        steps(judged.as_ref(), |line| format!("{TRACE}:{line}: "))
    } else {
        Vec::new()
    };
    if order.json {
        let why = failure.as_ref().map_or("null".to_owned(), |why| quoted(why));
        let steps = steps.iter().map(|step| quoted(step)).collect::<Vec<_>>().join(",");
        let answered = found.answered.0;
        host.say(&format!("{{\"name\":\"lin-kv\",\"seed\":{seed},\"answered\":{answered},\"failure\":{why},\"steps\":[{steps}]}}"));
        return failure.is_none();
    }
    let Some(failure) = failure else {
        host.say(&format!("ok: lin-kv: {}", words::answered(found.answered.0)));
        return true;
    };
    host.say(&plain(&format!("failed: lin-kv: {failure}")));
    for line in words::evidence(found).iter().chain(&steps) {
        host.say(&plain(&format!("  {line}")));
    }
    let is_about_node =
        found.failure.as_ref().is_some_and(|failure| !matches!(failure, NodeFailure::NoMessage(..)));
    super::report::last_lines(if is_about_node { printed } else { "" })
        .iter()
        .for_each(|line| host.say(line));
    false
}
