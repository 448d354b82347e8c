//! Decides what a script is: how it is shown, resumed and ended.

use raftglass_embed::{Options, PagePart, Persist, SCRIPT_END};
use raftglass_script::script::{Detail, Line, Script, ScriptKind, Subject};
use raftglass_sim::Micros;

#[cfg(test)]
mod tests;

/// The reason why a script plays.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Origin {
    /// An author's script, from any file, link or element. Its lines decide what it is.
    Author,
    /// A lesson of the course.
    BuiltIn,
    /// A lesson's mistake, a challenge's solution, or the replay of an attempt with correct Raft.
    Demo,
    /// The lines that set up a challenge, an exam question or *Write the rules*, or a run that is watched from there.
    Exercise,
    /// The lines that set up a playable figure, or its solution.
    Playable,
    /// The script panel, the host's `reset`, or a shared free run.
    Simulator,
}

/// The presentation of a script. Each variant includes the one before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Look {
    /// The simulator. A card appears while the script pauses at a text.
    Simulator,
    /// The picture of a lesson, until the script has ended.
    Notes,
    /// The picture of a lesson, until the card is closed.
    Prompts,
    /// A title, and a text from the first step to the end.
    Steps,
    /// An end with the result. The script panel hides later lines, which could give answers away.
    Lesson,
}

/// The effect of a reload.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Resume {
    /// The stored cluster restarts.
    Cluster,
    /// The task continues at its position. Once it has ended, the stored cluster restarts.
    UntilEnd,
    /// The task continues at its position, which may be its end.
    Always,
}

/// The behaviour of the cluster after the script's last line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    /// It runs on like any other cluster.
    Free,
    /// The last step keeps it as the script left it. Playing on or acting starts a detour.
    Held,
    /// Like `Held`, and that detour ends the script's faults.
    HeldThenRecovered,
}

/// The fate of the reader's own actions when the script continues.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReaderActions {
    /// They become a part of the run, since the script only sets up the cluster.
    Kept,
    /// They are kept if the script passes with them, since a note may ask for them.
    Tried,
    Discarded,
}

/// The behaviour of a script on the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Mode {
    pub look: Look,
    pub resume: Resume,
    pub end: End,
    pub reader_actions: ReaderActions,
    /// Whether the reader of a figure or saved page can only start the script again, but not close it.
    pub is_pinned: bool,
    /// Whether the script plays on after a safety violation.
    pub explains_violations: bool,
    /// Whether the script has notes, questions or prompts.
    pub has_text: bool,
}

impl Mode {
    /// Returns the mode of a script that is fast-forwarded to the virtual time `at`, on a page with these `options`.
    #[must_use]
    pub fn of(script: &Script, origin: Origin, at: Micros, options: &Options) -> Mode {
        let (kind, has_questions) = (script.kind(), has_questions(script));
        let is_authored = origin == Origin::Author;
        let is_custom = is_authored || origin == Origin::Simulator;
        let is_embedded = options.embed && options.panels.is_none();
        // With `at` or `panels`, the host asks for the cluster instead of the steps.
        let has_steps = match kind {
            ScriptKind::Lesson => has_questions || at != SCRIPT_END,
            ScriptKind::PlainRun => false,
            _ => at == Micros::ZERO && options.panels.is_none(),
        };
        let shows_steps = has_steps && (is_authored || is_custom && is_embedded);
        let look = if matches!(origin, Origin::BuiltIn | Origin::Demo)
            || shows_steps && kind == ScriptKind::Lesson
            || question_lines(&script.lines).next().is_some()
        {
            Look::Lesson
        } else if shows_steps || is_custom && script.changes_picture() {
            Look::Steps
        } else if script.lines.iter().any(|line| matches!(line, Line::Prompt(_))) {
            Look::Prompts
        } else if is_embedded {
            Look::Notes
        } else {
            Look::Simulator
        };
        let end = match origin {
            Origin::Demo => End::HeldThenRecovered,
            _ if at == SCRIPT_END => End::Free,
            Origin::BuiltIn | Origin::Author if look == Look::Lesson => End::HeldThenRecovered,
            Origin::Author if has_steps => End::Held,
            _ => End::Free,
        };
        // A page with a single run keeps its cluster on a reload, unless there are answers to keep.
        let keeps_cluster = !has_steps || has_single_run(options) && !has_questions;
        let resume = match origin {
            Origin::Simulator => Resume::Cluster,
            Origin::Author if keeps_cluster => Resume::Cluster,
            Origin::Author | Origin::BuiltIn if at == SCRIPT_END && !options.hide.has(PagePart::Exits) => {
                Resume::UntilEnd
            }
            _ => Resume::Always,
        };
        let reader_actions = match origin {
            Origin::Exercise | Origin::Playable => ReaderActions::Kept,
            Origin::Author | Origin::Simulator => ReaderActions::Tried,
            Origin::BuiltIn | Origin::Demo => ReaderActions::Discarded,
        };
        Mode {
            look,
            resume,
            end,
            reader_actions,
            is_pinned: resume != Resume::Cluster || has_questions || has_steps && options.panels.is_none(),
            explains_violations: matches!(origin, Origin::BuiltIn | Origin::Demo | Origin::Playable)
                || script.lines.iter().any(shows_consequences),
            has_text: script.has_text(),
        }
    }
}

/// Returns whether the page has only one run, which a new one replaces: it is embedded, or has `persist`.
#[must_use]
pub fn has_single_run(options: &Options) -> bool {
    match options.persist {
        Some(Persist::Named | Persist::Session) => options.id.is_some(),
        Some(Persist::None) => true,
        None => options.embed,
    }
}

pub(super) fn has_questions(script: &Script) -> bool {
    script.lines.iter().any(|line| matches!(line, Line::Question(_)))
}

fn shows_consequences(line: &Line) -> bool {
    matches!(line, Line::Show(items) if items.contains(&Subject::Detail(Detail::Consequences)))
}

/// Returns the line numbers, starting at 1, of the questions that have answers.
pub fn question_lines(lines: &[Line]) -> impl Iterator<Item = usize> {
    let is_question = move |pair: &[Line]| matches!(&pair[0], Line::Question(_)) && pair[1].is_answer();
    lines.windows(2).enumerate().filter(move |(_, pair)| is_question(pair)).map(|(line, _)| line + 1)
}
