//! Runs the nodes of a Maelstrom program as child processes, and moves their lines in real time.

use super::node_log::NodeLog;
use crate::cli::host::Host;
use crate::cli::lab::watchdog::{KillReason, WatchedProcess, spawn_watched_with_env};
use raftglass_lab::maelstrom::{END, Maelstrom, NodeFailure, Outcome};
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_text::lab as text;
use std::ffi::OsString;
use std::io::{self, BufRead as _, BufReader, Read, Write as _};
use std::process::ChildStdin;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, Sender, SyncSender};
use std::time::{Duration, Instant};
use std::{iter, thread};

/// Maximum time to wait for the nodes' output before checking again for messages to deliver.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// Maximum time to wait for the rest of standard error after the nodes were killed.
const DRAIN_TIMEOUT: Duration = Duration::from_millis(500);
/// Maximum number of lines that wait to be handled. A node that writes faster is blocked.
const MAX_QUEUED_LINES: usize = 1_000;
/// Maximum size of a line with its line break, in bytes. A longer line of standard error is split.
const MAX_LINE_BYTES: u64 = 16 << 20;

/// A node's process, and the channel to its standard input.
struct Node {
    id: ServerId,
    process: Arc<WatchedProcess>,
    input: Sender<String>,
}

/// An event on the output streams of a node.
enum Output {
    Stdout(String),
    Stderr(String),
    /// A line of standard output that exceeds [`MAX_LINE_BYTES`].
    LineTooLong,
    /// The end of standard output.
    End,
}

/// Runs `count` nodes of `program` with one seed. Returns the result and the nodes' standard error.
#[expect(clippy::disallowed_methods, reason = "these programs read the clock themselves")]
pub(super) fn run(
    program: &[OsString],
    seed: u64,
    count: u8,
    host: &mut dyn Host,
) -> io::Result<(Outcome, NodeLog)> {
    let (sender, receiver) = mpsc::sync_channel(MAX_QUEUED_LINES);
    let ids = (1..=count).filter_map(ServerId::new);
    let nodes = ids.map(|id| Node::start(program, id, &sender)).collect::<io::Result<Vec<Node>>>()?;
    drop(sender);
    let (mut run, mut log, start) = (Maelstrom::new(seed, count), NodeLog::default(), Instant::now());
    let now = || Micros(start.elapsed().as_micros() as u64);
    while !run.is_over(now()) {
        for (node, line) in run.due(now()) {
            if let Some(node) = nodes.get(node.position()) {
                // If the node has exited, its reader thread reports that.
                let _ = node.input.send(line);
            }
        }
        let until_next = run.next().map_or(POLL_INTERVAL, |next| Duration::from_micros(next.since(now()).0));
        let first = receiver.recv_timeout(until_next.min(POLL_INTERVAL));
        for (node, output) in first.into_iter().chain(receiver.try_iter()).take(MAX_QUEUED_LINES) {
            match output {
                Output::Stdout(line) => run.handle_output(now(), node, &line),
                Output::Stderr(line) => log.push(now(), node, line),
                Output::LineTooLong => run.fail(NodeFailure::LineTooLong(node, MAX_LINE_BYTES >> 20)),
                Output::End => run.fail(memory_failure(&nodes).unwrap_or(NodeFailure::Ended(node))),
            }
        }
        // A descendant that was not killed can keep standard output open.
        memory_failure(&nodes).into_iter().for_each(|failure| run.fail(failure));
        host.progress(&text::seconds_of(now().0.min(END.0) / 1_000_000, END.0 / 1_000_000));
    }
    let end = now();
    drop(nodes);
    let killed_at = Instant::now();
    while let Some(timeout) = DRAIN_TIMEOUT.checked_sub(killed_at.elapsed())
        && let Ok((node, output)) = receiver.recv_timeout(timeout)
    {
        if let Output::Stderr(line) = output {
            log.push(end, node, line);
        }
    }
    Ok((run.finish_with_progress(end, |done, all| host.progress(&text::keys_checked(done, all))), log))
}

/// Returns the failure of the first node that the watchdog has killed for its use of memory.
fn memory_failure(nodes: &[Node]) -> Option<NodeFailure> {
    nodes.iter().find_map(|node| match node.process.kill_reason()? {
        KillReason::Memory(megabytes) => Some(NodeFailure::Memory(node.id, megabytes)),
        KillReason::Slow(_) => None,
    })
}

impl Node {
    #[expect(clippy::disallowed_methods, reason = "a node may write at any time, and may not read its input")]
    fn start(
        program: &[OsString],
        id: ServerId,
        sender: &SyncSender<(ServerId, Output)>,
    ) -> io::Result<Node> {
        // With `PYTHONUNBUFFERED`, the long lines of two threads would be interleaved.
        let (process, stdin, stdout, stderr) = spawn_watched_with_env(program, &[])?;
        let (input, receiver) = mpsc::channel();
        thread::spawn(move || write_lines(stdin, &receiver));
        let message = |(line, is_split)| if is_split { Output::LineTooLong } else { Output::Stdout(line) };
        let streams: [Box<dyn Iterator<Item = Output> + Send>; 2] = [
            Box::new(read_lines(stdout).map(message).chain([Output::End])),
            Box::new(read_lines(stderr).map(|(line, _)| Output::Stderr(line))),
        ];
        for mut stream in streams {
            let sender = sender.clone();
            // Sending fails once the run is over, which ends the thread.
            thread::spawn(move || stream.all(|output| sender.send((id, output)).is_ok()));
        }
        Ok(Node { id, process, input })
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.process.kill();
    }
}

/// Returns the lines of a pipe without their line breaks, each with whether it was split at [`MAX_LINE_BYTES`].
fn read_lines(pipe: impl Read) -> impl Iterator<Item = (String, bool)> {
    let mut reader = BufReader::new(pipe);
    iter::from_fn(move || {
        let mut line = Vec::new();
        reader
            .by_ref()
            .take(MAX_LINE_BYTES)
            .read_until(b'\n', &mut line)
            .ok()
            .filter(|length| *length > 0)?;
        let is_split = line.len() as u64 == MAX_LINE_BYTES && !line.ends_with(b"\n");
        Some((String::from_utf8_lossy(&line).trim_end_matches(['\r', '\n']).to_owned(), is_split))
    })
}

/// Writes lines to the process until the channel or the pipe is closed.
fn write_lines(mut input: ChildStdin, lines: &Receiver<String>) {
    let _ = lines.iter().try_for_each(|line| input.write_all(format!("{line}\n").as_bytes()));
}
