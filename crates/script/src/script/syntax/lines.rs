//! The `Script` and `Line` types, with their parsing and printing.

use super::action::read_place;
use super::button::Button;
use super::condition::Condition;
use super::keyword::{Keyword, LineWord, Verb};
use super::line_error::{Expected, LineError};
use super::quote::quoted;
use super::reader::{Reader, Word, is_fence};
use super::record_format::ScriptError;
use super::setup::{parse_settings, print_settings};
use super::step::Step;
use super::subject::{Detail, Subject};
use crate::script::corrections::lenient;
use crate::script::corrections::pasted::strip_paste_artifacts;
use crate::script::corrections::remedies::error_with_remedy;
use crate::script::corrections::suggestions::inner_quote_error;
use crate::script::tasks::figure::{Concept, FigureRule};
use raftglass_sim::{Place, Record, Setup};
use std::fmt;

/// A parsed script: an optional setup, followed by actions, waits and expectations. Comments and empty lines
/// are preserved, so printing gives the source in canonical form.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Script {
    /// The lines, in source order.
    pub lines: Vec<Line>,
}

/// A line of a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Line {
    /// An empty line.
    Empty,
    /// `// …`: a comment, which has no effect on the run.
    Comment(String),
    /// `raftglass servers=5 noop=off`: the cluster's setup. Allowed at most once, before all steps.
    Setup(Header),
    /// `> The leader crashes.`: a note that is shown to the user when the run reaches this line.
    Prose(String),
    /// `? Who can win?`: a question, whose answers follow.
    Question(String),
    /// `+ S3` or `- S1`: an answer to the preceding question, marked as correct or wrong by the author.
    Answer {
        /// Whether the answer is correct.
        right: bool,
        /// The text of the answer.
        text: String,
    },
    /// `answer "It votes for S3" when S2 vote S3`: an answer to the preceding question. The answer is correct
    /// if its condition holds at the next note (`>` narration line) or question, or at the end of the script.
    Guess {
        /// The text of the answer.
        text: String,
        /// The condition under which the answer is correct.
        when: Condition,
    },
    /// `goal "S3 is the leader" when S3 leader`: a goal, which makes the script a
    /// [`Challenge`](crate::script::Challenge). The condition must become true after this line, once all earlier
    /// goals are reached, unless the script has [`Line::AnyOrder`].
    Goal {
        /// Description of the goal.
        text: String,
        /// The condition that reaches the goal.
        when: Condition,
    },
    /// `forbid crash disk`: actions that a challenge does not allow, by their first word.
    Forbid(Vec<&'static str>),
    /// `hint "Who votes for S3?"`: a hint for a challenge.
    Hint(String),
    /// An executable step, optionally at a fixed position in the run.
    Step {
        /// `@412345 #96`: the virtual time in microseconds and the event count at which the step runs. With
        /// `None`, it runs as soon as the previous step has finished.
        place: Option<Place>,
        /// The step to execute.
        step: Step,
    },
    /// `! Crash S1.`: asks the reader to perform the step on the next line. Without a reader, the step runs as
    /// usual.
    Prompt(String),
    /// `because "A server has one vote per term."`: the feedback on the preceding answer if that is wrong.
    Reason(String),
    /// `show entry S1 2 votes`: the parts of the cluster that the following texts discuss, up to the next action
    /// or wait.
    Show(Vec<Subject>),
    /// `button "Crash a follower" crash follower`: a button, which makes the script a playable figure.
    Button(Button),
    /// `hide terms votes`: the concepts that a playable figure leaves out.
    Hide(Vec<Concept>),
    /// `any-order`: each goal of a playable figure counts from the first press, independently of the others.
    AnyOrder,
}

/// The setup line of a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Header {
    /// The complete setup. Omitted settings have the page's defaults, with seed 1 and five servers.
    pub setup: Setup,
    /// Whether the line specifies `engine=`. A script without it runs on any engine version.
    pub for_engine: bool,
}

/// Returns the setup of a script without a setup line.
fn default_setup() -> Setup {
    Setup::new(1, 5)
}

impl Script {
    /// Maximum number of errors to show to the user; the rest are only counted. A text that is not a script
    /// has an error on every line.
    pub const MAX_REPORTED_ERRORS: usize = 100;

    /// Maximum number of events, actions and lines that the time view draws. Its dry run blocks the page.
    #[doc(hidden)]
    pub const MAX_DIAGRAM_STEPS: usize = 5_000;

