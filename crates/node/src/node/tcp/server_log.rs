//! The server log: diagnostic messages for operators.

use raftglass_raft::ServerId;
use std::collections::BTreeSet;
use std::fmt;
use std::io::{self, Write as _};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::thread;
use std::time::Duration;

/// Maximum number of lines queued for standard error.
const QUEUE_CAPACITY: usize = 1024;

/// Maximum time to wait for queued lines to be written, in case standard error is blocked.
const FLUSH_TIMEOUT: Duration = Duration::from_millis(500);

/// The destination of the server log: a server's diagnostic messages, not its Raft log. The default writes to
/// standard error, and drops lines rather than block the server.
#[derive(Clone)]
pub struct Journal(Arc<dyn Fn(LogMessage) + Send + Sync>);

/// A log line, or a request to signal once all earlier lines are written.
enum LogMessage {
    Line(Line),
    Flush(SyncSender<()>),
}

struct Line {
    #[cfg_attr(not(any(feature = "tracing", test)), expect(dead_code, reason = "only `tracing` has levels"))]
    level: Level,
    server: Option<ServerId>,
    text: String,
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.server {
            Some(server) => write!(f, "{server}: {}", self.text),
            None => f.write_str(&self.text),
        }
    }
}

/// The severity of a log line.
#[derive(Clone, Copy)]
pub(super) enum Level {
    /// Ordinary operation.
    Info,
    /// An operator may have to act.
    Warn,
    /// Acknowledged writes are at risk.
    Error,
}

impl Journal {
    /// Creates a server log that passes each line to `sink`, which must not block.
    pub fn new(sink: impl Fn(String) + Send + Sync + 'static) -> Journal {
        Journal::from_sink(move |line| sink(line.to_string()))
    }

    /// Creates a server log that emits each line as a `tracing` event with the target `raftglass` and the
    /// field `server`, such as `S1`. The subscriber is called in the server's threads and must not block.
    ///
    /// | level | for |
    /// |---|---|
    /// | `INFO` | a first start, a change of leader, a replaced disk, and [`note`](Journal::note) |
    /// | `WARN` | an unreachable peer, a rejected connection, a delayed start, unknown files, a log that is outgrowing memory |
    /// | `ERROR` | a follower that has lost entries which it had acknowledged |
    #[cfg(any(feature = "tracing", test))]
    #[must_use]
    pub fn tracing() -> Journal {
        Journal::from_sink(|Line { level, server, text }| {
            let server = server.map(tracing::field::display);
            match level {
                Level::Info => tracing::info!(target: "raftglass", server, "{text}"),
                Level::Warn => tracing::warn!(target: "raftglass", server, "{text}"),
                Level::Error => tracing::error!(target: "raftglass", server, "{text}"),
            }
        })
    }

    fn from_sink(sink: impl Fn(Line) + Send + Sync + 'static) -> Journal {
        Journal(Arc::new(move |message| {
            if let LogMessage::Line(line) = message {
                sink(line);
            }
        }))
    }

    /// Logs a line at level `INFO`, without a server ID.
    pub fn note(&self, line: impl fmt::Display) {
        (self.0)(LogMessage::Line(Line { level: Level::Info, server: None, text: line.to_string() }));
    }

    /// Logs a line for `server` at the given level.
    pub(super) fn log(&self, level: Level, server: ServerId, text: impl fmt::Display) {
        (self.0)(LogMessage::Line(Line { level, server: Some(server), text: text.to_string() }));
    }

    /// Waits up to 500 ms until all queued lines are written. Call this before the process exits.
    pub fn finish(&self) {
        let (done, flushed) = sync_channel(1);
        (self.0)(LogMessage::Flush(done));
        let _ = flushed.recv_timeout(FLUSH_TIMEOUT);
    }
}

