//! The result of a task: its score, and the code with which a teacher can check it.

use raftglass_practice::Series;
use raftglass_practice::student_result::{code_of_lesson, code_of_run, code_of_series};
use raftglass_script::script::{Judgement, QuizQuestion};
use raftglass_sim::World;

/// The score of a lesson, challenge or series of exam questions. It is serialized into the host page's
/// `result` event.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Score {
    /// The number of correct answers or reached goals.
    pub points: usize,
    /// The maximum number of points.
    pub of: usize,
    /// The number of actions with which a challenge was solved.
    #[cfg_attr(feature = "serde", serde(skip_serializing_if = "Option::is_none"))]
    pub actions: Option<usize>,
    /// The result code with which a teacher can verify the score.
    pub code: String,
}

impl Score {
    /// Returns the score of a challenge, or `None` unless it was solved.
    pub fn of_challenge(judgement: &Judgement, goals: usize, world: &World) -> Option<Score> {
        let code = code_of_run(world.record(), judgement.solved?);
        Some(Score { points: goals, of: goals, actions: Some(judgement.actions), code })
    }

    /// Returns the score of a series of exam questions, or `None` until `length` questions are answered.
    pub fn of_series(series: &Series, length: usize) -> Option<Score> {
        if series.answered() < length {
            return None;
        }
        let (points, of) = series.marks();
        Some(Score { points, of, actions: None, code: code_of_series(series) })
    }

    pub fn of_lesson(
        name: Option<&str>,
        choices: &[usize],
        key: Option<&[QuizQuestion]>,
        points: usize,
    ) -> Score {
        Score { points, of: choices.len(), actions: None, code: code_of_lesson(name, choices, key) }
    }
}
