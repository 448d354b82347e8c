//! Finds the servers and entries that a sentence names, so that they can look as they do in the picture.

use super::{Operands, Reason, Span};
use raftglass_raft::{Index, ServerId};
use raftglass_text::stage::reason as text;

/// A part of the picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PicturePart {
    Server(ServerId),
    /// Some consecutive entries of a server's log.
    Entries(ServerId, Span),
}

/// A piece of a sentence, with the part that it names, if any.
pub type Mention<'a> = (&'a str, Option<PicturePart>);

/// Splits a sentence about the server `subject` into pieces. Entries are in its log, unless `reason` compares it with
/// another.
#[must_use]
pub fn mentions<'a>(
    sentence: &'a str,
    subject: Option<ServerId>,
    reason: Option<&Reason>,
) -> Vec<Mention<'a>> {
    let (mut pieces, mut start, index_words) = (Vec::new(), 0, text::index_words());
    for (at, _) in sentence.char_indices() {
        let rest = &sentence[at..];
        if at < start || sentence[..at].ends_with(|letter: char| letter.is_ascii_alphanumeric()) {
            continue;
        }
        let entries = || {
            let (span, after) = span(rest, &index_words)?;
            Some((PicturePart::Entries(owner(span.0, subject?, reason), span), after))
        };
        if let Some((part, after)) = server(rest).or_else(entries) {
            let end = sentence.len() - after.len();
            pieces.extend([(&sentence[start..at], None), (&sentence[at..end], Some(part))]);
            start = end;
        }
    }
    pieces.push((&sentence[start..], None));
    pieces.retain(|(words, _)| !words.is_empty());
    pieces
}

/// Returns the server in whose log a sentence about `subject` means `index`.
fn owner(index: Index, subject: ServerId, reason: Option<&Reason>) -> ServerId {
    match reason.map(|reason| &reason.operands) {
        Some(Operands::LastEntries { candidate, mine, .. }) if mine.index != index => *candidate,
        Some(Operands::Mismatch { leader, probes, .. })
            if probes.iter().any(|probe| probe.theirs.index == index && probe.mine.is_none()) =>
        {
            *leader
        }
        _ => subject,
    }
}

/// Parses a name such as `S2` or `S2's`, and returns the rest.
fn server(words: &str) -> Option<(PicturePart, &str)> {
    let (number, rest) = number(words.strip_prefix('S')?)?;
    Some((
        PicturePart::Server(ServerId::new(number.try_into().ok()?)?),
        rest.strip_prefix("'s").unwrap_or(rest),
    ))
}

/// Parses words such as `index 2` or `entries 2 to 4`, and returns the rest.
fn span<'a>(words: &'a str, (prefixes, infix): &([String; 3], String)) -> Option<(Span, &'a str)> {
    let (first, rest) = prefixes.iter().find_map(|prefix| number(words.strip_prefix(prefix)?))?;
    let (last, rest) = rest.strip_prefix(infix).and_then(number).unwrap_or((first, rest));
    Some(((Index(first), Index(last)), rest))
}

fn number(words: &str) -> Option<(u64, &str)> {
    let rest = words.trim_start_matches(|letter: char| letter.is_ascii_digit());
    Some((words[..words.len() - rest.len()].parse().ok()?, rest))
}
