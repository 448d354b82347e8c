//! The header of a stored run: its setup and its position.

use raftglass_raft::ServerId;
use raftglass_script::script::{self, LineError};
use raftglass_sim::{Micros, Place, Setup, World};
use std::fmt;

/// The header of a stored run, which holds its setup and last saved position. Stored as text, with `@` before
/// the virtual time in microseconds and `#` before the number of events:
///
/// ```text
/// raftglass run 1
/// raftglass engine=1 seed=42 servers=5 …
/// members S1 S2 S3 S4 S5
/// incarnations 1 1 3 1 1
/// actions 12
/// place @1234567 #890
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Header {
    /// Setup of the simulated cluster, including the engine version.
    pub setup: Setup,
    /// Number of times each server was started, S1 first.
    pub incarnations: Vec<u64>,
    /// Number of recorded actions before `place`.
    pub actions: usize,
    /// Position of the run (virtual time and event count) when the header was written.
    pub place: Place,
}

/// First line of an ordinary header.
pub(super) const FORMAT: &str = "raftglass run 1";

/// First line of a header written during a branch switch.
pub(super) const REDO_FORMAT: &str = "raftglass run 2";

impl Header {
    /// Number of lines in an ordinary header.
    pub(super) const LINES: usize = 6;

    /// Returns the header for the current state of `world`.
    #[must_use]
    pub fn of(world: &World) -> Header {
        Header {
            setup: world.setup().clone(),
            incarnations: world.servers().map(|server| u64::from(server.incarnation())).collect(),
            actions: world.record().actions().len(),
            place: Place::of(world),
        }
    }

    /// Parses a header from its text form.
    ///
    /// # Errors
    /// Returns an error for the first line that is missing or invalid.
    pub fn parse(text: &str) -> Result<Header, HeaderError> {
        let mut lines = LineReader { lines: text.lines(), number: 0 };
        let format = HeaderLine::Exactly(FORMAT.to_owned());
        lines.read(&format, |line| [FORMAT, REDO_FORMAT].contains(&line).then_some(()))?;
        let setup = lines.next_line(&HeaderLine::Setup)?;
        let setup = script::parse_stored_setup(setup).map_err(|error| HeaderError::Setup { error })?;
        let expected_members = members_line(&setup);
        lines.read(&HeaderLine::Exactly(expected_members.clone()), |line| {
            (line == expected_members).then_some(())
        })?;
        let incarnations = lines.read(&HeaderLine::Incarnations { servers: setup.servers }, |line| {
            let numbers = line.strip_prefix("incarnations ")?.split(' ').map(|number| number.parse().ok());
            numbers.collect::<Option<Vec<u64>>>().filter(|all| all.len() == usize::from(setup.servers))
        })?;
        let actions = lines.read(&HeaderLine::Actions, |line| line.strip_prefix("actions ")?.parse().ok())?;
        let place = lines.read(&HeaderLine::Place, parse_place)?;
        Ok(Header { setup, incarnations, actions, place })
    }
}

impl fmt::Display for Header {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{FORMAT}\n{}\n{}", script::print_setup(&self.setup), members_line(&self.setup))?;
        f.write_str("incarnations")?;
        for incarnation in &self.incarnations {
            write!(f, " {incarnation}")?;
        }
        write!(f, "\nactions {}\nplace @{} #{}", self.actions, self.place.at.0, self.place.events)
    }
}

fn members_line(setup: &Setup) -> String {
    let members = (1..=setup.servers).filter_map(ServerId::new).map(|server| format!(" {server}"));
    format!("members{}", members.collect::<String>())
}

fn parse_place(line: &str) -> Option<Place> {
    let (at, events) = line.strip_prefix("place @")?.split_once(' ')?;
    let events = events.strip_prefix('#')?;
    Some(Place { at: Micros(at.parse().ok()?), events: events.parse().ok()? })
}

/// An error from parsing a [`Header`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum HeaderError {
    /// The setup line is invalid.
    Setup {
        /// The parse error.
        error: LineError,
    },
    /// A line is missing or does not have the expected form.
    Line {
        /// Line number, starting at 1.
        line: usize,
        /// Content of the line, or `None` if the text ends before it.
        found: Option<String>,
        /// The expected kind of line.
        expected: HeaderLine,
    },
}

/// The kind of line that the parser of a stored run's header expected, reported in [`HeaderError::Line`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum HeaderLine {
    /// Exactly this text.
    Exactly(String),
    /// The setup: `raftglass engine=1 …`.
    Setup,
    /// The number of times each server was started: `incarnations 1 1 …`.
    Incarnations {
        /// Expected number of servers.
        servers: u8,
    },
    /// The number of actions: `actions 12`.
    Actions,
    /// The position of the run, as virtual microseconds and event count: `place @1234567 #890`.
    Place,
    /// `redo after 64`, in a header written during a branch switch: the number of stored actions that the new
    /// branch keeps.
    Redo,
    /// An action in a header written during a branch switch, after its virtual time in microseconds and the
    /// event count: `@1200000 #870 crash S1`.
    Action,
}

/// A line reader that tracks the line number for error reports.
struct LineReader<'a> {
    lines: std::str::Lines<'a>,
    number: usize,
}

impl<'a> LineReader<'a> {
    fn next_line(&mut self, expected: &HeaderLine) -> Result<&'a str, HeaderError> {
        self.number += 1;
        self.lines.next().ok_or_else(|| self.error(None, expected))
    }

    fn read<T>(&mut self, expected: &HeaderLine, read: impl Fn(&str) -> Option<T>) -> Result<T, HeaderError> {
        let line = self.next_line(expected)?;
        read(line).ok_or_else(|| self.error(Some(line), expected))
    }

    fn error(&self, found: Option<&str>, expected: &HeaderLine) -> HeaderError {
        let found = found.map(str::to_owned);
        HeaderError::Line { line: self.number, found, expected: expected.clone() }
    }
}
