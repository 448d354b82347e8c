//! Finds result codes in the text that students submit, such as `<p>My code is answers=….</p>`.

use raftglass_practice::student_result::{CHECK_DIGITS, is_code};

const ANSWERS: &str = "answers=";
const PRACTICE: &str = "practice=";
const RUN: &str = "run=";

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
        [ANSWERS, PRACTICE, RUN].iter().flat_map(|prefix| lowercase.match_indices(prefix)).collect();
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
