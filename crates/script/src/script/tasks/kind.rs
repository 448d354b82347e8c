//! Classifies a script by its lines.

use super::figure::Concept;
use crate::script::syntax::lines::{Line, Script};

/// The kind of a script, decided by its lines. The first variant that matches applies.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ScriptKind {
    /// It has a `button`.
    PlayableFigure,
    /// It has a `goal`.
    Challenge,
    /// It has a `?` or `!` line.
    Lesson,
    /// It has a `>`, `hide` or `show` line. Bare terms on a disk count as `hide commands`.
    Figure,
    /// It has none of these.
    PlainRun,
}

impl Script {
    #[doc(hidden)]
    #[must_use]
    pub fn kind(&self) -> ScriptKind {
        let has = |is_match: fn(&Line) -> bool| self.lines.iter().any(is_match);
        if has(|line| matches!(line, Line::Button(_))) {
            ScriptKind::PlayableFigure
        } else if has(|line| matches!(line, Line::Goal { .. })) {
            ScriptKind::Challenge
        } else if has(|line| matches!(line, Line::Question(_) | Line::Prompt(_))) {
            ScriptKind::Lesson
        } else if has(|line| matches!(line, Line::Prose(_) | Line::Show(_)))
            || !Concept::hidden_in(&self.lines).is_empty()
        {
            ScriptKind::Figure
        } else {
            ScriptKind::PlainRun
        }
    }

    /// Returns whether the script is more than a plain run.
    #[doc(hidden)]
    #[must_use]
    pub fn is_for_readers(&self) -> bool {
        self.kind() != ScriptKind::PlainRun
    }

    /// Returns whether the script hides a part of the picture, or replaces it with the time view.
    #[doc(hidden)]
    #[must_use]
    pub fn changes_picture(&self) -> bool {
        !Concept::hidden_in(&self.lines).is_empty() || self.lines.iter().any(Line::shows_diagram)
    }

    /// Returns whether the script has notes, questions or prompts.
    #[doc(hidden)]
    #[must_use]
    pub fn has_text(&self) -> bool {
        self.lines.iter().any(Line::is_text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_matching_kind_wins() {
        let goal = "goal \"S1 leads\" when S1 leader";
        for (text, kind) in [
            (&*format!("> Try.\nbutton write\n{goal}"), ScriptKind::PlayableFigure),
            (&format!("hide ring\n> Try.\n{goal}"), ScriptKind::Challenge),
            ("> Look.\n? Why?", ScriptKind::Lesson),
            ("hide ring\n! Crash S1.\ncrash S1", ScriptKind::Lesson),
            ("> Look.", ScriptKind::Figure),
            ("hide terms", ScriptKind::Figure),
            ("show votes", ScriptKind::Figure),
            ("disk S1 holds term 1 log 1 1", ScriptKind::Figure),
            ("// Title\nelect S1\nexpect S1 leader", ScriptKind::PlainRun),
        ] {
            assert_eq!(Script::parse(text).expect("a script").kind(), kind, "{text}");
        }
    }
}
