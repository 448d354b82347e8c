//! The kinds of task, and the note that is saved with a task's run so that the task can be resumed.

use crate::learn::course::{CHAPTERS, Step};
use crate::learn::lesson_bookmark::{self, Bookmark, count_answers};
use raftglass_practice::Series;
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_text::learn::{self, practice_ui};
use std::fmt;

/// The kind of the open task.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TaskKind {
    Lesson,
    /// An attempt at a challenge, or its solution.
    Challenge,
    /// An exam question, or the demonstration of its answer.
    Question,
    /// A question of the Raft user study's quiz.
    StudyQuiz,
    /// *Write the rules*. A run that is watched from there has no kind.
    Rules,
}

/// The task that is open in a run, and the position in it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TaskNote {
    Lesson(Bookmark),
    /// A custom lesson, whose script the URL names: the step, and the answers as in a [`Bookmark`].
    OwnLesson(usize, Vec<usize>),
    /// An attempt at a challenge; `None` for a custom one, whose script the URL names.
    Challenge(Option<&'static ChallengeCard>),
    /// The solution of a challenge, and the step in it.
    Solution(Option<&'static ChallengeCard>, usize),
    /// A series of exam questions: those asked so far, the open one last, and the planned number of
    /// questions.
    Questions(Series, usize),
    Rules,
    /// A run that is watched from the rules.
    RulesRun,
}

const CUSTOM_CHALLENGE: &str = ":challenge";
const SOLUTION_PREFIX: &str = ":solution:";
const RULES: &str = ":rules";
const RULES_RUN: &str = ":rules-run";

fn read_challenge(name: &str) -> Option<TaskNote> {
    let card = ChallengeCard::named(name);
    (card.is_some() || name == CUSTOM_CHALLENGE).then_some(TaskNote::Challenge(card))
}

fn challenge_name(card: Option<&ChallengeCard>) -> &'static str {
    card.map_or(CUSTOM_CHALLENGE, |card| card.name)
}

impl TaskNote {
    /// Parses the text that `Display` produces. Returns `None` if it is malformed or names an unknown task.
    #[must_use]
    pub fn read(text: &str) -> Option<TaskNote> {
        if let Some(numbers) = text.strip_prefix('@') {
            let (step, answers) = lesson_bookmark::read_numbers(numbers)?;
            return Some(TaskNote::OwnLesson(step, answers));
        }
        if let Some(solution) = text.strip_prefix(SOLUTION_PREFIX) {
            let (name, step) = solution.split_once('@')?;
            let TaskNote::Challenge(card) = read_challenge(name)? else { return None };
            return Some(TaskNote::Solution(card, step.parse().ok()?));
        }
        match text {
            RULES => Some(TaskNote::Rules),
            RULES_RUN => Some(TaskNote::RulesRun),
            _ => Bookmark::read(text).map(TaskNote::Lesson).or_else(|| read_challenge(text)).or_else(|| {
                let (series, length) = text.split_once('*').unwrap_or((text, ""));
                let length = length.parse().unwrap_or(Series::DEFAULT_QUESTIONS);
                Some(TaskNote::Questions(series.parse().ok()?, length))
            }),
        }
    }

    /// Returns the number of questions that the user has answered.
    #[must_use]
    pub fn answers(&self) -> usize {
        match self {
            TaskNote::Lesson(Bookmark { answers, .. }) | TaskNote::OwnLesson(_, answers) => {
                count_answers(answers)
            }
            TaskNote::Questions(series, _) => series.answered(),
            _ => 0,
        }
    }

    /// Returns the run's title for the list of saved runs. A custom lesson or challenge is called `custom_name`.
    #[must_use]
    pub fn title(&self, custom_name: &str) -> String {
        match self {
            TaskNote::Lesson(mark) => learn::lesson_title(&mark.lesson.title),
            TaskNote::OwnLesson(..) => learn::lesson_title(custom_name),
            TaskNote::Challenge(card) | TaskNote::Solution(card, _) => {
                learn::challenge_title(card.map_or(custom_name, |card| card.title.as_str()))
            }
            TaskNote::Questions(series, length) => {
                let chapter =
                    CHAPTERS.iter().find(|chapter| chapter.quiz_begun_in(series, *length).is_some());
                chapter.map_or_else(
                    || practice_ui::TITLE.to_string(),
                    |chapter| Step::Questions(chapter).title(),
                )
            }
            TaskNote::Rules | TaskNote::RulesRun => Step::Rules.title(),
        }
    }
}

impl fmt::Display for TaskNote {
    /// Formats the task for storage: a lesson as `figure-8@4-2-0-1` (name, step, answers), a custom lesson
    /// without the name, a built-in challenge as its name, and exam questions as the series followed by `*`
    /// and its length. All other tasks begin with a colon, and earlier releases ignore them.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            TaskNote::Lesson(mark) => mark.fmt(f),
            TaskNote::OwnLesson(step, answers) => write!(f, "@{}", lesson_bookmark::numbers(*step, answers)),
            TaskNote::Challenge(card) => f.write_str(challenge_name(*card)),
            TaskNote::Solution(card, step) => write!(f, "{SOLUTION_PREFIX}{}@{step}", challenge_name(*card)),
            TaskNote::Questions(series, length) => write!(f, "{series}*{length}"),
            TaskNote::Rules => f.write_str(RULES),
            TaskNote::RulesRun => f.write_str(RULES_RUN),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftglass_text::learn::challenges::CHALLENGES;
    use raftglass_text::learn::lessons::LESSONS;

    #[test]
    fn task_notes_round_trip() {
        let challenges = CHALLENGES.iter().map(|card| card.name.to_owned());
        let lessons = LESSONS.iter().map(|lesson| format!("{}@3-0-2", lesson.name));
        let released = ["@1", "@4-2-0-1", "elected-2-71~1.3,committed-1-5*10", "applied-1-7:3*1"];
        let others = [":challenge", ":solution:elect-s3@2", ":solution::challenge@0", ":rules", ":rules-run"];
        let literal = released.into_iter().chain(others).map(str::to_owned);
        for text in challenges.chain(lessons).chain(literal) {
            let note = TaskNote::read(&text).unwrap_or_else(|| panic!("{text} is not read"));
            assert_eq!(note.to_string(), text);
        }
    }

    #[test]
    fn rejects_invalid_task_notes() {
        let solutions = [":solution:", ":solution:elect-s3", ":solution:no-such-thing@1"];
        let others = ["", "@", "@x", "figure-99@3", "no-such-thing", "*", "elected-2-71~0*3"];
        for text in others.into_iter().chain(solutions) {
            assert_eq!(TaskNote::read(text), None, "{text}");
        }
    }
}
