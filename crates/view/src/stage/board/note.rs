//! The label of one row, and its forms beside and under the row.

use super::label::{Phrase, SEPARATOR, TextLine};
use raftglass_text::stage::{board as text, service};

/// The distance of a label from the last column, in ems.
pub const INDENT: f64 = 1.0;

#[derive(Clone, PartialEq, Debug)]
pub struct Note {
    pub statement: Statement,
    /// Short additions, such as a message's receiver. The most important one is first.
    pub asides: Vec<String>,
}

#[derive(Clone, PartialEq, Debug)]
pub enum Statement {
    Request {
        gist: String,
        operands: String,
    },
    Reply {
        verdict: String,
        operands: String,
    },
    Votes {
        votes: usize,
        servers: usize,
        wins: bool,
    },
    /// A side of a partition, named by its size or by its first server.
    Side {
        name: String,
        is_majority: bool,
    },
}

impl Note {
    pub fn new(statement: Statement) -> Note {
        Note { statement, asides: Vec::new() }
    }

    /// Returns the label for screen readers.
    pub fn description(&self) -> String {
        let statement = match &self.statement {
            Statement::Request { gist, operands } | Statement::Reply { verdict: gist, operands } => {
                joined(gist, operands)
            }
            Statement::Votes { votes, wins, .. } => {
                format!("{}, {}", text::could_get(*votes), service::majority(*wins))
            }
            Statement::Side { name, is_majority } => {
                format!("{name}{SEPARATOR}{}", service::majority(*is_majority))
            }
        };
        [&[statement], &self.asides[..]].concat().join(SEPARATOR)
    }

    /// Returns the lines in the margin of a wide layout. Without room for two, the second one is empty.
    pub fn beside(&self, has_two_lines: bool) -> [TextLine; 2] {
        let (first, second) = match &self.statement {
            Statement::Request { gist, operands } => {
                let (gist, operands) =
                    (Phrase::new("label strong", gist), Phrase::new("label plain", operands));
                if has_two_lines && !gist.text.is_empty() {
                    return [
                        [gist].into_iter().chain(self.aside_phrases()).collect(),
                        TextLine::from_iter([operands]),
                    ];
                }
                (vec![gist, operands], None)
            }
            Statement::Reply { verdict, operands } => (
                vec![Phrase::new("label large strong", verdict), Phrase::new("label large plain", operands)],
                None,
            ),
            Statement::Votes { votes, servers, wins } => {
                let class = if *wins { "label large good" } else { "label large" };
                (
                    vec![Phrase { has_tick: *wins, ..Phrase::new(class, service::count(*votes, *servers)) }],
                    None,
                )
            }
            Statement::Side { name, is_majority } => {
                let [name, majority] = side(name, *is_majority);
                (vec![name], Some(majority))
            }
        };
        let second = second.into_iter().chain(self.aside_phrases());
        if has_two_lines {
            [first.into_iter().collect(), second.collect()]
        } else {
            [first.into_iter().chain(second).collect(), TextLine::default()]
        }
    }

    /// Returns the width of the margin that the label needs, in ems.
    pub fn width_beside(&self, has_two_lines: bool) -> f64 {
        INDENT + self.beside(has_two_lines).iter().map(TextLine::width).fold(0.0, f64::max)
    }

    /// Returns the phrases that follow the head's words under a narrow row.
    pub fn below(&self) -> Vec<Phrase> {
        let mut phrases = match &self.statement {
            Statement::Request { gist, operands } => {
                [gist, operands].map(|text| Phrase::new("label plain", text)).into()
            }
            Statement::Reply { verdict, operands } => {
                vec![Phrase::new("label plain", joined(verdict, operands))]
            }
            Statement::Votes { votes, wins, .. } => {
                let class = if *wins { "label good" } else { "label" };
                vec![Phrase { has_tick: *wins, ..Phrase::new(class, text::could_get(*votes)) }]
            }
            Statement::Side { name, is_majority } => side(name, *is_majority).into(),
        };
        phrases.extend(self.aside_phrases());
        phrases
    }

    fn aside_phrases(&self) -> impl Iterator<Item = Phrase> {
        self.asides.iter().map(|aside| Phrase::new("label", aside))
    }
}

fn joined(gist: &str, operands: &str) -> String {
    format!("{gist} {operands}").trim().to_owned()
}

fn side(name: &str, is_majority: bool) -> [Phrase; 2] {
    let class = if is_majority { "label good" } else { "label warn" };
    [Phrase::new(class, name), Phrase::new(class, service::majority(is_majority))]
}