    /// Parses a script, correcting unambiguous spelling variants such as `Crash s1`. A duration without a unit is in
    /// microseconds, because stored scripts may have one. For new input, use [`parse_typed`](Script::parse_typed).
    ///
    /// # Errors
    /// Returns the first error of each invalid line.
    pub fn parse(text: &str) -> Result<Script, Vec<ScriptError>> {
        Script::parse_with(text, Line::parse)
    }

    /// Parses a script whose author can still correct it, as in an editor, a script file or an API call.
    ///
    /// # Errors
    /// Returns the errors of [`parse`](Script::parse), and one for each line with a nonzero duration without a unit.
    pub fn parse_typed(text: &str) -> Result<Script, Vec<ScriptError>> {
        Script::parse_with(text, |text| {
            let line = Line::parse(text)?;
            lenient::missing_unit(text).map_or(Ok(line), Err)
        })
    }

    fn parse_with(
        text: &str,
        parse_line: fn(&str) -> Result<Line, LineError>,
    ) -> Result<Script, Vec<ScriptError>> {
        let mut lines = Vec::new();
        let mut errors = Vec::new();
        let mut started = false;
        // The error to report if the previous line is a prompt, and no step follows.
        let mut missing_step = None;
        let source = strip_paste_artifacts(text);
        for (number, text) in source.lines().enumerate() {
            // Skip the costly corrections for errors that are only counted.
            let is_shown = errors.len() < Script::MAX_REPORTED_ERRORS;
            let line = if is_shown { parse_line(text) } else { Line::read(&mut Reader::new(text)) };
            errors.extend(
                missing_step.take().filter(|_| line.as_ref().is_ok_and(|line| !line.changes_cluster())),
            );
            if let Ok(Line::Prompt(_)) = line {
                missing_step =
                    Some(ScriptError { line: number + 1, error: misplaced(text, Expected::PromptedStep) });
            }
            match line.and_then(|line| line.check_order(text, started, lines.last()).map(|()| line)) {
                Ok(line) => {
                    started |= matches!(line, Line::Setup(_) | Line::Step { .. });
                    lines.push(line);
                }
                Err(error) => {
                    lines.push(Line::Empty);
                    errors.push(ScriptError { line: number + 1, error });
                }
            }
        }
        errors.extend(missing_step);
        // An invalid `button` line would make the lines that depend on it invalid too.
        if errors.is_empty() {
            let texts: Vec<&str> = source.lines().collect();
            for (index, rule) in FigureRule::violations(&lines) {
                errors.push(ScriptError {
                    line: index + 1,
                    error: misplaced(texts[index], Expected::Figure(rule)),
                });
            }
        }
        if errors.is_empty() { Ok(Script { lines }) } else { Err(errors) }
    }

    /// Returns the title: the first non-empty line if it is a comment, without a trailing period.
    #[must_use]
    pub fn title(&self) -> Option<&str> {
        match self.lines.iter().find(|line| **line != Line::Empty)? {
            Line::Comment(text) => {
                Some(text.trim().trim_end_matches(['.', '。'])).filter(|text| !text.is_empty())
            }
            _ => None,
        }
    }

    /// Creates a script that replays `record`: its setup, then each action at its original position.
    #[must_use]
    pub fn of(record: &Record) -> Script {
        let header = Header { setup: record.setup().clone(), for_engine: true };
        let steps = record
            .actions()
            .iter()
            .map(|placed| Line::Step { place: Some(placed.place()), step: Step::Act(placed.action.clone()) });
        Script { lines: [Line::Setup(header)].into_iter().chain(steps).collect() }
    }

    /// Returns the script's setup, or the default setup if it has no setup line.
    #[must_use]
    pub fn setup(&self) -> Setup {
        let named = self.lines.iter().find_map(|line| match line {
            Line::Setup(header) => Some(header.setup.clone()),
            _ => None,
        });
        named.unwrap_or_else(default_setup)
    }
}

impl Line {
    #[doc(hidden)]
    pub fn parse(line: &str) -> Result<Line, LineError> {
        let is_valid = |repaired: &str| lenient::parse(repaired, Line::read).is_ok();
        lenient::parse(line, Line::read).map_err(|error| {
            inner_quote_error(line).or_else(|| error_with_remedy(line, &error, &is_valid)).unwrap_or(error)
        })
    }

