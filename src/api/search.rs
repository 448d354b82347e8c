//! The search for a run that breaks, as plain data.

use raftglass_embed::view::millis;
use raftglass_script::search::{Answer, Breach, Goal, Question, Sample, SearchProgress, SearchRequest, csv};
use raftglass_sim::{Setup, SetupError};
use raftglass_text::rules;
use serde::Serialize;

/// What has come of a search.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct SearchView {
    /// How many runs were searched.
    pub runs: u64,
    /// The run that was found; `None` if none was.
    pub found: Option<FoundView>,
}

/// A run that breaks.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct FoundView {
    /// What it breaks, as a sentence.
    pub text: String,
    /// The run as a script, which expects that.
    pub script: String,
}

/// Searches so many runs of clusters like this one, from its seed on.
///
/// # Errors
/// [`SetupError`] when no world can be made from the setup.
pub fn search(setup: Setup, runs: u64) -> Result<SearchView, SetupError> {
    let mut work = SearchRequest::whole(Goal::Breach(setup), runs).begin()?;
    loop {
        match work.advance() {
            Some(SearchProgress::Found(runs, script)) => {
                let found = FoundView {
                    text: rules::breach(Breach::expected_by(&script)),
                    script: script.to_string(),
                };
                return Ok(SearchView { runs, found: Some(found) });
            }
            Some(SearchProgress::InVain(runs)) => return Ok(SearchView { runs, found: None }),
            _ => {}
        }
    }
}

/// What many runs say to a question.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct AnswersView {
    /// How many runs were asked.
    pub runs: u64,
    /// Those in which all of it came true.
    pub yes: AnswerView,
    /// Those in which something did not.
    pub no: AnswerView,
    /// Those in which a line could not be carried out.
    pub impossible: AnswerView,
    /// All of them as a table for spreadsheets, a line for each.
    pub csv: String,
}

/// The runs with the same answer.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct AnswerView {
    /// How many there are.
    pub runs: u64,
    /// When each of them had its answer, in milliseconds of its virtual time.
    pub times: Vec<f64>,
    /// The first of them as a script; `None` if there is none.
    pub script: Option<String>,
}

/// Asks so many runs, from the seed of the question's setup on.
///
/// # Errors
/// [`SetupError`] when no world can be made from the setup.
pub fn ask(question: &Question, runs: u64) -> Result<AnswersView, SetupError> {
    let samples = SearchRequest::whole(Goal::Answers(question.clone()), runs).ask_all()?;
    let view = |answer| {
        let same = || samples.iter().filter(move |sample| sample.answer == answer);
        AnswerView {
            runs: same().count() as u64,
            times: same().map(|Sample { at, .. }| millis(*at)).collect(),
            script: same().next().map(|sample| question.script(sample.seed).to_string()),
        }
    };
    let (yes, no, impossible) = (view(Answer::Yes), view(Answer::No), view(Answer::Impossible));
    Ok(AnswersView { runs: samples.len() as u64, yes, no, impossible, csv: csv(&samples) })
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests {
    use super::*;
    use raftglass_raft::{CheckPrevLog, Rules};

    #[test]
    fn a_run_that_is_found_can_be_done_again() {
        let rules = Rules { check_prev_log: CheckPrevLog::Never, ..Rules::default() };
        let view = search(Setup { rules, ..Setup::new(1, 3) }, 1_000).expect("a cluster");
        let found = view.found.expect("it breaks at once");
        let script = raftglass_script::script::Script::parse(&found.script).expect("a script");
        assert!(raftglass_script::script::run(&script).is_ok(), "{}", found.script);
        assert_eq!(search(Setup::new(1, 3), 20), Ok(SearchView { runs: 20, found: None }));
    }
}
