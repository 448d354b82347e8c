//! The state of the command palette: its input line, autocompletion, history, and what each key does.
//!
//! A script line is completed word by word and run when it is whole; a client's command is sent. The page's commands,
//! lessons and answers are found by a fuzzy search, and opened at once.

mod search;

use raftglass_node::kv;
use raftglass_script::script::{CompletionContext, Line, Offer, OfferKind, Script, ScriptError, complete};
use raftglass_text::faq::Question;
use raftglass_text::hints::lesson;
use raftglass_text::lessons::Lesson;
use raftglass_text::palette::command_explained;
use raftglass_text::palette_synonyms;
use search::{Index, MIN_PREFIX, QUESTION_WORDS, matches_all_words};
use std::rc::Rc;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Row {
    /// A completion, which goes into the line.
    Offer(Offer),
    /// A command of the page, by its index in the names given to [`Palette::new`].
    Page(usize),
}

/// The searchable texts of a command, lesson or answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CommandName {
    pub name: String,
    /// A description, or the answer to a question; may be empty.
    pub about: String,
    /// Searched, but not shown.
    pub synonyms: &'static str,
}

impl CommandName {
    /// With no description and no synonyms.
    #[must_use]
    pub fn new(name: String) -> CommandName {
        CommandName { name, about: String::new(), synonyms: "" }
    }
}

impl From<&Lesson> for CommandName {
    fn from(known: &Lesson) -> CommandName {
        CommandName { name: lesson(&known.title), about: known.about.to_string(), synonyms: "" }
    }
}

impl From<&Question> for CommandName {
    fn from(question: &Question) -> CommandName {
        CommandName {
            name: question.asked.to_string(),
            about: question.answer.to_string(),
            synonyms: question.also.say(),
        }
    }
}

/// What the view has to do after a key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum KeyResult {
    /// Only render again.
    Nothing,
    /// Write the changed line into the `input`.
    Changed,
    Run(String),
    /// Run the page's command with this index.
    Page(usize),
}

#[derive(Clone, PartialEq, Debug)]
pub struct Palette {
    line: String,
    /// In bytes.
    cursor: usize,
    rows: Vec<Row>,
    active: Option<usize>,
    error: Option<ScriptError>,
    /// Whether nothing matches, and the rows are only related to what was typed.
    related: bool,
    whole: bool,
    index: Rc<Index>,
    history: Vec<String>,
    /// The line's index in the history, if it was recalled from there.
    recalled: Option<usize>,
}

const HISTORY_LIMIT: usize = 50;

impl Palette {
    #[must_use]
    pub fn new(names: &[CommandName], history: Vec<String>, around: &CompletionContext) -> Palette {
        let mut palette = Palette {
            line: String::new(),
            cursor: 0,
            rows: Vec::new(),
            active: None,
            error: None,
            related: false,
            whole: false,
            index: Rc::new(Index::new(names)),
            history,
            recalled: None,
        };
        palette.refresh(around);
        palette
    }

    /// The line, and the cursor's byte offset in it.
    #[must_use]
    pub fn line(&self) -> (&str, usize) {
        (&self.line, self.cursor)
    }

    #[must_use]
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// The row that Enter chooses; `None` where it runs the line.
    #[must_use]
    pub fn active(&self) -> Option<usize> {
        self.active
    }

