//! Ranks documents by the cosine similarity of TF-IDF vectors. The terms are words and pairs of adjacent words.
//!
//! A document's vector is the centroid of its lines' vectors (Rocchio classification).

use super::stems::{MIN_PREFIX, is_stop_word, tokenize};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use strsim::osa_distance;

/// Weight of a pair of words, where a word's is 1.
const PAIR_WEIGHT: f64 = 0.5;
const STOP_WORD_WEIGHT: f64 = 0.5;
/// Exponent that makes a term's weight sublinear in its frequency.
const DAMPING: f64 = 0.7;
/// The lengths of the stems in which a typo is corrected. Shorter ones are too close to other words.
const CORRECTED_LENGTHS: RangeInclusive<usize> = 5..=20;

/// An inverted index.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Ranking {
    terms: BTreeMap<String, Term>,
    /// The Euclidean norm of each document's vector.
    norms: Vec<f64>,
    lines: usize,
}

#[derive(Clone, PartialEq, Debug, Default)]
struct Term {
    /// The number of lines that contain the term.
    lines: usize,
    /// Whether the term occurs as a keyword.
    is_keyword: bool,
    /// Each document that contains the term, with the term's weight in it.
    postings: Vec<(usize, f64)>,
}

/// A term in one line.
struct Occurrence {
    text: String,
    weight: f64,
    /// Whether the term is a single word, and no stop word.
    is_keyword: bool,
}

/// A document's relevance to a query. Both measures range from 0 to 1.
pub(super) struct Score {
    pub(super) document: usize,
    pub(super) similarity: f64,
    /// The share of the query's keywords that the document contains, weighted by their IDF.
    pub(super) coverage: f64,
}

impl Ranking {
    pub(super) fn new<'a>(documents: impl ExactSizeIterator<Item = &'a str>) -> Ranking {
        let norms = vec![0.0; documents.len()];
        let mut lines = Vec::new();
        for (document, text) in documents.enumerate() {
            lines.extend(text.lines().map(|line| (document, occurrences(&tokenize(line)))));
        }
        let mut ranking = Ranking { terms: BTreeMap::new(), norms, lines: lines.len() };
        for Occurrence { text, is_keyword, .. } in lines.iter().flat_map(|(_, terms)| terms) {
            let term = ranking.terms.entry(text.clone()).or_default();
            term.lines += 1;
            term.is_keyword |= is_keyword;
        }
        for (document, terms) in lines {
            for (weight, Occurrence { text, .. }) in ranking.unit_vector(&terms).into_iter().zip(terms) {
                let postings = &mut ranking.terms.entry(text).or_default().postings;
                match postings.last_mut() {
                    Some((last, sum)) if *last == document => *sum += weight,
                    _ => postings.push((document, weight)),
                }
            }
        }
        for (document, weight) in ranking.terms.values_mut().flat_map(|term| &mut term.postings) {
            *weight = weight.powf(DAMPING);
            ranking.norms[*document] += *weight * *weight;
        }
        ranking.norms.iter_mut().for_each(|norm| *norm = norm.sqrt());
        ranking
    }

    /// Returns the score of each document.
    pub(super) fn scores(&self, query: &str) -> Vec<Score> {
        let words: Vec<String> = tokenize(query).into_iter().flat_map(|word| self.corrected(word)).collect();
        let terms = occurrences(&words);
        let weighted = terms.iter().zip(self.unit_vector(&terms));
        let all_keywords: f64 =
            weighted.clone().filter(|(term, _)| term.is_keyword).map(|(_, weight)| weight).sum();
        let mut scores: Vec<Score> = (0..self.norms.len())
            .map(|document| Score { document, similarity: 0.0, coverage: 0.0 })
            .collect();
        for (Occurrence { text, is_keyword, .. }, weight) in weighted {
            let Some(term) = self.terms.get(text) else { continue };
            for &(document, own) in &term.postings {
                scores[document].similarity += weight * own / self.norms[document];
                if *is_keyword {
                    scores[document].coverage += weight / all_keywords;
                }
            }
        }
        scores
    }

    /// Returns the normalized IDF weights of the terms of one line.
    fn unit_vector(&self, terms: &[Occurrence]) -> Vec<f64> {
        let weight = |Occurrence { text, weight, .. }: &Occurrence| {
            let lines = self.terms.get(text).map_or(0, |term| term.lines);
            let idf = ((self.lines + 1) as f64 / (lines as f64 + 0.5)).ln();
            weight * idf
        };
        let weights: Vec<f64> = terms.iter().map(weight).collect();
        let norm = weights.iter().map(|weight| weight * weight).sum::<f64>().sqrt();
        weights.into_iter().map(|weight| weight / norm).collect()
    }

    /// Replaces an unknown word with the most frequent one that it begins or misspells, or with two that it joins.
    fn corrected(&self, word: String) -> Vec<String> {
        if !word.is_ascii() || word.len() < MIN_PREFIX || self.terms.contains_key(&word) {
            return vec![word];
        }
        let is_corrected = CORRECTED_LENGTHS.contains(&word.len());
        let is_meant = |known: &str| {
            known.starts_with(&word)
                || is_corrected && known.starts_with(&word[..1]) && osa_distance(known, &word) == 1
        };
        let candidates = self.terms.iter().filter(|(known, term)| term.is_keyword && is_meant(known));
        if let Some((meant, _)) = candidates.max_by_key(|(_, term)| term.lines) {
            return vec![meant.clone()];
        }
        let mut splits =
            (MIN_PREFIX..word.len()).map(|at| tokenize(&format!("{} {}", &word[..at], &word[at..])));
        splits.find(|pair| self.terms.contains_key(&pair.concat())).unwrap_or_else(|| vec![word])
    }
}

/// Returns the distinct terms of a line. Pairs have no separator, so that
/// “next index” matches “nextIndex”.
fn occurrences(words: &[String]) -> Vec<Occurrence> {
    let single = |word: &String| {
        let is_keyword = !is_stop_word(word);
        Occurrence { text: word.clone(), weight: if is_keyword { 1.0 } else { STOP_WORD_WEIGHT }, is_keyword }
    };
    let singles: Vec<Occurrence> = words.iter().map(single).collect();
    let pair = |pair: &[Occurrence]| Occurrence {
        text: [&*pair[0].text, &pair[1].text].concat(),
        weight: PAIR_WEIGHT * (pair[0].weight * pair[1].weight).sqrt(),
        is_keyword: false,
    };
    let pairs: Vec<Occurrence> = singles.windows(2).map(pair).collect();
    let mut distinct: Vec<Occurrence> = Vec::new();
    for term in singles.into_iter().chain(pairs) {
        if distinct.iter().all(|known| known.text != term.text) {
            distinct.push(term);
        }
    }
    distinct
}
