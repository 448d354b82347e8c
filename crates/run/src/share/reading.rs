//! Reading a shared run's text.

use super::error::ShareError;
use super::limits::{LONGEST_FILE, MOST_BRANCHES};
use super::lines::{self, Form};
use super::link::from_text;
use super::notes::{ASIDE, NOTE, Note};
use super::run::{SharedBranch, SharedRun};
use super::shipped::Shipped;
use super::text::VERSION;
use super::view::View;
use raftglass_input::{self as typed, is_space};
use raftglass_script::script::{self, Line, Script, ScriptError};
use raftglass_sim::{Actions, Digest, ENGINE, Place, Record, Setup};

/// So many bytes at the beginning of a file show whether it is a script.
const LOOKED_AT: usize = 1 << 14;
/// What a file holds.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FromFile {
    /// A run that was saved.
    Run(Box<SharedRun>),
    /// A script that somebody wrote.
    Script(Script),
}

impl FromFile {
    fn saved(run: SharedRun) -> FromFile {
        FromFile::Run(Box::new(run))
    }
}

/// Reads a file: a run that was saved, a link to one, a plain record, or a script.
///
/// # Errors
/// [`ShareError`].
pub fn from_file(bytes: &[u8]) -> Result<FromFile, ShareError> {
    if bytes.len() > LONGEST_FILE {
        return Err(ShareError::TooLarge);
    }
    let saved = typed::decode(bytes)?;
    // What the editor of macOS saves by itself: text with its layout.
    if saved.starts_with("{\\rtf") {
        return Err(ShareError::NotText);
    }
    let written = script::strip_paste_artifacts(&saved);
    let text = written.as_ref();
    if text
        .chars()
        .all(|letter| letter.is_whitespace() || typed::is_space(letter) || typed::is_invisible(letter))
    {
        return Err(ShareError::Empty);
    }
    if is_run(text) {
        // As the page has written it, or as it came through other hands.
        return match read(&saved, Form::File).or_else(|_| read(text, Form::File)) {
            // Somebody may have added lines to what was saved, to wait for something or to expect it.
            Err(ShareError::Line(error)) => {
                Script::parse(text).map(FromFile::Script).map_err(|_| ShareError::Line(error))
            }
            read => read.map(FromFile::saved),
        };
    }
    match script::parse(text) {
        Ok(record) => known_engine(record.setup()).map(|()| FromFile::saved(SharedRun::of(record))),
        Err(_) => {
            let script = match Script::parse(text) {
                Ok(script) => script,
                Err(mistakes) => {
                    let run = from_text(text).unwrap_or(Err(ShareError::Script(mistakes)));
                    return run.map(FromFile::saved);
                }
            };
            if script.lines.iter().all(|line| matches!(line, Line::Empty | Line::Comment(_))) {
                return Err(ShareError::OnlyComments);
            }
            known_engine(&script.setup()).map(|()| FromFile::Script(script))
        }
    }
}

/// Reads a run exactly as [`to_file`](super::to_file) has written it. Unlike [`from_file`] it needs neither the reader of
/// scripts nor those that are shipped, which a page fetches only later.
///
/// # Errors
/// [`ShareError`].
pub fn from_saved(text: &str) -> Result<SharedRun, ShareError> {
    read_lines(text, Form::File, |id, _| Err(ShareError::UnknownScript { id }))
}

/// Reads the text of a link, or of a file that was saved.
pub(super) fn read(text: &str, form: Form) -> Result<SharedRun, ShareError> {
    read_lines(text, form, shipped_run)
}

fn read_lines(text: &str, form: Form, base: Base) -> Result<SharedRun, ShareError> {
    let mut reading = Reading::new(form, base);
    for (number, line) in text.lines().enumerate() {
        reading.line(number + 1, line)?;
    }
    reading.end()
}

/// Whether a file that cannot be opened was never meant to be: hardly any of its lines is one of a script, or nearly.
#[must_use]
pub fn is_foreign(bytes: &[u8]) -> bool {
    let beginning = bytes.get(..LOOKED_AT).unwrap_or(bytes);
    let whole_lines =
        beginning.iter().rposition(|byte| *byte == b'\n').filter(|_| beginning.len() < bytes.len());
    let Ok(saved) =
        typed::decode(beginning.get(..whole_lines.unwrap_or(beginning.len())).unwrap_or_default())
    else {
        return false;
    };
    let written = script::strip_paste_artifacts(&saved);
    let text = written.as_ref();
    if is_run(text) || from_text(text).is_some() {
        return false;
    }
    let (mut all, mut known) = (0, 0);
    for line in text.lines() {
        match Line::parse(line) {
            // Many texts have lines like these.
            Ok(Line::Empty | Line::Comment(_) | Line::Prose(_) | Line::Question(_) | Line::Answer { .. }) => {
                continue;
            }
            Ok(_) => known += 1,
            Err(error) => known += usize::from(error.nearest().is_some()),
        }
        all += 1;
    }
    all > 0 && known * 10 <= all
}

