//! Parses files and the text of links into shared runs or scripts.

use super::action_lines::{self, TextFormat};
use super::builtin_scripts::Shipped;
use super::directives::{DIRECTIVE_PREFIX, Directive, INACTIVE_BRANCH_PREFIX};
use super::error::ShareError;
use super::limits::{MAX_BRANCHES, MAX_FILE_BYTES};
use super::link::from_text;
use super::serialize::VERSION;
use super::shared_run::{SharedBranch, SharedRun};
use super::view_settings::View;
use raftglass_input::{self as typed, NotText, is_space};
use raftglass_script::script::{self, Line, Script, ScriptError};
use raftglass_sim::{Actions, Digest, ENGINE, Place, Record, Setup};

/// Number of leading bytes examined to decide whether a file is unrelated to Raftglass.
const SNIFF_BYTES: usize = 1 << 14;
/// The parsed contents of a file: a saved run or a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FromFile {
    /// A saved run.
    Run(Box<SharedRun>),
    /// A hand-written script.
    Script(Script),
}

impl FromFile {
    fn saved(run: SharedRun) -> FromFile {
        FromFile::Run(Box::new(run))
    }
}

/// Parses a file that contains a saved run, a link to a run, a plain record (setup and actions only) or a
/// script.
///
/// # Errors
/// Returns [`ShareError`] if the file is too large, is not text, or has no valid run or script. In a script, each
/// nonzero duration needs a unit, and the title must be readable.
pub fn from_file(bytes: &[u8]) -> Result<FromFile, ShareError> {
    let contents = parse_file(bytes, Script::parse_typed)?;
    if let FromFile::Script(script) = &contents {
        check_title(script, bytes)?;
    }
    Ok(contents)
}

/// Parses a script that a page names or contains, by the rules of [`from_file`]. A record or a saved run is a script too.
///
/// # Errors
/// Returns [`ShareError`] if the file is too large, is not text, or has invalid lines.
pub fn script_from_file(bytes: &[u8]) -> Result<Script, ShareError> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(ShareError::TooLarge);
    }
    let text = typed::decode(bytes)?;
    let script = match Script::parse_typed(&text) {
        Ok(script) => script,
        // A record has its durations in microseconds, without a unit.
        Err(errors) => Script::parse(&text).ok().filter(is_record).ok_or(ShareError::Script(errors))?,
    };
    check_title(&script, bytes)?;
    Ok(script)
}

/// Returns whether a script has only actions at recorded positions.
fn is_record(script: &Script) -> bool {
    let is_recorded = |line: &Line| matches!(line, Line::Step { place: Some(_), .. });
    let is_other_part = |line: &Line| matches!(line, Line::Empty | Line::Comment(_) | Line::Setup(_));
    script.lines.iter().any(is_recorded)
        && script.lines.iter().all(|line| is_recorded(line) || is_other_part(line))
}

/// Fails if the title has undecodable bytes. Other comments may have them, since readers never see those.
fn check_title(script: &Script, bytes: &[u8]) -> Result<(), NotText> {
    let is_garbled = script.title().is_some_and(|title| title.contains(char::REPLACEMENT_CHARACTER));
    // Valid UTF-8 may contain the replacement character itself.
    if is_garbled && str::from_utf8(bytes).is_err() {
        let empty_lines = script.lines.iter().take_while(|line| **line == Line::Empty).count();
        return Err(NotText::Legacy { line: empty_lines + 1 });
    }
    Ok(())
}

/// Parses a file like [`from_file`], but reads a duration without a unit as microseconds. Students may have answered
/// such a script, and their result codes remain valid.
///
/// # Errors
/// Returns [`ShareError`] if the file is too large, is not text, or has no valid run or script.
pub fn from_graded_file(bytes: &[u8]) -> Result<FromFile, ShareError> {
    parse_file(bytes, Script::parse)
}

