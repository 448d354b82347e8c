//! A script as lines: what it begins with, its steps, and what it says beside them.

use super::action::ACTION_WORDS;
use super::action::read_place;
use super::condition::Condition;
use super::error::{Expected, LineError};
use super::meant;
use super::nearest::is_like;
use super::pasted::as_written;
use super::quote;
use super::reader::{Reader, is_fence};
use super::record::ScriptError;
use super::setup::{FIRST, parse_settings, print_settings};
use super::step::Step;
use raftglass_sim::{Place, Record, Setup};
use std::fmt;

/// A script: a set-up, and what is done, waited for and expected, in order. It keeps comments and empty lines, so
/// that what is printed is what was written, in one form.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Script {
    /// Its lines, the first first.
    pub lines: Vec<Line>,
}

/// A line of a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Line {
    /// Nothing.
    Empty,
    /// `// why it is so`: for readers of the script.
    Comment(String),
    /// `raftglass servers=5 noop=off`: what the world is made from. Once, before all steps.
    Setup(Header),
    /// `> The leader crashes.`: for readers of the run, shown when it comes here.
    Prose(String),
    /// `? Who can win?`: a question, whose answers follow.
    Question(String),
    /// `+ S3` and `- S1`: a right and a wrong answer to the question before.
    Answer {
        /// Whether it is right.
        right: bool,
        /// What it says.
        text: String,
    },
    /// `answer "It votes for S3" when S2 vote S3`: an answer to the question before. The run says whether it is right: it is
    /// if this is true at the next note or question, or at the end.
    Guess {
        /// What it says.
        text: String,
        /// What is true then if it is right.
        when: Condition,
    },
    /// `goal "S3 is the leader" when S3 leader`: makes the script a [`Challenge`](super::Challenge). After this line, and after
    /// the goals before it are reached, this has to become true.
    Goal {
        /// What it says.
        text: String,
        /// What is true at the moment at which it is reached.
        when: Condition,
    },
    /// `forbid crash disk`: actions that a challenge does not allow, by their first word.
    Forbid(Vec<&'static str>),
    /// `hint "Who votes for S3?"`: helps with a challenge.
    Hint(String),
    /// Something to do, if need be at a place that a record names.
    Step {
        /// `@412345 #96`: when, and after how many events; else as soon as the step before is done.
        place: Option<Place>,
        /// What.
        step: Step,
    },
}

/// What a script's world is made from.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Header {
    /// All of it; what the line does not name is as on the page, with the seed 1 and five servers.
    pub setup: Setup,
    /// Whether the line names the engine. One that does not is for every engine.
    pub for_engine: bool,
}

/// How an answer begins that the run judges.
const GUESS: &str = "answer";

/// The set-up of a script that names none.
fn usual() -> Setup {
    Setup::new(1, 5)
}

impl Script {
    /// So many mistakes are shown of a text, and how many more there are: one that is no script has one in each line.
    pub const MOST_MISTAKES: usize = 100;

    /// The script that a text is.
    ///
    /// # Errors
    /// All lines that are wrong, each with the first mistake in it.
    pub fn parse(text: &str) -> Result<Script, Vec<ScriptError>> {
        let mut lines = Vec::new();
        let mut errors = Vec::new();
        let mut begun = false;
        for (number, text) in as_written(text).lines().enumerate() {
            // What is only counted is not worth the time to find out what was meant.
            let is_shown = errors.len() < Script::MOST_MISTAKES;
            let line = if is_shown { Line::parse(text) } else { Line::read(&mut Reader::new(text)) };
            match line.and_then(|line| line.fits(text, begun, lines.last()).map(|()| line)) {
                Ok(line) => {
                    begun |= matches!(line, Line::Setup(_) | Line::Step { .. });
                    lines.push(line);
                }
                Err(error) => {
                    lines.push(Line::Empty);
                    errors.push(ScriptError { line: number + 1, error });
                }
            }
        }
        if errors.is_empty() { Ok(Script { lines }) } else { Err(errors) }
    }

    /// What it is called: its first line, if that is a comment.
    #[must_use]
    pub fn title(&self) -> Option<&str> {
        match self.lines.iter().find(|line| **line != Line::Empty)? {
            Line::Comment(text) => {
                Some(text.trim().trim_end_matches(['.', '。'])).filter(|text| !text.is_empty())
            }
            _ => None,
        }
    }

    /// The script that does what was done in a run.
    #[must_use]
    pub fn of(record: &Record) -> Script {
        let header = Header { setup: record.setup().clone(), for_engine: true };
        let steps = record
            .actions()
            .iter()
            .map(|placed| Line::Step { place: Some(placed.place()), step: Step::Act(placed.action.clone()) });
        Script { lines: [Line::Setup(header)].into_iter().chain(steps).collect() }
    }

    /// What its world is made from.
    #[must_use]
    pub fn setup(&self) -> Setup {
        let named = self.lines.iter().find_map(|line| match line {
            Line::Setup(header) => Some(header.setup.clone()),
            _ => None,
        });
        named.unwrap_or_else(usual)
    }
}

impl Line {
    #[doc(hidden)]
    pub fn parse(line: &str) -> Result<Line, LineError> {
        meant::read(line, Line::read)
    }

