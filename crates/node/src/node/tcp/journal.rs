//! What a server says to whoever looks after it.

use raftglass_raft::ServerId;
use std::collections::BTreeSet;
use std::fmt;
use std::io::{self, Write as _};
use std::sync::mpsc::{SyncSender, sync_channel};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::thread;
use std::time::Duration;

/// How many lines may wait to be taken.
const QUEUE: usize = 1024;

/// How long the last line may take: somebody may have stopped reading.
const LAST: Duration = Duration::from_millis(500);

/// Where lines go for whoever looks after a server. They are dropped while nobody takes them: that is no reason to stop.
#[derive(Clone)]
pub struct Journal(Arc<dyn Fn(Note) + Send + Sync>);

/// A line, or the question whether all lines before it were taken.
enum Note {
    Line(Line),
    Last(SyncSender<()>),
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

/// How urgent a line is.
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
    /// Hands each line to this function, which must not wait.
    pub fn new(take: impl Fn(String) + Send + Sync + 'static) -> Journal {
        Journal::of_lines(move |line| take(line.to_string()))
    }

    /// Makes each line an event of `tracing`, with the target `raftglass` and the field `server`, such as `S1`. The subscriber is called
    /// in the server's threads, and must not wait.
    ///
    /// | level | for |
    /// |---|---|
    /// | `INFO` | a first start, a change of leader, a replaced disk, and [`note`](Journal::note) |
    /// | `WARN` | a peer that is not reached, a refused connection, a start that waits, unknown files, a log that outgrows the memory |
    /// | `ERROR` | a follower that has lost entries which it had acknowledged |
    #[cfg(any(feature = "tracing", test))]
    #[must_use]
    pub fn tracing() -> Journal {
        Journal::of_lines(|Line { level, server, text }| {
            let server = server.map(tracing::field::display);
            match level {
                Level::Info => tracing::info!(target: "raftglass", server, "{text}"),
                Level::Warn => tracing::warn!(target: "raftglass", server, "{text}"),
                Level::Error => tracing::error!(target: "raftglass", server, "{text}"),
            }
        })
    }

    fn of_lines(take: impl Fn(Line) + Send + Sync + 'static) -> Journal {
        Journal(Arc::new(move |note| {
            if let Note::Line(line) = note {
                take(line);
            }
        }))
    }

    /// A line for the journal.
    pub fn note(&self, line: impl fmt::Display) {
        (self.0)(Note::Line(Line { level: Level::Info, server: None, text: line.to_string() }));
    }

    /// A line of this server's.
    pub(super) fn log(&self, level: Level, server: ServerId, text: impl fmt::Display) {
        (self.0)(Note::Line(Line { level, server: Some(server), text: text.to_string() }));
    }

    /// Waits for a moment until all that was said is written: before the process ends.
    pub fn finish(&self) {
        let (done, all) = sync_channel(1);
        (self.0)(Note::Last(done));
        let _ = all.recv_timeout(LAST);
    }
}

/// The process's standard error, written by a thread of its own: a pipe that nobody reads makes nobody else wait.
impl Default for Journal {
    fn default() -> Journal {
        static WRITER: OnceLock<Option<SyncSender<Note>>> = OnceLock::new();
        let writer = WRITER.get_or_init(|| {
            let (notes, waiting) = sync_channel(QUEUE);
            let write = move || {
                for note in waiting {
                    match note {
                        Note::Line(line) => _ = writeln!(io::stderr(), "{line}"),
                        Note::Last(done) => _ = done.try_send(()),
                    }
                }
            };
            thread::Builder::new().name("journal".into()).spawn(write).ok().map(|_| notes)
        });
        Journal(Arc::new(move |note| {
            if let Some(writer) = writer {
                let _ = writer.try_send(note);
            }
        }))
    }
}

/// What was said and need not be said again: who is refused tries again ten times a second.
#[derive(Default)]
pub(super) struct RecentLines(Mutex<BTreeSet<String>>);

/// So many lines are known at a time.
const MOST_KNOWN: usize = 256;

impl RecentLines {
    /// Whether this has not been said since all was forgotten.
    pub(super) fn is_new(&self, line: &str) -> bool {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if known.len() >= MOST_KNOWN {
            known.clear();
        }
        known.insert(line.to_owned())
    }

    /// Something has changed: what is said from now on is news.
    pub(super) fn forget(&self) {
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

    /// Sends each event as a line.
    struct Events(Sender<String>);

    impl Subscriber for Events {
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

    struct Silent;

    impl StateMachine for Silent {
        type Answer = String;

        fn run(&mut self, _: &[u8]) -> String {
            String::new()
        }
    }

    #[test]
    fn events_of_tracing_have_a_level_and_name_the_server() {
        let data = env::temp_dir().join(format!("raftglass-tracing-{}", process::id()));
        let id = ServerId::new(1).unwrap();
        let mut settings = Settings::new(id, "127.0.0.1:0", [], &data);
        (settings.journal, settings.memory) = (Journal::tracing(), Some(1));
        let server = Server::start(settings, Replicated::new(Silent)).unwrap();
        let (address, stopper, (events, seen)) = (server.address().to_string(), server.stopper(), channel());
        let run = move || {
            server.run();
            Journal::tracing().log(Level::Error, id, "lost");
            Journal::tracing().note("the end");
        };
        let running = thread::Builder::new().spawn(|| with_default(Events(events), run)).unwrap();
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