fn parse_file(
    bytes: &[u8],
    parse_script: fn(&str) -> Result<Script, Vec<ScriptError>>,
) -> Result<FromFile, ShareError> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(ShareError::TooLarge);
    }
    let decoded = typed::decode(bytes)?;
    // TextEdit on macOS saves RTF by default.
    if decoded.starts_with("{\\rtf") {
        return Err(ShareError::NotText);
    }
    let normalized = script::strip_paste_artifacts(&decoded);
    let text = normalized.as_ref();
    if text.chars().all(|ch| ch.is_whitespace() || typed::is_space(ch) || typed::is_invisible(ch)) {
        return Err(ShareError::Empty);
    }
    if is_saved_run(text) {
        // Try the text as it was saved, then with the changes of editors and mail programs undone.
        return match parse_run(&decoded, TextFormat::File).or_else(|_| parse_run(text, TextFormat::File)) {
            // The user may have added script lines, such as `wait` or `expect`, to a saved run.
            Err(ShareError::Line(_)) if Script::parse(text).is_ok() => {
                parse_script(text).map(FromFile::Script).map_err(ShareError::Script)
            }
            result => result.map(FromFile::saved),
        };
    }
    match script::parse(text) {
        Ok(record) => check_engine(record.setup()).map(|()| FromFile::saved(SharedRun::of(record))),
        Err(_) => {
            let script = match parse_script(text) {
                Ok(script) => script,
                Err(errors) => {
                    let run = from_text(text).unwrap_or(Err(ShareError::Script(errors)));
                    return run.map(FromFile::saved);
                }
            };
            if script.lines.iter().all(|line| matches!(line, Line::Empty | Line::Comment(_))) {
                return Err(ShareError::OnlyComments);
            }
            check_engine(&script.setup()).map(|()| FromFile::Script(script))
        }
    }
}

/// Parses the text of a link or a saved file.
pub(super) fn parse_run(text: &str, format: TextFormat) -> Result<SharedRun, ShareError> {
    let mut parser = Parser::new(format);
    for (number, line) in text.lines().enumerate() {
        parser.parse_line(number + 1, line)?;
    }
    parser.finish()
}

/// Returns whether a text file is unrelated to Raftglass: it has no run or link, and at most a tenth of its
/// leading lines are valid or nearly valid script lines.
#[must_use]
pub fn is_foreign(bytes: &[u8]) -> bool {
    matches!(sniff(bytes), Beginning::Lines { known, total } if total > 0 && known * 10 <= total)
}

/// Returns whether a file begins with a run or a link, or mostly with valid or nearly valid script lines.
#[doc(hidden)]
#[must_use]
pub fn resembles_script(bytes: &[u8]) -> bool {
    match sniff(bytes) {
        Beginning::NotText => false,
        Beginning::Run => true,
        Beginning::Lines { known, total } => known * 2 > total,
    }
}

/// The contents of the first [`SNIFF_BYTES`] of a file.
enum Beginning {
    NotText,
    /// A saved run or a link.
    Run,
    /// `total` lines other than comments and narration, of which `known` are valid or nearly valid in a script.
    Lines {
        known: usize,
        total: usize,
    },
}

fn sniff(bytes: &[u8]) -> Beginning {
    let beginning = bytes.get(..SNIFF_BYTES).unwrap_or(bytes);
    let whole_lines =
        beginning.iter().rposition(|byte| *byte == b'\n').filter(|_| beginning.len() < bytes.len());
    let Ok(decoded) =
        typed::decode(beginning.get(..whole_lines.unwrap_or(beginning.len())).unwrap_or_default())
    else {
        return Beginning::NotText;
    };
    let normalized = script::strip_paste_artifacts(&decoded);
    let text = normalized.as_ref();
    if is_saved_run(text) || from_text(text).is_some() {
        return Beginning::Run;
    }
    let (mut total, mut known) = (0, 0);
    for line in text.lines() {
        match Line::parse(line) {
            // Such lines also occur in many other kinds of text.
            Ok(
                Line::Empty
                | Line::Comment(_)
                | Line::Prose(_)
                | Line::Prompt(_)
                | Line::Question(_)
                | Line::Answer { .. },
            ) => {
                continue;
            }
            Ok(_) => known += 1,
            Err(error) => {
                let has_valid_word =
                    line.chars().take(error.column.saturating_sub(1)).any(char::is_alphabetic);
                known += usize::from(has_valid_word || error.nearest().is_some());
            }
        }
        total += 1;
    }
    Beginning::Lines { known, total }
}

/// Returns whether `text` has the `//: run` metadata line that marks a saved run.
fn is_saved_run(text: &str) -> bool {
    text.lines().any(|line| matches!(parse_directive(line), Some(Some(Directive::Run { .. }))))
}

/// Parses a directive (a `//:` metadata line). Returns `None` for other lines and `Some(None)` for a
/// malformed directive.
fn parse_directive(line: &str) -> Option<Option<Directive>> {
    let text = line.trim_start_matches(is_space).strip_prefix(DIRECTIVE_PREFIX)?;
    Some(Directive::parse(text).or_else(|| Directive::parse(text.trim_end_matches(is_space))))
}

fn check_engine(setup: &Setup) -> Result<(), ShareError> {
    let engine = setup.engine;
    if engine > ENGINE { Err(ShareError::NewerEngine { engine }) } else { Ok(()) }
}