    /// Parses a whole line strictly, without corrections.
    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Line, LineError> {
        let word = reader.peek();
        let parsed = match word.text {
            "" => return Ok(Line::Empty),
            // Ignore a Markdown fence that was copied with the script.
            fence if is_fence(fence) => {
                reader.take_rest();
                return Ok(Line::Empty);
            }
            comment if comment.starts_with("//") => {
                reader.prefix("//");
                return Ok(Line::Comment(read_free_text(reader)?));
            }
            ">" | "?" | "!" | "+" | "-" => return Line::read_narration(reader),
            place if place.starts_with('@') => {
                Line::Step { place: Some(read_place(reader)?), step: Step::read(reader)? }
            }
            text => match Keyword::of(text) {
                Some(Keyword::Setup(_)) => {
                    reader.word();
                    Line::Setup(Header::read(reader)?)
                }
                Some(Keyword::Line(keyword)) => Line::read_keyword_line(keyword, reader)?,
                Some(Keyword::Step(_) | Keyword::Action(_)) => {
                    Line::Step { place: None, step: Step::read(reader)? }
                }
                None => return Err(reader.error(word, Expected::OneOf(Keyword::WORDS))),
            },
        };
        reader.end()?;
        Ok(parsed)
    }

    fn read_keyword_line(keyword: LineWord, reader: &mut Reader<'_>) -> Result<Line, LineError> {
        reader.word();
        Ok(match keyword {
            LineWord::Answer => {
                let (text, when) = read_text_and_condition(reader)?;
                Line::Guess { text, when }
            }
            LineWord::Because => Line::Reason(reader.text()?),
            LineWord::Show => Line::Show(Subject::read_all(reader)?),
            LineWord::Goal => {
                let (text, first) = read_text_and_condition(reader)?;
                Line::Goal { text, when: first.read_sequence(reader)? }
            }
            LineWord::Hint => Line::Hint(reader.text()?),
            LineWord::Forbid => Line::Forbid(read_action_words(reader)?),
            LineWord::Button => Line::Button(Button::read(reader)?),
            LineWord::Press => Line::Step { place: None, step: Step::Press(reader.text()?) },
            LineWord::Hide => Line::Hide(Concept::read_all(reader)?),
            LineWord::AnyOrder => Line::AnyOrder,
        })
    }

    /// Returns whether the line is text for the reader: a note, a prompt, or part of a question.
    pub(crate) fn is_narration(&self) -> bool {
        matches!(self, Line::Prose(_) | Line::Prompt(_)) || self.is_quiz()
    }

    /// Returns whether the line is a question, an answer or its reason.
    pub(crate) fn is_quiz(&self) -> bool {
        matches!(self, Line::Question(_) | Line::Reason(_)) || self.is_answer()
    }

    #[doc(hidden)]
    #[must_use]
    pub fn is_answer(&self) -> bool {
        matches!(self, Line::Answer { .. } | Line::Guess { .. })
    }

    /// Returns whether a player pauses at the line: a note, a question or a prompt.
    #[doc(hidden)]
    #[must_use]
    pub fn is_text(&self) -> bool {
        matches!(self, Line::Prose(_) | Line::Question(_) | Line::Prompt(_))
    }

    /// Returns whether the reader takes control at the first such line: a goal or a button.
    #[doc(hidden)]
    #[must_use]
    pub fn starts_attempt(&self) -> bool {
        matches!(self, Line::Goal { .. } | Line::Button(_))
    }

    /// Returns whether the line asks for the time view.
    #[doc(hidden)]
    #[must_use]
    pub fn shows_diagram(&self) -> bool {
        matches!(self, Line::Show(items) if items.contains(&Subject::Detail(Detail::Diagram)))
    }

    /// Returns whether the line is an action or a wait.
    #[doc(hidden)]
    #[must_use]
    pub fn changes_cluster(&self) -> bool {
        matches!(self, Line::Step { step, .. } if !matches!(step, Step::Expect(_) | Step::Mark(_)))
    }

    fn read_narration(reader: &mut Reader<'_>) -> Result<Line, LineError> {
        let marker = reader.word();
        let text = read_free_text(reader)?;
        Ok(match marker.text {
            ">" => Line::Prose(text),
            "?" => Line::Question(text),
            "!" => Line::Prompt(text),
            marker => Line::Answer { right: marker == "+", text },
        })
    }

