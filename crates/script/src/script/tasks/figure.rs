//! The concepts that a script can hide, and the structure of a playable figure, which is a script with buttons.

use crate::named;
use crate::script::syntax::line_error::{Expected, LineError};
use crate::script::syntax::lines::Line;
use crate::script::syntax::reader::Reader;
use crate::script::syntax::step::Step;
use crate::script::syntax::subject::{Detail, Subject};

named! {
    /// An item of a `hide` line: something that the text around a figure has not introduced.
    #[non_exhaustive]
    pub enum Concept listed in ALL {
        /// The terms of servers and entries.
        Terms = "terms",
        /// Each server's vote, and a candidate's count.
        Votes = "votes",
        /// The arcs around the servers.
        Timers = "timers",
        /// The table of the disks.
        Logs = "logs",
        /// "In memory" and "On disk".
        Headings = "headings",
        /// References to the paper.
        Citations = "citations",
        /// The circle of servers. The logs then fill the picture.
        Ring = "ring",
        /// The commands of entries, which then show only their terms.
        Commands = "commands",
    }
}

impl Concept {
    /// Returns the concepts that a script hides. Bare terms on a disk imply [`Concept::Commands`].
    #[must_use]
    pub fn hidden_in(lines: &[Line]) -> Vec<Concept> {
        let mut hidden = Vec::new();
        for concept in lines.iter().flat_map(Concept::hidden_by) {
            if !hidden.contains(concept) {
                hidden.push(*concept);
            }
        }
        hidden
    }

    fn hidden_by(line: &Line) -> &[Concept] {
        match line {
            Line::Hide(concepts) => concepts,
            Line::Step { step: Step::Holds(_, disk), .. } if disk.log.iter().any(|entry| entry.is_bare) => {
                &[Concept::Commands]
            }
            _ => &[],
        }
    }

    /// Parses one or more items, up to the end of the line.
    pub(crate) fn read_all(reader: &mut Reader<'_>) -> Result<Vec<Concept>, LineError> {
        let mut concepts = Vec::new();
        while concepts.is_empty() || !reader.at_end() {
            let word = reader.word();
            let concept = Concept::named(word.text);
            concepts.push(concept.ok_or_else(|| reader.error(word, Expected::OneOf(Concept::NAMES)))?);
        }
        Ok(concepts)
    }
}

/// A requirement on the lines of a playable figure, or on the concepts that a script hides.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum FigureRule {
    /// A button has a label in quotes, unless it is one of the bar's actions.
    Label,
    /// No two buttons have the same name.
    UniqueLabel,
    /// There are at most [`FigureRule::MAX_BUTTONS`] buttons, with [`FigureRule::MAX_ACTIONS`] actions each.
    Limit,
    /// `press` names a button of an earlier line.
    KnownButton,
    /// The solution acts only by pressing buttons.
    OnlyPresses,
    /// Buttons and goals precede the solution.
    SolutionLast,
    /// A figure has no questions, prompts, `show` or `forbid` lines.
    NoLesson,
    /// Only a script with buttons has an `any-order` line.
    HasButton,
    /// The ring or the logs stay visible.
    RingOrLogs,
    /// Entries show their terms or their commands.
    TermsOrCommands,
    /// `show electable` needs `hide ring`, because the ring has no room for its labels.
    HidesRing,
    /// A script has `show diagram` or `hide ring`, but not both.
    DiagramOrLogs,
    /// A script with `show diagram` has no buttons or goals, because its reader only watches.
    WatchesDiagram,
}

impl FigureRule {
    /// Maximum number of buttons in a script.
    pub const MAX_BUTTONS: usize = 8;
    /// Maximum number of actions in a `button` line.
    pub const MAX_ACTIONS: usize = 20;

    /// Returns the index of each line that breaks a rule.
    pub(crate) fn violations(lines: &[Line]) -> Vec<(usize, FigureRule)> {
        let has_diagram = lines.iter().any(Line::shows_diagram);
        let is_figure = !has_diagram && lines.iter().any(|line| matches!(line, Line::Button(_)));
        let hidden = Concept::hidden_in(lines);
        let hides_both = |items: &[Concept], pair: [Concept; 2]| {
            pair.iter().all(|concept| hidden.contains(concept))
                && pair.iter().any(|concept| items.contains(concept))
        };
        let lacks_margin = !is_figure && !hidden.contains(&Concept::Ring);
        let mut names = Vec::new();
        let mut has_started = false;
        let mut is_in_solution = false;
        let mut violations = Vec::new();
        for (index, line) in lines.iter().enumerate() {
            has_started |= line.starts_attempt();
            is_in_solution |=
                has_started && matches!(line, Line::Step { step: Step::Press(_) | Step::Wait(_), .. });
            let rule = match line {
                Line::Step { step: Step::Press(name), .. } if !names.contains(&name.as_str()) => {
                    Self::KnownButton
                }
                Line::Hide(items) if has_diagram && items.contains(&Concept::Ring) => Self::DiagramOrLogs,
                Line::Button(_) | Line::Goal { .. } if has_diagram => Self::WatchesDiagram,
                Line::Hide(items) if hides_both(items, [Concept::Ring, Concept::Logs]) => Self::RingOrLogs,
                Line::Hide(items) if hides_both(items, [Concept::Terms, Concept::Commands]) => {
                    Self::TermsOrCommands
                }
                Line::Show(items) if lacks_margin && items.contains(&Subject::Detail(Detail::Electable)) => {
                    Self::HidesRing
                }
                Line::AnyOrder if !is_figure => Self::HasButton,
                _ if !is_figure => continue,
                Line::Button(_) | Line::Goal { .. } | Line::AnyOrder if is_in_solution => Self::SolutionLast,
                Line::Button(_) if names.len() == Self::MAX_BUTTONS => Self::Limit,
                Line::Button(button) if names.contains(&button.name()) => Self::UniqueLabel,
                Line::Button(button) => {
                    names.push(button.name());
                    continue;
                }
                Line::Question(_) | Line::Prompt(_) | Line::Show(_) | Line::Forbid(_) => Self::NoLesson,
                Line::Step { step: Step::Press(_) | Step::Wait(_) | Step::Expect(_), .. } => continue,
                Line::Step { .. } | Line::Prose(_) | Line::Setup(_) if has_started => Self::OnlyPresses,
                _ => continue,
            };
            violations.push((index, rule));
        }
        violations
    }

    /// Describes the input that the rule expects.
    pub(crate) fn expected(self) -> &'static str {
        match self {
            Self::Label => {
                "a label in double quotes, or one of write, read, crash, restart and partition alone"
            }
            Self::UniqueLabel => "a label that no other button has",
            Self::Limit => "fewer buttons, or fewer actions in one button",
            Self::KnownButton => {
                "the label of a button line above, or its action if it has none, as in `press crash`"
            }
            Self::OnlyPresses => "press, wait or expect: other lines belong above the buttons and goals",
            Self::SolutionLast => "this line above the solution's first press or wait",
            Self::NoLesson => "another line: this one has no effect in a script with buttons",
            Self::HasButton => "a button line in this script",
            Self::RingOrLogs => {
                "either ring or logs, or `show diagram` to draw lanes over time in place of both"
            }
            Self::TermsOrCommands => {
                "either terms or commands: an entry must show one, and bare terms hide commands"
            }
            Self::HidesRing => "the line `hide ring` in this script, which makes room for electable",
            Self::DiagramOrLogs => "either `hide ring` or `show diagram`: each replaces the ring",
            Self::WatchesDiagram => {
                "a script without `show diagram`: remove that item to use buttons or goals"
            }
        }
    }
}