/// Returns the setup and actions of the built-in script with the given name and hash.
fn shipped_record(id: String, hash: u64) -> Result<Record, ShareError> {
    let Some(shipped) = Shipped::find(&id) else { return Err(ShareError::UnknownScript { id }) };
    let same = shipped.hash == hash;
    same.then(|| shipped.record()).flatten().ok_or(ShareError::OtherScript { id })
}

/// The state of the line-by-line parser for a shared run.
struct Parser {
    format: TextFormat,
    setup: Option<Setup>,
    /// Branches parsed so far, the current one last. Never empty.
    branches: Vec<BranchDraft>,
    shown: Option<Place>,
    view: View,
}

#[derive(Default)]
struct BranchDraft {
    name: String,
    actions: Actions,
    end: Option<Place>,
    digest: Option<Digest>,
    checks: Vec<u16>,
}

impl Parser {
    fn new(format: TextFormat) -> Parser {
        let branches = vec![BranchDraft::default()];
        Parser { format, setup: None, branches, shown: None, view: View::default() }
    }

    fn parse_line(&mut self, number: usize, line: &str) -> Result<(), ShareError> {
        let line_error = |error| ShareError::Line(ScriptError { line: number, error });
        if let Some(directive) = parse_directive(line) {
            let directive_error = || ShareError::Note { line: number, found: line.to_owned() };
            return self.apply_directive(directive.ok_or_else(directive_error)?, directive_error);
        }
        let line = line.trim_start_matches(is_space);
        let line = line.strip_prefix(INACTIVE_BRANCH_PREFIX).unwrap_or(line);
        if line.is_empty() || line.starts_with("//") || script::is_fence(line) {
            return Ok(());
        }
        if self.setup.is_none() {
            let setup = script::parse_setup(line).map_err(line_error)?;
            check_engine(&setup)?;
            self.setup = Some(setup);
            return Ok(());
        }
        let Some(draft) = self.branches.last_mut() else { return Ok(()) };
        let placed = action_lines::parse(self.format, line, action_lines::last_place(&draft.actions))
            .map_err(line_error)?;
        draft.actions.push(placed);
        Ok(())
    }

    fn apply_directive(
        &mut self,
        directive: Directive,
        directive_error: impl Fn() -> ShareError,
    ) -> Result<(), ShareError> {
        let Some(draft) = self.branches.last_mut() else { return Ok(()) };
        match directive {
            Directive::Run { version } if version > VERSION => return Err(ShareError::Newer { version }),
            Directive::Run { .. } | Directive::Unknown => {}
            Directive::Based { id, hash, engine, after } => {
                if self.setup.is_some() {
                    return Err(directive_error());
                }
                return self.apply_base(id, hash, engine, after);
            }
            Directive::Branch { leaves: None, name } => draft.name = name,
            Directive::Branch { leaves: Some((other, after)), name } => {
                let other = other.checked_sub(1).and_then(|other| self.branches.get(other));
                let other = other.filter(|other| after <= other.actions.len()).ok_or_else(directive_error)?;
                let actions = other.actions.first(after);
                if self.branches.len() == MAX_BRANCHES {
                    return Err(ShareError::TooLarge);
                }
                self.branches.push(BranchDraft { name, actions, ..BranchDraft::default() });
            }
            Directive::Ends { place, digest } => (draft.end, draft.digest) = (Some(place), digest),
            Directive::Checks(checks) => draft.checks = checks,
            Directive::Shows(place) => self.shown = Some(place),
            Directive::View(view) => self.view = view,
        }
        Ok(())
    }

    fn apply_base(&mut self, id: String, hash: u64, engine: u32, after: usize) -> Result<(), ShareError> {
        let record = shipped_record(id, hash)?;
        let setup = Setup { engine, ..record.setup().clone() };
        check_engine(&setup)?;
        self.setup = Some(setup);
        if let Some(draft) = self.branches.last_mut() {
            draft.actions = record.actions().first(after);
        }
        Ok(())
    }

    fn finish(self) -> Result<SharedRun, ShareError> {
        let setup = self.setup.ok_or(ShareError::NoSetup)?;
        let branches = self.branches.into_iter().map(|draft| draft.into_branch(&setup)).collect();
        Ok(SharedRun { setup, branches, shown: self.shown, view: self.view })
    }
}

impl BranchDraft {
    fn into_branch(self, setup: &Setup) -> SharedBranch {
        let BranchDraft { name, actions, end, digest, checks } = self;
        let end = end.unwrap_or_else(|| action_lines::last_place(&actions));
        SharedBranch { name, record: Record::of(setup.clone(), actions), end, digest, checks }
    }
}
