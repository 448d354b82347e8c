//! Decides what a script is: how it is shown, resumed and ended.

use raftglass_embed::{Options, PagePart, Persist, SCRIPT_END};
use raftglass_run::share::has_narration;
use raftglass_script::script::{Concept, Detail, Line, Script, Subject};
use raftglass_sim::Micros;

#[cfg(test)]
mod tests;

/// The source of a script.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Origin {
    /// A lesson of the course.
    BuiltIn,
    /// A built-in lesson's mistake, or a built-in challenge's solution.
    BuiltInDemo,
    /// The solution of a custom challenge.
    CustomSolution,
    /// An attempt at a custom challenge, replayed with correct Raft.
    CustomReplay,
    /// The lines that set up a challenge or an exam question.
    Exercise,
    /// The lines that set up a playable figure, or its solution.
    Playable,
    /// *Write the rules*, or a run that is watched from there.
    Rules,
    /// A file that was dropped on the page, or is packed into a saved page.
    Dropped,
    /// A file that `script-url` or `src` names, or the script in a shared run.
    Linked,
    /// The parameter `script`, or the element's content.
    Inline,
    /// The script panel, or the host's `reset`.
    Direct,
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

/// The fate of the script's faults and timers at its end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    Unchanged,
    /// Stopped servers restart, and the network and timers become normal.
    Recover,
    /// The last text describes the faults, so the cluster recovers only when it plays on.
    RecoverOnPlay,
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
        let lines = &script.lines;
        let has_text = has_narration(script);
        let has_prompts = lines.iter().any(|line| matches!(line, Line::Prompt(_)));
        let is_built_in = matches!(origin, Origin::BuiltIn | Origin::BuiltInDemo);
        let is_custom = matches!(origin, Origin::Linked | Origin::Inline | Origin::Direct);
        let is_figure = options.embed && options.panels.is_none();
        let shows_every_text = has_text && at == Micros::ZERO;
        // A page with a single run keeps that run on a reload, and its host may continue with the cluster.
        let is_linked_exercise = matches!(origin, Origin::Linked | Origin::Inline)
            && has_prompts
            && at != SCRIPT_END
            && !has_single_run(options);
        let is_task = match origin {
            Origin::Linked | Origin::Inline => has_questions(script) || is_linked_exercise,
            Origin::Direct => false,
            _ => true,
        };

        // The simulator hides nothing.
        let chooses_picture =
            (is_custom || origin == Origin::CustomSolution) && !Concept::hidden_in(lines).is_empty();
        let look = if is_built_in
            || is_linked_exercise
            || matches!(origin, Origin::Dropped | Origin::CustomReplay)
            || question_lines(lines).next().is_some()
        {
            Look::Lesson
        } else if is_figure && is_custom && shows_every_text || chooses_picture {
            Look::Steps
        } else if has_prompts {
            Look::Prompts
        } else if is_figure {
            Look::Notes
        } else {
            Look::Simulator
        };
        let end = match origin {
            Origin::BuiltIn | Origin::Dropped | Origin::Linked if is_task && at != SCRIPT_END => End::Recover,
            Origin::Exercise => End::Recover,
            Origin::BuiltInDemo | Origin::CustomSolution | Origin::CustomReplay => End::RecoverOnPlay,
            _ => End::Unchanged,
        };
        let resume = if !is_task {
            Resume::Cluster
        } else if end != End::Unchanged
            || matches!(origin, Origin::Rules | Origin::Playable)
            || options.hide.has(PagePart::Exits)
        {
            Resume::Always
        } else {
            Resume::UntilEnd
        };
        let reader_actions = match origin {
            Origin::Exercise | Origin::Rules | Origin::Playable => ReaderActions::Kept,
            Origin::Dropped | Origin::Linked | Origin::Inline | Origin::Direct => ReaderActions::Tried,
            _ => ReaderActions::Discarded,
        };
        Mode {
            look,
            resume,
            end,
            reader_actions,
            is_pinned: is_task || has_questions(script) || options.panels.is_none() && shows_every_text,
            explains_violations: is_built_in
                || origin == Origin::Playable
                || lines.iter().any(shows_consequences),
            has_text,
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
