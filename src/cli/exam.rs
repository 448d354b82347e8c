//! Exams: sheets and a key to print, and the same questions for learning platforms and programs.

use super::host::{Host, LONGEST_SCRIPT};
use super::messages::{plain, unread};
use super::outcome::Outcome;
use super::trace::trace;
use raftglass_exam::{self as exam, Exam};
use raftglass_practice::{Kind, Level, Seed, Traced};
use raftglass_text::{cli as words, exams as labels, rules, solving, traces};
use raftglass_trace::{MAX_TRACE_BYTES, Unreadable};

/// So many questions are asked about a trace, if nobody says how many.
const ABOUT_TRACE: usize = 5;

/// An exam that is wanted.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Order {
    /// A file with questions of somebody else, which are answered instead.
    solve: Option<String>,
    /// A trace that is asked about.
    trace: Option<String>,
    /// The quiz of the user study instead of new questions.
    study: bool,
    /// All but its seed.
    exam: Exam,
    /// None if any will do.
    seed: Option<Seed>,
    form: Form,
    /// The file to write; else sheets have a usual name, and the rest is printed.
    output: Option<String>,
}

/// What it is wanted as.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Form {
    Paper,
    Json,
    Moodle,
    Gift,
}

impl Order {
    pub(super) fn parse(words: &[&str]) -> Result<Order, String> {
        let exam = Exam::new(Seed::default());
        let mut order = Order {
            solve: None,
            trace: None,
            study: false,
            exam,
            seed: None,
            form: Form::Paper,
            output: None,
        };
        let (mut options, mut questions) = (Vec::new(), None);
        let mut words = words.iter();
        while let Some(word) = words.next() {
            if !["-o", "--output"].contains(word) {
                options.push(*word);
            }
            match *word {
                "--questions" => questions = Some(number(word, words.next(), Exam::MAX_QUESTIONS)?),
                "--versions" => order.exam.versions = number(word, words.next(), Exam::MAX_VERSIONS)?,
                "--level" => {
                    let level = number(word, words.next(), Level::ALL.len())?;
                    order.exam.level = Level::ALL.get(level - 1).copied();
                }
                "--seed" => order.seed = Some(seed(word, words.next())?),
                "--kinds" => order.exam.kinds = kinds(words.next().copied().unwrap_or_default())?,
                "--study" => order.study = true,
                "--trace" => {
                    let file = words.next().ok_or_else(|| labels::NO_TRACE.to_string())?;
                    order.trace = Some((*file).to_owned());
                }
                "--solve" => {
                    let file = words.next().ok_or_else(|| solving::NO_FILE.to_string())?;
                    order.solve = Some((*file).to_owned());
                }
                "--json" => order.form = Form::Json,
                "--moodle" => order.form = Form::Moodle,
                "--gift" => order.form = Form::Gift,
                "-o" | "--output" => {
                    let file = words.next().ok_or_else(|| labels::NO_FILE.to_string())?;
                    order.output = Some((*file).to_owned());
                }
                other => return Err(words::no_option(other)),
            }
        }
        let alone = if order.study { Some("--study") } else { order.trace.as_ref().map(|_| "--trace") };
        if let Some(alone) = alone {
            let fits = |option: &&&str| {
                **option == alone || alone == "--trace" && ["--questions", "--seed"].contains(option)
            };
            if let Some(other) = options.iter().find(|option| !fits(option)) {
                return Err(labels::not_together(other, alone));
            }
        }
        let usual = if order.trace.is_some() { ABOUT_TRACE } else { order.exam.questions };
        order.exam.questions = questions.unwrap_or(usual);
        Ok(order)
    }

    /// Prints it, or writes the files to print from.
    pub(super) fn carry_out(self, host: &mut dyn Host) -> Outcome {
        let output = self.output.as_deref();
        if let Some(file) = &self.solve {
            let (solved, outcome) = solve(file, self.form == Form::Json, host);
            return if solved.is_empty() { outcome } else { outcome.max(give(&solved, output, host)) };
        }
        if self.study {
            let (sheet, key) = (exam::study_sheet(), exam::study_key());
            return print(output.unwrap_or("exam.html"), sheet, key, &[], labels::written_quiz, host);
        }
        let drawn = || host.random().and_then(|number| Seed::new(number % Seed::LIMIT));
        let Some(seed) = self.seed.or_else(drawn) else {
            host.complain(&labels::NO_SEED);
            return Outcome::Mistaken;
        };
        let exam = Exam { seed, ..self.exam };
        if let Some(file) = &self.trace {
            return ask_about(file, &exam, output.unwrap_or("exam.html"), host);
        }
        let text = match self.form {
            Form::Paper => {
                let output = output.unwrap_or("exam.html");
                let name = output.strip_suffix(".html").unwrap_or(output);
                // To print on both sides, each version needs a sheet of its own.
                let versions: Vec<(String, String)> = exam::sheets(&exam)
                    .filter(|_| exam.versions > 1)
                    .map(|(letter, text)| (format!("{name}-{letter}.html"), text))
                    .collect();
                return print(output, exam::sheet(&exam), exam::key(&exam), &versions, labels::written, host);
            }
            Form::Moodle => exam::moodle(&exam),
            Form::Gift => exam::gift(&exam),
            Form::Json => {
                let versions = (0..exam.versions).flat_map(|version| exam.version(version));
                versions.map(|question| exam::json(&question) + "\n").collect()
            }
        };
        give(&text, output, host)
    }
}

