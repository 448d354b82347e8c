//! The search for a run that breaks without a rule of the paper, and questions to many runs.

use super::host::Host;
use super::outcome::Outcome;
use raftglass_script::script::{Line, Script, ScriptError};
use raftglass_script::search::{self, Answer, Breach, Goal, Question, Sample, SearchProgress, SearchRequest};
use raftglass_sim::SetupError;
use raftglass_text::{self as text, rules as words};
use std::sync::mpsc;
use std::thread;

/// What to search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Search {
    order: Box<SearchRequest>,
    /// Whether the answers are wanted as a table.
    csv: bool,
}

impl Search {
    pub(super) fn parse(words: &[&str]) -> Result<Search, String> {
        let (mut settings, mut runs, mut question, mut csv) = (Vec::new(), None, None, false);
        let mut words = words.iter();
        while let Some(word) = words.next() {
            match *word {
                "--off" => settings.push(rule_off(words.next().ok_or_else(words::names_no_rule)?)?),
                "--runs" => match number(word, words.next())? {
                    0 => return Err(words::NO_RUNS.to_string()),
                    some => runs = Some(some),
                },
                "--servers" | "--seed" => {
                    settings.push(format!("{}={}", &word[2..], number(word, words.next())?));
                }
                "--csv" => csv = true,
                "--ask" => question = Some(*words.next().ok_or_else(|| words::NO_QUESTION.to_string())?),
                // A setting, as a script has it.
                setting if setting.contains('=') => settings.push(setting.to_owned()),
                other => return Err(text::cli::no_option(other)),
            }
        }
        if csv && question.is_none() {
            return Err(words::NO_ANSWERS.to_string());
        }
        if !settings.iter().any(|setting| setting.starts_with("servers=")) {
            // The search is quickest with three servers, and its runs shortest.
            settings.push(format!("servers={}", if question.is_some() { 5 } else { 3 }));
        }
        let script = Script::parse(&format!("raftglass {}", settings.join(" ")));
        let setup = script.map(|script| script.setup()).map_err(|errors| mistakes(&errors))?;
        let order = match question {
            None => SearchRequest::whole(Goal::Breach(setup), runs.unwrap_or(search::Search::DEFAULT_RUNS)),
            Some(question) => {
                let question = Question::parse(question, setup).map_err(|errors| mistakes(&errors))?;
                SearchRequest::whole(Goal::Answers(question), runs.unwrap_or(Question::DEFAULT_RUNS))
            }
        };
        Ok(Search { order: Box::new(order), csv })
    }

    /// Prints the run that it finds as a script, and what it is about where mistakes are told; or what many runs say.
    pub(super) fn run(self, host: &mut dyn Host) -> Outcome {
        let outcome = match self.order.goal {
            Goal::Breach(_) => find(*self.order, host),
            Goal::Answers(_) => ask_all(&self.order, host).map(|samples| {
                if self.csv {
                    host.say(search::csv(&samples).trim_end());
                    // The table goes into a file, the outcome to whoever waits for it.
                    host.complain(&words::answered(&samples));
                    return Outcome::Passed;
                }
                tell(&samples, host)
            }),
        };
        outcome.unwrap_or_else(|error| {
            host.complain(&error.to_string());
            Outcome::Mistaken
        })
    }
}

fn find(order: SearchRequest, host: &mut dyn Host) -> Result<Outcome, SetupError> {
    let mut outcome = Outcome::Passed;
    order.begin()?.finish(|news| match news {
        SearchProgress::Searched(runs) => host.progress(&words::searched(runs)),
        SearchProgress::Found(runs, script) => {
            host.progress("");
            let about = words::breach(Breach::expected_by(&script));
            host.complain(&format!("{about} {}", words::found_after(runs)));
            host.say(&Line::Comment(about).to_string());
            host.say(script.to_string().trim_end());
            outcome = Outcome::Failed;
        }
        SearchProgress::InVain(runs) => {
            host.progress("");
            host.say(&words::in_vain(runs));
        }
        SearchProgress::Asked(_) | SearchProgress::AskedAll(_) => {}
    });
    Ok(outcome)
}

/// Asks on all processors; a program without threads has one.
fn ask_all(order: &SearchRequest, host: &mut dyn Host) -> Result<Vec<Sample>, SetupError> {
    let of = thread::available_parallelism().map_or(1, |processors| processors.get() as u64);
    let share = |number| SearchRequest { share: (number, of), ..order.clone() }.begin();
    let shares = (0..of).map(share).collect::<Result<Vec<_>, _>>()?;
    let mut samples = Vec::new();
    let mut hear = |news| {
        if let SearchProgress::Asked(more) | SearchProgress::AskedAll(more) = news {
            samples.extend(more);
            host.progress(&words::asked(samples.len(), order.runs));
        }
    };
    if of == 1 {
        shares.into_iter().for_each(|work| work.finish(&mut hear));
    } else {
        thread::scope(|scope| {
            let (tell, heard) = mpsc::channel();
            for work in shares {
                let tell = tell.clone();
                // It is heard until the last of them ends.
                scope.spawn(move || work.finish(|news| drop(tell.send(news))));
            }
            drop(tell);
            heard.into_iter().for_each(&mut hear);
        });
    }
    host.progress("");
    samples.sort_unstable();
    Ok(samples)
}

/// The count, and for each answer a seed whose run gives it.
fn tell(samples: &[Sample], host: &mut dyn Host) -> Outcome {
    host.say(&words::answered(samples));
    for (answer, _) in Answer::ALL {
        if let Some(sample) = samples.iter().find(|sample| sample.answer == answer) {
            host.say(&words::example(sample));
        }
    }
    Outcome::Passed
}

fn mistakes(errors: &[ScriptError]) -> String {
    errors.first().map(text::scripts::mistake).unwrap_or_default()
}

/// The setting that switches a rule off: the rule's name, or a setting as a script has it.
fn rule_off(word: &str) -> Result<String, String> {
    let name = word.split('=').next().unwrap_or(word);
    let rule = words::RULES.iter().find(|rule| rule.setting == name).ok_or_else(|| words::no_rule(word))?;
    Ok(if name == word { format!("{name}={}", rule.off) } else { word.to_owned() })
}

fn number(option: &str, word: Option<&&str>) -> Result<u64, String> {
    word.and_then(|word| word.parse().ok()).ok_or_else(|| words::no_number(option))
}