    /// All of a line.
    pub(super) fn read(reader: &mut Reader<'_>) -> Result<Line, LineError> {
        let word = reader.peek();
        let parsed = match word.text {
            "" => return Ok(Line::Empty),
            // A script that was copied with the Markdown around it.
            fence if is_fence(fence) => {
                reader.all();
                return Ok(Line::Empty);
            }
            comment if comment.starts_with("//") => {
                reader.sign("//");
                return Ok(Line::Comment(plain(reader)?));
            }
            ">" | "?" | "+" | "-" => return Line::speech(reader),
            FIRST => Line::Setup(Header::read(reader)?),
            GUESS => {
                reader.word();
                let (text, when) = judged(reader)?;
                Line::Guess { text, when }
            }
            "goal" => {
                reader.word();
                let (text, when) = judged(reader)?;
                Line::Goal { text, when }
            }
            "forbid" => {
                reader.word();
                Line::Forbid(action_words(reader)?)
            }
            "hint" => {
                reader.word();
                Line::Hint(reader.text()?)
            }
            _ => {
                let place = if word.text.starts_with('@') { Some(read_place(reader)?) } else { None };
                let step = Step::read(reader).map_err(|error| {
                    if let Some(meant) =
                        [&[FIRST], &[GUESS]].into_iter().find(|meant| is_like(word.text, meant[0]))
                    {
                        reader.error(word, Expected::OneOf(meant))
                    } else {
                        error
                    }
                })?;
                Line::Step { place, step }
            }
        };
        reader.end()?;
        Ok(parsed)
    }

    /// Whether it only says something to readers of the run.
    pub(super) fn is_said(&self) -> bool {
        matches!(self, Line::Prose(_)) || self.asks()
    }

    /// Whether it is a question or one of its answers.
    pub(super) fn asks(&self) -> bool {
        matches!(self, Line::Question(_) | Line::Answer { .. } | Line::Guess { .. })
    }

    fn speech(reader: &mut Reader<'_>) -> Result<Line, LineError> {
        let sign = reader.word();
        let text = plain(reader)?;
        Ok(match sign.text {
            ">" => Line::Prose(text),
            "?" => Line::Question(text),
            sign => Line::Answer { right: sign == "+", text },
        })
    }

    /// Whether it may stand after a line, and where the set-up or a step has been before.
    fn fits(&self, text: &str, begun: bool, before: Option<&Line>) -> Result<(), LineError> {
        let reader = Reader::new(text);
        let wrong = |expected| Err(reader.error(reader.peek(), expected));
        match self {
            Line::Setup(_) if begun => wrong(Expected::SetupFirst),
            Line::Answer { .. } | Line::Guess { .. } if !before.is_some_and(Line::asks) => {
                wrong(Expected::Question)
            }
            _ => Ok(()),
        }
    }
}

/// `"It votes for S3" when S2 vote S3`
fn judged(reader: &mut Reader<'_>) -> Result<(String, Condition), LineError> {
    let text = reader.text()?;
    reader.expect("when")?;
    Ok((text, Condition::read(reader)?))
}

/// One word at least with which an action begins.
fn action_words(reader: &mut Reader<'_>) -> Result<Vec<&'static str>, LineError> {
    let mut words = Vec::new();
    loop {
        reader.would_take(Expected::OneOf(ACTION_WORDS));
        let word = reader.word();
        let known = ACTION_WORDS.iter().find(|known| **known == word.text);
        words.push(*known.ok_or_else(|| reader.error(word, Expected::OneOf(ACTION_WORDS)))?);
        if reader.at_end() {
            return Ok(words);
        }
    }
}

/// What is left of a line, for people to read.
fn plain(reader: &mut Reader<'_>) -> Result<String, LineError> {
    let text = reader.all();
    match text.find(|c: char| c.is_control() && c != '\t') {
        Some(at) => Err(reader.error_in(text, at, Expected::PlainText)),
        None => Ok(text.to_owned()),
    }
}

impl Header {
    fn read(reader: &mut Reader<'_>) -> Result<Header, LineError> {
        reader.word();
        let mut setup = usual();
        let named = parse_settings(reader, &mut setup)?;
        Ok(Header { setup, for_engine: named.contains(&"engine") })
    }
}

impl fmt::Display for Script {
    /// In the one form that every script has: each line with its end.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.lines.iter().try_for_each(|line| writeln!(f, "{line}"))
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Line::Empty => Ok(()),
            Line::Comment(text) => said(f, "//", text),
            Line::Setup(Header { setup, for_engine }) => {
                f.write_str(&print_settings(setup, &usual(), *for_engine))
            }
            Line::Prose(text) => said(f, ">", text),
            Line::Question(text) => said(f, "?", text),
            Line::Answer { right: true, text } => said(f, "+", text),
            Line::Answer { right: false, text } => said(f, "-", text),
            Line::Guess { text, when } => write!(f, "{GUESS} {} when {when}", quoted(text)),
            Line::Goal { text, when } => write!(f, "goal {} when {when}", quoted(text)),
            Line::Forbid(words) => write!(f, "forbid {}", words.join(" ")),
            Line::Hint(text) => write!(f, "hint {}", quoted(text)),
            Line::Step { place: None, step } => write!(f, "{step}"),
            Line::Step { place: Some(place), step } => write!(f, "{place} {step}"),
        }
    }
}

fn quoted(text: &str) -> String {
    let mut quoted = String::new();
    quote::write(text, &mut quoted);
    quoted
}

fn said(f: &mut fmt::Formatter<'_>, sign: &str, text: &str) -> fmt::Result {
    if text.is_empty() { f.write_str(sign) } else { write!(f, "{sign} {text}") }
}