/// Prints a text, or writes it into a file. Redirected output would be UTF-16 in Windows PowerShell, which Moodle refuses.
fn give(text: &str, output: Option<&str>, host: &mut dyn Host) -> Outcome {
    let Some(file) = output else {
        host.say(text.trim_end());
        return Outcome::Passed;
    };
    let outcome = write(file, text, host);
    if outcome == Outcome::Passed {
        host.say(&labels::saved(file));
    }
    outcome
}

fn write(file: &str, text: &str, host: &mut dyn Host) -> Outcome {
    let Err(why) = host.write(file, text.as_bytes()) else { return Outcome::Passed };
    host.complain(&words::not_written(file, &why));
    Outcome::Mistaken
}

/// Questions about a trace, and their key.
fn ask_about(file: &str, exam: &Exam, output: &str, host: &mut dyn Host) -> Outcome {
    let bytes = host.read_up_to(file, MAX_TRACE_BYTES);
    let bytes = bytes.map_err(|why| unread(&why, traces::unreadable(Unreadable::TooLarge)));
    let trace = match bytes.and_then(|bytes| trace(&bytes)) {
        Ok(trace) => trace,
        Err(why) => {
            host.complain(&plain(&format!("{file}: error: {why}")));
            return Outcome::Mistaken;
        }
    };
    let questions = Traced::draw(&trace, exam.seed, exam.questions, |test| test.members().iter().collect());
    if questions.is_empty() {
        host.complain(&plain(&format!("{file}: error: {}", labels::NO_MOMENT)));
        return Outcome::Mistaken;
    }
    if questions.len() < exam.questions {
        host.complain(&plain(&format!("{file}: note: {}", labels::few_moments(questions.len()))));
    }
    let sheet = exam::traced_sheet(&trace, &questions);
    print(output, sheet, exam::traced_key(&trace, &questions, exam.seed), &[], labels::written, host)
}

/// The answers to the questions in a file. The outcome is the worst of theirs.
fn solve(file: &str, as_json: bool, host: &mut dyn Host) -> (String, Outcome) {
    let read = host.read(file).map_err(|why| unread(&why, words::too_long(LONGEST_SCRIPT)));
    let all = match read.and_then(|bytes| exam::solve(&bytes)) {
        Ok(all) => all,
        Err(why) => {
            host.complain(&plain(&format!("{file}: {why}")));
            return (String::new(), Outcome::Mistaken);
        }
    };
    let mut text = String::new();
    let outcomes = all.into_iter().zip(1..).map(|(solved, number)| match solved {
        Ok(solved) => {
            if as_json {
                text += &(solved.json + "\n");
            } else {
                let question = solving::question(number, &solved.question);
                let mut lines = vec![solving::answer(&solved.answer), solving::reason(&solved.reason)];
                lines.extend(solved.wrong.as_deref().map(solving::wrong));
                text += &(plain(&question) + "\n");
                text.extend(lines.iter().map(|line| format!("  {}\n", plain(line))));
            }
            if solved.wrong.is_some() { Outcome::Failed } else { Outcome::Passed }
        }
        Err(why) => {
            host.complain(&plain(&format!("{file}: {}: {why}", solving::question(number, ""))));
            Outcome::Mistaken
        }
    });
    let outcome = outcomes.max().unwrap_or(Outcome::Mistaken);
    (text, outcome)
}

/// Writes an exam and its key, each into a file, and each version into the one that it comes with.
fn print(
    output: &str,
    sheet: String,
    answers: String,
    versions: &[(String, String)],
    told: fn(&str, &str) -> String,
    host: &mut dyn Host,
) -> Outcome {
    let key = format!("{}-key.html", output.strip_suffix(".html").unwrap_or(output));
    let whole = [(output.to_owned(), sheet), (key.clone(), answers)];
    for (file, text) in whole.iter().chain(versions) {
        if write(file, text, host) == Outcome::Mistaken {
            return Outcome::Mistaken;
        }
    }
    host.say(&told(output, &key));
    let names: Vec<&str> = versions.iter().map(|(file, _)| file.as_str()).collect();
    if !names.is_empty() {
        host.say(&labels::each_version(&names.join(", ")));
    }
    Outcome::Passed
}

/// A number from 1 on.
fn number(option: &str, word: Option<&&str>, most: usize) -> Result<usize, String> {
    let number = word.and_then(|word| word.parse().ok()).ok_or_else(|| rules::no_number(option))?;
    if (1..=most).contains(&number) { Ok(number) } else { Err(labels::out_of_range(option, most)) }
}

fn seed(option: &str, word: Option<&&str>) -> Result<Seed, String> {
    let number = word.and_then(|word| word.parse().ok()).ok_or_else(|| rules::no_number(option))?;
    Seed::new(number).ok_or_else(|| labels::newer_seed(number))
}

/// `elected,committed`
fn kinds(names: &str) -> Result<Vec<Kind>, String> {
    let kind = |name: &str| Kind::named(name.trim()).ok_or_else(|| labels::no_kind(name));
    names.split(',').map(kind).collect()
}
