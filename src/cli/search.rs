//! `raftglass search`: searches for a run that violates a safety property, or evaluates a question in many
//! runs.

use super::error_formatting::fail;
use super::host::Host;
use super::outcome::Outcome;
use super::parser::{Values, parse_number};
use super::suggestions::misspelled;
use super::usage_errors;
use raftglass_script::script::{Line, Script, ScriptError};
use raftglass_script::search::{self, Answer, Breach, Goal, Question, Sample, SearchProgress, SearchRequest};
use raftglass_sim::SetupError;
use raftglass_text as text;
use raftglass_text::panels::rules;
use std::sync::mpsc;
use std::thread;

/// Arguments of `raftglass search`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct SearchArgs {
    request: Box<SearchRequest>,
    /// Whether to print the answer of each run to an `--ask` question as CSV.
    csv: bool,
}

impl SearchArgs {
    pub(super) fn parse(values: Values<'_>) -> Result<SearchArgs, String> {
        let setting = |(id, word): (&str, String)| match id {
            "off" => rule_off(&word),
            "SETTING" if word.contains('=') => Ok(word),
            "SETTING" => Err(usage_errors::unknown_argument(&word, "search")),
            _ => Ok(format!("{id}={}", parse_number(id, &word)?)),
        };
        let settings = values.in_order(&["SETTING", "off", "servers", "seed"]).into_iter().map(setting);
        let mut settings = settings.collect::<Result<Vec<_>, _>>()?;
        let (runs, question, csv) = (values.number("runs")?, values.text("ask"), values.has("csv"));
        if runs == Some(0) {
            return Err(rules::NO_RUNS.to_string());
        }
        if csv && question.is_none() {
            return Err(rules::NO_ANSWERS.to_string());
        }
        if !settings.iter().any(|setting| setting.starts_with("servers=")) {
            // Three servers give the fastest search and the shortest runs.
            settings.push(format!("servers={}", if question.is_some() { 5 } else { 3 }));
        }
        let script = Script::parse_typed(&format!("raftglass {}", settings.join(" ")));
        let setup = script.map(|script| script.setup()).map_err(|errors| first_error_message(&errors))?;
        let request = match question {
            None => SearchRequest::whole(Goal::Breach(setup), runs.unwrap_or(search::Search::DEFAULT_RUNS)),
            Some(question) => {
                let question =
                    Question::parse(question, setup).map_err(|errors| first_error_message(&errors))?;
                SearchRequest::whole(Goal::Answers(question), runs.unwrap_or(Question::DEFAULT_RUNS))
            }
        };
        Ok(SearchArgs { request: Box::new(request), csv })
    }

    /// Runs the search. Prints a violating run as a script, with its description on standard error, or prints
    /// how many runs answer the `--ask` question with yes.
    pub(super) fn run(self, host: &mut dyn Host) -> Outcome {
        let outcome = match &self.request.goal {
            Goal::Breach(_) => find_violation(*self.request, host),
            Goal::Answers(question) => ask_all(&self.request, host).map(|samples| {
                let summary = rules::summary(question, &samples).join("\n");
                if self.csv {
                    host.print(search::csv(&samples).trim_end());
                    // The CSV is usually redirected to a file, so print the summary to standard error.
                    host.print_error(&summary);
                    return Outcome::Passed;
                }
                host.print(&summary);
                print_examples(&samples, host)
            }),
        };
        outcome.unwrap_or_else(|error| fail(&error.to_string(), host))
    }
}

fn find_violation(request: SearchRequest, host: &mut dyn Host) -> Result<Outcome, SetupError> {
    let mut outcome = Outcome::Passed;
    request.begin()?.finish(|progress| match progress {
        SearchProgress::Searched(runs) => host.progress(&rules::searched(runs)),
        SearchProgress::Found(runs, script) => {
            host.progress("");
            let description = rules::breach(Breach::expected_by(&script));
            host.print_error(&format!("{description} {}", rules::found_after(runs)));
            host.print(&Line::Comment(description).to_string());
            host.print(script.to_string().trim_end());
            outcome = Outcome::Failed;
        }
        SearchProgress::InVain(runs) => {
            host.progress("");
            host.print(&rules::in_vain(runs));
        }
        SearchProgress::Asked(_) | SearchProgress::AskedAll(_) => {}
    });
    Ok(outcome)
}

/// Evaluates a yes-or-no question in many random runs, on all processors, and returns the answer of each run.
fn ask_all(request: &SearchRequest, host: &mut dyn Host) -> Result<Vec<Sample>, SetupError> {
    let workers = thread::available_parallelism().map_or(1, |processors| processors.get() as u64);
    let share = |number| SearchRequest { share: (number, workers), ..request.clone() }.begin();
    let shares = (0..workers).map(share).collect::<Result<Vec<_>, _>>()?;
    let mut samples = Vec::new();
    let mut on_progress = |progress| {
        if let SearchProgress::Asked(more) | SearchProgress::AskedAll(more) = progress {
            samples.extend(more);
            host.progress(&rules::asked(samples.len(), request.runs));
        }
    };
    if workers == 1 {
        shares.into_iter().for_each(|work| work.finish(&mut on_progress));
    } else {
        thread::scope(|scope| {
            let (sender, receiver) = mpsc::channel();
            for work in shares {
                let sender = sender.clone();
                // The receiver lives until the last worker has finished.
                scope.spawn(move || work.finish(|progress| drop(sender.send(progress))));
            }
            drop(sender);
            receiver.into_iter().for_each(&mut on_progress);
        });
    }
    host.progress("");
    samples.sort_unstable();
    Ok(samples)
}

/// Prints an example seed for each answer.
fn print_examples(samples: &[Sample], host: &mut dyn Host) -> Outcome {
    for (answer, _) in Answer::ALL {
        if let Some(sample) = samples.iter().find(|sample| sample.answer == answer) {
            host.print(&rules::example(sample));
        }
    }
    Outcome::Passed
}

fn first_error_message(errors: &[ScriptError]) -> String {
    errors.first().map(text::panels::scripts::mistake).unwrap_or_default()
}

/// Returns the names of the rules that `--off` accepts.
pub(super) fn rule_names() -> Vec<&'static str> {
    rules::RULES.iter().map(|rule| rule.setting).collect()
}

/// Converts the value of `--off`, a rule's name or a setting in script syntax, to the setting that disables
/// the rule.
fn rule_off(word: &str) -> Result<String, String> {
    let name = word.split('=').next().unwrap_or(word);
    let unknown = || misspelled(name, &rule_names()).unwrap_or_else(|| rules::no_rule(word));
    let rule = rules::RULES.iter().find(|rule| rule.setting == name).ok_or_else(unknown)?;
    Ok(if name == word { format!("{name}={}", rule.off) } else { word.to_owned() })
}
