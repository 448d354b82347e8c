//! Finds result codes in the text that students submit, such as `<p>My code is answers=….</p>`.

use raftglass_practice::student_result::{CHECK_DIGITS, is_code};

const ANSWERS: &str = "answers=";
const PRACTICE: &str = "practice=";
const RUN: &str = "run=";
const PREFIXES: [&str; 3] = [ANSWERS, PRACTICE, RUN];

/// The hyphen, and the characters that phones and word processors replace it with.
const HYPHENS: [char; 5] = ['-', '\u{2010}', '\u{2011}', '–', '−'];

/// Maximum number of codes that are taken from one text. Checking a code plays a whole lesson.
const MAX_CODES: usize = 20;

/// Returns the codes in `text`, followed by the text itself, which may be a link that a mail program has
/// wrapped. Returns nothing for a text that stands for no answer, such as Moodle's `-`.
pub(super) fn candidates(text: &str) -> Vec<&str> {
    let text = text.trim();
    if !text.contains(|ch: char| ch == '=' || ch.is_ascii_digit()) {
        return Vec::new();
    }
    let lowercase = text.to_ascii_lowercase();
    let mut starts: Vec<(usize, &str)> =
        PREFIXES.iter().flat_map(|prefix| lowercase.match_indices(prefix)).collect();
    starts.sort_unstable();
    let ends = starts.iter().skip(1).map(|(start, _)| *start).chain([text.len()]);
    let codes = starts.iter().zip(ends).filter_map(|(&(start, prefix), end)| match prefix {
        // The decoder finds the end of a run.
        RUN => Some(&text[start..end]),
        _ => leading_code(&text[start..end], prefix),
    });
    codes.filter(|code| *code != text).take(MAX_CODES).chain([text]).collect()
}

/// Returns the code at the start of `text`, or `None` if it may be only a part of one.
fn leading_code<'a>(text: &'a str, prefix: &str) -> Option<&'a str> {
    let (separators, before_check_digits): (&[char], &[char]) =
        if prefix == PRACTICE { (&['.', ',', '~', ':'], &[',']) } else { (&['.'], &HYPHENS) };
    let is_inside = |ch: char| ch.is_alphanumeric() || HYPHENS.contains(&ch) || separators.contains(&ch);
    let end = text[prefix.len()..].find(|ch| !is_inside(ch)).map_or(text.len(), |end| prefix.len() + end);
    let code = text[..end].trim_end_matches(|ch: char| !ch.is_ascii_digit());
    let has_check_digits =
        code.trim_end_matches(|ch: char| ch.is_ascii_digit()).ends_with(before_check_digits);
    // The first part of a code that was split by a space or a line break can look like a whole older code.
    let may_continue = !has_check_digits && text[code.len()..].contains(|ch: char| ch.is_ascii_digit());
    (!code.is_empty() && !may_continue).then_some(code)
}

/// Returns whether `code` has the answers to a lesson, but not the lesson's name.
pub(super) fn lacks_lesson_name(code: &str) -> bool {
    let code = code.to_ascii_lowercase();
    code.split_once(ANSWERS).is_some_and(|(_, rest)| {
        rest.trim_end_matches(|ch: char| !ch.is_ascii_digit()).matches(HYPHENS).count() < 2
    })
}

/// Returns whether `text` has a code, intact or damaged. A question that only mentions `answers=` has none.
pub(super) fn holds_code(text: &str) -> bool {
    let lowercase = text.to_ascii_lowercase();
    if !PREFIXES.iter().any(|prefix| lowercase.contains(prefix)) {
        return is_code(text) || ends_with_answers(text);
    }
    PREFIXES.iter().flat_map(|prefix| lowercase.split(prefix).skip(1)).any(|rest| {
        // A lesson's name may be garbled or follow a space, but every code has a digit.
        let word = rest.split_ascii_whitespace().next().unwrap_or_default();
        rest.starts_with(|ch: char| ch.is_ascii_alphanumeric())
            || word.contains(|ch: char| ch.is_ascii_digit())
    })
}

/// Returns whether `text` ends like a lesson's code, as in `-2.1.3-2724`. Dates and phone numbers do not.
fn ends_with_answers(text: &str) -> bool {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|ch| ch.is_ascii_digit());
    let mut parts = text.trim().rsplit(HYPHENS);
    let (Some(digits), Some(answers), Some(_name)) = (parts.next(), parts.next(), parts.next()) else {
        return false;
    };
    digits.len() >= CHECK_DIGITS
        && is_number(digits)
        && answers.contains('.')
        && answers.split('.').all(is_number)
}

/// Returns the text in front of the first code's prefix, in lower case and without HTML tags.
pub(super) fn words_before_code(text: &str) -> String {
    let text = text.to_ascii_lowercase();
    let start = PREFIXES.iter().filter_map(|prefix| text.find(prefix)).min().unwrap_or(0);
    let mut parts = text[..start].split('<');
    let first = parts.next();
    first
        .into_iter()
        .chain(parts.map(|part| part.split_once('>').map_or(part, |(_tag, rest)| rest)))
        .collect()
}

/// Returns whether `text` begins like a code, or ends like one whose beginning was left out.
pub(super) fn resembles_code(text: &str) -> bool {
    let closing_digits = text.trim().rsplit_once(HYPHENS).map_or("", |(_, end)| end);
    is_code(text)
        || closing_digits.len() >= CHECK_DIGITS && closing_digits.bytes().all(|ch| ch.is_ascii_digit())
}

/// Returns whether a text has something that begins like a result code, and is not part of a URL.
pub fn contains_code(text: &str) -> bool {
    text.split([' ', '\t', '\r', '\n', ',', ';', '"', '>', ':']).any(|word| {
        let starts_with =
            |prefix: &str| word.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix));
        // A run on its own is meant to be opened.
        let is_run = starts_with("run=1.") && word.len() > 20 && word != text.trim();
        is_run || (starts_with(ANSWERS) || starts_with(PRACTICE)) && word.contains(['.', '-'])
    })
}
