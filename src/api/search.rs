//! Searches many runs for a safety violation or evaluates a question in them, and returns plain data for
//! JavaScript.

use raftglass_embed::view::millis;
use raftglass_script::search::{Answer, Breach, Goal, Question, Sample, SearchProgress, SearchRequest, csv};
use raftglass_sim::{Setup, SetupError};
use raftglass_text::panels::rules;
use serde::Serialize;

/// Result of a search for a safety violation.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct SearchView {
    /// Number of runs searched.
    pub runs: u64,
    /// The violating run, if one was found.
    pub found: Option<FoundView>,
}

/// A run that violates a safety property.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct FoundView {
    /// Description of the violation.
    pub text: String,
    /// A script that reproduces the run and expects the violation.
    pub script: String,
}

/// Searches up to `runs` runs of `setup` with random faults, starting at its seed, for one that violates a
/// safety property or in which a healthy majority elects no leader. Returns a script that reproduces it, if
/// one is found.
///
/// # Errors
/// Returns an error if the setup is invalid.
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

/// Result of evaluating a yes-or-no question, given as script lines, in many random runs.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct AnswersView {
    /// Number of runs evaluated.
    pub runs: u64,
    /// Runs in which all conditions held.
    pub yes: AnswerView,
    /// Runs in which a condition did not hold.
    pub no: AnswerView,
    /// Runs that did not reach the question.
    pub impossible: AnswerView,
    /// The share of yes among the runs that reached the question, and the reasons why others did not. One per line.
    pub summary: String,
    /// All runs as CSV, with one row per run.
    pub csv: String,
}

/// The random runs that gave the same answer to a yes-or-no question.
#[derive(Clone, PartialEq, Debug, Serialize)]
pub struct AnswerView {
    /// Number of such runs.
    pub runs: u64,
    /// Virtual time at which each run produced its answer, in milliseconds.
    pub times: Vec<f64>,
    /// The first such run as a script, or `None` if there is none.
    pub script: Option<String>,
}

/// Evaluates a yes-or-no `question` in `runs` random runs, starting at the seed of its cluster settings.
///
/// # Errors
/// Returns an error if the setup is invalid.
pub fn ask(question: &Question, runs: u64) -> Result<AnswersView, SetupError> {
    let samples = SearchRequest::whole(Goal::Answers(question.clone()), runs).ask_all()?;
    let view = |answer| {
        let matching = || samples.iter().filter(move |sample| sample.answer == answer);
        AnswerView {
            runs: matching().count() as u64,
            times: matching().map(|Sample { at, .. }| millis(*at)).collect(),
            script: matching().next().map(|sample| question.script(sample.seed).to_string()),
        }
    };
    let (yes, no, impossible) = (view(Answer::Yes), view(Answer::No), view(Answer::Impossible));
    let summary = rules::summary(question, &samples).join("\n");
    Ok(AnswersView { runs: samples.len() as u64, yes, no, impossible, summary, csv: csv(&samples) })
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests {
    use super::*;
    use raftglass_raft::{CheckPrevLog, Rules};

    #[test]
    fn a_failed_election_is_counted_apart() {
        let text = "raftglass loss=500000; elect S1 within 1s; crash S1; wait until leader within 300ms";
        let view = ask(&Question::parse(text, Setup::new(1, 5)).expect("a question"), 40).expect("a cluster");
        let (yes, counted, impossible) = (view.yes.runs, view.yes.runs + view.no.runs, view.impossible.runs);
        assert!(counted > 0 && impossible > 0 && counted + impossible == view.runs, "{view:?}");
        assert!(view.summary.starts_with(&format!("Yes in {yes} of {counted} runs")), "{view:?}");
        assert!(view.summary.contains(&format!("\nNot counted: {impossible} of 40 runs")), "{view:?}");
    }

    #[test]
    fn found_run_is_reproducible() {
        let rules = Rules { check_prev_log: CheckPrevLog::Never, ..Rules::default() };
        let view = search(Setup { rules, ..Setup::new(1, 3) }, 1_000).expect("a cluster");
        let found = view.found.expect("a violation is found quickly");
        let script = raftglass_script::script::Script::parse(&found.script).expect("a script");
        assert!(raftglass_script::script::run(&script).is_ok(), "{}", found.script);
        assert_eq!(search(Setup::new(1, 3), 20), Ok(SearchView { runs: 20, found: None }));
    }
}