/// Whether a text is a run that was saved.
fn is_run(text: &str) -> bool {
    text.lines().any(|line| matches!(note(line), Some(Some(Note::Run { .. }))))
}

/// The note in a line: one that is as it should be or not; `None` for any other line.
fn note(line: &str) -> Option<Option<Note>> {
    let text = line.trim_start_matches(is_space).strip_prefix(NOTE)?;
    Some(Note::parse(text).or_else(|| Note::parse(text.trim_end_matches(is_space))))
}

fn known_engine(setup: &Setup) -> Result<(), ShareError> {
    let engine = setup.engine;
    if engine > ENGINE { Err(ShareError::NewerEngine { engine }) } else { Ok(()) }
}

/// Finds the run with which a text begins, by the name and the hash of its script.
type Base = fn(String, u64) -> Result<Record, ShareError>;

fn shipped_run(id: String, hash: u64) -> Result<Record, ShareError> {
    let Some(shipped) = Shipped::find(&id) else { return Err(ShareError::UnknownScript { id }) };
    let same = shipped.hash == hash;
    same.then(|| shipped.record()).flatten().ok_or(ShareError::OtherScript { id })
}

/// What has been read.
struct Reading {
    form: Form,
    base: Base,
    setup: Option<Setup>,
    /// Never empty; the last is the one that is read.
    branches: Vec<Draft>,
    shown: Option<Place>,
    view: View,
}

#[derive(Default)]
struct Draft {
    name: String,
    actions: Actions,
    end: Option<Place>,
    digest: Option<Digest>,
    checks: Vec<u16>,
}

impl Reading {
    fn new(form: Form, base: Base) -> Reading {
        let branches = vec![Draft::default()];
        Reading { form, base, setup: None, branches, shown: None, view: View::default() }
    }

    fn line(&mut self, number: usize, line: &str) -> Result<(), ShareError> {
        let wrong = |error| ShareError::Line(ScriptError { line: number, error });
        if let Some(note) = note(line) {
            let found = || ShareError::Note { line: number, found: line.to_owned() };
            return self.note(note.ok_or_else(found)?, found);
        }
        let line = line.trim_start_matches(is_space);
        let line = line.strip_prefix(ASIDE).unwrap_or(line);
        if line.is_empty() || line.starts_with("//") || script::is_fence(line) {
            return Ok(());
        }
        if self.setup.is_none() {
            let setup = script::parse_setup(line).map_err(wrong)?;
            known_engine(&setup)?;
            self.setup = Some(setup);
            return Ok(());
        }
        let Some(draft) = self.branches.last_mut() else { return Ok(()) };
        let placed = lines::parse(self.form, line, lines::last(&draft.actions)).map_err(wrong)?;
        draft.actions.push(placed);
        Ok(())
    }

    fn note(&mut self, note: Note, wrong: impl Fn() -> ShareError) -> Result<(), ShareError> {
        let Some(draft) = self.branches.last_mut() else { return Ok(()) };
        match note {
            Note::Run { version } if version > VERSION => return Err(ShareError::Newer { version }),
            Note::Run { .. } | Note::Unknown => {}
            Note::Based { id, hash, engine, after } => {
                if self.setup.is_some() {
                    return Err(wrong());
                }
                return self.begin_with(id, hash, engine, after);
            }
            Note::Branch { leaves: None, name } => draft.name = name,
            Note::Branch { leaves: Some((other, after)), name } => {
                let other = other.checked_sub(1).and_then(|other| self.branches.get(other));
                let other = other.filter(|other| after <= other.actions.len()).ok_or_else(wrong)?;
                let actions = other.actions.first(after);
                if self.branches.len() == MOST_BRANCHES {
                    return Err(ShareError::TooLarge);
                }
                self.branches.push(Draft { name, actions, ..Draft::default() });
            }
            Note::Ends { place, digest } => (draft.end, draft.digest) = (Some(place), digest),
            Note::Checks(checks) => draft.checks = checks,
            Note::Shows(place) => self.shown = Some(place),
            Note::View(view) => self.view = view,
        }
        Ok(())
    }

    fn begin_with(&mut self, id: String, hash: u64, engine: u32, after: usize) -> Result<(), ShareError> {
        let record = (self.base)(id, hash)?;
        let setup = Setup { engine, ..record.setup().clone() };
        known_engine(&setup)?;
        self.setup = Some(setup);
        if let Some(draft) = self.branches.last_mut() {
            draft.actions = record.actions().first(after);
        }
        Ok(())
    }

    fn end(self) -> Result<SharedRun, ShareError> {
        let setup = self.setup.ok_or(ShareError::NoSetup)?;
        let branches = self.branches.into_iter().map(|draft| draft.branch(&setup)).collect();
        Ok(SharedRun { setup, branches, shown: self.shown, view: self.view })
    }
}

impl Draft {
    fn branch(self, setup: &Setup) -> SharedBranch {
        let Draft { name, actions, end, digest, checks } = self;
        let end = end.unwrap_or_else(|| lines::last(&actions));
        SharedBranch { name, record: Record::of(setup.clone(), actions), end, digest, checks }
    }
}
