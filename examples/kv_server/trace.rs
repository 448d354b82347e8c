//! Writes the `--trace` file for `raftglass check`, with one JSON line per answered RPC or applied entry.

use raftglass::node::tcp::{NodeEvent, now};
use raftglass::raft::ServerId;
use raftglass::trace::write::{arguments, command, reply};
use std::fmt::Display;
use std::fs::{File, OpenOptions};
use std::io::{self, Read as _, Seek as _, SeekFrom, Write as _};
use std::path::Path;
use std::time::Duration;

/// An open trace file.
pub struct TraceWriter {
    file: File,
    server_id: ServerId,
    /// Offset added to all timestamps, in case the system clock is behind the latest timestamp in the file.
    clock_offset: Duration,
}

/// Number of bytes at the end of the file that are searched for the latest timestamp.
const TAIL_BYTES: u64 = 64 * 1024;

impl TraceWriter {
    /// Opens or creates a trace file for appending, and records a start event. All servers on a machine can
    /// share one file.
    pub fn open(path: &Path, server_id: ServerId) -> io::Result<TraceWriter> {
        let file = OpenOptions::new().append(true).create(true).open(path)?;
        // A read error can be ignored: the offset matters only if the system clock was set back.
        let clock_offset = latest_timestamp(path).unwrap_or_default().saturating_sub(now());
        let trace = TraceWriter { file, server_id, clock_offset };
        trace.write_line(now(), format_args!("\"event\":\"start\""));
        Ok(trace)
    }

    /// Records a node event. Messages that are not in Figure 2 are skipped.
    pub fn record(&self, event: NodeEvent<'_>) {
        match event {
            NodeEvent::Answered { request, came, reply: answer } => {
                if let (Some((rpc, args)), Some(reply)) = (arguments(request), reply(answer)) {
                    // The duration is 0 because the algorithm decides instantly. Only the disk write takes
                    // time.
                    let fields = format_args!("\"us\":0,\"rpc\":\"{rpc}\",\"args\":{args},\"reply\":{reply}");
                    self.write_line(came, fields);
                }
            }
            NodeEvent::Applied(apply) => {
                let (index, command) = (apply.index, command(&apply.entry.payload));
                self.write_line(
                    now(),
                    format_args!("\"event\":\"apply\",\"index\":{index},\"command\":{command}"),
                );
            }
            _ => {}
        }
    }

    /// Appends a line in a single write, so that lines of different servers do not interleave. Write errors
    /// are ignored, because tracing must not stop the server.
    fn write_line(&self, timestamp: Duration, fields: impl Display) {
        let line = format!(
            "{{\"t\":{},\"at\":{},{fields}}}\n",
            (timestamp + self.clock_offset).as_micros(),
            self.server_id.number()
        );
        let _ = (&self.file).write_all(line.as_bytes());
    }
}

/// Returns the latest timestamp in a trace file. Events after a restart must come after it, regardless of the
/// system clock.
fn latest_timestamp(path: &Path) -> io::Result<Duration> {
    if !path.metadata()?.is_file() {
        return Ok(Duration::ZERO);
    }
    let mut file = File::open(path)?;
    let length = file.metadata()?.len();
    file.seek(SeekFrom::Start(length.saturating_sub(TAIL_BYTES)))?;
    let mut tail = Vec::new();
    file.take(TAIL_BYTES).read_to_end(&mut tail)?;
    let time = |line: &str| line.strip_prefix("{\"t\":")?.split_once(',')?.0.parse().ok();
    Ok(Duration::from_micros(
        String::from_utf8_lossy(&tail).lines().filter_map(time).max().unwrap_or_default(),
    ))
}
