//! A search that somebody does for somebody else, such as a worker for the page: what it is told, and what it tells.

use super::{Answer, Question, Sample, Search};
use crate::script::{Script, parse_setup, print_setup};
use raftglass_sim::{Micros, Setup, SetupError};
use std::fmt;
use std::mem;

/// A search, or a share of one that several do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Order {
    /// What is looked for.
    pub goal: Goal,
    /// Which share, from 0 on, of how many.
    pub share: (u64, u64),
    /// So many runs there are at most in all shares together.
    pub runs: u64,
}

/// What is looked for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Goal {
    /// A run that breaks, among those of clusters like this one, from its seed on.
    Breach(Setup),
    /// What each run says to a question.
    Answers(Question),
}

/// What is told of a search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SearchProgress {
    /// So many runs have been searched, and it goes on.
    Searched(u64),
    /// After so many runs it has found this one, and is over.
    Found(u64, Script),
    /// It is over, and has found nothing in so many runs.
    InVain(u64),
    /// These runs were asked, and it goes on.
    Asked(Vec<Sample>),
    /// These runs were the last.
    AskedAll(Vec<Sample>),
}

/// A search that is carried out.
#[derive(Clone, Debug)]
pub struct Work(Kind);

#[derive(Clone, Debug)]
enum Kind {
    Search { search: Box<Search>, runs: u64 },
    Survey { question: Question, seeds: Seeds, asked: Vec<Sample> },
}

/// The seeds that are left.
#[derive(Clone, Debug)]
struct Seeds {
    next: u64,
    stride: u64,
    left: u64,
}

impl Iterator for Seeds {
    type Item = u64;

    fn next(&mut self) -> Option<u64> {
        self.left = self.left.checked_sub(1)?;
        let next = super::wrapped(self.next.saturating_add(self.stride));
        Some(mem::replace(&mut self.next, next))
    }
}

impl Order {
    /// All of a search by itself.
    #[must_use]
    pub fn whole(goal: Goal, runs: u64) -> Order {
        Order { goal, share: (0, 1), runs }
    }

    /// Begins with it.
    ///
    /// # Errors
    /// [`SetupError`] when no world can be made from the setup.
    pub fn begin(self) -> Result<Work, SetupError> {
        let (number, of) = self.share;
        let seeds = self.seeds();
        Ok(Work(match self.goal {
            Goal::Breach(setup) => {
                Kind::Search { search: Search::new(setup)?.share(number, of).into(), runs: seeds.left }
            }
            Goal::Answers(question) => {
                question.setup.check()?;
                Kind::Survey { question, seeds, asked: Vec::new() }
            }
        }))
    }

    /// Those of its share.
    fn seeds(&self) -> Seeds {
        let (number, stride) = (self.share.0, self.share.1.max(1));
        let (Goal::Breach(setup) | Goal::Answers(Question { setup, .. })) = &self.goal;
        let next = super::wrapped(setup.seed.saturating_add(number));
        Seeds { next, stride, left: self.runs.saturating_sub(number).div_ceil(stride) }
    }

    /// What the runs say that it asks, in the order of their seeds; nothing if it is no question.
    ///
    /// # Errors
    /// [`SetupError`] when no world can be made from the setup.
    pub fn ask_all(self) -> Result<Vec<Sample>, SetupError> {
        let Goal::Answers(question) = &self.goal else { return Ok(Vec::new()) };
        self.seeds().map(|seed| question.ask(seed)).collect()
    }

    /// The order that was printed as this text.
    #[must_use]
    pub fn parse(text: &str) -> Option<Order> {
        let (numbers, rest) = text.split_once('\n')?;
        let (setup, question) = rest.split_once('\n').unzip();
        let numbers: Vec<u64> = numbers.split(' ').map_while(|number| number.parse().ok()).collect();
        let [number, of, runs] = numbers[..] else { return None };
        let setup = parse_setup(setup.unwrap_or(rest)).ok()?;
        let goal = match question {
            Some(question) => Goal::Answers(Question::parse(question, setup).ok()?),
            None => Goal::Breach(setup),
        };
        Some(Order { goal, share: (number, of), runs })
    }
}

impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (number, of) = self.share;
        writeln!(f, "{number} {of} {}", self.runs)?;
        match &self.goal {
            Goal::Breach(setup) => f.write_str(&print_setup(setup)),
            Goal::Answers(question) => write!(f, "{}\n{question}", print_setup(&question.setup)),
        }
    }
}

