//! The palette's search: finds commands and lessons by name, and answers by their similarity to a question.

mod ranking;
mod stems;

use raftglass_text::learn::{lesson_title, lessons::Lesson};
use raftglass_text::search::faq::{QUESTIONS, Question};
use raftglass_text::stage::{CRASH_THE_LEADER, CUT_THE_NETWORK};
use ranking::Ranking;
use std::cell::OnceCell;
pub(crate) use stems::MIN_PREFIX;
use stems::{contains_all, keywords, stems};

/// The texts by which the command palette finds a page command, a lesson or an FAQ answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CommandName {
    pub name: String,
    /// A description, or the answer of an FAQ entry; may be empty.
    pub about: String,
    /// Additional words that the search matches, but that are not shown.
    pub synonyms: &'static str,
}

impl CommandName {
    /// Creates a command name with no description and no synonyms.
    #[must_use]
    pub fn new(name: String) -> CommandName {
        CommandName { name, about: String::new(), synonyms: "" }
    }
}

impl From<&Lesson> for CommandName {
    fn from(known: &Lesson) -> CommandName {
        CommandName { name: lesson_title(&known.title), about: known.about.to_string(), synonyms: "" }
    }
}

impl From<&Question> for CommandName {
    fn from(question: &Question) -> CommandName {
        CommandName { name: question.asked.to_string(), about: question.answer.to_string(), synonyms: "" }
    }
}

/// Words that begin a question, even if they look like typos of script verbs.
pub(crate) const QUESTION_WORDS: [&str; 8] = ["what", "when", "why", "how", "who", "which", "can", "does"];

/// Weight of a command's or lesson's similarity, where an answer's is 1. Short texts are often similar by chance.
const COMMAND_WEIGHT: f64 = 0.4;
/// Minimum coverage of the query at which an entry is listed.
const MIN_COVERAGE: f64 = 0.25;
/// Coverage of the query below which a match is weak.
const CLOSE_COVERAGE: f64 = 0.5;
/// Similarity below which a match is weak.
const CLOSE_SIMILARITY: f64 = 0.08;
/// Minimum similarity at which an entry is listed, as a fraction of the best one.
const MIN_SHARE_OF_BEST: f64 = 0.5;
const MAX_SIMILAR: usize = 6;

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Index {
    entries: Vec<Entry>,
    /// Built on first use, so that the palette opens at once.
    ranking: OnceCell<Ranking>,
}

#[derive(Clone, PartialEq, Debug)]
struct Entry {
    /// The name in lower case.
    name: String,
    /// The stems of the name and its synonyms.
    stems: Vec<String>,
    synonyms: &'static str,
    /// The name, synonyms, description and indexed questions, one per line.
    text: String,
    /// The name of the FAQ entry, if this is one.
    answer: Option<&'static str>,
    is_lesson: bool,
}

impl Entry {
    fn has_phrase(&self, query: &str) -> bool {
        let query = query.split_whitespace().collect::<Vec<_>>().join(" ");
        self.synonyms.split_terminator(", ").any(|phrase| phrase.eq_ignore_ascii_case(&query))
    }
}

/// Search results, as indexes into the names passed to `Index::new`. No index occurs twice.
#[derive(Default)]
pub(crate) struct Matches {
    /// Names that begin with the query.
    pub(crate) by_prefix: Vec<usize>,
    /// Names that contain all keywords of the query. If nothing is similar, also those with its letters in order.
    pub(crate) by_name: Vec<usize>,
    /// Entries that are similar to the query, best first.
    pub(crate) similar: Vec<usize>,
    /// Whether even the most similar entry has little in common with the query.
    pub(crate) is_weak: bool,
}

impl Index {
    pub(crate) fn new(names: &[CommandName]) -> Index {
        let entry = |CommandName { name, about, synonyms }: &CommandName| {
            let question = QUESTIONS.iter().find(|question| question.asked.as_str() == name);
            Entry {
                name: name.to_lowercase(),
                stems: stems(&format!("{name} {synonyms}")),
                synonyms,
                text: format!("{name}\n{synonyms}\n{about}"),
                answer: question.map(|question| question.name),
                is_lesson: question.is_none() && !about.is_empty(),
            }
        };
        Index { entries: names.iter().map(entry).collect(), ranking: OnceCell::new() }
    }

    /// Returns whether the command with this index crashes a server or partitions the network.
    pub(crate) fn is_fault(&self, number: usize) -> bool {
        [CRASH_THE_LEADER, CUT_THE_NETWORK]
            .iter()
            .any(|fault| fault.as_str().to_lowercase() == self.entries[number].name)
    }