/// Writes to standard error from a separate thread, so that a full pipe does not block the server.
impl Default for Journal {
    fn default() -> Journal {
        static WRITER: OnceLock<Option<SyncSender<LogMessage>>> = OnceLock::new();
        let writer = WRITER.get_or_init(|| {
            let (sender, receiver) = sync_channel(QUEUE_CAPACITY);
            let write = move || {
                for message in receiver {
                    match message {
                        LogMessage::Line(line) => _ = writeln!(io::stderr(), "{line}"),
                        LogMessage::Flush(done) => _ = done.try_send(()),
                    }
                }
            };
            thread::Builder::new().name("server-log".into()).spawn(write).ok().map(|_| sender)
        });
        Journal(Arc::new(move |message| {
            if let Some(writer) = writer {
                let _ = writer.try_send(message);
            }
        }))
    }
}

/// Recently logged lines, used to suppress duplicates: a rejected peer reconnects ten times per second.
#[derive(Default)]
pub(super) struct RecentLines(Mutex<BTreeSet<String>>);

/// Number of remembered lines at which the set is cleared.
const MAX_RECENT_LINES: usize = 256;

impl RecentLines {
    /// Records `line`, and returns `true` if it was not seen since the set was last cleared.
    pub(super) fn is_new(&self, line: &str) -> bool {
        let mut lines = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if lines.len() >= MAX_RECENT_LINES {
            lines.clear();
        }
        lines.insert(line.to_owned())
    }

    /// Clears the set, so that every line is logged again.
    pub(super) fn clear(&self) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clear();
    }
}

impl fmt::Debug for Journal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Journal")
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Client, Server, Settings};
    use super::*;
    use crate::node::{Replicated, StateMachine};
    use std::sync::mpsc::{Sender, channel};
    use std::{env, fs, process};
    use tracing::field::Field;
    use tracing::span::{Attributes, Id, Record};
    use tracing::subscriber::with_default;
    use tracing::{Event, Metadata, Subscriber};

    /// A subscriber that sends each event to a channel as a line of text.
    struct ChannelSubscriber(Sender<String>);

    impl Subscriber for ChannelSubscriber {
        fn event(&self, event: &Event<'_>) {
            let mut line = format!("{} {}", event.metadata().level(), event.metadata().target());
            event.record(&mut |field: &Field, value: &dyn fmt::Debug| line += &format!(" {field}={value:?}"));
            self.0.send(line).unwrap();
        }

        fn enabled(&self, _: &Metadata<'_>) -> bool {
            true
        }

        fn new_span(&self, _: &Attributes<'_>) -> Id {
            Id::from_u64(1)
        }

        fn record(&self, _: &Id, _: &Record<'_>) {}
        fn record_follows_from(&self, _: &Id, _: &Id) {}
        fn enter(&self, _: &Id) {}
        fn exit(&self, _: &Id) {}
    }

    struct NoopMachine;

    impl StateMachine for NoopMachine {
        type Answer = String;

        fn run(&mut self, _: &[u8]) -> String {
            String::new()
        }
    }

    #[test]
    fn tracing_events_have_level_and_server_field() {
        let data = env::temp_dir().join(format!("raftglass-tracing-{}", process::id()));
        let id = ServerId::new(1).unwrap();
        let mut settings = Settings::new(id, "127.0.0.1:0", [], &data);
        (settings.journal, settings.memory) = (Journal::tracing(), Some(1));
        settings.create_directory().expect("a new directory");
        let server = Server::start(settings, Replicated::new(NoopMachine)).unwrap();
        let (address, stopper, (events, seen)) = (server.address().to_string(), server.stopper(), channel());
        let run = move || {
            server.run();
            Journal::tracing().log(Level::Error, id, "lost");
            Journal::tracing().note("the end");
        };
        let running = thread::Builder::new().spawn(|| with_default(ChannelSubscriber(events), run)).unwrap();
        Client::new([address], Duration::from_secs(60)).ask("anything").unwrap();
        stopper.stop();
        running.join().unwrap();
        fs::remove_dir_all(data).unwrap();
        let seen: Vec<String> = seen.try_iter().collect();
        for (start, end) in [
            ("INFO raftglass message=became leader in term", " server=S1"),
            ("WARN raftglass message=loading the log at startup", " server=S1"),
            ("ERROR raftglass message=lost", " server=S1"),
            ("INFO raftglass message=the end", "the end"),
        ] {
            assert!(
                seen.iter().any(|line| line.starts_with(start) && line.ends_with(end)),
                "{start}: {seen:#?}"
            );
        }
    }
}
