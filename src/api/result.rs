//! What the code of a student's result says, as plain data.

use raftglass_run::result_code::Reached;
use serde::Serialize;

/// What was reached.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ResultView {
    /// How many questions were answered correctly, or goals reached.
    pub points: usize,
    /// How many there are.
    pub of: usize,
    /// With how many actions a challenge was solved; `null` for anything else.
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
