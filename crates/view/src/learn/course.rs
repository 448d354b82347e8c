//! The course: numbered chapters, then *Write the rules*, then *Write Raft*. The Learn dialog, the button at
//! the end of each task and the static pages all take their order from here.

mod status;
#[cfg(test)]
mod tests;

pub use status::CourseStatus;

use super::task::TaskNote;
use raftglass_practice::{Level, Name, QuestionFilter, QuestionKind, Quiz, Series};
use raftglass_text::learn::challenges::ChallengeCard;
use raftglass_text::learn::course as text;
use raftglass_text::learn::lessons::Lesson;
use raftglass_text::panels::rules;
use raftglass_text::{Label, learn, write_raft};

/// A chapter: core lessons, exam questions, and challenges in which one rule is wrong. Each needs only the core
/// lessons before it.
#[derive(PartialEq, Eq, Debug)]
pub struct Chapter {
    pub title: Label,
    lessons: &'static [&'static str],
    /// The only kind of question that the chapter's [`Quiz`] had in releases 0.3.0 and 0.4.0, or `None` if it
    /// has no quiz. Stored progress names the quiz after it.
    pub(super) questions: Option<QuestionKind>,
    challenges: &'static [&'static str],
    optional_lessons: &'static [&'static str],
    /// The first one was a numbered step in releases 0.3.0 and 0.4.0.
    optional_challenges: &'static [&'static str],
}

pub static CHAPTERS: [Chapter; 5] = [
    Chapter {
        title: text::ELECTIONS,
        lessons: &["first-election", "split-vote", "timing"],
        questions: Some(QuestionKind::Timing),
        challenges: &["stale-vote"],
        optional_lessons: &["terms", "disruptive-server"],
        optional_challenges: &[
            "elect-s3",
            "lonely-candidate",
            "two-leaders",
            "split-vote",
            "no-leader",
            "pre-vote",
        ],
    },
    Chapter {
        title: text::LOG_REPLICATION,
        lessons: &["one-entry", "follower-returns", "minority-leader"],
        questions: Some(QuestionKind::Story),
        challenges: &["missed-entry"],
        optional_lessons: &["crashes"],
        optional_challenges: &["two-replies", "lost-tail"],
    },
    Chapter {
        title: text::SAFETY,
        lessons: &["election-restriction", "figure-8", "figure-8-e"],
        questions: Some(QuestionKind::Elected),
        challenges: &["unchecked-log", "early-commit"],
        optional_lessons: &["shared-voter", "figure-7", "crashed-leader", "no-op"],
        optional_challenges: &["old-entry", "behind", "figure-7", "majority-lost"],
    },
    Chapter {
        title: text::PERSISTENCE_AND_CLIENTS,
        lessons: &["forgotten-vote", "saved-too-late", "counted-twice", "no-reply", "old-read"],
        questions: Some(QuestionKind::Message),
        challenges: &["stale-read"],
        optional_lessons: &[],
        optional_challenges: &[
            "lying-disk",
            "wiped-disk",
            "forgotten-vote",
            "lost-read",
            "old-value",
            "unknown-outcome",
            "counted-twice",
        ],
    },
    Chapter {
        title: text::TYPICAL_MISTAKES,
        lessons: MISTAKE_LESSONS,
        questions: None,
        challenges: &[],
        optional_lessons: &[],
        optional_challenges: &[],
    },
];

const MISTAKE_LESSONS: &[&str] =
    &["late-message", "heartbeat", "commit-index", "old-reply", "index-comes-back"];

/// The steps after the chapters. Each is numbered like a chapter.
pub const FINAL_STEPS: [Step; 2] = [Step::Rules, Step::WriteRaft];

const MINUTES_PER_QUESTION: usize = 1;
/// Estimated duration of a challenge for each level of difficulty.
const MINUTES_PER_CHALLENGE_LEVEL: usize = 4;
const RULES_MINUTES: usize = 20;