    /// Checks that the line may follow `previous`. `started` is whether a setup or a step has already
    /// occurred.
    fn check_order(&self, text: &str, started: bool, previous: Option<&Line>) -> Result<(), LineError> {
        let wrong = |expected| Err(misplaced(text, expected));
        match self {
            Line::Setup(_) if started => wrong(Expected::SetupFirst),
            Line::Answer { .. } | Line::Guess { .. } if !previous.is_some_and(Line::is_quiz) => {
                wrong(Expected::Question)
            }
            Line::Reason(_) if !previous.is_some_and(Line::is_answer) => wrong(Expected::Answer),
            _ => Ok(()),
        }
    }
}

/// Returns the error for a valid line that does not fit between its neighbours.
fn misplaced(line: &str, expected: Expected) -> LineError {
    let mut reader = Reader::new(line);
    if expected == Expected::Figure(FigureRule::KnownButton) {
        reader.word();
        let at = reader.peek().at;
        let name = reader.text().unwrap_or_default();
        return reader.error(Word { text: &name, at }, expected);
    }
    reader.error(reader.peek(), expected)
}

/// Parses `TEXT when CONDITION`, as in `"It votes for S3" when S2 vote S3`.
fn read_text_and_condition(reader: &mut Reader<'_>) -> Result<(String, Condition), LineError> {
    let text = reader.text()?;
    reader.expect("when")?;
    Ok((text, Condition::read(reader)?))
}

/// Parses one or more action verbs.
fn read_action_words(reader: &mut Reader<'_>) -> Result<Vec<&'static str>, LineError> {
    let mut words = Vec::new();
    loop {
        reader.note_expected(Expected::OneOf(Verb::WORDS));
        let word = reader.word();
        let known = Verb::WORDS.iter().find(|known| **known == word.text);
        words.push(*known.ok_or_else(|| reader.error(word, Expected::OneOf(Verb::WORDS)))?);
        if reader.at_end() {
            return Ok(words);
        }
    }
}

/// Reads the rest of the line as free text, rejecting control characters other than tabs.
fn read_free_text(reader: &mut Reader<'_>) -> Result<String, LineError> {
    let text = reader.take_rest();
    match text.find(|c: char| c.is_control() && c != '\t') {
        Some(at) => Err(reader.error_in(text, at, Expected::PlainText)),
        None => Ok(text.to_owned()),
    }
}

impl Header {
    fn read(reader: &mut Reader<'_>) -> Result<Header, LineError> {
        let mut setup = default_setup();
        let named = parse_settings(reader, &mut setup)?;
        Ok(Header { setup, for_engine: named.contains(&"engine") })
    }
}

impl fmt::Display for Script {
    /// Prints the canonical form, with a newline after each line.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.lines.iter().try_for_each(|line| writeln!(f, "{line}"))
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Line::Empty => Ok(()),
            Line::Comment(text) => write_prefixed(f, "//", text),
            Line::Setup(Header { setup, for_engine }) => {
                f.write_str(&print_settings(setup, &default_setup(), *for_engine))
            }
            Line::Prose(text) => write_prefixed(f, ">", text),
            Line::Question(text) => write_prefixed(f, "?", text),
            Line::Answer { right: true, text } => write_prefixed(f, "+", text),
            Line::Answer { right: false, text } => write_prefixed(f, "-", text),
            Line::Guess { text, when } => write!(f, "{} {} when {when}", LineWord::Answer, quoted(text)),
            Line::Goal { text, when } => write!(f, "{} {} when {when}", LineWord::Goal, quoted(text)),
            Line::Forbid(words) => write!(f, "{} {}", LineWord::Forbid, words.join(" ")),
            Line::Hint(text) => write!(f, "{} {}", LineWord::Hint, quoted(text)),
            Line::Step { place: None, step } => write!(f, "{step}"),
            Line::Step { place: Some(place), step } => write!(f, "{place} {step}"),
            Line::Prompt(text) => write_prefixed(f, "!", text),
            Line::Reason(text) => write!(f, "{} {}", LineWord::Because, quoted(text)),
            Line::Button(button) => button.fmt(f),
            Line::AnyOrder => LineWord::AnyOrder.fmt(f),
            Line::Hide(concepts) => {
                LineWord::Hide.fmt(f)?;
                concepts.iter().try_for_each(|concept| write!(f, " {}", concept.name()))
            }
            Line::Show(subjects) => {
                LineWord::Show.fmt(f)?;
                subjects.iter().try_for_each(|subject| write!(f, " {subject}"))
            }
        }
    }
}

fn write_prefixed(f: &mut fmt::Formatter<'_>, marker: &str, text: &str) -> fmt::Result {
    if text.is_empty() { f.write_str(marker) } else { write!(f, "{marker} {text}") }
}
