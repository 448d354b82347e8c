//! The prints and inputs of a reported run, for debugging the server that it accuses.

use super::program_errors::truncate;
use super::transcript::Transcript;
use crate::cli::host::Host;
use raftglass_lab::{Failure, Review};
use raftglass_raft::ServerId;
use raftglass_sim::Micros;
use raftglass_text::lab as text;

/// Number of the accused server's printed lines that are shown.
const PRINTED_LINES: usize = 5;

/// The transcript of a run, and the place in it at which to look.
pub(super) struct Debugging {
    transcript: Transcript,
    /// The server of the first wrong step or of the failure, if they name one.
    accused: Option<ServerId>,
    /// The time of that step, or the end of the run.
    time: Micros,
    /// Whether the failure already shows the program's last lines.
    is_program_error: bool,
}

impl Debugging {
    /// Finds the accused server of a run that ended at the time `end`.
    pub(super) fn new(
        transcript: Transcript,
        review: Option<&Review>,
        failure: Option<&Failure>,
        end: Micros,
    ) -> Debugging {
        let step =
            review.and_then(|review| review.server_and_time(review.unsafe_step().or(review.warning())?));
        let (accused, time) = match (failure, step) {
            (Some(Failure::Program(failure)), _) => (Some(failure.server), failure.time),
            (_, Some((server, time))) => (Some(server), time),
            (failure, None) => (failure.and_then(Failure::server), end),
        };
        Debugging {
            transcript,
            accused,
            time,
            is_program_error: matches!(failure, Some(Failure::Program(_))),
        }
    }

    /// Returns a heading and the accused server's last printed lines, or nothing if it printed none.
    pub(super) fn last_lines(&self) -> Vec<String> {
        let Some(server) = self.accused.filter(|_| !self.is_program_error) else { return Vec::new() };
        let lines = self.transcript.last_lines(server, self.time, PRINTED_LINES);
        let heading = (!lines.is_empty()).then(|| text::last_printed_by(server));
        heading.into_iter().chain(lines.iter().map(|line| format!("  {}", truncate(line)))).collect()
    }

    /// Writes the prints and the inputs. Returns the line that names the files that were written. `program` is
    /// the shell command that starts a server, if the line is to show how to replay one.
    pub(super) fn write(&self, program: Option<&str>, host: &mut dyn Host) -> Option<String> {
        self.transcript.write(host, program, self.accused.or(ServerId::new(1))?, self.time)
    }
}
