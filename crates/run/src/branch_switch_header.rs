//! The header written during a branch switch, from which an interrupted switch can be completed.
//!
//! It is a [`Header`] with its own format number, followed by the end of the new record:
//!
//! ```text
//! raftglass run 2
//! …
//! place @1234567 #890
//! redo after 64
//! @1200000 #870 crash S1
//! ```
//!
//! Writing it is the commit point of the switch. Until an ordinary header replaces it, the record consists of
//! the first actions in the stored blocks (64 here) followed by those in the header. The disks are then
//! derived by replaying that record, regardless of the stored cells.

use super::header::{self, Header, HeaderError, HeaderLine, REDO_FORMAT};
use raftglass_script::script;
use raftglass_sim::{Placed, World};

const AFTER_PREFIX: &str = "redo after ";

/// The extra contents of a run's header during a branch switch: the end of the new action list, from which an
/// interrupted switch can be completed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct RedoHeader {
    /// Number of leading stored actions that the new branch keeps.
    pub(super) after: usize,
    /// The new branch's actions after the first `after`.
    pub(super) actions: Vec<Placed>,
}

impl RedoHeader {
    /// Formats the header for a switch to `world`, whose first `after` actions are already in the stored
    /// blocks.
    pub(super) fn print(world: &World, after: usize) -> String {
        let header = Header::of(world).to_string();
        let fields = header.strip_prefix(header::FORMAT).unwrap_or(&header);
        let mut text = format!("{REDO_FORMAT}{fields}\n{AFTER_PREFIX}{after}");
        for placed in world.record().actions().iter_from(after) {
            text.push('\n');
            text.push_str(&script::print_line(placed));
        }
        text
    }

    /// Converts the ordinary `header` of a stored run, so that its disks are derived from its record. Any other
    /// text is returned unchanged.
    pub(super) fn for_stored_record(header: &str) -> String {
        match (header.strip_prefix(header::FORMAT), Header::parse(header)) {
            (Some(rest), Ok(parsed)) => format!("{REDO_FORMAT}{rest}\n{AFTER_PREFIX}{}", parsed.actions),
            _ => header.to_owned(),
        }
    }

    /// Parses the extra lines of a header written during a branch switch. Returns `None` for an ordinary
    /// header.
    ///
    /// # Errors
    /// Returns an error for the first invalid line.
    pub(super) fn parse(text: &str) -> Result<Option<RedoHeader>, HeaderError> {
        if text.lines().next() != Some(REDO_FORMAT) {
            return Ok(None);
        }
        let mut lines = text.lines().enumerate().skip(Header::LINES);
        let (_, line) = lines.next().unwrap_or((Header::LINES, ""));
        let after = line.strip_prefix(AFTER_PREFIX).and_then(|number| number.parse().ok());
        let after = after.ok_or_else(|| error(Header::LINES, line, HeaderLine::Redo))?;
        let actions = lines.map(|(number, line)| {
            script::parse_stored_line(line).map_err(|_| error(number, line, HeaderLine::Action))
        });
        Ok(Some(RedoHeader { after, actions: actions.collect::<Result<_, _>>()? }))
    }
}

fn error(number: usize, found: &str, expected: HeaderLine) -> HeaderError {
    HeaderError::Line { line: number + 1, found: Some(found.to_owned()), expected }
}
