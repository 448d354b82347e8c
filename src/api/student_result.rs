//! A student's verified result, as plain data for JavaScript.

use raftglass_practice::student_result::Reached;
use serde::Serialize;

/// The score of a lesson, challenge or series of questions.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ResultView {
    /// Number of correct answers or goals reached.
    pub points: usize,
    /// Total number of questions or goals.
    pub of: usize,
    /// Number of actions used to solve a challenge, or `null` for any other result.
    pub actions: Option<usize>,
}

impl From<Reached> for ResultView {
    fn from(reached: Reached) -> ResultView {
        match reached {
            Reached::Answers(points, of) | Reached::Goals(points, of) => {
                ResultView { points, of, actions: None }
            }
            Reached::Solved { goals, actions } => {
                ResultView { points: goals, of: goals, actions: Some(actions) }
            }
        }
    }
}