impl Work {
    /// So often it is told how far the search is: once in so many runs.
    const EACH: u64 = 50;

    /// Tries one run, which takes milliseconds.
    pub fn advance(&mut self) -> Option<SearchProgress> {
        match &mut self.0 {
            Kind::Search { search, runs } => advance(search, *runs),
            Kind::Survey { question, seeds, asked } => {
                // The setup was checked.
                asked.extend(seeds.next().and_then(|seed| question.ask(seed).ok()));
                if seeds.left == 0 {
                    return Some(SearchProgress::AskedAll(mem::take(asked)));
                }
                (asked.len() as u64 >= Work::EACH).then(|| SearchProgress::Asked(mem::take(asked)))
            }
        }
    }

    /// Carries it out to its end.
    pub fn finish(mut self, mut tell: impl FnMut(SearchProgress)) {
        let mut goes_on = true;
        while goes_on {
            if let Some(news) = self.advance() {
                goes_on = !news.are_last();
                tell(news);
            }
        }
    }
}

fn advance(search: &mut Search, most: u64) -> Option<SearchProgress> {
    let before = search.runs();
    if let Some(found) = search.advance() {
        return Some(SearchProgress::Found(search.runs(), found.script()));
    }
    let runs = search.runs();
    if runs >= most && !search.has_found() {
        return Some(SearchProgress::InVain(runs));
    }
    (runs > before && runs.is_multiple_of(Work::EACH)).then_some(SearchProgress::Searched(runs))
}

impl SearchProgress {
    /// Whether nothing comes after them.
    #[must_use]
    pub fn are_last(&self) -> bool {
        !matches!(self, SearchProgress::Searched(_) | SearchProgress::Asked(_))
    }

    /// The news that were printed as this text.
    #[must_use]
    pub fn parse(text: &str) -> Option<SearchProgress> {
        let (first, rest) = text.split_once('\n').unwrap_or((text, ""));
        let (word, runs) = first.split_once(' ')?;
        let runs = runs.parse().ok()?;
        match word {
            "searched" => Some(SearchProgress::Searched(runs)),
            "found" => Some(SearchProgress::Found(runs, Script::parse(rest).ok()?)),
            "in-vain" => Some(SearchProgress::InVain(runs)),
            "asked" => samples(rest).map(SearchProgress::Asked),
            "asked-all" => samples(rest).map(SearchProgress::AskedAll),
            _ => None,
        }
    }
}

impl fmt::Display for SearchProgress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (word, samples) = match self {
            SearchProgress::Searched(runs) => return write!(f, "searched {runs}"),
            SearchProgress::Found(runs, script) => return write!(f, "found {runs}\n{script}"),
            SearchProgress::InVain(runs) => return write!(f, "in-vain {runs}"),
            SearchProgress::Asked(samples) => ("asked", samples),
            SearchProgress::AskedAll(samples) => ("asked-all", samples),
        };
        write!(f, "{word} {}", samples.len())?;
        samples
            .iter()
            .try_for_each(|Sample { seed, answer, at }| write!(f, "\n{seed} {} {}", answer.name(), at.0))
    }
}

fn samples(text: &str) -> Option<Vec<Sample>> {
    let sample = |line: &str| {
        let mut words = line.split(' ');
        let seed = words.next()?.parse().ok()?;
        let answer = Answer::named(words.next()?)?;
        Some(Sample { seed, answer, at: Micros(words.next()?.parse().ok()?) })
    };
    text.lines().map(sample).collect()
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests {
    use super::*;

    #[test]
    fn orders_and_news_are_read_as_they_were_printed() {
        let setup = Setup::new(7, 3);
        let question =
            Question::parse("propose S1 \"a;b\"; wait until leader", setup.clone()).expect("a question");
        for goal in [Goal::Breach(setup), Goal::Answers(question)] {
            let order = Order { goal, share: (1, 2), runs: 9 };
            assert_eq!(Order::parse(&order.to_string()), Some(order.clone()));
            let mut work = order.begin().expect("a cluster");
            let news = std::iter::from_fn(|| Some(work.advance())).flatten().next().expect("it ends");
            assert_eq!((SearchProgress::parse(&news.to_string()), news.are_last()), (Some(news), true));
        }
    }
}