    /// Whether the line can be run as it is.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.whole
    }

    /// What is wrong with a line that nothing can be added to.
    #[must_use]
    pub fn error(&self) -> Option<&ScriptError> {
        self.error.as_ref().filter(|_| self.rows.is_empty())
    }

    /// Whether the line begins with no verb of the script language, so that it is a search or a question.
    #[must_use]
    pub fn is_no_line(&self) -> bool {
        // “what” looks like a typo of `wait`.
        let first = self.line.split_whitespace().next().unwrap_or_default().to_lowercase();
        let asks = QUESTION_WORDS.contains(&first.as_str());
        self.error
            .as_ref()
            .is_some_and(|error| error.error.column == 1 && (asks || error.error.nearest().is_none()))
    }

    /// The lines that were run, oldest first.
    #[must_use]
    pub fn history(&self) -> &[String] {
        &self.history
    }

    /// Whether the line can be run, or has matches.
    #[must_use]
    pub fn has_found(&self) -> bool {
        self.whole || !self.rows.is_empty() && !self.related
    }

    pub fn typed(&mut self, line: String, cursor: usize, around: &CompletionContext) {
        self.recalled = None;
        self.set_line(line, cursor, around);
    }

    /// Parses the line and lists its rows again, for a world that may have changed. Keeps the active row.
    pub fn refresh(&mut self, around: &CompletionContext) {
        let chosen = self.active.and_then(|active| self.rows.get(active)).cloned();
        self.whole = false;
        self.error = None;
        match Script::parse(&self.line) {
            Ok(script) => self.whole = !matches!(script.lines[..], [] | [Line::Empty]),
            Err(_) if self.line.parse::<kv::Proposal>().is_ok() => self.whole = true,
            Err(errors) => self.error = errors.into_iter().next(),
        }
        self.update_rows(around);
        let kept = chosen.and_then(|chosen| self.rows.iter().position(|row| *row == chosen));
        self.active = kept.or(self.default_row());
    }

    fn set_line(&mut self, line: String, cursor: usize, around: &CompletionContext) {
        (self.line, self.cursor, self.active) = (line, cursor, None);
        self.refresh(around);
    }

    fn update_rows(&mut self, around: &CompletionContext) {
        let query = self.line.trim();
        let found = self.index.find(query);
        let offers = complete(&self.line, self.cursor, around);
        let by_meaning = if offers.is_empty() { self.verbs_by_meaning(query, around) } else { Vec::new() };
        // A few letters may still become a line.
        let long_enough = query.is_empty() || query.chars().count() >= MIN_PREFIX;
        let (first, later) =
            if long_enough { (found.begins, Vec::new()) } else { (Vec::new(), found.begins) };
        let pages = |numbers: Vec<usize>| numbers.into_iter().map(Row::Page);
        let offered = offers.into_iter().map(Row::Offer);
        let rows = pages(first).chain(offered).chain(pages(later)).chain(pages(found.fits));
        self.rows = rows.chain(by_meaning.into_iter().map(Row::Offer)).collect();
        // “log replication” is a question, although “log” looks like a typo of `slow`.
        self.related =
            self.rows.is_empty() && self.error.as_ref().is_some_and(|error| error.error.column == 1);
        if self.related {
            self.rows = pages(found.related).collect();
        }
    }

    /// Script verbs found by their descriptions and synonyms: “kill” and “kill S1” find `crash`.
    fn verbs_by_meaning(&self, query: &str, around: &CompletionContext) -> Vec<Offer> {
        let (query, end) = match query.split_once(' ') {
            Some((first, server)) if is_server(server) => (first, first.len()),
            _ => (query, self.line.len()),
        };
        let matches = |offer: &Offer| {
            let OfferKind::Command(word) = offer.sort else { return false };
            matches_all_words(query, [word, palette_synonyms::for_line(word), command_explained(word)])
        };
        let all = complete("", 0, around).into_iter().filter(matches);
        all.map(|offer| Offer { place: 0..end, ..offer }).collect()
    }

    /// One row down, or to a newer line of the history.
    pub fn down(&mut self, around: &CompletionContext) -> KeyResult {
        if let Some(recalled) = self.recalled {
            let younger = (recalled + 1 < self.history.len()).then_some(recalled + 1);
            return self.recall(younger, around);
        }
        let next = self.active.map_or(0, |active| active + 1);
        self.active = if next < self.rows.len() { Some(next) } else { self.default_row() };
        KeyResult::Nothing
    }

    /// One row up, or to an older line: the history begins above an empty line.
    pub fn up(&mut self, around: &CompletionContext) -> KeyResult {
        self.active = match (self.recalled, self.active) {
            (Some(0), _) => return KeyResult::Nothing,
            (Some(recalled), _) => return self.recall(Some(recalled - 1), around),
            (None, None | Some(0)) if self.line.is_empty() && !self.history.is_empty() => {
                return self.recall(Some(self.history.len() - 1), around);
            }
            (None, Some(0)) if self.whole => None,
            (None, None | Some(0)) => self.rows.len().checked_sub(1),
            (None, Some(active)) => Some(active - 1),
        };
        KeyResult::Nothing
    }

    /// The row that is active until the user picks one.
    fn default_row(&self) -> Option<usize> {
        (!self.whole && !self.rows.is_empty()).then_some(0)
    }

    fn recall(&mut self, place: Option<usize>, around: &CompletionContext) -> KeyResult {
        let line = place.and_then(|place| self.history.get(place)).cloned().unwrap_or_default();
        let end = line.len();
        self.set_line(line, end, around);
        self.recalled = place;
        KeyResult::Changed
    }

    /// Takes the active row, or runs the line.
    pub fn enter(&mut self, around: &CompletionContext) -> KeyResult {
        match self.active {
            Some(row) => self.take(row, around),
            None if self.whole => {
                let line = self.line.trim().to_owned();
                self.history.retain(|known| *known != line);
                self.history.push(line.clone());
                let forgotten = self.history.len().saturating_sub(HISTORY_LIMIT);
                self.history.drain(..forgotten);
                KeyResult::Run(line)
            }
            None => KeyResult::Nothing,
        }
    }

    /// Takes the active row, or the first one.
    pub fn tab(&mut self, around: &CompletionContext) -> KeyResult {
        self.take(self.active.unwrap_or(0), around)
    }

    pub fn take(&mut self, row: usize, around: &CompletionContext) -> KeyResult {
        match self.rows.get(row).cloned() {
            None => KeyResult::Nothing,
            Some(Row::Page(number)) => KeyResult::Page(number),
            Some(Row::Offer(offer)) => {
                let space = offer.space();
                let Offer { place, text, .. } = offer;
                let before = self.line.get(..place.start).unwrap_or_default();
                let after = self.line.get(place.end..).unwrap_or_default().trim_start();
                let cursor = before.len() + text.len() + space.len();
                self.recalled = None;
                self.set_line(format!("{before}{text}{space}{after}"), cursor, around);
                KeyResult::Changed
            }
        }
    }
}

fn is_server(word: &str) -> bool {
    word.strip_prefix(['S', 's']).is_some_and(|number| number.parse::<u8>().is_ok())
}

/// Converts an offset in UTF-16 units, as browsers count, to one in bytes.
#[must_use]
pub fn byte_at(text: &str, units: usize) -> usize {
    let mut left = units;
    let before = text.chars().take_while(|character| {
        let fits = left >= character.len_utf16();
        left = left.saturating_sub(character.len_utf16());
        fits
    });
    before.map(char::len_utf8).sum()
}

#[cfg(test)]
mod tests;