    /// Returns whether the query is a whole phrase of a command's synonyms, such as “get started”.
    pub(crate) fn has_phrase(&self, query: &str) -> bool {
        self.entries.iter().any(|entry| entry.has_phrase(query))
    }

    pub(crate) fn add_questions(&mut self, file: &str) {
        for (name, questions) in sections(file) {
            if let Some(entry) = self.entries.iter_mut().find(|entry| entry.answer == Some(name)) {
                entry.text.extend(["\n", questions]);
            }
        }
        self.ranking.take();
    }

    pub(crate) fn find(&self, query: &str) -> Matches {
        let query = query.to_lowercase();
        let (by_prefix, others): (Vec<_>, Vec<_>) =
            (0..self.entries.len()).partition(|number| self.entries[*number].name.starts_with(&query));
        let (mut similar, is_weak) = self.similar(&query);
        let keywords = keywords(&query);
        let (mut by_name, others): (Vec<_>, Vec<_>) =
            others.into_iter().partition(|number| contains_all(&self.entries[*number].stems, &keywords));
        // The titles of answers share many words, so only the most similar answer is found by its title.
        let is_answer = |number: &usize| self.entries[*number].answer.is_some();
        by_name.retain(|number| !is_answer(number) || similar.first() == Some(number));
        // A whole phrase comes first, then the shortest name, which has the fewest other words. Lessons come last, in
        // their own order.
        by_name.sort_by_key(|number| {
            let entry @ Entry { name, is_lesson, .. } = &self.entries[*number];
            (
                !entry.has_phrase(&query),
                if *is_lesson { usize::MAX } else { name.len() },
                !keywords.iter().any(|keyword| name.contains(keyword)),
            )
        });
        let is_abbreviated =
            |number: &usize| !is_answer(number) && is_subsequence(&query, &self.entries[*number].name);
        if similar.is_empty() {
            by_name.extend(others.into_iter().filter(is_abbreviated));
        }
        similar.retain(|number| !by_prefix.contains(number) && !by_name.contains(number));
        Matches { by_prefix, by_name, similar, is_weak }
    }

    /// Returns the entries that are most similar to the query, and whether the first is only a weak match.
    fn similar(&self, query: &str) -> (Vec<usize>, bool) {
        if query.len() < MIN_PREFIX {
            return (Vec::new(), true);
        }
        let ranking =
            self.ranking.get_or_init(|| Ranking::new(self.entries.iter().map(|entry| &*entry.text)));
        let mut scores = ranking.scores(query);
        scores.retain(|score| score.coverage >= MIN_COVERAGE);
        for score in &mut scores {
            let weight = if self.entries[score.document].answer.is_some() { 1.0 } else { COMMAND_WEIGHT };
            // Prefer an entry with all keywords to one that repeats a single keyword.
            score.similarity *= weight * score.coverage.sqrt();
        }
        scores.sort_by(|one, other| other.similarity.total_cmp(&one.similarity));
        let Some(best) = scores.first() else { return (Vec::new(), true) };
        let listed = scores
            .iter()
            .take(MAX_SIMILAR)
            .filter(|score| score.similarity >= best.similarity * MIN_SHARE_OF_BEST);
        let is_weak = best.coverage < CLOSE_COVERAGE || best.similarity < CLOSE_SIMILARITY;
        (listed.map(|score| score.document).collect(), is_weak)
    }
}

/// Splits a file of questions into the name of each FAQ entry and the lines below it.
fn sections(file: &str) -> impl Iterator<Item = (&str, &str)> {
    file.split('#').filter_map(|section| section.split_once('\n')).map(|(name, lines)| (name.trim(), lines))
}

/// Returns whether each keyword of the query occurs in one of the texts.
pub(crate) fn matches_all_words(query: &str, texts: [&str; 3]) -> bool {
    contains_all(&stems(&texts.join(" ")), &keywords(query))
}

/// Returns whether a name begins with the query's first letter and contains its other letters in order.
fn is_subsequence(query: &str, name: &str) -> bool {
    let mut letters = name.chars();
    let all = query.chars().all(|wanted| letters.any(|letter| letter == wanted));
    let same_initial = query.chars().next() == name.chars().next();
    all && same_initial && query.chars().count() >= MIN_PREFIX && !query.contains(' ')
}

#[cfg(test)]
mod tests;