/// A task that the course lists: a numbered step, or an optional lesson or challenge.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Step {
    Lesson(&'static Lesson),
    Challenge(&'static ChallengeCard),
    Questions(&'static Chapter),
    Rules,
    WriteRaft,
}

/// Returns the numbered steps in order.
#[must_use]
pub fn steps() -> Vec<Step> {
    let mut steps = Vec::new();
    for chapter in &CHAPTERS {
        steps.append(&mut chapter.steps());
    }
    steps.extend_from_slice(&FINAL_STEPS);
    steps
}

fn tasks(lessons: &[&str], challenges: &[&str]) -> Vec<Step> {
    let lessons = lessons.iter().filter_map(|name| Lesson::named(name).map(Step::Lesson));
    lessons
        .chain(challenges.iter().filter_map(|name| ChallengeCard::named(name).map(Step::Challenge)))
        .collect()
}

impl Chapter {
    /// Returns the chapter's number, counted from 1.
    #[must_use]
    pub fn number(&self) -> usize {
        CHAPTERS.iter().take_while(|chapter| *chapter != self).count() + 1
    }

    /// Returns the numbered steps: the core lessons, the questions and the challenges.
    #[must_use]
    pub fn steps(&'static self) -> Vec<Step> {
        let mut steps = tasks(self.lessons, &[]);
        steps.extend(self.questions.map(|_| Step::Questions(self)));
        steps.append(&mut tasks(&[], self.challenges));
        steps
    }

    /// Returns the numbered steps of releases 0.3.0 and 0.4.0: three lessons, a challenge and the questions.
    fn released_steps(&'static self) -> Vec<Step> {
        let Some(challenge) = self.optional_challenges.first() else { return Vec::new() };
        let mut steps = tasks(&self.lessons[..3], &[challenge]);
        steps.push(Step::Questions(self));
        steps
    }

    /// Returns the optional lessons and challenges.
    #[must_use]
    pub fn optional(&self) -> Vec<Step> {
        tasks(self.optional_lessons, self.optional_challenges)
    }

    /// Returns the filter that selects the chapter's exam questions.
    #[must_use]
    pub fn questions(&self) -> QuestionFilter {
        QuestionFilter { quiz: Quiz::of_chapter(self.number()), ..QuestionFilter::default() }
    }

    /// Returns the filter of the quiz in releases 0.3.0 and 0.4.0, which their links and open tasks still have.
    fn released_questions(&self) -> Option<QuestionFilter> {
        let (kind, level) = (Some(self.questions?), Some(Level::Easy));
        Some(QuestionFilter { kind, level, questions: Some(Quiz::LENGTH), ..QuestionFilter::default() })
    }

    /// Returns the filter that continues a series of `length` questions, if it is the chapter's quiz.
    #[must_use]
    pub fn quiz_begun_in(&self, series: &Series, length: usize) -> Option<QuestionFilter> {
        let (current, released) = (self.questions(), self.released_questions()?);
        if length != Quiz::LENGTH {
            return None;
        }
        if current.quiz?.is_begun_in(series) {
            return Some(current);
        }
        let fits = |name: Name| (Some(name.kind), Some(name.level)) == (released.kind, released.level);
        series.given().all(|(name, _)| fits(name)).then_some(released)
    }
}

impl Step {
    /// Returns the step that asks the exam questions of `filter`, or `None` if they are not a chapter's.
    #[must_use]
    pub fn of_questions(filter: QuestionFilter) -> Option<Step> {
        let filter = QuestionFilter { seed: None, ..filter };
        let has_quiz = |chapter: &&Chapter| {
            filter.quiz.map(Quiz::chapter) == Some(chapter.number())
                || chapter.released_questions() == Some(filter)
        };
        CHAPTERS.iter().find(has_quiz).map(Step::Questions)
    }

    /// Returns whether `note` describes an attempt at this task that can be continued.
    #[must_use]
    pub fn is_attempted_in(self, note: &TaskNote) -> bool {
        match (self, note) {
            (Step::Lesson(lesson), TaskNote::Lesson(mark)) => mark.lesson == lesson,
            (Step::Challenge(card), TaskNote::Challenge(attempted)) => *attempted == Some(card),
            (Step::Questions(chapter), TaskNote::Questions(series, length)) => {
                chapter.quiz_begun_in(series, *length).is_some()
            }
            (Step::Rules, TaskNote::Rules) => true,
            _ => false,
        }
    }

    /// Returns the numbered step with this [`name`](Step::name).
    #[must_use]
    pub fn named(name: &str) -> Option<Step> {
        steps().into_iter().find(|step| step.name() == name)
    }

    /// Returns the step for a stored position in the course. A challenge that has become optional stands for
    /// the step that followed it.
    #[must_use]
    pub fn at_position(name: &str) -> Option<Step> {
        let earlier = || CHAPTERS.iter().find(|chapter| chapter.optional_challenges.first() == Some(&name));
        Step::named(name).or_else(|| earlier().map(Step::Questions))
    }

    /// Returns the identifier used in stored progress. It is unique among the numbered steps.
    #[must_use]
    pub fn name(self) -> String {
        match self {
            Step::Lesson(lesson) => lesson.name.to_owned(),
            Step::Challenge(card) => card.name.to_owned(),
            Step::Questions(chapter) => {
                format!("questions-{}", chapter.questions.map_or("", QuestionKind::name))
            }
            Step::Rules => "rules".to_owned(),
            Step::WriteRaft => "write-raft".to_owned(),
        }
    }

    /// Returns the index in [`steps`], or `None` for an optional task.
    #[must_use]
    pub fn index(self) -> Option<usize> {
        steps().iter().position(|step| *step == self)
    }

    /// Returns the chapter that has this task as a numbered step, and the step's index in it.
    #[must_use]
    pub fn place(self) -> Option<(&'static Chapter, usize)> {
        CHAPTERS
            .iter()
            .find_map(|chapter| Some((chapter, chapter.steps().iter().position(|step| *step == self)?)))
    }

    /// Returns the displayed number, such as `2.1` or `5`. It is empty for an optional task.
    #[must_use]
    pub fn number(self) -> String {
        match (self.place(), FINAL_STEPS.iter().position(|step| *step == self)) {
            (Some((chapter, index)), _) => format!("{}.{}", chapter.number(), index + 1),
            (_, Some(index)) => (CHAPTERS.len() + index + 1).to_string(),
            _ => String::new(),
        }
    }

    #[must_use]
    pub fn title(self) -> String {
        match self {
            Step::Lesson(lesson) => lesson.title.to_string(),
            // The titles of the numbered challenges say what they are.
            Step::Challenge(card) if self.index().is_some() => card.title.to_string(),
            Step::Challenge(card) => learn::challenge_title(&card.title),
            Step::Questions(chapter) => text::questions(chapter.title),
            Step::Rules => rules::WRITE.to_string(),
            Step::WriteRaft => write_raft::WRITE_RAFT.to_string(),
        }
    }

    /// Returns a one-sentence summary. It is empty for challenges and questions.
    #[must_use]
    pub fn about(self) -> &'static str {
        match self {
            Step::Lesson(lesson) => lesson.about.as_str(),
            Step::Challenge(_) | Step::Questions(_) => "",
            Step::Rules => rules::WRITE_ABOUT.as_str(),
            Step::WriteRaft => write_raft::IN_SHORT.as_str(),
        }
    }

    /// Returns the estimated duration in minutes, or `None` for *Write Raft*, which takes hours.
    #[must_use]
    pub fn minutes(self) -> Option<usize> {
        match self {
            Step::Lesson(lesson) => Some(lesson.minutes.into()),
            Step::Challenge(card) => Some(usize::from(card.level) * MINUTES_PER_CHALLENGE_LEVEL),
            Step::Questions(_) => Some(Quiz::LENGTH * MINUTES_PER_QUESTION),
            Step::Rules => Some(RULES_MINUTES),
            Step::WriteRaft => None,
        }
    }

    /// Returns the estimated duration as text.
    #[must_use]
    pub fn duration(self) -> String {
        self.minutes().map_or_else(|| text::SEVERAL_HOURS.to_string(), text::minutes)
    }
}
