//! Selects the questions of an exam, so that its versions are equally hard and none asks a question twice.

use super::Exam;
use super::question_subtype::Form;
use raftglass_input::{Pause, block_on};
use raftglass_practice::{Level, Name, Question, QuestionGenerator, QuestionKind, Seed};

/// Maximum number of names to consider for one question.
const MAX_CANDIDATES: usize = 200;

/// Maximum number of otherwise suitable questions to reject for being like an earlier one. Some kinds have only
/// about ten different questions per level.
const MAX_REJECTIONS: usize = 30;

/// The selected questions of an exam. Questions at the same position have the same kind and level in all versions
/// and, if one is found, the same subtype. No two questions of a version are [alike](Question::is_like), unless
/// [`repeats_questions`](Selection::repeats_questions) is true.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Selection {
    /// The exam's seed.
    pub seed: Seed,
    /// The questions of each version.
    pub versions: Vec<Vec<Question>>,
}

impl Selection {
    /// Returns whether a version has two questions that are alike, because the exam's kinds and levels have too
    /// few different ones.
    #[must_use]
    pub fn repeats_questions(&self) -> bool {
        self.versions.iter().any(|questions| {
            let mut numbered = questions.iter().enumerate();
            numbered.any(|(number, question)| is_like_any(question, &questions[..number]))
        })
    }

    /// Returns the letter and the questions of each version.
    pub(super) fn lettered(&self) -> impl Iterator<Item = (char, &[Question])> {
        ('A'..='Z').zip(self.versions.iter().map(Vec::as_slice))
    }
}

impl Exam {
    /// Generates the questions of all versions.
    #[must_use]
    pub fn select(&self) -> Selection {
        block_on(self.select_in_pieces(&mut async |_, _| {}))
    }

    /// Like [`select`](Exam::select), but awaits `pause` before each attempt to generate a question. The progress
    /// counts the questions of all versions.
    pub async fn select_in_pieces(&self, pause: &mut impl Pause) -> Selection {
        let mut versions: Vec<Vec<Question>> = Vec::new();
        for version in 0..self.versions {
            let mut selected = Vec::new();
            for (number, kind) in self.kinds.iter().copied().cycle().take(self.questions).enumerate() {
                let names = self.candidates(version, number, kind);
                let form = versions.first().and_then(|first| first.get(number)).map(Form::of);
                let (done, total) = (version * self.questions + number, self.versions * self.questions);
                let next =
                    next_question(names, form, &selected, &mut async || pause(done, total).await).await;
                selected.extend(next);
            }
            versions.push(selected);
        }
        Selection { seed: self.seed, versions }
    }

    /// Returns the names to consider for the question at the zero-based position `number`.
    fn candidates(&self, version: usize, number: usize, kind: QuestionKind) -> Vec<Name> {
        let level = self.level.unwrap_or_else(|| {
            let third = 3 * number / self.questions.max(1);
            Level::ALL.get(third).copied().unwrap_or(Level::Hard)
        });
        let name = |attempt: usize| {
            // The strides keep the seeds of different versions and positions distinct.
            let index = (version + attempt * Exam::MAX_VERSIONS) * Exam::MAX_QUESTIONS + number;
            Name { kind, level, seed: self.seed.derive(index as u64) }
        };
        (0..MAX_CANDIDATES).map(name).collect()
    }
}

/// Returns the first question in `names` that has the given form and is unlike the `earlier` ones, or else the
/// closest match. Returns `None` only if `names` is empty.
async fn next_question(
    mut names: Vec<Name>,
    form: Option<Form>,
    earlier: &[Question],
    pause: &mut impl AsyncFnMut(),
) -> Option<Question> {
    // A changed rule or lost state is used again only if there is no other.
    names.sort_by_cached_key(|name| earlier.iter().any(|other| name.has_cause_of(other.name)));
    let (mut renamed, mut rejections) = (None, 0);
    for name in &names {
        let question = generate(*name, pause).await;
        if !question.has_right_and_wrong_answers() || form.is_some_and(|form| Form::of(&question) != form) {
            continue;
        }
        if !is_like_any(&question, earlier) {
            return Some(question);
        }
        let is_copy = |other: &Question| (&other.scene, &other.story) == (&question.scene, &question.story);
        if renamed.is_none() && !earlier.iter().any(is_copy) {
            renamed = Some(question);
        }
        rejections += 1;
        if rejections == MAX_REJECTIONS {
            break;
        }
    }
    if renamed.is_some() {
        return renamed;
    }
    Some(generate(*names.first()?, pause).await)
}

async fn generate(name: Name, pause: &mut impl AsyncFnMut()) -> Question {
    let mut generator = QuestionGenerator::new(name);
    loop {
        pause().await;
        if let Some(question) = generator.attempt() {
            return question;
        }
    }
}

fn is_like_any(question: &Question, others: &[Question]) -> bool {
    others.iter().any(|other| question.is_like(other))
}
